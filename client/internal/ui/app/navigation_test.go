package app

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

// If an item has several documents, the console lists them. If its only document is being presented, the console opens
// that document directly.
func TestConsoleCanOpenEveryDocument(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	at := f.MeetingView.Presenting.Position.Item

	i := slices.IndexFunc(f.MeetingView.Items, func(r agenda.ItemRow) bool { return r.ID == at })
	if i < 0 || len(f.MeetingView.Items[i].Documents) < 2 {
		t.Fatal("the sample has no item with several documents that is presented")
	}

	appUnderTest(s).openDocumentFromConsole("m", at, "")
	if page, ok := s.TopView().(*agendascreen.Page); !ok || page.SelectedItem().ID != "i2" {
		t.Errorf("top view = %T", s.TopView())
	}

	s.Pop()
	f.MeetingView.Items = slices.Clone(f.MeetingView.Items)
	f.MeetingView.Items[i].Documents = f.MeetingView.Items[i].Documents[:1]
	appUnderTest(s).openDocumentFromConsole("m", at, "")
	if _, ok := s.TopView().(*readerscreen.Page); !ok {
		t.Errorf("top view = %T", s.TopView())
	}
}

// A tap on a search hit opens the document page, even if the meeting has not loaded yet.
func TestSearchHitOpensPage(t *testing.T) {
	f := screentest.FakeWithSearchResults()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenPlace(shell.PlaceSearch)
	f.CommandErr = device.NewError("not_found") // the meeting has not loaded yet

	rows := screentest.FindAll[*widget.ExcerptRow](s)
	if len(rows) != 4 {
		t.Fatalf("%d hits are shown", len(rows))
	}

	rows[1].Tapped(nil)
	_, ok := s.TopView().(*agendascreen.Page)
	if !ok || !s.HasRecordedCommand("open o0") || !s.HasRecordedCommand(`search "đầu tư" in ""`) {
		t.Fatalf("top view = %T, commands: %v", s.TopView(), f.RecordedCommands)
	}

	f.CommandErr = nil
	s.Update()
	if _, ok := s.TopView().(*readerscreen.Page); !ok ||
		!s.HasRecordedCommand("document i2 d1 1 6") ||
		appUnderTest(s).pendingSearchHit != nil {
		t.Fatalf("top view = %T, commands: %v", s.TopView(), f.RecordedCommands)
	}

	s.Pop()
	s.Pop()
	screentest.FindAll[*widget.ExcerptRow](s)[0].Tapped(nil)
	if page, ok := s.TopView().(*agendascreen.Page); !ok || page.SelectedItem().Number != "2" {
		t.Fatalf("a hit in a conclusion opens %T", s.TopView())
	}

	s.Pop()
	// If the user navigates elsewhere while the selected search result is still loading, the app must not open that
	// result later.
	f.CommandErr = device.NewError("not_found")
	screentest.FindAll[*widget.ExcerptRow](s)[1].Tapped(nil)
	s.Pop()
	f.CommandErr = nil
	s.Update()
	if s.TopViewTypeName() != "*homescreen.searchPage" || appUnderTest(s).pendingSearchHit != nil {
		t.Errorf("top view = %T", s.TopView())
	}

	s.Tap(i18n.N("search_meetings.pages", 14))
	if s.TopViewTypeName() != "*docsearch.Screen" || f.SearchedMeetingID != "o0" {
		t.Errorf("the button for all hits opens %T", s.TopView())
	}

	s.Pop()
	s.Pop()
	s.Tap(i18n.T("search_meetings.more"))
	if !s.HasRecordedCommand("find more") {
		t.Errorf("commands: %v", f.RecordedCommands)
	}
}

func TestEachSignInStageShowsItsScreen(t *testing.T) {
	f := &screentest.Fake{
		CurrentSignInStage: device.StageRoomList,
		RoomsView:          screentest.SampleRooms(),
		SignInView:         screentest.SampleSignIn(),
	}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap("Hội trường Thống Nhất")
	s.ExpectCommands("choose b")
	f.CurrentSignInStage = device.StageSignIn
	s.Update()
	if !s.ShowsText(i18n.T("signin.choose_name")) {
		t.Error("the name list is not shown after entering a room")
	}

	f.CurrentSignInStage = device.StageSignedIn
	f.MeetingsView = screentest.SampleMeetings()
	f.MeetingView = screentest.SampleMeeting()
	f.MeetingsView.AutoOpenID = "m"
	s.Update()
	s.ExpectCommands("open m")
	if !s.ShowsText("Dự toán ngân sách nhà nước năm 2027") {
		t.Error("the running meeting was not opened automatically")
	}

	s.PressKey(fyne.KeyEscape)
	s.ExpectCommands("saw m", "leave m")
	s.Update()
	if len(s.Views()) != 1 {
		t.Error("the meeting reopened after the user left it")
	}

	f.CurrentSignInStage = device.StageRoomList
	s.Update()
	if !s.ShowsText(i18n.T("join.title")) {
		t.Error("the room list is not shown after leaving the room")
	}
}

func TestLeavingAMeetingThatBeganMeanwhileStopsAtHome(t *testing.T) {
	s := screentest.New(t, fakeWithoutAutoOpen(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Fake.MeetingsView.AutoOpenID = "m"
	s.Update()
	s.OpenPlace(shell.PlaceHome)
	s.Update()
	if len(s.Views()) != 1 {
		t.Errorf("%T opened by itself", s.TopView())
	}
}
