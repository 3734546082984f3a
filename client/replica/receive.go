package replica

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Receive handles a message from the server and ignores unknown types. An error wraps ErrProtocol or ErrOtherRoom; the
// message then had no effect and the connection must be closed.
func (r *Replica) Receive(localNow time.Time, m protocol.Message) (Effects, error) {
	var e Effects
	var err error
	switch m.Type {
	case protocol.TypeWelcome:
		err = r.handleWelcome(localNow, m, &e)
	case protocol.TypeStream:
		err = r.handleStream(m, &e)
	case protocol.TypeEvent:
		one := protocol.Event{Seq: m.Seq, Command: m.Command, At: m.At, By: m.By, For: m.For, Body: m.Body}
		err = r.handleEvents(localNow, m.Stream, []protocol.Event{one}, &e)
	case protocol.TypeEvents:
		err = r.handleEvents(localNow, m.Stream, m.Events, &e)
	case protocol.TypeCommandDone:
		r.handleDone(m, &e)
	case protocol.TypeCommandRefused:
		r.handleRefused(m, &e)
	case protocol.TypeStreamAccessLost:
		r.handleStreamDropped(m, &e)
	case protocol.TypePresence:
		r.handlePresence(m, &e)
	}

	if err != nil {
		return Effects{}, err
	}

	r.completeAcknowledgedCommands(&e)
	return e, nil
}

func (r *Replica) handleWelcome(localNow time.Time, m protocol.Message, effects *Effects) error {
	if r.phase != awaitingWelcome {
		return protocolError("welcome without hello")
	}
	if m.Person != string(r.options.Person) || (r.roomID != "" && m.Room != r.roomID) {
		return ErrOtherRoom
	}

	r.roomID = m.Room
	r.phase = ready
	if !m.Now.IsZero() {
		// Assume that the server read its clock halfway between the "hello" and "welcome" messages.
		r.clockOffset = m.Now.Sub(r.helloSentAt.Add(localNow.Sub(r.helloSentAt) / 2))
		r.hasClockOffset = true
	}

	for _, p := range r.pendingCommands {
		if !p.acked {
			effects.MessagesToSend = append(effects.MessagesToSend, r.commandMessage(p))
		}
	}

	return nil
}

// clockJumpThreshold is used to detect a changed clock. If a new event's time differs from the estimated server time by
// more than this, a clock was changed. Smaller differences are network delay.
const clockJumpThreshold = 5 * time.Second

// adjustClockOffset corrects the offset between the device's and the server's clocks, using the time of a new event.
// Otherwise a device whose clock was changed could treat an open vote as expired.
func (r *Replica) adjustClockOffset(localNow, at time.Time) {
	if off := at.Sub(r.ServerTime(localNow)); !at.IsZero() && off.Abs() > clockJumpThreshold {
		r.clockOffset += off
	}
}

// handleStream handles the server's response, for one stream, to a "hello" or "subscribe" message.
func (r *Replica) handleStream(m protocol.Message, effects *Effects) error {
	name, ok := protocol.ParseStream(m.Stream)
	if !ok {
		return nil
	}

	l, f := r.findSubscription(name)
	if l == nil || l.pendingResponses == 0 {
		return nil
	}

	if l.pendingResponses > 1 || l.ignoreResponses {
		l.pendingResponses--
		if l.pendingResponses == 0 && name.HasLimitedReaders() {
			if !l.hasCachedState {
				delete(f.restrictedStreams, name)
			}
		} else if l.pendingResponses == 0 && name.Kind == meeting.StreamInk {
			if at := name.Layer(); !f.layers[at].isOpen {
				delete(f.layers, at)
			}
		} else if l.pendingResponses == 0 && name.Kind == meeting.StreamItem && !l.hasCachedState {
			delete(f.items, name.Item)
		}

		l.ignoreResponses = l.ignoreResponses && l.pendingResponses > 0
		return nil
	}

	if m.Code != "" {
		l.pendingResponses = 0
		r.markStreamDenied(l, f, m, effects)
		return nil
	}

	took, err := r.applyStreamMessage(name, l, f, m, effects)
	if err != nil {
		return err
	}

	l.pendingResponses = 0
	if !took {
		if l.wantSnapshot {
			return protocolError("%s does not begin", m.Stream)
		}
		l.wantSnapshot = true
		effects.subscribe(markSubscriptionRequested(l, m.Stream))
		return nil
	}

	l.hasCachedState = true
	l.isLive = true
	l.wantSnapshot = false
	l.epoch = m.Epoch
	l.seq = m.Seq
	r.onConfirmedStateChange(name, f, effects)

	return nil
}

// applyStreamMessage applies a message of type "stream", which is the server's response to a subscription. It returns
// false if the message's events do not directly follow the last cached event.
func (r *Replica) applyStreamMessage(
	name protocol.StreamName,
	streamSub *subscription,
	sub *meetingSubscription,
	m protocol.Message,
	effects *Effects,
) (bool, error) {
	if len(m.Snapshot) > 0 {
		effects.ReplacedStreams = append(effects.ReplacedStreams, m.Stream)
		for _, p := range r.pendingCommands {
			p.awaitedEvents = slices.DeleteFunc(p.awaitedEvents, func(e meeting.Event) bool { // the snapshot may include them
				return p.meetingID == name.Meeting && e.Stream == name.Stream
			})
		}

		if name.Kind == protocol.StreamTasks && streamSub.isRolledBack(m) {
			return true, r.applyTasksRollback(m, effects)
		}
		if sub == nil || !streamSub.isRolledBack(m) {
			return true, r.restoreStreamSnapshot(name, sub, m.Snapshot)
		}
		return true, r.applyRollback(name, sub, m, effects)
	}

	if !streamSub.hasCachedState || streamSub.wantSnapshot || streamSub.epoch != m.Epoch {
		return false, nil
	}

	events := slices.Clone(m.Events)
	for len(events) > 0 && events[0].Seq <= streamSub.seq {
		events = events[1:]
	}

	if streamSub.seq+uint64(len(events)) != m.Seq || !areContiguous(events, streamSub.seq) {
		return false, nil
	}

	return true, r.applyEvents(name, sub, events)
}

// restoreStreamSnapshot replaces the state of one stream with a snapshot.
func (r *Replica) restoreStreamSnapshot(name protocol.StreamName, sub *meetingSubscription, snapshot []byte) error {
	var err error
	switch {
	case name.Kind == protocol.StreamTasks:
		r.tasks.confirmedTasks, err = restoreTasks(r.tasks.confirmedTasks, snapshot)
	case sub == nil:
		var s roster.State
		if s, err = roster.Restore(snapshot); err == nil {
			r.roster = s
		}
	case name.Kind == protocol.StreamPrivateNotes:
		var s notes.State
		if s, err = notes.Restore(snapshot); err == nil {
			sub.notes.confirmedNotes = s
		}
	default:
		sub.confirmedState, err = sub.confirmedState.Restore(name.Stream, snapshot)
	}

	if err != nil {
		return protocolError("snapshot of %s: %v", name, err)
	}

	return nil
}

// applyEvents applies events to one stream atomically.
func (r *Replica) applyEvents(name protocol.StreamName, sub *meetingSubscription, events []protocol.Event) error {
	if name.Kind == protocol.StreamTasks {
		return r.applyTaskEvents(name, events)
	}

	if sub == nil {
		s := r.roster
		for _, ev := range events {
			body, err := roster.DecodeEvent(ev.Body)
			if err != nil {
				return protocolError("%s %d: %v", name, ev.Seq, err)
			}
			s = roster.Apply(s, body)
		}
		r.roster = s
		return nil
	}

	if name.Kind == protocol.StreamPrivateNotes {
		return r.applyNoteEvents(sub, events)
	}

	s := sub.confirmedState
	for _, ev := range events {
		body, err := meeting.DecodeBody(ev.Body)
		if err != nil {
			return protocolError("%s %d: %v", name, ev.Seq, err)
		}

		s = meeting.Apply(s, meeting.Event{
			Stream: name.Stream,
			By:     meeting.PersonID(ev.By),
			For:    meeting.PersonID(ev.For),
			At:     ev.At,
			Body:   body,
		})
	}

	sub.confirmedState = s
	for _, ev := range events {
		r.markCommandApplied(name.Stream, ev)
	}

	return nil
}

// handleEvents handles new events that the server pushes on one stream. It ignores duplicate events and streams that
// are not subscribed. If events are missing before the received ones, it subscribes to the stream again.
func (r *Replica) handleEvents(localNow time.Time, stream string, events []protocol.Event, effects *Effects) error {
	name, ok := protocol.ParseStream(stream)
	if !ok {
		return nil
	}

	l, f := r.findSubscription(name)
	if l == nil || !l.isLive {
		return nil
	}

	for len(events) > 0 && events[0].Seq <= l.seq {
		events = events[1:]
	}

	if len(events) == 0 {
		return nil
	}
	if name.Kind != protocol.StreamPrivateNotes {
		r.adjustClockOffset(localNow, events[len(events)-1].At)
	}

	// The position stays before a correction of times, so that the server sends a snapshot also after a restart.
	if !areContiguous(events, l.seq) || slices.ContainsFunc(events, changesTimes) {
		effects.subscribe(markSubscriptionRequested(l, stream))
		return nil
	}

	if err := r.applyEvents(name, f, events); err != nil {
		return err
	}

	l.seq = events[len(events)-1].Seq
	r.onConfirmedStateChange(name, f, effects)

	hidden := func(ev protocol.Event) bool { return r.eventHidesLayer(f, name.Layer(), ev.Body) }
	if name.Kind == meeting.StreamInk && slices.ContainsFunc(events, hidden) {
		l.wantSnapshot = true // the response has no strokes and replaces the cached ones
		effects.subscribe(markSubscriptionRequested(l, stream))
	}

	return nil
}

// changesTimes reports whether an event corrects the times of earlier events (SPEC [E15]).
func changesTimes(ev protocol.Event) bool {
	if !bytes.Contains(ev.Body, []byte(meeting.ClockCorrected{}.Kind())) { // spares other events a second decoding
		return false
	}
	body, err := meeting.DecodeBody(ev.Body)
	return err == nil && meeting.Event{Body: body}.ChangesTimes()
}

// areContiguous reports whether the events continue from sequence number from without a gap.
func areContiguous(events []protocol.Event, from uint64) bool {
	for i, ev := range events {
		if ev.Seq != from+1+uint64(i) {
			return false
		}
	}
	return true
}

// eventHidesLayer reports whether the event hides a non-empty layer from the user.
func (r *Replica) eventHidesLayer(sub *meetingSubscription, layerID meeting.LayerID, event json.RawMessage) bool {
	body, err := meeting.DecodeBody(event)
	h, ok := body.(ink.LayerHidden)
	return err == nil && ok && h.On && !sub.confirmedState.MayChair(r.options.Person) && sub.confirmedState.Layers[layerID].Len() > 0
}

// onConfirmedStateChange updates subscriptions and predictions after a stream's confirmed state has changed.
func (r *Replica) onConfirmedStateChange(name protocol.StreamName, sub *meetingSubscription, effects *Effects) {
	effects.markChanged(name.String())
	if name.Kind == protocol.StreamTasks {
		r.recomputePredictedTasks(effects)
		return
	}

	if sub == nil {
		r.copyProjectorsToMeetings(effects)
		r.recomputeAllPredictions(effects) // names and the right to create meetings come from the roster
		return
	}

	if name.Kind == meeting.StreamMeeting {
		if slices.Contains(effects.ReplacedStreams, name.String()) {
			for _, l := range sub.items {
				l.refusalCode = "" // the reason for the denial may no longer apply
			}
			for _, l := range sub.layers {
				l.refusalCode = ""
			}
			for _, l := range sub.restrictedStreams {
				l.refusalCode = ""
			}
		}

		r.reconcileSubscriptions(sub, effects)
	}

	r.recomputePrediction(sub, effects)
}

// handleStreamDropped handles the server's notice that the user has lost access to a stream. It ignores the notice
// while a newer subscription request for that stream awaits its response.
func (r *Replica) handleStreamDropped(m protocol.Message, effects *Effects) {
	name, ok := protocol.ParseStream(m.Stream)
	if !ok {
		return
	}

	l, f := r.findSubscription(name)
	if l == nil || !l.isLive {
		return
	}

	l.isLive = false
	r.markStreamDenied(l, f, m, effects)
}

// markStreamDenied records that the server denied a subscription. If the refusal code means that the user has no
// access, it also removes the stream's cached state. A temporary code such as "unavailable" leaves the cache unchanged.
func (r *Replica) markStreamDenied(streamSub *subscription, sub *meetingSubscription, m protocol.Message, effects *Effects) {
	name, _ := protocol.ParseStream(m.Stream)
	effects.LostStreams = append(effects.LostStreams, LostStream{m.Stream, m.Code})
	streamSub.refusalCode = m.Code

	if sub == nil || (m.Code != protocol.CodeNotFound && m.Code != protocol.CodeNotAllowed) {
		return
	}

	switch {
	case name.Kind == protocol.StreamPrivateNotes:
		if sub.notes.confirmedNotes.HasWriting() { // a server that has the notes serves them even to former participants
			effects.LostByServerRestore = append(effects.LostByServerRestore, r.MeetingTitle(sub.id))
		}
		r.evictNotes(sub, effects)
	case name.HasLimitedReaders():
		r.evictRestrictedStream(sub, name, effects)
	case name.Kind == meeting.StreamInk:
		r.evictLayer(sub, name.Layer(), effects)
	case name.Kind == meeting.StreamMeeting:
		r.evictMeeting(sub, effects)
	default:
		r.evictItem(sub, name.Item, effects)
	}

	r.recomputePrediction(sub, effects)
}

func (r *Replica) handlePresence(m protocol.Message, effects *Effects) {
	name, ok := protocol.ParseStream(m.Stream)
	if !ok {
		return
	}
	if l, _ := r.findSubscription(name); l == nil || !l.isLive {
		return
	}

	var p protocol.Presence
	if json.Unmarshal(m.Body, &p) != nil {
		return // presence may be lost, so ignore what cannot be decoded
	}

	effects.Presence = append(effects.Presence, Presence{m.Stream, p})
	if p.Kind == protocol.PresenceKindMeetingListChanged {
		for _, f := range r.openMeetings() {
			if f.status() == Denied {
				effects.subscribe(markSubscriptionRequested(&f.subscription, protocol.MeetingStream(f.id)))
			}
		}
	}
}
