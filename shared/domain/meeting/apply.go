package meeting

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/official"
)

// Apply returns the state after one event. It is deterministic and never fails: an event of an unknown kind, or one
// that refers to something missing, changes nothing.
//
// An event changes only its own stream's part of the state (the meeting, an item's Content or Sealed data, a
// secretariat stream or an inbox), so each stream can be resumed independently.
func Apply(s State, e Event) State {
	if next, handled := s.applyPrivateStreamEvent(e); handled {
		return next
	}
	if e.Document != "" {
		return s.applyInkLayerEvent(e)
	}
	if e.Item != "" {
		c := s.Contents[e.Item]
		if next, changed := c.apply(e); changed {
			return s.withContent(e.Item, next)
		}
		return s
	}
	return s.applyMeetingStreamEvent(e)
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
	case MeetingTakenOver:
		s.TakenOver = AdminTakeoverRecord{e.By, e.At}
	case official.Event:
		s.Official = s.Official.Apply(b, e.action())
	case MeetingDiscarded:
		return s.applyMeetingDiscarded(e, b)
	case MeetingCancelled:
		s.Cancelled = CancellationRecord{b.Reason, e.By, e.At}
	case MeetingPublished, SittingStarted, SittingPaused, SittingResumed, SittingEnded, MeetingClosed, ChairPassed:
		return s.applyPhaseEvent(e)
	default:
		s.Consultation = s.Consultation.apply(e)
		return s.applyAgenda(e)
	}
	return s
}

// applyActingForChair applies the events that change who may act for the chair, and the events that report the chair's
// connection status.
func (s State) applyActingForChair(e Event) State {
	switch b := e.Body.(type) {
	case ActingAllowed:
		s = s.withoutActingSecretary(b.Person)
		s.ActingSecretaries = sortedPeople(append(slices.Clone(s.ActingSecretaries), b.Person))
		s.ChairAwaySince = time.Time{}
	case ActingTaken:
		s = s.withoutActingSecretary(b.Person)
		s.ActingSecretaries = sortedPeople(append(slices.Clone(s.ActingSecretaries), b.Person))
		s.ActingWithoutConsent = sortedPeople(append(slices.Clone(s.ActingWithoutConsent), b.Person))
		s.ChairAwaySince = time.Time{}
	case ActingEnded:
		s = s.withoutActingSecretary(b.Person)
	case ChairDisconnected:
		s.ChairAwaySince = e.At
	case ChairReconnected:
		s.ChairAwaySince = time.Time{}
	}
	return s
}

// applyPrivateStreamEvent applies an event of a stream with limited readers: the server's stream of hidden ballots, a
// stream for secretaries, or a person's inbox. For any other event, handled is false.
func (s State) applyPrivateStreamEvent(e Event) (next State, handled bool) {
	switch {
	case e.Sealed:
		return s.applySealedStreamEvent(e), true
	case e.Secretariat:
		return s.applySecretariatEvent(e), true
	case e.Script:
		return s.applyScript(e), true
	case e.Absence:
		return s.applyAbsence(e), true
	case e.To != "":
		return s.applyInboxEvent(e), true
	}
	return s, false
}

func (s State) applyCreatedEvent(b Created) State {
	s.Description = b.Description
	s.Phase = Draft
	if s.People == nil {
		s.People = map[PersonID]Participant{}
	}
	if s.Items == nil {
		s.Items = map[ItemID]AgendaItem{}
	}
	if s.Agenda == nil {
		s.Agenda = []ItemID{}
	}
	return s
}

// withParticipant adds or replaces a participant.
func (s State) withParticipant(p Participant) State {
	s.People = maps.Clone(s.People)
	if s.People == nil {
		s.People = map[PersonID]Participant{}
	}
	s.People[p.Person] = p
	s = s.withFormerParticipant(p.Person, nil)
	if p.HasRole(Projector) {
		s.Seating = s.Seating.Assign(p.Person, 0)
	}
	if !p.HasRole(Secretary) {
		s = s.withoutActingSecretary(p.Person)
	}
	return s
}

// withFormerParticipant stores the details of a person who was removed from the meeting in FormerParticipants. If
// participant is nil, it deletes that person's entry instead.
func (s State) withFormerParticipant(who PersonID, participant *Participant) State {
	if _, known := s.FormerParticipants[who]; participant == nil && !known {
		return s
	}
	s.FormerParticipants = maps.Clone(s.FormerParticipants)
	switch {
	case participant != nil && s.FormerParticipants == nil:
		s.FormerParticipants = map[PersonID]Participant{who: *participant}
	case participant != nil:
		s.FormerParticipants[who] = *participant
	case len(s.FormerParticipants) == 1:
		s.FormerParticipants = nil
	default:
		delete(s.FormerParticipants, who)
	}
	return s
}

func (s State) withoutActingSecretary(who PersonID) State {
	s.ActingSecretaries, s.ActingWithoutConsent = without(s.ActingSecretaries, who), without(s.ActingWithoutConsent, who)
	return s
}

func (s State) withoutParticipant(who PersonID) State {
	if was, ok := s.People[who]; ok && s.Phase != Draft {
		s = s.withFormerParticipant(who, &was)
	}
	s.People = maps.Clone(s.People)
	delete(s.People, who)
	s = s.withoutActingSecretary(who)
	s = s.withoutRSVP(who).withoutUnitAttendee(who)
	s.Seating = s.Seating.Assign(who, 0)
	for _, i := range s.Items {
		if slices.Contains(i.Audience, who) {
			i.Audience = without(i.Audience, who)
			s = s.withItem(i)
		}
	}
	s.RemovedItems = slices.Clone(s.RemovedItems)
	for n := range s.RemovedItems {
		s.RemovedItems[n].Audience = without(s.RemovedItems[n].Audience, who)
	}
	return s
}

func (s State) applyPhaseEvent(e Event) State {
	s.ChairAwaySince = time.Time{} // reported again if the chair is still disconnected
	switch b := e.Body.(type) {
	case MeetingPublished:
		s.Phase, s.RemovedItems = Published, nil
		for id, n := range b.Numbers {
			if i, ok := s.Items[id]; ok {
				i.Number = n
				s = s.withItem(i)
			}
		}
	case SittingStarted:
		s.Phase, s.Attendance = Open, s.recentAttendance(e.At)
		s.Presiding = b.Presiding
		s.Sittings = append(slices.Clip(s.Sittings), Sitting{Started: e.At, Presided: []PersonID{b.Presiding}, Quorum: b.Quorum, Rule: b.Rule})
	case ChairPassed:
		s.Presiding = b.To
		s = s.withLastSitting(func(x *Sitting) {
			x.Presided, x.Handovers = append(slices.Clip(x.Presided), b.To), append(slices.Clip(x.Handovers), e.At)
		})
	case SittingPaused:
		s.Phase, s.ResumesAt = Paused, b.Until
		s = s.setItemTimer(s.Current, e.At, false)
	case SittingResumed:
		s.Phase, s.ResumesAt = Open, time.Time{}
		s = s.setItemTimer(s.Current, e.At, true)
	case SittingEnded:
		if b.Undone {
			return s.withoutLastSitting()
		}
		s = s.archiveAttendance()
		s.Phase, s.ResumesAt = Adjourned, time.Time{}
		s = s.withLastSitting(func(x *Sitting) { x.Ended = e.At })
	case MeetingClosed:
		s = s.archiveAttendance()
		s.Phase, s.ResumesAt = Closed, time.Time{}
		s = s.withLastSitting(func(x *Sitting) {
			if x.Ended.IsZero() {
				x.Ended = e.At
			}
		})
	}
	return s
}

func (s State) withLastSitting(change func(*Sitting)) State {
	if len(s.Sittings) == 0 {
		return s
	}
	s.Sittings = slices.Clone(s.Sittings)
	change(&s.Sittings[len(s.Sittings)-1])
	return s
}

// setItemTimer starts or stops an item's timer.
func (s State) setItemTimer(id ItemID, at time.Time, running bool) State {
	i, ok := s.Items[id]
	if !ok || running == !i.RunningSince.IsZero() {
		return s
	}
	if running {
		i.RunningSince = at
	} else {
		i.TimeSpent, i.RunningSince = i.ElapsedTime(at), time.Time{}
	}
	return s.withItem(i)
}

func (s State) applyAgenda(e Event) State {
	switch b := e.Body.(type) {
	case ItemAdded:
		return s.applyItemAdded(b, e.At)
	case ItemChanged:
		if i, ok := s.Items[b.ID]; ok {
			i.Kind, i.Details, i.Minutes = b.Type, b.Details, b.Minutes
			return s.withItem(i)
		}
	case ItemMoved:
		return s.applyItemMoved(b)
	case ItemRemoved:
		return s.applyItemRemoved(b)
	case AudienceSet:
		if i, ok := s.Items[b.ID]; ok {
			i.Restricted, i.Audience, i.Details = b.Restricted, b.Audience, b.Details
			i.Wider = b.Wider && i.Parent != ""
			return s.withItem(i)
		}
	case ItemStateSet:
		return s.applyItemState(b, e.At)
	case GuestPresenceSet:
		return s.applyGuestPresence(b, e)
	case QuestionsEnabled:
		return s.withQuestionsEnabled(b.On)
	}
	return s
}

func (s State) applyItemState(b ItemStateSet, at time.Time) State {
	i, ok := s.Items[b.ID]
	if !ok {
		return s
	}
	i.State = b.State
	s = s.withItem(i)
	if b.State == Running {
		s.Current = b.ID
		return s.setItemTimer(b.ID, at, s.Phase == Open)
	}
	if s.Current == b.ID {
		s.Current = ""
	}
	return s.setItemTimer(b.ID, at, false)
}

// apply applies an event of the item's stream.
func (c Content) apply(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case ItemDetailsSet:
		c.Details = b.Details
	case ItemReasonSet:
		c.Reason = b.Reason
	case PresenterSet:
		c.Presenter = b.Person
		c.PresenterRequests = without(c.PresenterRequests, b.Person)
	case PresenterRequested:
		c.PresenterRequests = append(slices.Clip(without(c.PresenterRequests, b.Person)), b.Person)
	case PresenterRequestCancelled:
		c.PresenterRequests = without(c.PresenterRequests, b.Person)
	case PageShown:
		c.Shown = b.PageRef
		c = c.trackFurthestPage()
	case FollowersRecalled:
		c.RecallCount++
	case FollowersHeld:
		c = c.withReadAheadLimit(b.On)
	case AnnouncementMade:
		c.Announcements = c.Announcements.Add(e.toAnnouncement(b))
	case InkOpened:
		c.InkOpen = true
	case InkClosed:
		c.InkOpen = false
	case FloorRequested, FloorRequestCancelled, FloorRequestMoved, FloorRequestsSorted, FloorGiven, SpeechLimited, SpeechEnded, SpeakerListClosed, FloorCleared, QuestionAsked, QuestionStateSet:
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

func (c Content) applyDocument(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case DocumentAttached:
		if _, ok := c.Document(b.Document); ok {
			return c, false
		}
		v := Version{Number: 1, Hash: b.Hash, Name: b.Name, Pages: b.Pages, Bytes: b.Bytes, At: e.At, By: e.By}
		c.Documents = append(slices.Clip(c.Documents), Document{ID: b.Document, Title: b.Title, Kind: b.Type, Versions: []Version{v}, AddedAfterClose: b.Afterwards})
	case DocumentReplaced:
		c, ok := c.withDocument(b.Document, func(d *Document) {
			v := Version{Number: d.LatestVersion().Number + 1, Hash: b.Hash, Name: b.Name, Pages: b.Pages, Bytes: b.Bytes, At: e.At, By: e.By}
			d.Versions = append(slices.Clip(d.Versions), v)
		})
		return c.withSecretsRegistered(b.Document, e), ok
	case DocumentHandlingSet:
		c, ok := c.withDocument(b.Document, func(d *Document) { d.Handling = b.Handling })
		return c.withSecretsRegistered(b.Document, e), ok
	case DocumentRetitled:
		return c.withDocument(b.Document, func(d *Document) { d.Title, d.Kind = b.Title, b.Type })
	case DocumentMoved:
		return c.moveDocument(b)
	case DocumentRemoved:
		if _, ok := c.Document(b.Document); !ok {
			return c, false
		}
		c.Documents = slices.DeleteFunc(slices.Clone(c.Documents), func(d Document) bool { return d.ID == b.Document })
		if c.Shown.Document == b.Document {
			c.Shown = PageRef{}
		}
	default:
		return c.applyVote(e)
	}
	return c, true
}

func (c Content) withDocument(id DocumentID, change func(*Document)) (Content, bool) {
	at := slices.IndexFunc(c.Documents, func(d Document) bool { return d.ID == id })
	if at < 0 {
		return c, false
	}
	c.Documents = slices.Clone(c.Documents)
	change(&c.Documents[at])
	return c, true
}

func (c Content) moveDocument(b DocumentMoved) (Content, bool) {
	ids := make([]DocumentID, len(c.Documents))
	for i, d := range c.Documents {
		ids[i] = d.ID
	}
	if !slices.Contains(ids, b.Document) {
		return c, false
	}
	ids = moveBefore(ids, b.Document, b.Before)
	docs := make([]Document, len(ids))
	for i, id := range ids {
		docs[i], _ = c.Document(id)
	}
	c.Documents = docs
	return c, true
}

func without[T comparable](list []T, x T) []T {
	if !slices.Contains(list, x) {
		return list
	}
	return slices.DeleteFunc(slices.Clone(list), func(y T) bool { return y == x })
}
