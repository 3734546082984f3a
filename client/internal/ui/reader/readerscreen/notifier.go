package readerscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// noticeState is what the reader shows.
type noticeState struct {
	reader.View
	// OldNotes is a page of an earlier version whose notes could not be transferred. It is zero if there is none.
	OldNotes agenda.Position
	// CanShowLockBanner is true if the window has space for the banner that says that all must stay on the presented page.
	CanShowLockBanner bool
	// HidesVersionBanner is true if another notice has the place of the banner for a new version.
	HidesVersionBanner bool
	IsConsole          bool
}

// notifier shows one toast for each change of a reader's state.
type notifier struct {
	shell          *shell.Shell
	commands       device.Submitter
	meetingID      string
	loadMeeting    func(meetingID string) agenda.MeetingView
	openNewVersion func()
	showArea       func(agenda.Position, ink.Box)

	previous    noticeState
	hasPrevious bool
	// awaitsOldNotes is set when the reader moves to a later version, because its notes may be matched only afterwards.
	awaitsOldNotes bool
	// versionToast is the text of the last toast whose button acts on the open document.
	versionToast string
}

// observe compares now with the state of the previous call. If several things changed, the last toast replaces the others.
func (n *notifier) observe(now noticeState) {
	before := n.previous
	hasPrevious := n.hasPrevious
	n.previous = now
	n.hasPrevious = true

	if hasPrevious {
		n.reportReturnToPresenter(before, now)
		n.reportVersions(before, now)
		hasMovedOn := before.Phase != now.Phase || before.CurrentItem != now.CurrentItem
		if now.Phase == meeting.Open && hasMovedOn && !now.IsConsole {
			n.offerCheckIn()
		}
	}

	if now.LastAllowedPage > 0 && before.LastAllowedPage == 0 && !now.CanShowLockBanner {
		n.shell.ShowToast(i18n.T("presenter.together"))
	}
}

// reportReturnToPresenter shows a toast if the chair has moved all participants back to the presented page.
func (n *notifier) reportReturnToPresenter(before, now noticeState) {
	at := now.Presenting.Position
	wasMoved := at.Item != "" && at.Item == before.Presenting.Position.Item && now.ReturnToPresenterCount > before.ReturnToPresenterCount
	if wasMoved && !now.Presenting.UserIsPresenter && !now.CanReturnAllToPresenter {
		n.shell.ShowToast(i18n.T("presenter.recalled", at.Place.Page))
	}
}

// reportVersions shows a toast if the document was replaced, or if notes stayed on its old version. A narrow top bar has only
// an icon for either.
func (n *notifier) reportVersions(before, now noticeState) {
	from := before.Position.Place
	to := now.Position.Place
	if from.Document != to.Document || from.Version != to.Version {
		n.awaitsOldNotes = from.Document == to.Document && to.Version > from.Version
		n.hideVersionToast()
	} else if now.HasNewerVersion && !before.HasNewerVersion && now.HidesVersionBanner {
		n.showVersionToast(i18n.T("reader.replaced"), i18n.T("reader.open_new"), n.openNewVersion)
	}

	if at := now.OldNotes; n.awaitsOldNotes && !at.IsZero() {
		n.awaitsOldNotes = false
		n.showVersionToast(i18n.T("ink.stayed_on", at.Place.Version), i18n.T("ink.show_old"), func() { n.showArea(at, ink.Box{}) })
	}
}

func (n *notifier) showVersionToast(text, actionLabel string, action func()) {
	n.versionToast = text
	n.shell.ShowToastWithAction(text, actionLabel, action)
}

// hideVersionToast removes a toast about the versions of the open document. Call it when the reader closes. It does nothing on
// the zero value.
func (n *notifier) hideVersionToast() {
	if n.versionToast != "" {
		n.shell.HideToastWithText(n.versionToast)
	}
}

// offerCheckIn reminds a person without recorded attendance, who cannot see the meeting page's button while reading.
func (n *notifier) offerCheckIn() {
	if m := n.loadMeeting(n.meetingID); m.CheckIn.CanCheckIn && m.CheckIn.Presence == "" {
		n.shell.ShowToastWithAction(i18n.T("attendance.not_yet_me"), i18n.T("attendance.i_am_here"), func() {
			err := n.commands.Submit(n.meetingID, meeting.RecordPresence{As: attendance.Present, Sitting: m.SittingCount})
			n.shell.ShowCommandResult(err)
			if err == nil {
				n.shell.ShowSent(n.loadMeeting(n.meetingID).Status, "attendance.checked_in")
			}
		})
	}
}
