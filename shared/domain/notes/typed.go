package notes

import "phonghop/shared/domain/meeting"

// TypedNote is the text of an annotation, and where it was written.
type TypedNote struct {
	Layer         meeting.LayerID
	Version, Page int
	Text          string
}

// TypedNotes returns the annotations that have text, ordered by document and then by age.
func (s State) TypedNotes() (out []TypedNote) {
	for _, id := range s.LayerIDs() {
		for _, stroke := range s.layers[id].StrokesOnPage(0) {
			if stroke.Text != "" {
				out = append(out, TypedNote{id, stroke.Version, stroke.Page, stroke.Text})
			}
		}
	}
	return out
}
