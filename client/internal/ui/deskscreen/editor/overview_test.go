package editor

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/deskscreen/invitations"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestRepliesAreCountedAndRemindersSent(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		if !b.ShowsText(participants.InvitationReplySummary(b.Fake.View.InvitationResponses)) {
			t.Error("the overview does not count the replies")
		}
		b.TapCard(i18n.T("rsvp.list"))
		for _, text := range []string{"Lý do sức khỏe", "Đỗ Thị Lan", "Phạm Thị Chi, Phó Chánh Văn phòng"} {
			if !b.ShowsText(text) {
				t.Errorf("the list lacks %q", text)
			}
		}
		b.PressButton(i18n.N("rsvp.remind", 1))
		b.AssertCalls(meeting.RemindInvited{})
		b.PressButton(i18n.T("rsvp.copy_names"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != "Nguyễn Quốc Bảo, Chánh Thanh tra, Thanh tra thành phố\n" {
			t.Errorf("copied %q", got)
		}
	})
}

// From the overview, two taps send the invitations to everybody. Correcting an e-mail address takes one more tap.
func TestSendInvitations(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		if b.ShowsText(i18n.T("emails.title")) {
			t.Error("e-mails are offered without a mail server")
		}
		b.Fake.InvitationEmails = desktest.SampleInvitations()
		b.Fake.View.Form.Place = "Phòng họp B" // a change that concerns the invitees reloads the status
		b.Host.Refresh()
		if !b.ShowsText(i18n.N("emails.due", 2)) {
			t.Error("the overview does not count the unsent e-mails")
		}
		b.TapCard(i18n.T("emails.title"))
		if !b.ShowsText(i18n.T("emails.why.no_mailbox")) || !b.ShowsText(i18n.T("emails.changed", "thời gian, chương trình")) {
			t.Error("the list does not show the reasons")
		}
		b.PressButton(i18n.N("emails.send", 2))
		b.AssertCalls("POST /v1/meetings/m/invitations {ID:ID}")
		if !b.ShowsText(i18n.JoinWithDots(i18n.T("emails.kind.sent"), "3")) || b.ShowsText(i18n.N("emails.due", 2)) {
			t.Error("the list does not show the delivery status")
		}
		b.PressButton(i18n.T("emails.copy"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != "Trân trọng kính mời" || !b.ShowsText(i18n.T("desk.copied")) {
			t.Errorf("copied %q", got)
		}
		b.TapCard("Lê Thu Hà")
		if !b.ShowsText("550 5.1.1 no such user") {
			t.Error("the mail server's reply is not shown")
		}
		b.PressButton(i18n.T("emails.contact"))
		b.TextFieldAt(0).SetText("ha.le@hailam")
		b.PressButton(i18n.T("common.save"))
		if !b.ShowsText(i18n.T("emails.bad_mail")) {
			t.Error("an invalid address is accepted")
		}
		b.TextFieldAt(0).SetText("ha.le@hailam.gov.vn")
		b.PressButton(i18n.T("common.save"))
		b.AssertCalls("POST /v1/meetings/m/invitations {ID:ID}", "POST /v1/meetings/m/invitations/copies {Form:text}",
			"PUT /v1/people/ha/contact {Mail:ha.le@hailam.gov.vn Phone:0912345678}")
	})
}

// The editor keeps polling the e-mail status while the overview is shown. If the server has given up on an e-mail, the
// UI must not say that it is being retried.
func TestQueuedEmailsArePolled(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		b.Fake.InvitationEmails = desktest.SampleQueuedInvitations()
		b.UI.invitationPages.OpenEmails()
		b.Host.Stack.HandleEscape()
		gone := protocol.Invitee{Person: "ha", Name: "Lê Thu Hà", Mail: "ha@hailam.gov.vn", State: protocol.EmailRefused, Code: protocol.MailNoServer}
		b.Fake.InvitationEmails = protocol.Invitations{Mail: true, People: []protocol.Invitee{gone}}
		desktest.AdvanceTime(invitations.BackgroundPollInterval + time.Second)
		if !b.ShowsText(i18n.T("emails.kind.refused")) {
			t.Error("the overview does not show the abandoned e-mail")
		}
		b.TapCard(i18n.T("emails.title"))
		if !b.ShowsText(i18n.T("emails.late")) || b.ShowsText(i18n.T("emails.why.no_server")) {
			t.Error("the abandoned e-mail is described as being retried")
		}
	})
}

func TestOverviewOpensInvitation(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard(i18n.T("desk.invitation"))
		if !b.ShowsText(i18n.T("desk.invitation_help")) {
			t.Error("the invitation is not shown")
		}
	})
}
