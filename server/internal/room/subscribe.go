package room

import (
	"log/slog"
	"slices"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// subscribe adds a reader to one of the meeting's streams and tells it where
// the stream stands, in one step, so that it misses nothing in between.
type subscribe struct {
	reader Reader
	name   protocol.StreamName
	at     protocol.Position
}

func (s *subscribe) handle(l *Live) {
	stream := s.name.String()
	who := meeting.PersonID(s.reader.Person())
	// What is decided and not yet durable comes as events, as to all others: a
	// crowd that joins has no commit of its own for each of its streams. Only who
	// may not read the stream yet waits for what was decided before he asked.
	if !mayRead(l.state, who, s.name) {
		l.commit()
	}
	if !mayRead(l.state, who, s.name) {
		s.tell(refusedStream(stream, protocol.CodeNotFound))
		return
	}
	f := l.feed(stream)
	if l.conceals(who, s.name) {
		msg, err := concealed(stream)
		if err != nil {
			slog.Error("stream not sent", "stream", stream, "err", err)
			return
		}
		s.tell(msg)
	} else {
		s.reader.Deliver(f.standing(s.reader, s.at, l.make, l.snapshotOf(stream)))
	}
	f.readers.add(s.reader)
	if ofItem(s.name) {
		l.joined(s.reader, s.name)
	}
}

// tell answers with a short message.
func (s *subscribe) tell(msg protocol.Message) {
	fr, err := maker{}.frame(msg)
	if err != nil {
		slog.Error("stream not sent", "stream", msg.Stream, "err", err)
		return
	}
	s.reader.Deliver(fr)
}

// ofItem reports whether a stream is an item's own, whose readers are counted.
func ofItem(name protocol.StreamName) bool {
	return name.Item != "" && name.Document == "" && !name.Desk
}

func mayRead(s meeting.State, who meeting.PersonID, name protocol.StreamName) bool {
	switch {
	case name.Private:
		return false // the meeting knows nobody's notes
	case name.Person != "":
		return s.MaySeeInbox(who, meeting.PersonID(name.Person))
	case name.Absence:
		return s.MaySeeAbsences(who)
	case name.Desk:
		return s.MaySeeSecretariat(who, meeting.ItemID(name.Item))
	case name.Item == "":
		return s.MaySeeMeeting(who)
	case name.Document != "" && !s.HasLayerDocument(sheetOf(name)):
		return false
	}
	return s.MaySee(who, meeting.ItemID(name.Item))
}

// streamsFor are those of a meeting that somebody may read, without the layers.
func streamsFor(s meeting.State, id string, who meeting.PersonID) []protocol.StreamName {
	names := []protocol.StreamName{{Meeting: id}}
	for _, item := range s.Agenda {
		names = append(names, protocol.StreamName{Meeting: id, Item: string(item)})
	}
	names = append(names, protocol.StreamName{Meeting: id, Person: string(who)}, protocol.StreamName{Meeting: id, Desk: true}, protocol.StreamName{Meeting: id, Absence: true})
	for _, item := range s.Agenda {
		names = append(names, protocol.StreamName{Meeting: id, Item: string(item), Desk: true})
	}
	return slices.DeleteFunc(names, func(n protocol.StreamName) bool { return !mayRead(s, who, n) })
}

// unsubscribe takes a reader off one stream, or off all of them.
type unsubscribe struct {
	reader Reader
	stream string // empty: all
}

func (u *unsubscribe) handle(l *Live) {
	for name, f := range l.feeds {
		if u.stream == "" || u.stream == name {
			f.readers.remove(u.reader)
			if n, ok := protocol.ParseStream(name); ok && ofItem(n) {
				l.presence.left(n.Item, u.reader)
			}
		}
	}
}

// dropExcluded takes readers off the streams that are no longer for them.
func (l *Live) dropExcluded() {
	for stream, f := range l.feeds {
		if f.readers.len() == 0 {
			continue
		}
		name, _ := protocol.ParseStream(stream)
		var fr *Frame
		for _, r := range slices.Collect(f.readers.all()) {
			if mayRead(l.state, meeting.PersonID(r.Person()), name) {
				continue
			}
			if fr == nil {
				var err error
				fr, err = l.make.frame(protocol.Message{Type: protocol.TypeDropped, Stream: stream, Code: protocol.CodeNotFound})
				if err != nil {
					slog.Error("drop not sent", "stream", stream, "err", err)
					return
				}
			}
			f.readers.remove(r)
			if ofItem(name) {
				l.presence.left(name.Item, r)
			}
			r.Deliver(fr)
		}
	}
}
