package postgres

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/domain/roster"
)

// RoomRequest is a room's request to add a person of another room (SPEC [H40a]).
type RoomRequest struct {
	Room, RoomTitle string          // the short name and the display name of the room that asks
	Person          roster.Person   // with the order and the roles that the room will give
	By              roster.PersonID // the administrator who asked
	Accepted        bool
}

// unexpiredRequestSQL selects the requests q of the last 30 days.
const unexpiredRequestSQL = `q.at > now() - interval '30 days'`

// RequestPerson asks a person of another room to join this one, in place of any earlier request. It returns false if there
// is no such person, or if this room has used the ID for someone else.
func (c *SharedDirectory) RequestPerson(ctx context.Context, p roster.Person, by roster.PersonID) (ok bool, err error) {
	body, err := json.Marshal(p)
	if err != nil {
		return false, err
	}

	err = c.withPersonLock(ctx, p.ID, func(ctx context.Context, tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, `INSERT INTO room_request (person, room, body, requested_by) SELECT id, $2, $3, $4 FROM person p
			WHERE id = $1 AND p.room <> $2 AND nullif(p.body, '')::jsonb->>'kind' = $5 AND `+noIDConflictSQL+`
			ON CONFLICT (person, room) DO UPDATE SET body = excluded.body, requested_by = excluded.requested_by, at = now()`,
			p.ID, c.room, string(body), by, roster.KindPerson)
		ok = tag.RowsAffected() > 0
		return err
	})

	return ok, err
}

// WithdrawRequest deletes this room's request for a person, if there is one.
func (c *SharedDirectory) WithdrawRequest(ctx context.Context, person roster.PersonID) error {
	return c.AnswerRequest(ctx, person, c.room, false)
}

// AnswerRequest accepts or deletes the request of a room for a person. A missing request is not an error.
func (c *SharedDirectory) AnswerRequest(ctx context.Context, person roster.PersonID, room string, accept bool) error {
	query := `DELETE FROM room_request WHERE person = $1 AND room = $2`
	if accept {
		query = `UPDATE room_request q SET accepted = true WHERE person = $1 AND room = $2 AND ` + unexpiredRequestSQL
	}
	return c.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, query, person, room)
		return err
	})
}

// RoomRequests returns the open requests for this room's members, and this room's own accepted requests, oldest first.
func (c *SharedDirectory) RoomRequests(ctx context.Context) (out []RoomRequest, err error) {
	type row struct {
		RoomRequest
		body string
	}

	rows, _ := c.pool.Query(
		ctx,
		`SELECT q.room, r.title, q.body, q.requested_by, q.accepted FROM room_request q JOIN room r ON r.name = q.room
		WHERE CASE WHEN q.accepted THEN q.room = $1
		ELSE `+unexpiredRequestSQL+` AND EXISTS (SELECT FROM member m WHERE m.person = q.person AND m.room = $1) END ORDER BY q.at`,
		c.room,
	)

	err = sqlcommon.ForEach(
		rows,
		func(r *row) []any { return []any{&r.Room, &r.RoomTitle, &r.body, &r.By, &r.Accepted} },
		func(r row) error {
			err := json.Unmarshal([]byte(r.body), &r.Person)
			out = append(out, r.RoomRequest)
			return err
		},
	)
	if err != nil {
		return nil, fmt.Errorf("list the requests of rooms: %w", mapPgError(err))
	}

	return out, nil
}
