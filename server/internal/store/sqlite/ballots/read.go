package ballots

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"phonghop/server/internal/engine/ballotbox"
)

// ReadBallotsOfClosedVote returns the ballots of a closed vote from a data folder. It can run while a server uses the
// folder, and it creates no file. The error wraps ballotbox.ErrNoVote if the folder has no ballots for the vote.
func ReadBallotsOfClosedVote(ctx context.Context, dir, vote string) (all []ballotbox.Ballot, err error) {
	path, err := filepath.Abs(filepath.Join(dir, FileName))
	if err != nil {
		return nil, err
	}
	if info, err := os.Stat(path); errors.Is(err, os.ErrNotExist) || (err == nil && info.Size() == 0) {
		return nil, ballotbox.ErrNoVote
	}

	db, err := sql.Open("sqlite", dsn(path))
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	defer func() { err = errors.Join(err, db.Close()) }()

	return (&Store{db}).Ballots(ctx, vote)
}
