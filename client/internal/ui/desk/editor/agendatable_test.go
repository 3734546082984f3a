package editor

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

const digitalPlan = "Đề án chuyển đổi số" // the title of item i4

func TestEditAgendaInPlace(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressCell(digitalPlan, 1) // the first press only selects the item
		if b.UI.Meeting.SelectedItemID != "i4" || len(b.Fake.RecordedCalls) > 0 {
			t.Fatalf("selected %q", b.UI.Meeting.SelectedItemID)
		}

		b.EditCell(digitalPlan, 1, " Đề án  06 ")
		desktest.AdvanceTime(time.Second)
		b.EditCell("Đề án 06", 3, "nhiều")
		if !b.ShowsText(i18n.T("desk.minutes_range", meeting.MaxMinutes)) {
			t.Error("no error for invalid minutes")
		}

		b.PressKeys(fyne.KeyEscape)
		b.EditCell("Đề án 06", 3, "45")
		b.PressCell("Đề án 06", presenterColumn)
		b.PickOption("Lê Thu Hà")
		b.UI.Undo()

		changed := func(reporter meeting.PersonID, minutes int) meeting.ChangeItem {
			return meeting.ChangeItem{
				ID:      "i4",
				Type:    meeting.ItemDiscuss,
				Minutes: minutes,
				Details: meeting.ItemDetails{Title: "Đề án 06", Unit: "Sở Khoa học và Công nghệ", Reporter: reporter},
			}
		}

		b.AssertCalls(changed("", 25), changed("", 45), changed("ha", 45), changed("", 45))
	})
}

// Vietnamese input programs such as UniKey replace a letter by sending Backspace and the new letter.
func TestInlineEditorSurvivesRemoteChangesWhileTyping(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.selectItem("i4")
		b.PressCell(digitalPlan, 1)
		test.Type(b.Canvas.Focused(), " xa")
		b.Fake.View.Items[3].Unit = "Sở Y tế"
		b.Host.Refresh()
		b.PressKeys(fyne.KeyBackspace)
		test.Type(b.Canvas.Focused(), "ã")
		b.PressEnter()
		b.AssertCalls(itemChange("i4", digitalPlan+" xã", "Sở Y tế", 25))
	})
}

func TestAgendaTableWithKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
		alt := func(key fyne.KeyName) {
			b.UI.agenda.table.TypedShortcut(&desktop.CustomShortcut{KeyName: key, Modifier: fyne.KeyModifierAlt})
		}
		b.Canvas.Focus(b.UI.agenda.table)
		b.PressKeys(fyne.KeyDown, fyne.KeyDown) // over the first item's document
		alt(fyne.KeyUp)
		b.PressKeys(fyne.KeyDown)
		alt(fyne.KeyDown)
		b.PressKeys(fyne.KeyDelete)
		b.PressButton(i18n.T("common.remove"))
		b.PressKeys(fyne.KeyEnd, fyne.KeyDelete)
		b.PressButton(i18n.T("desk.delete_item"))
		b.AssertCalls(meeting.MoveItem{ID: "i2", Before: "i1"}, meeting.MoveDocument{Item: "i2", Document: "b"},
			meeting.RemoveDocument{Item: "i2", Document: "b"}, meeting.RemoveItem{ID: "i6"})
	})
}

func TestDetailsChangeThePresenterAndTheUnit(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard(digitalPlan)
		b.OpenDropDown(i18n.T("desk.item_unit"))
		b.PickOption("Sở Y tế")
		b.OpenDropDown(i18n.T("desk.item_presenter"))
		b.PickOption("Trần Anh Tuấn")
		if i := b.Fake.View.Items[3]; i.Unit != "Sở Y tế" || i.ReporterID != "tuan" {
			t.Errorf("calls = %q", b.Fake.RecordedCalls)
		}
	})
}

func TestQuickAddKeepsFocusForNextItem(t *testing.T) {
	suite.Run(t, desktest.EmptyMeetingView(), func(b harness) {
		b.Canvas.Focus(b.TextFieldAt(0).Focusable())
		for _, title := range []string{"Khai mạc", "Bế mạc"} {
			test.Type(b.Canvas.Focused(), title)
			b.Fake.View.Items = append(b.Fake.View.Items, desktest.SampleItem(title, "1", title, "", 0))
			b.PressEnter()
		}
		b.AssertCalls("add Khai mạc|||other|0|false|[]", "add Bế mạc|||other|0|false|[]")
	})
}

func pasteSampleAgenda(b harness) {
	fyne.CurrentApp().Clipboard().SetContent("STT\tThời gian\tNội dung\tNgười trình bày\r\n" +
		"1\t8h00 - 8h20\tBáo cáo thu ngân sách\tĐ/c Lê Thu Hà\r\n1.1\t8h20 - 8h30\tThu từ đất\tSở Tài chính\r\n\t8h30 - 8h45\tNghỉ giải lao\t\r\n" +
		"2\t8h45 - 9h\t" + digitalPlan + "\t\r\n3\t9h - 9h30\tKế hoạch Tết\tÔng Vũ Nam\r\n")
	b.UI.openPastePage()
}

// The break and the item that is already on the agenda are not ticked.
func TestPasteAgenda(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		pasteSampleAgenda(b)
		b.PressCell(i18n.T("desk.presenter_unknown", "Ông Vũ Nam"), 1)
		b.PickOption("Trần Anh Tuấn")
		b.PressCell("Kế hoạch Tết", 0)
		test.Type(b.Canvas.Focused(), " 2027") // not confirmed with Enter
		b.PressButton(i18n.N("desk.add_items", 3))
		b.UI.Undo()

		b.AssertCalls(
			"add Báo cáo thu ngân sách||ha|report|20|false|[]",
			"add Thu từ đất|Sở Tài chính|ha|discuss|10|false|[] in new",
			"add Kế hoạch Tết 2027||tuan|discuss|30|false|[]",
			meeting.RemoveItem{ID: "new"},
			meeting.RemoveItem{ID: "new"},
			meeting.RemoveItem{ID: "new"},
		)
	})
}

func TestRefusedPasteKeepsPageOpen(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		pasteSampleAgenda(b)
		b.Fake.ErrToReturn = device.NewError("too_many")
		b.PressButton(i18n.N("desk.add_items", 3))
		if b.Host.Stack.Depth() != 1 || !b.ShowsText(i18n.Refusal("too_many")) || len(b.Fake.RecordedCalls) != 1 {
			t.Errorf("depth %d, calls %q", b.Host.Stack.Depth(), b.Fake.RecordedCalls)
		}
	})
}

func TestKindOfANewItemFollowsItsTitleUntilItIsChosen(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		for _, choice := range []string{"", "desk.kind_report"} {
			b.UI.openNewItem()
			if choice != "" {
				b.OpenDropDown(i18n.T("desk.item_kind"))
				b.PickOption(i18n.T(choice))
			}
			b.TextFieldAt(0).SetText("Phiên chất vấn")
			b.PressButton(i18n.T("common.add"))
		}
		b.AssertCalls("add Phiên chất vấn|||questions|0|false|[]", "add Phiên chất vấn|||report|0|false|[]")
	})
}
