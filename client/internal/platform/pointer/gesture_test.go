package pointer

import (
	"testing"
	"time"
)

func TestDoubleTapIsJudgedByEventTimes(t *testing.T) {
	r := GestureRecognizer{DetectDoubleTap: true}
	r.ProcessEvent(parseEvent(t, "0 down finger 1 5 5"))
	r.ProcessEvent(parseEvent(t, "50 up finger 1 5 5"))
	r.Tick(time.Second)
	if got := r.ProcessEvent(parseEvent(t, "150 down finger 2 8 5")); len(got) != 1 || got[0].Kind != DoubleTap {
		t.Errorf("a second tap that arrives late gives %+v", got)
	}
}
