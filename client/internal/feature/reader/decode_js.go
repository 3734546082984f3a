package reader

import (
	"fmt"
	"image"
	"syscall/js"

	"phonghop/client/internal/platform/jspromise"
	"phonghop/client/internal/platform/jsyield"
)

// maxDecodedImagePixels limits the image size decoded by the browser: the largest page image plus a margin.
const maxDecodedImagePixels = 64 << 20

// decodeImage decodes an image to RGBA. It uses the browser's decoder, which does not block Go's only thread. If that
// fails, it uses Go's decoders.
func decodeImage(data []byte) (*image.RGBA, error) {
	if img, err := decodeInBrowser(data); err == nil {
		return img, nil
	}
	return decodeInGo(data)
}

func decodeInBrowser(data []byte) (img *image.RGBA, err error) {
	defer func() {
		if r := recover(); r != nil { // JavaScript exception
			img = nil
			err = fmt.Errorf("cannot decode image in browser: %v", r)
		}
	}()

	global := js.Global()
	bytes := global.Get("Uint8Array").New(len(data))
	js.CopyBytesToJS(bytes, data)
	blob := global.Get("Blob").New([]any{bytes})

	bitmap, err := jspromise.Await(global.Call("createImageBitmap", blob))
	if err != nil {
		return nil, err
	}
	defer bitmap.Call("close")

	w := bitmap.Get("width").Int()
	h := bitmap.Get("height").Int()
	if w < 1 || h < 1 || w*h > maxDecodedImagePixels {
		return nil, fmt.Errorf("invalid image size %d x %d", w, h)
	}

	canvas := newCanvas(w, h)
	context := canvas.Call("getContext", "2d", map[string]any{"willReadFrequently": true, "alpha": false})
	context.Call("drawImage", bitmap, 0, 0)
	img = image.NewRGBA(image.Rect(0, 0, w, h))

	return img, copyPixels(img, context)
}

// copyPixels copies a canvas's pixels a few rows at a time. It yields after each group of rows, so that the browser can
// handle input and render.
func copyPixels(img *image.RGBA, context js.Value) error {
	const lines = 400
	w, h := img.Rect.Dx(), img.Rect.Dy()
	array := js.Global().Get("Uint8Array")
	for y := 0; y < h; y += lines {
		jsyield.Yield()
		n := min(lines, h-y)
		part := img.Pix[y*img.Stride : (y+n)*img.Stride]
		pixels := context.Call("getImageData", 0, y, w, n).Get("data")
		if got := js.CopyBytesToGo(part, array.New(pixels.Get("buffer"))); got != len(part) {
			return fmt.Errorf("got %d bytes for %d rows of %d pixels", got, n, w)
		}
	}

	return nil
}

func newCanvas(w, h int) js.Value {
	if off := js.Global().Get("OffscreenCanvas"); off.Truthy() {
		return off.New(w, h)
	}
	canvas := js.Global().Get("document").Call("createElement", "canvas")
	canvas.Set("width", w)
	canvas.Set("height", h)
	return canvas
}
