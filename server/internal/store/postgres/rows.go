package postgres

import (
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
)

// collect reads all rows and closes them. fields returns the scan destinations for one row. It also returns the
// query's error.
func collect[T any](rows pgx.Rows, fields func(*T) []any) ([]T, error) {
	var out []T
	err := forEachRow(rows, fields, func(v T) error { out = append(out, v); return nil })
	if err != nil {
		return nil, err
	}
	return out, nil
}

// forEachRow calls do for each row and closes rows.
func forEachRow[T any](rows pgx.Rows, fields func(*T) []any, do func(T) error) error {
	defer rows.Close()
	for rows.Next() {
		var v T
		if err := rows.Scan(fields(&v)...); err != nil {
			return err
		}
		if err := do(v); err != nil {
			return err
		}
	}
	return rows.Err()
}

// millis scans a time stored as Unix milliseconds.
type millis time.Time

// Scan implements sql.Scanner.
func (m *millis) Scan(v any) error {
	n, ok := v.(int64)
	if !ok {
		return fmt.Errorf("unexpected type %T for a time column", v)
	}
	*m = millis(time.UnixMilli(n).UTC())
	return nil
}

// nonNilBytes converts nil to an empty slice, because nil is stored as NULL.
func nonNilBytes(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}

// sanitizeText makes unvalidated text acceptable to PostgreSQL: it removes NUL bytes and replaces invalid UTF-8.
func sanitizeText(s string) string {
	return strings.ReplaceAll(strings.ToValidUTF8(s, "\uFFFD"), "\x00", "")
}
