package engine

import (
	"context"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// PageBounds returns the limits of private strokes on a document's versions: a page's size includes its margin and blank pages.
// It also reports whether the person may
// see the meeting. If the person may not see the document, the result is the same as for a missing document.
func (r *MeetingReader) PageBounds(
	ctx context.Context,
	person, id, item, document string,
) (bounds ink.PageBounds, isParticipant bool, err error) {
	var versions []meeting.Version
	var canSeeMeeting bool
	sizes := map[int][][2]float64{}

	err = r.actors.queryActor(ctx, id, func(actor *MeetingActor) {
		canSeeMeeting = actor.state.MaySeeMeeting(meeting.PersonID(person))
		if !actor.state.MaySeeItem(meeting.PersonID(person), meeting.ItemID(item)) {
			return
		}
		doc, _ := actor.state.Contents[meeting.ItemID(item)].Document(meeting.DocumentID(document))
		versions = doc.Versions // immutable
		for _, v := range versions {
			sizes[v.Number] = actor.pageSizes(v.Hash)
		}
	})
	if err != nil {
		return bounds, false, err
	}

	if len(versions) == 0 {
		return bounds, canSeeMeeting, nil
	}

	bounds.Pages = func(version int) (int, bool) {
		for _, v := range versions {
			if v.Number == version {
				return v.Pages, true
			}
		}
		return 0, false
	}

	bounds.Size = func(version, page int) (float64, float64) {
		if pageSizes := sizes[version]; page >= 1 && page <= len(pageSizes) {
			paper := ink.Paper{
				Width:      pageSizes[page-1][0],
				Height:     pageSizes[page-1][1],
				HasMargin:  true,
				BlankPages: ink.MaxBlankPages,
			}
			return paper.Bounds().MaxX, paper.Bounds().MaxY
		}
		return 0, 0
	}

	return bounds, canSeeMeeting, nil
}

// SharedAnnotations holds the shared annotations on a file, for export.
type SharedAnnotations struct {
	Documents         []meeting.Document                  // the item's documents that have this file as a version
	StrokesByDocument map[meeting.DocumentID][]ink.Stroke // of the shared layers that the person may see
	ParticipantNames  map[string]string                   // participant names by ID
}

// SharedAnnotations returns the shared annotations on a file of an item. ok is false if person may not see the file.
func (r *MeetingReader) SharedAnnotations(ctx context.Context, person, id, item, hash string) (out SharedAnnotations, ok bool, err error) {
	s, err := r.actors.committedStateOf(ctx, id)
	who := meeting.PersonID(person)
	if err != nil || !s.MaySeeItem(who, meeting.ItemID(item)) {
		return SharedAnnotations{}, false, err
	}

	out = SharedAnnotations{
		StrokesByDocument: map[meeting.DocumentID][]ink.Stroke{},
		ParticipantNames:  map[string]string{},
	}

	for _, d := range s.Contents[meeting.ItemID(item)].Documents {
		if !d.HasFile(hash) {
			continue
		}

		out.Documents = append(out.Documents, d)
		layer := s.Layers[meeting.LayerID{Item: meeting.ItemID(item), Document: d.ID}]
		if !layer.Hidden || s.MayChair(who) {
			out.StrokesByDocument[d.ID] = layer.StrokesOnPage(0)
		}
	}

	for id, p := range s.People {
		out.ParticipantNames[string(id)] = p.Name
	}

	return out, len(out.Documents) > 0, nil
}
