package meeting

import (
	"encoding/json"

	"phonghop/shared/envelope"
)

// UnknownBody is an event that a newer program has written. Apply skips it.
type UnknownBody struct{ envelope.Unknown }

// EncodeBody encodes an event's body.
func EncodeBody(b Body) ([]byte, error) { return envelope.EncodeEvent(b) }

// DecodeBody decodes an event's body. An unknown kind yields an UnknownBody, not an error.
func DecodeBody(data []byte) (Body, error) {
	return eventTypes.DecodeEvent(data, func(u envelope.Unknown) Body { return UnknownBody{u} })
}

// EncodeCommand encodes a command.
func EncodeCommand(c Command) ([]byte, error) { return envelope.EncodeCommand(c) }

// DecodeCommand decodes a command. It returns a *Refusal for invalid JSON or an unknown kind.
func DecodeCommand(data []byte) (Command, error) { return DecodeCommandOf(clientCommandTypes, data) }

// DecodeCommandOf is DecodeCommand for any set of commands.
func DecodeCommandOf[T envelope.Body](types envelope.Types[T], data []byte) (none T, err error) {
	var e envelope.Envelope
	if err := json.Unmarshal(data, &e); err != nil {
		return none, newRefusal(Invalid, "command is not JSON")
	}
	if types[e.Kind] == nil {
		return none, newRefusal(UnknownKind, "command")
	}

	c, err := types.Decode(e)
	if err != nil {
		return none, newRefusal(Invalid, e.Kind)
	}

	return c, nil
}

// CommandKinds returns the kinds of all commands that clients may send, sorted, for documentation and tests.
func CommandKinds() []string { return clientCommandTypes.Kinds() }

// EventKinds returns all event kinds, sorted, for documentation and tests.
func EventKinds() []string { return eventTypes.Kinds() }
