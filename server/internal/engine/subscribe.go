package engine

import (
	"log/slog"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// subscribeRequest adds a subscriber to an event stream and sends the stream's current position to that subscriber.
// Both happen in one step, so that the subscriber misses no event.
type subscribeRequest struct {
	subscriber Subscriber
	name       protocol.StreamName
	position   protocol.Position
}

func (s *subscribeRequest) handle(actor *MeetingActor) {
	stream := s.name.String()
	who := meeting.PersonID(s.subscriber.Person())
	// Do not commit the pending batch for each subscription: the subscriber gets those changes later as events. Commit
	// only if the subscriber has no access yet, because a pending command may grant access.
	if !mayRead(actor.state, who, s.name) {
		actor.commit()
	}
	if !mayRead(actor.state, who, s.name) {
		s.reply(subscriptionRefusedMessage(stream, protocol.CodeNotFound))
		return
	}
	f := actor.feedFor(stream)
	if actor.isLayerHiddenFrom(who, s.name) {
		msg, err := hiddenLayerMessage(stream)
		if err != nil {
			slog.Error("cannot encode stream message", "stream", stream, "err", err)
			return
		}
		s.reply(msg)
	} else {
		s.subscriber.Deliver(f.subscribeResponse(s.subscriber, s.position, actor.encoder, actor.snapshotEncoder(stream)))
	}
	f.subscribers.add(s.subscriber)
	if isItemStream(s.name) {
		actor.sendInitialPresence(s.subscriber, s.name)
	}
}

// reply sends a short message to the subscriber.
func (s *subscribeRequest) reply(msg protocol.Message) {
	frame, err := frameEncoder{}.encodeFrame(msg)
	if err != nil {
		slog.Error("cannot encode stream message", "stream", msg.Stream, "err", err)
		return
	}
	s.subscriber.Deliver(frame)
}

// isItemStream reports whether name is the main event stream of an agenda item. The server counts the subscribers of
// such streams.
func isItemStream(name protocol.StreamName) bool {
	return name.Item != "" && name.Document == "" && !name.Secretariat && !name.Script
}

func mayRead(s meeting.State, person meeting.PersonID, name protocol.StreamName) bool {
	switch {
	case name.Private:
		return false // private notes are not part of the meeting
	case name.Person != "":
		return s.MaySeeInbox(person, meeting.PersonID(name.Person))
	case name.Script:
		return s.MaySeeScript(person, meeting.ItemID(name.Item))
	case name.Absence:
		return s.MaySeeAbsences(person)
	case name.Secretariat:
		return s.MaySeeSecretariatStream(person, meeting.ItemID(name.Item))
	case name.Item == "":
		return s.MaySeeMeeting(person)
	case name.Document != "" && !s.HasLayerDocument(layerIDOf(name)):
		return false
	}
	return s.MaySeeItem(person, meeting.ItemID(name.Item))
}

// readableStreams lists the streams of a meeting that person may read, except annotation layers.
func readableStreams(s meeting.State, id string, person meeting.PersonID) []protocol.StreamName {
	names := []protocol.StreamName{{Meeting: id}}
	for _, item := range s.Agenda {
		names = append(names, protocol.StreamName{Meeting: id, Item: string(item)})
	}
	names = append(names, protocol.StreamName{Meeting: id, Person: string(person)}, protocol.StreamName{Meeting: id, Secretariat: true}, protocol.StreamName{Meeting: id, Absence: true})
	for _, item := range s.Agenda {
		names = append(names, protocol.StreamName{Meeting: id, Item: string(item), Secretariat: true}, protocol.StreamName{Meeting: id, Item: string(item), Script: true})
	}
	return slices.DeleteFunc(names, func(n protocol.StreamName) bool { return !mayRead(s, person, n) })
}

// unsubscribeRequest removes a subscriber from one stream or from all.
type unsubscribeRequest struct {
	subscriber Subscriber
	stream     string // empty: all
}

func (u *unsubscribeRequest) handle(actor *MeetingActor) {
	for name, f := range actor.feedByStream {
		if u.stream == "" || u.stream == name {
			f.subscribers.remove(u.subscriber)
			if n, ok := protocol.ParseStream(name); ok && isItemStream(n) {
				actor.presence.removeSubscriber(n.Item, u.subscriber)
			}
		}
	}
}

// unsubscribeThoseWithoutAccess unsubscribes everyone who has lost access to a stream.
func (a *MeetingActor) unsubscribeThoseWithoutAccess() {
	for stream, f := range a.feedByStream {
		if f.subscribers.len() == 0 {
			continue
		}
		name, _ := protocol.ParseStream(stream)
		var frame *Frame
		for _, sub := range slices.Collect(f.subscribers.all()) {
			if mayRead(a.state, meeting.PersonID(sub.Person()), name) {
				continue
			}
			if frame == nil {
				var err error
				frame, err = a.encoder.encodeFrame(protocol.Message{Type: protocol.TypeStreamAccessLost, Stream: stream, Code: protocol.CodeNotFound})
				if err != nil {
					slog.Error("cannot encode dropped message", "stream", stream, "err", err)
					return
				}
			}
			f.subscribers.remove(sub)
			if isItemStream(name) {
				a.presence.removeSubscriber(name.Item, sub)
			}
			sub.Deliver(frame)
		}
	}
}
