package app_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var presentedPage = route.PresentedPage{Meeting: apptest.MeetingID}

// browserTab implements shell.Tab in memory.
type browserTab struct {
	location   shell.SavedScreenLocation
	saveCount  int
	hasPicture bool
}

func (b *browserTab) option(s *apptest.Setup) { s.Tab = b }

func (*browserTab) IsCovered() bool { return false }
func (*browserTab) Uncover()        {}

func (b *browserTab) DeletePicture() { b.hasPicture = false }

func (b *browserTab) StorePicture(fyne.Position, fyne.Size, time.Time) { b.hasPicture = true }

func (b *browserTab) Load() (shell.SavedScreenLocation, bool) {
	return b.location, b.location.Person != ""
}

func (b *browserTab) Save(location shell.SavedScreenLocation) {
	b.location = location
	b.saveCount++
}

// installApp signs a person in on a device with a disk, and turns it off. restart turns it on again.
func installApp(r *apptest.Room, person meeting.PersonID) (restart func() *controller.Controller) {
	folder := r.T.TempDir()
	restart = func() *controller.Controller { return r.NewDevice(func(o *device.Options) { o.CacheDir = folder }) }

	c := restart()
	r.SignInOn(c, person, false)
	c.Device.Close()

	return restart
}

func TestReopenedWindowFollowsThePresenterOrReturnsToTheOwnPage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		tab := &browserTab{}
		h := &apptest.History{}
		w := r.Open(apptest.Member, tab.option)
		w.Go(presentedPage)
		want := shell.SavedScreenLocation{Person: apptest.Member, Meeting: apptest.MeetingID, Viewport: tab.location.Viewport}
		if tab.location != want {
			r.T.Errorf("saved %+v, want %+v", tab.location, want)
		}

		r.Do(apptest.Reporter, meeting.ShowPage{Item: apptest.BudgetItem, PageRef: meeting.PageRef{Document: apptest.Budget, Page: 3}})
		w = r.Open(apptest.Member, tab.option, apptest.InBrowser(h))
		expectAddress(w, h, 3, "/meeting/m/item/i2/document/d1/page/3")

		w.PressKey(fyne.KeyRight)
		saveCount := tab.saveCount
		w.Act(w.Shell.Update)
		if tab.saveCount != saveCount {
			r.T.Error("an unchanged location is saved again")
		}

		w = r.Open(apptest.Member, tab.option, apptest.InBrowser(h))
		expectAddress(w, h, 3, "/meeting/m/item/i2/document/d1/page/4")
	})
}

func TestReopenedWindowRestoresWhatStillExists(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		reading := func(person meeting.PersonID, document meeting.DocumentID) shell.SavedScreenLocation {
			page := meeting.PageRef{Document: document, Version: 1, Page: 4}
			return shell.SavedScreenLocation{
				Person:                 person,
				Meeting:                apptest.MeetingID,
				IsReadingIndependently: true,
				Position:               agenda.Position{Item: apptest.BudgetItem, Place: page},
			}
		}

		for name, c := range map[string]struct {
			saved shell.SavedScreenLocation
			want  string
		}{
			"a document":           {reading(apptest.Member, apptest.Budget), "/meeting/m/item/i2/document/d1/page/4"},
			"another person":       {reading(apptest.Guest, apptest.Budget), ""},
			"the document is gone": {reading(apptest.Member, "gone"), "/meeting/m"},
			"home":                 {shell.SavedScreenLocation{Person: apptest.Member}, ""},
			"the agenda":           {shell.SavedScreenLocation{Person: apptest.Member, Address: "/meeting/m"}, "/meeting/m"},
			"nothing is presented": {shell.SavedScreenLocation{Person: apptest.Member, Meeting: apptest.MeetingID}, "/meeting/m"},
		} {
			h := &apptest.History{}
			tab := &browserTab{location: c.saved}
			w := r.Open(apptest.Member, tab.option, apptest.InBrowser(h))
			if h.Address != c.want || (c.want == "/meeting/m" && w.PageCount() != 2) {
				r.T.Errorf("%s: %d pages, with the address %q", name, w.PageCount(), h.Address)
			}
		}
	})
}

func TestNavigationWhileConnectingCancelsTheRestore(t *testing.T) {
	for name, navigates := range map[string]bool{"waits": false, "navigates": true} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				restart := installApp(r, apptest.Member)
				r.OpenSitting()
				r.Stall()

				tab := &browserTab{location: shell.SavedScreenLocation{Person: apptest.Member, Meeting: apptest.MeetingID}}
				w := r.Show(restart(), tab.option)
				if w.PageCount() != 2 {
					r.T.Fatalf("%d pages while connecting", w.PageCount())
				}

				want := budgetDocument
				if navigates {
					w.Back()
					want = i18n.T("place.home")
				}

				r.Reconnect()
				expectPage(w, want)
				if isSaved := tab.location.Meeting != ""; isSaved == navigates {
					r.T.Errorf("saved %+v", tab.location)
				}
			})
		})
	}
}

func TestReopenedWindowRestoresPlaceAndTab(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		for _, address := range []string{"/tasks", "/library", "/meeting/m/tab/people"} {
			tab := &browserTab{}
			r.Open(apptest.Member, tab.option, apptest.InBrowser(&apptest.History{Request: address}))

			h := &apptest.History{}
			w := r.Open(apptest.Member, tab.option, apptest.InBrowser(h))
			expectAddress(w, h, 2, address)
		}
	})
}

func TestPictureIsStoredOnlyOfAnOrdinaryPage(t *testing.T) {
	for name, change := range map[string]func(*apptest.Window){
		"restricted item": func(w *apptest.Window) {
			audience := []meeting.PersonID{apptest.Member, apptest.Reporter}
			w.Do(apptest.Secretary, meeting.SetAudience{ID: apptest.BudgetItem, Restricted: true, Audience: audience})
		},
		"confidential": func(w *apptest.Window) {
			handling := meeting.Handling{Watermark: true}
			w.Do(apptest.Secretary, meeting.SetDocumentHandling{Item: apptest.BudgetItem, Document: apptest.Budget, Handling: handling})
		},
		"erased": func(w *apptest.Window) {
			hash := w.State().Contents[apptest.BudgetItem].Documents[0].LatestVersion().Hash
			erase := protocol.EraseFileRequest{Reason: "Nhầm", Places: 1}
			apptest.Fetch(w.Room, apptest.Secretary, protocol.RequestErasure.With(erase, hash))
		},
		"dialog": func(w *apptest.Window) {
			w.Shell.Confirm(widget.Confirmation{Title: "?"}, func() {})
			w.Act(w.Shell.Update)
		},
		"another screen": (*apptest.Window).Back,
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSitting()
				tab := &browserTab{}
				w := r.Open(apptest.Member, tab.option, apptest.Portrait)
				w.LowerResolution()
				w.Go(presentedPage)
				w.App.SaveScreen()
				if !tab.hasPicture {
					r.T.Fatal("no picture is stored")
				}

				change(w)
				if tab.hasPicture {
					r.T.Error("the picture is kept")
				}

				w.App.SaveScreen()
				if tab.hasPicture {
					r.T.Error("a new picture is stored")
				}
			})
		})
	}
}
