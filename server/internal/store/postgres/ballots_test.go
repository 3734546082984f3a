//go:build unix

package postgres_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/engine/keyring"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
	"phonghop/server/internal/store/storetest"
)

const testVoteID = "m/i/v"

// startKeyring runs a node's keyring until the test ends or stop is called.
func startKeyring(t *testing.T, url, dir string) (r *keyring.Ring, stop func()) {
	t.Helper()
	registry, err := postgres.OpenRegistry(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	if r, err = keyring.Open(dir, registry.KeyExchange(), slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan struct{})
	go func() {
		r.Run(ctx)
		registry.Close()
		close(stopped)
	}()

	stop = func() {
		cancel()
		<-stopped
	}
	t.Cleanup(stop)

	return r, stop
}

// openInCluster opens a room's database as a cluster node. It takes the room over from the node that currently serves
// the room.
func openInCluster(t *testing.T, url, name string) *postgres.DB {
	t.Helper()
	db, err := postgres.Room{Schema: postgres.RoomSchemaName(name), Claim: pgtest.AcquireRoom(t, url, name)}.Open(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func TestBallots(t *testing.T) {
	url := pgtest.Database(t)
	keys, _ := startKeyring(t, url, t.TempDir())
	rooms := 0
	storetest.RunBallotStoreTests(t, func(t *testing.T) func() ballotbox.Store {
		rooms++
		name := fmt.Sprint("r", rooms)
		return func() ballotbox.Store { return openInCluster(t, url, name).BallotStore(keys) }
	})
}

// A cluster node fails during a secret vote. The node that takes over the room has all acknowledged ballots and answers
// repeated requests as the failed node did. Writes of the failed node are rejected. After the vote, no node has the
// vote's encryption key.
func TestBallotsSurviveNodeFailure(t *testing.T) {
	server := pgtest.Start(t)
	url := server.Database(t)
	firstDir := t.TempDir()
	secondDir := t.TempDir()
	keys, stop := startKeyring(t, url, firstDir)
	secondKeys, stopSecond := startKeyring(t, url, secondDir)
	first := openInCluster(t, url, "a").BallotStore(keys)
	storetest.CreateBox(t, first, testVoteID, 1, 20)
	if _, err := first.Claim(t.Context(), testVoteID, "anh", []byte("blinded")); err != nil {
		t.Fatal(err)
	}

	ballots := []ballotbox.Ballot{
		storetest.NewBallot(testVoteID, 0, 0),
		storetest.NewBallot(testVoteID, 1, 1),
		storetest.NewBallot(testVoteID, 2, 2),
	}

	storetest.AddBallots(t, first, ballots[:2]...)

	second := openInCluster(t, url, "a").BallotStore(secondKeys)
	if _, err := first.Add(t.Context(), ballots[2:]); !errors.Is(err, postgres.ErrOwnershipLost) {
		t.Errorf("write by the previous owner: %v", err)
	}
	if _, err := first.Seal(t.Context(), testVoteID); !errors.Is(err, postgres.ErrOwnershipLost) {
		t.Errorf("Seal by the previous owner: %v", err)
	}
	if got, err := second.Claim(t.Context(), testVoteID, "anh", []byte("other")); string(got) != "blinded" || err != nil {
		t.Errorf("repeated Claim = %s, %v, want the first claim", got, err)
	}

	for i, err := range storetest.AddBallots(t, second, ballots...) {
		if want := []error{ballotbox.ErrDuplicate, ballotbox.ErrDuplicate, nil}[i]; !errors.Is(err, want) {
			t.Errorf("ballot %d again: %v", i, err)
		}
	}

	// Then all nodes lose power, and only the second restarts.
	stop()
	stopSecond()
	server.Kill()
	if err := server.Run(); err != nil {
		t.Fatal(err)
	}

	secondKeys, stopSecond = startKeyring(t, url, secondDir)
	third := openInCluster(t, url, "a").BallotStore(secondKeys)
	if n, err := third.Count(t.Context(), testVoteID); n != len(ballots) || err != nil {
		t.Errorf("%d ballots, %v", n, err)
	}

	newNodeKeys, _ := startKeyring(t, url, t.TempDir())
	if _, _, err := newNodeKeys.NewKey(t.Context(), "room_b"); err != nil { // by then the new node has the existing keys too
		t.Fatal(err)
	}

	list, err := third.Seal(t.Context(), testVoteID)
	if err != nil || len(list) != len(ballots) {
		t.Fatalf("%d ballots, %v", len(list), err)
	}

	stopSecond()
	left, err := os.ReadDir(secondDir)
	if err != nil || slices.ContainsFunc(left, func(e os.DirEntry) bool { return e.Name()[:6] == "room_a" }) {
		t.Errorf("key files after Seal = %v, %v, want none for this room", left, err)
	}
}

// readBoxRow returns the stored columns of a room's ballot box.
func readBoxRow(t *testing.T, url, room string) (key string, ballots []byte) {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close(context.Background()) }()

	if err := conn.QueryRow(t.Context(), `SELECT key_name, ballots FROM room_`+room+`.ballot_box`).Scan(&key, &ballots); err != nil {
		t.Fatal(err)
	}

	return key, ballots
}

// While a vote is open, its encrypted ballot box keeps the same length, and every write changes all of its bytes.
// Neither the decrypted box nor the closed box depends on the order of casting.
func TestDatabaseHidesCastingOrder(t *testing.T) {
	url := pgtest.Database(t)
	keys, _ := startKeyring(t, url, t.TempDir())

	order := make([]int, 20)
	for i := range order {
		order[i] = i
	}

	var plaintext, sealed []byte
	for run := range 4 {
		name := fmt.Sprint("order", run)
		s := openInCluster(t, url, name).BallotStore(keys)
		storetest.CreateBox(t, s, testVoteID, 1, len(order))

		key, before := readBoxRow(t, url, name)
		for _, n := range order {
			storetest.AddBallots(t, s, storetest.NewBallot(testVoteID, n, n%3))
			_, now := readBoxRow(t, url, name)
			if len(now) != len(before) || countEqualBytes(now, before) > len(now)/50 {
				t.Fatalf("box changed from %d to %d bytes with %d equal bytes, want the same length and new content",
					len(before), len(now), countEqualBytes(now, before))
			}
			before = now
		}

		k, err := keys.Key(key)
		if err != nil {
			t.Fatal(err)
		}

		content, err := k.Decrypt("ballots", before)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := s.Seal(t.Context(), testVoteID); err != nil {
			t.Fatal(err)
		}

		_, list := readBoxRow(t, url, name)
		if run > 0 && (!bytes.Equal(content, plaintext) || !bytes.Equal(list, sealed)) {
			t.Fatalf("the box differs for casting order %v", order)
		}

		plaintext, sealed = content, list
		rand.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
	}
}

// countEqualBytes counts the positions at which a and b have the same byte.
func countEqualBytes(a, b []byte) (n int) {
	for i := range min(len(a), len(b)) {
		if a[i] == b[i] {
			n++
		}
	}
	return n
}

// While a vote is open, the database and its WAL contain no unencrypted ballots, voter claims or keys. After the vote
// is closed, its ballot list is stored unencrypted.
func TestOpenVoteIsEncryptedAtRest(t *testing.T) {
	server := pgtest.Start(t)
	url := server.Database(t)
	keys, _ := startKeyring(t, url, t.TempDir())
	_, _ = startKeyring(t, url, t.TempDir()) // a second node that also holds the key
	s := openInCluster(t, url, "a").BallotStore(keys)
	storetest.CreateBox(t, s, testVoteID, 1, 20)
	if _, err := s.Claim(t.Context(), testVoteID, "person-anh", []byte("blinded-by-anh")); err != nil {
		t.Fatal(err)
	}

	b := storetest.NewBallot(testVoteID, 1, 1)
	storetest.AddBallots(t, s, b)
	name, _ := readBoxRow(t, url, "a")

	key, err := keys.Key(name)
	if err != nil {
		t.Fatal(err)
	}

	secrets := map[string][]byte{
		"token": b.Token[:16], "signature": b.Signature[:16], "private key": []byte("private-key-"),
		"person": []byte("person-anh"), "claim": []byte("blinded-by"), "vote's key": key[:16],
	}

	findSecrets := func() map[string]string {
		found := map[string]string{}
		server.WalkDataFiles(t, func(file string, content []byte) {
			for what, secret := range secrets {
				if bytes.Contains(content, secret) {
					found[what] = file
				}
			}
			if bytes.Contains(content, []byte(name)) {
				found["name"] = file
			}
		})

		return found
	}
	if found := findSecrets(); len(found) != 1 || found["name"] == "" {
		t.Errorf("data files of an open vote contain %v, want only the key name", found)
	}

	if _, err := s.Seal(t.Context(), testVoteID); err != nil {
		t.Fatal(err)
	}
	if found := findSecrets(); len(found) != 3 || found["token"] == "" || found["signature"] == "" {
		t.Errorf("data files of a closed vote contain %v, want only key name, token and signature", found)
	}
}
