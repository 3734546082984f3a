package replica

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

// layerSubscription is a current or former subscription to the shared annotation layer of a document.
type layerSubscription struct {
	subscription
	isOpen bool
}

// notesSubscription is the subscription to the user's private notes in a meeting.
type notesSubscription struct {
	subscription
	isOpen             bool
	confirmedNotes     notes.State
	predictedNotes     notes.State
	commandsToResubmit []meeting.Command // see TakeCommandsToResubmit
}

func inkStream(meetingID string, layerID meeting.LayerID) string {
	return protocol.InkStream(meetingID, string(layerID.Item), string(layerID.Document))
}

// OpenLayer subscribes to a document's shared layer while the document is on screen. The meeting must be open too.
func (r *Replica) OpenLayer(meetingID string, layerID meeting.LayerID) Effects {
	var e Effects
	f := r.meeting(meetingID)

	l, ok := f.layers[layerID]
	if !ok {
		l = &layerSubscription{}
		f.layers[layerID] = l
	}

	l.isOpen = true
	r.subscribeLayer(f, layerID, l, &e)
	return e
}

// subscribeLayer subscribes to a document's shared annotation layer, if OpenLayer was called for the layer and the user
// may see it.
func (r *Replica) subscribeLayer(sub *meetingSubscription, layerID meeting.LayerID, l *layerSubscription, effects *Effects) {
	needsSubscription := l.isOpen && !l.isLive && !l.isAwaitingResponse() && l.refusalCode == ""
	if !needsSubscription || r.phase == offline || !sub.isLive {
		return
	}
	if !sub.confirmedState.MaySeeItem(r.options.Person, layerID.Item) || r.subscriptionCount() >= protocol.MaxStreams {
		return
	}

	effects.subscribe(markSubscriptionRequested(&l.subscription, inkStream(sub.id, layerID)))
}

// CloseLayer unsubscribes from a layer and removes its cached state. Pending commands are kept.
func (r *Replica) CloseLayer(meetingID string, layerID meeting.LayerID) Effects {
	var e Effects
	f, ok := r.meetings[meetingID]
	if !ok || f.layers[layerID] == nil {
		return e
	}

	l := f.layers[layerID]
	l.isOpen = false
	e.unsubscribe(markUnsubscribed(&l.subscription, inkStream(meetingID, layerID))...)
	r.evictLayer(f, layerID, &e)
	r.recomputePrediction(f, &e)

	return e
}

// evictLayer removes the cached state of an annotation layer. It also removes the layer's subscription record, unless
// the layer is open or a response from the server is still expected.
func (r *Replica) evictLayer(sub *meetingSubscription, layerID meeting.LayerID, effects *Effects) {
	l := sub.layers[layerID]
	if l.hasCachedState {
		effects.markChanged(inkStream(sub.id, layerID))
	}

	l.hasCachedState = false
	l.epoch = ""
	l.seq = 0
	sub.confirmedState = sub.confirmedState.Without(meeting.InkStream(layerID))

	if !l.isOpen && l.pendingResponses == 0 {
		delete(sub.layers, layerID)
	}
}

// Layer returns a document's shared annotation layer, including the user's strokes that the server has not confirmed
// yet. known is false if no server-confirmed state of the layer is cached.
func (r *Replica) Layer(meetingID string, layerID meeting.LayerID) (l ink.Layer, known bool) {
	f, ok := r.meetings[meetingID]
	if !ok {
		return l, false
	}
	followed, ok := f.layers[layerID]
	return f.predictedState.Layers[layerID], ok && followed.hasCachedState
}

// OpenNotes subscribes to the user's private notes in a meeting.
func (r *Replica) OpenNotes(meetingID string) Effects {
	var e Effects
	f := r.meeting(meetingID)
	f.notes.isOpen = true
	if r.phase != offline && !f.notes.isLive && !f.notes.isAwaitingResponse() {
		e.subscribe(markSubscriptionRequested(&f.notes.subscription, protocol.PrivateStream(meetingID)))
	}
	return e
}

// CloseNotes unsubscribes from the private notes and keeps their cached state.
func (r *Replica) CloseNotes(meetingID string) Effects {
	var e Effects
	if f, ok := r.meetings[meetingID]; ok && f.notes.isOpen {
		f.notes.isOpen = false
		e.unsubscribe(markUnsubscribed(&f.notes.subscription, protocol.PrivateStream(meetingID))...)
	}
	return e
}

// Notes returns the user's private notes in a meeting with pending commands applied. known is false if no confirmed
// state is cached.
func (r *Replica) Notes(meetingID string) (s notes.State, known bool) {
	f, ok := r.meetings[meetingID]
	if !ok {
		return s, false
	}
	return f.notes.predictedNotes, f.notes.hasCachedState
}

func (r *Replica) evictNotes(sub *meetingSubscription, effects *Effects) {
	if sub.notes.hasCachedState {
		effects.markChanged(protocol.PrivateStream(sub.id))
	}
	sub.notes.hasCachedState = false
	sub.notes.epoch = ""
	sub.notes.seq = 0
	sub.notes.confirmedNotes = notes.State{}
}

// applyNoteEvents applies events to the private notes atomically.
func (r *Replica) applyNoteEvents(sub *meetingSubscription, events []protocol.Event) error {
	s := sub.notes.confirmedNotes
	for _, ev := range events {
		event, err := notes.Decode(ev.Body, ev.At)
		if err != nil {
			return protocolError("%s %d: %v", protocol.PrivateStream(sub.id), ev.Seq, err)
		}
		s = notes.Apply(s, event)
	}

	sub.notes.confirmedNotes = s
	for _, ev := range events {
		r.markCommandApplied(meeting.Stream{}, ev)
	}

	return nil
}

// predictNotesCommand applies a command that the server has not confirmed yet to the predicted notes, which are the
// notes that the user sees.
func (r *Replica) predictNotesCommand(sub *meetingSubscription, p *pendingCommand) {
	e, err := notes.Decide(sub.notes.predictedNotes, p.command, sub.pageBounds(p.command), p.submittedAt)
	if err != nil || e == nil {
		return
	}
	sub.notes.predictedNotes = notes.Apply(sub.notes.predictedNotes, *e)
	if stream := protocol.PrivateStream(sub.id); !slices.Contains(sub.predictedStreams, stream) {
		sub.predictedStreams = append(sub.predictedStreams, stream)
	}
}

// CheckNotesCommand checks a command on the private notes against the predicted state. It returns nil or a
// *meeting.Refusal.
func (r *Replica) CheckNotesCommand(localNow time.Time, meetingID string, c meeting.Command) error {
	f, ok := r.meetings[meetingID]
	if !ok {
		f = &meetingSubscription{}
	}
	_, err := notes.Decide(f.notes.predictedNotes, c, f.pageBounds(c), r.ServerTime(localNow))
	return err
}

// pageBounds returns the known page bounds of the document that a command targets.
func (sub *meetingSubscription) pageBounds(c meeting.Command) ink.PageBounds {
	id := meeting.TargetLayer(c)
	doc, ok := sub.confirmedState.Contents[id.Item].Document(id.Document)
	if !ok {
		return ink.PageBounds{}
	}

	return ink.PageBounds{Pages: func(version int) (int, bool) {
		v, ok := doc.Version(version)
		return v.Pages, ok && version > 0
	}}
}

func sortedLayerIDs(m map[meeting.LayerID]*layerSubscription) []meeting.LayerID {
	return slices.SortedFunc(maps.Keys(m), func(a, b meeting.LayerID) int {
		return cmp.Or(cmp.Compare(a.Item, b.Item), cmp.Compare(a.Document, b.Document))
	})
}
