package speakers

import (
	"cmp"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// SpeakerQueueView is the view model of the current speaker and the speaker queue of the running item.
type SpeakerQueueView struct {
	// Item is the running item, or "" if there is none that the user may see.
	Item meeting.ItemID
	// MeetingTitle and ItemNumber name the meeting and the running item.
	MeetingTitle, ItemNumber string
	// Speaker is the person who is speaking now. Its ID is "" if nobody is speaking.
	Speaker Speaker
	// IsSpeaking is true if the user is the current speaker.
	IsSpeaking bool
	// Questions are those that the user is answering. They are set only while the user speaks.
	Questions []agenda.Question
	// QueuePosition is the 1-based place of the user's request, or 0. RequestKind and Topic describe that request. If the
	// user has both an ordinary request and a point of order, these fields describe the ordinary one.
	QueuePosition   int
	RequestKind     floor.Kind
	Topic           string
	HasPointOfOrder bool
	QueueLength     int
	// IsRequestUnsent means that the user's request is delayed on this device, so QueuePosition is only a prediction.
	IsRequestUnsent bool
	// QueueClosed is true if the queue accepts only points of order (objections about procedure).
	QueueClosed                           bool
	CanRequestToSpeak, CanWithdrawRequest bool
	CanRaisePointOfOrder                  bool
	// CanAddSpeakers is true if the user may add other people, who raised a hand, to the speaker queue. CanGiveFloor is
	// true if the user acts as chair and can let a person speak.
	CanAddSpeakers, CanGiveFloor bool
	Queue                        []WaitingSpeaker
	// The remaining fields are set only if CanAddSpeakers is true.
	ClockOnProjector bool // the projectors show the speaker's time
	SortOrder        floor.QueueOrder
	// TimeLimit is the limit for the next speech, or 0 for none.
	TimeLimit time.Duration
}

// Speaker is the person who has the floor.
type Speaker struct {
	device.PersonRow
	agenda.SpeechClock
}

// WaitingSpeaker is a person waiting to speak, with their speaking time so far today.
type WaitingSpeaker struct {
	device.PersonRow
	Kind  floor.Kind
	Topic string
	floor.SpeakingStats
	FormOfAddress meeting.FormOfAddress
}

// Floor returns the floor view of a meeting.
func (svc *Service) Floor(meetingID string) SpeakerQueueView {
	out := floorView(agenda.CurrentContext(svc.device, meetingID))
	svc.mu.Lock()
	defer svc.mu.Unlock()
	if chosen, ok := svc.speechLimitByMeeting[meetingID]; ok && out.CanGiveFloor {
		out.TimeLimit = chosen
	}
	return out
}

// MayShow reports whether the user may show a passage to the room, which may already see it.
func (svc *Service) MayShow(meetingID string, passage meeting.ShowPassage) bool {
	c := agenda.CurrentContext(svc.device, meetingID)
	content := c.State.Contents[passage.Item]
	return c.WouldCommandChangeState(passage) || (content.Shown == passage.PageRef && slices.Equal(content.Passage, passage.Lines))
}

func floorView(c agenda.MeetingContext) SpeakerQueueView {
	s := c.State
	content, known := s.Contents[s.Current]

	// Return an empty view until the events of the agenda item have loaded. Without those events, the view could not
	// show the user's request to speak.
	if !known || !agenda.IsSittingInProgress(s.Phase) || !s.MaySeeItem(c.Me, s.Current) {
		return SpeakerQueueView{}
	}

	out := SpeakerQueueView{Item: s.Current, MeetingTitle: s.Title, ItemNumber: s.ItemNumber(s.Current)}
	f := content.Floor
	if who := f.Speech.Person; who != "" {
		p, _ := s.Person(who)
		out.Speaker = Speaker{agenda.PersonRowOf(p), c.SpeechClock(f.Speech)}
		out.IsSpeaking = who == c.Me
		if out.IsSpeaking {
			out.Questions = c.QuestionsBeingAnswered(out.Item)
		}
	}

	order := f.PositionOfKind(c.Me, floor.PointOfOrder)
	out.QueuePosition = cmp.Or(f.PositionOfKind(c.Me, floor.NewPoint), order)
	out.HasPointOfOrder = order > 0
	out.QueueLength = len(f.Requests)
	out.QueueClosed = f.Closed

	if out.QueuePosition > 0 {
		own := f.Requests[out.QueuePosition-1]
		out.RequestKind = own.Kind
		out.Topic = own.Topic
		out.IsRequestUnsent = agenda.HasDelayed(c, func(r meeting.RequestFloor) bool { return r.Item == s.Current && c.IsMe(r.Person) })
	}

	out.CanRequestToSpeak = c.WouldCommandChangeState(meeting.RequestFloor{Item: s.Current, Type: floor.NewPoint}) && out.QueuePosition == 0
	out.CanRaisePointOfOrder = c.WouldCommandChangeState(meeting.RequestFloor{Item: s.Current, Type: floor.PointOfOrder})
	out.CanWithdrawRequest = out.QueuePosition > 0
	out.CanGiveFloor = s.MayChair(c.Me)
	out.CanAddSpeakers = out.CanGiveFloor || s.People[c.Me].HasRole(meeting.Secretary)

	var spoken map[meeting.PersonID]floor.SpeakingStats
	if out.CanAddSpeakers {
		out.SortOrder = f.Sorted
		out.TimeLimit = lastTimeLimit(s)
		out.ClockOnProjector = s.ShowSpeakerClock
		spoken = s.SpeakingStats(c.Now)
	}

	for _, w := range f.Requests {
		p, _ := s.Person(w.Person)
		out.Queue = append(out.Queue, WaitingSpeaker{
			PersonRow:     agenda.PersonRowOf(p),
			Kind:          w.Kind,
			Topic:         w.Topic,
			SpeakingStats: spoken[w.Person],
			FormOfAddress: p.AddressIn(s.Address),
		})
	}

	return out
}

// lastTimeLimit returns the time limit of the meeting's most recent speech, which is the default for the next one.
func lastTimeLimit(s meeting.State) time.Duration {
	var at time.Time
	var seconds int
	for _, c := range s.Contents {
		if f := c.Floor.Speech; f.Person != "" && f.Since.After(at) {
			at = f.Since
			seconds = f.Seconds
		}
		if n := len(c.Floor.History); n > 0 && c.Floor.History[n-1].From.After(at) {
			at = c.Floor.History[n-1].From
			seconds = c.Floor.History[n-1].Seconds
		}
	}

	return time.Duration(seconds) * time.Second
}

// SpeakerCandidates lists the people who could be given the floor and are neither speaking nor queued.
func (svc *Service) SpeakerCandidates(meetingID string) []device.PersonRow {
	c := agenda.CurrentContext(svc.device, meetingID)
	s := c.State
	f := c.State.Contents[c.State.Current].Floor
	var out []device.PersonRow
	for _, p := range c.Participants() {
		if !p.HasRole(meeting.Projector) &&
			s.MaySeeItem(p.Person, s.Current) &&
			f.QueuePosition(p.Person) == 0 &&
			f.Speech.Person != p.Person {
			out = append(out, agenda.PersonRowOf(p))
		}
	}

	return out
}

// SetTopic sets the topic of the user's request to speak, which keeps its place.
func (svc *Service) SetTopic(meetingID, topic string) error {
	kind := svc.Floor(meetingID).RequestKind
	if kind == "" {
		return device.NewError(meeting.BadState) // the turn has come, or the item has ended
	}
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		return meeting.RequestFloor{Item: i, Type: kind, Topic: topic}
	})
}

// WithdrawRequestToSpeak withdraws a person's point of order or ordinary request, depending on kind. An empty person
// means the user.
func (svc *Service) WithdrawRequestToSpeak(meetingID string, person meeting.PersonID, kind floor.Kind) error {
	person = cmp.Or(person, svc.device.SessionView().Me.ID)
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		return meeting.CancelFloorRequest{Item: i, Person: person, Type: kind}
	})
}

// GiveFloor lets a person speak, with the current time limit. If makePresenter is set, the person also becomes the
// presenter. Only the chair may call it.
func (svc *Service) GiveFloor(meetingID string, person meeting.PersonID, makePresenter bool) error {
	seconds := int(svc.Floor(meetingID).TimeLimit / time.Second)
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		waits := svc.device.SessionView().Meetings[meetingID].Contents[i].Floor.QueuePosition(person) > 0
		return meeting.GiveFloor{Item: i, To: person, Seconds: seconds, Present: makePresenter, IfWaiting: waits}
	})
}

// ExtendSpeakingTime gives the current speaker extra time. If the speaker's time has already run out, the extra time
// starts now.
func (svc *Service) ExtendSpeakingTime(meetingID string, extra time.Duration) error {
	v := svc.Floor(meetingID)
	svc.SetSpeechTimeLimit(meetingID, v.TimeLimit) // later speakers do not inherit the extra time
	s := v.Speaker
	limit := max(s.Elapsed(svc.device.Now()), s.Limit) + extra
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		return meeting.LimitSpeech{Item: i, Person: s.ID, Seconds: int(limit.Round(time.Second) / time.Second)}
	})
}

// EndSpeech ends the speech of the given person. If person is "", it ends the user's own speech. Only the chair may end
// another person's speech.
func (svc *Service) EndSpeech(meetingID string, person meeting.PersonID) error {
	if person == "" {
		person = svc.device.SessionView().Me.ID
	}
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		return meeting.EndSpeech{Item: i, Person: person}
	})
}

// SetSpeechTimeLimit sets, on this device, the limit for later speeches. 0 means no limit.
func (svc *Service) SetSpeechTimeLimit(meetingID string, limit time.Duration) {
	svc.mu.Lock()
	if svc.login != nil {
		svc.speechLimitByMeeting[meetingID] = limit
		svc.login.UserCache.SaveJSON(speechLimitRecord, svc.speechLimitByMeeting)
	}
	svc.mu.Unlock()
	svc.device.MarkChanged()
}
