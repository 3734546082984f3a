//go:build !js

package controller

import (
	"testing"
	"time"

	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/floor"
)

// A wish to speak that was given without the server reaches the chair once, and the floor goes on from there.
func TestAWishToSpeakOutlivesTheNetwork(t *testing.T) {
	r := servertest.New(t)
	desk, delegate := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 2)
	delegate.enter(r, servertest.Delegate, false)
	delegate.OpenMeeting(m.id)
	delegate.until("an item to speak on", func() bool { return delegate.Floor(m.id).CanAsk })
	r.Stop()
	delegate.until("offline", func() bool { return delegate.Meeting(m.id).Status.Link == session.Offline })
	delegate.ok(delegate.AskFloor(m.id, "", floor.NewPoint))
	delegate.until("his place, without the server", func() bool {
		v := delegate.Floor(m.id)
		return v.Turn == 1 && !v.CanAsk && v.CanDrop && v.Waiting == 1
	})
	r.Start()
	desk.until("the wish", func() bool { return desk.Floor(m.id).Waiting == 1 })
	r.Cut()
	desk.AllowFloor(m.id, 5*time.Minute)
	desk.ok(desk.GiveFloor(m.id, servertest.Delegate, false))
	delegate.until("the floor", func() bool { return delegate.Floor(m.id).Mine })
	if v := delegate.Floor(m.id); v.Turn != 0 || !v.Speaker.Limited || v.Speaker.Left > 5*time.Minute || v.Speaker.Left < 4*time.Minute {
		t.Errorf("with the floor: %+v", v)
	}
	desk.ok(desk.ExtendFloor(m.id, 2*time.Minute))
	delegate.until("more time", func() bool { return delegate.Floor(m.id).Speaker.Left > 5*time.Minute })
	delegate.ok(delegate.EndFloor(m.id, ""))
	desk.until("the end of the speech", func() bool { return desk.Floor(m.id).Speaker.ID == "" })
	delegate.ok(delegate.AskFloor(m.id, "", floor.Reply))
	desk.until("who spoke once", func() bool {
		v := desk.Floor(m.id)
		return len(v.Queue) == 1 && v.Queue[0].Times == 1 && v.Queue[0].Kind == floor.Reply
	})
	if len(desk.codes)+len(delegate.codes) != 0 {
		t.Errorf("told: %v %v", desk.codes, delegate.codes)
	}
}

func TestAQuestionIsAnsweredBeforeTheRoom(t *testing.T) {
	r := servertest.New(t)
	desk, delegate := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	m := prepare(desk, 2)
	delegate.enter(r, servertest.Delegate, false)
	delegate.OpenMeeting(m.id)
	delegate.until("the floor", func() bool { return delegate.Floor(m.id).CanAsk })
	if delegate.Questions(m.id).CanAsk {
		t.Error("a committee takes questions without having said so")
	}
	desk.ok(desk.UseQuestions(m.id, true))
	delegate.until("questions", func() bool { return delegate.Questions(m.id).CanAsk })
	to := delegate.QuestionPeople(m.id)[0].ID
	r.Cut()
	delegate.ok(delegate.AskQuestion(m.id, to, "Bao giờ hoàn thành?"))
	desk.until("the question", func() bool { return len(desk.Questions(m.id).Rows) == 1 })
	q := desk.Questions(m.id).Rows[0]
	desk.ok(desk.CallQuestion(m.id, q.ID))
	delegate.until("the answer", func() bool {
		rows := delegate.Questions(m.id).Rows
		return len(rows) == 1 && rows[0].Answering && delegate.Floor(m.id).Speaker.ID == to
	})
	desk.ok(desk.SettleQuestion(m.id, q.ID))
	delegate.until("the end", func() bool { return len(delegate.Questions(m.id).Rows) == 0 && delegate.Floor(m.id).Speaker.ID == "" })
}
