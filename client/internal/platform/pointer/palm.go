package pointer

import "time"

const (
	// A touch is a palm for palmRejectionPeriod after the pen. Until penInUsePeriod, a smaller size makes it one.
	palmRejectionPeriod = 400 * time.Millisecond
	penInUsePeriod      = 10 * time.Second
	minPalmSize         = 88 // canvas units; about 17 mm on a tablet
	minPalmSizeWithPen  = 70
	maxHandReach        = 160 // canvas units from a palm to the little finger of the same hand
)

// penUse remembers when a pen was last seen.
type penUse struct {
	hasSeenPen  bool
	lastPenTime time.Duration
}

func (p *penUse) notePen(e Event) {
	if e.Kind == KindPen {
		p.hasSeenPen = true
		p.lastPenTime = e.Time
	}
}

func (p *penUse) isPenInUse(at time.Duration) bool {
	return p.hasSeenPen && at-p.lastPenTime < penInUsePeriod
}

func (p *penUse) isLarge(e Event) bool {
	return e.ContactSize >= minPalmSize || (e.ContactSize >= minPalmSizeWithPen && p.isPenInUse(e.Time))
}

// palmFilter finds the touches of a writing hand anywhere in the window, so that they press no button. Unlike InkRouter, it
// lets a small touch through just after the pen, because the other hand may be choosing a tool.
type palmFilter struct {
	penUse
	lastEventByPalm map[int]Event
}

// isPalm processes an event, and reports whether its pointer has turned out to be a part of the writing hand.
func (f *palmFilter) isPalm(e Event) bool {
	f.notePen(e)
	_, isKnown := f.lastEventByPalm[e.ID]
	switch {
	case e.Kind != KindFinger:
		return false
	case e.Phase == Up || e.Phase == Cancel:
		delete(f.lastEventByPalm, e.ID)
		return isKnown
	case isKnown && e.Phase != Down, f.hasSeenPen && f.isLarge(e), e.Phase == Down && f.isBesidePalm(e):
		if f.lastEventByPalm == nil {
			f.lastEventByPalm = map[int]Event{}
		}
		f.lastEventByPalm[e.ID] = e
		return true
	}

	delete(f.lastEventByPalm, e.ID) // its ID was reused after a lost event
	return false
}

func (f *palmFilter) isBesidePalm(e Event) bool {
	for id, palm := range f.lastEventByPalm {
		if id != e.ID && distance(palm, e) <= maxHandReach && f.isPenInUse(e.Time) {
			return true
		}
	}
	return false
}
