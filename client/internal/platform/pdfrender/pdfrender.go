// Package pdfrender renders PDF pages on the device. In a browser, [New] returns an [Engine] that runs the server's
// build of pdfium in a web worker (pdf-worker.js in package webclient). Its results are [Bitmap] values, whose pixels
// go to the GPU without passing through the Go heap. Native clients have no engine.
package pdfrender

import (
	"context"
	"errors"
	"image"
	"image/color"
	"io"
)

// Errors of an Engine. After either of them, the caller uses the server's page images.
var (
	// ErrUnavailable means that the device cannot render at the moment, for example because a font has not arrived.
	ErrUnavailable = errors.New("pdfrender: cannot render on this device")
	// ErrFailed means that the document is the cause: it cannot be opened, needs too much time or memory, or has
	// annotations that only the server can draw.
	ErrFailed = errors.New("pdfrender: cannot render this document")
)

// State is the state of an Engine. It changes once, from Loading to one of the others.
type State int

// Engine states.
const (
	Loading     State = iota // pdfium has not been downloaded and compiled yet
	Ready                    // pages can be rendered
	Unsupported              // this browser cannot run pdfium
)

// Engine renders PDF pages, one at a time. It is safe for concurrent use. Methods that take a context return as soon
// as it is done.
type Engine interface {
	// State returns the current state without blocking.
	State() State
	// Load starts downloading pdfium, unless that has begun. It returns a channel that is closed when the state is no
	// longer Loading. Render and Check call it.
	Load() <-chan struct{}
	// Render renders a region of a page. The caller must release the result.
	Render(ctx context.Context, doc Document, request Request) (Bitmap, error)
	// Check tries the first pageCount pages, and returns ErrFailed if one needs the server. After it has succeeded, the
	// device has all fonts that these pages need.
	Check(ctx context.Context, doc Document, pageCount int) error
	// CloseDocuments drops all documents from the engine's memory, without blocking. They are read again when needed.
	CloseDocuments()
}

// Document is a PDF file.
type Document struct {
	ID        string // identifies the content
	SizeBytes int64
	// Open returns the file's content. It is called only if the engine does not have the file in memory. The reader's
	// errors are returned unchanged by the Engine's methods.
	Open func() io.Reader
}

// Request selects what to render.
type Request struct {
	Page int // from 1
	// Size is the size in pixels of the whole page after rotation, and Region is the part of it to render.
	Size         image.Point
	Region       image.Rectangle
	QuarterTurns int // clockwise, 0 to 3
	Colors       ColorMap
}

// ColorMap is a colour transformation of a rendered page. The zero value keeps the colours.
type ColorMap struct {
	// InvertLightness makes light colours dark and dark colours light, and keeps their hue. It is applied first.
	InvertLightness bool
	// Black and White are the colours to which each channel's values 0 and 255 are mapped.
	Black, White color.NRGBA
}

// Bitmap is an opaque image outside the Go heap, with its origin at (0, 0). A canvas.Image can show it, and the GPU then
// does all scaling. It is not safe for concurrent use. After Upload, use it only on the main goroutine.
type Bitmap interface {
	image.Image
	// Upload moves the pixels to the GPU, which otherwise happens when the bitmap is first drawn.
	Upload()
	// Read returns a copy of an area, which must lie within the bounds. It returns nil after Release.
	Read(area image.Rectangle) *image.RGBA
	// Release frees the bitmap, which must not be drawn afterwards.
	Release()
}
