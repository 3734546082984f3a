//go:build !js

package controller

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func findUpcomingMeetingRow(d *testDevice, meetingID string) (row agenda.MeetingRow) {
	for _, m := range d.Agenda.Meetings().Upcoming {
		if m.ID == meetingID {
			row = m
		}
	}
	return row
}

// publishFutureMeeting has the secretary publish a meeting that starts in a few days.
func publishFutureMeeting(d *testDevice) string {
	d.t.Helper()
	id, err := d.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp tháng 12", Starts: time.Now().Add(5 * 24 * time.Hour)})
	d.mustSucceed(err)
	_, err = d.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Báo cáo", Kind: meeting.ItemReport}, "")
	d.mustSucceed(err)
	d.mustSucceed(d.Device.Submit(id, meeting.SetParticipant{
		Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}, Member: true},
	}))
	d.mustSucceed(d.Device.Submit(id, meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Delegate, Member: true}}))
	d.mustSucceed(d.Device.Submit(id, meeting.Publish{}))
	d.waitFor("sent", func() bool { return d.MeetingAdmin.MeetingEditorView(id).Status.PendingCommands == 0 })

	return id
}

func TestRSVPFromMeetingListIsCounted(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	guest := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	guest.signIn(r, servertest.Delegate, false)
	guest.waitFor("the invitation", func() bool { return findUpcomingMeetingRow(guest, id).Invitation.NeedsAnswer() })
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.RemindInvited{}))
	secretary.waitFor("the command", func() bool { return secretary.Device.SessionView().PendingCommandCount == 0 })
	r.DeliverNotices()
	guest.waitFor("the reminder", func() bool { return findUpcomingMeetingRow(guest, id).Invitation.Reminded })
	guest.mustSucceed(guest.Agenda.AnswerInvitation(id, meeting.GiveRSVP{
		Reply:    meeting.SendsSubstitute,
		Name:     "Phạm Thị Chi",
		Position: "Phó Chánh Văn phòng",
	}))

	if got := guest.Agenda.Meeting(id).Invitation; got.Answer.Reply != meeting.SendsSubstitute || got.Reminded {
		t.Errorf("the user's own answer is not shown immediately: %+v", got)
	}

	secretary.waitFor("the answer", func() bool {
		return secretary.MeetingAdmin.MeetingEditorView(id).InvitationResponses.StandInCount == 1
	})

	v := secretary.MeetingAdmin.MeetingEditorView(id).InvitationResponses
	if v.UnansweredCount != 1 ||
		v.InviteeCount() != 2 ||
		!v.CanRecordResponses ||
		(v.Rows[1].RecordedByName != "" && v.Rows[0].RecordedByName != "") {
		t.Errorf("answers: %+v", v)
	}

	if err := guest.Device.Submit(id, meeting.RemindInvited{}); device.ErrorCode(err) != string(meeting.NotAllowed) {
		t.Errorf("a delegate reminds: %q", err)
	}

	secretary.mustSucceed(secretary.Agenda.AnswerInvitation(id, meeting.GiveRSVP{Person: servertest.Chair, Reply: meeting.Coming}))
	secretary.waitFor("noted down", func() bool {
		v := secretary.MeetingAdmin.MeetingEditorView(id).InvitationResponses
		return v.AttendingCount == 1 && v.UnansweredCount == 0
	})

	// Create the stand-in's account, add it to the meeting and sign in.
	errs := make(chan error, 1)
	p := newPerson("Phạm Thị Chi")
	p.ID = secretary.RoomAdmin.CreatePerson(protocol.CreatePersonRequest{Person: p, PIN: servertest.PIN}, func(err error) { errs <- err })
	secretary.mustSucceed(<-errs)
	secretary.mustSucceed(secretary.MeetingAdmin.AddStandIn(id, servertest.Delegate, p))

	secretary.waitFor("the stand-in", func() bool {
		for _, row := range secretary.MeetingAdmin.MeetingEditorView(id).InvitationResponses.Rows {
			if row.ID == servertest.Delegate {
				return row.StandInName == "Phạm Thị Chi" && secretary.MeetingAdmin.MeetingEditorView(id).Status.PendingCommands == 0
			}
		}
		return false
	})

	sub := startDevice(t, t.TempDir())
	sub.signIn(r, p.ID, false)
	sub.waitFor("the meeting", func() bool { return len(sub.Agenda.Meeting(id).Items) == 1 })
	if v := sub.Agenda.Meeting(id); v.Invitation.CanAnswer || v.Me.StandInFor != servertest.Delegate || !v.Items[0].CanReadDocuments {
		t.Errorf("the stand-in sees %+v", v)
	}
}

func TestPostponedMeetingAsksForNoReply(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	guest := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	id := publishFutureMeeting(secretary)
	guest.signIn(r, servertest.Delegate, false)
	secretary.mustSucceed(secretary.Device.Submit(id, meeting.Reschedule{Reason: "Bão"}))
	guest.waitFor("the postponement", func() bool {
		row := findUpcomingMeetingRow(guest, id)
		return row.IsPostponed() && !row.Invitation.NeedsAnswer()
	})
	if v := secretary.MeetingAdmin.MeetingEditorView(id); !v.IsPostponed() || v.InvitationResponses.CanRecordResponses {
		t.Errorf("the secretary sees %q and %+v", v.PhaseTranslationKey, v.InvitationResponses)
	}

	secretary.mustSucceed(secretary.Device.Submit(id, meeting.Reschedule{Starts: time.Now().AddDate(0, 0, 9), Reason: "Hết bão"}))
	guest.waitFor("the new invitation", func() bool {
		row := findUpcomingMeetingRow(guest, id)
		return !row.IsPostponed() && row.Invitation.NeedsAnswer()
	})
}
