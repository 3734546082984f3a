package session

import (
	"testing"

	"phonghop/shared/protocol"
)

// A viewport update must follow the command that turned the page, however long saving that command takes.
func TestPresenceIsSentAfterEarlierCommands(t *testing.T) {
	s := &Session{}
	c := newServerConnection(nil)
	c.queue = []queuedMessage{{protocol.Message{Type: protocol.TypeCommand}, 1}}
	c.presenceQueue = []protocol.Message{{Type: protocol.TypePresence}}
	if m, _, ok := s.nextOutgoingMessage(c, true); ok {
		t.Fatalf("%s was sent before the command was saved", m.Type)
	}

	s.cacheSaveState.savedOutboxSeq = 1
	for _, want := range []string{protocol.TypeCommand, protocol.TypePresence} {
		if m, _, ok := s.nextOutgoingMessage(c, true); !ok || m.Type != want {
			t.Errorf("next is %q, want %q", m.Type, want)
		}
	}
}
