package ws

import (
	"context"
	"encoding/json"
	"errors"

	"golang.org/x/time/rate"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/privatenotes"
	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// socketSession is the protocol state of one WebSocket connection.
type socketSession struct {
	handler              *Handler
	conn                 *conn
	clientID             string // set by the hello
	helloReceived        bool
	subscribedStreams    map[string]struct{}
	subscribeRateLimiter *rate.Limiter // each response may be large
}

func newSocketSession(h *Handler, c *conn) *socketSession {
	return &socketSession{
		handler:              h,
		conn:                 c,
		subscribedStreams:    map[string]struct{}{},
		subscribeRateLimiter: rate.NewLimiter(messagesPerSecond, protocol.MaxStreams),
	}
}

func (s *socketSession) handle(ctx context.Context, m protocol.Message) error {
	if !s.helloReceived {
		return s.handleHello(ctx, m)
	}
	if err := s.conn.extendReadDeadline(); err != nil {
		return err
	}

	if m.Type == protocol.TypeCommand || m.Type == protocol.TypeSubscribe { // otherwise the next ping checks it
		if code := s.conn.sessionCloseCode(); code != 0 {
			return closeError(code)
		}
	}

	switch m.Type {
	case protocol.TypeSubscribe:
		return s.subscribe(ctx, m.StreamPositions)
	case protocol.TypeUnsubscribe:
		for _, position := range m.StreamPositions {
			delete(s.subscribedStreams, position.Stream)
			if name, ok := protocol.ParseStream(position.Stream); ok && name.Kind == protocol.StreamPrivateNotes {
				s.handler.Notes.Unsubscribe(s.conn, name.Meeting)
				continue
			}
			if err := s.handler.Registry.Unsubscribe(ctx, s.conn, position.Stream); err != nil {
				return err
			}
		}

		return nil
	case protocol.TypeCommand:
		return s.handleCommand(ctx, m)
	case protocol.TypePresence:
		var p protocol.Presence
		if json.Unmarshal(m.Body, &p) != nil {
			return closeError(protocol.CloseInvalidMessage)
		}
		return s.handler.Registry.SendPresence(ctx, s.conn, m.Stream, p)
	}

	return closeError(protocol.CloseInvalidMessage)
}

func (s *socketSession) handleHello(ctx context.Context, m protocol.Message) error {
	switch {
	case m.Type != protocol.TypeHello:
		return closeError(protocol.CloseInvalidMessage)
	case m.Version != protocol.Version:
		return closeError(protocol.CloseVersionMismatch)
	case !text.ValidID(m.ClientID):
		return closeError(protocol.CloseInvalidMessage)
	}

	if err := s.handler.Hub.registerClient(ctx, s.conn, m.ClientID); err != nil {
		return err
	}

	s.helloReceived = true
	s.clientID = m.ClientID
	s.handler.Devices.MarkSeen(s.conn.sessionID, func(c *DeviceRecord) { s.conn.recordClientInfo(c, m.Program) })

	if !s.conn.isOnServerHost {
		s.handler.Registry.Clock().Report(s.conn.personID, m.Now)
	}
	if code := s.conn.sessionCloseCode(); code != 0 && s.conn.ctx.Err() == nil { // the report may have ended the doubt that kept it valid
		return closeError(code)
	}
	if err := s.conn.extendReadDeadline(); err != nil {
		return err
	}

	s.send(protocol.Message{
		Type:           protocol.TypeWelcome,
		Version:        protocol.Version,
		Now:            s.handler.Registry.Now(),
		Person:         s.conn.personID,
		Room:           s.handler.RoomID,
		Program:        s.handler.ProgramVersion,
		Address:        s.conn.advertisedAddress,
		StandbyAddress: s.handler.fallbackAddress(),
		RenderVersion:  document.DeviceCacheVersion,
	})

	return s.subscribe(ctx, m.StreamPositions)
}

func (s *socketSession) subscribe(ctx context.Context, positions []protocol.Position) error {
	for _, position := range positions {
		if err := s.subscribeRateLimiter.Wait(ctx); err != nil {
			return err
		}

		if _, ok := s.subscribedStreams[position.Stream]; !ok && len(s.subscribedStreams) >= protocol.MaxStreams {
			s.send(protocol.Message{Type: protocol.TypeStream, Stream: position.Stream, Code: protocol.CodeTooMany})
			continue
		}

		s.subscribedStreams[position.Stream] = struct{}{}
		if err := s.subscribeOne(ctx, position); err != nil {
			return err
		}
	}

	return nil
}

// subscribeOne subscribes the connection to one event stream. The private notes service handles streams of notes, and
// the meeting engine handles all other streams.
func (s *socketSession) subscribeOne(ctx context.Context, position protocol.Position) error {
	if name, ok := protocol.ParseStream(position.Stream); ok && name.Kind == protocol.StreamPrivateNotes {
		return s.handler.Notes.Subscribe(ctx, s.conn, position)
	}
	return s.handler.Registry.Subscribe(ctx, s.conn, position)
}

func (s *socketSession) handleCommand(ctx context.Context, m protocol.Message) error {
	refuse := func(code, what string) {
		s.send(protocol.Message{
			Type:    protocol.TypeCommandRefused,
			Command: m.Command,
			Stream:  m.Stream,
			Code:    code,
			What:    what,
		})
	}

	if !text.ValidID(m.Command) || (m.PreviousCommandID != "" && !text.ValidID(m.PreviousCommandID)) {
		return closeError(protocol.CloseInvalidMessage)
	}

	name, ok := protocol.ParseStream(m.Stream)
	if ok && name.Kind == protocol.StreamTasks {
		return s.handleTaskCommand(ctx, m, refuse)
	}

	if !ok || name.Meeting == "" {
		refuse(protocol.CodeInvalid, "stream")
		return nil
	}

	cmd, err := meeting.DecodeCommand(m.Body)
	if err != nil {
		refuse(decodingRefusal(err))
		return nil
	}

	if name.Kind == protocol.StreamPrivateNotes {
		return s.handleNoteCommand(ctx, m, name.Meeting, cmd, refuse)
	}

	err = s.handler.Registry.Submit(ctx, name.Meeting, engine.Command{
		Key:            engine.CommandKey{PersonID: s.conn.personID, ClientID: s.clientID, CommandID: m.Command},
		Actor:          meeting.Actor{Person: meeting.PersonID(s.conn.personID)},
		Payload:        cmd,
		AfterCommandID: m.PreviousCommandID,
		OnResult: func(res engine.CommandResult) {
			if res.Code != "" {
				refuse(res.Code, res.RefusalSubject)
				return
			}
			s.send(protocol.Message{
				Type:                  protocol.TypeCommandDone,
				Command:               m.Command,
				Stream:                m.Stream,
				PositionsAfterCommand: res.Positions,
			})
		},
	})
	if err == nil || errors.Is(err, engine.ErrClosed) || ctx.Err() != nil {
		return err
	}

	s.handler.Log.Error("cannot submit command", "err", err)
	refuse(protocol.CodeUnavailable, "")
	return nil
}

// handleNoteCommand executes a command on the user's private notes.
func (s *socketSession) handleNoteCommand(
	ctx context.Context,
	m protocol.Message,
	meetingID string,
	cmd meeting.Command,
	refuse func(code, what string),
) error {
	positions, err := s.handler.Notes.Submit(ctx, privatenotes.Command{
		NotebookID:     privatenotes.NotebookID{Person: s.conn.personID, Meeting: meetingID},
		Client:         s.clientID,
		Command:        m.Command,
		Payload:        cmd,
		AfterCommandID: m.PreviousCommandID,
	})

	var refused *meeting.Refusal
	switch {
	case err == nil:
		s.send(protocol.Message{
			Type:                  protocol.TypeCommandDone,
			Command:               m.Command,
			Stream:                m.Stream,
			PositionsAfterCommand: positions,
		})
	case errors.As(err, &refused):
		refuse(string(refused.Code), refused.What)
	case errors.Is(err, engine.ErrStorageFull):
		refuse(protocol.CodeStorageFull, "")
	case errors.Is(err, privatenotes.ErrOutOfOrder):
		refuse(protocol.CodeUnavailable, "previous_command_id")
	case errors.Is(err, engine.ErrClosed), ctx.Err() != nil:
		return err
	default:
		s.handler.Log.Error("cannot save private note", "err", err)
		refuse(protocol.CodeUnavailable, "")
	}

	return nil
}

// send sends a message to this connection only.
func (s *socketSession) send(m protocol.Message) { s.conn.Send(m) }

// handleTaskCommand executes a command that changes a task. The message must be addressed to the event stream of the
// sender's own tasks.
func (s *socketSession) handleTaskCommand(ctx context.Context, m protocol.Message, refuse func(code, what string)) error {
	if m.Stream != protocol.TasksStream(s.conn.personID) {
		refuse(protocol.CodeNotFound, "stream")
		return nil
	}

	cmd, err := task.DecodeCommand(m.Body)
	if err != nil {
		refuse(decodingRefusal(err))
		return nil
	}

	result, err := s.handler.Registry.Tasks().Do(ctx, engine.TaskCommand{
		Key:            engine.CommandKey{PersonID: s.conn.personID, ClientID: s.clientID, CommandID: m.Command},
		Payload:        cmd,
		AfterCommandID: m.PreviousCommandID,
	})

	switch {
	case errors.Is(err, engine.ErrClosed), ctx.Err() != nil:
		return err
	case err != nil:
		s.handler.Log.Error("cannot submit task command", "err", err)
		refuse(protocol.CodeUnavailable, "")
	case result.Code != "":
		refuse(result.Code, result.RefusalSubject)
	default:
		s.send(protocol.Message{
			Type:                  protocol.TypeCommandDone,
			Command:               m.Command,
			Stream:                m.Stream,
			PositionsAfterCommand: result.Positions,
		})
	}

	return nil
}

// decodingRefusal returns the refusal of a command that cannot be decoded.
func decodingRefusal(err error) (code, what string) {
	if refused, ok := errors.AsType[*meeting.Refusal](err); ok {
		return string(refused.Code), refused.What
	}
	return protocol.CodeInvalid, "body"
}
