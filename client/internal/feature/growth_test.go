package feature_test

import (
	"maps"
	"runtime"
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// workOf returns the frequent commands, and each view model as it is built the first time. A vote is open.
func workOf(t testing.TB, size agendatest.Size, user meeting.PersonID) map[string]func() {
	m := agendatest.NewSitting(t, size)
	m.MustExecute("tuong", meeting.OpenVote{Item: firstItem, Vote: "v"})
	o := newOffice(t, m, user)

	command := func(by meeting.PersonID, c meeting.Command) func() {
		return func() {
			scratch := *m
			scratch.MustExecute(by, c)
		}
	}

	work := map[string]func(){
		"check in":    command(agendatest.Member(0), meeting.RecordPresence{As: attendance.Present}),
		"turn a page": command("tuong", showPage(2)),
		"draw":        command("tuong", addStroke(t, 0)),
		"vote":        command(agendatest.Member(1), meeting.CastVote{Item: firstItem, Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}}),
	}

	for name, build := range o.models {
		work[name] = func() {
			o.view.Memo = &memo.Table{}
			o.publish()
			build()
		}
	}

	return work
}

func allocatedBytes(f func()) float64 {
	var before, after runtime.MemStats
	f()
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return float64(after.TotalAlloc - before.TotalAlloc)
}

// Four times the size costs 16 times as much if the work is quadratic. The limit allows for maps and slices that double.
func TestWorkGrowsLinearly(t *testing.T) {
	const limit = 7
	for name, sizes := range map[string][2]agendatest.Size{
		"people":   {{People: 132, Items: 2}, {People: 528, Items: 2}},
		"items":    {{People: 4, Items: 40}, {People: 4, Items: 160}},
		"meetings": {{People: 4, Items: 2, Meetings: 325}, {People: 4, Items: 2, Meetings: 1300}},
	} {
		for _, user := range []meeting.PersonID{"van", "tuong", agendatest.Member(1)} {
			small := workOf(t, sizes[0], user)
			large := workOf(t, sizes[1], user)
			for work := range small {
				if ratio := allocatedBytes(large[work]) / max(allocatedBytes(small[work]), 1024); ratio > limit {
					t.Errorf("%s, for %s: four times the %s allocate %.1f times the bytes", work, user, name, ratio)
				}
			}
		}
	}
}

func TestPageTurnCostsTheSameInAnyMeeting(t *testing.T) {
	cost := func(size agendatest.Size) float64 {
		o := newOffice(t, agendatest.NewSitting(t, size), "tuong")
		o.view.Memo = nil
		o.publish()
		return testing.AllocsPerRun(5, func() {
			if err := o.reader.TurnPage("m", 1); err != nil || len(o.device.TakeCommands()) != 1 {
				t.Fatalf("no page turn was submitted: %v", err)
			}
		})
	}
	if small, large := cost(smallOffice), cost(largeOffice); large > small || small > 10 {
		t.Errorf("%v allocations in a small meeting, and %v in a large one", small, large)
	}
}

func medianTime(f func()) time.Duration {
	times := make([]time.Duration, 15)
	for i := range times {
		start := time.Now()
		f()
		times[i] = time.Since(start)
	}
	slices.Sort(times)
	return times[len(times)/2]
}

// BenchmarkLargeOffice logs what each command and view model costs the chair in a large office, and the ratio to a small one.
// It also shows quadratic work that allocates nothing.
func BenchmarkLargeOffice(b *testing.B) {
	small := workOf(b, smallOffice, "tuong")
	large := workOf(b, largeOffice, "tuong")
	smallAgain := newOffice(b, agendatest.NewSitting(b, smallOffice), "tuong").models
	largeAgain := newOffice(b, agendatest.NewSitting(b, largeOffice), "tuong").models
	for _, name := range slices.Sorted(maps.Keys(small)) {
		b.Run(name, func(b *testing.B) {
			first := medianTime(large[name])
			b.ReportMetric(float64(first.Microseconds()), "µs-first")
			b.ReportMetric(float64(first)/float64(medianTime(small[name])), "x-small-first")
			if smallAgain[name] != nil {
				again := medianTime(func() { largeAgain[name]() })
				b.ReportMetric(float64(again.Microseconds()), "µs-unchanged")
				b.ReportMetric(float64(again)/float64(medianTime(func() { smallAgain[name]() })), "x-small-unchanged")
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
