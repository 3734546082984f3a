// Package taps drops the taps that the user cannot have meant for the control that they reach.
//
// It keeps what each recent frame showed, and uses only the times at which presses were made, so the result does not
// depend on how late they are handled. A tap counts if the screen showed the same control, with the same meaning, at its
// position:
//
//   - when it was made, and
//   - if it is the second half of a double tap, also when the first half was made.
//
// Keys and the accessibility mirror name their control, and do not pass through the filter. Use this package only on the
// UI goroutine.
package taps

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/theme"
)

// DoubleTapInterval is the longest time between the two presses of a double tap. Windows uses 500 ms for a mouse; a finger
// stays down for longer.
const DoubleTapInterval = 700 * time.Millisecond

// doubleTapDistance returns how far apart the presses of a double tap may be, on each axis. A mouse hardly moves, and the
// first entry of its menu is close by.
func doubleTapDistance() float32 {
	if theme.HasMouseDensity() {
		return 8
	}
	return theme.MinTouchTarget / 2
}

// These limit the frames that are kept, because a frame keeps its widgets in memory.
const (
	maxFrames   = 32
	maxFrameAge = time.Minute // since the next frame replaced it
)

// Screen lists the objects that a tap can reach. The canvas of the patched Fyne implements it.
type Screen interface {
	// WalkReachable visits the visible objects of the top overlay, or else of the content, in paint order. It calls enter
	// before an object's children, with the object's position and the clip rectangle on the canvas, and leave after them.
	WalkReachable(enter func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size), leave func(fyne.CanvasObject))
}

// Watch filters the taps of a canvas. It does nothing without the patched Fyne, or with Fyne's test driver.
func Watch(c fyne.Canvas) {
	type tapFilter = interface {
		FramePresented()
		FilterTap(target fyne.CanvasObject, at fyne.Position, made time.Time, deliver func())
	}

	patched, ok := c.(interface {
		Screen
		SetTapFilter(filter tapFilter)
	})
	if ok {
		patched.SetTapFilter(NewFilter(patched))
	}
}

// Filter decides about the taps of one screen.
type Filter struct {
	screen   Screen
	frames   []frame // oldest first; neighbours differ
	scratch  []control
	previous tap
	// pressed is the control that got the latest delivered tap: as it was shown, and as it was when the tap was handled.
	pressed [2]fyne.CanvasObject
}

type frame struct {
	presentedAt time.Time
	controls    []control
}

type tap struct {
	at            fyne.Position
	made          time.Time
	shown         []control // when it was made
	isSecond      bool
	expectsChange bool
}

// delivering is the tap whose control is running, or nil.
var delivering *tap

// NewFilter returns a Filter that drops all taps until its first frame.
func NewFilter(screen Screen) *Filter {
	return &Filter{screen: screen, frames: []frame{{}}}
}

// FramePresented records what the screen shows from now on.
func (f *Filter) FramePresented() {
	now := time.Now()
	f.scratch = appendControls(f.scratch[:0], f.screen)
	for _, c := range f.scratch {
		if observer, ok := c.object.(DrawObserver); ok {
			observer.Drawn(now)
		}
	}

	if !slices.Equal(f.scratch, f.frames[len(f.frames)-1].controls) {
		f.frames = append(f.frames, frame{now, slices.Clone(f.scratch)})
	}

	clear(f.scratch)

	for len(f.frames) > maxFrames || (len(f.frames) > 1 && now.Sub(f.frames[1].presentedAt) > maxFrameAge) {
		f.frames = slices.Delete(f.frames, 0, 1)
	}
}

// shownAt returns the controls that were on the screen at a time, or those of the oldest frame that is kept.
func (f *Filter) shownAt(t time.Time) []control {
	n := len(f.frames) - 1
	for n > 0 && f.frames[n].presentedAt.After(t) {
		n--
	}
	return f.frames[n].controls
}

// FilterTap calls deliver if target is to get the tap whose press was made at the given position and time.
func (f *Filter) FilterTap(target fyne.CanvasObject, at fyne.Position, made time.Time, deliver func()) {
	first := f.previous
	distance := at.Subtract(first.at)
	isNear := max(distance.X, -distance.X, distance.Y, -distance.Y) < doubleTapDistance()
	isSecond := isNear && made.Sub(first.made).Abs() < DoubleTapInterval
	current := tap{at: at, made: made, shown: f.shownAt(made), isSecond: isSecond}

	// A dropped second half begins no double tap of its own, or somebody who keeps tapping would never get through.
	now := appendControls(nil, f.screen)
	if isSecond && first.expectsChange && !repeatsTaps(target) {
		return
	}
	if isSecond && !f.showed(first.shown, at, target, now) {
		return
	}

	f.previous = current
	if !f.showed(current.shown, at, target, now) {
		return
	}

	f.pressed = [2]fyne.CanvasObject{controlAt(f.previous.shown, at).object, target}
	delivering = &f.previous
	defer func() { delivering = nil }()

	deliver()
}

// showed reports whether an earlier frame had target at a position, with the meaning that it has now.
func (f *Filter) showed(earlier []control, at fyne.Position, target fyne.CanvasObject, now []control) bool {
	seen := controlAt(earlier, at)
	current := controlOf(now, target)
	if seen.object == nil || seen.meaning != current.meaning {
		return false
	}
	if seen.object == target {
		return true
	}

	// Screens are updated by building new widgets, so another widget may be the same control.
	if controlOf(now, seen.object).object != nil {
		return false
	}
	if repeatsTaps(target) {
		return true
	}
	if slices.Contains(f.pressed[:], seen.object) { // its own action has replaced it, as when "Next" opens the next step
		return false
	}

	hasTwins := countMeaning(earlier, seen.meaning) > 1 || countMeaning(now, seen.meaning) > 1
	return !hasTwins || seen.caption == current.caption
}

func repeatsTaps(o fyne.CanvasObject) bool {
	repeater, ok := o.(Repeater)
	return ok && repeater.RepeatsTaps()
}

// Made returns when the press was made whose tap is being delivered. For a key, it returns the present time.
func Made() time.Time {
	if delivering == nil {
		return time.Now()
	}
	return delivering.made
}

// IsSecond reports whether the tap that is being delivered is the second half of a double tap.
func IsSecond() bool { return delivering != nil && delivering.isSecond }

// ExpectChange drops the second half of a double tap whose first half is being delivered. Call it from an action that will
// change its control later, or in a way that the control's meaning does not show. It has no effect on a Repeater.
func ExpectChange() {
	if delivering != nil {
		delivering.expectsChange = true
	}
}
