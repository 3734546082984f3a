package writing

import (
	"cmp"
	"slices"

	"phonghop/client/internal/agenda"
	"phonghop/shared/carry"
	"phonghop/shared/ink"
	"phonghop/shared/meeting"
)

// LeftPage is a page of an earlier version with strokes that have no sure place
// on the version that is read: they stay there to be read.
type LeftPage struct {
	Spot    agenda.Spot // on the earlier version
	Strokes int
	Text    string // the first text note among them
	near    int    // the page of the version that is read where it would be
}

type laidKey struct {
	meeting string
	sheet   meeting.LayerID
	version int
	shared  bool
}

// laid is a layer as it lies on a version of its document.
type laid struct {
	of      ink.Layer
	came    int
	on      ink.Layer
	left    []LeftPage
	strokes map[string]laidStroke // of earlier versions, by their ids
}

type laidStroke struct {
	of, on ink.Stroke
	sure   bool
}

// lay puts what is written on a document where it belongs on one of its
// versions: what was written on that one, and what has a sure place there of
// what was written on earlier ones. left has the pages of the others.
func (c *Writing) lay(id string, sheet meeting.LayerID, version int, shared bool, layer ink.Layer) (on ink.Layer, left []LeftPage) {
	if layer.Len() == 0 || c.device.Stay() == nil {
		return layer, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	key := laidKey{id, sheet, version, shared}
	was := c.laid[key]
	if was != nil && was.of.Same(layer) {
		for _, l := range was.left { // asks for what is missing
			c.agenda.Carried(id, sheet, l.Spot.Place.Version, version)
		}
		if was.came == c.agenda.CarriedCount() {
			return was.on, was.left
		}
	}
	now := &laid{of: layer, strokes: map[string]laidStroke{}, came: c.agenda.CarriedCount()}
	pages := map[meeting.PageRef]*LeftPage{}
	from := map[int]*whereTo{}
	now.on = layer.Relocate(func(s ink.Stroke) (ink.Stroke, bool) {
		if s.Version >= version {
			return s, s.Version == version
		}
		m := from[s.Version]
		if m == nil {
			m = &whereTo{}
			m.Map, m.known = c.agenda.Carried(id, sheet, s.Version, version)
			from[s.Version] = m
		}
		one, before := was.stroke(s)
		if !before && m.known {
			one.of = s
			one.on, one.sure = m.Stroke(s, version)
		}
		if m.known {
			now.strokes[s.ID] = one
		}
		if !one.sure {
			leave(pages, sheet, s, *m)
		}
		return one.on, one.sure
	})
	for _, p := range pages {
		now.left = append(now.left, *p)
	}
	slices.SortFunc(now.left, func(a, b LeftPage) int {
		return cmp.Or(cmp.Compare(a.Spot.Place.Version, b.Spot.Place.Version), cmp.Compare(a.Spot.Place.Page, b.Spot.Place.Page))
	})
	c.laid[key] = now
	return now.on, now.left
}

// whereTo is where the places of an earlier version are on the one that is read.
type whereTo struct {
	carry.Map
	known bool
}

// stroke is what was found out of a stroke before.
func (l *laid) stroke(s ink.Stroke) (laidStroke, bool) {
	if l == nil {
		return laidStroke{}, false
	}
	before, ok := l.strokes[s.ID]
	return before, ok && before.of == s
}

// leave counts a stroke that stays on its own version. While it is not known
// where its page went, it is told of on the page with the same number.
func leave(pages map[meeting.PageRef]*LeftPage, sheet meeting.LayerID, s ink.Stroke, m whereTo) {
	at := meeting.PageRef{Document: sheet.Document, Version: s.Version, Page: s.Page}
	p := pages[at]
	if p == nil {
		p = &LeftPage{Spot: agenda.Spot{Item: sheet.Item, Place: at}, near: s.Page}
		if m.known {
			p.near = m.NearestPage(s.Page)
		}
		pages[at] = p
	}
	if p.Strokes++; p.Text == "" {
		p.Text = s.Text
	}
}
