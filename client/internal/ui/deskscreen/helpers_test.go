package deskscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func itemID(s string) meeting.ItemID { return meeting.ItemID(s) }

// showScreen puts a Screen on a test canvas.
func showScreen(t *testing.T, r *fakeActions, id string, o theme.Options, size fyne.Size) (*Screen, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	s := New(r, id, fakeFiles{[]admin.File{{Name: "Báo cáo.pdf", Size: 1000}, {Name: "Phụ lục.pdf", Size: 2000}}}, Callbacks{})
	s.now = func() time.Time { return meetingStart.AddDate(0, 0, 1) }
	t.Cleanup(s.Close)
	w := test.NewTempWindow(t, s.Object())
	w.SetPadded(false)
	w.Resize(size)
	return s, w.Canvas()
}

// submitInvalidMeeting fills the open meeting form with invalid values and submits it.
func submitInvalidMeeting(s *Screen) {
	c := fyne.CurrentApp().Driver().CanvasForObject(s.Object())
	fields := findAll[*input.TextField](c)
	fields[3].SetText("31/02/2026")
	fields[4].SetText("8 giờ")
	fields[0].OnSubmitted("")
}

// findAll returns the visible objects of type T on a canvas, or in its top overlay if there is one.
func findAll[T fyne.CanvasObject](c fyne.Canvas) []T {
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}
	var out []T
	var walk func(o fyne.CanvasObject)
	walk = func(o fyne.CanvasObject) {
		if !o.Visible() {
			return
		}
		if t, ok := o.(T); ok {
			out = append(out, t)
		}
		switch o := o.(type) {
		case *fyne.Container:
			for _, child := range o.Objects {
				walk(child)
			}
		case fyne.Widget:
			for _, child := range test.WidgetRenderer(o).Objects() {
				walk(child)
			}
		}
	}
	walk(root)
	return out
}

func buttonLabels(c fyne.Canvas) []string {
	var out []string
	for _, b := range findAll[*widget.Button](c) {
		out = append(out, b.Label())
	}
	return out
}

// widgetTexts returns the texts that a widget displays.
func widgetTexts(w fyne.Widget) []string {
	var out []string
	for _, o := range test.WidgetRenderer(w).Objects() {
		if text, ok := o.(*widget.Text); ok {
			out = append(out, text.Text())
		}
	}
	return out
}
