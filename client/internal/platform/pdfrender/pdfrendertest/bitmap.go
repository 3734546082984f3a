// Package pdfrendertest provides a [Bitmap] for tests that run without a browser.
package pdfrendertest

import (
	"image"
	"sync/atomic"
)

// Bitmap is a pdfrender.Bitmap in the Go heap that records how it is used.
type Bitmap struct {
	*image.RGBA
	Uploaded, Copied, Released atomic.Bool
}

// Upload implements pdfrender.Bitmap.
func (b *Bitmap) Upload() { b.Uploaded.Store(true) }

// Read implements pdfrender.Bitmap.
func (b *Bitmap) Read(area image.Rectangle) *image.RGBA {
	b.Copied.Store(true)
	part, _ := b.SubImage(area).(*image.RGBA)
	return part
}

// Release implements pdfrender.Bitmap.
func (b *Bitmap) Release() { b.Released.Store(true) }
