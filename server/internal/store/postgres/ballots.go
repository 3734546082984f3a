package postgres

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/engine/keyring"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlcommon"
)

// BallotStore implements ballotbox.Store for a room that can move between cluster nodes.
//
// The data of an open vote is encrypted with a key that is not in the database, its WAL or its replicas. Each batch of
// ballots rewrites the whole box at the same size, so without the key the order of casting cannot be recovered, even
// after the sorted list is published.
type BallotStore struct {
	db   *DB
	keys *keyring.Ring

	addMu              sync.Mutex
	nextWriteAllowedAt time.Time // earliest time of the next ballot write
}

// BallotStore returns the store for secret ballots.
func (db *DB) BallotStore(keys *keyring.Ring) *BallotStore { return &BallotStore{db: db, keys: keys} }

// These labels name the kinds of data that are encrypted with a vote's key.
const (
	encryptionPurposePrivateKey = "private key"
	encryptionPurposeBallots    = "ballots"
	encryptionPurposeClaim      = "claim"
)

// maxBallotBoxBytesPerSecond limits the write rate of ballot boxes. In a vote of 1,000 people, ballots are therefore
// batched over about 0.3 s.
const maxBallotBoxBytesPerSecond = 1 << 20

// ballotBoxRow is the database row of a ballot box.
type ballotBoxRow struct {
	ballotbox.Box
	keyName        string // "" once the vote is closed
	privateKey     []byte
	layout         codec.BallotBlockLayout
	ballotCapacity int
	ballots        []byte
}

const ballotBoxColumns = `key_name, private_key, public_key, poll, ballot_size, capacity`

// rowQuerier is a transaction or the read pool.
type rowQuerier interface {
	QueryRow(ctx context.Context, query string, args ...any) pgx.Row
}

// keyWaitTimeout is how long a newly started cluster node waits for the other nodes to send the encryption keys of open
// secret votes.
const keyWaitTimeout = 3 * time.Second

// WaitForKeys waits up to keyWaitTimeout for the keys of all open votes.
func (s *BallotStore) WaitForKeys(ctx context.Context) error {
	rows, _ := s.db.reader.Query(ctx, `SELECT key_name FROM ballot_box WHERE key_name <> ''`) // rows carries the error
	names, err := pgx.CollectRows(rows, pgx.RowTo[string])
	ctx, cancel := context.WithTimeout(ctx, keyWaitTimeout)
	defer cancel()
	for _, name := range names {
		s.keys.WaitForKey(ctx, name)
	}
	return s.db.mapError(err)
}

// find reads the ballot box of a vote. The result includes the ballots only if the parameter ballots is true.
func (s *BallotStore) find(ctx context.Context, q rowQuerier, vote string, ballots bool) (ballotBoxRow, error) {
	b, err := findBox(ctx, q, vote, ballots)
	return b, s.db.mapError(err)
}

func findBox(ctx context.Context, q rowQuerier, vote string, ballots bool) (b ballotBoxRow, err error) {
	b.Vote = vote
	err = q.QueryRow(
		ctx,
		`SELECT `+ballotBoxColumns+`, CASE WHEN $2 THEN ballots ELSE '' END FROM ballot_box WHERE vote = $1`,
		vote,
		ballots,
	).
		Scan(&b.keyName, &b.privateKey, &b.PublicKey, &b.PollJSON, &b.layout, &b.ballotCapacity, &b.ballots)
	if errors.Is(err, pgx.ErrNoRows) {
		return b, fmt.Errorf("%s: %w", vote, ballotbox.ErrNoVote)
	}
	if err != nil {
		return b, err
	}

	b.Sealed = b.keyName == ""
	return b, nil
}

// findAndDecrypt reads a box and decrypts it if the vote is still open.
func (s *BallotStore) findAndDecrypt(
	ctx context.Context,
	q rowQuerier,
	vote string,
	ballots bool,
) (b ballotBoxRow, key keyring.Key, err error) {
	if b, err = s.find(ctx, q, vote, ballots); err != nil || b.Sealed {
		return b, key, err
	}

	if key, err = s.keys.Key(b.keyName); err != nil {
		return b, key, fmt.Errorf("%s: %w", vote, err)
	}
	if b.PrivateKey, err = key.Decrypt(encryptionPurposePrivateKey, b.privateKey); err != nil {
		return b, key, fmt.Errorf("%s: %w", vote, err)
	}

	if len(b.ballots) > 0 {
		if b.ballots, err = key.Decrypt(encryptionPurposeBallots, b.ballots); err != nil {
			return b, key, fmt.Errorf("%s: %w", vote, err)
		}
	}

	return b, key, nil
}

// Create implements ballotbox.Store.
func (s *BallotStore) Create(ctx context.Context, b ballotbox.Box) (ballotbox.Box, error) {
	name, key, err := s.keys.NewKey(ctx, s.db.room.Schema)
	if err != nil {
		return b, err
	}

	private, err := key.Encrypt(encryptionPurposePrivateKey, b.PrivateKey)
	if err != nil {
		return b, errors.Join(err, s.keys.Destroy(name))
	}

	var out ballotBoxRow
	err = s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		_, err = tx.Exec(
			ctx,
			`INSERT INTO ballot_box (vote, `+ballotBoxColumns+
				`, ballots) VALUES ($1, $2, $3, $4, '', 0, 0, '') ON CONFLICT (vote) DO NOTHING`,
			b.Vote,
			name,
			private,
			b.PublicKey,
		)
		if err != nil {
			return err
		}

		out, _, err = s.findAndDecrypt(ctx, tx, b.Vote, false)
		return err
	})

	// After an error, the ballot box may still have been stored, so its key is kept. The keyring later destroys keys
	// that no ballot box uses.
	if err == nil && out.keyName != name {
		err = s.keys.Destroy(name)
	}

	return out.Box, err
}

// Find implements ballotbox.Store.
func (s *BallotStore) Find(ctx context.Context, vote string) (ballotbox.Box, error) {
	b, _, err := s.findAndDecrypt(ctx, s.db.reader, vote, false)
	return b.Box, err
}

// Allocate implements ballotbox.Store.
func (s *BallotStore) Allocate(ctx context.Context, vote string, poll []byte, marks, voters int) error {
	return s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		b, key, err := s.findAndDecrypt(ctx, tx, vote, false)
		if err != nil || len(b.PollJSON) > 0 || b.Sealed {
			return err
		}

		layout := codec.BallotBlockLayoutFor(marks)
		empty, err := key.Encrypt(encryptionPurposeBallots, make([]byte, int(layout)*voters))
		if err != nil {
			return err
		}

		_, err = tx.Exec(
			ctx, `UPDATE ballot_box SET poll = $2, ballot_size = $3, capacity = $4, ballots = $5 WHERE vote = $1`,
			vote, poll, int(layout), voters, empty,
		)

		return err
	})
}

// Claim implements ballotbox.Store.
func (s *BallotStore) Claim(ctx context.Context, vote, person string, blinded []byte) ([]byte, error) {
	b, key, err := s.findAndDecrypt(ctx, s.db.reader, vote, false)
	if err != nil {
		return nil, err
	}
	if b.Sealed {
		return nil, fmt.Errorf("%s: %w", vote, ballotbox.ErrVoteEnded)
	}

	pseudonym, err := key.KeyedHash(person)
	if err != nil {
		return nil, err
	}

	ciphertext, err := key.Encrypt(encryptionPurposeClaim, blinded)
	if err != nil {
		return nil, err
	}

	const selectClaimSQL = `SELECT blinded FROM ballot_claim WHERE vote = $1 AND person = $2`
	var found []byte

	err = s.db.reader.QueryRow(ctx, selectClaimSQL, vote, pseudonym).Scan(&found)
	if errors.Is(err, pgx.ErrNoRows) {
		err = s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
			// The vote may have been closed meanwhile.
			tag, err := tx.Exec(
				ctx,
				`INSERT INTO ballot_claim (vote, person, blinded) SELECT vote, $2, $3 FROM ballot_box WHERE vote = $1 AND key_name = $4
				ON CONFLICT DO NOTHING`,
				vote,
				pseudonym,
				ciphertext,
				b.keyName,
			)
			if err != nil {
				return err
			}

			err = tx.QueryRow(ctx, selectClaimSQL, vote, pseudonym).Scan(&found)
			if tag.RowsAffected() == 0 && errors.Is(err, pgx.ErrNoRows) {
				return fmt.Errorf("%s: %w", vote, ballotbox.ErrVoteEnded)
			}

			return err
		})
	}

	if err != nil {
		return nil, s.db.mapError(err)
	}

	return key.Decrypt(encryptionPurposeClaim, found)
}

// Add implements ballotbox.Store.
func (s *BallotStore) Add(ctx context.Context, batch []ballotbox.Ballot) ([]error, error) {
	s.addMu.Lock()
	defer s.addMu.Unlock()

	select {
	case <-time.After(time.Until(s.nextWriteAllowedAt)):
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	results := make([]error, len(batch))
	written := 0
	err := s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		w := ballotBatchWriter{store: s, tx: tx, boxes: map[string]*loadedBallotBox{}}
		for i, b := range batch {
			var err error
			if results[i], err = w.add(ctx, b); err != nil {
				return err
			}
		}
		var err error
		written, err = w.flush(ctx)
		return err
	})

	s.nextWriteAllowedAt = time.Now().Add(time.Duration(written) * time.Second / maxBallotBoxBytesPerSecond)
	return results, err
}

// loadedBallotBox is a decrypted and possibly modified box.
type loadedBallotBox struct {
	ballotBoxRow
	key     keyring.Key
	changed bool
}

// ballotBatchWriter adds one batch of secret ballots to their ballot boxes within a single transaction.
type ballotBatchWriter struct {
	store *BallotStore
	tx    pgx.Tx
	boxes map[string]*loadedBallotBox // nil if the box does not exist or has no poll yet
}

func (w *ballotBatchWriter) loadBallotBox(ctx context.Context, vote string) (*loadedBallotBox, error) {
	if b, ok := w.boxes[vote]; ok {
		return b, nil
	}

	found, key, err := w.store.findAndDecrypt(ctx, w.tx, vote, true)
	if err != nil && !errors.Is(err, ballotbox.ErrNoVote) {
		return nil, err
	}

	if err != nil || len(found.PollJSON) == 0 {
		w.boxes[vote] = nil
	} else {
		w.boxes[vote] = &loadedBallotBox{ballotBoxRow: found, key: key}
	}

	return w.boxes[vote], nil
}

func (w *ballotBatchWriter) add(ctx context.Context, ballot ballotbox.Ballot) (rejection, err error) {
	b, err := w.loadBallotBox(ctx, ballot.Vote)
	if err != nil {
		return nil, err
	}
	if b == nil {
		return ballotbox.ErrNoVote, nil
	}

	record, err := b.layout.Pack(ballot)
	if err != nil {
		return ballotbox.ErrInvalidBallot, nil //nolint:nilerr // rejects only this ballot
	}
	if rejection, err := b.layout.CheckDuplicate(b.ballots, ballot); rejection != nil || err != nil {
		return rejection, err
	}
	if b.Sealed {
		return ballotbox.ErrVoteEnded, nil
	}

	b.ballots = b.layout.Insert(b.ballots, record, b.ballotCapacity)
	b.changed = true
	return nil, nil
}

func (w *ballotBatchWriter) flush(ctx context.Context) (written int, err error) {
	for vote, b := range w.boxes {
		if b == nil || !b.changed {
			continue
		}

		ciphertext, err := b.key.Encrypt(encryptionPurposeBallots, b.ballots)
		if err != nil {
			return written, err
		}
		if _, err := w.tx.Exec(ctx, `UPDATE ballot_box SET ballots = $2 WHERE vote = $1`, vote, ciphertext); err != nil {
			return written, err
		}

		written += len(ciphertext)
	}

	return written, nil
}

// Count implements ballotbox.Store.
func (s *BallotStore) Count(ctx context.Context, vote string) (int, error) {
	b, _, err := s.findAndDecrypt(ctx, s.db.reader, vote, true)
	if err != nil || len(b.PollJSON) == 0 {
		return 0, err
	}
	return b.layout.Len(b.ballots), nil
}

// Seal implements ballotbox.Store.
func (s *BallotStore) Seal(ctx context.Context, vote string) (out []ballotbox.Ballot, err error) {
	var b ballotBoxRow
	err = s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) (err error) {
		if b, _, err = s.findAndDecrypt(ctx, tx, vote, true); err != nil || b.Sealed {
			return err
		}
		if len(b.PollJSON) > 0 {
			b.ballots = b.ballots[:b.layout.Len(b.ballots)*int(b.layout)]
		}

		_, err = tx.Exec(
			ctx,
			`UPDATE ballot_box SET key_name = '', private_key = '', ballots = $2 WHERE vote = $1`,
			vote,
			sqlcommon.EmptyIfNil(b.ballots),
		)
		if err != nil {
			return err
		}

		_, err = tx.Exec(ctx, `DELETE FROM ballot_claim WHERE vote = $1`, vote)
		return err
	})
	if err == nil && !b.Sealed {
		err = s.keys.Destroy(b.keyName)
	}

	if err != nil {
		return nil, err
	}

	return b.decodeBallots()
}

func (b *ballotBoxRow) decodeBallots() ([]ballotbox.Ballot, error) {
	if len(b.PollJSON) == 0 {
		return nil, nil
	}
	return b.layout.Ballots(b.Vote, b.ballots)
}

// Ballots implements ballotbox.Store.
func (s *BallotStore) Ballots(ctx context.Context, vote string) ([]ballotbox.Ballot, error) {
	batch, err := readBallotsOfClosedVote(ctx, s.db.reader, vote)
	return batch, s.db.mapError(err)
}

func readBallotsOfClosedVote(ctx context.Context, q rowQuerier, vote string) ([]ballotbox.Ballot, error) {
	b, err := findBox(ctx, q, vote, true)
	if err != nil {
		return nil, err
	}
	if !b.Sealed {
		return nil, fmt.Errorf("%s is open: %w", vote, ballotbox.ErrNoVote)
	}
	return b.decodeBallots()
}

// Discard implements ballotbox.Store. It works without the vote's encryption key.
func (s *BallotStore) Discard(ctx context.Context, vote string) error {
	var name string
	err := s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		err := tx.QueryRow(ctx, `DELETE FROM ballot_box WHERE vote = $1 RETURNING key_name`, vote).Scan(&name)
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

// ImportClosed stores a vote that was closed in another store, with its ballots.
func (s *BallotStore) ImportClosed(ctx context.Context, b ballotbox.Box, batch []ballotbox.Ballot) error {
	marks := 0
	for _, ballot := range batch {
		marks = max(marks, len(ballot.Marks))
	}

	layout := codec.BallotBlockLayoutFor(marks)
	list := []byte{}
	for _, ballot := range batch {
		record, err := layout.Pack(ballot)
		if err != nil {
			return fmt.Errorf("a ballot of %s: %w", b.Vote, err)
		}
		list = layout.Insert(list, record, 1)
	}

	return s.db.update(ctx, func(ctx context.Context, tx pgx.Tx) error {
		_, err := tx.Exec(
			ctx,
			`INSERT INTO ballot_box (vote, `+ballotBoxColumns+
				`, ballots) VALUES ($1, '', '', $2, $3, $4, $5, $6) ON CONFLICT (vote) DO NOTHING`,
			b.Vote,
			b.PublicKey,
			sqlcommon.EmptyIfNil(b.PollJSON),
			int(layout),
			len(batch),
			list,
		)

		return err
	})
}
