package session

import (
	"encoding/json"
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// sendQueue decides in which order the messages for one socket are sent. Callers hold the session lock.
type sendQueue struct {
	messages        []queuedMessage
	presence        []protocol.Message        // newest message per kind and stream
	segmentByStream map[string]*StrokeSegment // by layer stream
	changed         signal
}

// queuedMessage is a message that waits to be sent. It may be sent only after all pending commands up to sequence
// number outboxSeqToSaveBeforeSending have been saved on the device.
type queuedMessage struct {
	message                      protocol.Message
	outboxSeqToSaveBeforeSending uint64
}

func newSendQueue() *sendQueue {
	return &sendQueue{segmentByStream: map[string]*StrokeSegment{}, changed: newSignal()}
}

// changes returns a channel that receives when next may have another message. It needs no lock.
func (q *sendQueue) changes() <-chan struct{} { return q.changed }

func (q *sendQueue) wakeWriter() { q.changed.send() }

// add queues messages. A command is sent only after the outbox is saved up to outboxSeq, so the device never forgets a
// command that the server may have seen.
func (q *sendQueue) add(outboxSeq uint64, messages ...protocol.Message) {
	for _, m := range messages {
		out := queuedMessage{message: m}
		if m.Type == protocol.TypeCommand {
			out.outboxSeqToSaveBeforeSending = outboxSeq
		}
		q.messages = append(q.messages, out)
	}

	q.wakeWriter()
}

// addPresence queues a presence message (a transient update such as the laser pointer position). If an unsent message
// for this stream and of this kind is already queued, the new message replaces it.
func (q *sendQueue) addPresence(stream string, p protocol.Presence) {
	body, err := json.Marshal(p)
	if err != nil {
		return // NaN coordinates; nothing to show
	}

	m := protocol.Message{Type: protocol.TypePresence, Stream: stream, Body: body}
	kind := func(o protocol.Message) bool {
		var other protocol.Presence
		return o.Stream == stream && json.Unmarshal(o.Body, &other) == nil && other.Kind == p.Kind
	}
	q.presence = append(slices.DeleteFunc(q.presence, kind), m)
	q.wakeWriter()
}

// addStrokeSegment queues a segment. It is merged with the stream's unsent segment if it continues that one, and
// replaces it otherwise.
func (q *sendQueue) addStrokeSegment(stream string, segment StrokeSegment) {
	out := q.segmentByStream[stream]
	if out != nil &&
		out.Stroke.ID == segment.Stroke.ID &&
		segment.FirstIndex >= out.FirstIndex &&
		segment.FirstIndex <= out.FirstIndex+len(out.Points) {
		out.Points = append(out.Points[:segment.FirstIndex-out.FirstIndex], segment.Points...)
	} else {
		segment.Points = slices.Clone(segment.Points)
		q.segmentByStream[stream] = &segment
	}

	q.wakeWriter()
}

// next dequeues the next message to send.
func (q *sendQueue) next(savedOutboxSeq uint64, includePresence bool) (m protocol.Message, isPresence, ok bool) {
	if len(q.messages) > 0 && q.messages[0].outboxSeqToSaveBeforeSending <= savedOutboxSeq {
		m = q.messages[0].message
		q.messages = q.messages[1:]
		return m, false, true
	}

	if includePresence {
		if stream, p, ok := q.nextStrokeSegment(); ok {
			if body, err := json.Marshal(p); err == nil {
				return protocol.Message{Type: protocol.TypePresence, Stream: stream, Body: body}, true, true
			}
		}
	}

	// Send viewport and pointer updates only after all queued commands. Such an update refers to the page that an
	// earlier command selected, and the server drops an update that arrives before that command.
	if includePresence && len(q.presence) > 0 && len(q.messages) == 0 {
		m = q.presence[0]
		q.presence = q.presence[1:]
		return m, true, true
	}

	return m, false, false
}

// nextStrokeSegment dequeues the next stroke segment to send.
func (q *sendQueue) nextStrokeSegment() (stream string, p protocol.Presence, ok bool) {
	for stream, out := range q.segmentByStream {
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

		out.FirstIndex += n
		out.Points = out.Points[n:]
		if len(out.Points) == 0 {
			delete(q.segmentByStream, stream)
		}
		if err != nil {
			continue // off the page; others see the stroke once it is finished
		}

		return stream, protocol.Presence{Kind: protocol.PresenceKindLiveStrokes, Strokes: []protocol.LiveStroke{part}}, true
	}

	return "", p, false
}
