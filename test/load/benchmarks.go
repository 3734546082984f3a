package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// benchRun is the state of one benchmark run. It holds the room under test and the third-party programs that our server
// is compared with.
type benchRun struct {
	room                        *testRoom
	comparisonServers           *comparisonServerSet
	isInstalledByServerName     map[string]bool // by name of the compared program
	deviceCount                 int             // maximum number of devices
	repetitionsPerMeasurement   int             // repetitions of each fast measurement
	oldMeetingCount             int             // number of old meetings for benchLargeDataSet
	waitBeforeIdleMemoryCheck   time.Duration   // wait before measuring memory a second time; 0 skips that
	joinDevicesAtLowCPUPriority bool            // arriving devices use only idle CPU time, and starve on a busy machine
	logf                        func(string, ...any)
}

// benchmark is a named measurement.
type benchmark struct {
	name string
	run  func(*benchRun, context.Context) ([]ResultRow, error)
}

// benchmarks lists the benchmarks in the order in which they run. The benchmarks that change the room's data the most
// run last, so that they do not affect the others.
var benchmarks = []benchmark{
	{"turns", (*benchRun).benchPageTurns},
	{"strokes", (*benchRun).benchAnnotations},
	{"votes", (*benchRun).benchVotes},
	{"ballots", (*benchRun).benchBallots},
	{"arrivals", (*benchRun).benchArrivalBurst},
	{"long", (*benchRun).benchLongMeeting},
	{"growth", (*benchRun).benchLargeDataSet},
}

// benchPageTurns measures the time from a page turn until the last device has received it, in small and large meetings.
// It also measures the server's memory use per device.
func (r *benchRun) benchPageTurns(ctx context.Context) (rows []ResultRow, err error) {
	baseline, err := r.measureBaselineCPU(ctx)
	if err != nil {
		return nil, err
	}

	for _, n := range slices.Compact([]int{min(20, r.deviceCount), min(100, r.deviceCount), r.deviceCount}) {
		id, err := r.room.createMeeting(ctx, n)
		if err != nil {
			return rows, err
		}

		if n >= min(100, r.deviceCount) {
			cost, err := r.measureCommandCPU(ctx, id)
			if err != nil {
				return rows, err
			}
			rows = append(rows, cpuCostRows(n, cost, baseline)...)
		}

		ours, err := r.newBroadcasterWithMemory(ctx, id, n)
		if err != nil {
			return rows, err
		}

		targets := []*broadcastServerUnderTest{ours}
		for _, p := range r.comparisonServersFor("turns") {
			payload := []byte(
				`{"type":"event","stream":"` + protocol.ItemStream(id, itemID) + `","seq":1000,"command":"` + id[2:] +
					`","at":"2026-11-24T01:31:02.512Z","by":"load-0","body":{"kind":"page.shown","v":1,"data":{"document":"d-1","version":1,"page":7}}}`,
			)
			f, err := r.comparisonServers.newBroadcaster(ctx, p, n, `"page.shown"`, payload, 1)
			if err != nil {
				return rows, err
			}
			targets = append(targets, f)
		}

		r.logf("%d devices, %d page turns on each of %d servers", n, r.repetitionsPerMeasurement, len(targets))
		err = measureInterleaved(targets, r.repetitionsPerMeasurement)
		for _, f := range targets {
			f.close()
		}

		if err != nil {
			return rows, err
		}

		rows = append(rows, pageTurnRows(n, targets, n == r.deviceCount)...)
	}

	return rows, nil
}

func cpuCostRows(n int, cost, baseline Measurement) []ResultRow {
	label := fmt.Sprintf("CPU time of a page turn with %d participants, nobody connected", n)
	rows := []ResultRow{newRow(label, cost, "target", Measurement{0.3, "ms"}, 1)}
	if baseline.Value > 0 { // if the system reports CPU time
		rows = append(rows, newRow(label, cost, "one durable write and its response", baseline, 0))
	}
	return rows
}

// pageTurnRows returns the result rows that compare our server, which is targets[0], with each of the other targets.
func pageTurnRows(n int, targets []*broadcastServerUnderTest, withMemory bool) (rows []ResultRow) {
	ours := targets[0]
	for i, f := range targets[1:] {
		limit := 1.0
		if i == 0 {
			limit = 1.3 // relative to the baseline server
		}

		rows = append(rows, newRow(
			fmt.Sprintf("page turn, until the last of %d devices has it: median", n),
			millis(ours.latencies.quantile(0.5)),
			f.name,
			millis(f.latencies.quantile(0.5)),
			limit,
		))
	}

	rows = append(rows, newRow(
		fmt.Sprintf("page turn, until the last of %d devices has it: p99", n),
		millis(ours.latencies.quantile(0.99)),
		targets[1].name,
		millis(targets[1].latencies.quantile(0.99)),
		0,
	))
	if !withMemory {
		return rows
	}

	rows = append(rows, newRow(
		"server memory per device",
		Measurement{ours.bytesPerDevice / 1e3, "KB"},
		"target",
		Measurement{60, "KB"},
		1,
	))

	for _, f := range targets[1:] {
		rows = append(rows, newRow(
			"server memory per device",
			Measurement{ours.bytesPerDevice / 1e3, "KB"},
			f.name,
			Measurement{f.bytesPerDevice / 1e3, "KB"},
			0,
		))
	}

	return rows
}

// commandBurstLimit is the number of commands that a device may send before it is rate-limited.
const commandBurstLimit = 200

// measureCommandCPU returns the server's CPU time for one command while no other device is connected.
func (r *benchRun) measureCommandCPU(ctx context.Context, meetingID string) (Measurement, error) {
	d, err := r.room.connect(ctx, r.room.people[0], nil)
	if err != nil {
		return Measurement{}, err
	}
	defer d.close()

	const rounds = 5
	var elapsed float64
	for range rounds {
		waitForIdle()
		before, err := r.room.fetchMetrics(ctx)
		if err != nil {
			return Measurement{}, err
		}

		for i := range commandBurstLimit {
			if _, err := d.sendAndWait(protocol.MeetingStream(meetingID), showPageCommand(i+1)); err != nil {
				return Measurement{}, err
			}
		}

		after, err := r.room.fetchMetrics(ctx)
		if err != nil {
			return Measurement{}, err
		}

		elapsed += after[metricCPU] - before[metricCPU]
		time.Sleep(4 * time.Second) // until the rate limit has refilled
	}

	return Measurement{elapsed * 1000 / (rounds * commandBurstLimit), "ms"}, nil
}

// voteForFirstOptionCommand returns a ballot for the first option.
func voteForFirstOptionCommand(item meeting.ItemID, vote meeting.VoteID) meeting.CastVote {
	return meeting.CastVote{Item: item, Vote: vote, Ballot: poll.Ballot{Marks: []int{0}}}
}

// newNonSecretVotePlan returns the plan of a non-secret vote.
func newNonSecretVotePlan(inAdvance bool) meeting.VotePlan {
	p, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	p.Question = "Thông qua dự thảo Nghị quyết?"
	p.InAdvance = inAdvance
	p.WaitForOffline = false
	p.Poll.Mode = poll.NamesShownLive
	return p
}

// benchVotes makes all people vote within five seconds, each on a subscribed device. It measures the time until each
// ballot is acknowledged.
func (r *benchRun) benchVotes(ctx context.Context) ([]ResultRow, error) {
	id, err := r.room.createMeeting(ctx, r.deviceCount)
	if err != nil {
		return nil, err
	}

	idle, err := r.newBroadcaster(ctx, id, r.deviceCount)
	if err != nil {
		return nil, err
	}

	rows, err := r.measureVoteAndSpeakRequestBroadcasts(ctx, id, idle)
	idle.close()
	if err != nil {
		return nil, err
	}

	err = r.room.doAsChair(
		ctx,
		id,
		meeting.PrepareVote{Item: itemID, Vote: "v-1", Plan: newNonSecretVotePlan(false)},
		meeting.OpenVote{Item: itemID, Vote: "v-1"},
	)
	if err != nil {
		return nil, err
	}

	all, err := r.subscribeAll(ctx, r.deviceCount, nil, protocol.MeetingStream(id), protocol.ItemStream(id, itemID))
	defer closeAll(all)

	if err != nil {
		return nil, err
	}

	r.logf("%d people vote within 5 s", r.deviceCount)
	elapsed, err := callEvenlyOverPeriod(r.deviceCount, 5*time.Second, func(i int) (time.Duration, error) {
		return all[i].sendAndWait(protocol.ItemStream(id, itemID), voteForFirstOptionCommand(itemID, "v-1"))
	})
	if err != nil {
		return nil, err
	}

	turn := millis(idle.latencies.quantile(0.5))
	label := fmt.Sprintf("%d people cast named ballots within 5 s, until each is acknowledged: ", r.deviceCount)
	return append(rows,
		newRow(label+"median", millis(elapsed.quantile(0.5)), "a page turn when idle", turn, 2),
		newRow(label+"p99", millis(elapsed.quantile(0.99)), "a page turn when idle", turn, 0),
	), nil
}

// measureVoteAndSpeakRequestBroadcasts measures how fast two events reach all devices: the opening of a vote and a
// request to speak. It compares both with the time for a page turn.
func (r *benchRun) measureVoteAndSpeakRequestBroadcasts(
	ctx context.Context,
	meetingID string,
	idle *broadcastServerUnderTest,
) ([]ResultRow, error) {
	if err := measureInterleaved([]*broadcastServerUnderTest{idle}, r.repetitionsPerMeasurement); err != nil {
		return nil, err
	}

	chair, err := r.room.connect(ctx, r.room.people[0], nil)
	if err != nil {
		return nil, err
	}
	defer chair.close()

	do := func(c meeting.Command) error {
		_, err := chair.sendAndWait(protocol.MeetingStream(meetingID), c)
		return err
	}
	vote := func(i int) meeting.VoteID { return meeting.VoteID(fmt.Sprint("vote-", i)) }

	prepare := func(i int) error {
		return do(meeting.PrepareVote{Item: itemID, Vote: vote(i), Plan: newNonSecretVotePlan(false)})
	}
	if err := prepare(0); err != nil {
		return nil, err
	}

	opened, err := idle.measure(
		min(20, r.repetitionsPerMeasurement),
		func(i int) error { return do(meeting.OpenVote{Item: itemID, Vote: vote(i)}) },
		func(i int) error {
			return errors.Join(do(meeting.CancelVote{Item: itemID, Vote: vote(i), Reason: "Thử"}), prepare(i+1))
		},
	)
	if err != nil {
		return nil, err
	}

	asked, err := idle.measure(
		r.repetitionsPerMeasurement,
		func(int) error { return do(meeting.RequestFloor{Item: itemID, Type: floor.NewPoint}) },
		func(int) error {
			return do(meeting.CancelFloorRequest{Item: itemID, Person: meeting.PersonID(r.room.people[0].id)})
		},
	)

	turn := millis(idle.latencies.quantile(0.5))
	return []ResultRow{
		newRow(
			fmt.Sprintf("a vote opens, until the last of %d devices has decompressed the voter roll: median", r.deviceCount),
			millis(opened.quantile(0.5)),
			"a page turn",
			turn,
			0,
		),
		newRow(
			fmt.Sprintf("a request to speak, until the last of %d devices has it: median", r.deviceCount),
			millis(asked.quantile(0.5)),
			"a page turn",
			turn,
			1.5,
		),
	}, err
}

// advanceVoteItemID returns the ID of the i-th agenda item that has an advance (written) vote.
func advanceVoteItemID(i int) meeting.ItemID { return meeting.ItemID(fmt.Sprint("written-", i)) }

// benchBallots makes all people cast ballots at the same time in five votes that are held before the meeting.
func (r *benchRun) benchBallots(ctx context.Context) ([]ResultRow, error) {
	const votes = 5
	id, err := r.room.createMeeting(ctx, r.deviceCount)
	if err != nil {
		return nil, err
	}

	for i := range votes {
		err := r.room.api.SendCommand(ctx, id, meeting.AddItem{
			ID:      advanceVoteItemID(i),
			Type:    meeting.ItemReport,
			Details: meeting.ItemDetails{Title: "Lấy ý kiến"},
		})
		if err != nil {
			return nil, err
		}

		err = r.room.doAsChair(
			ctx,
			id,
			meeting.PrepareVote{Item: advanceVoteItemID(i), Vote: "v-1", Plan: newNonSecretVotePlan(true)},
			meeting.OpenVote{Item: advanceVoteItemID(i), Vote: "v-1"},
		)
		if err != nil {
			return nil, err
		}
	}

	all, err := r.subscribeAll(ctx, r.deviceCount, nil)
	defer closeAll(all)

	if err != nil {
		return nil, err
	}

	count := votes * r.deviceCount
	messages := make([][]protocol.Message, r.deviceCount) // encode everything before the timing starts
	for i := range messages {
		for v := range votes {
			m, err := commandMessage(protocol.MeetingStream(id), voteForFirstOptionCommand(advanceVoteItemID(v), "v-1"))
			if err != nil {
				return nil, err
			}
			messages[i] = append(messages[i], m)
		}
	}

	r.logf("%d ballots at once", count)
	begin := time.Now()
	_, err = callEvenlyOverPeriod(r.deviceCount, 0, func(i int) (time.Duration, error) {
		for _, m := range messages[i] {
			if err := all[i].ws.WriteJSON(m); err != nil {
				return 0, err
			}
		}

		for range votes {
			if err := all[i].waitAnswer(); err != nil {
				return 0, err
			}
		}

		return 0, nil
	})

	elapsed := time.Since(begin)
	if err != nil {
		return nil, err
	}

	label := fmt.Sprintf("%d ballots of %d people at once, until all are durable", count, r.deviceCount)
	if !r.isInstalledByServerName["sqlite"] {
		return []ResultRow{newRow(label, millis(elapsed), "nothing", Measurement{}, 0)}, nil
	}

	same, bare, err := r.comparisonServers.measureSQLite(ctx, count, r.deviceCount)
	return []ResultRow{
		newRow(label, millis(elapsed), fmt.Sprintf("SQLite, the same rows with their keys in %d commits", votes), same, 5),
		newRow(label, millis(elapsed), "SQLite, as many bytes without keys", bare, 0),
	}, err
}

// measureSQLite measures how long SQLite takes to store an event and a command receipt for each ballot. For comparison,
// it then measures storing an equal amount of data in rows without keys.
func (t *comparisonServerSet) measureSQLite(ctx context.Context, ballots, people int) (withKeys, withoutKeys Measurement, err error) {
	folder := filepath.Join(t.dir, "sqlite")
	defer func() { _ = os.Remove(filepath.Join(folder, "rows.db")) }()

	//nolint:gosec // built by this program
	out, err := exec.CommandContext(ctx, filepath.Join(folder, "peer"), folder, strconv.Itoa(ballots), strconv.Itoa(people)).
		Output()
	withKeys.Unit, withoutKeys.Unit = "ms", "ms"

	if err == nil {
		_, err = fmt.Sscan(string(out), &withKeys.Value, &withoutKeys.Value)
	}

	return withKeys, withoutKeys, err
}
