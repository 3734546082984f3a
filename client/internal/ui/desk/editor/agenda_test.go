package editor

import (
	"image/color"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// isDropIndicatorVisible reports whether the line that marks the drop position is visible. It also checks the line's
// colour, because the list hides the line by making it transparent.
func isDropIndicatorVisible(l *sortable.List) bool {
	return dropIndicator(l).Visible() && dropIndicator(l).FillColor != color.Transparent
}

// The user drags an item by its drag handle, and a line marks where it will be dropped. Escape cancels the drag.
func TestDragMovesItem(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), fyne.NewSize(1280, 1400), func(b harness) {
		list := b.UI.agenda.list
		dragTo := func(id string, dx float32, to string, fraction float32) {
			g := desktest.RowDragHandle(list, id)
			d := fyne.CurrentApp().Driver()
			from := d.AbsolutePositionForObject(g).AddXY(10, 10)
			tops := b.UI.agenda.itemTops(b.UI.agenda.table.Size().Width)
			n := slices.IndexFunc(list.Rows(), func(r sortable.Row) bool { return r.ID == to })
			at := fyne.NewPos(from.X+dx, d.AbsolutePositionForObject(list).Y+tops[n]+(tops[n+1]-tops[n])*fraction)
			desktest.DragHandleAlongPath(g, from, at)
		}

		dragTo("i3", 0, "i1", 0.1)
		if !isDropIndicatorVisible(list) || dropIndicator(list).Position().Y > desktest.RowDragHandle(list, "i1").Position().Y {
			t.Errorf("no drop indicator above the first item: %v", dropIndicator(list).Position())
		}

		desktest.RowDragHandle(list, "i3").DragEnd()
		dragTo("i4", 60, "i2", 0.9)
		desktest.RowDragHandle(list, "i4").DragEnd()
		dragTo("i5", 0, "i1", 0.1)

		if !uitest.OnTablet { // tablets have no Escape key
			b.Canvas.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
			if isDropIndicatorVisible(list) {
				t.Error("the drop indicator is visible after Escape")
			}
		} else {
			dragTo("i5", 0, "i4", 0.9)
		}

		desktest.RowDragHandle(list, "i5").DragEnd()
		dragTo("i5", 0, "i4", 0.9) // dropped at its current position
		desktest.RowDragHandle(list, "i5").DragEnd()
		b.AssertCalls(meeting.MoveItem{ID: "i3", Before: "i1"}, meeting.MoveItem{ID: "i4", Parent: "i2"})
	})
}

// The agenda scrolls while the pointer is near the edge, and stops when the drag ends.
func TestDragScrollsAtTheEdge(t *testing.T) {
	suite.Run(t, desktest.ViewWithManyItemsAndPeople(), func(b harness) {
		list := b.UI.agenda.list
		g := desktest.RowDragHandle(list, "i2")
		from := fyne.CurrentApp().Driver().AbsolutePositionForObject(g)
		desktest.DragHandleAlongPath(g, from, fyne.NewPos(from.X, 795))
		desktest.AdvanceTime(time.Second)

		scrolled := list.Scroll().Offset.Y
		if scrolled < 300 {
			t.Errorf("after a second at the edge it has scrolled by %v", scrolled)
		}
		if desktest.RowCard(list, "i2") == nil {
			t.Fatal("the dragged row is no longer rendered")
		}

		g.DragEnd()
		desktest.AdvanceTime(time.Second)
		if got := list.Scroll().Offset.Y; got != scrolled {
			t.Error("scrolling continues after the drag")
		}
		if len(b.Fake.RecordedCalls) != 1 {
			t.Errorf("calls = %q", b.Fake.RecordedCalls)
		}
	})
}

// Only rows in or near the viewport are rendered.
func TestLongAgendaRendersOnlyVisibleRows(t *testing.T) {
	suite.Run(t, desktest.ViewWithManyItemsAndPeople(), func(b harness) {
		list := b.UI.agenda.list
		if n := desktest.CountRenderedRows(list); n > 25 {
			t.Errorf("%d of %d rows are rendered", n, len(list.Rows()))
		}

		list.Scroll().Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -99999)})
		if desktest.RowCard(list, "i40") == nil {
			t.Error("the last row is not rendered after scrolling to the end")
		}
		if desktest.RowCard(list, "i1") != nil {
			t.Error("the first row is still rendered")
		}
	})
}

// The last row is reachable, with no empty space below it.
func TestScrollHeightMatchesContent(t *testing.T) {
	suite.RunWithFake(t, desktest.NewFake(desktest.DraftMeetingView()), fyne.NewSize(360, 640), func(b harness) {
		list := b.UI.agenda.list
		s := list.Scroll()
		d := fyne.CurrentApp().Driver()
		ends := d.AbsolutePositionForObject(list).Y - d.AbsolutePositionForObject(s.Content).Y + list.HeightFor(list.Size().Width)
		if have := s.Content.Size().Height; have < ends || have > ends+100 {
			t.Errorf("content height is %v, but the agenda ends at %v", have, ends)
		}
	})
}

func TestEscapeClosesUnchangedForm(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.add_item_short"))
		b.FocusedInput().TypedKey(&fyne.KeyEvent{Name: fyne.KeyEscape})
		if b.Host.Stack.Depth() != 0 || b.Host.Stack.HandleEscape() {
			t.Error("the form is still there")
		}
	})
}

func TestAddItem(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.add_item_short"))
		b.TextFieldAt(0).SetText("  Quy hoạch   vùng ")
		b.TextFieldAt(1).SetText("Sở Xây dựng")
		b.TextFieldAt(2).SetText("45 phút")
		b.PressButton(i18n.T("common.add"))
		if !b.ShowsText(i18n.T("desk.minutes_bad", 1440)) {
			t.Error("no error for non-numeric minutes")
		}

		b.TextFieldAt(2).SetText("45")
		b.OpenDropDown(i18n.T("desk.item_presenter"))
		b.PickOption("Lê Thu Hà")
		b.OpenDropDown(i18n.T("desk.item_kind"))
		b.PickOption(i18n.T("desk.kind_vote"))
		b.TapIconButton(i18n.T("desk.restrict"))
		b.TapCard(i18n.T("desk.audience"))
		b.PickOption("Nguyễn Văn Minh")
		b.PickOption("Trần Anh Tuấn")
		b.PickOption("Trần Anh Tuấn") // deselect again
		b.CloseMenu()
		b.PressButton(i18n.T("common.add"))
		b.AssertCalls("add Quy hoạch vùng|Sở Xây dựng|ha|vote|45|true|[minh]")
	})
}

func TestEditItemAndItsAudience(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		b.PressMenuItem("desk.row_actions", i18n.T("common.edit"))
		b.OpenDropDown(i18n.T("desk.item_kind"))
		b.PickOption(i18n.T("desk.kind_decide"))
		b.PressButton(i18n.T("common.done"))
		b.PressMenuItem("desk.row_actions", i18n.T("common.edit"))
		b.TapIconButton(i18n.T("desk.restrict"))
		b.PressButton(i18n.T("common.done"))

		b.AssertCalls(
			meeting.ChangeItem{
				ID:      "i2",
				Type:    meeting.ItemDecide,
				Minutes: 30,
				Details: meeting.ItemDetails{
					Title:    "Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027",
					Unit:     "Sở Tài chính",
					Reporter: "ha",
				},
			},
			meeting.SetAudience{ID: "i2", Restricted: true},
		)
	})
}

func TestMoveAndDeleteItems(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard("Đề án chuyển đổi số")
		b.PressMenuItem("desk.row_actions", i18n.T("desk.up"))
		b.PressMenuItem("desk.row_actions", i18n.T("desk.down"))
		b.PressMenuItem("desk.row_actions", i18n.T("common.delete"))
		b.PressButton(i18n.T("desk.delete_item"))
		b.TapCard("Công tác nhân sự")
		b.PressMenuItem("desk.row_actions", i18n.T("desk.down"))
		b.AssertCalls(meeting.MoveItem{ID: "i4", Before: "i3"}, meeting.MoveItem{ID: "i4", Before: "i6"},
			meeting.RemoveItem{ID: "i4"}, meeting.MoveItem{ID: "i5"})
	})
}

func TestAudienceIsVisibleWithoutScrolling(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.add_item_short"))
		for _, x := range desktest.FindAll[*widget.Card](b.Canvas) {
			if x.Data().Title == i18n.T("desk.invited") {
				at := fyne.CurrentApp().Driver().AbsolutePositionForObject(x)
				if below := at.Y + x.Size().Height; below > 800-76 {
					t.Errorf("its lower edge is at %.0f", below)
				}
				return
			}
		}

		t.Error("the audience card is missing")
	})
}

// startDrag drags an item's row to below another, without dropping it.
func startDrag(b harness, id, below string) {
	g := desktest.RowDragHandle(b.UI.agenda.list, id)
	card := desktest.RowDragHandle(b.UI.agenda.list, below)
	if g == nil || card == nil {
		return // not visible on this device
	}

	d := fyne.CurrentApp().Driver()
	from := d.AbsolutePositionForObject(g)
	to := d.AbsolutePositionForObject(card).AddXY(0, card.Size().Height)
	desktest.DragHandleAlongPath(g, from, fyne.NewPos(from.X+60, to.Y))
}

// dropIndicator returns the line that marks the drop target. The list draws it last.
func dropIndicator(l *sortable.List) *canvas.Rectangle {
	objects := test.WidgetRenderer(l).Objects()
	return objects[len(objects)-1].(*canvas.Rectangle)
}
