package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// HomeRoom returns the display name of the room that a person belongs to. It also reports whether that room differs
// from the room that uses this SharedDirectory.
func (c *SharedDirectory) HomeRoom(ctx context.Context, person roster.PersonID) (title string, isOtherRoom bool, err error) {
	err = c.pool.QueryRow(
		ctx,
		`SELECT coalesce(r.title, ''), p.room <> $2 FROM person p LEFT JOIN room r ON r.name = p.room WHERE p.id = $1`,
		person,
		c.room,
	).Scan(&title, &isOtherRoom)
	if errors.Is(err, pgx.ErrNoRows) {
		return "", false, nil
	}
	if err != nil {
		return "", false, fmt.Errorf("look up home room: %w", mapPgError(err))
	}

	return title, isOtherRoom, nil
}

// HomeRoomsOfGuests returns the display name of the home room of each guest of this room.
func (c *SharedDirectory) HomeRoomsOfGuests(ctx context.Context) (map[roster.PersonID]string, error) {
	rows, _ := c.pool.Query(ctx, `SELECT p.id, coalesce(nullif(r.title, ''), p.room)
		FROM member m JOIN person p ON p.id = m.person LEFT JOIN room r ON r.name = p.room WHERE m.room = $1 AND p.room <> $1`, c.room)
	homeRooms := map[roster.PersonID]string{}
	var person, title string

	_, err := pgx.ForEachRow(rows, []any{&person, &title}, func() error {
		homeRooms[roster.PersonID(person)] = title
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("list the home rooms of guests: %w", mapPgError(err))
	}

	return homeRooms, nil
}

// noIDConflictSQL is true if room $2 has never used the ID of person p for someone else.
const noIDConflictSQL = `NOT EXISTS (SELECT FROM id_binding m WHERE m.room = $2 AND m.id = p.id AND m.number <> p.number)`

// AdmitGuest admits a person of another room to this room and returns their directory entry. It returns false if there
// is no such person, or if this room has used the ID for someone else. The person must have accepted a RoomRequest.
func (c *SharedDirectory) AdmitGuest(ctx context.Context, person roster.PersonID) (p roster.Person, ok bool, err error) {
	err = c.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) error {
		var entryJSON string
		err := tx.QueryRow(
			ctx,
			`SELECT body FROM person p WHERE id = $1 AND body <> '' AND `+noIDConflictSQL+` FOR UPDATE`,
			person,
			c.room,
		).Scan(&entryJSON)
		if errors.Is(err, pgx.ErrNoRows) {
			return nil
		}
		if err != nil {
			return err
		}

		if err := json.Unmarshal([]byte(entryJSON), &p); err != nil {
			return err
		}
		if p.Kind != roster.KindPerson {
			return nil
		}

		ok = true
		_, err = tx.Exec(ctx, `INSERT INTO member (person, room) VALUES ($1, $2) ON CONFLICT DO NOTHING`, person, c.room)
		return err
	})
	if err != nil {
		return roster.Person{}, false, fmt.Errorf("admit guest: %w", err)
	}

	return p, ok, nil
}

// Find searches the people in the shared directory. A person matches if every search term in words is the prefix of a
// word in the person's name, position or unit.
func (c *SharedDirectory) Find(ctx context.Context, words []string) ([]protocol.DirectoryPerson, error) {
	type row struct {
		entryJSON, room string
		requested       bool
	}

	rows, _ := c.pool.Query(
		ctx,
		`SELECT p.body, coalesce(r.title, ''),
		EXISTS (SELECT FROM room_request q WHERE q.person = p.id AND q.room = $2 AND `+unexpiredRequestSQL+`)
		FROM person p LEFT JOIN room r ON r.name = p.room WHERE NOT EXISTS (SELECT FROM unnest($1::text[]) word WHERE strpos(p.search_words, ' ' || word) = 0) AND p.body <> '' AND p.body::jsonb->>'kind' = $3
		AND `+noIDConflictSQL+` ORDER BY p.search_words COLLATE "C", p.id LIMIT $4`,
		words,
		c.room,
		roster.KindPerson,
		protocol.MaxDirectory,
	)

	var out []protocol.DirectoryPerson
	err := sqlcommon.ForEach(rows, func(r *row) []any { return []any{&r.entryJSON, &r.room, &r.requested} }, func(r row) error {
		found := protocol.DirectoryPerson{Room: r.room, Requested: r.requested}
		err := json.Unmarshal([]byte(r.entryJSON), &found.Person)
		found.Person = found.Person.WithRoles() // roles are per room
		out = append(out, found)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("search the directory: %w", mapPgError(err))
	}

	text.SortPeople(out, func(p protocol.DirectoryPerson) (int, string, string) { return 0, p.Person.Name, string(p.Person.ID) })
	return out, nil
}

// Guests returns the current directory entries of this room's members from other rooms.
func (c *SharedDirectory) Guests(ctx context.Context) ([]roster.Person, error) {
	rows, _ := c.pool.Query(
		ctx,
		`SELECT p.body FROM member m JOIN person p ON p.id = m.person WHERE m.room = $1 AND p.room <> $1 AND p.body <> ''`,
		c.room,
	)

	var out []roster.Person
	err := sqlcommon.ForEach(rows, func(s *string) []any { return []any{s} }, func(s string) error {
		var p roster.Person
		err := json.Unmarshal([]byte(s), &p)
		out = append(out, p)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("list guests: %w", mapPgError(err))
	}

	return out, nil
}

// PublishRoom publishes the room's ID, title and key fingerprint to the other rooms.
func (c *SharedDirectory) PublishRoom(ctx context.Context, id, title, fingerprint string) error {
	_, err := c.pool.Exec(
		ctx,
		`UPDATE room SET id = $2, title = $3, fingerprint = $4 WHERE name = $1 AND (id, title, fingerprint) <> ($2, $3, $4)`,
		c.room,
		id,
		title,
		fingerprint,
	)
	if err != nil {
		return fmt.Errorf("publish the room's ID and title: %w", mapPgError(err))
	}

	return nil
}
