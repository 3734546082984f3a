package notes

import "phonghop/shared/domain/meeting"

// TypedNote is the text of an annotation, and where it was written. That of a point has only an item.
type TypedNote struct {
	Layer         meeting.LayerID
	Version, Page int
	Text          string
}

// TypedNotes returns the texts of the points, and then the annotations that have text, ordered by document and then by age.
func (s State) TypedNotes() (out []TypedNote) {
	for _, item := range s.itemsWithPoints() {
		if text := s.TextOfPoints(item); text != "" {
			out = append(out, TypedNote{Layer: meeting.LayerID{Item: item}, Text: text})
		}
	}

	for _, id := range s.LayerIDs() {
		for _, stroke := range s.layers[id].StrokesOnPage(0) {
			if stroke.Text != "" {
				out = append(out, TypedNote{Layer: id, Version: stroke.Version, Page: stroke.Page, Text: stroke.Text})
			}
		}
	}

	return out
}
