package screen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// tapIcon taps the icon button with the given label and reports whether it exists.
func (s *harness) tapIcon(word string) bool {
	for _, b := range laidOut[*widget.IconButton](s) {
		for _, o := range test.WidgetRenderer(b).Objects() {
			if text, ok := o.(*widget.Text); ok && text.Text() == word {
				b.Tapped(nil)
				return true
			}
		}
	}
	return false
}

// laidOut returns all objects of type T in the window.
func laidOut[T fyne.CanvasObject](s *harness) []T {
	var out []T
	for _, o := range test.LaidOutObjects(s.window.Canvas().Content()) {
		if x, ok := o.(T); ok {
			out = append(out, x)
		}
	}
	return out
}

// fakeConsole is a Console without behaviour.
type fakeConsole struct{ fyne.CanvasObject }

func (c fakeConsole) Object() fyne.CanvasObject { return c.CanvasObject }
func (fakeConsole) Refresh()                    {}
func (fakeConsole) Back() bool                  { return false }
func (fakeConsole) Close()                      {}

func TestChairSeesPresenterRequestsInReader(t *testing.T) {
	opened := ""
	o := viOptions(1)
	o.Consoles.Chair = func(id string, _ fyne.Window, _ Navigation) Console {
		opened = id
		return fakeConsole{widget.Column(0)}
	}
	f := signedInFake()
	s := newHarness(t, f, o, tablet)
	s.push(newReaderPage(s.Shell, "m"))
	if s.tapIcon(i18n.T("presenter.wishes", 2)) {
		t.Fatal("told before anybody asked")
	}
	f.reader.PresenterRequests = 2
	s.Update()
	if !s.tapIcon(i18n.T("presenter.wishes", 2)) || opened != "m" {
		t.Error("no way to the console with one press")
	}
}

func TestPendingPresenterRequestIsShown(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, viOptions(1), tablet)
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	r.togglePanel(presentPanel)
	s.tap(i18n.T("presenter.ask"))
	if !s.shows(i18n.T("presenter.asked")) {
		t.Error("it is not told that the wish was sent")
	}
	f.reader.CanRequestPresenter, f.reader.CanWithdrawRequest = false, true
	s.Update()
	if !s.shows(i18n.T("presenter.ask_waits")) {
		t.Error("it is not seen that the wish waits")
	}
}

func TestRecallToastNamesPage(t *testing.T) {
	f := signedInFake()
	f.reader.Recalls = 3
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newReaderPage(s.Shell, "m"))
	told := i18n.T("presenter.recalled", 6)
	if s.shows(told) {
		t.Fatal("an old recall is told again")
	}
	f.reader.Recalls = 4
	s.Update()
	if !s.shows(told) {
		t.Error("whoever is called back is not told")
	}
	s.toast.hide()
	f.reader.CanRecall, f.reader.Recalls = true, 5
	s.Update()
	if s.shows(told) {
		t.Error("who calls the others back is called back himself")
	}
}

func TestReaderShowsMeetingEnd(t *testing.T) {
	f := signedInFake()
	f.reader.Phase = meeting.Open
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newReaderPage(s.Shell, "m"))
	f.reader.Phase, f.reader.Presenting = meeting.Closed, agenda.PresentingView{}
	s.Update()
	if !s.shows(i18n.T("projector.closed")) {
		t.Error("not told while a page is read")
	}
	f.reader = reader.ReaderView{Phase: meeting.Closed}
	s.Update()
	if !s.shows(i18n.T("projector.closed")) || s.shows(i18n.T("projector.no_page")) || s.shows("0/0") {
		t.Error("not told where the page is gone")
	}
	s.tap(i18n.T("agenda.title"))
	if _, ok := s.top().(*readerPage); ok {
		t.Error("no way to the agenda")
	}
}

// After a server key change the user is not asked for a PIN, but is led to forget the old key.
func TestChangedKeyOffersNoSignIn(t *testing.T) {
	f := signedInFake()
	f.meetings.Status = agenda.Status{Link: session.Ended, WhyCode: session.CodeKeyChanged}
	s := newHarness(t, f, viOptions(1), tablet)
	if s.shows(i18n.T("signin.title")) {
		t.Fatal("a sign-in is offered")
	}
	s.tap(i18n.T("join.other_room"))
	s.expectCommands("leave room")
	f.stage, f.rooms = device.StageRooms, sampleRooms()
	f.rooms.Code, f.rooms.MismatchedRoom = session.CodeKeyChanged, "c"
	s.Update()
	s.tap(i18n.T("join.forget"))
	if s.window.Canvas().Overlays().Top() == nil {
		t.Error("the old key cannot be forgotten")
	}
}

// A version mismatch must not offer sign-out, which would lose pending commands.
func TestVersionMismatchExplainsFix(t *testing.T) {
	for _, why := range []string{protocol.CodeVersion, session.CodeClientTooOld, session.CodeServerTooOld} {
		f := signedInFake()
		f.meetings.Status = agenda.Status{Link: session.Ended, WhyCode: why}
		s := newHarness(t, f, viOptions(1), tablet)
		if !s.shows(i18n.Refusal(why)) || i18n.Refusal(why) == i18n.Refusal("other") || s.shows(i18n.T("signin.title")) {
			t.Errorf("%s: says %q", why, i18n.Refusal(why))
		}
		s.tap(i18n.T("common.retry"))
		s.expectCommands("wake")
	}
}

func TestRoomWithChangedKeyIsNotReady(t *testing.T) {
	f := &fakeActions{stage: device.StageRooms, rooms: sampleRooms()}
	f.rooms.Rooms = f.rooms.Rooms[:1]
	f.rooms.Rooms[0].KeyMismatch = true
	s := newHarness(t, f, viOptions(1), tablet)
	if !s.shows(i18n.T("join.was_other_key")) || s.shows(i18n.T("join.answers")) {
		t.Error("the other key is not told")
	}
}

func TestLockoutMessageClearsAfterWait(t *testing.T) {
	f := &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()}
	f.signIn.Last, f.signIn.Code, f.signIn.WaitUntil = "hoa", "slow_down", time.Now().Add(40*time.Second)
	s := newHarness(t, f, viOptions(1), tablet)
	if !s.shows("Nhập sai mã PIN nhiều lần. Chờ ") || s.shows(i18n.Refusal("slow_down")) {
		t.Error("it is not told why one has to wait")
	}
	f.signIn.WaitUntil = time.Now().Add(-time.Second)
	s.Update()
	if s.shows("Nhập sai mã PIN nhiều lần") || s.shows(i18n.Refusal("slow_down")) || !s.shows(i18n.T("signin.pin_hint")) {
		t.Error("the words stay when the keys are back")
	}
}

func TestConsoleIsPrimaryButtonBeforeSitting(t *testing.T) {
	kind := func(s *harness, label string) (widget.ButtonKind, bool) {
		for _, b := range laidOut[*widget.Button](s) {
			if b.Label() == label {
				return b.Kind(), true
			}
		}
		return 0, false
	}
	for _, size := range []fyne.Size{tablet, phone} {
		f := signedInFake()
		f.meeting.Phase, f.meeting.PhaseKey, f.meeting.Presenting, f.meeting.Current = meeting.Published, "meetings.published", agenda.PresentingView{}, ""
		s := newHarness(t, f, viOptions(1), size)
		s.push(newAgendaPage(s.Shell, "m"))
		if k, ok := kind(s, i18n.T("chair.title")); !ok || k != widget.Filled {
			t.Errorf("the chair's: %v, there: %t", k, ok)
		}
		f.meeting.IsChair = false
		s.Update()
		if k, ok := kind(s, i18n.T("desk.title")); !ok || k != widget.Filled {
			t.Errorf("the secretary's: %v, there: %t", k, ok)
		}
	}
}

// Every screen fits a small phone, also at 200 % scale.
func TestNothingIsWiderThanASmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	rooms := func() *fakeActions { return &fakeActions{stage: device.StageRooms, rooms: sampleRooms()} }
	names := func() *fakeActions { return &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()} }
	read := func(v reader.ReaderView, p panel) func(*harness) {
		return func(s *harness) {
			s.fake.reader = v
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			if p != noPanel {
				r.togglePanel(p)
			}
		}
	}
	asked := followingView()
	asked.PresenterRequests, asked.CanWithdrawRequest = 2, true
	ended := reader.ReaderView{Phase: meeting.Closed}
	for name, p := range map[string]struct {
		fake func() *fakeActions
		then func(*harness)
	}{
		"rooms": {rooms, nil}, "names": {names, nil},
		"other key": {func() *fakeActions { f := rooms(); f.rooms.Rooms[0].KeyMismatch = true; return f }, nil},
		"refused": {func() *fakeActions {
			f := rooms()
			f.rooms.Code, f.rooms.MismatchedRoom = session.CodeKeyChanged, "c"
			return f
		}, nil},
		"code": {func() *fakeActions {
			f := names()
			f.signIn.FirstTime, f.signIn.KeyCode = true, "KH7Q-2M4T-XW9P"
			return f
		}, nil},
		"PIN":      {names, func(s *harness) { s.top().(*signInPage).choose("hoa") }},
		"meetings": {signedInFake, nil},
		"agenda":   {signedInFake, func(s *harness) { s.push(newAgendaPage(s.Shell, "m")) }},
		"item":     {signedInFake, func(s *harness) { s.push(newItemPage(s.Shell, "m", "i2")) }},
		"settings": {signedInFake, func(s *harness) { s.push(newSettingsPage(s.Shell)) }},
		"own PIN":  {signedInFake, func(s *harness) { s.push(newChangePINPage(s.Shell)) }},
		"search":   {signedInFake, func(s *harness) { s.push(newSearchScreen(s.Shell, "m")) }},
		"help":     {signedInFake, func(s *harness) { s.openHelp() }},
		"reader":   {signedInFake, read(followingView(), noPanel)}, "apart": {signedInFake, read(readingAloneView(), noPanel)}, "presenting": {signedInFake, read(presenterView(), noPanel)},
		"asked": {signedInFake, read(asked, noPanel)}, "ended": {signedInFake, read(ended, noPanel)},
		"pages": {signedInFake, read(readingAloneView(), pagesPanel)}, "present": {signedInFake, read(presenterView(), presentPanel)}, "more": {signedInFake, read(readingAloneView(), morePanel)},
		"find": {signedInFake, read(readingAloneView(), searchPanel)}, "ink": {signedInFake, read(readingAloneView(), inkPanel)}, "notes": {signedInFake, read(readingAloneView(), notesPanel)},
	} {
		for _, scale := range []float32{1, 2} {
			t.Run(name, func(t *testing.T) {
				s := newHarness(t, p.fake(), viOptions(scale), phone)
				if p.then != nil {
					p.then(s)
				}
				for _, what := range uitest.HorizontalOverflows(s.window.Canvas()) {
					t.Errorf("at %.0f %%: %s", 100*scale, what)
				}
			})
		}
	}
}
