package deskscreen

import (
	"image/color"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// A field is saved when typing pauses or the focus moves. Invalid input is reported when the form is closed.
func TestFieldsAutosave(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		b.field(0).SetText("Báo cáo")
		b.wantCalls()
		advanceTime(2 * autosaveDelay)
		b.wantCalls("change i1: Báo cáo|Sở Tài chính||discuss|40")
		b.r.calls = nil
		b.field(0).SetText("Báo cáo quý")
		b.c.Focus(b.field(1).Focusable())
		b.wantCalls("change i1: Báo cáo quý|Sở Tài chính||discuss|40")
		b.r.calls = nil
		b.field(2).SetText("nhiều")
		b.field(1).SetText("Sở Y tế")
		advanceTime(2 * autosaveDelay)
		b.wantCalls("change i1: Báo cáo quý|Sở Y tế||discuss|40")
		b.press(i18n.T("common.done"))
		if b.s.stack.Depth() != 1 || !b.showsText(i18n.T("desk.minutes_bad", meeting.MaxMinutes)) {
			t.Error("what cannot be saved is not told")
		}
		b.s.Back()
		if b.c.Overlays().Top() == nil {
			t.Error("it is lost without a question")
		}
	})
}

// Each secretary sees the other's changes, and neither loses input.
func TestConcurrentItemEdits(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		test.Type(b.field(0).Focusable(), " - dự thảo")
		b.r.view.Items[0].Title, b.r.view.Items[0].Unit = "Báo cáo khác", "Sở Y tế"
		b.s.Refresh()
		if got := b.field(1).Text(); got != "Sở Y tế" {
			t.Errorf("the other's unit is not shown: %q", got)
		}
		written := strings.TrimSpace(b.field(0).Text())
		if written == "Báo cáo khác" {
			t.Error("what was being written is gone")
		}
		b.press(i18n.T("common.done"))
		b.wantCalls("change i1: " + written + "|Sở Y tế||discuss|40")
	})
	withDesk(t, "m", draftView(), func(b harness) {
		b.press(i18n.T("desk.edit_details"))
		b.field(2).SetText("Phòng họp C")
		b.r.view.Form.Title = "Phiên họp của người khác"
		b.s.Refresh()
		if got := b.field(0).Text(); got != "Phiên họp của người khác" {
			t.Errorf("the other's title is not shown: %q", got)
		}
		b.press(i18n.T("common.done"))
		b.wantCalls("describe Phiên họp của người khác|Phiên họp thường kỳ|Phòng họp C|sir_madam|08:00 - 11:30 · Thứ Hai, 23/11/2026")
	})
}

// isDropIndicatorVisible checks the colour too, because the indicator is made transparent rather than hidden.
func isDropIndicatorVisible(l *sortableList) bool {
	return l.dropIndicator.Visible() && l.dropIndicator.FillColor != color.Transparent
}

func TestCloseSavesPendingInput(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		b.field(0).SetText("Báo cáo")
		b.s.Close()
		b.wantCalls("change i1: Báo cáo|Sở Tài chính||discuss|40")
	})
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		b.press(i18n.T("common.done"))
		b.s.Close()
		b.wantCalls()
	})
}

// Valid input is saved even if another field is invalid.
func TestBackSavesPendingInput(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		b.field(0).SetText("Báo cáo")
		b.s.Back()
		b.wantCalls("change i1: Báo cáo|Sở Tài chính||discuss|40")
		if b.s.stack.Depth() != 0 {
			t.Error("the form stays")
		}
		b.r.calls = nil
		b.s.desk.editItem(b.r.view.Items[0])
		b.field(0).SetText("Báo cáo quý")
		b.field(2).SetText("nhiều")
		b.s.Back()
		b.wantCalls("change i1: Báo cáo quý|Sở Tài chính||discuss|40")
		if b.s.stack.Depth() != 1 {
			t.Error("what cannot be saved is lost without a question")
		}
	})
}

// An item is dragged by its grip to the drop indicator. Escape cancels the drag.
func TestDragAnItem(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		tree := b.s.desk.tree
		dragTo := func(id string, dx float32, to string, part float32) {
			g := tree.rendered[id].grip
			d := fyne.CurrentApp().Driver()
			from := d.AbsolutePositionForObject(g).AddXY(10, 10)
			card := tree.rendered[to].card
			at := fyne.NewPos(from.X+dx, d.AbsolutePositionForObject(card).Y+card.Size().Height*part)
			drag(g, from, at)
		}
		dragTo("i3", 0, "i1", 0.1)
		if !isDropIndicatorVisible(tree) || tree.dropIndicator.Position().Y > 10 {
			t.Errorf("no line above the first item: %v", tree.dropIndicator.Position())
		}
		tree.rendered["i3"].grip.DragEnd()
		dragTo("i4", 60, "i2", 0.9)
		tree.rendered["i4"].grip.DragEnd()
		if dragTo("i5", 0, "i1", 0.1); !uitest.OnTablet { // tablets have no Escape key
			b.c.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
			if isDropIndicatorVisible(tree) {
				t.Error("the line stays after Escape")
			}
		} else {
			dragTo("i5", 0, "i4", 0.9)
		}
		tree.rendered["i5"].grip.DragEnd()
		dragTo("i5", 0, "i4", 0.9) // dropped at its current position
		tree.rendered["i5"].grip.DragEnd()
		b.wantCalls(`move i3 before "i1"`, `move i4 in i2 before ""`)
	})
}

// The agenda scrolls while the pointer is near the edge, and stops when the drag ends.
func TestDragScrollsAtTheEdge(t *testing.T) {
	withDesk(t, "m", crowdedView(), func(b harness) {
		tree := b.s.desk.tree
		g := tree.rendered["i2"].grip
		from := fyne.CurrentApp().Driver().AbsolutePositionForObject(g)
		drag(g, from, fyne.NewPos(from.X, 795))
		advanceTime(time.Second)
		scrolled := tree.scroll().Offset.Y
		if scrolled < 300 {
			t.Errorf("after a second at the edge it has scrolled by %v", scrolled)
		}
		if _, ok := tree.rendered["i2"]; !ok {
			t.Fatal("the row under way is gone")
		}
		g.DragEnd()
		advanceTime(time.Second)
		if got := tree.scroll().Offset.Y; got != scrolled {
			t.Error("it scrolls on after the drag")
		}
		if len(b.r.calls) != 1 {
			t.Errorf("asked for %q", b.r.calls)
		}
	})
}

// Only rows in or near the viewport are rendered.
func TestLongAgendaIsVirtual(t *testing.T) {
	withDesk(t, "m", crowdedView(), func(b harness) {
		tree := b.s.desk.tree
		if n := len(tree.rendered); n > 25 {
			t.Errorf("%d of %d rows are there", n, len(tree.rows))
		}
		tree.scroll().Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -99999)})
		if _, ok := tree.rendered["i40"]; !ok {
			t.Error("the last row is not there at the end")
		}
		if _, ok := tree.rendered["i1"]; ok {
			t.Error("the first row is still there")
		}
	})
}

// The last row is reachable, with no empty space below it.
func TestScrollHeightMatchesContent(t *testing.T) {
	withSizedDesk(t, "m", draftView(), fyne.NewSize(360, 640), func(b harness) {
		tree := b.s.desk.tree
		s, d := tree.scroll(), fyne.CurrentApp().Driver()
		ends := d.AbsolutePositionForObject(tree).Y - d.AbsolutePositionForObject(s.Content).Y + tree.HeightFor(tree.Size().Width)
		if have := s.Content.Size().Height; have < ends || have > ends+20 {
			t.Errorf("%v is scrolled, the agenda ends at %v", have, ends)
		}
	})
}

// Roles autosave. Two secretaries give one person different roles, and each undoes only their own change.
func TestConcurrentRoleEdits(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editParticipant(b.r.view.People[1])
		b.tapIconButton(i18n.T("role.secretary"))
		b.r.view.People[1].Roles = []meeting.Role{meeting.Chair}
		b.s.Refresh()
		advanceTime(2 * autosaveDelay)
		b.wantCalls("participant tuan [chair secretary] true ")
		b.r.calls = nil
		b.tapIconButton(i18n.T("desk.is_member"))
		b.press(i18n.T("common.done"))
		b.wantCalls("participant tuan [chair secretary] false ")
		b.r.calls = nil
		b.s.Undo()
		b.wantCalls("participant tuan [chair] true ")
	})
}

func TestRefusedRoleChangeKeepsFormOpen(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editParticipant(b.r.view.People[3])
		b.r.code = "last_secretary"
		b.tapIconButton(i18n.T("role.secretary"))
		b.press(i18n.T("common.done"))
		if b.s.stack.Depth() != 1 || !b.showsText(i18n.Refusal("last_secretary")) {
			t.Error("the refusal is not told")
		}
	})
}

// Input typed during a request is sent after it, the form closes once everything is saved, and it is all undone as one
// step.
func TestRosterFormAutosaves(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.s.openRoster()
		b.tapCard("Đỗ Văn Hưng")
		b.press(i18n.T("common.edit"))
		b.field(1).SetText("Phó Giám đốc")
		advanceTime(2 * autosaveDelay)
		b.field(1).SetText("Quyền Giám đốc")
		advanceTime(2 * autosaveDelay)
		b.wantCalls("set person hung Đỗ Văn Hưng|Phó Giám đốc|60|false")
		b.press(i18n.T("common.done"))
		b.r.pending[0]("")
		b.wantCalls("set person hung Đỗ Văn Hưng|Phó Giám đốc|60|false", "set person hung Đỗ Văn Hưng|Quyền Giám đốc|60|false")
		if b.s.stack.Depth() != 3 {
			t.Fatal("the form was left before it was saved")
		}
		b.r.pending[1]("")
		if b.s.stack.Depth() != 2 {
			t.Fatal("the form stays")
		}
		b.press(i18n.T("common.undo")) // the button in the footer notice
		b.r.pending[2]("")
		if p, _ := b.s.rosterPerson("hung"); p.Position != "Giám đốc" {
			t.Errorf("taken back to %q", p.Position)
		}
	})
}

// Also checks that a lost connection does not discard input without confirmation.
func TestConcurrentRosterEdits(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.s.openPerson("hung")
		p, _ := b.s.rosterPerson("hung")
		b.s.editPerson(p)
		b.field(1).SetText("Phó Giám đốc")
		for n, q := range b.r.people.People {
			if q.ID == "hung" {
				b.r.people.People[n].Order = 7
			}
		}
		b.s.Refresh()
		if got := b.field(3).Text(); got != "7" {
			t.Errorf("the other's change is not shown: %q", got)
		}
		b.press(i18n.T("common.done"))
		b.r.pending[0]("network")
		if b.s.stack.Depth() != 2 || !b.showsText(i18n.Refusal("network")) {
			t.Fatal("it is not told that it is not saved")
		}
		b.s.Back()
		b.r.pending[1]("network")
		if b.c.Overlays().Top() == nil {
			t.Error("what is not saved is lost without a question")
		}
		b.wantCalls("set person hung Đỗ Văn Hưng|Phó Giám đốc|7|false", "set person hung Đỗ Văn Hưng|Phó Giám đốc|7|false")
	})
}

func TestRoomNameAutosaveAndUndo(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.s.openRoster()
		b.press(i18n.T("desk.name_room"))
		b.field(0).SetText("")
		advanceTime(2 * autosaveDelay)
		b.field(0).SetText("Phòng họp B")
		b.s.Close()
		b.wantCalls("name room Phòng họp B")
	})
	withDesk(t, "", draftView(), func(b harness) {
		was := b.r.people.Room
		b.s.openRoster()
		b.press(i18n.T("desk.name_room"))
		b.field(0).SetText("Phòng họp B")
		b.press(i18n.T("common.done"))
		b.r.pending[0]("")
		b.s.Undo()
		b.r.pending[1]("")
		b.wantCalls("name room Phòng họp B", "name room "+was)
	})
}
