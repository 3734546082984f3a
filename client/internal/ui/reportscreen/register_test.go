package reportscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/screentest"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func fakeWithRegister() *screentest.Fake {
	f := fakeAfter(secretaryID, submitted, approved)()
	f.MeetingsView.CanCreate, f.MeetingView.Now = true, screentest.SampleMeetingTime
	entry := func(kind official.Kind, serial int, date, symbol string, state official.State, title string) protocol.RegisterEntry {
		return protocol.RegisterEntry{Kind: kind, Number: official.Number{Serial: serial, Date: date}, Symbol: symbol, State: state, Meeting: title, Title: title}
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
	openReports(s)
	press(s, "register.title")
}

func selectYear(s *screentest.Harness, index int) {
	screentest.FindAll[*input.Choice](s)[0].Parts()[index].(fyne.Tappable).Tapped(nil)
	s.RunQueuedWork()
}

func TestRegisterShowsOneYear(t *testing.T) {
	s := startOnMinutes(t, fakeWithRegister)
	press(s, "issuing.sign_on_paper")
	s.Fake.Official.Offline = true
	press(s, "register.title")
	expectText(s, i18n.Refusal(session.CodeNetwork))
	s.Fake.Official.Offline = false
	press(s, "common.retry")
	expectText(s, "06/BB-UBND", "12/TB-UBND", i18n.T("issuing.state_cancelled"), i18n.T("register.other_meeting"))
	selectYear(s, 1)
	if expectText(s, "41/BB-UBND"); s.ShowsText("06/BB-UBND") {
		t.Error("2025 shows a number of 2026")
	}
	selectYear(s, 0)
	expectText(s, i18n.T("register.empty", "2024"))
	selectYear(s, 0)
	expectText(s, i18n.T("register.empty", "2023"))
}
