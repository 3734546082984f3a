package session

import (
	"testing"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
)

func TestOnlyOneLayerOfAMeetingIsSubscribed(t *testing.T) {
	r := newLocalReplica(replica.Options{})
	first := meeting.LayerID{Item: "item-1", Document: "doc"}
	second := meeting.LayerID{Item: "item-2", Document: "doc"}

	for i, step := range []struct {
		layer      meeting.LayerID
		wantClosed string
	}{
		{first, ""},
		{first, ""},
		{second, inkStreamName("m", first)},
		{meeting.LayerID{}, inkStreamName("m", second)},
	} {
		if closed := r.subscribeLayer(&followUpActions{}, "m", step.layer); closed != step.wantClosed {
			t.Errorf("step %d closed %q, want %q", i, closed, step.wantClosed)
		}
	}
}
