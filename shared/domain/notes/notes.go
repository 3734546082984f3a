// Package notes holds one person's private annotations, bookmarks, points and reading positions in one meeting.
// It is a separate state machine, in a stream that only its owner's devices read; none of it enters the meeting's event log.
//
// It accepts the annotation commands of package meeting (AddStroke, EraseStrokes, ReplaceStrokes, ClearLayer) and the
// commands SaveReadingPosition, BookmarkPage, SetPoint, MovePoint, SetSpeakingNote and MarkMeetingSeen. It has no clock,
// randomness or I/O.
package notes

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// Limits on one person's notes in one meeting.
const (
	MaxDocuments = 1000 // annotated documents
	MaxStrokes   = 20_000
	MaxSizeBytes = 4 << 20 // bytes of packed ink and text
)

// ReducerVersion is the version of the logic in Apply. A stored snapshot that was made with a different version is
// ignored.
const ReducerVersion = 7

// State is a person's notes in a meeting. It is immutable: Apply never modifies its argument. The zero State is empty.
type State struct {
	layers                  map[meeting.LayerID]ink.Layer
	readingPositionByLayer  map[meeting.LayerID]Position // last reading positions
	bookmarks               map[meeting.LayerID]map[pageKey]Position
	points                  map[meeting.ItemID]pointList
	firstSeenAt, lastSeenAt time.Time // when the meeting was viewed
}

// Event is one change to the notes on a document.
type Event struct {
	Layer meeting.LayerID
	At    time.Time
	Body  ink.Body
}

// Layer returns the annotations on a document.
func (s State) Layer(id meeting.LayerID) ink.Layer { return s.layers[id] }

// LayersOf returns the layers with the IDs meeting.Document.LayerIDs, for ink.JoinVersions.
func (s State) LayersOf(item meeting.ItemID, d meeting.Document) (out []ink.Layer) {
	for _, id := range d.LayerIDs(item) {
		out = append(out, s.layers[id])
	}
	return out
}

// LayerIDs returns the annotated documents, sorted.
func (s State) LayerIDs() []meeting.LayerID {
	var out []meeting.LayerID
	for id, l := range s.layers {
		if l.Len() > 0 {
			out = append(out, id)
		}
	}
	slices.SortStableFunc(out, compareLayerIDs)
	return out
}

// LayerIDsWithBookmarks is like LayerIDs, but includes the documents that have only bookmarks.
func (s State) LayerIDsWithBookmarks() []meeting.LayerID {
	out := slices.AppendSeq(s.LayerIDs(), maps.Keys(s.bookmarks))
	slices.SortStableFunc(out, compareLayerIDs)
	return slices.Compact(out)
}

// Decide returns the event that a command produces, or a *meeting.Refusal. If the command would change nothing, it
// returns nil and no error. The bounds argument holds whatever is known about the document's page count and page sizes.
func Decide(s State, c meeting.Command, bounds ink.PageBounds, at time.Time) (*Event, error) {
	var id meeting.LayerID
	var body ink.Body
	var err error
	switch c := c.(type) {
	case meeting.MarkMeetingSeen:
		return s.decideMarkMeetingSeen(c, at), nil
	case meeting.SetPoint:
		return s.decideSetPoint(c, at)
	case meeting.MovePoint:
		return s.decideMovePoint(c, at)
	case meeting.SetSpeakingNote:
		return s.decideSetSpeakingNote(c, at)
	case meeting.AddStroke:
		id = meeting.LayerID{Item: c.Item, Document: c.Document}
		body, err = s.Layer(id).Add(bounds, c.Stroke, "")
	case meeting.ReplaceStrokes:
		id = meeting.LayerID{Item: c.Item, Document: c.Document}
		body, err = s.Layer(id).Replace(bounds, c.IDs, c.Strokes, "")
	case meeting.EraseStrokes:
		id = meeting.LayerID{Item: c.Item, Document: c.Document}
		body, err = s.Layer(id).Remove(c.IDs, "", false)
	case meeting.ClearLayer:
		id = meeting.LayerID{Item: c.Item, Document: c.Document}
		body, err = s.Layer(id).Clear(c.Page)
	case meeting.SaveReadingPosition:
		id = meeting.LayerID{Item: c.Item, Document: c.Document}
		body, err = s.savePosition(c, bounds)
	case meeting.BookmarkPage:
		id = meeting.LayerID{Item: c.Item, Document: c.Document}
		body, err = s.setBookmark(c, bounds)
	default:
		return nil, &meeting.Refusal{Code: meeting.UnknownKind, What: c.Kind()}
	}

	var refused *ink.Refusal
	switch {
	case errors.As(err, &refused):
		return nil, &meeting.Refusal{Code: meeting.Code(refused.Code), What: refused.What}
	case err != nil:
		return nil, err
	case !text.ValidID(string(id.Item)) || !text.ValidID(string(id.Document)):
		return nil, &meeting.Refusal{Code: meeting.Invalid, What: "item, document"}
	case body == nil:
		return nil, nil //nolint:nilnil // already satisfied
	}

	return s.checkLimits(Event{Layer: id, At: at, Body: body})
}

// checkLimits returns the event, or a refusal if it makes the notes exceed a limit.
func (s State) checkLimits(e Event) (*Event, error) {
	if what := Apply(s, e).exceededLimit(); what != "" && s.exceededLimit() == "" {
		return nil, &meeting.Refusal{Code: meeting.TooMany, What: what}
	}
	return &e, nil
}

// exceededLimit returns the name of the limit that the notes exceed, or "".
func (s State) exceededLimit() string {
	strokes, weight := 0, 0
	for _, l := range s.layers {
		strokes += l.Len()
		weight += l.SizeBytes()
	}

	for _, list := range s.points {
		for _, p := range list.Points {
			weight += len(p.Text) + len(p.ID)*(1+len(p.Marks))
		}
	}

	switch {
	case len(s.points) > MaxItemsWithPoints:
		return "points"
	case len(s.layers) > MaxDocuments:
		return "documents"
	case strokes > MaxStrokes:
		return "strokes"
	case weight > MaxSizeBytes:
		return "ink"
	}

	return ""
}

// Apply returns the state after one event. It never fails: an invalid event changes nothing.
func Apply(s State, e Event) State {
	if b, ok := e.Body.(MeetingSeen); ok {
		s.lastSeenAt = cmp.Or(b.Through, e.At)
		if s.firstSeenAt.IsZero() {
			s.firstSeenAt = s.lastSeenAt
		}
		return s
	}

	switch b := e.Body.(type) {
	case PointsSet:
		return s.withPoints(e.Layer.Item, pointList{b.Points, e.At})
	case SpeakingNoteSet:
		return s.withPoints(e.Layer.Item, pointList{withSpeakingNote(s.Points(e.Layer.Item), b.Text), e.At})
	}
	if !text.ValidID(string(e.Layer.Item)) || !text.ValidID(string(e.Layer.Document)) {
		return s
	}

	switch e.Body.(type) {
	case PositionSaved, BookmarkSet:
		return s.applyReadingEvent(e)
	}

	l := s.layers[e.Layer].Apply(e.Body, "", e.At)
	s.layers = maps.Clone(s.layers)
	if s.layers == nil {
		s.layers = map[meeting.LayerID]ink.Layer{}
	}

	if l.Empty() {
		delete(s.layers, e.Layer)
	} else {
		s.layers[e.Layer] = l
	}

	return s
}

// encodedEvent is the wire and storage format of an event.
type encodedEvent struct {
	Kind     string             `json:"kind"`
	V        int                `json:"v"`
	Item     meeting.ItemID     `json:"item"`
	Document meeting.DocumentID `json:"document"`
	Data     json.RawMessage    `json:"data,omitempty"`
}

// Encode encodes an event without its time, which is transmitted separately.
func Encode(e Event) ([]byte, error) {
	inner, err := meeting.EncodeBody(e.Body)
	if err != nil {
		return nil, err
	}

	var out encodedEvent
	if err := json.Unmarshal(inner, &out); err != nil {
		return nil, fmt.Errorf("%s: %w", e.Body.Kind(), err)
	}

	out.Item = e.Layer.Item
	out.Document = e.Layer.Document
	return json.Marshal(out)
}

// Decode decodes an event. An unknown kind is not an error; Apply skips it.
func Decode(data []byte, at time.Time) (Event, error) {
	var in encodedEvent
	if err := json.Unmarshal(data, &in); err != nil {
		return Event{}, fmt.Errorf("note: %w", err)
	}

	body, err := decodeBody(in, data)
	if err != nil {
		return Event{}, err
	}

	return Event{Layer: meeting.LayerID{Item: in.Item, Document: in.Document}, At: at, Body: body}, nil
}

func decodeBody(in encodedEvent, data []byte) (ink.Body, error) {
	switch {
	case in.V == 1 && in.Kind == PositionSaved{}.Kind():
		return decodeBodyAs[PositionSaved](in)
	case in.V == 1 && in.Kind == BookmarkSet{}.Kind():
		return decodeBodyAs[BookmarkSet](in)
	case in.V == 1 && in.Kind == PointsSet{}.Kind():
		return decodeBodyAs[PointsSet](in)
	case in.V == 1 && in.Kind == SpeakingNoteSet{}.Kind():
		return decodeBodyAs[SpeakingNoteSet](in)
	case in.V == 1 && in.Kind == MeetingSeen{}.Kind():
		return decodeBodyAs[MeetingSeen](in)
	}

	return meeting.DecodeBody(data)
}

func decodeBodyAs[B ink.Body](in encodedEvent) (ink.Body, error) {
	var b B
	if len(in.Data) > 0 {
		if err := json.Unmarshal(in.Data, &b); err != nil {
			return nil, fmt.Errorf("%s: %w", in.Kind, err)
		}
	}
	return b, nil
}

// savedState is the JSON form of a State.
type savedState struct {
	Layers    []savedLayer    `json:"layers"`
	Positions []savedPosition `json:"positions,omitempty"`
	Bookmarks []savedPosition `json:"bookmarks,omitempty"`
	Seen      time.Time       `json:"seen,omitzero"`
	FirstSeen time.Time       `json:"first_seen,omitzero"`

	Points map[meeting.ItemID]pointList `json:"points,omitempty"`
	// SpeakingNotes is only in the copy that a device of release 0.1.0 has stored.
	SpeakingNotes map[meeting.ItemID]savedSpeakingNote `json:"speaking_notes,omitempty"`
}

type savedSpeakingNote struct {
	Text string    `json:"text"`
	At   time.Time `json:"at"`
}

type savedLayer struct {
	Item     meeting.ItemID     `json:"item"`
	Document meeting.DocumentID `json:"document"`
	Layer    ink.Layer          `json:"layer"`
}

// Snapshot encodes the notes.
func (s State) Snapshot() ([]byte, error) {
	out := savedState{Layers: []savedLayer{}, Points: s.points}
	for _, id := range s.LayerIDs() {
		out.Layers = append(out.Layers, savedLayer{Item: id.Item, Document: id.Document, Layer: s.layers[id]})
	}
	out.Positions, out.Bookmarks = s.savedPositions()
	out.FirstSeen = s.firstSeenAt
	out.Seen = s.lastSeenAt
	return json.Marshal(out)
}

// Restore decodes a snapshot.
func Restore(snapshot []byte) (State, error) {
	var in savedState
	if err := json.Unmarshal(snapshot, &in); err != nil {
		return State{}, fmt.Errorf("notes: %w", err)
	}

	s := State{layers: make(map[meeting.LayerID]ink.Layer, len(in.Layers)), points: in.Points}
	for item, note := range in.SpeakingNotes {
		s = s.withPoints(item, pointList{withSpeakingNote(nil, note.Text), note.At})
	}
	for _, k := range in.Layers {
		s.layers[meeting.LayerID{Item: k.Item, Document: k.Document}] = k.Layer
	}

	s.firstSeenAt = in.FirstSeen
	s.lastSeenAt = in.Seen
	return s.restorePositions(in.Positions, in.Bookmarks), nil
}
