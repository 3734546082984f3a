package roster

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
)

type envelope struct {
	Kind string          `json:"kind"`
	V    int             `json:"v"`
	Data json.RawMessage `json:"data,omitempty"`
}

// UnknownEvent is an event of a kind that this version does not know. Apply skips it.
type UnknownEvent struct{ envelope }

// Kind implements Event.
func (u UnknownEvent) Kind() string { return u.envelope.Kind }

func (UnknownEvent) apply(s State) State { return s }

// eventTypeByKind is filled while the package is initialised, and never changes afterwards.
var eventTypeByKind = map[string]reflect.Type{}

// declareEvents makes events known to DecodeEvent. Call it beside them, as `var _ = declareEvents(…)`. It panics if a kind is
// declared twice.
func declareEvents(events ...Event) struct{} { //nolint:unparam // the result lets a package-level declaration call it
	for _, e := range events {
		if eventTypeByKind[e.Kind()] != nil {
			panic("event " + e.Kind() + " is declared twice")
		}
		eventTypeByKind[e.Kind()] = reflect.TypeOf(e)
	}
	return struct{}{}
}

// EncodeEvent encodes an event as {"kind":…,"v":1,"data":{…}}.
func EncodeEvent(e Event) ([]byte, error) {
	if u, ok := e.(UnknownEvent); ok {
		return json.Marshal(u.envelope)
	}
	data, err := json.Marshal(e)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", e.Kind(), err)
	}
	return json.Marshal(envelope{Kind: e.Kind(), V: 1, Data: data})
}

// DecodeEvent decodes an event. An unknown kind yields an UnknownEvent, not an error.
func DecodeEvent(b []byte) (Event, error) {
	var e envelope
	if err := json.Unmarshal(b, &e); err != nil {
		return nil, fmt.Errorf("event: %w", err)
	}

	t, ok := eventTypeByKind[e.Kind]
	if !ok || e.V != 1 {
		return UnknownEvent{e}, nil
	}

	out := reflect.New(t)
	if err := json.Unmarshal(e.Data, out.Interface()); err != nil {
		return nil, fmt.Errorf("%s: %w", e.Kind, err)
	}

	return out.Elem().Interface().(Event), nil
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
const ReducerVersion = 10

// Restore decodes a snapshot.
func Restore(b []byte) (State, error) {
	var s State
	err := json.Unmarshal(b, &s)
	return s.withDerivedPositions(), err
}
