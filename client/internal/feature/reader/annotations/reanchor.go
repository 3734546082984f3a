package annotations

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
)

// UnmatchedAnnotatedPage is a page of an earlier version with strokes that have not followed to the displayed one. The user can still see
// them by opening the earlier version.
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

// remappedLayer is a layer whose strokes were moved to their positions in one version of the document. It does not change once it is
// cached.
type remappedLayer struct {
	sources        []ink.Layer
	anchorMapCount int
	layer          ink.Layer
	unmatchedPages []UnmatchedAnnotatedPage
	// inputs are the strokes that reanchor.Place depends on, and Placement is its result.
	inputs []ink.Stroke
	reanchor.Placement
}

// remap returns the strokes that were drawn on a version of a document, with those of its earlier versions that have followed. sources is
// one layer, or the result of notes.State.LayersOf.
func (svc *Service) remap(key remappedLayerKey, sources ...ink.Layer) *remappedLayer {
	if !slices.ContainsFunc(sources, func(l ink.Layer) bool { return l.Len() > 0 }) || svc.device.CurrentLogin() == nil {
		return &remappedLayer{layer: sources[len(sources)-1]}
	}

	svc.mu.Lock()
	defer svc.mu.Unlock()

	was := svc.remappedLayers[key]
	if was != nil && slices.EqualFunc(was.sources, sources, ink.Layer.IsCopyOf) {
		for _, l := range was.unmatchedPages { // triggers the download of missing maps
			svc.agenda.AnchorMap(key.meeting, key.layer, l.Position.Place.Version, key.version)
		}
		if was.anchorMapCount == svc.agenda.LoadedAnchorMapCount() {
			return was
		}
	}

	now := &remappedLayer{sources: sources, anchorMapCount: svc.agenda.LoadedAnchorMapCount()}
	all := ink.JoinVersions(sources)
	pages := map[meeting.PageRef]*UnmatchedAnnotatedPage{}
	from := svc.placeOldStrokes(key, all, was, now)

	var continuations []ink.Stroke
	now.layer = all.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) {
		if s.Version >= key.version {
			return s, s.Version == key.version
		}

		moved := now.Strokes[s.ID]
		if len(moved) == 0 {
			addUnmatchedStroke(pages, key.layer, s, from[s.Version])
			return s, false
		}
		continuations = append(continuations, moved[1:]...)
		return moved[0], true
	})
	for _, s := range continuations {
		now.layer = now.layer.Apply(ink.StrokeAdded{Stroke: s}, s.Author, time.UnixMilli(s.At))
	}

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
	return now
}

// placeOldStrokes sets now.Placement. It reuses the result in was, which may be nil, so that writing on the displayed version
// stays fast. It returns the map from each earlier version, which is the zero Map until it has been loaded.
func (svc *Service) placeOldStrokes(key remappedLayerKey, all ink.Layer, was, now *remappedLayer) map[int]reanchor.Map {
	from := map[int]reanchor.Map{}
	all.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) { // unlike StrokesOnPage, it does not sort
		if s.Version < key.version || s.Tool == ink.BlankPage {
			now.inputs = append(now.inputs, s)
		}
		if _, ok := from[s.Version]; !ok && s.Version < key.version {
			from[s.Version], _ = svc.agenda.AnchorMap(key.meeting, key.layer, s.Version, key.version)
		}
		return s, true
	})

	if was != nil && was.anchorMapCount == svc.agenda.LoadedAnchorMapCount() && slices.Equal(was.inputs, now.inputs) {
		now.Placement = was.Placement
	} else {
		now.Placement = reanchor.Place(now.inputs, key.version, from)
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

// remapPrivate is remap for the user's own strokes in the version of a target.
func (svc *Service) remapPrivate(c meetingContext, t StrokeDestination) *remappedLayer {
	d := c.State.DocumentOfLayer(c.Me, t.Layer)
	key := remappedLayerKey{meeting: c.ID, layer: t.Layer, version: t.Version}
	if d.IsFile() {
		key.version = d.LatestVersion().Number
	}
	return svc.remap(key, c.View.Notes[c.ID].LayersOf(t.Layer.Item, d)...)
}

// storedStroke is a stroke as it was made, in the layer that has it.
type storedStroke struct {
	ink.Stroke
	layer meeting.LayerID
}

// findStored returns the stroke that a displayed one stands for. If there is none, it returns the displayed one.
func (svc *Service) findStored(meetingID string, t StrokeDestination, shown ink.Stroke) storedStroke {
	c := svc.currentContext(meetingID)
	ids := []meeting.LayerID{t.Layer}
	layerOf := func(id meeting.LayerID) ink.Layer { return c.State.Layers[id] }
	if !t.IsShared {
		ids = c.State.DocumentOfLayer(c.Me, t.Layer).LayerIDs(t.Layer.Item)
		layerOf = c.View.Notes[meetingID].Layer
	}

	for _, strokeID := range []string{shown.ID, reanchor.WholeID(shown.ID)} {
		for _, id := range slices.Backward(ids) {
			if s, ok := layerOf(id).Stroke(strokeID); ok {
				return storedStroke{s, id}
			}
		}
	}
	return storedStroke{shown, t.Layer}
}

// ChangedMarks returns the number of the user's marks on a document whose words the latest version has changed or removed. It is 0 until
// the device has the maps between the versions.
func (svc *Service) ChangedMarks(meetingID string, id meeting.LayerID) (count int) {
	c := svc.currentContext(meetingID)
	latest := c.State.DocumentOfLayer(c.Me, id).LatestVersion().Number
	r := svc.remapPrivate(c, StrokeDestination{Layer: id, Version: latest})

	isCounted := map[string]bool{}
	for _, w := range r.Warnings {
		if len(w.Changes) > 0 && !isCounted[w.IDs[0]] {
			isCounted[w.IDs[0]] = true
			count++
		}
	}
	return count + r.Lost
}
