package meeting_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

func wantRefusalCode(t *testing.T, w *meetingFixture, who meeting.PersonID, c meeting.Command, want meeting.Code) {
	t.Helper()
	if _, err := w.do(who, c); refusalCode(err) != want {
		t.Errorf("%s by %s: %v, want %s", c.Kind(), who, err, want)
	}
}

func TestCancelEndsEverythingThatIsPending(t *testing.T) { // [C38]
	w := newPublishedMeeting(t)
	w.mustDo(t, secretary, meeting.RequestSubmission{Item: "gamma", From: member, Due: "2026-11-25"})
	wantRefusalCode(t, w, secretary, meeting.Cancel{Reason: " "}, meeting.NeedsReason)
	wantRefusalCode(t, w, secretary, meeting.Cancel{Reason: strings.Repeat("a", meeting.MaxScheduleReason+1)}, meeting.Invalid)
	w.mustDo(t, secondSecretary, meeting.Cancel{Reason: "Bão số 9"}) // this secretary may not see the item "beta"

	s := w.state
	if s.Phase != meeting.Closed || s.Cancelled != (meeting.CancellationRecord{Reason: "Bão số 9", By: secondSecretary, At: w.now}) {
		t.Errorf("phase %s, %+v", s.Phase, s.Cancelled)
	}
	if s.MayRSVP(member) || s.AwaitsSubmission("gamma") || s.AcceptsOfficialSubmission(minutesRef) {
		t.Error("a reply, a document or minutes are still expected")
	}

	for id, c := range s.Contents {
		for _, v := range c.Votes {
			if v.State != meeting.Cancelled {
				t.Errorf("vote %s of %s is %s", v.ID, id, v.State)
			}
		}
	}

	for _, c := range sampleCommands() {
		switch c.(type) {
		case meeting.Create, meeting.TakeOver, meeting.Reopen:
		case meeting.SetDocumentHandling: // documents can be protected in every phase
		case meeting.Cancel:
			if events := w.mustDo(t, secretary, c); len(events) > 0 {
				t.Errorf("cancelled twice: %v", events)
			}
		default:
			wantRefusalCode(t, w, secretary, c, meeting.BadState)
		}
	}
}

func TestNewStartKeepsRepliesForTheOldTime(t *testing.T) { // [C39]
	nextWeek := meetingStartTime.AddDate(0, 0, 7)
	for _, c := range []struct {
		name      string
		command   meeting.Command
		asksAgain bool
	}{
		{"rescheduled", meeting.Reschedule{Starts: nextWeek, Reason: "Bão"}, true},
		{"postponed without a date", meeting.Reschedule{Reason: "Bão"}, true},
		{"described with another start", meeting.Describe{Description: meeting.Description{Title: "Họp", Starts: nextWeek}}, true},
		{"another venue", meeting.Reschedule{Starts: meetingStartTime, Place: "Hội trường", Reason: "Sửa phòng"}, false},
		{"another title", meeting.Describe{Description: meeting.Description{Title: "Họp", Starts: meetingStartTime}}, false},
	} {
		w := newPublishedMeeting(t)
		away := meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác", ExpectedStart: meetingStartTime}
		w.mustDo(t, member, away)
		w.mustDo(t, secretary, c.command)

		got := w.state.InvitationAnswerOf(member)
		isKept := got.Reply == away.Reply && got.Reason == away.Reason && got.OldStart.Equal(meetingStartTime) == c.asksAgain
		if !isKept || got.IsForOldTime != c.asksAgain || slices.Contains(w.state.PendingRSVPs(), member) != c.asksAgain {
			t.Errorf("%s: reply = %+v", c.name, got)
		}
		if move, ok := c.command.(meeting.Reschedule); ok && w.state.Rescheduled.Reason != move.Reason {
			t.Errorf("%s: %+v", c.name, w.state.Rescheduled)
		}
		if events := w.mustDo(t, secretary, c.command); len(events) > 0 {
			t.Errorf("%s twice: %v", c.name, events)
		}

		if c.asksAgain { // the same reply, queued offline on another device
			wantRefusalCode(t, w, member, away, meeting.ChangedSinceRead)
		}
	}

	wantRefusalCode(t, newPublishedMeeting(t), secretary, meeting.Reschedule{Starts: nextWeek}, meeting.NeedsReason)
}

func TestReplyForOldTimeCanBeConfirmed(t *testing.T) { // [C39]
	w := newPublishedMeeting(t)
	away := meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác"}
	move := func(hours time.Duration) meeting.RSVP {
		w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime.Add(hours * time.Hour), Reason: "Bão"})
		return w.state.InvitationAnswerOf(member)
	}

	w.mustDo(t, member, away)
	move(1)
	if got := move(2); !got.OldStart.Equal(meetingStartTime) {
		t.Errorf("after two changes: %+v", got)
	}
	if got := move(0); got.IsForOldTime {
		t.Errorf("back at the first time: %+v", got)
	}

	move(1)
	w.mustDo(t, member, away)
	if got := w.state.InvitationAnswerOf(member); got.IsForOldTime || got.Reason != away.Reason {
		t.Errorf("after confirming: %+v", got)
	}
}

func TestMarkingAllPresentSkipsKeptExcuse(t *testing.T) { // [C39]
	w := newPublishedMeeting(t)
	w.mustDo(t, member, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác"})
	w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime.Add(time.Hour), Reason: "Bão"})
	w.mustDo(t, chair, meeting.OpenSitting{})
	all := []meeting.PersonID{member, delegate}
	w.mustDo(t, secretary, meeting.RecordPresence{People: all, As: attendance.Present, OnlyUnrecorded: true})
	if w.state.IsPresent(member) || !w.state.IsPresent(delegate) {
		t.Errorf("attendance = %+v", w.state.Attendance)
	}
}

func TestNewStartReleasesStandIns(t *testing.T) { // [C39]
	w := newPublishedMeeting(t)
	deputy := meeting.Participant{Person: "deputy", Name: "Phó phòng", StandInFor: member}
	clerk := meeting.Participant{Person: "clerk", Name: "Chuyên viên", Roles: []meeting.Role{meeting.Secretary}, StandInFor: chair}
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: deputy})
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: clerk})
	w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime, Place: "Hội trường", Reason: "Sửa phòng"})
	if _, ok := w.state.StandIns()[member]; !ok {
		t.Error("another venue released the stand-in")
	}

	w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime.AddDate(0, 0, 7), Reason: "Bão"})
	if p, ok := w.state.People[deputy.Person]; ok {
		t.Errorf("the stand-in for the old date is still a participant: %+v", p)
	}
	if p := w.state.People[clerk.Person]; !p.HasRole(meeting.Secretary) || p.StandInFor != "" {
		t.Errorf("a secretary who stood in = %+v, want a secretary who represents nobody", p)
	}
}

func TestRescheduleMovesAwaitedSubmissions(t *testing.T) { // [C39]
	w := newPublishedMeeting(t)
	w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime.AddDate(0, 0, 7), Reason: "Bão"})
	w.mustDo(t, secretary, meeting.RequestSubmission{Item: "gamma", From: member, Due: "2026-11-27"})

	for _, step := range []struct {
		after time.Duration
		due   string
	}{{14 * 24 * time.Hour, "2026-12-04"}, {14*24*time.Hour + 6*time.Hour, "2026-12-04"}, {24 * time.Hour, "2026-11-24"}} {
		w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime.Add(step.after), Reason: "Bão"})
		if got := w.state.Secretariat["gamma"].SubmissionRequest.Due; got != step.due || !w.state.AwaitsSubmission("gamma") {
			t.Errorf("start after %v: due %s, want %s", step.after, got, step.due)
		}
	}
}

func TestRescheduleMovesDeadlinesOfAdvanceVotes(t *testing.T) { // [C39]
	day := func(n int) time.Time { return meetingStartTime.AddDate(0, 0, n) }
	w := newPublishedMeeting(t)
	w.mustDo(t, secretary, meeting.Reschedule{Starts: day(10), Reason: "Bão"})
	plan := w.state.Contents["alpha"].Votes[0].Plan
	plan.InAdvance = true
	plan.Seconds = 0
	plan.AutoClose = false

	for id, until := range map[meeting.VoteID]time.Time{"prepared": day(8), "open": day(8), "afterwards": day(12)} {
		plan.Until = until
		w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: id, Plan: plan})
	}

	w.mustDo(t, secretary, meeting.OpenVote{Item: "alpha", Vote: "open"})
	for _, step := range []struct{ start, prepared, open int }{{11, 9, 9}, {5, 3, 9}, {1, 3, 9}} {
		w.mustDo(t, secretary, meeting.Reschedule{Starts: day(step.start), Reason: "Bão"})
		vote := func(id meeting.VoteID) meeting.Voting {
			v, _ := w.state.Contents["alpha"].FindVote(id)
			return v
		}
		prepared := vote("prepared").Plan.Until
		open := vote("open").Deadline

		afterwards := vote("afterwards").Plan.Until
		if !prepared.Equal(day(step.prepared)) || !open.Equal(day(step.open)) || !afterwards.Equal(day(12)) {
			t.Errorf("%+v: deadlines are %v, %v and %v", step, prepared, open, afterwards)
		}
	}
}

func TestWholeMeetingGuest(t *testing.T) { // [C40]
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: guest, Name: "Khách", WholeMeetingGuest: true}})
	w.mustDo(t, secretary, meeting.AddItem{ID: "delta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Delta"}})
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: guest})
	if len(w.state.Items["alpha"].Guests[guest]) > 0 || len(w.state.GuestsOf("delta")) > 0 {
		t.Error("the guest is called in item by item")
	}

	w.mustDo(t, chair, meeting.Close{})
	for item, want := range map[meeting.ItemID]bool{"alpha": true, "beta": false, "gamma": true, "delta": true} {
		if got := w.state.MaySeeItem(guest, item); got != want {
			t.Errorf("may see %s after closing = %t", item, got)
		}
	}

	if w.state.OfficialViewer(guest, meeting.OfficialRef{Type: official.Minutes}).IsReader {
		t.Error("the guest may read the minutes")
	}
}

func TestGuestWhoGetsFloorIsPresent(t *testing.T) { // [C23]
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: invitedPerson})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Done})
	wantGuestHistory(t, w, "alpha", invitedPerson, attendance.Present, attendance.Left)
}

func TestInvitationToCancelledMeetingTakesNoFurtherStep(t *testing.T) { // [C38]
	ref := meeting.OfficialRef{Type: official.Invitation}
	for _, step := range []official.Step{official.StepApprove, official.StepNumber, official.StepIssue, official.StepRead} {
		w := newPublishedMeeting(t)
		who := secretary
		for range 20 {
			who = secretary
			if !w.state.NextOfficialStep(who, ref, w.now).NeedsAction() {
				who = chair
			}
			next := w.state.NextOfficialStep(who, ref, w.now)
			if next == step {
				break
			}
			w.mustDoTrusted(t, who, w.officialCommandFor(who, ref, next))
		}

		w.mustDo(t, secretary, meeting.Cancel{Reason: "Bão"})
		if got := w.state.NextOfficialStep(who, ref, w.now); got != official.StepNone {
			t.Errorf("before %s: the next step is %s", step, got)
		}
		if step == official.StepRead {
			continue
		}
		if _, err := w.doTrusted(who, w.officialCommandFor(who, ref, step)); refusalCode(err) != meeting.BadState {
			t.Errorf("%s: %v", step, err)
		}
	}
}

func TestRescheduleDropsCheckInsForTheOldTime(t *testing.T) { // [C39]
	for name, c := range map[string]struct {
		starts time.Time
		stays  bool
	}{"an hour later": {meetingStartTime.Add(time.Hour), true}, "next week": {meetingStartTime.AddDate(0, 0, 7), false}, "no date": {}} {
		w := newPublishedMeeting(t)
		w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime, Place: "Hội trường", Reason: "Sửa phòng"})
		w.mustDo(t, member, meeting.RecordPresence{As: attendance.Present})
		w.mustDo(t, secretary, meeting.Reschedule{Starts: c.starts, Reason: "Thiếu thành viên"})
		if got := len(w.state.Attendance[member]) > 0; got != c.stays {
			t.Errorf("%s: still checked in = %t", name, got)
		}
		if c.stays || c.starts.IsZero() {
			continue
		}

		w.now = c.starts
		w.mustDo(t, member, meeting.RecordPresence{As: attendance.Present})
		w.mustDo(t, chair, meeting.OpenSitting{})
		if got := w.state.Attendance[member]; len(got) != 1 || got[0].At.Before(c.starts) {
			t.Errorf("%s: attendance = %+v", name, got)
		}
	}
}

func TestNewDateAfterPostponementMovesAwaitedSubmissions(t *testing.T) { // [C39]
	for name, c := range map[string]struct{ dueMeanwhile, want string }{
		"unchanged":     {"", "2026-12-04"},
		"set meanwhile": {"2026-12-02", "2026-12-02"},
	} {
		w := newPublishedMeeting(t)
		w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime.AddDate(0, 0, 7), Reason: "Bão"})
		w.mustDo(t, secretary, meeting.RequestSubmission{Item: "gamma", From: member, Due: "2026-11-27"})
		w.mustDo(t, secretary, meeting.Reschedule{Reason: "Bão"})
		if c.dueMeanwhile != "" {
			w.mustDo(t, secretary, meeting.RequestSubmission{Item: "gamma", From: member, Due: c.dueMeanwhile})
		}

		w.mustDo(t, secretary, meeting.Reschedule{Place: "Hội trường B", Reason: "Sửa hội trường"})
		if !w.state.IsPostponed() || w.state.Rescheduled.PostponementReason != "Bão" {
			t.Errorf("%s: a new place changed the postponement", name)
		}

		w.mustDo(t, secretary, meeting.Reschedule{Starts: meetingStartTime.AddDate(0, 0, 14), Reason: "Hết bão"})
		if got := w.state.Secretariat["gamma"].SubmissionRequest.Due; got != c.want {
			t.Errorf("%s: due %s, want %s", name, got, c.want)
		}
	}
}

func TestMeetingThatNeverHadADateIsNotPostponedByANewPlace(t *testing.T) { // [C39]
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: w.state.Title}})
	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, secretary, meeting.Reschedule{Place: "Hội trường B", Reason: "Sửa hội trường"})
	if w.state.IsPostponed() {
		t.Error("the meeting counts as postponed")
	}
}
