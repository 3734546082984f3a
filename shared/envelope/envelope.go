// Package envelope encodes and decodes the commands and events of meetings, tasks and the roster.
package envelope

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// Envelope is the wire and storage format of a command or event: {"kind":…,"v":…,"data":{…}}.
type Envelope struct {
	Kind string          `json:"kind"`
	V    int             `json:"v,omitempty"` // 1 for an event, 0 for a command
	Data json.RawMessage `json:"data,omitempty"`
}

// Body is a command, or the body of an event.
type Body interface{ Kind() string }

// Unknown is an event of an unknown kind or version, written by a newer program. It is encoded again unchanged.
type Unknown struct{ envelope Envelope }

// Kind implements Body.
func (u Unknown) Kind() string { return u.envelope.Kind }

func (u Unknown) original() Envelope { return u.envelope }

// EncodeEvent encodes an event's body, which may embed an Unknown.
func EncodeEvent(b Body) ([]byte, error) {
	if u, ok := b.(interface{ original() Envelope }); ok {
		return json.Marshal(u.original())
	}
	return encode(b, 1)
}

// EncodeCommand encodes a command.
func EncodeCommand(b Body) ([]byte, error) { return encode(b, 0) }

func encode(b Body, v int) ([]byte, error) {
	data, err := json.Marshal(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", b.Kind(), err)
	}
	if string(data) == "{}" {
		data = nil
	}
	return json.Marshal(Envelope{Kind: b.Kind(), V: v, Data: data})
}

// Types maps kinds to types that implement T. It is filled while its package is initialised, and never changes afterwards.
type Types[T Body] map[string]reflect.Type

// Declare adds the types of the values. Call it beside them, as `var _ = events.Declare(…)`. It panics if a kind is declared twice.
func (types Types[T]) Declare(values ...T) struct{} {
	for _, value := range values {
		if types[value.Kind()] != nil {
			panic(value.Kind() + " is declared twice")
		}
		types[value.Kind()] = reflect.TypeOf(value)
	}
	return struct{}{}
}

// Kinds returns the declared kinds, sorted.
func (types Types[T]) Kinds() []string { return slices.Sorted(maps.Keys(types)) }

// DecodeEvent decodes an event's body. An unknown kind or version is no error; the result is then that of unknown.
func (types Types[T]) DecodeEvent(data []byte, unknown func(Unknown) T) (none T, err error) {
	var e Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return none, fmt.Errorf("event: %w", err)
	}

	if types[e.Kind] == nil || e.V != 1 {
		return unknown(Unknown{e}), nil
	}

	return types.Decode(e)
}

// Decode returns the value in an envelope, whose kind must be declared.
func (types Types[T]) Decode(e Envelope) (none T, err error) {
	p := reflect.New(types[e.Kind])
	if len(e.Data) > 0 {
		if err := json.Unmarshal(e.Data, p.Interface()); err != nil {
			return none, fmt.Errorf("%s: %w", e.Kind, err)
		}
	}
	return p.Elem().Interface().(T), nil
}
