package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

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
	err := a.db.read.QueryRowContext(ctx, `SELECT hash FROM secret WHERE person = ?`, person).Scan(&secret)
	if errors.Is(err, sql.ErrNoRows) {
		return "", account.ErrNoSecret
	}
	if err != nil {
		return "", fmt.Errorf("secret: %w", a.db.closed(err))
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
		return out, fmt.Errorf("account: %w", a.db.closed(err))
	}
	return out, nil
}

// SwapState implements account.Store.
func (a *Accounts) SwapState(ctx context.Context, person roster.PersonID, old, state string) error {
	err := a.db.update(ctx, func(c *change) error {
		res, err := c.run(`UPDATE secret SET state = ? WHERE person = ? AND state = ?`, state, person, old)
		if err != nil {
			return err
		}
		return changed(res)
	})
	_, err = done(nil, err, "save the account's state")
	return err
}

// SetSecret implements account.Store.
func (a *Accounts) SetSecret(ctx context.Context, person roster.PersonID, secret string) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *change) error {
		_, err := c.run(`INSERT INTO secret (person, hash) VALUES (?, ?)
			ON CONFLICT (person) DO UPDATE SET hash = excluded.hash, generation = generation + 1`, person, secret)
		if err == nil {
			ended, err = c.endSessions(person, account.Hash{})
		}
		return err
	})
	return done(ended, err, "set the secret")
}

// ChangeSecret implements account.Store.
func (a *Accounts) ChangeSecret(ctx context.Context, person roster.PersonID, old, secret string, keep account.Hash) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *change) error {
		err := c.swapSecret(person, old, secret, 1)
		if err == nil {
			ended, err = c.endSessions(person, keep)
		}
		return err
	})
	return done(ended, err, "change the secret")
}

// RenewSecret implements account.Store.
func (a *Accounts) RenewSecret(ctx context.Context, person roster.PersonID, old, secret string) error {
	err := a.db.update(ctx, func(c *change) error { return c.swapSecret(person, old, secret, 0) })
	_, err = done(nil, err, "renew the secret")
	return err
}

// RemoveSecret implements account.Store.
func (a *Accounts) RemoveSecret(ctx context.Context, person roster.PersonID) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *change) error {
		_, err := c.run(`DELETE FROM secret WHERE person = ?`, person)
		if err == nil {
			ended, err = c.endSessions(person, account.Hash{})
		}
		return err
	})
	return done(ended, err, "remove the secret")
}

// AddSession implements account.Store.
func (a *Accounts) AddSession(ctx context.Context, r account.Record, secret string, most int) (ended []account.Record, err error) {
	err = a.db.update(ctx, func(c *change) error {
		_, err := c.run(`DELETE FROM session WHERE expires <= ? AND (wipe = '' OR expires <= ?)`,
			r.Started.UnixMilli(), r.Started.Add(-account.WipeFor).UnixMilli())
		if err != nil {
			return err
		}
		res, err := c.run(`INSERT INTO session (`+sessionColumns+`)
			SELECT ?, ?, ?, ?, ?, ?, ?, ?, '' WHERE EXISTS (SELECT 1 FROM secret WHERE person = ? AND hash = ?)`,
			r.Hash[:], r.ID, r.Person, r.Device.ID, r.Device.Name, r.Device.Shared,
			r.Started.UnixMilli(), r.Expires.UnixMilli(), r.Person, secret)
		if err != nil {
			return err
		}
		if err := changed(res); err != nil {
			return err
		}
		ended, err = c.dropSessions(`id IN (SELECT id FROM session WHERE person = ? AND wipe = '' ORDER BY id DESC LIMIT -1 OFFSET ?)`,
			r.Person, most)
		return err
	})
	return done(ended, err, "add a session")
}

// Session implements account.Store.
func (a *Accounts) Session(ctx context.Context, token account.Hash) (account.Record, error) {
	var s kept.Session
	err := a.db.read.QueryRowContext(ctx, `SELECT `+sessionColumns+` FROM session WHERE token = ?`, token[:]).Scan(s.Fields()...)
	if errors.Is(err, sql.ErrNoRows) {
		return account.Record{}, account.ErrNoSession
	}
	if err != nil {
		return account.Record{}, fmt.Errorf("session: %w", a.db.closed(err))
	}
	return s.Record(), nil
}

// Sessions implements account.Store.
func (a *Accounts) Sessions(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	rows, err := a.db.read.QueryContext(ctx, `SELECT `+sessionColumns+` FROM session WHERE person = ? ORDER BY id DESC`, person)
	if err != nil {
		return nil, fmt.Errorf("sessions: %w", a.db.closed(err))
	}
	found, err := collect(rows, (*kept.Session).Fields)
	return done(kept.Sessions(found), err, "list the sessions")
}

// EndSession implements account.Store.
func (a *Accounts) EndSession(ctx context.Context, token account.Hash) (account.Record, error) {
	var ended []account.Record
	err := a.db.update(ctx, func(c *change) (err error) {
		ended, err = c.dropSessions(`token = ?`, token[:])
		return err
	})
	if err != nil {
		return account.Record{}, fmt.Errorf("end a session: %w", err)
	}
	if len(ended) == 0 {
		return account.Record{}, account.ErrNoSession
	}
	return ended[0], nil
}

// LoseSession implements account.Store.
func (a *Accounts) LoseSession(ctx context.Context, person roster.PersonID, id string) (account.Record, error) {
	var ended []account.Record
	err := a.db.update(ctx, func(c *change) (err error) {
		if ended, err = c.sessions(`person = ? AND name = ?`, person, id); err == nil && len(ended) > 0 {
			_, err = c.run(`UPDATE session SET wipe = ? WHERE person = ? AND name = ?`, protocol.WipeAll, person, id)
		}
		return err
	})
	if err != nil {
		return account.Record{}, fmt.Errorf("lose a session: %w", err)
	}
	if len(ended) == 0 {
		return account.Record{}, account.ErrNoSession
	}
	return ended[0], nil
}

// swapSecret replaces a secret that is still the old one, and adds step to its generation.
func (c *change) swapSecret(person roster.PersonID, old, secret string, step int) error {
	res, err := c.run(`UPDATE secret SET hash = ?, generation = generation + ? WHERE person = ? AND hash = ?`, secret, step, person, old)
	if err != nil {
		return err
	}
	return changed(res)
}

// endSessions leaves a person's sessions for their devices to be told, but for
// keep, and returns them as they were.
func (c *change) endSessions(person roster.PersonID, keep account.Hash) ([]account.Record, error) {
	const which = `person = ? AND token <> ? AND wipe = ''`
	ended, err := c.sessions(which, person, keep[:])
	if err == nil && len(ended) > 0 {
		_, err = c.run(`UPDATE session SET wipe = ? WHERE `+which, protocol.WipeSynced, person, keep[:])
	}
	return ended, err
}

// dropSessions removes sessions and returns them, the oldest first.
func (c *change) dropSessions(where string, args ...any) ([]account.Record, error) {
	ended, err := c.sessions(where, args...)
	if err == nil && len(ended) > 0 {
		_, err = c.run(`DELETE FROM session WHERE `+where, args...)
	}
	return ended, err
}

// sessions returns some, the oldest first.
func (c *change) sessions(where string, args ...any) ([]account.Record, error) {
	rows, err := c.db.QueryContext(c.ctx, `SELECT `+sessionColumns+` FROM session WHERE `+where+` ORDER BY id`, args...) //nolint:gosec // both parts are constants
	if err != nil {
		return nil, err
	}
	found, err := collect(rows, (*kept.Session).Fields)
	return kept.Sessions(found), err
}

// changed says that a statement which had a condition found it untrue.
func changed(res sql.Result) error {
	n, err := res.RowsAffected()
	if err == nil && n == 0 {
		err = account.ErrChanged
	}
	return err
}

// done is what a method that ends sessions returns. Its errors name nobody.
func done(ended []account.Record, err error, doing string) ([]account.Record, error) {
	if err != nil {
		return nil, fmt.Errorf("%s: %w", doing, err)
	}
	return ended, nil
}
