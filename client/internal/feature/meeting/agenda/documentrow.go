package agenda

import (
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
)

// DocumentRow is the view model of one document of an item.
type DocumentRow struct {
	Item      meeting.ItemID
	ID        meeting.DocumentID
	Title     string
	Kind      string // e.g. "Tờ trình"
	FileName  string
	Hash      string
	Version   int // number of the newest version
	PageCount int
	SizeBytes int64
	Progress  session.DownloadProgress
	// PresentedPage is the presenter's page in this document, or 0 if it is not being presented.
	PresentedPage int
	// LastReadPage is the page that the user last read on any device, and LastReadVersion the highest version that they
	// opened. Both are 0 if they never opened the document.
	LastReadPage, LastReadVersion int
	// UploadedAt is when the latest version was added.
	UploadedAt      time.Time
	AddedAfterClose bool
	// Handling holds the rules that were set for this document. File is the state of its latest file, with all that applies to it.
	Handling meeting.Handling
	File     meeting.FileState
}

// HasOpenedLatest reports whether the user has opened the latest version.
func (d DocumentRow) HasOpenedLatest() bool {
	return d.LastReadPage > 0 && d.LastReadVersion >= d.Version
}

// HasUnreadVersion reports whether the user has opened only an older version.
func (d DocumentRow) HasUnreadVersion() bool {
	return d.LastReadPage > 0 && d.LastReadVersion < d.Version
}

// sortKeyUnopenedFirst is a sort key: 1 if the latest version was opened, otherwise 0.
func (d DocumentRow) sortKeyUnopenedFirst() int {
	if d.HasOpenedLatest() {
		return 1
	}
	return 0
}

// isReadToEnd allows for the last two pages being shown side by side.
func (d DocumentRow) isReadToEnd() bool {
	return d.HasOpenedLatest() && d.LastReadPage >= d.PageCount-1
}
