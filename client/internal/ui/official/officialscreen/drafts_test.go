package officialscreen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// screensUnderTest returns the Area that the harness runs.
func screensUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

// fakeClosedMeeting returns a fake whose user is the secretary of a closed meeting.
func fakeClosedMeeting() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingView.Phase = meeting.Closed
	f.MeetingView.IsSecretary = true
	f.MeetingView.Items = slices.Clone(f.MeetingView.Items)
	f.MeetingView.Items[1].Restricted = true
	f.MeetingView.Items[1].CanReadDocuments = true
	f.MeetingsView.CanCreate = true
	item := f.MeetingView.Items[1]
	f.Official.User = secretaryID

	f.Official.State = meeting.State{
		Phase:  meeting.Closed,
		Agenda: []meeting.ItemID{item.ID},
		People: map[meeting.PersonID]meeting.Participant{secretaryID: {Roles: []meeting.Role{meeting.Secretary}}},
		Items: map[meeting.ItemID]meeting.AgendaItem{
			item.ID: {ID: item.ID, Number: item.Number, Restricted: true, Audience: []meeting.PersonID{secretaryID}},
		},
		Contents: map[meeting.ItemID]meeting.Content{item.ID: {Details: meeting.ItemDetails{Title: item.Title}}},
	}

	return f
}

// lastTab is the tab that a meeting's page created last. The tests do not run in parallel.
var lastTab *tab

// installDesk makes the program one that has the secretary's tabs.
func installDesk(s *screentest.Harness) {
	screensUnderTest(s).afterFunc = func(time.Duration, func()) func() { return func() {} }
	page := screentest.ScreensOf[*agendascreen.Area](s)
	create := page.NewDeskTab[agendascreen.TabDocuments]
	page.NewDesk = screentest.NewEmptyDesk
	page.NewDeskTab[agendascreen.TabDocuments] = func(id string, show func()) pane.Tab {
		lastTab = create(id, show).(*tab)
		return lastTab
	}

	for s.TopViewTypeName() == "*agendascreen.Page" { // it was opened without the desk
		s.Pop()
	}
}

func openReports(s *screentest.Harness) {
	installFileDialogs(s)
	installDesk(s)
	screensUnderTest(s).Open("m")
	s.RunQueuedWork()
}

// choose takes an action from the tab's menu.
func choose(s *screentest.Harness, key string) {
	s.T.Helper()
	s.Tap(i18n.T("issuing.menu"))
	s.Tap(i18n.T(key))
	s.RunQueuedWork()
}

func offersNext(s *screentest.Harness, label string) bool {
	return slices.ContainsFunc(screentest.FindAll[*widget.Button](s), func(b *widget.Button) bool {
		return b.Label() == i18n.T("desk.next_step", label)
	})
}

// pressNext presses the page's filled button, which must have this label.
func pressNext(s *screentest.Harness, label string) {
	s.T.Helper()
	s.Tap(i18n.T("desk.next_step", label))
	s.RunQueuedWork()
}

func TestDownloadDrafts(t *testing.T) {
	f := fakeClosedMeeting()
	f.Official.HasTemplate = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openReports(s)
	f.RecordedCommands = nil
	choose(s, "official.draft_word")
	choose(s, "official.word_own")
	i := f.MeetingView.Items[1]
	s.Tap(i18n.T("official.apart", i18n.T("official.kind.minutes"), i.Number, i.Title))
	choose(s, "official.draft_pdf")
	const path = "GET /v1/meetings/m/reports/minutes."
	s.ExpectCommands(path+"docx", path+"docx?custom_template=1", path+"pdf?item="+string(i.ID))
}

func TestChairDownloadsTheUnsubmittedMinutesButAMemberDoesNot(t *testing.T) {
	for user, want := range map[meeting.PersonID]bool{chairID: true, memberID: false} {
		s := screentest.New(t, fakeAfter(user)(), screentest.VietnameseOptions(1), screentest.TabletSize)
		openReports(s)
		if got := s.ShowsText(i18n.T("official.kind.minutes")); got != want || s.ShowsText(i18n.T("desk.tab_dossier")) {
			t.Fatalf("%s sees the minutes: %t, or has the secretary's tabs", user, got)
		}
		if want {
			s.Fake.RecordedCommands = nil
			press(s, "official.kind.minutes", "official.draft_pdf")
			s.ExpectCommands("GET /v1/meetings/m/reports/minutes.pdf")
		}
	}
}
