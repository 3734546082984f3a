package replica

import (
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Connected starts a connection and returns the messages to send. The first is the hello, with the cached position of
// each stream; subscribe messages follow if they do not all fit. Each meeting's running item comes before its other
// items, so that a late device shows the presented page first.
func (r *Replica) Connected(local time.Time) []protocol.Message {
	r.resetConnection()
	r.phase, r.helloAt = awaitingWelcome, local
	var requests []protocol.Position
	for _, f := range r.openMeetings() {
		requests = append(requests, requestStream(&f.subscription, protocol.MeetingStream(f.id)))
		for _, id := range r.wantedItems(f) {
			if r.subscriptionCount() >= protocol.MaxStreams-1 {
				break
			}
			requests = append(requests, requestStream(f.item(id), protocol.ItemStream(f.id, string(id))))
		}
		for _, name := range r.wantedSideStreams(f) {
			if r.subscriptionCount() < protocol.MaxStreams-1 {
				requests = append(requests, requestStream(f.sideStream(name), name.String()))
			}
		}
		for _, layerID := range sortedLayerIDs(f.layers) {
			l := f.layers[layerID]
			if l.open && f.confirmed.MaySee(r.opt.Person, layerID.Item) && r.subscriptionCount() < protocol.MaxStreams-1 {
				requests = append(requests, requestStream(&l.subscription, inkStream(f.id, layerID)))
			}
		}
	}
	for _, id := range slices.Sorted(maps.Keys(r.meetings)) {
		f := r.meetings[id]
		if f.notes.open && r.subscriptionCount() < protocol.MaxStreams-1 {
			requests = append(requests, requestStream(&f.notes.subscription, protocol.PrivateStream(f.id)))
		}
	}
	if r.tasks.open {
		requests = append(requests, requestStream(&r.tasks.subscription, r.tasksStream()))
	}
	requests = append(requests, requestStream(&r.rosterSub, protocol.RoomStream))
	out := chunkPositions(protocol.TypeHello, requests)
	out[0].Version, out[0].Revision, out[0].Client, out[0].Program = protocol.Version, protocol.Revision, r.opt.Client, r.opt.Program
	return out
}

// Disconnected ends the connection. Cached state is kept, and the next connection resumes from it.
func (r *Replica) Disconnected() { r.resetConnection() }

func (r *Replica) resetConnection() {
	r.phase = offline
	r.rosterSub.resetConnection()
	r.tasks.resetConnection()
	for _, f := range r.meetings {
		f.resetConnection()
		f.notes.resetConnection()
		for layerID, l := range f.layers {
			l.resetConnection()
			if !l.open {
				delete(f.layers, layerID)
			}
		}
		for id, l := range f.items {
			l.resetConnection()
			if !l.cached {
				delete(f.items, id)
			}
		}
		for name, l := range f.sideStreams {
			l.resetConnection()
			if !l.cached {
				delete(f.sideStreams, name)
			}
		}
	}
}

// Open subscribes to a meeting and to the items that the user may see. Calling it again retries a denied meeting.
func (r *Replica) Open(id string) Effects {
	var e Effects
	f := r.meeting(id)
	f.open = true
	if r.phase != offline && !f.live && !f.waiting() {
		e.subscribe(requestStream(&f.subscription, protocol.MeetingStream(id)))
	}
	r.reconcile(f, &e)
	return e
}

// Close unsubscribes from a meeting and keeps its cached state. Evict removes that too.
func (r *Replica) Close(id string) Effects {
	var e Effects
	f, ok := r.meetings[id]
	if !ok || !f.open {
		return e
	}
	f.open = false
	e.unsubscribe(releaseStream(&f.subscription, protocol.MeetingStream(id))...)
	for _, layerID := range sortedLayerIDs(f.layers) {
		l := f.layers[layerID]
		l.open = false
		e.unsubscribe(releaseStream(&l.subscription, inkStream(id, layerID))...)
		r.evictLayer(f, layerID, &e)
	}
	for _, item := range sortedItems(f.items) {
		l := f.items[item]
		e.unsubscribe(releaseStream(l, protocol.ItemStream(id, string(item)))...)
		if !l.cached && l.outstanding == 0 {
			delete(f.items, item)
		}
	}
	f.closeSideStreams(&e)
	return e
}

// Evict closes a meeting and removes its cached state. Pending commands are kept.
func (r *Replica) Evict(id string) Effects {
	e := r.Close(id)
	if f, ok := r.meetings[id]; ok {
		closed := r.CloseNotes(id)
		e.Send = append(e.Send, closed.Send...)
		r.evictNotes(f, &e)
		r.evictMeeting(f, &e)
		r.rebase(f, &e)
	}
	return e
}

// openMeetings returns the open meetings, sorted by ID.
func (r *Replica) openMeetings() []*meetingSub {
	var out []*meetingSub
	for _, f := range r.meetings {
		if f.open {
			out = append(out, f)
		}
	}
	slices.SortFunc(out, func(a, b *meetingSub) int {
		if a.id < b.id {
			return -1
		}
		return 1
	})
	return out
}

// wantedItems returns the items to subscribe to, the running one first.
func (r *Replica) wantedItems(f *meetingSub) []meeting.ItemID {
	s := f.confirmed
	var out []meeting.ItemID
	if s.Current != "" && s.MaySee(r.opt.Person, s.Current) {
		out = append(out, s.Current)
	}
	for _, id := range s.Agenda {
		if id != s.Current && s.MaySee(r.opt.Person, id) {
			out = append(out, id)
		}
	}
	return out
}

// subscriptionCount counts the streams subscribed to or requested on this connection.
func (r *Replica) subscriptionCount() int {
	n := 1 // the room stream
	if r.tasks.open {
		n++
	}
	for _, f := range r.meetings {
		for _, l := range f.items {
			if l.live || l.outstanding > 0 {
				n++
			}
		}
		if f.live || f.outstanding > 0 {
			n++
		}
		if f.notes.live || f.notes.outstanding > 0 {
			n++
		}
		for _, l := range f.layers {
			if l.live || l.outstanding > 0 {
				n++
			}
		}
		for _, l := range f.sideStreams {
			if l.live || l.outstanding > 0 {
				n++
			}
		}
	}
	return n
}

// reconcile subscribes to exactly the items that the user may see now, and evicts the others.
func (r *Replica) reconcile(f *meetingSub, e *Effects) {
	for _, id := range sortedItems(f.items) {
		if f.confirmed.MaySee(r.opt.Person, id) {
			continue
		}
		l := f.items[id]
		stream := protocol.ItemStream(f.id, string(id))
		e.unsubscribe(releaseStream(l, stream)...)
		r.evictItem(f, id, e)
		if l.outstanding == 0 {
			delete(f.items, id)
		}
	}
	for _, layerID := range sortedLayerIDs(f.layers) {
		if l := f.layers[layerID]; !f.confirmed.MaySee(r.opt.Person, layerID.Item) {
			e.unsubscribe(releaseStream(&l.subscription, inkStream(f.id, layerID))...)
			r.evictLayer(f, layerID, e)
		}
	}
	defer r.reconcileSideStreams(f, e)
	if !f.open || !f.live {
		return
	}
	var requests []protocol.Position
	n := r.subscriptionCount()
	for _, id := range r.wantedItems(f) {
		l := f.item(id)
		if l.live || l.waiting() || l.code != "" || n >= protocol.MaxStreams {
			continue
		}
		n++
		requests = append(requests, requestStream(l, protocol.ItemStream(f.id, string(id))))
	}
	e.subscribe(requests...)
	for _, layerID := range sortedLayerIDs(f.layers) {
		r.subscribeLayer(f, layerID, f.layers[layerID], e)
	}
}

// syncProjectors copies the roster's projectors into each meeting's state, where they affect visibility.
func (r *Replica) syncProjectors(e *Effects) {
	screens := r.roster.Projectors()
	for _, id := range slices.Sorted(maps.Keys(r.meetings)) {
		if f := r.meetings[id]; !slices.Equal(f.confirmed.RoomProjectors, screens) {
			f.confirmed.RoomProjectors = screens
			r.reconcile(f, e)
		}
	}
}

// evictMeeting removes the cached state of a meeting.
func (r *Replica) evictMeeting(f *meetingSub, e *Effects) {
	if f.cached {
		e.markChanged(protocol.MeetingStream(f.id))
	}
	f.cached, f.epoch, f.seq, f.title = false, "", 0, f.confirmed.Title
	f.confirmed = meeting.State{Contents: f.confirmed.Contents, Layers: f.confirmed.Layers, Secretariat: f.confirmed.Secretariat, Inboxes: f.confirmed.Inboxes, Absences: f.confirmed.Absences, RoomProjectors: f.confirmed.RoomProjectors}
	r.reconcile(f, e)
}

// evictItem removes the cached state of an item.
func (r *Replica) evictItem(f *meetingSub, id meeting.ItemID, e *Effects) {
	l := f.items[id]
	if l.cached {
		e.markChanged(protocol.ItemStream(f.id, string(id)))
	}
	l.cached, l.epoch, l.seq = false, "", 0
	f.confirmed = f.confirmed.EvictItem(id)
	delete(f.addedLocally, id)
}

// requestStream marks a stream as requested and returns the position to resume from.
func requestStream(l *subscription, stream string) protocol.Position {
	l.outstanding++
	l.live, l.unwanted, l.code = false, false, ""
	p := protocol.Position{Stream: stream}
	if l.cached && !l.wantSnapshot {
		p.Epoch, p.Seq = l.epoch, l.seq
	}
	return p
}

// releaseStream marks a stream as unsubscribed and returns the position to send, if any.
func releaseStream(l *subscription, stream string) []protocol.Position {
	l.code = ""
	if !l.live && !l.waiting() {
		return nil
	}
	l.live = false
	l.unwanted = l.outstanding > 0
	return []protocol.Position{{Stream: stream}}
}

func (e *Effects) subscribe(requests ...protocol.Position) {
	if len(requests) > 0 {
		e.Send = append(e.Send, chunkPositions(protocol.TypeSubscribe, requests)...)
	}
}

func (e *Effects) unsubscribe(streams ...protocol.Position) {
	if len(streams) > 0 {
		e.Send = append(e.Send, protocol.Message{Type: protocol.TypeUnsubscribe, Streams: streams})
	}
}

// chunkPositions splits positions over messages. The first has the given type, and the rest are subscribe messages.
func chunkPositions(first string, all []protocol.Position) []protocol.Message {
	var out []protocol.Message
	for part := range slices.Chunk(all, streamsPerMessage) {
		out = append(out, protocol.Message{Type: protocol.TypeSubscribe, Streams: part})
	}
	out[0].Type = first
	return out
}

func sortedItems(m map[meeting.ItemID]*subscription) []meeting.ItemID {
	out := make([]meeting.ItemID, 0, len(m))
	for id := range m {
		out = append(out, id)
	}
	slices.Sort(out)
	return out
}
