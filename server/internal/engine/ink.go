package engine

import (
	"context"
	"encoding/json"
	"log/slog"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func layerIDOf(n protocol.StreamName) meeting.LayerID {
	return meeting.LayerID{Item: meeting.ItemID(n.Item), Document: meeting.DocumentID(n.Document)}
}

// hiddenLayerEpoch is the epoch sent for a hidden layer. It matches no real epoch, so subscribers get a full snapshot
// once the layer is shown.
const hiddenLayerEpoch = "hidden"

// isLayerHiddenFrom reports whether the stream is an annotation layer whose strokes must not be sent to who.
func (l *MeetingActor) isLayerHiddenFrom(who meeting.PersonID, name protocol.StreamName) bool {
	return name.Document != "" && l.state.Layers[layerIDOf(name)].Hidden && !l.state.MayChair(who)
}

// hiddenLayerMessage returns a snapshot that reveals only that the layer is hidden.
func hiddenLayerMessage(stream string) (protocol.Message, error) {
	data, err := json.Marshal(ink.Layer{Hidden: true})
	return protocol.Message{Type: protocol.TypeStream, Stream: stream, Epoch: hiddenLayerEpoch, Snapshot: data}, err
}

// deliverInk sends a frame to the subscribers who may see the layer's strokes.
func (l *MeetingActor) deliverInk(f *feed, fr *Frame) {
	name, _ := protocol.ParseStream(f.name)
	for r := range f.subscribers.all() {
		if !l.isLayerHiddenFrom(meeting.PersonID(r.Person()), name) {
			r.Deliver(fr)
		}
	}
}

// Limits on in-progress stroke segments between two presence frames. The excess is dropped; finished strokes arrive as
// events.
const (
	maxLiveStrokesPerWriter = 4
	maxLiveStrokesPerLayer  = 128
)

// handleLiveStroke buffers a segment of a stroke that is being drawn on a shared layer.
func (t *presenceRequest) handleLiveStroke(l *MeetingActor, f *feed) {
	who := meeting.PersonID(t.subscriber.Person())
	if t.body.Kind != protocol.PresenceInk || len(t.body.Strokes) != 1 || !l.state.MayAnnotate(who, meeting.ItemID(t.name.Item)) {
		return
	}
	if layer := l.state.Layers[layerIDOf(t.name)]; (layer.Locked || layer.Hidden) && !l.state.MayChair(who) {
		return
	}
	s := t.body.Strokes[0]
	if !isValidLiveStroke(s) {
		return
	}
	s.By = string(who)
	all := l.presence.liveStrokes[f.name]
	mine, oldest := 0, -1
	for i, o := range all {
		if o.By == s.By {
			if mine++; oldest < 0 {
				oldest = i
			}
		}
	}
	switch {
	case mine >= maxLiveStrokesPerWriter:
		all = append(all[:oldest], all[oldest+1:]...)
	case len(all) >= maxLiveStrokesPerLayer:
		return
	}
	l.presence.liveStrokes[f.name] = append(all, s)
	l.presence.arm()
}

// isValidLiveStroke validates a segment as if it were a complete stroke.
func isValidLiveStroke(s protocol.LiveStroke) bool {
	if s.From < 0 || s.From > ink.MaxPoints || ink.Tool(s.Tool) == ink.Note || len(s.Ink) > 16*protocol.MaxLivePoints {
		return false
	}
	_, err := ink.Stroke{ID: s.ID, Page: s.Page, Version: s.Version, Tool: ink.Tool(s.Tool), Colour: s.Colour, Width: s.Width, Ink: s.Ink}.Normalize()
	if err != nil {
		return false
	}
	points, err := ink.Unpack(s.Ink)
	return err == nil && len(points) <= protocol.MaxLivePoints
}

// flushLiveStrokes sends the buffered segments of each layer, in one frame for all writers.
func (l *MeetingActor) flushLiveStrokes() {
	for stream, all := range l.presence.liveStrokes {
		delete(l.presence.liveStrokes, stream)
		if f, ok := l.feeds[stream]; ok && f.subscribers.len() > 0 {
			if fr := l.presenceFrame(stream, protocol.Presence{Kind: protocol.PresenceInk, Strokes: all}); fr != nil {
				l.deliverInk(f, fr)
			}
		}
	}
}

// handleLaser records the presenter's laser pointer on the presented page.
func (t *presenceRequest) handleLaser(l *MeetingActor, i *itemPresence) {
	b := t.body
	c := l.state.Contents[meeting.ItemID(t.name.Item)]
	here := meeting.PageRef{Document: meeting.DocumentID(b.Document), Version: b.Version, Page: b.Page}
	if c.Presenter != meeting.PersonID(t.subscriber.Person()) || here != c.Shown || !isValidCoordinate(b.X) || !isValidCoordinate(b.Y) {
		return
	}
	i.laser = &protocol.Presence{Kind: b.Kind, Document: b.Document, Version: b.Version, Page: b.Page, X: b.X, Y: b.Y, Off: b.Off}
	l.presence.arm()
}

func isValidCoordinate(x float64) bool { return x >= -ink.EdgeMargin && x <= ink.MaxCoordinate }

// checkStrokeBounds refuses strokes outside their page, if the page size is known and the writer may see the page.
func (l *MeetingActor) checkStrokeBounds(who meeting.PersonID, c meeting.Command) *meeting.Refusal {
	var sheet meeting.LayerID
	var strokes []ink.Stroke
	switch c := c.(type) {
	case meeting.AddStroke:
		sheet, strokes = meeting.LayerID{Item: c.Item, Document: c.Document}, []ink.Stroke{c.Stroke}
	case meeting.ReplaceStrokes:
		sheet, strokes = meeting.LayerID{Item: c.Item, Document: c.Document}, c.Strokes
	default:
		return nil
	}
	doc, ok := l.batch.state.Contents[sheet.Item].Document(sheet.Document)
	if !ok || len(strokes) > ink.MaxBatch || !l.batch.state.MaySee(who, sheet.Item) {
		return nil // Decide refuses these
	}
	for _, s := range strokes {
		v, ok := doc.Version(s.Version)
		if !ok || s.Page < 1 || s.Page > v.Pages {
			continue
		}
		if sizes := l.pageSizes(v.Hash); s.Page <= len(sizes) && !s.OnPage(sizes[s.Page-1][0], sizes[s.Page-1][1]) {
			return &meeting.Refusal{Code: meeting.Invalid, What: "place of a point"}
		}
	}
	return nil
}

// maxCachedPageSizes limits the number of files whose page sizes are cached.
const maxCachedPageSizes = 500

// pageSizes returns the page sizes of a file, with caching.
func (l *MeetingActor) pageSizes(hash string) [][2]float64 {
	if sizes, ok := l.sizes[hash]; ok {
		return sizes
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	f, ok, err := l.opt.Files.File(ctx, hash)
	if err != nil {
		slog.Warn("cannot read page sizes", "owner", l.owner, "err", err)
		return nil
	}
	if l.sizes == nil || len(l.sizes) >= maxCachedPageSizes {
		l.sizes = map[string][][2]float64{}
	}
	if !ok {
		f.Sizes = nil
	}
	l.sizes[hash] = f.Sizes
	return f.Sizes
}
