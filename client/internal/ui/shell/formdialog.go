package shell

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// FormDialog describes a short form.
type FormDialog struct {
	Title, SubmitLabel string
	// Objects are the fields and their explanations. The first text field gets the focus, except on a mobile device.
	Objects []fyne.CanvasObject
	// Submit reports whether the input was accepted. If not, it shows the reason under a field, and the dialog stays.
	Submit func() bool
}

// ShowForm shows a form in a dialog. Enter in a one-line field submits it, and Escape closes it.
func (s *Shell) ShowForm(f FormDialog) {
	column := widget.Column(theme.Gap, widget.NewText(f.Title, widget.StyleHeading))
	scroll := widget.NewScroll(widget.WithPadding(4, 4, column))
	dialog := widget.NewDialog(scroll, 600)
	dialog.OnTappedOutside = func() {} // such a tap is meant to close the keyboard

	submit := func() {
		if f.Submit() {
			dialog.Hide()
		} else {
			dialog.Refresh() // an error text changes the layout
		}
	}

	for _, o := range slices.Backward(f.Objects) {
		if field, ok := o.(*input.TextField); ok {
			field.OnSubmitted = func(string) { submit() }
			field.OnCancelled = dialog.Hide
			field.OnFocus(func() { scroll.KeepVisible(field) })
			if !render.IsPhoneOrTablet() {
				dialog.WithFocus(field)
			}
		}
	}

	column.Objects = append(column.Objects, f.Objects...)
	dialog.WithFooter(widget.NewCancelButton(dialog.Hide),
		widget.NewButton(f.SubmitLabel, widget.ButtonFilled, submit))
	dialog.ShowOn(s.Window.Canvas())
}
