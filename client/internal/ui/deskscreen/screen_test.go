package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// The copy form is prefilled with the original meeting's details and a later date. Documents are copied only if the
// user asks for them.
func TestCopyMeetingFromList(t *testing.T) {
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.from_earlier"))
		b.TapCard("Phiên họp thường kỳ tháng 10")
		if got := b.TextFieldAt(0).Text(); got != "Phiên họp thường kỳ tháng 11" {
			t.Errorf("title: %q", got)
		}
		b.TapIconButton(i18n.N("desk.copy_documents", 4))
		b.TextFieldAt(1).SetText("Phiên họp thường kỳ")
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls("open o", "copy o as Phiên họp thường kỳ tháng 11|Phiên họp thường kỳ|08:00 - 11:00 · Thứ Sáu, 27/11/2026|{[] true true true false}", "leave o", "open new")
		if b.UI.topEditor == nil || b.UI.topEditor.Meeting.ID != "new" || b.Host.Stack.Depth() != 1 {
			t.Errorf("the new meeting's editor is not open: %d pages", b.Host.Stack.Depth())
		}
	})
}

// The editor of the original meeting stays open below the editor of the copy. The meeting cannot be copied until its
// data has loaded.
func TestCopyThisMeeting(t *testing.T) {
	meetingSuite.Run(t, desktest.PublishedMeetingView(), func(b harness) {
		b.TapCard(i18n.T("desk.copy_this"))
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls("open m", "copy m as Phiên họp thường kỳ tháng 12|Phiên họp thường kỳ|08:00 - 11:30 · Thứ Hai, 28/12/2026|{[] true false true false}", "open new")
		b.Host.Stack.HandleEscape()
		if b.UI.topEditor != b.UI.rootEditor {
			t.Error("the source editor is not active after going back")
		}
		b.Fake.RecordedCalls = nil
		b.TapCard(i18n.T("desk.copy_this"))
		b.Fake.View.Exists = false
		b.Host.Stack.Refresh()
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls("open m")
	})
}

// The editor of a copied meeting opens on top of the meeting list or the original meeting's editor. The new editor must
// behave as the top page, although the page stack contains other pages below it.
func TestOpenEditorOnTopOfAnotherEditor(t *testing.T) {
	run := func(name string, check func(*testing.T, harness)) {
		t.Run(name, func(t *testing.T) {
			homeSuite.Run(t, desktest.PublishedMeetingView(), func(b harness) {
				b.TapCard("Phiên họp thường kỳ tháng 11")
				b.TapCard(i18n.T("desk.copy_this"))
				b.PressButton(i18n.T("desk.create"))
				b.Fake.View, b.Fake.RecordedCalls = desktest.DraftMeetingView(), nil
				b.UI.Refresh()
				check(t, b)
			})
		})
	}
	run("undo", func(t *testing.T, b harness) {
		undone := 0
		b.UI.topEditor.Meeting.RecordUndoStep(meetingedit.UndoStep{Undo: func() error { undone++; return nil }})
		b.UI.rulesPages.Open()
		if b.UI.Undo(); undone != 0 {
			t.Fatal("the shortcut reached a covered editor")
		}
		b.Host.Stack.HandleEscape()
		if b.UI.Undo(); undone != 1 {
			t.Error("the shortcut was ignored")
		}
	})
	run("missing documents", func(t *testing.T, b harness) {
		b.TapCard(i18n.N("desk.lacking", 3))
		if depth, item := b.Host.Stack.Depth(), b.UI.topEditor.Meeting.SelectedItemID; depth != 2 || item != "i4" {
			t.Errorf("%d pages with item %s selected, want 2 pages and item i4", depth, item)
		}
	})
}

// If the server refuses the whole copy, the form stays open. If it copies only a part, the new meeting opens and shows
// the error.
func TestRefusedMeetingCopy(t *testing.T) {
	meetingSuite.Run(t, desktest.PublishedMeetingView(), func(b harness) {
		b.TapCard(i18n.T("desk.copy_this"))
		b.Fake.ErrToReturn = device.NewError("too_many")
		b.PressButton(i18n.T("desk.create"))
		if b.UI.topEditor.Meeting.ID != "new" || b.UI.topEditor.Meeting.RefusalCode != "too_many" {
			t.Errorf("editor of %s shows refusal %q", b.UI.topEditor.Meeting.ID, b.UI.topEditor.Meeting.RefusalCode)
		}
	})
}

func TestRoomNameAutosaveAndUndo(t *testing.T) {
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.roomAdminPages.OpenRoster()
		b.PressButton(i18n.T("desk.name_room"))
		b.TextFieldAt(0).SetText("")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.TextFieldAt(0).SetText("Phòng họp B")
		b.UI.Close()
		b.AssertCalls("PUT /v1/room {Name:Phòng họp B}")
	})
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		was := b.Fake.Roster.RoomName
		b.UI.roomAdminPages.OpenRoster()
		b.PressButton(i18n.T("desk.name_room"))
		b.TextFieldAt(0).SetText("Phòng họp B")
		b.PressButton(i18n.T("common.done"))
		b.Fake.PendingCallbacks[0](nil)
		b.UI.Undo()
		b.Fake.PendingCallbacks[1](nil)
		b.AssertCalls("PUT /v1/room {Name:Phòng họp B}", "PUT /v1/room {Name:"+was+"}")
	})
}

func TestNewMeetingByKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.new_meeting"))
		if b.Canvas.Focused() != b.TextFieldAt(0).Focusable() {
			t.Fatal("the first field does not have the focus")
		}
		for i, text := range []string{"Giao ban tuần 49", "Giao ban", "Phòng họp B", "30-11-2026", "8h30", "11:00", ""} {
			if b.Canvas.Focused() != b.TextFieldAt(i).Focusable() {
				t.Fatalf("Tab does not lead to field %d", i)
			}
			test.Type(b.Canvas.Focused(), text)
			b.Canvas.(interface{ FocusNext() }).FocusNext()
		}
		b.Canvas.Focus(b.TextFieldAt(0).Focusable())
		b.Canvas.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		b.AssertCalls("open o", "create Giao ban tuần 49 08:30 - 11:00 · Thứ Hai, 30/11/2026", "leave o", "open new")
		if b.UI.topEditor == nil || b.Host.Stack.Depth() != 1 {
			t.Errorf("the new meeting's editor is not open: %d pages", b.Host.Stack.Depth())
		}
	})
}

func TestResponseAfterCloseIsIgnored(t *testing.T) {
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressButton(i18n.T("desk.roster"))
		b.PressButton(i18n.T("desk.name_room"))
		b.TextFieldAt(0).SetText("Phòng họp B")
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls("PUT /v1/room {Name:Phòng họp B}")
		b.UI.Close()
		b.Fake.PendingCallbacks[0](nil)
		if b.Host.Stack.Depth() != 2 {
			t.Error("a response was handled after Close")
		}
	})
}

func TestOnlyOwnMeetingsAreListed(t *testing.T) {
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		if b.ShowsText("Không phải thư ký ở đây") {
			t.Error("a meeting is listed that this person does not prepare")
		}
		b.TapCard("Phiên họp chuyên đề về đầu tư công")
		if !b.Host.Stack.HandleEscape() {
			t.Error("no way back to the list")
		}
		b.UI.DropFiles([]fyne.URI{storage.NewFileURI("/tmp/1.pdf")}) // no meeting is open any more
		b.AssertCalls("open n", "leave n")
	})
}

func TestCalendarOpensMeetings(t *testing.T) {
	const october, november = "Phiên họp thường kỳ tháng 10", "Phiên họp thường kỳ tháng 11"
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		uitest.TapText(b.Canvas, i18n.T("schedule.month"))
		b.PressButton(i18n.T("schedule.previous"))
		if b.ShowsText(november) {
			t.Error("October shows a meeting of late November")
		}
		uitest.TapText(b.Canvas, october)
		b.Host.Stack.HandleEscape()
		uitest.TapText(b.Canvas, i18n.T("schedule.week"))
		b.PressButton(i18n.T("schedule.today"))
		uitest.TapText(b.Canvas, november)
		b.AssertCalls("open o", "leave o", "open m")
	})
}

func TestConnectionStateIsShown(t *testing.T) {
	offline := desktest.DraftMeetingView()
	offline.Status.ConnState = session.ConnOffline
	meetingSuite.Run(t, offline, func(b harness) {
		if !b.ShowsText(i18n.T("desk.offline")) {
			t.Error("no offline banner in the editor")
		}
	})
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		if b.ShowsText(i18n.T("desk.offline")) {
			t.Error("offline banner while connected")
		}
		b.Fake.MeetingList.Status.ConnState = session.ConnOffline
		b.Fake.Roster.Status.ConnState = session.ConnOffline
		b.Host.Refresh()
		if !b.ShowsText(i18n.T("desk.offline")) {
			t.Error("no offline banner on the meeting list")
		}
		b.PressButton(i18n.T("desk.roster"))
		if !b.ShowsText(i18n.T("desk.offline")) {
			t.Error("no offline banner on the roster")
		}
	})
}

// showMaintenanceAlerts shows all maintenance alerts at once.
func showMaintenanceAlerts(b harness) {
	b.Fake.MeetingList.Maintenance = agenda.MaintenanceAlerts{BackupMessageKey: "maintenance.backup_full", LastBackup: time.Date(2026, 12, 18, 3, 0, 0, 0, time.UTC),
		DamagedDocuments: 2, DamagedTitles: []string{"Phụ lục 1 Thu ngân sách", "Tờ trình 12/TTr-STC"}, BallotsLost: true, CertificateDeadline: time.Date(2027, 1, 30, 3, 0, 0, 0, time.UTC), LostTitles: []string{"Đề án chuyển đổi số", "Phiên họp đột xuất"}}
	b.Host.Refresh()
}

func showRecoverySheetAlert(b harness) {
	b.Fake.MeetingList.Maintenance = agenda.MaintenanceAlerts{RecoveryURL: "https://192.168.1.10:8443/recovery"}
	b.Host.Refresh()
}

func TestHomeOpensRoomPages(t *testing.T) {
	homeSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		for button, text := range map[string]string{"desk.roster": "desk.by_name", "lists.title": "lists.help", "rules.title": "rules.help"} {
			b.PressButton(i18n.T(button))
			if !b.ShowsText(i18n.T(text)) || !b.Host.Stack.HandleEscape() {
				t.Errorf("%s does not open its page", button)
			}
		}
	})
}

// The screen passes keyboard shortcuts and dropped files on to the meeting editor. The shortcuts are ignored while a
// form covers the editor.
func TestShortcutsAndDroppedFilesReachEditor(t *testing.T) {
	meetingSuite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapIconButton(i18n.T("desk.down"))
		b.PressButton(i18n.T("desk.add_item"))
		b.UI.Undo()
		b.AssertCalls(meeting.MoveItem{ID: "i1", Before: "i3"})
		b.Host.Stack.HandleEscape()
		b.UI.Undo()
		b.UI.Redo()
		b.UI.DropFiles([]fyne.URI{storage.NewFileURI("/tmp/a.pdf")})
		b.AssertCalls(meeting.MoveItem{ID: "i1", Before: "i3"}, meeting.MoveItem{ID: "i1", Before: "i2"},
			meeting.MoveItem{ID: "i1", Before: "i3"}, "attach a.pdf to i1")
	})
}
