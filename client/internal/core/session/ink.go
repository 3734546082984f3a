package session

import (
	"context"
	"slices"
	"sync"
	"time"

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

// LiveInk exchanges the strokes that are still being drawn with the other devices. Such strokes are not part of the
// replica (the device's copy of the server's state).
type LiveInk struct {
	ctx     context.Context // done when the session is closed
	conn    *Connection
	replica *localReplica
	now     func() time.Time
	update  updateFunc

	mu                 *sync.Mutex             // the session lock
	strokesByStream    map[string][]LiveStroke // of other users, by layer stream
	ownStrokeIDs       []string                // IDs of the user's recently sent strokes
	isPruningScheduled bool
}

func inkStreamName(meetingID string, layerID meeting.LayerID) string {
	return protocol.InkStream(meetingID, string(layerID.Item), string(layerID.Document))
}

// SendStrokeSegment broadcasts part of an in-progress stroke to the layer's other subscribers. It never blocks: on a
// slow network, segments are merged.
func (li *LiveInk) SendStrokeSegment(meetingID string, layerID meeting.LayerID, segment StrokeSegment) {
	li.mu.Lock()
	defer li.mu.Unlock()

	if len(segment.Points) == 0 {
		return
	}

	isQueued := li.conn.sendStrokeSegment(inkStreamName(meetingID, layerID), segment)
	if isQueued && !slices.Contains(li.ownStrokeIDs, segment.Stroke.ID) {
		li.ownStrokeIDs = append(li.ownStrokeIDs[max(0, len(li.ownStrokeIDs)-maxRememberedOwnStrokeIDs+1):], segment.Stroke.ID)
	}
}

// receive merges stroke segments from other users. The caller holds the session lock.
func (li *LiveInk) receive(stream string, segments []protocol.LiveStroke) {
	all := slices.Clone(li.strokesByStream[stream])
	for _, p := range segments[:min(len(segments), maxLiveStrokes)] {
		points, err := ink.Unpack(p.PackedPoints)
		if err != nil || slices.Contains(li.ownStrokeIDs, p.ID) || p.FirstPointIndex < 0 {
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

		l.UpdatedAt = li.now()
	}

	li.strokesByStream[stream] = all[max(0, len(all)-maxLiveStrokes):]
}

// discardLayer drops the strokes of a layer's stream. The caller holds the session lock.
func (li *LiveInk) discardLayer(stream string) { delete(li.strokesByStream, stream) }

// liveStrokeTimeout is how long another user's unfinished stroke stays visible after its last segment arrived. Such a
// stroke may never be finished, because its author may have disconnected or cancelled the stroke.
const liveStrokeTimeout = 5 * time.Second

// prune removes finished and abandoned strokes and returns a copy of the rest. The caller holds the session lock.
func (li *LiveInk) prune() map[string][]LiveStroke {
	now := li.now()
	for stream, all := range li.strokesByStream {
		name, _ := protocol.ParseStream(stream)
		layer, _ := li.replica.Layer(name.Meeting, name.Layer())

		over := func(l LiveStroke) bool {
			_, exists := layer.Stroke(l.Stroke.ID)
			return exists || now.Sub(l.UpdatedAt) >= liveStrokeTimeout
		}
		if slices.ContainsFunc(all, over) {
			all = slices.DeleteFunc(slices.Clone(all), over)
		}

		if len(all) == 0 {
			delete(li.strokesByStream, stream)
		} else {
			li.strokesByStream[stream] = all
		}
	}

	out := make(map[string][]LiveStroke, len(li.strokesByStream))
	for stream, all := range li.strokesByStream {
		out[stream] = all
		for _, l := range all {
			li.schedulePruning(l.UpdatedAt.Add(liveStrokeTimeout).Sub(now))
		}
	}

	return out
}

// schedulePruning rebuilds the view after a delay, unless that is already scheduled, because nothing else may happen in
// a quiet meeting. The caller holds the session lock.
func (li *LiveInk) schedulePruning(delay time.Duration) {
	if li.isPruningScheduled {
		return
	}

	li.isPruningScheduled = true
	time.AfterFunc(min(delay, liveStrokeTimeout), func() {
		if li.ctx.Err() == nil {
			li.update(func(*followUpActions) { li.isPruningScheduled = false })
		}
	})
}
