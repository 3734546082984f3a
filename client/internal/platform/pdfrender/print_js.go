package pdfrender

import (
	"bytes"
	"context"
	"crypto/rand"
	"image"
	"io"
	"syscall/js"

	"phonghop/client/internal/platform/jspromise"
)

// printPageSize is an A4 page at 200 dpi.
var printPageSize = image.Pt(1654, 2339)

// printPagesLifetimeMillis is how long the pages stay in the document. Mobile browsers read them again whenever the user
// changes a print option, and do not say when they have finished.
const printPagesLifetimeMillis = 120_000

// Print opens the browser's print dialog for a PDF that the server has generated, with upright A4 pages. It prints
// images of the pages, because tablets cannot embed a PDF and the page's content security policy forbids it. It blocks
// until the pages are rendered, so it must not be called from a JavaScript callback.
func Print(ctx context.Context, engine Engine, pdf []byte) error {
	pageCount := bytes.Count(pdf, []byte("/Type /Page\n"))
	if engine == nil || pageCount == 0 {
		return ErrUnavailable
	}
	defer engine.CloseDocuments() // the PDF may be confidential

	window := js.Global()
	document := window.Get("document")
	pages := document.Call("createElement", "div")
	pages.Set("id", "print-pages") // see boot.css

	doc := Document{ID: rand.Text(), SizeBytes: int64(len(pdf)), Open: func() io.Reader { return bytes.NewReader(pdf) }}
	for page := 1; page <= pageCount; page++ {
		img, err := renderToImageElement(ctx, engine, doc, page)
		if err != nil {
			return err
		}
		pages.Call("append", img)
	}

	if previous := document.Call("getElementById", "print-pages"); previous.Truthy() {
		previous.Call("remove")
	}

	document.Get("body").Call("append", pages)
	window.Call("setTimeout", window.Get("print").Call("bind", window), 0) // print blocks, and Go must not be on the stack
	window.Call("setTimeout", pages.Get("remove").Call("bind", pages), printPagesLifetimeMillis)
	return nil
}

func renderToImageElement(ctx context.Context, engine Engine, doc Document, page int) (js.Value, error) {
	rendered, err := engine.Render(ctx, doc, Request{Page: page, Size: printPageSize, Region: image.Rectangle{Max: printPageSize}})
	if err != nil {
		return js.Undefined(), err
	}
	defer rendered.Release()

	b, ok := rendered.(*bitmap)
	if !ok {
		return js.Undefined(), ErrUnavailable
	}

	window := js.Global()
	canvas := window.Get("document").Call("createElement", "canvas")
	img := window.Get("Image").New()
	canvas.Set("width", b.size.X)
	canvas.Set("height", b.size.Y)
	pixels := window.Get("Uint8ClampedArray").New(b.array.Get("buffer"), b.array.Get("byteOffset"), b.array.Length())
	canvas.Call("getContext", "2d").Call("putImageData", window.Get("ImageData").New(pixels, b.size.X), 0, 0)
	img.Set("src", canvas.Call("toDataURL"))
	canvas.Set("width", 0) // frees its 15 MB at once
	_, err = jspromise.Await(img.Call("decode"))

	return img, err
}
