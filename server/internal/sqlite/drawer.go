package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"phonghop/server/internal/drawer"
	"phonghop/server/internal/kept"
)

// Drawer implements drawer.Store.
type Drawer struct{ db *DB }

// Drawer returns the store of what the office keeps beside the logs.
func (db *DB) Drawer() *Drawer { return &Drawer{db} }

// List implements drawer.Store.
func (d *Drawer) List(ctx context.Context, prefix string) ([]drawer.File, error) {
	rows, err := d.db.read.QueryContext(ctx, `SELECT name, title, by, at FROM drawer WHERE substr(name, 1, length(?)) = ? ORDER BY name`, prefix, prefix)
	var out []drawer.File
	if err == nil {
		out, err = collect(rows, func(f *drawer.File) []any { return []any{&f.Name, &f.Title, &f.By, (*millis)(&f.At)} })
	}
	if err != nil {
		return nil, fmt.Errorf("list the drawer: %w", d.db.closed(err))
	}
	return out, nil
}

// Open implements drawer.Store.
func (d *Drawer) Open(ctx context.Context, name string) (drawer.File, bool, error) {
	f := drawer.File{Name: name}
	err := d.db.read.QueryRowContext(ctx, `SELECT title, by, at, data FROM drawer WHERE name = ?`, name).Scan(&f.Title, &f.By, (*millis)(&f.At), &f.Data)
	if errors.Is(err, sql.ErrNoRows) {
		return drawer.File{}, false, nil
	}
	if err != nil {
		return drawer.File{}, false, fmt.Errorf("read %s from the drawer: %w", name, d.db.closed(err))
	}
	return f, true, nil
}

// Put implements drawer.Store.
func (d *Drawer) Put(ctx context.Context, f drawer.File) error {
	err := d.db.updateRecords(ctx, kept.DrawerRecord(f.Name), func(c *change) error {
		_, err := c.run(`INSERT INTO drawer (name, title, by, at, data) VALUES (?, ?, ?, ?, ?)
			ON CONFLICT (name) DO UPDATE SET title = excluded.title, by = excluded.by, at = excluded.at, data = excluded.data`,
			f.Name, f.Title, f.By, f.At.UnixMilli(), bytesOf(f.Data))
		return err
	})
	if err != nil {
		return fmt.Errorf("put %s into the drawer: %w", f.Name, err)
	}
	return nil
}

// Delete implements drawer.Store.
func (d *Drawer) Delete(ctx context.Context, name string) error {
	err := d.db.updateRecords(ctx, kept.DrawerRecord(name), func(c *change) error {
		_, err := c.run(`DELETE FROM drawer WHERE name = ?`, name)
		return err
	})
	if err != nil {
		return fmt.Errorf("take %s out of the drawer: %w", name, err)
	}
	return nil
}
