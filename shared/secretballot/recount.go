package secretballot

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"sync"

	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// maxRecountBallots is the largest ballot list that Recount accepts.
const maxRecountBallots = 100_000

// Recount verifies a published ballot list and counts the ballots again. The error describes the first problem found.
// A list whose result was counted by release 0.1.0 is valid too, and gives that result.
// Recount cannot tell whether the list is authentic; for that, compare the list's digest and key with the values that
// participants received during the vote.
func Recount(ballotList protocol.BallotList) (poll.Result, error) {
	var none poll.Result
	if ballotList.Format != protocol.BallotFormat {
		return none, fmt.Errorf("unsupported file format %q, want %q", ballotList.Format, protocol.BallotFormat)
	}

	p, what := ballotList.Poll.Normalize()
	if what != "" || p.Mode != poll.Secret {
		return none, fmt.Errorf("not a valid secret poll: %s", what)
	}
	if len(ballotList.Ballots) > maxRecountBallots {
		return none, fmt.Errorf("more than %d ballots", maxRecountBallots)
	}

	list, err := parseBallots(ballotList.Ballots)
	if err != nil {
		return none, err
	}
	if err := checkSignatures(ballotList, list); err != nil {
		return none, err
	}
	if got := poll.BallotListDigest(ballotList.Vote, list); got != ballotList.Digest {
		return none, fmt.Errorf("ballot digest is %s, but the list states %s", got, ballotList.Digest)
	}

	votes := poll.Votes{BallotsIssued: ballotList.Taken}
	for _, b := range list {
		votes.Secret = append(votes.Secret, poll.Ballot{Marks: b.Marks})
	}

	r := poll.Tally(p, ballotList.Roll, votes)
	for _, result := range []poll.Result{r, r.LegacySecretResult(p)} {
		same, err := sameJSON(result, ballotList.Result)
		if err != nil || same {
			return result, err
		}
	}

	return none, errors.New("recounted result differs from the stated result")
}

// parseBallots parses the ballots, which must be sorted by token.
func parseBallots(ballots []protocol.SecretBallot) ([]poll.ListedBallot, error) {
	out := make([]poll.ListedBallot, len(ballots))
	for i, b := range ballots {
		raw, err := hex.DecodeString(b.Token)
		if err != nil || len(raw) != poll.TokenSize || hex.EncodeToString(raw) != b.Token {
			return nil, fmt.Errorf("ballot %d: invalid token %q", i+1, b.Token)
		}
		copy(out[i].Token[:], raw)
		out[i].Marks = b.Marks
		if i > 0 && bytes.Compare(out[i-1].Token[:], raw) >= 0 {
			return nil, fmt.Errorf("ballot %d: token %s is duplicated or out of order", i+1, b.Token)
		}
	}

	return out, nil
}

// checkSignatures verifies all signatures in parallel.
func checkSignatures(ballotList protocol.BallotList, list []poll.ListedBallot) error {
	c, err := NewVerifier(ballotList.Vote, ballotList.Key)
	if err != nil {
		return err
	}

	failed := make([]error, len(list))
	var wait sync.WaitGroup
	workers := runtime.GOMAXPROCS(0)
	for w := range workers {
		wait.Go(func() {
			for i := w; i < len(list); i += workers {
				failed[i] = c.Verify(list[i].Token, ballotList.Ballots[i].Signature)
			}
		})
	}

	wait.Wait()
	for i, err := range failed {
		if err != nil {
			return fmt.Errorf("ballot %d, %x: %w", i+1, list[i].Token, err)
		}
	}

	return nil
}

func sameJSON(a, b any) (bool, error) {
	x, err := json.Marshal(a)
	if err != nil {
		return false, err
	}
	y, err := json.Marshal(b)
	return bytes.Equal(x, y), err
}

// ListContainsBallot reports whether ballotList contains a ballot with the given token and marks (the voter's choices).
// A device uses it to check that its own ballot was counted.
func ListContainsBallot(ballotList protocol.BallotList, token Token, marks []int) bool {
	name := hex.EncodeToString(token[:])
	for _, b := range ballotList.Ballots {
		if b.Token == name {
			return poll.Ballot{Marks: b.Marks}.Equal(poll.Ballot{Marks: marks})
		}
	}
	return false
}
