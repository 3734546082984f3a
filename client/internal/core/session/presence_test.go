package session

import (
	"sync"
	"testing"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/protocol"
)

func TestReceivedViewportIsLimitedToThePage(t *testing.T) {
	p := newPresence(&sync.Mutex{}, nil, time.Now)
	var before, after View
	p.addToView(&before)

	m := replica.Presence{Stream: "item"}
	m.Kind = protocol.PresenceKindPresenterViewport
	m.ViewportTop = 0.75
	m.ViewportHeight = 2
	p.receive(m)

	p.addToView(&after)
	if got := after.Viewports["item"]; got.Top != 0.75 || got.Height != 0.25 {
		t.Errorf("viewport: %+v", got)
	}
	if len(before.Viewports) != 0 {
		t.Error("an earlier view was modified")
	}
}
