// Package deskscreen connects the tabs of the secretary's desk (package editor) to a meeting's page and to the window. The parts of
// the editor share a meetingedit.Session.
//
// The done callbacks of the feature services are called later, on any goroutine. Requests without logic of their own are sent through
// a pane.Host.
package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/desk/editor"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
)

// Desk holds the tabs with which a secretary prepares a meeting. Use it only on the main goroutine.
type Desk struct {
	*editor.Editor
	drops   *fileDrops
	isOnTop func() bool
}

// New creates the desk of a meeting. show brings one of its tabs to the front, and isOnTop reports whether the meeting's page is the
// top screen. The caller must call Close.
func New(env shell.Env, meetingID string, show func(pane.Tab), isOnTop func() bool) *Desk {
	drops := shell.State[fileDrops](env.Shell)
	d := &Desk{Editor: editor.New(env, meetingID, show), drops: drops, isOnTop: isOnTop}

	drops.desks = append(drops.desks, d)
	env.Shell.Window.SetOnDropped(drops.handle)
	return d
}

// Close closes the editor. It does not remove the window's drop handler, because the window may already be destroyed when the program
// exits.
func (d *Desk) Close() {
	d.drops.desks = slices.DeleteFunc(d.drops.desks, func(other *Desk) bool { return other == d })
	d.Editor.Close()
}

// fileDrops passes the files that are dropped on the window to the open desk whose meeting is shown.
type fileDrops struct{ desks []*Desk }

func (f *fileDrops) handle(_ fyne.Position, files []fyne.URI) {
	if n := len(f.desks); n > 0 && f.desks[n-1].isOnTop() {
		f.desks[n-1].DropFiles(files)
	}
}
