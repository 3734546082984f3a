package replica

import (
	"cmp"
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
func (r *Replica) Receive(local time.Time, m protocol.Message) (Effects, error) {
	var e Effects
	var err error
	switch m.Type {
	case protocol.TypeWelcome:
		err = r.handleWelcome(local, m, &e)
	case protocol.TypeStream:
		err = r.handleStream(m, &e)
	case protocol.TypeEvent:
		one := protocol.Event{Seq: m.Seq, Command: m.Command, At: m.At, By: m.By, For: m.For, Body: m.Body}
		err = r.handleEvents(local, m.Stream, []protocol.Event{one}, &e)
	case protocol.TypeEvents:
		err = r.handleEvents(local, m.Stream, m.Events, &e)
	case protocol.TypeDone:
		r.handleDone(m, &e)
	case protocol.TypeRefused:
		r.handleRefused(m, &e)
	case protocol.TypeDropped:
		r.handleDropped(m, &e)
	case protocol.TypePresence:
		r.handlePresence(m, &e)
	}
	if err != nil {
		return Effects{}, err
	}
	r.settle(&e)
	return e, nil
}

func (r *Replica) handleWelcome(local time.Time, m protocol.Message, e *Effects) error {
	if r.phase != awaitingWelcome {
		return protocolError("welcome without hello")
	}
	if m.Person != string(r.opt.Person) || r.room != "" && m.Room != r.room {
		return ErrOtherRoom
	}
	r.room, r.phase = m.Room, ready
	if !m.Now.IsZero() {
		// The server read its clock about halfway between hello and welcome.
		r.offset = m.Now.Sub(r.helloAt.Add(local.Sub(r.helloAt) / 2))
		r.offsetKnown = true
	}
	for _, p := range r.pending {
		if !p.acked {
			e.Send = append(e.Send, r.message(p))
		}
	}
	return nil
}

// clockJumpThreshold is the difference between a live event's time and the estimated server time above which a clock
// must have been changed. Smaller differences are network delay.
const clockJumpThreshold = 5 * time.Second

// adjustClockOffset corrects the offset from a live event. Otherwise a device whose clock was changed could treat an
// open vote as expired.
func (r *Replica) adjustClockOffset(local, at time.Time) {
	if off := at.Sub(r.ServerTime(local)); !at.IsZero() && off.Abs() > clockJumpThreshold {
		r.offset += off
	}
}

// handleStream handles the response to a hello or subscribe for one stream.
func (r *Replica) handleStream(m protocol.Message, e *Effects) error {
	name, ok := protocol.ParseStream(m.Stream)
	if !ok {
		return nil
	}
	l, f := r.find(name)
	if l == nil || l.outstanding == 0 {
		return nil
	}
	if l.outstanding > 1 || l.unwanted {
		l.outstanding--
		if l.outstanding == 0 && isSideStream(name) {
			if !l.cached {
				delete(f.sideStreams, name)
			}
		} else if l.outstanding == 0 && name.Document != "" {
			if at := layerIDOf(name); !f.layers[at].open {
				delete(f.layers, at)
			}
		} else if l.outstanding == 0 && name.Item != "" && !l.cached {
			delete(f.items, meeting.ItemID(name.Item))
		}
		l.unwanted = l.unwanted && l.outstanding > 0
		return nil
	}
	if m.Code != "" {
		l.outstanding = 0
		r.markDenied(l, f, m, e)
		return nil
	}
	took, err := r.applyStreamMessage(name, l, f, m, e)
	if err != nil {
		return err
	}
	l.outstanding = 0
	if !took {
		if l.wantSnapshot {
			return protocolError("%s does not begin", m.Stream)
		}
		l.wantSnapshot = true
		e.subscribe(requestStream(l, m.Stream))
		return nil
	}
	l.cached, l.live, l.wantSnapshot, l.epoch, l.seq = true, true, false, m.Epoch, m.Seq
	r.onConfirmedChange(name, f, e)
	return nil
}

// applyStreamMessage applies a stream message. It reports false if the message does not continue from the cached
// position.
func (r *Replica) applyStreamMessage(name protocol.StreamName, l *subscription, f *meetingSub, m protocol.Message, e *Effects) (bool, error) {
	if len(m.Snapshot) > 0 {
		e.Replaced = append(e.Replaced, m.Stream)
		if name.IsTasks() && l.isRolledBack(m) {
			return true, r.applyTasksRollback(m, e)
		}
		if f == nil || !l.isRolledBack(m) {
			return true, r.restore(name, f, m.Snapshot)
		}
		return true, r.applyRollback(name, f, m, e)
	}
	if !l.cached || l.wantSnapshot || l.epoch != m.Epoch {
		return false, nil
	}
	events := slices.Clone(m.Events)
	for len(events) > 0 && events[0].Seq <= l.seq {
		events = events[1:]
	}
	if l.seq+uint64(len(events)) != m.Seq || !areContiguous(events, l.seq) {
		return false, nil
	}
	return true, r.applyEvents(name, f, events)
}

// restore replaces the state of one stream with a snapshot.
func (r *Replica) restore(name protocol.StreamName, f *meetingSub, snapshot []byte) error {
	var err error
	switch {
	case name.IsTasks():
		r.tasks.confirmed, err = restoreTasks(r.tasks.confirmed, snapshot)
	case f == nil:
		var s roster.State
		if s, err = roster.Restore(snapshot); err == nil {
			r.roster = s
		}
	case name.Private:
		var s notes.State
		if s, err = notes.Restore(snapshot); err == nil {
			f.notes.confirmed = s
		}
	case name.Absence:
		f.confirmed, err = f.confirmed.RestoreAbsences(snapshot)
	case name.Desk:
		f.confirmed, err = f.confirmed.RestoreSecretariat(meeting.ItemID(name.Item), snapshot)
	case name.Person != "":
		f.confirmed, err = f.confirmed.RestoreInbox(meeting.PersonID(name.Person), snapshot)
	case name.Document != "":
		f.confirmed, err = f.confirmed.RestoreLayer(layerIDOf(name), snapshot)
	case name.Item == "":
		f.confirmed, err = f.confirmed.RestoreMeeting(snapshot)
	default:
		f.confirmed, err = f.confirmed.RestoreItem(meeting.ItemID(name.Item), snapshot)
	}
	if err != nil {
		return protocolError("snapshot of %s: %v", name, err)
	}
	return nil
}

// applyEvents applies events to one stream atomically.
func (r *Replica) applyEvents(name protocol.StreamName, f *meetingSub, events []protocol.Event) error {
	if name.IsTasks() {
		return r.applyTaskEvents(name, events)
	}
	if f == nil {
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
	if name.Private {
		return r.applyNoteEvents(f, events)
	}
	s := f.confirmed
	for _, ev := range events {
		body, err := meeting.DecodeBody(ev.Body)
		if err != nil {
			return protocolError("%s %d: %v", name, ev.Seq, err)
		}
		s = meeting.Apply(s, meeting.Event{
			Item: meeting.ItemID(name.Item), Document: meeting.DocumentID(name.Document), Secretariat: name.Desk, Absence: name.Absence, To: meeting.PersonID(name.Person), By: meeting.PersonID(ev.By), For: meeting.PersonID(ev.For), At: ev.At, Body: body,
		})
	}
	f.confirmed = s
	for _, ev := range events {
		r.markApplied(ev)
	}
	return nil
}

// handleEvents handles live events of one stream. It ignores duplicates and unsubscribed streams, and resubscribes
// after a gap.
func (r *Replica) handleEvents(local time.Time, stream string, all []protocol.Event, e *Effects) error {
	name, ok := protocol.ParseStream(stream)
	if !ok {
		return nil
	}
	l, f := r.find(name)
	if l == nil || !l.live {
		return nil
	}
	for len(all) > 0 && all[0].Seq <= l.seq {
		all = all[1:]
	}
	if len(all) == 0 {
		return nil
	}
	if !name.Private {
		r.adjustClockOffset(local, all[len(all)-1].At)
	}
	if !areContiguous(all, l.seq) {
		e.subscribe(requestStream(l, stream))
		return nil
	}
	if err := r.applyEvents(name, f, all); err != nil {
		return err
	}
	l.seq = all[len(all)-1].Seq
	r.onConfirmedChange(name, f, e)
	hidden := func(ev protocol.Event) bool { return r.hidesLayer(f, layerIDOf(name), ev.Body) }
	if name.Document != "" && slices.ContainsFunc(all, hidden) {
		l.wantSnapshot = true // the response has no strokes and replaces the cached ones
		e.subscribe(requestStream(l, stream))
	}
	return nil
}

// areContiguous reports whether the events continue from sequence number from without a gap.
func areContiguous(all []protocol.Event, from uint64) bool {
	for i, ev := range all {
		if ev.Seq != from+1+uint64(i) {
			return false
		}
	}
	return true
}

// hidesLayer reports whether the event hides a non-empty layer from the user.
func (r *Replica) hidesLayer(f *meetingSub, layerID meeting.LayerID, event json.RawMessage) bool {
	body, err := meeting.DecodeBody(event)
	h, ok := body.(ink.LayerHidden)
	return err == nil && ok && h.On && !f.confirmed.MayChair(r.opt.Person) && f.confirmed.Layers[layerID].Len() > 0
}

// onConfirmedChange updates subscriptions and predictions after a stream's confirmed state has changed.
func (r *Replica) onConfirmedChange(name protocol.StreamName, f *meetingSub, e *Effects) {
	e.markChanged(name.String())
	if name.IsTasks() {
		r.rebaseTasks(e)
		return
	}
	if f == nil {
		r.syncProjectors(e)
		r.rebaseAll(e) // names and the right to create meetings come from the roster
		return
	}
	if name.Item == "" && !name.Private && !isSideStream(name) {
		if slices.Contains(e.Replaced, name.String()) {
			for _, l := range f.items {
				l.code = "" // the reason for the denial may no longer apply
			}
			for _, l := range f.layers {
				l.code = ""
			}
			for _, l := range f.sideStreams {
				l.code = ""
			}
		}
		r.reconcile(f, e)
	}
	r.rebase(f, e)
}

// handleDropped handles the notice that the user has lost access to a stream. It is ignored as stale while a
// subscription response is outstanding.
func (r *Replica) handleDropped(m protocol.Message, e *Effects) {
	name, ok := protocol.ParseStream(m.Stream)
	if !ok {
		return
	}
	l, f := r.find(name)
	if l == nil || !l.live {
		return
	}
	l.live = false
	r.markDenied(l, f, m, e)
}

// markDenied records that a stream is unavailable, and evicts it if the user has no access. Transient codes such as
// "unavailable" evict nothing.
func (r *Replica) markDenied(l *subscription, f *meetingSub, m protocol.Message, e *Effects) {
	name, _ := protocol.ParseStream(m.Stream)
	e.Lost = append(e.Lost, Lost{m.Stream, m.Code})
	l.code = m.Code
	if f == nil || m.Code != protocol.CodeNotFound && m.Code != protocol.CodeNotAllowed {
		return
	}
	switch {
	case name.Private:
		if len(f.notes.confirmed.LayerIDs()) > 0 { // a server that has the notes serves them even to former participants
			e.Missing = append(e.Missing, cmp.Or(f.confirmed.Title, f.title))
		}
		r.evictNotes(f, e)
	case isSideStream(name):
		r.evictSideStream(f, name, e)
	case name.Document != "":
		r.evictLayer(f, layerIDOf(name), e)
	case name.Item == "":
		r.evictMeeting(f, e)
	default:
		r.evictItem(f, meeting.ItemID(name.Item), e)
	}
	r.rebase(f, e)
}

func (r *Replica) handlePresence(m protocol.Message, e *Effects) {
	name, ok := protocol.ParseStream(m.Stream)
	if !ok {
		return
	}
	if l, _ := r.find(name); l == nil || !l.live {
		return
	}
	var p protocol.Presence
	if json.Unmarshal(m.Body, &p) != nil {
		return // presence may be lost, so ignore what cannot be decoded
	}
	e.Presence = append(e.Presence, Presence{m.Stream, p})
	if p.Kind == protocol.PresenceMeetings {
		for _, f := range r.openMeetings() {
			if f.status() == Denied {
				e.subscribe(requestStream(&f.subscription, protocol.MeetingStream(f.id)))
			}
		}
	}
}
