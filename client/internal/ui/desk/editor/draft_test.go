package editor

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
)

// restartEditor returns a new editor for the same device, as after an app restart.
func restartEditor(b harness) harness {
	return suite.ShowInWindow(b.T, b.Fake, desktest.LightTheme, desktest.WideWindowSize)
}

func TestNewItemDraftSurvivesRestart(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openNewItem()
		b.TextFieldAt(0).SetText("Phương án sắp x")
		b = restartEditor(b)
		b.UI.addSubItem(b.Fake.View.Items[0])
		if got := b.TextFieldAt(0).Text(); got != "" {
			t.Errorf("the draft %q appears in another form", got)
		}

		b.Host.Stack.HandleEscape()
		b.UI.openNewItem()
		if got := b.TextFieldAt(0).Text(); got != "Phương án sắp x" {
			t.Fatalf("restored draft = %q", got)
		}

		b.TextFieldAt(0).SetText("Phương án sắp xếp")
		b.PressButton(i18n.T("common.add"))
		if len(b.Fake.TextsByName) != 0 {
			t.Errorf("drafts remain after adding: %v", b.Fake.TextsByName)
		}
	})
}

// After a restart, the form restores unsaved and invalid input, unless another user has changed that field meanwhile.
func TestUnsavedInputSurvivesRestart(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.TextFieldAt(0).SetText("Báo cáo quý")
		b.TextFieldAt(2).SetText("một giờ")
		b = restartEditor(b)
		b.Fake.View.Items[0].Title = "Báo cáo của người khác"
		b.Host.Refresh()
		b.UI.editItem(b.UI.Meeting.View.Items[0])
		if title, minutes := b.TextFieldAt(0).Text(), b.TextFieldAt(2).Text(); title != "Báo cáo của người khác" || minutes != "một giờ" {
			t.Errorf("%q, %q", title, minutes)
		}

		b.TextFieldAt(2).SetText("60")
		b.PressButton(i18n.T("common.done"))
		if len(b.Fake.TextsByName) != 0 {
			t.Errorf("drafts remain after saving: %v", b.Fake.TextsByName)
		}
	})
}
