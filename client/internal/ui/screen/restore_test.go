package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// fakeRouteStore is an in-memory route store.
type fakeRouteStore struct {
	at    Route
	saves int
}

func (s *fakeRouteStore) Load() (Route, bool) { return s.at, s.saves > 0 }
func (s *fakeRouteStore) Save(at Route)       { s.at, s.saves = at, s.saves+1 }

func withRouteStore(s RouteStore) Options {
	o := viOptions(1)
	o.Routes = s
	return o
}

// fakeWithoutAutoOpen returns a signed-in fake that opens no meeting automatically.
func fakeWithoutAutoOpen() *fakeActions {
	f := signedInFake()
	f.meetings.Direct = ""
	return f
}

func TestReopenedWindowRestoresRoute(t *testing.T) {
	f := fakeWithoutAutoOpen()
	at := &fakeRouteStore{}
	s := newHarness(t, f, withRouteStore(at), fyne.NewSize(800, 1200))
	f.reader.Following, f.reader.Position = true, agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}}
	s.push(newAgendaPage(s.Shell, "m1"))
	s.push(newReaderPage(s.Shell, "m1"))
	s.Update()
	if want := (Route{Person: f.meetings.Me.ID, Meeting: "m1", Reading: true}); at.at != want {
		t.Errorf("kept: %+v, want %+v", at.at, want)
	}
	f.reader.Following = false
	s.Update()
	if !at.at.Apart || at.at.At != f.reader.Position {
		t.Errorf("reading apart, kept: %+v", at.at)
	}
	kept := at.saves
	s.Update()
	if at.saves != kept {
		t.Error("the same is kept again")
	}

	for name, c := range map[string]struct {
		change func(*fakeActions, *Route)
		depth  int // screens on the stack
		reads  bool
	}{
		"apart":                {func(*fakeActions, *Route) {}, 3, true},
		"following":            {func(_ *fakeActions, at *Route) { at.Apart = false }, 3, true},
		"another person":       {func(_ *fakeActions, at *Route) { at.Person = "other" }, 1, false},
		"the list":             {func(_ *fakeActions, at *Route) { at.Meeting, at.Reading, at.Apart = "", false, false }, 1, false},
		"the agenda":           {func(_ *fakeActions, at *Route) { at.Reading, at.Apart = false, false }, 2, false},
		"nothing is shown":     {func(f *fakeActions, at *Route) { f.reader.Position, at.Apart = agenda.Position{}, false }, 2, false},
		"the document is gone": {func(f *fakeActions, _ *Route) { f.code = "not_found" }, 2, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := fakeWithoutAutoOpen()
			f.meeting.Status.Link = session.Live
			f.reader.Following, f.reader.Position = true, agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}}
			was := *at
			c.change(f, &was.at)
			s := newHarness(t, f, withRouteStore(&was), fyne.NewSize(800, 1200))
			if _, reads := s.top().(*readerPage); len(s.stack) != c.depth || reads != c.reads {
				t.Errorf("%d screens, a page: %v", len(s.stack), reads)
			}
		})
	}
}

// Navigating while the client is still connecting cancels the restore.
func TestNavigationCancelsRouteRestore(t *testing.T) {
	f := fakeWithoutAutoOpen()
	f.meeting.Status.Link = session.Connecting
	f.reader.Position = agenda.Position{}
	at := &fakeRouteStore{at: Route{Person: f.meetings.Me.ID, Meeting: "m1", Reading: true}, saves: 1}
	s := newHarness(t, f, withRouteStore(at), fyne.NewSize(800, 1200))
	if len(s.stack) != 2 || s.pendingRoute == nil {
		t.Fatalf("%d screens while it waits", len(s.stack))
	}
	s.pop()
	s.Update()
	f.reader.Position, f.meeting.Status.Link = agenda.Position{Item: "i1", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}}, session.Live
	s.Update()
	if _, reads := s.top().(*readerPage); reads || at.at.Meeting != "" {
		t.Errorf("led to the page after all; kept %+v", at.at)
	}
}
