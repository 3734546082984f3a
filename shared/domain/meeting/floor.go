package meeting

import (
	"time"

	"phonghop/shared/domain/floor"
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
		IfWaiting bool `json:"waits,omitempty"`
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
	// FloorRequested adds a request to speak, before another person's or at the end.
	FloorRequested struct {
		Person PersonID   `json:"person"`
		Type   floor.Kind `json:"type"`
		Before PersonID   `json:"before,omitempty"`
		Topic  string     `json:"topic,omitempty"`
		// KeepPlace is true if the person's earlier requests keep their places. Otherwise this request replaces them.
		KeepPlace bool `json:"keep,omitempty"`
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

// Kind implements Command.
func (RequestFloor) Kind() string       { return "floor.ask" }
func (CancelFloorRequest) Kind() string { return "floor.drop" }
func (MoveFloorRequest) Kind() string   { return "floor.move" }
func (SortFloorRequests) Kind() string  { return "floor.sort" }
func (GiveFloor) Kind() string          { return "floor.give" }
func (LimitSpeech) Kind() string        { return "floor.limit" }
func (EndSpeech) Kind() string          { return "floor.end" }
func (CloseSpeakerList) Kind() string   { return "floor.close" }

// Kind implements Body. Event kinds are persisted and must never change.
func (FloorRequested) Kind() string        { return "floor.asked" }
func (FloorRequestCancelled) Kind() string { return "floor.dropped" }
func (FloorRequestMoved) Kind() string     { return "floor.moved" }
func (FloorRequestsSorted) Kind() string   { return "floor.sorted" }
func (FloorGiven) Kind() string            { return "floor.given" }
func (SpeechLimited) Kind() string         { return "floor.limited" }
func (SpeechEnded) Kind() string           { return "floor.ended" }
func (SpeakerListClosed) Kind() string     { return "floor.closed" }
func (FloorCleared) Kind() string          { return "floor.cleared" }

// floorEventBodies lists the event types for the speakers' list and questions, for the codec.
func floorEventBodies() []Body {
	return []Body{
		FloorRequested{}, FloorRequestCancelled{}, FloorRequestMoved{}, FloorRequestsSorted{}, FloorGiven{}, SpeechLimited{}, SpeechEnded{}, SpeakerListClosed{}, FloorCleared{},
		QuestionsEnabled{}, QuestionAsked{}, QuestionStateSet{}, SpeakerClockSet{},
	}
}

// floorCommands lists the command types for the speakers' list and questions, for the codec.
func floorCommands() []Command {
	return []Command{
		RequestFloor{}, CancelFloorRequest{}, MoveFloorRequest{}, SortFloorRequests{}, GiveFloor{}, LimitSpeech{}, EndSpeech{}, CloseSpeakerList{},
		EnableQuestions{}, AskQuestion{}, WithdrawQuestion{}, CallQuestion{}, MarkQuestionAnswered{}, SetSpeakerClock{},
	}
}

// applyFloor applies an event that changes the speakers' list or a question.
func (c Content) applyFloor(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case FloorRequested:
		request := floor.RequestToSpeak{Person: b.Person, Kind: b.Type, Since: e.At, Topic: b.Topic}
		if b.KeepPlace {
			c.Floor = c.Floor.SetRequest(request, b.Before)
		} else {
			c.Floor = c.Floor.AddRequest(request, b.Before)
		}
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
	case SpeechLimited:
		c.Floor = c.Floor.SetSpeechTimeLimit(b.Seconds)
	case SpeechEnded:
		c.Floor = c.Floor.EndSpeech(e.At)
	case SpeakerListClosed:
		c.Floor.Closed = b.On
	case QuestionAsked:
		c.Floor = c.Floor.AddQuestion(floor.Question{ID: b.Question, Asker: b.Asker, To: b.To, Text: b.Text, Since: e.At})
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
