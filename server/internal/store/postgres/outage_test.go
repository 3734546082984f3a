//go:build unix

package postgres_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
)

func singleEntryBatch(owner string, seq uint64) engine.LogWriteBatch {
	return engine.LogWriteBatch{
		Owner: owner,
		Entries: []engine.LogEntry{
			{Stream: owner, Seq: seq, CommandID: fmt.Sprint(seq), At: time.UnixMilli(1_790_000_000_000), Body: []byte("{}")},
		},
		Receipts: []engine.Receipt{{CommandKey: engine.CommandKey{PersonID: "p", ClientID: "c", CommandID: fmt.Sprint(seq)}}},
	}
}

// countEntries returns the number of log entries of owner (for example a meeting). It also checks that their sequence
// numbers have no gaps.
func countEntries(t *testing.T, l engine.Log, owner string) uint64 {
	t.Helper()
	saved, err := l.Load(t.Context(), owner, 1)
	if err != nil {
		t.Fatal(err)
	}

	for i, e := range saved.Entries {
		if e.Seq != uint64(i+1) {
			t.Fatalf("%s: sequence number = %d, want %d", owner, e.Seq, i+1)
		}
	}

	return uint64(len(saved.Entries))
}

// The database is killed repeatedly during writes. Acknowledged writes survive, failed ones are absent, and writing
// resumes.
func TestAcknowledgedWritesSurviveDatabaseKill(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)
	db := openAt(t, address)
	l := db.Log()
	const meetings, rounds, writesPerRound = 6, 5, 200
	var done atomic.Bool
	var refused atomic.Int64

	var written [meetings]uint64
	var wg sync.WaitGroup
	acknowledged := make(chan struct{}, 1<<20)
	for i := range meetings {
		owner := fmt.Sprintf("meeting/%d", i)
		wg.Go(func() {
			for !done.Load() {
				if err := l.Append(t.Context(), singleEntryBatch(owner, written[i]+1)); err == nil {
					written[i]++
					acknowledged <- struct{}{}
				} else {
					refused.Add(1)
					if !errors.Is(err, postgres.ErrUnavailable) {
						t.Errorf("%s: %v", owner, err)
						return
					}
				}
			}
		})
	}

	for range rounds {
		for range writesPerRound {
			<-acknowledged
		}
		server.Kill()
		if err := server.Run(); err != nil {
			t.Fatal(err)
		}
	}

	done.Store(true)
	wg.Wait()

	total := uint64(0)
	for i := range meetings {
		owner := fmt.Sprintf("meeting/%d", i)
		if n := countEntries(t, l, owner); n != written[i] {
			t.Errorf("%s: %d writes acknowledged, but %d stored", owner, written[i], n)
		}
		total += written[i]
	}

	found, err := postgres.VerifyChains(t.Context(), address, "", nil)
	if err != nil || found.Events.FirstBreak != nil || found.Events.EntryCount != int(total) {
		t.Errorf("VerifyChains = %+v, %v, want %d entries", found.Events, err, total)
	}

	t.Logf("%d kills, %d acknowledged and kept, %d refused", rounds, total, refused.Load())
}

// faultProxy is a proxy between server and database that can drop the connection around a commit.
type faultProxy struct {
	url   string
	fault atomic.Int32 // dropCommit or dropCommitResponse; applied once
}

const (
	dropCommit         = iota + 1 // the commit is dropped
	dropCommitResponse            // the commit succeeds, but its response is dropped
)

func newFaultProxy(t *testing.T, address string) *faultProxy {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}

	q := u.Query()
	to := filepath.Join(q.Get("host"), ".s.PGSQL.5432")

	dir, err := os.MkdirTemp("", "cut") // a Unix socket path must be short
	if err != nil {
		t.Fatal(err)
	}

	listener, err := net.Listen("unix", filepath.Join(dir, ".s.PGSQL.5432"))
	if err != nil {
		t.Fatal(err)
	}

	q.Set("host", dir)
	u.RawQuery = q.Encode()
	c := &faultProxy{url: u.String()}
	t.Cleanup(func() { _ = errors.Join(listener.Close(), os.RemoveAll(dir)) })

	go func() {
		for {
			in, err := listener.Accept()
			if err != nil {
				return
			}
			go c.forward(in, to)
		}
	}()

	return c
}

func (c *faultProxy) forward(in net.Conn, to string) {
	out, err := net.Dial("unix", to)
	if err != nil {
		_ = in.Close()
		return
	}
	defer func() { _ = errors.Join(in.Close(), out.Close()) }()

	var dropResponse atomic.Bool
	go func() {
		defer func() { _ = errors.Join(in.Close(), out.Close()) }()

		b := make([]byte, 64<<10)
		for {
			n, err := out.Read(b)
			if err != nil || dropResponse.Load() {
				return
			}
			if _, err := in.Write(b[:n]); err != nil {
				return
			}
		}
	}()

	b := make([]byte, 64<<10)
	for {
		n, err := in.Read(b)
		if err != nil {
			return
		}

		if bytes.Contains(b[:n], []byte("commit\x00")) {
			switch c.fault.Swap(0) {
			case dropCommit:
				return
			case dropCommitResponse:
				dropResponse.Store(true)
			}
		}

		if _, err := io.Copy(out, bytes.NewReader(b[:n])); err != nil {
			return
		}
	}
}

// If the response to a commit is lost, the writer reconnects and checks whether the commit succeeded.
func TestLostCommitResponse(t *testing.T) {
	proxy := newFaultProxy(t, pgtest.Database(t))
	l := openAt(t, proxy.url).Log()
	next := uint64(1)
	for range 3 {
		proxy.fault.Store(dropCommitResponse)
		if err := l.Append(t.Context(), singleEntryBatch("meeting/m", next)); err != nil {
			t.Fatalf("Append with a lost commit response: %v", err)
		}

		next++
		proxy.fault.Store(dropCommit)
		if err := l.Append(t.Context(), singleEntryBatch("meeting/m", next)); !errors.Is(err, postgres.ErrUnavailable) {
			t.Fatalf("Append with a lost commit: %v", err)
		}
		if n := countEntries(t, l, "meeting/m"); n != next-1 {
			t.Fatalf("stored entries = %d, want %d", n, next-1)
		}
		if err := l.Append(t.Context(), singleEntryBatch("meeting/m", next)); err != nil { // retry
			t.Fatal(err)
		}

		next++
	}
}

// Writes fail after a timeout during an outage, and work again afterwards.
func TestWritesFailDuringOutage(t *testing.T) {
	server := pgtest.Start(t)
	db := openAt(t, server.Database(t))
	db.SetOutageTimeout(0)

	l := db.Log()
	if err := l.Append(t.Context(), singleEntryBatch("meeting/m", 1)); err != nil {
		t.Fatal(err)
	}

	server.Kill()
	if err := l.Append(t.Context(), singleEntryBatch("meeting/m", 2)); !errors.Is(err, postgres.ErrUnavailable) {
		t.Errorf("Append: %v", err)
	}
	if _, err := l.Load(t.Context(), "meeting/m", 1); !errors.Is(err, postgres.ErrUnavailable) {
		t.Errorf("Load: %v", err)
	}
	if err := server.Run(); err != nil {
		t.Fatal(err)
	}
	if err := l.Append(t.Context(), singleEntryBatch("meeting/m", 2)); err != nil {
		t.Errorf("Append after the outage: %v", err)
	}

	if n := countEntries(t, l, "meeting/m"); n != 2 {
		t.Errorf("stored entries = %d", n)
	}
}

func TestServerCannotWriteAfterLosingRoom(t *testing.T) {
	server := pgtest.Start(t)
	address := server.Database(t)

	first := openAt(t, address)
	if err := first.Log().Append(t.Context(), singleEntryBatch("meeting/m", 1)); err != nil {
		t.Fatal(err)
	}
	if second, err := postgres.Open(t.Context(), address); !errors.Is(err, postgres.ErrLocked) {
		t.Fatalf("a second server: %v, %v", second, err)
	}

	const cutOff = `SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory'`
	server.Exec(t, "postgres", cutOff)

	second := openAt(t, address)
	if err := second.Log().Append(t.Context(), singleEntryBatch("meeting/m", 2)); err != nil {
		t.Fatal(err)
	}

	for range 2 {
		if err := first.Log().Append(t.Context(), singleEntryBatch("meeting/m", 2)); !errors.Is(err, postgres.ErrOwnershipLost) {
			t.Errorf("write by the previous owner: %v", err)
		}
	}

	if err := second.Log().Append(t.Context(), singleEntryBatch("meeting/m", 3)); err != nil {
		t.Fatal(err)
	}

	// A server that is not writing must also detect that another server has taken over its room.
	server.Exec(t, "postgres", cutOff)
	openAt(t, address)
	second.SetCheckInterval(time.Millisecond)
	if err := second.Monitor(t.Context()); !errors.Is(err, postgres.ErrOwnershipLost) {
		t.Errorf("Monitor: %v", err)
	}
}
