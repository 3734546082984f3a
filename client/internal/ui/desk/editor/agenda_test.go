package editor_test

import (
	"fmt"
	"image/color"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func agendaList(w *apptest.Window) *sortable.List { return apptest.FindAll[*sortable.List](w)[0] }

// handleOf returns the drag handle of an item, or nil if its row is not rendered.
func handleOf(w *apptest.Window, id meeting.ItemID) *sortable.DragHandle {
	_, handle := agendaList(w).RowWidgets(string(id))
	return handle
}

func positionOf(o fyne.CanvasObject) fyne.Position {
	return fyne.CurrentApp().Driver().AbsolutePositionForObject(o)
}

// drag drags a handle to a position of the window, without dropping it.
func drag(handle *sortable.DragHandle, to fyne.Position) {
	from := positionOf(handle)
	for _, at := range []fyne.Position{from, to} {
		handle.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: at.Subtract(from), AbsolutePosition: at}})
	}
}

// dropIndicator returns the line that marks the drop target. The list draws it last, and hides it by making it transparent.
func dropIndicator(w *apptest.Window) (line *canvas.Rectangle, isVisible bool) {
	objects := test.WidgetRenderer(agendaList(w)).Objects()
	line = objects[len(objects)-1].(*canvas.Rectangle)
	return line, line.Visible() && line.FillColor != color.Transparent
}

func TestDragMovesAnItemAndEscapeCancels(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		dragAbove := func(id, other meeting.ItemID, right float32) *sortable.DragHandle {
			handle := handleOf(w, id)
			drag(handle, positionOf(handleOf(w, other)).AddXY(right, 2))
			return handle
		}

		handle := dragAbove(apptest.RestrictedItem, apptest.ReportItem, 0)
		if line, isVisible := dropIndicator(w); !isVisible || line.Position().Y > handleOf(w, apptest.ReportItem).Position().Y {
			r.T.Errorf("no drop indicator above the first item: %v", line.Position())
		}
		w.Act(handle.DragEnd)
		expectAgenda(r, personnel, report, budget, digitalPlan)

		w.Act(dragAbove(digitalPlanItem, apptest.BudgetItem, 60).DragEnd)
		expectAgenda(r, personnel, report, "- "+digitalPlan, budget)

		r.TakeEvents()
		w.Act(dragAbove(apptest.BudgetItem, apptest.BudgetItem, 0).DragEnd)
		if !uitest.OnTablet { // tablets have no Escape key
			handle = dragAbove(apptest.BudgetItem, apptest.RestrictedItem, 0)
			w.PressKey(fyne.KeyEscape)
			if _, isVisible := dropIndicator(w); isVisible {
				r.T.Error("the drop indicator is visible after Escape")
			}
			w.Act(handle.DragEnd)
		}
		apptest.ExpectEqual(r, "the events", r.TakeEvents(), nil)
	})
}

func TestDragScrollsAtTheEdgeUntilItEnds(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		fillAgenda(r, 80)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		scroll := agendaList(w).Scroll()

		handle := handleOf(w, apptest.BudgetItem)
		drag(handle, fyne.NewPos(positionOf(handle).X, 795))
		r.Wait(time.Second)
		scrolled := scroll.Offset.Y
		if scrolled < 300 {
			r.T.Errorf("after a second at the edge it has scrolled by %v", scrolled)
		}
		if handleOf(w, apptest.BudgetItem) == nil {
			r.T.Fatal("the dragged row is no longer rendered")
		}

		w.Act(handle.DragEnd)
		apptest.ExpectEqual(r, "the offset after the drag", scroll.Offset.Y, scrolled)
		apptest.ExpectEqual(r, "the number of events", len(r.TakeEvents()), 1)
	})
}

func TestFullAgendaRendersOnlyVisibleRowsAndRefusesMore(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		fillAgenda(r, meeting.MaxItems)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)

		for _, width := range []float32{320, 5120, 1280} {
			w.Resize(width, 800)
			if cut := uitest.HorizontalOverflows(w.Canvas); len(cut) > 0 {
				r.T.Errorf("%.0f wide: %q", width, cut[:min(len(cut), 5)])
			}
			if _, rendered := agendaList(w).RowCounts(); rendered > 40 {
				r.T.Errorf("%.0f wide: %d rows are rendered", width, rendered)
			}
		}

		agendaList(w).Scroll().Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -999_999)})
		if handleOf(w, "i300") == nil || handleOf(w, apptest.ReportItem) != nil {
			r.T.Error("after scrolling to the end, the last row is missing or the first is still rendered")
		}

		pasteAgenda(w)
		w.Tap(i18n.N("desk.add_items", 3))
		w.ExpectText(i18n.Refusal("too_many"), i18n.T("desk.paste_agenda_help"))

		w.Back()
		w.Tap(i18n.T("common.more_actions"))
		w.ExpectNoText(i18n.T("common.undo"))
	})
}

// The last row is reachable, with no empty space below it.
func TestScrollHeightMatchesContent(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Size(360, 640))

		list := agendaList(w)
		content := list.Scroll().Content
		ends := positionOf(list).Y - positionOf(content).Y + list.HeightFor(list.Size().Width)
		if height := content.Size().Height; height < ends || height > ends+100 {
			r.T.Errorf("the content is %v high, but the agenda ends at %v", height, ends)
		}
	})
}

func TestMoveAndDeleteItems(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(digitalPlan)
		tapInDetailsMenu(w, "desk.up")
		expectAgenda(r, report, budget, digitalPlan, personnel)

		tapInDetailsMenu(w, "desk.down")
		expectAgenda(r, report, budget, personnel, digitalPlan)

		tapInDetailsMenu(w, "common.delete")
		w.Tap(i18n.T("desk.delete_item"))
		expectAgenda(r, report, budget, personnel)
	})
}

func TestEditAgendaInPlace(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.PressCell(digitalPlan, titleColumn) // the first press only selects the item
		w.ExpectText(i18n.T("agenda.item", "4"))

		w.EditCell(digitalPlan, titleColumn, " Đề án  06 ")
		w.EditCell("Đề án 06", minutesColumn, "nhiều")
		w.ExpectText(i18n.T("desk.minutes_range", meeting.MaxMinutes))
		expectDigitalPlan(r, "Đề án 06", "", 25)

		w.PressKey(fyne.KeyEscape)
		w.EditCell("Đề án 06", minutesColumn, "45")
		w.PressCell("Đề án 06", presenterColumn)
		w.Tap("Lê Thu Hà")
		apptest.ExpectEqual(r, "the presenter", itemOf(r, digitalPlanItem).Presenter, apptest.Reporter)

		w.Undo()
		expectDigitalPlan(r, "Đề án 06", "", 45)
	})
}

// Vietnamese input programs such as UniKey replace a letter by sending Backspace and the new letter.
func TestInlineEditorSurvivesRemoteChangesWhileTyping(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(digitalPlan)
		w.PressCell(digitalPlan, titleColumn)
		w.Type(" xa")
		r.Do(apptest.Secretary, changeDigitalPlan(digitalPlan, "Sở Y tế", 25))

		w.PressKey(fyne.KeyBackspace)
		w.Type("ã")
		w.PressKey(fyne.KeyReturn)
		expectDigitalPlan(r, digitalPlan+" xã", "Sở Y tế", 25)
	})
}

func TestAgendaTableWithKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		agenda, _ := w.TableRow(report)
		pressWithAlt := func(key fyne.KeyName) {
			w.Act(func() { agenda.TypedShortcut(&desktop.CustomShortcut{KeyName: key, Modifier: fyne.KeyModifierAlt}) })
		}
		documents := func() (ids []meeting.DocumentID) {
			for _, d := range r.State().Contents[apptest.BudgetItem].Documents {
				ids = append(ids, d.ID)
			}
			return ids
		}

		w.Canvas.Focus(agenda)
		w.PressKey(fyne.KeyDown) // the first item's document
		w.PressKey(fyne.KeyDown)
		pressWithAlt(fyne.KeyUp)
		expectAgenda(r, budget, report, personnel, digitalPlan)

		w.PressKey(fyne.KeyDown)
		pressWithAlt(fyne.KeyDown)
		apptest.ExpectEqual(r, "the documents", documents(), []meeting.DocumentID{apptest.BudgetAnnex, apptest.Budget})

		w.PressKey(fyne.KeyDelete)
		w.Tap(i18n.T("common.remove"))
		apptest.ExpectEqual(r, "the documents", documents(), []meeting.DocumentID{apptest.BudgetAnnex})

		w.PressKey(fyne.KeyEnd)
		w.PressKey(fyne.KeyDelete)
		w.Tap(i18n.T("desk.delete_item"))
		expectAgenda(r, budget, report, personnel)
	})
}

// Tab never focuses an invisible widget, and skips disabled ones.
func TestTabFocusIsAlwaysVisible(t *testing.T) {
	uitest.RequireDesktop(t)
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		const windowHeight = 480
		w.Resize(1280, windowHeight)
		w.Tap(budget)

		for range 60 {
			test.FocusNext(w.Canvas)
			focused, ok := w.Canvas.Focused().(fyne.CanvasObject)
			if !ok {
				r.T.Fatal("nothing has the focus")
			}

			top := positionOf(focused).Y
			bottom := top + focused.Size().Height
			if agenda, ok := focused.(*table.Table); ok { // only the row under the cursor must be visible
				const budgetRow = 2
				tops := agenda.RowTops(agenda.Size().Width)
				bottom = top + tops[budgetRow+1]
				top += tops[budgetRow]
			}

			if top < 0 || bottom > windowHeight+1 {
				r.T.Errorf("the focus is outside the window on %T, from %v to %v", focused, top, bottom)
			}
			if x, ok := focused.(fyne.Disableable); ok && x.Disabled() {
				r.T.Errorf("the focus is on a disabled widget: %T", focused)
			}
		}
	})
}

func TestDetailsChangeThePresenterAndTheUnit(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(digitalPlan)
		w.Choose(i18n.T("desk.item_unit"), "Sở Y tế")
		w.Choose(i18n.T("desk.item_presenter"), "Phạm Văn Bình")

		want := item{Title: digitalPlan, Unit: "Sở Y tế", Presenter: apptest.Member, Kind: meeting.ItemDiscuss, Minutes: 25}
		apptest.ExpectEqual(r, "the item", itemOf(r, digitalPlanItem), want)
	})
}

func TestQuickAddKeepsFocusForNextItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		emptyMeeting(r)
		w := r.OpenDesk(agendascreen.TabAgenda)
		w.ExpectText(i18n.T("desk.agenda_empty_help"))

		w.Canvas.Focus(apptest.FindAll[*input.TextField](w)[0].Focusable())
		for _, title := range []string{"Khai mạc", "Bế mạc"} {
			w.Type(title)
			w.PressKey(fyne.KeyReturn)
		}

		expectAgenda(r, "Khai mạc", "Bế mạc")
		apptest.ExpectEqual(r, "the kind", itemFromEnd(r, 1).Kind, meeting.ItemOther)
	})
}

func pasteAgenda(w *apptest.Window) {
	w.T.Helper()
	fyne.CurrentApp().Clipboard().SetContent("STT\tThời gian\tNội dung\tNgười trình bày\r\n" +
		"1\t8h00 - 8h20\tBáo cáo thu ngân sách\tĐ/c Lê Thu Hà\r\n" +
		"1.1\t8h20 - 8h30\tThu từ đất\tSở Tài chính\r\n" +
		"\t8h30 - 8h45\tNghỉ giải lao\t\r\n" +
		"2\t8h45 - 9h\t" + digitalPlan + "\t\r\n" +
		"3\t9h - 9h30\tKế hoạch Tết\tÔng Vũ Nam\r\n")
	w.Tap(i18n.T("desk.paste_agenda"))
}

// The break and the item that is already on the agenda are not ticked.
func TestPasteAgendaIsOneUndoStep(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		pasteAgenda(w)
		w.ExpectText(i18n.T("desk.paste_break", 15))
		w.PressCell(i18n.T("desk.presenter_unknown", "Ông Vũ Nam"), 1)
		w.Tap("Phạm Văn Bình")
		w.PressCell("Kế hoạch Tết", 0)
		w.Type(" 2027") // not confirmed with Enter
		w.Tap(i18n.N("desk.add_items", 3))

		expectAgenda(r, report, budget, personnel, digitalPlan, "Báo cáo thu ngân sách", "- Thu từ đất", "Kế hoạch Tết 2027")
		apptest.ExpectEqual(r, "the new items", []item{itemFromEnd(r, 3), itemFromEnd(r, 2), itemFromEnd(r, 1)}, []item{
			{Title: "Báo cáo thu ngân sách", Presenter: apptest.Reporter, Kind: meeting.ItemReport, Minutes: 20},
			{Title: "Thu từ đất", Unit: "Sở Tài chính", Presenter: apptest.Reporter, Kind: meeting.ItemDiscuss, Minutes: 10},
			{Title: "Kế hoạch Tết 2027", Presenter: apptest.Member, Kind: meeting.ItemDiscuss, Minutes: 30},
		})

		w.Undo()
		expectAgenda(r, report, budget, personnel, digitalPlan)
	})
}

func TestAgendaWithAThousandDocumentsRendersOnlyVisibleRows(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		fillAgenda(r, hugeItemCount)
		document := r.NewDocument("", "", "Tờ trình", 1)
		document.Title = apptest.LongestTitle
		for _, item := range r.State().Agenda[3:8] {
			for n := range meeting.MaxDocuments {
				document.Item = item
				document.Document = meeting.DocumentID(fmt.Sprint(item, "-", n))
				r.Do(apptest.Secretary, document)
			}
		}

		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		agenda, _ := w.TableRow(report)
		if n := len(agenda.Rows()); n < hugeItemCount+5*meeting.MaxDocuments {
			r.T.Fatalf("the agenda has %d rows", n)
		}

		for _, width := range []float32{320, 5120, 1280} {
			w.Resize(width, 900)
			if cut := uitest.HorizontalOverflows(w.Canvas); len(cut) > 0 {
				r.T.Errorf("%.0f wide: %q", width, cut[:min(len(cut), 5)])
			}
			if _, rendered := agendaList(w).RowCounts(); rendered > 40 {
				r.T.Errorf("%.0f wide: %d rows are rendered", width, rendered)
			}
		}

		agendaList(w).Scroll().Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -999_999)})
		if handleOf(w, hugeItemID(hugeItemCount)) == nil {
			r.T.Error("after scrolling to the end, the last row is missing")
		}
	})
}
