package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine/keyring"
	"phonghop/server/internal/store/sqlcommon"
)

// keyringChannel is the NOTIFY channel for key changes.
const keyringChannel = "phonghop_keyring"

// KeyExchange implements keyring.KeyExchange on the registry's tables. It is not safe for concurrent use.
type KeyExchange struct {
	config *pgx.ConnConfig
	conn   *pgx.Conn // nil if not connected
}

// KeyExchange returns the table through which nodes exchange vote keys.
func (r *Registry) KeyExchange() *KeyExchange {
	return &KeyExchange{config: r.sharedPool.Config().ConnConfig}
}

// ensureConnected connects and starts listening, unless already connected.
func (e *KeyExchange) ensureConnected(ctx context.Context) error {
	if e.conn != nil && !e.conn.IsClosed() {
		return nil
	}

	conn, err := pgx.ConnectConfig(ctx, e.config)
	if err != nil {
		return err
	}
	if _, err := conn.Exec(ctx, `LISTEN `+keyringChannel); err != nil {
		return errors.Join(err, conn.Close(ctx))
	}

	e.conn = conn
	return nil
}

// Announce implements keyring.KeyExchange. The result omits nodes that have not announced themselves in the last 3
// seconds.
func (e *KeyExchange) Announce(
	ctx context.Context,
	self keyring.Node,
) (nodes []keyring.Node, copies []keyring.EncryptedKeyCopy, err error) {
	if err := e.ensureConnected(ctx); err != nil {
		return nil, nil, err
	}

	var batch pgx.Batch
	batch.Queue(`DELETE FROM keyring_node WHERE at < now() - interval '1 minute'`)
	batch.Queue(
		`INSERT INTO keyring_node (id, public_key) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET public_key = excluded.public_key, at = now()`,
		self.ID,
		self.PublicKey,
	)

	batch.Queue(`SELECT id, public_key FROM keyring_node WHERE at > now() - interval '3 seconds'`).Query(func(rows pgx.Rows) (err error) {
		nodes, err = sqlcommon.Collect(rows, func(s *keyring.Node) []any { return []any{&s.ID, &s.PublicKey} })
		return err
	})

	batch.Queue(`SELECT key_name, node, ciphertext FROM keyring_copy`).Query(func(rows pgx.Rows) (err error) {
		copies, err = sqlcommon.Collect(rows, func(c *keyring.EncryptedKeyCopy) []any {
			return []any{&c.KeyName, &c.NodeID, &c.Ciphertext}
		})
		return err
	})

	return nodes, copies, e.conn.SendBatch(ctx, &batch).Close()
}

// Put implements keyring.KeyExchange.
func (e *KeyExchange) Put(ctx context.Context, copies []keyring.EncryptedKeyCopy) error {
	return e.applyAndNotify(ctx, copies, func(batch *pgx.Batch, c keyring.EncryptedKeyCopy) {
		batch.Queue(
			`INSERT INTO keyring_copy (key_name, node, ciphertext) SELECT $1, id, $3 FROM keyring_node WHERE id = $2
			ON CONFLICT (key_name, node) DO UPDATE SET ciphertext = excluded.ciphertext`,
			c.KeyName,
			c.NodeID,
			sqlcommon.EmptyIfNil(c.Ciphertext),
		)
	})
}

// Delete implements keyring.KeyExchange.
func (e *KeyExchange) Delete(ctx context.Context, copies []keyring.EncryptedKeyCopy) error {
	return e.applyAndNotify(ctx, copies, func(batch *pgx.Batch, c keyring.EncryptedKeyCopy) {
		batch.Queue(`DELETE FROM keyring_copy WHERE key_name = $1 AND node = $2`, c.KeyName, c.NodeID)
	})
}

func (e *KeyExchange) applyAndNotify(
	ctx context.Context,
	copies []keyring.EncryptedKeyCopy,
	queue func(*pgx.Batch, keyring.EncryptedKeyCopy),
) error {
	if err := e.ensureConnected(ctx); err != nil {
		return err
	}

	var batch pgx.Batch
	for _, c := range copies {
		queue(&batch, c)
	}

	batch.Queue(`NOTIFY ` + keyringChannel)
	return e.conn.SendBatch(ctx, &batch).Close()
}

// KeysInUse implements keyring.KeyExchange. It must allow for a vote whose end is committed on the primary but not yet
// replicated. After a failover, such a vote would be open again and would still need its key.
func (e *KeyExchange) KeysInUse(ctx context.Context, room string, held []string) ([]string, error) {
	if err := e.ensureConnected(ctx); err != nil {
		return nil, err
	}

	// a query error is reported through rows
	rows, _ := e.conn.Query(ctx, `SELECT key_name FROM `+pgx.Identifier{room, "ballot_box"}.Sanitize()+` WHERE key_name <> ''`)
	found, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if c := sqlState(err); c == sqlStateUndefinedTable || c == sqlStateUndefinedSchema { // the room was deleted
		found = nil
		err = nil
	}

	if err == nil && slices.ContainsFunc(held, func(key string) bool { return !slices.Contains(found, key) }) {
		_, err = e.conn.Exec(ctx, waitForReplicationSQL)
	}

	return found, err
}

// Replicated implements keyring.KeyExchange.
func (e *KeyExchange) Replicated(ctx context.Context) (replicated bool, err error) {
	if err := e.ensureConnected(ctx); err != nil {
		return false, err
	}
	err = e.conn.QueryRow(ctx, `SELECT current_setting('synchronous_standby_names') <> ''`).Scan(&replicated)
	return replicated, err
}

// Wait implements keyring.KeyExchange.
func (e *KeyExchange) Wait(ctx context.Context) {
	if e.conn == nil {
		<-ctx.Done()
		return
	}
	_, _ = e.conn.WaitForNotification(ctx) // the caller polls in any case
}

// Leave implements keyring.KeyExchange.
func (e *KeyExchange) Leave(ctx context.Context, id string) error {
	if err := e.ensureConnected(ctx); err != nil {
		return err
	}
	_, err := e.conn.Exec(ctx, `DELETE FROM keyring_node WHERE id = $1`, id)
	if err = errors.Join(err, e.conn.Close(ctx)); err != nil {
		return fmt.Errorf("leave key exchange: %w", err)
	}
	return nil
}
