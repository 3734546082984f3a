package pane

import (
	"time"

	"phonghop/client/internal/ui/kit/widget"
)

// Host contains what all pages of one screen need: the navigation stack, the screen's lifecycle, and access to the
// device. With a Host, the pages can be in packages that do not import each other. Use it only on the main goroutine.
type Host struct {
	Stack     *Stack
	Lifecycle *Lifecycle
	// Refresh updates the whole screen from its models.
	Refresh func()
	// Server sends the screen's requests. It may be nil if the screen makes none.
	Server Sender
	// Drafts stores unsaved form input. It may be nil if the screen has no forms.
	Drafts DraftStore
	// Save lets the user save a file, and says where it is. It calls done with the result, on any goroutine, but not
	// if the user cancels. Save is nil if the device cannot save files.
	Save func(name string, data []byte, done func(error))
	// Print is like Save, but prints a PDF. It is nil if the device cannot print.
	Print func(name string, pdf []byte, done func(error))
	// OpenForm is the open autosaving form, or nil.
	OpenForm interface{ Flush() bool }
}

// NewHost creates a Host with its own lifecycle. The caller must call Close.
func NewHost(stack *Stack, refresh func()) *Host {
	return &Host{Stack: stack, Lifecycle: NewLifecycle(), Refresh: refresh}
}

// Close saves the valid input of an open autosaving form and ends the lifecycle.
func (h *Host) Close() {
	if h.OpenForm != nil {
		h.OpenForm.Flush()
	}
	h.Lifecycle.End()
}

// Push opens a page of the screen.
func (h *Host) Push(v View) { h.Stack.Push(v) }

// Back closes the top page.
func (h *Host) Back() { h.Stack.Back() }

// Confirm shows a confirmation dialog and calls onConfirm if the user agrees.
func (h *Host) Confirm(confirmation widget.Confirmation, onConfirm func()) {
	if c := CanvasOf(h.Stack.Object()); c != nil {
		widget.NewConfirmDialog(confirmation, onConfirm).ShowOn(c)
	}
}

// MaxUndoSteps limits the length of the undo history.
const MaxUndoSteps = 200

// NoticeDuration is how long the notice about the user's latest edit stays visible. The notice contains an undo button.
const NoticeDuration = 10 * time.Second
