package window

import (
	"context"
	"flag"
	"fmt"
	"image"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/test/harness"
)

var (
	monkeyDuration = flag.Duration("monkey", 45*time.Second, "duration of the random input")
	monkeySeed     = flag.Uint64("monkey-seed", 1, "random seed of the first window")
)

// randomInputSender sends random input to a window.
type randomInputSender struct {
	*harness.Window
	rand          *rand.Rand
	cancelLabel   string   // label of the button that closes a dialog
	recentActions []string // recent actions, for debugging a failure
}

// In this test, three users click, draw and type at random in one meeting. Nothing may crash or hang.
func TestMonkey(t *testing.T) {
	t.Parallel()
	h := startServerWithAllDocuments(t)
	var monkeys []*randomInputSender
	for i, s := range []harness.WindowSpec{
		{Name: "chair", Role: "chair", Width: 1280, Height: 800},
		{Name: "delegate", Role: "delegate", Width: 800, Height: 1180},
		{Name: "secretary", Role: "secretary", Width: 1280, Height: 800},
	} {
		w, err := h.OpenWindow(t.Context(), s)
		if err == nil {
			err = w.Tap(t.Context(), labelLookup(t)("home.open_documents"))
		}
		if err != nil {
			t.Fatal(err)
		}

		seed := *monkeySeed + uint64(i) //nolint:gosec // i is small
		monkeys = append(monkeys, &randomInputSender{
			Window:      w,
			rand:        rand.New(rand.NewPCG(seed, seed)),
			cancelLabel: labelLookup(t)("fyne.Cancel"),
		})
	}

	until := time.Now().Add(*monkeyDuration)
	var wg sync.WaitGroup
	for _, m := range monkeys {
		wg.Go(func() {
			for time.Now().Before(until) {
				if err := m.performRandomAction(t.Context()); err != nil {
					t.Errorf("%s: %v; last actions:\n  %s\n%s", m.Spec.Name, err, strings.Join(m.recentActions, "\n  "), m.Client.LogTail())
					return
				}
			}
		})
	}

	wg.Wait()
	if p := h.FirstExitedProcess(); p != nil {
		t.Errorf("%s exited: %v\n%s", p.Name, p.Err, p.LogTail())
	}

	for _, m := range monkeys {
		if strings.Contains(m.Client.LogTail(), "panic") {
			t.Errorf("%s:\n%s", m.Spec.Name, m.Client.LogTail())
		}
	}
}

// performRandomAction performs one random action. It fails if the window does not report its elements in time.
func (m *randomInputSender) performRandomAction(ctx context.Context) error {
	elements, err := m.Elements(ctx)
	if err != nil {
		return fmt.Errorf("the window does not respond: %w", err)
	}

	// Skip Fyne's own file dialog, which hangs in /dev.
	_, files := findElement(elements, "widget.GridWrap", "")
	if cancel, ok := findElement(elements, "widget.Button", m.cancelLabel); ok && files {
		return m.Click(ctx, cancel.Centre())
	}

	area := image.Rect(0, 0, m.Spec.Width, m.Spec.Height)
	point := func() image.Point { return image.Pt(m.rand.IntN(area.Dx()), m.rand.IntN(area.Dy())) }
	var did string
	switch n := m.rand.IntN(20); {
	case n < 12 && len(elements) > 0:
		t := elements[m.rand.IntN(len(elements))]
		if t.W < 1 || t.H < 1 {
			return nil
		}
		at := image.Pt(t.X+m.rand.IntN(t.W), t.Y+m.rand.IntN(t.H))
		did = fmt.Sprintf("pressed %s %.60q at %v", t.Kind, t.Text, at)
		err = m.Click(ctx, at)
	case n < 15:
		line := []image.Point{point(), point(), point()}
		did = fmt.Sprint("dragged ", line)
		err = m.Drag(ctx, line...)
	case n < 18:
		keys := []string{
			"Right", "Left", "Home", "End", "Next", "Prior", "Tab", "Return", "Escape", "space", "F1", "ctrl+z", "ctrl+y", "ctrl+f",
			"plus", "minus", "Delete", "BackSpace", "Up", "Down", "shift+Tab", "alt+Up", "alt+Down", "0", "5",
		}
		key := keys[m.rand.IntN(len(keys))]
		did = "key " + key
		err = m.PressKeys(ctx, key)
	default:
		texts := []string{"dau tu", "an", "25/11/2026", "08:00", "9999999999", "<b>", strings.Repeat("x", 60)}
		text := texts[m.rand.IntN(len(texts))]
		did = "typed " + text
		err = m.Type(ctx, text)
	}

	m.recentActions = append(m.recentActions, did)
	if len(m.recentActions) > 12 {
		m.recentActions = m.recentActions[1:]
	}

	return err
}

// findElement returns an element that has the given kind and exactly the given text. If text is empty, any element of
// that kind matches.
func findElement(elements []harness.VisibleElement, kind, text string) (harness.VisibleElement, bool) {
	i := slices.IndexFunc(elements, func(t harness.VisibleElement) bool { return t.Kind == kind && (text == "" || t.Text == text) })
	if i < 0 {
		return harness.VisibleElement{}, false
	}
	return elements[i], true
}
