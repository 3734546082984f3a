package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// VerifyChains verifies the hash chains of the event log and the audit log in the database at path. It can run while a
// server uses the database. knownHeads lists hashes that were once the last hash of a chain; the report says which were
// found. Each inspect function is then called with a view of the database snapshot that was verified.
func VerifyChains(
	ctx context.Context,
	path string,
	knownHeads []string,
	inspect ...func(codec.View) error,
) (out codec.HashChainReports, err error) {
	if _, err := os.Stat(path); err != nil {
		return out, fmt.Errorf("no room database: %w", err)
	}

	db, err := sql.Open("sqlite", dsn(path, false))
	if err != nil {
		return out, fmt.Errorf("open %s: %w", path, err)
	}

	db.SetMaxOpenConns(1)
	defer func() { err = errors.Join(err, db.Close()) }()

	if err := checkCompatible(ctx, db); err != nil {
		return out, fmt.Errorf("open %s: %w", path, err)
	}

	tx, err := db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true}) // one snapshot for both logs
	if err != nil {
		return out, err
	}
	defer func() { _ = tx.Rollback() }() // read-only

	if out.Events, err = verifyEvents(ctx, tx, knownHeads); err != nil {
		return out, fmt.Errorf("read the log: %w", wrapCorruptionError(err))
	}
	if out.AuditLog, err = sqlcommon.VerifyAuditLog(querier{ctx, tx}, knownHeads); err != nil {
		return out, fmt.Errorf("read audit log: %w", wrapCorruptionError(err))
	}

	for _, f := range inspect {
		if err := f(newSnapshotForVerification(ctx, tx, out)); err != nil {
			return out, wrapCorruptionError(err)
		}
	}

	return out, nil
}

func newSnapshotForVerification(ctx context.Context, tx *sql.Tx, chains codec.HashChainReports) codec.View {
	query := sqlcommon.ToCodecQuery(querier{ctx, tx}.Query)
	return codec.View{
		Chains: chains,
		Query:  query,
		LoadSnapshots: func(owner string, reducer int) ([]engine.Snapshot, error) {
			return querySnapshots(ctx, tx, owner, reducer)
		},
		Tasks: func() ([]engine.TaskRow, error) { return queryTasks(ctx, tx, engine.TaskFilter{}) },
		ListCorruptIndexes: func() (bad []string, err error) {
			err = query(findTasksWithWrongPersonRowsSQL, nil, func(scan codec.ScanFunc) error {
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

// findTasksWithWrongPersonRowsSQL finds the tasks for which the table task_person does not match the space-separated
// person IDs in the column task.people. A task is reported if it has a row for an unlisted person, or the wrong number
// of rows.
const findTasksWithWrongPersonRowsSQL = `
	SELECT task FROM task_person p
	WHERE NOT EXISTS (SELECT 1 FROM task t WHERE t.id = p.task AND instr(p.person, ' ') = 0 AND instr(' ' || t.people || ' ', ' ' || p.person || ' ') > 0)
	UNION SELECT id FROM task t
	WHERE (SELECT count(*) FROM task_person WHERE task = t.id) != (people != '') + length(people) - length(replace(people, ' ', ''))`

func verifyEvents(ctx context.Context, tx *sql.Tx, knownHeads []string) (codec.HashChainReport, error) {
	v := codec.NewHashChainVerifier(knownHeads)
	return v.Finish(sqlcommon.ForEach(queryRows(ctx, tx, allEventsSQL), (*codec.EventRow).ScanDestinations, v.AddEvent))
}

const allEventsSQL = `SELECT e.id, o.name, s.name, e.seq, e.command, e.at, e.by, e."for", e.body, e.hash
	FROM entry e CROSS JOIN stream s ON s.id = e.stream CROSS JOIN owner o ON o.id = s.owner ORDER BY e.id`
