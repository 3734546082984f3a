//go:build unix

package postgres_test

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/sqlite"
)

// BenchmarkAppend has several meetings write concurrently, one event per commit, alternating between PostgreSQL and
// SQLite on the same disk. x-sqlite is PostgreSQL's throughput relative to SQLite's.
func BenchmarkAppend(b *testing.B) {
	for _, meetings := range []int{1, 20} {
		b.Run(fmt.Sprint(meetings), func(b *testing.B) {
			file, err := sqlite.Open(b.Context(), b.TempDir())
			if err != nil {
				b.Fatal(err)
			}
			defer func() { _ = file.Close() }()
			logs := []engine.Log{openAt(b, pgtest.Start(b, "fsync=on").Database(b)).Log(), file.Log()}
			var took [2]time.Duration
			const each = 50
			next := uint64(1)
			for b.Loop() {
				for i, l := range logs {
					start := time.Now()
					appendAll(b, l, meetings, next, each)
					took[i] += time.Since(start)
				}
				next += each
			}
			events := float64(next-1) * float64(meetings)
			b.ReportMetric(events/took[0].Seconds(), "events/s")
			b.ReportMetric(events/took[1].Seconds(), "sqlite-events/s")
			b.ReportMetric(float64(took[1])/float64(took[0]), "x-sqlite")
		})
	}
}

func appendAll(b *testing.B, l engine.Log, meetings int, from, count uint64) {
	var writing sync.WaitGroup
	var failed atomic.Pointer[error]
	for i := range meetings {
		writing.Go(func() {
			for seq := from; seq < from+count; seq++ {
				if err := l.Append(b.Context(), singleEntryBatch(fmt.Sprintf("meeting/%d", i), seq)); err != nil {
					failed.Store(&err)
					return
				}
			}
		})
	}
	writing.Wait()
	if err := failed.Load(); err != nil {
		b.Fatal(*err)
	}
}
