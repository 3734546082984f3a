package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/store/codec"
	"phonghop/shared/text"
)

// ImportSource is the database that a room is imported from. Its tables and columns match ours except as described in
// importTables.
type ImportSource interface {
	ExportRows(ctx context.Context, table string, columns []string, each func(row []any) error) error
}

// errHasRoom means that the target database already contains a room.
var errHasRoom = errors.New("the database has a room already")

// settingImporting exists while an import is incomplete.
const settingImporting = "filling"

// tableImport describes how one table is imported. Cache tables are not imported but rebuilt.
type tableImport struct {
	from, to     string // source and target table; to defaults to from
	columns      []string
	extraColumns []string              // columns only in the target, appended last
	convert      func(row []any) []any // converts a source row; nil means no conversion
	hasSequence  bool                  // the id column uses a sequence
}

// importTables lists the tables in import order.
var importTables = []tableImport{
	{from: "owner", columns: []string{"id", "name"}, hasSequence: true},
	{from: "stream", columns: []string{"id", "owner", "name"}, hasSequence: true},
	{from: "entry", columns: []string{"id", "stream", "seq", "command", "at", "by", "for", "body", "hash"}, extraColumns: []string{"file"}, convert: withFile},
	{from: "receipt", columns: []string{"owner", "person", "client", "command", "positions"}},
	{from: "summary", columns: []string{"meeting", "changed", "body"}},
	{from: "task", columns: []string{"id", "top", "giver", "meeting", "due", "changed", "body", "over", "people"}, convert: taskRow},
	{from: "secret", columns: []string{"person", "hash", "generation", "state"}},
	{from: "session", columns: []string{"id", "token", "name", "person", "device", "device_name", "started", "expires", "wipe", "shared"}, convert: lastColumnToBool, hasSequence: true},
	{from: "sign_in", columns: []string{"id", "at", "person", "body", "hash", "refused"}, convert: lastColumnToBool},
	{from: "note_book", columns: []string{"id", "person", "meeting"}, hasSequence: true},
	{from: "note_entry", columns: []string{"book", "seq", "client", "command", "at", "body"}},
	{from: "contact", columns: []string{"person", "mail", "phone"}},
	{from: "mailing", columns: []string{"id", "name", "meeting", "at", "until", "files"}, hasSequence: true},
	{from: "letter", columns: []string{"mailing", "person", "address", "state", "at", "code", "said", "about", "body"}},
	{from: "drawer", columns: []string{"name", "title", "by", "at", "data"}},
	{from: "document", columns: []string{"id", "hash", "bytes", "pages", "info"}, hasSequence: true},
	{from: "upload", columns: []string{"document", "person"}},
	{from: "original", columns: []string{"document", "hash", "name", "bytes"}},
	{from: "page", columns: []string{"document", "number", "words", "edition", "text"}, convert: pageRow},
	{from: "page", to: "page_text", columns: []string{"document", "number", "text"}, convert: textRow},
	{from: "inherited", columns: []string{"person", "stream", "seq"}},
	{from: "setting", columns: []string{"name", "value"}},
}

func withFile(row []any) []any {
	body, _ := row[7].([]byte)
	return append(row, attachedHash(body))
}

// lastColumnToBool converts the last column from an integer to a boolean.
func lastColumnToBool(row []any) []any {
	row[len(row)-1] = row[len(row)-1] != int64(0)
	return row
}

func taskRow(row []any) []any {
	people, _ := row[8].(string)
	row[7], row[8] = row[7] != int64(0), strings.Fields(people)
	return row
}

func pageRow(row []any) []any {
	row[4] = row[4] == ""
	return row
}

// textRow builds a search index row, or returns nil for a page without text.
func textRow(row []any) []any {
	words, _ := row[2].(string)
	if words == "" {
		return nil
	}
	exact, folded := text.Index(words)
	return append(row[:2], exact, folded, indexTokens(folded))
}

// targetTable returns the name of the table to insert into.
func (m tableImport) targetTable() string {
	if m.to != "" {
		return m.to
	}
	return m.from
}

func (m tableImport) targetColumns() []string {
	switch m.targetTable() {
	case "page":
		return []string{"document", "number", "words", "edition", "blank"}
	case "page_text":
		return []string{"document", "number", "exact", "folded", "words"}
	}
	return append(append([]string{}, m.columns...), m.extraColumns...)
}

// Limits per import transaction.
const (
	importBatchRows  = 2_000
	importBatchBytes = 4 << 20
)

// Import copies a whole room, including its ID, people and sessions, into a database that has none. It may be repeated
// until FinishImport is called. Afterwards the database must be closed and reopened.
func (db *DB) Import(ctx context.Context, from ImportSource) error {
	if err := db.update(ctx, prepareImport); err != nil {
		return fmt.Errorf("import room: %w", err)
	}
	for _, m := range importTables {
		if err := db.importTable(ctx, from, m); err != nil {
			return fmt.Errorf("import room: %s: %w", m.targetTable(), err)
		}
	}
	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		for _, m := range importTables {
			if !m.hasSequence {
				continue
			}
			if _, err := tx.Exec(ctx, `SELECT setval(pg_get_serial_sequence($1, 'id'), (SELECT coalesce(max(id), 0) + 1 FROM `+m.from+`), false)`, m.from); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("import room: %w", err)
	}
	return nil
}

// FinishImport marks the import as complete. Call it once the data outside the source database has been copied too.
func (db *DB) FinishImport(ctx context.Context) error {
	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `DELETE FROM setting WHERE name = $1`, settingImporting)
		return err
	})
	if err != nil {
		return fmt.Errorf("import room: %w", err)
	}
	return nil
}

// IsImporting reports whether an import has started but not finished.
func (db *DB) IsImporting(ctx context.Context) (bool, error) {
	_, half, err := db.Setting(ctx, settingImporting)
	return half, err
}

// prepareImport empties the tables for an import. It fails if the database already has a room.
func prepareImport(ctx context.Context, tx pgx.Tx) error {
	var used bool
	// A server that only waited for its room has written the baseline of records.
	err := tx.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM entry e JOIN stream s ON s.id = e.stream WHERE s.name <> $2)
		AND NOT EXISTS (SELECT 1 FROM setting WHERE name = $1)`, settingImporting, codec.BaselineStream).Scan(&used)
	if err == nil && used {
		err = errHasRoom
	}
	if err != nil {
		return err
	}
	names := map[string]bool{"snapshot": true, "note_snapshot": true}
	for _, m := range importTables {
		names[m.targetTable()] = m.from != "setting"
	}
	var all []string
	for name, old := range names {
		if old {
			all = append(all, name)
		}
	}
	if _, err := tx.Exec(ctx, `TRUNCATE `+strings.Join(all, ", ")); err != nil {
		return err
	}
	_, err = tx.Exec(ctx, `DELETE FROM setting WHERE name <> $1`, settingInstance)
	if err == nil {
		_, err = tx.Exec(ctx, `INSERT INTO setting (name, value) VALUES ($1, '')`, settingImporting)
	}
	return err
}

// importTable copies one table in batches.
func (db *DB) importTable(ctx context.Context, from ImportSource, m tableImport) error {
	var rows [][]any
	size := 0
	write := func() error {
		if len(rows) == 0 {
			return nil
		}
		err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
			_, err := tx.CopyFrom(ctx, pgx.Identifier{m.targetTable()}, m.targetColumns(), pgx.CopyFromRows(rows))
			return err
		})
		rows, size = nil, 0
		return err
	}
	err := from.ExportRows(ctx, m.from, m.columns, func(row []any) error {
		if m.convert != nil {
			row = m.convert(row)
		}
		if row == nil {
			return nil
		}
		for i, v := range row {
			switch v := v.(type) {
			case string:
				row[i] = sanitizeText(v)
				size += len(v)
			case []byte:
				size += len(v)
			}
		}
		if rows = append(rows, row); len(rows) >= importBatchRows || size >= importBatchBytes {
			return write()
		}
		return nil
	})
	if err != nil {
		return err
	}
	return write()
}
