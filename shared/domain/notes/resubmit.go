package notes

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// CommandsToRestoreLostNotes compares s with an earlier state. It returns the commands that restore the strokes,
// points, bookmarks and reading positions that s has lost. The commands remove nothing from s, except that a
// point replaces an older one.
func (s State) CommandsToRestoreLostNotes(earlier State) (out []meeting.Command) {
	for _, id := range earlier.LayerIDs() {
		was := earlier.Layer(id)
		now := s.Layer(id)
		for _, page := range was.PagesWithStrokes() {
			for _, stroke := range was.StrokesOnPage(page) {
				if _, there := now.Stroke(stroke.ID); !there {
					stroke.Author = ""
					stroke.At = 0
					out = append(out, meeting.AddStroke{Item: id.Item, Document: id.Document, Stroke: stroke})
				}
			}
		}
	}

	for _, item := range earlier.itemsWithPoints() {
		for _, was := range earlier.Points(item) {
			var now Point
			if i := indexOfPoint(s.Points(item), was.ID); i >= 0 {
				now = s.Points(item)[i]
			}
			if !was.Equal(now) && !earlier.points[item].At.Before(s.points[item].At) {
				out = append(out, meeting.SetPoint{Item: item, Point: was, Replaces: text.BaseOf(now.Text)})
			}
		}
	}

	places, marks := earlier.savedPositions()
	for _, k := range marks {
		if !s.IsBookmarked(k.layerID(), k.Version, k.Page) {
			out = append(out, meeting.BookmarkPage{
				Item:    k.Item,
				PageRef: meeting.PageRef{Document: k.Document, Version: k.Version, Page: k.Page},
				On:      true,
			})
		}
	}

	for _, k := range places {
		if _, there := s.ReadingPosition(k.layerID()); !there {
			out = append(out, meeting.SaveReadingPosition{
				Item:    k.Item,
				PageRef: meeting.PageRef{Document: k.Document, Version: k.Version, Page: k.Page},
			})
		}
	}

	return out
}
