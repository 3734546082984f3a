package engine

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ExecuteTrusted executes a command whose facts the server has checked, such as meeting.SignOfficial, with the
// permissions of person. It returns once the events are durable. A refusal is a *meeting.Refusal. After any other error
// the command may still be executed; it is safe to repeat.
func (reg *Registry) ExecuteTrusted(ctx context.Context, id string, person meeting.PersonID, cmd meeting.Command) error {
	return reg.actors.runOnMeeting(ctx, id, func(actor *MeetingActor) error {
		return actor.executeTrusted(reg.rosterActor.State(), person, cmd)
	})
}

// errMeetingChanged reports that a meeting changed while a command was being prepared.
var errMeetingChanged = errors.New("the meeting changed while the command was being prepared")

// ExecuteTrustedIfUnchanged is like ExecuteTrusted for a command that depends on the meeting's whole log. It executes
// the command only if no event was committed while prepare ran, and otherwise calls prepare again, a few times.
func (reg *Registry) ExecuteTrustedIfUnchanged(
	ctx context.Context,
	id string,
	person meeting.PersonID,
	prepare func() (meeting.Command, error),
) error {
	const maxAttempts = 5
	for range maxAttempts {
		var before *MeetingActor
		var stateVersion uint64

		err := reg.actors.runOnMeeting(ctx, id, func(actor *MeetingActor) error {
			before = actor
			stateVersion = actor.stateVersion
			return nil
		})
		if err != nil {
			return err
		}

		cmd, err := prepare()
		if err != nil {
			return err
		}

		err = reg.actors.runOnMeeting(ctx, id, func(actor *MeetingActor) error {
			if actor != before || actor.stateVersion != stateVersion {
				return errMeetingChanged
			}
			return actor.executeTrusted(reg.rosterActor.State(), person, cmd)
		})
		if !errors.Is(err, errMeetingChanged) {
			return err
		}
	}

	return errMeetingChanged
}

// executeTrusted decides and commits one command. These commands are idempotent by state, so the ID can be random.
func (a *MeetingActor) executeTrusted(room roster.State, person meeting.PersonID, cmd meeting.Command) error {
	var result CommandResult
	(&Command{
		Key:      CommandKey{PersonID: string(person), ClientID: "room", CommandID: rand.Text()},
		Actor:    meeting.Actor{Person: person, IsServer: true, Roster: room},
		Payload:  cmd,
		OnResult: func(r CommandResult) { result = r },
	}).handle(a)

	a.commit()
	switch result.Code {
	case "":
		return nil
	case protocol.CodeStorageFull:
		return ErrStorageFull
	case protocol.CodeUnavailable:
		return fmt.Errorf("cannot commit %s", cmd.Kind())
	}

	return &meeting.Refusal{Code: meeting.Code(result.Code), What: result.RefusalSubject}
}
