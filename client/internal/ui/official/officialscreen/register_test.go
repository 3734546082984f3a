package officialscreen

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func fakeWithRegister() *screentest.Fake {
	f := fakeAfter(secretaryID, submitted, approved)()
	f.MeetingsView.CanCreate = true
	f.MeetingView.Now = screentest.SampleMeetingTime

	entry := func(kind official.Kind, serial int, date, symbol string, state official.State, title string) protocol.RegisterEntry {
		return protocol.RegisterEntry{
			Kind:       kind,
			Number:     official.Number{Serial: serial, Date: date},
			Symbol:     symbol,
			State:      state,
			IssuerName: "Ủy ban nhân dân xã Tân Minh",
			Meeting:    map[bool]string{true: "m"}[title != ""],
			Title:      title,
		}
	}

	f.Official.Numbers = []protocol.RegisterEntry{
		entry(official.Minutes, 41, "2025-12-20", "BB-UBND", official.Issued, "Phiên họp cuối năm"),
		entry(official.Minutes, 4, "2026-09-25", "BB-UBND", official.Issued, ""),
		entry(official.Minutes, 5, "2026-10-26", "BB-UBND", official.Replaced, "Phiên họp thường kỳ tháng 10"),
		entry(official.Minutes, 6, "2026-10-28", "BB-UBND", official.Issued, "Phiên họp thường kỳ tháng 10"),
		entry(official.Notice, 12, "2026-10-28", "TB-UBND", official.Cancelled, "Phiên họp thường kỳ tháng 10"),
	}

	return f
}

func openRegister(s *screentest.Harness) {
	s.OpenPlace(shell.PlaceDocuments)
	s.RunQueuedWork()
}

func TestDocumentIsFoundByItsNumberAndOpened(t *testing.T) {
	s := screentest.New(t, fakeWithRegister(), screentest.DeskOptions(), screentest.DeskSize)
	installDesk(s)
	s.Fake.Official.Offline = true
	openRegister(s)
	expectText(s, i18n.Refusal(session.CodeNetwork))
	s.Fake.Official.Offline = false
	press(s, "common.retry")
	s.Tap("04/BB-UBND")
	expectText(s, "41/BB-UBND", i18n.T("register.other_meeting"), i18n.T("register.not_yours"))
	s.PressShortcut(fyne.KeyF, fyne.KeyModifierShortcutDefault)
	s.TypeText("12/tb")
	if s.ShowsText("06/BB-UBND") {
		t.Error("the search does not narrow the register")
	}

	s.Tap("12/TB-UBND")
	if s.TopViewTypeName() != "*agendascreen.Page" || lastTab.doc.ref.Type != official.Notice {
		t.Errorf("the row opens %s with %v", s.TopViewTypeName(), lastTab.doc.ref)
	}
}

func TestOnlyThoseWhoPrepareMeetingsHaveTheRegister(t *testing.T) {
	f := fakeWithRegister()
	f.MeetingsView.CanCreate = false
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	openRegister(s)
	if s.ShowsText("06/BB-UBND") {
		t.Error("a member is offered the register")
	}
}

func TestRegisterJoinsTheNumbersWithTheUsersOwnDocuments(t *testing.T) {
	f := fakeWithRegister()
	f.Official.Numbers = append(f.Official.Numbers, protocol.RegisterEntry{
		Kind:    official.Resolution,
		State:   official.Submitted,
		Meeting: "m",
		Title:   "Chờ duyệt",
	})

	row := func(id string, kind official.Kind) officialdocs.Row {
		return officialdocs.Row{Target: officialdocs.Target{Meeting: id, Ref: meeting.OfficialRef{Type: kind}}}
	}
	received := row("other", official.Minutes)
	due := row("m", official.Notice)
	received.Number = "04/BB-UBND"
	received.Date = f.Official.Numbers[1].Day()
	received.State = official.Issued
	due.Step = official.StepSubmit
	f.Official.Entries = []officialdocs.InboxEntry{
		{Row: received, MeetingTitle: "Gửi tới tôi", IsExternal: true},
		{Row: due, MeetingTitle: "Chưa trình"},
	}
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	openRegister(s)

	var got []string
	for _, r := range screentest.FindAll[*table.Table](s)[0].Rows() {
		got = append(got, strings.TrimSpace(r.Cells[0].Text+" "+r.Cells[3].Text))
	}

	if len(got) != 7 || got[0] != "Chờ duyệt" || got[1] != "Chưa trình" || got[5] != "04/BB-UBND Gửi tới tôi" {
		t.Errorf("rows: %q", got)
	}
}
