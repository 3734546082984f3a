package session

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

func TestAbandonedStrokeDisappearsInAQuietMeeting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := startSession(t, newFakeServer(1), cache.NewMemory(1<<20).Area("a"), nil)
		synctest.Wait()

		points, err := ink.Pack([]ink.Point{{X: 10, Y: 10}}, false)
		if err != nil {
			t.Fatal(err)
		}

		stream := protocol.InkStream(testMeetingID, "item-1", "doc")
		for range 2 { // the second segment extends the stroke's life
			s.update(func(*followUpActions) {
				s.LiveInk.receive(stream, []protocol.LiveStroke{{ID: "s", PackedPoints: points}})
			})
			time.Sleep(liveStrokeTimeout - time.Second)
		}

		if len(s.View().LiveStrokes[stream]) != 1 {
			t.Fatal("the stroke has disappeared too early")
		}

		time.Sleep(time.Second)
		synctest.Wait()
		if len(s.View().LiveStrokes) != 0 {
			t.Error("the stroke is still shown")
		}
	})
}
