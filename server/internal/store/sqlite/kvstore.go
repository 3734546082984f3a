package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/kvstore"
)

// KVStore implements kvstore.Store.
type KVStore struct{ db *DB }

// KVStore returns the key-value store for data outside the event log, such as templates.
func (db *DB) KVStore() *KVStore { return &KVStore{db} }

// List implements kvstore.Store.
func (d *KVStore) List(ctx context.Context, prefix string) ([]kvstore.File, error) {
	rows, err := d.db.read.QueryContext(ctx, `SELECT name, title, by, at FROM drawer WHERE substr(name, 1, length(?)) = ? ORDER BY name`, prefix, prefix)
	var out []kvstore.File
	if err == nil {
		out, err = collect(rows, func(f *kvstore.File) []any { return []any{&f.Name, &f.Title, &f.By, (*millis)(&f.At)} })
	}
	if err != nil {
		return nil, fmt.Errorf("list key-value store: %w", d.db.mapError(err))
	}
	return out, nil
}

// Open implements kvstore.Store.
func (d *KVStore) Open(ctx context.Context, name string) (kvstore.File, bool, error) {
	f := kvstore.File{Name: name}
	err := d.db.read.QueryRowContext(ctx, `SELECT title, by, at, data FROM drawer WHERE name = ?`, name).Scan(&f.Title, &f.By, (*millis)(&f.At), &f.Data)
	if errors.Is(err, sql.ErrNoRows) {
		return kvstore.File{}, false, nil
	}
	if err != nil {
		return kvstore.File{}, false, fmt.Errorf("read %s from key-value store: %w", name, d.db.mapError(err))
	}
	return f, true, nil
}

// Put implements kvstore.Store.
func (d *KVStore) Put(ctx context.Context, f kvstore.File) error {
	err := d.db.updateRecords(ctx, codec.KVRecord(f.Name), func(c *txn) error {
		_, err := c.exec(`INSERT INTO drawer (name, title, by, at, data) VALUES (?, ?, ?, ?, ?)
			ON CONFLICT (name) DO UPDATE SET title = excluded.title, by = excluded.by, at = excluded.at, data = excluded.data`,
			f.Name, f.Title, f.By, f.At.UnixMilli(), nonNilBytes(f.Data))
		return err
	})
	if err != nil {
		return fmt.Errorf("write %s to key-value store: %w", f.Name, err)
	}
	return nil
}

// Delete implements kvstore.Store.
func (d *KVStore) Delete(ctx context.Context, name string) error {
	err := d.db.updateRecords(ctx, codec.KVRecord(name), func(c *txn) error {
		_, err := c.exec(`DELETE FROM drawer WHERE name = ?`, name)
		return err
	})
	if err != nil {
		return fmt.Errorf("delete %s from key-value store: %w", name, err)
	}
	return nil
}
