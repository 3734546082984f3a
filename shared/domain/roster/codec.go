package roster

import (
	"encoding/json"
	"maps"

	"phonghop/shared/envelope"
)

// UnknownEvent is an event that a newer program has written. Apply skips it.
type UnknownEvent struct{ envelope.Unknown }

func (UnknownEvent) apply(s State) State { return s }

var eventTypes = envelope.Types[Event]{}

// EncodeEvent encodes an event.
func EncodeEvent(e Event) ([]byte, error) { return envelope.EncodeEvent(e) }

// DecodeEvent decodes an event. An unknown kind yields an UnknownEvent, not an error.
func DecodeEvent(data []byte) (Event, error) {
	return eventTypes.DecodeEvent(data, func(u envelope.Unknown) Event { return UnknownEvent{u} })
}

// Snapshot encodes the state.
func (s State) Snapshot() ([]byte, error) {
	s.People = maps.Clone(s.People)
	for id, p := range s.People {
		s.People[id] = p.WithoutPosition()
	}
	return json.Marshal(s)
}

// ReducerVersion is the version of the logic in Apply. Increase it when State or Apply changes: snapshots of another version
// are discarded.
const ReducerVersion = 12

// Restore decodes a snapshot.
func Restore(b []byte) (State, error) {
	var s State
	err := json.Unmarshal(b, &s)
	return s.withDerivedPositions(), err
}
