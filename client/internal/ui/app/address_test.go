package app

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/office/consultations/consultationtest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

type fakeHistory struct {
	depth            int
	address, request string
}

func (h *fakeHistory) Show(depth int, address string) {
	h.depth = depth
	h.address = address
}

func (*fakeHistory) LoadPage(load func()) { load() }

func (h *fakeHistory) TakeRequest() (address string) {
	address, h.request = h.request, ""
	return address
}

func TestBookmarkOpensItsPageAfterSignIn(t *testing.T) {
	f := screentest.SignedInFake()
	o := screentest.VietnameseOptions(1)
	h := &fakeHistory{request: "/meeting/past/item/i2/document/d1/page/6"}
	o.History = h
	f.CurrentSignInStage = device.StageSignIn
	f.MeetingsView.AutoOpenID = "m"
	s := screentest.New(t, f, o, screentest.TabletSize)

	want := h.request
	if want == "" {
		t.Fatal("the address was taken before sign-in")
	}

	f.CurrentSignInStage = device.StageSignedIn
	f.CommandErr = device.NewError("not_found") // not loaded yet
	s.Update()
	f.CommandErr = nil
	s.Update()
	if !s.HasRecordedCommand("document i2 d1 0 6") || h.depth != 3 || h.address != want {
		t.Fatalf("history %+v after the commands %q", h, f.RecordedCommands)
	}

	for _, want := range []fakeHistory{{depth: 2, address: "/meeting/past"}, {depth: 1}} {
		went := s.TryGoBack()
		s.Update()
		if !went || *h != want {
			t.Errorf("after going back: %+v, want %+v", h, want)
		}
	}

	if s.TryGoBack() {
		t.Error("there is a step before the meeting list")
	}
}

func TestInvalidAddressesNameNoMeeting(t *testing.T) {
	for _, address := range []string{
		"",
		"/",
		"/meeting",
		"/meeting/a b",
		"/page/3",
		"/meeting/m/item",
		"/meeting/" + strings.Repeat("a", 500),
	} {
		if _, id, _ := parseAddress(address); id != "" {
			t.Errorf("%q names the meeting %q", address, id)
		}
	}
}

// The browser's Back calls GoBack, and Android's back gesture sends a key.
func TestBackClosesADialogFirst(t *testing.T) {
	for name, back := range map[string]func(*screentest.Harness){
		"browser": func(s *screentest.Harness) { s.GoBack() },
		"android": func(s *screentest.Harness) { s.PressKey(mobile.KeyBack) },
	} {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, fakeWithoutAutoOpen(), screentest.VietnameseOptions(1), screentest.TabletSize)
			s.OpenAgenda("m")
			field := input.NewTextField("", "")
			dialog := widget.NewDialog(field, 400).WithFocus(field)
			field.OnCancelled = dialog.Hide
			dialog.ShowOn(s.Window.Canvas())
			back(s)
			if dialog.IsShown() || len(s.Views()) != 2 {
				t.Errorf("dialog shown: %t, %d screens", dialog.IsShown(), len(s.Views()))
			}

			back(s)
			if len(s.Views()) != 1 {
				t.Errorf("%d screens after going back again", len(s.Views()))
			}
		})
	}
}

func TestProgramWithoutDeskLoadsItUnlessOffline(t *testing.T) {
	f := fakeWithoutAutoOpen()
	o := screentest.VietnameseOptions(1)
	var loaded []string
	o.Consoles.LoadDesk = func(address string) { loaded = append(loaded, address) }
	f.MeetingsView.CanCreate = true
	s := screentest.New(t, f, o, screentest.TabletSize)
	s.OpenPlace(shell.PlaceMeetings)

	for _, state := range []session.ConnState{session.ConnOffline, session.ConnConnecting, session.ConnLive} {
		f.MeetingsView.Status.ConnState = state
		s.Update()
		s.Tap(i18n.T("desk.new_meeting"))
	}

	if len(loaded) != 2 || loaded[0] != "/meetings/new" {
		t.Errorf("loaded %q", loaded)
	}
}

func TestLoadingTheDeskReturnsToTheDocuments(t *testing.T) {
	f := fakeWithoutAutoOpen()
	o := screentest.VietnameseOptions(1)
	h := &fakeHistory{}
	o.History = h
	o.Consoles.LoadDesk = func(address string) { h.request = address }
	f.Consultation = consultationtest.Submitted(consultationtest.Secretary)
	f.Consultation.List = []protocol.MeetingSummary{{ID: f.Consultation.ID, Purpose: string(meeting.ForOpinions)}}

	s := screentest.New(t, f, o, screentest.TabletSize)
	for id, want := range map[string]string{"m": "/meeting/m/tab/documents", f.Consultation.ID: "/opinions/" + f.Consultation.ID} {
		screentest.ScreensOf[*officialscreen.Area](s).LoadDesk(id)
		s.Update()
		if h.address != want {
			t.Errorf("%s: the address is %s", id, h.address)
		}
	}
}

func TestTabOfAMeetingHasAnAddress(t *testing.T) {
	h := &fakeHistory{request: "/meeting/m/tab/notes"}
	o := screentest.VietnameseOptions(1)
	o.History = h

	s := screentest.New(t, screentest.SignedInFake(), o, screentest.TabletSize)
	if !s.ShowsText(i18n.T("library.no_notes")) {
		t.Error("the tab is not shown")
	}

	s.Tap(i18n.T("agenda.people"))
	s.RunQueuedWork()
	if h.address != "/meeting/m/tab/people" {
		t.Errorf("address = %q", h.address)
	}
}

func TestProgramWithoutDeskKeepsTheSectionOfTheAdministration(t *testing.T) {
	f := fakeWithoutAutoOpen()
	o := screentest.VietnameseOptions(1)
	var loaded []string
	o.History = &fakeHistory{request: "/admin/backups"}
	o.Consoles.LoadDesk = func(address string) { loaded = append(loaded, address) }
	f.MeetingsView.CanAdminister = true
	screentest.New(t, f, o, screentest.TabletSize).OpenPlace(shell.PlaceAdministration)
	if !slices.Equal(loaded, []string{"/admin/backups", "/admin"}) {
		t.Errorf("loaded %q", loaded)
	}
}
