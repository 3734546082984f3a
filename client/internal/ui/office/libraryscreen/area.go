// Package libraryscreen implements the screens of the library: the shared and the private shelf (Page), and their
// folders. Documents open in the ordinary reader.
package libraryscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks lead to the screens of other packages. Package app sets them.
	OpenDocument func(shelfID string, d agenda.DocumentRow)
	OpenSearch   func(shelfID string)
}

// Services holds the feature services that this package uses. No method blocks on the network.
type Services struct {
	Commands  device.Submitter
	Library   LibraryService
	Documents DocumentService
}

// LibraryService is the part of library.Service that this package uses.
type LibraryService interface {
	Open()
	Shelves() (shared, private library.Shelf)
	AddFolder(shelfID string, parent meeting.ItemID, title string, audience library.Audience) (meeting.ItemID, error)
	KeepOffline(shelfID string, folder meeting.ItemID, keep bool) error
	AudienceChoices() (people []device.PersonRow, groups []library.PeopleGroup)
	Exposure(from library.Source, to library.Place) library.Exposure
	Copy(from library.Source, to library.Place) (meeting.DocumentID, error)
}

// DocumentService is the part of desk.MeetingService that this package uses.
type DocumentService interface {
	AttachFile(meetingID string, item meeting.ItemID, f desk.File) (uploadID string)
	ReplaceFile(meetingID string, item meeting.ItemID, doc meeting.DocumentID, f desk.File) (uploadID string)
	CancelUpload(uploadID string)
	RetryUpload(uploadID string)
}

// Open shows the folders of a shelf.
func (a *Area) Open(shelfID string) {
	a.Library.Open()
	v := &Page{Area: a, ShelfID: shelfID, scroll: pane.NewScroll()}
	v.register = a.Shell.NewRegister(v.Title(), v.openRow)
	a.Shell.Push(v)
}

// OpenFolder shows the documents of a folder.
func (a *Area) OpenFolder(shelfID string, folder meeting.ItemID) {
	v := &folderPage{Area: a, place: library.Place{MeetingID: shelfID, Item: folder}, scroll: pane.NewScroll()}
	v.register = a.Shell.NewRegister(display.ShelfTitle(a.shelf(shelfID).IsPrivate), v.openRow)
	v.register.Empty = emptyFolderState
	v.register.Table.Menu = v.rowMenu
	a.Shell.Push(v)
}

// shelf returns the shelf with the given ID.
func (a *Area) shelf(id string) library.Shelf {
	shared, private := a.Library.Shelves()
	if id == shared.ID {
		return shared
	}
	return private
}

// layout returns a page whose header has only a title.
func (a *Area) layout(title string, status agenda.Status, scroll *widget.Scroll, objects ...fyne.CanvasObject) fyne.CanvasObject {
	return a.Shell.ListPage(widget.PageHeader{Title: title}, status, scroll, objects...)
}
