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

// clusterFaultInjector injects faults into a cluster. Faults may overlap.
type clusterFaultInjector struct {
	faultSchedule
	cluster           *cluster
	pendingRecoveries sync.WaitGroup // waits for servers that are down or paused

	mu                          sync.Mutex
	joinedErrors                error
	databaseStopAndRestartCount int             // counts stops and restarts of the database
	failoverDurations           []time.Duration // from killing the owner until another server answered for the room
}

// staleReadCheckersPerServer is the number of goroutines that check each server for stale reads.
const staleReadCheckersPerServer = 8

// inject injects faults until the deadline and leaves all servers running.
func (f *clusterFaultInjector) inject(ctx context.Context, deadline time.Time) error {
	watching, stop := context.WithCancel(ctx)
	defer stop()

	var all sync.WaitGroup
	all.Go(func() { f.watchRoomOwner(watching) })
	for _, server := range slices.Repeat(f.cluster.addresses(), staleReadCheckersPerServer) {
		random := rand.New(rand.NewPCG(f.random.Uint64(), 0)) //nolint:gosec // runs must be reproducible
		all.Go(func() { f.room.checkStaleReads(watching, random, server) })
	}

	votes, err := f.room.startSecretVote(ctx, time.Until(deadline), f.random)
	if err != nil {
		return err
	}

	f.faultInjectors = []func() error{
		f.killServer, f.killServer, f.killServer, f.suspendServer, f.suspendServer, f.suspendServer, f.killDatabase,
		f.skewRandomClock, f.resetConnections, f.resetConnections, f.resetConnections,
	}
	err = f.injectUntil(ctx, deadline, f.err)
	f.pendingRecoveries.Wait()

	err = errors.Join(err, f.err(), f.room.waitHealthy())
	if err == nil {
		err = votes.closeAndVerify(ctx)
	}

	stop()
	all.Wait()
	return err
}

// watchRoomOwner watches which server of the cluster runs the room. When another server takes over, the previous
// server's unsaved state is lost, as after a kill. watchRoomOwner therefore records each takeover in the ledger as a
// server kill.
func (f *clusterFaultInjector) watchRoomOwner(ctx context.Context) {
	last := ""
	for ctx.Err() == nil {
		if server, term := f.cluster.queryRoomOwner(ctx); term != "" && term != last {
			if last != "" {
				f.room.ledger.RecordServerKill()
			}
			last = term
			f.room.ledger.AddTimelineNote("server %d owns the room", server+1)
		}
		time.Sleep(300 * time.Millisecond)
	}
}

func (f *clusterFaultInjector) err() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.joinedErrors
}

func (f *clusterFaultInjector) recordFailure(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.joinedErrors = errors.Join(f.joinedErrors, err)
}

// pickServerForFault picks the server for the next fault: the room's owner half of the time, otherwise a random
// server. It returns -1 if the picked server is down or is the last one running.
func (f *clusterFaultInjector) pickServerForFault() (serverIndex int, isOwner bool) {
	has, _ := f.cluster.queryRoomOwner(context.Background())
	serverIndex = has
	if serverIndex < 0 || f.random.IntN(2) == 0 {
		serverIndex = f.random.IntN(len(f.cluster.servers))
	}
	if f.cluster.runningServerCount() < 2 || !f.cluster.isServerRunning(serverIndex) {
		return -1, false
	}

	return serverIndex, serverIndex == has
}

func (f *clusterFaultInjector) killServer() error {
	one, owner := f.pickServerForFault()
	if one < 0 {
		return nil
	}

	duration := time.Duration(1000+f.random.IntN(4000)) * time.Millisecond
	f.cluster.setServerRunning(one, false)
	f.cluster.servers[one].kill()
	f.recordFault("kills", "server %d is killed", one+1)

	if owner {
		f.countByFaultKind["kills of the room's owner"]++
		f.pendingRecoveries.Go(f.measureFailover)
	}

	f.pendingRecoveries.Go(func() {
		time.Sleep(duration)
		if err := f.cluster.start(one); err != nil {
			f.recordFailure(err)
		}
	})

	return nil
}

// measureFailover records how soon the room answers again after the server that ran the room was killed. It discards
// the measurement if the database stopped or restarted during that time.
func (f *clusterFaultInjector) measureFailover() {
	away := f.countDatabaseStopsAndRestarts()
	began := time.Now()
	if err := f.room.waitHealthy(); err != nil {
		f.recordFailure(err)
	}

	f.mu.Lock()
	defer f.mu.Unlock()

	if f.databaseStopAndRestartCount == away {
		f.failoverDurations = append(f.failoverDurations, time.Since(began))
	}
}

func (f *clusterFaultInjector) countDatabaseStopsAndRestarts() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.databaseStopAndRestartCount
}

func (f *clusterFaultInjector) failoverSummary() string {
	if len(f.failoverDurations) == 0 {
		return "no failover: the room's owner was never killed"
	}

	slices.Sort(f.failoverDurations)
	return fmt.Sprintf(
		"failover time: median %s, maximum %s",
		f.failoverDurations[len(f.failoverDurations)/2].Round(10*time.Millisecond),
		f.failoverDurations[len(f.failoverDurations)-1].Round(10*time.Millisecond),
	)
}

func (f *clusterFaultInjector) suspendServer() error {
	one, owner := f.pickServerForFault()
	if one < 0 {
		return nil
	}

	duration := time.Duration(100+f.random.IntN(4900)) * time.Millisecond
	process := f.cluster.servers[one].process
	f.cluster.setServerRunning(one, false)

	if err := setSuspended(process, true); err != nil {
		return fmt.Errorf("pause server %d: %w", one+1, err)
	}

	f.recordFault("pauses", "server %d is paused for %s", one+1, duration)
	if owner {
		f.countByFaultKind["pauses of the room's owner"]++
	}

	f.pendingRecoveries.Go(func() {
		time.Sleep(duration)
		f.room.ledger.AddTimelineNote("server %d resumes", one+1)
		if err := setSuspended(process, false); err != nil {
			f.recordFailure(err)
		}
		f.cluster.setServerRunning(one, true)
	})

	return nil
}

func (f *clusterFaultInjector) killDatabase() error {
	duration := time.Duration(100+f.random.IntN(9900)) * time.Millisecond
	f.mu.Lock()
	f.databaseStopAndRestartCount++
	f.mu.Unlock()
	f.recordFault("database outages", "the database is killed and stays down for %s", duration)
	f.cluster.database.kill()
	time.Sleep(duration)
	err := f.cluster.database.start(context.Background())
	f.room.ledger.AddTimelineNote("the database is back")
	f.mu.Lock()
	f.databaseStopAndRestartCount++
	f.mu.Unlock()

	return err
}

func (f *clusterFaultInjector) skewRandomClock() error {
	one := f.cluster.servers[f.random.IntN(len(f.cluster.servers))]
	return f.skewClock(one)
}
