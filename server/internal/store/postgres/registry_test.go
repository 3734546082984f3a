package postgres_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"phonghop/server/internal/cluster"
	"phonghop/server/internal/store/postgres"
	"phonghop/server/internal/store/postgres/pgtest"
)

// openRegistry opens a registry with one room.
func openRegistry(t *testing.T, url string) *postgres.Registry {
	t.Helper()
	r, err := postgres.OpenRegistry(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(r.Close)
	err = errors.Join(
		r.PrepareRoom(t.Context(), cluster.Room{Name: "xa_1", Port: 9101}),
		r.AddRoom(t.Context(), cluster.Room{Name: "xa_1", Port: 9101}),
	)
	if err != nil {
		t.Fatal(err)
	}

	return r
}

func newClusterMember(n int) cluster.Member {
	return cluster.Member{Address: fmt.Sprintf("10.0.0.%d:7", n), RunID: "run", LeaseDuration: time.Duration(n) * 1500 * time.Millisecond}
}

// heartbeat sends a heartbeat. It retries, because a database crash leaves dead connections in the pool.
func heartbeat(t *testing.T, r *postgres.Registry, m *cluster.Member) (v cluster.RegistrySnapshot) {
	t.Helper()
	var err error
	for range 10 {
		m.HeartbeatCount++
		if v, err = r.Heartbeat(t.Context(), *m); err == nil {
			return v
		}
	}

	t.Fatal(err)
	return v
}

func acquire(t *testing.T, r *postgres.Registry, lastSeen cluster.Member, owner *cluster.Member) bool {
	t.Helper()
	ok, err := r.Acquire(t.Context(), heartbeat(t, r, owner).Rooms[0], lastSeen, *owner)
	if err != nil {
		t.Fatal(err)
	}
	return ok
}

func TestOneNodeAcquiresARoom(t *testing.T) {
	r := openRegistry(t, pgtest.Database(t))
	a := newClusterMember(1)

	room := heartbeat(t, r, &a).Rooms[0]
	for term := range int64(5) {
		room.OwnershipTerm = term
		var winners atomic.Int32
		var wg sync.WaitGroup
		for i := range 8 {
			wg.Go(func() {
				ok, err := r.Acquire(t.Context(), room, cluster.Member{}, newClusterMember(i))
				if err != nil {
					t.Error(err)
				}
				if ok {
					winners.Add(1)
				}
			})
		}

		wg.Wait()
		if n := winners.Load(); n != 1 {
			t.Errorf("term %d has %d owners", term, n)
		}
	}
}

func TestNewHeartbeatPreventsRoomTakeover(t *testing.T) {
	r := openRegistry(t, pgtest.Database(t))
	a := newClusterMember(1)
	b := newClusterMember(2)
	acquire(t, r, cluster.Member{}, &a)
	seen := a
	heartbeat(t, r, &a)
	if acquire(t, r, seen, &b) || !acquire(t, r, a, &b) {
		t.Fatal("a room must be acquired only if its owner's last heartbeat was seen")
	}

	a.IsShuttingDown = true
	v := heartbeat(t, r, &a)
	if v.Rooms[0].OwnerID != b.ID() || v.Rooms[0].LeaseDuration != b.LeaseDuration || !slices.Equal(v.Members, []cluster.Member{a, b}) {
		t.Errorf("heartbeat() = %+v", v)
	}

	next := cluster.Member{Address: a.Address, RunID: "next", HeartbeatCount: 7, IsJoining: true}
	heartbeat(t, r, &next)
	if _, err := r.Heartbeat(t.Context(), a); !errors.Is(err, cluster.ErrNodeReplaced) {
		t.Errorf("Heartbeat of a replaced node: %v", err)
	}
	if err := r.Deregister(t.Context(), next); err != nil {
		t.Error(err)
	}
	if v := heartbeat(t, r, &b); len(v.Members) != 1 {
		t.Errorf("members: %+v", v.Members)
	}
}

// A node that takes over a room must wait for a running heartbeat of the node that serves the room. Here the serving
// node has no registry row yet, so a row lock alone would not cause this wait.
func TestRoomTakeoverWaitsForRunningHeartbeat(t *testing.T) {
	r := openRegistry(t, pgtest.Database(t))
	a := newClusterMember(1)
	seen := a
	a.HeartbeatCount++

	commit, err := r.BeginHeartbeat(t.Context(), a)
	if err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
	defer cancel()

	if ok, _ := r.Acquire(ctx, cluster.Room{Name: "xa_1"}, seen, newClusterMember(2)); ok {
		t.Error("acquired during the owner's heartbeat")
	}

	_ = commit() // the database may have timed the transaction out
}

// A node's request to release a room times out, and the node then acquires the room again. If the old request reaches
// the database later, it must have no effect.
func TestDelayedRoomReleaseIsIgnored(t *testing.T) {
	r := openRegistry(t, pgtest.Database(t))
	a := newClusterMember(1)
	acquire(t, r, cluster.Member{}, &a)
	first := heartbeat(t, r, &a).Rooms[0]
	acquire(t, r, cluster.Member{}, &a)
	if err := r.Release(t.Context(), first); err != nil || heartbeat(t, r, &a).Rooms[0].OwnerID != a.ID() {
		t.Errorf("an earlier term released the room: %v", err)
	}
	if err := r.Release(t.Context(), heartbeat(t, r, &a).Rooms[0]); err != nil || heartbeat(t, r, &a).Rooms[0].OwnerID != "" {
		t.Errorf("the room was not released: %v", err)
	}
}

// After a failover, the former primary still accepts statements but has no synchronous standby. A heartbeat sent to
// that database must fail.
func TestHeartbeatFailsWithoutSynchronousStandby(t *testing.T) {
	server := pgtest.Start(t)
	r := openRegistry(t, server.Database(t))
	a := newClusterMember(1)
	heartbeat(t, r, &a)
	server.Exec(t, "postgres", `ALTER SYSTEM SET synchronous_standby_names = 'gone'`)
	server.Kill()
	if err := server.Run(); err != nil {
		t.Fatal(err)
	}

	for timeouts := 0; timeouts < 2; {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		a.HeartbeatCount++
		if _, err := r.Heartbeat(ctx, a); err == nil {
			t.Fatal("a heartbeat succeeded that no standby has")
		}
		if ctx.Err() != nil {
			timeouts++
		}
		cancel()
	}
}

// Heartbeats must not be stored in an unlogged table, because crash recovery and failover empty such tables.
func TestHeartbeatsSurviveACrash(t *testing.T) {
	server := pgtest.Start(t)
	r := openRegistry(t, server.Database(t))
	a := newClusterMember(1)
	b := newClusterMember(2)
	acquire(t, r, cluster.Member{}, &a)
	seen := a
	heartbeat(t, r, &a)
	server.Kill()
	if _, err := r.Heartbeat(t.Context(), a); err == nil || errors.Is(err, cluster.ErrNodeReplaced) {
		t.Errorf("a heartbeat without a database: %v", err)
	}
	if err := server.Run(); err != nil {
		t.Fatal(err)
	}

	if acquire(t, r, seen, &b) {
		t.Error("the owner's last heartbeat was forgotten")
	}
}

func TestRoomHostNames(t *testing.T) {
	r := openRegistry(t, pgtest.Database(t))
	a := newClusterMember(1)
	add := func(room cluster.Room) error {
		if err := r.PrepareRoom(t.Context(), room); err != nil {
			return err
		}
		return r.AddRoom(t.Context(), room)
	}

	for i, c := range []struct{ got, want error }{
		{add(cluster.Room{Name: "xa_2", Host: "b.example"}), nil},
		{add(cluster.Room{Name: "xa_3", Host: "c.example"}), nil},
		{add(cluster.Room{Name: "xa_4", Host: "c.example"}), postgres.ErrRoomExists},
		{add(cluster.Room{Name: "xa_4"}), postgres.ErrInvalidRoomAddress},
		{add(cluster.Room{Name: "xa_4", Host: "10.0.0.1"}), postgres.ErrInvalidRoomAddress},
		{r.SetHost(t.Context(), "xa_1", "d.example:443"), postgres.ErrInvalidRoomAddress},
		{r.SetHost(t.Context(), "xa_1", "b.example"), postgres.ErrRoomExists},
		{r.SetHost(t.Context(), "xa_2", ""), postgres.ErrInvalidRoomAddress},
		{r.SetHost(t.Context(), "xa_9", "d.example"), postgres.ErrNoSuchRoom},
		{r.SetHost(t.Context(), "xa_1", ""), nil},
		{r.SetHost(t.Context(), "xa_1", "a.example"), nil},
	} {
		if !errors.Is(c.got, c.want) {
			t.Errorf("case %d: %v, want %v", i, c.got, c.want)
		}
	}

	if rooms := heartbeat(t, r, &a).Rooms; len(rooms) != 3 || rooms[0].Host != "a.example" || rooms[0].Port != 9101 || rooms[1].Port != 0 {
		t.Errorf("rooms = %+v", rooms)
	}
}

// One node is paused during a write, and a second node takes over its room. When the first node resumes, its write must
// be rejected.
func TestPausedNodeCannotWriteAfterRoomTakeover(t *testing.T) {
	url := pgtest.Database(t)
	openRegistry(t, url)
	open := func() *postgres.DB {
		db, err := postgres.Room{Schema: postgres.RoomSchemaName("xa_1"), Claim: pgtest.AcquireRoom(t, url, "xa_1")}.Open(t.Context(), url)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = db.Close() })
		return db
	}

	first := open()
	if err := first.Log().Append(t.Context(), singleEntryBatch("meeting/m", 1)); err != nil {
		t.Fatal(err)
	}

	paused := make(chan struct{})
	resume := make(chan struct{})
	writeErr := make(chan error)

	go func() {
		writeErr <- first.RunDuringWrite(t.Context(), func() {
			close(paused)
			<-resume
		})
	}()

	<-paused
	second := open()
	if err := second.Log().Append(t.Context(), singleEntryBatch("meeting/m", 2)); err != nil {
		t.Fatal(err)
	}

	close(resume)
	if err := <-writeErr; !errors.Is(err, postgres.ErrOwnershipLost) {
		t.Errorf("the paused write: %v", err)
	}
	if err := first.Log().Append(t.Context(), singleEntryBatch("meeting/m", 3)); !errors.Is(err, postgres.ErrOwnershipLost) {
		t.Errorf("a later write by the previous owner: %v", err)
	}
	if n := countEntries(t, second.Log(), "meeting/m"); n != 2 {
		t.Errorf("stored entries = %d", n)
	}
}
