package sqlite_test

import (
	"bytes"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/sqlite"
	"phonghop/server/internal/store/storetest"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func parseQuery(t testing.TB, input string) text.Query {
	t.Helper()
	q, ok := text.ParseQuery(input)
	if !ok {
		t.Fatalf("ParseQuery(%q) failed", input)
	}
	return q
}

// A third of the index pages is overwritten; after a restart, search must find everything.
func TestCorruptSearchIndexIsRebuilt(t *testing.T) {
	dir := t.TempDir()
	db := openAt(t, dir)
	hash := strings.Repeat("a", 64)
	const pages = 300

	record := document.Record{Hash: hash, Info: document.Info{PageSizes: make([]document.Size, pages)}}
	if err := db.Documents().PutDocument(t.Context(), record); err != nil {
		t.Fatal(err)
	}

	for page := range pages {
		line := document.Line{}
		for n := range 60 {
			line.Words = append(line.Words, document.Word{Text: fmt.Sprintf("từ%d", page*31+n*n)})
		}
		line.Words = append(line.Words, document.Word{Text: fmt.Sprintf("trang%d", page+1)})
		if err := db.Documents().PutText(t.Context(), hash, page+1, document.Text{Lines: []document.Line{line}}); err != nil {
			t.Fatal(err)
		}
	}

	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if n := corruptPages(t, dir, `name LIKE 'search_index%'`, 3); n < 5 {
		t.Fatalf("only %d pages are damaged", n)
	}
	if err := sqlite.CheckFileIntegrity(t.Context(), filepath.Join(dir, sqlite.FileName)); err != nil {
		t.Errorf("Check with a corrupt search index: %v", err)
	}

	db = openAt(t, dir)
	for _, page := range []int{1, 150, pages} {
		got := 0
		err := db.Documents().Search(
			t.Context(),
			[]string{hash},
			parseQuery(t, fmt.Sprintf("trang%d", page)),
			0,
			func(_ string, page int, _ document.Text) bool {
				got = page
				return true
			},
		)
		if err != nil || got != page {
			t.Errorf("page %d: found on %d, %v", page, got, err)
		}
	}

	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if n := corruptPages(t, dir, `name = 'page'`, 3); n < 5 {
		t.Fatalf("only %d pages are damaged", n)
	}
	if other, err := sqlite.Open(t.Context(), dir); !errors.Is(err, sqlite.ErrDamaged) {
		t.Errorf("Open with corrupt page text = %v, %v", other, err)
	}
}

// corruptPages overwrites every nth page of the selected tables with garbage and returns the number of pages.
func corruptPages(t *testing.T, dir, which string, nth int) (n int) {
	t.Helper()
	path := filepath.Join(dir, sqlite.FileName)

	db, err := sql.Open("sqlite", path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	rows, err := db.Query(`SELECT pageno, pgsize FROM dbstat WHERE ` + which)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = rows.Close() }()

	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()

	for i := 0; rows.Next(); i++ {
		var page, size int64
		if err := rows.Scan(&page, &size); err != nil {
			t.Fatal(err)
		}
		if i%nth == 0 {
			n++
			if _, err := f.WriteAt(bytes.Repeat([]byte{0xd7}, int(size)), (page-1)*size); err != nil {
				t.Fatal(err)
			}
		}
	}

	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}

	return n
}

func TestRebuiltSearchIndexFindsNearMisses(t *testing.T) {
	for name, change := range map[string]string{
		"missing":            `DROP TABLE search_index`,
		"of another version": `DELETE FROM search_index; UPDATE setting SET value = '0' WHERE name = 'search_index_version'`,
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			db := openAt(t, dir)
			storetest.PutNearMissSample(t, db.Documents())
			mustClose(t, db)

			execSQL(t, dir, change)
			storetest.CheckNearMissSample(t, openAt(t, dir).Documents())
		})
	}
}

// BenchmarkSearch searches 10,000 pages in 50 documents for a phrase on every fifth page (one result page) and for a
// missing phrase. x-raw is the time relative to a plain query.
func BenchmarkSearch(b *testing.B) {
	dir := b.TempDir()
	db := openAt(b, dir)
	var hashes []string
	for doc := range 50 {
		hash := fmt.Sprintf("%064x", doc)
		hashes = append(hashes, hash)

		record := document.Record{Hash: hash, Info: document.Info{PageSizes: make([]document.Size, 200)}}
		if err := db.Documents().PutDocument(b.Context(), record); err != nil {
			b.Fatal(err)
		}

		for page := range 200 {
			text := benchPage(doc*200 + page)
			if page%5 == 0 {
				text.Lines[20].Words[3].Text = "đầu"
				text.Lines[20].Words[4].Text = "tư"
			}
			if err := db.Documents().PutText(b.Context(), hash, page+1, text); err != nil {
				b.Fatal(err)
			}
		}
	}

	raw, err := sql.Open("sqlite", "file:"+filepath.ToSlash(filepath.Join(dir, sqlite.FileName))+"?_query_only=1")
	if err != nil {
		b.Fatal(err)
	}

	b.Cleanup(func() { _ = raw.Close() })
	for _, c := range []struct {
		name, typed string
		pages       int
	}{{"often", "dau tu", 2000}, {"never", "đầu tư 2027", 0}} {
		b.Run(c.name, func(b *testing.B) {
			q := parseQuery(b, c.typed)
			column := "folded"
			if q.IsAccentSensitive() {
				column = "exact"
			}

			var ours, plain time.Duration
			for b.Loop() {
				start := time.Now()
				hits := 0
				err := db.Documents().Search(b.Context(), hashes, q, 0, func(_ string, _ int, text document.Text) bool {
					hits += len(q.Find(text.WordTexts(), 100))
					return hits < protocol.MaxHits
				})
				ours += time.Since(start)
				if err != nil || hits != min(c.pages, protocol.MaxHits) {
					b.Fatal(hits, err)
				}

				start = time.Now()
				hits = 0

				err = raw.QueryRow(`SELECT count(*) FROM search_index WHERE search_index MATCH ?`, column+` : "`+q.Phrase()+`"`).Scan(&hits)
				if err != nil || hits != c.pages {
					b.Fatal(hits, err)
				}

				plain += time.Since(start)
			}

			b.ReportMetric(float64(ours.Milliseconds())/float64(b.N), "ms/search")
			b.ReportMetric(float64(ours)/float64(plain), "x-raw")
		})
	}
}
