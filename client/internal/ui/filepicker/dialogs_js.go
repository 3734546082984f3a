//go:build js

package filepicker

import (
	"errors"
	"io"
	"slices"
	"strings"
	"syscall/js"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/mainthread"
)

// blobChunkSize is the number of bytes of a file read into memory at a time.
const blobChunkSize = 1 << 20

// Pick implements Files with the browser's file dialog.
func (d FileDialogs) Pick(multiple bool, onChosen func([]desk.File)) {
	input := js.Global().Get("document").Call("createElement", "input")
	input.Set("type", "file")
	input.Set("multiple", multiple)

	accepted := d.Extensions
	if accepted == nil {
		accepted = acceptedFileTypes()
	}

	input.Set("accept", strings.Join(accepted, ","))
	var change, cancel js.Func
	end := func(files []desk.File) {
		change.Release()
		cancel.Release()
		mainthread.Do(func() { onChosen(files) })
	}

	change = js.FuncOf(func(js.Value, []js.Value) any {
		list := input.Get("files")
		var files []desk.File
		for i := range list.Length() {
			files = append(files, fileFromBlob(list.Index(i)))
		}
		end(files)
		return nil
	})

	cancel = js.FuncOf(func(js.Value, []js.Value) any {
		end(nil)
		return nil
	})
	input.Call("addEventListener", "change", change)
	input.Call("addEventListener", "cancel", cancel)
	input.Call("click")
}

// PickKeyFile does nothing, because a browser cannot sign with a key file.
func (FileDialogs) PickKeyFile(func(path string)) {}

// acceptedFileTypes returns the file types for the accept attribute of the browser's file input. On iPhone and iPad the
// list omits HEIC, because the system then converts HEIC photos to JPEG automatically.
func acceptedFileTypes() []string {
	all := append([]string{"application/pdf", ".pdf", ".zip"}, desk.ConvertibleExtensions...)
	navigator := js.Global().Get("navigator")
	if touch := navigator.Get("maxTouchPoints"); strings.HasPrefix(navigator.Get("vendor").String(), "Apple") && touch.Truthy() {
		all = slices.DeleteFunc(all, func(ending string) bool { return ending == ".heic" || ending == ".heif" })
	}
	return all
}

func fileFromBlob(blob js.Value) desk.File {
	size := int64(blob.Get("size").Float())
	return desk.File{
		Name: blob.Get("name").String(),
		Size: size,
		Open: func() (io.ReadCloser, error) { return &blobReader{blob: blob, size: size}, nil },
	}
}

// blobReader reads a JavaScript Blob in chunks, so that a large file is never entirely in memory.
type blobReader struct {
	blob   js.Value
	offset int64
	size   int64
	chunk  []byte
	closed bool
}

var errBlobRead = errors.New("browser cannot read the file")

// ReadAt implements io.ReaderAt, which is needed to unpack ZIP archives. Like Read, it blocks while it waits for the
// browser.
func (r *blobReader) ReadAt(p []byte, offset int64) (n int, err error) {
	for n < len(p) {
		if from := offset + int64(n) - r.offset + int64(len(r.chunk)); from < 0 || from >= int64(len(r.chunk)) {
			r.offset = offset + int64(n)
			if r.offset >= r.size {
				r.chunk = nil
				return n, io.EOF
			}
			if err := r.readChunk(); err != nil {
				return n, err
			}
		}

		n += copy(p[n:], r.chunk[offset+int64(n)-r.offset+int64(len(r.chunk)):])
	}

	return n, nil
}

// Read implements io.Reader. It blocks until the browser delivers the data, so it must not be called on the goroutine
// that handles events.
func (r *blobReader) Read(p []byte) (int, error) {
	if r.closed {
		return 0, io.ErrClosedPipe
	}

	if len(r.chunk) == 0 {
		if r.offset >= r.size {
			return 0, io.EOF
		}
		if err := r.readChunk(); err != nil {
			return 0, err
		}
	}

	n := copy(p, r.chunk)
	r.chunk = r.chunk[n:]
	return n, nil
}

func (r *blobReader) readChunk() error {
	to := min(r.offset+blobChunkSize, r.size)
	got := make(chan []byte, 1)
	done := js.FuncOf(func(_ js.Value, args []js.Value) any {
		array := js.Global().Get("Uint8Array").New(args[0])
		b := make([]byte, array.Length())
		js.CopyBytesToGo(b, array)
		got <- b
		return nil
	})
	defer done.Release()

	failed := js.FuncOf(func(js.Value, []js.Value) any {
		got <- nil
		return nil
	})
	defer failed.Release()

	r.blob.Call("slice", r.offset, to).Call("arrayBuffer").Call("then", done, failed)
	b := <-got
	if len(b) == 0 {
		return errBlobRead
	}

	r.chunk = b
	r.offset += int64(len(b))
	return nil
}

func (r *blobReader) Close() error {
	r.closed = true
	r.chunk = nil
	return nil
}

// Browser implements Files. It returns nil because web browsers have their own file dialog.
func (FileDialogs) Browser() FileBrowser { return nil }

// fileSize returns -1, because the size of a URI is unknown in the browser.
func fileSize(fyne.URI) int64 { return -1 }
