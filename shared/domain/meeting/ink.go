package meeting

import (
	"errors"

	"phonghop/shared/domain/ink"
)

// LayerID identifies the shared annotation layer of one document of an item. Each layer has its own stream, which the
// item's audience may read.
type LayerID struct {
	Item     ItemID
	Document DocumentID
}

// These commands change the shared annotation layer of a document. All versions of a document use one layer, identified
// by the Document field. Each stroke records the version on which it was drawn.
type (
	// AddStroke adds a finished stroke. The client chooses the stroke's ID, which makes the command idempotent.
	AddStroke struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		Stroke   ink.Stroke `json:"stroke"`
	}
	// EraseStrokes erases the actor's own strokes. The chair may erase anyone's.
	EraseStrokes struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		IDs      []string   `json:"ids"`
	}
	// ReplaceStrokes atomically replaces some of the actor's own strokes with new ones.
	ReplaceStrokes struct {
		Item     ItemID       `json:"item"`
		Document DocumentID   `json:"document"`
		IDs      []string     `json:"ids"`
		Strokes  []ink.Stroke `json:"strokes"`
	}
	// ClearLayer erases all strokes of a page, or of all pages if Page is 0.
	ClearLayer struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		Page     int        `json:"page,omitempty"`
	}
	// LockLayer sets whether only the chair may annotate.
	LockLayer struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		On       bool       `json:"on"`
	}
	// HideLayer sets whether the layer is hidden from everyone.
	HideLayer struct {
		Item     ItemID     `json:"item"`
		Document DocumentID `json:"document"`
		On       bool       `json:"on"`
	}
	// OpenInk lets everyone in the running item's audience annotate, until the item ends.
	OpenInk struct {
		Item ItemID `json:"item"`
	}
	// CloseInk restricts annotating to the presenter again.
	CloseInk struct {
		Item ItemID `json:"item"`
	}
)

// Events of an item's stream. The events of a layer's stream are defined in package ink.
type (
	// InkOpened lets everyone in the item's audience annotate.
	InkOpened struct{}
	// InkClosed restricts annotating to the presenter.
	InkClosed struct{}
)

// Kind implements Command. Kinds are part of the protocol and the log, and must never change.
func (AddStroke) Kind() string      { return "stroke.add" }
func (EraseStrokes) Kind() string   { return "strokes.erase" }
func (ReplaceStrokes) Kind() string { return "strokes.replace" }
func (ClearLayer) Kind() string     { return "layer.clear" }
func (LockLayer) Kind() string      { return "layer.lock" }
func (HideLayer) Kind() string      { return "layer.hide" }
func (OpenInk) Kind() string        { return "ink.open" }
func (CloseInk) Kind() string       { return "ink.close" }
func (InkOpened) Kind() string      { return "ink.opened" }
func (InkClosed) Kind() string      { return "ink.closed" }

var (
	_ = declare(command[AddStroke]{decide: (*decision).addStroke})
	_ = declare(command[EraseStrokes]{decide: (*decision).eraseStrokes})
	_ = declare(command[ReplaceStrokes]{decide: (*decision).replaceStrokes})
	_ = declare(command[ClearLayer]{decide: (*decision).clearLayer})
	_ = declare(command[LockLayer]{decide: (*decision).lockLayer})
	_ = declare(command[HideLayer]{decide: (*decision).hideLayer})
	_ = declare(command[OpenInk]{decide: (*decision).openInk})
	_ = declare(command[CloseInk]{decide: (*decision).closeInk})
)

// MayAnnotate reports whether the person may draw on the item's shared layers now. The presenter of the running item
// may draw. If the chair presents, a secretary acting for the chair may draw too. After OpenInk, the whole audience may
// draw. MayAnnotate does not check whether a layer is locked.
func (s State) MayAnnotate(who PersonID, id ItemID) bool {
	if s.Current != id || !s.isSittingInProgress() || !s.MaySeeItem(who, id) || s.IsProjector(who) {
		return false
	}

	c := s.Contents[id]
	if c.InkOpen || c.Presenter == who {
		return true
	}

	onBehalf, ok := s.mayActAsChair(who)
	return ok && onBehalf != "" && c.Presenter == onBehalf
}

func (d *decision) openInk(c OpenInk) error {
	return d.setSharedDrawingEnabled(c, c.Item, true)
}

func (d *decision) closeInk(c CloseInk) error {
	return d.setSharedDrawingEnabled(c, c.Item, false)
}

func (d *decision) clearLayer(c ClearLayer) error {
	return d.decideChairLayerCommand(c, LayerID{c.Item, c.Document}, func(l ink.Layer) (ink.Body, error) { return l.Clear(c.Page) })
}

func (d *decision) lockLayer(c LockLayer) error {
	return d.decideChairLayerCommand(c, LayerID{c.Item, c.Document}, func(l ink.Layer) (ink.Body, error) {
		return eventIfTrue(l.Locked != c.On, ink.LayerLocked{On: c.On})
	})
}

func (d *decision) hideLayer(c HideLayer) error {
	return d.decideChairLayerCommand(c, LayerID{c.Item, c.Document}, func(l ink.Layer) (ink.Body, error) {
		return eventIfTrue(l.Hidden != c.On, ink.LayerHidden{On: c.On})
	})
}

func (d *decision) addStroke(c AddStroke) error {
	return d.decideDrawingCommand(c, LayerID{c.Item, c.Document}, func(l ink.Layer, on ink.PageBounds) (ink.Body, error) {
		return l.Add(on, c.Stroke, string(d.actor.Person))
	})
}

func (d *decision) replaceStrokes(c ReplaceStrokes) error {
	return d.decideDrawingCommand(c, LayerID{c.Item, c.Document}, func(l ink.Layer, on ink.PageBounds) (ink.Body, error) {
		return l.Replace(on, c.IDs, c.Strokes, string(d.actor.Person))
	})
}

func eventIfTrue(condition bool, b ink.Body) (ink.Body, error) {
	if !condition {
		return nil, nil //nolint:nilnil // already satisfied
	}
	return b, nil
}

func (d *decision) setSharedDrawingEnabled(c Command, item ItemID, enabled bool) error {
	if err := d.requireRunningItem(item); err != nil {
		return err
	}
	if err := d.requireChair(c); err != nil {
		return err
	}
	if d.state.Contents[item].InkOpen == enabled {
		return nil
	}

	if enabled {
		d.emit(item, InkOpened{})
	} else {
		d.emit(item, InkClosed{})
	}

	return nil
}

// findDocumentOfLayer returns the document of a layer.
func (d *decision) findDocumentOfLayer(id LayerID) (Document, error) {
	_, doc, err := d.findDocument(id.Item, id.Document)
	return doc, err
}

// decideChairLayerCommand processes a command on an annotation layer that only the chair may send, such as locking or
// hiding the layer.
func (d *decision) decideChairLayerCommand(c Command, id LayerID, decide func(ink.Layer) (ink.Body, error)) error {
	if _, err := d.findDocumentOfLayer(id); err != nil {
		return err
	}
	if err := d.requireChair(c); err != nil {
		return err
	}
	b, err := decide(d.state.Layers[id])
	return d.emitInkEvent(id, b, err)
}

// eraseStrokes processes an EraseStrokes command. People may erase their own strokes even after they lose permission to
// draw. If the layer is locked or hidden, only the chair may erase.
func (d *decision) eraseStrokes(c EraseStrokes) error {
	id := LayerID{c.Item, c.Document}
	if _, err := d.findDocumentOfLayer(id); err != nil {
		return err
	}

	layer := d.state.Layers[id]
	onBehalf, chairs := d.state.mayActAsChair(d.actor.Person)
	if !chairs && (layer.Locked || layer.Hidden) {
		return newRefusal(BadState, "layer")
	}

	b, err := layer.Remove(c.IDs, string(d.actor.Person), chairs)
	if erased, ok := b.(ink.StrokesErased); ok && chairs {
		for _, id := range erased.IDs {
			if s, _ := layer.Stroke(id); s.Author != string(d.actor.Person) {
				d.onBehalfOf = onBehalf
			}
		}
	}

	return d.emitInkEvent(id, b, err)
}

// decideDrawingCommand validates a command that adds strokes to an annotation layer, and emits the resulting event.
func (d *decision) decideDrawingCommand(c Command, id LayerID, decide func(ink.Layer, ink.PageBounds) (ink.Body, error)) error {
	doc, err := d.findDocumentOfLayer(id)
	if err != nil {
		return err
	}

	if !d.state.MayAnnotate(d.actor.Person, id.Item) {
		if d.state.Current != id.Item || !d.state.isSittingInProgress() {
			return newRefusal(BadState, "item is not running")
		}
		return newRefusal(NotAllowed, c.Kind())
	}

	layer := d.state.Layers[id]
	if _, chairs := d.state.mayActAsChair(d.actor.Person); (layer.Locked || layer.Hidden) && !chairs {
		return newRefusal(BadState, "layer")
	}

	b, err := decide(layer, ink.PageBounds{Pages: func(version int) (int, bool) {
		if version < 1 {
			return 0, false
		}
		v, ok := doc.Version(version)
		return v.Pages, ok
	}})

	return d.emitInkEvent(id, b, err)
}

// emitInkEvent handles the result (b, err) of a validation function in package ink. It emits the event b, or converts
// err to a Refusal.
func (d *decision) emitInkEvent(id LayerID, b ink.Body, err error) error {
	var refused *ink.Refusal
	switch {
	case errors.As(err, &refused):
		return newRefusal(Code(refused.Code), refused.What)
	case err != nil:
		return err
	case b != nil:
		d.emitTo(InkStream(id), b)
	}

	return nil
}

// disableSharedDrawingIfItemEnds ends the audience's permission to draw when the agenda item ends. It emits an
// explicit event to the item's stream, because that stream must be replayable without the meeting's stream.
func (d *decision) disableSharedDrawingIfItemEnds() {
	cur := d.state.Current
	if cur == "" || !d.state.Contents[cur].InkOpen {
		return
	}
	if d.emittedEventsEndItem(cur) {
		d.emit(cur, InkClosed{})
	}
}

// mayReadLayer reports whether the person sees the layer's item, and the item has the layer's document.
func (s State) mayReadLayer(who PersonID, st Stream) bool {
	_, exists := s.Contents[st.Item].Document(st.Document)
	return exists && s.MaySeeItem(who, st.Item)
}

var _ = declareEvents(StreamInk, State.applyInkLayerEvent, layerEvents()...)

func layerEvents() (out []Body) {
	for _, b := range ink.EventBodies() {
		out = append(out, b)
	}
	return out
}

// applyInkLayerEvent applies an event of a layer's stream.
func (s State) applyInkLayerEvent(e Event) State {
	s.Layers = withEntry(s.Layers, e.Layer(), s.Layers[e.Layer()].Apply(e.Body, string(e.By), e.At))
	return s
}

var _ = declareEvents(StreamItem, inItem(Content.applySharedDrawing), InkOpened{}, InkClosed{})

func (c Content) applySharedDrawing(e Event) (Content, bool) {
	switch e.Body.(type) {
	case InkOpened:
		c.InkOpen = true
	case InkClosed:
		c.InkOpen = false
	}
	return c, true
}
