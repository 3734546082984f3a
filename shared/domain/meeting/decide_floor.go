package meeting

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/floor"
	"phonghop/shared/text"
)

// decideFloorCommand validates a command that changes the list of speakers, and emits the resulting events.
func (d *decision) decideFloorCommand(c Command) error {
	switch c := c.(type) {
	case RequestFloor:
		return d.requestFloor(c)
	case CancelFloorRequest:
		return d.cancelFloorRequest(c)
	case MoveFloorRequest:
		return d.moveFloorRequest(c)
	case SortFloorRequests:
		return d.sortFloorRequests(c)
	case GiveFloor:
		return d.giveFloor(c)
	case LimitSpeech:
		return d.setSpeechTimeLimit(c)
	case EndSpeech:
		return d.endSpeech(c)
	case CloseSpeakerList:
		if err := d.requireChairOfRunningItem(c, c.Item); err != nil {
			return err
		}
		if d.state.Contents[c.Item].Floor.Closed != c.On {
			d.emit(c.Item, SpeakerListClosed{c.On})
		}
		return nil
	}
	return newRefusal(UnknownKind, c.Kind())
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
	case f.Speech.Person == who || old.Kind == c.Type && old.Topic == topic:
		return nil
	case f.Closed && turn == 0 && c.Type != floor.PointOfOrder && !d.state.MayChair(d.actor.Person):
		return newRefusal(SpeakerListIsClosed, "floor")
	case f.QueuePosition(who) == 0 && len(f.Requests) >= floor.MaxRequestsToSpeak:
		return newRefusal(TooMany, "floor")
	}
	d.emit(c.Item, FloorRequested{Person: who, Type: c.Type, Before: d.queueSuccessor(f, who, c.Type), Topic: topic, KeepPlace: f.QueuePosition(who) > 0})
	return nil
}

// queueSuccessor returns the person before whom a request goes, or "" for the end. For a request that is only changed,
// it is the person who already follows it, so that clients that ignore KeepPlace also keep the order.
func (d *decision) queueSuccessor(f floor.Floor, who PersonID, kind floor.Kind) PersonID {
	switch turn := f.PositionOfKind(who, kind); {
	case turn == 0:
		ranks := d.speakerComparator(f.Sorted)
		return f.FindInsertPosition(kind, func(of PersonID) bool { return ranks(who, of) < 0 })
	case turn < len(f.Requests):
		return f.Requests[turn].Person
	}
	return ""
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
		d.emit(c.Item, FloorGiven{c.To, kind, c.Seconds})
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
	if c.Person != "" && d.state.Contents[c.Item].Floor.Speech.Person == c.Person {
		d.emit(c.Item, SpeechEnded{})
	}
	return nil
}

// maySpeak reports whether the person is eligible to speak on the item, regardless of its state.
func (s State) maySpeak(who PersonID, id ItemID) bool {
	p, ok := s.People[who]
	i := s.Items[id]
	return ok && !p.HasRole(Projector) && (slices.Contains(i.Audience, who) || !i.Restricted && !p.HasRole(Guest))
}

// speakerComparator returns a function that compares two people by the given sorting.
func (d *decision) speakerComparator(by floor.QueueOrder) func(a, b PersonID) int {
	switch by {
	case floor.ByPrecedence:
		return func(a, b PersonID) int { return cmp.Compare(d.state.People[a].Order, d.state.People[b].Order) }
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
		if who := f.Speech.Person; who != "" && (after.Phase != Open || after.Current != id || !after.maySpeak(who, id)) {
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
