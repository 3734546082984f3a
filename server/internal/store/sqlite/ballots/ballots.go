// Package ballots stores secret votes in a separate SQLite file. The file shows who took part and which ballots were
// cast, but neither links the two nor reveals the order of casting.
//
// SQLite pages and the WAL preserve insertion order, so ballots are not stored as rows. Each vote preallocates equal
// slots that hold several ballots each. A ballot's token determines its slot; the slot is kept sorted and overwritten
// in place. Two boxes with the same ballots therefore have the same bytes, unless a slot overflows and moves (about 1
// in 10,000). The rollback journal is deleted on every commit, and deleted data is overwritten with zeros.
package ballots

import (
	"context"
	"database/sql"
	_ "embed"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/ops/fileowner"
)

// FileName is the name of the database file in the data directory.
const FileName = "ballots.db"

// applicationID identifies the file format ("PhgV").
const applicationID = 0x50686756

const schemaVersion = 1

//go:embed schema.sql
var schema string

// ErrDamaged means that the file is corrupt; see Quarantine.
var ErrDamaged = errors.New("the ballot boxes are damaged")

// Store implements ballotbox.Store. It is safe for concurrent use.
type Store struct{ db *sql.DB }

// Open opens or creates the ballot database. The data directory must exist and be locked by this process. The error
// wraps ErrDamaged if the file is corrupt.
func Open(ctx context.Context, dir string) (*Store, error) {
	path, err := filepath.Abs(filepath.Join(dir, FileName))
	if err != nil {
		return nil, fmt.Errorf("open ballot database: %w", err)
	}

	f, err := fileowner.OpenFile(path, os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, fmt.Errorf("create ballot database: %w", err)
	}
	if err := f.Close(); err != nil {
		return nil, fmt.Errorf("create ballot database: %w", err)
	}

	db, err := sql.Open("sqlite", dsn(path))
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}

	db.SetMaxOpenConns(1)
	s := &Store{db}
	if err := s.prepare(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("open %s: %w", path, wrapDiskFull(err)), db.Close())
	}

	return s, nil
}

// dsn returns the data source name. The setting synchronous=EXTRA makes SQLite also sync the deletion of the journal
// file. Otherwise the journal could reappear after a power cut and roll back an acknowledged commit.
func dsn(path string) string {
	slashed := filepath.ToSlash(path)
	if !strings.HasPrefix(slashed, "/") { // C:/…
		slashed = "/" + slashed
	}

	q := url.Values{"_txlock": {"immediate"}, "_dqs": {"0"}, "_error_rc": {"1"}, "_busy_timeout": {"5000"}}
	q["_pragma"] = []string{"page_size(16384)", "auto_vacuum(0)", "journal_mode(DELETE)", "synchronous(EXTRA)", "secure_delete(ON)",
		"temp_store(MEMORY)", "mmap_size(0)"}

	if runtime.GOOS == "darwin" {
		q.Add("_pragma", "fullfsync(1)")
	}

	u := url.URL{Scheme: "file", Path: slashed, RawQuery: q.Encode()}
	return u.String()
}

func (s *Store) prepare(ctx context.Context) error {
	var id, version, tables int
	err := s.db.QueryRowContext(ctx, `SELECT
		(SELECT application_id FROM pragma_application_id),
		(SELECT user_version FROM pragma_user_version),
		(SELECT count(*) FROM sqlite_schema)`).Scan(&id, &version, &tables)
	if err != nil {
		return wrapCorruptionError(err)
	}

	switch {
	case id == 0 && version == 0 && tables == 0:
		return s.update(ctx, func(c *txn) error {
			c.exec(schema)
			c.exec(fmt.Sprintf("PRAGMA application_id = %d", applicationID))
			c.exec(fmt.Sprintf("PRAGMA user_version = %d", schemaVersion))
			return c.err
		})
	case id != applicationID:
		return errors.New("not a phonghop ballot database")
	case version > schemaVersion:
		return errors.New("written by a newer version of the program: install that version")
	}

	var found string
	if err := s.db.QueryRowContext(ctx, "PRAGMA integrity_check(1)").Scan(&found); err != nil {
		return wrapCorruptionError(err)
	}
	if found != "ok" {
		return fmt.Errorf("%w: %s", ErrDamaged, found)
	}

	return nil
}

// Close waits for a write in progress and closes the file.
func (s *Store) Close() error { return s.db.Close() }

// txn is a transaction in progress. After the first error, exec does nothing.
type txn struct {
	ctx context.Context
	tx  *sql.Tx
	err error
}

func (c *txn) exec(query string, args ...any) {
	if c.err == nil {
		_, c.err = c.tx.ExecContext(c.ctx, query, args...)
	}
}

// update runs f in a transaction. On error nothing is saved.
func (s *Store) update(ctx context.Context, f func(*txn) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	tx, err := s.db.BeginTx(ctx, nil)
	if err != nil {
		return wrapDiskFull(err)
	}

	c := &txn{ctx: context.WithoutCancel(ctx), tx: tx}
	if err := f(c); err != nil {
		_ = tx.Rollback() // SQLite may have rolled back already
		return wrapDiskFull(err)
	}

	return wrapDiskFull(tx.Commit())
}

// wrapDiskFull wraps a failed disk write in engine.ErrStorageFull.
func wrapDiskFull(err error) error {
	var e *sqlite.Error
	if errors.As(err, &e) && (e.Code()&0xff == sqlite3.SQLITE_FULL || e.Code() == sqlite3.SQLITE_IOERR_WRITE) {
		return fmt.Errorf("%w: %w", engine.ErrStorageFull, err)
	}
	return err
}

// Create implements ballotbox.Store.
func (s *Store) Create(ctx context.Context, b ballotbox.Box) (out ballotbox.Box, err error) {
	err = s.update(ctx, func(c *txn) error {
		c.exec(
			`INSERT INTO ballot_box (vote, private_key, public_key, poll, ballot_size, ballots_per_slot, slot_count, sealed) VALUES (?, ?, ?, x'', 0, 0, 0, 0)
			ON CONFLICT (vote) DO NOTHING`,
			b.Vote,
			b.PrivateKey,
			b.PublicKey,
		)

		if c.err != nil {
			return c.err
		}

		var stored ballotBox
		stored, err = findBox(c.ctx, c.tx, b.Vote)
		out = stored.Box
		return err
	})

	return out, err
}

// Find implements ballotbox.Store.
func (s *Store) Find(ctx context.Context, vote string) (ballotbox.Box, error) {
	b, err := findBox(ctx, s.db, vote)
	return b.Box, err
}

// ballotBox is a ballot box with its slot layout.
type ballotBox struct {
	ballotbox.Box
	slotLayout
}

type querier interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

func findBox(ctx context.Context, q querier, vote string) (b ballotBox, err error) {
	b.Vote = vote
	err = q.QueryRowContext(
		ctx,
		`SELECT private_key, public_key, poll, ballot_size, ballots_per_slot, slot_count, sealed FROM ballot_box WHERE vote = ?`,
		vote,
	).
		Scan(&b.PrivateKey, &b.PublicKey, &b.PollJSON, &b.BallotBlockLayout, &b.ballotsPerSlot, &b.slotCount, &b.Sealed)
	if errors.Is(err, sql.ErrNoRows) {
		return b, fmt.Errorf("%s: %w", vote, ballotbox.ErrNoVote)
	}

	return b, err
}

// Allocate implements ballotbox.Store.
func (s *Store) Allocate(ctx context.Context, vote string, poll []byte, marks, voters int) error {
	return s.update(ctx, func(c *txn) error {
		b, err := findBox(c.ctx, c.tx, vote)
		if err != nil || len(b.PollJSON) > 0 || b.Sealed {
			return err
		}

		l := newSlotLayout(marks, voters)
		c.exec(
			`UPDATE ballot_box SET poll = ?, ballot_size = ?, ballots_per_slot = ?, slot_count = ? WHERE vote = ?`,
			poll,
			int(l.BallotBlockLayout),
			l.ballotsPerSlot,
			l.slotCount,
			vote,
		)

		empty := make([]byte, int(l.BallotBlockLayout)*l.ballotsPerSlot)
		for n := range l.slotCount {
			c.exec(`INSERT INTO slot (vote, number, ballots) VALUES (?, ?, ?)`, vote, n, empty)
		}

		return c.err
	})
}

// Claim implements ballotbox.Store.
func (s *Store) Claim(ctx context.Context, vote, person string, blinded []byte) (stored []byte, err error) {
	err = s.db.QueryRowContext(ctx, `SELECT blinded FROM claim WHERE vote = ? AND person = ?`, vote, person).Scan(&stored)
	if err == nil || !errors.Is(err, sql.ErrNoRows) {
		return stored, err
	}

	err = s.update(ctx, func(c *txn) error {
		b, err := findBox(c.ctx, c.tx, vote)
		if err != nil {
			return err
		}
		if b.Sealed {
			return ballotbox.ErrVoteEnded
		}

		c.exec(`INSERT INTO claim (vote, person, blinded) VALUES (?, ?, ?) ON CONFLICT DO NOTHING`, vote, person, blinded)
		if c.err != nil {
			return c.err
		}

		return c.tx.QueryRowContext(c.ctx, `SELECT blinded FROM claim WHERE vote = ? AND person = ?`, vote, person).Scan(&stored)
	})

	return stored, err
}

// Add implements ballotbox.Store.
func (s *Store) Add(ctx context.Context, ballots []ballotbox.Ballot) ([]error, error) {
	results := make([]error, len(ballots))
	err := s.update(ctx, func(c *txn) error {
		w := batchWriter{txn: c, boxByVote: map[string]*ballotBox{}, slots: map[slotKey]*ballotSlot{}}
		for i, b := range ballots {
			var err error
			if results[i], err = w.add(b); err != nil {
				return err
			}
		}
		return w.flush()
	})

	return results, err
}

// Count implements ballotbox.Store.
func (s *Store) Count(ctx context.Context, vote string) (int, error) {
	ballots, err := s.readBallots(ctx, vote)
	return len(ballots), err
}

// Seal implements ballotbox.Store.
func (s *Store) Seal(ctx context.Context, vote string) ([]ballotbox.Ballot, error) {
	err := s.update(ctx, func(c *txn) error {
		b, err := findBox(c.ctx, c.tx, vote)
		if err != nil || b.Sealed {
			return err
		}
		c.exec(`UPDATE ballot_box SET sealed = 1, private_key = x'' WHERE vote = ?`, vote)
		c.exec(`DELETE FROM claim WHERE vote = ?`, vote)
		return c.err
	})
	if err != nil {
		return nil, err
	}

	return s.readBallots(ctx, vote)
}

// Ballots implements ballotbox.Store.
func (s *Store) Ballots(ctx context.Context, vote string) ([]ballotbox.Ballot, error) {
	b, err := s.Find(ctx, vote)
	if err != nil {
		return nil, err
	}
	if !b.Sealed {
		return nil, fmt.Errorf("%s is open: %w", vote, ballotbox.ErrNoVote)
	}
	return s.readBallots(ctx, vote)
}

func (s *Store) readBallots(ctx context.Context, vote string) (out []ballotbox.Ballot, err error) {
	b, err := findBox(ctx, s.db, vote)
	if err != nil {
		return nil, err
	}

	rows, err := s.db.QueryContext(ctx, `SELECT ballots FROM slot WHERE vote = ? ORDER BY number`, vote)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()

	for rows.Next() {
		var data []byte
		if err := rows.Scan(&data); err != nil {
			return nil, err
		}
		slotBallots, err := b.Ballots(vote, data)
		if err != nil {
			return nil, err
		}
		out = append(out, slotBallots...)
	}

	sortByToken(out)
	return out, rows.Err()
}

// Discard implements ballotbox.Store.
func (s *Store) Discard(ctx context.Context, vote string) error {
	return s.update(ctx, func(c *txn) error {
		for _, table := range []string{"slot", "claim", "ballot_box"} {
			c.exec(`DELETE FROM `+table+` WHERE vote = ?`, vote)
		}
		return c.err
	})
}

// slotKey identifies one block of ballots within a vote.
type slotKey struct {
	vote   string
	number int
}

// ballotSlot is a fixed-size block of ballots that was loaded and possibly modified.
type ballotSlot struct {
	data    []byte
	changed bool
}

// batchWriter adds one batch of ballots within a transaction.
type batchWriter struct {
	txn       *txn
	boxByVote map[string]*ballotBox
	slots     map[slotKey]*ballotSlot
	slotOrder []slotKey
}

func (w *batchWriter) loadBallotBox(vote string) (*ballotBox, error) {
	b, ok := w.boxByVote[vote]
	if !ok {
		found, err := findBox(w.txn.ctx, w.txn.tx, vote)
		if err != nil && !errors.Is(err, ballotbox.ErrNoVote) {
			return nil, err
		}
		if err == nil && found.slotCount > 0 {
			b = &found
		}
		w.boxByVote[vote] = b
	}

	return b, nil
}

func (w *batchWriter) add(ballot ballotbox.Ballot) (rejection, err error) {
	b, err := w.loadBallotBox(ballot.Vote)
	if err != nil {
		return nil, err
	}
	if b == nil {
		return ballotbox.ErrNoVote, nil
	}

	record, err := b.Pack(ballot)
	if err != nil {
		return ballotbox.ErrInvalidBallot, nil //nolint:nilerr // rejects only this ballot
	}

	key := slotKey{ballot.Vote, b.slotOf(ballot.Token)}
	s, ok := w.slots[key]
	if !ok {
		s = &ballotSlot{}
		err := w.txn.tx.QueryRowContext(w.txn.ctx, `SELECT ballots FROM slot WHERE vote = ? AND number = ?`, key.vote, key.number).
			Scan(&s.data)
		if err != nil {
			return nil, fmt.Errorf("slot %d of %s: %w", key.number, key.vote, err)
		}
		w.slots[key] = s
		w.slotOrder = append(w.slotOrder, key)
	}

	if rejection, err := b.CheckDuplicate(s.data, ballot); rejection != nil || err != nil {
		return rejection, err
	}
	if b.Sealed {
		return ballotbox.ErrVoteEnded, nil
	}

	s.data = b.Insert(s.data, record, b.ballotsPerSlot)
	s.changed = true
	return nil, nil
}

func (w *batchWriter) flush() error {
	for _, key := range w.slotOrder {
		if s := w.slots[key]; s.changed {
			w.txn.exec(`UPDATE slot SET ballots = ? WHERE vote = ? AND number = ?`, s.data, key.vote, key.number)
		}
	}
	return w.txn.err
}
