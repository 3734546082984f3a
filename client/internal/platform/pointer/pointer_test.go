package pointer

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// A recorded stream has lines "at-ms phase kind id x y". A line "tick ms" advances the time. The text after ">" lists
// the expected gestures in order.
func TestRecognizerWithRecordedStreams(t *testing.T) {
	files, err := filepath.Glob("testdata/*.stream")
	if err != nil || len(files) == 0 {
		t.Fatalf("no streams: %v", err)
	}

	for _, name := range files {
		t.Run(strings.TrimSuffix(filepath.Base(name), ".stream"), func(t *testing.T) {
			file, err := os.Open(name)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = file.Close() }()

			r := &GestureRecognizer{DetectDoubleTap: true}
			var got, want []string
			lines := bufio.NewScanner(file)
			for lines.Scan() {
				line, expected, _ := strings.Cut(lines.Text(), ">")
				for part := range strings.SplitSeq(expected, ";") {
					part = strings.TrimSpace(part)
					if part != "" {
						want = append(want, part)
					}
				}
				for _, g := range feedLine(t, r, strings.TrimSpace(line)) {
					got = append(got, describeGesture(g))
				}
			}

			if g, w := strings.Join(got, "\n"), strings.Join(want, "\n"); g != w {
				t.Errorf("got\n%s\nwant\n%s", g, w)
			}
		})
	}
}

var phaseByName = map[string]EventPhase{"down": Down, "move": Move, "up": Up, "cancel": Cancel, "hover": Hover}
var kindByName = map[string]Kind{"mouse": KindMouse, "finger": KindFinger, "pen": KindPen}

func feedLine(t *testing.T, r *GestureRecognizer, line string) []Gesture {
	t.Helper()
	if line == "" || line[0] == '#' {
		return nil
	}

	var ms, id int
	if _, err := fmt.Sscanf(line, "tick %d", &ms); err == nil {
		return r.Tick(time.Duration(ms) * time.Millisecond)
	}

	var phase, kind string
	var x, y float32
	if _, err := fmt.Sscanf(line, "%d %s %s %d %f %f", &ms, &phase, &kind, &id, &x, &y); err != nil {
		t.Fatalf("%q: %v", line, err)
	}

	return r.ProcessEvent(Event{
		ID:       id,
		Kind:     kindByName[kind],
		Phase:    phaseByName[phase],
		X:        x,
		Y:        y,
		Pressure: DefaultPressure,
		Time:     time.Duration(ms) * time.Millisecond,
	})
}

func describeGesture(g Gesture) string {
	switch g.Kind {
	case Tap:
		return fmt.Sprintf("tap %g %g", g.X, g.Y)
	case DoubleTap:
		return fmt.Sprintf("double %g %g", g.X, g.Y)
	case LongPress:
		return fmt.Sprintf("long %g %g", g.X, g.Y)
	case PanStart:
		return fmt.Sprintf("pan-start %g %g", g.X, g.Y)
	case Pan:
		return fmt.Sprintf("pan %g %g", g.DX, g.DY)
	case PanEnd:
		return fmt.Sprintf("pan-end %.0f %.0f %s",
			g.VX, g.VY, map[Direction]string{NoSwipe: "-", Left: "left", Right: "right"}[g.SwipeDirection])
	case PinchStart:
		return fmt.Sprintf("pinch-start %g %g", g.X, g.Y)
	case Pinch:
		return fmt.Sprintf("pinch %g %g %.2f", g.DX, g.DY, g.Scale)
	default:
		return "pinch-end"
	}
}

// For any event order, every gesture that starts also ends, and velocities and scales are valid numbers.
func TestRecognizerInvariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := &GestureRecognizer{DetectDoubleTap: rapid.Bool().Draw(t, "double")}
		now := time.Duration(0)
		open := GestureKind(255)

		check := func(list []Gesture) {
			for _, g := range list {
				switch g.Kind {
				case PanStart, PinchStart:
					if open != 255 {
						t.Fatalf("%v starts while %v is open", g.Kind, open)
					}
					open = g.Kind
				case Pan, PanEnd:
					if open != PanStart {
						t.Fatal("pan outside of a pan")
					}
				case Pinch, PinchEnd:
					if open != PinchStart || g.Scale <= 0 || g.Scale != g.Scale {
						t.Fatalf("pinch outside of a pinch, or scale %v", g.Scale)
					}
				default:
					if open != 255 {
						t.Fatalf("%v while %v is open", g.Kind, open)
					}
				}

				if g.Kind == PanEnd || g.Kind == PinchEnd {
					open = 255
				}
				if g.VX != g.VX || g.VY != g.VY {
					t.Fatal("speed is not a number")
				}
			}
		}

		n := rapid.IntRange(1, 80).Draw(t, "n")
		for range n {
			now += time.Duration(rapid.IntRange(0, 400).Draw(t, "ms")) * time.Millisecond
			if rapid.IntRange(0, 5).Draw(t, "tick") == 0 {
				check(r.Tick(now))
				continue
			}

			check(r.ProcessEvent(Event{
				ID:    rapid.IntRange(0, 3).Draw(t, "id"),
				Kind:  Kind(rapid.IntRange(0, 2).Draw(t, "kind")),
				Phase: EventPhase(rapid.IntRange(0, 4).Draw(t, "phase")),
				X:     rapid.Float32Range(0, 300).Draw(t, "x"),
				Y:     rapid.Float32Range(0, 300).Draw(t, "y"),
				Time:  now,
			}))
		}

		for id := range 4 {
			check(r.ProcessEvent(Event{ID: id, Phase: Up, Time: now}))
		}

		if open != 255 {
			t.Fatalf("%v stays open after all pointers lifted", open)
		}

		if at, ok := r.NextDeadline(); ok {
			check(r.Tick(at))
			if _, again := r.NextDeadline(); again {
				t.Fatal("still waits after its time")
			}
		}
	})
}

func TestMouse(t *testing.T) {
	m := &MouseEventConverter{}
	var got []string
	for _, list := range [][]Event{
		m.Motion(1, 1, 0),
		m.Press(2, 2, 1),
		m.Press(3, 3, 2),
		m.Motion(4, 4, 3),
		m.ReleaseAtLastPosition(4),
		m.Release(5, 5, 5),
		m.Motion(6, 6, 6),
	} {
		for _, e := range list {
			got = append(got, fmt.Sprintf("%d:%g", e.Phase, e.X))
		}
	}

	if s := strings.Join(got, " "); s != "4:1 0:2 1:4 2:4 4:6" {
		t.Error(s)
	}
}
