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

func newReaderCore(env shell.Env, o display.ReaderOptions) *readerCore {
	meetingID := o.File.Meeting
	position := newReadingPosition(env.Reader, o)
	console := &consoleHost{env: env, meetingID: meetingID, position: position}
	window := &readerWindow{shell: env.Shell, console: console, onTouched: o.OnTouched}

	return &readerCore{
		shell:     env.Shell,
		meetingID: meetingID,
		pageView:  pageview.NewPageView(),
		position:  position,
		documents: newDocumentLoader(env.Controller, o.File, position),
		console:   console,
		window:    window,
		panels:    newSidePanels(env.Shell, window),
	}
}

// ShowPage turns to a 1-based page.
func (c *readerCore) ShowPage(page int) { c.shell.ShowCommandResult(c.position.ShowPage(page)) }

func (c *readerCore) leaveReader() {
	c.panels.dismiss()
	c.shell.Pop()
}
