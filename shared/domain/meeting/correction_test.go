package meeting_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
)

func minute(n int) time.Time { return meetingStartTime.Add(time.Duration(n) * time.Minute) }

// newMeetingToCorrect returns a meeting that closed in minute 60. The delegate spoke in minute 10, with the note "n1".
// The member voted in minute 20. The vice chair presided from minute 30.
func newMeetingToCorrect(t *testing.T) *meetingFixture {
	w := newOpenMeeting(t)
	w.now = minute(10)
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: delegate})
	w.mustDo(t, secretary, meeting.TakeNote{Item: "alpha", Note: "n1", Text: "Đề nghị làm rõ"})
	w.mustDo(t, chair, meeting.EndSpeech{Item: "alpha", Person: delegate})
	w.now = minute(20)
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "v", Plan: newVotePlan(poll.NamesShownLive)})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: "v"})
	w.mustDo(t, member, meeting.CastVote{Item: "alpha", Vote: "v", Ballot: ballotFor(0)})
	w.mustDo(t, chair, meeting.CloseVote{Item: "alpha", Vote: "v"})
	w.mustDo(t, chair, meeting.AnnounceVote{Item: "alpha", Vote: "v"})
	w.now = minute(30)
	w.mustDo(t, chair, meeting.PassChair{To: viceChair})
	w.now = minute(60)
	w.mustDo(t, viceChair, meeting.Close{})

	return w
}

func correction(who meeting.PersonID, as attendance.Presence, spans ...attendance.Span) meeting.CorrectAttendance {
	return meeting.CorrectAttendance{Sitting: 1, Person: who, As: as, Spans: spans, Reason: "Điểm danh nhầm", ConsentOf: chair}
}

func TestAttendanceCorrectionMustAgreeWithTheRecord(t *testing.T) { // [C37]
	const present, absent, phone = attendance.Present, attendance.Absent, attendance.AttendsByPhone
	type span = attendance.Span
	for name, tc := range map[string]struct {
		c    meeting.CorrectAttendance
		want meeting.Code
	}{
		"chair absent":            {correction(chair, absent), meeting.PersonPresided},
		"chair leaves too early":  {correction(chair, present, span{To: minute(25)}), meeting.PersonPresided},
		"chair leaves afterwards": {correction(chair, present, span{To: minute(31)}), ""},
		"next chair arrives late": {correction(viceChair, present, span{From: minute(31)}), meeting.PersonPresided},
		"next chair is in time":   {correction(viceChair, present, span{From: minute(25)}), ""},
		"voter absent":            {correction(member, absent), meeting.PersonVoted},
		"voter by phone":          {correction(member, phone), meeting.PersonVoted},
		"voter away for the vote": {correction(member, present, span{To: minute(15)}, span{From: minute(25)}), meeting.PersonVoted},
		"voter away later":        {correction(member, present, span{To: minute(25)}, span{From: minute(35)}), ""},
		"speaker absent":          {correction(delegate, absent), ""},
		"speaker by phone":        {correction(delegate, phone), ""},
		"note taker absent":       {correction(secretary, absent), ""},
		"silent person absent":    {correction(secondSecretary, absent), ""},
		"arrives after the end":   {correction(guest, present, span{From: minute(61)}), meeting.OutsideSitting},
		"leaves before arriving":  {correction(guest, present, span{From: minute(20), To: minute(10)}), meeting.OutsideSitting},
		"overlapping spans":       {correction(guest, present, span{To: minute(20)}, span{From: minute(10)}), meeting.OutsideSitting},
		"absent with times":       {correction(guest, absent, span{}), meeting.Invalid},
		"too many spans":          {correction(guest, present, make([]span, attendance.MaxSpans+1)...), meeting.TooMany},
		"not a participant":       {correction(outsider, present), meeting.NotFound},
		"projector":               {correction(meetingProjector, present), meeting.NotFound},
		"no reason":               {meeting.CorrectAttendance{Sitting: 1, Person: guest, As: present}, ""},
		"long reason": {
			meeting.CorrectAttendance{
				Sitting: 1,
				Person:  guest,
				As:      present,
				Reason:  strings.Repeat("a", secretariat.MaxCorrectionReason+1),
			},
			meeting.Invalid,
		},
		"sitting that never began": {meeting.CorrectAttendance{Sitting: 2, Person: guest, As: present, Reason: "Nhầm"}, meeting.NotFound},
	} {
		w := newMeetingToCorrect(t)
		_, err := w.do(secretary, tc.c)
		switch {
		case err == nil && tc.want != "", err != nil && refusalCode(err) != tc.want:
			t.Errorf("%s: got %v, want %q", name, err, tc.want)
		case err == nil && w.state.AttendanceAt(1)[tc.c.Person].Stay().As != tc.c.As:
			t.Errorf("%s: the stay is %+v", name, w.state.AttendanceAt(1)[tc.c.Person].Stay())
		case err == nil && len(w.mustDo(t, secondSecretary, tc.c)) > 0:
			t.Errorf("%s: repeating the command recorded it again", name)
		}
	}
}

func TestOnlySecretariesCanReadReasonsForCorrections(t *testing.T) { // [C37]
	w := newMeetingToCorrect(t)
	events := w.mustDo(t, secretary, meeting.CorrectAttendance{
		Sitting: 1,
		Person:  guest,
		As:      attendance.Absent,
		Excuse:  "private excuse",
		Reason:  "private reason",
	})

	for _, e := range events[:2] {
		if data, _ := meeting.EncodeBody(e.Body); bytes.Contains(data, []byte("private")) != (e.Stream.Kind == meeting.StreamSecretariat) {
			t.Errorf("%s: in the secretaries' stream = %t", data, e.Stream.Kind == meeting.StreamSecretariat)
		}
	}
}

func TestApprovedMinutesPreventCorrectionsUntilNewVersion(t *testing.T) { // [C37]
	w := newMeetingToCorrect(t)
	minutes := meeting.OfficialRef{Type: official.Minutes}
	viaServer := func(who meeting.PersonID, c meeting.Command) {
		t.Helper()
		events, err := meeting.Decide(w.state, meeting.Actor{Person: who, IsServer: true, Roster: issuingRoster}, c, w.now)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range events {
			w.state = meeting.Apply(w.state, e)
		}
	}

	w.mustDo(t, secretary, correction(delegate, attendance.Present))
	viaServer(secretary, submitCommand(minutes, 1))
	w.mustDo(t, secretary, correction(guest, attendance.Present))
	viaServer(viceChair, approveCommand(minutes, 1))

	corrections := []meeting.Command{
		correction(guest, attendance.Absent),
		meeting.CorrectSpeaker{Item: "alpha", Note: "n1", Reason: "Ghi nhầm"},
	}
	for _, c := range corrections {
		wantRefusal(t, w, secretary, c, meeting.MinutesApproved)
	}

	w.mustDo(t, secretary, meeting.CorrectOfficial{OfficialRef: minutes, Version: 1, Reason: "Sai thành phần"})
	for _, c := range corrections {
		w.mustDo(t, secretary, c)
	}
}

func TestRepeatedCorrectionIsRefusedOnceThePersonHasVoted(t *testing.T) { // [C37]
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, correction(member, attendance.Absent))
	w.mark(t, attendance.Present, member)
	w.mustDo(t, secretary, meeting.PrepareVote{Item: "alpha", Vote: "v", Plan: newVotePlan(poll.NamesShownLive)})
	w.mustDo(t, chair, meeting.OpenVote{Item: "alpha", Vote: "v"})
	w.mustDo(t, member, meeting.CastVote{Item: "alpha", Vote: "v", Ballot: ballotFor(0)})
	w.mustDo(t, chair, meeting.CancelVote{Item: "alpha", Vote: "v", Reason: "Nhầm"})
	wantRefusal(t, w, secretary, correction(member, attendance.Absent), meeting.PersonVoted)
}
