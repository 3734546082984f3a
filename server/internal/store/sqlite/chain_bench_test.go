package sqlite

import (
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/codec"
)

// BenchmarkChainHash appends one log entry at a time. The metric named "share" is the fraction of the time that is
// spent computing the hash chain.
func BenchmarkChainHash(b *testing.B) {
	db, err := Open(b.Context(), b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	e := engine.LogEntry{
		Stream:    "meeting/m",
		CommandID: strings.Repeat("c", 36),
		At:        time.UnixMilli(1_790_000_000_000),
		By:        strings.Repeat("p", 36),
		Body:      []byte(strings.Repeat("x", 130)),
	}

	var appendTime, hashTime time.Duration
	var hasher codec.ChainHasher
	var last codec.ChainHash
	for b.Loop() {
		e.Seq++
		start := time.Now()
		if err := db.Log().Append(b.Context(), engine.LogWriteBatch{Owner: "meeting/m", Entries: []engine.LogEntry{e}}); err != nil {
			b.Fatal(err)
		}

		appendTime += time.Since(start)
		start = time.Now()
		row := codec.EventRow{
			Owner:   "meeting/m",
			Stream:  e.Stream,
			Seq:     int64(e.Seq),
			Command: e.CommandID,
			At:      e.At.UnixMilli(),
			By:      e.By,
			Body:    e.Body,
		}

		last = row.ComputeHash(last, &hasher)
		hashTime += time.Since(start)
	}

	b.ReportMetric(100*float64(hashTime)/float64(appendTime), "%share")
}
