package rollcall

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestAttendanceListsMembersFirstAndCountsOthersSeparately(t *testing.T) {
	m := agendatest.New(t)
	for _, p := range []meeting.Participant{
		{Person: "khach", Name: "Khách", Roles: []meeting.Role{meeting.Guest}},
		{Person: "thay", Name: "Thay", StandInFor: "ngan"},
		{Person: "man", Name: "Màn hình", Roles: []meeting.Role{meeting.Projector}},
		{Person: "tuong", Name: "Tường", Order: 1, Member: true, Roles: []meeting.Role{meeting.Chair}},
	} {
		m.MustExecute("van", meeting.SetParticipant{Participant: p})
	}

	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("ngan", meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: "Thay", Reason: "Đi công tác"})
	m.MustExecute("van", meeting.RecordPresence{People: []meeting.PersonID{"tuong", "thay", "khach"}, As: attendance.Present})
	v := m.View("van")
	out := attendanceView(agenda.NewMeetingContext(v, "m", agendatest.CommandTime))

	q := out.Quorum
	if q.Members != 2 ||
		q.Present != 1 ||
		q.Needed != 2 ||
		q.RuleCitation != "" ||
		!out.CanRecordAttendance ||
		out.StandInCount != 1 ||
		out.OtherAttendeeCount != 1 {
		t.Errorf("%+v", out)
	}

	if len(out.Rows) != 5 || out.Rows[0].ID != "tuong" || out.Rows[1].ID != "ngan" {
		t.Fatalf("rows: %+v", out.Rows)
	}

	for _, r := range out.Rows {
		if want := r.ID == "van"; r.IsExpected() != want {
			t.Errorf("%s is included in mark-all-present: %t", r.ID, r.IsExpected())
		}
	}

	// Use a custom committee rule that lets stand-ins vote.
	v.Roster.VotingRules = map[roster.RuleID]roster.Rule{
		"own": {ID: "own", Name: "Quy chế", Source: "12/2026", Date: "2026-09-05", Quorum: roster.Fraction{Num: 2, Den: 3}, StandIns: true},
	}

	if q := attendanceView(
		agenda.NewMeetingContext(v, "m", agendatest.CommandTime),
	).Quorum; q.RuleCitation != "Quy chế (12/2026)" || !q.IsMet() {
		t.Errorf("by the committee's own rule: %+v", q)
	}

	if attendanceView(agenda.NewMeetingContext(m.View("tuong"), "m", agendatest.CommandTime)).CanRecordAttendance {
		t.Error("a chair can record other people's attendance")
	}
}

func TestNoCheckInRightAfterSitting(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})

	asked := func(after time.Duration) bool {
		return agenda.NewMeetingView(m.View("ngan"), "m", agendatest.CommandTime.Add(after)).CheckIn.NeedsCheckIn()
	}
	if !asked(0) {
		t.Error("a late voter is not asked to vote")
	}

	m.MustExecute("tuong", meeting.EndSitting{})
	if asked(time.Minute) || !asked(time.Hour) {
		t.Error("check-in is offered right after the sitting, or not before the next")
	}
}

func TestSecretaryIsToldWhenTheRollCallOpens(t *testing.T) {
	m := agendatest.New(t)
	starts := agendatest.CommandTime.Add(24 * time.Hour)
	m.MustExecute("van", meeting.Describe{Description: meeting.Description{Title: "Giao ban", Starts: starts}})
	m.MustExecute("van", meeting.Publish{})

	opens := starts.Add(-meeting.CheckInWindow)
	for now, want := range map[time.Time]time.Time{agendatest.CommandTime: opens, opens: {}} {
		got := attendanceView(agenda.NewMeetingContext(m.View("van"), "m", now))
		if !got.OpensAt.Equal(want) || got.CanRecordAttendance != want.IsZero() {
			t.Errorf("at %v: opens at %v, may record: %t", now, got.OpensAt, got.CanRecordAttendance)
		}
	}
}

func TestMemberWithAStandInIsNotExpected(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "thay", Name: "Thay", StandInFor: "ngan"}})
	m.MustExecute("van", meeting.Publish{})
	for _, r := range attendanceView(agenda.NewMeetingContext(m.View("van"), "m", m.Now)).Rows {
		if r.IsExpected() == (r.ID == "ngan") {
			t.Errorf("%s is expected: %t", r.ID, r.IsExpected())
		}
	}
}

func TestOnlyTheSecretarySeesAReasonAlsoAfterTheMeeting(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("ngan", meeting.GiveRSVP{Person: "ngan", Reply: meeting.Absent, Reason: "Đi tập huấn"})

	for _, step := range []meeting.Command{meeting.OpenSitting{}, meeting.Close{}} {
		m.MustExecute("tuong", step)
		for who, want := range map[meeting.PersonID]bool{"van": true, "tuong": false} {
			rows := attendanceView(agenda.NewMeetingContext(m.View(who), "m", agendatest.CommandTime)).Rows
			if got := slices.ContainsFunc(rows, func(r Attendee) bool { return r.InvitationResponse.Reason != "" }); got != want {
				t.Errorf("after %s, %s sees the reason: %t", step.Kind(), who, got)
			}
		}
	}
}
