//go:build !js

package speakers

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/client/replica"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestFloorViewByRole(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})

	see := func(who meeting.PersonID) SpeakerQueueView {
		return floorView(agenda.NewMeetingContext(m.View(who), "m", agendatest.CommandTime))
	}
	if v := see("ngan"); v.Item != "" || v.CanRequestToSpeak {
		t.Errorf("before the sitting: %+v", v)
	}

	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	if v := see("ngan"); !v.CanRequestToSpeak || v.CanAddSpeakers || v.CanGiveFloor {
		t.Errorf("a delegate: %+v", v)
	}

	m.MustExecute("ngan", meeting.RequestFloor{Item: "1", Type: floor.NewPoint})
	if v := see("ngan"); v.QueuePosition != 1 || v.CanRequestToSpeak || len(v.Queue) != 1 {
		t.Errorf("who waits: %+v", v)
	}
	if v := see("van"); !v.CanAddSpeakers || v.CanGiveFloor || len(v.Queue) != 1 {
		t.Errorf("a secretary: %+v", v)
	}

	m.MustExecute("tuong", meeting.GiveFloor{Item: "1", To: "ngan", Seconds: 180})
	if v := see("tuong"); !v.CanGiveFloor || v.Speaker.ID != "ngan" || v.IsSpeaking || v.TimeLimit != 3*time.Minute {
		t.Errorf("the chair: %+v", v)
	}

	m.MustExecute("tuong", meeting.CloseSpeakerList{Item: "1", On: true})
	m.MustExecute("ngan", meeting.EndSpeech{Item: "1", Person: "ngan"})
	if v := see("ngan"); v.CanRequestToSpeak || !v.CanRaisePointOfOrder {
		t.Errorf("with the list closed: %+v", v)
	}
	if v := see("tuong"); v.TimeLimit != 3*time.Minute {
		t.Errorf("the next one gets %v", v.TimeLimit)
	}
}

func TestRequestAndQuestionAreUnsentWhileOffline(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("van", meeting.EnableQuestions{On: true})

	queue := func(cmd meeting.Command) agenda.MeetingContext {
		return agenda.NewMeetingContext(m.OfflineView("ngan", cmd), "m", agendatest.CommandTime)
	}
	if !floorView(queue(meeting.RequestFloor{Item: "1", Type: floor.NewPoint})).IsRequestUnsent {
		t.Error("the request to speak looks registered")
	}

	c := queue(meeting.AskQuestion{Item: "1", Question: "q", To: "van", Text: "Bao giờ?"})
	if !questionsView(c).Rows[0].IsUnsent || floorView(c).IsRequestUnsent {
		t.Error("only the question should be unsent")
	}
}

func TestRefusedQuestionIsKeptUntilDiscarded(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	d := devicetest.New(t, m.View("ngan"), agendatest.CommandTime)
	svc := New(d)
	d.SimulateSignIn()
	question := meeting.AskQuestion{Item: "1", Question: "q", To: "van", Text: "Bao giờ?"}
	svc.onCommandRefused(replica.RefusedCommand{Stream: protocol.MeetingStream("m"), Command: question, Code: string(meeting.BadState)})
	svc.onLoginStart(d.CurrentLogin()) // as after a restart
	if got := svc.Questions("m").Refused; len(got) != 1 || got[0].Text != question.Text || got[0].Addressee.Name != "Vân" {
		t.Fatalf("got %+v", got)
	}

	svc.DiscardRefusedQuestion("m", "q")
	if got := svc.Questions("m").Refused; len(got) != 0 {
		t.Errorf("after discarding: %+v", got)
	}
}

func TestExtraTimeIsForOneSpeaker(t *testing.T) {
	m := agendatest.NewSitting(t, agendatest.Size{People: 4, Items: 1})
	m.MustExecute("tuong", meeting.GiveFloor{Item: agendatest.Item(0), To: "ngan", Seconds: 300})
	d := devicetest.New(t, m.View("tuong"), agendatest.CommandTime)
	svc := New(d)
	d.SimulateSignIn()
	if err := svc.ExtendSpeakingTime("m", 2*time.Minute); err != nil {
		t.Fatal(err)
	}

	m.MustExecute("tuong", d.TakeCommands()[0])
	d.SetView(m.View("tuong"))
	if svc.Floor("m").TimeLimit != 5*time.Minute {
		t.Errorf("the next speaker gets %v", svc.Floor("m").TimeLimit)
	}
}
