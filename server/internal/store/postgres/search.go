package postgres

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/text"
)

// maxIndexedRunes is the length to which indexed words are truncated, because PostgreSQL limits the size of index
// keys.
const maxIndexedRunes = 60

// searchIndexTokens returns the distinct, truncated words of a text for the search index.
func searchIndexTokens(folded string) []string {
	out := text.Tokens(folded)
	for i, w := range out {
		if r := []rune(w); len(r) > maxIndexedRunes {
			out[i] = string(r[:maxIndexedRunes])
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// indexPage replaces the search index entry of a page.
func indexPage(ctx context.Context, tx pgx.Tx, hash string, page int, plain string) error {
	if plain == "" {
		_, err := tx.Exec(
			ctx,
			`DELETE FROM search_index WHERE document = (SELECT id FROM document WHERE hash = $1) AND number = $2`,
			hash,
			page,
		)
		return err
	}

	forms := text.SearchableForms(plain)
	_, err := tx.Exec(
		ctx,
		`INSERT INTO search_index (document, number, exact, folded, loose, words) SELECT id, $2, $3, $4, $5, $6 FROM document WHERE hash = $1
		ON CONFLICT (document, number) DO UPDATE SET exact = excluded.exact, folded = excluded.folded, loose = excluded.loose, words = excluded.words`,
		hash,
		page,
		forms.Exact,
		forms.Folded,
		forms.Loose,
		pageIndexTokens(forms),
	)

	return err
}

// ensureSearchIndex rebuilds the search index from the stored page text if the index is of another version. It writes one
// document at a time, and the version last, so the next start repeats a rebuild that was interrupted.
func (db *DB) ensureSearchIndex(ctx context.Context) error {
	version := strconv.Itoa(text.FormsVersion)
	rows, _ := db.reader.Query(ctx, sqlcommon.SearchIndexVersionSQL)
	stored, err := pgx.CollectOneRow(rows, pgx.RowTo[string])
	if err != nil || stored == version {
		return db.mapError(err)
	}

	rows, _ = db.reader.Query(ctx, `SELECT hash FROM document`)
	hashes, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return db.mapError(err)
	}

	for _, hash := range hashes {
		if err := db.update(ctx, func(ctx context.Context, tx pgx.Tx) error { return indexDocument(ctx, tx, hash) }); err != nil {
			return fmt.Errorf("index document %s: %w", hash, err)
		}
	}

	return db.SetSetting(ctx, sqlcommon.SettingSearchIndexVersion, version)
}

// indexDocument replaces the search index entries of all pages of a document. It leaves out a page whose text is damaged.
func indexDocument(ctx context.Context, tx pgx.Tx, hash string) error {
	type page struct {
		Number  int
		Encoded []byte
	}

	rows, _ := tx.Query(ctx, `SELECT number, encoded_text FROM page WHERE document = (SELECT id FROM document WHERE hash = $1)`, hash)
	pages, err := pgx.CollectRows(rows, pgx.RowToStructByPos[page])
	if err != nil {
		return err
	}

	for _, p := range pages {
		var plain string
		if decoded, err := codec.DecodePageText(p.Encoded); err == nil {
			plain = decoded.SearchableText()
		}
		if err := indexPage(ctx, tx, hash, p.Number, plain); err != nil {
			return err
		}
	}

	return nil
}

// pageIndexTokens returns the words by which the search index finds a page.
func pageIndexTokens(forms text.Forms) []string {
	return searchIndexTokens(forms.Folded + " " + forms.Loose)
}

// searchSQLCondition returns the SQL condition that matches the pages on which q occurs. In the SQL, f is the alias of the
// search_index table, and args are the parameters from $1 on.
func searchSQLCondition(q text.Query) (condition string, args []any) {
	var alternatives []string
	add := func(column string, phrases []string) {
		args = append(args, searchIndexTokens(text.LowerWithoutAccents(strings.Join(phrases, " "))), phrases)
		alternatives = append(alternatives, fmt.Sprintf(
			`f.words @> $%d AND NOT EXISTS (SELECT FROM unnest($%d::text[]) p WHERE strpos(' ' || f.%s || ' ', ' ' || p || ' ') = 0)`,
			len(args)-1, len(args), column))
	}

	column := "folded"
	if q.IsAccentSensitive() {
		column = "exact"
	}

	add(column, []string{q.Phrase()})
	for _, phrases := range q.LooseAlternatives() {
		add("loose", phrases)
	}

	return "(" + strings.Join(alternatives, " OR ") + ")", args
}

// searchBatchSize is the number of matching pages read per query.
const searchBatchSize = 20

// Search implements document.Store. It first lists all matching pages. It then reads those pages in batches and passes
// each to the callback found, until the callback returns false.
func (d *Documents) Search(
	ctx context.Context,
	hashes []string,
	q text.Query,
	skip int,
	found func(hash string, page int, text document.Text) bool,
) error {
	type pageRef struct {
		document int64
		number   int
	}
	condition, args := searchSQLCondition(q)

	err := d.db.view(ctx, func(ctx context.Context, tx pgx.Tx) error {
		rows, _ := tx.Query(ctx, fmt.Sprintf(`SELECT f.document, f.number
			FROM unnest($%d::text[]) WITH ORDINALITY wanted (hash, place) JOIN document d ON d.hash = wanted.hash JOIN search_index f ON f.document = d.id
			WHERE %s ORDER BY wanted.place, f.number OFFSET $%d`, len(args)+1, condition, len(args)+2), append(args, hashes, skip)...)

		matches, err := sqlcommon.Collect(rows, func(p *pageRef) []any { return []any{&p.document, &p.number} })
		if err != nil {
			return err
		}

		for chunk := range slices.Chunk(matches, searchBatchSize) {
			documents := make([]int64, len(chunk))
			numbers := make([]int, len(chunk))
			for i, p := range chunk {
				documents[i] = p.document
				numbers[i] = p.number
			}

			rows, _ := tx.Query(ctx, `SELECT d.hash, p.number, p.encoded_text
				FROM unnest($1::bigint[], $2::integer[]) WITH ORDINALITY wanted (document, number, place)
				JOIN page p ON p.document = wanted.document AND p.number = wanted.number JOIN document d ON d.id = p.document
				ORDER BY wanted.place`, documents, numbers)

			more, err := sqlcommon.ForEachMatchingPage(rows, found)
			if err != nil || !more {
				return err
			}
		}

		return nil
	})
	if err != nil {
		return fmt.Errorf("search: %w", err)
	}

	return nil
}

// SearchAll implements document.Store. It uses only the search index and does not load the stored pages.
func (d *Documents) SearchAll(ctx context.Context, q text.Query) (map[string]int, error) {
	condition, args := searchSQLCondition(q)
	type row struct {
		hash  string
		pages int
	}
	rows, _ := d.db.reader.Query(
		ctx,
		`SELECT d.hash, count(*) FROM search_index f JOIN document d ON d.id = f.document WHERE `+condition+` GROUP BY d.hash`,
		args...,
	)

	out := map[string]int{}
	err := sqlcommon.ForEach(rows, func(r *row) []any { return []any{&r.hash, &r.pages} }, func(r row) error {
		out[r.hash] = r.pages
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("search: %w", d.db.mapError(err))
	}

	return out, nil
}

// Coverage implements document.Store.
func (d *Documents) Coverage(ctx context.Context, hashes []string) (map[string]document.TextCoverage, error) {
	type row struct {
		hash string
		document.TextCoverage
	}

	rows, _ := d.db.reader.Query(
		ctx,
		`SELECT d.hash, d.pages, count(p.number), count(p.number) FILTER (WHERE p.blank AND p.scan_state <> 1 OR p.scan_state = 3),
		count(p.number) FILTER (WHERE p.scan_state = 1)
		FROM document d LEFT JOIN page p ON p.document = d.id WHERE d.hash = ANY ($1) GROUP BY d.id`,
		hashes,
	)

	out := make(map[string]document.TextCoverage, len(hashes))
	err := sqlcommon.ForEach(rows, func(r *row) []any {
		return []any{&r.hash, &r.TotalPages, &r.ExtractedPages, &r.BlankPages, &r.PendingScans}
	}, func(r row) error {
		out[r.hash] = r.TextCoverage
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("count pages: %w", d.db.mapError(err))
	}

	return out, nil
}
