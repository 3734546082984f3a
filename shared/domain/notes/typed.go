package notes

import "phonghop/shared/domain/meeting"

// TypedNote is the text of an annotation, and where it was written. A speaking note has only an item.
type TypedNote struct {
	Layer         meeting.LayerID
	Version, Page int
	Text          string
}

// TypedNotes returns the speaking notes, and then the annotations that have text, ordered by document and then by age.
func (s State) TypedNotes() (out []TypedNote) {
	for _, item := range s.itemsWithSpeakingNotes() {
		out = append(out, TypedNote{Layer: meeting.LayerID{Item: item}, Text: s.SpeakingNote(item)})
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
