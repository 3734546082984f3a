//go:build sight

package main

import (
	"encoding/json"
	"fmt"
	"net"
	"os"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/uitest"
)

// serveUIInspector listens on the Unix socket PHONGHOP_SIGHT and sends each connection a JSON array of the window's
// visible elements. Window tests use it to find where to click. It is read-only and is built only with the "sight"
// tag, never in a release.
func serveUIInspector(w fyne.Window) (stop func()) {
	path := os.Getenv("PHONGHOP_SIGHT")
	if path == "" {
		return func() {}
	}
	l, err := net.Listen("unix", path)
	if err != nil {
		fmt.Fprintln(os.Stderr, "phonghop: sight:", err)
		os.Exit(2)
	}
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			tell(c, w)
		}
	}()
	return func() { _ = l.Close() }
}

func tell(c net.Conn, w fyne.Window) {
	defer func() { _ = c.Close() }()
	_ = c.SetDeadline(time.Now().Add(10 * time.Second))
	var things []uitest.Element
	fyne.DoAndWait(func() { things = uitest.VisibleElements(w.Canvas()) })
	_ = json.NewEncoder(c).Encode(things)
}
