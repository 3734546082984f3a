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

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

// secretVote is a secret vote in which every member votes while faults are injected.
type secretVote struct {
	room *testRoom
	wg   sync.WaitGroup

	mu                      sync.Mutex
	acceptedBallotsByOption []int // ballots that the server accepted, by option
	failure                 error
}

var secretVoteRef = session.VoteRef{Meeting: meetingID, Item: secretVoteItemID, Vote: "v-1"}

// startSecretVote makes each member cast a ballot at a random time within the given duration.
func (tr *testRoom) startSecretVote(ctx context.Context, period time.Duration, random *rand.Rand) (*secretVote, error) {
	v := &secretVote{room: tr, acceptedBallotsByOption: make([]int, 2)}
	key, err := tr.secretVoteKey()
	if err != nil {
		return nil, err
	}

	for _, p := range tr.people[1:] { // the secretary is not a member
		wait := time.Duration(random.Int64N(int64(period)))
		mark := random.IntN(2)

		seed := make([]byte, secretballot.SeedSize)
		for i := range seed {
			seed[i] = byte(random.Uint32()) //nolint:gosec // any bits
		}

		v.wg.Go(func() {
			time.Sleep(wait)
			err := v.castBallot(ctx, p, key, seed, mark)
			v.mu.Lock()
			defer v.mu.Unlock()
			if err != nil {
				v.failure = errors.Join(v.failure, fmt.Errorf("the secret ballot of %s: %w", p.id, err))
				return
			}
			v.acceptedBallotsByOption[mark]++
		})
	}

	return v, nil
}

// secretVoteKey reads the secret vote's public key from its item.
func (tr *testRoom) secretVoteKey() ([]byte, error) {
	var view struct {
		Streams []struct {
			Stream   string
			Snapshot struct{ Votes []struct{ Key string } }
		}
	}
	if err := tr.sendHTTPRequest(tr.chair().token, "GET", "/v1/meetings/"+meetingID, nil, &view); err != nil {
		return nil, err
	}

	for _, s := range view.Streams {
		if s.Stream == "item/"+meetingID+"/"+secretVoteItemID {
			return base64.StdEncoding.DecodeString(s.Snapshot.Votes[0].Key)
		}
	}

	return nil, errors.New("secret vote not found")
}

// castBallot casts one ballot and retries after errors.
func (v *secretVote) castBallot(ctx context.Context, p person, key, seed []byte, option int) error {
	server := session.NewServer(v.room.proxy.url(), v.room.serverKeyPin)
	server.SetToken(p.token)

	request, err := secretballot.NewBlindSignatureRequest(secretVoteRef.Name(), key, seed)
	if err != nil {
		return err
	}

	var credential protocol.CredentialResponse
	err = retry(ctx, func() (err error) {
		body := protocol.CredentialRequest{Blinded: request.BlindedToken()}
		credential, err = session.Fetch(ctx, server, protocol.IssueBallotCredential.With(body, secretVoteRef.Args()...))
		return err
	})
	if err != nil {
		return err
	}

	signature, err := request.UnblindSignature(credential.Signature)
	if err != nil {
		return err
	}

	token := request.Token()
	b := protocol.SecretBallot{
		Vote:      secretVoteRef.Name(),
		Token:     hex.EncodeToString(token[:]),
		Signature: signature,
		Marks:     []int{option},
	}

	return retry(ctx, func() error {
		_, err := server.CastSecretBallot(ctx, b)
		return err
	})
}

// retry calls attempt until it succeeds, for as long as a database failover may take.
func retry(ctx context.Context, attempt func() error) error {
	until := time.Now().Add(2 * time.Minute)
	for {
		err := attempt()
		if err == nil || ctx.Err() != nil || time.Now().After(until) {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// closeAndVerify closes the vote and has the ledger check the tally.
func (v *secretVote) closeAndVerify(ctx context.Context) error {
	v.wg.Wait()
	if v.failure != nil {
		return v.failure
	}

	err := v.room.sendCommand(v.room.chair(), "vote.close", jsonObject{"item": secretVoteItemID, "vote": secretVoteRef.Vote})
	if err != nil {
		return err
	}

	return retry(ctx, func() error {
		var is struct {
			State  meeting.VoteState
			Result json.RawMessage
		}

		at := "/v1/meetings/" + meetingID + "/items/" + secretVoteItemID + "/votes/" + string(secretVoteRef.Vote)
		if err := v.room.sendHTTPRequest(v.room.chair().token, "GET", at, nil, &is); err != nil {
			return err
		}
		if is.State != meeting.Tallied {
			return fmt.Errorf("the secret vote is %s, want tallied", is.State)
		}

		return v.room.ledger.CheckBallotCounts(v.acceptedBallotsByOption, is.Result)
	})
}
