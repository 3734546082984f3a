package a11y

import (
	"bytes"
	"encoding/json"
	"syscall/js"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/mainthread"
)

// patchedCanvas is Fyne's canvas with packaging/patches/fyne/mirror.patch.
type patchedCanvas interface {
	ChildrenOf(fyne.Widget) []fyne.CanvasObject
	SetOnPainted(func())
	IsDirty() bool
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
		if err != nil {
			return
		}
		if t.MoveFocusTo != 0 || len(t.Announcements) > 0 || !bytes.Equal(data, last) {
			last = data
			render.Invoke(string(data))
		}
	}})

	updates.run = m.Update
	updates.isBusy = func() bool { return patched.IsDirty() || m.isPageLoading() }
	flush := func(int) {
		if updates.isPending {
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
