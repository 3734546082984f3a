package meeting

import (
	"slices"
	"strconv"
)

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
	return s.Phase != Draft || p.HasRole(Secretary) || p.HasRole(Chair) && s.Consultation.Submissions > 0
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
// A restricted item is visible only to the people named for it. Any other item is visible to every participant, except
// that guests see only the items they are invited to, from publication until the item ends, and nothing between
// sittings. A room projector that is not a participant shows unrestricted items, and only during a sitting.
func (s State) MaySeeItem(who PersonID, id ItemID) bool {
	item, ok := s.Items[id]
	if !ok || !s.MaySeeMeeting(who) {
		return false
	}
	if s.isRoomProjector(who) {
		return !item.Restricted && s.isSittingInProgress()
	}
	named := slices.Contains(item.Audience, who)
	if s.People[who].HasRole(Guest) {
		return named && s.guestsMayEnter() && !item.State.hasEnded()
	}
	return named || !item.Restricted
}

func (s State) guestsMayEnter() bool {
	return s.Phase == Published || s.Phase == Open || s.Phase == Paused
}

func (i ItemState) hasEnded() bool {
	return i == Done || i == Postponed || i == Withdrawn
}

// mayActAsChair reports whether the person may send the chair's commands. For a secretary who acts with the chair's
// consent, onBehalfOf is the presiding chair; in all other cases it is empty. Between sittings, the last presiding
// person may still send these commands if they have the Chair role.
func (s State) mayActAsChair(who PersonID) (onBehalf PersonID, ok bool) {
	if who == s.Presiding && s.People[who].HasRole(Chair) {
		return "", true
	}
	if slices.Contains(s.ActingWithoutConsent, who) {
		return "", true
	}
	if slices.Contains(s.ActingSecretaries, who) {
		return s.Presiding, true
	}
	return "", false
}

// MayChair reports whether the person may give the chair's commands now.
func (s State) MayChair(who PersonID) bool {
	_, ok := s.mayActAsChair(who)
	return ok
}

// defaultChair returns the participant who presides by default.
func (s State) defaultChair() PersonID {
	return s.firstByPrecedence(func(p Participant) bool { return p.HasRole(Chair) })
}

// firstByPrecedence returns the matching participant with the highest precedence, or "" if none matches.
func (s State) firstByPrecedence(match func(Participant) bool) PersonID {
	var best Participant
	for _, p := range s.People {
		if !match(p) {
			continue
		}
		if best.Person == "" || p.Order < best.Order || (p.Order == best.Order && p.Person < best.Person) {
			best = p
		}
	}
	return best.Person
}

func itoa(n int) string { return strconv.Itoa(n) }
