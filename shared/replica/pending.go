package replica

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// pendingCommand is a command that the server has not acknowledged, or whose events have not arrived yet.
type pendingCommand struct {
	id      string
	stream  string
	meeting string
	command meeting.Command // nil if this version does not know the kind
	body    json.RawMessage
	at      time.Time // estimated server time at submission
	// applied is true once one of its events is confirmed; it is then no longer predicted.
	applied bool
	// acked is true once the server has executed it. It stays pending until the confirmed state reaches positions.
	acked     bool
	positions []protocol.Position
	// settled is true if it was already reported as done. It is predicted only until the confirmed state catches up.
	settled bool
	// needsRetry is true after a transient refusal.
	needsRetry bool
}

// Pending describes a command in the outbox.
type Pending struct {
	ID      string
	Stream  string
	Command meeting.Command // nil if another program version submitted an unknown kind
	At      time.Time
	// Acknowledged is true if the server has executed it and only its events are outstanding.
	Acknowledged bool
	// Settled is true if it completed before this process started.
	Settled bool
}

// Pending returns the pending commands in order.
func (r *Replica) Pending() []Pending {
	out := make([]Pending, len(r.pending))
	for i, p := range r.pending {
		out[i] = Pending{p.id, p.stream, p.command, p.at, p.acked, p.settled}
	}
	return out
}

// PendingCount returns the number of pending commands.
func (r *Replica) PendingCount() int { return len(r.pending) }

// Submit queues a command on one of a meeting's streams and predicts its effect where possible. It is sent now or on
// the next connection, and yields exactly one entry in Effects.Done or Effects.Refused. A pending reading position is
// also done when a later one supersedes it. id must be random and unique across all clients.
func (r *Replica) Submit(local time.Time, id, stream string, c meeting.Command) (Effects, error) {
	var e Effects
	name, ok := protocol.ParseStream(stream)
	if !ok || name.Meeting == "" {
		return e, fmt.Errorf("%w: stream %q", ErrCommand, stream)
	}
	if err := r.checkCommandID(id); err != nil {
		return e, err
	}
	r.supersede(stream, c, &e)
	body, err := meeting.EncodeCommand(c)
	p := &pendingCommand{id: id, stream: stream, meeting: name.Meeting, command: c, body: body, at: r.ServerTime(local)}
	if err := r.enqueue(p, err); err != nil {
		return e, err
	}
	f := r.meeting(name.Meeting)
	if len(e.Done) > 0 {
		r.rebase(f, &e)
	} else {
		r.predict(f, p)
		e.markChanged(f.touched...)
	}
	if r.phase == ready {
		e.Send = append(e.Send, r.message(p))
	}
	return e, nil
}

// checkCommandID checks that id is valid and not already pending.
func (r *Replica) checkCommandID(id string) error {
	if !text.ValidID(id) || slices.ContainsFunc(r.pending, func(p *pendingCommand) bool { return p.id == id }) {
		return fmt.Errorf("%w: id %q", ErrCommand, id)
	}
	return nil
}

// enqueue appends a command to the outbox. err is the result of encoding it.
func (r *Replica) enqueue(p *pendingCommand, err error) error {
	if len(r.pending) >= MaxPending {
		i := slices.IndexFunc(r.pending, func(p *pendingCommand) bool { return p.settled })
		if i < 0 {
			return ErrFull
		}
		r.pending = slices.Delete(r.pending, i, i+1)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrCommand, err)
	}
	if len(p.body) > MaxCommandSize {
		return fmt.Errorf("%w: %s of %d bytes", ErrCommand, p.command.Kind(), len(p.body))
	}
	r.pending = append(r.pending, p)
	return nil
}

// supersede drops an unacknowledged reading position when a later one for the same document is submitted, so a day
// offline sends only one per document. If the server already has the earlier one, it applies before the later one.
func (r *Replica) supersede(stream string, c meeting.Command, e *Effects) {
	later, ok := c.(meeting.SaveReadingPosition)
	if !ok {
		return
	}
	r.pending = slices.DeleteFunc(r.pending, func(p *pendingCommand) bool {
		earlier, ok := p.command.(meeting.SaveReadingPosition)
		if !ok || p.stream != stream || p.acked || meeting.TargetLayer(earlier) != meeting.TargetLayer(later) {
			return false
		}
		e.Done = append(e.Done, p.id)
		return true
	})
}

// message builds the wire message for a command. After names the command that it must not overtake, which may have
// been refused transiently while this one was in flight.
func (r *Replica) message(p *pendingCommand) protocol.Message {
	p.needsRetry = false
	m := protocol.Message{Type: protocol.TypeCommand, Command: p.id, Stream: p.stream, Body: p.body}
	for _, o := range r.pending {
		if o == p {
			break
		}
		if !o.acked && o.meeting == p.meeting && isPrivateStream(o.stream) == isPrivateStream(p.stream) {
			m.After = o.id
		}
	}
	return m
}

func isPrivateStream(stream string) bool {
	name, _ := protocol.ParseStream(stream)
	return name.Private
}

// Retry resends, in order, the commands that were refused transiently.
func (r *Replica) Retry() Effects {
	var e Effects
	for _, p := range r.pending {
		if p.needsRetry && !p.acked && r.phase == ready {
			e.Send = append(e.Send, r.message(p))
		}
	}
	return e
}

// handleDone handles the acknowledgement that a command is durable. Its events arrived earlier on the subscribed
// streams.
func (r *Replica) handleDone(m protocol.Message, e *Effects) {
	i := slices.IndexFunc(r.pending, func(p *pendingCommand) bool { return p.id == m.Command })
	if i < 0 {
		return
	}
	p := r.pending[i]
	p.acked, p.positions = true, m.Positions
	if p.meeting == "" {
		return
	}
	// A meeting that was missing or denied may be available now.
	if f := r.meeting(p.meeting); f.open && f.status() == Denied {
		e.subscribe(requestStream(&f.subscription, protocol.MeetingStream(f.id)))
	}
}

func (r *Replica) handleRefused(m protocol.Message, e *Effects) {
	i := slices.IndexFunc(r.pending, func(p *pendingCommand) bool { return p.id == m.Command })
	if i < 0 {
		return
	}
	p := r.pending[i]
	if protocol.IsTransient(m.Code) {
		p.needsRetry, e.RetryCode = true, m.Code
		return
	}
	r.pending = slices.Delete(r.pending, i, i+1)
	e.Refused = append(e.Refused, Refused{p.id, p.stream, p.command, m.Code, m.What})
	e.SaveOutbox = true
	r.rebaseFor(p, e)
}

// markApplied records that an event of one of the user's pending commands is confirmed.
func (r *Replica) markApplied(ev protocol.Event) {
	if ev.Command == "" || ev.By != string(r.opt.Person) {
		return
	}
	for _, p := range r.pending {
		if p.id == ev.Command {
			p.applied = true
		}
	}
}

// settle completes the acknowledged commands whose events are all confirmed.
func (r *Replica) settle(e *Effects) {
	var changed []*pendingCommand
	r.pending = slices.DeleteFunc(r.pending, func(p *pendingCommand) bool {
		if !p.acked || !r.reached(p.positions) {
			return false
		}
		if !p.settled {
			e.Done = append(e.Done, p.id)
		}
		p.settled = true
		changed = append(changed, p)
		if len(p.positions) == 0 {
			e.SaveOutbox = true
		} else if len(r.settled) < MaxPending {
			r.settled = append(r.settled, p)
		}
		return true
	})
	for _, p := range changed {
		r.rebaseFor(p, e)
	}
}

// rebaseFor recomputes the prediction for the meeting or tasks that a command targets.
func (r *Replica) rebaseFor(p *pendingCommand, e *Effects) {
	if p.meeting == "" {
		r.rebaseTasks(e)
		return
	}
	r.rebase(r.meeting(p.meeting), e)
}

// SettledCount returns the number of completed commands that ExportOutbox still includes. Without them, a device that
// saved the outbox but not the state would show stale data after an offline restart.
func (r *Replica) SettledCount() int { return len(r.settled) }

// DiscardSettled removes the first n settled commands. Call it once the states that include their effects are saved.
func (r *Replica) DiscardSettled(n int) {
	r.settled = slices.Delete(r.settled, 0, min(max(n, 0), len(r.settled)))
}

// reached reports whether the subscribed streams have reached the positions.
func (r *Replica) reached(all []protocol.Position) bool {
	for _, at := range all {
		name, ok := protocol.ParseStream(at.Stream)
		if !ok {
			continue
		}
		l, _ := r.find(name)
		switch {
		case l == nil:
		case l.waiting():
			return false
		case l.live && l.seq < at.Seq && (at.Epoch == "" || at.Epoch == l.epoch):
			return false
		}
	}
	return true
}

func (r *Replica) rebaseAll(e *Effects) {
	for _, f := range r.meetings {
		r.rebase(f, e)
	}
	r.rebaseTasks(e)
}

// rebase recomputes the prediction by applying the pending commands to the confirmed state, in order. A command that
// no longer applies is not shown; the server decides it.
func (r *Replica) rebase(f *meetingSub, e *Effects) {
	e.markChanged(f.touched...)
	f.predicted, f.touched = f.confirmed, nil
	f.notes.predicted = f.notes.confirmed
	for _, p := range r.pending {
		if p.meeting == f.id && !p.applied {
			r.predict(f, p)
		}
	}
	e.markChanged(f.touched...)
}

// predict applies a pending command to the predicted state.
func (r *Replica) predict(f *meetingSub, p *pendingCommand) {
	if p.command == nil {
		return
	}
	if name, ok := protocol.ParseStream(p.stream); ok && name.Private {
		r.predictNotes(f, p)
		return
	}
	events, err := meeting.Decide(f.predicted, r.actor(), r.withNames(p.command), p.at)
	if err != nil {
		return
	}
	for _, ev := range events {
		if !isPredictable(ev.Body) {
			continue
		}
		stream := protocol.MeetingStream(f.id)
		if ev.Secretariat || ev.Absence || ev.To != "" {
			if !f.predicted.MayReceive(r.opt.Person, ev) {
				continue // addressed to someone else
			}
			stream = protocol.InboxStream(f.id, string(ev.To))
			if ev.Secretariat {
				stream = protocol.SecretariatStream(f.id, string(ev.Item))
			} else if ev.Absence {
				stream = protocol.AbsenceStream(f.id)
			}
		} else if ev.Item != "" {
			stream = protocol.ItemStream(f.id, string(ev.Item))
			if ev.Document != "" {
				stream = protocol.InkStream(f.id, string(ev.Item), string(ev.Document))
			}
			_, known := f.predicted.Contents[ev.Item]
			_, old := f.confirmed.Items[ev.Item]
			if old && !known && !f.addedLocally[ev.Item] {
				continue // the item's content is not loaded, so it would be partial
			}
		} else if added, ok := ev.Body.(meeting.ItemAdded); ok {
			f.addedLocally[added.ID] = true
		}
		f.predicted = meeting.Apply(f.predicted, ev)
		if !slices.Contains(f.touched, stream) {
			f.touched = append(f.touched, stream)
		}
	}
}

func (r *Replica) actor() meeting.Actor {
	return meeting.Actor{Person: r.opt.Person, Admin: r.roster.People[r.opt.Person].Admin}
}

// withNames fills in the fields that the server takes from the roster.
func (r *Replica) withNames(c meeting.Command) meeting.Command {
	switch c := c.(type) {
	case meeting.Create:
		if p, ok := r.roster.People[r.opt.Person]; ok {
			c.Creator = withRosterData(c.Creator, p)
		}
		return c
	case meeting.OpenSitting:
		c.Rule = poll.SittingQuorumRule(r.roster.SortedRules())
		return c
	case meeting.SetParticipant:
		if p, ok := r.roster.People[c.Participant.Person]; ok {
			c.Participant = withRosterData(c.Participant, p)
		}
		return c
	}
	return c
}

func withRosterData(p meeting.Participant, from roster.Person) meeting.Participant {
	p.Person, p.Name, p.Position, p.Unit, p.Order = from.ID, from.Name, from.Position, from.Unit, from.Order
	return p
}
