package screen

import (
	"testing"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// fakeInvited returns a fake whose user is invited to a published meeting.
func fakeInvited(i agenda.Invitation) *fakeActions {
	f := signedInFake()
	f.meetings.Running, f.meetings.Direct = nil, ""
	f.meetings.Coming[0].Invitation = i
	f.meeting.Phase, f.meeting.Invitation = meeting.Published, i
	return f
}

func TestAcceptInvitationFromListAndAgenda(t *testing.T) {
	s := newHarness(t, fakeInvited(agenda.Invitation{Asks: true}), viOptions(1), tablet)
	s.tap(i18n.T("answer.coming"))
	s.expectCommands("answer n coming|||")
	s.push(newAgendaPage(s.Shell, "m"))
	s.fake.commands = nil
	s.tap(i18n.T("answer.coming"))
	s.expectCommands("answer m coming|||")
}

// Nothing is sent without the required field, and a refusal keeps the typed text.
func TestAnswerFormRequiresReasonOrStandIn(t *testing.T) {
	s := newHarness(t, fakeInvited(agenda.Invitation{Asks: true}), viOptions(1), phone)
	s.tap(i18n.T("answer.absent"))
	s.tap(i18n.T("common.send"))
	s.expectCommands()
	s.tap(i18n.T("answer.away"))
	s.fake.code = "unavailable"
	s.tap(i18n.T("common.send"))
	s.expectCommands("answer n absent|Đi công tác||")
	v, exists := s.top().(*answerForm)
	if !exists || v.reasonField.Text() != "Đi công tác" {
		t.Fatalf("a refusal loses what was typed")
	}
	s.fake.code = ""
	s.tap(i18n.T("common.send"))
	s.expectCommands("answer n absent|Đi công tác||")
	if _, list := s.top().(*meetingsPage); !list {
		t.Error("an answer that was taken does not lead back")
	}
	s.tap(i18n.T("answer.stand_in"))
	s.tap(i18n.T("common.send"))
	s.expectCommands()
	v = s.top().(*answerForm)
	v.nameField.SetText("Nguyễn Thị Ưỡn")
	v.positionField.SetText("Phó Chánh Văn phòng")
	i18n.SetLanguage(i18n.English) // a language change keeps the typed text
	s.Update()
	s.tap(i18n.T("common.send"))
	s.expectCommands("answer n stand_in||Nguyễn Thị Ưỡn|Phó Chánh Văn phòng")
}

// The agenda shows the reply and lets the user change it, unless no reply is requested or the sitting has started.
func TestAnswerOnTheAgenda(t *testing.T) {
	f := fakeInvited(agenda.Invitation{Asks: true, Answer: meeting.RSVP{Reply: meeting.Absent, Reason: "Đi công tác"}})
	s := newHarness(t, f, viOptions(1), tablet)
	if s.shows(i18n.T("answer.coming")) {
		t.Error("who has answered is asked again in the list")
	}
	s.push(newAgendaPage(s.Shell, "m"))
	if !s.shows(i18n.T("answer.said", i18n.T("answer.absent"))) {
		t.Error("what was said is not to be seen")
	}
	s.tap(i18n.T("answer.change"))
	s.fake.commands = nil
	s.tap(i18n.T("answer.coming"))
	s.expectCommands("answer m coming|||")
	f.meeting.Phase = meeting.Open
	s.Update()
	if s.shows(i18n.T("answer.change")) || s.shows(i18n.T("answer.title")) {
		t.Error("asked while the room sits")
	}
	f.meeting.Phase, f.meeting.Invitation = meeting.Published, agenda.Invitation{}
	s.Update()
	if s.shows(i18n.T("answer.title")) {
		t.Error("who is not invited is asked")
	}
}
