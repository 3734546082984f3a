package ballots_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/server/internal/store/storetest"
)

const testVoteID = "m/i/v"

func openAt(t testing.TB, dir string) *ballots.Store {
	t.Helper()
	s, err := ballots.Open(context.Background(), dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

func TestBallots(t *testing.T) {
	storetest.RunBallotStoreTests(t, func(t *testing.T) func() ballotbox.Store {
		dir := t.TempDir()
		var s *ballots.Store
		return func() ballotbox.Store {
			if s != nil {
				if err := s.Close(); err != nil {
					t.Fatal(err)
				}
			}
			s = openAt(t, dir)
			return s
		}
	})
}

// A copy of the ballot database that is made during a vote contains the closed votes, but no data of the vote that is
// still open.
func TestCopyLeavesOutOpenVotes(t *testing.T) {
	const closed = "meeting/item/closed-vote"
	dir, to := t.TempDir(), t.TempDir()
	s := openAt(t, dir)
	storetest.CreateBox(t, s, closed, 1, 20)
	if _, err := s.Seal(t.Context(), closed); err != nil {
		t.Fatal(err)
	}

	storetest.CreateBox(t, s, testVoteID, 1, 20)
	if open, err := ballots.CopyClosedVotes(t.Context(), dir, to); err != nil || !open {
		t.Fatalf("Copy = %t, %v", open, err)
	}

	copied, err := os.ReadFile(filepath.Join(to, ballots.FileName))
	if err != nil || bytes.Contains(copied, []byte(testVoteID)) {
		t.Errorf("the copy mentions the open vote (%v)", err)
	}
	if votes, err := openAt(t, to).ClosedVotes(t.Context()); err != nil || len(votes) != 1 || votes[0] != closed {
		t.Errorf("closed votes in the copy: %q, %v", votes, err)
	}
}

// Twenty people vote in a different order in each run, and some of them vote twice. Every run must produce a database
// file with exactly the same bytes.
func TestFileHidesCastingOrder(t *testing.T) {
	fileFor := func(order []int) []byte {
		dir := t.TempDir()
		s := openAt(t, dir)
		storetest.CreateBox(t, s, testVoteID, 1, len(order))

		for _, n := range order {
			storetest.AddBallots(t, s, storetest.NewBallot(testVoteID, n, n%3))
		}

		if err := s.Close(); err != nil {
			t.Fatal(err)
		}

		data, err := os.ReadFile(filepath.Join(dir, ballots.FileName)) //nolint:gosec // a path made by the test
		if err != nil {
			t.Fatal(err)
		}
		if left, _ := filepath.Glob(filepath.Join(dir, "*")); len(left) != 1 {
			t.Errorf("files are left: %v", left)
		}

		return data
	}

	order := make([]int, 40)
	for i := range order {
		order[i] = i
	}

	want := fileFor(order)
	for range 5 {
		rand.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
		got := fileFor(order)
		for i := range want {
			if len(got) != len(want) || got[i] != want[i] {
				t.Fatalf("the file of the order %v differs at byte %d of %d", order, i, len(want))
			}
		}
	}
}

// The database file keeps neither the key of a closed vote nor its claims (the records of who requested a ballot). It
// keeps no data of a cancelled vote.
func TestDeletedDataIsErased(t *testing.T) {
	dir := t.TempDir()
	s := openAt(t, dir)
	ctx := t.Context()

	read := func() []byte {
		data, err := os.ReadFile(filepath.Join(dir, ballots.FileName)) //nolint:gosec // a path made by the test
		if err != nil {
			t.Fatal(err)
		}
		return data
	}

	storetest.CreateBox(t, s, testVoteID, 1, 20)
	blinded := bytes.Repeat([]byte("blinded-"), 32)
	for i := range 30 {
		if _, err := s.Claim(ctx, testVoteID, fmt.Sprint("person-", i), blinded); err != nil {
			t.Fatal(err)
		}
	}

	ballot := storetest.NewBallot(testVoteID, 7, 1)
	storetest.AddBallots(t, s, ballot)
	for _, secret := range []string{"private-key-", "blinded-", "person-3"} {
		if !bytes.Contains(read(), []byte(secret)) {
			t.Fatalf("%s is not in the file before sealing", secret)
		}
	}

	if _, err := s.Seal(ctx, testVoteID); err != nil {
		t.Fatal(err)
	}

	for _, secret := range []string{"private-key-", "blinded-", "person-3"} {
		if bytes.Contains(read(), []byte(secret)) {
			t.Errorf("%s is still in the file", secret)
		}
	}

	if err := s.Discard(ctx, testVoteID); err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(read(), ballot.Token[:]) || bytes.Contains(read(), []byte(testVoteID)) {
		t.Error("a discarded vote is still in the file")
	}
}

func TestOpenRejectsForeignFiles(t *testing.T) {
	for name, data := range map[string][]byte{
		"text":  []byte("this is no database, and long enough to be looked at"),
		"zeros": make([]byte, 4096),
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, ballots.FileName), data, 0o600); err != nil {
			t.Fatal(err)
		}
		if s, err := ballots.Open(t.Context(), dir); err == nil {
			t.Errorf("Open accepted a file of %s", name)
			_ = s.Close()
		}
	}
}

func TestNewerFileIsRefused(t *testing.T) {
	dir := t.TempDir()
	if err := openAt(t, dir).Close(); err != nil {
		t.Fatal(err)
	}

	path := filepath.Join(dir, ballots.FileName)
	data, err := os.ReadFile(path) //nolint:gosec // a path made by the test
	if err != nil {
		t.Fatal(err)
	}

	binary.BigEndian.PutUint32(data[60:], 99) // user_version
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}

	if s, err := ballots.Open(t.Context(), dir); err == nil {
		t.Error("Open accepted a newer schema version")
		_ = s.Close()
	}
}
