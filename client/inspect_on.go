//go:build inspect

package main

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"sync"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/uitest"
)

// serveUIInspector listens on the Unix socket PHONGHOP_INSPECT_SOCKET and sends each connection a JSON array of the window's
// visible elements. Window tests use it to find where to click. It is read-only and is built only with the "inspect"
// tag, never in a release.
func serveUIInspector(w fyne.Window) (stop func()) {
	path := os.Getenv("PHONGHOP_INSPECT_SOCKET")
	if path == "" {
		return func() {}
	}

	l, err := net.Listen("unix", path)
	if err != nil {
		fmt.Fprintln(os.Stderr, "phonghop: UI inspector:", err)
		os.Exit(2)
	}

	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			sendElements(c, w)
		}
	}()

	return func() { _ = l.Close() }
}

func sendElements(c net.Conn, w fyne.Window) {
	defer func() { _ = c.Close() }()
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	waitForFrame()
	var elements []uitest.Element
	fyne.DoAndWait(func() { elements = uitest.VisibleElements(w.Canvas()) })
	_ = json.NewEncoder(c).Encode(elements)
}

// waitForFrame returns once the window has handled all earlier input. Fyne polls for input at the start of a frame, and
// then ticks the animations.
func waitForFrame() {
	ticked := make(chan struct{})
	signal := sync.OnceFunc(func() { close(ticked) })
	fyne.Do(fyne.NewAnimation(time.Nanosecond, func(float32) { signal() }).Start)
	<-ticked
}
