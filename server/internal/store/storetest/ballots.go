package storetest

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"phonghop/server/internal/engine/ballotbox"
)

const testVoteID = "m/i/v"

// RunBallotStoreTests tests an implementation of ballotbox.Store. The parameter setup is described at RunEventLogTests.
func RunBallotStoreTests(t *testing.T, setup func(t *testing.T) (open func() ballotbox.Store)) {
	for name, test := range map[string]func(*testing.T, func() ballotbox.Store){
		"persistence":   testBallotsPersist,
		"claims":        testClaimKeepsFirstTokenOfEachPerson,
		"keys":          testVoteKeyNeverChanges,
		"slot overflow": testFullBallotSlotGrows,
		"many marks":    testBallotWithManyMarks,
	} {
		t.Run(name, func(t *testing.T) { test(t, setup(t)) })
	}
}

// CreateBox creates a ballot box with capacity for the given number of voters.
func CreateBox(t testing.TB, s ballotbox.Store, vote string, marks, voters int) {
	t.Helper()
	b := ballotbox.Box{Vote: vote, PrivateKey: bytes.Repeat([]byte("private-key-"), 100), PublicKey: []byte("public")}
	if _, err := s.Create(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	if err := s.Allocate(t.Context(), vote, []byte("{}"), marks, voters); err != nil {
		t.Fatal(err)
	}
}

// NewBallot returns test ballot number n for a vote. Equal arguments always give an equal ballot.
func NewBallot(vote string, n, mark int) ballotbox.Ballot {
	r := rand.NewChaCha8([32]byte{1: byte(n), 2: byte(n >> 8)})
	b := ballotbox.Ballot{Vote: vote, Signature: make([]byte, ballotbox.RSAKeyBits/8), Marks: []int{mark}}
	_, _ = r.Read(b.Token[:])
	_, _ = r.Read(b.Signature)
	return b
}

func testBallot(n, mark int) ballotbox.Ballot { return NewBallot(testVoteID, n, mark) }

// AddBallots adds ballots and returns the result for each.
func AddBallots(t testing.TB, s ballotbox.Store, all ...ballotbox.Ballot) []error {
	t.Helper()
	results, err := s.Add(t.Context(), all)
	if err != nil {
		t.Fatal(err)
	}
	return results
}

func testBallotsPersist(t *testing.T, open func() ballotbox.Store) {
	s := open()
	ctx := t.Context()
	CreateBox(t, s, testVoteID, 1, 20)

	first := testBallot(1, 0)
	second := testBallot(2, 1)
	for i, err := range AddBallots(t, s, first, second, first) {
		if want := []error{nil, nil, ballotbox.ErrDuplicate}[i]; !errors.Is(err, want) {
			t.Errorf("ballot %d: %v", i, err)
		}
	}

	other := first
	other.Marks = []int{2}
	unknownVote := testBallot(3, 0)
	unknownVote.Vote = "m/i/w"

	if got := AddBallots(t, s, other, unknownVote); !errors.Is(got[0], ballotbox.ErrTokenUsed) || !errors.Is(got[1], ballotbox.ErrNoVote) {
		t.Errorf("AddBallots() = %v", got)
	}

	s = open()
	if got := AddBallots(t, s, first)[0]; !errors.Is(got, ballotbox.ErrDuplicate) {
		t.Errorf("after a restart: %v", got)
	}
	if _, err := s.Ballots(ctx, testVoteID); !errors.Is(err, ballotbox.ErrNoVote) {
		t.Errorf("read while the vote is open: %v", err)
	}

	list, err := s.Seal(ctx, testVoteID)
	if err != nil || len(list) != 2 || bytes.Compare(list[0].Token[:], list[1].Token[:]) >= 0 {
		t.Fatalf("Seal() = %v, %v", list, err)
	}

	for _, b := range list {
		want := first
		if b.Token == second.Token {
			want = second
		}
		if !bytes.Equal(b.Signature, want.Signature) || !slices.Equal(b.Marks, want.Marks) || b.Vote != testVoteID {
			t.Errorf("b = %+v", b)
		}
	}

	got := AddBallots(t, s, testBallot(4, 0), second)
	if !errors.Is(got[0], ballotbox.ErrVoteEnded) || !errors.Is(got[1], ballotbox.ErrDuplicate) {
		t.Errorf("after the close: %v", got)
	}
	if again, err := s.Seal(ctx, testVoteID); err != nil || len(again) != 2 {
		t.Errorf("sealed again: %d, %v", len(again), err)
	}
}

func testClaimKeepsFirstTokenOfEachPerson(t *testing.T, open func() ballotbox.Store) {
	s := open()
	ctx := t.Context()
	CreateBox(t, s, testVoteID, 1, 20)

	for _, c := range []struct{ person, blinded, want string }{{"anh", "one", "one"}, {"anh", "two", "one"}, {"binh", "two", "two"}} {
		if got, err := s.Claim(ctx, testVoteID, c.person, []byte(c.blinded)); err != nil || string(got) != c.want {
			t.Errorf("%s: %s, %v", c.person, got, err)
		}
	}

	if _, err := s.Seal(ctx, testVoteID); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Claim(ctx, testVoteID, "chi", []byte("three")); !errors.Is(err, ballotbox.ErrVoteEnded) {
		t.Errorf("after the close: %v", err)
	}
	if b, err := s.Find(ctx, testVoteID); err != nil || len(b.PrivateKey) > 0 || !b.Sealed {
		t.Errorf("Find after Seal = %v, %v, want a sealed box without a private key", b, err)
	}
	if _, err := s.Claim(ctx, "m/i/w", "chi", []byte("three")); !errors.Is(err, ballotbox.ErrNoVote) {
		t.Errorf("no vote: %v", err)
	}
}

// testVoteKeyNeverChanges checks that a vote's key never changes until the vote is closed.
func testVoteKeyNeverChanges(t *testing.T, open func() ballotbox.Store) {
	s := open()
	first := ballotbox.Box{Vote: testVoteID, PrivateKey: []byte("first"), PublicKey: []byte("public 1")}
	for _, b := range []ballotbox.Box{first, {Vote: testVoteID, PrivateKey: []byte("second"), PublicKey: []byte("public 2")}} {
		if got, err := s.Create(t.Context(), b); err != nil || string(got.PrivateKey) != "first" || string(got.PublicKey) != "public 1" {
			t.Errorf("Create = %+v, %v, want the first keys", got, err)
		}
	}

	s = open()
	got, err := s.Find(t.Context(), testVoteID)
	if err != nil || string(got.PrivateKey) != "first" || string(got.PublicKey) != "public 1" || got.Sealed || len(got.PollJSON) > 0 {
		t.Errorf("Find = %+v, %v, want an open box with the first keys", got, err)
	}
	if got := AddBallots(t, s, testBallot(1, 0))[0]; !errors.Is(got, ballotbox.ErrNoVote) {
		t.Errorf("a ballot before the first claim: %v", got)
	}
	if n, err := s.Count(t.Context(), testVoteID); n != 0 || err != nil {
		t.Errorf("%d ballots, %v", n, err)
	}
	if list, err := s.Seal(t.Context(), testVoteID); len(list) > 0 || err != nil { // no voter used it
		t.Errorf("Seal() = %v, %v", list, err)
	}

	for range 2 {
		if err := s.Discard(t.Context(), testVoteID); err != nil {
			t.Error(err)
		}
	}

	if _, err := s.Find(t.Context(), testVoteID); !errors.Is(err, ballotbox.ErrNoVote) {
		t.Errorf("a discarded vote: %v", err)
	}
}

// testFullBallotSlotGrows adds more ballots to one slot (a storage block for ballots) than the slot has space for. The
// slot must grow, and no ballot may be rejected.
func testFullBallotSlotGrows(t *testing.T, open func() ballotbox.Store) {
	s := open()
	CreateBox(t, s, testVoteID, 1, 1)

	var all []ballotbox.Ballot
	for n := range 300 {
		all = append(all, testBallot(n, n%3))
	}

	for i, err := range append(AddBallots(t, s, all[:100]...), AddBallots(t, s, all[100:]...)...) {
		if err != nil {
			t.Fatalf("ballot %d: %v", i, err)
		}
	}

	if n, err := s.Count(t.Context(), testVoteID); n != 300 || err != nil {
		t.Errorf("Count() = %d, %v", n, err)
	}
}

func testBallotWithManyMarks(t *testing.T, open func() ballotbox.Store) {
	s := open()
	CreateBox(t, s, testVoteID, 100, 50)

	b := testBallot(1, 0)
	b.Marks = nil
	for i := range 100 {
		b.Marks = append(b.Marks, i*4)
	}

	blank := testBallot(2, 0)
	blank.Marks = []int{}
	tooManyMarks := testBallot(3, 0)
	tooManyMarks.Marks = append(slices.Clone(b.Marks), 450)
	outOfRange := testBallot(4, 500)

	got := AddBallots(t, s, b, blank, tooManyMarks, outOfRange)
	if got[0] != nil || got[1] != nil || !errors.Is(got[2], ballotbox.ErrInvalidBallot) || !errors.Is(got[3], ballotbox.ErrInvalidBallot) {
		t.Fatalf("AddBallots() = %v", got)
	}

	list, err := s.Seal(t.Context(), testVoteID)
	if err != nil || len(list) != 2 {
		t.Fatal(list, err)
	}

	for _, got := range list {
		hasWrongMarks := got.Token == b.Token && !slices.Equal(got.Marks, b.Marks)
		isNoLongerBlank := got.Token == blank.Token && len(got.Marks) > 0
		if hasWrongMarks || isNoLongerBlank {
			t.Errorf("got.Marks = %v", got.Marks)
		}
	}
}
