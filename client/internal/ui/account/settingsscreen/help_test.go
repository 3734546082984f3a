package settingsscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

func TestHelp(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Window.Canvas().OnTypedRune()('?')

	h, ok := s.TopView().(*helpPage)
	if !ok {
		t.Fatalf("top view = %T", s.TopView())
	}
	if got := h.roles(); len(got) != 5 {
		t.Errorf("roles %v", got)
	}

	s.Window.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyF1})
	s.Pop()
	if _, twice := s.TopView().(*helpPage); twice {
		t.Error("the help opened twice")
	}

	f.MeetingsView.Me.IsAdmin = false
	f.MeetingsView.Running = nil
	f.MeetingsView.Upcoming = nil
	if got := (&helpPage{Area: screensUnderTest(s)}).roles(); len(got) != 2 {
		t.Errorf("a delegate's roles: %v", got)
	}
}

func TestHelpListsTheGuideForTheRoleFirst(t *testing.T) {
	for role, want := range map[meeting.Role]string{
		meeting.Chair:     guide.ChairGuideFile,
		meeting.Secretary: guide.DeskGuideFile,
		"":                guide.DelegateGuideFile,
	} {
		f := screentest.SignedInFake()
		f.MeetingsView = agenda.MeetingsView{Loaded: true, Past: []agenda.MeetingRow{{ID: "m", Roles: []meeting.Role{role}}}}
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
		screensUnderTest(s).OpenHelp()
		if got := screentest.FindAll[*widget.Card](s)[0].Data().Title; got != guide.Find(want).Title {
			t.Errorf("role %q: the first guide is %q, want %s", role, got, want)
		}
	}
}

func TestEveryGuideOpensBeforeJoiningARoom(t *testing.T) {
	s := screentest.New(
		t,
		&screentest.Fake{CurrentSignInStage: device.StageRoomList},
		screentest.EnglishOptions(theme.Light),
		screentest.PhoneSize,
	)

	s.OpenSettings()
	s.Tap("Help")
	if !s.ShowsText("in Vietnamese") {
		t.Error("the language of the guides is not mentioned")
	}

	for _, g := range guide.All() {
		s.Tap(g.Title)
		if _, ok := s.TopView().(*guidePage); !ok || !s.ShowsText(g.Title) {
			t.Fatalf("%s did not open; top view = %T", g.File, s.TopView())
		}
		s.PressKey(fyne.KeyF1) // must not open a second help
		s.PressKey(fyne.KeyEscape)
	}
}

func TestBackFromALinkedGuideKeepsThePosition(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	screensUnderTest(s).openGuide(guide.Link{File: guide.ChairGuideFile, Anchor: "kết-luận-và-giao-việc"})
	expectHeading := func(text string) {
		t.Helper()
		if !slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), func(e uitest.Element) bool { return e.Text == text }) {
			t.Errorf("heading %q is not visible", text)
		}
	}

	expectHeading("Kết luận và giao việc")
	s.Tap("Các bước")
	expectHeading("Giao việc và theo dõi")
	s.PressKey(fyne.KeyEscape)
	expectHeading("Kết luận và giao việc")
}
