package task

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/envelope"
)

// UnknownBody is an event that a newer program has written. Apply skips it.
type UnknownBody struct{ envelope.Unknown }

// TaskID implements Body. It returns "", since the task is unknown.
func (UnknownBody) TaskID() ID { return "" }

// EncodeBody encodes an event's body.
func EncodeBody(b Body) ([]byte, error) { return envelope.EncodeEvent(b) }

// DecodeBody decodes an event's body. An unknown kind yields an UnknownBody, not an error.
func DecodeBody(data []byte) (Body, error) {
	return eventTypes.DecodeEvent(data, func(u envelope.Unknown) Body { return UnknownBody{u} })
}

// EncodeCommand encodes a command.
func EncodeCommand(c Command) ([]byte, error) { return envelope.EncodeCommand(c) }

// DecodeCommand decodes a command. It returns a *meeting.Refusal for invalid JSON or an unknown kind.
func DecodeCommand(data []byte) (Command, error) { return meeting.DecodeCommandOf(commandTypes, data) }

// CommandKinds returns all command kinds, sorted, for documentation and tests.
func CommandKinds() []string { return commandTypes.Kinds() }

// EventKinds returns all event kinds, sorted, for documentation and tests.
func EventKinds() []string { return eventTypes.Kinds() }

func newRefusal(code meeting.Code, what string) error {
	return &meeting.Refusal{Code: code, What: what}
}
