//go:build !js

package votes

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"testing"

	"github.com/cloudflare/circl/blindsign/blindrsa"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

func TestTamperedBallotListIsDetected(t *testing.T) {
	signer, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}

	key, err := x509.MarshalPKIXPublicKey(&signer.PublicKey)
	if err != nil {
		t.Fatal(err)
	}

	at := agenda.VoteRef{Meeting: "m", Item: "i", Vote: "v"}
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	members := []poll.PersonID{"a", "b"}

	list := protocol.BallotList{
		Format:   protocol.BallotFormat,
		Vote:     at.Name(),
		Question: "Nhân sự?",
		Taken:    2,
		Key:      key,
		Poll:     poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule},
		Roll:     poll.VoterRoll{Members: members, Voters: members, Chairman: "a"},
	}

	var mine ballotRecord
	var listed []poll.ListedBallot
	signatures := map[secretballot.Token][]byte{}
	for i := range members {
		mine = ballotRecord{
			VoteRef:   at,
			IsSecret:  true,
			PublicKey: base64.StdEncoding.EncodeToString(key),
			Seed:      bytes.Repeat([]byte{byte(i + 1)}, secretballot.SeedSize),
			Ballot:    poll.Ballot{Marks: []int{1}},
		}

		req, err := mine.blindingRequest()
		if err != nil {
			t.Fatal(err)
		}

		answer, err := blindrsa.NewSigner(signer).BlindSign(req.BlindedToken())
		if err != nil {
			t.Fatal(err)
		}
		if signatures[req.Token()], err = req.UnblindSignature(answer); err != nil {
			t.Fatal(err)
		}

		listed = append(listed, poll.ListedBallot{Token: req.Token(), Marks: []int{1}})
	}

	poll.SortBallotsByToken(listed)
	votes := poll.Votes{BallotsIssued: 2}
	for _, b := range listed {
		list.Ballots = append(list.Ballots, protocol.SecretBallot{
			Token:     hex.EncodeToString(b.Token[:]),
			Signature: signatures[b.Token],
			Marks:     b.Marks,
		})
		votes.Secret = append(votes.Secret, poll.Ballot{Marks: b.Marks})
	}

	list.Digest = poll.BallotListDigest(list.Vote, listed)
	list.Result = poll.Tally(list.Poll, list.Roll, votes)
	v := meeting.Voting{Key: mine.PublicKey, Digest: list.Digest, Result: list.Result}

	if got := mine.verifyPublishedList(list, v); got != BallotFoundInList {
		t.Errorf("the genuine list: %q", got)
	}

	other := mine
	other.Ballot = poll.Ballot{Marks: []int{0}}
	if got := other.verifyPublishedList(list, v); got != BallotMissingFromList {
		t.Errorf("with another choice: %q", got)
	}

	other = mine
	other.Seed = bytes.Repeat([]byte("x"), secretballot.SeedSize)
	if got := other.verifyPublishedList(list, v); got != BallotMissingFromList {
		t.Errorf("without the ballot: %q", got)
	}

	list.Ballots[0].Marks = []int{0}
	if got := mine.verifyPublishedList(list, v); got != BallotListInvalid {
		t.Errorf("with a changed ballot: %q", got)
	}
}
