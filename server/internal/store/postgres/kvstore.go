package postgres

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/kvstore"
)

// KVStore implements kvstore.Store.
type KVStore struct{ db *DB }

// KVStore returns the key-value store for data outside the event log, such as templates.
func (db *DB) KVStore() *KVStore { return &KVStore{db} }

// List implements kvstore.Store.
func (d *KVStore) List(ctx context.Context, prefix string) ([]kvstore.File, error) {
	rows, _ := d.db.read.Query(ctx, `SELECT name, title, by, at FROM drawer WHERE starts_with(name, $1) ORDER BY name`, prefix)
	out, err := collect(rows, func(f *kvstore.File) []any { return []any{&f.Name, &f.Title, &f.By, (*millis)(&f.At)} })
	if err != nil {
		return nil, fmt.Errorf("list key-value store: %w", d.db.mapError(err))
	}
	return out, nil
}

// Open implements kvstore.Store.
func (d *KVStore) Open(ctx context.Context, name string) (kvstore.File, bool, error) {
	f := kvstore.File{Name: name}
	err := d.db.read.QueryRow(ctx, `SELECT title, by, at, data FROM drawer WHERE name = $1`, name).Scan(&f.Title, &f.By, (*millis)(&f.At), &f.Data)
	if errors.Is(err, pgx.ErrNoRows) {
		return kvstore.File{}, false, nil
	}
	if err != nil {
		return kvstore.File{}, false, fmt.Errorf("read %s from key-value store: %w", name, d.db.mapError(err))
	}
	return f, true, nil
}

// Put implements kvstore.Store.
func (d *KVStore) Put(ctx context.Context, f kvstore.File) error {
	err := d.db.updateRecords(ctx, codec.KVRecord(f.Name), func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `INSERT INTO drawer (name, title, by, at, data) VALUES ($1, $2, $3, $4, $5)
			ON CONFLICT (name) DO UPDATE SET title = excluded.title, by = excluded.by, at = excluded.at, data = excluded.data`,
			f.Name, sanitizeText(f.Title), f.By, f.At.UnixMilli(), nonNilBytes(f.Data))
		return err
	})
	if err != nil {
		return fmt.Errorf("write %s to key-value store: %w", f.Name, err)
	}
	return nil
}

// Delete implements kvstore.Store.
func (d *KVStore) Delete(ctx context.Context, name string) error {
	err := d.db.updateRecords(ctx, codec.KVRecord(name), func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `DELETE FROM drawer WHERE name = $1`, name)
		return err
	})
	if err != nil {
		return fmt.Errorf("delete %s from key-value store: %w", name, err)
	}
	return nil
}
