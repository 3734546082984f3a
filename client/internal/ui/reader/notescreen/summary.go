// Package notescreen shows the summary of the user's private notes, for one meeting and over all meetings, and edits
// the points that the user plans to make.
package notescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// NewSection returns the source of a meeting's summary, for a screen that shows it in scroll.
func NewSection(env shell.Env, meetingID string, scroll *widget.Scroll) func() display.Section {
	l := newList(env, meetingID, newPictureLoader(scroll))
	return func() display.Section {
		return display.Section{Model: l.load(), Draw: func() []fyne.CanvasObject { return []fyne.CanvasObject{l.draw()} }}
	}
}

var _ = shell.Handle(openNotes)

// openNotes shows a meeting's summary in a panel.
func openNotes(env shell.Env, r route.Notes) {
	l := newList(env, r.Meeting, newPictureLoader(pane.NewScroll()))
	l.isPanel = true
	env.Shell.Push(&panel{list: l})
}

type panel struct {
	pane.PanelView
	*list
}

func (v *panel) Model() any { return v.load() }

func (v *panel) Title() string { return i18n.T("ink.my_notes") }

func (v *panel) Draw() fyne.CanvasObject {
	header := v.Shell.Header(widget.PageHeader{Title: v.Title(), Actions: v.saveActions()})
	return widget.NewTopMiddleBottomLayout(header, pane.FillScrollWithColumn(v.pictures.scroll, pane.ListWidth, v.draw()), nil)
}
