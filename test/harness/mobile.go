package harness

import (
	"context"
	"io"
	"net"
	"path/filepath"
	"strconv"
	"time"
)

// clientProgram returns the path of the client that spec selects.
func (h *Env) clientProgram(spec WindowSpec) string {
	if spec.Mobile {
		return filepath.Join(h.BinDir, "phonghop-mobile")
	}
	return filepath.Join(h.BinDir, "phonghop")
}

func (w *Window) deviceSocket() string { return w.inspectSocket + ".device" }

// SendDeviceEvent sends an event of the operating system to a mobile window, and reports whether the soft keyboard was shown
// before it. The events are "suspend", "resume", "back" and "type TEXT", where \b is the delete key. Others do nothing.
// Elements blocks while the window is suspended.
func (w *Window) SendDeviceEvent(event string) (keyboardShown bool, err error) {
	c, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: w.deviceSocket()})
	if err != nil {
		return false, err
	}
	defer func() { _ = c.Close() }()

	_ = c.SetDeadline(time.Now().Add(time.Minute))
	if _, err := io.WriteString(c, event); err != nil {
		return false, err
	}
	if err := c.CloseWrite(); err != nil {
		return false, err
	}

	reply, err := io.ReadAll(c)
	return string(reply) == "true", err
}

// Resize sets the size of a mobile window in pixels, and waits until its content has that size.
func (w *Window) Resize(ctx context.Context, width, height int) error {
	return w.testEnv.WaitFor(ctx, w.Spec.Name+" is resized", func(ctx context.Context) (bool, error) {
		if w.xdotool(ctx, "getactivewindow", "windowsize", strconv.Itoa(width), strconv.Itoa(height)) != nil {
			return false, nil //nolint:nilerr // the window is not mapped yet: poll again
		}
		elements, _ := w.Elements(ctx) // none while the client is starting
		var right, bottom int
		for _, e := range elements {
			right = max(right, e.X+e.W)
			bottom = max(bottom, e.Y+e.H)
		}
		return right == width && bottom == height, nil
	})
}
