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

// BenchmarkAppend measures concurrent writes of several meetings, with one event per commit. It alternates between
// PostgreSQL and SQLite, which use one disk. The metric x-sqlite is PostgreSQL's throughput divided by SQLite's.
func BenchmarkAppend(b *testing.B) {
	for _, meetings := range []int{1, 20} {
		b.Run(fmt.Sprint(meetings), func(b *testing.B) {
			sqliteDB, err := sqlite.Open(b.Context(), b.TempDir())
			if err != nil {
				b.Fatal(err)
			}
			defer func() { _ = sqliteDB.Close() }()

			logs := []engine.Log{openAt(b, pgtest.Start(b, "fsync=on").Database(b)).Log(), sqliteDB.Log()}
			var elapsed [2]time.Duration
			const eventsPerRound = 50
			next := uint64(1)
			for b.Loop() {
				for i, l := range logs {
					start := time.Now()
					appendAll(b, l, meetings, next, eventsPerRound)
					elapsed[i] += time.Since(start)
				}
				next += eventsPerRound
			}

			events := float64(next-1) * float64(meetings)
			b.ReportMetric(events/elapsed[0].Seconds(), "events/s")
			b.ReportMetric(events/elapsed[1].Seconds(), "sqlite-events/s")
			b.ReportMetric(float64(elapsed[1])/float64(elapsed[0]), "x-sqlite")
		})
	}
}

func appendAll(b *testing.B, l engine.Log, meetings int, from, count uint64) {
	var wg sync.WaitGroup
	var failed atomic.Pointer[error]
	for i := range meetings {
		wg.Go(func() {
			for seq := from; seq < from+count; seq++ {
				if err := l.Append(b.Context(), singleEntryBatch(fmt.Sprintf("meeting/%d", i), seq)); err != nil {
					failed.Store(&err)
					return
				}
			}
		})
	}

	wg.Wait()
	if err := failed.Load(); err != nil {
		b.Fatal(*err)
	}
}
