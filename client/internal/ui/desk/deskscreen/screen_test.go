package deskscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

// The copy form is prefilled with the original meeting's details and a later date. Documents are copied only if the
// user asks for them.
func TestCopyMeetingFromList(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		startNewMeeting(b, true)
		if b.ShowsText("Không phải thư ký ở đây") {
			t.Error("a meeting is offered that this person does not prepare")
		}

		b.TapCard("Phiên họp thường kỳ tháng 10")
		if got := b.TextFieldAt(0).Text(); got != "Phiên họp thường kỳ tháng 11" {
			t.Errorf("title: %q", got)
		}

		b.TapIconButton(i18n.N("desk.copy_documents", 4))
		b.TextFieldAt(1).SetText("Phiên họp thường kỳ")
		b.PressButton(i18n.T("desk.create"))

		b.AssertCalls(
			"open o",
			"copy o as Phiên họp thường kỳ tháng 11|Phiên họp thường kỳ|08:00 - 11:00 · Thứ Sáu, 27/11/2026|{[] true true true false}",
			"leave o",
			"show new",
		)
	})
}

// The editor of the original meeting stays open below the editor of the copy. The meeting cannot be copied until its
// data has loaded.
func TestCopyThisMeeting(t *testing.T) {
	suite.Run(t, desktest.PublishedMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("desk.copy_this"))
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls(
			"open m",
			"copy m as Phiên họp thường kỳ tháng 12|Phiên họp thường kỳ|08:00 - 11:30 · Thứ Hai, 28/12/2026|{[] true false true false}",
			"show new",
		)

		b.Fake.RecordedCalls = nil
		b.PressMenuItem(pageMenu, i18n.T("desk.copy_this"))
		b.Fake.View.Exists = false
		b.Host.Stack.Refresh()
		b.PressButton(i18n.T("desk.create"))
		b.AssertCalls("open m")
	})
}

// If the server refuses the whole copy, the form stays open. If it copies only a part, the new meeting opens and shows
// the error.
func TestRefusedMeetingCopy(t *testing.T) {
	suite.Run(t, desktest.PublishedMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("desk.copy_this"))
		b.Fake.ErrToReturn = device.NewError("too_many")
		b.PressButton(i18n.T("desk.create"))
		if !slices.Contains(b.Fake.RecordedCalls, "show new too_many") {
			t.Errorf("calls = %q", b.Fake.RecordedCalls)
		}
	})
}

func TestNewMeetingByKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		startNewMeeting(b, false)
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
		b.AssertCalls("open o", "create Giao ban tuần 49 08:30 - 11:00 · Thứ Hai, 30/11/2026", "leave o", "show new")
	})
}
