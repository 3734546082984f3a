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
	copied  *image.RGBA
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
func (b *bitmap) At(x, y int) color.Color { return b.Pixels().At(x, y) }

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
	target, rgba := gl.Get("TEXTURE_2D"), gl.Get("RGBA")
	b.texture = gl.Call("createTexture")
	gl.Call("bindTexture", target, b.texture)
	for _, p := range [][2]string{{"TEXTURE_MIN_FILTER", "LINEAR"}, {"TEXTURE_WRAP_S", "CLAMP_TO_EDGE"}, {"TEXTURE_WRAP_T", "CLAMP_TO_EDGE"}} {
		gl.Call("texParameteri", target, gl.Get(p[0]), gl.Get(p[1]))
	}
	gl.Call("texImage2D", target, 0, rgba, b.size.X, b.size.Y, 0, rgba, gl.Get("UNSIGNED_BYTE"), b.array)
	freeArray(b.array)
	b.array = js.Undefined()
}

// Pixels implements Bitmap.
func (b *bitmap) Pixels() *image.RGBA {
	if b.copied != nil {
		return b.copied
	}
	b.copied = image.NewRGBA(b.Bounds())
	switch {
	case b.array.Truthy():
		js.CopyBytesToGo(b.copied.Pix, b.array)
	case b.texture.Truthy():
		array := b.readTexture()
		js.CopyBytesToGo(b.copied.Pix, array)
		freeArray(array)
	}
	return b.copied
}

func (b *bitmap) readTexture() js.Value {
	gl, array := webGL(), js.Global().Get("Uint8Array").New(4*b.size.X*b.size.Y)
	target, framebuffer := gl.Get("FRAMEBUFFER"), gl.Call("createFramebuffer")
	gl.Call("bindFramebuffer", target, framebuffer)
	gl.Call("framebufferTexture2D", target, gl.Get("COLOR_ATTACHMENT0"), gl.Get("TEXTURE_2D"), b.texture, 0)
	gl.Call("readPixels", 0, 0, b.size.X, b.size.Y, gl.Get("RGBA"), gl.Get("UNSIGNED_BYTE"), array)
	gl.Call("bindFramebuffer", target, js.Null())
	gl.Call("deleteFramebuffer", framebuffer)
	return array
}

// Release implements Bitmap.
func (b *bitmap) Release() {
	freeArray(b.array)
	if b.texture.Truthy() {
		webGL().Call("deleteTexture", b.texture)
	}
	b.array, b.texture, b.copied = js.Undefined(), js.Undefined(), nil
}

// freeArray frees the memory of a typed array, if there is one. The browser would otherwise keep it until Go has
// collected the reference to it, and Go collects rarely because it does not see the array's size.
func freeArray(array js.Value) {
	if array.Truthy() && array.Get("buffer").Get("transfer").Truthy() {
		array.Get("buffer").Call("transfer", 0)
	}
}
