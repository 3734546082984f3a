package homescreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

func TestMeetingSearch(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	openMeetings(s)
	if len(screentest.FindAll[*input.Choice](s)) > 0 {
		t.Error("a list of four meetings must have no filters")
	}

	s = screentest.New(t, screentest.FakeWithManyMeetings(), screentest.VietnameseOptions(1), screentest.TabletSize)
	openMeetings(s)
	if n := len(screentest.FindAll[*widget.Card](s)); n != pastMeetingsPageSize+2 { // two meetings are upcoming
		t.Errorf("%d cards at first", n)
	}

	screentest.FindAll[*input.Choice](s)[0].OnSelected(2)
	screentest.FindAll[*input.Choice](s)[1].OnSelected(2)
	for _, c := range screentest.FindAll[*widget.Card](s)[2:] {
		if c.Data().Title != "Họp chuyên đề về giải phóng mặt bằng" {
			t.Errorf("the filtered list shows %s", c.Data().Title)
		}
	}

	s.Pop()
	s.TypeText("n")

	page := s.TopView().(*searchPage)
	if s.Window.Canvas().Focused() != page.queryField.Focusable() || page.queryField.Text() != "n" {
		t.Fatal("typing does not search")
	}

	screentest.FindAll[*input.Choice](s)[0].OnSelected(2)
	screentest.FindAll[*input.Choice](s)[1].OnSelected(2)
	page.queryField.SetText("ngân sách")
	page.queryField.OnSubmitted("ngân sách")
	if !s.HasRecordedCommand(`find "ngân sách" in 2025 "Họp chuyên đề"`) {
		t.Errorf("commands: %v", s.Fake.RecordedCommands)
	}

	s.PressKey(fyne.KeyEscape)
	if !s.HasRecordedCommand(`find "" in 0 ""`) || len(s.Views()) != 1 {
		t.Errorf("the search was not cleared; commands: %v", s.Fake.RecordedCommands)
	}
}

// Filtering by unit needs no search text.
func TestMeetingSearchByUnit(t *testing.T) {
	f := screentest.FakeWithManyMeetings()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.PressShortcut(fyne.KeyF, fyne.KeyModifierShortcutDefault)
	s.Tap(i18n.T("search_meetings.any_unit"))
	s.Tap("Sở Xây dựng")

	if !s.HasRecordedCommand(`find "" in 0 "Sở Xây dựng"`) ||
		!s.ShowsText(i18n.T("search_meetings.none")) ||
		s.ShowsText(i18n.T("search_meetings.help")) {
		t.Fatalf("commands: %v", f.RecordedCommands)
	}

	s.Tap("Sở Xây dựng")
	s.Tap(i18n.T("search_meetings.any_unit"))
	if !s.HasRecordedCommand(`find "" in 0 ""`) || !s.ShowsText(i18n.T("search_meetings.help")) {
		t.Errorf("the unit filter was not cleared; commands: %v", f.RecordedCommands)
	}
}

func TestMonthLabel(t *testing.T) {
	i18n.SetLanguage(i18n.Vietnamese)
	got := []string{monthLabel(time.Time{}), monthLabel(screentest.SampleMeetingTime)}
	if !slices.Equal(got, []string{"Không ghi ngày", "Tháng 11/2026"}) {
		t.Error(got)
	}
}

func TestSearchOpensTasksPollsAndReceivedDocuments(t *testing.T) {
	f := screentest.SignedInFake()
	f.TaskBoard.AssignedToUser = []tasks.TaskRow{
		{Task: task.Task{ID: "a", Description: "Rà soát quỹ đất"}},
		{Task: task.Task{ID: "b", Description: "Lập dự toán"}},
	}

	f.MeetingSearchView = reader.MeetingSearchView{Phrase: "quy dat", Meetings: []protocol.MeetingMatch{
		{
			Meeting: protocol.MeetingSummary{ID: "p", Purpose: string(meeting.ForOpinions)},
			Hits:    []protocol.MeetingHit{{In: protocol.HitInPoll}},
		},
		{
			Meeting:  protocol.MeetingSummary{ID: "x"},
			External: true,
			Hits:     []protocol.MeetingHit{{In: protocol.HitInOfficial, Official: official.Minutes}},
		},
	}}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openSearch(s)
	if s.ShowsText("Lập dự toán") {
		t.Error("a task without the phrase is listed")
	}

	for i, want := range []string{"*consultationscreen.page", "*officialscreen.officialPage"} {
		screentest.FindAll[*widget.ExcerptRow](s)[i].Tapped(nil)
		if s.TopViewTypeName() != want || len(s.Views()) != 3 {
			t.Errorf("hit %d opens %T as view %d", i, s.TopView(), len(s.Views()))
		}
		s.Pop()
	}

	s.Tap("Rà soát quỹ đất")
	if s.TopViewTypeName() != "*taskscreen.taskPage" {
		t.Errorf("the task opens %T", s.TopView())
	}
}

func TestSearchButtonFocusesTheField(t *testing.T) {
	s := screentest.New(t, screentest.FakeWithManyMeetings(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenPlace(shell.PlaceSearch)
	if page, ok := s.TopView().(*searchPage); !ok || s.Window.Canvas().Focused() != page.queryField.Focusable() {
		t.Errorf("%s is open, and %T has the focus", s.TopViewTypeName(), s.Window.Canvas().Focused())
	}
}

func TestCtrlKGoesAnywhere(t *testing.T) {
	options := screentest.VietnameseOptions(1)
	options.Preferences.Mouse = true
	s := screentest.New(t, screentest.FakeWithManyMeetings(), options, fyne.NewSize(1366, 768))
	ctrlK := &desktop.CustomShortcut{KeyName: fyne.KeyK, Modifier: fyne.KeyModifierShortcutDefault}
	s.OpenPlace(shell.PlaceTasks)
	s.PressShortcut(ctrlK.KeyName, ctrlK.Modifier)
	s.TypeText("abc")
	s.Window.Canvas().Focused().(fyne.Shortcutable).TypedShortcut(ctrlK) // as Fyne does while a text field has the focus
	if page, ok := s.TopView().(*searchPage); !ok || page.queryField.Text() != "" {
		t.Fatalf("Ctrl+K in a text field leaves %s as it is", s.TopViewTypeName())
	}

	s.TypeText("thu vi")
	s.Update()
	s.AssertScreenshot("search-places-mouse")
	s.TopView().(*searchPage).queryField.Focusable().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	if s.CurrentPlace() != shell.PlaceLibrary {
		t.Errorf("Enter leads to %s", s.CurrentPlace())
	}

	s.PressShortcut(ctrlK.KeyName, ctrlK.Modifier)
	s.TypeText("thống kê")
	s.Update()
	if s.ShowsText("Đi đến") {
		t.Error("a place that the user does not have is offered")
	}

	s.OpenPlace(shell.PlaceHome)
	s.Fake.MeetingsView.Me.IsProjector = true
	s.PressShortcut(ctrlK.KeyName, ctrlK.Modifier)
	if s.CurrentPlace() == shell.PlaceSearch {
		t.Error("a projector can search")
	}
}

func TestIssuedDocumentIsFoundByItsNumber(t *testing.T) {
	for phrase, want := range map[string]bool{
		"7":            true,
		"07/tb":        true,
		"Số 7/TB-UBND": true,
		"số: 07 / tb":  true,
		"70":           false,
		"7/BB":         false,
		"0":            false,
		"":             false,
	} {
		if got := hasNumber("07/TB-UBND", phrase); got != want || hasNumber("", phrase) {
			t.Errorf("%q: %t, want %t", phrase, got, want)
		}
	}

	f := screentest.FakeWithManyMeetings()
	notice := officialdocs.Target{Meeting: "other", Ref: meeting.OfficialRef{Type: official.Notice}}
	f.Official.Entries = []officialdocs.InboxEntry{{Row: officialdocs.Row{Target: notice, Number: "07/TB-UBND"}, IsExternal: true}}
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	s.OpenPlace(shell.PlaceSearch)
	s.TypeText("7/tb")
	s.Update()
	s.Tap("07/TB-UBND · Thông báo kết luận")
	if s.TopViewTypeName() != "*officialscreen.officialPage" {
		t.Errorf("the number leads to %s", s.TopViewTypeName())
	}
}
