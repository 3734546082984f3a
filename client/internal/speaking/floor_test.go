//go:build !js

package speaking

import (
	"testing"
	"time"

	"phonghop/client/internal/agenda/agendatest"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// What a delegate sees of the floor, and what the chair does.
func TestTheFloorAsEachSeesIt(t *testing.T) {
	m := agendatest.New(t)
	m.Item("1", 0)
	m.Do("van", meeting.Publish{})
	see := func(who meeting.PersonID) FloorView { return floorView(sceneOf(m.View(who), "m", agendatest.Noon)) }
	if v := see("ngan"); v.Item != "" || v.CanAsk {
		t.Errorf("before the sitting: %+v", v)
	}
	m.Do("tuong", meeting.OpenSitting{})
	m.Do("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	if v := see("ngan"); !v.CanAsk || v.CanEnter || v.Runs {
		t.Errorf("a delegate: %+v", v)
	}
	m.Do("ngan", meeting.RequestFloor{Item: "1", Type: floor.NewPoint})
	if v := see("ngan"); v.Turn != 1 || v.CanAsk || v.Queue != nil {
		t.Errorf("who waits: %+v", v)
	}
	if v := see("van"); !v.CanEnter || v.Runs || len(v.Queue) != 1 {
		t.Errorf("a secretary: %+v", v)
	}
	m.Do("tuong", meeting.GiveFloor{Item: "1", To: "ngan", Seconds: 180})
	if v := see("tuong"); !v.Runs || v.Speaker.ID != "ngan" || v.Mine || v.Allowed != 3*time.Minute {
		t.Errorf("the chair: %+v", v)
	}
	m.Do("tuong", meeting.CloseSpeakerList{Item: "1", On: true})
	m.Do("ngan", meeting.EndSpeech{Item: "1", Person: "ngan"})
	if v := see("ngan"); v.CanAsk || !v.CanObject {
		t.Errorf("with the list closed: %+v", v)
	}
	if v := see("tuong"); v.Allowed != 3*time.Minute {
		t.Errorf("the next one gets %v", v.Allowed)
	}
}
