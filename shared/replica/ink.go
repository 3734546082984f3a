package replica

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

// layerSub is a current or former subscription to a shared layer.
type layerSub struct {
	subscription
	open bool
}

// notesSub is the subscription to the user's private notes in a meeting.
type notesSub struct {
	subscription
	open       bool
	confirmed  notes.State
	predicted  notes.State
	toResubmit []meeting.Command // see TakeResubmissions
}

func inkStream(id string, layerID meeting.LayerID) string {
	return protocol.InkStream(id, string(layerID.Item), string(layerID.Document))
}

func layerIDOf(name protocol.StreamName) meeting.LayerID {
	return meeting.LayerID{Item: meeting.ItemID(name.Item), Document: meeting.DocumentID(name.Document)}
}

// OpenLayer subscribes to a document's shared layer while the document is on screen. The meeting must be open too.
func (r *Replica) OpenLayer(id string, layerID meeting.LayerID) Effects {
	var e Effects
	f := r.meeting(id)
	l, ok := f.layers[layerID]
	if !ok {
		l = &layerSub{}
		f.layers[layerID] = l
	}
	l.open = true
	r.subscribeLayer(f, layerID, l, &e)
	return e
}

// subscribeLayer subscribes to a layer if it is open and visible to the user.
func (r *Replica) subscribeLayer(f *meetingSub, layerID meeting.LayerID, l *layerSub, e *Effects) {
	if !l.open || r.phase == offline || !f.live || l.live || l.waiting() || l.code != "" ||
		!f.confirmed.MaySee(r.opt.Person, layerID.Item) || r.subscriptionCount() >= protocol.MaxStreams {
		return
	}
	e.subscribe(requestStream(&l.subscription, inkStream(f.id, layerID)))
}

// CloseLayer unsubscribes from a layer and removes its cached state. Pending commands are kept.
func (r *Replica) CloseLayer(id string, layerID meeting.LayerID) Effects {
	var e Effects
	f, ok := r.meetings[id]
	if !ok || f.layers[layerID] == nil {
		return e
	}
	l := f.layers[layerID]
	l.open = false
	e.unsubscribe(releaseStream(&l.subscription, inkStream(id, layerID))...)
	r.evictLayer(f, layerID, &e)
	r.rebase(f, &e)
	return e
}

// evictLayer removes a layer's cached state, and its subscription once no response is outstanding.
func (r *Replica) evictLayer(f *meetingSub, layerID meeting.LayerID, e *Effects) {
	l := f.layers[layerID]
	if l.cached {
		e.markChanged(inkStream(f.id, layerID))
	}
	l.cached, l.epoch, l.seq = false, "", 0
	f.confirmed = f.confirmed.EvictLayer(layerID)
	if !l.open && l.outstanding == 0 {
		delete(f.layers, layerID)
	}
}

// Layer returns a document's shared layer with the user's pending strokes applied. known is false if no confirmed
// state is cached.
func (r *Replica) Layer(id string, layerID meeting.LayerID) (l ink.Layer, known bool) {
	f, ok := r.meetings[id]
	if !ok {
		return l, false
	}
	followed, ok := f.layers[layerID]
	return f.predicted.Layers[layerID], ok && followed.cached
}

// OpenNotes subscribes to the user's private notes in a meeting.
func (r *Replica) OpenNotes(id string) Effects {
	var e Effects
	f := r.meeting(id)
	f.notes.open = true
	if r.phase != offline && !f.notes.live && !f.notes.waiting() {
		e.subscribe(requestStream(&f.notes.subscription, protocol.PrivateStream(id)))
	}
	return e
}

// CloseNotes unsubscribes from the private notes and keeps their cached state.
func (r *Replica) CloseNotes(id string) Effects {
	var e Effects
	if f, ok := r.meetings[id]; ok && f.notes.open {
		f.notes.open = false
		e.unsubscribe(releaseStream(&f.notes.subscription, protocol.PrivateStream(id))...)
	}
	return e
}

// Notes returns the user's private notes in a meeting with pending commands applied. known is false if no confirmed
// state is cached.
func (r *Replica) Notes(id string) (s notes.State, known bool) {
	f, ok := r.meetings[id]
	if !ok {
		return s, false
	}
	return f.notes.predicted, f.notes.cached
}

func (r *Replica) evictNotes(f *meetingSub, e *Effects) {
	if f.notes.cached {
		e.markChanged(protocol.PrivateStream(f.id))
	}
	f.notes.cached, f.notes.epoch, f.notes.seq = false, "", 0
	f.notes.confirmed = notes.State{}
}

// applyNoteEvents applies events to the private notes atomically.
func (r *Replica) applyNoteEvents(f *meetingSub, events []protocol.Event) error {
	s := f.notes.confirmed
	for _, ev := range events {
		event, err := notes.Decode(ev.Body, ev.At)
		if err != nil {
			return protocolError("%s %d: %v", protocol.PrivateStream(f.id), ev.Seq, err)
		}
		s = notes.Apply(s, event)
	}
	f.notes.confirmed = s
	for _, ev := range events {
		r.markApplied(ev)
	}
	return nil
}

// predictNotes applies a pending command to the predicted notes.
func (r *Replica) predictNotes(f *meetingSub, p *pendingCommand) {
	e, err := notes.Decide(f.notes.predicted, p.command, f.pageBounds(p.command), p.at)
	if err != nil || e == nil {
		return
	}
	f.notes.predicted = notes.Apply(f.notes.predicted, *e)
	if stream := protocol.PrivateStream(f.id); !slices.Contains(f.touched, stream) {
		f.touched = append(f.touched, stream)
	}
}

// TryNotes checks a command on the private notes against the predicted state. It returns nil or a *meeting.Refusal.
func (r *Replica) TryNotes(local time.Time, id string, c meeting.Command) error {
	f, ok := r.meetings[id]
	if !ok {
		f = &meetingSub{}
	}
	_, err := notes.Decide(f.notes.predicted, c, f.pageBounds(c), r.ServerTime(local))
	return err
}

// pageBounds returns the known page bounds of the document that a command targets.
func (f *meetingSub) pageBounds(c meeting.Command) ink.PageBounds {
	id := meeting.TargetLayer(c)
	doc, ok := f.confirmed.Contents[id.Item].Document(id.Document)
	if !ok {
		return ink.PageBounds{}
	}
	return ink.PageBounds{Pages: func(version int) (int, bool) {
		v, ok := doc.Version(version)
		return v.Pages, ok && version > 0
	}}
}

func sortedLayerIDs(m map[meeting.LayerID]*layerSub) []meeting.LayerID {
	out := make([]meeting.LayerID, 0, len(m))
	for id := range m {
		out = append(out, id)
	}
	slices.SortFunc(out, func(a, b meeting.LayerID) int {
		return cmp.Or(cmp.Compare(a.Item, b.Item), cmp.Compare(a.Document, b.Document))
	})
	return out
}
