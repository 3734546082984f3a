//go:build !js

package reader

import (
	"testing"

	"phonghop/client/internal/feature/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

func TestReaderViewCountsPresenterRequests(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	if r := readerView(m.View("tuong"), "m", PresenterFollowState{}, agendatest.CommandTime); r.Phase != meeting.Open || r.Waiting.PresenterRequests != 0 {
		t.Errorf("%+v", r)
	}
	if readerView(m.View("tuong"), "m", PresenterFollowState{}, agendatest.CommandTime).CanRequestPresenterRole {
		t.Error("the chair is offered to ask for what they can take")
	}
	m.MustExecute("ngan", meeting.RequestPresenter{Item: "1"})
	if r := readerView(m.View("tuong"), "m", PresenterFollowState{}, agendatest.CommandTime); r.Waiting.PresenterRequests != 1 {
		t.Error("the chair's reader does not show the request")
	}
	if r := readerView(m.View("ngan"), "m", PresenterFollowState{}, agendatest.CommandTime); r.Waiting.PresenterRequests != 0 || !r.CanWithdrawPresenterRequest {
		t.Error("the requester is shown the request as if they could answer it")
	}
}
