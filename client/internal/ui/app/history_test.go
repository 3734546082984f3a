package app_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// request asks for an address, as a bookmark or the address bar does.
func request(w *apptest.Window, h *apptest.History, address string) {
	h.Request = address
	w.Act(w.Shell.Update)
}

func expectAddress(w *apptest.Window, h *apptest.History, depth int, address string) {
	w.T.Helper()
	if h.Depth != depth || h.Address != address {
		w.T.Errorf("the address is %q at depth %d, want %q at %d", h.Address, h.Depth, address, depth)
	}
}

func assignTask(r *apptest.Room, id task.ID, description string) {
	assignee := task.Party{Person: apptest.Member}
	r.DoTask(apptest.Secretary, task.Assign{Ref: task.Ref{Task: id}, Description: description, Assignee: assignee, IssuedAt: r.Now()})
}

func TestBookmarkOpensItsPageAfterSignIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const bookmark = "/meeting/past/item/i1/document/d/page/6"
		holdPastMeeting(r)
		r.OpenSittingWithoutDocuments()

		h := &apptest.History{Request: bookmark}
		w := r.Show(r.NewDevice(nil), apptest.InBrowser(h))
		if h.Request == "" {
			r.T.Fatal("the address was taken before sign-in")
		}

		r.SignInOn(w.Controller, apptest.Member, false)
		expectAddress(w, h, 3, bookmark)
		w.Back()
		expectAddress(w, h, 2, "/meeting/past")
		w.Back()
		expectAddress(w, h, 1, "")

		if w.Shell.TryGoBack() {
			r.T.Error("there is a step before home")
		}
	})
}

// The browser's Back calls GoBack, and Android's back gesture sends a key.
func TestBackClosesADialogFirst(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := r.Open(apptest.Member)

		for name, back := range map[string]func(){"browser": w.Back, "android": func() { w.PressKey(mobile.KeyBack) }} {
			w.Go(meetingPage)
			w.Go(route.InvitationReply{Meeting: apptest.MeetingID})
			w.Tap(i18n.T("rsvp.absent"))
			w.Canvas.Focus(w.Field(i18n.T("rsvp.reason")).Focusable())

			back()
			if w.Shows(i18n.T("rsvp.reason")) || w.PageCount() != 2 {
				r.T.Errorf("%s: %d pages with %q", name, w.PageCount(), w.Texts())
			}

			back()
			if w.PageCount() != 1 {
				r.T.Errorf("%s: %d pages after going back again", name, w.PageCount())
			}
		}
	})
}

// withoutDesk is the Option for the members' browser program. It appends the addresses at which the desk is loaded.
func withoutDesk(loaded *[]string) apptest.Option {
	return func(s *apptest.Setup) {
		s.LoadDesk = func(address string) { *loaded = append(*loaded, address) }
	}
}

func TestProgramWithoutDeskLoadsItUnlessOffline(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		var loaded []string
		w := r.Open(apptest.Secretary, withoutDesk(&loaded))
		w.OpenPlace(shell.PlaceMeetings)

		r.Disconnect()
		w.Tap(i18n.T("desk.new_meeting"))
		w.ExpectText(i18n.T("desk.needs_download"))

		r.Reconnect()
		w.Tap(i18n.T("desk.new_meeting"))
		if !slices.Equal(loaded, []string{"/meetings/new"}) {
			r.T.Errorf("loaded %q", loaded)
		}
	})
}

func TestProgramWithoutDeskLoadsItWhileStillConnecting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		var loaded []string
		restart := installApp(r, apptest.Secretary)
		r.Stall()
		w := r.Show(restart(), withoutDesk(&loaded))

		w.Tap(i18n.T("desk.new_meeting"))
		if !slices.Equal(loaded, []string{"/meetings/new"}) {
			r.T.Errorf("loaded %q", loaded)
		}
	})
}

func TestProgramWithoutDeskKeepsTheSectionOfTheAdministration(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		var loaded []string
		w := r.Open(apptest.Secretary, withoutDesk(&loaded), apptest.InBrowser(&apptest.History{Request: "/admin/backups"}))
		w.OpenPlace(shell.PlaceAdministration)
		if !slices.Equal(loaded, []string{"/admin/backups", "/admin"}) {
			r.T.Errorf("loaded %q", loaded)
		}
	})
}

// The program without the desk requests these addresses for the forms of official documents.
func TestLoadingTheDeskReturnsToTheDocuments(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.SendConsultation("p", "Kế hoạch")

		for requested, want := range map[string]string{
			"/console/reports/meeting/m": "/meeting/m/tab/documents",
			"/meeting/consultation-p":    "/opinions/p",
		} {
			h := &apptest.History{Request: requested}
			r.Open(apptest.Secretary, apptest.InBrowser(h))
			if h.Address != want {
				r.T.Errorf("%s leads to %s", requested, h.Address)
			}
		}
	})
}

func TestTabOfAMeetingHasAnAddress(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		h := &apptest.History{Request: "/meeting/m/tab/notes"}
		w := r.Open(apptest.Member, apptest.InBrowser(h))
		w.ExpectText(i18n.T("library.no_notes"))

		w.Tap(i18n.T("agenda.people"))
		expectAddress(w, h, 2, "/meeting/m/tab/people")
	})
}

func TestTasksAndPollsHaveAddresses(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		assignTask(r, "t1", "Rà soát quỹ đất")
		r.SendConsultation("p1", "Kế hoạch phòng, chống thiên tai")
		h := &apptest.History{}
		w := r.Open(apptest.Member, apptest.InBrowser(h))

		for address, text := range map[string]string{"/tasks/t1": "Rà soát quỹ đất", "/opinions/p1": "Thông qua dự thảo Kế hoạch"} {
			request(w, h, address)
			expectAddress(w, h, 3, address)
			w.ExpectText(text)
		}
	})
}

func TestEveryPlaceHasAnAddressAndLeadsBackHome(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		h := &apptest.History{}
		w := r.Open(apptest.Member, apptest.InBrowser(h))

		for _, size := range uitest.ReferenceSizes {
			w.Resize(size.Width, size.Height)
			for _, address := range []string{"/meetings", "/opinions", "/documents", "/tasks", "/library", "/notes", "/search"} {
				w.Go(route.Settings{})
				request(w, h, address)
				expectAddress(w, h, 2, address)

				w.Back()
				expectAddress(w, h, 1, "")
				if w.Shell.TryGoBack() || w.Shell.Stage() != device.StageSignedIn {
					r.T.Errorf("there is a step before home, after %s", address)
				}
			}
		}
	})
}

func TestNavigationAsksBeforeDiscardingAForm(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := r.Open(apptest.Secretary)
		w.Go(route.NewMeeting{})
		w.Fill(i18n.T("desk.meeting_title"), "Họp chuyên đề")

		if w.Shell.OpenPlace(shell.PlaceLibrary) || !w.Shows(i18n.T("desk.leave_ask")) {
			r.T.Fatal("the form closed without a question")
		}

		r.Wait(apptest.ActionTime)
		w.Tap(i18n.T("desk.leave"))
		w.Tap(i18n.T("library.title"))
		if got := w.Shell.CurrentPlace(); got != shell.PlaceLibrary {
			r.T.Errorf("the place is %s", got)
		}
	})
}

// holdPastMeeting holds the meeting "past", which a device loads only on demand. Its document "d" has "đầu tư" on each of 14 pages.
func holdPastMeeting(r *apptest.Room) {
	d := meeting.Description{Title: "Phiên họp tháng 10", Starts: apptest.StartTime.AddDate(0, -1, 0)}
	r.HoldOtherMeeting("past", d, r.NewDocument(apptest.ReportItem, "d", pastDocument, 14))
}
