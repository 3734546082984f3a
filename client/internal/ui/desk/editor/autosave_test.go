package editor

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// A field is saved when typing pauses or the focus moves. Invalid input is reported when the form is closed.
func TestFieldsAutosave(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.TextFieldAt(0).SetText("Báo cáo")
		b.AssertCalls()
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.AssertCalls(itemChange("i1", "Báo cáo", "Sở Tài chính", 40))
		b.Fake.RecordedCalls = nil
		b.TextFieldAt(0).SetText("Báo cáo quý")
		b.Canvas.Focus(b.TextFieldAt(1).Focusable())
		b.AssertCalls(itemChange("i1", "Báo cáo quý", "Sở Tài chính", 40))
		b.Fake.RecordedCalls = nil
		b.TextFieldAt(2).SetText("nhiều")
		b.TextFieldAt(1).SetText("Sở Y tế")
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.AssertCalls(itemChange("i1", "Báo cáo quý", "Sở Y tế", 40))
		b.PressButton(i18n.T("common.done"))
		if b.Host.Stack.Depth() != 1 || !b.ShowsText(i18n.T("desk.minutes_bad", meeting.MaxMinutes)) {
			t.Error("no error for the invalid field")
		}

		b.Host.Stack.HandleEscape()
		if b.Canvas.Overlays().Top() == nil {
			t.Error("input was discarded without confirmation")
		}
	})
}

// Two secretaries edit one agenda item at the same time. Each sees the other's changes, and neither loses what they
// typed.
func TestConcurrentItemEdits(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		test.Type(b.TextFieldAt(0).Focusable(), " - dự thảo")
		b.Fake.View.Items[0].Title = "Báo cáo khác"
		b.Fake.View.Items[0].Unit = "Sở Y tế"
		b.Host.Refresh()
		if got := b.TextFieldAt(1).Text(); got != "Sở Y tế" {
			t.Errorf("the remote unit is not shown: %q", got)
		}

		written := strings.TrimSpace(b.TextFieldAt(0).Text())
		if written == "Báo cáo khác" {
			t.Error("the remote change overwrote the input")
		}

		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(itemChange("i1", written, "Sở Y tế", 40))
	})

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressMenuItem(pageMenu, i18n.T("desk.edit_details"))
		b.TextFieldAt(2).SetText("Phòng họp C")
		b.Fake.View.Form.Title = "Phiên họp của người khác"
		b.Host.Refresh()
		if got := b.TextFieldAt(0).Text(); got != "Phiên họp của người khác" {
			t.Errorf("the remote title is not shown: %q", got)
		}
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(description("Phiên họp của người khác", "Phòng họp C"))
	})
}

func TestCloseSavesPendingInput(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.TextFieldAt(0).SetText("Báo cáo")
		b.Host.Close()
		b.AssertCalls(itemChange("i1", "Báo cáo", "Sở Tài chính", 40))
	})

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.PressButton(i18n.T("common.done"))
		b.Host.Close()
		b.AssertCalls()
	})
}

// Valid input is saved even if another field is invalid.
func TestBackSavesPendingInput(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.TextFieldAt(0).SetText("Báo cáo")
		b.Host.Stack.HandleEscape()
		b.AssertCalls(itemChange("i1", "Báo cáo", "Sở Tài chính", 40))
		if b.Host.Stack.Depth() != 0 {
			t.Error("the form is still open")
		}

		b.Fake.RecordedCalls = nil
		b.UI.editItem(b.Fake.View.Items[0])
		b.TextFieldAt(0).SetText("Báo cáo quý")
		b.TextFieldAt(2).SetText("nhiều")
		b.Host.Stack.HandleEscape()
		b.AssertCalls(itemChange("i1", "Báo cáo quý", "Sở Tài chính", 40))
		if b.Host.Stack.Depth() != 1 {
			t.Error("invalid input was discarded without confirmation")
		}
	})
}
