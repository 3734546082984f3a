package pdfrender

import (
	"image"
	"image/color"
	"sync"
	"syscall/js"
)

// webGL returns the context in which Fyne draws. A canvas has only one, and returns it to every caller.
var webGL = sync.OnceValue(func() js.Value {
	return js.Global().Get("document").Call("querySelector", "body > canvas").Call("getContext", "webgl")
})

// bitmap holds its pixels in a texture. Until it is uploaded, a small bitmap holds them in a JavaScript array.
type bitmap struct {
	size    image.Point
	array   js.Value // a Uint8Array in RGBA order
	texture js.Value // a WebGLTexture
}

// newBitmap takes the array or the texture from a reply of the worker.
func newBitmap(reply js.Value, size image.Point) *bitmap {
	return &bitmap{size: size, array: reply.Get("pixels"), texture: reply.Get("texture")}
}

// ColorModel implements image.Image.
func (b *bitmap) ColorModel() color.Model { return color.RGBAModel }

// Bounds implements image.Image.
func (b *bitmap) Bounds() image.Rectangle { return image.Rectangle{Max: b.size} }

// At implements image.Image.
func (b *bitmap) At(x, y int) color.Color {
	if img := b.Read(image.Rect(x, y, x+1, y+1)); img != nil {
		return img.At(x, y)
	}
	return color.RGBA{}
}

// WebGLTexture returns the texture to draw. Fyne's painter calls it; see packaging/patches/fyne/bitmaps.patch.
func (b *bitmap) WebGLTexture() js.Value {
	b.Upload()
	return b.texture
}

// Upload implements Bitmap.
func (b *bitmap) Upload() {
	if !b.array.Truthy() {
		return
	}

	gl := webGL()
	target := gl.Get("TEXTURE_2D")
	rgba := gl.Get("RGBA")
	b.texture = gl.Call("createTexture")
	gl.Call("bindTexture", target, b.texture)

	for _, p := range [][2]string{
		{"TEXTURE_MIN_FILTER", "LINEAR"},
		{"TEXTURE_WRAP_S", "CLAMP_TO_EDGE"},
		{"TEXTURE_WRAP_T", "CLAMP_TO_EDGE"},
	} {
		gl.Call("texParameteri", target, gl.Get(p[0]), gl.Get(p[1]))
	}

	gl.Call("texImage2D", target, 0, rgba, b.size.X, b.size.Y, 0, rgba, gl.Get("UNSIGNED_BYTE"), b.array)
	freeArray(b.array)
	b.array = js.Undefined()
}

// Read implements Bitmap.
func (b *bitmap) Read(area image.Rectangle) *image.RGBA {
	out := image.NewRGBA(area)
	if b.array.Truthy() && area == b.Bounds() {
		js.CopyBytesToGo(out.Pix, b.array)
		return out
	}

	b.Upload()
	if !b.texture.Truthy() {
		return nil
	}

	gl := webGL()
	array := js.Global().Get("Uint8Array").New(len(out.Pix))
	target := gl.Get("FRAMEBUFFER")
	framebuffer := gl.Call("createFramebuffer")
	gl.Call("bindFramebuffer", target, framebuffer)
	gl.Call("framebufferTexture2D", target, gl.Get("COLOR_ATTACHMENT0"), gl.Get("TEXTURE_2D"), b.texture, 0)
	gl.Call("readPixels", area.Min.X, area.Min.Y, area.Dx(), area.Dy(), gl.Get("RGBA"), gl.Get("UNSIGNED_BYTE"), array)
	gl.Call("bindFramebuffer", target, js.Null())
	gl.Call("deleteFramebuffer", framebuffer)
	js.CopyBytesToGo(out.Pix, array)
	freeArray(array)

	return out
}

// Release implements Bitmap.
func (b *bitmap) Release() {
	freeArray(b.array)
	if b.texture.Truthy() {
		webGL().Call("deleteTexture", b.texture)
	}
	b.array = js.Undefined()
	b.texture = js.Undefined()
}

// freeArray frees the memory of a typed array, if there is one. The browser would otherwise keep it until Go has
// collected the reference to it, and Go collects rarely because it does not see the array's size.
func freeArray(array js.Value) {
	if array.Truthy() && array.Get("buffer").Get("transfer").Truthy() {
		array.Get("buffer").Call("transfer", 0)
	}
}
