package meeting_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func checkIn(who ...meeting.PersonID) meeting.RecordPresence {
	return meeting.RecordPresence{People: who, As: attendance.Present}
}

func committeeRule(t *testing.T) poll.Rule {
	t.Helper()
	r, ok := poll.BuiltinRule(poll.RuleSetCommittee)
	if !ok {
		t.Fatal("no rule for committees")
	}
	return r
}

// With three members, the two-thirds quorum is two.
func TestSittingRecordsQuorum(t *testing.T) {
	w := newPublishedMeeting(t)
	rule := committeeRule(t)
	w.mustDo(t, chair, meeting.RecordPresence{As: attendance.Present})
	w.mustDo(t, secondSecretary, meeting.RecordPresence{People: []meeting.PersonID{viceChair}, As: attendance.AttendsByPhone})
	w.mustDo(t, delegate, checkIn())
	if got := w.state.Quorum(rule); got != (attendance.Quorum{Members: 3, Present: 1, Needed: 2}) || got.IsMet() {
		t.Errorf("one member in the room, one on the telephone: %+v", got)
	}

	w.mustDo(t, chair, meeting.OpenSitting{Rule: rule})
	w.now = w.now.Add(5 * time.Minute)
	w.mustDo(t, member, checkIn())
	if got := w.state.Quorum(rule); !got.IsMet() || got.Present != 2 {
		t.Errorf("after the member came: %+v", got)
	}

	began := w.state.Sittings[0].Started
	if !attendance.IsLate(w.state.Attendance.ArrivalTime(member), began) ||
		attendance.IsLate(w.state.Attendance.ArrivalTime(chair), began) ||
		attendance.IsLate(w.state.Attendance.ArrivalTime(viceChair), began) {
		t.Error("the member alone came late")
	}

	w.mustDo(t, member, meeting.RecordPresence{As: attendance.Left})
	w.mustDo(t, chair, meeting.EndSitting{})

	s := w.state.Sittings[0]
	if s.Quorum != (attendance.Quorum{Members: 3, Present: 1, Needed: 2}) || s.Rule.Set != poll.RuleSetCommittee {
		t.Errorf("the record of the opening is %+v, %+v", s.Quorum, s.Rule)
	}

	got := s.Attendance.LatestEntry(member)
	if got.As != attendance.Left || len(s.Attendance[member]) != 2 || len(w.state.Attendance) != 0 {
		t.Errorf("the member's last mark is %+v, and the next sheet has %v", got, w.state.Attendance)
	}
}

// If people check in for a sitting that never opens, their check-ins are not added to the previous sitting.
func TestAttendanceBelongsToItsSitting(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	w.mustDo(t, member, checkIn())
	w.mustDo(t, chair, meeting.EndSitting{})
	w.mustDo(t, viceChair, checkIn())
	w.mustDo(t, chair, meeting.Close{})
	if got := w.state.Sittings[0].Attendance; len(got) != 2 || len(w.state.Attendance) != 0 {
		t.Errorf("the first sitting had %v, the next %v", got, w.state.Attendance)
	}
}

func TestCheckingInSeveralPeopleIsIdempotent(t *testing.T) {
	w := newPublishedMeeting(t)
	w.mustDo(t, member, checkIn())
	all := checkIn(viceChair, chair, member, viceChair)
	events := w.mustDo(t, secretary, all)

	want := []meeting.Body{meeting.PresenceRecorded{People: []meeting.PersonID{chair, viceChair}, As: attendance.Present}}
	if len(events) != 2 || !cmp.Equal(want[0], events[0].Body) { // the second is the secretary's entry
		t.Errorf("of three, one of whom was there: %+v", events)
	}
	if again := w.mustDo(t, secretary, all); len(again) != 0 {
		t.Errorf("the same again: %+v", again)
	}
	if got := w.state.Attendance.LatestEntry(member); got.By != member {
		t.Errorf("the member's own word became %s's", got.By)
	}

	e := w.mustDo(t, secondSecretary, meeting.RecordPresence{People: []meeting.PersonID{viceChair}, As: attendance.Absent})
	if e[0].For != viceChair || w.state.Attendance.LatestEntry(viceChair).As != attendance.Absent {
		t.Errorf("for somebody else: %+v", e)
	}
}

func TestInvalidPresenceIsRefused(t *testing.T) {
	w := newPublishedMeeting(t)
	for name, c := range map[string]struct {
		who  meeting.PersonID
		c    meeting.RecordPresence
		want meeting.Code
	}{
		"somebody else":             {member, checkIn(viceChair), meeting.NotAllowed},
		"oneself and somebody else": {member, checkIn(member, viceChair), meeting.NotAllowed},
		"oneself on the telephone":  {member, meeting.RecordPresence{As: attendance.AttendsByPhone}, meeting.NotAllowed},
		"oneself absent":            {member, meeting.RecordPresence{As: attendance.Absent}, meeting.NotAllowed},
		"the screen":                {meetingProjector, checkIn(), meeting.NotAllowed},
		"of the screen":             {secretary, checkIn(meetingProjector), meeting.NotAllowed},
		"of nobody":                 {secretary, checkIn("nobody"), meeting.NotFound},
		"who is not in it":          {outsider, checkIn(), meeting.NotFound},
		"no such presence":          {secretary, meeting.RecordPresence{As: "perhaps"}, meeting.Invalid},
		"nothing":                   {secretary, meeting.RecordPresence{}, meeting.Invalid},
		"no such sitting":           {secretary, meeting.RecordPresence{As: attendance.Present, Sitting: 2}, meeting.Invalid},
		"more people than there are": {
			secretary,
			checkIn(slices.Repeat([]meeting.PersonID{viceChair}, meeting.MaxParticipants+1)...),
			meeting.TooMany,
		},
	} {
		if events, err := w.do(c.who, c.c); refusalCode(err) != c.want || len(events) > 0 {
			t.Errorf("%s: %v, %v, want %s", name, events, err, c.want)
		}
	}

	for n := range attendance.MaxPresences {
		w.mustDo(t, member, meeting.RecordPresence{As: []attendance.Presence{attendance.Present, attendance.Left}[n%2]})
	}

	if _, err := w.do(member, checkIn()); refusalCode(err) != meeting.TooMany {
		t.Errorf("in and out for ever: %v", err)
	}
}

func TestCheckInBeforeWindowIsRefused(t *testing.T) {
	w := newPublishedMeeting(t)
	w.now = meetingStartTime.Add(-meeting.CheckInWindow - time.Minute)
	if _, err := w.do(member, checkIn()); refusalCode(err) != meeting.BadState || w.state.MayCheckIn(member, w.now) {
		t.Errorf("too early: %v", err)
	}

	w.now = meetingStartTime.Add(-meeting.CheckInWindow)
	if !w.state.MayCheckIn(member, w.now) || w.state.MayCheckIn(meetingProjector, w.now) {
		t.Error("people, and no screens, may say that they are there")
	}

	w.mustDo(t, member, checkIn())
}

// A check-in that reaches the server late applies to the sitting for which it was sent. It must not mark the person as
// present at the next morning's sitting.
func TestDelayedPresenceAppliesToItsSitting(t *testing.T) {
	w := newMeetingBeforeRollCall(t)
	rule := committeeRule(t)
	w.mustDo(t, chair, meeting.EndSitting{})
	ended := w.state.Sittings[0].Ended
	w.mustDo(t, member, meeting.RecordPresence{As: attendance.Present, Sitting: 1})
	w.mustDo(t, secretary, checkIn(chair, viceChair)) // the secretary mistakes the next sitting's empty list for the old one
	if got := w.state.Sittings[0].Attendance.LatestEntry(member); got.As != attendance.Present || !got.At.Equal(ended) {
		t.Errorf("the tap of the morning became %+v", got)
	}

	w.now = w.now.Add(20 * time.Hour)
	w.mustDo(t, chair, meeting.OpenSitting{Rule: rule})
	if got := w.state.Sittings[1].Quorum.Present; got != 1 || len(w.state.Attendance) != 1 {
		t.Errorf("%d members are present next morning, want only the chair; register = %v", got, w.state.Attendance)
	}
}

// A secretary's attendance command that arrives late does not overwrite entries recorded in the meantime. It also skips
// people who are not eligible.
func TestLateAttendanceCommandKeepsExistingRecords(t *testing.T) {
	w := newPublishedMeeting(t)
	all := meeting.RecordPresence{
		People:         []meeting.PersonID{chair, viceChair, member, "gone"},
		As:             attendance.Present,
		OnlyUnrecorded: true,
	}

	w.mustDo(t, secondSecretary, meeting.RecordPresence{People: []meeting.PersonID{viceChair}, As: attendance.Absent})
	w.mustDo(t, secretary, all)
	if got := w.state.Attendance.LatestEntry(viceChair).As; got != attendance.Absent {
		t.Errorf("who was noted absent became %s", got)
	}
	if w.state.Attendance.LatestEntry(chair).As != attendance.Present || w.state.Attendance.LatestEntry(member).As != attendance.Present {
		t.Error("somebody who takes part no more spoils the roll call")
	}
}

func TestStandInCountsForQuorumIfRuleAllows(t *testing.T) {
	w := newPublishedMeeting(t)
	rule := committeeRule(t)
	w.mustDo(t, secretary, meeting.SetParticipant{
		Participant: meeting.Participant{Person: delegate, Name: "Đại biểu", StandInFor: viceChair},
	})
	w.mustDo(t, secretary, checkIn(chair, delegate))
	if got := w.state.Quorum(rule).Present; got != 1 {
		t.Errorf("%d are there, with a stand-in who has no vote", got)
	}

	rule.StandIns = true
	if got := w.state.Quorum(rule).Present; got != 2 {
		t.Errorf("%d are there, with a stand-in who votes", got)
	}

	w.mustDo(t, secretary, checkIn(viceChair)) // both are present: they count once
	if got := w.state.Quorum(rule).Present; got != 2 {
		t.Errorf("%d are there, with the member and his stand-in", got)
	}
}

func TestQuorumNeverExceedsMembers(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := runRandomCommands(rt, t, nil)
		for _, standIns := range []bool{false, true} {
			q := w.state.Quorum(poll.Rule{Quorum: poll.RequiredFraction{Num: 2, Den: 3}, StandIns: standIns})
			if q.Present > q.Members || q.Needed > q.Members {
				rt.Fatalf("%+v", q)
			}
		}

		for who, marks := range w.state.Attendance {
			if len(marks) == 0 || len(marks) > attendance.MaxPresences || !w.state.Exists() {
				rt.Fatalf("%s has %d marks", who, len(marks))
			}
		}
	})
}
