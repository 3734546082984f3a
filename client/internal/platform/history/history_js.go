package history

import (
	"strings"
	"syscall/js"
)

// window is the Browser of the page.
type window struct{}

// Listen returns the tracker of the page's history. It calls onMoved for each popstate event; onMoved must not block,
// and must arrange for Tracker.Moved to be called.
func Listen(onMoved func(to Entry)) *Tracker {
	js.Global().Call("addEventListener", "popstate", js.FuncOf(func(js.Value, []js.Value) any {
		onMoved(currentEntry())
		return nil
	}))
	return NewTracker(window{}, currentEntry())
}

func currentEntry() Entry {
	e := Entry{Index: -1, Address: strings.TrimPrefix(js.Global().Get("location").Get("hash").String(), "#")}
	if state := js.Global().Get("history").Get("state"); state.Type() == js.TypeObject && state.Get("index").Type() == js.TypeNumber {
		e.Index = state.Get("index").Int()
		e.IsRequest = state.Get("request").Truthy()
	}
	return e
}

func (window) Push(e Entry)    { write("pushState", e) }
func (window) Replace(e Entry) { write("replaceState", e) }
func (window) Go(delta int)    { js.Global().Get("history").Call("go", delta) }

func write(method string, e Entry) {
	defer func() { _ = recover() }() // Safari throws after 100 calls in ten seconds
	location := js.Global().Get("location")
	url := location.Get("pathname").String() + location.Get("search").String()
	if e.Address != "" {
		url += "#" + e.Address
	}
	js.Global().Get("history").Call(method, map[string]any{"index": e.Index, "request": e.IsRequest}, "", url)
}
