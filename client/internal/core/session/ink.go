package session

import (
	"errors"
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/client/replica"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// LiveStroke is a pen stroke that another user is still drawing. When the user finishes, the annotation layer receives
// the complete stroke, which has the stroke ID of this LiveStroke.
type LiveStroke struct {
	// Stroke holds the stroke's properties. Its Ink field is empty, because the points are in Points.
	Stroke ink.Stroke
	Points []ink.Point
	// UpdatedAt is when the last segment arrived, by the device's clock.
	UpdatedAt time.Time
}

// LaserPointer is the presenter's laser pointer position on the presented page, in page points.
type LaserPointer struct {
	Page      meeting.PageRef
	X, Y      float64
	Hidden    bool
	UpdatedAt time.Time // by the device's clock
}

// StrokeSegment is a piece of a stroke that the local user is drawing on a shared layer.
type StrokeSegment struct {
	Stroke ink.Stroke // all fields except Ink
	// FirstIndex is the index of Points[0] within the stroke.
	FirstIndex int
	Points     []ink.Point
}

const (
	// maxLiveStrokes limits how many in-progress strokes of other users are shown.
	maxLiveStrokes = 128
	// maxRememberedOwnStrokeIDs is how many of the user's stroke IDs are remembered, so that the session can ignore
	// those strokes when the server sends them back.
	maxRememberedOwnStrokeIDs = 16
)

// liveAnnotationState is the session's temporary annotation state, such as strokes that are still being drawn. It is
// separate from the replica (the device's copy of the server's state).
type liveAnnotationState struct {
	subscribedLayerByMeeting map[string]meeting.LayerID // subscribed layer, by meeting
	liveStrokesByStream      map[string][]LiveStroke    // by layer stream
	laserPointerByStream     map[string]LaserPointer    // by item stream
	unsentSegmentByStream    map[string]*StrokeSegment  // by layer stream
	ownStrokeIDs             []string                   // IDs of the user's recently sent strokes
	isPruningScheduled       bool
}

func newLiveAnnotationState() liveAnnotationState {
	return liveAnnotationState{
		subscribedLayerByMeeting: map[string]meeting.LayerID{},
		liveStrokesByStream:      map[string][]LiveStroke{},
		laserPointerByStream:     map[string]LaserPointer{},
		unsentSegmentByStream:    map[string]*StrokeSegment{},
	}
}

func inkStreamName(meetingID string, layerID meeting.LayerID) string {
	return protocol.InkStream(meetingID, string(layerID.Item), string(layerID.Document))
}

// SubscribeLayer subscribes to the shared annotation layer of the displayed document, replacing the previous
// subscription. A zero layerID only unsubscribes.
func (s *Session) SubscribeLayer(meetingID string, layerID meeting.LayerID) {
	s.update(func(e *followUpActions) {
		was, ok := s.ink.subscribedLayerByMeeting[meetingID]
		if was == layerID && ok {
			return
		}

		if ok {
			delete(s.ink.subscribedLayerByMeeting, meetingID)
			delete(s.ink.liveStrokesByStream, inkStreamName(meetingID, was))
			e.add(s.replica.CloseLayer(meetingID, was))
		}

		if layerID != (meeting.LayerID{}) {
			s.ink.subscribedLayerByMeeting[meetingID] = layerID
			e.add(s.replica.OpenLayer(meetingID, layerID))
		}
	})
}

// PreferItem loads the secretaries' data and the chair's script of an item that is on screen, also in a meeting that is
// too large to load them for all items. It is cheap to repeat.
func (s *Session) PreferItem(meetingID string, item meeting.ItemID) {
	s.mu.Lock()
	needed := s.replica.NeedsPreferItem(meetingID, item)
	s.mu.Unlock()
	if needed {
		s.update(func(e *followUpActions) { e.add(s.replica.PreferItem(meetingID, item)) })
	}
}

// SubmitInk is like Submit for an annotation command. The command applies to the document's shared annotation layer or,
// if private is set, to the user's private notes.
func (s *Session) SubmitInk(meetingID string, layerID meeting.LayerID, private bool, c meeting.Command) error {
	stream := inkStreamName(meetingID, layerID)
	if private {
		stream = protocol.PrivateStream(meetingID)
	}

	var failure error
	s.update(func(e *followUpActions) {
		now := s.opt.Now()
		if private {
			failure = s.replica.CheckNotesCommand(now, meetingID, c)
		} else {
			failure = s.replica.CheckCommand(now, meetingID, c)
		}
		if failure == nil {
			failure = s.enqueueCommand(e, meetingID, stream, c)
		}
	})

	return failure
}

// enqueueCommand adds a command to the pending commands of the replica (the device's copy of the server's state). The
// command is then saved and sent. The caller holds s.mu.
func (s *Session) enqueueCommand(e *followUpActions, meetingID, stream string, c meeting.Command) error {
	got, err := s.replica.Submit(s.opt.Now(), uuid.NewString(), stream, c)
	if err == nil {
		s.knownMeetingIDs[meetingID] = true
	}
	return s.handleEnqueueResult(e, got, err)
}

// handleEnqueueResult handles the replica's response to a submitted command. The caller holds s.mu.
func (s *Session) handleEnqueueResult(e *followUpActions, result replica.Effects, err error) error {
	switch {
	case errors.Is(err, replica.ErrOutboxFull):
		return &Error{Code: protocol.CodeTooMany, Detail: "commands that wait"}
	case err != nil:
		return &Error{Code: protocol.CodeInvalid, Err: err}
	}

	s.cacheSaveState.markOutboxDirty()
	e.add(result)
	trySignal(s.wakePersistLoop)
	return nil
}

// SendStrokeSegment broadcasts part of an in-progress stroke to the layer's other subscribers. It never blocks: on a
// slow network, segments are merged.
func (s *Session) SendStrokeSegment(meetingID string, layerID meeting.LayerID, segment StrokeSegment) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.conn == nil || !s.replica.IsReady() || len(segment.Points) == 0 {
		return
	}

	stream := inkStreamName(meetingID, layerID)
	if !slices.Contains(s.ink.ownStrokeIDs, segment.Stroke.ID) {
		s.ink.ownStrokeIDs = append(s.ink.ownStrokeIDs[max(0, len(s.ink.ownStrokeIDs)-maxRememberedOwnStrokeIDs+1):], segment.Stroke.ID)
	}

	out := s.ink.unsentSegmentByStream[stream]
	if out != nil &&
		out.Stroke.ID == segment.Stroke.ID &&
		segment.FirstIndex >= out.FirstIndex &&
		segment.FirstIndex <= out.FirstIndex+len(out.Points) {
		out.Points = append(out.Points[:segment.FirstIndex-out.FirstIndex], segment.Points...)
	} else {
		segment.Points = slices.Clone(segment.Points)
		s.ink.unsentSegmentByStream[stream] = &segment
	}

	trySignal(s.conn.messageQueued)
}

// nextStrokeSegment dequeues the next stroke segment to send. The caller holds s.mu.
func (s *Session) nextStrokeSegment() (stream string, p protocol.Presence, ok bool) {
	for stream, out := range s.ink.unsentSegmentByStream {
		n := min(len(out.Points), protocol.MaxLivePoints)
		packed, err := ink.Pack(out.Points[:n], slices.ContainsFunc(out.Points[:n], func(p ink.Point) bool { return p.Pressure > 0 }))
		o := out.Stroke

		part := protocol.LiveStroke{
			ID:              o.ID,
			Page:            o.Page,
			Version:         o.Version,
			Tool:            string(o.Tool),
			Colour:          o.Colour,
			Width:           o.Width,
			FirstPointIndex: out.FirstIndex,
			PackedPoints:    packed,
		}

		out.FirstIndex = out.FirstIndex + n
		out.Points = out.Points[n:]
		if len(out.Points) == 0 {
			delete(s.ink.unsentSegmentByStream, stream)
		}
		if err != nil {
			continue // off the page; others see the stroke once it is finished
		}

		return stream, protocol.Presence{Kind: protocol.PresenceKindLiveStrokes, Strokes: []protocol.LiveStroke{part}}, true
	}

	return "", p, false
}

// SendLaser broadcasts the presenter's laser pointer to the item's subscribers. laser.Hidden hides the pointer.
func (s *Session) SendLaser(meetingID string, item meeting.ItemID, laser LaserPointer) {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.sendPresence(protocol.ItemStream(meetingID, string(item)), protocol.Presence{
		Kind:            protocol.PresenceKindLaserPointer,
		Document:        string(laser.Page.Document),
		Version:         laser.Page.Version,
		Page:            laser.Page.Page,
		X:               laser.X,
		Y:               laser.Y,
		PointerLeftPage: laser.Hidden,
	})
}

// receiveStrokeSegments merges stroke segments from other users. The caller holds s.mu.
func (s *Session) receiveStrokeSegments(stream string, segments []protocol.LiveStroke) {
	all := slices.Clone(s.ink.liveStrokesByStream[stream])
	for _, p := range segments[:min(len(segments), maxLiveStrokes)] {
		points, err := ink.Unpack(p.PackedPoints)
		if err != nil || slices.Contains(s.ink.ownStrokeIDs, p.ID) || p.FirstPointIndex < 0 {
			continue
		}

		i := slices.IndexFunc(all, func(l LiveStroke) bool { return l.Stroke.ID == p.ID })
		if i < 0 {
			all = append(all, LiveStroke{Stroke: ink.Stroke{
				ID:      p.ID,
				Page:    p.Page,
				Version: p.Version,
				Tool:    ink.Tool(p.Tool),
				Colour:  p.Colour,
				Width:   p.Width,
				Author:  p.AuthorID,
			}})
			i = len(all) - 1
		}

		l := &all[i]
		from := min(p.FirstPointIndex, len(l.Points)) // a segment may have been lost
		if from < len(l.Points) {
			l.Points = slices.Clone(l.Points[:from])
		}
		if len(l.Points)+len(points) <= ink.MaxStrokePoints {
			l.Points = append(l.Points, points...)
		}

		l.UpdatedAt = s.opt.Now()
	}

	s.ink.liveStrokesByStream[stream] = all[max(0, len(all)-maxLiveStrokes):]
}

// liveStrokeTimeout is how long another user's unfinished stroke stays visible after its last segment arrived. Such a
// stroke may never be finished, because its author may have disconnected or cancelled the stroke.
const liveStrokeTimeout = 5 * time.Second

// pruneLiveStrokes removes finished and abandoned strokes and returns a copy of the rest. The caller holds s.mu.
func (s *Session) pruneLiveStrokes() map[string][]LiveStroke {
	now := s.opt.Now()
	for stream, all := range s.ink.liveStrokesByStream {
		name, _ := protocol.ParseStream(stream)
		layer, _ := s.replica.Layer(name.Meeting, name.Layer())

		over := func(l LiveStroke) bool {
			_, exists := layer.Stroke(l.Stroke.ID)
			return exists || now.Sub(l.UpdatedAt) >= liveStrokeTimeout
		}
		if slices.ContainsFunc(all, over) {
			all = slices.DeleteFunc(slices.Clone(all), over)
		}

		if len(all) == 0 {
			delete(s.ink.liveStrokesByStream, stream)
		} else {
			s.ink.liveStrokesByStream[stream] = all
		}
	}

	out := make(map[string][]LiveStroke, len(s.ink.liveStrokesByStream))
	for stream, all := range s.ink.liveStrokesByStream {
		out[stream] = all
		for _, l := range all {
			s.schedulePruning(l.UpdatedAt.Add(liveStrokeTimeout).Sub(now))
		}
	}

	return out
}

// schedulePruning rebuilds the view after a delay, unless that is already scheduled, because nothing else may happen in
// a quiet meeting. The caller holds s.mu.
func (s *Session) schedulePruning(delay time.Duration) {
	if s.ink.isPruningScheduled {
		return
	}

	s.ink.isPruningScheduled = true
	time.AfterFunc(min(delay, liveStrokeTimeout), func() {
		if s.ctx.Err() == nil {
			s.update(func(*followUpActions) { s.ink.isPruningScheduled = false })
		}
	})
}
