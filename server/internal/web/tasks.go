package web

import (
	"context"
	"errors"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// taskCommand executes a task command, which must be sent on the user's own task stream.
func (d *socketSession) taskCommand(ctx context.Context, m protocol.Message, refuse func(code, what string)) error {
	if m.Stream != protocol.TasksStream(d.conn.person) {
		refuse(protocol.CodeNotFound, "stream")
		return nil
	}
	cmd, err := task.DecodeCommand(m.Body)
	if err != nil {
		var refused *meeting.Refusal
		if errors.As(err, &refused) {
			refuse(string(refused.Code), refused.What)
		} else {
			refuse(protocol.CodeInvalid, "body")
		}
		return nil
	}
	r, err := d.server.Registry.Tasks().Do(ctx, engine.TaskCommand{
		Key: engine.CommandKey{Person: d.conn.person, Client: d.client, Command: m.Command}, Payload: cmd, After: m.After,
	})
	switch {
	case errors.Is(err, engine.ErrClosed), ctx.Err() != nil:
		return err
	case err != nil:
		d.server.Log.Error("cannot submit task command", "err", err)
		refuse(protocol.CodeUnavailable, "")
	case r.Code != "":
		refuse(r.Code, r.What)
	default:
		d.send(protocol.Message{Type: protocol.TypeDone, Command: m.Command, Stream: m.Stream, Positions: r.Positions})
	}
	return nil
}
