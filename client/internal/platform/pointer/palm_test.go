package pointer

import (
	"testing"
	"time"
)

func TestPalmFilter(t *testing.T) {
	touch := func(id int, phase EventPhase, x, size float32, at time.Duration) Event {
		return Event{ID: id, Kind: KindFinger, Phase: phase, X: x, Y: 500, ContactSize: size, Time: at}
	}

	const ms = time.Millisecond
	pen := Event{ID: 9, Kind: KindPen, Phase: Hover}
	palm := touch(1, Down, 600, 100, 10*ms)
	for name, c := range map[string]struct {
		events []Event
		want   bool // for the last event
	}{
		"a thumb of somebody without a pen":  {[]Event{palm}, false},
		"a palm under a hovering pen":        {[]Event{pen, palm}, true},
		"a medium touch after a stroke":      {[]Event{pen, touch(1, Down, 600, 76, 50*ms)}, true},
		"a medium touch long after a stroke": {[]Event{pen, touch(1, Down, 600, 76, time.Minute)}, false},
		"a finger just after a stroke":       {[]Event{pen, touch(1, Down, 600, 30, 50*ms)}, false},
		"a touch that grows":                 {[]Event{pen, touch(1, Down, 600, 30, 50*ms), touch(1, Move, 601, 110, 90*ms)}, true},
		"a palm that shrinks as it lifts":    {[]Event{pen, palm, touch(1, Move, 600, 20, 90*ms)}, true},
		"a little finger beside the palm":    {[]Event{pen, palm, touch(2, Down, 520, 32, time.Second)}, true},
		"a little finger beside a moved palm": {
			[]Event{pen, palm, touch(1, Move, 200, 100, 90*ms), touch(2, Down, 120, 32, time.Second)},
			true,
		},
		"the other hand while the palm rests": {[]Event{pen, palm, touch(2, Down, 100, 32, time.Second)}, false},
		"a finger where the palm was": {
			[]Event{pen, palm, touch(1, Up, 600, 0, 90*ms), touch(2, Down, 600, 32, time.Second)},
			false,
		},
		"a finger after a lost lift": {[]Event{pen, palm, touch(2, Down, 600, 32, time.Minute)}, false},
	} {
		var f palmFilter
		got := false
		for _, e := range c.events {
			got = f.isPalm(e)
		}
		if got != c.want {
			t.Errorf("%s: isPalm = %v, want %v", name, got, c.want)
		}
	}
}
