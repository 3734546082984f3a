package meeting_test

import (
	"reflect"
	"slices"

	"pgregory.net/rapid"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// genFloorField generates a random, usually valid, value for a field of a speakers' list command or event.
func genFloorField(t *rapid.T, typ reflect.Type, field string) (v any) {
	switch typ {
	case reflect.TypeFor[floor.Kind]():
		v = rapid.SampledFrom([]floor.Kind{floor.NewPoint, floor.NewPoint, floor.Reply, floor.PointOfOrder, "odd", ""}).Draw(t, field)
	case reflect.TypeFor[floor.QueueOrder]():
		v = rapid.SampledFrom([]floor.QueueOrder{floor.ByArrival, floor.ByPrecedence, floor.ByLeastSpoken, "odd"}).Draw(t, field)
	case reflect.TypeFor[floor.QuestionID]():
		v = rapid.SampledFrom([]floor.QuestionID{"", "q1", "q1", "q2", "q2", "no such"}).Draw(t, field)
	case reflect.TypeFor[floor.QuestionState]():
		v = rapid.SampledFrom([]floor.QuestionState{
			floor.Asked,
			floor.CalledForAnswer,
			floor.Answered,
			floor.Withdrawn,
			floor.Moved,
			"odd",
		}).Draw(t, field)
	}

	return v
}

// sampleFloorCommands returns one valid command of each kind for the speakers' list of the test item "alpha". The
// commands assume that the member is speaking and the guest is waiting to speak.
func sampleFloorCommands() []meeting.Command {
	return []meeting.Command{
		meeting.RequestFloor{Item: "alpha", Type: floor.NewPoint},
		meeting.RequestFloor{Item: "alpha", Type: floor.NewPoint, Person: viceChair},
		meeting.CancelFloorRequest{Item: "alpha", Person: invitedPerson},
		meeting.MoveFloorRequest{Item: "alpha", Person: invitedPerson},
		meeting.SortFloorRequests{Item: "alpha", By: floor.ByPrecedence},
		meeting.GiveFloor{Item: "alpha", To: delegate, Seconds: 300},
		meeting.LimitSpeech{Item: "alpha", Person: member, Seconds: 600},
		meeting.EndSpeech{Item: "alpha", Person: member},
		meeting.CloseSpeakerList{Item: "alpha", On: true},
		meeting.EnableQuestions{},
		meeting.AskQuestion{Item: "alpha", Question: "new", To: viceChair, Text: "Vì sao chậm?"},
		meeting.AskQuestion{Item: "alpha", Question: "new", To: member, Text: "Vì sao chậm?"},
		meeting.WithdrawQuestion{Item: "alpha", Question: "q1"},
		meeting.CallQuestion{Item: "alpha", Question: "q1", Seconds: 300},
		meeting.MarkQuestionAnswered{Item: "alpha", Question: "q1"},
	}
}

// findBrokenSpeakerQueueInvariant returns the first invariant of the speakers' list that the state violates, or "".
func findBrokenSpeakerQueueInvariant(s meeting.State) string {
	for id, c := range s.Contents {
		type turn struct {
			who          meeting.PersonID
			pointOfOrder bool
		}
		f := c.Floor

		waits := map[turn]bool{}
		if who := f.Speech.Person; who != "" {
			if s.Phase != meeting.Open || s.Current != id {
				return "somebody speaks while the item does not run"
			}
			waits[turn{who, f.Speech.Kind == floor.PointOfOrder}] = true
		}

		for _, w := range f.Requests {
			waits[turn{w.Person, w.Kind == floor.PointOfOrder}] = true
		}

		n := len(f.Requests)
		if f.Speech.Person != "" {
			n++
		}
		if len(waits) != n {
			return "somebody waits twice, or speaks and waits, for the same kind of speech"
		}

		for w := range waits {
			who := w.who
			i := s.Items[id]
			p := s.People[who]
			if p.Person == "" || p.HasRole(meeting.Projector) {
				return "the floor has somebody who does not take part"
			}
			if !slices.Contains(i.Audience, who) && (i.Restricted || p.HasRole(meeting.Guest)) {
				return "the floor has somebody of another audience"
			}
		}

		if i := s.Items[id]; n > 0 && (i.State == meeting.Done || i.State == meeting.Postponed || i.State == meeting.Withdrawn) {
			return "somebody waits on an item that is over"
		}
	}

	return ""
}
