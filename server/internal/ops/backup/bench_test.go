package backup

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/sqlite"
)

// BenchmarkIncremental reports the time of a backup after 100 new events as a ratio
// of the first one, with 1 GB of documents. The target is 0.1. Every backup copies
// the whole database, which grows with the text of the pages, hence two cases.
//
//	go test -run '^$' -bench Incremental -benchtime 1x ./server/internal/ops/backup
func BenchmarkIncremental(b *testing.B) {
	for _, pages := range []int{0, 10} {
		b.Run(fmt.Sprintf("%d pages of text", pages*512), func(b *testing.B) {
			r := newRoom(b)
			for range 512 {
				hash := r.upload(randomBytes(2<<20), max(pages, 1))
				for page := range pages {
					noErr(b, r.db.Documents().PutText(b.Context(), hash, page+1, pageOfText()))
				}
			}

			r.appendEvents(10_000)
			var first, next time.Duration
			for b.Loop() {
				s := r.scheduler(b.TempDir())
				first += measureDuration(func() { s.backUpOnce(b, true) })
				r.appendEvents(100)
				next += measureDuration(func() { s.backUpOnce(b, false) })
			}

			b.ReportMetric(first.Seconds()/float64(b.N), "s/first")
			b.ReportMetric(next.Seconds()/float64(b.N), "s/next")
			b.ReportMetric(float64(next)/float64(first), "ratio")
			b.ReportMetric(float64(must(os.Stat(filepath.Join(r.dataDir, sqlite.FileName))).Size()>>20), "MB/database")
		})
	}
}

func measureDuration(do func()) time.Duration {
	start := time.Now()
	do()
	return time.Since(start)
}

// pageOfText returns a page of 390 words. The words come from a vocabulary about as large as that of Vietnamese.
func pageOfText() (text document.Text) {
	for range 30 {
		var line document.Line
		for range 13 {
			line.Words = append(line.Words, document.Word{Text: fmt.Sprintf("ế%x", rand.IntN(1+rand.IntN(4000)))}) //nolint:gosec // filler
		}
		text.Lines = append(text.Lines, line)
	}
	return text
}
