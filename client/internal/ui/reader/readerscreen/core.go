package readerscreen

import (
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
)

// readerCore holds the basic parts of a reader, which nearly all other parts use. Its fields never change.
type readerCore struct {
	shell     *shell.Shell
	meetingID string
	pageView  *pageview.PageView
	position  *readingPosition
	documents *documentLoader
	console   *consoleHost
	window    *readerWindow
	panels    *sidePanels
}

func newReaderCore(a *Area, o display.ReaderOptions) *readerCore {
	meetingID := o.File.Meeting
	position := newReadingPosition(a.Reader, o)
	console := &consoleHost{screens: a, meetingID: meetingID, position: position}
	window := &readerWindow{shell: a.Shell, console: console, onTouched: o.OnTouched}

	return &readerCore{
		shell:     a.Shell,
		meetingID: meetingID,
		pageView:  pageview.NewPageView(),
		position:  position,
		documents: newDocumentLoader(&a.Services, o.File, position),
		console:   console,
		window:    window,
		panels:    newSidePanels(a.Shell, window),
	}
}

// ShowPage turns to a 1-based page.
func (c *readerCore) ShowPage(page int) { c.shell.ShowCommandResult(c.position.ShowPage(page)) }

func (c *readerCore) leaveReader() {
	c.panels.dismiss()
	c.shell.Pop()
}
