package deskscreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// sentAt is the same on the clocks of Vietnam wherever the test runs.
var sentAt = time.Date(2026, 11, 17, 8, 0, 0, 0, time.UTC)

// byMail are letters of each kind.
func byMail() protocol.Invitations {
	return protocol.Invitations{Mail: true, Due: 2, Text: "Trân trọng kính mời", People: []protocol.Invitee{
		{Person: "minh", Name: "Nguyễn Văn Minh", Mail: "minh.nguyen@hailam.gov.vn"},
		{Person: "tuan", Name: "Trần Anh Tuấn", Mail: "tuan.tran@hailam.gov.vn", Phone: "0912345678", State: protocol.EmailSent, At: sentAt, Outdated: true},
		{Person: "ha", Name: "Lê Thu Hà", Mail: "ha@hailam.vn", State: protocol.EmailRefused, Code: protocol.MailNoMailbox, ServerReply: "550 5.1.1 no such user"},
		{Person: "lan", Name: "Đỗ Thị Lan", Mail: "lan.do@hailam.gov.vn", State: protocol.EmailSent, At: sentAt},
		{Person: "bao", Name: "Nguyễn Quốc Bảo", Phone: "0987654321"},
	}}
}

func lettersShown(s *Screen) {
	s.actions.(*room).letters = byMail()
	s.leads.Save = func(string, []byte, func(string)) {}
	s.desk.letters.show()
}

// mailAway has letters wait for the office's mail server.
func mailAway(s *Screen) {
	waits := func(id meeting.PersonID, name string) protocol.Invitee {
		return protocol.Invitee{Person: id, Name: name, Mail: string(id) + "@hailam.gov.vn", State: protocol.EmailQueued, Code: protocol.MailNoServer, ServerReply: "connection refused"}
	}
	s.actions.(*room).letters = protocol.Invitations{Mail: true, People: []protocol.Invitee{waits("minh", "Nguyễn Văn Minh"), waits("ha", "Lê Thu Hà")}}
	s.desk.letters.show()
}

// From the desk it is two presses to everybody's letter, and one more to a wrong address.
func TestInvitationsAreSentFromTheDesk(t *testing.T) {
	on(t, "m", answered(), func(b bench) {
		if b.says(words.T("letters.title")) {
			t.Error("a room without a mail server offers letters")
		}
		b.r.letters = byMail()
		b.s.desk.letters.about = ""
		b.s.Refresh()
		if !b.says(words.N("letters.due", 2)) {
			t.Error("the desk does not say who lacks a letter")
		}
		b.open(words.T("letters.title"))
		if !b.says(words.T("letters.why.no_mailbox")) || !b.says(words.T("letters.old")) {
			t.Error("the list does not say why")
		}
		b.press(words.N("letters.send", 2))
		b.want("letters of m")
		if !b.says(joined(words.T("letters.kind.sent"), "3")) || b.says(words.N("letters.due", 2)) {
			t.Error("the list does not say what became of the letters")
		}
		b.press(words.T("letters.copy"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != "Trân trọng kính mời" || !b.says(words.T("desk.copied")) {
			t.Errorf("copied %q", got)
		}
		b.open("Lê Thu Hà")
		if !b.says("550 5.1.1 no such user") {
			t.Error("the server's words are nowhere")
		}
		b.press(words.T("letters.contact"))
		b.field(0).SetText("ha.le@hailam")
		b.press(words.T("common.save"))
		if !b.says(words.T("letters.bad_mail")) {
			t.Error("a wrong address is taken")
		}
		b.field(0).SetText("ha.le@hailam.gov.vn")
		b.press(words.T("common.save"))
		b.want("letters of m", "contact ha ha.le@hailam.gov.vn|0912345678")
	})
}

// One person gets his letter again; all lose theirs after a question; the telephone list is there, too.
func TestWhatIsSeldomDoneWithInvitations(t *testing.T) {
	on(t, "m", answered(), func(b bench) {
		saved := ""
		lettersShown(b.s)
		b.s.leads.Save = func(name string, data []byte, done func(string)) {
			saved = name + " " + string(data)
			done("")
		}
		b.press(words.T("letters.phones"))
		if saved != "danh-ba.xlsx phones of m" || !b.says(words.T("vote.chair.saved")) {
			t.Errorf("saved %q", saved)
		}
		b.open("Lê Thu Hà")
		b.press(words.T("letters.send_again"))
		b.press(words.T("letters.withdraw"))
		b.press(words.T("letters.withdraw")) // the question's
		if !b.says(words.T("letters.kind.withdrawn")) || slices.Contains(labels(b.c), words.T("letters.withdraw")) {
			t.Error("it is not said that the invitations are taken back, or they can be once more")
		}
		b.open("Đỗ Thị Lan")
		b.press(words.T("letters.withdraw_again"))
		b.want("letters of m to [ha]", "letters of m to [] taken back", "letters of m to [lan] taken back")
	})
}

// What is the matter with the office's mail server is said once, and not that letters were sent.
func TestAMailServerThatIsAway(t *testing.T) {
	on(t, "m", answered(), func(b bench) {
		mailAway(b.s)
		n := 0
		for _, x := range found[*widget.Text](b.c) {
			if x.Text() == words.T("letters.why.no_server") {
				n++
			}
		}
		if n != 1 || !b.says(joined(words.T("letters.kind.waiting"), "2")) || b.says(words.T("letters.kind.sent")) {
			t.Errorf("it is said %d times", n)
		}
	})
}

// Letters are followed while they leave, also from the desk; nobody is told that one will leave by itself which was given up.
func TestLettersAreFollowed(t *testing.T) {
	on(t, "m", answered(), func(b bench) {
		mailAway(b.s)
		b.s.Back()
		gone := protocol.Invitee{Person: "ha", Name: "Lê Thu Hà", Mail: "ha@hailam.gov.vn", State: protocol.EmailRefused, Code: protocol.MailNoServer}
		b.r.letters = protocol.Invitations{Mail: true, People: []protocol.Invitee{gone}}
		rest(lookLater + time.Second)
		if !b.says(words.T("letters.kind.refused")) {
			t.Error("the desk does not tell that a letter was given up")
		}
		b.open(words.T("letters.title"))
		if !b.says(words.T("letters.late")) || b.says(words.T("letters.why.no_server")) {
			t.Error("the list does not say what to do instead")
		}
	})
}

// A letter went to an address that has been put right since: the form has the right one, and none where the server does not tell.
func TestAnOldAddressIsNotSavedAgain(t *testing.T) {
	on(t, "m", answered(), func(b bench) {
		b.r.contacts = map[meeting.PersonID]roster.Contact{"ha": {Mail: "ha.le@hailam.gov.vn", Phone: "0912345678"}}
		lettersShown(b.s)
		b.open("Lê Thu Hà")
		b.r.code = "network"
		b.press(words.T("letters.contact"))
		if len(found[*widget.TextField](b.c)) > 0 || !b.says(words.Refusal("network")) {
			t.Error("a form opens that would wipe out what is not known")
		}
		b.r.code = ""
		b.press(words.T("letters.contact"))
		b.field(1).SetText("0987654321")
		b.press(words.T("common.save"))
		b.want("contact ha ha.le@hailam.gov.vn|0987654321")
	})
}
