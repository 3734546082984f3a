package agendascreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// fakeWithInvitation returns a fake whose user is invited to a published meeting.
func fakeWithInvitation(i agenda.InvitationStatus) *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingsView.Running = nil
	f.MeetingsView.AutoOpenID = ""
	f.MeetingsView.Upcoming[0].Invitation = i
	f.MeetingView.Phase = meeting.Published
	f.MeetingView.Invitation = i
	f.MeetingView.IsChair = false
	return f
}

func chooseReply(s *screentest.Harness, key string) {
	areaUnderTest(s).OpenInvitationReply("n")
	s.Tap(i18n.T(key))
}

func TestAcceptInvitation(t *testing.T) {
	s := screentest.New(
		t,
		fakeWithInvitation(agenda.InvitationStatus{CanAnswer: true}),
		screentest.VietnameseOptions(1),
		screentest.TabletSize,
	)

	s.OpenAgenda("m")
	s.Fake.RecordedCommands = nil
	s.Tap(i18n.T("rsvp.title"))
	s.Tap(i18n.T("rsvp.coming"))
	s.ExpectCommands("answer m coming|||")
}

// The form sends nothing while the required field is empty. If the reply is refused, the form keeps the typed text.
func TestInvitationReplyRequiresReasonOrStandIn(t *testing.T) {
	s := screentest.New(
		t,
		fakeWithInvitation(agenda.InvitationStatus{CanAnswer: true}),
		screentest.VietnameseOptions(1),
		screentest.PhoneSize,
	)

	chooseReply(s, "rsvp.absent")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands()
	s.Tap(i18n.T("rsvp.away"))
	s.Fake.CommandErr = device.NewError("unavailable")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands("answer n absent|Đi công tác||")
	if fields := s.DialogFields(); fields == nil || fields[0].Text() != "Đi công tác" {
		t.Fatalf("the typed text is lost after a refusal")
	}

	s.Fake.CommandErr = nil
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands("answer n absent|Đi công tác||")
	if s.DialogFields() != nil {
		t.Error("an accepted reply does not close the form")
	}

	chooseReply(s, "rsvp.stand_in")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands()
	s.DialogFields()[0].SetText("Nguyễn Thị Ưỡn")
	s.DialogFields()[1].SetText("Phó Chánh Văn phòng")
	s.Update()
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands("answer n substitute||Nguyễn Thị Ưỡn|Phó Chánh Văn phòng")
}

// The agenda screen shows the user's reply to the invitation and lets the user change the reply. This does not apply if
// no reply was asked for or if the sitting has started.
func TestAgendaShowsInvitationReply(t *testing.T) {
	f := fakeWithInvitation(agenda.InvitationStatus{CanAnswer: true, Answer: meeting.RSVP{Reply: meeting.Absent, Reason: "Đi công tác"}})
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if s.ShowsText(i18n.T("rsvp.coming")) {
		t.Error("the list asks again after a reply")
	}

	s.OpenAgenda("m")
	s.Tap(i18n.T("agenda.people"))
	if !s.ShowsText(i18n.T("rsvp.said", i18n.T("rsvp.absent"))) {
		t.Error("the reply is not shown")
	}

	s.TapInMenu(i18n.T("rsvp.change"))
	s.Fake.RecordedCommands = nil
	s.Tap(i18n.T("rsvp.coming"))
	s.ExpectCommands("answer m coming|||")
	f.MeetingView.Phase = meeting.Open
	s.Update()
	if canAnswerInvitation(f.MeetingView) || s.ShowsText(i18n.T("rsvp.title")) {
		t.Error("a reply is requested during the sitting")
	}

	f.MeetingView.Phase = meeting.Published
	f.MeetingView.Invitation = agenda.InvitationStatus{}
	s.Update()
	if s.ShowsText(i18n.T("rsvp.title")) {
		t.Error("a user who is not invited is asked to reply")
	}
}

func TestInvitationReplyDraftIsKeptAfterRestart(t *testing.T) {
	f := fakeWithInvitation(agenda.InvitationStatus{CanAnswer: true})
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	chooseReply(s, "rsvp.stand_in")
	s.DialogFields()[0].SetText("Nguyễn Thị Ưỡn")
	s = screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	chooseReply(s, "rsvp.absent")
	if got := s.DialogFields()[0].Text(); got != "" {
		t.Errorf("the form of another reply contains %q", got)
	}

	s.GoBack()
	chooseReply(s, "rsvp.stand_in")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands("answer n " + string(meeting.SendsSubstitute) + "||Nguyễn Thị Ưỡn|")
	if len(f.TextsByName) != 0 {
		t.Errorf("drafts remain after sending: %v", f.TextsByName)
	}
}

func fakeWithRescheduledMeeting() *screentest.Fake {
	f := screentest.FakeBeforeMeeting(agenda.InvitationStatus{CanAnswer: true})()
	f.MeetingView.Rescheduled = meeting.RescheduleRecord{
		At:     screentest.SampleMeetingTime,
		Starts: f.MeetingView.Starts.AddDate(0, 0, -2),
		Reason: "Chủ tọa đi công tác",
	}
	return f
}

func fakeWithCancelledMeeting() *screentest.Fake {
	f := screentest.FakeBeforeMeeting(agenda.InvitationStatus{})()
	m := &f.MeetingView
	row := &f.MeetingsView.Upcoming[0]
	m.Phase = meeting.Closed
	m.PhaseTranslationKey = "meetings.cancelled"
	m.CancellationReason = "Tập trung ứng phó bão số 9"
	row.Phase = m.Phase
	row.PhaseKey = m.PhaseTranslationKey
	row.CancellationReason = m.CancellationReason

	return f
}

func TestInviteeSeesWhyMeetingWasMovedOrCancelled(t *testing.T) {
	s := screentest.New(t, fakeWithRescheduledMeeting(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Tap(i18n.T("rsvp.title"))
	if !s.ShowsText("Chủ tọa đi công tác") || !s.DialogShowsText(i18n.T("schedule.answer_again")) {
		t.Error("the reason or the request to reply again is missing")
	}

	s = screentest.New(t, fakeWithCancelledMeeting(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	if !s.ShowsText(i18n.T("schedule.cancelled")) {
		t.Error("the agenda does not show the cancellation")
	}
}

func TestLockClosesTheReplyForm(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	chooseReply(s, "rsvp.absent")
	s.Fake.CurrentSignInStage = device.StageLocked
	s.Update()
	if s.DialogFields() != nil {
		t.Error("the form is shown over the lock screen")
	}
}

func TestDeputyIsNotOfferedAStandIn(t *testing.T) {
	f := fakeWithInvitation(agenda.InvitationStatus{CanAnswer: true, MustAttendInPerson: true})
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenInvitationReply("n")

	var labels []string
	for _, o := range test.LaidOutObjects(s.Window.Canvas().Overlays().Top()) {
		if b, ok := o.(*widget.Button); ok {
			labels = append(labels, b.Label())
		}
	}

	if want := []string{i18n.T("common.close"), i18n.T("rsvp.absent"), i18n.T("rsvp.coming")}; !slices.Equal(labels, want) {
		t.Errorf("buttons = %q, want %q", labels, want)
	}
}
