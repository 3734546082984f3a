package postgres

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/ballotbox"
	"phonghop/server/internal/kept"
	"phonghop/server/internal/keyring"
)

// Boxes implements ballotbox.Store for a room that can have any of several servers.
//
// What the database, its journal and its copies have of an open vote is closed by a
// key that they do not have. A box is written anew as a whole with every group of
// ballots, as many bytes as before: without the key nobody can tell which ballot came
// when, also when the sorted list is there for everybody.
type Boxes struct {
	db   *DB
	keys *keyring.Ring

	adding sync.Mutex
	next   time.Time // when ballots are written again
}

// Boxes returns the store of secret ballots.
func (db *DB) Boxes(keys *keyring.Ring) *Boxes { return &Boxes{db: db, keys: keys} }

// What a vote's key closes.
const (
	ofPrivate = "private key"
	ofBallots = "ballots"
	ofClaim   = "claim"
)

// boxBytes bounds what is written of a box in a second: in a vote of a thousand people
// ballots are kept together, of three tenths of a second.
const boxBytes = 1 << 20

// sealedBox is a box as it is kept.
type sealedBox struct {
	ballotbox.Box
	name    string // of the key
	private []byte
	rack    kept.Rack
	room    int
	ballots []byte
}

const boxColumns = `key, private, public, poll, size, room`

// asks is a transaction, or the connections that read.
type asks interface {
	QueryRow(ctx context.Context, text string, args ...any) pgx.Row
}

// keysWithin is how long a server that has just come waits for the keys of the others.
const keysWithin = 3 * time.Second

// Ready waits until the votes that are under way can go on here, if they can.
func (s *Boxes) Ready(ctx context.Context) error {
	rows, _ := s.db.read.Query(ctx, `SELECT key FROM ballot_box WHERE key <> ''`) // they have its error
	names, err := pgx.CollectRows(rows, pgx.RowTo[string])
	ctx, cancel := context.WithTimeout(ctx, keysWithin)
	defer cancel()
	for _, name := range names {
		s.keys.Await(ctx, name)
	}
	return s.db.explain(err)
}

// find reads a box, with its ballots only where they are wanted.
func (s *Boxes) find(ctx context.Context, q asks, vote string, ballots bool) (sealedBox, error) {
	b, err := findBox(ctx, q, vote, ballots)
	return b, s.db.explain(err)
}

func findBox(ctx context.Context, q asks, vote string, ballots bool) (b sealedBox, err error) {
	b.Vote = vote
	err = q.QueryRow(ctx, `SELECT `+boxColumns+`, CASE WHEN $2 THEN ballots ELSE '' END FROM ballot_box WHERE vote = $1`, vote, ballots).
		Scan(&b.name, &b.private, &b.Public, &b.Poll, &b.rack, &b.room, &b.ballots)
	if errors.Is(err, pgx.ErrNoRows) {
		return b, fmt.Errorf("%s: %w", vote, ballotbox.ErrNoVote)
	}
	if err != nil {
		return b, err
	}
	b.Sealed = b.name == ""
	return b, nil
}

// open reads a box with what is closed in it.
func (s *Boxes) open(ctx context.Context, q asks, vote string, ballots bool) (b sealedBox, k keyring.Key, err error) {
	if b, err = s.find(ctx, q, vote, ballots); err != nil || b.Sealed {
		return b, k, err
	}
	if k, err = s.keys.Key(b.name); err == nil {
		b.Private, err = k.Open(ofPrivate, b.private)
	}
	if err == nil && len(b.ballots) > 0 {
		b.ballots, err = k.Open(ofBallots, b.ballots)
	}
	if err != nil {
		err = fmt.Errorf("%s: %w", vote, err)
	}
	return b, k, err
}

// Create implements ballotbox.Store.
func (s *Boxes) Create(ctx context.Context, b ballotbox.Box) (ballotbox.Box, error) {
	name, k, err := s.keys.New(ctx, s.db.room.Schema)
	if err != nil {
		return b, err
	}
	private, err := k.Close(ofPrivate, b.Private)
	if err != nil {
		return b, errors.Join(err, s.keys.Destroy(name))
	}
	var out sealedBox
	err = s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		_, err = tx.Exec(ctx, `INSERT INTO ballot_box (vote, `+boxColumns+`, ballots) VALUES ($1, $2, $3, $4, '', 0, 0, '') ON CONFLICT (vote) DO NOTHING`,
			b.Vote, name, private, b.Public)
		if err == nil {
			out, _, err = s.open(ctx, tx, b.Vote, false)
		}
		return err
	})
	// After an error it may be there all the same: then the key is needed, and else it
	// is destroyed when no box has named it for a while.
	if err == nil && out.name != name {
		err = s.keys.Destroy(name)
	}
	return out.Box, err
}

// Find implements ballotbox.Store.
func (s *Boxes) Find(ctx context.Context, vote string) (ballotbox.Box, error) {
	b, _, err := s.open(ctx, s.db.read, vote, false)
	return b.Box, err
}

// Allocate implements ballotbox.Store.
func (s *Boxes) Allocate(ctx context.Context, vote string, poll []byte, marks, voters int) error {
	return s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		b, k, err := s.open(ctx, tx, vote, false)
		if err != nil || len(b.Poll) > 0 || b.Sealed {
			return err
		}
		rack := kept.RackFor(marks)
		empty, err := k.Close(ofBallots, make([]byte, int(rack)*voters))
		if err != nil {
			return err
		}
		_, err = tx.Exec(ctx, `UPDATE ballot_box SET poll = $2, size = $3, room = $4, ballots = $5 WHERE vote = $1`, vote, poll, int(rack), voters, empty)
		return err
	})
}

// Claim implements ballotbox.Store.
func (s *Boxes) Claim(ctx context.Context, vote, person string, blinded []byte) ([]byte, error) {
	b, k, err := s.open(ctx, s.db.read, vote, false)
	if err != nil {
		return nil, err
	}
	if b.Sealed {
		return nil, fmt.Errorf("%s: %w", vote, ballotbox.ErrSealed)
	}
	alias, err := k.Alias(person)
	if err != nil {
		return nil, err
	}
	closed, err := k.Close(ofClaim, blinded)
	if err != nil {
		return nil, err
	}
	const first = `SELECT blinded FROM ballot_claim WHERE vote = $1 AND person = $2`
	var found []byte
	err = s.db.read.QueryRow(ctx, first, vote, alias).Scan(&found)
	if errors.Is(err, pgx.ErrNoRows) {
		err = s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
			// The vote may have been closed meanwhile.
			done, err := tx.Exec(ctx, `INSERT INTO ballot_claim (vote, person, blinded) SELECT vote, $2, $3 FROM ballot_box WHERE vote = $1 AND key = $4
				ON CONFLICT DO NOTHING`, vote, alias, closed, b.name)
			if err != nil {
				return err
			}
			err = tx.QueryRow(ctx, first, vote, alias).Scan(&found)
			if done.RowsAffected() == 0 && errors.Is(err, pgx.ErrNoRows) {
				return fmt.Errorf("%s: %w", vote, ballotbox.ErrSealed)
			}
			return err
		})
	}
	if err != nil {
		return nil, s.db.explain(err)
	}
	return k.Open(ofClaim, found)
}

// Add implements ballotbox.Store.
func (s *Boxes) Add(ctx context.Context, all []ballotbox.Ballot) ([]error, error) {
	s.adding.Lock()
	defer s.adding.Unlock()
	select {
	case <-time.After(time.Until(s.next)):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	answers := make([]error, len(all))
	written := 0
	err := s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		w := adding{s: s, tx: tx, boxes: map[string]*fullBox{}}
		for i, b := range all {
			var err error
			if answers[i], err = w.add(ctx, b); err != nil {
				return err
			}
		}
		var err error
		written, err = w.flush(ctx)
		return err
	})
	s.next = time.Now().Add(time.Duration(written) * time.Second / boxBytes)
	return answers, err
}

// fullBox is a box that was read, and perhaps changed.
type fullBox struct {
	sealedBox
	key     keyring.Key
	changed bool
}

// adding is one group of ballots on its way.
type adding struct {
	s     *Boxes
	tx    pgx.Tx
	boxes map[string]*fullBox // nil: there is none
}

func (w *adding) box(ctx context.Context, vote string) (*fullBox, error) {
	if b, ok := w.boxes[vote]; ok {
		return b, nil
	}
	found, k, err := w.s.open(ctx, w.tx, vote, true)
	if err != nil && !errors.Is(err, ballotbox.ErrNoVote) {
		return nil, err
	}
	if err != nil || len(found.Poll) == 0 {
		w.boxes[vote] = nil
	} else {
		w.boxes[vote] = &fullBox{sealedBox: found, key: k}
	}
	return w.boxes[vote], nil
}

func (w *adding) add(ctx context.Context, x ballotbox.Ballot) (answer, err error) {
	b, err := w.box(ctx, x.Vote)
	if err != nil {
		return nil, err
	}
	if b == nil {
		return ballotbox.ErrNoVote, nil
	}
	record, err := b.rack.Pack(x)
	if err != nil {
		return ballotbox.ErrInvalidBallot, nil //nolint:nilerr // the answer for this one ballot
	}
	if answer, err := b.rack.Known(b.ballots, x); answer != nil || err != nil {
		return answer, err
	}
	if b.Sealed {
		return ballotbox.ErrSealed, nil
	}
	b.ballots, b.changed = b.rack.Insert(b.ballots, record, b.room), true
	return nil, nil
}

func (w *adding) flush(ctx context.Context) (written int, err error) {
	for vote, b := range w.boxes {
		if b == nil || !b.changed {
			continue
		}
		closed, err := b.key.Close(ofBallots, b.ballots)
		if err == nil {
			_, err = w.tx.Exec(ctx, `UPDATE ballot_box SET ballots = $2 WHERE vote = $1`, vote, closed)
		}
		if err != nil {
			return written, err
		}
		written += len(closed)
	}
	return written, nil
}

// Count implements ballotbox.Store.
func (s *Boxes) Count(ctx context.Context, vote string) (int, error) {
	b, _, err := s.open(ctx, s.db.read, vote, true)
	if err != nil || len(b.Poll) == 0 {
		return 0, err
	}
	return b.rack.Len(b.ballots), nil
}

// Seal implements ballotbox.Store.
func (s *Boxes) Seal(ctx context.Context, vote string) (out []ballotbox.Ballot, err error) {
	var b sealedBox
	err = s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		if b, _, err = s.open(ctx, tx, vote, true); err != nil || b.Sealed {
			return err
		}
		if len(b.Poll) > 0 {
			b.ballots = b.ballots[:b.rack.Len(b.ballots)*int(b.rack)]
		}
		if _, err = tx.Exec(ctx, `UPDATE ballot_box SET key = '', private = '', ballots = $2 WHERE vote = $1`, vote, bytesOf(b.ballots)); err != nil {
			return err
		}
		_, err = tx.Exec(ctx, `DELETE FROM ballot_claim WHERE vote = $1`, vote)
		return err
	})
	if err == nil && !b.Sealed {
		err = s.keys.Destroy(b.name)
	}
	if err != nil {
		return nil, err
	}
	return b.list()
}

func (b *sealedBox) list() ([]ballotbox.Ballot, error) {
	if len(b.Poll) == 0 {
		return nil, nil
	}
	return b.rack.Ballots(b.Vote, b.ballots)
}

// Ballots implements ballotbox.Store.
func (s *Boxes) Ballots(ctx context.Context, vote string) ([]ballotbox.Ballot, error) {
	all, err := closedBallots(ctx, s.db.read, vote)
	return all, s.db.explain(err)
}

func closedBallots(ctx context.Context, q asks, vote string) ([]ballotbox.Ballot, error) {
	b, err := findBox(ctx, q, vote, true)
	if err != nil {
		return nil, err
	}
	if !b.Sealed {
		return nil, fmt.Errorf("%s is open: %w", vote, ballotbox.ErrNoVote)
	}
	return b.list()
}

// Discard implements ballotbox.Store. It needs no key.
func (s *Boxes) Discard(ctx context.Context, vote string) error {
	var name string
	err := s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		err := tx.QueryRow(ctx, `DELETE FROM ballot_box WHERE vote = $1 RETURNING key`, vote).Scan(&name)
		if errors.Is(err, pgx.ErrNoRows) {
			return nil
		}
		return err
	})
	if err != nil || name == "" {
		return err
	}
	return s.keys.Destroy(name)
}

// Bring keeps a vote that was closed in another store, with its ballots.
func (s *Boxes) Bring(ctx context.Context, b ballotbox.Box, all []ballotbox.Ballot) error {
	marks := 0
	for _, x := range all {
		marks = max(marks, len(x.Marks))
	}
	rack, list := kept.RackFor(marks), []byte{}
	for _, x := range all {
		record, err := rack.Pack(x)
		if err != nil {
			return fmt.Errorf("a ballot of %s: %w", b.Vote, err)
		}
		list = rack.Insert(list, record, 1)
	}
	return s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `INSERT INTO ballot_box (vote, `+boxColumns+`, ballots) VALUES ($1, '', '', $2, $3, $4, $5, $6) ON CONFLICT (vote) DO NOTHING`,
			b.Vote, b.Public, bytesOf(b.Poll), int(rack), len(all), list)
		return err
	})
}
