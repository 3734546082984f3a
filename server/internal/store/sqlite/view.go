package sqlite

import (
	"context"
	"database/sql"
	"strings"
)

// view runs f in a read-only transaction, on a consistent snapshot.
func (db *DB) view(ctx context.Context, f func(*sql.Tx) error) error {
	tx, err := db.read.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return db.mapError(err)
	}
	if err := f(tx); err != nil {
		_ = tx.Rollback() // read-only
		return wrapCorrupt(err)
	}
	return tx.Commit()
}

// mapError converts the error of a closed pool to ErrClosed (database/sql exports no sentinel for it) and wraps
// corruption errors in ErrDamaged.
func (db *DB) mapError(err error) error {
	if err != nil && strings.HasSuffix(err.Error(), "database is closed") {
		return ErrClosed
	}
	return wrapCorrupt(err)
}
