package editor

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// When a page closes, the keyboard focus returns to its previous place on the page below, even if that page was rebuilt
// in the meantime.
func TestFocusIsRestoredAfterClosingPage(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.ShowTab("agenda.people")
		people, _ := b.FindRow("Trần Anh Tuấn")
		b.Canvas.Focus(people)
		b.PressKeys(fyne.KeyDown, fyne.KeyReturn)
		b.TapIconButton(i18n.T("role.secretary")) // the list below has been rebuilt
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(meeting.SetParticipant{
			Participant: meeting.Participant{Person: "tuan", Roles: []meeting.Role{meeting.Secretary}, Member: true},
		})
		b.PressEnter()
		if b.Host.Stack.Depth() != 1 || !b.ShowsText("Trần Anh Tuấn") {
			t.Errorf("the focus is not on the same person: %T", b.Canvas.Focused())
		}
	})
}

// Tab never focuses an invisible widget and skips disabled ones.
func TestTabFocusIsAlwaysVisible(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.RunWithFake(t, desktest.NewFake(desktest.DraftMeetingView()), fyne.NewSize(1280, 480), func(b harness) {
		b.UI.selectItem("i2")
		d := fyne.CurrentApp().Driver()
		for range 60 {
			test.FocusNext(b.Canvas)
			o, ok := b.Canvas.Focused().(fyne.CanvasObject)
			if !ok {
				t.Fatal("nothing has the focus")
			}

			at := d.AbsolutePositionForObject(o)
			height := o.Size().Height
			if o == fyne.CanvasObject(b.UI.agenda.table) { // only the row under the cursor must be visible
				tops := b.UI.agenda.table.RowTops(o.Size().Width)
				at.Y, height = at.Y+tops[1], tops[2]-tops[1]
			}

			if at.Y < 0 || at.Y+height > 480+1 {
				t.Errorf("the focus is outside the window on %T: %v", o, at)
			}
			if x, ok := o.(fyne.Disableable); ok && x.Disabled() {
				t.Errorf("the focus is on a disabled widget: %T", o)
			}
		}
	})
}
