package task

import (
	"encoding/json"
	"maps"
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
	return meeting.EncodeBody(b)
}

// DecodeBody decodes an event's body. An unknown kind yields an UnknownBody, not an error.
func DecodeBody(data []byte) (Body, error) {
	return meeting.DecodeBodyOf(eventTypeByKind, data, func(e meeting.Envelope) Body { return UnknownBody{e} })
}

// EncodeCommand encodes a command.
func EncodeCommand(c Command) ([]byte, error) { return meeting.EncodeCommand(c) }

// DecodeCommand decodes a command. It returns a *meeting.Refusal for invalid JSON or an unknown kind.
func DecodeCommand(data []byte) (Command, error) {
	return meeting.DecodeCommandOf[Command](commandTypeByKind, data)
}

// CommandKinds returns all command kinds, sorted, for documentation and tests.
func CommandKinds() []string { return slices.Sorted(maps.Keys(commandTypeByKind)) }

// EventKinds returns all event kinds, sorted, for documentation and tests.
func EventKinds() []string { return slices.Sorted(maps.Keys(eventTypeByKind)) }

func newRefusal(code meeting.Code, what string) error {
	return &meeting.Refusal{Code: code, What: what}
}
