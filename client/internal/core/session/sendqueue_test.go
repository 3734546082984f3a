package session

import (
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// A viewport update must follow the command that turned the page, however long saving that command takes.
func TestPresenceIsSentAfterEarlierCommands(t *testing.T) {
	q := newSendQueue()
	q.add(1, protocol.Message{Type: protocol.TypeCommand})
	q.addPresence("stream", protocol.Presence{Kind: protocol.PresenceKindPresenterViewport})
	if m, _, ok := q.next(0, true); ok {
		t.Fatalf("%s was sent before the command was saved", m.Type)
	}

	for _, want := range []string{protocol.TypeCommand, protocol.TypePresence} {
		if m, _, ok := q.next(1, true); !ok || m.Type != want {
			t.Errorf("next is %q, want %q", m.Type, want)
		}
	}
}

func TestUnsentStrokeSegmentsAreMerged(t *testing.T) {
	q := newSendQueue()
	stroke := ink.Stroke{ID: "s"}
	q.addStrokeSegment("layer", StrokeSegment{Stroke: stroke, Points: []ink.Point{{X: 1}, {X: 2}}})
	q.addStrokeSegment("layer", StrokeSegment{Stroke: stroke, FirstIndex: 1, Points: []ink.Point{{X: 2}, {X: 3}}})

	_, p, ok := q.nextStrokeSegment()
	if !ok || len(must(ink.Unpack(p.Strokes[0].PackedPoints))) != 3 {
		t.Errorf("sent %+v, want one segment of three points", p)
	}
	if _, _, ok := q.nextStrokeSegment(); ok {
		t.Error("another segment is queued")
	}
}
