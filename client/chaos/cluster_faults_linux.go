package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"
)

// clusterFaults injects faults into a cluster. Faults may overlap.
type clusterFaults struct {
	faultSchedule
	cluster    *cluster
	recovering sync.WaitGroup // waits for servers that are down or paused

	mu              sync.Mutex
	failure         error
	databaseChanges int             // counts stops and restarts of the database
	failoverTimes   []time.Duration // from killing the owner until another server answered for the room
}

// readersPerServer is the number of goroutines that check each server for stale reads.
const readersPerServer = 8

// inject injects faults until the deadline and leaves all servers running.
func (f *clusterFaults) inject(ctx context.Context, deadline time.Time) error {
	watching, stop := context.WithCancel(ctx)
	defer stop()
	var all sync.WaitGroup
	all.Go(func() { f.watchOwner(watching) })
	for _, server := range slices.Repeat(f.cluster.addresses(), readersPerServer) {
		random := rand.New(rand.NewPCG(f.random.Uint64(), 0)) //nolint:gosec // runs must be reproducible
		all.Go(func() { f.room.checkStaleReads(watching, random, server) })
	}
	votes, err := f.room.startSecretVote(ctx, time.Until(deadline), f.random)
	if err != nil {
		return err
	}
	f.faults = []func() error{f.kill, f.kill, f.kill, f.freeze, f.freeze, f.freeze, f.killDatabase, f.skewRandomClock, f.resetConnections, f.resetConnections, f.resetConnections}
	err = f.injectUntil(ctx, deadline, f.err)
	f.recovering.Wait()
	err = errors.Join(err, f.err(), f.room.waitHealthy())
	if err == nil {
		err = votes.closeAndVerify(ctx)
	}
	stop()
	all.Wait()
	return err
}

// watchOwner reports each change of owner to the ledger as a kill, because the new owner knows only what is in the
// database.
func (f *clusterFaults) watchOwner(ctx context.Context) {
	last := ""
	for ctx.Err() == nil {
		if server, term := f.cluster.owner(ctx); term != "" && term != last {
			if last != "" {
				f.room.ledger.RecordKill()
			}
			last = term
			f.room.ledger.Note("server %d owns the room", server+1)
		}
		time.Sleep(300 * time.Millisecond)
	}
}

func (f *clusterFaults) err() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.failure
}

func (f *clusterFaults) fail(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.failure = errors.Join(f.failure, err)
}

// pickVictim picks a running server: the room's owner half of the time, otherwise a random one. It returns -1 if that
// server is down or is the last one running.
func (f *clusterFaults) pickVictim() (serverIndex int, isOwner bool) {
	has, _ := f.cluster.owner(context.Background())
	serverIndex = has
	if serverIndex < 0 || f.random.IntN(2) == 0 {
		serverIndex = f.random.IntN(len(f.cluster.servers))
	}
	if f.cluster.upCount() < 2 || !f.cluster.isUp(serverIndex) {
		return -1, false
	}
	return serverIndex, serverIndex == has
}

func (f *clusterFaults) kill() error {
	one, owner := f.pickVictim()
	if one < 0 {
		return nil
	}
	duration := time.Duration(1000+f.random.IntN(4000)) * time.Millisecond
	f.cluster.markUp(one, false)
	f.cluster.servers[one].kill()
	f.record("kills", "server %d is killed", one+1)
	if owner {
		f.counts["kills of the room's owner"]++
		f.recovering.Go(f.measureFailover)
	}
	f.recovering.Go(func() {
		time.Sleep(duration)
		if err := f.cluster.start(one); err != nil {
			f.fail(err)
		}
	})
	return nil
}

// measureFailover records how soon the room answers after its owner was killed. It discards the sample if the database
// stopped or restarted meanwhile.
func (f *clusterFaults) measureFailover() {
	away, began := f.databaseChangeCount(), time.Now()
	if err := f.room.waitHealthy(); err != nil {
		f.fail(err)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.databaseChanges == away {
		f.failoverTimes = append(f.failoverTimes, time.Since(began))
	}
}

func (f *clusterFaults) databaseChangeCount() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.databaseChanges
}

func (f *clusterFaults) failoverSummary() string {
	if len(f.failoverTimes) == 0 {
		return "no failover: the room's owner was never killed"
	}
	slices.Sort(f.failoverTimes)
	return fmt.Sprintf("failover time: median %s, maximum %s", f.failoverTimes[len(f.failoverTimes)/2].Round(10*time.Millisecond), f.failoverTimes[len(f.failoverTimes)-1].Round(10*time.Millisecond))
}

func (f *clusterFaults) freeze() error {
	one, owner := f.pickVictim()
	if one < 0 {
		return nil
	}
	duration := time.Duration(100+f.random.IntN(4900)) * time.Millisecond
	process := f.cluster.servers[one].process
	f.cluster.markUp(one, false)
	if err := setSuspended(process, true); err != nil {
		return fmt.Errorf("pause server %d: %w", one+1, err)
	}
	f.record("pauses", "server %d is paused for %s", one+1, duration)
	if owner {
		f.counts["pauses of the room's owner"]++
	}
	f.recovering.Go(func() {
		time.Sleep(duration)
		f.room.ledger.Note("server %d resumes", one+1)
		if err := setSuspended(process, false); err != nil {
			f.fail(err)
		}
		f.cluster.markUp(one, true)
	})
	return nil
}

func (f *clusterFaults) killDatabase() error {
	duration := time.Duration(100+f.random.IntN(9900)) * time.Millisecond
	f.mu.Lock()
	f.databaseChanges++
	f.mu.Unlock()
	f.record("database outages", "the database is killed and stays down for %s", duration)
	f.cluster.database.kill()
	time.Sleep(duration)
	err := f.cluster.database.start(context.Background())
	f.room.ledger.Note("the database is back")
	f.mu.Lock()
	f.databaseChanges++
	f.mu.Unlock()
	return err
}

func (f *clusterFaults) skewRandomClock() error {
	one := f.cluster.servers[f.random.IntN(len(f.cluster.servers))]
	return f.skewClock(one)
}
