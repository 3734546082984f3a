package votescreen

import (
	"syscall/js"

	"fyne.io/fyne/v2"
)

// NewSaver returns a FileSaver that makes the browser download the file.
func NewSaver(fyne.Window) FileSaver {
	return func(name string, data []byte, done func(error)) {
		array := js.Global().Get("Uint8Array").New(len(data))
		js.CopyBytesToJS(array, data)
		blob := js.Global().Get("Blob").New([]any{array})
		url := js.Global().Get("URL").Call("createObjectURL", blob)
		a := js.Global().Get("document").Call("createElement", "a")
		a.Set("href", url)
		a.Set("download", name)
		a.Call("click")
		js.Global().Get("URL").Call("revokeObjectURL", url)
		done(nil)
	}
}

// NewPrintSaver is the same as NewSaver, because the browser offers to open a download itself.
func NewPrintSaver(window fyne.Window) FileSaver { return NewSaver(window) }
