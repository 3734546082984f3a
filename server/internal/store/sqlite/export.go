package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"strings"

	"phonghop/server/internal/store/sqlcommon"
)

// ExportRows reads the given columns of every row of a table and passes each row to a callback. It is used to move a
// room to another database.
func (db *DB) ExportRows(ctx context.Context, table string, columns []string, each func(row []any) error) error {
	return db.view(ctx, func(tx *sql.Tx) (err error) {
		rows, err := tx.QueryContext(ctx, `SELECT "`+strings.Join(columns, `", "`)+`" FROM "`+table+`"`) //nolint:gosec // names come from this program
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, rows.Close()) }()

		for rows.Next() {
			row := make([]any, len(columns))
			dest := make([]any, len(columns))
			for i := range row {
				dest[i] = &row[i]
			}

			if err := rows.Scan(dest...); err != nil {
				return err
			}
			for i, value := range row {
				if data, isBlob := value.([]byte); isBlob { // the driver returns an empty one as nil, which would become NULL
					row[i] = sqlcommon.EmptyIfNil(data)
				}
			}
			if err := each(row); err != nil {
				return err
			}
		}

		return rows.Err()
	})
}
