package secretballot_test

import (
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

// newBallotList returns the list of a vote with four members and three ballots, and the first ballot's token.
func newBallotList(t testing.TB) (protocol.BallotList, secretballot.Token) {
	t.Helper()
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	members := []poll.PersonID{"a", "b", "c", "d"}

	l := protocol.BallotList{
		Format:   protocol.BallotFormat,
		Vote:     "m/i/v",
		Question: "Thông qua?",
		Taken:    3,
		Key:      publicKeyDER(t, &testKey().PublicKey),
		Poll:     poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule},
		Roll:     poll.VoterRoll{Members: members, Voters: members, Chairman: "a"},
	}

	var list []poll.ListedBallot
	signatures := map[secretballot.Token][]byte{}
	for i, mark := range []int{0, 0, 1} {
		token, signature := signToken(t, testKey(), l.Vote, newSeed(byte(i+1)))
		signatures[token] = signature
		list = append(list, poll.ListedBallot{Token: token, Marks: []int{mark}})
	}

	first := list[0].Token
	poll.SortBallotsByToken(list)

	votes := poll.Votes{BallotsIssued: 3}
	for _, b := range list {
		l.Ballots = append(l.Ballots, protocol.SecretBallot{
			Token:     hex.EncodeToString(b.Token[:]),
			Signature: signatures[b.Token],
			Marks:     b.Marks,
		})
		votes.Secret = append(votes.Secret, poll.Ballot{Marks: b.Marks})
	}

	l.Digest = poll.BallotListDigest(l.Vote, list)
	l.Result = poll.Tally(l.Poll, l.Roll, votes)
	return l, first
}

func TestRecount(t *testing.T) {
	l, first := newBallotList(t)
	data, err := json.Marshal(l)
	if err != nil {
		t.Fatal(err)
	}

	var back protocol.BallotList
	if err := json.Unmarshal(data, &back); err != nil {
		t.Fatal(err)
	}

	r, err := secretballot.Recount(back)
	if err != nil || r.For != 2 || r.Against != 1 || r.NotVoted != 1 {
		t.Fatalf("%+v, %v", r, err)
	}

	if !secretballot.ListContainsBallot(back, first, []int{0}) ||
		secretballot.ListContainsBallot(back, first, []int{1}) ||
		secretballot.ListContainsBallot(back, secretballot.Token{}, []int{0}) {
		t.Error("a device does not find its ballot")
	}
}

// changeLastDigit returns a hexadecimal string that always differs from s. Tokens and digests depend on a random key.
func changeLastDigit(s string) string {
	if rest, ok := strings.CutSuffix(s, "0"); ok {
		return rest + "1"
	}
	return s[:len(s)-1] + "0"
}

func TestRecountDetectsTampering(t *testing.T) {
	for name, change := range map[string]func(*protocol.BallotList){
		"mark":         func(l *protocol.BallotList) { l.Ballots[0].Marks = []int{2} },
		"vote":         func(l *protocol.BallotList) { l.Vote = "m/i/w" },
		"dropped":      func(l *protocol.BallotList) { l.Ballots = l.Ballots[1:] },
		"twice":        func(l *protocol.BallotList) { l.Ballots = append(l.Ballots, l.Ballots[2]) },
		"order":        func(l *protocol.BallotList) { slices.Reverse(l.Ballots) },
		"signature":    func(l *protocol.BallotList) { l.Ballots[1].Signature = l.Ballots[0].Signature },
		"token":        func(l *protocol.BallotList) { l.Ballots[2].Token = changeLastDigit(l.Ballots[2].Token) },
		"upper case":   func(l *protocol.BallotList) { l.Ballots[0].Token = strings.ToUpper(l.Ballots[0].Token) },
		"digest":       func(l *protocol.BallotList) { l.Digest = changeLastDigit(l.Digest) },
		"result":       func(l *protocol.BallotList) { l.Result.For++ },
		"verdict":      func(l *protocol.BallotList) { l.Result.Verdict = poll.Passed },
		"rule":         func(l *protocol.BallotList) { l.Poll.Rule.Need = poll.RequiredFraction{Num: 1, Den: 3} },
		"roll":         func(l *protocol.BallotList) { l.Roll.Members = l.Roll.Members[:3] },
		"participants": func(l *protocol.BallotList) { l.Taken = 2 },
		"key":          func(l *protocol.BallotList) { l.Key = nil },
		"mode":         func(l *protocol.BallotList) { l.Poll.Mode = poll.NamesShownLive },
		"form":         func(l *protocol.BallotList) { l.Format = "phonghop ballots 2" },
	} {
		l, _ := newBallotList(t)
		change(&l)
		if r, err := secretballot.Recount(l); err == nil {
			t.Errorf("%s changed, and all is well: %+v", name, r)
		}
	}
}

func FuzzRecount(f *testing.F) {
	l, _ := newBallotList(f)
	data, err := json.Marshal(l)
	if err != nil {
		f.Fatal(err)
	}

	f.Add(data)
	f.Fuzz(func(_ *testing.T, data []byte) {
		var l protocol.BallotList
		if json.Unmarshal(data, &l) == nil {
			_, _ = secretballot.Recount(l)
		}
	})
}

// Release 0.1.0 failed 2 of 4 against 1, where the Chairman's unknown vote now decides.
func TestListCountedByRelease010IsValid(t *testing.T) {
	l, _ := newBallotList(t)
	if l.Result.Reason != poll.TiedSecret {
		t.Fatalf("the current reason is %s", l.Result.Reason)
	}

	l.Result.Verdict = poll.Failed
	l.Result.Reason = poll.TooFewVotes
	if r, err := secretballot.Recount(l); err != nil || !r.Equal(l.Result) {
		t.Errorf("%+v, %v", r, err)
	}

	l.Result.Verdict = poll.Passed
	l.Result.Reason = poll.ChairmanVotedFor
	if _, err := secretballot.Recount(l); err == nil {
		t.Error("a verdict that no release gave is accepted")
	}
}
