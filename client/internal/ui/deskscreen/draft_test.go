package deskscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
)

// restart returns a new screen for the same device, as after an app restart.
func (b harness) restart() harness {
	b.t.Helper()
	s, c := showScreen(b.t, b.r, "m", theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
	return harness{b.t, b.r, s, c}
}

func TestNewItemDraftSurvivesRestart(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.addItem()
		b.field(0).SetText("Phương án sắp x")
		b = b.restart()
		b.s.desk.addSubItem(b.r.view.Items[0])
		if got := b.field(0).Text(); got != "" {
			t.Errorf("%q stands in another form", got)
		}
		b.s.Back()
		b.s.desk.addItem()
		if got := b.field(0).Text(); got != "Phương án sắp x" {
			t.Fatalf("%q is left of what was written", got)
		}
		b.field(0).SetText("Phương án sắp xếp")
		b.press(i18n.T("common.add"))
		if len(b.r.Texts) != 0 {
			t.Errorf("it is added, and the device keeps %v", b.r.Texts)
		}
	})
}

// An autosaving form restores unsaved and invalid input, but never over another user's change.
func TestUnsavedInputSurvivesRestart(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.editItem(b.r.view.Items[0])
		b.field(0).SetText("Báo cáo quý")
		b.field(2).SetText("một giờ")
		b = b.restart()
		b.r.view.Items[0].Title = "Báo cáo của người khác"
		b.s.Refresh()
		b.s.desk.editItem(b.s.desk.view.Items[0])
		if title, minutes := b.field(0).Text(), b.field(2).Text(); title != "Báo cáo của người khác" || minutes != "một giờ" {
			t.Errorf("%q, %q", title, minutes)
		}
		b.field(2).SetText("60")
		b.press(i18n.T("common.done"))
		if len(b.r.Texts) != 0 {
			t.Errorf("all is saved, and the device keeps %v", b.r.Texts)
		}
	})
}

func TestPINIsNotStoredInDraft(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.openPINForm(b.r.people.People[0])
		b.field(0).SetText("918273")
		if len(b.r.Texts) != 0 {
			t.Errorf("the device keeps %v", b.r.Texts)
		}
	})
}
