package invitations

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func showEmailPage(b harness) {
	b.Fake.InvitationEmails = desktest.SampleInvitations()
	b.Host.Save = func(string, []byte, func(error)) {}
	b.UI.openTab()
}

// showMailServerDown shows e-mails queued because the office's mail server is unreachable.
func showMailServerDown(b harness) {
	b.Fake.InvitationEmails = desktest.SampleQueuedInvitations()
	b.UI.openTab()
}

func TestResendWithdrawAndPhoneList(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		saved := ""
		showEmailPage(b)
		b.Host.Save = func(name string, data []byte, done func(error)) {
			saved = name + " " + string(data)
			done(nil)
		}
		b.PressMenuItem("desk.row_actions", i18n.T("emails.phones"))
		if saved != "danh-ba.xlsx /v1/meetings/m/phones" {
			t.Errorf("saved %q", saved)
		}

		b.TapCard("Lê Thu Hà")
		b.PressButton(i18n.T("emails.send_again"))
		b.PressMenuItem("desk.row_actions", i18n.T("emails.withdraw"))
		b.PressButton(i18n.T("emails.withdraw"))

		if !b.ShowsText(i18n.T("emails.kind.withdrawn")) ||
			slices.ContainsFunc(b.UI.menu(), func(i widget.MenuItem) bool { return i.Label == i18n.T("emails.withdraw") }) {
			t.Error("the withdrawal is not shown, or is still offered")
		}

		b.TapCard("Đỗ Thị Lan")
		b.PressButton(i18n.T("emails.withdraw_again"))
		b.AssertCalls(
			"POST /v1/meetings/m/invitations {ID:ID People:[ha]}",
			"POST /v1/meetings/m/invitations {ID:ID Withdraw:true}",
			"POST /v1/meetings/m/invitations {ID:ID People:[lan] Withdraw:true}",
		)
	})
}

func TestRetryAllFailedEmailsWithOneClick(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		b.Fake.InvitationEmails = protocol.Invitations{Mail: true, People: []protocol.Invitee{
			{Person: "a", Name: "A", Mail: "a@x.vn", State: protocol.EmailRefused, Code: protocol.MailRefused},
			{Person: "b", Name: "B", Mail: "b@x.vn", State: protocol.EmailWaiting, Code: protocol.MailGreetingRejected},
			{Person: "c", Name: "C", Mail: "c@x.vn", State: protocol.EmailWaiting},
			{Person: "d", Name: "D", Mail: "d@x.vn", State: protocol.EmailSent},
		}}
		b.UI.openTab()
		b.PressButton(i18n.N("emails.retry_all", 2))
		b.AssertCalls("POST /v1/meetings/m/invitations {ID:ID People:[a, b]}")
	})
}

// While the mail server is unreachable, the page reports the outage once and must not say that the e-mails were sent.
func TestMailServerOutageIsReportedOnce(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		showMailServerDown(b)
		n := 0
		for _, x := range desktest.FindAll[*widget.Text](b.Canvas) {
			if x.Text() == i18n.T("emails.why.no_server") {
				n++
			}
		}
		if n != 1 || !b.ShowsText(i18n.T("emails.kind.waiting")) || b.ShowsText(i18n.T("emails.kind.sent")) {
			t.Errorf("the outage is shown %d times, or the counts are wrong", n)
		}
	})
}

// If a person's e-mail address was corrected after the invitation was sent, the contact form shows the corrected
// address. The form does not open if the contact details cannot be loaded.
func TestContactFormShowsCurrentAddress(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		b.Fake.ContactsByPerson = map[meeting.PersonID]roster.Contact{"ha": {Mail: "ha.le@hailam.gov.vn", Phone: "0912345678"}}
		showEmailPage(b)
		b.TapCard("Lê Thu Hà")
		b.Fake.ErrToReturn = device.NewError("network")
		b.PressButton(i18n.T("emails.contact"))
		if len(desktest.FindAll[*input.TextField](b.Canvas)) > 0 || !b.ShowsText(i18n.Refusal("network")) {
			t.Error("the form opened although the contacts could not be loaded")
		}

		b.Fake.ErrToReturn = nil
		b.PressButton(i18n.T("emails.contact"))
		b.TextFieldAt(1).SetText("0987654321")
		b.PressButton(i18n.T("common.save"))
		b.AssertCalls("PUT /v1/people/ha/contact {Mail:ha.le@hailam.gov.vn Phone:0987654321}")
	})
}

func TestIssuingTheInvitationReloadsItsEmails(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		b.Fake.InvitationEmails = protocol.Invitations{Mail: true}
		b.UI.openTab()
		b.Fake.OfficialRows = []officialdocs.Row{{Target: officialdocs.Target{Ref: invitationRef, Version: 1}, State: official.Issued}}
		b.UI.Update()
		b.Fake.InvitationEmails = desktest.SampleInvitations() // the server queues them after the event
		desktest.AdvanceTime(2 * pollInterval)
		if !b.ShowsText(i18n.T("emails.kind.sent")) {
			t.Error("the e-mails are not shown")
		}
	})
}
