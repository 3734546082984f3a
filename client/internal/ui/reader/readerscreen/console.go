package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// Console surrounds the page, in place of the reader's bars, for the user who runs the meeting.
type Console interface {
	// Refresh updates the console without touching the page. It returns false if the user may no longer use it.
	Refresh() bool
	// Frame returns the whole screen around the page area.
	Frame(page fyne.CanvasObject) fyne.CanvasObject
	// Placeholder returns what the page area shows while there is no page.
	Placeholder() fyne.CanvasObject
	Close()
}

// consoleHost shows the console while the user runs the meeting.
type consoleHost struct {
	screens   *Area
	meetingID string
	position  *readingPosition

	console    Console // nil unless the user runs the meeting
	wasUpdated bool
	hasNewItem bool // the console has not moved to the running item yet
}

func (c *consoleHost) isOpen() bool { return c.console != nil }

// current returns the console, or nil.
func (c *consoleHost) current() Console { return c.console }

func (c *consoleHost) open() {
	if c.console == nil && c.screens.NewConsole != nil {
		c.console = c.screens.NewConsole(c.meetingID)
	}
}

func (c *consoleHost) close() {
	if c.console != nil {
		c.console.Close()
		c.console = nil
	}
}

// update adds, updates or removes the console after the position was loaded. previousItem was the running item before that.
// With a console, the position moves to the running item.
func (c *consoleHost) update(previousItem meeting.ItemID) {
	hasItemChanged := c.wasUpdated && previousItem != c.position.current().CurrentItem
	c.wasUpdated = true

	if !c.position.isIndependent() && c.position.current().Waiting.Meeting == c.meetingID {
		c.open()
	}

	if c.console == nil || !c.console.Refresh() {
		c.close()
		return
	}

	c.hasNewItem = c.hasNewItem || hasItemChanged
	if c.hasNewItem && !c.position.isHeld() {
		c.hasNewItem = false
		c.backToPresenter()
	}

	if v := c.position.current(); v.IsFollowingPresenter && v.Presenting.Position.IsZero() && v.Position.Item != v.CurrentItem {
		c.showFirstDocument()
	}
}

func (c *consoleHost) backToPresenter() {
	c.screens.Reader.BackToPresenter(c.meetingID)
	c.position.load()
}

// showFirstDocument shows the first document of the running item, or no page, until somebody presents.
func (c *consoleHost) showFirstDocument() {
	item := c.position.current().CurrentItem
	if all := c.documentsOf(item); len(all) > 0 && c.screens.Reader.OpenDocument(c.meetingID, item, all[0].ID, 0, 1) == nil {
		c.backToPresenter()
		return
	}
	c.position.showNoPage()
}

func (c *consoleHost) documentsOf(item meeting.ItemID) []agenda.DocumentRow {
	for _, i := range c.screens.Agenda.Meeting(c.meetingID).Items {
		if i.ID == item {
			return i.Documents
		}
	}
	return nil
}
