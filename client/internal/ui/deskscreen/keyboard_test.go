package deskscreen

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// focusCard focuses the card with the given title.
func (b harness) focusCard(title string) {
	b.t.Helper()
	for _, x := range findAll[*widget.Card](b.c) {
		if x.Data().Title == title {
			b.c.Focus(x)
			return
		}
	}
	b.t.Fatalf("no row %q", title)
}

// pressEnter sends the Enter key to the focused widget.
func (b harness) pressEnter() {
	b.t.Helper()
	f := b.c.Focused()
	if f == nil {
		b.t.Fatal("nothing has the keyboard")
	}
	f.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
}

// focusedTitle returns the title of the focused card, or "".
func (b harness) focusedTitle() string {
	if c, ok := b.c.Focused().(*widget.Card); ok {
		return c.Data().Title
	}
	return ""
}

// The focus is restored even if the page below was rebuilt meanwhile.
func TestFocusIsRestoredAfterClosingPage(t *testing.T) {
	uitest.RequireDesktop(t)
	withDesk(t, "m", draftView(), func(b harness) {
		b.focusCard(i18n.T("desk.people"))
		b.pressEnter()
		if b.c.Focused() != nil {
			t.Errorf("what is no longer seen has the keyboard: %T", b.c.Focused())
		}
		b.focusCard("Trần Anh Tuấn")
		b.pressEnter()
		b.tapIconButton(i18n.T("role.secretary")) // the list below has been rebuilt
		b.press(i18n.T("common.done"))
		b.wantCalls("participant tuan [secretary] true ")
		if b.focusedTitle() != "Trần Anh Tuấn" {
			t.Errorf("the keyboard is at %q, %T", b.focusedTitle(), b.c.Focused())
		}
		b.s.Back()
		if b.focusedTitle() != i18n.T("desk.people") {
			t.Errorf("on the desk the keyboard is at %q", b.focusedTitle())
		}
	})
}

func TestFocusSurvivesRemoteChanges(t *testing.T) {
	uitest.RequireDesktop(t)
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.openPeople()
		b.focusCard("Lê Thu Hà")
		b.r.view.People = append(b.r.view.People[:0:0], b.r.view.People[1:]...)
		b.s.Refresh()
		if b.focusedTitle() != "Lê Thu Hà" {
			t.Errorf("the keyboard is at %q", b.focusedTitle())
		}
		b.r.view.People = append(b.r.view.People[:1:1], b.r.view.People[2:]...)
		b.s.Refresh()
		if b.focusedTitle() != "Đỗ Thị Lan" { // the row that took her position
			t.Errorf("the keyboard is at %q", b.focusedTitle())
		}
	})
}

func TestAssignFilesByKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.openAssignPage(append(manyFiles[:5:5], admin.File{Name: "scan0002.pdf", Size: -1}), "", nil)
		b.focusCard("scan0001.pdf")
		b.pressEnter()
		b.focusCard("Công tác nhân sự")
		b.pressEnter()
		if b.focusedTitle() != "scan0001.pdf" {
			t.Errorf("the keyboard is at %q", b.focusedTitle())
		}
		b.press(i18n.N("desk.files_send", 5))
		if n := len(b.r.calls); n != 5 {
			t.Errorf("%d files were sent", n)
		}
	})
}

func TestFocusMovesToNextItemAfterDelete(t *testing.T) {
	uitest.RequireDesktop(t)
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.selectItem("i4")
		for _, x := range findAll[*widget.IconButton](b.c) {
			if x.Word() == i18n.T("common.delete") {
				b.c.Focus(x)
			}
		}
		b.pressEnter()
		b.press(i18n.T("desk.delete_item"))
		b.r.view.Items = append(b.r.view.Items[:3:3], b.r.view.Items[4:]...)
		b.s.Refresh()
		if x, ok := b.c.Focused().(*widget.IconButton); !ok || x.Word() != i18n.T("common.delete") {
			t.Errorf("the keyboard is at %T", b.c.Focused())
		}
		b.wantCalls("remove i4")
	})
}

// Tab never focuses an invisible widget and skips disabled ones.
func TestTabFocusIsAlwaysVisible(t *testing.T) {
	uitest.RequireDesktop(t)
	withSizedDesk(t, "m", draftView(), fyne.NewSize(1280, 480), func(b harness) {
		b.s.desk.selectItem("i2")
		d := fyne.CurrentApp().Driver()
		for range 60 {
			test.FocusNext(b.c)
			o, ok := b.c.Focused().(fyne.CanvasObject)
			if !ok {
				t.Fatal("nothing has the keyboard")
			}
			at := d.AbsolutePositionForObject(o)
			if at.Y < 0 || at.Y+o.Size().Height > 480+1 {
				t.Errorf("the keyboard is out of sight at %T: %v", o, at)
			}
			if x, ok := o.(fyne.Disableable); ok && x.Disabled() {
				t.Errorf("the keyboard is at what cannot be pressed: %T", o)
			}
		}
	})
}
