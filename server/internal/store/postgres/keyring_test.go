//go:build unix

package postgres_test

import (
	"bytes"
	"context"
	"errors"
	"testing"
	"time"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/engine/keyring"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/storetest"
)

// One host runs both the primary database and the node that serves the room. This host fails during a secret vote. The
// second node continues the vote with every acknowledged ballot, although PostgreSQL never replicated the vote's key.
func TestSecretVoteSurvivesLossOfPrimaryAndOwner(t *testing.T) {
	p := startPrimaryAndStandby(t)
	keys, stopOwner := startKeyring(t, p.multiHostURL, t.TempDir())
	secondKeys, _ := startKeyring(t, p.multiHostURL, t.TempDir())
	db := openInCluster(t, p.multiHostURL, "a")
	first := db.BallotStore(keys)
	storetest.CreateBox(t, first, testVoteID, 1, 20)
	ballots := []ballotbox.Ballot{
		storetest.NewBallot(testVoteID, 0, 0),
		storetest.NewBallot(testVoteID, 1, 1),
		storetest.NewBallot(testVoteID, 2, 2),
	}

	storetest.AddBallots(t, first, ballots[:2]...)
	name, _ := readBoxRow(t, p.primaryURL, "a")

	key, err := keys.Key(name)
	if err != nil {
		t.Fatal(err)
	}

	p.primary.Kill()
	stopOwner()
	_ = db.Close() // always nil
	p.standby.Promote(t)
	replicated := false

	p.standby.WalkDataFiles(t, func(file string, content []byte) {
		replicated = replicated || bytes.Contains(content, []byte(name))
		if bytes.Contains(content, key[:16]) {
			t.Errorf("the key is in the standby's %s", file)
		}
	})

	if !replicated {
		t.Error("the standby's files do not contain the vote")
	}

	url := p.multiHostURL + "&application_name=second" // waits for fresh probes
	second := openInCluster(t, url, "a").BallotStore(secondKeys)
	for i, err := range storetest.AddBallots(t, second, ballots...) {
		if want := []error{ballotbox.ErrDuplicate, ballotbox.ErrDuplicate, nil}[i]; !errors.Is(err, want) {
			t.Errorf("ballot %d: %v, want %v", i, err, want)
		}
	}

	newcomer, _ := startKeyring(t, url, t.TempDir())
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	newcomer.WaitForKey(ctx, name)
	if got, err := newcomer.Key(name); got != key || err != nil {
		t.Errorf("a node that joins after the failover has no key: %v", err)
	}
	if list, err := second.Seal(t.Context(), testVoteID); len(list) != len(ballots) || err != nil {
		t.Errorf("%d ballots, %v", len(list), err)
	}
}

// The end of a vote is committed on the primary but does not reach the standby. After a failover the vote is open
// again, so no node may have destroyed the vote's encryption key.
func TestVoteKeyIsKeptUntilCloseIsReplicated(t *testing.T) {
	p := startPrimaryAndStandby(t)
	keys, _ := startKeyring(t, p.multiHostURL, t.TempDir())
	_, _ = startKeyring(t, p.multiHostURL, t.TempDir())
	boxes := openInCluster(t, p.multiHostURL, "a").BallotStore(keys)
	storetest.CreateBox(t, boxes, testVoteID, 1, 20)
	storetest.AddBallots(t, boxes, storetest.NewBallot(testVoteID, 0, 0))
	const pollWait = 3 * time.Second // the nodes poll every second; a shorter wait only weakens the test
	time.Sleep(pollWait)
	p.standby.StopReplication(t)
	done := runAsync(func() error {
		_, err := boxes.Seal(t.Context(), testVoteID)
		return err
	})
	p.interruptWaitingCommit(t, "pg_cancel_backend")
	time.Sleep(pollWait)
	p.failover(t)
	if err := awaitResult(t, done); !errors.Is(err, postgres.ErrUnavailable) {
		t.Fatalf("Seal without the standby: %v, want ErrUnavailable", err)
	}

	if list, err := boxes.Seal(t.Context(), testVoteID); len(list) != 1 || err != nil {
		t.Errorf("Seal after the failover: %d ballots, %v", len(list), err)
	}
}

// In a cluster with a synchronous standby, a secret vote must not open while only one node has the vote's encryption
// key.
func TestNoSecretVoteOnOneNodeOfReplicatedCluster(t *testing.T) {
	p := startPrimaryAndStandby(t)
	keys, _ := startKeyring(t, p.multiHostURL, t.TempDir())
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
	defer cancel()

	if _, _, err := keys.NewKey(ctx, "room_a"); !errors.Is(err, keyring.ErrNotReplicated) {
		t.Errorf("NewKey: %v, want ErrNotReplicated", err)
	}

	p.primary.SetConfig(t, "synchronous_standby_names", "") // the operator accepts running on one host
	if _, _, err := keys.NewKey(t.Context(), "room_a"); err != nil {
		t.Errorf("NewKey without replication: %v", err)
	}
}
