package engine_test

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const layerStream = "ink/m1/i1/d1"

func packPoints(t testingT, points ...ink.Point) string {
	t.Helper()
	s, err := ink.Pack(points, false)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func addStrokeCommand(t testingT, id string) meeting.AddStroke {
	t.Helper()
	return meeting.AddStroke{Item: "i1", Document: "d1", Stroke: ink.Stroke{
		ID:      id,
		Page:    3,
		Version: 1,
		Tool:    ink.Pen,
		Ink:     packPoints(t, ink.Point{X: 100, Y: 100}, ink.Point{X: 120, Y: 110, Millis: 60}),
	}}
}

// decodeLayer decodes the layer from a snapshot message.
func decodeLayer(t testingT, m protocol.Message) (l ink.Layer) {
	t.Helper()
	decode(t, m.Snapshot, &l)
	return l
}

func TestStrokesUseOnlyLayerStream(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		member := fx.newSubscriberTo("member", "meeting/m1", "item/m1/i1", layerStream)
		unsubscribed := fx.newSubscriberTo("deputy", "meeting/m1", "item/m1/i1")
		member.takeMessages(t)
		unsubscribed.takeMessages(t)
		res := fx.mustSubmit("head", "m1", addStrokeCommand(t, "s1"))
		assertEqual(t, "positions", res.Positions, []protocol.Position{{Stream: layerStream, Epoch: fx.firstEpoch, Seq: 1}})
		expectMessages(t, "layer subscriber", withoutPresence(member.takeMessages(t)), "event "+layerStream+" stroke.added")
		expectMessages(t, "subscriber without the layer", withoutPresence(unsubscribed.takeMessages(t)))

		for stream, v := range fx.view("member", "m1") {
			if strings.Contains(string(v.Snapshot), "s1") {
				t.Errorf("the stroke is in %s", stream)
			}
		}

		late := fx.newSubscriberTo("guest", layerStream)
		l := decodeLayer(t, late.takeMessages(t)[0])
		if l.Len() != 1 || l.StrokesOnPage(3)[0].Author != "head" || l.StrokesOnPage(3)[0].At == 0 {
			t.Errorf("a late reader has %v", l.StrokesOnPage(0))
		}
	})
}

func TestHiddenLayerStrokesAreNotSent(t *testing.T) {
	hide := func(on bool) meeting.Command { return meeting.HideLayer{Item: "i1", Document: "d1", On: on} }
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("head", "m1", addStrokeCommand(t, "before"))
		here := fx.newSubscriberTo("member", layerStream)
		chair := fx.newSubscriberTo("head", layerStream)
		snapshot := here.takeMessages(t)[0]
		chair.takeMessages(t)
		fx.mustSubmit("head", "m1", hide(true))
		expectMessages(t, "layer subscriber", here.takeMessages(t), "event "+layerStream+" layer.hidden")
		fx.mustSubmit("head", "m1", addStrokeCommand(t, "meanwhile"))
		fx.mustSubmit("head", "m1", addStrokeCommand(t, "gone"))
		fx.mustSubmit("head", "m1", meeting.EraseStrokes{Item: "i1", Document: "d1", IDs: []string{"gone"}})
		expectMessages(t, "layer subscriber while hidden", here.takeMessages(t))
		expectMessages(t, "the chair", chair.takeMessages(t), "event "+layerStream+" layer.hidden", "event "+layerStream+" stroke.added",
			"event "+layerStream+" stroke.added", "event "+layerStream+" strokes.erased")
		late := fx.newSubscriberTo("deputy", layerStream)
		back := &fakeSubscriber{personID: "member"}
		fx.subscribe(back, protocol.Position{Stream: layerStream, Epoch: snapshot.Epoch, Seq: snapshot.Seq})

		for who, r := range map[string]*fakeSubscriber{"new subscriber": late, "resuming subscriber": back} {
			if m := r.takeMessages(t)[0]; string(m.Snapshot) != `{"hidden":true}` || m.Seq != 0 || m.Epoch == snapshot.Epoch {
				t.Errorf("%s has %s, %s %d", who, m.Snapshot, m.Epoch, m.Seq)
			}
		}

		fx.mustSubmit("head", "m1", hide(false))
		for who, r := range map[string]*fakeSubscriber{"earlier subscriber": here, "subscriber who joined while hidden": late} {
			shown := r.takeMessages(t)
			expectMessages(t, who, shown, "event "+layerStream+" layer.hidden")

			// Both clients see a gap in the sequence numbers, so both subscribe again.
			at := protocol.Position{Stream: layerStream, Epoch: snapshot.Epoch, Seq: snapshot.Seq + 1}
			if shown[0].Seq <= at.Seq+1 {
				t.Errorf("%s gets number %d", who, shown[0].Seq)
			}

			fx.subscribe(r, at)
			if m := r.takeMessages(t)[0]; len(m.Events) > 0 || decodeLayer(t, m).Len() != 2 {
				t.Errorf("%s then has %s, %d events", who, m.Snapshot, len(m.Events))
			}
		}
	})
}

func TestOnlyAudienceReadsLayer(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		for stream, who := range map[string]string{
			"ink/m1/i2/d1": "member", "ink/m1/i1/none": "head", "ink/m1/none/d1": "head", "ink/m1/i3/d1": "head",
			"ink/none/i1/d1": "head", "private_notes/m1": "head", layerStream: "outsider",
		} {
			expectMessages(t, stream+" for "+who, fx.newSubscriberTo(who, stream).takeMessages(t), "stream "+stream+" not_found")
		}

		expectMessages(t, "the guest", fx.newSubscriberTo("guest", layerStream).takeMessages(t), "stream "+layerStream)
		guest := fx.newSubscriberTo("guest", layerStream)
		deputy := fx.newSubscriberTo("deputy", "ink/m1/i2/d1")
		guest.takeMessages(t)
		expectMessages(t, "the deputy", deputy.takeMessages(t), "stream ink/m1/i2/d1")
		fx.mustSubmit("head", "m1", meeting.SetItemState{Item: "i1", To: meeting.Done})
		expectMessages(t, "when the item has ended", guest.takeMessages(t), "stream_access_lost "+layerStream+" not_found")
		fx.mustSubmit("clerk", "m1", meeting.AttachDocument{Item: "i3", Document: "d9", Hash: fakeHash("a"), Name: "a.pdf"})
		open := fx.newSubscriberTo("member", "ink/m1/i3/d9")
		open.takeMessages(t)
		fx.mustSubmit("clerk", "m1", meeting.RemoveDocument{Item: "i3", Document: "d9"})
		expectMessages(t, "after the document is removed", open.takeMessages(t), "stream_access_lost ink/m1/i3/d9 not_found")
	})
}

// A stroke survives a restart with and without snapshots, and a resent stroke is not duplicated.
func TestStrokesSurviveRestart(t *testing.T) {
	for name, again := range map[string]func(*fixture){"restart": (*fixture).reopen, "crash": (*fixture).crash} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.openSitting()
				fx.mustSubmit("head", "m1", meeting.OpenInk{Item: "i1"})
				for n := range 30 {
					fx.mustSubmit("member", "m1", addStrokeCommand(t, fmt.Sprint("s", n)))
				}

				key := fx.nextCommandKey("head")
				first := <-fx.send(key, "m1", addStrokeCommand(t, "last"))
				at := protocol.Position{Stream: layerStream, Epoch: fx.firstEpoch, Seq: 25}
				again(fx)
				assertEqual(t, "sent again", <-fx.send(key, "m1", addStrokeCommand(t, "last")), first)

				assertEqual(
					t,
					"from somebody else",
					fx.submitAndWait("member", "m1", addStrokeCommand(t, "last")).Code,
					string(meeting.IDAlreadyUsed),
				)

				r := &fakeSubscriber{personID: "deputy"}
				fx.subscribe(r, protocol.Position{Stream: layerStream})
				if l := decodeLayer(t, r.takeMessages(t)[0]); l.Len() != 31 {
					t.Errorf("%d strokes", l.Len())
				}

				resumed := &fakeSubscriber{personID: "member"}
				fx.subscribe(resumed, at)

				m := resumed.takeMessages(t)[0]
				if got := len(m.Events); m.Seq != 31 || (got != 6 && len(m.Snapshot) == 0) {
					t.Errorf("resumed with %d events to %d", got, m.Seq)
				}
			})
		})
	}
}

func TestStrokesOffTheirPageAreRefused(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		sizes := make([][2]float64, 9)
		for i := range sizes {
			sizes[i] = [2]float64{595, 842}
		}

		fx.files[fakeHash("a")] = engine.FileInfo{PageCount: 9, SizeBytes: 900, PageSizes: sizes}
		fx.openSitting()
		far := addStrokeCommand(t, "far")
		far.Stroke.Ink = packPoints(t, ink.Point{X: 700, Y: 10})
		assertEqual(t, "outside the page", fx.submitAndWait("head", "m1", far), fx.submitAndWait("head", "m1", far))
		assertEqual(t, "outside the page", fx.submitAndWait("head", "m1", far).Code, protocol.CodeInvalid)

		assertEqual(
			t,
			"ReplaceStrokes outside the page",
			fx.submitAndWait("head", "m1", meeting.ReplaceStrokes{
				Item:     "i1",
				Document: "d1",
				IDs:      []string{"x"},
				Strokes:  []ink.Stroke{far.Stroke},
			}).Code,
			protocol.CodeInvalid,
		)

		far.Stroke.Page = 10
		assertEqual(t, "on no page", fx.submitAndWait("head", "m1", far).Code, protocol.CodeInvalid)
		fx.mustSubmit("head", "m1", addStrokeCommand(t, "near"))
	})
}

func liveStrokePresence(t testingT, id string, from int, points ...ink.Point) protocol.Presence {
	t.Helper()
	return protocol.Presence{Kind: protocol.PresenceKindLiveStrokes, Strokes: []protocol.LiveStroke{{
		ID:              id,
		AuthorID:        "head",
		Page:            3,
		Version:         1,
		Tool:            "pen",
		FirstPointIndex: from,
		PackedPoints:    packPoints(t, points...),
	}}}
}

// Strokes that are still being drawn are sent in batches to everyone who has the document open. They are not stored.
func TestLiveStrokes(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", layerStream)
		member := fx.newSubscriberTo("member", layerStream, "item/m1/i1")
		unsubscribed := fx.newSubscriberTo("deputy", "item/m1/i1")
		time.Sleep(time.Second)

		for _, r := range []*fakeSubscriber{head, member, unsubscribed} {
			r.takeMessages(t)
		}

		for n := range 30 { // 30 a second
			fx.sendPresence(head, layerStream, liveStrokePresence(t, "s", n, ink.Point{X: float64(n), Y: 5}))
			time.Sleep(time.Second / 30)
		}

		time.Sleep(time.Second)
		got := takePresence(t, member, protocol.PresenceKindLiveStrokes)
		parts := 0
		for _, g := range got {
			parts += len(g.Strokes)
			if g.Strokes[0].AuthorID != "head" {
				t.Errorf("by %s", g.Strokes[0].AuthorID)
			}
		}

		if parts != 30 || len(got) > 21 {
			t.Errorf("%d parts in %d frames", parts, len(got))
		}

		assertEqual(
			t,
			"subscriber without the layer",
			takePresence(t, unsubscribed, protocol.PresenceKindLiveStrokes),
			[]protocol.Presence(nil),
		)

		fx.waitIdle("m1")
		late := fx.newSubscriberTo("member", layerStream)
		if l := decodeLayer(t, late.takeMessages(t)[0]); l.Len() != 0 {
			t.Error("unfinished strokes were stored")
		}
	})
}

func TestUnauthorizedLiveStrokesAreDropped(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", layerStream)
		member := fx.newSubscriberTo("member", layerStream)
		stranger := &fakeSubscriber{personID: "deputy"}
		segment := liveStrokePresence(t, "s", 0, ink.Point{X: 1})

		checkFrames := func(what string, r *fakeSubscriber, body protocol.Presence, want int) {
			t.Helper()
			time.Sleep(time.Second)
			head.takeMessages(t)
			fx.sendPresence(r, layerStream, body)
			time.Sleep(time.Second)
			if got := len(takePresence(t, head, protocol.PresenceKindLiveStrokes)); got != want {
				t.Errorf("%s: %d frames, want %d", what, got, want)
			}
		}

		checkFrames("the presenter", head, segment, 1)
		checkFrames("not the presenter", member, segment, 0)
		checkFrames("not subscribed", stranger, segment, 0)

		for what, change := range map[string]func(*protocol.LiveStroke){
			"no ink": func(s *protocol.LiveStroke) { s.PackedPoints = "" }, "no id": func(s *protocol.LiveStroke) { s.ID = "" },
			"odd tool": func(s *protocol.LiveStroke) { s.Tool = "spray" }, "from": func(s *protocol.LiveStroke) { s.FirstPointIndex = -1 },
			"too many": func(s *protocol.LiveStroke) {
				s.PackedPoints = packPoints(t, make([]ink.Point, protocol.MaxLivePoints+1)...)
			},
		} {
			b := liveStrokePresence(t, "s", 0, ink.Point{X: 1})
			change(&b.Strokes[0])
			checkFrames(what, head, b, 0)
		}

		checkFrames(
			"two at once",
			head,
			protocol.Presence{Kind: protocol.PresenceKindLiveStrokes, Strokes: append(segment.Strokes, segment.Strokes...)},
			0,
		)

		fx.mustSubmit("head", "m1", meeting.OpenInk{Item: "i1"})
		checkFrames("layer open to everyone", member, segment, 1)
		fx.mustSubmit("head", "m1", meeting.LockLayer{Item: "i1", Document: "d1", On: true})
		checkFrames("locked", member, segment, 0)
		checkFrames("locked, the chair", head, segment, 1)

		// If one user sends stroke segments too fast, the server keeps only the newest segments.
		head.takeMessages(t)
		for n := range 50 {
			fx.sendPresence(head, layerStream, liveStrokePresence(t, "s", n, ink.Point{X: 1}))
		}

		time.Sleep(time.Second)
		got := takePresence(t, head, protocol.PresenceKindLiveStrokes)
		if len(got) == 0 || len(got[0].Strokes) > 4 || got[len(got)-1].Strokes[len(got[len(got)-1].Strokes)-1].FirstPointIndex != 49 {
			t.Errorf("after a flood: %d frames", len(got))
		}
	})
}

func TestLaserPointer(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", "item/m1/i1")
		wall := fx.newSubscriberTo("wall", "item/m1/i1")
		member := fx.newSubscriberTo("member", "item/m1/i1")

		at := func(x float64, page int) protocol.Presence {
			return protocol.Presence{
				Kind:          protocol.PresenceKindLaserPointer,
				Document:      "d1",
				Version:       1,
				Page:          page,
				X:             x,
				Y:             40,
				FollowerCount: 7,
			}
		}

		take := func(r *fakeSubscriber, body protocol.Presence) []protocol.Presence {
			t.Helper()
			time.Sleep(time.Second)
			wall.takeMessages(t)
			fx.sendPresence(r, "item/m1/i1", body)
			time.Sleep(time.Second)
			return takePresence(t, wall, protocol.PresenceKindLaserPointer)
		}

		want := at(12.5, 1)
		want.FollowerCount = 0
		assertEqual(t, "the presenter's", take(head, at(12.5, 1)), []protocol.Presence{want})
		assertEqual(t, "somebody else's", take(member, at(12.5, 1)), []protocol.Presence(nil))
		assertEqual(t, "on another page", take(head, at(12.5, 2)), []protocol.Presence(nil))
		assertEqual(t, "nowhere", take(head, at(1e9, 1)), []protocol.Presence(nil))
		off := at(0, 1)
		off.PointerLeftPage = true
		off.FollowerCount = 0
		assertEqual(t, "taken away", take(head, off), []protocol.Presence{off})
		later := fx.newSubscriberTo("deputy", "item/m1/i1")
		time.Sleep(time.Second)
		assertEqual(t, "later subscriber", takePresence(t, later, protocol.PresenceKindLaserPointer), []protocol.Presence(nil))
	})
}

func TestLaserRejectsNaN(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", "item/m1/i1")
		fx.sendPresence(head, "item/m1/i1", protocol.Presence{
			Kind:     protocol.PresenceKindLaserPointer,
			Document: "d1",
			Version:  1,
			Page:     1,
			X:        math.NaN(),
		})

		time.Sleep(time.Second)
		assertEqual(t, "NaN coordinate", takePresence(t, head, protocol.PresenceKindLaserPointer), []protocol.Presence(nil))
	})
}

// The snapshot of a heavily used layer stays far below the message size limit.
func TestAnnotationSnapshotOfTenWritersIsSmall(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("head", "m1", meeting.OpenInk{Item: "i1"})
		for n := range 1000 {
			fx.mustSubmit([]string{"head", "deputy", "member", "clerk"}[n%4], "m1", addStrokeCommand(t, fmt.Sprint("s", n)))
		}
		m := fx.newSubscriberTo("guest", layerStream).takeMessages(t)[0]
		data, err := json.Marshal(m)
		if err != nil || len(data) > 200_000 {
			t.Errorf("%d bytes, %v", len(data), err)
		}
	})
}
