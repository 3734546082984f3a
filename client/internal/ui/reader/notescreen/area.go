// Package notescreen shows the summary of the user's private notes, for one meeting and over all meetings, and edits
// speaking notes.
package notescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services
	// ShowInReader opens a box on a page. Package app sets it.
	ShowInReader func(meetingID string, at agenda.Position, box ink.Box)
	// OpenReader opens a file that is not a document of an item. Package app sets it.
	OpenReader func(display.ReaderOptions)

	exportProgress *annotations.DownloadProgress // of the running export of all documents, or nil
}

// Services holds the feature services that this package uses. No method blocks on the network.
type Services struct {
	Device       DeviceService
	Notes        NoteService
	Library      LibraryService
	LoadDocument display.DocumentLoader
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	OpenMeeting(meetingID string)
	LeaveMeeting(meetingID string)
}

// NoteService is the part of annotations.Service that this package uses.
type NoteService interface {
	Summary(meetingID string) annotations.Summary
	SpeakingNote(meetingID string, item meeting.ItemID) annotations.SpeakingNote
	SetSpeakingNote(meetingID string, item meeting.ItemID, text string) error
	DownloadAll(meetingID string, folder annotations.DownloadFolder, onProgress func(annotations.DownloadProgress))
}

// LibraryService is the part of library.Service that this package uses.
type LibraryService interface {
	Notes(offset int, done func(library.NoteList, error))
}

// NewSection returns the source of a meeting's summary, for a screen that shows it in scroll.
func (a *Area) NewSection(meetingID string, scroll *widget.Scroll) func() display.Section {
	l := newList(a, meetingID, newPictureLoader(scroll))
	return func() display.Section {
		return display.Section{Model: l.load(), Draw: func() []fyne.CanvasObject { return []fyne.CanvasObject{l.draw()} }}
	}
}

// Open shows a meeting's summary in a panel.
func (a *Area) Open(meetingID string) {
	l := newList(a, meetingID, newPictureLoader(pane.NewScroll()))
	l.isPanel = true
	a.Shell.Push(&panel{list: l})
}

type panel struct {
	shell.PanelView
	*list
}

func (v *panel) Model() any { return v.load() }

func (v *panel) Title() string { return i18n.T("ink.my_notes") }

func (v *panel) Draw() fyne.CanvasObject {
	header := v.Shell.Header(widget.PageHeader{Title: v.Title(), Actions: v.saveActions()})
	return widget.NewTopMiddleBottomLayout(header, pane.FillScrollWithColumn(v.pictures.scroll, pane.ListWidth, v.draw()), nil)
}
