package pdfrender

import (
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	"io"
	"maps"
	"sync"
	"sync/atomic"
	"syscall/js"
	"time"
)

// timeoutSeconds limits one call to the worker.
const timeoutSeconds = 10

// How long a call waits for fonts. The download continues afterwards.
const (
	renderFontWait   = time.Second // after this, the server's image arrives sooner
	checkFontWait    = 10 * time.Second
	fontPollInterval = 100 * time.Millisecond
)

// workerEngine is the Engine of a browser. The messages that it exchanges with the worker are described in
// pdf-worker.js.
type workerEngine struct {
	config  js.Value // the page's data attributes, with the URLs of the worker's files
	start   sync.Once
	state   atomic.Int64  // a State
	loaded  chan struct{} // closed when state leaves Loading
	busy    chan struct{} // holds a token while a call is running
	current atomic.Pointer[worker]
	usable  chan struct{} // closed when the current worker can take a call; guarded by busy
}

// worker is one web worker.
type worker struct {
	handle  js.Value
	started chan struct{} // closed when pdfium is compiled, or cannot be
	isReady bool          // pdfium is compiled; valid once started is closed
	replies chan js.Value
}

// New returns an engine that downloads nothing before it is used. It returns nil if the page does not offer pdfium or the
// browser has no web workers.
func New() Engine {
	config := js.Global().Get("document").Get("body").Get("dataset")
	if !config.Get("pdfium").Truthy() || !js.Global().Get("Worker").Truthy() {
		return nil
	}
	return &workerEngine{config: config, loaded: make(chan struct{}), busy: make(chan struct{}, 1)}
}

func (e *workerEngine) startWorker() (w *worker) {
	w = &worker{started: make(chan struct{}), replies: make(chan js.Value, 1)}
	var once sync.Once
	onStarted := func(state State) {
		once.Do(func() {
			w.isReady = state == Ready
			close(w.started)
			if e.state.CompareAndSwap(int64(Loading), int64(state)) {
				close(e.loaded)
			}
		})
	}
	defer func() {
		if recover() != nil { // JavaScript exception
			w.handle = js.Undefined()
			onStarted(Unsupported)
		}
	}()

	w.handle = js.Global().Get("Worker").New(e.config.Get("pdfWorker"))
	w.handle.Set("onerror", js.FuncOf(func(js.Value, []js.Value) any {
		onStarted(Unsupported)
		return nil
	}))

	// boot.js defines this function.
	js.Global().Call("phonghopReceivePages", w.handle, js.FuncOf(func(_ js.Value, args []js.Value) any {
		switch message := args[0]; {
		case message.Get("supported").IsUndefined():
			w.replies <- message // never blocks, because there is one call at a time
		case message.Get("supported").Bool():
			onStarted(Ready)
		default:
			onStarted(Unsupported)
		}
		return nil
	}))

	w.post(map[string]any{"op": "start", "pdfium": e.config.Get("pdfium"), "fonts": e.config.Get("pdfFonts")})
	return w
}

func (w *worker) terminate() {
	if w.handle.Truthy() {
		w.handle.Call("terminate")
	}
}

func (w *worker) post(message map[string]any) {
	var transfer []any
	if file, ok := message["file"].(js.Value); ok {
		transfer = append(transfer, file.Get("buffer"))
	}
	if w.handle.Truthy() {
		w.handle.Call("postMessage", message, transfer)
	}
}

// State implements Engine.
func (e *workerEngine) State() State { return State(e.state.Load()) }

// Load implements Engine.
func (e *workerEngine) Load() <-chan struct{} {
	e.start.Do(func() {
		w := e.startWorker()
		e.current.Store(w)
		e.usable = w.started
	})
	return e.loaded
}

// CloseDocuments implements Engine.
func (e *workerEngine) CloseDocuments() {
	if w := e.current.Load(); w != nil {
		w.post(map[string]any{"op": "close"})
	}
}

// Render implements Engine.
func (e *workerEngine) Render(ctx context.Context, doc Document, r Request) (Bitmap, error) {
	message := map[string]any{"op": "render", "page": r.Page, "pageWidth": r.Size.X, "pageHeight": r.Size.Y, "turns": r.QuarterTurns,
		"x": r.Region.Min.X, "y": r.Region.Min.Y, "width": r.Region.Dx(), "height": r.Region.Dy()}
	if r.Colors != (ColorMap{}) {
		channels := func(c color.NRGBA) []any { return []any{c.R, c.G, c.B} }
		message["colors"] = map[string]any{
			"invert": r.Colors.InvertLightness,
			"black":  channels(r.Colors.Black),
			"white":  channels(r.Colors.White),
		}
	}

	reply, err := e.callWithFonts(ctx, doc, message, renderFontWait)
	if err != nil {
		return nil, err
	}

	return newBitmap(reply, r.Region.Size()), nil
}

// Check implements Engine. Each call to the worker checks only a few pages, so that rendering does not wait long.
func (e *workerEngine) Check(ctx context.Context, doc Document, pageCount int) error {
	for page := 1; page <= pageCount; {
		reply, err := e.callWithFonts(ctx, doc, map[string]any{"op": "check", "page": page, "last": pageCount}, checkFontWait)
		if err != nil {
			return err
		}
		page = reply.Get("next").Int()
	}
	return nil
}

// callWithFonts is like callWithDocument, but repeats the call while the worker downloads a font for doc. It returns
// ErrUnavailable after it has waited that long for fonts. Other calls can run meanwhile.
func (e *workerEngine) callWithFonts(ctx context.Context, doc Document, message map[string]any, wait time.Duration) (js.Value, error) {
	for ; ; wait -= fontPollInterval {
		reply, err := e.callWithDocument(ctx, doc, maps.Clone(message))
		switch {
		case err != nil || !reply.Get("error").Truthy():
			return reply, err
		case !reply.Get("awaitsFont").Truthy():
			return reply, fmt.Errorf("%w: %s", ErrFailed, reply.Get("error").String())
		case wait <= 0:
			return reply, ErrUnavailable
		}

		select {
		case <-time.After(fontPollInterval):
		case <-ctx.Done():
			return reply, ctx.Err()
		}
	}
}

// callWithDocument sends a message about doc, and sends it again with the file if the worker does not have that.
func (e *workerEngine) callWithDocument(ctx context.Context, doc Document, message map[string]any) (js.Value, error) {
	e.Load()
	message["id"] = doc.ID

	reply, err := e.call(ctx, message)
	if err != nil || !reply.Get("needsFile").Truthy() {
		return reply, err
	}

	message["file"], err = readIntoArray(doc)
	if err != nil {
		return reply, err
	}

	return e.call(ctx, message)
}

// readIntoArray copies the file to a Uint8Array piece by piece, because the Go heap never shrinks.
func readIntoArray(doc Document) (js.Value, error) {
	array := js.Global().Get("Uint8Array").New(doc.SizeBytes)
	in := doc.Open()
	buffer := make([]byte, 64<<10)
	for at := int64(0); at < doc.SizeBytes; {
		n, err := io.ReadFull(in, buffer[:min(int64(len(buffer)), doc.SizeBytes-at)])
		if err != nil {
			return js.Undefined(), err
		}
		at += int64(js.CopyBytesToJS(array.Call("subarray", at), buffer[:n]))
	}

	return array, nil
}

// call sends a message and returns the reply. The worker cannot be interrupted, so it finishes a cancelled call.
func (e *workerEngine) call(ctx context.Context, message map[string]any) (js.Value, error) {
	select {
	case e.busy <- struct{}{}:
	case <-ctx.Done():
		return js.Undefined(), ctx.Err()
	}

	type result struct {
		reply js.Value
		err   error
	}
	done := make(chan result)

	go func() {
		reply, err := e.exchange(ctx, message)
		<-e.busy
		select {
		case done <- result{reply, err}:
		case <-ctx.Done():
			if err == nil {
				newBitmap(reply, image.Point{}).Release()
			}
		}
	}()

	select {
	case r := <-done:
		return r.reply, r.err
	case <-ctx.Done():
		return js.Undefined(), ctx.Err()
	}
}

// exchange posts a message and waits for the reply. It replaces a worker that does not reply in time.
func (e *workerEngine) exchange(ctx context.Context, message map[string]any) (js.Value, error) {
	if _, ok := receiveInTime(e.usable); !ok || e.State() != Ready {
		return js.Undefined(), ErrUnavailable
	}
	if err := ctx.Err(); err != nil { // after a sign-out, the file must not reach the worker
		return js.Undefined(), err
	}

	w := e.current.Load()
	w.post(message)

	reply, ok := receiveInTime(w.replies)
	if !ok {
		e.usable = make(chan struct{})
		go e.replaceWorker(w, e.usable)
		return js.Undefined(), errors.Join(ErrFailed, context.DeadlineExceeded)
	}

	return reply, nil
}

// replaceWorker replaces a worker that is late with its reply, and then closes done. It keeps the worker if the reply
// arrives first, because a new worker cannot load its script while the device is offline and has no service worker.
func (e *workerEngine) replaceWorker(late *worker, done chan<- struct{}) {
	defer close(done)

	next := e.startWorker()
	started := next.started
	retry := (<-chan time.Time)(nil)
	for {
		select {
		case reply := <-late.replies:
			newBitmap(reply, image.Point{}).Release()
			next.terminate()
			return
		case <-started:
			if next.isReady {
				late.terminate()
				e.current.Store(next)
				return
			}
			next.terminate()
			started = nil
			retry = time.After(timeoutSeconds * time.Second)
		case <-retry:
			next = e.startWorker()
			started = next.started
		}
	}
}

// receiveInTime waits timeoutSeconds for a value. It counts single seconds, so that the time for which a tab was frozen
// does not count.
func receiveInTime[T any](from <-chan T) (value T, ok bool) {
	for range timeoutSeconds {
		timer := time.NewTimer(time.Second)
		select {
		case value = <-from:
			timer.Stop()
			return value, true
		case <-timer.C:
		}
	}

	return value, false
}
