package session

import (
	"testing"

	"phonghop/shared/protocol"
)

// A viewport update must follow the command that turned the page, however long saving that command takes.
func TestPresenceIsSentAfterEarlierCommands(t *testing.T) {
	q := newSendQueue()
	q.add(1, protocol.Message{Type: protocol.TypeCommand})
	q.addPresence("stream", protocol.Presence{Kind: protocol.PresenceKindPresenterViewport})
	if m, _, ok := q.next(0, true); ok {
		t.Fatalf("%s was sent before the command was saved", m.Type)
	}

	for _, want := range []string{protocol.TypeCommand, protocol.TypePresence} {
		if m, _, ok := q.next(1, true); !ok || m.Type != want {
			t.Errorf("next is %q, want %q", m.Type, want)
		}
	}
}
