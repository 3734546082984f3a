package engine

import (
	"log/slog"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// subscribeRequest subscribes to a stream and sends its current position in one step, so that no event is missed.
type subscribeRequest struct {
	subscriber Subscriber
	name       protocol.StreamName
	at         protocol.Position
}

func (s *subscribeRequest) handle(l *MeetingActor) {
	stream := s.name.String()
	who := meeting.PersonID(s.subscriber.Person())
	// Pending changes arrive later as events, so a burst of subscriptions does not force a commit each. Commit only if
	// the subscriber has no access yet, as a pending command may grant it.
	if !mayRead(l.state, who, s.name) {
		l.commit()
	}
	if !mayRead(l.state, who, s.name) {
		s.reply(refusedStream(stream, protocol.CodeNotFound))
		return
	}
	f := l.feed(stream)
	if l.isLayerHiddenFrom(who, s.name) {
		msg, err := hiddenLayerMessage(stream)
		if err != nil {
			slog.Error("cannot encode stream message", "stream", stream, "err", err)
			return
		}
		s.reply(msg)
	} else {
		s.subscriber.Deliver(f.subscribeResponse(s.subscriber, s.at, l.encoder, l.snapshotEncoder(stream)))
	}
	f.subscribers.add(s.subscriber)
	if isItemStream(s.name) {
		l.sendInitialPresence(s.subscriber, s.name)
	}
}

// reply sends a short message to the subscriber.
func (s *subscribeRequest) reply(msg protocol.Message) {
	fr, err := frameEncoder{}.frame(msg)
	if err != nil {
		slog.Error("cannot encode stream message", "stream", msg.Stream, "err", err)
		return
	}
	s.subscriber.Deliver(fr)
}

// isItemStream reports whether name is an item's main stream, whose subscribers are counted.
func isItemStream(name protocol.StreamName) bool {
	return name.Item != "" && name.Document == "" && !name.Desk
}

func mayRead(s meeting.State, who meeting.PersonID, name protocol.StreamName) bool {
	switch {
	case name.Private:
		return false // private notes are not part of the meeting
	case name.Person != "":
		return s.MaySeeInbox(who, meeting.PersonID(name.Person))
	case name.Absence:
		return s.MaySeeAbsences(who)
	case name.Desk:
		return s.MaySeeSecretariat(who, meeting.ItemID(name.Item))
	case name.Item == "":
		return s.MaySeeMeeting(who)
	case name.Document != "" && !s.HasLayerDocument(layerIDOf(name)):
		return false
	}
	return s.MaySee(who, meeting.ItemID(name.Item))
}

// readableStreams lists the streams of a meeting that who may read, except annotation layers.
func readableStreams(s meeting.State, id string, who meeting.PersonID) []protocol.StreamName {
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

// unsubscribeRequest removes a subscriber from one stream or from all.
type unsubscribeRequest struct {
	subscriber Subscriber
	stream     string // empty: all
}

func (u *unsubscribeRequest) handle(l *MeetingActor) {
	for name, f := range l.feeds {
		if u.stream == "" || u.stream == name {
			f.subscribers.remove(u.subscriber)
			if n, ok := protocol.ParseStream(name); ok && isItemStream(n) {
				l.presence.removeSubscriber(n.Item, u.subscriber)
			}
		}
	}
}

// dropExcluded unsubscribes everyone who has lost access to a stream.
func (l *MeetingActor) dropExcluded() {
	for stream, f := range l.feeds {
		if f.subscribers.len() == 0 {
			continue
		}
		name, _ := protocol.ParseStream(stream)
		var fr *Frame
		for _, r := range slices.Collect(f.subscribers.all()) {
			if mayRead(l.state, meeting.PersonID(r.Person()), name) {
				continue
			}
			if fr == nil {
				var err error
				fr, err = l.encoder.frame(protocol.Message{Type: protocol.TypeDropped, Stream: stream, Code: protocol.CodeNotFound})
				if err != nil {
					slog.Error("cannot encode dropped message", "stream", stream, "err", err)
					return
				}
			}
			f.subscribers.remove(r)
			if isItemStream(name) {
				l.presence.removeSubscriber(name.Item, r)
			}
			r.Deliver(fr)
		}
	}
}
