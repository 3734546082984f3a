package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/keyring"
)

// keysChanged is the channel on which the servers hear of new keys.
const keysChanged = "phonghop_keyring"

// KeyBoard implements keyring.Board in the register. One goroutine uses it.
type KeyBoard struct {
	config *pgx.ConnConfig
	conn   *pgx.Conn // nil: lost
}

// KeyBoard returns the board on which the servers exchange keys.
func (r *Register) KeyBoard() *KeyBoard { return &KeyBoard{config: r.common.Config().ConnConfig} }

// reach makes a connection where there is none.
func (b *KeyBoard) reach(ctx context.Context) error {
	if b.conn != nil && !b.conn.IsClosed() {
		return nil
	}
	conn, err := pgx.ConnectConfig(ctx, b.config)
	if err != nil {
		return err
	}
	if _, err := conn.Exec(ctx, `LISTEN `+keysChanged); err != nil {
		return errors.Join(err, conn.Close(ctx))
	}
	b.conn = conn
	return nil
}

// Meet implements keyring.Board. Who has said nothing for some seconds is not there.
func (b *KeyBoard) Meet(ctx context.Context, me keyring.Server) (servers []keyring.Server, copies []keyring.Copy, err error) {
	if err := b.reach(ctx); err != nil {
		return nil, nil, err
	}
	var ask pgx.Batch
	ask.Queue(`DELETE FROM keyring_server WHERE at < now() - interval '1 minute'`)
	ask.Queue(`INSERT INTO keyring_server (id, public) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET public = excluded.public, at = now()`, me.ID, me.Public)
	ask.Queue(`SELECT id, public FROM keyring_server WHERE at > now() - interval '3 seconds'`).Query(func(rows pgx.Rows) (err error) {
		servers, err = collect(rows, func(s *keyring.Server) []any { return []any{&s.ID, &s.Public} })
		return err
	})
	ask.Queue(`SELECT key, server, closed FROM keyring_copy`).Query(func(rows pgx.Rows) (err error) {
		copies, err = collect(rows, func(c *keyring.Copy) []any { return []any{&c.Key, &c.Server, &c.Closed} })
		return err
	})
	return servers, copies, b.conn.SendBatch(ctx, &ask).Close()
}

// Put implements keyring.Board.
func (b *KeyBoard) Put(ctx context.Context, all []keyring.Copy) error {
	return b.change(ctx, all, func(ask *pgx.Batch, c keyring.Copy) {
		ask.Queue(`INSERT INTO keyring_copy (key, server, closed) SELECT $1, id, $3 FROM keyring_server WHERE id = $2
			ON CONFLICT (key, server) DO UPDATE SET closed = excluded.closed`, c.Key, c.Server, bytesOf(c.Closed))
	})
}

// Drop implements keyring.Board.
func (b *KeyBoard) Drop(ctx context.Context, all []keyring.Copy) error {
	return b.change(ctx, all, func(ask *pgx.Batch, c keyring.Copy) {
		ask.Queue(`DELETE FROM keyring_copy WHERE key = $1 AND server = $2`, c.Key, c.Server)
	})
}

func (b *KeyBoard) change(ctx context.Context, all []keyring.Copy, queue func(*pgx.Batch, keyring.Copy)) error {
	if err := b.reach(ctx); err != nil {
		return err
	}
	var ask pgx.Batch
	for _, c := range all {
		queue(&ask, c)
	}
	ask.Queue(`NOTIFY ` + keysChanged)
	return b.conn.SendBatch(ctx, &ask).Close()
}

// Named implements keyring.Board. The commit that ended a vote may be visible without
// being replicated, and the vote would then be open again after a failover.
func (b *KeyBoard) Named(ctx context.Context, room string, held []string) ([]string, error) {
	if err := b.reach(ctx); err != nil {
		return nil, err
	}
	rows, _ := b.conn.Query(ctx, `SELECT key FROM `+pgx.Identifier{room, "ballot_box"}.Sanitize()+` WHERE key <> ''`) // the rows have its error
	found, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if c := code(err); c == undefinedTable || c == undefinedSchema { // the room was deleted
		found, err = nil, nil
	}
	if err == nil && slices.ContainsFunc(held, func(key string) bool { return !slices.Contains(found, key) }) {
		_, err = b.conn.Exec(ctx, barrier)
	}
	return found, err
}

// Replicated implements keyring.Board.
func (b *KeyBoard) Replicated(ctx context.Context) (replicated bool, err error) {
	if err := b.reach(ctx); err != nil {
		return false, err
	}
	err = b.conn.QueryRow(ctx, `SELECT current_setting('synchronous_standby_names') <> ''`).Scan(&replicated)
	return replicated, err
}

// Wait implements keyring.Board.
func (b *KeyBoard) Wait(ctx context.Context) {
	if b.conn == nil {
		<-ctx.Done()
		return
	}
	_, _ = b.conn.WaitForNotification(ctx) // it is looked at the board in any case
}

// Leave implements keyring.Board.
func (b *KeyBoard) Leave(ctx context.Context, id string) error {
	if err := b.reach(ctx); err != nil {
		return err
	}
	_, err := b.conn.Exec(ctx, `DELETE FROM keyring_server WHERE id = $1`, id)
	if err = errors.Join(err, b.conn.Close(ctx)); err != nil {
		return fmt.Errorf("leave the other servers: %w", err)
	}
	return nil
}
