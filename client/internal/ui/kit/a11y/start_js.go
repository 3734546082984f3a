package a11y

import (
	"bytes"
	"encoding/json"
	"syscall/js"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/mainthread"
)

// An update runs once nothing has been painted for settleDelay, so that it never delays a page turn or a gesture. A
// blinking cursor paints without pause, so an update waits at most maxUpdateDelay.
const (
	settleDelay    = 100 * time.Millisecond
	checkInterval  = 150 * time.Millisecond
	maxUpdateDelay = time.Second
)

// patchedCanvas is Fyne's canvas with packaging/patches/fyne/mirror.patch.
type patchedCanvas interface {
	ChildrenOf(fyne.Widget) []fyne.CanvasObject
	SetOnPainted(func())
}

// Start mirrors the canvas into the web page for as long as the page is open. It does nothing if Fyne is not patched.
func Start(c fyne.Canvas, screen func() Screen) {
	patched, ok := c.(patchedCanvas)
	connect := js.Global().Get("phonghopMirror")
	if !ok || !connect.Truthy() {
		return
	}
	var render js.Value
	var last []byte
	var updates debouncer
	m := NewMirror(Options{Canvas: c, ChildrenOf: patched.ChildrenOf, Screen: screen, RequestUpdate: updates.request, Show: func(t Tree) {
		data, err := json.Marshal(t)
		if err == nil && (t.MoveFocusTo != 0 || len(t.Announcements) > 0 || !bytes.Equal(data, last)) {
			last = data
			render.Invoke(string(data))
		}
	}})
	updates.run = m.Update
	flush := func(int) {
		if updates.pending {
			m.Update()
		}
	}
	render = connect.Invoke(map[string]any{"focus": callback(m.Focus), "press": callback(m.Press), "flush": callback(flush)})
	patched.SetOnPainted(updates.request)
}

// callback wraps a function that takes a node's ID.
func callback(f func(id int)) js.Func {
	return js.FuncOf(func(_ js.Value, args []js.Value) any {
		id := args[0].Int()
		mainthread.Do(func() { f(id) })
		return nil
	})
}

// debouncer calls run after a series of requests. It has no timer while nothing is requested.
type debouncer struct {
	run         func()
	pending     bool
	first, last time.Time
}

func (d *debouncer) request() {
	d.last = time.Now()
	if !d.pending {
		d.pending, d.first = true, d.last
		d.checkLater()
	}
}

func (d *debouncer) checkLater() {
	time.AfterFunc(checkInterval, func() {
		mainthread.Do(func() {
			if time.Since(d.last) < settleDelay && time.Since(d.first) < maxUpdateDelay {
				d.checkLater()
				return
			}
			d.pending = false
			d.run()
		})
	})
}
