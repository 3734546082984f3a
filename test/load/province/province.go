// Package province simulates the CPU load on a few machines when all rooms of a province meet on the same morning. Its
// assumptions are data, and are printed with the results.
package province

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"
)

// CPUCosts are measured CPU times on one core.
type CPUCosts struct {
	PerBroadcast time.Duration // per command that is broadcast, such as a page turn
	PerRecipient time.Duration // extra per device that receives it
	PerArrival   time.Duration // per device that joins and loads the meeting
	PerPINCheck  time.Duration // extra if the user enters a PIN
}

// RoomActivity describes the activity in the rooms.
type RoomActivity struct {
	Rooms, DevicesPerRoom int           // number of rooms, and of devices in each
	ArrivalWindow         time.Duration // all devices join within this time from the start
	PINShare              float64       // share of users who enter a PIN, 0 to 1
	PageTurnInterval      time.Duration // mean, per room
	VoteInterval          time.Duration // mean, per room
	VoteDuration          time.Duration // everybody votes within this time
	Duration              time.Duration // simulated time
}

// Machines describes the hosts of the rooms.
type Machines struct {
	Count, Cores int
	FailAt       time.Duration // when the first machine fails; 0 means never
	FailoverTime time.Duration // until its rooms run on other machines
}

// Result is the outcome of a simulation.
type Result struct {
	PageTurns     int           // page turns
	LatePageTurns int           // page turns slower than LatePageTurnThreshold
	PeakCPU       float64       // utilisation of the busiest machine in its busiest minute, 0 to 1
	ArrivalP99    time.Duration // time until a joining device has the meeting
}

// LatePageTurnThreshold is the page turn latency that users notice.
const LatePageTurnThreshold = 200 * time.Millisecond

// jobKind classifies a job.
type jobKind int

const (
	otherJob jobKind = iota
	turnJob
	arrivalJob
)

// cpuJob is a request for CPU time by a room.
type cpuJob struct {
	jobKind
	room        int
	requestedAt time.Duration
	queuedAt    time.Duration // when it reaches a machine
	cost        time.Duration
}

// Simulate simulates the load l on the machines m. Each machine runs its jobs in order of arrival, using all its cores.
// The generated load depends on seed but not on m, so different machine setups can be compared.
func Simulate(seed uint64, l RoomActivity, c CPUCosts, m Machines) (r Result) {
	on := make([][]cpuJob, m.Count)
	for room := range l.Rooms {
		random := rand.New(rand.NewPCG(seed, uint64(room))) //nolint:gosec // must be reproducible; not a secret
		for _, j := range l.generateRoomJobs(random, room, c) {
			machine := room % m.Count
			if m.FailAt > 0 && j.queuedAt >= m.FailAt && machine == 0 {
				machine = m.failoverMachine(room)
				j.queuedAt = max(j.queuedAt, m.FailAt+m.FailoverTime)
			}
			on[machine] = append(on[machine], j)
		}
		if m.FailAt > 0 {
			for _, j := range m.reconnectJobs(random, room, l, c) {
				machine := room % m.Count
				if machine == 0 {
					machine = m.failoverMachine(room)
				}
				on[machine] = append(on[machine], j)
			}
		}
	}
	var waits []time.Duration
	for _, jobs := range on {
		r.PeakCPU = max(r.PeakCPU, m.runJobs(jobs, func(j cpuJob, done time.Duration) {
			switch took := done - j.requestedAt; j.jobKind {
			case turnJob:
				r.PageTurns++
				if took > LatePageTurnThreshold {
					r.LatePageTurns++
				}
			case arrivalJob:
				waits = append(waits, took)
			}
		}))
	}
	slices.Sort(waits)
	r.ArrivalP99 = waits[len(waits)*99/100]
	return r
}

// generateRoomJobs returns a room's jobs if no machine fails.
func (l RoomActivity) generateRoomJobs(random *rand.Rand, room int, c CPUCosts) (all []cpuJob) {
	add := func(k jobKind, at, cost time.Duration) {
		all = append(all, cpuJob{jobKind: k, room: room, requestedAt: at, queuedAt: at, cost: cost})
	}
	within := func(d time.Duration) time.Duration { return time.Duration(random.Float64() * float64(d)) }
	for range l.DevicesPerRoom {
		cost := c.PerArrival
		if random.Float64() < l.PINShare {
			cost += c.PerPINCheck
		}
		add(arrivalJob, within(l.ArrivalWindow), cost)
	}
	broadcastCost := c.PerBroadcast + time.Duration(l.DevicesPerRoom)*c.PerRecipient
	every := func(mean time.Duration, do func(at time.Duration)) {
		for at := time.Duration(0); ; {
			at += time.Duration(random.ExpFloat64() * float64(mean))
			if at >= l.Duration {
				return
			}
			do(at)
		}
	}
	every(l.PageTurnInterval, func(at time.Duration) { add(turnJob, at, broadcastCost) })
	every(l.VoteInterval, func(at time.Duration) {
		add(otherJob, at, broadcastCost) // opening the vote
		for range l.DevicesPerRoom {
			add(otherJob, at+within(l.VoteDuration), c.PerBroadcast)
		}
	})
	return all
}

// failoverMachine returns the index of the machine that takes over the room when the room's machine fails.
func (m Machines) failoverMachine(room int) int { return 1 + room/m.Count%(m.Count-1) }

// reconnectJobs returns the jobs for a room's devices that reconnect after a machine fails. If the room was running on
// the failed machine, all its devices reconnect. Otherwise only the devices that were connected through the failed
// machine reconnect.
func (m Machines) reconnectJobs(random *rand.Rand, room int, l RoomActivity, c CPUCosts) (all []cpuJob) {
	const within = float64(time.Second)
	count, at := l.DevicesPerRoom/m.Count, m.FailAt
	if room%m.Count == 0 {
		count, at = l.DevicesPerRoom, m.FailAt+m.FailoverTime
	}
	for range count {
		at := at + time.Duration(random.Float64()*within)
		all = append(all, cpuJob{jobKind: arrivalJob, room: room, requestedAt: m.FailAt, queuedAt: at, cost: c.PerArrival})
	}
	return all
}

// runJobs simulates one machine's jobs and calls onDone with each job and its finish time. It returns the machine's CPU
// utilisation during its busiest minute.
func (m Machines) runJobs(jobs []cpuJob, onDone func(cpuJob, time.Duration)) (peakCPU float64) {
	slices.SortFunc(jobs, func(a, b cpuJob) int {
		return cmp.Or(cmp.Compare(a.queuedAt, b.queuedAt), cmp.Compare(a.room, b.room))
	})
	free := make([]time.Duration, m.Cores) // when each core becomes free
	minutes := map[time.Duration]time.Duration{}
	for _, j := range jobs {
		core := 0
		for i := range free {
			if free[i] < free[core] {
				core = i
			}
		}
		begin := max(j.queuedAt, free[core])
		free[core] = begin + j.cost
		minutes[begin/time.Minute] += j.cost
		onDone(j, free[core])
	}
	for _, worked := range minutes {
		peakCPU = max(peakCPU, min(1, float64(worked)/float64(m.Cores)/float64(time.Minute)))
	}
	return peakCPU
}
