package agenda

import (
	"phonghop/shared/meeting"
)

// Spot is where somebody is in a meeting's documents: an agenda item and a
// page of a version of one of its documents.
type Spot struct {
	Item  meeting.ItemID
	Place meeting.PageRef
}

// IsZero reports whether the spot is nowhere.
func (s Spot) IsZero() bool { return s.Place.Page == 0 }

// Presented is the place the running item shows, as far as it is known here.
func Presented(s meeting.State) Spot {
	c, ok := s.Contents[s.Current]
	if !ok || s.Current == "" || c.Shown.Page == 0 {
		return Spot{}
	}
	return Readable(s, Spot{s.Current, c.Shown})
}

// Readable gives the spot back if its document is (still) there, with the page
// within its bounds, else the zero Spot.
func Readable(s meeting.State, at Spot) Spot {
	d, ok := s.Contents[at.Item].Document(at.Place.Document)
	if !ok || at.IsZero() {
		return Spot{}
	}
	v, ok := d.Version(at.Place.Version)
	if !ok || v.Pages < 1 {
		return Spot{}
	}
	at.Place.Version = v.Number
	at.Place.Page = min(max(at.Place.Page, 1), v.Pages)
	return at
}

// SheetAt is the layer of the document at a spot.
func SheetAt(at Spot) meeting.LayerID {
	if at.IsZero() {
		return meeting.LayerID{}
	}
	return meeting.LayerID{Item: at.Item, Document: at.Place.Document}
}
