package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/kept"
	"phonghop/shared/text"
)

// Source is the database that had a room before. Its tables have the names and the
// columns of ours, but for what is written down here.
type Source interface {
	Rows(ctx context.Context, table string, columns []string, each func(row []any) error) error
}

// errHasRoom says that there is a room already.
var errHasRoom = errors.New("the database has a room already")

// settingFilling stands while a room is on its way.
const settingFilling = "filling"

// moved is a table that is brought over. Caches are made again.
type moved struct {
	from, to string // the tables
	columns  []string
	more     []string              // columns that only ours has, after the others
	turn     func(row []any) []any // makes a row of ours, with them; nil: it is one
	numbered bool                  // the database numbers new rows
}

// tables are brought over in this order.
var tables = []moved{
	{from: "owner", columns: []string{"id", "name"}, numbered: true},
	{from: "stream", columns: []string{"id", "owner", "name"}, numbered: true},
	{from: "entry", columns: []string{"id", "stream", "seq", "command", "at", "by", "for", "body", "hash"}, more: []string{"file"}, turn: withFile},
	{from: "receipt", columns: []string{"owner", "person", "client", "command", "positions"}},
	{from: "summary", columns: []string{"meeting", "changed", "body"}},
	{from: "task", columns: []string{"id", "top", "giver", "meeting", "due", "changed", "body", "over", "people"}, turn: taskRow},
	{from: "secret", columns: []string{"person", "hash", "generation", "state"}},
	{from: "session", columns: []string{"id", "token", "name", "person", "device", "device_name", "started", "expires", "wipe", "shared"}, turn: lastIsTruth, numbered: true},
	{from: "sign_in", columns: []string{"id", "at", "person", "body", "hash", "refused"}, turn: lastIsTruth},
	{from: "note_book", columns: []string{"id", "person", "meeting"}, numbered: true},
	{from: "note_entry", columns: []string{"book", "seq", "client", "command", "at", "body"}},
	{from: "contact", columns: []string{"person", "mail", "phone"}},
	{from: "mailing", columns: []string{"id", "name", "meeting", "at", "until", "files"}, numbered: true},
	{from: "letter", columns: []string{"mailing", "person", "address", "state", "at", "code", "said", "about", "body"}},
	{from: "drawer", columns: []string{"name", "title", "by", "at", "data"}},
	{from: "document", columns: []string{"id", "hash", "bytes", "pages", "info"}, numbered: true},
	{from: "upload", columns: []string{"document", "person"}},
	{from: "original", columns: []string{"document", "hash", "name", "bytes"}},
	{from: "page", columns: []string{"document", "number", "words", "edition", "text"}, turn: pageRow},
	{from: "page", to: "page_text", columns: []string{"document", "number", "text"}, turn: textRow},
	{from: "inherited", columns: []string{"person", "stream", "seq"}},
	{from: "setting", columns: []string{"name", "value"}},
}

func withFile(row []any) []any {
	body, _ := row[7].([]byte)
	return append(row, fileOf(body))
}

// lastIsTruth makes a truth value of a number.
func lastIsTruth(row []any) []any {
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

// textRow is nil for a page without words.
func textRow(row []any) []any {
	words, _ := row[2].(string)
	if words == "" {
		return nil
	}
	exact, folded := text.Index(words)
	return append(row[:2], exact, folded, indexed(folded))
}

// table and ours are where the rows go.
func (m moved) table() string {
	if m.to != "" {
		return m.to
	}
	return m.from
}

func (m moved) ours() []string {
	switch m.table() {
	case "page":
		return []string{"document", "number", "words", "edition", "blank"}
	case "page_text":
		return []string{"document", "number", "exact", "folded", "words"}
	}
	return append(append([]string{}, m.columns...), m.more...)
}

// How much is written at a time.
const (
	rowsAtOnce  = 2_000
	bytesAtOnce = 4 << 20
)

// Fill brings a whole room into a database that has none, with its name, its people
// and their devices' sessions. It may be repeated until Filled. Then the database is to
// be closed, and opened anew.
func (db *DB) Fill(ctx context.Context, from Source) error {
	if err := db.update(ctx, emptied); err != nil {
		return fmt.Errorf("bring the room over: %w", err)
	}
	for _, m := range tables {
		if err := db.bring(ctx, from, m); err != nil {
			return fmt.Errorf("bring the room over: %s: %w", m.table(), err)
		}
	}
	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		for _, m := range tables {
			if !m.numbered {
				continue
			}
			if _, err := tx.Exec(ctx, `SELECT setval(pg_get_serial_sequence($1, 'id'), (SELECT coalesce(max(id), 0) + 1 FROM `+m.from+`), false)`, m.from); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("bring the room over: %w", err)
	}
	return nil
}

// Filled ends what Fill began: the room has everything, also what is kept elsewhere.
func (db *DB) Filled(ctx context.Context) error {
	err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `DELETE FROM setting WHERE name = $1`, settingFilling)
		return err
	})
	if err != nil {
		return fmt.Errorf("bring the room over: %w", err)
	}
	return nil
}

// Filling says whether a room is still on its way.
func (db *DB) Filling(ctx context.Context) (bool, error) {
	_, half, err := db.Setting(ctx, settingFilling)
	return half, err
}

// emptied makes room, unless there is one.
func emptied(ctx context.Context, tx pgx.Tx) error {
	var used bool
	// A server that only waited for its room has written the baseline of records.
	err := tx.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM entry e JOIN stream s ON s.id = e.stream WHERE s.name <> $2)
		AND NOT EXISTS (SELECT 1 FROM setting WHERE name = $1)`, settingFilling, kept.BaselineStream).Scan(&used)
	if err == nil && used {
		err = errHasRoom
	}
	if err != nil {
		return err
	}
	names := map[string]bool{"snapshot": true, "note_snapshot": true}
	for _, m := range tables {
		names[m.table()] = m.from != "setting"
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
	_, err = tx.Exec(ctx, `DELETE FROM setting WHERE name <> $1`, settingPlace)
	if err == nil {
		_, err = tx.Exec(ctx, `INSERT INTO setting (name, value) VALUES ($1, '')`, settingFilling)
	}
	return err
}

// bring copies a table.
func (db *DB) bring(ctx context.Context, from Source, m moved) error {
	var rows [][]any
	size := 0
	write := func() error {
		if len(rows) == 0 {
			return nil
		}
		err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
			_, err := tx.CopyFrom(ctx, pgx.Identifier{m.table()}, m.ours(), pgx.CopyFromRows(rows))
			return err
		})
		rows, size = nil, 0
		return err
	}
	err := from.Rows(ctx, m.from, m.columns, func(row []any) error {
		if m.turn != nil {
			row = m.turn(row)
		}
		if row == nil {
			return nil
		}
		for i, v := range row {
			switch v := v.(type) {
			case string:
				row[i] = clean(v)
				size += len(v)
			case []byte:
				size += len(v)
			}
		}
		if rows = append(rows, row); len(rows) >= rowsAtOnce || size >= bytesAtOnce {
			return write()
		}
		return nil
	})
	if err != nil {
		return err
	}
	return write()
}
