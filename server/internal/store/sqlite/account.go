package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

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
	err := a.db.read.QueryRowContext(ctx, `SELECT hash FROM secret WHERE person = ?`, person).Scan(&secret)
	if errors.Is(err, sql.ErrNoRows) {
		return "", account.ErrNoSecret
	}
	if err != nil {
		return "", fmt.Errorf("secret: %w", a.db.mapError(err))
	}
	return secret, nil
}

// Account implements account.Store.
func (a *Accounts) Account(ctx context.Context, person roster.PersonID) (out account.Account, err error) {
	err = a.db.read.QueryRowContext(ctx, `SELECT generation, state FROM secret WHERE person = ?`, person).Scan(&out.Generation, &out.State)
	if errors.Is(err, sql.ErrNoRows) {
		return out, account.ErrNoSecret
	}
	if err != nil {
		return out, fmt.Errorf("account: %w", a.db.mapError(err))
	}
	return out, nil
}

// SwapState implements account.Store.
func (a *Accounts) SwapState(ctx context.Context, person roster.PersonID, old, state string) error {
	err := a.db.update(ctx, func(c *txn) error {
		res, err := c.exec(`UPDATE secret SET state = ? WHERE person = ? AND state = ?`, state, person, old)
		if err != nil {
			return err
		}
		return requireAffected(res)
	})
	_, err = wrapResult(nil, err, "save the account's state")
	return err
}

// SetSecret implements account.Store.
func (a *Accounts) SetSecret(ctx context.Context, person roster.PersonID, secret string) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *txn) error {
		_, err := c.exec(`INSERT INTO secret (person, hash) VALUES (?, ?)
			ON CONFLICT (person) DO UPDATE SET hash = excluded.hash, generation = generation + 1`, person, secret)
		if err == nil {
			ended, err = c.endSessions(person, account.Hash{})
		}
		return err
	})
	return wrapResult(ended, err, "set the secret")
}

// ChangeSecret implements account.Store.
func (a *Accounts) ChangeSecret(ctx context.Context, person roster.PersonID, old, secret string, keep account.Hash) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *txn) error {
		err := c.swapSecret(person, old, secret, 1)
		if err == nil {
			ended, err = c.endSessions(person, keep)
		}
		return err
	})
	return wrapResult(ended, err, "change the secret")
}

// RehashSecret implements account.Store.
func (a *Accounts) RehashSecret(ctx context.Context, person roster.PersonID, old, secret string) error {
	err := a.db.update(ctx, func(c *txn) error { return c.swapSecret(person, old, secret, 0) })
	_, err = wrapResult(nil, err, "renew the secret")
	return err
}

// RemoveSecret implements account.Store.
func (a *Accounts) RemoveSecret(ctx context.Context, person roster.PersonID) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *txn) error {
		_, err := c.exec(`DELETE FROM secret WHERE person = ?`, person)
		if err == nil {
			ended, err = c.endSessions(person, account.Hash{})
		}
		return err
	})
	return wrapResult(ended, err, "remove the secret")
}

// AddSession implements account.Store.
func (a *Accounts) AddSession(ctx context.Context, r account.Record, secret string, limit int) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *txn) error {
		_, err := c.exec(`DELETE FROM session WHERE expires <= ? AND (wipe = '' OR expires <= ?)`,
			r.Started.UnixMilli(), r.Started.Add(-account.WipeRetention).UnixMilli())
		if err != nil {
			return err
		}
		res, err := c.exec(`INSERT INTO session (`+sessionColumns+`)
			SELECT ?, ?, ?, ?, ?, ?, ?, ?, '' WHERE EXISTS (SELECT 1 FROM secret WHERE person = ? AND hash = ?)`,
			r.Hash[:], r.ID, r.Person, r.Device.ID, r.Device.Name, r.Device.Shared,
			r.Started.UnixMilli(), r.Expires.UnixMilli(), r.Person, secret)
		if err != nil {
			return err
		}
		if err := requireAffected(res); err != nil {
			return err
		}
		ended, err = c.deleteSessions(`id IN (SELECT id FROM session WHERE person = ? AND wipe = '' ORDER BY id DESC LIMIT -1 OFFSET ?)`,
			r.Person, limit)
		return err
	})
	return wrapResult(ended, err, "add a session")
}

// Session implements account.Store.
func (a *Accounts) Session(ctx context.Context, token account.Hash) (account.Record, error) {
	var s codec.SessionRow
	err := a.db.read.QueryRowContext(ctx, `SELECT `+sessionColumns+` FROM session WHERE token = ?`, token[:]).Scan(s.Fields()...)
	if errors.Is(err, sql.ErrNoRows) {
		return account.Record{}, account.ErrNoSession
	}
	if err != nil {
		return account.Record{}, fmt.Errorf("session: %w", a.db.mapError(err))
	}
	return s.Record(), nil
}

// Sessions implements account.Store.
func (a *Accounts) Sessions(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	rows, err := a.db.read.QueryContext(ctx, `SELECT `+sessionColumns+` FROM session WHERE person = ? ORDER BY id DESC`, person)
	if err != nil {
		return nil, fmt.Errorf("sessions: %w", a.db.mapError(err))
	}
	found, err := collect(rows, (*codec.SessionRow).Fields)
	return wrapResult(codec.SessionRecords(found), err, "list the sessions")
}

// EndSession implements account.Store.
func (a *Accounts) EndSession(ctx context.Context, token account.Hash) (account.Record, error) {
	var ended []account.Record
	err := a.db.update(ctx, func(c *txn) (err error) {
		ended, err = c.deleteSessions(`token = ?`, token[:])
		return err
	})
	if err != nil {
		return account.Record{}, fmt.Errorf("end session: %w", err)
	}
	if len(ended) == 0 {
		return account.Record{}, account.ErrNoSession
	}
	return ended[0], nil
}

// WipeSession implements account.Store.
func (a *Accounts) WipeSession(ctx context.Context, person roster.PersonID, id string) (account.Record, error) {
	var ended []account.Record
	err := a.db.update(ctx, func(c *txn) (err error) {
		if ended, err = c.querySessions(`person = ? AND name = ?`, person, id); err == nil && len(ended) > 0 {
			_, err = c.exec(`UPDATE session SET wipe = ? WHERE person = ? AND name = ?`, protocol.WipeAll, person, id)
		}
		return err
	})
	if err != nil {
		return account.Record{}, fmt.Errorf("revoke session: %w", err)
	}
	if len(ended) == 0 {
		return account.Record{}, account.ErrNoSession
	}
	return ended[0], nil
}

// swapSecret replaces the secret if it still equals old, and adds step to its generation.
func (c *txn) swapSecret(person roster.PersonID, old, secret string, step int) error {
	res, err := c.exec(`UPDATE secret SET hash = ?, generation = generation + ? WHERE person = ? AND hash = ?`, secret, step, person, old)
	if err != nil {
		return err
	}
	return requireAffected(res)
}

// endSessions ends all sessions of a person except keep, and returns their previous state. The rows stay, flagged for
// a wipe, so that the devices can be notified.
func (c *txn) endSessions(person roster.PersonID, keep account.Hash) ([]account.Record, error) {
	const which = `person = ? AND token <> ? AND wipe = ''`
	ended, err := c.querySessions(which, person, keep[:])
	if err == nil && len(ended) > 0 {
		_, err = c.exec(`UPDATE session SET wipe = ? WHERE `+which, protocol.WipeSynced, person, keep[:])
	}
	return ended, err
}

// deleteSessions deletes the matching sessions and returns them, oldest first.
func (c *txn) deleteSessions(where string, args ...any) ([]account.Record, error) {
	ended, err := c.querySessions(where, args...)
	if err == nil && len(ended) > 0 {
		_, err = c.exec(`DELETE FROM session WHERE `+where, args...)
	}
	return ended, err
}

// querySessions returns the matching sessions, oldest first.
func (c *txn) querySessions(where string, args ...any) ([]account.Record, error) {
	rows, err := c.db.QueryContext(c.ctx, `SELECT `+sessionColumns+` FROM session WHERE `+where+` ORDER BY id`, args...) //nolint:gosec // both parts are constants
	if err != nil {
		return nil, err
	}
	found, err := collect(rows, (*codec.SessionRow).Fields)
	return codec.SessionRecords(found), err
}

// requireAffected returns account.ErrConflict if a conditional statement affected no row.
func requireAffected(res sql.Result) error {
	n, err := res.RowsAffected()
	if err == nil && n == 0 {
		err = account.ErrConflict
	}
	return err
}

// wrapResult returns the ended sessions, or err prefixed with the operation. The error contains no personal data.
func wrapResult(ended []account.Record, err error, op string) ([]account.Record, error) {
	if err != nil {
		return nil, fmt.Errorf("%s: %w", op, err)
	}
	return ended, nil
}
