package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

	"phonghop/shared/text"
)

// ImportSource is the database that a room is imported from. It has the same tables and columns as the PostgreSQL
// schema, except for the differences described in importTables.
type ImportSource interface {
	ExportRows(ctx context.Context, table string, columns []string, each func(row []any) error) error
}

// errDatabaseHasRoom means that the target database already contains a room.
var errDatabaseHasRoom = errors.New("the database has a room already")

// settingImportInProgress is the name of a setting that exists only while an import is incomplete.
const settingImportInProgress = "import_in_progress"

// tableImport describes how one table is imported. Cache tables are not imported but rebuilt.
type tableImport struct {
	source, target string // source and target table; target defaults to source
	columns        []string
	extraColumns   []string              // columns only in the target, appended last
	convert        func(row []any) []any // converts a source row; nil means no conversion
	hasSequence    bool                  // the id column uses a sequence
}

// importTables lists the tables in import order.
var importTables = []tableImport{
	{source: "owner", columns: []string{"id", "name"}, hasSequence: true},
	{source: "stream", columns: []string{"id", "owner", "name"}, hasSequence: true},
	{
		source:       "entry",
		columns:      []string{"id", "stream", "seq", "command", "at", "by", "for", "body", "hash"},
		extraColumns: []string{"file"},
		convert:      appendDocumentHashColumn,
	},
	{source: "receipt", columns: []string{"owner", "person", "client", "command", "result"}},
	{source: "meeting_summary", columns: []string{"meeting", "changed_at", "body"}},
	{
		source:  "task",
		columns: []string{"id", "root_task", "assigner", "meeting", "due_date", "changed_at", "body", "finished", "people"},
		convert: convertTaskRow,
	},
	{source: "secret", columns: []string{"person", "hash", "generation", "state"}},
	{
		source: "session",
		columns: []string{
			"id", "token_hash", "public_id", "person", "device", "device_name", "started_at", "expires_at",
			"pending_wipe", "shared",
		},
		convert:     lastColumnToBool,
		hasSequence: true,
	},
	{
		source:  "audit_log",
		columns: []string{"id", "at", "person", "body", "hash", "category", "search", "report_id", "refused"},
		convert: lastColumnToBool,
	},
	{source: "notebook", columns: []string{"id", "person", "meeting"}, hasSequence: true},
	{source: "note_entry", columns: []string{"notebook", "seq", "client", "command", "at", "body"}},
	{source: "contact", columns: []string{"person", "mail", "phone"}},
	{source: "mailing", columns: []string{"id", "name", "meeting", "queued_at", "expires_at", "attachments"}, hasSequence: true},
	{source: "email", columns: []string{"mailing", "person", "address", "state", "at", "code", "server_reply", "metadata", "body"}},
	{source: "kv_file", columns: []string{"name", "title", "by", "at", "data"}},
	{source: "document", columns: []string{"id", "hash", "size_bytes", "pages", "info"}, hasSequence: true},
	{source: "uploader", columns: []string{"document", "person"}},
	{source: "original_file", columns: []string{"document", "hash", "name", "size_bytes"}},
	{
		source:  "page",
		columns: []string{"document", "number", "encoded_text", "renderer_version", "text", "scan_state"},
		convert: convertPageRow,
	},
	{source: "page", target: "search_index", columns: []string{"document", "number", "text"}, convert: convertSearchRow},
	{
		source: "delivery",
		columns: []string{
			"hash", "person", "device", "meeting", "item", "task", "kind", "name", "device_name", "at", "downloaded", "deleted_at",
		},
	},
	{source: "previous_epoch_position", columns: []string{"person", "stream", "seq"}},
	{source: "setting", columns: []string{"name", "value"}},
}

func appendDocumentHashColumn(row []any) []any {
	body, _ := row[7].([]byte)
	return append(row, attachedDocumentHash(body))
}

// lastColumnToBool converts the last column from an integer to a boolean.
func lastColumnToBool(row []any) []any {
	row[len(row)-1] = row[len(row)-1] != int64(0)
	return row
}

func convertTaskRow(row []any) []any {
	people, _ := row[8].(string)
	row[7] = row[7] != int64(0)
	row[8] = strings.Fields(people)
	return row
}

func convertPageRow(row []any) []any {
	row[4] = row[4] == ""
	return row
}

// convertSearchRow builds a search index row, or returns nil for a page without text.
func convertSearchRow(row []any) []any {
	words, _ := row[2].(string)
	if words == "" {
		return nil
	}
	forms := text.SearchableForms(words)
	return append(row[:2], forms.Exact, forms.Folded, forms.Loose, pageIndexTokens(forms))
}

// targetTable returns the name of the table to insert into.
func (table tableImport) targetTable() string {
	if table.target != "" {
		return table.target
	}
	return table.source
}

func (table tableImport) targetColumns() []string {
	switch table.targetTable() {
	case "page":
		return []string{"document", "number", "encoded_text", "renderer_version", "blank", "scan_state"}
	case "search_index":
		return []string{"document", "number", "exact", "folded", "loose", "words"}
	}
	return append(append([]string{}, table.columns...), table.extraColumns...)
}

// Limits per import transaction.
const (
	importBatchRows  = 2_000
	importBatchBytes = 4 << 20
)

// Import copies a whole room, including its ID, people and sessions, into a database that does not contain a room yet.
// Import may be repeated until FinishImport is called. After the import, the database must be closed and reopened.
func (db *DB) Import(ctx context.Context, from ImportSource) error {
	if err := db.update(ctx, prepareImport); err != nil {
		return fmt.Errorf("import room: %w", err)
	}

	for _, table := range importTables {
		if err := db.importTable(ctx, from, table); err != nil {
			return fmt.Errorf("import room: %s: %w", table.targetTable(), err)
		}
	}

	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		for _, table := range importTables {
			if !table.hasSequence {
				continue
			}

			_, err := tx.Exec(
				ctx,
				`SELECT setval(pg_get_serial_sequence($1, 'id'), (SELECT coalesce(max(id), 0) + 1 FROM `+table.source+`), false)`,
				table.source,
			)
			if err != nil {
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

// FinishImport marks the import as complete. Call it after Import, and after the room's data that is stored outside the
// source database has also been copied.
func (db *DB) FinishImport(ctx context.Context) error {
	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `DELETE FROM setting WHERE name = $1`, settingImportInProgress)
		return err
	})
	if err != nil {
		return fmt.Errorf("import room: %w", err)
	}
	return nil
}

// IsImporting reports whether an import has started but not finished.
func (db *DB) IsImporting(ctx context.Context) (bool, error) {
	_, importing, err := db.Setting(ctx, settingImportInProgress)
	return importing, err
}

// prepareImport empties the tables for an import. It fails if the database already has a room.
func prepareImport(ctx context.Context, tx pgx.Tx) error {
	var hasRoom bool
	err := tx.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM entry) AND NOT EXISTS (SELECT 1 FROM setting WHERE name = $1)`,
		settingImportInProgress).Scan(&hasRoom)
	if err != nil {
		return err
	}
	if hasRoom {
		return errDatabaseHasRoom
	}

	names := map[string]bool{"snapshot": true, "note_snapshot": true}
	for _, table := range importTables {
		names[table.targetTable()] = table.source != "setting"
	}

	var tables []string
	for name, truncate := range names {
		if truncate {
			tables = append(tables, name)
		}
	}

	if _, err := tx.Exec(ctx, `TRUNCATE `+strings.Join(tables, ", ")); err != nil {
		return err
	}

	if _, err := tx.Exec(ctx, `DELETE FROM setting WHERE name <> $1`, settingInstanceFingerprint); err != nil {
		return err
	}

	_, err = tx.Exec(ctx, `INSERT INTO setting (name, value) VALUES ($1, '')`, settingImportInProgress)
	return err
}

// importTable copies one table in batches.
func (db *DB) importTable(ctx context.Context, from ImportSource, table tableImport) error {
	var rows [][]any
	size := 0
	write := func() error {
		if len(rows) == 0 {
			return nil
		}
		err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
			_, err := tx.CopyFrom(ctx, pgx.Identifier{table.targetTable()}, table.targetColumns(), pgx.CopyFromRows(rows))
			return err
		})
		rows = nil
		size = 0
		return err
	}

	err := from.ExportRows(ctx, table.source, table.columns, func(row []any) error {
		if table.convert != nil {
			row = table.convert(row)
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

		rows = append(rows, row)
		if len(rows) >= importBatchRows || size >= importBatchBytes {
			return write()
		}

		return nil
	})
	if err != nil {
		return err
	}

	return write()
}
