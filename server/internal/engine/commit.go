package engine

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Result is the outcome of a command. An empty Code means success: the change is durable, and Positions holds the
// resulting stream positions.
type Result struct {
	Positions []protocol.Position
	Code      string
	What      string
}

// Command is a meeting command received over a WebSocket or HTTP.
type Command struct {
	Key     CommandKey
	Actor   meeting.Actor
	Payload meeting.Command
	// After is the ID of an earlier command from the same client. Until that command has a final result, this one
	// fails with a retryable error, which preserves their order.
	After string
	// OnResult is called once, on the actor's goroutine, after the events have been delivered. It must not block.
	OnResult func(Result)

	refusal *meeting.Refusal // validation failure; ignored if the command already has a receipt
	file    *fileClaim       // nil if the command names no uploaded file
}

// pendingBatch holds commands that are decided but not yet durable.
type pendingBatch struct {
	state     meeting.State
	started   bool
	commands  []*Command // awaiting their results, in order
	entries   []Entry
	events    []meeting.Event
	receipts  []Receipt
	onSuccess []func()
	onFailure []func(Result)
	seqs      map[string]uint64
}

func (c *Command) handle(l *MeetingActor) {
	b := &l.batch
	if !b.started {
		b.started, b.state = true, l.state
		b.seqs = map[string]uint64{}
	}
	if !c.Actor.Server {
		l.extendVotesAfterStall()
	}
	if !l.checkReceipts && l.tryFastPath(c) {
		return
	}
	if done, ok, err := l.receipt(c.Key); err != nil {
		slog.Error("cannot read command receipt", "owner", l.owner, "err", err)
		c.OnResult(Result{Code: protocol.CodeUnavailable})
		return
	} else if ok {
		l.replyFromReceipt(c, done)
		return
	}
	if l.isOutOfOrder(c) {
		c.OnResult(Result{Code: protocol.CodeUnavailable, What: "after"})
		return
	}
	at := l.eventTime()
	if why := l.checkFacts(c, at); why != nil {
		if protocol.IsTransient(string(why.Code)) {
			c.OnResult(Result{Code: string(why.Code), What: why.What})
		} else {
			l.refuse(c, why)
		}
		return
	}
	c.Actor.Room = l.opt.roomName()
	events, err := meeting.Decide(b.state, c.Actor, c.Payload, at)
	if err != nil {
		var refusal *meeting.Refusal
		if errors.As(err, &refusal) {
			l.refuse(c, refusal)
		} else {
			l.replyAfterCommit(c, Result{Code: protocol.CodeUnavailable})
		}
		return
	}
	l.stageEvents(c, events)
}

// tryFastPath executes a state-changing command without looking up its receipt in the log, and reports whether it did.
// If the command is a duplicate, storing the receipt conflicts and the whole batch is decided again; see
// retryWithReceipts.
func (l *MeetingActor) tryFastPath(c *Command) bool {
	if _, ok := l.recentReceipt(c.Key); ok || l.isOutOfOrder(c) {
		return false
	}
	at := l.eventTime()
	if l.checkFacts(c, at) != nil {
		return false
	}
	c.Actor.Room = l.opt.roomName()
	events, err := meeting.Decide(l.batch.state, c.Actor, c.Payload, at)
	if err != nil || len(events) == 0 {
		return false
	}
	l.stageEvents(c, events)
	return true
}

// retryWithReceipts decides a batch again after a receipt conflict, this time looking up the receipt of every command.
func (l *MeetingActor) retryWithReceipts(all []*Command) {
	l.checkReceipts = true
	defer func() { l.checkReceipts = false }()
	for _, c := range all {
		c.handle(l)
	}
	l.commit()
}

// stageEvents adds the events of a command to the pending batch.
func (l *MeetingActor) stageEvents(c *Command, events []meeting.Event) {
	b := &l.batch
	entries, err := l.encodeEvents(c.Key.Command, events)
	if err != nil {
		slog.Error("cannot encode event", "command", c.Payload.Kind(), "err", err)
		l.replyAfterCommit(c, Result{Code: protocol.CodeUnavailable})
		return
	}
	receipt := Receipt{CommandKey: c.Key}
	for i, e := range events {
		b.state = meeting.Apply(b.state, e)
		if b.state.MayReceive(c.Actor.Person, e) { // otherwise the client would wait for an event it never receives
			receipt.Positions = setPosition(receipt.Positions, entries[i].Stream, entries[i].Seq)
		}
	}
	b.entries = append(b.entries, entries...)
	b.events = append(b.events, events...)
	if len(events) > 0 || !c.Actor.Server {
		b.receipts = append(b.receipts, receipt)
	}
	l.replyAfterCommit(c, receipt.result(l.epoch.Name()))
}

// checkFacts refuses a command that contradicts server-side facts, such as a missing file or a point outside the page.
// Permission errors take precedence, so that the facts do not leak.
func (l *MeetingActor) checkFacts(c *Command, at time.Time) *meeting.Refusal {
	why := c.refusal
	if why == nil {
		why = l.checkVoteKey(c.Payload)
	}
	if why == nil && !c.file.isValid(l.batch.state, c.Actor.Person) {
		why = &meeting.Refusal{Code: meeting.NotFound, What: "hash"} // indistinguishable from a missing file
	}
	if why == nil {
		return l.checkStrokeBounds(c.Actor.Person, c.Payload)
	}
	var earlier *meeting.Refusal
	_, err := meeting.Decide(l.batch.state, c.Actor, c.Payload, at)
	if errors.As(err, &earlier) && earlier.Code != meeting.Invalid { // ignore validation of client-supplied facts
		return earlier
	}
	return why
}

// replyFromReceipt answers a duplicate command in order. If the original is in the same batch, the result is valid
// only once that batch is durable.
func (l *MeetingActor) replyFromReceipt(c *Command, done Receipt) {
	r := done.result(l.epoch.Name())
	l.replyAfterCommit(c, r)
	if !slices.ContainsFunc(l.batch.receipts, func(x Receipt) bool { return x.CommandKey == c.Key }) {
		l.batch.onFailure[len(l.batch.onFailure)-1] = func(Result) { c.OnResult(r) }
	}
}

// refuse answers with a refusal and records it for retries. Refusals of the server's own commands are not recorded, so
// they can be tried again.
func (l *MeetingActor) refuse(c *Command, why *meeting.Refusal) {
	r := Receipt{CommandKey: c.Key, Code: string(why.Code), What: why.What}
	if !c.Actor.Server {
		l.batch.receipts = append(l.batch.receipts, r)
	}
	l.replyAfterCommit(c, r.result(l.epoch.Name()))
}

// replyAfterCommit queues r for when the batch is durable. If the commit fails, the command gets that failure instead.
func (l *MeetingActor) replyAfterCommit(c *Command, r Result) {
	l.batch.onSuccess = append(l.batch.onSuccess, func() { c.OnResult(r) })
	l.batch.onFailure = append(l.batch.onFailure, c.OnResult)
	l.batch.commands = append(l.batch.commands, c)
}

// eventTime returns the current time at millisecond precision, never earlier than the last logged event. If the clock
// was set back, the result stays constant until the clock catches up, except during a vote countdown.
func (l *MeetingActor) eventTime() time.Time {
	now := l.opt.clock.now().UTC().Truncate(time.Millisecond)
	if !l.votes.inCountdown {
		l.clockOffset = max(0, l.lastAt.Sub(now))
	}
	return latest(now.Add(l.clockOffset), l.lastAt)
}

func latest(a, b time.Time) time.Time {
	if a.Before(b) {
		return b
	}
	return a
}

// encodeEvents encodes the events of one command, all or nothing.
func (l *MeetingActor) encodeEvents(command string, events []meeting.Event) ([]Entry, error) {
	before := maps.Clone(l.batch.seqs)
	out := make([]Entry, 0, len(events))
	for _, e := range events {
		entry, err := l.encodeEvent(command, e)
		if err != nil {
			l.batch.seqs = before
			return nil, fmt.Errorf("%s: %w", e.Body.Kind(), err)
		}
		out = append(out, entry)
	}
	return out, nil
}

func (l *MeetingActor) encodeEvent(command string, e meeting.Event) (Entry, error) {
	body, err := meeting.EncodeBody(e.Body)
	if err != nil {
		return Entry{}, err
	}
	stream := protocol.MeetingStream(l.id)
	if e.Sealed {
		stream = sealedStream(l.id, string(e.Item))
	} else if e.To != "" {
		stream = protocol.InboxStream(l.id, string(e.To))
	} else if e.Absence {
		stream = protocol.AbsenceStream(l.id)
	} else if e.Secretariat {
		stream = protocol.SecretariatStream(l.id, string(e.Item))
	} else if e.Document != "" {
		stream = protocol.InkStream(l.id, string(e.Item), string(e.Document))
	} else if e.Item != "" {
		stream = protocol.ItemStream(l.id, string(e.Item))
	}
	seq, ok := l.batch.seqs[stream]
	if !ok {
		if f, old := l.feeds[stream]; old { // a new feed is created only after the commit
			seq = f.seq
		}
	}
	seq++
	l.batch.seqs[stream] = seq
	l.lastAt = latest(l.lastAt, e.At)
	return Entry{Stream: stream, Seq: seq, Command: command, At: e.At, By: string(e.By), For: string(e.For), Body: body}, nil
}

// commit persists the pending batch, then delivers its events, then its results. If the write fails, the batch has no
// effect and its commands get the error.
func (l *MeetingActor) commit() {
	b := l.batch
	l.batch = pendingBatch{}
	if !b.started {
		return
	}
	if len(b.entries) > 0 {
		err := l.append(b)
		if errors.Is(err, ErrConflict) && !l.checkReceipts {
			l.retryWithReceipts(b.commands)
			return
		}
		if err != nil {
			code := protocol.CodeUnavailable
			if errors.Is(err, ErrStorageFull) {
				code = protocol.CodeStorageFull
			}
			slog.Error("not kept", "owner", l.owner, "events", len(b.entries), "err", err)
			for i, answer := range b.onFailure {
				res := Result{Code: code}
				if done, ok, err := l.receipt(b.commands[i].Key); ok && err == nil {
					res = done.result(l.epoch.Name()) // already executed earlier
				}
				answer(res)
			}
			return
		}
		l.publish(b)
	} else {
		l.deferReceipts(b.receipts)
	}
	for _, answer := range b.onSuccess {
		answer()
	}
}

func (l *MeetingActor) append(b pendingBatch) error {
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	out := Batch{Owner: l.owner, Entries: b.entries, Receipts: slices.Concat(l.unsavedReceipts, b.receipts)}
	summary, changed := l.summary, false
	if l.summaryStale || slices.ContainsFunc(b.events, affectsSummary) {
		var err error
		if summary, err = summaryOf(l.id, b.state); err != nil {
			return err
		}
		changed = string(summary) != string(l.summary)
	}
	if changed {
		out.Summary = &Summary{Meeting: l.id, Changed: b.entries[len(b.entries)-1].At, Body: summary}
	}
	if err := l.opt.Log.Append(ctx, out); err != nil {
		return err
	}
	l.unsavedReceipts, l.summaryStale = nil, false
	for _, r := range b.receipts {
		l.receipts.put(r)
	}
	if changed {
		l.summary = summary
		l.opt.onSummary(*out.Summary)
	}
	return nil
}

// publish delivers a committed batch to subscribers. Those who lost access in this batch are dropped first, so they
// receive no later event.
func (l *MeetingActor) publish(b pendingBatch) {
	l.state = b.state
	l.committed.set(b.state)
	l.stateVersion = l.opt.stateVersions.Add(1)
	l.saver.unsaved += len(b.entries)
	l.opt.Stats.Events.Add(int64(len(b.entries)))
	ballots := onlyBallots(b.events)
	if !ballots {
		l.flushBallots()
	}
	for _, e := range b.events {
		if changesAudience(e.Body) {
			l.dropExcluded()
			break
		}
	}
	g := l.ballots.eventGroup
	for i, e := range b.entries {
		f := l.feed(e.Stream)
		l.recordEntry(f, e, b.events[i])
		if f.subscribers.len() == 0 {
			continue
		}
		if !g.accepts(f, e, b.events[i]) {
			l.broadcast(g, nil)
			g = eventGroup{}
		}
		g.add(f, e, b.events[i])
	}
	if ballots {
		l.broadcastBallots(g, b.events)
	} else {
		l.broadcast(g, nil)
	}
	l.presence.stateChanged(l.state)
}

func changesAudience(b meeting.Body) bool {
	switch b.(type) {
	case meeting.ParticipantSet, meeting.ParticipantRemoved, meeting.AudienceSet, meeting.ItemStateSet,
		meeting.ItemRemoved, meeting.SittingEnded, meeting.MeetingClosed, meeting.ItemChanged, meeting.DocumentRemoved:
		return true
	}
	return false
}

func setPosition(all []protocol.Position, stream string, seq uint64) []protocol.Position {
	for i := range all {
		if all[i].Stream == stream {
			all[i].Seq = seq
			return all
		}
	}
	return append(all, protocol.Position{Stream: stream, Seq: seq})
}
