package annotations

import (
	"cmp"
	"slices"

	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/reanchor"
)

// UnanchoredPage is a page of an earlier version whose strokes have no certain position in the displayed version. They
// remain readable in the earlier one.
type UnanchoredPage struct {
	Position    agenda.Position // in the earlier version
	StrokeCount int
	Text        string // text of the first text note among the strokes
	nearestPage int    // closest page in the displayed version
}

type anchoredKey struct {
	meeting  string
	layer    meeting.LayerID
	version  int
	isShared bool
}

// anchoredLayer caches a layer re-anchored to one version of its document.
type anchoredLayer struct {
	source         ink.Layer
	anchorMapCount int
	anchored       ink.Layer
	unanchored     []UnanchoredPage
	strokes        map[string]anchoredStroke // strokes of earlier versions, by ID
}

type anchoredStroke struct {
	source, anchored ink.Stroke
	isCertainMatch   bool
}

// reanchor maps a layer to one version. anchored holds the strokes written on that version and those that map to it
// with certainty from earlier ones. unanchoredPages lists the pages of the other strokes.
func (svc *Service) reanchor(meetingID string, layerID meeting.LayerID, version int, shared bool, layer ink.Layer) (anchored ink.Layer, unanchoredPages []UnanchoredPage) {
	if layer.Len() == 0 || svc.device.CurrentLogin() == nil {
		return layer, nil
	}
	svc.mu.Lock()
	defer svc.mu.Unlock()
	key := anchoredKey{meetingID, layerID, version, shared}
	was := svc.anchored[key]
	if was != nil && was.source.IsCopyOf(layer) {
		for _, l := range was.unanchored { // triggers the download of missing maps
			svc.agenda.AnchorMap(meetingID, layerID, l.Position.Place.Version, version)
		}
		if was.anchorMapCount == svc.agenda.AnchorMapCount() {
			return was.anchored, was.unanchored
		}
	}
	now := &anchoredLayer{source: layer, strokes: map[string]anchoredStroke{}, anchorMapCount: svc.agenda.AnchorMapCount()}
	pages := map[meeting.PageRef]*UnanchoredPage{}
	from := map[int]*anchorMap{}
	now.anchored = layer.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) {
		if s.Version >= version {
			return s, s.Version == version
		}
		m := from[s.Version]
		if m == nil {
			m = &anchorMap{}
			m.Map, m.loaded = svc.agenda.AnchorMap(meetingID, layerID, s.Version, version)
			from[s.Version] = m
		}
		one, before := was.cachedStroke(s)
		if !before && m.loaded {
			one.source = s
			one.anchored, one.isCertainMatch = m.MapStroke(s, version)
		}
		if m.loaded {
			now.strokes[s.ID] = one
		}
		if !one.isCertainMatch {
			addUnanchored(pages, layerID, s, *m)
		}
		return one.anchored, one.isCertainMatch
	})
	for _, p := range pages {
		now.unanchored = append(now.unanchored, *p)
	}
	slices.SortFunc(now.unanchored, func(a, b UnanchoredPage) int {
		return cmp.Or(cmp.Compare(a.Position.Place.Version, b.Position.Place.Version), cmp.Compare(a.Position.Place.Page, b.Position.Place.Page))
	})
	svc.anchored[key] = now
	return now.anchored, now.unanchored
}

// anchorMap maps positions from an earlier version to the displayed one, if loaded is set.
type anchorMap struct {
	reanchor.Map
	loaded bool
}

// cachedStroke returns the earlier result for s, if s is unchanged.
func (l *anchoredLayer) cachedStroke(s ink.Stroke) (anchoredStroke, bool) {
	if l == nil {
		return anchoredStroke{}, false
	}
	before, ok := l.strokes[s.ID]
	return before, ok && before.source == s
}

// addUnanchored counts a stroke that stays on its own version. Until the anchor map is loaded, it is reported on the
// page with the same number.
func addUnanchored(pages map[meeting.PageRef]*UnanchoredPage, layerID meeting.LayerID, s ink.Stroke, m anchorMap) {
	at := meeting.PageRef{Document: layerID.Document, Version: s.Version, Page: s.Page}
	p := pages[at]
	if p == nil {
		p = &UnanchoredPage{Position: agenda.Position{Item: layerID.Item, Place: at}, nearestPage: s.Page}
		if m.loaded {
			p.nearestPage = m.NearestPage(s.Page)
		}
		pages[at] = p
	}
	if p.StrokeCount++; p.Text == "" {
		p.Text = s.Text
	}
}
