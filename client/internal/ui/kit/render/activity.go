package render

import "sync/atomic"

var hadInput atomic.Bool

// NoteInput records that the user has tapped, scrolled or typed. Fyne has no hook for all input, so the widgets that
// receive it call this function.
func NoteInput() { hadInput.Store(true) }

// TakeInput reports whether NoteInput was called since the previous call.
func TakeInput() bool { return hadInput.Swap(false) }

// HasInput returns what TakeInput would return.
func HasInput() bool { return hadInput.Load() }
