package room

import (
	"log/slog"
	"slices"
	"time"

	"phonghop/shared/ink"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// groupSize bounds the bodies of the events that travel together.
const groupSize = 256 << 10

// group is what came to one stream with one commit, with nothing of another
// stream that anybody follows between. Of a thousand ballots each device gets a
// few messages.
type group struct {
	feed   *feed
	events []protocol.Event
	size   int
	hides  bool // it takes a layer away from those for whom it is not
	told   int  // how many of the events have reached programs that take only one in a message
}

func hides(e meeting.Event) bool {
	_, ok := e.Body.(ink.LayerHidden)
	return ok
}

// takes reports whether an event may travel with the others.
func (g *group) takes(f *feed, e Entry, event meeting.Event) bool {
	return g.feed == f && g.hides == hides(event) && g.size+len(e.Body) <= groupSize
}

func (g *group) add(f *feed, e Entry, event meeting.Event) {
	g.feed, g.hides = f, hides(event)
	g.size += len(e.Body)
	g.events = append(g.events, protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body})
}

// ballotsEvery is how often those who have not voted themselves hear of ballots.
// Older programs hear of each at once: as many single messages as wait for the
// others would not find room in what waits for one device.
const ballotsEvery = 50 * time.Millisecond

// ballotsEach is how long that is for each reader, where there are many: a hall of any
// size is sent 5,000 such messages a second at most.
const ballotsEach = 200 * time.Microsecond

// pause is how long after a group nobody is told of more ballots.
func (g *group) pause() time.Duration {
	if g.feed == nil {
		return ballotsEvery
	}
	return max(ballotsEvery, time.Duration(g.feed.readers.len())*ballotsEach)
}

// unheard are ballots, durable and answered, of which only the voters have heard:
// where a thousand vote within some seconds, a message to each device for each
// ballot would keep everybody waiting, the voters too. Whatever else happens is
// told after them, and at once.
type unheard struct {
	group
	timer *time.Timer
	armed bool // something was told lately
}

func (u *unheard) init() {
	u.timer = time.NewTimer(ballotsEvery)
	u.timer.Stop()
}

// ofBallots reports whether a commit has nothing else for anybody.
func ofBallots(all []meeting.Event) bool {
	return !slices.ContainsFunc(all, func(e meeting.Event) bool {
		switch e.Body.(type) {
		case meeting.VoterParticipated, meeting.VoteCast, meeting.VoterAdmitted:
			return false
		}
		return !e.Sealed
	})
}

// tellBallots shows ballots, the newest of which came now, to those who cast
// these, and to the others if they have heard of none lately.
func (l *Live) tellBallots(g group, now []meeting.Event) {
	if !l.unheard.armed {
		l.tell(g, nil)
		l.unheard.armed = true
		l.unheard.timer.Reset(g.pause())
		return
	}
	voters := map[string]bool{}
	for _, e := range now {
		voters[string(e.By)] = true
	}
	l.tell(g, voters)
	g.told = len(g.events)
	l.unheard.group = g
}

// catchUp tells everybody the ballots of which he has not heard.
func (l *Live) catchUp() {
	l.tell(l.unheard.group, nil)
	l.unheard.group = group{}
}

// ballotsDue is called some time after ballots were told.
func (l *Live) ballotsDue() {
	if l.unheard.armed = len(l.unheard.events) > 0; l.unheard.armed {
		l.unheard.timer.Reset(l.unheard.pause())
		l.catchUp()
	}
}

// tell shows a group to the readers of its stream: in one message to those who
// take that, to the others event by event. With only, it is for the connections
// of these people, who get it again with the others and pass over it then, and
// for older programs.
func (l *Live) tell(g group, only map[string]bool) {
	if len(g.events) == 0 {
		return
	}
	name, _ := protocol.ParseStream(g.feed.name)
	var together, single []*Frame
	for r := range g.feed.readers.all() {
		older := r.Revision() < protocol.RevisionEvents
		if only != nil && !only[r.Person()] && !older {
			continue
		}
		if !g.hides && name.Document != "" && l.conceals(meeting.PersonID(r.Person()), name) {
			continue
		}
		all := &together
		if older || len(g.events) == 1 && g.told == 0 {
			all = &single
		}
		if *all == nil {
			*all = l.frames(g, all == &together)
		}
		for _, fr := range *all {
			r.Deliver(fr)
		}
	}
}

func (l *Live) frames(g group, together bool) []*Frame {
	messages := []protocol.Message{{Type: protocol.TypeEvents, Stream: g.feed.name, Events: g.events}}
	if !together {
		messages = messages[:0]
		for _, e := range g.events[g.told:] {
			messages = append(messages, protocol.Message{
				Type: protocol.TypeEvent, Stream: g.feed.name, Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body,
			})
		}
	}
	out := make([]*Frame, 0, len(messages))
	for _, m := range messages {
		fr, err := l.make.frame(m)
		if err != nil {
			slog.Error("event not sent", "stream", m.Stream, "err", err) // the next one shows the gap
			continue
		}
		out = append(out, fr)
	}
	return out
}
