package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/account"
	"phonghop/server/internal/kept"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// ErrOthers says that a person belongs to another room, which alone changes it.
var ErrOthers = errors.New("the person belongs to another room")

// CommonAccounts implements account.Store for a room, with the secrets and sessions
// that all rooms have in common.
type CommonAccounts struct{ *Common }

// Accounts returns the store of the secrets and the sessions.
func (c *Common) Accounts() CommonAccounts { return CommonAccounts{c} }

// elsewhere says whether a person $1 belongs to another room than $2.
const elsewhere = `EXISTS (SELECT FROM person WHERE id = $1 AND room <> $2)`

// ownSecret selects the secret of person $1 if room $2 may use it.
const ownSecret = ` FROM secret WHERE person = $1 AND (NOT ` + elsewhere + ` OR EXISTS (SELECT FROM member WHERE person = $1 AND room = $2))`

// Secret implements account.Store. A person who is not in this room has none here.
// It waits for a barrier, because it decides the answer to a repeated PIN change.
func (a CommonAccounts) Secret(ctx context.Context, person roster.PersonID) (string, error) {
	var secret string
	err := a.change(ctx, person, func(ctx context.Context, tx pgx.Tx) error {
		return tx.QueryRow(ctx, `SELECT hash`+ownSecret, person, a.room).Scan(&secret)
	})
	if errors.Is(err, pgx.ErrNoRows) {
		return "", account.ErrNoSecret
	}
	if err != nil {
		return "", fmt.Errorf("secret: %w", explained(err))
	}
	return secret, nil
}

// Account implements account.Store. All rooms that have the person share it.
func (a CommonAccounts) Account(ctx context.Context, person roster.PersonID) (out account.Account, err error) {
	err = a.pool.QueryRow(ctx, `SELECT generation, state`+ownSecret, person, a.room).Scan(&out.Generation, &out.State)
	if errors.Is(err, pgx.ErrNoRows) {
		return out, account.ErrNoSecret
	}
	if err != nil {
		return out, fmt.Errorf("account: %w", explained(err))
	}
	return out, nil
}

// SwapState implements account.Store.
func (a CommonAccounts) SwapState(ctx context.Context, person roster.PersonID, old, state string) error {
	err := a.change(ctx, person, func(ctx context.Context, tx pgx.Tx) error { return swapState(ctx, tx, person, old, state) })
	if err != nil {
		return fmt.Errorf("save the account's state: %w", err)
	}
	return nil
}

// SetSecret implements account.Store. The error is ErrOthers where the person belongs
// to another room.
func (a CommonAccounts) SetSecret(ctx context.Context, person roster.PersonID, secret string) ([]account.Record, error) {
	return a.ending(ctx, "set the secret", person, func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		if others, err := a.others(ctx, tx, person); err != nil || others {
			return nil, errors.Join(err, ErrOthers)
		}
		_, err := tx.Exec(ctx, `INSERT INTO secret (person, hash) VALUES ($1, $2)
			ON CONFLICT (person) DO UPDATE SET hash = excluded.hash, generation = secret.generation + 1`, person, secret)
		if err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, account.Hash{})
	})
}

func (a CommonAccounts) others(ctx context.Context, tx pgx.Tx, person roster.PersonID) (others bool, err error) {
	err = tx.QueryRow(ctx, `SELECT `+elsewhere, person, a.room).Scan(&others)
	return others, err
}

// ChangeSecret implements account.Store.
func (a CommonAccounts) ChangeSecret(ctx context.Context, person roster.PersonID, old, secret string, keep account.Hash) ([]account.Record, error) {
	return a.ending(ctx, "change the secret", person, func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		if err := swapSecret(ctx, tx, person, old, secret, 1); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, keep)
	})
}

// RenewSecret implements account.Store.
func (a CommonAccounts) RenewSecret(ctx context.Context, person roster.PersonID, old, secret string) error {
	err := a.change(ctx, person, func(ctx context.Context, tx pgx.Tx) error { return swapSecret(ctx, tx, person, old, secret, 0) })
	if err != nil {
		return fmt.Errorf("renew the secret: %w", err)
	}
	return nil
}

// RemoveSecret implements account.Store. Whom another room has keeps his.
func (a CommonAccounts) RemoveSecret(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	return a.ending(ctx, "remove the secret", person, func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		if others, err := a.others(ctx, tx, person); err != nil || others {
			return nil, err
		}
		if _, err := tx.Exec(ctx, `DELETE FROM secret WHERE person = $1`, person); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, account.Hash{})
	})
}

// AddSession implements account.Store. Expired sessions that somebody else is at stay
// for the next time.
func (a CommonAccounts) AddSession(ctx context.Context, r account.Record, secret string, most int) ([]account.Record, error) {
	return a.ending(ctx, "add a session", r.Person, func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		_, err := tx.Exec(ctx, `DELETE FROM session WHERE id IN (SELECT id FROM session
			WHERE expires <= $1 AND (wipe = '' OR expires <= $2) FOR UPDATE SKIP LOCKED)`,
			r.Started.UnixMilli(), r.Started.Add(-account.WipeFor).UnixMilli())
		if err != nil {
			return nil, err
		}
		err = condition(tx.Exec(ctx, `INSERT INTO session (`+sessionColumns+`, rooms)
			SELECT $1, $2, person, $3, $4, $5, $6, $7, '', ARRAY[$10] FROM secret WHERE person = $8 AND hash = $9`,
			r.Hash[:], r.ID, r.Device.ID, r.Device.Name, r.Device.Shared, r.Started.UnixMilli(), r.Expires.UnixMilli(), r.Person, secret, a.room))
		if err != nil {
			return nil, err
		}
		return sessionsBefore(ctx, tx, `DELETE FROM session WHERE id IN
			(SELECT id FROM session WHERE person = $1 AND wipe = '' ORDER BY id DESC OFFSET $2)`, r.Person, most)
	})
}

// Session implements account.Store. It notes that the device is in this room, which
// it will have to drop, too.
//
// That a session has ended is reported only once it is replicated: a device takes it
// as the answer to its sign-out, and wipes its data.
func (a CommonAccounts) Session(ctx context.Context, token account.Hash) (account.Record, error) {
	var s kept.Session
	var here bool
	const find = `SELECT ` + sessionColumns + `, $2 = ANY(rooms) FROM session WHERE token = $1`
	err := a.pool.QueryRow(ctx, find, token[:], a.room).Scan(append(s.Fields(), &here)...)
	if errors.Is(err, pgx.ErrNoRows) || err == nil && (!here || s.Record().Wipe != "") {
		err = a.change(ctx, s.Record().Person, func(ctx context.Context, tx pgx.Tx) error {
			s = kept.Session{}
			_, err := tx.Exec(ctx, `UPDATE session SET rooms = rooms || $2::text WHERE token = $1 AND wipe = '' AND $2 <> ALL(rooms)`, token[:], a.room)
			if err != nil {
				return err
			}
			return tx.QueryRow(ctx, find+` AND $2 = ANY(rooms)`, token[:], a.room).Scan(append(s.Fields(), &here)...)
		})
	}
	if errors.Is(err, pgx.ErrNoRows) {
		return account.Record{}, account.ErrNoSession
	}
	if err != nil {
		return account.Record{}, fmt.Errorf("session: %w", explained(err))
	}
	return s.Record(), nil
}

// Sessions implements account.Store.
func (a CommonAccounts) Sessions(ctx context.Context, person roster.PersonID) ([]account.Record, error) {
	rows, _ := a.pool.Query(ctx, `SELECT `+sessionColumns+` FROM session WHERE person = $1 AND (wipe = '' OR $2 = ANY(rooms)) ORDER BY id DESC`, person, a.room)
	found, err := collect(rows, (*kept.Session).Fields)
	if err != nil {
		return nil, fmt.Errorf("list the sessions: %w", explained(err))
	}
	return kept.Sessions(found), nil
}

// EndSession implements account.Store. One whose device is to wipe is forgotten here;
// the other rooms where the device was remember it.
func (a CommonAccounts) EndSession(ctx context.Context, token account.Hash) (account.Record, error) {
	return only(a.ending(ctx, "end a session", "", func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		ended, err := sessionsBefore(ctx, tx, `UPDATE session SET rooms = array_remove(rooms, $2) WHERE token = $1 AND (wipe = '' OR $2 = ANY(rooms))`, token[:], a.room)
		if err == nil {
			_, err = tx.Exec(ctx, `DELETE FROM session WHERE token = $1 AND (wipe = '' OR rooms = '{}')`, token[:])
		}
		return ended, err
	}))
}

// LoseSession implements account.Store.
func (a CommonAccounts) LoseSession(ctx context.Context, person roster.PersonID, id string) (account.Record, error) {
	return only(a.ending(ctx, "lose a session", person, func(ctx context.Context, tx pgx.Tx) ([]account.Record, error) {
		return sessionsBefore(ctx, tx, `UPDATE session SET wipe = $1 WHERE person = $2 AND name = $3`, protocol.WipeAll, person, clean(id))
	}))
}

// Over implements account.Shared.
func (a CommonAccounts) Over(ctx context.Context, ids []string) ([]string, error) {
	rows, _ := a.pool.Query(ctx, `SELECT asked FROM unnest($1::text[]) asked WHERE NOT EXISTS (SELECT FROM session WHERE name = asked AND wipe = '')`, ids)
	over, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return nil, fmt.Errorf("look which sessions are over: %w", explained(err))
	}
	return over, nil
}

// ending runs a change that ends sessions. Its errors name nobody.
func (a CommonAccounts) ending(ctx context.Context, doing string, person roster.PersonID, f func(context.Context, pgx.Tx) ([]account.Record, error)) (ended []account.Record, err error) {
	err = a.change(ctx, person, func(ctx context.Context, tx pgx.Tx) (err error) {
		ended, err = f(ctx, tx)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", doing, err)
	}
	return ended, nil
}
