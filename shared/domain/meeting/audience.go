package meeting

import "slices"

// MaySeeMeeting reports whether the person may read the meeting stream. Only secretaries may read a draft. After
// publication, all participants and the room's projectors may.
func (s State) MaySeeMeeting(who PersonID) bool {
	if s.Purpose.IsShelf() {
		return s.maySeeShelf(who)
	}

	p, ok := s.People[who]
	if !ok {
		return s.isRoomProjector(who) && s.Exists() && s.Phase != Draft && s.Purpose == ForMeeting
	}
	if s.Phase != Draft {
		return true
	}

	wasSubmittedToChair := s.Consultation.Submissions > 0
	return p.HasRole(Secretary) || (p.HasRole(Chair) && wasSubmittedToChair)
}

// isRoomProjector reports whether who is one of the room's projectors and not a participant.
func (s State) isRoomProjector(who PersonID) bool {
	_, takesPart := s.People[who]
	return !takesPart && slices.Contains(s.RoomProjectors, who)
}

// IsProjector reports whether who is a projector of the meeting or of the room.
func (s State) IsProjector(who PersonID) bool {
	return s.People[who].HasRole(Projector) || s.isRoomProjector(who)
}

// MaySeeItem reports whether the person is in the item's audience now.
//
// A restricted item is visible only to the people named for it, unless they have left the office.
// Any other item is visible to every participant, except
// that guests see only the items they are invited to, from publication until the item ends, and nothing between
// sittings or while IsGuestExcluded. A room projector that is not a participant shows unrestricted items, and only during a sitting.
func (s State) MaySeeItem(who PersonID, id ItemID) bool {
	item, ok := s.Items[id]
	if !ok || !s.MaySeeMeeting(who) {
		return false
	}
	if s.isRoomProjector(who) {
		return !item.Restricted && s.isSittingInProgress()
	}

	named := slices.Contains(item.Audience, who) && !(item.Restricted && s.People[who].Lapsed.HasLeft)
	if s.People[who].HasRole(Guest) {
		return named && s.guestsMayEnter() && !item.State.hasEnded() && !s.IsGuestExcluded(who)
	}

	return named || !item.Restricted
}

func (s State) guestsMayEnter() bool {
	return s.Phase == Published || s.Phase == Open || s.Phase == Paused
}
