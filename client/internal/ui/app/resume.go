package app

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/shared/domain/meeting"
)

// A browser tab covers the starting client with an HTML page or with a picture of the last page. This file removes that
// cover once the client shows the same, and provides the picture. See "The start" in docs/dev/browser-client.md.

// resumeCheckInterval is how often a covered client checks whether its page is rendered, which causes no update.
const resumeCheckInterval = 50 * time.Millisecond

// finishResuming scrolls to the saved position once the saved screen is open, and then uncovers the window.
func (a *App) finishResuming() {
	tab := a.Shell.Options.Tab
	if !a.isResuming || a.Shell.IsClosed() || a.Shell.Stage() != device.StageSignedIn {
		return
	}

	isOpening := a.routeToRestore != nil || a.pendingAddress != "" || a.pendingSearchHit != nil || !a.Agenda.Meetings().Loaded
	if r, ok := a.Shell.TopView().(*readerscreen.Page); ok && !isOpening {
		view := r.PageView()
		if at, ok := tab.Load(); ok && at.Person == a.Agenda.CurrentUser().ID && at.Viewport != a.restoredViewport && view.Pages() > 0 {
			a.restoredViewport = at.Viewport // an HTML page can be scrolled until it is removed
			view.RestoreViewport(at.Viewport)
		}
		isOpening = tab.IsCovered() && a.isLoadingDocument(r)
	}

	switch {
	case !isOpening || a.Shell.IsBallotShown():
		a.isResuming = false
		tab.Uncover()
	case tab.IsCovered() && a.resumeTimer == nil:
		a.resumeTimer = time.AfterFunc(resumeCheckInterval, func() {
			mainthread.Do(func() {
				a.resumeTimer = nil
				a.finishResuming()
			})
		})
	}
}

// isLoadingDocument reports whether a reader still waits for its document or for a page of it.
func (a *App) isLoadingDocument(r *readerscreen.Page) bool {
	view := r.PageView()
	if view.IsLoading() {
		return true
	}
	return view.Pages() == 0 && a.Reader.View(r.MeetingID()).DocumentHash != ""
}

// pendingCheckIn returns the meeting for which the reader must go on asking the user to check in, or "". The start page leads to
// the reader without the meeting's page, which has that button.
func (a *App) pendingCheckIn() string {
	r, ok := a.Shell.TopView().(*readerscreen.Page)
	if !ok || a.checkInMeetingID == "" || r.MeetingID() != a.checkInMeetingID {
		return ""
	}
	if m := a.Agenda.Meeting(a.checkInMeetingID); !m.CheckIn.NeedsCheckIn() && m.Phase != "" {
		a.checkInMeetingID = ""
	}
	return a.checkInMeetingID
}

// SaveScreen saves the user's location, and asks the tab for a picture of the page if that may be stored. Call it when
// the tab is hidden, because the browser may then discard it.
func (a *App) SaveScreen() {
	if a.Shell.Stage() != device.StageSignedIn || a.isResuming {
		return
	}

	a.saveRoute()
	view, hash := a.storablePage()
	if until, ok := a.Device.MayStorePicture(hash); ok && hash != "" && !view.IsLoading() {
		a.picturedHash = hash
		view.Repaint()
		a.Shell.Options.Tab.StorePicture(fyne.CurrentApp().Driver().AbsolutePositionForObject(view), view.Size(), until)
	}
}

// storablePage returns the view and the hash of the document that is shown with nothing over it. The hash is "" if there
// is none, or if the device does not keep its file.
func (a *App) storablePage() (view *pageview.PageView, hash string) {
	r, ok := a.Shell.TopView().(*readerscreen.Page)
	if !ok || a.Shell.IsBallotShown() || a.Shell.IsCovered() || a.Shell.Host.Stack.Depth() > 0 {
		return nil, ""
	}
	if v := a.Reader.View(r.MeetingID()); r.ShowsOnlyPage() && !v.ItemRow.Restricted && v.Document.File.Allows(meeting.FormExact) {
		hash = v.DocumentHash
	}
	return r.PageView(), hash
}

// deleteOutdatedPicture deletes the picture if its document has become confidential, was erased or is no longer shown.
func (a *App) deleteOutdatedPicture() {
	if a.picturedHash == "" {
		return
	}
	_, isAllowed := a.Device.MayStorePicture(a.picturedHash)
	if _, hash := a.storablePage(); hash != a.picturedHash || !isAllowed {
		a.picturedHash = ""
		a.Shell.Options.Tab.DeletePicture()
	}
}
