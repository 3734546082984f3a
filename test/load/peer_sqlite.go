//go:build ignore

// This program is the baseline for storing ballots. It inserts rows into a new SQLite database in durable batches and
// prints the total milliseconds for two layouts. The first layout has an event and a receipt per ballot, with the
// server's keys. The second has one row of the same size without a key. The program is built in its own module.
package main

import (
	"bytes"
	"crypto/rand"
	"database/sql"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strconv"
	"time"

	_ "modernc.org/sqlite"
)

const tables = `
CREATE TABLE entry (id INTEGER PRIMARY KEY, stream, seq, command, at, by, body, hash, UNIQUE (stream, seq));
CREATE TABLE receipt (owner, person, client, command, positions, PRIMARY KEY (owner, person, client, command)) WITHOUT ROWID;
CREATE TABLE bare (id INTEGER PRIMARY KEY, body BLOB)`

func main() {
	ballots, _ := strconv.Atoi(os.Args[2])
	people, _ := strconv.Atoi(os.Args[3])
	db, err := sql.Open(
		"sqlite",
		filepath.Join(os.Args[1], "rows.db")+"?_txlock=immediate&_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)",
	)
	check(err)
	db.SetMaxOpenConns(1)
	_, err = db.Exec(tables)
	check(err)

	ids := make([]string, ballots)
	for i := range ids {
		ids[i] = rand.Text() + "-123456789" // as long as a UUID
	}

	some := bytes.Repeat([]byte("x"), 400)
	answer := string(some[:90])
	same := insert(db, ballots, people, map[string]func(int) []any{
		"INSERT INTO entry (stream, seq, command, at, by, body, hash) VALUES (?, ?, ?, ?, ?, ?, ?)": func(i int) []any {
			return []any{i / people, i % people, ids[i], 1_800_000_000_000, ids[i%people], some[:120], some[:32]}
		},
		"INSERT INTO receipt VALUES (1, ?, ?, ?, ?)": func(i int) []any { return []any{ids[i%people], ids[i%people], ids[i], answer} },
	})

	bare := insert(db, ballots, people, map[string]func(int) []any{
		"INSERT INTO bare (body) VALUES (?)": func(int) []any { return []any{some} },
	})
	fmt.Println(same, bare)
}

// insert runs each statement count times and returns the elapsed milliseconds.
func insert(db *sql.DB, count, batchSize int, rows map[string]func(int) []any) float64 {
	at := time.Now()
	for done := 0; done < count; done += batchSize {
		tx, err := db.Begin()
		check(err)
		for text, row := range rows {
			s, err := tx.Prepare(text)
			check(err)
			for i := range batchSize {
				_, err = s.Exec(row(done + i)...)
				check(err)
			}
		}

		check(tx.Commit())
	}

	return float64(time.Since(at)) / float64(time.Millisecond)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
