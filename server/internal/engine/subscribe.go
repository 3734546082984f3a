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
	if !actor.state.MayRead(who, s.name.Stream) {
		actor.commit()
	}

	if !actor.state.MayRead(who, s.name.Stream) {
		deliverMessage(s.subscriber, subscriptionRefusedMessage(stream, protocol.CodeNotFound))
		return
	}

	f := actor.feedFor(stream)
	if actor.isLayerHiddenFrom(who, s.name) {
		msg, err := hiddenLayerMessage(stream)
		if err != nil {
			slog.Error("cannot encode stream message", "stream", stream, "err", err)
			return
		}
		deliverMessage(s.subscriber, msg)
	} else {
		s.subscriber.Deliver(f.subscribeResponse(s.subscriber, s.position, actor.encoder, actor.snapshotEncoder(stream)))
	}

	f.subscribers.add(s.subscriber)
	if s.name.Kind == meeting.StreamItem {
		actor.sendInitialPresence(s.subscriber, s.name)
	}
}

// readableStreams lists the streams of a meeting that person may read, except annotation layers.
func readableStreams(s meeting.State, id string, person meeting.PersonID) []protocol.StreamName {
	streams := []meeting.Stream{meeting.MeetingStream()}
	for _, item := range s.Agenda {
		streams = append(streams, meeting.ItemStream(item))
	}

	streams = slices.Concat(streams, s.LimitedStreamsOfMeeting(person), s.LimitedStreamsOfItems(person, s.Agenda))
	var names []protocol.StreamName
	for _, stream := range streams {
		if s.MayRead(person, stream) {
			names = append(names, protocol.NameOf(id, stream))
		}
	}

	return names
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
			if n, ok := protocol.ParseStream(name); ok && n.Kind == meeting.StreamItem {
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
			if a.state.MayRead(meeting.PersonID(sub.Person()), name.Stream) {
				continue
			}

			if frame == nil {
				var err error
				frame, err = a.encoder.encodeFrame(protocol.Message{
					Type:   protocol.TypeStreamAccessLost,
					Stream: stream,
					Code:   protocol.CodeNotFound,
				})
				if err != nil {
					slog.Error("cannot encode dropped message", "stream", stream, "err", err)
					return
				}
			}

			f.subscribers.remove(sub)
			if name.Kind == meeting.StreamItem {
				a.presence.removeSubscriber(name.Item, sub)
			}

			sub.Deliver(frame)
		}
	}
}
