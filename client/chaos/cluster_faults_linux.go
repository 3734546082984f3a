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
	failed          error
	databaseChanges int             // counts stops and restarts of the database
	failoverTimes   []time.Duration // from killing the owner until another server answered for the room
}

// readersPerServer is the number of goroutines that check each server for stale reads.
const readersPerServer = 8

// inject injects faults until the deadline and leaves all servers running.
func (s *clusterFaults) inject(ctx context.Context, until time.Time) error {
	watching, stop := context.WithCancel(ctx)
	defer stop()
	var all sync.WaitGroup
	all.Go(func() { s.watchOwner(watching) })
	for _, server := range slices.Repeat(s.cluster.addresses(), readersPerServer) {
		random := rand.New(rand.NewPCG(s.random.Uint64(), 0)) //nolint:gosec // runs must be reproducible
		all.Go(func() { s.room.checkStaleReads(watching, random, server) })
	}
	votes, err := s.room.startSecretVote(ctx, time.Until(until), s.random)
	if err != nil {
		return err
	}
	s.kinds = []func() error{s.kill, s.kill, s.kill, s.freeze, s.freeze, s.freeze, s.killDatabase, s.skewRandomClock, s.resetConnections, s.resetConnections, s.resetConnections}
	err = s.injectUntil(ctx, until, s.err)
	s.recovering.Wait()
	err = errors.Join(err, s.err(), s.room.waitHealthy())
	if err == nil {
		err = votes.closeAndVerify(ctx)
	}
	stop()
	all.Wait()
	return err
}

// watchOwner reports each change of owner to the ledger as a kill, because the new owner knows only what is in the
// database.
func (s *clusterFaults) watchOwner(ctx context.Context) {
	last := ""
	for ctx.Err() == nil {
		if server, term := s.cluster.owner(ctx); term != "" && term != last {
			if last != "" {
				s.room.ledger.RecordKill()
			}
			last = term
			s.room.ledger.Note("server %d owns the room", server+1)
		}
		time.Sleep(300 * time.Millisecond)
	}
}

func (s *clusterFaults) err() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failed
}

func (s *clusterFaults) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failed = errors.Join(s.failed, err)
}

// pickVictim picks a running server: the room's owner half of the time, otherwise a random one. It returns -1 if that
// server is down or is the last one running.
func (s *clusterFaults) pickVictim() (server int, owner bool) {
	has, _ := s.cluster.owner(context.Background())
	server = has
	if server < 0 || s.random.IntN(2) == 0 {
		server = s.random.IntN(len(s.cluster.servers))
	}
	if s.cluster.upCount() < 2 || !s.cluster.isUp(server) {
		return -1, false
	}
	return server, server == has
}

func (s *clusterFaults) kill() error {
	one, owner := s.pickVictim()
	if one < 0 {
		return nil
	}
	duration := time.Duration(1000+s.random.IntN(4000)) * time.Millisecond
	s.cluster.markUp(one, false)
	s.cluster.servers[one].kill()
	s.record("kills", "server %d is killed", one+1)
	if owner {
		s.counts["kills of the room's owner"]++
		s.recovering.Go(s.measureFailover)
	}
	s.recovering.Go(func() {
		time.Sleep(duration)
		if err := s.cluster.start(one); err != nil {
			s.fail(err)
		}
	})
	return nil
}

// measureFailover records how soon the room answers after its owner was killed. It discards the sample if the database
// stopped or restarted meanwhile.
func (s *clusterFaults) measureFailover() {
	away, began := s.databaseChangeCount(), time.Now()
	if err := s.room.waitHealthy(); err != nil {
		s.fail(err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.databaseChanges == away {
		s.failoverTimes = append(s.failoverTimes, time.Since(began))
	}
}

func (s *clusterFaults) databaseChangeCount() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.databaseChanges
}

func (s *clusterFaults) failoverSummary() string {
	if len(s.failoverTimes) == 0 {
		return "no failover: the room's owner was never killed"
	}
	slices.Sort(s.failoverTimes)
	return fmt.Sprintf("failover time: median %s, maximum %s", s.failoverTimes[len(s.failoverTimes)/2].Round(10*time.Millisecond), s.failoverTimes[len(s.failoverTimes)-1].Round(10*time.Millisecond))
}

func (s *clusterFaults) freeze() error {
	one, owner := s.pickVictim()
	if one < 0 {
		return nil
	}
	duration := time.Duration(100+s.random.IntN(4900)) * time.Millisecond
	process := s.cluster.servers[one].process
	s.cluster.markUp(one, false)
	if err := pause(process, true); err != nil {
		return fmt.Errorf("pause server %d: %w", one+1, err)
	}
	s.record("pauses", "server %d is paused for %s", one+1, duration)
	if owner {
		s.counts["pauses of the room's owner"]++
	}
	s.recovering.Go(func() {
		time.Sleep(duration)
		s.room.ledger.Note("server %d resumes", one+1)
		if err := pause(process, false); err != nil {
			s.fail(err)
		}
		s.cluster.markUp(one, true)
	})
	return nil
}

func (s *clusterFaults) killDatabase() error {
	duration := time.Duration(100+s.random.IntN(9900)) * time.Millisecond
	s.mu.Lock()
	s.databaseChanges++
	s.mu.Unlock()
	s.record("database outages", "the database is killed and stays down for %s", duration)
	s.cluster.database.kill()
	time.Sleep(duration)
	err := s.cluster.database.start(context.Background())
	s.room.ledger.Note("the database is back")
	s.mu.Lock()
	s.databaseChanges++
	s.mu.Unlock()
	return err
}

func (s *clusterFaults) skewRandomClock() error {
	one := s.cluster.servers[s.random.IntN(len(s.cluster.servers))]
	return s.skewClock(one)
}
