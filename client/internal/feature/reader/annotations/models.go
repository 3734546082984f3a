package annotations

import (
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// Tool is an annotation tool.
type Tool string

// Annotation tools. The drawing tools have the same values as in package ink.
const (
	ToolPen                = Tool(ink.Pen)
	ToolHighlighter        = Tool(ink.Highlighter)
	ToolLine               = Tool(ink.Line)
	ToolArrow              = Tool(ink.Arrow)
	ToolRect               = Tool(ink.Rect)
	ToolEllipse            = Tool(ink.Ellipse)
	ToolNote               = Tool(ink.Note)
	ToolEraser        Tool = "eraser"         // erases whole strokes
	ToolPartialEraser Tool = "partial_eraser" // erases only the parts that it touches
	ToolLasso         Tool = "lasso"          // moves or deletes a selection
	ToolLaser         Tool = "laser"          // points without drawing
)

// InkTool returns the stroke type that the tool draws, or false if it does not draw.
func (t Tool) InkTool() (tool ink.Tool, ok bool) {
	switch t {
	case ToolEraser, ToolPartialEraser, ToolLasso, ToolLaser, "":
		return "", false
	}
	return ink.Tool(t), true
}

var allTools = []Tool{
	ToolPen, ToolHighlighter, ToolLine, ToolArrow, ToolRect, ToolEllipse, ToolNote, ToolEraser, ToolPartialEraser,
	ToolLasso, ToolLaser,
}

// PenSettings is the selected tool and its style. It is saved per device.
type PenSettings struct {
	Tool Tool `json:"tool"`
	// Colour and Width apply to pens, shapes and notes. HighlighterColour and HighlighterWidth apply to highlighters.
	Colour            int `json:"colour"`
	Width             int `json:"width"`
	HighlighterColour int `json:"highlighter_colour"`
	HighlighterWidth  int `json:"highlighter_width"`
	// TogglesMargin is set for each orientation, portrait first, in which the user has reversed the margin's default state.
	TogglesMargin [2]bool `json:"toggles_margin"`
}

// Style returns the colour and width of the selected tool.
func (h PenSettings) Style() (colour, width int) {
	if t, _ := h.Tool.InkTool(); t.UsesMultiplyBlend() {
		return h.HighlighterColour, h.HighlighterWidth
	}
	return h.Colour, h.Width
}

// WithColour returns the settings with the selected tool's colour changed.
func (h PenSettings) WithColour(colour int) PenSettings {
	if t, _ := h.Tool.InkTool(); t.UsesMultiplyBlend() {
		h.HighlighterColour = colour
	} else {
		h.Colour = colour
	}
	return h
}

// WithWidth returns the settings with the selected tool's width changed.
func (h PenSettings) WithWidth(width int) PenSettings {
	if t, _ := h.Tool.InkTool(); t.UsesMultiplyBlend() {
		h.HighlighterWidth = width
	} else {
		h.Width = width
	}
	return h
}

// StrokeDestination is the page and layer to which a stroke is added. The UI reads the target when the pen touches the
// screen, and passes that target back with the finished stroke. If the page turns while the user draws, the stroke
// therefore stays on the page where it began.
type StrokeDestination struct {
	Layer    meeting.LayerID
	Page     int
	Version  int
	IsShared bool
}

// InkView is the view model of the current page's annotations and the user's permissions.
type InkView struct {
	// Target is where a new stroke would go. Its Layer is zero if no document is open.
	Target StrokeDestination
	Me     meeting.PersonID
	// Private and Shared are the document's layers. A hidden layer is empty.
	Private, Shared ink.Layer
	LiveStrokes     []session.LiveStroke // other users' unfinished strokes on this page
	// Laser is the presenter's pointer on this page, or nil.
	Laser *session.LaserPointer

	Pen PenSettings
	// CanWriteSharedLayer means that the user may write on the shared layer. Otherwise SharingDeniedTranslationKey is
	// the translation key of the reason.
	CanWriteSharedLayer         bool
	SharingDeniedTranslationKey string
	// CanEraseOthersStrokes means that the user may erase anyone's shared strokes.
	CanEraseOthersStrokes bool
	CanUndo, CanRedo      bool
	CanUseLaser           bool // others can see the user's laser pointer

	OpenToAll, Locked, Hidden bool
	// These fields report which chair actions are enabled.
	CanOpenToAll, CanLock, CanHide, CanClear bool
	// OldestSourceVersion is the oldest document version on which any stroke of this page was drawn. It is 0 if all the
	// strokes were drawn on the displayed version.
	OldestSourceVersion int
	// UnmatchedPages lists annotated pages of earlier document versions that have no match in the displayed version. It
	// contains only the pages whose approximate position is near the current page. Pages with private strokes come
	// first.
	UnmatchedPages []UnmatchedAnnotatedPage
	// Warnings has those about the marks on this page and the pages near it.
	Warnings []MarkWarning
	// AnnotatedPages lists the document's pages that have private strokes.
	AnnotatedPages []int
	// Authors lists who has strokes on this page's shared layer.
	Authors []StrokeAuthor
	// PendingCommandCount counts all commands, including strokes, that the server has not acknowledged.
	PendingCommandCount int
}

// PrivateStrokeCount returns the number of private strokes on the page.
func (v InkView) PrivateStrokeCount() int { return v.Private.CountOnPage(v.Target.Page) }

// SharedStrokeCount returns the number of shared strokes on the page.
func (v InkView) SharedStrokeCount() int { return v.Shared.CountOnPage(v.Target.Page) }

// StrokeAuthor is a person and their number of strokes on a page.
type StrokeAuthor struct {
	Name        string
	StrokeCount int
}

// WithoutSharing returns the view for a reader in which the user writes only privately.
func (v InkView) WithoutSharing() InkView {
	v.Target.IsShared = false
	v.CanWriteSharedLayer = false
	v.CanUseLaser = false
	v.CanHide = false
	v.Authors = nil
	return v
}
