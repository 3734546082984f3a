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

// CommandResult is the outcome of a command. An empty Code means success: the change is durable, and Positions holds
// the resulting stream positions.
type CommandResult struct {
	Positions      []protocol.Position
	Code           string
	RefusalSubject string
}

// Command is a meeting command received over a WebSocket or HTTP.
type Command struct {
	Key     CommandKey
	Actor   meeting.Actor
	Payload meeting.Command
	// AfterCommandID is the ID of an earlier command that this client sent. Until the earlier command has a final
	// result, this command fails with a retryable error. The two commands therefore always run in order.
	AfterCommandID string
	// OnResult is called once, on the actor's goroutine, after the events have been delivered. It must not block.
	OnResult func(CommandResult)

	requestContext  context.Context  // for ChangeObserver; nil if the server issued the command
	refusal         *meeting.Refusal // validation failure; ignored if the command already has a receipt
	fileAccessProof *fileAccessProof // nil if the command names no uploaded file
}

// pendingBatch holds commands whose results and events are computed but not yet written to the log.
type pendingBatch struct {
	state           meeting.State
	started         bool
	commands        []*Command // awaiting their results, in order
	entries         []LogEntry
	events          []meeting.Event
	receipts        []Receipt
	onSuccess       []func()
	onFailure       []func(CommandResult)
	lastSeqByStream map[string]uint64
}

func (c *Command) handle(actor *MeetingActor) {
	b := &actor.batch
	if !c.Actor.IsServer {
		actor.correctTimes()
	}

	actor.startBatch()
	if !c.Actor.IsServer {
		actor.extendVotesAfterStall()
	}
	if !actor.mustLookUpReceipts && actor.tryExecuteWithoutReceiptLookup(c) {
		return
	}

	if receipt, ok, err := actor.findReceipt(c.Key); err != nil {
		slog.Error("cannot read command receipt", "owner", actor.streamGroupName, "err", err)
		c.OnResult(CommandResult{Code: protocol.CodeUnavailable})
		return
	} else if ok {
		actor.replyFromReceipt(c, receipt)
		return
	}

	if actor.isOutOfOrder(c) {
		c.OnResult(CommandResult{Code: protocol.CodeUnavailable, RefusalSubject: "previous_command_id"})
		return
	}

	at := actor.eventTime()
	if why := actor.checkAgainstServerData(c, at); why != nil {
		if protocol.IsTransient(string(why.Code)) {
			c.OnResult(CommandResult{Code: string(why.Code), RefusalSubject: why.What})
		} else {
			actor.refuse(c, why)
		}
		return
	}

	actor.addRoomFacts(&c.Actor)
	events, err := meeting.Decide(b.state, c.Actor, c.Payload, at)
	if err != nil {
		var refusal *meeting.Refusal
		if errors.As(err, &refusal) {
			actor.refuse(c, refusal)
		} else {
			actor.replyAfterCommit(c, CommandResult{Code: protocol.CodeUnavailable})
		}
		return
	}

	actor.addEventsToBatch(c, events)
}

// tryExecuteWithoutReceiptLookup executes a state-changing command without looking in the log for a receipt (the
// stored result of an earlier attempt). It reports whether it executed the command. If the command is a duplicate, the
// commit fails with a conflict and retryWithReceiptLookup executes the whole batch again.
func (a *MeetingActor) tryExecuteWithoutReceiptLookup(c *Command) bool {
	if _, ok := a.findReceiptInMemory(c.Key); ok || a.isOutOfOrder(c) {
		return false
	}

	at := a.eventTime()
	if a.checkAgainstServerData(c, at) != nil {
		return false
	}

	a.addRoomFacts(&c.Actor)
	events, err := meeting.Decide(a.batch.state, c.Actor, c.Payload, at)
	if err != nil || len(events) == 0 {
		return false
	}

	a.addEventsToBatch(c, events)
	return true
}

// addRoomFacts sets the facts of the room that must be current when a command is decided. Call eventTime first.
func (a *MeetingActor) addRoomFacts(to *meeting.Actor) {
	room := a.options.room()
	to.RoomName = room.Name
	to.Roster.ErasedFiles = room.ErasedFiles
	to.IsClockInDoubt = a.isInDoubt()
	to.NextSecret = meeting.SecretPosition{Order: a.options.records.nextSecretOrder(), Series: a.options.SecretSeries}
}

// retryWithReceiptLookup executes a batch again after its commit found a duplicate command. This time it looks up the
// stored result (receipt) of every command.
func (a *MeetingActor) retryWithReceiptLookup(commands []*Command) {
	a.mustLookUpReceipts = true
	defer func() { a.mustLookUpReceipts = false }()
	for _, c := range commands {
		c.handle(a)
	}
	a.commit()
}

// addEventsToBatch adds the events of a command to the pending batch.
func (a *MeetingActor) addEventsToBatch(c *Command, events []meeting.Event) {
	b := &a.batch
	var positions []protocol.Position

	var err error
	if len(events) > 0 {
		err = a.markDoubt(events[0].At)
	}
	if err == nil {
		positions, err = a.appendEvents(c.Key.CommandID, c.Actor.Person, events)
	}

	if refusal, ok := errors.AsType[*meeting.Refusal](err); ok {
		a.refuse(c, refusal)
		return
	}

	if err != nil {
		slog.Error("cannot encode event", "command", c.Payload.Kind(), "err", err)
		a.replyAfterCommit(c, CommandResult{Code: protocol.CodeUnavailable})
		return
	}

	receipt := Receipt{CommandKey: c.Key, Positions: positions}
	if len(events) > 0 || !c.Actor.IsServer {
		b.receipts = append(b.receipts, receipt)
	}

	a.observeAfterCommit(c, events)
	a.replyAfterCommit(c, receipt.result(a.epoch.Name()))
}

func (a *MeetingActor) startBatch() {
	if b := &a.batch; !b.started {
		b.started = true
		b.state = a.state
		b.lastSeqByStream = map[string]uint64{}
	}
}

// appendEvents adds events to the pending batch, all or nothing. It returns the positions that their sender must reach.
func (a *MeetingActor) appendEvents(
	command string,
	sender meeting.PersonID,
	events []meeting.Event,
) (positions []protocol.Position, err error) {
	b := &a.batch
	state := b.state
	lastSeqByStream := maps.Clone(b.lastSeqByStream)

	entries := make([]LogEntry, len(events))
	for i, e := range events {
		if entries[i], err = a.encodeEvent(command, e); err != nil {
			b.lastSeqByStream = lastSeqByStream
			return nil, fmt.Errorf("%s: %w", e.Body.Kind(), err)
		}
		state = meeting.Apply(state, e)
		if !e.HasLimitedReaders() || state.MayRead(sender, e.Stream) { // or the client would wait for it in vain
			positions = setPosition(positions, entries[i].Stream, entries[i].Seq)
		}
	}

	if err := a.checkSnapshotSizes(sender, events, entries, state); err != nil {
		b.lastSeqByStream = lastSeqByStream
		return nil, err
	}

	b.state = state
	b.entries = append(b.entries, entries...)
	b.events = append(b.events, events...)
	return positions, nil
}

// checkAgainstServerData refuses a command that conflicts with the server's data, such as a command that refers to a
// missing file or a point outside the page. It checks permissions first, so that the error tells an unauthorized user
// nothing about files or pages. It also gives the command the facts of another meeting, if it needs any.
func (a *MeetingActor) checkAgainstServerData(c *Command, at time.Time) *meeting.Refusal {
	if refusal := a.addSubjectFacts(c); refusal != nil {
		return refusal
	}

	refusal := c.refusal
	if refusal == nil {
		refusal = a.refuseSecretVoteWithoutKey(c.Payload)
	}

	proof := c.fileAccessProof
	if refusal == nil && proof != nil {
		isErased := a.options.room().ErasedFiles[proof.hash]
		if isErased || !proof.isValid(a.batch.state, c.Actor.Person) {
			refusal = &meeting.Refusal{Code: meeting.NotFound, What: "hash"} // indistinguishable from a missing file
		}
	}

	if refusal == nil {
		return a.checkStrokeBounds(c.Actor.Person, c.Payload)
	}

	var earlier *meeting.Refusal
	_, err := meeting.Decide(a.batch.state, c.Actor, c.Payload, at)

	// Ignore refusals that depend on facts about the file, because they would reveal that it exists.
	revealingCodes := []meeting.Code{meeting.Invalid, meeting.QuotaExceeded, meeting.ConfidentialElsewhere, meeting.NeedsIndependentLAN}
	if errors.As(err, &earlier) && !slices.Contains(revealingCodes, earlier.Code) {
		return earlier
	}

	return refusal
}

// replyFromReceipt answers a duplicate command with the stored result (receipt) of its first execution, and keeps the
// replies in order. If the first execution is in the pending batch, the result is valid only after that batch is
// durable.
func (a *MeetingActor) replyFromReceipt(c *Command, receipt Receipt) {
	r := receipt.result(a.epoch.Name())
	a.replyAfterCommit(c, r)
	if !slices.ContainsFunc(a.batch.receipts, func(x Receipt) bool { return x.CommandKey == c.Key }) {
		a.batch.onFailure[len(a.batch.onFailure)-1] = func(CommandResult) { c.OnResult(r) }
	}
}

// refuse answers a command with a refusal and stores the refusal, so that a retry gets the same answer. If the server
// issued the command, the refusal is not stored, so the server can try the command again.
func (a *MeetingActor) refuse(c *Command, refusal *meeting.Refusal) {
	r := Receipt{CommandKey: c.Key, Code: string(refusal.Code), RefusalSubject: refusal.What}
	if !c.Actor.IsServer {
		a.batch.receipts = append(a.batch.receipts, r)
	}
	a.replyAfterCommit(c, r.result(a.epoch.Name()))
}

// replyAfterCommit queues r, to be sent as the command's result after the pending batch is durable. If the commit
// fails, the command gets the commit error instead.
func (a *MeetingActor) replyAfterCommit(c *Command, r CommandResult) {
	a.batch.onSuccess = append(a.batch.onSuccess, func() { c.OnResult(r) })
	a.batch.onFailure = append(a.batch.onFailure, c.OnResult)
	a.batch.commands = append(a.batch.commands, c)
}

func laterTime(a, b time.Time) time.Time {
	if a.Before(b) {
		return b
	}
	return a
}

func (a *MeetingActor) encodeEvent(command string, e meeting.Event) (LogEntry, error) {
	body, err := meeting.EncodeBody(e.Body)
	if err != nil {
		return LogEntry{}, err
	}

	stream := protocol.NameOf(a.id, e.Stream).String()
	seq, ok := a.batch.lastSeqByStream[stream]
	if !ok {
		if f, exists := a.feedByStream[stream]; exists { // a new feed is created only after the commit
			seq = f.seq
		}
	}

	seq++
	a.batch.lastSeqByStream[stream] = seq
	a.lastEventAt = e.At

	return LogEntry{
		Stream:    stream,
		Seq:       seq,
		CommandID: command,
		At:        e.At,
		By:        string(e.By),
		For:       string(e.For),
		Body:      body,
	}, nil
}

// commit persists the pending batch, then delivers its events, then its results. If the write fails, the batch has no
// effect and its commands get the error.
func (a *MeetingActor) commit() {
	b := a.batch
	a.batch = pendingBatch{}
	if !b.started {
		return
	}

	if len(b.entries) > 0 {
		err := a.appendBatchToLog(b)
		if errors.Is(err, ErrConflict) && !a.mustLookUpReceipts {
			a.retryWithReceiptLookup(b.commands)
			return
		}

		if err != nil {
			code := protocol.CodeUnavailable
			if errors.Is(err, ErrStorageFull) {
				code = protocol.CodeStorageFull
			}

			slog.Error("cannot commit events", "owner", a.streamGroupName, "events", len(b.entries), "err", err)
			for i, reply := range b.onFailure {
				res := CommandResult{Code: code}
				if receipt, ok, err := a.findReceipt(b.commands[i].Key); ok && err == nil {
					res = receipt.result(a.epoch.Name()) // already executed earlier
				}
				reply(res)
			}

			return
		}

		a.deliverBatchToSubscribers(b)
	} else {
		a.queueReceiptsForNextWrite(b.receipts)
	}

	for _, reply := range b.onSuccess {
		reply()
	}
}

func (a *MeetingActor) appendBatchToLog(b pendingBatch) error {
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()

	out := LogWriteBatch{Owner: a.streamGroupName, Entries: b.entries, Receipts: slices.Concat(a.unsavedReceipts, b.receipts)}
	summary := a.encodedSummary

	changed := false
	if a.isSummaryStale || slices.ContainsFunc(b.events, func(e meeting.Event) bool { return affectsSummary(b.state, e) }) {
		var err error
		if summary, err = summaryOf(a.id, b.state); err != nil {
			return err
		}
		changed = string(summary) != string(a.encodedSummary)
	}

	if changed {
		out.Summary = &StoredMeetingSummary{MeetingID: a.id, ChangedAt: b.entries[len(b.entries)-1].At, Body: summary}
	}
	if err := a.options.Log.Append(ctx, out); err != nil {
		return err
	}

	a.unsavedReceipts = nil
	a.isSummaryStale = false
	for _, r := range b.receipts {
		a.receipts.put(r)
	}

	if changed {
		a.encodedSummary = summary
		a.options.records.replace(a.id, filesOfMeeting(a.id, b.state)) // first, so that whoever sees the state also finds its rules
		a.lastCommittedState.set(b.state)                              // the jobs that a new summary wakes read the state at once
		a.options.onSummary(*out.Summary)
	}

	return nil
}

// deliverBatchToSubscribers delivers a committed batch to subscribers. It first unsubscribes the people who lost
// access through this batch, so that they receive no further events.
func (a *MeetingActor) deliverBatchToSubscribers(b pendingBatch) {
	a.state = b.state
	a.lastCommittedState.set(b.state)
	a.stateVersion = a.options.stateVersionCounter.Add(1)
	a.options.revisionByMeeting.Store(a.id, a.stateVersion)
	a.snapshotSaver.eventsSinceCheck += len(b.entries)
	a.options.Stats.CommittedEvents.Add(int64(len(b.entries)))

	ballots := areAllBallotEvents(b.events)
	if !ballots {
		a.flushBallots()
	}

	for _, e := range b.events {
		if changesAudience(e.Body) {
			a.unsubscribeThoseWithoutAccess()
			a.options.onAudienceChanged(a.id)
			break
		}
	}

	g := a.unbroadcastBallots.eventGroup
	for i, e := range b.entries {
		f := a.feedFor(e.Stream)
		a.keepEntryForReconnectingSubscribers(f, e, b.events[i])
		if f.subscribers.len() == 0 {
			continue
		}
		if !g.canAdd(f, e, b.events[i]) {
			a.broadcast(g, nil)
			g = eventGroup{}
		}
		g.add(f, e, b.events[i])
	}

	if ballots {
		a.broadcastBallots(g, b.events)
	} else {
		a.broadcast(g, nil)
	}

	a.presence.clearOutdatedViewports(a.state)
}

func changesAudience(b meeting.Body) bool {
	switch b.(type) {
	case meeting.ParticipantSet, meeting.ParticipantRemoved, meeting.AudienceSet, meeting.ItemStateSet,
		meeting.ItemRemoved, meeting.SittingEnded, meeting.MeetingClosed, meeting.ItemChanged, meeting.DocumentRemoved,
		meeting.MeetingReopened, meeting.GuestReadmitted:
		return true
	}
	return false
}

func setPosition(positions []protocol.Position, stream string, seq uint64) []protocol.Position {
	for i := range positions {
		if positions[i].Stream == stream {
			positions[i].Seq = seq
			return positions
		}
	}
	return append(positions, protocol.Position{Stream: stream, Seq: seq})
}
