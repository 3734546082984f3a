package readerscreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/chairscreen"
	"phonghop/shared/domain/meeting"
)

// consoleHost shows the console while the user runs the meeting.
type consoleHost struct {
	env       shell.Env
	meetingID string
	position  *readingPosition

	console    *chairscreen.Screen // nil unless the user runs the meeting
	wasUpdated bool
	hasNewItem bool // the console has not moved to the running item yet
}

func (c *consoleHost) isOpen() bool { return c.console != nil }

// current returns the console, or nil.
func (c *consoleHost) current() *chairscreen.Screen { return c.console }

func (c *consoleHost) open() {
	if c.console == nil {
		c.console = chairscreen.New(c.env, c.meetingID)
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
	c.env.Reader.BackToPresenter(c.meetingID)
	c.position.load()
}

// showFirstDocument shows the first document of the running item, or no page, until somebody presents.
func (c *consoleHost) showFirstDocument() {
	item := c.position.current().CurrentItem
	if all := c.documentsOf(item); len(all) > 0 && c.env.Reader.OpenDocument(c.meetingID, item, all[0].ID, 0, 1) == nil {
		c.backToPresenter()
		return
	}
	c.position.showNoPage()
}

func (c *consoleHost) documentsOf(item meeting.ItemID) []agenda.DocumentRow {
	for _, i := range c.env.Agenda.Meeting(c.meetingID).Items {
		if i.ID == item {
			return i.Documents
		}
	}
	return nil
}
