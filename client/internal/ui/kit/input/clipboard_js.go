package input

import "syscall/js"

// CopyText copies text to the clipboard. If the browser lacks the Clipboard API, or rejects the call because the user
// gesture has expired, it copies from a hidden text area instead.
func CopyText(text string) {
	clipboard := js.Global().Get("navigator").Get("clipboard")
	if !clipboard.Truthy() {
		copyViaTextArea(text)
		return
	}

	var refused, done js.Func
	end := func() {
		refused.Release()
		done.Release()
	}
	refused = js.FuncOf(func(js.Value, []js.Value) any {
		copyViaTextArea(text)
		end()
		return nil
	})

	done = js.FuncOf(func(js.Value, []js.Value) any {
		end()
		return nil
	})
	clipboard.Call("writeText", text).Call("then", done, refused)
}

func copyViaTextArea(text string) {
	document := js.Global().Get("document")
	field := document.Call("createElement", "textarea")
	field.Set("value", text)
	field.Get("style").Call("setProperty", "position", "fixed")
	field.Get("style").Call("setProperty", "opacity", "0")
	document.Get("body").Call("appendChild", field)
	field.Call("select")
	document.Call("execCommand", "copy")
	field.Call("remove")
}

// ClipboardText returns "", because a browser would ask the user for permission to read the clipboard.
func ClipboardText() string { return "" }
