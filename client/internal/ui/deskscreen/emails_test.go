package deskscreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// sentAt is the same Vietnamese local time wherever the test runs.
var sentAt = time.Date(2026, 11, 17, 8, 0, 0, 0, time.UTC)

// sampleInvitations returns invitations in every delivery state.
func sampleInvitations() protocol.Invitations {
	return protocol.Invitations{Mail: true, Due: 2, Text: "Trân trọng kính mời", People: []protocol.Invitee{
		{Person: "minh", Name: "Nguyễn Văn Minh", Mail: "minh.nguyen@hailam.gov.vn"},
		{Person: "tuan", Name: "Trần Anh Tuấn", Mail: "tuan.tran@hailam.gov.vn", Phone: "0912345678", State: protocol.EmailSent, At: sentAt, Outdated: true},
		{Person: "ha", Name: "Lê Thu Hà", Mail: "ha@hailam.vn", State: protocol.EmailRefused, Code: protocol.MailNoMailbox, ServerReply: "550 5.1.1 no such user"},
		{Person: "lan", Name: "Đỗ Thị Lan", Mail: "lan.do@hailam.gov.vn", State: protocol.EmailSent, At: sentAt},
		{Person: "bao", Name: "Nguyễn Quốc Bảo", Phone: "0987654321"},
	}}
}

func showEmailPage(s *Screen) {
	s.actions.(*fakeActions).invitations = sampleInvitations()
	s.callbacks.Save = func(string, []byte, func(string)) {}
	s.desk.emails.openPage()
}

// showMailServerDown shows e-mails queued because the office's mail server is unreachable.
func showMailServerDown(s *Screen) {
	waits := func(id meeting.PersonID, name string) protocol.Invitee {
		return protocol.Invitee{Person: id, Name: name, Mail: string(id) + "@hailam.gov.vn", State: protocol.EmailQueued, Code: protocol.MailNoServer, ServerReply: "connection refused"}
	}
	s.actions.(*fakeActions).invitations = protocol.Invitations{Mail: true, People: []protocol.Invitee{waits("minh", "Nguyễn Văn Minh"), waits("ha", "Lê Thu Hà")}}
	s.desk.emails.openPage()
}

// Sending to everybody takes two taps from the desk, and fixing an address one more.
func TestSendInvitations(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		if b.showsText(i18n.T("letters.title")) {
			t.Error("a room without a mail server offers letters")
		}
		b.r.invitations = sampleInvitations()
		b.s.desk.emails.meetingKey = ""
		b.s.Refresh()
		if !b.showsText(i18n.N("letters.due", 2)) {
			t.Error("the desk does not say who lacks a letter")
		}
		b.tapCard(i18n.T("letters.title"))
		if !b.showsText(i18n.T("letters.why.no_mailbox")) || !b.showsText(i18n.T("letters.old")) {
			t.Error("the list does not say why")
		}
		b.press(i18n.N("letters.send", 2))
		b.wantCalls("letters of m")
		if !b.showsText(joinWithDot(i18n.T("letters.kind.sent"), "3")) || b.showsText(i18n.N("letters.due", 2)) {
			t.Error("the list does not say what became of the letters")
		}
		b.press(i18n.T("letters.copy"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != "Trân trọng kính mời" || !b.showsText(i18n.T("desk.copied")) {
			t.Errorf("copied %q", got)
		}
		b.tapCard("Lê Thu Hà")
		if !b.showsText("550 5.1.1 no such user") {
			t.Error("the server's words are nowhere")
		}
		b.press(i18n.T("letters.contact"))
		b.field(0).SetText("ha.le@hailam")
		b.press(i18n.T("common.save"))
		if !b.showsText(i18n.T("letters.bad_mail")) {
			t.Error("a wrong address is taken")
		}
		b.field(0).SetText("ha.le@hailam.gov.vn")
		b.press(i18n.T("common.save"))
		b.wantCalls("letters of m", "contact ha ha.le@hailam.gov.vn|0912345678")
	})
}

func TestResendWithdrawAndPhoneList(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		saved := ""
		showEmailPage(b.s)
		b.s.callbacks.Save = func(name string, data []byte, done func(string)) {
			saved = name + " " + string(data)
			done("")
		}
		b.press(i18n.T("letters.phones"))
		if saved != "danh-ba.xlsx phones of m" || !b.showsText(i18n.T("vote.chair.saved")) {
			t.Errorf("saved %q", saved)
		}
		b.tapCard("Lê Thu Hà")
		b.press(i18n.T("letters.send_again"))
		b.press(i18n.T("letters.withdraw"))
		b.press(i18n.T("letters.withdraw")) // confirm
		if !b.showsText(i18n.T("letters.kind.withdrawn")) || slices.Contains(buttonLabels(b.c), i18n.T("letters.withdraw")) {
			t.Error("it is not said that the invitations are taken back, or they can be once more")
		}
		b.tapCard("Đỗ Thị Lan")
		b.press(i18n.T("letters.withdraw_again"))
		b.wantCalls("letters of m to [ha]", "letters of m to [] taken back", "letters of m to [lan] taken back")
	})
}

// The page must not claim that the e-mails were sent.
func TestMailServerOutageIsReportedOnce(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		showMailServerDown(b.s)
		n := 0
		for _, x := range findAll[*widget.Text](b.c) {
			if x.Text() == i18n.T("letters.why.no_server") {
				n++
			}
		}
		if n != 1 || !b.showsText(joinWithDot(i18n.T("letters.kind.waiting"), "2")) || b.showsText(i18n.T("letters.kind.sent")) {
			t.Errorf("it is said %d times", n)
		}
	})
}

// Polling continues from the desk. An abandoned e-mail is not described as being retried.
func TestQueuedEmailsArePolled(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		showMailServerDown(b.s)
		b.s.Back()
		gone := protocol.Invitee{Person: "ha", Name: "Lê Thu Hà", Mail: "ha@hailam.gov.vn", State: protocol.EmailRefused, Code: protocol.MailNoServer}
		b.r.invitations = protocol.Invitations{Mail: true, People: []protocol.Invitee{gone}}
		advanceTime(emailBackgroundPollInterval + time.Second)
		if !b.showsText(i18n.T("letters.kind.refused")) {
			t.Error("the desk does not tell that a letter was given up")
		}
		b.tapCard(i18n.T("letters.title"))
		if !b.showsText(i18n.T("letters.late")) || b.showsText(i18n.T("letters.why.no_server")) {
			t.Error("the list does not say what to do instead")
		}
	})
}

// If an address was corrected after sending, the form shows the new one. It does not open if the contacts cannot be
// loaded.
func TestAnOldAddressIsNotSavedAgain(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		b.r.contacts = map[meeting.PersonID]roster.Contact{"ha": {Mail: "ha.le@hailam.gov.vn", Phone: "0912345678"}}
		showEmailPage(b.s)
		b.tapCard("Lê Thu Hà")
		b.r.code = "network"
		b.press(i18n.T("letters.contact"))
		if len(findAll[*input.TextField](b.c)) > 0 || !b.showsText(i18n.Refusal("network")) {
			t.Error("a form opens that would wipe out what is not known")
		}
		b.r.code = ""
		b.press(i18n.T("letters.contact"))
		b.field(1).SetText("0987654321")
		b.press(i18n.T("common.save"))
		b.wantCalls("contact ha ha.le@hailam.gov.vn|0987654321")
	})
}
