package replica

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// HandleConnected starts a connection and returns the messages to send. The first is the "hello" message, which lists
// the cached position of each stream. Positions that do not fit into it follow in "subscribe" messages. In each
// meeting, the agenda item in progress is listed first, so that a device that joins late gets the presented page
// before other data.
func (r *Replica) HandleConnected(localNow time.Time) []protocol.Message {
	r.resetConnection()
	r.phase = awaitingWelcome
	r.helloSentAt = localNow

	var requests []protocol.Position
	for _, f := range r.openMeetings() {
		requests = append(requests, markSubscriptionRequested(&f.subscription, protocol.MeetingStream(f.id)))
		for _, id := range r.itemsToSubscribe(f) {
			if r.subscriptionCount() >= protocol.MaxStreams-1 {
				break
			}
			requests = append(requests, markSubscriptionRequested(f.item(id), protocol.ItemStream(f.id, string(id))))
		}

		for _, name := range r.restrictedStreamsToSubscribe(f) {
			if r.subscriptionCount() < protocol.MaxStreams-1 {
				requests = append(requests, markSubscriptionRequested(f.restrictedStream(name), name.String()))
			}
		}

		for _, layerID := range sortedLayerIDs(f.layers) {
			l := f.layers[layerID]
			if l.isOpen && f.confirmedState.MaySeeItem(r.options.Person, layerID.Item) && r.subscriptionCount() < protocol.MaxStreams-1 {
				requests = append(requests, markSubscriptionRequested(&l.subscription, inkStream(f.id, layerID)))
			}
		}
	}

	for _, id := range slices.Sorted(maps.Keys(r.meetings)) {
		f := r.meetings[id]
		if f.notes.isOpen && r.subscriptionCount() < protocol.MaxStreams-1 {
			requests = append(requests, markSubscriptionRequested(&f.notes.subscription, protocol.PrivateStream(f.id)))
		}
	}

	if r.tasks.isOpen {
		requests = append(requests, markSubscriptionRequested(&r.tasks.subscription, r.tasksStream()))
	}

	requests = append(requests, markSubscriptionRequested(&r.rosterSub, protocol.RoomStream))
	out := splitPositionsIntoMessages(protocol.TypeHello, requests)
	out[0].Version = protocol.Version
	out[0].ClientID = r.options.Client
	out[0].Program = r.options.Program
	out[0].Now = localNow.UTC().Truncate(time.Second)

	return out
}

// HandleDisconnected ends the connection. Cached state is kept, and the next connection resumes from it.
func (r *Replica) HandleDisconnected() { r.resetConnection() }

func (r *Replica) resetConnection() {
	r.phase = offline
	r.rosterSub.resetConnection()
	r.tasks.resetConnection()

	for _, f := range r.meetings {
		f.resetConnection()
		f.notes.resetConnection()
		for layerID, l := range f.layers {
			l.resetConnection()
			if !l.isOpen {
				delete(f.layers, layerID)
			}
		}

		for id, l := range f.items {
			l.resetConnection()
			if !l.hasCachedState {
				delete(f.items, id)
			}
		}

		for name, l := range f.restrictedStreams {
			l.resetConnection()
			if !l.hasCachedState {
				delete(f.restrictedStreams, name)
			}
		}
	}
}

// OpenMeeting subscribes to a meeting and to the agenda items that the user may see. If the server denied the
// subscription, calling Open again repeats the request.
func (r *Replica) OpenMeeting(meetingID string) Effects {
	var e Effects
	f := r.meeting(meetingID)
	f.isOpen = true
	if r.phase != offline && !f.isLive && !f.isAwaitingResponse() {
		e.subscribe(markSubscriptionRequested(&f.subscription, protocol.MeetingStream(meetingID)))
	}
	r.reconcileSubscriptions(f, &e)
	return e
}

// Close unsubscribes from a meeting and keeps its cached state. Use Evict to remove the cached state too.
func (r *Replica) Close(meetingID string) Effects {
	var e Effects
	f, ok := r.meetings[meetingID]
	if !ok || !f.isOpen {
		return e
	}

	f.isOpen = false
	e.unsubscribe(markUnsubscribed(&f.subscription, protocol.MeetingStream(meetingID))...)
	for _, layerID := range sortedLayerIDs(f.layers) {
		l := f.layers[layerID]
		l.isOpen = false
		e.unsubscribe(markUnsubscribed(&l.subscription, inkStream(meetingID, layerID))...)
		r.evictLayer(f, layerID, &e)
	}

	for _, item := range sortedItems(f.items) {
		l := f.items[item]
		e.unsubscribe(markUnsubscribed(l, protocol.ItemStream(meetingID, string(item)))...)
		if !l.hasCachedState && l.pendingResponses == 0 {
			delete(f.items, item)
		}
	}

	f.closeRestrictedStreams(&e)
	return e
}

// CloseAndForgetMeeting closes a meeting and removes its cached state. Pending commands are kept.
func (r *Replica) CloseAndForgetMeeting(meetingID string) Effects {
	e := r.Close(meetingID)
	if f, ok := r.meetings[meetingID]; ok {
		closed := r.CloseNotes(meetingID)
		e.MessagesToSend = append(e.MessagesToSend, closed.MessagesToSend...)
		r.evictNotes(f, &e)
		r.evictMeeting(f, &e)
		r.recomputePrediction(f, &e)
	}

	return e
}

// openMeetings returns the open meetings, sorted by ID.
func (r *Replica) openMeetings() []*meetingSubscription {
	var out []*meetingSubscription
	for _, f := range r.meetings {
		if f.isOpen {
			out = append(out, f)
		}
	}

	slices.SortFunc(out, func(a, b *meetingSubscription) int {
		if a.id < b.id {
			return -1
		}
		return 1
	})

	return out
}

// itemsToSubscribe returns the items to subscribe to, the running one first.
func (r *Replica) itemsToSubscribe(sub *meetingSubscription) []meeting.ItemID {
	s := sub.confirmedState
	var out []meeting.ItemID
	if s.Current != "" && s.MaySeeItem(r.options.Person, s.Current) {
		out = append(out, s.Current)
	}

	for _, id := range s.Agenda {
		if id != s.Current && s.MaySeeItem(r.options.Person, id) {
			out = append(out, id)
		}
	}

	return out
}

// subscriptionCount counts the streams subscribed to or requested on this connection.
func (r *Replica) subscriptionCount() int {
	n := 1 // the room stream
	if r.tasks.isOpen {
		n++
	}

	for _, f := range r.meetings {
		for _, l := range f.items {
			if l.isLive || l.pendingResponses > 0 {
				n++
			}
		}

		if f.isLive || f.pendingResponses > 0 {
			n++
		}
		if f.notes.isLive || f.notes.pendingResponses > 0 {
			n++
		}

		for _, l := range f.layers {
			if l.isLive || l.pendingResponses > 0 {
				n++
			}
		}

		for _, l := range f.restrictedStreams {
			if l.isLive || l.pendingResponses > 0 {
				n++
			}
		}
	}

	return n
}

// reconcileSubscriptions subscribes to the agenda items that the user may currently see. It removes the cached state of
// all other items of the meeting.
func (r *Replica) reconcileSubscriptions(sub *meetingSubscription, effects *Effects) {
	for _, id := range sortedItems(sub.items) {
		if sub.confirmedState.MaySeeItem(r.options.Person, id) {
			continue
		}
		l := sub.items[id]
		stream := protocol.ItemStream(sub.id, string(id))
		effects.unsubscribe(markUnsubscribed(l, stream)...)
		r.evictItem(sub, id, effects)
		if l.pendingResponses == 0 {
			delete(sub.items, id)
		}
	}

	for _, layerID := range sortedLayerIDs(sub.layers) {
		if l := sub.layers[layerID]; !sub.confirmedState.MaySeeItem(r.options.Person, layerID.Item) {
			effects.unsubscribe(markUnsubscribed(&l.subscription, inkStream(sub.id, layerID))...)
			r.evictLayer(sub, layerID, effects)
		}
	}
	defer r.reconcileRestrictedStreams(sub, effects)

	if !sub.isOpen || !sub.isLive {
		return
	}

	var requests []protocol.Position
	n := r.subscriptionCount()
	for _, id := range r.itemsToSubscribe(sub) {
		l := sub.item(id)
		if l.isLive || l.isAwaitingResponse() || l.refusalCode != "" || n >= protocol.MaxStreams {
			continue
		}
		n++
		requests = append(requests, markSubscriptionRequested(l, protocol.ItemStream(sub.id, string(id))))
	}

	effects.subscribe(requests...)
	for _, layerID := range sortedLayerIDs(sub.layers) {
		r.subscribeLayer(sub, layerID, sub.layers[layerID], effects)
	}
}

// copyProjectorsToMeetings copies the roster's list of projectors into each meeting's state, because the meeting's
// visibility rules depend on that list.
func (r *Replica) copyProjectorsToMeetings(effects *Effects) {
	screens := r.roster.Projectors()
	for _, id := range slices.Sorted(maps.Keys(r.meetings)) {
		if f := r.meetings[id]; !slices.Equal(f.confirmedState.RoomProjectors, screens) {
			f.confirmedState.RoomProjectors = screens
			r.reconcileSubscriptions(f, effects)
		}
	}
}

// evictMeeting removes the cached state of a meeting.
func (r *Replica) evictMeeting(sub *meetingSubscription, effects *Effects) {
	if sub.hasCachedState {
		effects.markChanged(protocol.MeetingStream(sub.id))
	}

	sub.hasCachedState = false
	sub.epoch = ""
	sub.seq = 0
	sub.title = sub.confirmedState.Title
	sub.confirmedState = sub.confirmedState.Without(meeting.MeetingStream())
	r.reconcileSubscriptions(sub, effects)
}

// evictItem removes the cached state of an item.
func (r *Replica) evictItem(sub *meetingSubscription, id meeting.ItemID, effects *Effects) {
	l := sub.items[id]
	if l.hasCachedState {
		effects.markChanged(protocol.ItemStream(sub.id, string(id)))
	}

	l.hasCachedState = false
	l.epoch = ""
	l.seq = 0
	sub.confirmedState = sub.confirmedState.Without(meeting.ItemStream(id)).Without(meeting.SealedStream(id))
	delete(sub.locallyAddedItems, id)
}

// markSubscriptionRequested records that a subscription request is being sent for the stream. It returns the position
// after which the server should continue sending events.
func markSubscriptionRequested(streamSub *subscription, stream string) protocol.Position {
	streamSub.pendingResponses++
	streamSub.isLive = false
	streamSub.ignoreResponses = false
	streamSub.refusalCode = ""

	p := protocol.Position{Stream: stream}
	if streamSub.hasCachedState && !streamSub.wantSnapshot {
		p.Epoch = streamSub.epoch
		p.Seq = streamSub.seq
	}

	return p
}

// markUnsubscribed marks a stream as unsubscribed. It returns the stream's entry for an "unsubscribe" message, or
// nothing if no message is needed.
func markUnsubscribed(streamSub *subscription, stream string) []protocol.Position {
	streamSub.refusalCode = ""
	if !streamSub.isLive && !streamSub.isAwaitingResponse() {
		return nil
	}
	streamSub.isLive = false
	streamSub.ignoreResponses = streamSub.pendingResponses > 0
	return []protocol.Position{{Stream: stream}}
}

func (effects *Effects) subscribe(requests ...protocol.Position) {
	if len(requests) > 0 {
		effects.MessagesToSend = append(effects.MessagesToSend, splitPositionsIntoMessages(protocol.TypeSubscribe, requests)...)
	}
}

func (effects *Effects) unsubscribe(streams ...protocol.Position) {
	if len(streams) > 0 {
		effects.MessagesToSend = append(effects.MessagesToSend, protocol.Message{Type: protocol.TypeUnsubscribe, StreamPositions: streams})
	}
}

// splitPositionsIntoMessages splits positions over messages. The first message has the type firstType, and the rest
// are subscribe messages.
func splitPositionsIntoMessages(firstType string, positions []protocol.Position) []protocol.Message {
	var out []protocol.Message
	for part := range slices.Chunk(positions, maxStreamsPerMessage) {
		out = append(out, protocol.Message{Type: protocol.TypeSubscribe, StreamPositions: part})
	}
	out[0].Type = firstType
	return out
}

func sortedItems(m map[meeting.ItemID]*subscription) []meeting.ItemID {
	return slices.Sorted(maps.Keys(m))
}
