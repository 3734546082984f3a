package screen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
)

// prompt is a panel that floats over the bottom edge of every screen while the user must be told something. It does
// not shift the layout, and it disappears when its condition ends.
type prompt[T comparable] struct {
	layer     *fyne.Container
	shown     T
	dismissed T // the value that the user postponed
}

func newPrompt[T comparable]() *prompt[T] { return &prompt[T]{layer: container.New(toastLayout{})} }

// update shows the panel for now, or hides it if now is the zero value. force rebuilds it even if now is unchanged, as
// after a language or theme change.
func (e *prompt[T]) update(now T, force bool, panel func(T) fyne.CanvasObject) {
	var nothing T
	if now == e.dismissed {
		now = nothing
	}
	if now == e.shown && !force {
		return
	}
	e.shown = now
	e.layer.Objects = nil
	if now != nothing {
		e.layer.Objects = []fyne.CanvasObject{panel(now)}
	}
	e.layer.Refresh()
}
