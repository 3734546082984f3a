package room

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// Result is the answer to a command. Code is empty when it was carried out:
// then it is durable, and Positions say how far the streams came with it.
type Result struct {
	Positions []protocol.Position
	Code      string
	What      string
}

// Command is a command as it comes from a connection or an HTTP request.
type Command struct {
	Key   Key
	Actor meeting.Actor
	Wish  meeting.Command
	// After is the id of an earlier command of the same client. This one is put
	// off until that one has its answer: it may have been refused for the moment.
	After string
	// Answer is called once, from the meeting's goroutine, after the events
	// were delivered. It must not block.
	Answer func(Result)

	refusal *meeting.Refusal // why it makes no sense, unless it was carried out before
	file    *claim           // nil: it names no uploaded file
}

// batch is what was decided and is not yet durable.
type batch struct {
	state    meeting.State
	started  bool
	commands []*Command // that wait for their answers, in their order
	entries  []Entry
	events   []meeting.Event
	receipts []Receipt
	answers  []func()
	failed   []func(Result)
	seqs     map[string]uint64
}

func (c *Command) handle(l *Live) {
	b := &l.batch
	if !b.started {
		b.started, b.state = true, l.state
		b.seqs = map[string]uint64{}
	}
	if !c.Actor.Server {
		l.awake()
	}
	if !l.careful && l.carriedOut(c) {
		return
	}
	if done, ok, err := l.receipt(c.Key); err != nil {
		slog.Error("receipt not read", "owner", l.owner, "err", err)
		c.Answer(Result{Code: protocol.CodeUnavailable})
		return
	} else if ok {
		l.again(c, done)
		return
	}
	if l.tooEarly(c) {
		c.Answer(Result{Code: protocol.CodeUnavailable, What: "after"})
		return
	}
	at := l.time()
	if why := l.unfounded(c, at); why != nil {
		if protocol.IsTransient(string(why.Code)) {
			c.Answer(Result{Code: string(why.Code), What: why.What})
		} else {
			l.refuse(c, why)
		}
		return
	}
	c.Actor.Room = l.opt.roomName()
	events, err := meeting.Decide(b.state, c.Actor, c.Wish, at)
	if err != nil {
		var refusal *meeting.Refusal
		if errors.As(err, &refusal) {
			l.refuse(c, refusal)
		} else {
			l.later(c, Result{Code: protocol.CodeUnavailable})
		}
		return
	}
	l.carryOut(c, events)
}

// carriedOut carries out a command that changes something, without asking the
// log whether it was answered before. If it was, its receipt cannot be kept a
// second time, nor anything decided with it: see decideAnew.
func (l *Live) carriedOut(c *Command) bool {
	if _, ok := l.recent(c.Key); ok || l.tooEarly(c) {
		return false
	}
	at := l.time()
	if l.unfounded(c, at) != nil {
		return false
	}
	c.Actor.Room = l.opt.roomName()
	events, err := meeting.Decide(l.batch.state, c.Actor, c.Wish, at)
	if err != nil || len(events) == 0 {
		return false
	}
	l.carryOut(c, events)
	return true
}

// decideAnew decides commands once more, one of which was answered before, and
// looks for the answer of each.
func (l *Live) decideAnew(all []*Command) {
	l.careful = true
	defer func() { l.careful = false }()
	for _, c := range all {
		c.handle(l)
	}
	l.commit()
}

// carryOut takes the events of a command into the batch.
func (l *Live) carryOut(c *Command, events []meeting.Event) {
	b := &l.batch
	entries, err := l.entries(c.Key.Command, events)
	if err != nil {
		slog.Error("event not encoded", "command", c.Wish.Kind(), "err", err)
		l.later(c, Result{Code: protocol.CodeUnavailable})
		return
	}
	receipt := Receipt{Key: c.Key}
	for i, e := range events {
		b.state = meeting.Apply(b.state, e)
		if b.state.MayReceive(c.Actor.Person, e) { // else the client would wait for nothing
			receipt.Positions = setPosition(receipt.Positions, entries[i].Stream, entries[i].Seq)
		}
	}
	b.entries = append(b.entries, entries...)
	b.events = append(b.events, events...)
	if len(events) > 0 || !c.Actor.Server {
		b.receipts = append(b.receipts, receipt)
	}
	l.later(c, receipt.result(l.epoch.Name()))
}

// unfounded refuses a command that the facts speak against: a file that is not
// there, a point beside the page. Whoever may not do it anyway, or not see what
// it is about, is told that and nothing of the facts.
func (l *Live) unfounded(c *Command, at time.Time) *meeting.Refusal {
	why := c.refusal
	if why == nil {
		why = l.withoutKey(c.Wish)
	}
	if why == nil && !c.file.holds(l.batch.state, c.Actor.Person) {
		why = &meeting.Refusal{Code: meeting.NotFound, What: "hash"} // as one that is not there
	}
	if why == nil {
		return l.offPage(c.Actor.Person, c.Wish)
	}
	var sooner *meeting.Refusal
	_, err := meeting.Decide(l.batch.state, c.Actor, c.Wish, at)
	if errors.As(err, &sooner) && sooner.Code != meeting.Invalid { // the client's own facts are not looked at
		return sooner
	}
	return why
}

// again answers a command that was answered already: in its turn, and if
// that was earlier in this batch, only when it is durable.
func (l *Live) again(c *Command, done Receipt) {
	r := done.result(l.epoch.Name())
	l.later(c, r)
	if !slices.ContainsFunc(l.batch.receipts, func(x Receipt) bool { return x.Key == c.Key }) {
		l.batch.failed[len(l.batch.failed)-1] = func(Result) { c.Answer(r) }
	}
}

// refuse answers that a command was refused, now and when it comes again. What
// the server itself wants is tried again instead.
func (l *Live) refuse(c *Command, why *meeting.Refusal) {
	r := Receipt{Key: c.Key, Code: string(why.Code), What: why.What}
	if !c.Actor.Server {
		l.batch.receipts = append(l.batch.receipts, r)
	}
	l.later(c, r.result(l.epoch.Name()))
}

// later answers when the batch is durable; if it fails, with the failure.
func (l *Live) later(c *Command, r Result) {
	l.batch.answers = append(l.batch.answers, func() { c.Answer(r) })
	l.batch.failed = append(l.batch.failed, c.Answer)
	l.batch.commands = append(l.batch.commands, c)
}

// time is the room's time in milliseconds, and never before what the meeting's
// log has: where the clock was set back, it stands still until it is there
// again, but for votes, whose time goes on.
func (l *Live) time() time.Time {
	now := l.opt.clock.now().UTC().Truncate(time.Millisecond)
	if !l.teller.counts {
		l.ahead = max(0, l.lastAt.Sub(now))
	}
	return latest(now.Add(l.ahead), l.lastAt)
}

func latest(a, b time.Time) time.Time {
	if a.Before(b) {
		return b
	}
	return a
}

// entries encodes the events of one command: all of them, or none.
func (l *Live) entries(command string, events []meeting.Event) ([]Entry, error) {
	before := maps.Clone(l.batch.seqs)
	out := make([]Entry, 0, len(events))
	for _, e := range events {
		entry, err := l.entry(command, e)
		if err != nil {
			l.batch.seqs = before
			return nil, fmt.Errorf("%s: %w", e.Body.Kind(), err)
		}
		out = append(out, entry)
	}
	return out, nil
}

func (l *Live) entry(command string, e meeting.Event) (Entry, error) {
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
		if f, old := l.feeds[stream]; old { // a new one begins when it is durable
			seq = f.seq
		}
	}
	seq++
	l.batch.seqs[stream] = seq
	l.lastAt = latest(l.lastAt, e.At)
	return Entry{Stream: stream, Seq: seq, Command: command, At: e.At, By: string(e.By), For: string(e.For), Body: body}, nil
}

// commit makes the batch durable, then visible: first the events, then the
// answers. If it cannot be kept, nothing of it has happened, and everybody
// who asked is told so.
func (l *Live) commit() {
	b := l.batch
	l.batch = batch{}
	if !b.started {
		return
	}
	if len(b.entries) > 0 {
		err := l.append(b)
		if errors.Is(err, ErrConflict) && !l.careful {
			l.decideAnew(b.commands)
			return
		}
		if err != nil {
			code := protocol.CodeUnavailable
			if errors.Is(err, ErrFull) {
				code = protocol.CodeStorageFull
			}
			slog.Error("not kept", "owner", l.owner, "events", len(b.entries), "err", err)
			for i, answer := range b.failed {
				res := Result{Code: code}
				if done, ok, err := l.receipt(b.commands[i].Key); ok && err == nil {
					res = done.result(l.epoch.Name()) // it was carried out before
				}
				answer(res)
			}
			return
		}
		l.publish(b)
	} else {
		l.settled(b.receipts)
	}
	for _, answer := range b.answers {
		answer()
	}
}

func (l *Live) append(b batch) error {
	ctx, cancel := context.WithTimeout(context.Background(), commitWithin)
	defer cancel()
	out := Batch{Owner: l.owner, Entries: b.entries, Receipts: slices.Concat(l.quiet, b.receipts)}
	summary, changed := l.summary, false
	if l.relist || slices.ContainsFunc(b.events, listed) {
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
	l.quiet, l.relist = nil, false
	for _, r := range b.receipts {
		l.receipts.put(r)
	}
	if changed {
		l.summary = summary
		l.opt.summarised(*out.Summary)
	}
	return nil
}

// publish shows a durable batch to the readers. Whoever left an audience in
// this batch is dropped first, so that he gets nothing decided after that.
func (l *Live) publish(b batch) {
	l.state = b.state
	l.durable.set(b.state)
	l.edition = l.opt.editions.Add(1)
	l.saver.unsaved += len(b.entries)
	l.opt.Stats.Events.Add(int64(len(b.entries)))
	ballots := ofBallots(b.events)
	if !ballots {
		l.catchUp()
	}
	for _, e := range b.events {
		if changesAudience(e.Body) {
			l.dropExcluded()
			break
		}
	}
	g := l.unheard.group
	for i, e := range b.entries {
		f := l.feed(e.Stream)
		l.remember(f, e, b.events[i])
		if f.readers.len() == 0 {
			continue
		}
		if !g.takes(f, e, b.events[i]) {
			l.tell(g, nil)
			g = group{}
		}
		g.add(f, e, b.events[i])
	}
	if ballots {
		l.tellBallots(g, b.events)
	} else {
		l.tell(g, nil)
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
