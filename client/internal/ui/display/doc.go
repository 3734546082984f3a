// Package display holds what several screen packages show in the same way: formatted names and dates, chips, upload
// rows and seat states. It also defines the types through which package app passes one area's content to another
// (Section, FloorControls) and the Document that page views show.
package display

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Section is content that one screen package supplies for a screen of another package.
type Section struct {
	// Model is the data that the section shows. The enclosing screen includes it in its own model.
	Model any
	// Draw builds the objects, which may be none.
	Draw func() []fyne.CanvasObject
}

// FloorControls are the controls with which the user asks to speak in one meeting.
type FloorControls interface {
	// Model loads and returns the visible state. The other methods use what it last loaded.
	Model() any
	// HasRequestToSpeakButton reports whether the user is in the speaker queue or may ask to speak.
	HasRequestToSpeakButton() bool
	// Button and ToolbarButton return a button that asks to speak or shows the user's queue position. They return nil
	// if the user cannot ask.
	Button() fyne.CanvasObject
	ToolbarButton() *widget.IconButton
	// Banner returns a banner that says it is the user's turn to speak, or nil at other times.
	Banner() fyne.CanvasObject
}

// DocumentLoader returns the pages of a document version. The result is nil while loading, or nil with an error on
// failure.
type DocumentLoader func(meetingID string, item meeting.ItemID, hash string) (d Document, err error)

// SearchDebounce is how long typing must pause before a search runs.
const SearchDebounce = 450 * time.Millisecond

// Document is the source of a page view, extended with the outline, signatures and text of the document.
type Document interface {
	pageview.Source
	Hash() string
	Outline() []protocol.OutlineEntry
	// AllowsCopyingText reports whether the author of the document allows copying its text.
	AllowsCopyingText() bool
	// Signatures returns the digital signatures, earliest first.
	Signatures() []protocol.Signature
	// Text returns the words of a page with their positions. It may block on the network.
	Text(ctx context.Context, page int) (protocol.PageText, error)
}

var _ pageview.HighResSource = (*reader.Document)(nil)
