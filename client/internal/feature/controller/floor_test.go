//go:build !js

package controller

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func TestRequestToSpeakMadeOfflineArrivesOnce(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	delegate := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	delegate.signIn(r, servertest.Delegate, false)
	delegate.Device.OpenMeeting(m.id)
	delegate.waitFor("an item to speak on", func() bool { return delegate.Speakers.Floor(m.id).CanRequestToSpeak })
	r.Stop()
	delegate.waitFor("offline", func() bool { return delegate.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })
	delegate.mustSucceed(delegate.Device.Submit(m.id, meeting.RequestFloor{Item: delegate.currentItem(m.id), Type: floor.NewPoint}))
	delegate.waitFor("his place, without the server", func() bool {
		v := delegate.Speakers.Floor(m.id)
		return v.QueuePosition == 1 && !v.CanRequestToSpeak && v.CanWithdrawRequest && v.QueueLength == 1
	})
	r.Start()
	secretary.waitFor("the wish", func() bool { return secretary.Speakers.Floor(m.id).QueueLength == 1 })
	r.DropConnections()
	secretary.Speakers.SetSpeechTimeLimit(m.id, 5*time.Minute)
	secretary.mustSucceed(secretary.Speakers.GiveFloor(m.id, servertest.Delegate, false))
	delegate.waitFor("the floor", func() bool { return delegate.Speakers.Floor(m.id).IsSpeaking })

	v := delegate.Speakers.Floor(m.id)
	if v.QueuePosition != 0 ||
		!v.Speaker.HasTimeLimit() ||
		v.Speaker.Limit != 5*time.Minute ||
		v.Speaker.Remaining(time.Now()) < 4*time.Minute {
		t.Errorf("with the floor: %+v", v)
	}

	secretary.mustSucceed(secretary.Speakers.ExtendSpeakingTime(m.id, 2*time.Minute))
	delegate.waitFor("more time", func() bool { return delegate.Speakers.Floor(m.id).Speaker.Remaining(time.Now()) > 5*time.Minute })
	delegate.mustSucceed(delegate.Speakers.EndSpeech(m.id, ""))
	secretary.waitFor("the end of the speech", func() bool { return secretary.Speakers.Floor(m.id).Speaker.ID == "" })
	delegate.mustSucceed(delegate.Device.Submit(m.id, meeting.RequestFloor{Item: delegate.currentItem(m.id), Type: floor.Reply}))
	secretary.waitFor("who spoke once", func() bool {
		v := secretary.Speakers.Floor(m.id)
		return len(v.Queue) == 1 && v.Queue[0].Times == 1 && v.Queue[0].Kind == floor.Reply
	})
	if len(secretary.noticeCodes)+len(delegate.noticeCodes) != 0 {
		t.Errorf("told: %v %v", secretary.noticeCodes, delegate.noticeCodes)
	}
}

func TestQuestionIsCalledAndAnswered(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	delegate := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	delegate.signIn(r, servertest.Delegate, false)
	delegate.Device.OpenMeeting(m.id)
	delegate.waitFor("the floor", func() bool { return delegate.Speakers.Floor(m.id).CanRequestToSpeak })
	if delegate.Speakers.Questions(m.id).CanAsk {
		t.Error("questions are enabled by default")
	}

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.EnableQuestions{On: true}))
	delegate.waitFor("questions", func() bool { return delegate.Speakers.Questions(m.id).CanAsk })
	to := delegate.Speakers.QuestionAddressees(m.id)[0].ID
	r.DropConnections()
	delegate.mustSucceed(delegate.Speakers.AskQuestion(m.id, "", to, "Bao giờ hoàn thành?"))
	secretary.waitFor("the question", func() bool { return len(secretary.Speakers.Questions(m.id).Rows) == 1 })
	if step := secretary.Chair.ConsoleView(m.id).NextStep; step.Kind != chair.StepChooseQuestion {
		t.Errorf("the step while a question waits is %+v", step)
	}

	q := secretary.Speakers.Questions(m.id).Rows[0]
	secretary.mustSucceed(secretary.Speakers.StartAnsweringQuestion(m.id, q.ID))
	delegate.waitFor("the answer", func() bool {
		rows := delegate.Speakers.Questions(m.id).Rows
		return len(rows) == 1 && rows[0].BeingAnswered && delegate.Speakers.Floor(m.id).Speaker.ID == to
	})
	secretary.waitFor("the question on the projector and beside the notes", func() bool {
		isQuestion := func(e minutes.Entry) bool { return e.Question != nil }
		entries := secretary.Minutes.Page(m.id, m.item).Entries
		return len(secretary.Chair.Projector().Questions) == 1 && slices.ContainsFunc(entries, isQuestion)
	})
	if step := secretary.Chair.ConsoleView(m.id).NextStep; step.LabelTranslationKey != "question.settle" || !step.Enabled {
		t.Errorf("the step during the answer is %+v", step)
	}

	secretary.mustSucceed(secretary.Speakers.EndSpeech(m.id, to))
	delegate.waitFor("the end", func() bool {
		return len(delegate.Speakers.Questions(m.id).Rows) == 0 && delegate.Speakers.Floor(m.id).Speaker.ID == ""
	})

	d := delegate.Speakers.Debate(m.id, m.item)
	if len(d.Speakers) != 1 || len(d.Questions) != 1 || d.Questions[0].State != floor.Answered {
		t.Errorf("the debate is %+v, want one speaker and the answered question", d)
	}
}

func TestQuestionSentAheadDoesNotHoldUpTheRunningItem(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	delegate := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 2)
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.AddItem{
		ID:      "ask",
		Type:    meeting.ItemQuestions,
		Details: meeting.ItemDetails{Title: "Hỏi đáp"},
	}))

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.EnableQuestions{On: true}))
	delegate.signIn(r, servertest.Delegate, false)
	delegate.Device.OpenMeeting(m.id)
	delegate.waitFor("questions", func() bool { return delegate.Speakers.Questions(m.id).CanAsk })
	delegate.mustSucceed(delegate.Speakers.AskQuestion(m.id, "", delegate.Speakers.QuestionAddressees(m.id)[0].ID, "Bao giờ hoàn thành?"))
	secretary.waitFor("the question", func() bool { return len(secretary.Speakers.Questions(m.id).Rows) == 1 })
	if v := secretary.Chair.ConsoleView(m.id); v.NextStep.Kind == chair.StepChooseQuestion || v.Waiting.HasPeople() {
		t.Errorf("the question holds up another item: %+v", v.Waiting)
	}

	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetItemState{Item: "ask", To: meeting.Running}))
	secretary.waitFor("the question in its item", func() bool {
		v := secretary.Chair.ConsoleView(m.id)
		return v.NextStep.Kind == chair.StepChooseQuestion && v.Waiting.HasPeople()
	})
}

func TestUnfinishedNoteKeepsItsItemAfterARestart(t *testing.T) {
	r := servertest.New(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(d, 2)
	d.waitFor("the item", func() bool { return d.Minutes.Page(m.id, m.item).Item.IsRunning })
	turn := minutes.NewTurn(meeting.Placement{At: d.Minutes.Now(m.id).Truncate(time.Millisecond)})
	turn.Text = "Đề nghị"
	d.Minutes.PutTurn(m.id, m.item, turn)
	d.mustSucceed(d.Device.Submit(m.id, meeting.AddItem{
		ID:      "next",
		Type:    meeting.ItemDiscuss,
		Details: meeting.ItemDetails{Title: "Việc khác"},
	}))

	d.mustSucceed(d.Device.Submit(m.id, meeting.SetItemState{Item: "next", To: meeting.Running}))
	d.Device.Close()

	d = startDevice(t, dir)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the next item", func() bool { return d.Speakers.Floor(m.id).Item == "next" })
	if got, _ := d.Minutes.Page(m.id, m.item).Turn(turn.ID); got.Text != turn.Text || !got.At.Equal(turn.At) {
		t.Errorf("the turn is %+v, want %+v", got, turn)
	}
}
