package sqlcommon

import (
	"context"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Accounts implements account.Store. Its errors contain no personal data.
type Accounts struct{ db Backend }

// Accounts returns the store for password hashes and sessions.
func (s Stores) Accounts() *Accounts { return &Accounts{s.db} }

// Secret implements account.Store.
func (a *Accounts) Secret(ctx context.Context, person roster.PersonID) (string, error) {
	var secret string
	found, err := scanOptional(a.db.Query(ctx, `SELECT hash FROM secret WHERE person = $1`, person), &secret)
	if err != nil {
		return "", wrapError("read secret", err)
	}
	if !found {
		return "", account.ErrNoPINOrPassword
	}

	return secret, nil
}

// Account implements account.Store.
func (a *Accounts) Account(ctx context.Context, person roster.PersonID) (out account.Account, err error) {
	found, err := scanOptional(
		a.db.Query(ctx, `SELECT generation, state FROM secret WHERE person = $1`, person),
		&out.SecretGeneration,
		&out.State,
	)
	if err == nil && !found {
		return out, account.ErrNoPINOrPassword
	}

	return out, wrapError("read account", err)
}

// SwapState implements account.Store.
func (a *Accounts) SwapState(ctx context.Context, person roster.PersonID, oldState, state string) error {
	return wrapError("save account state", a.db.Update(ctx, func(tx Tx) error {
		return execRequiringChangedRow(
			tx,
			account.ErrConcurrentChange,
			`UPDATE secret SET state = $1 WHERE person = $2 AND state = $3`,
			state,
			person,
			oldState,
		)
	}))
}

// SetSecret implements account.Store.
func (a *Accounts) SetSecret(ctx context.Context, person roster.PersonID, secret string) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "set secret", func(tx Tx) ([]account.StoredSession, error) {
		_, err := tx.Exec(`INSERT INTO secret (person, hash) VALUES ($1, $2)
			ON CONFLICT (person) DO UPDATE SET hash = excluded.hash, generation = secret.generation + 1`, person, secret)
		if err != nil {
			return nil, err
		}
		return endSessions(tx, person, account.TokenHash{})
	})
}

// ChangeSecret implements account.Store.
func (a *Accounts) ChangeSecret(
	ctx context.Context,
	person roster.PersonID,
	oldSecret, secret string,
	keepToken account.TokenHash,
) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "change secret", func(tx Tx) ([]account.StoredSession, error) {
		err := execRequiringChangedRow(
			tx,
			account.ErrConcurrentChange,
			`UPDATE secret SET hash = $1, generation = generation + 1 WHERE person = $2 AND hash = $3`,
			secret,
			person,
			oldSecret,
		)
		if err != nil {
			return nil, err
		}

		return endSessions(tx, person, keepToken)
	})
}

// RehashSecret implements account.Store.
func (a *Accounts) RehashSecret(ctx context.Context, person roster.PersonID, oldSecret, secret string) error {
	return wrapError("rehash secret", a.db.Update(ctx, func(tx Tx) error {
		return execRequiringChangedRow(
			tx,
			account.ErrConcurrentChange,
			`UPDATE secret SET hash = $1 WHERE person = $2 AND hash = $3`,
			secret,
			person,
			oldSecret,
		)
	}))
}

// RemoveSecret implements account.Store.
func (a *Accounts) RemoveSecret(ctx context.Context, person roster.PersonID) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "remove secret", func(tx Tx) ([]account.StoredSession, error) {
		if _, err := tx.Exec(`DELETE FROM secret WHERE person = $1`, person); err != nil {
			return nil, err
		}
		return endSessions(tx, person, account.TokenHash{})
	})
}

// AddSession implements account.Store.
func (a *Accounts) AddSession(
	ctx context.Context,
	r account.StoredSession,
	secret string,
	limit int,
	now time.Time,
) ([]account.StoredSession, error) {
	return a.updateSessions(ctx, "add session", func(tx Tx) ([]account.StoredSession, error) {
		_, err := tx.Exec(`DELETE FROM session WHERE expires_at <= $1 AND (pending_wipe = '' OR expires_at <= $2)`,
			now.UnixMilli(), now.Add(-account.RetentionOfSessionsAwaitingWipe).UnixMilli())
		if err != nil {
			return nil, err
		}

		err = execRequiringChangedRow(
			tx,
			account.ErrConcurrentChange,
			`INSERT INTO session (`+codec.SessionColumns+`)
			SELECT $1, $2, person, $3, $4, $5, $6, $7, '' FROM secret WHERE person = $8 AND hash = $9`,
			r.TokenHash[:],
			r.ID,
			r.Device.ID,
			r.Device.Name,
			r.Device.Shared,
			r.StartedAt.UnixMilli(),
			r.ExpiresAt.UnixMilli(),
			r.Person,
			secret,
		)
		if err != nil {
			return nil, err
		}

		const active = `person = $1 AND pending_wipe = ''`
		return modifySessions(
			tx,
			`DELETE FROM session`,
			active+` AND id NOT IN (SELECT id FROM session WHERE `+active+` ORDER BY id DESC LIMIT $2)`,
			r.Person,
			limit,
		)
	})
}

// ShiftSessions implements account.Store.
func (a *Accounts) ShiftSessions(ctx context.Context, from, to time.Time, by time.Duration) error {
	return wrapError("shift sessions", a.db.Update(ctx, func(tx Tx) error {
		_, err := tx.Exec(shiftSessionsSQL, from.UnixMilli(), to.UnixMilli(), by.Milliseconds())
		return err
	}))
}

// shiftSessionsSQL takes the first and the last start, and the shift, in milliseconds.
const shiftSessionsSQL = `UPDATE session SET started_at = started_at + $3, expires_at = expires_at + $3
	WHERE started_at >= $1 AND started_at <= $2`

// Session implements account.Store.
func (a *Accounts) Session(ctx context.Context, token account.TokenHash) (account.StoredSession, error) {
	sessions, err := CollectSessions(a.db.Query(ctx, `SELECT `+codec.SessionColumns+` FROM session WHERE token_hash = $1`, token[:]))
	return FirstSessionOrError(sessions, wrapError("read session", err))
}

// Sessions implements account.Store.
func (a *Accounts) Sessions(ctx context.Context, person roster.PersonID) ([]account.StoredSession, error) {
	sessions, err := CollectSessions(a.db.Query(
		ctx,
		`SELECT `+codec.SessionColumns+` FROM session WHERE person = $1 ORDER BY id DESC`,
		person,
	))
	return sessions, wrapError("list sessions", err)
}

// EndSession implements account.Store.
func (a *Accounts) EndSession(ctx context.Context, token account.TokenHash) (account.StoredSession, error) {
	return FirstSessionOrError(a.updateSessions(ctx, "end session", func(tx Tx) ([]account.StoredSession, error) {
		return modifySessions(tx, `DELETE FROM session`, `token_hash = $1`, token[:])
	}))
}

// WipeSession implements account.Store.
func (a *Accounts) WipeSession(ctx context.Context, person roster.PersonID, id string) (account.StoredSession, error) {
	return FirstSessionOrError(a.updateSessions(ctx, "revoke session", func(tx Tx) ([]account.StoredSession, error) {
		return modifySessions(
			tx,
			`UPDATE session SET pending_wipe = '`+protocol.WipeModeAll+`'`,
			`person = $1 AND public_id = $2`,
			person,
			a.db.SanitizeText(id),
		)
	}))
}

// updateSessions runs f in a write transaction and returns the sessions that f ended.
func (a *Accounts) updateSessions(
	ctx context.Context,
	operation string,
	f func(Tx) ([]account.StoredSession, error),
) (ended []account.StoredSession, err error) {
	err = a.db.Update(ctx, func(tx Tx) (err error) {
		ended, err = f(tx)
		return err
	})
	if err != nil {
		return nil, wrapError(operation, err)
	}
	return ended, nil
}

// endSessions ends all sessions of a person except keepToken, and returns their previous state. The rows are kept with
// a wipe flag, so that the devices can be told to erase their data.
func endSessions(tx Tx, person roster.PersonID, keepToken account.TokenHash) ([]account.StoredSession, error) {
	return modifySessions(
		tx,
		`UPDATE session SET pending_wipe = '`+protocol.WipeModeKeepUnsentCommands+`'`,
		`person = $1 AND token_hash <> $2 AND pending_wipe = ''`,
		person,
		keepToken[:],
	)
}

// modifySessions runs an UPDATE or DELETE on the sessions that match condition, and returns their previous state,
// oldest first.
func modifySessions(tx Tx, change, condition string, args ...any) ([]account.StoredSession, error) {
	sessions, err := CollectSessions(tx.Query(`SELECT `+codec.SessionColumns+` FROM session WHERE `+condition+` ORDER BY id`, args...))
	if err == nil && len(sessions) > 0 {
		_, err = tx.Exec(change+` WHERE `+condition, args...)
	}
	return sessions, err
}

// CollectSessions reads rows of codec.SessionColumns and closes them.
func CollectSessions(rows Rows) (sessions []account.StoredSession, err error) {
	found, err := Collect(rows, (*codec.SessionRow).ScanDestinations)
	for i := range found {
		sessions = append(sessions, found[i].Record())
	}
	return sessions, err
}

// FirstSessionOrError returns the first element of sessions, or account.ErrNoSession if the slice is empty. If err is
// not nil, it returns err.
func FirstSessionOrError(sessions []account.StoredSession, err error) (account.StoredSession, error) {
	if err != nil {
		return account.StoredSession{}, err
	}
	if len(sessions) == 0 {
		return account.StoredSession{}, account.ErrNoSession
	}
	return sessions[0], nil
}
