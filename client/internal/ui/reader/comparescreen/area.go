// Package comparescreen shows two versions of a document, or two different documents, side by side.
package comparescreen

import (
	"slices"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// EmbedReader creates one of the two readers. Package app sets it.
	EmbedReader func(display.ReaderOptions) display.Reader
}

// Open compares two versions of a document: the version that position refers to and oldVersion. The
// comparison starts at the page given in position.
func (a *Area) Open(meetingID string, position agenda.Position, oldVersion int) {
	c := newComparePage(a, meetingID, position)
	if i := slices.IndexFunc(c.versions, func(v reader.VersionRow) bool { return v.Number == oldVersion }); i >= 0 {
		c.older = c.versions[i]
	}
	a.Shell.Push(c)
}

// OpenSideBySide shows the page at position beside another document of the meeting, which the user chooses first.
func (a *Area) OpenSideBySide(meetingID string, position agenda.Position) {
	a.chooseDocument(meetingID, func(other agenda.Position) { a.Shell.Push(newSideBySidePage(a, meetingID, position, other)) })
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Agenda AgendaService
	Reader ReaderService
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(meetingID string) agenda.MeetingView
}

// ReaderService is the part of reader.Service that this package uses.
type ReaderService interface {
	ViewAt(meetingID string, at agenda.Position) reader.View
	LastReadPage(meetingID string, item meeting.ItemID, doc meeting.DocumentID) int
	Versions(meetingID string, item meeting.ItemID, doc meeting.DocumentID) (title string, versions []reader.VersionRow)
	// PageMapping maps each page of an older version to the page of the newer version with the same text, or to 0 if
	// there is none.
	PageMapping(meetingID string, item meeting.ItemID, doc meeting.DocumentID, oldVersion, newVersion int) (pages []int, known bool)
}
