package session

import (
	"errors"
	"slices"

	"github.com/google/uuid"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Submit validates a command locally and queues it for sending. A meeting.Create also subscribes to the meeting. The
// error is a *meeting.Refusal or an *Error.
func (s *Session) Submit(meetingID string, c meeting.Command) error {
	var failure error
	s.update(func(e *followUpActions) {
		now := s.opt.Now()
		failure = s.replica.CheckCommand(now, meetingID, c)
		if failure != nil {
			return
		}

		failure = s.enqueueCommand(e, meetingID, protocol.MeetingStream(meetingID), c)
		// The replica drops the prediction of a confirmed command unless it is waiting for the stream. Without a
		// subscription from this moment on, a quick confirmation would make the new meeting vanish from the device.
		if _, creates := c.(meeting.Create); creates && failure == nil {
			s.replica.subscribeMeeting(e, meetingID)
		}
	})

	return failure
}

// SubmitInk is like Submit for an annotation command. The command applies to the document's shared annotation layer or,
// if private is set, to the user's private notes.
func (s *Session) SubmitInk(meetingID string, layerID meeting.LayerID, private bool, c meeting.Command) error {
	stream := inkStreamName(meetingID, layerID)
	if private {
		stream = protocol.PrivateStream(meetingID)
	}

	var failure error
	s.update(func(e *followUpActions) {
		now := s.opt.Now()
		if private {
			failure = s.replica.CheckNotesCommand(now, meetingID, c)
		} else {
			failure = s.replica.CheckCommand(now, meetingID, c)
		}
		if failure == nil {
			failure = s.enqueueCommand(e, meetingID, stream, c)
		}
	})

	return failure
}

// SubmitTask validates a task command locally, applies it optimistically and queues it. It returns an error if the
// command is rejected.
func (s *Session) SubmitTask(c task.Command) error {
	var failure error
	s.update(func(e *followUpActions) {
		now := s.opt.Now()
		failure = s.replica.CheckTaskCommand(now, c)
		if failure == nil {
			got, err := s.replica.SubmitTask(now, uuid.NewString(), c)
			failure = s.handleEnqueueResult(e, got, err)
		}
	})

	return failure
}

// enqueueCommand adds a command to the pending commands of the replica (the device's copy of the server's state). The
// command is then saved and sent. The caller holds s.mu.
func (s *Session) enqueueCommand(e *followUpActions, meetingID, stream string, c meeting.Command) error {
	got, err := s.replica.Submit(s.opt.Now(), uuid.NewString(), stream, c)
	if err == nil {
		s.replica.addKnownMeeting(meetingID)
	}
	return s.handleEnqueueResult(e, got, err)
}

// handleEnqueueResult handles the replica's response to a submitted command. The caller holds s.mu.
func (s *Session) handleEnqueueResult(e *followUpActions, result replica.Effects, err error) error {
	switch {
	case errors.Is(err, replica.ErrOutboxFull):
		return &Error{Code: protocol.CodeTooMany, Detail: "commands that wait"}
	case err != nil:
		return &Error{Code: protocol.CodeInvalid, Err: err}
	}

	s.outbox.requestSave()
	e.add(result)
	return nil
}

// reservedOutboxSlots is the number of places in the queue of pending commands that stay free for the user's new
// commands. The limit applies while the session resends notes that the server lost in a restore from backup.
const reservedOutboxSlots = replica.MaxPendingCommands / 2

// resendLostNotes resubmits the notes that the server lost in a restore from backup. The caller holds s.mu.
func (s *Session) resendLostNotes(e *followUpActions) {
	for id := range s.replica.subscribedMeetingIDs() {
		all := s.replica.TakeCommandsToResubmit(id, reservedOutboxSlots-s.replica.PendingCount())
		if len(all) == 0 {
			continue
		}

		stream := protocol.PrivateStream(id)
		for _, c := range all {
			to := stream
			switch c.(type) {
			case meeting.WriteNote, meeting.PlaceNote:
				to = protocol.MeetingStream(id)
			}
			if err := s.enqueueCommand(e, id, to, c); err != nil {
				continue // it was valid before, so only another client version can reject it
			}

			switch c.(type) {
			case meeting.SaveReadingPosition, meeting.PlaceNote: // these carry no note
			default:
				s.Restore.recordResentNote()
			}
		}

		if !slices.Contains(e.ChangedStreams, stream) {
			e.ChangedStreams = append(e.ChangedStreams, stream) // save the remaining notes again
		}
	}
}
