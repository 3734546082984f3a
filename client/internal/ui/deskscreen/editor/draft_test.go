package editor

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
)

// restartEditor returns a new editor for the same device, as after an app restart.
func restartEditor(b harness) harness { return suite.Show(b.T, b.Fake, desktest.Light, desktest.Wide) }

func TestNewItemDraftSurvivesRestart(t *testing.T) {
	suite.Run(t, desktest.DraftView(), func(b harness) {
		b.UI.addItem()
		b.Field(0).SetText("Phương án sắp x")
		b = restartEditor(b)
		b.UI.addSubItem(b.Fake.View.Items[0])
		if got := b.Field(0).Text(); got != "" {
			t.Errorf("the draft %q appears in another form", got)
		}
		b.Host.Stack.Escape()
		b.UI.addItem()
		if got := b.Field(0).Text(); got != "Phương án sắp x" {
			t.Fatalf("restored draft = %q", got)
		}
		b.Field(0).SetText("Phương án sắp xếp")
		b.Press(i18n.T("common.add"))
		if len(b.Fake.Texts) != 0 {
			t.Errorf("drafts remain after adding: %v", b.Fake.Texts)
		}
	})
}

// An autosaving form restores unsaved and invalid input, but never over another user's change.
func TestUnsavedInputSurvivesRestart(t *testing.T) {
	suite.Run(t, desktest.DraftView(), func(b harness) {
		b.UI.editItem(b.Fake.View.Items[0])
		b.Field(0).SetText("Báo cáo quý")
		b.Field(2).SetText("một giờ")
		b = restartEditor(b)
		b.Fake.View.Items[0].Title = "Báo cáo của người khác"
		b.Host.Refresh()
		b.UI.editItem(b.UI.Meeting.View.Items[0])
		if title, minutes := b.Field(0).Text(), b.Field(2).Text(); title != "Báo cáo của người khác" || minutes != "một giờ" {
			t.Errorf("%q, %q", title, minutes)
		}
		b.Field(2).SetText("60")
		b.Press(i18n.T("common.done"))
		if len(b.Fake.Texts) != 0 {
			t.Errorf("drafts remain after saving: %v", b.Fake.Texts)
		}
	})
}
