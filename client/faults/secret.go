package main

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/ballot"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// secretVote is one in which every member votes while faults happen.
type secretVote struct {
	house *house
	all   sync.WaitGroup

	mu       sync.Mutex
	answered []int // ballots that the server has taken, by option
	failed   error
}

var sealedVote = session.VoteRef{Meeting: theMeeting, Item: sealed, Vote: "v-1"}

// voteSecretly lets everybody vote within some time.
func (h *house) voteSecretly(ctx context.Context, within time.Duration, random *rand.Rand) (*secretVote, error) {
	v := &secretVote{house: h, answered: make([]int, 2)}
	key, err := h.key()
	if err != nil {
		return nil, err
	}
	for _, p := range h.people[1:] { // the secretary is no member
		wait, mark, seed := time.Duration(random.Int64N(int64(within))), random.IntN(2), make([]byte, ballot.SeedSize)
		for i := range seed {
			seed[i] = byte(random.Uint32()) //nolint:gosec // any bits
		}
		v.all.Go(func() {
			time.Sleep(wait)
			err := v.cast(ctx, p, key, seed, mark)
			v.mu.Lock()
			defer v.mu.Unlock()
			if err != nil {
				v.failed = errors.Join(v.failed, fmt.Errorf("the secret ballot of %s: %w", p.id, err))
				return
			}
			v.answered[mark]++
		})
	}
	return v, nil
}

// key is the secret vote's, as its item says.
func (h *house) key() ([]byte, error) {
	var view struct {
		Streams []struct {
			Stream   string
			Snapshot struct{ Votes []struct{ Key string } }
		}
	}
	if err := h.call(h.chair().token, "GET", "/v1/meetings/"+theMeeting, nil, &view); err != nil {
		return nil, err
	}
	for _, s := range view.Streams {
		if s.Stream == "item/"+theMeeting+"/"+sealed {
			return base64.StdEncoding.DecodeString(s.Snapshot.Votes[0].Key)
		}
	}
	return nil, errors.New("there is no secret vote")
}

// cast brings one ballot into the box, however often the connection tears.
func (v *secretVote) cast(ctx context.Context, p person, key, seed []byte, mark int) error {
	server := session.NewServer(v.house.network.url(), v.house.pin)
	server.SetToken(p.token)
	request, err := ballot.NewRequest(sealedVote.Name(), key, seed)
	if err != nil {
		return err
	}
	var signature []byte
	err = patiently(ctx, func() (err error) {
		signature, err = server.Credential(ctx, sealedVote, request.Blinded())
		return err
	})
	if err != nil {
		return err
	}
	if signature, err = request.Finish(signature); err != nil {
		return err
	}
	token := request.Token()
	b := protocol.SecretBallot{Vote: sealedVote.Name(), Token: hex.EncodeToString(token[:]), Signature: signature, Marks: []int{mark}}
	return patiently(ctx, func() error { _, err := server.CastSecret(ctx, b); return err })
}

// patiently tries until it goes well, for as long as a database failover may take.
func patiently(ctx context.Context, try func() error) error {
	until := time.Now().Add(2 * time.Minute)
	for {
		err := try()
		if err == nil || ctx.Err() != nil || time.Now().After(until) {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// count closes the vote and gives the ledger what was counted.
func (v *secretVote) count(ctx context.Context) error {
	v.all.Wait()
	if v.failed != nil {
		return v.failed
	}
	if err := v.house.order(v.house.chair(), "vote.close", object{"item": sealed, "vote": sealedVote.Vote}); err != nil {
		return err
	}
	return patiently(ctx, func() error {
		var is struct {
			State  meeting.VoteState
			Result json.RawMessage
		}
		at := "/v1/meetings/" + theMeeting + "/items/" + sealed + "/votes/" + string(sealedVote.Vote)
		if err := v.house.call(v.house.chair().token, "GET", at, nil, &is); err != nil {
			return err
		}
		if is.State != meeting.Tallied {
			return fmt.Errorf("the secret vote is %s, and not counted", is.State)
		}
		return v.house.book.Counted(v.answered, is.Result)
	})
}
