package main

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/hex"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cloudflare/circl/blindsign/blindrsa"

	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

// secretBallotList returns the ballot list of a vote with one ballot in favour.
func secretBallotList(t *testing.T) protocol.BallotList {
	t.Helper()
	k, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}

	l := protocol.BallotList{
		Format:   protocol.BallotFormat,
		Vote:     "m/i/v",
		Question: "Thông qua?\x1b[2J",
		Taken:    1,
		Poll:     poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.StandardAnswers(poll.AnswerSetLaw, false)},
		Roll:     poll.VoterRoll{Members: []poll.PersonID{"an"}, Voters: []poll.PersonID{"an"}},
	}

	l.Poll.Rule, _ = poll.BuiltinRule(poll.RuleSetCommittee)
	if l.Key, err = x509.MarshalPKIXPublicKey(&k.PublicKey); err != nil {
		t.Fatal(err)
	}

	r, err := secretballot.NewBlindSignatureRequest(l.Vote, l.Key, make([]byte, secretballot.SeedSize))
	if err != nil {
		t.Fatal(err)
	}

	answer, err := blindrsa.NewSigner(k).BlindSign(r.BlindedToken())
	if err != nil {
		t.Fatal(err)
	}

	signature, err := r.UnblindSignature(answer)
	if err != nil {
		t.Fatal(err)
	}

	token := r.Token()
	l.Ballots = []protocol.SecretBallot{{Token: hex.EncodeToString(token[:]), Signature: signature, Marks: []int{0}}}
	l.Digest = poll.BallotListDigest(l.Vote, []poll.ListedBallot{{Token: token, Marks: []int{0}}})
	l.Result = poll.Tally(l.Poll, l.Roll, poll.Votes{Secret: []poll.Ballot{{Marks: []int{0}}}, BallotsIssued: 1})

	return l
}

func runVerifyVote(t *testing.T, content []byte) (code int, out, errOut string) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "list.json")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	var o, e bytes.Buffer
	code = run([]string{"verify-vote", path}, &o, &e)
	return code, o.String(), e.String()
}

func TestVerifyVote(t *testing.T) {
	l := secretBallotList(t)
	data, err := json.Marshal(l)
	if err != nil {
		t.Fatal(err)
	}

	code, out, errOut := runVerifyVote(t, data)
	if code != 0 || !strings.Contains(out, l.Digest) || !strings.Contains(out, "passed") || strings.Contains(out, "\x1b") {
		t.Errorf("%d %q %q", code, out, errOut)
	}

	l.Ballots[0].Marks = []int{1}
	if data, err = json.Marshal(l); err != nil {
		t.Fatal(err)
	}

	for name, content := range map[string][]byte{
		"forged": data,
		"text":   []byte("no list"),
		"empty":  nil,
		"other":  []byte(`{"format":"x"}`),
	} {
		if code, out, errOut := runVerifyVote(t, content); code == 0 || errOut == "" {
			t.Errorf("%s: %d %q", name, code, out)
		}
	}
}
