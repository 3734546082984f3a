package signservice

import (
	"syscall/js"
	"testing"
)

// fakeWebSocket replaces the browser's WebSocket. The script runs after the socket has been created, with the socket as
// s.
func fakeWebSocket(t *testing.T, script string) {
	old := js.Global().Get("WebSocket")
	t.Cleanup(func() { js.Global().Set("WebSocket", old) })
	js.Global().Set(
		"WebSocket",
		js.Global().Get("Function").New("url", `const s = this; s.url = url; s.close = () => {}; setTimeout(() => {`+script+`})`),
	)
}

func TestBrowserExchange(t *testing.T) {
	const opened = `s.onopen({type: "open"});`
	for name, c := range map[string]struct{ script, want string }{
		"signed": {`s.send = text => s.onmessage({type: "message", data: JSON.stringify({
			Status: s.url == "wss://127.0.0.1:8987/SignIssued" ? 0 : 1, FileServer: JSON.parse(text).DocNumber})});` + opened, ""},
		"refused": {
			`s.send = () => s.onmessage({type: "message", data: '{"Status":14,"Message":"no token"}'});` + opened,
			(&Error{"no token"}).Error(),
		},
		"closed without a reply": {`s.send = () => s.onclose({type: "close"});` + opened, (&Error{}).Error()},
		"not running":            {`s.onclose({type: "close"})`, ErrNotRunning.Error()},
	} {
		fakeWebSocket(t, c.script)
		got := ""
		if err := (Client{}).Sign(t.Context(), Request{Seal: true, Number: "07"}); err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s: error %q, want %q", name, got, c.want)
		}
	}
}
