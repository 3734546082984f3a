package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"phonghop/server/internal/account"
	"phonghop/server/internal/kept"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// Accounts implements account.Store.
type Accounts struct{ db *DB }

// Accounts returns the store of the secrets and the sessions.
func (db *DB) Accounts() *Accounts { return &Accounts{db} }

const sessionColumns = `token, name, person, device, device_name, shared, started, expires, wipe`

// Secret implements account.Store.
func (a *Accounts) Secret(ctx context.Context, person roster.PersonID) (string, error) {
	var secret string
	err := a.db.read.QueryRow(ctx, `SELECT hash FROM secret WHERE person = $1`, person).Scan(&secret)
	if errors.Is(err, pgx.ErrNoRows) {
		return "", account.ErrNoSecret
	}
	if err != nil {
		return "", fmt.Errorf("secret: %w", a.db.explain(err))
	}
	return secret, nil
}

// Account implements account.Store.
func (a *Accounts) Account(ctx context.Context, person roster.PersonID) (out account.Account, err error) {
	err = a.db.read.QueryRow(ctx, `SELECT generation, state FROM secret WHERE person = $1`, person).Scan(&out.Generation, &out.State)
	if errors.Is(err, pgx.ErrNoRows) {
		return out, account.ErrNoSecret
	}
	if err != nil {
		return out, fmt.Errorf("account: %w", a.db.explain(err))
	}
	return out, nil
}

// SwapState implements account.Store.
func (a *Accounts) SwapState(ctx context.Context, person roster.PersonID, old, state string) error {
	err := a.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error { return swapState(ctx, tx, person, old, state) })
	if err != nil {
		return fmt.Errorf("save the account's state: %w", err)
	}
	return nil
}

// SetSecret implements account.Store.
func (a *Accounts) SetSecret(ctx context.Context, person roster.PersonID, secret string) ([]account.Record, error) {
	return a.ending(ctx, "set the secret", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		_, err := tx.Exec(ctx, `INSERT INTO secret (person, hash) VALUES ($1, $2)
			ON CONFLICT (person) DO UPDATE SET hash = excluded.hash, generation = secret.generation + 1`, person, secret)
		if err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, account.Hash{})
	})
}

// ChangeSecret implements account.Store.
func (a *Accounts) ChangeSecret(ctx context.Context, person roster.PersonID, old, secret string, keep account.Hash) ([]account.Record, error) {
	return a.ending(ctx, "change the secret", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		if err := swapSecret(ctx, tx, person, old, secret, 1); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, keep)
	})
}

// RenewSecret implements account.Store.
func (a *Accounts) RenewSecret(ctx context.Context, person roster.PersonID, old, secret string) error {
	err := a.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error { return swapSecret(ctx, tx, person, old, secret, 0) })
	if err != nil {
		return fmt.Errorf("renew the secret: %w", err)
	}
	return nil
}

// RemoveSecret implements account.Store.
func (a *Accounts) RemoveSecret(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	return a.ending(ctx, "remove the secret", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		if _, err := tx.Exec(ctx, `DELETE FROM secret WHERE person = $1`, person); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, account.Hash{})
	})
}

// AddSession implements account.Store.
func (a *Accounts) AddSession(ctx context.Context, r account.Record, secret string, most int) ([]account.Record, error) {
	return a.ending(ctx, "add a session", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		_, err := tx.Exec(ctx, `DELETE FROM session WHERE expires <= $1 AND (wipe = '' OR expires <= $2)`,
			r.Started.UnixMilli(), r.Started.Add(-account.WipeFor).UnixMilli())
		if err != nil {
			return nil, err
		}
		err = condition(tx.Exec(ctx, `INSERT INTO session (`+sessionColumns+`)
			SELECT $1, $2, person, $3, $4, $5, $6, $7, '' FROM secret WHERE person = $8 AND hash = $9`,
			r.Hash[:], r.ID, r.Device.ID, r.Device.Name, r.Device.Shared, r.Started.UnixMilli(), r.Expires.UnixMilli(), r.Person, secret))
		if err != nil {
			return nil, err
		}
		return sessionsBefore(ctx, tx, `DELETE FROM session WHERE id IN
			(SELECT id FROM session WHERE person = $1 AND wipe = '' ORDER BY id DESC OFFSET $2)`, r.Person, most)
	})
}

// Session implements account.Store.
func (a *Accounts) Session(ctx context.Context, token account.Hash) (account.Record, error) {
	var s kept.Session
	err := a.db.read.QueryRow(ctx, `SELECT `+sessionColumns+` FROM session WHERE token = $1`, token[:]).Scan(s.Fields()...)
	if errors.Is(err, pgx.ErrNoRows) {
		return account.Record{}, account.ErrNoSession
	}
	if err != nil {
		return account.Record{}, fmt.Errorf("session: %w", a.db.explain(err))
	}
	return s.Record(), nil
}

// Sessions implements account.Store.
func (a *Accounts) Sessions(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	rows, _ := a.db.read.Query(ctx, `SELECT `+sessionColumns+` FROM session WHERE person = $1 ORDER BY id DESC`, person)
	found, err := collect(rows, (*kept.Session).Fields)
	if err != nil {
		return nil, fmt.Errorf("list the sessions: %w", a.db.explain(err))
	}
	return kept.Sessions(found), nil
}

// EndSession implements account.Store.
func (a *Accounts) EndSession(ctx context.Context, token account.Hash) (account.Record, error) {
	return only(a.ending(ctx, "end a session", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		return sessionsBefore(ctx, tx, `DELETE FROM session WHERE token = $1`, token[:])
	}))
}

// LoseSession implements account.Store.
func (a *Accounts) LoseSession(ctx context.Context, person roster.PersonID, id string) (account.Record, error) {
	return only(a.ending(ctx, "lose a session", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		return sessionsBefore(ctx, tx, `UPDATE session SET wipe = $1 WHERE person = $2 AND name = $3`, protocol.WipeAll, person, clean(id))
	}))
}

// ending runs a change that ends sessions. Its errors name nobody.
func (a *Accounts) ending(ctx context.Context, doing string, f func(context.Context, pgx.Tx) ([]account.Record, error)) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		ended, err = f(ctx, tx)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", doing, err)
	}
	return ended, nil
}

// only is the session that was ended, if there was one.
func only(ended []account.Record, err error) (account.Record, error) {
	if err == nil && len(ended) == 0 {
		err = account.ErrNoSession
	}
	if err != nil {
		return account.Record{}, err
	}
	return ended[0], nil
}

// swapSecret replaces a secret that is still the old one, and adds step to its generation.
func swapSecret(ctx context.Context, tx pgx.Tx, person roster.PersonID, old, secret string, step int) error {
	return condition(tx.Exec(ctx, `UPDATE secret SET hash = $1, generation = generation + $4 WHERE person = $2 AND hash = $3`, secret, person, old, step))
}

func swapState(ctx context.Context, tx pgx.Tx, person roster.PersonID, old, state string) error {
	return condition(tx.Exec(ctx, `UPDATE secret SET state = $1 WHERE person = $2 AND state = $3`, state, person, old))
}

// condition says that a statement which had one found it untrue.
func condition(done pgconn.CommandTag, err error) error {
	if err == nil && done.RowsAffected() == 0 {
		err = account.ErrChanged
	}
	return err
}

// endSessions leaves a person's sessions for their devices to be told, but for
// keep, and returns them as they were.
func endSessions(ctx context.Context, tx pgx.Tx, person roster.PersonID, keep account.Hash) ([]account.Record, error) {
	return sessionsBefore(ctx, tx, `UPDATE session SET wipe = $1 WHERE person = $2 AND token <> $3 AND wipe = ''`, protocol.WipeSynced, person, keep[:])
}

// sessionsBefore changes or removes sessions, and returns them as they were, the
// oldest first: all parts of a statement see what was there when it began.
func sessionsBefore(ctx context.Context, tx pgx.Tx, change string, args ...any) ([]account.Record, error) {
	rows, _ := tx.Query(ctx, `WITH gone AS (`+change+` RETURNING id)
		SELECT `+sessionColumns+` FROM session WHERE id IN (SELECT id FROM gone) ORDER BY id`, args...)
	found, err := collect(rows, (*kept.Session).Fields)
	return kept.Sessions(found), err
}
