package meeting_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func askQuestion(id floor.QuestionID, to meeting.PersonID, text string) meeting.AskQuestion {
	return meeting.AskQuestion{Item: "alpha", Question: id, To: to, Text: text}
}

func questionState(w *meetingFixture, id floor.QuestionID) floor.QuestionState {
	q, _ := w.state.Contents["alpha"].Floor.Question(id)
	return q.State
}

// Councils accept questions by default; committees must enable them.
func TestQuestionsEnabledByDefaultInCouncils(t *testing.T) { // [C21]
	w := newOpenMeeting(t)
	wantRefusal(t, w, member, askQuestion("q1", viceChair, "Vì sao?"), meeting.BadState)
	wantRefusal(t, w, member, meeting.EnableQuestions{On: true}, meeting.NotAllowed)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	w.mustDo(t, member, askQuestion("q1", viceChair, "Vì sao?"))
	w.mustDo(t, chair, meeting.EnableQuestions{})
	wantRefusal(t, w, member, askQuestion("q2", viceChair, "Vì sao?"), meeting.BadState)
	w.mustDo(t, member, askQuestion("q1", viceChair, "Vì sao?")) // a resend
	council := newOpenMeeting(t)
	council.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "Kỳ họp", Address: meeting.Deputy}})
	council.mustDo(t, member, askQuestion("q1", viceChair, "Vì sao?"))
	council.mustDo(t, secretary, meeting.EnableQuestions{})
	wantRefusal(t, council, member, askQuestion("q2", viceChair, "Vì sao?"), meeting.BadState)
}

func TestQuestionLifecycle(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	w.mustDo(t, member, askQuestion("q1", viceChair, "Vì sao chậm?"))
	w.mustDo(t, delegate, askQuestion("q2", viceChair, "Bao giờ xong?"))
	wantRefusal(t, w, delegate, meeting.WithdrawQuestion{Item: "alpha", Question: "q1"}, meeting.NotAllowed)
	w.mustDo(t, delegate, meeting.WithdrawQuestion{Item: "alpha", Question: "q2"})
	wantRefusal(t, w, chair, meeting.CallQuestion{Item: "alpha", Question: "q2"}, meeting.BadState)
	w.mustDo(t, chair, meeting.CallQuestion{Item: "alpha", Question: "q1", Seconds: 300})

	speech := w.state.Contents["alpha"].Floor.Speech
	if questionState(w, "q1") != floor.CalledForAnswer || speech.Person != viceChair || speech.Seconds != 300 {
		t.Errorf("called: %q, %+v speaks", questionState(w, "q1"), speech)
	}

	w.mustDo(t, secondSecretary, meeting.MarkQuestionAnswered{Item: "alpha", Question: "q1"})
	if speech := w.state.Contents["alpha"].Floor.Speech; questionState(w, "q1") != floor.Answered || speech.Person != "" {
		t.Errorf("answered: %q, %+v speaks", questionState(w, "q1"), speech)
	}

	wantRefusal(t, w, member, meeting.WithdrawQuestion{Item: "alpha", Question: "q1"}, meeting.BadState)
}

func TestQuestionsAreBounded(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	long := strings.Repeat("ạ", floor.MaxQuestionText)
	wantRefusal(t, w, member, askQuestion("q", viceChair, long+"ạ"), meeting.Invalid)
	wantRefusal(t, w, member, askQuestion("q", viceChair, " "), meeting.Invalid)
	wantRefusal(t, w, member, askQuestion("no id", viceChair, "Vì sao?"), meeting.Invalid)
	wantRefusal(t, w, member, askQuestion("q", member, "Vì sao?"), meeting.NotFound)
	wantRefusal(t, w, member, askQuestion("q", meetingProjector, "Vì sao?"), meeting.NotFound)
	w.mustDo(t, member, askQuestion("q", viceChair, long))
	wantRefusal(t, w, member, askQuestion("q", viceChair, "Khác"), meeting.IDAlreadyUsed)
	wantRefusal(t, w, chair, meeting.CallQuestion{Item: "alpha", Question: "none"}, meeting.NotFound)
}

func questionIDForNumber(n int) floor.QuestionID { return floor.QuestionID("n" + strconv.Itoa(n)) }

// Withdrawn questions count toward the limit on questions per person. One person therefore cannot ask so many questions
// that the agenda item reaches its total limit.
func TestQuestionLimitPerPerson(t *testing.T) {
	for name, back := range map[string]bool{"asked": false, "taken back": true} {
		w := newOpenMeeting(t)
		w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
		for n := range floor.MaxQuestionsPerPerson {
			w.mustDo(t, member, askQuestion(questionIDForNumber(n), viceChair, "Vì sao?"))
			if back {
				w.mustDo(t, member, meeting.WithdrawQuestion{Item: "alpha", Question: questionIDForNumber(n)})
			}
		}

		wantRefusal(t, w, member, askQuestion("more", viceChair, "Vì sao?"), meeting.TooMany)
		w.mustDo(t, delegate, askQuestion("other", viceChair, "Vì sao?"))
		if questionState(w, "other") != floor.Asked {
			t.Errorf("%s: another one's question is %q", name, questionState(w, "other"))
		}
	}
}

// Only unanswered questions count towards an item's limit.
func TestQuestionLimitPerItem(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})
	w.mustDo(t, member, meeting.AskQuestion{Item: "gamma", Question: "waits", To: viceChair, Text: "Ai?"})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Running})

	for n := range floor.MaxQuestions {
		asker := meeting.PersonID("d" + strconv.Itoa(n/floor.MaxQuestionsPerPerson))
		if _, there := w.state.People[asker]; !there {
			w.mustDo(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: asker, Name: "Đại biểu"}})
		}
		w.mustDo(t, asker, askQuestion(questionIDForNumber(n), viceChair, "Vì sao?"))
	}

	wantRefusal(t, w, member, askQuestion("more", viceChair, "Vì sao?"), meeting.TooMany)
	wantRefusal(t, w, chair, meeting.CallQuestion{Item: "alpha", Question: "waits"}, meeting.TooMany)
	w.mustDo(t, chair, meeting.MarkQuestionAnswered{Item: "alpha", Question: questionIDForNumber(0)})
	w.mustDo(t, member, askQuestion("more", viceChair, "Vì sao?"))
}

// When one person answers two questions, each answer has its own time limit, and the person remains the speaker after
// the first answer.
func TestEachAnswerBySamePersonHasOwnTimeLimit(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	w.mustDo(t, member, askQuestion("q1", viceChair, "Vì sao?"))
	w.mustDo(t, delegate, askQuestion("q2", viceChair, "Bao giờ?"))
	w.mustDo(t, chair, meeting.CallQuestion{Item: "alpha", Question: "q1", Seconds: 60})
	w.now = w.now.Add(3 * time.Minute)
	speech := func() floor.Speech { return w.state.Contents["alpha"].Floor.Speech }
	second := meeting.CallQuestion{Item: "alpha", Question: "q2", Seconds: 300}
	w.mustDo(t, chair, second)
	if left := time.Duration(speech().Seconds)*time.Second - w.now.Sub(speech().Since); left != 5*time.Minute {
		t.Errorf("for the second answer there are %s", left)
	}

	w.now = w.now.Add(time.Minute)
	if events := w.mustDo(t, chair, second); len(events) > 0 { // a resend
		t.Errorf("called again: %+v", events)
	}

	w.mustDo(t, chair, meeting.MarkQuestionAnswered{Item: "alpha", Question: "q1"})
	if speech().Person != viceChair {
		t.Error("the end of the first question cuts off the second answer")
	}

	w.mustDo(t, chair, meeting.MarkQuestionAnswered{Item: "alpha", Question: "q2"})
	if speech().Person != "" {
		t.Error("all is answered, and he speaks on")
	}
}

// The chair calls a question for a person who already has the floor with a time limit. The new time limit cannot exceed
// the maximum. If the call has no time limit, the earlier limit is removed.
func TestTimeLimitWhenCurrentSpeakerIsCalledToAnswer(t *testing.T) {
	for seconds, want := range map[int]int{0: 0, floor.MaxSeconds: floor.MaxSeconds} {
		w := newOpenMeeting(t)
		w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
		w.mustDo(t, chair, meeting.GiveFloor{Item: "alpha", To: viceChair, Seconds: 60})
		w.mustDo(t, member, askQuestion("q", viceChair, "Vì sao?"))
		w.now = w.now.Add(time.Minute)
		wantRefusal(t, w, chair, meeting.CallQuestion{Item: "alpha", Question: "q", Seconds: floor.MaxSeconds + 1}, meeting.Invalid)
		w.mustDo(t, chair, meeting.CallQuestion{Item: "alpha", Question: "q", Seconds: seconds})
		if got := w.state.Contents["alpha"].Floor.Speech.Seconds; got != want {
			t.Errorf("called for %d seconds: %d", seconds, got)
		}
	}
}

func TestQuestionWaitsForALaterItem(t *testing.T) { // [C21]
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	for _, id := range []floor.QuestionID{"waits", "withdrawn", "called"} {
		w.mustDo(t, member, askQuestion(id, viceChair, "Vì sao?"))
	}

	w.mustDo(t, chair, meeting.CallQuestion{Item: "alpha", Question: "called"})
	w.now = w.now.Add(time.Hour)
	w.mustDo(t, secretary, meeting.SetAudience{
		ID:         "beta",
		Restricted: true,
		Audience:   []meeting.PersonID{chair, viceChair, member, secretary},
		Wider:      true,
	})

	w.mustDo(t, chair, meeting.SetItemState{Item: "beta", To: meeting.Running})
	w.mustDo(t, chair, meeting.AskQuestion{Item: "beta", Question: "restricted", To: viceChair, Text: "Ai?"})
	w.mustDo(t, chair, meeting.SetItemState{Item: "gamma", To: meeting.Running})

	if open := w.state.OpenQuestions(chair); len(open) != 2 || open[0].ID != "waits" || open[1].Item != "alpha" {
		t.Fatalf("open questions: %+v", open)
	}

	wantRefusal(t, w, chair, meeting.CallQuestion{Item: "gamma", Question: "restricted"}, meeting.NotFound)
	wantRefusal(t, w, chair, meeting.MarkQuestionAnswered{Item: "gamma", Question: "waits"}, meeting.BadState)
	wantRefusal(t, w, delegate, meeting.AskQuestion{Item: "gamma", Question: "waits", To: viceChair, Text: "Khác"}, meeting.IDAlreadyUsed)
	w.mustDo(t, member, meeting.WithdrawQuestion{Item: "gamma", Question: "withdrawn"})
	w.mustDo(t, chair, meeting.CallQuestion{Item: "gamma", Question: "waits"})

	f := w.state.Contents["gamma"].Floor
	if len(f.Questions) != 1 ||
		f.Questions[0].State != floor.CalledForAnswer ||
		!f.Questions[0].AskedEarlier ||
		f.Speech.Person != viceChair {
		t.Errorf("the running item has %+v", f)
	}

	if questionState(w, "waits") != floor.Moved || questionState(w, "withdrawn") != floor.Withdrawn {
		t.Errorf("the earlier item has %+v", w.state.Contents["alpha"].Floor.Questions)
	}
}

func TestSecretaryEntersAndWithdrawsAnotherPersonsQuestion(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	ask := askQuestion("q1", viceChair, "Vì sao chậm?")
	ask.Person = member
	wantRefusal(t, w, delegate, ask, meeting.NotAllowed)
	w.mustDo(t, secretary, ask)
	w.mustDo(t, secretary, ask) // a resend
	if q, _ := w.state.Contents["alpha"].Floor.Question("q1"); q.Asker != member {
		t.Errorf("asked by %q", q.Asker)
	}

	w.mustDo(t, secretary, meeting.WithdrawQuestion{Item: "alpha", Question: "q1"})
	w.mustDo(t, member, askQuestion("own", viceChair, "Bao giờ xong?"))
	wantRefusal(t, w, secretary, meeting.WithdrawQuestion{Item: "alpha", Question: "own"}, meeting.NotAllowed)
	ask.Question = "q2"
	ask.Person = "stranger"
	wantRefusal(t, w, secretary, ask, meeting.NotAllowed)
}

func TestQuestionThatArrivesAfterItsItemStillWaits(t *testing.T) { // [C21]
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
	w.mustDo(t, chair, meeting.SetItemState{Item: "alpha", To: meeting.Done})
	ask := askQuestion("q1", viceChair, "Vì sao chậm?")
	wantRefusal(t, w, member, ask, meeting.BadState) // from no known sitting
	ask.Sitting = 1
	w.mustDo(t, member, ask)
	if got := w.state.OpenQuestions(chair); len(got) != 1 || !got[0].Late {
		t.Errorf("waiting: %+v", got)
	}

	w.mustDo(t, member, meeting.WithdrawQuestion{Item: "alpha", Question: "q1"})
}

func TestSpeechOfAnAbsentMemberIsReported(t *testing.T) {
	w := newOpenMeeting(t)
	for _, c := range []meeting.Command{
		meeting.GiveFloor{Item: "alpha", To: viceChair},
		meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Left},
		meeting.GiveFloor{Item: "alpha", To: member},
		meeting.RecordPresence{People: []meeting.PersonID{member}, As: attendance.Present},
	} {
		w.now = w.now.Add(5 * time.Minute)
		w.mustDo(t, secondSecretary, c)
	}

	if got := problemsOfKind(w, meeting.AbsentSpeaker); len(got) != 1 || got[0].Person != member {
		t.Errorf("got %v", got)
	}
}

func TestQuestionIsSentAheadToTheItemForQuestions(t *testing.T) { // [C21]
	everybody := []meeting.PersonID{chair, viceChair, member, secretary}
	for name, c := range map[string]struct {
		by     meeting.PersonID
		change meeting.Command
		want   meeting.ItemID
	}{
		"it is still to come": {secretary, meeting.EnableQuestions{On: true}, "ask"},
		"it is a heading": {
			secretary,
			meeting.AddItem{ID: "sub", Parent: "ask", Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: "Đất đai"}},
			"sub",
		},
		"the addressee has another one": {
			secretary,
			meeting.AddItem{ID: "own", Type: meeting.ItemQuestions, Details: meeting.ItemDetails{Title: "Y tế", Reporter: viceChair}},
			"own",
		},
		"it is restricted":               {secretary, meeting.SetAudience{ID: "ask", Restricted: true, Audience: everybody}, "alpha"},
		"the running item is restricted": {secretary, meeting.SetAudience{ID: "alpha", Restricted: true, Audience: everybody}, "alpha"},
		"it is postponed":                {chair, meeting.SetItemState{Item: "ask", To: meeting.Postponed, Reason: "Hết giờ"}, "alpha"},
	} {
		w := newOpenMeeting(t)
		w.mustDo(t, secretary, meeting.EnableQuestions{On: true})
		w.mustDo(t, secretary, meeting.AddItem{ID: "ask", Type: meeting.ItemQuestions, Details: meeting.ItemDetails{Title: "Hỏi đáp"}})
		w.mustDo(t, c.by, c.change)

		got := w.state.ItemForQuestion(member, viceChair)
		if got != c.want {
			t.Errorf("%s: item %q, want %q", name, got, c.want)
		}

		w.mustDo(t, member, meeting.AskQuestion{Item: got, Question: "q", To: viceChair, Text: "Vì sao?", Sitting: 1})
		if w.state.OpenQuestions(chair)[0].Late {
			t.Errorf("%s: the question is late", name)
		}

		w.mustDo(t, chair, meeting.CallQuestion{Item: "alpha", Question: "q"}) // the chair need not wait
	}
}
