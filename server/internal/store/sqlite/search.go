package sqlite

import (
	"context"
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	"modernc.org/sqlite"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/text"
)

// registerSearchFuncs registers the SQL functions that normalize page text, which are needed to index text that is
// already stored.
var registerSearchFuncs = sync.OnceFunc(func() {
	for name, form := range map[string]func(string) string{
		"search_exact":  text.ExactForm,
		"search_folded": text.FoldedForm,
		"search_loose":  text.LooseForm,
	} {
		sqlite.MustRegisterDeterministicScalarFunction(name, 1, func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
			page, ok := args[0].(string)
			if !ok {
				return nil, fmt.Errorf("%s: argument is not text", name)
			}
			return form(page), nil
		})
	}
})

// indexPage replaces the search index entry of a page.
func (c *txn) indexPage(hash string, page int, encoded string) error {
	if _, err := c.Exec(
		`DELETE FROM search_index WHERE rowid = (SELECT id << 20 | ? FROM document WHERE hash = ?)`,
		page,
		hash,
	); err != nil || encoded == "" {
		return err
	}

	forms := text.SearchableForms(encoded)
	_, err := c.Exec(
		`INSERT INTO search_index (rowid, exact, folded, loose) SELECT id << 20 | ?, ?, ?, ? FROM document WHERE hash = ?`,
		page,
		forms.Exact,
		forms.Folded,
		forms.Loose,
		hash,
	)

	return err
}

// Search implements document.Store. It queries the search index separately for each document, in the order of hashes.
// Each query covers only that document's pages, so a search stays fast even with many stored documents or a very common
// word.
func (d *Documents) Search(
	ctx context.Context,
	hashes []string,
	q text.Query,
	skip int,
	found func(hash string, page int, text document.Text) bool,
) error {
	list, err := json.Marshal(hashes)
	if err != nil {
		return fmt.Errorf("search: %w", err)
	}

	rows := queryRows(ctx, d.db.readDB, `
		SELECT d.hash, p.number, p.encoded_text
		FROM json_each(?) wanted
		CROSS JOIN document d ON d.hash = wanted.value
		CROSS JOIN search_index f ON f.rowid BETWEEN d.id << 20 AND d.id << 20 | 1048575
		CROSS JOIN page p ON p.document = d.id AND p.number = f.rowid & 1048575
		WHERE f.search_index MATCH ?
		LIMIT -1 OFFSET ?`, string(list), fullTextMatchExpression(q), skip)
	if _, err := sqlcommon.ForEachMatchingPage(rows, found); err != nil {
		return fmt.Errorf("search: %w", err)
	}

	return nil
}

// fullTextMatchExpression returns the FTS5 MATCH expression for q.
func fullTextMatchExpression(q text.Query) string {
	column := "folded"
	if q.IsAccentSensitive() {
		column = "exact"
	}

	expression := column + ` : "` + q.Phrase() + `"`
	for _, phrases := range q.LooseAlternatives() {
		expression += ` OR loose : ("` + strings.Join(phrases, `" AND "`) + `")`
	}

	return expression
}

// SearchAll implements document.Store. It counts the matches with a single query of the search index and does not load
// any page text.
func (d *Documents) SearchAll(ctx context.Context, q text.Query) (map[string]int, error) {
	type row struct {
		hash  string
		pages int
	}
	rows := queryRows(ctx, d.db.readDB, `
		SELECT d.hash, found.pages
		FROM (SELECT rowid >> 20 AS document, count(*) AS pages FROM search_index WHERE search_index MATCH ? GROUP BY 1) found
		CROSS JOIN document d ON d.id = found.document`, fullTextMatchExpression(q))

	all, err := sqlcommon.Collect(rows, func(r *row) []any { return []any{&r.hash, &r.pages} })
	if err != nil {
		return nil, fmt.Errorf("search: %w", err)
	}

	out := make(map[string]int, len(all))
	for _, r := range all {
		out[r.hash] = r.pages
	}

	return out, nil
}

// Coverage implements document.Store.
func (d *Documents) Coverage(ctx context.Context, hashes []string) (map[string]document.TextCoverage, error) {
	list, err := json.Marshal(hashes)
	if err != nil {
		return nil, fmt.Errorf("count pages: %w", err)
	}

	type row struct {
		hash string
		document.TextCoverage
	}

	rows := queryRows(ctx, d.db.readDB, `
		SELECT d.hash, d.pages,
			(SELECT count(*) FROM page WHERE document = d.id),
			(SELECT count(*) FROM page INDEXED BY page_blank WHERE document = d.id AND text = '' AND scan_state NOT IN (1, 3)) +
				(SELECT count(*) FROM page WHERE document = d.id AND scan_state > 0 AND scan_state = 3),
			(SELECT count(*) FROM page WHERE document = d.id AND scan_state > 0 AND scan_state = 1)
		FROM json_each(?) wanted CROSS JOIN document d ON d.hash = wanted.value`, string(list))

	all, err := sqlcommon.Collect(rows, func(r *row) []any {
		return []any{&r.hash, &r.TotalPages, &r.ExtractedPages, &r.BlankPages, &r.PendingScans}
	})
	if err != nil {
		return nil, fmt.Errorf("count pages: %w", err)
	}

	out := make(map[string]document.TextCoverage, len(all))
	for _, r := range all {
		out[r.hash] = r.TextCoverage
	}

	return out, nil
}
