package codec

import (
	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
)

// View is a read-only snapshot of a room's database, for integrity verification. It is valid only during the call that
// provides it.
type View struct {
	Chains HashChainReports
	Query  Query
	// LoadSnapshots returns the snapshots of a stream owner, such as a meeting, exactly as engine.Log.Load does.
	LoadSnapshots func(owner string, reducer int) ([]engine.Snapshot, error)
	// Tasks returns every row of the task list.
	Tasks func() ([]engine.TaskRow, error)
	// ListCorruptIndexes returns a description of each row in a lookup table or index column that does not match the
	// data it was derived from.
	ListCorruptIndexes func() ([]string, error)
	// Ballots returns the ballots of a closed secret vote, or ballotbox.ErrNoVote
	// if they are not in this database.
	Ballots func(vote string) ([]ballotbox.Ballot, error)
}
