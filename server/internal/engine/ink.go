package engine

import (
	"context"
	"encoding/json"
	"log/slog"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// placeholderEpochForHiddenLayer is a placeholder that is sent instead of the epoch (the ID of the log's history) for
// a hidden annotation layer. It never equals a real epoch. When the layer is shown again, clients therefore cannot
// resume from their position and get a full snapshot.
const placeholderEpochForHiddenLayer = "hidden"

// isLayerHiddenFrom reports whether the stream is an annotation layer whose strokes must not be sent to person.
func (a *MeetingActor) isLayerHiddenFrom(person meeting.PersonID, name protocol.StreamName) bool {
	return name.Kind == meeting.StreamInk && a.state.Layers[name.Layer()].Hidden && !a.state.MayChair(person)
}

// hiddenLayerMessage returns a snapshot that reveals only that the layer is hidden.
func hiddenLayerMessage(stream string) (protocol.Message, error) {
	data, err := json.Marshal(ink.Layer{Hidden: true})
	return protocol.Message{
		Type:     protocol.TypeStream,
		Stream:   stream,
		Epoch:    placeholderEpochForHiddenLayer,
		Snapshot: data,
	}, err
}

// deliverToLayerViewers sends a frame to the subscribers who may see the layer's strokes.
func (a *MeetingActor) deliverToLayerViewers(feed *streamFeed, frame *Frame) {
	name, _ := protocol.ParseStream(feed.name)
	for sub := range feed.subscribers.all() {
		if !a.isLayerHiddenFrom(meeting.PersonID(sub.Person()), name) {
			sub.Deliver(frame)
		}
	}
}

// These constants limit how many segments of unfinished strokes are buffered between two broadcasts. Extra segments are
// dropped, because clients later get each finished stroke as an event.
const (
	maxLiveStrokesPerWriter = 4
	maxLiveStrokesPerLayer  = 128
)

// handleLiveStroke buffers a segment of a stroke that is being drawn on a shared layer.
func (req *presenceRequest) handleLiveStroke(actor *MeetingActor, feed *streamFeed) {
	who := meeting.PersonID(req.subscriber.Person())
	if req.body.Kind != protocol.PresenceKindLiveStrokes || len(req.body.Strokes) != 1 || !actor.state.MayAnnotate(who, req.name.Item) {
		return
	}
	if layer := actor.state.Layers[req.name.Layer()]; (layer.Locked || layer.Hidden) && !actor.state.MayChair(who) {
		return
	}

	s := req.body.Strokes[0]
	if !isValidLiveStroke(s) {
		return
	}

	s.AuthorID = string(who)
	segments := actor.presence.liveStrokesByStream[feed.name]
	ownCount := 0
	oldest := -1
	for i, o := range segments {
		if o.AuthorID == s.AuthorID {
			ownCount++
			if oldest < 0 {
				oldest = i
			}
		}
	}

	switch {
	case ownCount >= maxLiveStrokesPerWriter:
		segments = append(segments[:oldest], segments[oldest+1:]...)
	case len(segments) >= maxLiveStrokesPerLayer:
		return
	}

	actor.presence.liveStrokesByStream[feed.name] = append(segments, s)
	actor.presence.armTimer()
}

// isValidLiveStroke validates a segment as if it were a complete stroke.
func isValidLiveStroke(s protocol.LiveStroke) bool {
	if s.FirstPointIndex < 0 ||
		s.FirstPointIndex > ink.MaxStrokePoints ||
		ink.Tool(s.Tool) == ink.Note ||
		ink.Tool(s.Tool) == ink.BlankPage ||
		len(s.PackedPoints) > 16*protocol.MaxLivePoints {
		return false
	}

	_, err := ink.Stroke{
		ID:      s.ID,
		Page:    s.Page,
		Version: s.Version,
		Tool:    ink.Tool(s.Tool),
		Colour:  s.Colour,
		Width:   s.Width,
		Ink:     s.PackedPoints,
	}.Normalize()
	if err != nil {
		return false
	}

	points, err := ink.Unpack(s.PackedPoints)
	return err == nil && len(points) <= protocol.MaxLivePoints
}

// flushLiveStrokes sends the buffered segments of strokes that are still being drawn. It sends one message per
// annotation layer, with the segments of everyone who draws on that layer.
func (a *MeetingActor) flushLiveStrokes() {
	for stream, segments := range a.presence.liveStrokesByStream {
		delete(a.presence.liveStrokesByStream, stream)
		if f, ok := a.feedByStream[stream]; ok && f.subscribers.len() > 0 {
			frame := a.presenceFrame(stream, protocol.Presence{Kind: protocol.PresenceKindLiveStrokes, Strokes: segments})
			if frame != nil {
				a.deliverToLayerViewers(f, frame)
			}
		}
	}
}

// handleLaser records the presenter's laser pointer on the presented page.
func (req *presenceRequest) handleLaser(actor *MeetingActor, i *itemPresence) {
	b := req.body
	if !isValidCoordinate(b.X) || !isValidCoordinate(b.Y) || !req.isOnPresentedPage(actor) {
		return
	}

	i.unsentLaserPosition = &protocol.Presence{
		Kind:            b.Kind,
		Document:        b.Document,
		Version:         b.Version,
		Page:            b.Page,
		X:               b.X,
		Y:               b.Y,
		PointerLeftPage: b.PointerLeftPage,
	}

	actor.presence.armTimer()
}

func isValidCoordinate(x float64) bool {
	return x >= -ink.AllowedPointsBeyondPageEdge && x <= ink.MaxCoordinate
}

// checkStrokeBounds keeps a shared layer on the page. It refuses blank pages and, if the page size is known, strokes
// outside their page.
func (a *MeetingActor) checkStrokeBounds(person meeting.PersonID, c meeting.Command) *meeting.Refusal {
	var layer meeting.LayerID
	var strokes []ink.Stroke
	switch c := c.(type) {
	case meeting.AddStroke:
		layer = meeting.LayerID{Item: c.Item, Document: c.Document}
		strokes = []ink.Stroke{c.Stroke}
	case meeting.ReplaceStrokes:
		layer = meeting.LayerID{Item: c.Item, Document: c.Document}
		strokes = c.Strokes
	default:
		return nil
	}

	doc, ok := a.batch.state.Contents[layer.Item].Document(layer.Document)
	if !ok || len(strokes) > ink.MaxStrokesPerCommand || !a.batch.state.MaySeeItem(person, layer.Item) {
		return nil // Decide refuses these
	}

	for _, s := range strokes {
		if s.Tool == ink.BlankPage {
			return &meeting.Refusal{Code: meeting.Invalid, What: "tool"}
		}
		v, ok := doc.Version(s.Version)
		if !ok || s.Page < 1 || s.Page > v.Pages {
			continue
		}
		if sizes := a.pageSizes(v.Hash); s.Page <= len(sizes) && !s.IsOnPage(sizes[s.Page-1][0], sizes[s.Page-1][1]) {
			return &meeting.Refusal{Code: meeting.Invalid, What: "place of a point"}
		}
	}

	return nil
}

// maxCachedPageSizes limits the number of files whose page sizes are cached.
const maxCachedPageSizes = 500

// pageSizes returns the page sizes of a file, with caching.
func (a *MeetingActor) pageSizes(hash string) [][2]float64 {
	if sizes, ok := a.pageSizesByFileHash[hash]; ok {
		return sizes
	}

	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()

	f, ok, err := a.options.Files.File(ctx, hash)
	if err != nil {
		slog.Warn("cannot read page sizes", "owner", a.streamGroupName, "err", err)
		return nil
	}

	if a.pageSizesByFileHash == nil || len(a.pageSizesByFileHash) >= maxCachedPageSizes {
		a.pageSizesByFileHash = map[string][][2]float64{}
	}
	if !ok {
		f.PageSizes = nil
	}

	a.pageSizesByFileHash[hash] = f.PageSizes
	return f.PageSizes
}
