package postgres

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/kept"
)

// VerifyChains reads the logs of the room in a database, also while a server uses
// it. Where it has many, room names one, as AddRoom did. Seen are heads that somebody has noted.
func VerifyChains(ctx context.Context, url, room string, seen []string) (out kept.Chains, err error) {
	config, err := configure(url)
	if err != nil {
		return out, err
	}
	conn, err := pgx.ConnectConfig(ctx, config.ConnConfig)
	if err != nil {
		return out, fmt.Errorf("open the database: %w", err)
	}
	defer func() { err = errors.Join(err, conn.Close(context.WithoutCancel(ctx))) }()
	if err := visit(ctx, conn, room); err != nil {
		return out, err
	}
	// Both of one moment.
	err = pgx.BeginTxFunc(ctx, conn, pgx.TxOptions{IsoLevel: pgx.RepeatableRead, AccessMode: pgx.ReadOnly}, func(tx pgx.Tx) (err error) {
		if out.Events, err = verifyEvents(ctx, tx, seen); err != nil {
			return fmt.Errorf("read the log: %w", err)
		}
		if out.SignIns, err = verifySignIns(ctx, tx, seen); err != nil {
			return fmt.Errorf("read the log of sign-ins: %w", err)
		}
		return nil
	})
	return out, err
}

// visit has a connection read a room's tables.
func visit(ctx context.Context, conn *pgx.Conn, room string) error {
	var many bool
	err := conn.QueryRow(ctx, `SELECT to_regclass($1) IS NOT NULL`, registerSchema+".room").Scan(&many)
	if err == nil && room != "" {
		_, err = conn.Exec(ctx, `SET search_path = `+pgx.Identifier{SchemaOf(room)}.Sanitize())
	} else if many {
		err = errors.New("this database has many rooms: say which, by --room and the name that add-room was given")
	}
	if err != nil {
		return err
	}
	known, err := ofRoom.recognise(ctx, conn)
	if err == nil && len(known) == 0 {
		err = errors.New("there is no such room in this database")
	}
	return err
}

func verifyEvents(ctx context.Context, tx pgx.Tx, seen []string) (kept.Chain, error) {
	v := kept.NewVerifier(seen)
	rows, _ := tx.Query(ctx, `SELECT e.id, coalesce(o.name, ''), coalesce(s.name, ''), e.seq, e.command, e.at, e.by, e."for", e.body, e.hash
		FROM entry e LEFT JOIN stream s ON s.id = e.stream LEFT JOIN owner o ON o.id = s.owner ORDER BY e.id`)
	return v.End(each(rows, (*kept.Event).Fields, v.Event))
}

func verifySignIns(ctx context.Context, tx pgx.Tx, seen []string) (kept.Chain, error) {
	v := kept.NewVerifier(seen)
	var before string
	err := tx.QueryRow(ctx, `SELECT coalesce((SELECT value FROM setting WHERE name = $1), '')`, settingSignInsBefore).Scan(&before)
	if err != nil {
		return kept.Chain{}, err
	}
	hash, err := hex.DecodeString(before)
	if err != nil {
		return kept.Chain{}, err
	}
	v.From(hash)
	rows, _ := tx.Query(ctx, `SELECT id, at, person, refused, body, hash FROM sign_in ORDER BY id`)
	return v.End(each(rows, (*kept.Visit).Fields, v.Visit))
}
