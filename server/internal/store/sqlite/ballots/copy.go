package ballots

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// ErrVoteInProgress means that a secret vote is in progress.
var ErrVoteInProgress = errors.New("a secret vote is under way")

// voteInProgressSQL tests whether there is an open ballot box that at least one voter has used.
const voteInProgressSQL = `SELECT EXISTS (SELECT 1 FROM ballot_box WHERE sealed = 0 AND length(poll) > 0)`

// ClosedVotes lists the closed votes, for moving the room to another store. It returns ErrVoteInProgress during a
// secret vote.
func (s *Store) ClosedVotes(ctx context.Context) (votes []string, err error) {
	var hasOpenVote bool
	if err := s.db.QueryRowContext(ctx, voteInProgressSQL).Scan(&hasOpenVote); err != nil {
		return nil, err
	}
	if hasOpenVote {
		return nil, ErrVoteInProgress
	}

	rows, err := s.db.QueryContext(ctx, `SELECT vote FROM ballot_box WHERE sealed = 1`)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()

	for rows.Next() {
		var vote string
		if err := rows.Scan(&vote); err != nil {
			return nil, err
		}
		votes = append(votes, vote)
	}

	return votes, rows.Err()
}

// CopyClosedVotes writes the closed votes of the data folder dir to a new ballot database in the destination folder.
// It can run while a server uses dir, and writes nothing if there never was a vote. No key, voter record or ballot of
// an open vote is written, not even temporarily, because comparing two copies made during one vote would reveal the
// order of casting. hasOpenVote reports that an open vote was left out. The error wraps ErrDamaged if the source is
// corrupt.
func CopyClosedVotes(ctx context.Context, dir, to string) (hasOpenVote bool, err error) {
	from, err := filepath.Abs(filepath.Join(dir, FileName))
	if err != nil {
		return false, fmt.Errorf("find the ballot boxes: %w", err)
	}
	if info, err := os.Stat(from); errors.Is(err, os.ErrNotExist) || (err == nil && info.Size() == 0) {
		return false, nil
	}

	s, err := Open(ctx, to)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()

	conn, err := s.db.Conn(ctx)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, conn.Close()) }()

	hasOpenVote, err = attachAndCopyClosedVotes(ctx, conn, from)
	if err != nil {
		return false, fmt.Errorf("copy %s: %w", from, wrapCorruptionError(wrapDiskFull(err)))
	}

	return hasOpenVote, nil
}

// attachAndCopyClosedVotes copies the closed votes in the file from to the database of conn.
func attachAndCopyClosedVotes(ctx context.Context, conn *sql.Conn, from string) (hasOpenVote bool, err error) {
	if _, err := conn.ExecContext(ctx, `ATTACH ? AS live`, from); err != nil {
		return false, err
	}
	if _, err := conn.ExecContext(ctx, copyClosedVotesSQL); err != nil {
		return false, err
	}

	liveVoteInProgressSQL := strings.Replace(voteInProgressSQL, "ballot_box", "live.ballot_box", 1)
	err = conn.QueryRowContext(ctx, liveVoteInProgressSQL).Scan(&hasOpenVote)
	return hasOpenVote, err
}

// copyClosedVotesSQL copies the closed votes to another database. It uses a deferred transaction, which takes only a
// read lock on the source database.
const copyClosedVotesSQL = `BEGIN;
	INSERT INTO main.ballot_box SELECT * FROM live.ballot_box WHERE sealed = 1;
	INSERT INTO main.claim SELECT * FROM live.claim WHERE vote IN (SELECT vote FROM main.ballot_box);
	INSERT INTO main.slot SELECT * FROM live.slot WHERE vote IN (SELECT vote FROM main.ballot_box);
	COMMIT`
