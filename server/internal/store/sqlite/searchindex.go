package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"strconv"

	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/text"
)

// errSearchIndexDamaged means that only the search index is corrupt.
var errSearchIndexDamaged = errors.New("the search index is damaged")

// dropSearchIndex removes a possibly corrupt search index without reading it: it deletes the tables from the schema
// and vacuums the file.
func dropSearchIndex(ctx context.Context, db *sql.DB) error {
	for _, statement := range []string{
		`PRAGMA writable_schema = ON`,
		`DELETE FROM sqlite_schema WHERE tbl_name LIKE 'search_index%'`,
		`PRAGMA writable_schema = RESET`,
		`VACUUM`,
	} {
		if _, err := db.ExecContext(ctx, statement); err != nil {
			return wrapCorruptionError(err)
		}
	}

	return checkIntegrity(ctx, db)
}

// ensureSearchIndex builds the search index from the stored page text if the index is missing or of another version. The
// index has the text with diacritics (exact), without (folded), and in the form that finds near misses (loose). The server
// tokenizes it, so results do not depend on SQLite's tokenizer. The rowid is the document ID, with the page number in the lower
// 20 bits.
func ensureSearchIndex(ctx context.Context, db *sql.DB) error {
	version := strconv.Itoa(text.FormsVersion)
	var isCurrent bool
	err := db.QueryRowContext(ctx,
		`SELECT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'search_index') AND (`+sqlcommon.SearchIndexVersionSQL+`) = ?`,
		version,
	).Scan(&isCurrent)
	if err != nil || isCurrent {
		return err
	}

	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}

	_, err = tx.ExecContext(ctx, `
		DROP TABLE IF EXISTS search_index;
		CREATE VIRTUAL TABLE search_index USING fts5 (
			exact, folded, loose, content = '', contentless_delete = 1, tokenize = 'unicode61 remove_diacritics 0'
		);
		INSERT INTO search_index (rowid, exact, folded, loose)
		SELECT document << 20 | number, search_exact(text), search_folded(text), search_loose(text) FROM page WHERE text <> '';`)
	if err == nil {
		_, err = tx.ExecContext(ctx, sqlcommon.PutSettingSQL, sqlcommon.SettingSearchIndexVersion, version)
	}
	if err != nil {
		_ = tx.Rollback() // SQLite may have rolled back already
		return err
	}

	return tx.Commit()
}
