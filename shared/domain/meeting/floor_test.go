package meeting_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func requestFloor(who meeting.PersonID, kind floor.Kind) meeting.RequestFloor {
	return meeting.RequestFloor{Item: "alpha", Person: who, Type: kind}
}

// waitingSpeakers returns who is waiting to speak on the test item "alpha".
func waitingSpeakers(w *meetingFixture) (out []meeting.PersonID) {
	for _, request := range w.state.Contents["alpha"].Floor.Requests {
		out = append(out, request.Person)
	}
	return out
}

func wantWaitingSpeakers(t *testing.T, w *meetingFixture, want ...meeting.PersonID) {
	t.Helper()
	if got := waitingSpeakers(w); !slices.Equal(got, want) {
		t.Errorf("%v wait, want %v", got, want)
	}
}

// newMeetingWithSpeaker returns a meeting in which the delegate speaks on the item "alpha" while the member and the
// guest wait.
func newMeetingWithSpeaker(t testing.TB) *meetingFixture {
	w := newOpenMeeting(t)
	for _, who := range []meeting.PersonID{delegate, member, invitedPerson} {
		w.mustDo(t, who, requestFloor("", floor.NewPoint))
	}
	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: delegate, Seconds: 300})
	return w
}

func TestFloorRequestsAreQueuedInOrder(t *testing.T) { // [C19]
	w := newOpenMeeting(t)
	w.mustDo(t, member, requestFloor("", floor.NewPoint))
	w.mustDo(t, delegate, requestFloor(delegate, floor.Reply))
	if events := w.mustDo(t, member, requestFloor("", floor.NewPoint)); len(events) != 0 {
		t.Error("a second device asked once more")
	}

	e := w.mustDo(t, secretary, requestFloor(invitedPerson, floor.NewPoint)) // a raised hand
	if e[0].By != secretary || e[0].For != invitedPerson {
		t.Errorf("by %s for %s", e[0].By, e[0].For)
	}

	w.mustDo(t, viceChair, requestFloor("", floor.PointOfOrder))
	wantWaitingSpeakers(t, w, viceChair, member, delegate, invitedPerson)
	w.mustDo(t, chair, meeting.SortFloorRequests{Item: "alpha", By: floor.ByPrecedence})
	wantWaitingSpeakers(t, w, viceChair, member, delegate, invitedPerson)
	w.mustDo(t, chair, meeting.MoveFloorRequest{Item: "alpha", Person: invitedPerson, Before: member})
	wantWaitingSpeakers(t, w, viceChair, invitedPerson, member, delegate)
	w.mustDo(t, secondSecretary, meeting.CancelFloorRequest{Item: "alpha", Person: delegate})
	w.mustDo(t, invitedPerson, meeting.CancelFloorRequest{Item: "alpha", Person: invitedPerson})
	wantWaitingSpeakers(t, w, viceChair, member)
}

// With this sort order, people who have already spoken are placed behind people who have not, regardless of who asked
// first.
func TestQueueSortedByLeastSpeakingTime(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, meeting.SortFloorRequests{Item: "alpha", By: floor.ByLeastSpoken})
	for _, who := range []meeting.PersonID{member, member, delegate} {
		w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: who})
		w.mustDo(t, who, meeting.EndSpeech{Item: "alpha", Person: who})
	}

	for _, who := range []meeting.PersonID{member, delegate, viceChair, invitedPerson} {
		w.mustDo(t, who, requestFloor("", floor.NewPoint))
	}

	wantWaitingSpeakers(t, w, viceChair, invitedPerson, delegate, member)
	if got := w.state.SpeakingStats(w.now)[member]; got.Times != 2 || got.Total != 2*time.Second {
		t.Errorf("the member spoke %+v", got)
	}
	if got := w.state.SpeakingStats(w.now.Add(24 * time.Hour)); len(got) != 0 {
		t.Errorf("spoken the day after: %+v", got)
	}
}

func TestFloorPassesToNextSpeaker(t *testing.T) {
	w := newMeetingWithSpeaker(t)
	presenter := w.state.Contents["alpha"].Presenter
	if events := w.mustDo(t, secondSecretary, meeting.GiveFloor{Item: "alpha", To: delegate}); len(events) != 0 {
		t.Error("the floor given twice is an event")
	}

	w.mustDo(t, chair, meeting.LimitSpeech{Item: "alpha", Person: delegate, Seconds: 420})
	f := w.state.Contents["alpha"].Floor
	if f.Speech.Person != delegate || f.Speech.Seconds != 420 || w.state.Contents["alpha"].Presenter != presenter {
		t.Errorf("%+v speaks, %s presents", f.Speech, w.state.Contents["alpha"].Presenter)
	}

	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member, Present: true})
	c := w.state.Contents["alpha"]
	if c.Floor.Speech.Person != member || c.Presenter != member || len(c.Floor.History) != 1 || c.Floor.History[0].Person != delegate {
		t.Errorf("%+v, presented by %s", c.Floor, c.Presenter)
	}

	wantWaitingSpeakers(t, w, invitedPerson)
	if events := w.mustDo(t, chair, meeting.EndSpeech{Item: "alpha", Person: delegate}); len(events) != 0 {
		t.Error("the end of one speech ended the next")
	}

	wantRefusal(t, w, chair, meeting.LimitSpeech{Item: "alpha", Person: delegate, Seconds: 600}, meeting.BadState)
}

// Every command that ends someone's speech emits an event in the item's stream.
func TestSpeechEndsWhenItemOrSittingStops(t *testing.T) { // [E11]
	for name, c := range map[string]struct {
		who    meeting.PersonID
		does   meeting.Command
		speaks meeting.PersonID
		wait   []meeting.PersonID
	}{
		"done":      {chair, meeting.SetItemState{Item: "alpha", To: meeting.Done}, "", nil},
		"next":      {chair, meeting.SetItemState{Item: "gamma", To: meeting.Running}, "", nil},
		"withdrawn": {chair, meeting.SetItemState{Item: "alpha", To: meeting.Withdrawn, Reason: "Chưa đủ hồ sơ"}, "", nil},
		"suspended": {chair, meeting.SetItemState{Item: "alpha", To: meeting.Suspended}, "", []meeting.PersonID{member, invitedPerson}},
		"break":     {chair, meeting.PauseSitting{}, "", []meeting.PersonID{member, invitedPerson}},
		"sitting":   {chair, meeting.EndSitting{}, "", []meeting.PersonID{member, invitedPerson}},
		"closed":    {chair, meeting.Close{}, "", nil},
		"removed":   {secretary, meeting.RemoveParticipant{Person: delegate}, "", []meeting.PersonID{member, invitedPerson}},
		"gone":      {secretary, meeting.RemoveParticipant{Person: member}, delegate, []meeting.PersonID{invitedPerson}},
		"not asked": {secretary, meeting.SetAudience{ID: "alpha"}, delegate, []meeting.PersonID{member}},
		"secret": {
			secretary,
			meeting.SetAudience{ID: "alpha", Restricted: true, Audience: []meeting.PersonID{member}},
			"",
			[]meeting.PersonID{member},
		},
		"a screen": {secretary, meeting.SetParticipant{Participant: meeting.Participant{
			Person: delegate,
			Name:   "Màn hình",
			Roles:  []meeting.Role{meeting.Projector},
		}}, "", []meeting.PersonID{member, invitedPerson}},
		"renamed": {
			secretary,
			meeting.SetParticipant{Participant: meeting.Participant{Person: delegate, Name: "Tên khác"}},
			delegate,
			[]meeting.PersonID{member, invitedPerson},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMeetingWithSpeaker(t)
			w.mustDo(t, c.who, c.does)
			f := w.state.Contents["alpha"].Floor
			if f.Speech.Person != c.speaks || (c.speaks == "") != (len(f.History) == 1) {
				t.Errorf("%q speaks, %d have", f.Speech.Person, len(f.History))
			}
			wantWaitingSpeakers(t, w, c.wait...)
		})
	}

	// Requests on a suspended item are cleared when it is postponed or withdrawn, or the meeting closes.
	for _, does := range []meeting.Command{meeting.SetItemState{Item: "alpha", To: meeting.Postponed, Reason: "Hết giờ"}, meeting.Close{}} {
		w := newMeetingWithSpeaker(t)
		w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running, Previous: meeting.Suspended})
		wantWaitingSpeakers(t, w, member, invitedPerson)
		w.mustDo(t, chair, does)
		wantWaitingSpeakers(t, w)
	}
}

func TestClosedSpeakerListAcceptsPointsOfOrder(t *testing.T) {
	w := newMeetingWithSpeaker(t)
	w.mustDo(t, chair, meeting.CloseSpeakerList{Item: "alpha", On: true})
	wantRefusal(t, w, viceChair, requestFloor("", floor.NewPoint), meeting.SpeakerListIsClosed)
	wantRefusal(t, w, secretary, requestFloor(viceChair, floor.Reply), meeting.SpeakerListIsClosed)
	w.mustDo(t, viceChair, requestFloor("", floor.PointOfOrder))
	w.mustDo(t, chair, requestFloor(secretary, floor.NewPoint))
	wantWaitingSpeakers(t, w, viceChair, member, invitedPerson, secretary)
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})
	w.mustDo(t, member, requestFloor("", floor.NewPoint)) // the item starts afresh
}

func TestFloorLimits(t *testing.T) {
	w := newDraftMeeting(t)
	for n := range floor.MaxRequestsToSpeak + 1 {
		w.mustDo(t, secretary, meeting.SetParticipant{
			Participant: meeting.Participant{Person: meeting.PersonID(fmt.Sprintf("p-%d", n)), Name: "Đại biểu"},
		})
	}

	w.mustDo(t, secretary, meeting.Publish{})
	w.mustDo(t, chair, meeting.OpenSitting{})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})

	for n := range floor.MaxRequestsToSpeak {
		w.mustDo(t, meeting.PersonID(fmt.Sprintf("p-%d", n)), requestFloor("", floor.NewPoint))
	}

	wantRefusal(t, w, meeting.PersonID(fmt.Sprintf("p-%d", floor.MaxRequestsToSpeak)), requestFloor("", floor.NewPoint), meeting.TooMany)
	w.mustDo(t, "p-7", requestFloor("", floor.PointOfOrder)) // an existing request may change its type
	for _, seconds := range []int{-1, floor.MaxSeconds + 1} {
		wantRefusal(t, w, chair, meeting.GiveFloor{Item: "alpha", To: "p-7", Seconds: seconds}, meeting.Invalid)
		wantRefusal(t, w, chair, meeting.LimitSpeech{Item: "alpha", Person: "p-7", Seconds: seconds}, meeting.Invalid)
	}

	wantRefusal(t, w, member, requestFloor("", "odd"), meeting.Invalid)
	wantRefusal(t, w, chair, requestFloor(meetingProjector, floor.NewPoint), meeting.NotFound)
	wantRefusal(t, w, chair, meeting.GiveFloor{Item: "alpha", To: outsider}, meeting.NotFound)
	wantRefusal(t, w, chair, meeting.SortFloorRequests{Item: "alpha", By: "odd"}, meeting.Invalid)
	wantRefusal(t, w, chair, meeting.MoveFloorRequest{Item: "alpha", Person: member}, meeting.NotFound)
	wantRefusal(t, w, chair, meeting.MoveFloorRequest{Item: "alpha", Person: "p-7", Before: member}, meeting.NotFound)
	wantRefusal(t, w, member, requestFloor(viceChair, floor.NewPoint), meeting.NotAllowed)
}

func TestPointOfOrderKeepsPlaceInQueue(t *testing.T) { // [C19]
	for name, end := range map[string]meeting.Command{
		"heard":     meeting.GiveFloor{Item: "alpha", To: member},
		"withdrawn": meeting.CancelFloorRequest{Item: "alpha", Person: member, Type: floor.PointOfOrder},
	} {
		t.Run(name, func(t *testing.T) {
			w := newOpenMeeting(t)
			for _, who := range []meeting.PersonID{viceChair, member, delegate} {
				w.mustDo(t, who, requestFloor("", floor.NewPoint))
			}

			w.mustDo(t, member, requestFloor("", floor.PointOfOrder))
			wantWaitingSpeakers(t, w, member, viceChair, member, delegate)
			w.mustDo(t, chair, meeting.SortFloorRequests{Item: "alpha", By: floor.ByPrecedence})
			wantWaitingSpeakers(t, w, member, viceChair, member, delegate)
			w.mustDo(t, chair, end)
			w.mustDo(t, chair, end) // from a second console
			wantWaitingSpeakers(t, w, viceChair, member, delegate)
		})
	}
}

func TestTopicCanChangeWithoutLosingPlace(t *testing.T) { // [C19]
	w := newMeetingWithSpeaker(t)
	w.mustDo(t, chair, meeting.CloseSpeakerList{Item: "alpha", On: true})
	w.mustDo(t, member, meeting.RequestFloor{Item: "alpha", Type: floor.NewPoint, Topic: " Vốn đầu tư công "})
	w.mustDo(t, secretary, requestFloor(member, floor.Reply))
	wantWaitingSpeakers(t, w, member, invitedPerson)
	if got := w.state.Contents["alpha"].Floor.Requests[0]; got.Topic != "Vốn đầu tư công" || got.Kind != floor.Reply {
		t.Errorf("request %+v", got)
	}

	wantRefusal(
		t,
		w,
		member,
		meeting.RequestFloor{Item: "alpha", Type: floor.NewPoint, Topic: strings.Repeat("a", floor.MaxTopic+1)},
		meeting.Invalid,
	)
}

// A delayed GiveFloor is refused if the person has already spoken or withdrawn their request.
func TestStaleGiveFloorIsRefused(t *testing.T) { // [C19]
	w := newMeetingWithSpeaker(t)
	w.mustDo(t, secondSecretary, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true})
	if again := w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true}); len(again) != 0 {
		t.Errorf("given twice: %v", again)
	}

	w.mustDo(t, secondSecretary, meeting.GiveFloor{Item: "alpha", To: invitedPerson, IfWaiting: true})
	if _, err := w.do(chair, meeting.GiveFloor{Item: "alpha", To: member, IfWaiting: true}); refusalCode(err) != meeting.BadState {
		t.Errorf("the speaker is cut off: %v", err)
	}

	w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: member}) // deliberately
}
