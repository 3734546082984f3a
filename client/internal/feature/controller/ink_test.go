//go:build !js

package controller

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/server/servertest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// penStroke returns a short pen stroke.
func penStroke(t testing.TB, x, y float64) ink.Stroke {
	t.Helper()
	packed, err := ink.Pack([]ink.Point{{X: x, Y: y}, {X: x + 20, Y: y + 8, Millis: 40}, {X: x + 44, Y: y, Millis: 90}}, false)
	if err != nil {
		t.Fatal(err)
	}
	return ink.Stroke{ID: annotations.NewStrokeID(), Tool: ink.Pen, Colour: 1, Width: 1, Ink: packed}
}

// inkFixture is a room with a running item whose document the secretary presents and a delegate reads.
type inkFixture struct {
	room              *servertest.Room
	secretary, reader *testDevice
	meeting           testMeeting
	readerCacheDir    string // the reader's cache directory
}

func newInkFixture(t *testing.T) *inkFixture { return newInkFixtureIn(t, servertest.New(t)) }

func newInkFixtureIn(t *testing.T, room *servertest.Room) *inkFixture {
	t.Helper()
	b := &inkFixture{room: room, readerCacheDir: t.TempDir()}
	b.secretary = startDevice(t, t.TempDir())
	b.reader = startDevice(t, b.readerCacheDir)
	b.secretary.signIn(b.room, servertest.Secretary, false)
	b.meeting = openTestMeeting(b.secretary, 5)
	b.reader.signIn(b.room, servertest.Delegate, false)
	b.reader.Device.OpenMeeting(b.meeting.id)
	b.secretary.Device.OpenMeeting(b.meeting.id)
	b.secretary.mustSucceed(b.secretary.Chair.TakePresenterRole(b.meeting.id))
	b.presentPage(t, 1)

	return b
}

func (f *inkFixture) presentPage(t *testing.T, page int) {
	t.Helper()
	f.secretary.mustSucceed(f.secretary.Device.Submit(f.meeting.id, meeting.ShowPage{
		Item:    f.meeting.item,
		PageRef: meeting.PageRef{Document: f.meeting.doc, Page: page},
	}))
	for _, d := range []*testDevice{f.secretary, f.reader} {
		d.waitFor("the page", func() bool { return d.Reader.View(f.meeting.id).Page == page })
	}
}

func (f *inkFixture) selectSharedLayer(t *testing.T) {
	t.Helper()
	f.secretary.waitFor("may share", func() bool { return f.secretary.Annotations.Ink(f.meeting.id).CanWriteSharedLayer })
	f.secretary.mustSucceed(f.secretary.Annotations.SelectSharedLayer(f.meeting.id, true))
	if !f.secretary.Annotations.Ink(f.meeting.id).Target.IsShared {
		t.Fatal("not on the shared layer")
	}
}

func TestLiveStrokeIsShownThenCommitted(t *testing.T) {
	b := newInkFixture(t)
	b.selectSharedLayer(t)
	to := b.secretary.Annotations.Ink(b.meeting.id).Target
	s := penStroke(t, 100, 100)
	points, _ := ink.Unpack(s.Ink)
	points[0].Pressure, points[1].Pressure = 0.2, 0.8

	b.reader.waitFor("the stroke grows", func() bool {
		b.secretary.Annotations.SendLiveStroke(b.meeting.id, to, s, 0, points[:2]) // resend, because live segments may be lost
		v := b.reader.Annotations.Ink(b.meeting.id)
		return len(v.LiveStrokes) == 1 &&
			len(v.LiveStrokes[0].Points) == 2 &&
			v.LiveStrokes[0].Stroke.ID == s.ID &&
			v.LiveStrokes[0].Stroke.Author == servertest.Secretary
	})

	if got := b.reader.Annotations.Ink(b.meeting.id).LiveStrokes[0].Points; got[0].Pressure != 0.2 || got[1].Pressure != 0.8 {
		t.Errorf("the live stroke has lost its pressure, and would change at the lift: %v", got)
	}
	if n := len(b.secretary.Annotations.Ink(b.meeting.id).LiveStrokes); n != 0 {
		t.Errorf("the user's own stroke was echoed as a live stroke: %d", n)
	}

	b.secretary.mustSucceed(b.secretary.Annotations.AddStroke(b.meeting.id, to, s))
	if b.secretary.Annotations.Ink(b.meeting.id).SharedStrokeCount() != 1 {
		t.Error("the user's own ink is not shown until it is sent")
	}

	b.reader.waitFor("it is finished", func() bool {
		v := b.reader.Annotations.Ink(b.meeting.id)
		return len(v.LiveStrokes) == 0 && v.SharedStrokeCount() == 1 && v.Authors[0].StrokeCount == 1 && v.Authors[0].Name != ""
	})
}

func TestPrivateInkIsNotShared(t *testing.T) {
	b := newInkFixture(t)
	other := startDevice(t, t.TempDir()) // the same user's second device
	other.signIn(b.room, servertest.Delegate, false)
	other.Device.OpenMeeting(b.meeting.id)
	s := penStroke(t, 50, 60)
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, b.reader.Annotations.Ink(b.meeting.id).Target, s))
	other.waitFor("on all devices of its owner", func() bool { return other.Annotations.Ink(b.meeting.id).PrivateStrokeCount() == 1 })
	b.reader.waitFor("taken", func() bool { return b.reader.Annotations.Ink(b.meeting.id).PendingCommandCount == 0 })

	// Turn a page after drawing the stroke. If the other devices receive the page turn but not the earlier stroke, the
	// stroke was never sent to them, rather than delayed.
	b.presentPage(t, 2)
	b.presentPage(t, 1)

	v := b.secretary.Annotations.Ink(b.meeting.id)
	if v.PrivateStrokeCount()+v.SharedStrokeCount() != 0 ||
		len(v.AnnotatedPages) != 0 ||
		len(b.secretary.annotatedPages(b.meeting.id)) != 0 {
		t.Errorf("the others see it: %+v", v)
	}

	if rows := b.reader.annotatedPages(b.meeting.id); len(rows) != 1 || len(rows[0].Strokes) != 1 || rows[0].Page != 1 {
		t.Errorf("my notes: %+v", rows)
	}
}

func TestSharedLayerFallsBackToPrivate(t *testing.T) {
	b := newInkFixture(t)
	b.selectSharedLayer(t)
	b.secretary.mustSucceed(b.secretary.Reader.ShowPage(b.meeting.id, 2))
	b.secretary.waitFor("page 2", func() bool { return b.secretary.Reader.View(b.meeting.id).Page == 2 })
	if b.secretary.Annotations.Ink(b.meeting.id).Target.IsShared {
		t.Error("still on the shared layer after the page was turned")
	}

	b.selectSharedLayer(t)
	b.secretary.mustSucceed(b.secretary.Device.Submit(b.meeting.id, meeting.GivePresenter{
		Item: b.secretary.currentItem(b.meeting.id),
		To:   servertest.Delegate,
	}))
	b.secretary.waitFor("no presenter any more", func() bool {
		v := b.secretary.Annotations.Ink(b.meeting.id)
		return v.SharingDeniedTranslationKey == "ink.why_not_presenter" && !v.Target.IsShared
	})
	b.reader.waitFor("the presenter may", func() bool { return b.reader.Annotations.Ink(b.meeting.id).CanWriteSharedLayer })
	if err := b.secretary.Annotations.SelectSharedLayer(b.meeting.id, true); device.ErrorCode(err) != "not_allowed" {
		t.Errorf("shared anyway: %q", err)
	}
}

func TestChairOpensLocksHidesAndClearsSharedLayer(t *testing.T) {
	b := newInkFixture(t)
	if b.reader.Annotations.Ink(b.meeting.id).CanWriteSharedLayer {
		t.Fatal("a delegate may write on the shared layer")
	}
	if err := b.reader.Annotations.SetInkOpenToAll(b.meeting.id, true); err == nil {
		t.Error("a delegate opened the shared layer to all")
	}

	b.secretary.mustSucceed(b.secretary.Annotations.SetInkOpenToAll(b.meeting.id, true))
	b.reader.waitFor("common", func() bool {
		return b.reader.Annotations.Ink(b.meeting.id).CanWriteSharedLayer && b.reader.Annotations.Ink(b.meeting.id).OpenToAll
	})
	b.reader.mustSucceed(b.reader.Annotations.SelectSharedLayer(b.meeting.id, true))
	to := b.reader.Annotations.Ink(b.meeting.id).Target
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, to, penStroke(t, 10, 10)))
	b.secretary.waitFor("a stroke", func() bool { return b.secretary.Annotations.Ink(b.meeting.id).SharedStrokeCount() == 1 })

	b.secretary.mustSucceed(b.secretary.Annotations.LockInk(b.meeting.id, true))
	b.reader.waitFor("locked", func() bool {
		v := b.reader.Annotations.Ink(b.meeting.id)
		return v.Locked && v.SharingDeniedTranslationKey == "ink.why_locked" && !v.Target.IsShared
	})
	late := penStroke(t, 30, 30)
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, to, late))
	if v := b.reader.Annotations.Ink(b.meeting.id); v.SharedStrokeCount() != 1 || v.PrivateStrokeCount() != 1 {
		t.Errorf("a stroke that came too late: %d shared, %d private", v.SharedStrokeCount(), v.PrivateStrokeCount())
	}

	b.reader.waitFor("told", func() bool { return b.reader.gotNotice("stroke_saved_privately") })

	b.secretary.mustSucceed(b.secretary.Annotations.HideInk(b.meeting.id, true))
	b.reader.waitFor("hidden", func() bool {
		v := b.reader.Annotations.Ink(b.meeting.id)
		return v.Hidden && v.SharedStrokeCount() == 0
	})
	b.secretary.mustSucceed(b.secretary.Annotations.HideInk(b.meeting.id, false))
	b.secretary.mustSucceed(b.secretary.Annotations.ClearInk(b.meeting.id))
	b.reader.waitFor("cleared", func() bool {
		v := b.reader.Annotations.Ink(b.meeting.id)
		return !v.Hidden && v.SharedStrokeCount() == 0 && v.PrivateStrokeCount() == 1
	})
}

func TestOfflineInkIsMergedOnce(t *testing.T) {
	b := newInkFixture(t)
	b.selectSharedLayer(t)
	to := b.secretary.Annotations.Ink(b.meeting.id).Target
	mine := b.reader.Annotations.Ink(b.meeting.id).Target
	b.room.Stop()
	b.secretary.waitFor("offline", func() bool { return b.secretary.Agenda.Meeting(b.meeting.id).Status.ConnState == session.ConnOffline })
	b.reader.waitFor("offline", func() bool { return b.reader.Agenda.Meeting(b.meeting.id).Status.ConnState == session.ConnOffline })

	for i := range 20 {
		b.secretary.mustSucceed(b.secretary.Annotations.AddStroke(b.meeting.id, to, penStroke(t, 10, float64(20*i))))
		b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, mine, penStroke(t, 90, float64(20*i))))
	}

	if v := b.secretary.Annotations.Ink(b.meeting.id); v.SharedStrokeCount() != 20 || v.PendingCommandCount < 20 {
		t.Errorf("offline: %d strokes, %d wait", v.SharedStrokeCount(), v.PendingCommandCount)
	}

	b.room.Start()
	for range 5 {
		b.room.DropConnections() // disconnect again while sending
	}

	b.secretary.waitFor("all sent", func() bool { return b.secretary.Annotations.Ink(b.meeting.id).PendingCommandCount == 0 })
	b.reader.waitFor("all there", func() bool {
		v := b.reader.Annotations.Ink(b.meeting.id)
		return v.SharedStrokeCount() == 20 && v.PrivateStrokeCount() == 20 && v.PendingCommandCount == 0
	})
	if v := b.secretary.Annotations.Ink(b.meeting.id); v.SharedStrokeCount() != 20 || v.PrivateStrokeCount() != 0 {
		t.Errorf("after all: %d shared, %d private", v.SharedStrokeCount(), v.PrivateStrokeCount())
	}
}

func TestInkOfAKilledDeviceIsNotLost(t *testing.T) {
	b := newInkFixture(t)
	b.reader.Annotations.SetPenSettings(annotations.PenSettings{
		Tool:              annotations.ToolHighlighter,
		Colour:            3,
		Width:             2,
		HighlighterColour: 1,
		HighlighterWidth:  0,
	})

	mine := b.reader.Annotations.Ink(b.meeting.id).Target
	b.room.Stop()
	b.reader.waitFor("offline", func() bool { return b.reader.Agenda.Meeting(b.meeting.id).Status.ConnState == session.ConnOffline })

	var ids []string
	for i := range 7 {
		s := penStroke(t, 30, float64(30*i))
		ids = append(ids, s.ID)
		b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, mine, s))
	}

	area := b.reader.Device.CurrentLogin().UserCache
	b.reader.waitFor("kept on the device", func() bool {
		found := 0
		meeting := false
		for _, name := range area.RecordNames("") {
			data, _ := area.LoadRecord(name)
			meeting = meeting || (strings.Contains(string(data), string(b.meeting.item)) && !strings.Contains(string(data), ids[0]))
			for _, id := range ids {
				if strings.Contains(string(data), id) {
					found++
				}
			}
		}

		return found >= len(ids) && meeting
	})

	killed := copyDir(t, b.readerCacheDir)
	b.reader.Device.Close()
	again := startDevice(t, killed)
	again.Device.OpenMeeting(b.meeting.id)
	again.waitFor("there without the network", func() bool {
		return len(again.annotatedPages(b.meeting.id)) == 1 && len(again.annotatedPages(b.meeting.id)[0].Strokes) == 7
	})

	h := again.Annotations.PenSettings()
	if h.Tool != annotations.ToolHighlighter || h.Colour != 3 || h.HighlighterColour != 1 || h.HighlighterWidth != 0 || h.Width != 2 {
		t.Errorf("the pen settings were lost: %+v", h)
	}

	b.room.Start()
	again.waitFor("sent", func() bool {
		return again.Agenda.Meetings().Status.ConnState == session.ConnLive && again.Annotations.Ink(b.meeting.id).PendingCommandCount == 0
	})
	again.Device.Close()

	// Start a third device from a copy of the reader's cache. It resends the reader's commands, and the server must not
	// apply them twice.
	twin := startDevice(t, copyDir(t, b.readerCacheDir))
	twin.Device.OpenMeeting(b.meeting.id)
	twin.waitFor("all there, once", func() bool {
		rows := twin.annotatedPages(b.meeting.id)
		return twin.Agenda.Meetings().Status.ConnState == session.ConnLive &&
			twin.Annotations.Ink(b.meeting.id).PendingCommandCount == 0 &&
			len(rows) == 1 &&
			len(rows[0].Strokes) == 7
	})
}

func TestStrokeStaysOnItsStartingPage(t *testing.T) {
	b := newInkFixture(t)
	to := b.reader.Annotations.Ink(b.meeting.id).Target
	b.presentPage(t, 3) // while the pen is down
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, to, penStroke(t, 10, 10)))
	if v := b.reader.Annotations.Ink(b.meeting.id); v.PrivateStrokeCount() != 0 || fmt.Sprint(v.AnnotatedPages) != "[1]" {
		t.Errorf("page 3 has %d strokes; written on %v", v.PrivateStrokeCount(), v.AnnotatedPages)
	}

	h := b.reader.Annotations.PenSettings()
	h.Tool = annotations.ToolArrow
	h.Colour = 4
	b.reader.Annotations.SetPenSettings(h)
	b.presentPage(t, 4)
	if got := b.reader.Annotations.Ink(b.meeting.id).Pen; got.Tool != annotations.ToolArrow || got.Colour != 4 {
		t.Errorf("the tool was reset by the page turn: %+v", got)
	}
}

func TestUndoRedoAndErase(t *testing.T) {
	b := newInkFixture(t)
	d := b.reader
	id := b.meeting.id
	to := d.Annotations.Ink(id).Target
	one := penStroke(t, 10, 10)
	two := penStroke(t, 10, 60)
	d.mustSucceed(d.Annotations.AddStroke(id, to, one))
	d.mustSucceed(d.Annotations.AddStroke(id, to, two))

	piece := penStroke(t, 11, 11)
	for _, s := range []*ink.Stroke{&one, &two, &piece} {
		s.Page, s.Version = to.Page, to.Version
	}

	d.mustSucceed(d.Annotations.EraseStrokes(id, to, []annotations.EraseResult{
		{Stroke: one, RemainingPieces: []ink.Stroke{piece}},
		{Stroke: two},
	}))

	has := func(want ...ink.Stroke) {
		t.Helper()
		page := d.Annotations.Ink(id).Private.StrokesOnPage(1)
		got := map[string]bool{}
		for _, s := range page {
			got[s.ID] = true
		}

		for _, s := range want {
			if !got[s.ID] {
				t.Errorf("missing %s", s.ID)
			}
		}

		if len(page) != len(want) {
			t.Errorf("%d strokes, want %d", len(page), len(want))
		}
	}

	has(piece)
	d.mustRevert(d.Annotations.UndoInk(id, d.Reader.CurrentPosition(id)))
	has(one, two)
	d.mustRevert(d.Annotations.UndoInk(id, d.Reader.CurrentPosition(id)))
	has(one)
	d.mustRevert(d.Annotations.RedoInk(id, d.Reader.CurrentPosition(id)))
	has(one, two)
	d.mustRevert(d.Annotations.RedoInk(id, d.Reader.CurrentPosition(id)))
	has(piece)

	for range 3 {
		d.mustRevert(d.Annotations.UndoInk(id, d.Reader.CurrentPosition(id)))
	}

	has()
	if v := d.Annotations.Ink(id); v.CanUndo || !v.CanRedo {
		t.Errorf("undo %v, redo %v", v.CanUndo, v.CanRedo)
	}

	d.waitFor("the server agrees", func() bool { return d.Annotations.Ink(id).PendingCommandCount == 0 })
	has()
	b.presentPage(t, 2)

	change, err := d.Annotations.RedoInk(id, d.Reader.CurrentPosition(id))
	if err != nil || len(change.Added) != 1 || change.Added[0].Page != 1 {
		t.Errorf("redo from another page: %+v, %v", change, err)
	}
}

func TestEraseOnTheSharedLayer(t *testing.T) {
	b := newInkFixture(t)
	b.secretary.mustSucceed(b.secretary.Annotations.SetInkOpenToAll(b.meeting.id, true))
	b.reader.waitFor("common", func() bool { return b.reader.Annotations.Ink(b.meeting.id).CanWriteSharedLayer })
	b.reader.mustSucceed(b.reader.Annotations.SelectSharedLayer(b.meeting.id, true))
	b.selectSharedLayer(t)
	to := b.secretary.Annotations.Ink(b.meeting.id).Target
	theirs := penStroke(t, 10, 10)
	mine := penStroke(t, 40, 40)
	b.secretary.mustSucceed(b.secretary.Annotations.AddStroke(b.meeting.id, to, theirs))
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, b.reader.Annotations.Ink(b.meeting.id).Target, mine))
	b.reader.waitFor("both", func() bool { return b.reader.Annotations.Ink(b.meeting.id).SharedStrokeCount() == 2 })
	theirs.Author = servertest.Secretary

	err := b.reader.Annotations.EraseStrokes(b.meeting.id, to, []annotations.EraseResult{{Stroke: theirs}})
	if device.ErrorCode(err) != "not_allowed" {
		t.Errorf("somebody else's stroke: %q", err)
	}

	b.secretary.waitFor("both", func() bool { return b.secretary.Annotations.Ink(b.meeting.id).SharedStrokeCount() == 2 })
	mine.Author = servertest.Delegate

	// allowed for the chair
	b.secretary.mustSucceed(b.secretary.Annotations.EraseStrokes(b.meeting.id, to, []annotations.EraseResult{{Stroke: mine}}))
	b.reader.waitFor("gone", func() bool { return b.reader.Annotations.Ink(b.meeting.id).SharedStrokeCount() == 1 })
}

func TestLaserIsVisibleButNotStored(t *testing.T) {
	b := newInkFixture(t)
	screen := startDevice(t, t.TempDir())
	screen.signIn(b.room, servertest.Screen, false)
	screen.waitFor("page", func() bool { return screen.Chair.Projector().Page == 1 })
	if b.reader.Annotations.Ink(b.meeting.id).CanUseLaser || !b.secretary.Annotations.Ink(b.meeting.id).CanUseLaser {
		t.Fatal("the wrong person can use the laser pointer")
	}

	screen.waitFor("seen on the wall", func() bool {
		b.secretary.Annotations.MoveLaser(b.meeting.id, 120, 130, false)
		l := screen.Chair.ProjectorInk().Laser
		return l != nil && l.X == 120 && l.Y == 130
	})

	screen.waitFor("taken away", func() bool {
		b.secretary.Annotations.MoveLaser(b.meeting.id, 0, 0, true)
		return screen.Chair.ProjectorInk().Laser == nil
	})
	b.selectSharedLayer(t)
	b.secretary.mustSucceed(b.secretary.Annotations.AddStroke(
		b.meeting.id,
		b.secretary.Annotations.Ink(b.meeting.id).Target,
		penStroke(t, 5, 5),
	))

	screen.waitFor("the shared layer is on the wall", func() bool { return screen.Chair.ProjectorInk().SharedStrokeCount() == 1 })
}

func TestCopyInkBetweenLayers(t *testing.T) {
	b := newInkFixture(t)
	d := b.secretary
	d.mustSucceed(d.Annotations.AddStroke(b.meeting.id, d.Annotations.Ink(b.meeting.id).Target, penStroke(t, 10, 10)))
	d.mustSucceed(d.Annotations.CopyInk(b.meeting.id, true, ink.Paper{Width: 595, Height: 842}))
	if v := d.Annotations.Ink(b.meeting.id); v.PrivateStrokeCount() != 1 || v.SharedStrokeCount() != 1 {
		t.Errorf("%d private, %d shared", v.PrivateStrokeCount(), v.SharedStrokeCount())
	}

	d.mustSucceed(d.Annotations.CopyInk(b.meeting.id, false, ink.Paper{Width: 595, Height: 842}))
	if v := d.Annotations.Ink(b.meeting.id); v.PrivateStrokeCount() != 2 || v.SharedStrokeCount() != 1 {
		t.Errorf("and back: %d private, %d shared", v.PrivateStrokeCount(), v.SharedStrokeCount())
	}
	if err := b.reader.Annotations.CopyInk(b.meeting.id, true, ink.Paper{Width: 595, Height: 842}); device.ErrorCode(err) != "not_allowed" {
		t.Errorf("a delegate copied: %q", err)
	}
}

func TestBadStrokesAreRefused(t *testing.T) {
	b := newInkFixture(t)
	to := b.reader.Annotations.Ink(b.meeting.id).Target
	good := penStroke(t, 10, 10)
	for what, change := range map[string]func(*ink.Stroke, *annotations.StrokeDestination){
		"no such page":    func(_ *ink.Stroke, t *annotations.StrokeDestination) { t.Page = 99 },
		"no such version": func(_ *ink.Stroke, t *annotations.StrokeDestination) { t.Version = 7 },
		"unknown tool":    func(s *ink.Stroke, _ *annotations.StrokeDestination) { s.Tool = "chainsaw" },
		"damaged points":  func(s *ink.Stroke, _ *annotations.StrokeDestination) { s.Ink = "####" },
		"no id":           func(s *ink.Stroke, _ *annotations.StrokeDestination) { s.ID = "" },
		"a colour more":   func(s *ink.Stroke, _ *annotations.StrokeDestination) { s.Colour = 5 },
	} {
		s := good
		at := to
		change(&s, &at)
		if err := b.reader.Annotations.AddStroke(b.meeting.id, at, s); device.ErrorCode(err) != "invalid" {
			t.Errorf("%s: %q", what, err)
		}
	}

	b.reader.Annotations.SetPenSettings(annotations.PenSettings{Tool: "?", Colour: 99, Width: -1})
	if h := b.reader.Annotations.PenSettings(); h.Tool != annotations.ToolPen || h.Colour != ink.ColourCount-1 || h.Width != 0 {
		t.Errorf("hand: %+v", h)
	}
}

func TestUnsentInkOnSharedDeviceWaitsForItsAuthor(t *testing.T) {
	b := newInkFixture(t)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(b.room, servertest.Chair, true)
	d.Device.OpenMeeting(b.meeting.id)
	d.waitFor("the page", func() bool { return d.Reader.View(b.meeting.id).Page == 1 })
	b.room.Stop()
	d.waitFor("offline", func() bool { return d.Agenda.Meeting(b.meeting.id).Status.ConnState == session.ConnOffline })
	d.mustSucceed(d.Annotations.AddStroke(b.meeting.id, d.Annotations.Ink(b.meeting.id).Target, penStroke(t, 10, 10)))
	d.Device.Close()
	b.room.Start()

	d = startDevice(t, dir)
	if d.Device.Stage() != device.StageRoomList {
		t.Fatalf("stage %s: the sign-in survived a restart", d.Device.Stage())
	}

	d.signIn(b.room, servertest.Chair, true)
	d.Device.OpenMeeting(b.meeting.id)
	d.waitFor("sent", func() bool {
		return len(d.annotatedPages(b.meeting.id)) == 1 && d.Annotations.Ink(b.meeting.id).PendingCommandCount == 0
	})
}

func TestDownloadDocument(t *testing.T) {
	b := newInkFixture(t)
	b.reader.mustSucceed(b.reader.Annotations.AddStroke(b.meeting.id, b.reader.Annotations.Ink(b.meeting.id).Target, penStroke(t, 10, 10)))
	b.reader.waitFor("taken", func() bool { return b.reader.Annotations.Ink(b.meeting.id).PendingCommandCount == 0 })
	file := &memFile{}
	err := make(chan error, 1)
	b.reader.Annotations.Download(b.meeting.id, session.WithPrivateNotes, file, func(c error) { err <- c })
	if got := <-err; got != nil || !file.closed || !strings.HasPrefix(file.String(), "%PDF") {
		t.Errorf("code %q, %d bytes, closed %v", got, file.Len(), file.closed)
	}

	original := &memFile{}
	b.reader.Annotations.Download(b.meeting.id, session.OriginalDocument, original, func(c error) { err <- c })
	if got := <-err; got != nil || !original.closed || !bytes.HasPrefix(file.Bytes(), original.Bytes()) || original.Len() == file.Len() {
		t.Errorf("the original: code %q, %d bytes, with notes %d", got, original.Len(), file.Len())
	}

	b.room.Stop()
	b.reader.waitFor("offline", func() bool { return b.reader.Agenda.Meeting(b.meeting.id).Status.ConnState == session.ConnOffline })
	b.reader.Annotations.Download(b.meeting.id, session.WithSharedNotes, &memFile{}, func(c error) { err <- c })
	if got := <-err; device.ErrorCode(got) != "network" {
		t.Errorf("without the network: %q", got)
	}
}

type memFile struct {
	bytes.Buffer
	closed bool
}

func (p *memFile) Close() error {
	p.closed = true
	return nil
}

func (d *testDevice) mustRevert(_ annotations.InkChange, err error) { d.mustSucceed(err) }
