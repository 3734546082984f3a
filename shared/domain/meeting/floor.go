package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/floor"
	"phonghop/shared/text"
)

// Commands on the speakers' list of the running item.
type (
	// RequestFloor adds a request to speak for Person, or for the sender if Person is empty. Only the chair and
	// secretaries may send it for someone else, such as a person who raised a hand. A person can have a point of order
	// and an ordinary request at the same time. Changing the type or topic of a request does not change its place. An
	// empty Topic keeps the earlier one.
	RequestFloor struct {
		Item   ItemID     `json:"item"`
		Type   floor.Kind `json:"type"`
		Person PersonID   `json:"person,omitempty"`
		Topic  string     `json:"topic,omitempty"`
	}
	// CancelFloorRequest withdraws a person's requests to speak. If Type is set, it withdraws only the point of order
	// or only the ordinary request.
	CancelFloorRequest struct {
		Item   ItemID     `json:"item"`
		Person PersonID   `json:"person"`
		Type   floor.Kind `json:"type,omitempty"`
	}
	// MoveFloorRequest moves a request before another person's, or to the end.
	MoveFloorRequest struct {
		Item   ItemID   `json:"item"`
		Person PersonID `json:"person"`
		Before PersonID `json:"before,omitempty"`
	}
	// SortFloorRequests sorts the pending requests to speak. The chosen sort order also determines where later requests
	// are inserted.
	SortFloorRequests struct {
		Item ItemID           `json:"item"`
		By   floor.QueueOrder `json:"by,omitempty"`
	}
	// GiveFloor lets a person speak, with or without a request, and ends the current speech. Seconds is the time limit.
	// If Present is true, the speaker also becomes the presenter.
	GiveFloor struct {
		Item    ItemID   `json:"item"`
		To      PersonID `json:"to"`
		Seconds int      `json:"seconds,omitempty"`
		Present bool     `json:"present,omitempty"`
		// If IfWaiting is true, the command is refused when the person is no longer on the speakers' list. This
		// prevents a delayed command from interrupting the current speaker.
		IfWaiting bool `json:"if_waiting,omitempty"`
	}
	// LimitSpeech sets the time limit of the current speech, counted from its start. 0 means no limit.
	LimitSpeech struct {
		Item    ItemID   `json:"item"`
		Person  PersonID `json:"person"`
		Seconds int      `json:"seconds,omitempty"`
	}
	// EndSpeech ends a speech. The chair or the speaker may send this command.
	EndSpeech struct {
		Item   ItemID   `json:"item"`
		Person PersonID `json:"person"`
	}
	// CloseSpeakerList closes or reopens the list. A closed list accepts only points of order.
	CloseSpeakerList struct {
		Item ItemID `json:"item"`
		On   bool   `json:"on"`
	}
)

// Events of the speakers' list, in the item's stream.
type (
	// FloorRequested adds a request to speak, before another person's or at the end. If the person already has a
	// request of that kind, it keeps its place.
	FloorRequested struct {
		Person PersonID   `json:"person"`
		Type   floor.Kind `json:"type"`
		Before PersonID   `json:"before,omitempty"`
		Topic  string     `json:"topic,omitempty"`
	}
	// FloorRequestCancelled removes a person's requests to speak or, if Type is set, one of them.
	FloorRequestCancelled struct {
		Person PersonID   `json:"person"`
		Type   floor.Kind `json:"type,omitempty"`
	}
	// FloorRequestMoved moves a request before another person's, or to the end.
	FloorRequestMoved struct {
		Person PersonID `json:"person"`
		Before PersonID `json:"before,omitempty"`
	}
	// FloorRequestsSorted puts the requests in the order of People.
	FloorRequestsSorted struct {
		By     floor.QueueOrder `json:"by,omitempty"`
		People []PersonID       `json:"people,omitempty"`
	}
	// FloorGiven starts a speech and ends the previous one.
	FloorGiven struct {
		Person  PersonID   `json:"person"`
		Type    floor.Kind `json:"type"`
		Seconds int        `json:"seconds,omitempty"`
	}
	// SpeechLimited sets the time limit of the speech, counted from its start.
	SpeechLimited struct {
		Seconds int `json:"seconds,omitempty"`
	}
	// SpeechEnded ends the speech.
	SpeechEnded struct{}
	// SpeakerListClosed closes or reopens the speakers' list.
	SpeakerListClosed struct {
		On bool `json:"on"`
	}
	// FloorCleared ends the speech and empties the list when the item ends.
	FloorCleared struct{}
)

// Kind implements Command or Body.
func (RequestFloor) Kind() string          { return "floor.request" }
func (CancelFloorRequest) Kind() string    { return "floor.cancel_request" }
func (MoveFloorRequest) Kind() string      { return "floor.move_request" }
func (SortFloorRequests) Kind() string     { return "floor.sort_requests" }
func (GiveFloor) Kind() string             { return "floor.give" }
func (LimitSpeech) Kind() string           { return "floor.limit_speech" }
func (EndSpeech) Kind() string             { return "floor.end_speech" }
func (CloseSpeakerList) Kind() string      { return "floor.close_speaker_list" }
func (FloorRequested) Kind() string        { return "floor.requested" }
func (FloorRequestCancelled) Kind() string { return "floor.request_cancelled" }
func (FloorRequestMoved) Kind() string     { return "floor.request_moved" }
func (FloorRequestsSorted) Kind() string   { return "floor.requests_sorted" }
func (FloorGiven) Kind() string            { return "floor.given" }
func (SpeechLimited) Kind() string         { return "floor.speech_limited" }
func (SpeechEnded) Kind() string           { return "floor.speech_ended" }
func (SpeakerListClosed) Kind() string     { return "floor.speaker_list_closed" }
func (FloorCleared) Kind() string          { return "floor.cleared" }

var (
	_ = declare(command[RequestFloor]{decide: (*decision).requestFloor})
	_ = declare(command[CancelFloorRequest]{decide: (*decision).cancelFloorRequest})
	_ = declare(command[MoveFloorRequest]{decide: (*decision).moveFloorRequest})
	_ = declare(command[SortFloorRequests]{decide: (*decision).sortFloorRequests})
	_ = declare(command[GiveFloor]{decide: (*decision).giveFloor})
	_ = declare(command[LimitSpeech]{decide: (*decision).setSpeechTimeLimit})
	_ = declare(command[EndSpeech]{decide: (*decision).endSpeech})
	_ = declare(command[CloseSpeakerList]{decide: (*decision).closeSpeakerList})
)

var _ = declareEvents(StreamItem, inItem(Content.applyFloor),
	FloorRequested{},
	FloorRequestCancelled{},
	FloorRequestMoved{},
	FloorRequestsSorted{},
	FloorGiven{},
	SpeechLimited{},
	SpeechEnded{},
	SpeakerListClosed{},
	FloorCleared{},
	QuestionAsked{},
	QuestionStateSet{},
)

// applyFloor applies an event that changes the speakers' list or a question.
func (c Content) applyFloor(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case FloorRequested:
		c.Floor = c.Floor.SetRequest(floor.RequestToSpeak{Person: b.Person, Kind: b.Type, Since: e.At, Topic: b.Topic}, b.Before)
	case FloorRequestCancelled:
		if b.Type != "" {
			c.Floor = c.Floor.RemoveRequestOfKind(b.Person, b.Type)
		} else {
			c.Floor = c.Floor.RemoveRequest(b.Person)
		}
	case FloorRequestMoved:
		c.Floor = c.Floor.MoveRequest(b.Person, b.Before)
	case FloorRequestsSorted:
		c.Floor = c.Floor.SortRequests(b.By, b.People)
	case FloorGiven:
		c.Floor = c.Floor.StartSpeech(floor.Speech{Person: b.Person, Kind: b.Type, Since: e.At, Seconds: b.Seconds})
		c.Passage = nil
	case SpeechLimited:
		c.Floor = c.Floor.SetSpeechTimeLimit(b.Seconds)
	case SpeechEnded:
		c.Floor = c.Floor.EndSpeech(e.At)
		c.Passage = nil
	case SpeakerListClosed:
		c.Floor.Closed = b.On
	case QuestionAsked:
		c.Floor = c.Floor.AddQuestion(floor.Question{
			ID:           b.Question,
			Asker:        b.Asker,
			To:           b.To,
			Text:         b.Text,
			Since:        e.At,
			AskedEarlier: b.AskedEarlier,
			Late:         b.Late,
			Entered:      e.For == b.Asker && !b.AskedEarlier,
		})
	case QuestionStateSet:
		c.Floor = c.Floor.SetQuestionState(b.Question, b.State, e.At)
	case FloorCleared:
		c.Floor = c.Floor.ClearSpeechAndQueue(e.At)
	default:
		return c, false
	}

	return c, true
}

// SpeakingStats returns how often and how long each person has spoken on the day that contains the time now. It counts
// only the agenda items that are loaded in this State.
func (s State) SpeakingStats(now time.Time) map[PersonID]floor.SpeakingStats {
	out := map[PersonID]floor.SpeakingStats{}
	for _, c := range s.Contents {
		c.Floor.AddSpeakingStats(now, out)
	}
	return out
}

func (d *decision) closeSpeakerList(c CloseSpeakerList) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}
	if d.state.Contents[c.Item].Floor.Closed != c.On {
		d.emit(c.Item, SpeakerListClosed{c.On})
	}
	return nil
}

// requireChairOfRunningItem checks that the item is running and that the actor may give the chair's commands.
func (d *decision) requireChairOfRunningItem(c Command, item ItemID) error {
	if err := d.requireRunningItem(item); err != nil {
		return err
	}
	return d.requireChair(c)
}

// requireMayManageRequestToSpeak checks that the actor may manage the given person's request to speak. People may
// manage their own request; the chair and secretaries may manage anyone's.
func (d *decision) requireMayManageRequestToSpeak(c Command, who PersonID) error {
	if who == d.actor.Person {
		return nil
	}
	if !d.state.MayChair(d.actor.Person) && !d.state.People[d.actor.Person].HasRole(Secretary) {
		return newRefusal(NotAllowed, c.Kind())
	}
	d.onBehalfOf = who
	return nil
}

func (d *decision) requestFloor(c RequestFloor) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}

	who := cmp.Or(c.Person, d.actor.Person)
	if err := d.requireMayManageRequestToSpeak(c, who); err != nil {
		return err
	}

	f := d.state.Contents[c.Item].Floor
	var old floor.RequestToSpeak

	turn := f.PositionOfKind(who, c.Type)
	if turn > 0 {
		old = f.Requests[turn-1]
	}

	topic, ok := text.CleanLine(c.Topic, 0, floor.MaxTopic)
	topic = cmp.Or(topic, old.Topic)
	switch {
	case !ok:
		return newRefusal(Invalid, "topic")
	case !c.Type.Valid():
		return newRefusal(Invalid, "type")
	case !d.state.maySpeak(who, c.Item) && who == d.actor.Person:
		return newRefusal(NotAllowed, c.Kind())
	case !d.state.maySpeak(who, c.Item):
		return newRefusal(NotFound, "person")
	case f.Speech.Person == who || (old.Kind == c.Type && old.Topic == topic):
		return nil
	case f.Closed && turn == 0 && c.Type != floor.PointOfOrder && !d.state.MayChair(d.actor.Person):
		return newRefusal(SpeakerListIsClosed, "floor")
	case f.QueuePosition(who) == 0 && len(f.Requests) >= floor.MaxRequestsToSpeak:
		return newRefusal(TooMany, "floor")
	}

	d.emit(c.Item, FloorRequested{Person: who, Type: c.Type, Before: d.queueSuccessor(f, who, c.Type), Topic: topic})
	return nil
}

// queueSuccessor returns the person before whom a request goes, or "" for the end and for a request that is only changed.
func (d *decision) queueSuccessor(f floor.Floor, who PersonID, kind floor.Kind) PersonID {
	if f.PositionOfKind(who, kind) > 0 {
		return ""
	}
	ranks := d.speakerComparator(f.Sorted)
	return f.FindInsertPosition(kind, func(of PersonID) bool { return ranks(who, of) < 0 })
}

func (d *decision) cancelFloorRequest(c CancelFloorRequest) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}
	if err := d.requireMayManageRequestToSpeak(c, c.Person); err != nil {
		return err
	}

	switch f := d.state.Contents[c.Item].Floor; {
	case c.Type != "" && !c.Type.Valid():
		return newRefusal(Invalid, "type")
	case c.Type == "" && f.QueuePosition(c.Person) > 0, f.PositionOfKind(c.Person, c.Type) > 0:
		d.emit(c.Item, FloorRequestCancelled{c.Person, c.Type})
	}

	return nil
}

func (d *decision) moveFloorRequest(c MoveFloorRequest) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}

	f := d.state.Contents[c.Item].Floor
	switch {
	case f.QueuePosition(c.Person) == 0:
		return newRefusal(NotFound, "person")
	case c.Before != "" && f.QueuePosition(c.Before) == 0:
		return newRefusal(NotFound, "before")
	case !slices.Equal(f.Requests, f.MoveRequest(c.Person, c.Before).Requests):
		d.emit(c.Item, FloorRequestMoved{c.Person, c.Before})
	}

	return nil
}

func (d *decision) sortFloorRequests(c SortFloorRequests) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}
	if !c.By.Valid() {
		return newRefusal(Invalid, "by")
	}

	f := d.state.Contents[c.Item].Floor
	people := f.SortedWaitingPeople(d.speakerComparator(c.By))
	if f.Sorted != c.By || !slices.Equal(f.Requests, f.SortRequests(c.By, people).Requests) {
		d.emit(c.Item, FloorRequestsSorted{c.By, people})
	}

	return nil
}

func (d *decision) giveFloor(c GiveFloor) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}

	content := d.state.Contents[c.Item]
	switch {
	case d.state.Phase != Open:
		return newRefusal(BadState, string(d.state.Phase))
	case !d.state.MaySeeItem(c.To, c.Item) || !d.state.maySpeak(c.To, c.Item):
		return newRefusal(NotFound, "to")
	case c.Seconds < 0 || c.Seconds > floor.MaxSeconds:
		return newRefusal(Invalid, "seconds")
	case c.IfWaiting && content.Floor.QueuePosition(c.To) == 0 && content.Floor.Speech.Person != c.To:
		return newRefusal(BadState, "person does not wait any more")
	}

	if content.Floor.Speech.Person != c.To {
		kind := floor.NewPoint
		if turn := content.Floor.QueuePosition(c.To); turn > 0 {
			kind = content.Floor.Requests[turn-1].Kind
		}
		d.emit(c.Item, FloorGiven{Person: c.To, Type: kind, Seconds: c.Seconds})
	}

	if c.Present && content.Presenter != c.To {
		d.emit(c.Item, PresenterSet{c.To})
	}

	return nil
}

func (d *decision) setSpeechTimeLimit(c LimitSpeech) error {
	if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
		return err
	}

	speech := d.state.Contents[c.Item].Floor.Speech
	switch {
	case c.Seconds < 0 || c.Seconds > floor.MaxSeconds:
		return newRefusal(Invalid, "seconds")
	case c.Person == "" || speech.Person != c.Person:
		return newRefusal(BadState, "person does not speak")
	case speech.Seconds != c.Seconds:
		d.emit(c.Item, SpeechLimited{c.Seconds})
	}

	return nil
}

func (d *decision) endSpeech(c EndSpeech) error {
	if err := d.requireRunningItem(c.Item); err != nil {
		return err
	}

	if c.Person != d.actor.Person {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}

	if f := d.state.Contents[c.Item].Floor; c.Person != "" && f.Speech.Person == c.Person {
		d.emit(c.Item, SpeechEnded{})
		for _, q := range f.Questions {
			if f.IsBeingAnswered(q) {
				d.emit(c.Item, QuestionStateSet{q.ID, floor.Answered})
			}
		}
	}

	return nil
}

// maySpeak reports whether the person is eligible to speak on the item, regardless of its state.
func (s State) maySpeak(who PersonID, id ItemID) bool {
	p, ok := s.People[who]
	if !ok || p.HasRole(Projector) {
		return false
	}

	item := s.Items[id]
	needsNoInvitation := !item.Restricted && !p.HasRole(Guest)
	return needsNoInvitation || slices.Contains(item.Audience, who)
}

// speakerComparator returns a function that compares two people by the given sorting.
func (d *decision) speakerComparator(by floor.QueueOrder) func(a, b PersonID) int {
	switch by {
	case floor.ByPrecedence:
		return func(a, b PersonID) int {
			return text.ComparePrecedence(d.state.People[a].Order, d.state.People[b].Order)
		}
	case floor.ByLeastSpoken:
		spoken := d.state.SpeakingStats(d.now)
		return func(a, b PersonID) int { return cmp.Compare(spoken[a].Times, spoken[b].Times) }
	}

	return func(PersonID, PersonID) int { return 0 }
}

// updateSpeakerQueuesAfterCommand updates the speakers' lists after the current command's events. It ends a speech
// when a break starts or the item stops running, clears the list when the item ends, and removes people who may no
// longer speak. It emits explicit events to each item's stream, because that stream must be replayable without the
// meeting's stream.
func (d *decision) updateSpeakerQueuesAfterCommand() {
	if !slices.ContainsFunc(d.events, mayAffectSpeakerQueue) {
		return
	}

	after := d.state
	for _, e := range d.events {
		after = Apply(after, e)
	}

	for _, id := range after.Agenda {
		f := after.Contents[id].Floor
		if f.IsIdle() {
			continue
		}

		if after.Phase == Closed || after.Items[id].State.hasEnded() {
			d.emit(id, FloorCleared{})
			continue
		}

		isUnderDiscussion := after.Phase == Open && after.Current == id
		if who := f.Speech.Person; who != "" && (!isUnderDiscussion || !after.maySpeak(who, id)) {
			d.emit(id, SpeechEnded{})
		}

		for _, w := range f.Requests {
			if !after.maySpeak(w.Person, id) {
				d.emit(id, FloorRequestCancelled{Person: w.Person})
			}
		}
	}
}

// mayAffectSpeakerQueue reports whether the event can end someone's speech or cancel their request to speak.
func mayAffectSpeakerQueue(e Event) bool {
	switch e.Body.(type) {
	case ItemStateSet, SittingPaused, SittingEnded, MeetingClosed, ParticipantSet, ParticipantRemoved, AudienceSet:
		return true
	}
	return false
}
