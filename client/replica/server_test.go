package replica_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// fakeServer is a synchronous in-memory server. It validates commands, stores events and broadcasts them by the rules
// of the real server.
type fakeServer struct {
	rnd   *rand.Rand
	epoch string
	now   time.Time

	// These fields survive a server restart.
	eventsByStream        map[string][]protocol.Event
	orderedLog            []logEntry // all events, in order across streams
	resultsByCommandID    map[string]commandResult
	applyCountByCommandID map[string]int // how often each command produced events

	// These fields are recorded only for the simulation's assertions.
	noOpCommands       map[string]bool   // commands that were no-ops
	rolledBackCommands map[string]bool   // commands lost by restoring a backup
	stateByPosition    map[string]string // stream state by epoch, stream and sequence number
	// decidedCommands is the set of IDs of the commands that the server has processed. decisionOrder records the order
	// of processing, separately for each device and meeting.
	decidedCommands map[string]bool
	decisionOrder   map[string][]string

	// These fields are lost in a server restart.
	roster   roster.State
	meetings map[string]meeting.State
	refusals map[string]*meeting.Refusal
	conns    []*conn

	// voteEventCounts counts vote events by kind, or is nil if unused.
	voteEventCounts map[string]int

	// everVisibleItems holds the items that each person could see at any time.
	everVisibleItems map[string]bool
}

// conn is one simulated connection. Messages in each direction arrive in order. The client and the server may notice a
// lost connection at different times.
type conn struct {
	device            *device
	messagesToServer  []protocol.Message // to the server
	messagesToClient  []protocol.Message // to the client
	gotHello          bool
	subscribedStreams map[string]bool
}

// logEntry identifies one event in the log.
type logEntry struct{ stream, command string }

type commandResult struct {
	command   string
	positions []protocol.Position
}

const maxResumeEvents = 6 // in events; kept small so that snapshots are sent often

func newFakeServer(rnd *rand.Rand) *fakeServer {
	s := &fakeServer{
		rnd:                   rnd,
		epoch:                 "e1",
		now:                   time.Date(2026, 11, 24, 1, 0, 0, 0, time.UTC),
		eventsByStream:        map[string][]protocol.Event{},
		resultsByCommandID:    map[string]commandResult{},
		applyCountByCommandID: map[string]int{},
		decidedCommands:       map[string]bool{},
		decisionOrder:         map[string][]string{},
		noOpCommands:          map[string]bool{},
		rolledBackCommands:    map[string]bool{},
		stateByPosition:       map[string]string{},
		meetings:              map[string]meeting.State{},
		refusals:              map[string]*meeting.Refusal{},
		everVisibleItems:      map[string]bool{},
	}

	return s
}

// restart drops all connections and replays the log.
func (s *fakeServer) restart() {
	for _, c := range s.conns {
		c.device.loseConnection(c)
	}

	s.conns = nil
	s.roster = roster.State{}
	s.meetings = map[string]meeting.State{}
	s.refusals = map[string]*meeting.Refusal{}

	at := map[string]int{}
	for _, w := range s.orderedLog {
		s.apply(w.stream, s.eventsByStream[w.stream][at[w.stream]])
		at[w.stream]++
	}
}

// restoreBackup simulates a restore from a backup: the server restarts with only the first part of its log and a new
// epoch (log history ID).
func (s *fakeServer) restoreBackup() {
	cut := len(simulatedPeople) + s.rnd.IntN(len(s.orderedLog)-len(simulatedPeople)+1) // keep the roster
	for cut > 0 && cut < len(s.orderedLog) && s.orderedLog[cut].command == s.orderedLog[cut-1].command {
		cut++ // a command's events are atomic
	}

	for i := len(s.orderedLog) - 1; i >= cut; i-- {
		stream := s.orderedLog[i].stream
		s.eventsByStream[stream] = s.eventsByStream[stream][:len(s.eventsByStream[stream])-1]
	}

	s.orderedLog = s.orderedLog[:cut]
	for key, r := range s.resultsByCommandID {
		for _, at := range r.positions {
			if at.Seq > uint64(len(s.eventsByStream[at.Stream])) {
				delete(s.resultsByCommandID, key)
				s.rolledBackCommands[r.command] = true
				s.applyCountByCommandID[r.command]--
				break
			}
		}
	}

	s.epoch += "x"
	s.restart()
}

func (s *fakeServer) apply(stream string, e protocol.Event) {
	name, _ := protocol.ParseStoredStream(stream)
	if name.Meeting == "" {
		body, err := roster.DecodeEvent(e.Body)
		if err != nil {
			panic(err)
		}
		s.roster = roster.Apply(s.roster, body)
	} else {
		s.meetings[name.Meeting] = meeting.Apply(s.meetings[name.Meeting], decodeEvent(name, e))
	}

	s.stateByPosition[stateKey(s.epoch, stream, e.Seq)] = string(s.snapshot(name))
}

func stateKey(epoch, stream string, seq uint64) string {
	return fmt.Sprintf("%s %s %d", epoch, stream, seq)
}

func decodeEvent(name protocol.StreamName, e protocol.Event) meeting.Event {
	body, err := meeting.DecodeBody(e.Body)
	if err != nil {
		panic(err)
	}
	return meeting.Event{Stream: name.Stream, By: meeting.PersonID(e.By), For: meeting.PersonID(e.For), At: e.At, Body: body}
}

// setPerson changes the roster.
func (s *fakeServer) setPerson(p roster.Person) {
	events, err := roster.Decide(s.roster, roster.Actor{IsOwner: true}, roster.SetPerson{Person: p})
	if err != nil {
		return
	}

	for _, e := range events {
		body, err := roster.EncodeEvent(e)
		if err != nil {
			panic(err)
		}
		stored := s.appendEvent(protocol.RoomStream, protocol.Event{At: s.now, Body: body})
		s.apply(protocol.RoomStream, stored)
		s.broadcast(protocol.RoomStream, stored)
	}
}

func (s *fakeServer) appendEvent(stream string, e protocol.Event) protocol.Event {
	e.Seq = uint64(len(s.eventsByStream[stream])) + 1
	s.eventsByStream[stream] = append(s.eventsByStream[stream], e)
	s.orderedLog = append(s.orderedLog, logEntry{stream, e.Command})
	return e
}

func (s *fakeServer) broadcast(stream string, e protocol.Event) {
	for _, c := range s.conns {
		if !c.subscribedStreams[stream] {
			continue
		}

		last := len(c.messagesToClient) - 1
		if last >= 0 && c.messagesToClient[last].Type == protocol.TypeEvents && c.messagesToClient[last].Stream == stream {
			c.messagesToClient[last].Events = append(c.messagesToClient[last].Events, e)
		} else if s.rnd.IntN(3) == 0 {
			c.messagesToClient = append(c.messagesToClient, protocol.Message{
				Type:   protocol.TypeEvents,
				Stream: stream,
				Events: []protocol.Event{e},
			})
		} else {
			c.messagesToClient = append(c.messagesToClient, protocol.Message{
				Type:    protocol.TypeEvent,
				Stream:  stream,
				Seq:     e.Seq,
				Command: e.Command,
				At:      e.At,
				By:      e.By,
				For:     e.For,
				Body:    e.Body,
			})
		}
	}
}

// unsentBatch holds the events and responses that the server has produced but not yet sent.
type unsentBatch struct {
	streams   []string
	events    []protocol.Event
	responses []func()
}

// handleWaitingMessages handles up to n waiting messages as one batch.
func (s *fakeServer) handleWaitingMessages(n int) {
	var b unsentBatch
	for range n {
		waiting := slices.DeleteFunc(slices.Clone(s.conns), func(c *conn) bool { return len(c.messagesToServer) == 0 })
		if len(waiting) == 0 {
			break
		}
		c := waiting[s.rnd.IntN(len(waiting))]
		m := c.messagesToServer[0]
		c.messagesToServer = c.messagesToServer[1:]
		s.handle(c, m, &b)
	}

	s.flush(&b)
}

func (s *fakeServer) handle(c *conn, m protocol.Message, b *unsentBatch) {
	switch m.Type {
	case protocol.TypeHello:
		c.gotHello = true
		c.messagesToClient = append(c.messagesToClient, protocol.Message{
			Type:   protocol.TypeWelcome,
			Now:    s.now,
			Person: string(c.device.person),
			Room:   "room-1",
		})

		s.flush(b)
		for _, at := range m.StreamPositions {
			s.subscribe(c, at)
		}
	case protocol.TypeSubscribe:
		s.flush(b)
		for _, at := range m.StreamPositions {
			s.subscribe(c, at)
		}
	case protocol.TypeUnsubscribe:
		s.flush(b)
		for _, at := range m.StreamPositions {
			delete(c.subscribedStreams, at.Stream)
		}
	case protocol.TypeCommand:
		s.handleCommand(c, m, b)
	}
}

// state returns the state of a meeting, with the list of the room's projectors filled in.
func (s *fakeServer) state(id string) meeting.State {
	st := s.meetings[id]
	st.RoomProjectors = s.roster.Projectors()
	return st
}

func (s *fakeServer) mayRead(who meeting.PersonID, name protocol.StreamName) bool {
	return name.Meeting == "" || s.state(name.Meeting).MayRead(who, name.Stream)
}

func (s *fakeServer) subscribe(c *conn, at protocol.Position) {
	name, _ := protocol.ParseStream(at.Stream)
	if !s.mayRead(c.device.person, name) {
		c.messagesToClient = append(c.messagesToClient, protocol.Message{
			Type:   protocol.TypeStream,
			Stream: at.Stream,
			Code:   protocol.CodeNotFound,
		})
		return
	}

	if c.subscribedStreams == nil {
		c.subscribedStreams = map[string]bool{}
	}

	c.subscribedStreams[at.Stream] = true
	events := s.eventsByStream[at.Stream]
	m := protocol.Message{Type: protocol.TypeStream, Stream: at.Stream, Epoch: s.epoch, Seq: uint64(len(events))}

	behind := len(events) - int(at.Seq)
	if at.Epoch == s.epoch && at.Seq > 0 && behind >= 0 && behind <= maxResumeEvents {
		m.Events = slices.Clone(events[at.Seq:])
	} else {
		m.Snapshot = s.snapshot(name)
	}

	c.messagesToClient = append(c.messagesToClient, m)
}

func (s *fakeServer) snapshot(name protocol.StreamName) []byte {
	var data []byte
	var err error
	if name.Meeting == "" {
		data, err = s.roster.Snapshot()
	} else {
		data, err = s.meetings[name.Meeting].Snapshot(name.Stream)
	}

	if err != nil {
		panic(err)
	}

	return data
}

func (s *fakeServer) handleCommand(c *conn, m protocol.Message, b *unsentBatch) {
	name, _ := protocol.ParseStream(m.Stream)
	key := c.device.name + "/" + m.Command

	answer := func(a protocol.Message) {
		a.Command = m.Command
		b.responses = append(b.responses, func() { c.messagesToClient = append(c.messagesToClient, a) })
	}
	if r, ok := s.resultsByCommandID[key]; ok {
		answer(protocol.Message{Type: protocol.TypeCommandDone, PositionsAfterCommand: s.withEpoch(r.positions)})
		return
	}

	if s.refusals[key] == nil && ((m.PreviousCommandID != "" && !s.decidedCommands[m.PreviousCommandID]) || s.rnd.IntN(50) == 0) {
		answer(protocol.Message{Type: protocol.TypeCommandRefused, Code: protocol.CodeUnavailable})
		return
	}

	if !s.decidedCommands[m.Command] {
		s.decidedCommands[m.Command] = true
		s.decisionOrder[c.device.name+" "+name.Meeting] = append(s.decisionOrder[c.device.name+" "+name.Meeting], m.Command)
	}

	cmd, err := meeting.DecodeCommand(m.Body)
	var events []meeting.Event
	if r := s.refusals[key]; r != nil {
		err = r
	}

	if err == nil {
		actor := meeting.Actor{Person: c.device.person, IsRoomSecretary: s.roster.People[c.device.person].IsSecretary()}
		events, err = meeting.Decide(s.state(name.Meeting), actor, s.withRosterNames(cmd, c.device.person), s.now)
	}

	if err != nil {
		var refusal *meeting.Refusal
		if !errors.As(err, &refusal) {
			panic(err)
		}
		s.refusals[key] = refusal // a late duplicate from an older connection stays refused
		answer(protocol.Message{Type: protocol.TypeCommandRefused, Code: string(refusal.Code), What: refusal.What})
		return
	}

	positions := s.commit(name.Meeting, m.Command, events, b)
	if len(events) > 0 {
		s.resultsByCommandID[key] = commandResult{m.Command, positions}
		s.applyCountByCommandID[m.Command]++
	} else {
		s.noOpCommands[m.Command] = true
	}

	answer(protocol.Message{Type: protocol.TypeCommandDone, PositionsAfterCommand: s.withEpoch(positions)})
}

func (s *fakeServer) commit(id, command string, events []meeting.Event, b *unsentBatch) []protocol.Position {
	last := map[string]uint64{}
	for _, e := range events {
		body, err := meeting.EncodeBody(e.Body)
		if err != nil {
			panic(err)
		}

		stream := protocol.NameOf(id, e.Stream).String()
		if s.voteEventCounts != nil {
			s.voteEventCounts[e.Body.Kind()]++
		}

		if e.Stream.Kind == meeting.StreamSealed {
			s.apply(stream, s.appendEvent(stream, protocol.Event{
				Command: command,
				At:      e.At,
				By:      string(e.By),
				For:     string(e.For),
				Body:    body,
			}))
			continue
		}

		stored := s.appendEvent(stream, protocol.Event{Command: command, At: e.At, By: string(e.By), For: string(e.For), Body: body})
		s.apply(stream, stored)
		b.streams = append(b.streams, stream)
		b.events = append(b.events, stored)
		last[stream] = stored.Seq
	}

	var positions []protocol.Position
	for stream, seq := range last {
		positions = append(positions, protocol.Position{Stream: stream, Seq: seq})
	}

	s.recordVisibleItems(id)
	return positions
}

func (s *fakeServer) recordVisibleItems(id string) {
	st := s.state(id)
	for item := range st.Items {
		for _, who := range simulatedPeople {
			if st.MaySeeItem(who, item) {
				s.everVisibleItems[visibilityKey(who, id, item)] = true
			}
		}
	}
}

func visibilityKey(who meeting.PersonID, id string, item meeting.ItemID) string {
	return fmt.Sprintf("%s %s %s", who, id, item)
}

func (s *fakeServer) withEpoch(positions []protocol.Position) []protocol.Position {
	out := slices.Clone(positions)
	for i := range out {
		out[i].Epoch = s.epoch
	}
	return out
}

func (s *fakeServer) withRosterNames(c meeting.Command, who meeting.PersonID) meeting.Command {
	fill := func(p meeting.Participant, from roster.Person) meeting.Participant {
		p.Person = from.ID
		p.Name = from.Name
		p.Position = from.Position
		p.Unit = from.Unit
		p.Order = from.Order
		return p
	}

	switch c := c.(type) {
	case meeting.Create:
		c.Creator = fill(c.Creator, s.roster.People[who])
		return c
	case meeting.SetParticipant:
		c.Participant = fill(c.Participant, s.roster.People[c.Participant.Person])
		return c
	}

	return c
}

// flush sends a batch: first the "stream_access_lost" messages, then the events, then the responses.
func (s *fakeServer) flush(b *unsentBatch) {
	done := *b
	*b = unsentBatch{}
	if len(done.events) > 0 {
		s.dropUnauthorizedSubscriptions()
	}

	listed := false
	for i, e := range done.events {
		s.broadcast(done.streams[i], e)
		name, _ := protocol.ParseStream(done.streams[i])
		switch decodeEvent(name, e).Body.(type) {
		case meeting.Created, meeting.ParticipantSet, meeting.ParticipantRemoved, meeting.MeetingPublished:
			listed = true
		}
	}

	for _, answer := range done.responses {
		answer()
	}

	if !listed {
		return
	}

	for _, c := range s.conns {
		if c.subscribedStreams[protocol.RoomStream] {
			c.messagesToClient = append(c.messagesToClient, protocol.Message{
				Type:   protocol.TypePresence,
				Stream: protocol.RoomStream,
				Body:   []byte(`{"kind":"meeting_list_changed"}`),
			})
		}
	}
}

func (s *fakeServer) dropUnauthorizedSubscriptions() {
	for _, c := range s.conns {
		for stream := range c.subscribedStreams {
			name, _ := protocol.ParseStream(stream)
			if !s.mayRead(c.device.person, name) {
				delete(c.subscribedStreams, stream)
				c.messagesToClient = append(c.messagesToClient, protocol.Message{
					Type:   protocol.TypeStreamAccessLost,
					Stream: stream,
					Code:   protocol.CodeNotFound,
				})
			}
		}
	}
}
