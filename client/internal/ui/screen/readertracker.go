package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// meetingTracker remembers the meeting state that the reader last saw, in order to detect changes.
type meetingTracker struct {
	initialized bool
	wasOpen     bool // the meeting was in progress while the reader was open
	item        meeting.ItemID
	recalls     int
	// together is true if the chair had locked this reader to the presenter at the last update.
	together bool
}

// observe records the current state. It shows a toast when the user has just been recalled or locked to the presented
// page.
func (c *meetingTracker) observe(r *readerPage) {
	v := r.data
	item := v.Presenting.Position.Item
	if c.initialized && item == c.item && v.Recalls > c.recalls && item != "" && !v.Presenting.IsMe && !v.CanRecall {
		r.shell.toast.show(i18n.T("presenter.recalled", v.Presenting.Position.Place.Page))
	}
	if v.MaxPage > 0 && !c.together && !r.canShowLockBanner() {
		r.shell.toast.show(i18n.T("presenter.together"))
	}
	c.together = v.MaxPage > 0
	c.initialized, c.item, c.recalls = true, item, v.Recalls
	c.wasOpen = c.wasOpen || v.Phase == meeting.Open || v.Phase == meeting.Paused
}

// canShowLockBanner reports whether the bars have space for the banner that says everybody is locked to the presenter.
func (r *readerPage) canShowLockBanner() bool { return !(r.barsHidden || r.low || r.tiny) }

// ended reports whether the meeting ended while the reader was open.
func (c *meetingTracker) ended(now meeting.Phase) bool { return c.wasOpen && endedLabel(now) != "" }

// endedLabel returns the message for a closed or adjourned meeting, or "" for other phases.
func endedLabel(p meeting.Phase) string {
	switch p {
	case meeting.Closed:
		return i18n.T("projector.closed")
	case meeting.Adjourned:
		return i18n.T("chair.adjourned")
	}
	return ""
}

// presenterRequestsButton returns a button that counts pending requests to present and opens the chair's console, or
// nil if the user has none to answer.
func (r *readerPage) presenterRequestsButton() fyne.CanvasObject {
	if r.data.PresenterRequests == 0 || r.shell.options.Consoles.Chair == nil {
		return nil
	}
	b := widget.NewIconButton(icons.Hand, i18n.T("presenter.wishes", r.data.PresenterRequests), r.goToChairConsole).WithLabelBeside()
	b.SetSelected(true)
	return b
}

// goToChairConsole opens the chair's console, or returns to it if the reader was opened from there.
func (r *readerPage) goToChairConsole() {
	if n := len(r.shell.stack); n > 1 {
		if v, ok := r.shell.stack[n-2].(*consoleView); ok && v.title == chairTitleKey {
			r.leave()
			return
		}
	}
	r.panel = noPanel
	r.shell.openChairConsole(r.id)
}
