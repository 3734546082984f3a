package annotations

import (
	"cmp"
	"slices"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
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
	source         ink.Layer
	anchorMapCount int
	remapped       ink.Layer
	unmatchedPages []UnmatchedAnnotatedPage
	// inputs are the strokes that reanchor.Place depends on, and placed is its result.
	inputs []ink.Stroke
	placed map[string]ink.Stroke
}

// remapLayerToVersion maps a layer's strokes to their positions in the given document version. The first result holds
// the strokes drawn on that version, and the strokes of earlier versions that have a reliable match in that version.
// The second result lists the pages of the strokes that have no match.
func (svc *Service) remapLayerToVersion(
	meetingID string,
	layerID meeting.LayerID,
	version int,
	shared bool,
	layer ink.Layer,
) (anchored ink.Layer, unanchoredPages []UnmatchedAnnotatedPage) {
	if layer.Len() == 0 || svc.device.CurrentLogin() == nil {
		return layer, nil
	}

	svc.mu.Lock()
	defer svc.mu.Unlock()

	key := remappedLayerKey{meeting: meetingID, layer: layerID, version: version, isShared: shared}
	was := svc.remappedLayers[key]
	if was != nil && was.source.IsCopyOf(layer) {
		for _, l := range was.unmatchedPages { // triggers the download of missing maps
			svc.agenda.AnchorMap(meetingID, layerID, l.Position.Place.Version, version)
		}
		if was.anchorMapCount == svc.agenda.LoadedAnchorMapCount() {
			return was.remapped, was.unmatchedPages
		}
	}

	now := &remappedLayer{source: layer, anchorMapCount: svc.agenda.LoadedAnchorMapCount()}
	pages := map[meeting.PageRef]*UnmatchedAnnotatedPage{}
	from := svc.placeOldStrokes(key, was, now)

	now.remapped = layer.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) {
		if s.Version >= version {
			return s, s.Version == version
		}
		moved, ok := now.placed[s.ID]
		if !ok {
			addUnmatchedStroke(pages, layerID, s, from[s.Version])
		}
		return moved, ok
	})

	for _, p := range pages {
		now.unmatchedPages = append(now.unmatchedPages, *p)
	}

	slices.SortStableFunc(now.unmatchedPages, func(a, b UnmatchedAnnotatedPage) int {
		return cmp.Or(
			cmp.Compare(a.Position.Place.Version, b.Position.Place.Version),
			cmp.Compare(a.Position.Place.Page, b.Position.Place.Page),
		)
	})

	svc.remappedLayers[key] = now
	return now.remapped, now.unmatchedPages
}

// placeOldStrokes sets now.placed. It reuses the result in was, which may be nil, so that writing on the displayed version
// stays fast. It returns the map from each earlier version, which is the zero Map until it has been loaded.
func (svc *Service) placeOldStrokes(key remappedLayerKey, was, now *remappedLayer) map[int]reanchor.Map {
	from := map[int]reanchor.Map{}
	now.source.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) { // unlike StrokesOnPage, it does not sort
		if s.Version < key.version || s.Tool == ink.BlankPage {
			now.inputs = append(now.inputs, s)
		}
		if _, ok := from[s.Version]; !ok && s.Version < key.version {
			from[s.Version], _ = svc.agenda.AnchorMap(key.meeting, key.layer, s.Version, key.version)
		}
		return s, true
	})

	if was != nil && was.anchorMapCount == svc.agenda.LoadedAnchorMapCount() && slices.Equal(was.inputs, now.inputs) {
		now.placed = was.placed
	} else {
		now.placed = reanchor.Place(now.inputs, key.version, from)
	}

	return from
}

// addUnmatchedStroke counts a stroke that has no match in the displayed document version. While the page mapping is not
// loaded, a stroke drawn on page N of an earlier version is reported on page N of the displayed version.
func addUnmatchedStroke(pages map[meeting.PageRef]*UnmatchedAnnotatedPage, layerID meeting.LayerID, s ink.Stroke, m reanchor.Map) {
	at := meeting.PageRef{Document: layerID.Document, Version: s.Version, Page: s.Page}
	p := pages[at]
	if p == nil {
		p = &UnmatchedAnnotatedPage{Position: agenda.Position{Item: layerID.Item, Place: at}, nearestPage: s.Page}
		if len(m.Pages) > 0 {
			p.nearestPage = m.NearestPage(s.Page)
		}
		pages[at] = p
	}

	p.StrokeCount++
	if p.Text == "" {
		p.Text = s.Text
	}
}
