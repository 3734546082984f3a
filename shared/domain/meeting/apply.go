package meeting

import (
	"slices"

	"phonghop/shared/domain/official"
)

// Apply returns the state after one event. It is deterministic and never fails: an event of an unknown kind, or one
// that refers to something missing, changes nothing.
//
// An event changes only its own stream's part of the state, so each stream can be resumed independently.
func Apply(s State, e Event) State {
	if r, ok := e.rules(); ok {
		return r.apply(s, e)
	}
	return s
}

func (s State) applyItemStreamEvent(e Event) State {
	if next, changed := s.Contents[e.Item].apply(e); changed {
		s.Contents = withEntry(s.Contents, e.Item, next)
	}
	return s
}

func (s State) applyMeetingStreamEvent(e Event) State {
	switch b := e.Body.(type) {
	case Created:
		return s.applyCreatedEvent(b)
	case Described:
		return s.applyNewDescription(b, e.At)
	case ParticipantSet:
		return s.withParticipant(b.Participant)
	case ParticipantRemoved:
		return s.withoutParticipant(b.Person)
	case RSVPGiven, InvitedReminded:
		return s.applyRSVP(e)
	case UnitInvited:
		return s.applyUnitInvitation(b)
	case PresenceRecorded:
		return s.applyPresence(b, e)
	case AttendanceCorrected:
		return s.applyAttendanceCorrection(b, e.By)
	case SeatsArranged, SeatAssigned:
		return s.applySeatingEvent(b)
	case ActingAllowed, ActingTaken, ActingEnded, ChairDisconnected, ChairReconnected:
		return s.applyActingForChair(e)
	case AnnouncementMade:
		s.Announcements = s.Announcements.Add(e.toAnnouncement(b))
	case ProjectorViewSet:
		s.ProjectorView = b.Show
	case SpeakerClockSet:
		s.ShowSpeakerClock = b.On
	case ClockDoubted, ClockCorrected:
		return s.applyClockEvent(b)
	case MeetingTakenOver:
		s.TakenOver = AdminTakeoverRecord{e.By, e.At}
		s.IsUnitDraft = false
	case official.Event:
		s.Official = s.Official.Apply(b, e.action())
	case MeetingDiscarded:
		return s.applyMeetingDiscarded(e, b)
	case MeetingCancelled:
		s.Cancelled = CancellationRecord{Reason: b.Reason, By: e.By, At: e.At}
	case MeetingPublished, SittingStarted, SittingPaused, SittingResumed, SittingEnded, MeetingClosed, ChairPassed:
		return s.applyPhaseEvent(e)
	default:
		s.Consultation = s.Consultation.apply(e)
		return s.applyAgenda(e)
	}

	return s
}

// apply applies an event of the item's stream.
func (c Content) apply(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case ItemDetailsSet:
		c.Details = b.Details
	case ItemReasonSet:
		c.Reason = b.Reason
	case PresenterSet, PresenterRequested, PresenterRequestCancelled, PageShown, FollowersRecalled, FollowersHeld:
		c = c.applyPresentation(e)
	case AnnouncementMade:
		c.Announcements = c.Announcements.Add(e.toAnnouncement(b))
	case RecusalSet:
		c = c.withRecusal(b)
	case InkOpened:
		c.InkOpen = true
	case InkClosed:
		c.InkOpen = false
	case FloorRequested, FloorRequestCancelled, FloorRequestMoved, FloorRequestsSorted, FloorGiven, SpeechLimited,
		SpeechEnded, SpeakerListClosed, FloorCleared, QuestionAsked, QuestionStateSet:
		return c.applyFloor(e)
	case ConclusionRecorded, ConclusionApproved:
		return c.applyConclusion(e)
	case official.Event:
		c.Official = c.Official.Apply(b, e.action())
	default:
		return c.applyDocument(e)
	}

	return c, true
}

func without[T comparable](list []T, x T) []T {
	if !slices.Contains(list, x) {
		return list
	}
	return slices.DeleteFunc(slices.Clone(list), func(y T) bool { return y == x })
}
