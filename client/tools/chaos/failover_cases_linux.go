package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"phonghop/client/tools/chaos/ledger"
	"phonghop/server/typeset"
	"phonghop/shared/secretballot"
)

// failoverCase is one failover scenario. Its inject function causes the fault and returns once devices can write again.
type failoverCase struct {
	name, description     string
	hostCount             int
	roomRunsOnPrimaryHost bool // the room's owner runs on the host of the primary database
	injectFault           func(*failoverRun, context.Context) error
}

var failoverCases = []failoverCase{
	{"kill", "all processes of the primary's host are killed", 3, true, (*failoverRun).killPrimary},
	{"silent", "the primary's host loses power; the room is served by another host", 3, false, (*failoverRun).powerOffPrimary},
	{"partition", "the primary's host is cut off, with devices on both sides", 3, true, (*failoverRun).injectNetworkPartition},
	{"blocked", "replication is blocked for 45 s, then the primary is lost", 3, false, (*failoverRun).blockReplication},
	{"stale", "a standby misses writes, and returns just as the primary is lost", 3, false, (*failoverRun).injectStaleStandby},
	{"slow", "the primary's link is slow, then the primary is lost", 3, true, (*failoverRun).injectSlowLink},
	{
		name:                  "upload",
		description:           "a document is uploaded and attached, then the primary is killed at once",
		hostCount:             3,
		roomRunsOnPrimaryHost: true,
		injectFault:           (*failoverRun).uploadDocumentThenKillPrimary,
	},
	{"vote", "secret ballots are cast before, during and after a failover", 3, true, (*failoverRun).failOverDuringSecretVote},
	{"two-standby", "two hosts: the standby is lost, and comes back", 2, true, (*failoverRun).injectLossOfOnlyStandby},
	{
		name:                  "two-primary",
		description:           "two hosts: the primary is lost, the standby promoted, the old primary comes back",
		hostCount:             2,
		roomRunsOnPrimaryHost: true,
		injectFault:           (*failoverRun).promoteManually,
	},
}

// awaitFailover waits until devices write on a new primary.
func (t *failoverRun) awaitFailover(ctx context.Context) error {
	primary, err := t.findPrimary(ctx)
	if err != nil {
		return err
	}
	t.logEvent("%s is the new primary", primary.name)
	return t.waitUntilWritesSucceed(ctx, primary)
}

func (t *failoverRun) killPrimary(ctx context.Context) error {
	t.primary.kill()
	t.logEvent("%s was killed", t.primary.name)
	return t.awaitFailover(ctx)
}

func (t *failoverRun) powerOff(ctx context.Context, h *testHost) error {
	t.logEvent("%s loses power", h.name)
	return h.powerOff(ctx)
}

func (t *failoverRun) powerOffPrimary(ctx context.Context) error {
	if err := t.powerOff(ctx, t.primary); err != nil {
		return err
	}
	return t.awaitFailover(ctx)
}

// reportAcksAsViolations reports a violation for each acknowledged write that was sent after the given time. It checks
// only the writes of the given client and of the given host's database. An empty client matches all clients, and an
// empty host matches all hosts.
func (t *failoverRun) reportAcksAsViolations(since time.Time, client, host, reason string) {
	now := time.Now()
	for _, a := range append(acksBetween(t.room.ledger.Acks(), since, now, client),
		acksBetween(t.probe.copyConfirmedCommits(), since, now, host)...,
	) {
		t.fail(splitBrain, "%s of %s was acknowledged although %s", a.Command, a.Client, reason)
	}
}

func (t *failoverRun) injectNetworkPartition(ctx context.Context) error {
	if err := t.primary.isolate(ctx); err != nil {
		return err
	}

	since := time.Now()
	t.logEvent("%s is cut off", t.primary.name)
	if err := t.awaitFailover(ctx); err != nil {
		return err
	}

	// The device connected to the isolated host may have stopped sending, so try a new connection as well.
	isolated := t.newRoomConnectedThrough(t.primary.server, nil)
	isolated.http = newHTTPClientWithoutKeepAlive(t.room.serverKeyPin, 3*time.Second)
	if isolated.sendCommand(isolated.secretary(), "item.add", jsonObject{
		"id":      "i-" + rand.Text(),
		"type":    "vote",
		"details": jsonObject{"title": "Thử"},
	}) == nil {
		t.fail(splitBrain, "%s accepted a command while it was cut off", t.primary.name)
	}

	t.reportAcksAsViolations(since, t.deviceByOnlyReachableHost[t.primary].clientID, t.primary.name, "its host was cut off")
	return nil
}

// blockReplication blocks only the database replication traffic. Patroni (the PostgreSQL failover manager) then has no
// synchronous standby to promote. The test case therefore ends with the manual recovery step from the documentation.
func (t *failoverRun) blockReplication(ctx context.Context) error {
	ports, err := t.primary.database.query(ctx, "postgres", "SELECT string_agg(DISTINCT client_port::text, ',') FROM pg_stat_replication")
	standbys := t.otherHosts(t.primary)
	for _, h := range standbys {
		err = errors.Join(err, h.setFirewallRules(ctx, "", "oif eth0 meta skuid postgres tcp dport 5432 tcp flags syn drop"))
	}

	if err = errors.Join(err, t.primary.setFirewallRules(ctx, "", "tcp sport 5432 tcp dport { "+ports+" } drop")); err != nil {
		return err
	}

	since := time.Now()
	t.logEvent("replication is blocked")
	time.Sleep(45 * time.Second)
	t.reportAcksAsViolations(since, "", "", "no standby could have received it")

	if out, err := standbys[0].runHAScript(ctx, "three-hosts.sh", "promote"); err == nil || !strings.Contains(out, "is a running primary") {
		return fmt.Errorf("three-hosts.sh promote was not refused while the primary runs: %s", out)
	}
	if err := errors.Join(t.powerOff(ctx, t.primary), standbys[0].restoreNetwork(ctx), standbys[1].restoreNetwork(ctx)); err != nil {
		return err
	}

	err = waitFor(ctx, "the leader's lease to expire", func() bool {
		roles := t.hostsByPatroniRole(ctx)
		return len(roles) > 0 && roles["leader"] == nil
	})
	if err != nil {
		return err
	}

	t.logEvent("three-hosts.sh promote")
	if _, err := standbys[0].runHAScript(ctx, "three-hosts.sh", "promote"); err != nil {
		return err
	}

	return t.awaitFailover(ctx)
}

func (t *failoverRun) injectStaleStandby(ctx context.Context) error {
	roles := t.hostsByPatroniRole(ctx)
	stale := roles["sync_standby"]

	current := roles["replica"]
	if stale == nil || current == nil {
		return fmt.Errorf("expected two standbys, found the roles %v", roles)
	}
	if err := t.powerOff(ctx, stale); err != nil {
		return err
	}

	err := waitFor(ctx, "a new synchronous standby", func() bool { return t.hostsByPatroniRole(ctx)["sync_standby"] == current })
	if err != nil {
		return err
	}
	if err := t.waitUntilWritesSucceed(ctx, t.primary); err != nil {
		return err
	}
	if err := errors.Join(t.powerOff(ctx, t.primary), t.powerOn(ctx, stale)); err != nil {
		return err
	}
	if err := t.awaitFailover(ctx); err != nil {
		return err
	}

	if stale.queryBool(ctx, "SELECT NOT pg_is_in_recovery()") {
		t.fail(ledger.ViolationLost, "the stale standby %s was promoted", stale.name)
	}

	return nil
}

func (t *failoverRun) injectSlowLink(ctx context.Context) error {
	if err := t.primary.addLatency(ctx); err != nil {
		return err
	}

	t.logEvent("the link of %s is slow", t.primary.name)
	time.Sleep(8 * time.Second)
	if err := t.waitUntilWritesSucceed(ctx, t.primary); err != nil {
		return err
	}

	return t.powerOffPrimary(ctx)
}

func (t *failoverRun) uploadDocumentThenKillPrimary(ctx context.Context) error {
	id := "d-" + rand.Text()
	var content bytes.Buffer
	if err := typeset.New(typeset.Options{Title: id}).Write(&content); err != nil {
		return err
	}

	// Append a long PDF comment and a second PDF trailer, so that the upload needs several chunks.
	trailer := bytes.Clone(content.Bytes()[bytes.LastIndex(content.Bytes(), []byte("\nstartxref")):])
	for content.WriteString("%"); content.Len() < 3<<20; {
		content.WriteString(rand.Text())
	}

	content.Write(trailer)
	var file struct{ Hash string }
	secretary := t.room.secretary()
	uploader := t.newRoomConnectedThrough(t.deployment, nil)
	uploader.http = newHTTPClientWithoutKeepAlive(t.room.serverKeyPin, 3*time.Minute) // a server compiles pdfium for its first document

	if err := uploader.sendHTTPRequest(secretary.token, "POST", "/v1/documents?name=b.pdf", content.Bytes(), &file); err != nil {
		return err
	}

	err := t.room.sendCommand(secretary, "document.attach", jsonObject{
		"item":     runningItemID,
		"document": id,
		"title":    id,
		"hash":     file.Hash,
		"name":     "b.pdf",
	})
	if err != nil {
		return err
	}

	t.finalCheck = func(ctx context.Context) error {
		got, err := t.download(ctx, "/v1/meetings/"+meetingID+"/items/"+runningItemID+"/documents/"+file.Hash)
		if !bytes.Equal(got, content.Bytes()) {
			t.fail(ledger.ViolationLost, "the document of %d bytes came back as %d bytes: %.200q", content.Len(), len(got), got)
		}
		return err
	}

	if err := t.killPrimary(ctx); err != nil {
		return err
	}

	return t.finalCheck(ctx) // also before the host that took the upload is back
}

func (t *failoverRun) download(ctx context.Context, path string) ([]byte, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+t.nextServerAddress()+path, nil)
	if err != nil {
		return nil, err
	}

	r.Header.Set("Authorization", "Bearer "+t.room.secretary().token)
	resp, err := t.room.http.Do(r)
	if err != nil {
		return nil, err
	}
	defer func() { _ = resp.Body.Close() }()

	return io.ReadAll(resp.Body)
}

// failOverDuringSecretVote causes a failover during a secret vote. It checks that the server that takes over the room
// has the vote's key, even though the failed server is still off.
func (t *failoverRun) failOverDuringSecretVote(ctx context.Context) error {
	key, err := t.room.secretVoteKey()
	if err != nil {
		return err
	}

	vote := &secretVote{room: t.room, acceptedBallotsByOption: make([]int, 2)}
	voters := t.room.people[1:] // the secretary is not a member

	cast := func(voter int) error {
		seed := make([]byte, secretballot.SeedSize)
		_, _ = rand.Read(seed) // never fails
		if err := vote.castBallot(ctx, voters[voter], key, seed, voter%2); err != nil {
			return fmt.Errorf("the secret ballot of %s: %w", voters[voter].id, err)
		}
		vote.acceptedBallotsByOption[voter%2]++
		return nil
	}
	if err := errors.Join(cast(0), cast(1)); err != nil {
		return err
	}

	t.primary.kill()
	t.logEvent("%s was killed", t.primary.name)
	if err := errors.Join(cast(2), t.awaitFailover(ctx)); err != nil {
		return err
	}

	for voter := 3; voter < len(voters); voter++ {
		if err := cast(voter); err != nil {
			return err
		}
	}

	t.finalCheck = vote.closeAndVerify
	return nil
}

func (t *failoverRun) injectLossOfOnlyStandby(ctx context.Context) error {
	standby := t.otherHosts(t.primary)[0]
	if err := t.powerOff(ctx, standby); err != nil {
		return err
	}

	since := time.Now()
	time.Sleep(8 * time.Second)
	if err := t.expectStatus(ctx, t.primary, "NO STANDBY"); err != nil {
		return err
	}

	t.reportAcksAsViolations(since, "", "", "the only standby was off")
	t.logEvent("two-hosts.sh alone")
	if err := runSteps(ctx, scriptStep{host: t.primary, command: "alone", wantError: ""}); err != nil {
		return err
	}

	err := errors.Join(t.waitUntilWritesSucceed(ctx, t.primary), t.expectStatus(ctx, t.primary, "ALONE"), t.powerOn(ctx, standby))
	if err != nil {
		return err
	}
	if err := runSteps(ctx, scriptStep{standby, "start", ""}, scriptStep{t.primary, "sync", ""}); err != nil {
		return err
	}

	return t.expectStatus(ctx, t.primary, "primary, synchronous")
}

func (t *failoverRun) expectStatus(ctx context.Context, h *testHost, want string) error {
	return waitFor(ctx, "the status "+want, func() bool {
		status, err := h.runHAScript(ctx, "two-hosts.sh", "status")
		return err == nil && strings.Contains(status, want)
	})
}

func (t *failoverRun) promoteManually(ctx context.Context) error {
	old := t.primary
	standby := t.otherHosts(t.primary)[0]

	err := runSteps(ctx, scriptStep{
		host:      standby,
		command:   "promote --fenced",
		wantError: "still running",
	}, scriptStep{
		host:      old,
		command:   "standby",
		wantError: "not a running primary",
	})
	if err = errors.Join(err, t.powerOff(ctx, old)); err != nil {
		return err
	}

	t.logEvent("two-hosts.sh promote")
	if err := runSteps(ctx, scriptStep{standby, "promote", "--fenced"}, scriptStep{standby, "promote --fenced", ""}); err != nil {
		return err
	}
	if err := errors.Join(t.awaitFailover(ctx), t.powerOn(ctx, old)); err != nil {
		return err
	}

	return runSteps(ctx, scriptStep{
		host:      old,
		command:   "start",
		wantError: "is the primary now",
	}, scriptStep{
		host:      old,
		command:   "standby",
		wantError: "",
	}, scriptStep{
		host:      standby,
		command:   "sync",
		wantError: "",
	})
}
