package engine

import (
	"log/slog"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// maxGroupBytes limits the total size of the event bodies in one message.
const maxGroupBytes = 256 << 10

// eventGroup is a run of events of one stream from one commit, not interleaved with another subscribed stream.
// Grouping turns a thousand ballots into a few messages per device.
type eventGroup struct {
	feed       *streamFeed
	events     []protocol.Event
	sizeBytes  int
	hidesLayer bool // the events hide or show an annotation layer
	sentSingly int  // events already sent to old clients that take one event per message
}

func isLayerHidden(e meeting.Event) bool {
	_, ok := e.Body.(ink.LayerHidden)
	return ok
}

// accepts reports whether an event may join the group.
func (g *eventGroup) accepts(feed *streamFeed, e Entry, event meeting.Event) bool {
	return g.feed == feed && g.hidesLayer == isLayerHidden(event) && g.sizeBytes+len(e.Body) <= maxGroupBytes
}

func (g *eventGroup) add(feed *streamFeed, e Entry, event meeting.Event) {
	g.feed, g.hidesLayer = feed, isLayerHidden(event)
	g.sizeBytes += len(e.Body)
	g.events = append(g.events, protocol.Event{Seq: e.Seq, Command: e.CommandID, At: e.At, By: e.By, For: e.For, Body: e.Body})
}

// minBallotInterval is the minimum interval between ballot broadcasts to those who did not cast them. Old clients get
// each ballot at once, because a burst of single messages would overflow their queue.
const minBallotInterval = 50 * time.Millisecond

// ballotIntervalPerSubscriber scales that interval with the audience, which caps ballot messages at 5,000 per second.
const ballotIntervalPerSubscriber = 200 * time.Microsecond

// ballotDelay returns how long further ballots are buffered after this group is sent.
func (g *eventGroup) ballotDelay() time.Duration {
	if g.feed == nil {
		return minBallotInterval
	}
	return max(minBallotInterval, time.Duration(g.feed.subscribers.len())*ballotIntervalPerSubscriber)
}

// ballotBuffer holds committed ballots that only their voters have received so far. Sending every ballot to every
// device would stall a vote of a thousand people. Any other event flushes the buffer first.
type ballotBuffer struct {
	eventGroup
	timer      *time.Timer
	timerArmed bool // ballots were broadcast recently
}

func (b *ballotBuffer) init() {
	b.timer = time.NewTimer(minBallotInterval)
	b.timer.Stop()
}

// onlyBallots reports whether all events are ballot events or sealed.
func onlyBallots(events []meeting.Event) bool {
	return !slices.ContainsFunc(events, func(e meeting.Event) bool {
		switch e.Body.(type) {
		case meeting.VoterParticipated, meeting.VoteCast, meeting.VoterAdmitted:
			return false
		}
		return !e.Sealed
	})
}

// broadcastBallots sends g to the voters of the newest events, and to everyone else unless ballots were broadcast
// recently.
func (a *MeetingActor) broadcastBallots(g eventGroup, newest []meeting.Event) {
	if !a.ballots.timerArmed {
		a.broadcast(g, nil)
		a.ballots.timerArmed = true
		a.ballots.timer.Reset(g.ballotDelay())
		return
	}
	voters := map[string]bool{}
	for _, e := range newest {
		voters[string(e.By)] = true
	}
	a.broadcast(g, voters)
	g.sentSingly = len(g.events)
	a.ballots.eventGroup = g
}

// flushBallots sends the buffered ballots to all subscribers.
func (a *MeetingActor) flushBallots() {
	a.broadcast(a.ballots.eventGroup, nil)
	a.ballots.eventGroup = eventGroup{}
}

// onBallotTimer flushes the ballots buffered since the last broadcast.
func (a *MeetingActor) onBallotTimer() {
	if a.ballots.timerArmed = len(a.ballots.events) > 0; a.ballots.timerArmed {
		a.ballots.timer.Reset(a.ballots.ballotDelay())
		a.flushBallots()
	}
}

// broadcast sends a group to its stream's subscribers: as one message, or event by event to old clients. If onlyPeople is
// set, it sends just to those people and to old clients; those people later get the events again and skip the
// duplicates.
func (a *MeetingActor) broadcast(g eventGroup, onlyPeople map[string]bool) {
	if len(g.events) == 0 {
		return
	}
	name, _ := protocol.ParseStream(g.feed.name)
	var batchedFrames, singleFrames []*Frame
	for sub := range g.feed.subscribers.all() {
		isOldClient := sub.Revision() < protocol.RevisionEvents
		if onlyPeople != nil && !onlyPeople[sub.Person()] && !isOldClient {
			continue
		}
		if !g.hidesLayer && name.Document != "" && a.isLayerHiddenFrom(meeting.PersonID(sub.Person()), name) {
			continue
		}
		frames := &batchedFrames
		if isOldClient || len(g.events) == 1 && g.sentSingly == 0 {
			frames = &singleFrames
		}
		if *frames == nil {
			*frames = a.encodeGroup(g, frames == &batchedFrames)
		}
		for _, frame := range *frames {
			sub.Deliver(frame)
		}
	}
}

func (a *MeetingActor) encodeGroup(g eventGroup, batched bool) []*Frame {
	messages := []protocol.Message{{Type: protocol.TypeEvents, Stream: g.feed.name, Events: g.events}}
	if !batched {
		messages = messages[:0]
		for _, e := range g.events[g.sentSingly:] {
			messages = append(messages, protocol.Message{
				Type: protocol.TypeEvent, Stream: g.feed.name, Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body,
			})
		}
	}
	out := make([]*Frame, 0, len(messages))
	for _, m := range messages {
		frame, err := a.encoder.frame(m)
		if err != nil {
			slog.Error("cannot encode event message", "stream", m.Stream, "err", err) // clients detect the gap at the next event
			continue
		}
		out = append(out, frame)
	}
	return out
}
