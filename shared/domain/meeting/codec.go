package meeting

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
	V    int             `json:"v,omitempty"`
	Data json.RawMessage `json:"data,omitempty"`
}

// UnknownBody is an event of an unknown kind or version, written by a newer program. Apply skips it, and it is
// re-encoded unchanged.
type UnknownBody struct{ Envelope }

// Kind implements Body.
func (u UnknownBody) Kind() string { return u.Envelope.Kind }

// EncodeBody encodes an event's body.
func EncodeBody(b Body) ([]byte, error) {
	if u, ok := b.(UnknownBody); ok {
		return json.Marshal(u.Envelope)
	}
	return encode(b.Kind(), 1, b)
}

// DecodeBody decodes an event's body. An unknown kind yields an UnknownBody, not an error.
func DecodeBody(data []byte) (Body, error) {
	return DecodeBodyOf(eventTypeByKind, data, func(e Envelope) Body { return UnknownBody{e} })
}

// DecodeBodyOf is DecodeBody for any log of Envelopes. The types must implement T. unknown wraps an event of another kind or version.
func DecodeBodyOf[T any](typeByKind map[string]reflect.Type, data []byte, unknown func(Envelope) T) (none T, err error) {
	var e Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return none, fmt.Errorf("event: %w", err)
	}

	t, ok := typeByKind[e.Kind]
	if !ok || e.V != 1 {
		return unknown(e), nil
	}

	return decode[T](t, e)
}

// EncodeCommand encodes a command.
func EncodeCommand(c Command) ([]byte, error) { return encode(c.Kind(), 0, c) }

// DecodeCommand decodes a command. It returns a *Refusal for invalid JSON or an unknown kind.
func DecodeCommand(data []byte) (Command, error) {
	return DecodeCommandOf[Command](clientCommandByKind, data)
}

// DecodeCommandOf is DecodeCommand for any set of commands. The types must implement T.
func DecodeCommandOf[T any](typeByKind map[string]reflect.Type, data []byte) (none T, err error) {
	var e Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return none, newRefusal(Invalid, "command is not JSON")
	}

	t, ok := typeByKind[e.Kind]
	if !ok {
		return none, newRefusal(UnknownKind, "command")
	}

	c, err := decode[T](t, e)
	if err != nil {
		return none, newRefusal(Invalid, e.Kind)
	}

	return c, nil
}

func encode(kind string, v int, body any) ([]byte, error) {
	data, err := json.Marshal(body)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	if string(data) == "{}" {
		data = nil
	}
	return json.Marshal(Envelope{Kind: kind, V: v, Data: data})
}

func decode[T any](t reflect.Type, e Envelope) (T, error) {
	var none T
	p := reflect.New(t)
	if len(e.Data) > 0 {
		if err := json.Unmarshal(e.Data, p.Interface()); err != nil {
			return none, fmt.Errorf("%s: %w", e.Kind, err)
		}
	}
	return p.Elem().Interface().(T), nil
}

// CommandKinds returns the kinds of all commands that clients may send, sorted, for documentation and tests.
func CommandKinds() []string { return slices.Sorted(maps.Keys(clientCommandByKind)) }

// EventKinds returns all event kinds, sorted, for documentation and tests.
func EventKinds() []string { return slices.Sorted(maps.Keys(eventTypeByKind)) }
