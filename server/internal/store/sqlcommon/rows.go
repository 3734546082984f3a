package sqlcommon

import (
	"fmt"
	"time"

	"phonghop/server/internal/store/codec"
)

// Rows is the result of a query. As in pgx, an error of the query itself is reported by Err after Next returns false.
type Rows interface {
	Next() bool
	Scan(dest ...any) error
	Err() error
	Close()
}

// ToCodecQuery adapts a function that returns Rows to a codec.Query.
func ToCodecQuery(query func(query string, args ...any) Rows) codec.Query {
	return func(sql string, args []any, row func(codec.ScanFunc) error) error {
		return scanEach(query(sql, args...), row)
	}
}

func scanEach(rows Rows, row func(codec.ScanFunc) error) error {
	defer rows.Close()
	for rows.Next() {
		if err := row(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// ForEach scans each row into a T, passes the T to the callback do, and finally closes rows. The function fields
// returns the scan destinations within a T.
func ForEach[T any](rows Rows, fields func(*T) []any, do func(T) error) error {
	return scanEach(rows, func(scan codec.ScanFunc) error {
		var row T
		if err := scan(fields(&row)...); err != nil {
			return err
		}
		return do(row)
	})
}

// Collect reads all rows and closes them. fields returns the scan destinations for one row.
func Collect[T any](rows Rows, fields func(*T) []any) ([]T, error) {
	var out []T
	if err := ForEach(rows, fields, func(row T) error {
		out = append(out, row)
		return nil
	}); err != nil {
		return nil, err
	}
	return out, nil
}

// scanOptional reads a result of at most one row and closes it. found is false on error.
func scanOptional(rows Rows, dest ...any) (found bool, err error) {
	err = scanEach(rows, func(scan codec.ScanFunc) error {
		found = true
		return scan(dest...)
	})
	return found && err == nil, err
}

// scanRequiredRow reads a result of at most one row and closes it. It returns errNoRow if there is no row.
func scanRequiredRow(rows Rows, errNoRow error, dest ...any) error {
	found, err := scanOptional(rows, dest...)
	if err == nil && !found {
		return errNoRow
	}
	return err
}

// UnixMillisTime scans a time stored as Unix milliseconds. The result is in UTC.
type UnixMillisTime time.Time

// Scan implements sql.Scanner.
func (m *UnixMillisTime) Scan(value any) error {
	n, ok := value.(int64)
	if !ok {
		return fmt.Errorf("unexpected type %T for a time column", value)
	}
	*m = UnixMillisTime(time.UnixMilli(n).UTC())
	return nil
}

// EmptyIfNil converts nil to an empty slice, because nil is stored as NULL.
func EmptyIfNil(b []byte) []byte {
	if b == nil {
		return []byte{}
	}
	return b
}
