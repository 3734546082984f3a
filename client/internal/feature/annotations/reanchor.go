package annotations

import (
	"cmp"
	"slices"

	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/reanchor"
)

// UnmatchedAnnotatedPage is an annotated page of an earlier document version whose strokes cannot be placed reliably
// in the displayed version. The user can still see the strokes by opening the earlier version.
type UnmatchedAnnotatedPage struct {
	Position    agenda.Position // in the earlier version
	StrokeCount int
	Text        string // text of the first text note among the strokes
	nearestPage int    // closest page in the displayed version
}

type remappedLayerKey struct {
	meeting  string
	layer    meeting.LayerID
	version  int
	isShared bool
}

// remappedLayer caches an annotation layer whose strokes were moved to their positions in one version of the document.
type remappedLayer struct {
	source              ink.Layer
	anchorMapCount      int
	remapped            ink.Layer
	unmatchedPages      []UnmatchedAnnotatedPage
	remappedStrokesByID map[string]remappedStroke // strokes of earlier versions, by ID
}

type remappedStroke struct {
	source, remapped ink.Stroke
	isCertainMatch   bool
}

// remapLayerToVersion maps a layer's strokes to their positions in the given document version. The first result holds
// the strokes drawn on that version, and the strokes of earlier versions that have a reliable match in that version.
// The second result lists the pages of the strokes that have no match.
func (svc *Service) remapLayerToVersion(meetingID string, layerID meeting.LayerID, version int, shared bool, layer ink.Layer) (anchored ink.Layer, unanchoredPages []UnmatchedAnnotatedPage) {
	if layer.Len() == 0 || svc.device.CurrentLogin() == nil {
		return layer, nil
	}
	svc.mu.Lock()
	defer svc.mu.Unlock()
	key := remappedLayerKey{meetingID, layerID, version, shared}
	was := svc.remappedLayers[key]
	if was != nil && was.source.IsCopyOf(layer) {
		for _, l := range was.unmatchedPages { // triggers the download of missing maps
			svc.agenda.AnchorMap(meetingID, layerID, l.Position.Place.Version, version)
		}
		if was.anchorMapCount == svc.agenda.LoadedAnchorMapCount() {
			return was.remapped, was.unmatchedPages
		}
	}
	now := &remappedLayer{source: layer, remappedStrokesByID: map[string]remappedStroke{}, anchorMapCount: svc.agenda.LoadedAnchorMapCount()}
	pages := map[meeting.PageRef]*UnmatchedAnnotatedPage{}
	from := map[int]*anchorMap{}
	now.remapped = layer.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) {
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
			one.remapped, one.isCertainMatch = m.MapStroke(s, version)
		}
		if m.loaded && !m.Provisional {
			now.remappedStrokesByID[s.ID] = one
		}
		if !one.isCertainMatch {
			addUnmatchedStroke(pages, layerID, s, *m)
		}
		return one.remapped, one.isCertainMatch
	})
	for _, p := range pages {
		now.unmatchedPages = append(now.unmatchedPages, *p)
	}
	slices.SortFunc(now.unmatchedPages, func(a, b UnmatchedAnnotatedPage) int {
		return cmp.Or(cmp.Compare(a.Position.Place.Version, b.Position.Place.Version), cmp.Compare(a.Position.Place.Page, b.Position.Place.Page))
	})
	svc.remappedLayers[key] = now
	return now.remapped, now.unmatchedPages
}

// anchorMap converts positions in an earlier document version to positions in the displayed version. The mapping is
// valid only if the loaded field is true.
type anchorMap struct {
	reanchor.Map
	loaded bool
}

// cachedStroke returns the position that was computed earlier for stroke s, if s has not changed.
func (l *remappedLayer) cachedStroke(s ink.Stroke) (remappedStroke, bool) {
	if l == nil {
		return remappedStroke{}, false
	}
	before, ok := l.remappedStrokesByID[s.ID]
	return before, ok && before.source == s
}

// addUnmatchedStroke counts a stroke that has no match in the displayed document version. While the page mapping is not
// loaded, a stroke drawn on page N of an earlier version is reported on page N of the displayed version.
func addUnmatchedStroke(pages map[meeting.PageRef]*UnmatchedAnnotatedPage, layerID meeting.LayerID, s ink.Stroke, m anchorMap) {
	at := meeting.PageRef{Document: layerID.Document, Version: s.Version, Page: s.Page}
	p := pages[at]
	if p == nil {
		p = &UnmatchedAnnotatedPage{Position: agenda.Position{Item: layerID.Item, Place: at}, nearestPage: s.Page}
		if m.loaded {
			p.nearestPage = m.NearestPage(s.Page)
		}
		pages[at] = p
	}
	if p.StrokeCount++; p.Text == "" {
		p.Text = s.Text
	}
}
