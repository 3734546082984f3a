package app

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// appUnderTest returns the App that the harness runs.
func appUnderTest(s *screentest.Harness) *App { return screentest.ScreensOf[*App](s) }

// fakeRouteStore is an in-memory route store.
type fakeRouteStore struct {
	route     shell.SavedScreenLocation
	saveCount int

	isCovered, hasPicture bool
}

func (s *fakeRouteStore) IsCovered() bool { return s.isCovered }
func (s *fakeRouteStore) Uncover()        { s.isCovered = false }
func (s *fakeRouteStore) DeletePicture()  { s.hasPicture = false }

func (s *fakeRouteStore) StorePicture(fyne.Position, fyne.Size, time.Time) { s.hasPicture = true }

func (s *fakeRouteStore) Load() (shell.SavedScreenLocation, bool) { return s.route, s.saveCount > 0 }

func (s *fakeRouteStore) Save(route shell.SavedScreenLocation) {
	s.route = route
	s.saveCount++
}

func withRouteStore(s shell.Tab) shell.Options {
	o := screentest.VietnameseOptions(1)
	o.Tab = s
	return o
}

// fakeWithoutAutoOpen returns a signed-in fake that opens no meeting automatically.
func fakeWithoutAutoOpen() *screentest.Fake {
	f := screentest.SignedInFake()
	f.MeetingsView.AutoOpenID = ""
	return f
}

func TestReopenedWindowRestoresRoute(t *testing.T) {
	f := fakeWithoutAutoOpen()
	at := &fakeRouteStore{}
	s := screentest.New(t, f, withRouteStore(at), fyne.NewSize(800, 1200))
	f.ReaderView.IsFollowingPresenter = true
	f.ReaderView.Position = agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}}
	s.OpenAgenda("m1")
	s.OpenReader("m1")
	s.Update()
	if want := (shell.SavedScreenLocation{Person: f.MeetingsView.Me.ID, Meeting: "m1", Viewport: at.route.Viewport}); at.route != want {
		t.Errorf("saved route = %+v, want %+v", at.route, want)
	}

	f.ReaderView.IsFollowingPresenter = false
	s.Update()
	if !at.route.IsReadingIndependently || at.route.Position != f.ReaderView.Position {
		t.Errorf("saved route while reading alone = %+v", at.route)
	}

	saved := at.saveCount
	s.Update()
	if at.saveCount != saved {
		t.Error("an unchanged route is saved again")
	}

	for name, c := range map[string]struct {
		change func(*screentest.Fake, *shell.SavedScreenLocation)
		depth  int // screens on the stack
		reads  bool
	}{
		"apart":          {func(*screentest.Fake, *shell.SavedScreenLocation) {}, 3, true},
		"following":      {func(_ *screentest.Fake, at *shell.SavedScreenLocation) { at.IsReadingIndependently = false }, 3, true},
		"another person": {func(_ *screentest.Fake, at *shell.SavedScreenLocation) { at.Person = "other" }, 1, false},
		"the list": {func(_ *screentest.Fake, at *shell.SavedScreenLocation) {
			*at = shell.SavedScreenLocation{Person: at.Person}
		}, 1, false},
		"the agenda": {func(_ *screentest.Fake, at *shell.SavedScreenLocation) {
			*at = shell.SavedScreenLocation{Person: at.Person, Address: "/meeting/m1"}
		}, 2, false},
		"nothing is shown": {func(f *screentest.Fake, at *shell.SavedScreenLocation) {
			f.ReaderView.Position = agenda.Position{}
			at.IsReadingIndependently = false
		}, 2, false},
		"the document is gone": {
			func(f *screentest.Fake, _ *shell.SavedScreenLocation) { f.CommandErr = device.NewError("not_found") },
			2,
			false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := fakeWithoutAutoOpen()
			f.MeetingView.Status.ConnState = session.ConnLive
			f.ReaderView.IsFollowingPresenter = true
			f.ReaderView.Position = agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}}
			was := *at
			c.change(f, &was.route)
			s := screentest.New(t, f, withRouteStore(&was), fyne.NewSize(800, 1200))
			if _, reads := s.TopView().(*readerscreen.Page); len(s.Views()) != c.depth || reads != c.reads {
				t.Errorf("%d views, reader on top = %v", len(s.Views()), reads)
			}
		})
	}
}

// Navigating while the client is still connecting cancels the restore.
func TestNavigationCancelsRouteRestore(t *testing.T) {
	f := fakeWithoutAutoOpen()
	f.MeetingView.Status.ConnState = session.ConnConnecting
	f.ReaderView.Position = agenda.Position{}
	at := &fakeRouteStore{route: shell.SavedScreenLocation{Person: f.MeetingsView.Me.ID, Meeting: "m1"}, saveCount: 1}

	s := screentest.New(t, f, withRouteStore(at), fyne.NewSize(800, 1200))
	if len(s.Views()) != 2 || appUnderTest(s).routeToRestore == nil {
		t.Fatalf("%d views while connecting", len(s.Views()))
	}

	s.Pop()
	s.Update()
	f.ReaderView.Position = agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}}
	f.MeetingView.Status.ConnState = session.ConnLive
	s.Update()
	if _, reads := s.TopView().(*readerscreen.Page); reads || at.route.Meeting != "" {
		t.Errorf("the route was restored after navigation; saved route = %+v", at.route)
	}
}

func TestReopenedWindowRestoresPlaceAndTab(t *testing.T) {
	for _, address := range []string{"/tasks", "/library", "/meeting/m/tab/people"} {
		f := screentest.SignedInFake()
		store := &fakeRouteStore{}
		f.MeetingsView.AutoOpenID = "m"
		before := screentest.New(t, f, withRouteStore(store), fyne.NewSize(800, 1200))
		appUnderTest(before).openAddress(address)
		before.Update()
		after := screentest.New(t, f, withRouteStore(store), fyne.NewSize(800, 1200))
		after.Update()
		if appUnderTest(after).Address() != address {
			t.Errorf("%s is reopened as %q", address, appUnderTest(after).Address())
		}
	}
}

func TestPictureIsStoredOnlyOfAnOrdinaryPage(t *testing.T) {
	for name, change := range map[string]func(*screentest.Fake, *screentest.Harness){
		"restricted item": func(f *screentest.Fake, _ *screentest.Harness) { f.ReaderView.ItemRow.Restricted = true },
		"confidential":    func(f *screentest.Fake, _ *screentest.Harness) { f.ReaderView.Document.Handling.Watermark = true },
		"erased":          func(f *screentest.Fake, _ *screentest.Harness) { f.ReaderView.DocumentHash = "" },
		"dialog":          func(_ *screentest.Fake, s *screentest.Harness) { s.Confirm(widget.Confirmation{Title: "?"}, func() {}) },
		"another screen":  func(_ *screentest.Fake, s *screentest.Harness) { s.Pop() },
	} {
		t.Run(name, func(t *testing.T) {
			f := fakeWithoutAutoOpen()
			tab := &fakeRouteStore{}
			s := screentest.New(t, f, withRouteStore(tab), fyne.NewSize(800, 1200))
			s.OpenReader("m1")

			for view := s.TopView().(*readerscreen.Page).PageView(); view.IsLoading() && s.RunOneQueuedFunc(time.Minute); {
			}

			appUnderTest(s).SaveScreen()
			if !tab.hasPicture {
				t.Fatal("no picture is stored")
			}

			change(f, s)
			s.Update()
			if tab.hasPicture {
				t.Error("the picture is kept")
			}

			appUnderTest(s).SaveScreen()
			if tab.hasPicture {
				t.Error("a new picture is stored")
			}
		})
	}
}
