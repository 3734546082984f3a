//go:build unix

package postgres_test

import (
	"bytes"
	"context"
	"errors"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"testing"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/cluster"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
)

// primaryAndStandby is a primary with a synchronous standby.
type primaryAndStandby struct {
	primary, standby *pgtest.Server
	primaryURL       string // URL of the primary alone
	multiHostURL     string // URL of both hosts, the primary first
}

func startPrimaryAndStandby(t *testing.T) primaryAndStandby {
	t.Helper()
	p := primaryAndStandby{primary: pgtest.Start(t)}
	p.primaryURL = p.primary.Database(t)
	p.standby = p.primary.StartStandby(t)
	p.multiHostURL = pgtest.MultiHostURL(t, p.primaryURL, p.primary, p.standby)
	return p
}

const waitingCommitsSQL = ` FROM pg_stat_activity WHERE wait_event = 'SyncRep'`

// interruptWaitingCommit waits until a commit is blocked waiting for the standby. It then interrupts the commit with
// pg_cancel_backend or pg_terminate_backend. The committed data is then visible only on the primary.
func (p primaryAndStandby) interruptWaitingCommit(t *testing.T, function string) {
	t.Helper()
	p.primary.WaitUntilTrue(t, `(SELECT count(`+function+`(pid)) > 0`+waitingCommitsSQL+`)`)
}

func (p primaryAndStandby) failover(t *testing.T) {
	t.Helper()
	p.primary.Kill()
	p.standby.Promote(t)
}

func runAsync(f func() error) <-chan error {
	done := make(chan error, 1)
	go func() { done <- f() }()
	return done
}

func awaitResult(t *testing.T, done <-chan error) error {
	t.Helper()
	select {
	case err := <-done:
		return err
	case <-time.After(30 * time.Second):
		t.Fatal("timed out waiting for the result")
		return nil
	}
}

// shortTimeoutContext returns a context with a short timeout, for a call that is expected to block.
func shortTimeoutContext(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	t.Cleanup(cancel)
	return ctx
}

func mustAppend(t *testing.T, l engine.Log, seq uint64) {
	t.Helper()
	if err := l.Append(t.Context(), singleEntryBatch("meeting/m", seq)); err != nil {
		t.Fatalf("append %d: %v", seq, err)
	}
}

// A commit that has not reached the standby is neither acknowledged nor readable, regardless of why PostgreSQL stopped
// waiting for the standby. After a failover, the write is reported as failed.
func TestLocalCommitIsNotAcknowledged(t *testing.T) {
	for name, endWait := range map[string]func(*testing.T, primaryAndStandby){
		"cancelled":  func(t *testing.T, p primaryAndStandby) { p.interruptWaitingCommit(t, "pg_cancel_backend") },
		"terminated": func(t *testing.T, p primaryAndStandby) { p.interruptWaitingCommit(t, "pg_terminate_backend") },
		"primary restarted": func(t *testing.T, p primaryAndStandby) {
			p.primary.WaitUntilTrue(t, `EXISTS (SELECT`+waitingCommitsSQL+`)`)
			p.primary.Kill()
			if err := p.primary.Run(); err != nil {
				t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := startPrimaryAndStandby(t)
			p.primary.Exec(t, "postgres", `ALTER ROLE phonghop SET client_min_messages = error`) // hides the warning
			l := openAt(t, p.multiHostURL).Log()
			mustAppend(t, l, 1)
			p.standby.StopReplication(t)
			done := runAsync(func() error { return l.Append(t.Context(), singleEntryBatch("meeting/m", 2)) })
			endWait(t, p)

			_, found, _ := l.Receipt(shortTimeoutContext(t), "meeting/m", singleEntryBatch("meeting/m", 2).Receipts[0].CommandKey)
			if found {
				t.Error("a repeated command would be answered from the local commit")
			}
			if saved, _ := l.Load(shortTimeoutContext(t), "meeting/m", 1); len(saved.Entries) > 1 {
				t.Error("the local commit was loaded")
			}

			p.failover(t)
			if err := awaitResult(t, done); !errors.Is(err, postgres.ErrUnavailable) {
				t.Fatalf("a write that the standby never had: %v, want ErrUnavailable", err)
			}

			mustAppend(t, l, 2)
			if n := countEntries(t, l, "meeting/m"); n != 2 {
				t.Errorf("%d entries, want 2", n)
			}
		})
	}
}

// If the writer's commit times out before the standby has it, the write is not reported as successful. It is
// acknowledged when the standby is reachable again.
func TestTimedOutCommitWaitsForStandby(t *testing.T) {
	p := startPrimaryAndStandby(t)
	l := openAt(t, p.primaryURL).Log()
	p.standby.StopReplication(t)
	done := runAsync(func() error { return l.Append(t.Context(), singleEntryBatch("meeting/m", 1)) })

	// the commit timed out, and the writer is checking its outcome
	p.primary.WaitUntilTrue(t, `EXISTS (SELECT`+waitingCommitsSQL+` AND query <> 'commit')`)
	select {
	case err := <-done:
		t.Fatalf("answered without the standby: %v", err)
	default:
	}

	p.standby.ReplicateFrom(t, p.primary)
	if err := awaitResult(t, done); err != nil {
		t.Fatal(err)
	}

	p.failover(t)
	if n := countEntries(t, openAt(t, p.multiHostURL).Log(), "meeting/m"); n != 1 {
		t.Errorf("%d entries, want 1", n)
	}
}

// While a commit waits for the standby, data from earlier acknowledged commits stays readable.
func TestReadsContinueWithoutStandby(t *testing.T) {
	p := startPrimaryAndStandby(t)
	l := openAt(t, p.multiHostURL).Log()
	mustAppend(t, l, 1)
	p.standby.StopReplication(t)
	done := runAsync(func() error { return l.Append(t.Context(), singleEntryBatch("meeting/m", 2)) })
	p.primary.WaitUntilTrue(t, `EXISTS (SELECT`+waitingCommitsSQL+`)`)
	if n := countEntries(t, l, "meeting/m"); n != 1 {
		t.Errorf("%d entries, want 1", n)
	}

	p.standby.ReplicateFrom(t, p.primary)
	if err := awaitResult(t, done); err != nil {
		t.Fatal(err)
	}
}

// A server that opens a room could read data that the room's previous server committed but the standby has not
// received. To prevent this, Open makes a commit and waits until the standby has it, and with it all earlier commits.
func TestOpenWaitsForStandby(t *testing.T) {
	p := startPrimaryAndStandby(t)
	if err := openAt(t, p.primaryURL).Close(); err != nil {
		t.Fatal(err)
	}

	p.standby.StopReplication(t)
	done := runAsync(func() error {
		db, err := postgres.Open(t.Context(), p.primaryURL)
		if err == nil {
			err = db.Close()
		}
		return err
	})

	for len(done) == 0 {
		p.primary.Exec(t, "postgres", `SELECT pg_cancel_backend(pid)`+waitingCommitsSQL)
	}

	if err := <-done; !errors.Is(err, postgres.ErrUnavailable) {
		t.Errorf("Open: %v, want ErrUnavailable", err)
	}
}

// In a cluster, PINs and sessions are not written through the room's write connection. If such a commit is cancelled
// while it waits for the standby, it must not be reported as successful. A retry must not succeed without the standby
// either, even though the primary already has the data.
func TestSharedDirectoryWritesWaitForStandby(t *testing.T) {
	p := startPrimaryAndStandby(t)
	registry, err := postgres.OpenRegistry(t.Context(), p.primaryURL)
	if err != nil {
		t.Fatal(err)
	}
	defer registry.Close()

	ctx := t.Context()
	directory := registry.SharedDirectory("a")
	added := cluster.Room{Name: "b", Port: 2}
	accounts := directory.Accounts()
	token := account.TokenHash{1}
	if _, err := accounts.SetSecret(ctx, "p1", "old"); err != nil {
		t.Fatal(err)
	}

	session := account.StoredSession{TokenHash: token}
	session.ID = "s"
	session.Person = "p1"
	session.StartedAt = time.Now()
	session.ExpiresAt = time.Now().Add(time.Hour)
	if _, err := accounts.AddSession(ctx, session, "old", 5, session.StartedAt); err != nil {
		t.Fatal(err)
	}

	p.standby.StopReplication(t)
	for _, c := range []struct {
		name string
		call func() error
	}{
		{"claim an id", func() error {
			_, err := directory.Claim(ctx, "p2")
			return err
		}},
		{"add a room", func() error { return registry.AddRoom(ctx, added) }},
		{"prepare it again", func() error { return registry.PrepareRoom(ctx, added) }},
		{"sign out", func() error {
			_, err := accounts.EndSession(ctx, token)
			return err
		}},
		{"look up the ended session", func() error {
			_, err := accounts.Session(ctx, token)
			return err
		}},
		{"change the PIN", func() error {
			_, err := accounts.ChangeSecret(ctx, "p1", "old", "new", token)
			return err
		}},
		{"read the changed PIN", func() error {
			_, err := accounts.Secret(ctx, "p1")
			return err
		}},
	} {
		for attempt := range 2 {
			done := runAsync(c.call)
			for len(done) == 0 {
				p.primary.Exec(t, "postgres", `SELECT pg_cancel_backend(pid)`+waitingCommitsSQL)
			}
			if err := <-done; !errors.Is(err, postgres.ErrUnavailable) {
				t.Errorf("%s, attempt %d: %v, want ErrUnavailable", c.name, attempt+1, err)
			}
		}
	}
}

// No setting of the server, the role or the URL makes a commit asynchronous.
func TestSynchronousCommitCannotBeWeakened(t *testing.T) {
	p := startPrimaryAndStandby(t)
	registry, err := postgres.OpenRegistry(t.Context(), p.primary.Database(t)+"&synchronous_commit=off")
	if err != nil {
		t.Fatal(err)
	}
	defer registry.Close()

	l := openAt(t, p.primaryURL).Log()
	p.primary.SetConfig(t, "synchronous_commit", "local") // after the writer has connected
	p.standby.StopReplication(t)

	writes := []<-chan error{
		runAsync(func() error { return l.Append(t.Context(), singleEntryBatch("meeting/m", 1)) }),
		runAsync(func() error { return registry.PrepareRoom(t.Context(), cluster.Room{Name: "a", Port: 1}) }),
	}
	for !p.primary.IsTrue(t, `(SELECT count(*) = 2`+waitingCommitsSQL+`)`) {
		if len(writes[0])+len(writes[1]) > 0 {
			t.Fatal("a write returned without the standby")
		}
	}

	p.standby.ReplicateFrom(t, p.primary)
	for _, done := range writes {
		if err := awaitResult(t, done); err != nil {
			t.Error(err)
		}
	}
}

// The standby was promoted to primary, but the old primary still runs and is the first host in the URL. A write that is
// blocked on the old primary must return. Later writes and reads must go to the new primary.
func TestWritesSwitchFromOldPrimaryToNewPrimary(t *testing.T) {
	p := startPrimaryAndStandby(t)
	db := openAt(t, p.multiHostURL)
	l := db.Log()
	mustAppend(t, l, 1)
	p.standby.StopReplication(t)
	done := runAsync(func() error { return l.Append(t.Context(), singleEntryBatch("meeting/m", 2)) })
	p.primary.WaitUntilTrue(t, `EXISTS (SELECT`+waitingCommitsSQL+`)`)
	p.standby.Promote(t)
	promoted := time.Now()
	if err := awaitResult(t, done); !errors.Is(err, postgres.ErrUnavailable) {
		t.Fatalf("the hanging write: %v, want ErrUnavailable", err)
	}

	mustAppend(t, l, 2)
	t.Logf("writes resumed %v after the promotion", time.Since(promoted))
	mustAppend(t, l, 3)
	if n := countEntries(t, l, "meeting/m"); n != 3 {
		t.Errorf("%d entries, want 3", n)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}

	mustAppend(t, openAt(t, p.multiHostURL+"&application_name=restarted").Log(), 4)
}

// If the first host in the URL does not respond, connections to the primary are not delayed. The test logs the total
// connection time.
func TestUnresponsiveFirstHostDoesNotDelayConnection(t *testing.T) {
	u, err := url.Parse(pgtest.Database(t))
	if err != nil {
		t.Fatal(err)
	}

	dir, err := os.MkdirTemp("", "silent") // a socket path must be short
	if err != nil {
		t.Fatal(err)
	}

	silent, err := net.Listen("unix", filepath.Join(dir, ".s.PGSQL.5432"))
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = errors.Join(silent.Close(), os.RemoveAll(dir)) })
	attempts := make(chan net.Conn, 1000)
	go func() {
		for c, err := silent.Accept(); err == nil; c, err = silent.Accept() {
			attempts <- c
		}
	}()

	q := u.Query()
	q.Set("host", dir+","+q.Get("host"))
	u.RawQuery = q.Encode()
	began := time.Now()
	l := openAt(t, u.String()).Log()
	mustAppend(t, l, 1)
	countEntries(t, l, "meeting/m")
	t.Logf("opened, written and read in %v", time.Since(began))

	for len(attempts) > 0 {
		c := <-attempts
		startup := make([]byte, 1024)
		n, _ := c.Read(startup)
		if !bytes.Contains(startup[:n], []byte("phonghop probe")) {
			t.Errorf("a working connection waited for the silent host: %q", startup[:n])
		}
		_ = c.Close()
	}
}
