// Command empty is the least that the toolkit shows: a window with one word. The
// client's first visit is measured beside it.
package main

import (
	"fyne.io/fyne/v2/app"
	"fyne.io/fyne/v2/widget"
)

func main() {
	w := app.NewWithID("empty").NewWindow("empty")
	w.SetContent(widget.NewLabel("Họp"))
	w.ShowAndRun()
}
