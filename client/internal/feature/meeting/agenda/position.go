package agenda

import (
	"phonghop/shared/domain/meeting"
)

// Position is a location in a meeting's documents: an agenda item and a page of a document version.
type Position struct {
	Item  meeting.ItemID
	Place meeting.PageRef
}

// ShowCommand returns the command that presents the position to everyone.
func (p Position) ShowCommand() meeting.ShowPage {
	return meeting.ShowPage{Item: p.Item, PageRef: p.Place}
}

// IsZero reports whether the position is unset.
func (p Position) IsZero() bool { return p.Place.Page == 0 }

// PresentedPosition returns the page presented in the running item, or zero if it is unknown.
func PresentedPosition(s meeting.State) Position {
	c, ok := s.Contents[s.Current]
	if !ok || s.Current == "" || c.Shown.Page == 0 {
		return Position{}
	}
	return ResolvePosition(s, Position{s.Current, c.Shown})
}

// ResolvePosition returns the position with its page clamped to the document, or zero if the document is not
// available.
func ResolvePosition(s meeting.State, pos Position) Position {
	d, ok := s.Contents[pos.Item].Document(pos.Place.Document)
	if !ok || pos.IsZero() {
		return Position{}
	}

	v, ok := d.Version(pos.Place.Version)
	if !ok || v.Pages < 1 {
		return Position{}
	}

	pos.Place.Version = v.Number
	pos.Place.Page = min(max(pos.Place.Page, 1), v.Pages)
	return pos
}

// LayerAt returns the annotation layer ID of the document at a position.
func LayerAt(pos Position) meeting.LayerID {
	if pos.IsZero() {
		return meeting.LayerID{}
	}
	return meeting.LayerID{Item: pos.Item, Document: pos.Place.Document}
}
