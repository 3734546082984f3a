package task

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"phonghop/shared/domain/meeting"
)

// UnknownBody is an event of an unknown kind or version, written by a newer program. Apply skips it, and it is
// re-encoded unchanged.
type UnknownBody struct{ meeting.Envelope }

// Kind implements Body.
func (u UnknownBody) Kind() string { return u.Envelope.Kind }

// TaskID implements Body. It returns "", since the task is unknown.
func (UnknownBody) TaskID() ID { return "" }

// EncodeBody encodes an event's body as {"kind":…,"v":1,"data":{…}}.
func EncodeBody(b Body) ([]byte, error) {
	if u, ok := b.(UnknownBody); ok {
		return json.Marshal(u.Envelope)
	}
	return encode(b.Kind(), 1, b)
}

// DecodeBody decodes an event's body. An unknown kind yields an UnknownBody, not an error.
func DecodeBody(data []byte) (Body, error) {
	var e meeting.Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return nil, fmt.Errorf("event: %w", err)
	}

	t, ok := eventTypeByKind[e.Kind]
	if !ok || e.V != 1 {
		return UnknownBody{e}, nil
	}

	return decode[Body](t, e)
}

// EncodeCommand encodes a command.
func EncodeCommand(c Command) ([]byte, error) { return encode(c.Kind(), 0, c) }

// DecodeCommand decodes a command. It returns a *meeting.Refusal for invalid JSON or an unknown kind.
func DecodeCommand(data []byte) (Command, error) {
	var e meeting.Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return nil, newRefusal(meeting.Invalid, "command is not JSON")
	}

	t, ok := commandTypeByKind[e.Kind]
	if !ok {
		return nil, newRefusal(meeting.UnknownKind, "command")
	}

	c, err := decode[Command](t, e)
	if err != nil {
		return nil, newRefusal(meeting.Invalid, e.Kind)
	}

	return c, nil
}

func encode(kind string, v int, body any) ([]byte, error) {
	data, err := json.Marshal(body)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", kind, err)
	}
	return json.Marshal(meeting.Envelope{Kind: kind, V: v, Data: data})
}

func decode[T any](t reflect.Type, e meeting.Envelope) (T, error) {
	var none T
	p := reflect.New(t)
	if len(e.Data) > 0 {
		if err := json.Unmarshal(e.Data, p.Interface()); err != nil {
			return none, fmt.Errorf("%s: %w", e.Kind, err)
		}
	}
	return p.Elem().Interface().(T), nil
}

// CommandKinds returns all command kinds, sorted, for documentation and tests.
func CommandKinds() []string { return slices.Sorted(maps.Keys(commandTypeByKind)) }

// EventKinds returns all event kinds, sorted, for documentation and tests.
func EventKinds() []string { return slices.Sorted(maps.Keys(eventTypeByKind)) }

func newRefusal(code meeting.Code, what string) error {
	return &meeting.Refusal{Code: code, What: what}
}
