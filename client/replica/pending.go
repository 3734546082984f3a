package replica

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// pendingCommand is a command that the server has not acknowledged, or whose events have not arrived yet.
type pendingCommand struct {
	id          string
	stream      string
	meetingID   string
	command     meeting.Command // nil if this version does not know the kind
	body        json.RawMessage
	submittedAt time.Time // estimated server time at submission
	// hasConfirmedEvent is true once the server has sent one of the command's events. The replica then no longer decides
	// the command.
	hasConfirmedEvent bool
	// awaitedEvents are the predicted events of a meeting that have not arrived. A command's events may arrive in several messages,
	// and a part of its effect would otherwise vanish between them.
	awaitedEvents []meeting.Event
	// acked is true once the server has executed the command. The command stays pending until the replica has received
	// all its events.
	acked                 bool
	positionsAfterCommand []protocol.Position
	// reportedAsDone is true if the command was already reported to the caller as done. The replica keeps showing the
	// command's predicted effect until the server-confirmed state includes that effect.
	reportedAsDone bool
	// needsRetry is true if the server refused the command for a temporary reason, so the command must be sent again.
	needsRetry bool
}

// OutboxCommand describes a command in the outbox.
type OutboxCommand struct {
	ID      string
	Stream  string
	Command meeting.Command // nil if another program version submitted an unknown kind
	At      time.Time
	// Acknowledged is true if the server has executed the command, but the resulting events have not all arrived yet.
	Acknowledged bool
	// Settled is true if the command completed before this process started.
	Settled bool
}

// PendingCommands returns the pending commands in order.
func (r *Replica) PendingCommands() []OutboxCommand {
	out := make([]OutboxCommand, len(r.pendingCommands))
	for i, p := range r.pendingCommands {
		out[i] = OutboxCommand{
			ID:           p.id,
			Stream:       p.stream,
			Command:      p.command,
			At:           p.submittedAt,
			Acknowledged: p.acked,
			Settled:      p.reportedAsDone,
		}
	}
	return out
}

// PendingCount returns the number of pending commands.
func (r *Replica) PendingCount() int { return len(r.pendingCommands) }

// Submit queues a command for one of a meeting's streams and, where possible, shows its effect before the server
// confirms it. The command is sent now or on the next connection. It later appears exactly once in Effects, in either
// DoneCommandIDs or RefusedCommands. A queued reading position is also reported as done when a newer position replaces
// it. commandID must be random and unique across all clients.
func (r *Replica) Submit(localNow time.Time, commandID, stream string, c meeting.Command) (Effects, error) {
	var e Effects
	name, ok := protocol.ParseStream(stream)
	if !ok || name.Meeting == "" {
		return e, fmt.Errorf("%w: stream %q", ErrInvalidCommand, stream)
	}
	if err := r.checkCommandID(commandID); err != nil {
		return e, err
	}

	r.dropOlderReadingPosition(stream, c, &e)
	body, err := meeting.EncodeCommand(c)

	p := &pendingCommand{
		id:          commandID,
		stream:      stream,
		meetingID:   name.Meeting,
		command:     c,
		body:        body,
		submittedAt: r.ServerTime(localNow),
	}
	if err := r.enqueue(p, err); err != nil {
		return e, err
	}

	f := r.meeting(name.Meeting)
	if len(e.DoneCommandIDs) > 0 {
		r.recomputePrediction(f, &e)
	} else {
		r.predictCommand(f, p)
		e.markChanged(f.predictedStreams...)
	}

	if r.phase == ready {
		e.MessagesToSend = append(e.MessagesToSend, r.commandMessage(p))
	}

	return e, nil
}

// checkCommandID checks that id is valid and not already pending.
func (r *Replica) checkCommandID(id string) error {
	if !text.ValidID(id) || slices.ContainsFunc(r.pendingCommands, func(p *pendingCommand) bool { return p.id == id }) {
		return fmt.Errorf("%w: id %q", ErrInvalidCommand, id)
	}
	return nil
}

// enqueue appends command p to the outbox, the queue of pending commands. The err parameter is the error, if any, from
// encoding the command.
func (r *Replica) enqueue(p *pendingCommand, err error) error {
	if len(r.pendingCommands) >= MaxPendingCommands {
		i := slices.IndexFunc(r.pendingCommands, func(p *pendingCommand) bool { return p.reportedAsDone })
		if i < 0 {
			return ErrOutboxFull
		}
		r.pendingCommands = slices.Delete(r.pendingCommands, i, i+1)
	}

	if err != nil {
		return fmt.Errorf("%w: %w", ErrInvalidCommand, err)
	}
	if len(p.body) > MaxCommandSize {
		return fmt.Errorf("%w: %s of %d bytes", ErrInvalidCommand, p.command.Kind(), len(p.body))
	}

	r.pendingCommands = append(r.pendingCommands, p)
	return nil
}

// dropOlderReadingPosition removes an unacknowledged reading position from the outbox when the user submits a newer
// position for that document. A device that was offline therefore sends only one position per document. This is safe
// even if the server has already received the older position, because the newer one is applied after it.
func (r *Replica) dropOlderReadingPosition(stream string, c meeting.Command, effects *Effects) {
	later, ok := c.(meeting.SaveReadingPosition)
	if !ok {
		return
	}

	r.pendingCommands = slices.DeleteFunc(r.pendingCommands, func(p *pendingCommand) bool {
		earlier, ok := p.command.(meeting.SaveReadingPosition)
		if !ok || p.stream != stream || p.acked || meeting.TargetLayer(earlier) != meeting.TargetLayer(later) {
			return false
		}
		effects.DoneCommandIDs = append(effects.DoneCommandIDs, p.id)
		return true
	})
}

// commandMessage builds the wire message for a command. Its After field names the previous command, so that the server
// keeps the order even if it temporarily refuses that previous command.
func (r *Replica) commandMessage(p *pendingCommand) protocol.Message {
	p.needsRetry = false
	m := protocol.Message{Type: protocol.TypeCommand, Command: p.id, Stream: p.stream, Body: p.body}
	for _, o := range r.pendingCommands {
		if o == p {
			break
		}
		if !o.acked && o.meetingID == p.meetingID && isPrivateStream(o.stream) == isPrivateStream(p.stream) {
			m.PreviousCommandID = o.id
		}
	}

	return m
}

func isPrivateStream(stream string) bool {
	name, _ := protocol.ParseStream(stream)
	return name.Kind == protocol.StreamPrivateNotes
}

// Retry resends, in order, the commands that were refused transiently.
func (r *Replica) Retry() Effects {
	var e Effects
	for _, p := range r.pendingCommands {
		if p.needsRetry && !p.acked && r.phase == ready {
			e.MessagesToSend = append(e.MessagesToSend, r.commandMessage(p))
		}
	}
	return e
}

// handleDone handles a "done" message, in which the server confirms that a command is stored durably. The server sends
// the command's events on the subscribed streams before this message.
func (r *Replica) handleDone(m protocol.Message, effects *Effects) {
	i := slices.IndexFunc(r.pendingCommands, func(p *pendingCommand) bool { return p.id == m.Command })
	if i < 0 {
		return
	}

	p := r.pendingCommands[i]
	p.acked = true
	p.positionsAfterCommand = m.PositionsAfterCommand

	if p.meetingID == "" {
		return
	}

	// If the server denied the subscription to the meeting, subscribe again, because this command may have created the
	// meeting or given the user access to it.
	if f := r.meeting(p.meetingID); f.isOpen && f.status() == Denied {
		effects.subscribe(markSubscriptionRequested(&f.subscription, protocol.MeetingStream(f.id)))
	}
}

func (r *Replica) handleRefused(m protocol.Message, effects *Effects) {
	i := slices.IndexFunc(r.pendingCommands, func(p *pendingCommand) bool { return p.id == m.Command })
	if i < 0 {
		return
	}

	p := r.pendingCommands[i]
	if protocol.IsTransient(m.Code) {
		p.needsRetry = true
		effects.TransientRefusalCode = m.Code
		return
	}

	r.pendingCommands = slices.Delete(r.pendingCommands, i, i+1)
	effects.RefusedCommands = append(effects.RefusedCommands, RefusedCommand{
		ID:      p.id,
		Stream:  p.stream,
		Command: p.command,
		Code:    m.Code,
		What:    m.What,
	})
	effects.SaveOutbox = true
	r.recomputePredictionFor(p, effects)
}

// markCommandApplied checks whether one of the user's pending commands caused the server event ev. If so, it marks that
// command as having a confirmed event. stream is zero unless the event belongs to the state of a meeting.
func (r *Replica) markCommandApplied(stream meeting.Stream, ev protocol.Event) {
	if ev.Command == "" || ev.By != string(r.options.Person) {
		return
	}
	for _, p := range r.pendingCommands {
		if p.id != ev.Command {
			continue
		}

		p.hasConfirmedEvent = true
		if i := slices.IndexFunc(p.awaitedEvents, func(e meeting.Event) bool { return e.Stream == stream }); i >= 0 {
			p.awaitedEvents = slices.Delete(p.awaitedEvents, i, i+1)
		}
	}
}

// completeAcknowledgedCommands removes a command from the pending list once the server has acknowledged it and all its
// events have arrived.
func (r *Replica) completeAcknowledgedCommands(effects *Effects) {
	var changed []*pendingCommand
	r.pendingCommands = slices.DeleteFunc(r.pendingCommands, func(p *pendingCommand) bool {
		if !p.acked || !r.hasReachedPositions(p.positionsAfterCommand) {
			return false
		}
		if !p.reportedAsDone {
			effects.DoneCommandIDs = append(effects.DoneCommandIDs, p.id)
		}

		p.reportedAsDone = true
		changed = append(changed, p)
		if len(p.positionsAfterCommand) == 0 {
			effects.SaveOutbox = true
		} else if len(r.completedCommands) < MaxPendingCommands {
			r.completedCommands = append(r.completedCommands, p)
		}

		return true
	})

	for _, p := range changed {
		r.recomputePredictionFor(p, effects)
	}
}

// recomputePredictionFor recomputes the prediction for the meeting or tasks that a command targets.
func (r *Replica) recomputePredictionFor(p *pendingCommand, effects *Effects) {
	if p.meetingID == "" {
		r.recomputePredictedTasks(effects)
		return
	}
	r.recomputePrediction(r.meeting(p.meetingID), effects)
}

// CompletedCommandCount returns the number of completed commands that ExportOutbox still includes. These commands stay
// in the outbox until the meeting state that contains their effects is saved. Otherwise a device that saved only the
// outbox would lose those effects after an offline restart.
func (r *Replica) CompletedCommandCount() int { return len(r.completedCommands) }

// DiscardCompletedCommands removes the first n completed commands from the outbox. Call it after saving the states
// that include their effects.
func (r *Replica) DiscardCompletedCommands(n int) {
	r.completedCommands = slices.Delete(r.completedCommands, 0, min(max(n, 0), len(r.completedCommands)))
}

// hasReachedPositions reports whether the replica has received all events up to the given positions. It ignores streams
// that the replica is not subscribed to.
func (r *Replica) hasReachedPositions(positions []protocol.Position) bool {
	for _, at := range positions {
		name, ok := protocol.ParseStream(at.Stream)
		if !ok {
			continue
		}

		l, _ := r.findSubscription(name)
		if l == nil {
			continue
		}

		isSameEpoch := at.Epoch == "" || at.Epoch == l.epoch
		isBehind := l.isLive && isSameEpoch && l.seq < at.Seq
		if l.isAwaitingResponse() || isBehind {
			return false
		}
	}

	return true
}

func (r *Replica) recomputeAllPredictions(effects *Effects) {
	for _, f := range r.meetings {
		r.recomputePrediction(f, effects)
	}
	r.recomputePredictedTasks(effects)
}

// recomputePrediction recomputes the predicted state by applying the pending commands to the confirmed state, in
// order. A command that is no longer valid is skipped but stays pending, because only the server may refuse it.
func (r *Replica) recomputePrediction(sub *meetingSubscription, effects *Effects) {
	effects.markChanged(sub.predictedStreams...)
	sub.predictedState = sub.confirmedState
	sub.predictedStreams = nil
	sub.notes.predictedNotes = sub.notes.confirmedNotes

	for _, p := range r.pendingCommands {
		switch {
		case p.meetingID != sub.id:
		case p.hasConfirmedEvent:
			r.predictEvents(sub, p.awaitedEvents)
		default:
			r.predictCommand(sub, p)
		}
	}

	effects.markChanged(sub.predictedStreams...)
}

// predictCommand applies a pending command to the predicted state.
func (r *Replica) predictCommand(sub *meetingSubscription, p *pendingCommand) {
	if p.command == nil {
		return
	}

	if name, ok := protocol.ParseStream(p.stream); ok && name.Kind == protocol.StreamPrivateNotes {
		r.predictNotesCommand(sub, p)
		return
	}

	p.awaitedEvents, _ = meeting.Decide( // a refusal has no events
		sub.predictedState,
		r.actor(),
		r.withRosterNames(sub.predictedState, p.command, p.submittedAt),
		p.submittedAt,
	)
	r.predictEvents(sub, p.awaitedEvents)
}

// predictEvents applies those events to the predicted state that the user may see before the server confirms them.
func (r *Replica) predictEvents(sub *meetingSubscription, events []meeting.Event) {
	for _, ev := range events {
		if !isPredictable(ev.Body) {
			continue
		}

		changed := ev.Stream
		if changed.Kind == meeting.StreamSealed { // the user's own hidden ballot is shown with the item
			changed = meeting.ItemStream(ev.Item)
		}

		if changed.HasLimitedReaders() {
			if !sub.predictedState.MayRead(r.options.Person, changed) {
				continue // addressed to someone else
			}
		} else if ev.Item != "" {
			_, known := sub.predictedState.Contents[ev.Item]
			_, old := sub.confirmedState.Items[ev.Item]
			if old && !known && !sub.locallyAddedItems[ev.Item] {
				continue // the item's content is not loaded, so it would be partial
			}
		} else if added, ok := ev.Body.(meeting.ItemAdded); ok {
			sub.locallyAddedItems[added.ID] = true
		}

		sub.predictedState = meeting.Apply(sub.predictedState, ev)
		if stream := protocol.NameOf(sub.id, changed).String(); !slices.Contains(sub.predictedStreams, stream) {
			sub.predictedStreams = append(sub.predictedStreams, stream)
		}
	}
}

func (r *Replica) actor() meeting.Actor {
	return meeting.Actor{
		Person:          r.options.Person,
		IsRoomSecretary: r.roster.People[r.options.Person].IsSecretary(),
		Roster:          r.roster,
	}
}

// withRosterNames returns c with the people's details filled in from the cached roster, as the server does when it
// receives the command.
func (r *Replica) withRosterNames(s meeting.State, c meeting.Command, now time.Time) meeting.Command {
	switch c := c.(type) {
	case meeting.Create:
		if p, ok := r.roster.People[r.options.Person]; ok {
			c.Creator = c.Creator.WithDetailsOf(r.roster.PersonOn(p.ID, c.Day(now)))
		}
		return c
	case meeting.OpenSitting:
		c.Rule = poll.SittingQuorumRule(r.roster.SortedRulesFor(s.Body))
		return c
	case meeting.SetParticipant:
		if p := r.roster.PersonOn(c.Participant.Person, s.Day(now)); p.ID != "" {
			c.Participant = c.Participant.WithDetailsOf(p)
		}
		return c
	}

	return c
}
