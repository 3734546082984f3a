package ballots_test

import (
	"bytes"
	"database/sql"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/storetest"
)

// newUnindexedTableInserter returns a function that inserts n ballot-sized rows into an unindexed table in one
// transaction, as a baseline.
func newUnindexedTableInserter(b *testing.B, n int, settings string) func() {
	db, err := sql.Open("sqlite", filepath.Join(b.TempDir(), "raw.db")+"?_txlock=immediate&"+settings)
	if err != nil {
		b.Fatal(err)
	}

	db.SetMaxOpenConns(1)
	b.Cleanup(func() { _ = db.Close() })
	if _, err := db.Exec("CREATE TABLE ballot (id INTEGER PRIMARY KEY, body BLOB)"); err != nil {
		b.Fatal(err)
	}

	insert, err := db.Prepare("INSERT INTO ballot (body) VALUES (?)")
	if err != nil {
		b.Fatal(err)
	}

	row := bytes.Repeat([]byte("x"), 292)
	return func() {
		tx, err := db.Begin()
		if err != nil {
			b.Fatal(err)
		}

		for range n {
			if _, err := tx.Stmt(insert).Exec(row); err != nil {
				b.Fatal(err)
			}
		}

		if err := tx.Commit(); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkAdd stores batches of ballots for a vote of 1,000 people, alternating with plain SQL inserts. The metric
// x-raw is the time relative to plain inserts with a rollback journal. The metric x-wal is the time relative to plain
// inserts with a WAL.
func BenchmarkAdd(b *testing.B) {
	for _, n := range []int{1, 64, 512} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			s := openAt(b, b.TempDir())
			journal := newUnindexedTableInserter(
				b,
				n,
				"_pragma=page_size(16384)&_pragma=journal_mode(DELETE)&_pragma=synchronous(EXTRA)&_pragma=secure_delete(ON)",
			)

			wal := newUnindexedTableInserter(b, n, "_journal_mode=WAL&_synchronous=FULL")
			var storeTime, journalTime, walTime time.Duration
			total := 0
			next := 0
			round := 0
			storetest.CreateBox(b, s, testVoteID, 1, 1000)

			for b.Loop() {
				if next+n > 1000 { // a full box: the next vote
					round++
					if err := s.Discard(b.Context(), testVoteID); err != nil {
						b.Fatal(err)
					}
					storetest.CreateBox(b, s, testVoteID, 1, 1000)
					next = 0
				}

				group := make([]ballotbox.Ballot, n)
				for i := range group {
					group[i] = storetest.NewBallot(testVoteID, round*1000+next+i, i%3)
				}

				next, total = next+n, total+n
				start := time.Now()
				for _, err := range storetest.AddBallots(b, s, group...) {
					if err != nil {
						b.Fatal(err)
					}
				}

				storeTime += time.Since(start)
				start = time.Now()
				journal()
				journalTime += time.Since(start)
				start = time.Now()
				wal()
				walTime += time.Since(start)
			}

			b.ReportMetric(float64(total)/storeTime.Seconds(), "ballots/s")
			b.ReportMetric(float64(total)/journalTime.Seconds(), "raw-rows/s")
			b.ReportMetric(float64(storeTime)/float64(journalTime), "x-raw")
			b.ReportMetric(float64(storeTime)/float64(walTime), "x-wal")
		})
	}
}
