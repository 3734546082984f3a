package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Accounts implements account.Store.
type Accounts struct{ db *DB }

// Accounts returns the store for password hashes and sessions.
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
		return "", fmt.Errorf("secret: %w", a.db.mapError(err))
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
		return out, fmt.Errorf("account: %w", a.db.mapError(err))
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
	return a.updateSessions(ctx, "set the secret", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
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
	return a.updateSessions(ctx, "change the secret", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		if err := swapSecret(ctx, tx, person, old, secret, 1); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, keep)
	})
}

// RehashSecret implements account.Store.
func (a *Accounts) RehashSecret(ctx context.Context, person roster.PersonID, old, secret string) error {
	err := a.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error { return swapSecret(ctx, tx, person, old, secret, 0) })
	if err != nil {
		return fmt.Errorf("renew the secret: %w", err)
	}
	return nil
}

// RemoveSecret implements account.Store.
func (a *Accounts) RemoveSecret(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	return a.updateSessions(ctx, "remove the secret", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		if _, err := tx.Exec(ctx, `DELETE FROM secret WHERE person = $1`, person); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, account.Hash{})
	})
}

// AddSession implements account.Store.
func (a *Accounts) AddSession(ctx context.Context, r account.Record, secret string, limit int) ([]account.Record, error) {
	return a.updateSessions(ctx, "add a session", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		_, err := tx.Exec(ctx, `DELETE FROM session WHERE expires <= $1 AND (wipe = '' OR expires <= $2)`,
			r.Started.UnixMilli(), r.Started.Add(-account.WipeRetention).UnixMilli())
		if err != nil {
			return nil, err
		}
		err = requireAffected(tx.Exec(ctx, `INSERT INTO session (`+sessionColumns+`)
			SELECT $1, $2, person, $3, $4, $5, $6, $7, '' FROM secret WHERE person = $8 AND hash = $9`,
			r.Hash[:], r.ID, r.Device.ID, r.Device.Name, r.Device.Shared, r.Started.UnixMilli(), r.Expires.UnixMilli(), r.Person, secret))
		if err != nil {
			return nil, err
		}
		return modifySessions(ctx, tx, `DELETE FROM session WHERE id IN
			(SELECT id FROM session WHERE person = $1 AND wipe = '' ORDER BY id DESC OFFSET $2)`, r.Person, limit)
	})
}

// Session implements account.Store.
func (a *Accounts) Session(ctx context.Context, token account.Hash) (account.Record, error) {
	var s codec.SessionRow
	err := a.db.read.QueryRow(ctx, `SELECT `+sessionColumns+` FROM session WHERE token = $1`, token[:]).Scan(s.Fields()...)
	if errors.Is(err, pgx.ErrNoRows) {
		return account.Record{}, account.ErrNoSession
	}
	if err != nil {
		return account.Record{}, fmt.Errorf("session: %w", a.db.mapError(err))
	}
	return s.Record(), nil
}

// Sessions implements account.Store.
func (a *Accounts) Sessions(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	rows, _ := a.db.read.Query(ctx, `SELECT `+sessionColumns+` FROM session WHERE person = $1 ORDER BY id DESC`, person)
	found, err := collect(rows, (*codec.SessionRow).Fields)
	if err != nil {
		return nil, fmt.Errorf("list the sessions: %w", a.db.mapError(err))
	}
	return codec.SessionRecords(found), nil
}

// EndSession implements account.Store.
func (a *Accounts) EndSession(ctx context.Context, token account.Hash) (account.Record, error) {
	return singleSession(a.updateSessions(ctx, "end a session", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		return modifySessions(ctx, tx, `DELETE FROM session WHERE token = $1`, token[:])
	}))
}

// WipeSession implements account.Store.
func (a *Accounts) WipeSession(ctx context.Context, person roster.PersonID, id string) (account.Record, error) {
	return singleSession(a.updateSessions(ctx, "lose a session", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		return modifySessions(ctx, tx, `UPDATE session SET wipe = $1 WHERE person = $2 AND name = $3`, protocol.WipeAll, person, sanitizeText(id))
	}))
}

// updateSessions runs a transaction that ends sessions. Its errors contain no personal data.
func (a *Accounts) updateSessions(ctx context.Context, op string, f func(context.Context, pgx.Tx) ([]account.Record, error)) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		ended, err = f(ctx, tx)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", op, err)
	}
	return ended, nil
}

// singleSession returns the one ended session, or account.ErrNoSession if there was none.
func singleSession(ended []account.Record, err error) (account.Record, error) {
	if err == nil && len(ended) == 0 {
		err = account.ErrNoSession
	}
	if err != nil {
		return account.Record{}, err
	}
	return ended[0], nil
}

// swapSecret replaces the secret if it still equals old, and adds step to its generation.
func swapSecret(ctx context.Context, tx pgx.Tx, person roster.PersonID, old, secret string, step int) error {
	return requireAffected(tx.Exec(ctx, `UPDATE secret SET hash = $1, generation = generation + $4 WHERE person = $2 AND hash = $3`, secret, person, old, step))
}

func swapState(ctx context.Context, tx pgx.Tx, person roster.PersonID, old, state string) error {
	return requireAffected(tx.Exec(ctx, `UPDATE secret SET state = $1 WHERE person = $2 AND state = $3`, state, person, old))
}

// requireAffected returns account.ErrConflict if a conditional statement affected no row.
func requireAffected(done pgconn.CommandTag, err error) error {
	if err == nil && done.RowsAffected() == 0 {
		err = account.ErrConflict
	}
	return err
}

// endSessions ends all sessions of a person except keep, and returns their previous state. The rows stay, flagged for
// a wipe, so that the devices can be notified.
func endSessions(ctx context.Context, tx pgx.Tx, person roster.PersonID, keep account.Hash) ([]account.Record, error) {
	return modifySessions(ctx, tx, `UPDATE session SET wipe = $1 WHERE person = $2 AND token <> $3 AND wipe = ''`, protocol.WipeSynced, person, keep[:])
}

// modifySessions runs an UPDATE or DELETE on sessions and returns their previous state, oldest first. This works
// because all parts of a statement see the same snapshot.
func modifySessions(ctx context.Context, tx pgx.Tx, change string, args ...any) ([]account.Record, error) {
	rows, _ := tx.Query(ctx, `WITH gone AS (`+change+` RETURNING id)
		SELECT `+sessionColumns+` FROM session WHERE id IN (SELECT id FROM gone) ORDER BY id`, args...)
	found, err := collect(rows, (*codec.SessionRow).Fields)
	return codec.SessionRecords(found), err
}
