package readerscreen

import (
	"phonghop/client/internal/ui/display"
	"phonghop/shared/domain/meeting"
)

// meetingChangeTracker remembers the meeting state that the reader last saw, in order to detect changes.
type meetingChangeTracker struct {
	initialized    bool
	hasNewItem     bool // the console has not moved to the running item yet
	meetingWasOpen bool // the meeting was in progress while the reader was open
	toasts         notifier
}

// observe records the current meeting state, and reports its changes to the user.
func (c *meetingChangeTracker) observe(r *Page) {
	if r.isIndependent() {
		return
	}

	if !c.initialized {
		c.initialized = true
		c.toasts = notifier{
			shell:          r.Shell,
			commands:       r.Commands,
			meetingID:      r.meetingID,
			loadMeeting:    r.Agenda.Meeting,
			openNewVersion: r.openChanges,
			showArea:       r.ShowArea,
		}
	}

	v := r.readerView
	c.toasts.observe(noticeState{
		View:               v,
		OldNotes:           r.annotator.positionOfOldVersionNotes(),
		CanShowLockBanner:  r.canShowLockBanner(),
		HidesVersionBanner: r.hidesVersionBanner(),
		IsConsole:          r.IsConsole(),
	})

	c.meetingWasOpen = c.meetingWasOpen || v.Phase == meeting.Open || v.Phase == meeting.Paused
}

// canShowLockBanner reports whether the toolbars have space for the lock banner. This banner says that all participants
// must stay on the presenter's page.
func (r *Page) canShowLockBanner() bool { return !(r.isShortWindow || r.isTinyWindow) }

// hasMeetingEnded reports whether the meeting ended while the reader was open.
func (c *meetingChangeTracker) hasMeetingEnded(phase meeting.Phase) bool {
	return c.meetingWasOpen && display.MeetingEndedLabel(phase) != ""
}
