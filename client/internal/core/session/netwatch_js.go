package session

import (
	"context"
	"syscall/js"
	"time"
)

const (
	// heartbeatInterval is how often the page records that it is running.
	heartbeatInterval = 2 * time.Second
	// suspendedPageThreshold is the time without a heartbeat after which the web page is considered suspended. The
	// value must exceed a minute, because browsers run the timers of a background page only once a minute.
	suspendedPageThreshold = 75 * time.Second
)

// watchNetwork calls check when the browser goes offline or the page is shown again. It calls redial when the browser
// goes online or the page resumes after being frozen.
func watchNetwork(ctx context.Context, check, redial func()) {
	at := make(chan bool, 1) // true if the page was frozen
	listen := func(target js.Value, event string, frozen bool) (end func()) {
		f := js.FuncOf(func(js.Value, []js.Value) any {
			select { // browser callbacks must not block
			case at <- frozen:
			default:
			}
			return nil
		})

		target.Call("addEventListener", event, f)
		return func() {
			target.Call("removeEventListener", event, f)
			f.Release()
		}
	}

	for _, event := range []string{"online", "offline", "pageshow", "focus"} {
		defer listen(js.Global(), event, event == "online")()
	}
	defer listen(js.Global().Get("document"), "visibilitychange", false)()
	defer listen(js.Global().Get("document"), "resume", true)()

	t := time.NewTicker(heartbeatInterval)
	defer t.Stop()

	now := func() time.Time { return time.Now().Round(0) } // wall clock, which advances during sleep
	last := now()
	for {
		frozen := false
		select {
		case <-ctx.Done():
			return
		case frozen = <-at:
		case <-t.C:
			if now().Sub(last) < suspendedPageThreshold {
				last = now()
				continue
			}
			frozen = true
		}

		if frozen || now().Sub(last) >= suspendedPageThreshold {
			redial()
		} else {
			check()
		}

		last = now()
	}
}
