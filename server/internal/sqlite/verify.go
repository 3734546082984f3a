package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"strings"

	"phonghop/server/internal/ballotbox"
	"phonghop/server/internal/kept"
	"phonghop/server/internal/room"
)

// ErrNoChain says that no version with chains has opened a database yet.
var ErrNoChain = errors.New("an earlier version wrote this log, and its entries are not chained: they are from the first start of this version on")

// chainedFrom is the version of the database from which on there are chains.
const chainedFrom = 8

// VerifyChains reads the logs of the database at path, also while a server
// uses it. Seen are heads that somebody has noted. Each inspect function then gets a
// view of the same instant.
func VerifyChains(ctx context.Context, path string, seen []string, inspect ...func(kept.View) error) (out kept.Chains, err error) {
	if _, err := os.Stat(path); err != nil {
		return out, fmt.Errorf("no room there: %w", err)
	}
	db, err := sql.Open("sqlite", dsn(path, false))
	if err != nil {
		return out, fmt.Errorf("open %s: %w", path, err)
	}
	db.SetMaxOpenConns(1)
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := recognise(ctx, db); err != nil {
		return out, fmt.Errorf("open %s: %w", path, err)
	}
	var version int
	if err := db.QueryRowContext(ctx, "PRAGMA user_version").Scan(&version); err != nil {
		return out, err
	}
	if version < chainedFrom {
		return out, ErrNoChain
	}
	tx, err := db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true}) // both of one moment
	if err != nil {
		return out, err
	}
	defer func() { _ = tx.Rollback() }() // it changes nothing
	if out.Events, err = verifyEvents(ctx, tx, seen); err != nil {
		return out, fmt.Errorf("read the log: %w", damaged(err))
	}
	if out.SignIns, err = verifySignIns(ctx, tx, seen); err != nil {
		return out, fmt.Errorf("read the log of sign-ins: %w", damaged(err))
	}
	for _, f := range inspect {
		if err := f(viewOf(ctx, tx, out)); err != nil {
			return out, damaged(err)
		}
	}
	return out, nil
}

// ignoreMissingTable makes a table that does not exist read as empty: backups of
// earlier versions are verified without being migrated.
func ignoreMissingTable(err error) error {
	if err != nil && strings.Contains(err.Error(), "no such table") {
		return nil
	}
	return err
}

func viewOf(ctx context.Context, tx *sql.Tx, chains kept.Chains) kept.View {
	query := func(query string, args []any, row func(kept.Scan) error) error {
		return ignoreMissingTable(queryOn(ctx, tx)(query, args, row))
	}
	return kept.View{
		Chains: chains, Query: query,
		LoadSnapshots: func(owner string, reducer int) ([]room.Snapshot, error) { return snapshots(ctx, tx, owner, reducer) },
		Tasks: func() ([]room.TaskRow, error) {
			lines, err := tasks(ctx, tx, room.TaskFilter{})
			return lines, ignoreMissingTable(err)
		},
		BadIndexes: func() (bad []string, err error) {
			err = query(badTaskPeople, nil, func(scan kept.Scan) error {
				var task string
				err := scan(&task)
				bad = append(bad, fmt.Sprintf("task list: %q is indexed under the wrong people", task))
				return err
			})
			return bad, err
		},
		Ballots: func(string) ([]ballotbox.Ballot, error) { return nil, ballotbox.ErrNoVote },
	}
}

// badTaskPeople finds the tasks whose rows in task_person are not the space-separated
// ids in task.people: a row that is not listed there, or the wrong number of rows.
const badTaskPeople = `
	SELECT task FROM task_person p
	WHERE NOT EXISTS (SELECT 1 FROM task t WHERE t.id = p.task AND instr(p.person, ' ') = 0 AND instr(' ' || t.people || ' ', ' ' || p.person || ' ') > 0)
	UNION SELECT id FROM task t
	WHERE (SELECT count(*) FROM task_person WHERE task = t.id) != (people != '') + length(people) - length(replace(people, ' ', ''))`

func verifyEvents(ctx context.Context, tx *sql.Tx, seen []string) (kept.Chain, error) {
	v := kept.NewVerifier(seen)
	rows, err := tx.QueryContext(ctx, allEvents)
	if err == nil {
		err = each(rows, (*kept.Event).Fields, v.Event)
	}
	return v.End(err)
}
