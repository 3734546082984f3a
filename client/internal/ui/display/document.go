package display

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/protocol"
)

// Section is content that one screen package supplies for a screen of another package.
type Section struct {
	// Model is the data that the section shows. The screen that contains the section includes Model in the screen's
	// model, so that a change causes a redraw.
	Model any
	// Draw builds the section's canvas objects. It may return an empty list.
	Draw func() []fyne.CanvasObject
}

// LoadedDocument converts the result of reader.Service.Document or TaskDocument. While the document is loading, it returns a nil
// interface and no error. If loading fails, it returns nil and the error.
func LoadedDocument(d *reader.Document, err error) (Document, error) {
	if d == nil {
		return nil, err
	}
	return d, err
}

// SearchDebounceDelay is how long typing must pause before a search runs.
const SearchDebounceDelay = 450 * time.Millisecond

// Document provides the pages that a page view displays. It also provides the document's outline, signatures and text.
type Document interface {
	pageview.Source
	Hash() string
	// IsOutdated reports whether these pages may no longer be shown. Loading the document again gives new ones, or the reason.
	IsOutdated() bool
	Outline() []protocol.OutlineEntry
	// AllowsCopyingText reports whether the author of the document allows copying its text.
	AllowsCopyingText() bool
	// Signatures returns the digital signatures, earliest first.
	Signatures() []protocol.Signature
	// Comments returns the first comments that came with the file, and the number of all.
	Comments() (first []protocol.Comment, count int)
	// Text returns the words of a page with their positions. It may block on the network.
	Text(ctx context.Context, page int) (protocol.PageText, error)
	// WasTextReplaced changes from false to true when Text has the recognised text of a page that was pending.
	WasTextReplaced(page int) bool
}

var _ pageview.HighResSource = (*reader.Document)(nil)
