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

	"phonghop/server/internal/room"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// Common is what a room of the register has in common with the others: people, their
// PINs, their sign-ins. All servers write there at once; who changes something of a
// person has that person's lock until it is done.
type Common struct {
	pool *pgxpool.Pool
	room string
}

// commonAtOnce is how many connections a server has for what its rooms have in common.
const commonAtOnce = 4

// Common returns what a room has in common with the others.
func (r *Register) Common(room string) *Common { return &Common{r.common, room} }

// openCommon makes the connections for what rooms have in common: those of the
// register never wait for somebody who signs in.
func openCommon(ctx context.Context, config *pgxpool.Config) (*pgxpool.Pool, error) {
	config = config.Copy()
	config.MaxConns, config.MaxConnIdleTime = commonAtOnce, time.Minute
	return pgxpool.NewWithConfig(ctx, config)
}

// sharedWriteTimeout bounds a change, so that commits that wait for a standby do not
// occupy the pool for long.
const sharedWriteTimeout = 10 * time.Second

// change runs f in a transaction that holds the person's lock. Cancelling ctx does not
// interrupt it once it has begun.
//
// f may find that an earlier attempt has already done its work, and that attempt may
// not be replicated. So every outcome, including a refusal, waits for a barrier.
func (c *Common) change(ctx context.Context, person roster.PersonID, f func(ctx context.Context, tx pgx.Tx) error) error {
	conn, err := c.pool.Acquire(ctx)
	if err != nil {
		return explained(err)
	}
	defer conn.Release()
	if err := ctx.Err(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), sharedWriteTimeout)
	defer cancel()
	err = pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, barrier+`, pg_advisory_xact_lock(1, hashtext($1))`, person); err != nil {
			return err
		}
		return f(ctx, tx)
	})
	if err != nil && !conn.Conn().IsClosed() {
		if _, unconfirmed := conn.Exec(ctx, barrier); unconfirmed != nil {
			err = unconfirmed
		}
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("%w: %w", ErrAway, err)
	}
	return explained(err)
}

// Claim makes an id this room's, for somebody whom it is about to have; false: a
// person of another room has it, or had it.
func (c *Common) Claim(ctx context.Context, person roster.PersonID) (ours bool, err error) {
	err = c.change(ctx, person, func(ctx context.Context, tx pgx.Tx) (err error) {
		var retired bool // the room's own former ids are refused by its roster
		err = tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM meant WHERE id = $1 AND room <> $2)
			AND NOT EXISTS (SELECT FROM person WHERE id = $1)`, person, c.room).Scan(&retired)
		if err != nil || retired {
			return err
		}
		ours, err = c.claim(ctx, tx, person)
		return err
	})
	if err != nil {
		return false, fmt.Errorf("claim a person's id: %w", err)
	}
	return ours, nil
}

// claim is Claim for who has the person's lock. Who is new begins with nothing of
// somebody who had the id before.
func (c *Common) claim(ctx context.Context, tx pgx.Tx, person roster.PersonID) (ours bool, err error) {
	var owner string
	err = tx.QueryRow(ctx, `SELECT room FROM person WHERE id = $1`, person).Scan(&owner)
	if !errors.Is(err, pgx.ErrNoRows) {
		return owner == c.room, err
	}
	var all pgx.Batch
	all.Queue(`SELECT have_person($1, $2, '', '')`, c.room, person)
	all.Queue(`DELETE FROM secret WHERE person = $1`, person)
	all.Queue(`DELETE FROM contact WHERE person = $1`, person)
	all.Queue(`UPDATE session SET wipe = 'sent' WHERE person = $1 AND wipe = ''`, person)
	return true, tx.SendBatch(ctx, &all).Close()
}

// Bring has the directory know exactly the people that the room has. It returns those
// whose ids are of other rooms' people: that is so only where a room was brought from
// elsewhere. Who is new comes with his PIN and his sign-ins.
func (c *Common) Bring(ctx context.Context, state roster.State) (strangers []roster.PersonID, err error) {
	ids := slices.AppendSeq([]roster.PersonID{}, maps.Keys(state.People)) // none is not NULL
	rows, _ := c.pool.Query(ctx, `SELECT here FROM unnest($1::text[]) here WHERE NOT EXISTS (SELECT FROM member WHERE person = here AND room = $2)`, ids, c.room)
	missing, err := pgx.CollectRows(rows, pgx.RowTo[roster.PersonID])
	if err != nil {
		return nil, fmt.Errorf("compare the room's people with the directory: %w", explained(err))
	}
	for _, id := range missing {
		ours, err := c.carry(ctx, state.People[id])
		if err != nil {
			return nil, fmt.Errorf("take a person into the directory: %w", err)
		}
		if !ours {
			strangers = append(strangers, id)
		}
	}
	// People removed before the room joined the cluster: no namesake may get their data.
	removed := slices.AppendSeq([]roster.PersonID{}, maps.Keys(state.Removed))
	_, err = c.pool.Exec(ctx, `INSERT INTO meant SELECT $1, unnest($2::text[]), 0 ON CONFLICT DO NOTHING`, c.room, removed)
	if err != nil {
		return nil, fmt.Errorf("record the ids of removed people: %w", explained(err))
	}
	_, err = c.pool.Exec(ctx, `SELECT drop_person(room, person) FROM member WHERE room = $1 AND person <> ALL($2)`, c.room, ids)
	if err != nil {
		return nil, fmt.Errorf("take who is not of the room off the directory: %w", explained(err))
	}
	return strangers, nil
}

// carry claims a person's id with what the room has kept of him by itself.
func (c *Common) carry(ctx context.Context, p roster.Person) (ours bool, err error) {
	known, found, err := entryOf(p)
	if err != nil {
		return false, err
	}
	from := SchemaOf(c.room)
	err = c.change(ctx, p.ID, func(ctx context.Context, tx pgx.Tx) (err error) {
		if ours, err = c.claim(ctx, tx, p.ID); err != nil {
			return err
		}
		if !ours {
			_, err = tx.Exec(ctx, `INSERT INTO meant VALUES ($1, $2, 0) ON CONFLICT DO NOTHING`, c.room, p.ID)
			return err
		}
		var all pgx.Batch
		all.Queue(`SELECT have_person($1, $2, $3, $4)`, c.room, p.ID, known, found)
		all.Queue(`INSERT INTO secret SELECT * FROM `+from+`.secret WHERE person = $1 ON CONFLICT DO NOTHING`, p.ID)
		all.Queue(`INSERT INTO contact SELECT * FROM `+from+`.contact WHERE person = $1 ON CONFLICT DO NOTHING`, p.ID)
		all.Queue(`INSERT INTO session (`+sessionColumns+`, rooms) SELECT `+sessionColumns+`, ARRAY[$2] FROM `+from+`.session WHERE person = $1 ORDER BY id ON CONFLICT DO NOTHING`, p.ID, c.room)
		return tx.SendBatch(ctx, &all).Close()
	})
	return ours, err
}

// entryOf is a person as the directory has him.
func entryOf(p roster.Person) (known, found string, err error) {
	body, err := json.Marshal(p)
	return string(body), " " + strings.Join(text.Tokens(text.Fold(p.Name+" "+p.Position+" "+p.Unit)), " "), err
}

// share has the directory changed together with the room's people.
func (c *change) share(out *pgx.Batch, e room.Entry) error {
	shared := c.w.db.room.Common
	if shared == nil || e.Stream != protocol.RoomStream {
		return nil
	}
	of := shared.room
	event, err := roster.DecodeEvent(e.Body)
	if err != nil {
		return err
	}
	switch e := event.(type) {
	case roster.PersonSet:
		known, found, err := entryOf(e.Person)
		if err != nil {
			return err
		}
		out.Queue(`SELECT phonghop.have_person($1, $2, $3, $4)`, of, e.Person.ID, known, found)
	case roster.PersonRemoved:
		out.Queue(`SELECT phonghop.drop_person($1, $2)`, of, e.Person)
	case roster.RoomNamed:
		out.Queue(`UPDATE phonghop.room SET title = $2 WHERE name = $1`, of, e.Name)
	}
	return nil
}
