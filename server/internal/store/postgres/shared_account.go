package postgres

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ErrOtherRoom means that the person belongs to another room, and only that room may change them.
var ErrOtherRoom = errors.New("the person belongs to another room")

// SharedAccounts implements account.Store for one room of a cluster. It uses the tables of secrets and sessions that
// all rooms share.
type SharedAccounts struct{ *SharedDirectory }

// Without these methods, account.Service would not apply the rules of a cluster.
var _ account.SharedStore = SharedAccounts{}

// Accounts returns the store for password hashes and sessions.
func (c *SharedDirectory) Accounts() SharedAccounts { return SharedAccounts{c} }

// inOtherRoomSQL tests whether person $1 belongs to a room other than $2.
const inOtherRoomSQL = `EXISTS (SELECT FROM person WHERE id = $1 AND room <> $2)`

// accessibleSecretSQL selects the secret of person $1 if room $2 may use it.
const accessibleSecretSQL = ` FROM secret WHERE person = $1 AND (NOT ` + inOtherRoomSQL + ` OR EXISTS (SELECT FROM member WHERE person = $1 AND room = $2))`

// Secret implements account.Store. It returns no secret for a person who is not in this room. It waits until the secret
// has reached the standby, because the caller uses the secret to confirm that a repeated PIN change request has already
// been saved.
func (a SharedAccounts) Secret(ctx context.Context, person roster.PersonID) (string, error) {
	var secret string
	err := a.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) error {
		return tx.QueryRow(ctx, `SELECT hash`+accessibleSecretSQL, person, a.room).Scan(&secret)
	})
	if errors.Is(err, pgx.ErrNoRows) {
		return "", account.ErrNoPINOrPassword
	}
	if err != nil {
		return "", fmt.Errorf("secret: %w", mapPgError(err))
	}

	return secret, nil
}

// Account implements account.Store. A person has one account, which all of the person's rooms share.
func (a SharedAccounts) Account(ctx context.Context, person roster.PersonID) (out account.Account, err error) {
	err = a.pool.QueryRow(ctx, `SELECT generation, state`+accessibleSecretSQL, person, a.room).Scan(&out.SecretGeneration, &out.State)
	if errors.Is(err, pgx.ErrNoRows) {
		return out, account.ErrNoPINOrPassword
	}
	if err != nil {
		return out, fmt.Errorf("account: %w", mapPgError(err))
	}
	return out, nil
}

// SwapState implements account.Store.
func (a SharedAccounts) SwapState(ctx context.Context, person roster.PersonID, old, state string) error {
	err := a.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) error {
		return requireAffectedRow(tx.Exec(ctx, `UPDATE secret SET state = $1 WHERE person = $2 AND state = $3`, state, person, old))
	})
	if err != nil {
		return fmt.Errorf("save the account's state: %w", err)
	}
	return nil
}

// SetSecret implements account.Store. The error is ErrOtherRoom where the person belongs to another room.
func (a SharedAccounts) SetSecret(ctx context.Context, person roster.PersonID, secret string) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "set the secret", person, func(ctx context.Context, tx pgx.Tx) ([]account.StoredSession, error) {
		if inOtherRoom, err := a.belongsToOtherRoom(ctx, tx, person); err != nil || inOtherRoom {
			return nil, errors.Join(err, ErrOtherRoom)
		}
		_, err := tx.Exec(ctx, `INSERT INTO secret (person, hash) VALUES ($1, $2)
			ON CONFLICT (person) DO UPDATE SET hash = excluded.hash, generation = secret.generation + 1`, person, secret)
		if err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, account.TokenHash{})
	})
}

func (a SharedAccounts) belongsToOtherRoom(ctx context.Context, tx pgx.Tx, person roster.PersonID) (inOtherRoom bool, err error) {
	err = tx.QueryRow(ctx, `SELECT `+inOtherRoomSQL, person, a.room).Scan(&inOtherRoom)
	return inOtherRoom, err
}

// ChangeSecret implements account.Store.
func (a SharedAccounts) ChangeSecret(
	ctx context.Context,
	person roster.PersonID,
	old, secret string,
	keepToken account.TokenHash,
) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "change the secret", person, func(ctx context.Context, tx pgx.Tx) ([]account.StoredSession, error) {
		if err := replaceSecretIfUnchanged(ctx, tx, person, old, secret, 1); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, keepToken)
	})
}

// RehashSecret implements account.Store.
func (a SharedAccounts) RehashSecret(ctx context.Context, person roster.PersonID, old, secret string) error {
	err := a.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) error {
		return replaceSecretIfUnchanged(ctx, tx, person, old, secret, 0)
	})
	if err != nil {
		return fmt.Errorf("renew the secret: %w", err)
	}
	return nil
}

// RemoveSecret implements account.Store. It does nothing for a person of another room.
func (a SharedAccounts) RemoveSecret(ctx context.Context, person roster.PersonID) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "remove the secret", person, func(ctx context.Context, tx pgx.Tx) ([]account.StoredSession, error) {
		if inOtherRoom, err := a.belongsToOtherRoom(ctx, tx, person); err != nil || inOtherRoom {
			return nil, err
		}
		if _, err := tx.Exec(ctx, `DELETE FROM secret WHERE person = $1`, person); err != nil {
			return nil, err
		}
		return endSessions(ctx, tx, person, account.TokenHash{})
	})
}

// ShiftSessions implements account.Store. It does nothing, because shared sessions do not follow any room's clock.
func (SharedAccounts) ShiftSessions(context.Context, time.Time, time.Time, time.Duration) error {
	return nil
}

// AddSession implements account.Store. Expired sessions that another transaction has locked are deleted later.
func (a SharedAccounts) AddSession(
	ctx context.Context,
	r account.StoredSession,
	secret string,
	limit int,
	now time.Time,
) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "add a session", r.Person, func(ctx context.Context, tx pgx.Tx) ([]account.StoredSession, error) {
		_, err := tx.Exec(ctx, `DELETE FROM session WHERE id IN (SELECT id FROM session
			WHERE expires_at <= $1 AND (pending_wipe = '' OR expires_at <= $2) FOR UPDATE SKIP LOCKED)`,
			now.UnixMilli(), now.Add(-account.RetentionOfSessionsAwaitingWipe).UnixMilli())
		if err != nil {
			return nil, err
		}

		err = requireAffectedRow(tx.Exec(
			ctx,
			`INSERT INTO session (`+codec.SessionColumns+`, rooms)
			SELECT $1, $2, person, $3, $4, $5, $6, $7, '', ARRAY[$10] FROM secret WHERE person = $8 AND hash = $9`,
			r.TokenHash[:],
			r.ID,
			r.Device.ID,
			r.Device.Name,
			r.Device.Shared,
			r.StartedAt.UnixMilli(),
			r.ExpiresAt.UnixMilli(),
			r.Person,
			secret,
			a.room,
		))
		if err != nil {
			return nil, err
		}

		return modifySessions(ctx, tx, `DELETE FROM session WHERE id IN
			(SELECT id FROM session WHERE person = $1 AND pending_wipe = '' ORDER BY id DESC OFFSET $2)`, r.Person, limit)
	})
}

// Session implements account.Store. It records that the device has used this room, so that a later remote wipe also
// erases this room's data on the device. It reports a session as ended only after the standby has that change, because
// the device treats the report as confirmation of its sign-out and erases its data.
func (a SharedAccounts) Session(ctx context.Context, token account.TokenHash) (account.StoredSession, error) {
	var s codec.SessionRow
	var usedHere bool
	const find = `SELECT ` + codec.SessionColumns + `, $2 = ANY(rooms) FROM session WHERE token_hash = $1`

	err := a.pool.QueryRow(ctx, find, token[:], a.room).Scan(append(s.ScanDestinations(), &usedHere)...)
	needsLockedRead := err == nil && (!usedHere || s.Record().PendingWipe != "")
	if errors.Is(err, pgx.ErrNoRows) || needsLockedRead {
		err = a.withPersonLock(ctx, s.Record().Person, func(ctx context.Context, tx pgx.Tx) error {
			s = codec.SessionRow{}
			_, err := tx.Exec(
				ctx,
				`UPDATE session SET rooms = rooms || $2::text WHERE token_hash = $1 AND pending_wipe = '' AND $2 <> ALL(rooms)`,
				token[:],
				a.room,
			)
			if err != nil {
				return err
			}

			return tx.QueryRow(ctx, find+` AND $2 = ANY(rooms)`, token[:], a.room).Scan(append(s.ScanDestinations(), &usedHere)...)
		})
	}

	if errors.Is(err, pgx.ErrNoRows) {
		return account.StoredSession{}, account.ErrNoSession
	}
	if err != nil {
		return account.StoredSession{}, fmt.Errorf("session: %w", mapPgError(err))
	}

	return s.Record(), nil
}

// Sessions implements account.Store.
func (a SharedAccounts) Sessions(ctx context.Context, person roster.PersonID) ([]account.StoredSession, error) {
	rows, _ := a.pool.Query(
		ctx,
		`SELECT `+codec.SessionColumns+` FROM session WHERE person = $1 AND (pending_wipe = '' OR $2 = ANY(rooms)) ORDER BY id DESC`,
		person,
		a.room,
	)

	sessions, err := sqlcommon.CollectSessions(rows)
	if err != nil {
		return nil, fmt.Errorf("list the sessions: %w", mapPgError(err))
	}

	return sessions, nil
}

// EndSession implements account.Store. If the device must still erase its data (a pending wipe), the session is removed
// only for this room. The session remains for the other rooms that the device used.
func (a SharedAccounts) EndSession(ctx context.Context, token account.TokenHash) (account.StoredSession, error) {
	return sqlcommon.FirstSessionOrError(
		a.updateSessions(ctx, "end a session", "", func(ctx context.Context, tx pgx.Tx) ([]account.StoredSession, error) {
			ended, err := modifySessions(
				ctx,
				tx,
				`UPDATE session SET rooms = array_remove(rooms, $2) WHERE token_hash = $1 AND (pending_wipe = '' OR $2 = ANY(rooms))`,
				token[:],
				a.room,
			)
			if err != nil {
				return ended, err
			}

			_, err = tx.Exec(ctx, `DELETE FROM session WHERE token_hash = $1 AND (pending_wipe = '' OR rooms = '{}')`, token[:])
			return ended, err
		}),
	)
}

// WipeSession implements account.Store.
func (a SharedAccounts) WipeSession(ctx context.Context, person roster.PersonID, id string) (account.StoredSession, error) {
	return sqlcommon.FirstSessionOrError(
		a.updateSessions(ctx, "revoke session", person, func(ctx context.Context, tx pgx.Tx) ([]account.StoredSession, error) {
			return modifySessions(
				ctx,
				tx,
				`UPDATE session SET pending_wipe = $1 WHERE person = $2 AND public_id = $3`,
				protocol.WipeModeAll,
				person,
				sanitizeText(id),
			)
		}),
	)
}

// EndedSessions implements account.SharedStore.
func (a SharedAccounts) EndedSessions(ctx context.Context, ids []string) ([]string, error) {
	rows, _ := a.pool.Query(
		ctx,
		`SELECT asked FROM unnest($1::text[]) asked WHERE NOT EXISTS (SELECT FROM session WHERE public_id = asked AND pending_wipe = '')`,
		ids,
	)

	ended, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return nil, fmt.Errorf("find ended sessions: %w", mapPgError(err))
	}

	return ended, nil
}

// updateSessions runs a transaction that ends sessions. Its errors contain no personal data.
func (a SharedAccounts) updateSessions(
	ctx context.Context,
	op string,
	person roster.PersonID,
	f func(context.Context, pgx.Tx) ([]account.StoredSession, error),
) (ended []account.StoredSession, err error) {
	err = a.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) (err error) {
		ended, err = f(ctx, tx)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", op, err)
	}
	return ended, nil
}

// replaceSecretIfUnchanged replaces a person's stored secret if it still equals the parameter old. It also adds
// increment to the secret's generation counter.
func replaceSecretIfUnchanged(ctx context.Context, tx pgx.Tx, person roster.PersonID, old, secret string, increment int) error {
	return requireAffectedRow(tx.Exec(
		ctx,
		`UPDATE secret SET hash = $1, generation = generation + $4 WHERE person = $2 AND hash = $3`,
		secret,
		person,
		old,
		increment,
	))
}

// requireAffectedRow returns account.ErrConcurrentChange if a conditional statement affected no row.
func requireAffectedRow(tag pgconn.CommandTag, err error) error {
	if err == nil && tag.RowsAffected() == 0 {
		err = account.ErrConcurrentChange
	}
	return err
}

// endSessions ends all sessions of a person except keepToken, and returns their previous state. The rows stay, flagged for
// a wipe, so that the devices can be notified.
func endSessions(ctx context.Context, tx pgx.Tx, person roster.PersonID, keepToken account.TokenHash) ([]account.StoredSession, error) {
	return modifySessions(
		ctx,
		tx,
		`UPDATE session SET pending_wipe = $1 WHERE person = $2 AND token_hash <> $3 AND pending_wipe = ''`,
		protocol.WipeModeKeepUnsentCommands,
		person,
		keepToken[:],
	)
}

// modifySessions runs an UPDATE or DELETE on sessions and returns the sessions as they were before the change, oldest
// first. One SQL statement does both: its SELECT part does not see the changes that the statement makes.
func modifySessions(ctx context.Context, tx pgx.Tx, change string, args ...any) ([]account.StoredSession, error) {
	rows, _ := tx.Query(ctx, `WITH gone AS (`+change+` RETURNING id)
		SELECT `+codec.SessionColumns+` FROM session WHERE id IN (SELECT id FROM gone) ORDER BY id`, args...)
	return sqlcommon.CollectSessions(rows)
}
