package harness

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Window is a client on its own virtual screen, driven by real key and pointer events. The client must be built with
// the tag "inspect", so that it reports its visible elements.
type Window struct {
	*Screen
	Client *Process

	testEnv       *Env
	inspectSocket string
	env           []string
}

// VisibleElement is a visible widget or line of text. Coordinates are in pixels.
type VisibleElement struct {
	Kind       string // the widget's type, or "line" for a line of text
	Text       string // its visible text
	Name       string // of an icon button; searches use it if there is no text
	X, Y, W, H int
	Focused    bool `json:"focused"` // it or a descendant has the keyboard focus
}

// Centre returns the point to click.
func (t VisibleElement) Centre() image.Point { return image.Pt(t.X+t.W/2, t.Y+t.H/2) }

// OpenWindow starts a client on a new screen and waits until it shows something. If args is empty, the client is signed
// in as the user that spec selects. Otherwise the client is started with only args.
func (h *Env) OpenWindow(ctx context.Context, spec WindowSpec, args ...string) (*Window, error) {
	sc, err := h.NewScreen(ctx, spec)
	if err != nil {
		return nil, err
	}

	w := &Window{Screen: sc, testEnv: h, inspectSocket: filepath.Join(h.Dir, spec.Name+".inspect")}

	// Give each client its own settings directory.
	env := sc.Env()
	if spec.InputMethod != "" {
		if env, err = h.startInputMethod(ctx, sc, spec.InputMethod); err != nil {
			return nil, err
		}
	}

	w.env = append(env, "PHONGHOP_INSPECT_SOCKET="+w.inspectSocket, "PHONGHOP_DEVICE_SOCKET="+w.deviceSocket(),
		spec.densityVariable(), "XDG_CONFIG_HOME="+filepath.Join(h.Dir, spec.Name+".config"))
	if args == nil {
		w.Client, err = h.StartClient(spec, w.env)
	} else {
		w.Client, err = h.Start(spec.Name, h.clientProgram(spec), args, w.env)
	}

	if err != nil {
		return nil, err
	}

	return w, h.WaitFor(ctx, spec.Name+" shows something", func(ctx context.Context) (bool, error) {
		if spec.InputMethod == Fcitx {
			if err := wakeFcitx(ctx, sc); err != nil {
				return false, err
			}
		}
		elements, err := w.Elements(ctx)
		return err == nil && len(elements) > 0, nil
	})
}

// Restart starts the client again on the window's screen after the client has exited. It passes only args, not the
// original arguments. It does not wait until the client is ready.
func (w *Window) Restart(args ...string) (err error) {
	// A killed client leaves its sockets behind.
	for _, socket := range []string{w.inspectSocket, w.deviceSocket()} {
		if err := os.Remove(socket); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	w.Client, err = w.testEnv.Start(w.Spec.Name, w.testEnv.clientProgram(w.Spec), args, w.env)
	return err
}

// Elements returns the elements that are visible after the window has handled all earlier input.
func (w *Window) Elements(ctx context.Context) ([]VisibleElement, error) {
	var d net.Dialer
	c, err := d.DialContext(ctx, "unix", w.inspectSocket)
	if err != nil {
		return nil, err
	}
	defer func() { _ = c.Close() }()

	_ = c.SetDeadline(time.Now().Add(time.Minute))
	text, err := io.ReadAll(io.LimitReader(c, 16<<20))
	if err != nil {
		return nil, err
	}

	var elements []VisibleElement
	if err := json.Unmarshal(text, &elements); err != nil {
		return nil, err
	}

	return elements, nil
}

// Find waits until an element that contains substring has stopped moving, and returns that element. If several elements
// match, it prefers the one with the shortest text, then the smallest one. If kinds are given, only elements of those
// kinds match.
func (w *Window) Find(ctx context.Context, substring string, kind ...string) (VisibleElement, error) {
	var last VisibleElement
	err := w.testEnv.WaitFor(ctx, fmt.Sprintf("%s shows %q", w.Spec.Name, substring), func(ctx context.Context) (bool, error) {
		elements, err := w.Elements(ctx)
		if err != nil {
			return false, nil //nolint:nilerr // the window is busy: poll again
		}
		t, ok := bestMatchingElement(elements, substring, kind)
		stable := ok && t == last
		last = t
		return stable, nil
	})
	if err != nil {
		return last, errors.Join(err, w.ErrorWithVisibleText(ctx))
	}

	return last, nil
}

// ShowsText reports whether an element that contains the text is visible now.
func (w *Window) ShowsText(ctx context.Context, substring string) bool {
	elements, err := w.Elements(ctx)
	_, ok := bestMatchingElement(elements, substring, nil)
	return err == nil && ok
}

// WaitUntilTextGone waits until no visible element contains the text.
func (w *Window) WaitUntilTextGone(ctx context.Context, substring string) error {
	return w.testEnv.WaitFor(ctx, fmt.Sprintf("%s no longer shows %q", w.Spec.Name, substring), func(ctx context.Context) (bool, error) {
		elements, err := w.Elements(ctx)
		if err != nil {
			return false, nil //nolint:nilerr // the window is busy: poll again
		}
		_, ok := bestMatchingElement(elements, substring, nil)
		return !ok, nil
	})
}

func bestMatchingElement(elements []VisibleElement, substring string, kind []string) (VisibleElement, bool) {
	var found []VisibleElement
	for _, t := range elements {
		t.Text = cmp.Or(t.Text, t.Name)
		if strings.Contains(t.Text, substring) && (len(kind) == 0 || slices.Contains(kind, t.Kind)) {
			found = append(found, t)
		}
	}

	if len(found) == 0 {
		return VisibleElement{}, false
	}

	return slices.MinFunc(found, func(a, b VisibleElement) int {
		if n := len(a.Text) - len(b.Text); n != 0 {
			return n
		}
		return a.W*a.H - b.W*b.H
	}), true
}

// ErrorWithVisibleText returns an error that lists the visible text, to explain a failed search.
func (w *Window) ErrorWithVisibleText(ctx context.Context) error {
	elements, err := w.Elements(context.WithoutCancel(ctx))
	if err != nil {
		return err
	}

	var b strings.Builder
	fmt.Fprintf(&b, "%s shows:", w.Spec.Name)
	for _, t := range elements {
		if t.Kind == "line" {
			fmt.Fprintf(&b, "\n  %s", t.Text)
		}
	}

	return errors.New(b.String())
}

// Tap finds an element by its text, like Find, and clicks it.
func (w *Window) Tap(ctx context.Context, substring string, kind ...string) error {
	t, err := w.Find(ctx, substring, kind...)
	if err != nil {
		return err
	}
	return w.Click(ctx, t.Centre())
}

// ButtonGuardDelay is a little longer than the time for which an important button ignores presses after it appears.
const ButtonGuardDelay = 1100 * time.Millisecond

// PressButton reads a button for ButtonGuardDelay, and then taps it once.
func (w *Window) PressButton(ctx context.Context, label string) error {
	if _, err := w.Find(ctx, label, "widget.Button"); err != nil {
		return err
	}
	time.Sleep(ButtonGuardDelay)
	return w.Tap(ctx, label, "widget.Button")
}

// PressLastButton is like PressButton, and waits until the label has left the screen.
func (w *Window) PressLastButton(ctx context.Context, label string) error {
	if err := w.PressButton(ctx, label); err != nil {
		return err
	}
	if err := w.WaitUntilTextGone(ctx, label); err != nil {
		return errors.Join(err, w.ErrorWithVisibleText(ctx))
	}
	return nil
}

// PressAndConfirm presses a button that asks for confirmation, and then the dialog's button with the same label.
func (w *Window) PressAndConfirm(ctx context.Context, label string) error {
	if err := w.PressButton(ctx, label); err != nil {
		return err
	}
	if _, err := w.Find(ctx, "", "widget.Dialog"); err != nil {
		return err
	}
	return w.PressLastButton(ctx, label)
}

// ScrollDownAt turns the mouse wheel by about a screen over the element with the given text.
func (w *Window) ScrollDownAt(ctx context.Context, substring string) error {
	t, err := w.Find(ctx, substring)
	if err != nil {
		return err
	}

	return w.xdotool(
		ctx,
		"mousemove",
		strconv.Itoa(t.Centre().X),
		strconv.Itoa(t.Centre().Y),
		"click",
		"--repeat",
		"4",
		"--delay",
		"20",
		"5",
	)
}

// PressKeys presses keys by their X11 names, e.g. "Right" or "ctrl+z".
func (w *Window) PressKeys(ctx context.Context, names ...string) error {
	return w.xdotool(ctx, append([]string{"key", "--delay", "60"}, names...)...)
}

// PressTabUntilFocused presses Tab until an element that contains the text has the focus, and returns the number of
// presses. It gives up after 80, more than a user would try.
func (w *Window) PressTabUntilFocused(ctx context.Context, substring string) (presses int, err error) {
	const maxPresses = 80
	for ; presses <= maxPresses; presses++ {
		before, err := w.focusedElement(ctx)
		if err != nil {
			return presses, err
		}
		if strings.Contains(before.Text, substring) {
			return presses, nil
		}
		if err := w.PressKeys(ctx, "Tab"); err != nil {
			return presses, err
		}

		// The window has handled the key before it answers, but may still have to scroll the focus into view.
		for deadline := time.Now().Add(time.Second); time.Now().Before(deadline); {
			now, err := w.focusedElement(ctx)
			if err == nil && now != before {
				break
			}
			time.Sleep(25 * time.Millisecond)
		}
	}

	return presses, errors.Join(fmt.Errorf("%s: cannot reach %q with the Tab key", w.Spec.Name, substring), w.ErrorWithVisibleText(ctx))
}

// focusedElement returns the smallest focused element with a text or a name, or the zero value.
func (w *Window) focusedElement(ctx context.Context) (VisibleElement, error) {
	elements, err := w.Elements(ctx)
	var at VisibleElement
	for _, t := range elements {
		t.Text = cmp.Or(t.Text, t.Name)
		if t.Focused && t.Text != "" && (at.Text == "" || t.W*t.H <= at.W*at.H) {
			at = t
		}
	}

	return at, err
}

// Type types text, which must use only characters of the basic keyboard layout. Other characters need a temporary key
// mapping, and a busy window may read the key after that mapping is gone.
func (w *Window) Type(ctx context.Context, text string) error {
	for text != "" {
		plain := strings.IndexFunc(text, isCapital)
		if plain < 0 {
			plain = len(text)
		}

		if plain > 0 {
			if err := w.xdotool(ctx, "type", "--delay", "60", text[:plain]); err != nil {
				return err
			}
		}

		text = text[plain:]
		if text == "" {
			break
		}
		if err := w.typeCapital(ctx, text[:1]); err != nil {
			return err
		}

		text = text[1:]
	}

	return nil
}

func isCapital(r rune) bool { return r >= 'A' && r <= 'Z' }

// typeCapital types a capital letter, and changes the state of Shift only when no key is waiting to be handled. The input
// method fcitx5 checks Shift when the window forwards a key to it, which may be long after the key press.
func (w *Window) typeCapital(ctx context.Context, letter string) error {
	for _, keys := range [][]string{{"keydown", "Shift_L", "key", strings.ToLower(letter)}, {"keyup", "Shift_L"}} {
		// The window answers after it has read the earlier input. It reads once to forward a key to the input method, and
		// once more for the reply.
		for range 2 {
			if _, err := w.Elements(ctx); err != nil {
				return err
			}
			time.Sleep(60 * time.Millisecond)
		}
		if err := w.xdotool(ctx, keys...); err != nil {
			return err
		}
	}

	return nil
}

// Drag drags the pointer through the points in small steps.
func (w *Window) Drag(ctx context.Context, points ...image.Point) error {
	args := []string{"mousemove", strconv.Itoa(points[0].X), strconv.Itoa(points[0].Y), "mousedown", "1"}
	for i := 1; i < len(points); i++ {
		from, to := points[i-1], points[i]
		const steps = 8
		for n := 1; n <= steps; n++ {
			p := from.Add(to.Sub(from).Mul(n).Div(steps))
			args = append(args, "mousemove", strconv.Itoa(p.X), strconv.Itoa(p.Y), "sleep", "0.02")
		}
	}

	return w.xdotool(ctx, append(args, "mouseup", "1")...)
}
