package readerscreen

import (
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// meetingChangeTracker remembers the meeting state that the reader last saw, in order to detect changes.
type meetingChangeTracker struct {
	initialized                bool
	hasNewItem                 bool // the console has not moved to the running item yet
	meetingWasOpen             bool // the meeting was in progress while the reader was open
	item                       meeting.ItemID
	returnToPresenterCallCount int
	// lockedToPresenter is true if, at the last update, the chair required this user to stay on the presenter's page.
	lockedToPresenter bool
}

// observe records the current meeting state. It shows a toast if the chair has just moved all participants back to the
// presented page, or has just required them to stay on that page.
func (c *meetingChangeTracker) observe(r *Page) {
	if r.isIndependent() {
		return
	}
	v := r.readerView
	item := v.Presenting.Position.Item
	if c.initialized && item == c.item && v.ReturnToPresenterCount > c.returnToPresenterCallCount && item != "" && !v.Presenting.UserIsPresenter && !v.CanReturnAllToPresenter {
		r.Shell.ShowToast(i18n.T("presenter.recalled", v.Presenting.Position.Place.Page))
	}
	if v.LastAllowedPage > 0 && !c.lockedToPresenter && !r.canShowLockBanner() {
		r.Shell.ShowToast(i18n.T("presenter.together"))
	}
	c.lockedToPresenter = v.LastAllowedPage > 0
	c.initialized, c.item, c.returnToPresenterCallCount = true, item, v.ReturnToPresenterCount
	c.meetingWasOpen = c.meetingWasOpen || v.Phase == meeting.Open || v.Phase == meeting.Paused
}

// canShowLockBanner reports whether the toolbars have space for the lock banner. This banner says that all participants
// must stay on the presenter's page.
func (r *Page) canShowLockBanner() bool { return !(r.isShortWindow || r.isTinyWindow) }

// hasMeetingEnded reports whether the meeting ended while the reader was open.
func (c *meetingChangeTracker) hasMeetingEnded(phase meeting.Phase) bool {
	return c.meetingWasOpen && display.MeetingEndedLabel(phase) != ""
}
