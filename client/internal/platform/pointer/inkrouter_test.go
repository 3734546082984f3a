package pointer

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// The input has the same format as in TestRecognizerWithRecordedStreams. The expected output is "ink" or "page", the
// phase and the position.
func TestInkRouterWithRecordedStreams(t *testing.T) {
	files, err := filepath.Glob("testdata/writer/*.stream")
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

			w := &InkRouter{FingerWrites: true}
			for lines := bufio.NewScanner(file); lines.Scan(); {
				line, want, _ := strings.Cut(lines.Text(), ">")
				if line == "" || line[0] == '#' {
					continue
				}
				if got := describeRoutedEvents(w.RouteEvent(parseEvent(t, line))); got != strings.TrimSpace(want) {
					t.Errorf("%s\ngot  %s\nwant %s", line, got, strings.TrimSpace(want))
				}
			}
		})
	}
}

func parseEvent(t *testing.T, line string) Event {
	t.Helper()
	var ms, id int
	var phase, kind string

	var x, y float32
	if _, err := fmt.Sscanf(line, "%d %s %s %d %f %f", &ms, &phase, &kind, &id, &x, &y); err != nil {
		t.Fatalf("%q: %v", line, err)
	}

	return Event{
		ID:       id,
		Kind:     kindByName[kind],
		Phase:    phaseByName[phase],
		X:        x,
		Y:        y,
		Pressure: DefaultPressure,
		Time:     time.Duration(ms) * time.Millisecond,
	}
}

func describeRoutedEvents(inkEvents, pageEvents []Event) string {
	names := map[EventPhase]string{Down: "down", Move: "move", Up: "up", Cancel: "cancel", Hover: "hover"}
	var out []string

	// List a stroke's Cancel event before the page events, and all other ink events after them.
	for _, e := range inkEvents {
		if e.Phase == Cancel {
			out = append(out, fmt.Sprintf("ink %s %g %g", names[e.Phase], e.X, e.Y))
		}
	}

	for _, e := range pageEvents {
		out = append(out, fmt.Sprintf("page %s %g %g", names[e.Phase], e.X, e.Y))
	}

	for _, e := range inkEvents {
		if e.Phase != Cancel {
			out = append(out, fmt.Sprintf("ink %s %g %g", names[e.Phase], e.X, e.Y))
		}
	}

	return strings.Join(out, "; ")
}

func TestPenWritesFingerScrollsAndPalmDoesNothing(t *testing.T) {
	var w InkRouter
	for _, step := range []struct {
		event string
		size  float32
		want  string
	}{
		{"0 down finger 1 5 5", 92, ""}, {"10 move finger 1 90 5", 40, ""},
		{"20 down finger 2 5 5", 30, "page down 5 5"}, {"30 move finger 2 6 6", 95, "page move 6 6"},
		{"40 down pen 3 7 7", 0, "page cancel 6 6; ink down 7 7"}, {"50 up pen 3 7 7", 0, "ink up 7 7"},
		{"1000 down finger 4 5 5", 75, ""}, {"1010 down finger 5 8 8", 30, "page down 8 8"},
		{"1020 move finger 5 9 9", 95, "page cancel 9 9"},
	} {
		e := parseEvent(t, step.event)
		e.ContactSize = step.size
		if got := describeRoutedEvents(w.RouteEvent(e)); got != step.want {
			t.Errorf("%s: got %q, want %q", step.event, got, step.want)
		}
	}
}

// For any sequence of events, every ink stroke that starts also ends, and all events of a stroke come from one pointer.
// After a pen has been detected, a finger never draws ink.
func TestInkRouterInvariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := &InkRouter{FingerWrites: true}
		now := time.Duration(0)
		var open *Event
		held := map[int]bool{}
		for range rapid.IntRange(1, 80).Draw(t, "events") {
			now += time.Duration(rapid.IntRange(0, 300).Draw(t, "ms")) * time.Millisecond
			seen := !w.FingerWrites
			kind := Kind(rapid.IntRange(0, 2).Draw(t, "kind"))

			e := Event{
				ID:    int(kind)*10 + rapid.IntRange(0, 3).Draw(t, "id"),
				Kind:  kind,
				Phase: EventPhase(rapid.IntRange(0, 4).Draw(t, "phase")),
				X:     float32(rapid.IntRange(0, 500).Draw(t, "x")),
				Y:     float32(rapid.IntRange(0, 500).Draw(t, "y")),
				Time:  now,
			}
			if kind == KindFinger {
				e.ContactSize = float32(rapid.IntRange(0, 100).Draw(t, "size"))
			}

			begins := w.StartsStroke(e)
			ink, page := w.RouteEvent(e)
			if e.Phase == Down && begins != slices.ContainsFunc(ink, func(i Event) bool { return i.Phase == Down }) {
				t.Fatalf("StartsStroke(%v) = %t, but Feed returned %v", e, begins, ink)
			}

			for _, i := range ink {
				switch {
				case i.Phase == Hover:
				case i.Phase == Down:
					if open != nil || (seen && i.Kind == KindFinger) {
						t.Fatalf("%v begins (open %v, stylus %v)", i, open, seen)
					}
					open = &i
				case open == nil || open.ID != i.ID || open.Kind != i.Kind:
					t.Fatalf("%v does not belong to %v", i, open)
				case i.Phase != Move:
					open = nil
				}
			}

			for _, p := range page {
				switch p.Phase {
				case Hover:
				case Down:
					if held[p.ID] {
						t.Fatalf("%v twice", p)
					}
					held[p.ID] = true
				default:
					if !held[p.ID] {
						t.Fatalf("%v is not the page's", p)
					}
					held[p.ID] = p.Phase == Move
				}
			}
		}
	})
}

func TestThirdTouchAfterThePenDoesNotMoveThePage(t *testing.T) {
	r := &InkRouter{}
	r.RouteEvent(Event{Kind: KindPen, Phase: Hover})
	for id := range 3 {
		r.RouteEvent(Event{ID: id, Kind: KindFinger, Phase: Down, Time: time.Second})
	}
	if _, page := r.RouteEvent(Event{ID: 2, Kind: KindFinger, Phase: Move, Y: 500, Time: time.Second}); len(page) > 0 {
		t.Errorf("the page got %v", page)
	}
}
