package feature_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/replica"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// rebuilds loads all view models after an event, and names the memoised functions that ran.
func (o *office) rebuilds(event func()) string {
	o.buildAll()
	before := o.view.Memo.Builds()
	event()
	o.buildAll()

	var names []string
	for name, n := range o.view.Memo.Builds() {
		n -= before[name]
		if n > 0 {
			names = append(names, fmt.Sprint(name, " ", n))
		}
	}

	slices.Sort(names)
	return strings.Join(names, ", ")
}

func TestRebuildsPerEvent(t *testing.T) {
	for _, user := range []meeting.PersonID{"van", "tuong", agendatest.Member(1)} {
		o := newOffice(t, agendatest.NewSitting(t, smallOffice), user)
		o.MustExecute("tuong", meeting.OpenVote{Item: firstItem, Vote: "v"})
		delete(o.models, "all votes") // a page of its own

		stream := protocol.ItemStream("m", string(firstItem))
		for _, c := range []struct {
			name  string
			event func()
			want  string
		}{
			{"a second", func() { o.wait(time.Second) }, ""},
			{"a stroke", func() { o.MustExecute("tuong", addStroke(t, 0)) }, ""},
			{"a live stroke", func() { o.view.LiveStrokes = map[string][]session.LiveStroke{stream: {{}}} }, ""},
			{"a laser move", func() { o.view.Lasers = map[string]session.LaserPointer{stream: {X: 5}} }, ""},
			{"a download", func() { o.view.DownloadProgressByHash = map[string]session.DownloadProgress{"h": {CachedPages: 1}} }, ""},
			{"a pending command", func() { o.view.Outbox = []replica.OutboxCommand{{Command: showPage(2), At: o.Now}} }, ""},
			{"a page turn", func() { o.MustExecute("tuong", showPage(2)) }, "contents 1"},
			{"a request to speak", func() {
				o.MustExecute(agendatest.Member(1), meeting.RequestFloor{Item: firstItem, Type: floor.NewPoint})
			},
				"contents 1, contents without ballots 1, equal contents 1, people tab 1, presenter candidates 1, vote row 1"},
			{"a minute", func() { o.wait(time.Minute) }, "meeting list 1, vote row 1"},
			{"a check-in", func() { o.MustExecute(agendatest.Member(0), meeting.RecordPresence{As: attendance.Present}) },
				"contents 1, contents without ballots 1, equal contents 2, people tab 1, presenter candidates 1, quorum 1, recusals 1, roll call 1, seats 1, vote row 1"},
		} {
			if got := o.rebuilds(c.event); got != c.want {
				t.Errorf("%s rebuilds for %s:\n got %q\nwant %q", c.name, user, got, c.want)
			}
		}
	}
}

func TestCheckInChangesOneRow(t *testing.T) {
	o := newOffice(t, agendatest.NewSitting(t, smallOffice), "van")
	before := o.buildAll()["roll call"].(rollcall.AttendanceView).Rows
	o.MustExecute(agendatest.Member(4), meeting.RecordPresence{As: attendance.Present})
	for i, row := range o.buildAll()["roll call"].(rollcall.AttendanceView).Rows {
		if (row != before[i]) != (row.ID == agendatest.Member(4)) {
			t.Errorf("%+v became %+v", before[i], row)
		}
	}
}

// play makes one random change. Most commands are valid at some time.
func (o *office) play(t *testing.T, pick func(n int) int, step int) {
	who := agendatest.Member(pick(6))
	other := agendatest.Member(pick(6))
	item := agendatest.Item(pick(4) / 3)
	tryAll := func(commands ...meeting.Command) {
		c := commands[pick(len(commands))]
		_ = slices.ContainsFunc([]meeting.PersonID{who, "tuong", "van"}, func(by meeting.PersonID) bool { return o.Execute(by, c) == nil })
	}
	switch pick(9) {
	case 0:
		o.wait([]time.Duration{time.Second, 25 * time.Second, 40 * time.Minute}[pick(3)])
	case 1:
		people := maps.Clone(o.view.Roster.People)
		people["x"+who] = roster.Person{ID: "x" + who, Name: fmt.Sprint("Tên ", step), Order: pick(3)}
		delete(people, other)
		o.view.Roster.People = people
	case 2:
		o.view.List.Meetings = slices.Clone(o.view.List.Meetings)
		o.view.List.Meetings[0].Phase = string(o.State.Phase)
		o.view.List.Meetings[1].Title = fmt.Sprint("Họp ", step)
		o.view.ClockOffset = time.Duration(pick(2)) * 7 * time.Second
		o.view.Outbox = []replica.OutboxCommand{{Command: meeting.CloseVote{Item: item, Vote: "v"}}}[:pick(2)]
	case 3:
		tryAll(
			meeting.SetParticipant{
				Participant: meeting.Participant{Person: who, Name: fmt.Sprint("An ", step), Order: pick(3), Member: pick(2) == 0},
			},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "x" + who, Name: "Thay", StandInFor: who}},
			meeting.RemoveParticipant{Person: other},
			meeting.GiveRSVP{Reply: meeting.Absent, Reason: fmt.Sprint("Bận ", step)},
			meeting.AssignSeat{Person: who},
			meeting.DeclareRecusal{Item: item, Person: who, Reason: "Liên quan"},
			meeting.SetAudience{ID: item, Restricted: pick(2) == 0, Audience: []meeting.PersonID{"tuong", who}},
		)
	case 4:
		tryAll(
			meeting.RecordPresence{As: attendance.Present},
			meeting.RecordPresence{As: attendance.Left},
			showPage(1+pick(20)),
			addStroke(t, step),
		)
	case 5:
		tryAll(meeting.RequestFloor{Item: item, Type: floor.NewPoint}, meeting.GiveFloor{Item: item, To: who, Seconds: 90},
			meeting.EndSpeech{Item: item, Person: o.State.Contents[item].Floor.Speech.Person}, meeting.GivePresenter{Item: item, To: who},
			meeting.SetProjectorView{Show: meeting.ProjectorSeats}, meeting.SetSpeakerClock{On: true})
	case 6:
		tryAll(meeting.SetItemState{Item: item, To: meeting.Running}, meeting.PauseSitting{Until: o.Now.Add(90 * time.Second)},
			meeting.ResumeSitting{}, meeting.EndSitting{}, meeting.OpenSitting{})
	default:
		cast := meeting.CastVote{Item: item, Vote: "v", Ballot: poll.Ballot{Marks: []int{pick(2)}}}
		tryAll(meeting.OpenVote{Item: item, Vote: "v"}, cast, cast, meeting.PoseVote{Item: item, Vote: "v"},
			meeting.CloseVote{Item: item, Vote: "v"}, meeting.AnnounceVote{Item: item, Vote: "v"})
	}
}

// playRandomMeetings calls check after each change in random meetings, for a random user.
func playRandomMeetings(t *testing.T, steps int, check func(*rapid.T, *office)) {
	start := agendatest.NewSitting(t, agendatest.Size{People: 6, Items: 2, Meetings: 2})
	rapid.Check(t, func(rt *rapid.T) {
		m := *start
		o := newOffice(t, &m, rapid.SampledFrom([]meeting.PersonID{"van", "tuong", agendatest.Member(1)}).Draw(rt, "user"))
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(rt, "seed"), 0)) //nolint:gosec // rapid's own choices favour the first cases
		for step := range steps {
			o.play(t, random.IntN, step)
			check(rt, o)
		}
	})
}

func TestMemoisedModelsEqualFreshOnes(t *testing.T) {
	playRandomMeetings(t, 40, func(rt *rapid.T, o *office) {
		got := o.buildAll()
		table := o.view.Memo
		o.view.Memo = nil
		for name, want := range o.buildAll() {
			if !reflect.DeepEqual(got[name], want) {
				rt.Fatalf("%s is stale:\n got %+v\nwant %+v", name, got[name], want)
			}
		}
		o.view.Memo = table
	})
}

// asShown reduces the running times in a view model to the whole minutes that the screens show.
func asShown(model any) any {
	item := func(i agenda.ItemRow) agenda.ItemRow {
		i.UsedTime = i.UsedTime.Truncate(time.Minute)
		i.ExceedsPlannedTime = false
		return i
	}

	items := func(rows []agenda.ItemRow) (out []agenda.ItemRow) {
		for _, i := range rows {
			out = append(out, item(i))
		}
		return out
	}

	switch m := model.(type) {
	case agenda.MeetingView:
		m.Now = m.Now.Truncate(time.Minute)
		m.Items = items(m.Items)
		return m
	case desk.MeetingEditorView:
		m.MeetingView = asShown(m.MeetingView).(agenda.MeetingView)
		return m
	case chair.ConsoleView:
		m.MeetingView = asShown(m.MeetingView).(agenda.MeetingView)
		m.TotalUsedTime = 0
		return m
	case chair.ProjectorView:
		m.Now = m.Now.Truncate(time.Minute)
		m.Item = item(m.Item)
		m.Items = items(m.Items)
		return m
	case reader.View:
		m.ItemRow = item(m.ItemRow)
		return m
	}

	return model
}

// Nothing updates the screens between two alarms.
func TestModelsDoNotChangeBeforeTheNextTimedChange(t *testing.T) {
	playRandomMeetings(t, 20, func(rt *rapid.T, o *office) {
		if o.State.Phase == meeting.Adjourned {
			return // the check-in opens again at some time within a minute
		}

		before := o.buildAll()
		now := o.Now
		o.wait(agenda.NextTimedChange(o.view, now) - time.Millisecond)

		for name, after := range o.buildAll() {
			if !reflect.DeepEqual(asShown(before[name]), asShown(after)) {
				rt.Fatalf("%s changes without an alarm within %v:\nfrom %+v\n  to %+v", name, o.Now.Sub(now), before[name], after)
			}
		}

		o.Now = now
	})
}

// Memoised rows try their commands on the reduced context.
func TestForDecisionsKeepsWhatCommandsNeed(t *testing.T) {
	playRandomMeetings(t, 40, func(rt *rapid.T, o *office) {
		o.publish()
		full := agenda.NewMeetingContext(o.view, "m", o.Now)
		reduced := full.ForDecisions()
		i := firstItem
		who := agendatest.Member(2)

		v, _ := o.State.Contents[i].FindVote("v")
		if v.State != meeting.AcceptingBallots {
			reduced = full.WithoutBallots()
		}

		reduced.Now = full.Now
		for _, c := range []meeting.Command{
			meeting.GivePresenter{Item: i, To: who},
			meeting.PrepareVote{Item: i, Vote: "v", Plan: v.Plan},
			meeting.RemoveVote{Item: i, Vote: "v"},
			meeting.PoseVote{Item: i, Vote: "v"},
			meeting.OpenVote{Item: i, Vote: "v"},
			meeting.RemindVoters{Item: i, Vote: "v"},
			meeting.CloseVote{Item: i, Vote: "v"},
			meeting.CancelVote{Item: i, Vote: "v", Reason: "-"},
			meeting.AnnounceVote{Item: i, Vote: "v"},
			meeting.RepeatVote{Item: i, Vote: "v", NewID: "w"},
			meeting.AppointTellers{Item: i, Vote: "v"},
		} {
			if want := full.WouldCommandChangeState(c); reduced.WouldCommandChangeState(c) != want {
				rt.Fatalf("%s: only the full context says %t", c.Kind(), want)
			}
		}
	})
}

func TestBallotRebuildsOnlyItsOwnVote(t *testing.T) {
	o := newOffice(t, agendatest.NewSitting(t, smallOffice), "tuong")
	o.MustExecute("tuong", meeting.OpenVote{Item: firstItem, Vote: "v"})
	got := o.rebuilds(func() {
		o.MustExecute(agendatest.Member(1), meeting.CastVote{Item: firstItem, Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}})
	})
	if !strings.HasSuffix(got, "vote row 1") || strings.Contains(got, "recusals") {
		t.Errorf("a ballot rebuilds %s", got)
	}
}
