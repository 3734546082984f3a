package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// SharedDirectory is one room's access to the data that all rooms of a cluster share: people, PINs and sessions. All
// nodes write to it concurrently; each change holds a per-person lock.
type SharedDirectory struct {
	pool *pgxpool.Pool
	room string
}

// maxSharedConns is the size of a node's connection pool for the shared directory.
const maxSharedConns = 4

// SharedDirectory returns a room's access to the shared directory.
func (r *Registry) SharedDirectory(room string) *SharedDirectory {
	return &SharedDirectory{r.sharedPool, room}
}

// DatabaseTime returns the time of the database server's clock.
func (c *SharedDirectory) DatabaseTime(ctx context.Context) (time.Time, error) {
	var now time.Time
	err := c.pool.QueryRow(ctx, `SELECT clock_timestamp()`).Scan(&now)
	if err != nil {
		return time.Time{}, fmt.Errorf("read the database's time: %w", mapPgError(err))
	}
	return now, nil
}

// openSharedPool creates a separate pool for the shared directory, so that sign-ins never delay registry calls.
func openSharedPool(ctx context.Context, config *pgxpool.Config) (*pgxpool.Pool, error) {
	config = config.Copy()
	config.MaxConns = maxSharedConns
	config.MaxConnIdleTime = time.Minute
	return pgxpool.NewWithConfig(ctx, config)
}

// sharedWriteTimeout bounds a change, so that commits that wait for a standby do not
// occupy the pool for long.
const sharedWriteTimeout = 10 * time.Second

// withPersonLock runs f in a transaction that holds the lock for one person. Cancelling ctx does not interrupt a
// transaction that has begun. The result of f may depend on an earlier commit that has not reached the standby.
// withPersonLock therefore always waits for the standby, even if f rejects the change.
func (c *SharedDirectory) withPersonLock(ctx context.Context, person roster.PersonID, f func(ctx context.Context, tx pgx.Tx) error) error {
	conn, err := c.pool.Acquire(ctx)
	if err != nil {
		return mapPgError(err)
	}
	defer conn.Release()

	if err := ctx.Err(); err != nil {
		return err
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), sharedWriteTimeout)
	defer cancel()

	err = pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, waitForReplicationSQL+`, pg_advisory_xact_lock(1, hashtext($1))`, person); err != nil {
			return err
		}
		return f(ctx, tx)
	})
	if err != nil && !conn.Conn().IsClosed() {
		if _, barrierErr := conn.Exec(ctx, waitForReplicationSQL); barrierErr != nil {
			err = barrierErr
		}
	}

	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("%w: %w", ErrUnavailable, err)
	}

	return mapPgError(err)
}

// Claim reserves a person ID for this room before the person is added. It returns false if the ID belongs, or once
// belonged, to a person of another room.
func (c *SharedDirectory) Claim(ctx context.Context, person roster.PersonID) (claimed bool, err error) {
	err = c.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) (err error) {
		var retired bool // the room's own former ids are refused by its roster
		err = tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM id_binding WHERE id = $1 AND room <> $2)
			AND NOT EXISTS (SELECT FROM person WHERE id = $1)`, person, c.room).Scan(&retired)
		if err != nil || retired {
			return err
		}
		claimed, err = c.claimPersonIDLocked(ctx, tx, person)
		return err
	})
	if err != nil {
		return false, fmt.Errorf("claim a person's id: %w", err)
	}

	return claimed, nil
}

// claimPersonIDLocked reserves a person ID as Claim does, but the caller must already hold the person's lock. If
// someone else had the ID before, the new person gets none of the earlier person's data.
func (c *SharedDirectory) claimPersonIDLocked(ctx context.Context, tx pgx.Tx, person roster.PersonID) (claimed bool, err error) {
	var owner string
	err = tx.QueryRow(ctx, `SELECT room FROM person WHERE id = $1`, person).Scan(&owner)
	if !errors.Is(err, pgx.ErrNoRows) {
		return owner == c.room, err
	}

	var batch pgx.Batch
	batch.Queue(`SELECT upsert_person($1, $2, '', '')`, c.room, person)
	batch.Queue(`DELETE FROM secret WHERE person = $1`, person)
	batch.Queue(`DELETE FROM contact WHERE person = $1`, person)
	batch.Queue(`UPDATE session SET pending_wipe = 'sent' WHERE person = $1 AND pending_wipe = ''`, person)

	return true, tx.SendBatch(ctx, &batch).Close()
}

// SyncRoster updates the shared directory to match the room's roster, and imports new people with their PINs and
// sessions. It returns the roster's person IDs that people of other rooms already use. Such conflicts occur only when a
// room was imported into the cluster.
func (c *SharedDirectory) SyncRoster(ctx context.Context, state roster.State) (conflicts []roster.PersonID, err error) {
	ids := slices.AppendSeq([]roster.PersonID{}, maps.Keys(state.People)) // nil would be NULL
	rows, _ := c.pool.Query(
		ctx,
		`SELECT here FROM unnest($1::text[]) here WHERE NOT EXISTS (SELECT FROM member WHERE person = here AND room = $2)`,
		ids,
		c.room,
	)

	missing, err := pgx.CollectRows(rows, pgx.RowTo[roster.PersonID])
	if err != nil {
		return nil, fmt.Errorf("compare the room's people with the directory: %w", mapPgError(err))
	}

	for _, id := range missing {
		claimed, err := c.importPerson(ctx, state.People[id])
		if err != nil {
			return nil, fmt.Errorf("add a person to the directory: %w", err)
		}
		if !claimed {
			conflicts = append(conflicts, id)
		}
	}

	// Reserve the IDs of people who were removed before the room joined the cluster. Otherwise a new person could be
	// given one of these IDs and see the removed person's data.
	removed := slices.AppendSeq([]roster.PersonID{}, maps.Keys(state.RemovedPersonIDs))
	_, err = c.pool.Exec(ctx, `INSERT INTO id_binding SELECT $1, unnest($2::text[]), 0 ON CONFLICT DO NOTHING`, c.room, removed)
	if err != nil {
		return nil, fmt.Errorf("record the ids of removed people: %w", mapPgError(err))
	}

	_, err = c.pool.Exec(ctx, `SELECT remove_member(room, person) FROM member WHERE room = $1 AND person <> ALL($2)`, c.room, ids)
	if err != nil {
		return nil, fmt.Errorf("remove former members from the directory: %w", mapPgError(err))
	}

	return conflicts, nil
}

// importPerson reserves a person's ID in the shared directory. It then copies the person's PIN, contact details and
// sessions from the room's tables to the shared tables.
func (c *SharedDirectory) importPerson(ctx context.Context, p roster.Person) (claimed bool, err error) {
	entryJSON, searchWords, err := directoryEntry(p)
	if err != nil {
		return false, err
	}

	schema := RoomSchemaName(c.room)
	err = c.withPersonLock(ctx, p.ID, func(ctx context.Context, tx pgx.Tx) (err error) {
		if claimed, err = c.claimPersonIDLocked(ctx, tx, p.ID); err != nil {
			return err
		}

		if !claimed {
			_, err = tx.Exec(ctx, `INSERT INTO id_binding VALUES ($1, $2, 0) ON CONFLICT DO NOTHING`, c.room, p.ID)
			return err
		}

		var batch pgx.Batch
		batch.Queue(`SELECT upsert_person($1, $2, $3, $4)`, c.room, p.ID, entryJSON, searchWords)
		batch.Queue(`INSERT INTO secret SELECT * FROM `+schema+`.secret WHERE person = $1 ON CONFLICT DO NOTHING`, p.ID)
		batch.Queue(`INSERT INTO contact SELECT * FROM `+schema+`.contact WHERE person = $1 ON CONFLICT DO NOTHING`, p.ID)

		batch.Queue(
			`INSERT INTO session (`+codec.SessionColumns+`, rooms) SELECT `+codec.SessionColumns+`, ARRAY[$2] FROM `+
				schema+`.session WHERE person = $1 ORDER BY id ON CONFLICT DO NOTHING`,
			p.ID,
			c.room,
		)

		return tx.SendBatch(ctx, &batch).Close()
	})

	return claimed, err
}

// directoryEntry returns a person's directory entry as JSON, and the normalized words for searching it.
func directoryEntry(p roster.Person) (entryJSON, searchWords string, err error) {
	body, err := json.Marshal(p)
	return string(body), " " + strings.Join(text.Tokens(text.LowerWithoutAccents(p.Name+" "+p.Position+" "+p.Unit)), " "), err
}

// queueDirectoryUpdate queues the SQL that applies a roster event to the shared directory. The SQL runs in the
// transaction that stores the event.
func (c *txn) queueDirectoryUpdate(batch *pgx.Batch, e engine.LogEntry) error {
	shared := c.writer.db.room.SharedDirectory
	if shared == nil || e.Stream != protocol.RoomStream {
		return nil
	}

	roomName := shared.room
	event, err := roster.DecodeEvent(e.Body)
	if err != nil {
		return err
	}

	switch e := event.(type) {
	case roster.PersonSet:
		entryJSON, searchWords, err := directoryEntry(e.Person)
		if err != nil {
			return err
		}
		batch.Queue(`SELECT phonghop.upsert_person($1, $2, $3, $4)`, roomName, e.Person.ID, entryJSON, searchWords)
	case roster.PersonRemoved:
		batch.Queue(`SELECT phonghop.remove_member($1, $2)`, roomName, e.Person)
	case roster.RoomNamed:
		batch.Queue(`UPDATE phonghop.room SET title = $2 WHERE name = $1`, roomName, e.Name)
	}

	return nil
}

// queueDirectoryEntries queues the SQL that updates the entries of this room's own people. Events lack their positions.
func (c *txn) queueDirectoryEntries(batch *pgx.Batch, people []roster.Person) error {
	shared := c.writer.db.room.SharedDirectory
	if shared == nil {
		return nil
	}

	for _, p := range people {
		entryJSON, searchWords, err := directoryEntry(p)
		if err != nil {
			return err
		}

		batch.Queue(
			`UPDATE phonghop.person SET body = $3, search_words = $4 WHERE room = $1 AND id = $2`,
			shared.room,
			p.ID,
			entryJSON,
			searchWords,
		)
	}

	return nil
}
