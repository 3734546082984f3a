package engine

import (
	"log/slog"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// maxEventGroupBytes limits the total size of the event bodies in one message.
const maxEventGroupBytes = 256 << 10

// eventGroup is a sequence of consecutive events that is sent as one message. All its events belong to one stream and
// one commit, and no event of another subscribed stream lies between them. With grouping, a thousand ballots need only
// a few messages per device.
type eventGroup struct {
	feed                 *streamFeed
	events               []protocol.Event
	sizeBytes            int
	hidesAnnotationLayer bool // the events hide or show an annotation layer
}

func isLayerHiddenEvent(e meeting.Event) bool {
	_, ok := e.Body.(ink.LayerHidden)
	return ok
}

// canAdd reports whether an event may join the group.
func (g *eventGroup) canAdd(feed *streamFeed, e LogEntry, event meeting.Event) bool {
	return g.feed == feed && g.hidesAnnotationLayer == isLayerHiddenEvent(event) && g.sizeBytes+len(e.Body) <= maxEventGroupBytes
}

func (g *eventGroup) add(feed *streamFeed, e LogEntry, event meeting.Event) {
	g.feed = feed
	g.hidesAnnotationLayer = isLayerHiddenEvent(event)
	g.sizeBytes += len(e.Body)
	g.events = append(g.events, e.wireEvent())
}

// minBallotBroadcastInterval is the minimum time between two broadcasts of ballots to subscribers other than the
// voter.
const minBallotBroadcastInterval = 50 * time.Millisecond

// ballotBroadcastIntervalPerSubscriber is the time that each subscriber adds to the interval between ballot broadcasts.
// The interval thus grows with the audience, and the server sends at most 5,000 ballot messages per second.
const ballotBroadcastIntervalPerSubscriber = 200 * time.Microsecond

// ballotDelay returns how long further ballots are buffered after this group is sent.
func (g *eventGroup) ballotDelay() time.Duration {
	if g.feed == nil {
		return minBallotBroadcastInterval
	}
	return max(minBallotBroadcastInterval, time.Duration(g.feed.subscribers.len())*ballotBroadcastIntervalPerSubscriber)
}

// ballotBuffer contains committed ballots that have so far been sent only to the people who cast them. Sending each
// ballot separately to every device would stall a vote of a thousand people. The buffered ballots are sent before any
// event that is not a ballot.
type ballotBuffer struct {
	eventGroup
	timer      *time.Timer
	timerArmed bool // ballots were broadcast recently
}

func (b *ballotBuffer) init() {
	b.timer = time.NewTimer(minBallotBroadcastInterval)
	b.timer.Stop()
}

// areAllBallotEvents reports whether every event is a ballot or belongs to a server-only stream.
func areAllBallotEvents(events []meeting.Event) bool {
	return !slices.ContainsFunc(events, func(e meeting.Event) bool {
		switch e.Body.(type) {
		case meeting.VoterParticipated, meeting.VoteCast:
			return false
		}
		return e.Stream.Kind != meeting.StreamSealed
	})
}

// broadcastBallots sends the ballot events in g to subscribers, with a rate limit. If no broadcast timer is
// running, everyone gets them now. Otherwise only the voters in newest do, and the others wait for flushBallots.
func (a *MeetingActor) broadcastBallots(g eventGroup, newest []meeting.Event) {
	if !a.unbroadcastBallots.timerArmed {
		a.broadcast(g, nil)
		a.unbroadcastBallots.timerArmed = true
		a.unbroadcastBallots.timer.Reset(g.ballotDelay())
		return
	}

	voters := map[string]bool{}
	for _, e := range newest {
		voters[string(e.By)] = true
	}

	a.broadcast(g, voters)
	a.unbroadcastBallots.eventGroup = g
}

// flushBallots sends the buffered ballots to all subscribers.
func (a *MeetingActor) flushBallots() {
	a.broadcast(a.unbroadcastBallots.eventGroup, nil)
	a.unbroadcastBallots.eventGroup = eventGroup{}
}

// onBallotTimer flushes the ballots buffered since the last broadcast.
func (a *MeetingActor) onBallotTimer() {
	a.unbroadcastBallots.timerArmed = len(a.unbroadcastBallots.events) > 0
	if a.unbroadcastBallots.timerArmed {
		a.unbroadcastBallots.timer.Reset(a.unbroadcastBallots.ballotDelay())
		a.flushBallots()
	}
}

// broadcast sends a group of events to the subscribers of its stream. If onlyPeople is set, only the people in that set
// get the events now. They get them again in a later broadcast, and their devices skip the duplicates.
func (a *MeetingActor) broadcast(g eventGroup, onlyPeople map[string]bool) {
	if len(g.events) == 0 {
		return
	}

	name, _ := protocol.ParseStream(g.feed.name)
	var frame *Frame
	for sub := range g.feed.subscribers.all() {
		if onlyPeople != nil && !onlyPeople[sub.Person()] {
			continue
		}
		if !g.hidesAnnotationLayer && name.Kind == meeting.StreamInk && a.isLayerHiddenFrom(meeting.PersonID(sub.Person()), name) {
			continue
		}

		if frame == nil {
			var err error
			if frame, err = a.encoder.encodeFrame(g.message()); err != nil {
				slog.Error("cannot encode event message", "stream", g.feed.name, "err", err) // clients detect the gap at the next event
				return
			}
		}

		sub.Deliver(frame)
	}
}

// message returns the group as one "event" or "events" message.
func (g *eventGroup) message() protocol.Message {
	if len(g.events) > 1 {
		return protocol.Message{Type: protocol.TypeEvents, Stream: g.feed.name, Events: g.events}
	}
	return eventMessage(g.feed.name, g.events[0])
}
