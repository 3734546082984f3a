package roster

import (
	"encoding/json"
	"fmt"
	"maps"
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
	if e.V != 1 {
		return UnknownEvent{e}, nil
	}
	return decodeByKind(e)
}

func decodeByKind(e envelope) (Event, error) {
	switch e.Kind {
	case RoomNamed{}.Kind():
		return decode[RoomNamed](e)
	case PersonSet{}.Kind():
		return decode[PersonSet](e)
	case PersonRemoved{}.Kind():
		return decode[PersonRemoved](e)
	case EmblemSet{}.Kind():
		return decode[EmblemSet](e)
	case ProfileSet{}.Kind():
		return decode[ProfileSet](e)
	case ListSet{}.Kind():
		return decode[ListSet](e)
	case GroupSet{}.Kind():
		return decode[GroupSet](e)
	case GroupRemoved{}.Kind():
		return decode[GroupRemoved](e)
	case OrgChanged{}.Kind():
		return decode[OrgChanged](e)
	case PersonLocked{}.Kind():
		return decode[PersonLocked](e)
	case FileErased{}.Kind():
		return decode[FileErased](e)
	case FileRestored{}.Kind():
		return decode[FileRestored](e)
	case DayBegun{}.Kind():
		return decode[DayBegun](e)
	case CertificateSet{}.Kind():
		return decode[CertificateSet](e)
	case HallSet{}.Kind():
		return decode[HallSet](e)
	case RuleSet{}.Kind():
		return decode[RuleSet](e)
	case RuleRemoved{}.Kind():
		return decode[RuleRemoved](e)
	case DaysOffSet{}.Kind():
		return decode[DaysOffSet](e)
	case DaysOffRemoved{}.Kind():
		return decode[DaysOffRemoved](e)
	}

	return UnknownEvent{e}, nil
}

func decode[T Event](e envelope) (Event, error) {
	var out T
	if err := json.Unmarshal(e.Data, &out); err != nil {
		return nil, fmt.Errorf("%s: %w", e.Kind, err)
	}
	return out, nil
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
