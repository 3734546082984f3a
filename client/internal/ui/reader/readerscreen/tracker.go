package readerscreen

import (
	"phonghop/client/internal/ui/display"
	"phonghop/shared/domain/meeting"
)

// meetingChangeTracker remembers the meeting state that the reader last saw, in order to detect changes.
type meetingChangeTracker struct {
	*readerCore
	ink    *inkLayer
	toasts notifier

	meetingWasOpen bool // the meeting was in progress while the reader was open
}

// observe records the current meeting state, and reports its changes to the user.
func (t *meetingChangeTracker) observe() {
	if t.position.isIndependent() {
		return
	}

	v := t.position.current()
	t.toasts.observe(noticeState{
		View:               *v,
		OldNotes:           t.ink.positionOfOldVersionNotes(),
		CanShowLockBanner:  t.window.canShowLockBanner(),
		HidesVersionBanner: t.hidesVersionBanner(),
		IsConsole:          t.console.isOpen(),
	})

	t.meetingWasOpen = t.meetingWasOpen || v.Phase == meeting.Open || v.Phase == meeting.Paused
}

// close removes the toasts that act on the open document.
func (t *meetingChangeTracker) close() { t.toasts.hideVersionToast() }

// hasMeetingEnded reports whether the meeting ended while the reader was open.
func (t *meetingChangeTracker) hasMeetingEnded() bool {
	return t.meetingWasOpen && display.MeetingEndedLabel(t.position.current().Phase) != ""
}

func (t *meetingChangeTracker) isLeftBehind() bool {
	return t.position.current().ItemMovedOnTo != "" && !t.console.isOpen() && !t.position.isIndependent()
}

// hidesVersionBanner reports whether a lasting notice about the meeting has the place of the banner for a new version.
func (t *meetingChangeTracker) hidesVersionBanner() bool {
	return t.position.current().IsAwayFromPresentedPage || t.isLeftBehind() || t.hasMeetingEnded()
}
