// Command empty is a minimal Fyne program: a window with one word. It is the baseline for the client's first-visit
// load time.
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
