package engine

import (
	"context"
	"log/slog"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// An outsider's connection does not get the room's stream, but one of the same name with roster.State.ForOutsider and its own
// sequence numbers (SPEC [U15]). It always begins with a snapshot.

// outsiderEpoch is the epoch of these streams. It differs from every epoch of the log.
const outsiderEpoch = "outsider"

// subscribe subscribes sub to the roster, or to its part for outsiders.
func (ra *RosterActor) subscribe(ctx context.Context, sub Subscriber, position protocol.Position) error {
	person := roster.PersonID(sub.Person())
	if p, ok := ra.State().People[person]; !ok { // just removed, so the kind is unknown
		return refuseSubscription(sub, position.Stream, protocol.CodeNotFound)
	} else if !p.IsOutsider() {
		return ra.store.subscribe(ctx, sub, position)
	}

	return ra.store.exclusively(ctx, func() error {
		snapshot, err := ra.stream.state.ForOutsider(person).Snapshot()
		if err == nil {
			ra.seqByOutsider[sub] = 1
			deliverMessage(sub, protocol.Message{
				Type:     protocol.TypeStream,
				Stream:   protocol.RoomStream,
				Epoch:    outsiderEpoch,
				Seq:      1,
				Snapshot: snapshot,
			})
		}

		return err
	})
}

// unsubscribe undoes subscribe. If it returns nil or ErrClosed, nothing more is delivered to sub from the roster.
func (ra *RosterActor) unsubscribe(ctx context.Context, sub Subscriber) error {
	return ra.store.exclusively(ctx, func() error {
		delete(ra.seqByOutsider, sub)
		ra.stream.feed.subscribers.remove(sub)
		return nil
	})
}

// deliverToOutsiders sends the outsiders their part of committed events. Call it inside streamStore.exclusively.
func (ra *RosterActor) deliverToOutsiders(events []roster.Event, at time.Time) {
	for sub := range ra.seqByOutsider {
		for _, e := range events {
			e = roster.EventForOutsider(e, roster.PersonID(sub.Person()))
			if e == nil {
				continue
			}
			body, _ := roster.EncodeEvent(e) // it was encoded for the log
			ra.seqByOutsider[sub]++
			deliverMessage(sub, eventMessage(protocol.RoomStream, protocol.Event{Seq: ra.seqByOutsider[sub], At: at, Body: body}))
		}
	}
}

// deliverMessage sends a short message to one subscriber.
func deliverMessage(sub Subscriber, msg protocol.Message) {
	frame, err := frameEncoder{}.encodeFrame(msg)
	if err != nil {
		slog.Error("cannot encode stream message", "stream", msg.Stream, "err", err)
		return
	}
	sub.Deliver(frame)
}
