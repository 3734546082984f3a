package engine

import (
	"context"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// ChangeObserver is told about the events of each command, after the commit and before the command is acknowledged.
// Its methods run on the actor's goroutine, so they must not call the actor. ctx has the values of the command's
// context, and may be cancelled.
type ChangeObserver interface {
	RosterChanged(ctx context.Context, by roster.PersonID, before roster.State, events []roster.Event)
	// MeetingChanged must not block.
	MeetingChanged(ctx context.Context, id string, after meeting.State, events []meeting.Event)
}

// observeAfterCommit passes a command's events to the observer once the pending batch is durable.
func (a *MeetingActor) observeAfterCommit(c *Command, events []meeting.Event) {
	if a.options.Observer == nil || len(events) == 0 {
		return
	}
	ctx := c.requestContext
	if ctx == nil { // the server issued the command
		ctx = context.Background()
	}
	a.batch.onSuccess = append(a.batch.onSuccess, func() { a.options.Observer.MeetingChanged(ctx, a.id, a.state, events) })
}
