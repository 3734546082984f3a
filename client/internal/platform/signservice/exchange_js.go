package signservice

import (
	"context"
	"syscall/js"
)

// certPool is empty, because the browser verifies certificates.
type certPool struct{}

// exchange sends one message and returns the reply.
func (Client) exchange(ctx context.Context, url string, request []byte) (reply []byte, err error) {
	defer func() {
		if recover() != nil { // some browsers throw if a policy forbids the connection
			reply = nil
			err = ErrNotRunning
		}
	}()

	socket := js.Global().Get("WebSocket").New(url)
	events := make(chan js.Value, 3) // room for one of each kind
	listener := js.FuncOf(func(_ js.Value, args []js.Value) any {
		select {
		case events <- args[0]:
		default:
		}
		return nil
	})

	setListener := func(f any) {
		for _, name := range []string{"onopen", "onmessage", "onclose"} {
			socket.Set(name, f)
		}
	}

	setListener(listener)
	defer func() {
		setListener(nil)
		listener.Release()
		socket.Call("close")
	}()

	for err = ErrNotRunning; ; {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case e := <-events:
			switch e.Get("type").String() {
			case "open":
				err = &Error{}
				socket.Call("send", string(request))
			case "message":
				text := e.Get("data").String()
				return []byte(text[:min(len(text), maxReplyBytes)]), nil
			default:
				return nil, err
			}
		}
	}
}
