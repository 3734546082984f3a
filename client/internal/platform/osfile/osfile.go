// Package osfile uses the desktop operating system to choose, open and print files. In the browser and mobile builds it
// has only the Dialog type and the errors.
package osfile

import (
	"errors"
	"sync/atomic"
)

// ErrCancelled means that the user closed a dialog without choosing.
var ErrCancelled = errors.New("the file dialog was cancelled")

// ErrUnavailable means that this system cannot do what was asked.
var ErrUnavailable = errors.New("not available on this system")

// BuiltinDialogEnvVar names the environment variable that turns the system's dialogs off if it is not empty.
const BuiltinDialogEnvVar = "PHONGHOP_BUILTIN_FILE_DIALOG"

// Kind is what a Dialog asks for.
type Kind int

// Dialog kinds.
const (
	OpenOne Kind = iota
	OpenMany
	Save // asks before it replaces a file
	Folder
)

// Dialog describes a file dialog.
type Dialog struct {
	Kind  Kind
	Title string
	// Folder is where the dialog starts, and Name is the proposed file name. Both may be empty.
	Folder, Name string
	// Extensions limits the listed files, for example to ".pdf", ignoring case. FilterName describes them.
	Extensions []string
	FilterName string
	// Parent is the owner window: an HWND on Windows, a window ID on X11, and otherwise 0.
	Parent uintptr
}

// Desktop does what Dialog.Show and Print ask of the operating system.
type Desktop interface {
	Show(d Dialog) (paths []string, err error)
	Print(name string, pdf []byte) (printed bool, err error)
}

var replacedDesktop atomic.Pointer[Desktop]

// ReplaceDesktop makes d show all dialogs and print all files, until restore is called. It is for tests.
func ReplaceDesktop(d Desktop) (restore func()) {
	previous := replacedDesktop.Swap(&d)
	return func() { replacedDesktop.Store(previous) }
}
