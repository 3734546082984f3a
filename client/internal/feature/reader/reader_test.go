//go:build !js

package reader

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

func TestReaderViewCountsPresenterRequests(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})

	r := readerView(m.View("tuong"), "m", PresenterFollowState{}, agendatest.CommandTime)
	if r.Phase != meeting.Open || r.Waiting.PresenterRequests != 0 {
		t.Errorf("%+v", r)
	}
	if readerView(m.View("tuong"), "m", PresenterFollowState{}, agendatest.CommandTime).CanRequestPresenterRole {
		t.Error("the chair is offered to ask for what they can take")
	}

	if !readerView(
		m.OfflineView("ngan", meeting.RequestPresenter{Item: "1"}),
		"m",
		PresenterFollowState{},
		agendatest.CommandTime,
	).IsPresenterRequestUnsent {
		t.Error("a queued request looks sent")
	}

	if r := readerView(m.View("tuong"), "m", PresenterFollowState{}, agendatest.CommandTime); r.Waiting.PresenterRequests != 1 {
		t.Error("the chair's reader does not show the request")
	}

	if r := readerView(
		m.View("ngan"),
		"m",
		PresenterFollowState{},
		agendatest.CommandTime,
	); r.Waiting.PresenterRequests != 0 || !r.CanWithdrawPresenterRequest {
		t.Error("the requester is shown the request as if they could answer it")
	}
}

func TestReaderTellsOfARunningItemWithoutDocuments(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.AddItem("2", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})

	var follow PresenterFollowState
	for _, step := range []struct {
		item meeting.ItemID
		want string
	}{{"1", ""}, {"2", "2"}} {
		m.MustExecute("tuong", meeting.SetItemState{Item: step.item, To: meeting.Running})
		follow = follow.Update(m.View("ngan").Meetings["m"])
		if r := readerView(m.View("ngan"), "m", follow, agendatest.CommandTime); r.ItemMovedOnTo != step.want || r.Position.Item != "1" {
			t.Errorf("in item %s: ItemMovedOnTo = %q at %+v", step.item, r.ItemMovedOnTo, r.Position)
		}
	}
}
