package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/client/tools/chaos/ledger"
)

// probeSchema defines the SQL function probe(id), which inserts a row and returns the PostgreSQL timeline ID in
// hexadecimal. On a standby the function returns an empty string.
const probeSchema = `CREATE TABLE probe (id text PRIMARY KEY);
	CREATE FUNCTION probe(id text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN
		IF pg_is_in_recovery() THEN RETURN ''; END IF;
		INSERT INTO probe VALUES (id);
		RETURN left(pg_walfile_name(pg_current_wal_lsn()), 8);
	END $$`

// databaseCommitProbe tries to commit a row on every host four times a second. It uses psql and no code of the
// product. The results show when the database accepts writes again, and whether two hosts confirm commits at the same
// time.
type databaseCommitProbe struct {
	attemptCount atomic.Uint64

	mu               sync.Mutex
	confirmedCommits []ledger.AcknowledgedCommand
}

const probeInterval = 250 * time.Millisecond

func (p *databaseCommitProbe) run(ctx context.Context, h *testHost) {
	for ctx.Err() == nil {
		p.commitUntilDisconnected(ctx, h)
		time.Sleep(probeInterval)
	}
}

// commitUntilDisconnected commits rows over one database connection until the connection ends. It never cancels a
// commit: if a commit is cancelled while it waits for the standby, PostgreSQL still reports success.
func (p *databaseCommitProbe) commitUntilDisconnected(ctx context.Context, h *testHost) {
	cmd := h.database.newCommand(ctx, "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", h.database.dir, "-U", "postgres")
	in, err := cmd.StdinPipe()
	if err != nil {
		return
	}

	out, err := cmd.StdoutPipe()
	if err != nil || cmd.Start() != nil {
		return
	}
	defer func() {
		_ = in.Close()
		_ = cmd.Wait()
	}()

	for answers := bufio.NewScanner(out); ; time.Sleep(probeInterval) {
		a := ledger.AcknowledgedCommand{Client: h.name, Command: rand.Text(), SentAt: time.Now()}
		attempt := p.attemptCount.Add(1)
		if _, err := fmt.Fprintf(in, "SELECT probe('%s');\n", a.Command); err != nil || !answers.Scan() {
			return
		}

		if timeline, err := strconv.ParseUint(answers.Text(), 16, 32); err == nil {
			// The position combines the PostgreSQL timeline and the attempt number. It decreases only if an old primary
			// confirms a commit after the new primary has confirmed one.
			a.Positions = []ledger.Position{{Stream: "timeline<<32|attempt", Seq: timeline<<32 | attempt}}
			p.mu.Lock()
			a.ReceivedAt = time.Now()
			p.confirmedCommits = append(p.confirmedCommits, a)
			p.mu.Unlock()
		}
	}
}

// copyConfirmedCommits returns the confirmed commits in order.
func (p *databaseCommitProbe) copyConfirmedCommits() []ledger.AcknowledgedCommand {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.confirmedCommits)
}

// missingCommits returns the confirmed commits that a host does not have.
func (p *databaseCommitProbe) missingCommits(ctx context.Context, h *testHost) ([]ledger.AcknowledgedCommand, error) {
	rows, err := h.database.query(ctx, "postgres", "SELECT id FROM probe")
	return slices.DeleteFunc(p.copyConfirmedCommits(), func(a ledger.AcknowledgedCommand) bool {
		return strings.Contains(rows, a.Command)
	}), err
}
