package ballotsheet

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
)

// MinTimeInView is how long an entry must stay in view while the user scrolls. One that flies past does not count.
const MinTimeInView = 250 * time.Millisecond

// Seen records which entries of one vote have been in view. It outlives the pages that show them.
type Seen struct{ entries []coverage }

// NewSeen returns the record for a number of entries, none of which was in view.
func NewSeen(entries int) *Seen { return &Seen{entries: make([]coverage, entries)} }

// Missing returns the number of entries that have not been in view completely.
func (s *Seen) Missing() (n int) {
	for _, c := range s.entries {
		if !c.isWhole() {
			n++
		}
	}
	return n
}

// coverage holds the shares of an entry's height that were in view, from each of its edges. An entry may be higher than
// the viewport.
type coverage struct{ fromTop, fromBottom float32 }

// tolerance is the share of an entry that may be cut off; it is padding.
const tolerance = 0.03

func (c *coverage) isWhole() bool { return c.fromTop+c.fromBottom >= 1-tolerance }

// add records that the part between two shares of the height was in view.
func (c *coverage) add(from, to float32) {
	if from <= c.fromTop+tolerance {
		c.fromTop = max(c.fromTop, to)
	}
	if to >= 1-c.fromBottom-tolerance {
		c.fromBottom = max(c.fromBottom, 1-from)
	}
}

// span is a vertical range of the list.
type span struct{ top, bottom float32 }

// watcher updates a Seen from the scroll position of one page.
type watcher struct {
	seen      *Seen
	entries   []fyne.CanvasObject
	scroll    *widget.Scroll
	onChanged func()

	timer *time.Timer // nil while the list is at rest
	// steady is the part of the list that has been in view since the timer started.
	steady span
}

func (w *watcher) visible() span {
	return span{w.scroll.Offset.Y, w.scroll.Offset.Y + w.scroll.Size().Height}
}

// markVisible counts what is in view, unless the list is moving.
func (w *watcher) markVisible() {
	if w.timer == nil {
		w.mark(w.visible())
	}
}

func (w *watcher) mark(s span) {
	before := w.seen.Missing()
	for i, entry := range w.entries {
		top := entry.Position().Y
		height := entry.Size().Height
		if height > 0 && max(s.top, top) < min(s.bottom, top+height) {
			w.seen.entries[i].add(max(s.top-top, 0)/height, min(s.bottom-top, height)/height)
		}
	}

	if w.seen.Missing() != before {
		w.onChanged()
	}
}

func (w *watcher) markWhole(index int) {
	w.seen.entries[index].add(0, 1)
	w.onChanged()
}

func (w *watcher) onScrolled() {
	now := w.visible()
	if w.timer != nil {
		w.steady = span{max(w.steady.top, now.top), min(w.steady.bottom, now.bottom)}
		return
	}

	if w.seen.Missing() == 0 {
		return
	}

	var timer *time.Timer
	timer = time.AfterFunc(MinTimeInView, func() {
		mainthread.Do(func() {
			if w.timer == timer {
				w.markSteady()
			}
		})
	})

	w.timer = timer
	w.steady = now
}

func (w *watcher) markSteady() {
	w.timer = nil
	w.mark(w.steady)
	if w.steady != w.visible() {
		w.onScrolled()
	}
}

// showNext scrolls to the first part of the list that has not been in view.
func (w *watcher) showNext() {
	next := slices.IndexFunc(w.seen.entries, func(c coverage) bool { return !c.isWhole() })
	if next < 0 {
		return
	}

	entry := w.entries[next]
	y := entry.Position().Y - ringMargin
	if entry.Size().Height+ringMargin > w.scroll.Size().Height {
		y += w.seen.entries[next].fromTop * entry.Size().Height
	}

	widget.StopInertia(w.scroll)
	w.scroll.ScrollToOffset(fyne.NewPos(0, max(y, 0)))
	w.stop()
	w.markVisible()
}

// stop cancels the pending count. w may be nil.
func (w *watcher) stop() {
	if w != nil && w.timer != nil {
		w.timer.Stop()
		w.timer = nil
	}
}
