package shell

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/votes"
	"phonghop/shared/domain/meeting"
)

// Options configures a Shell.
type Options struct {
	Preferences Preferences
	// SavePreferences stores changed preferences. If nil, they are lost on exit.
	SavePreferences func(Preferences)
	// Projector makes the window show the projector view.
	Projector bool
	// SingleRoom disables room selection, as in a browser.
	SingleRoom bool
	// Routes persists the user's location. If nil, every start begins at the meeting list.
	Routes RouteStore
	// Arrival is the content of the QR code that opened the app, if any.
	Arrival Arrival
	// Unencrypted is true if the connection uses plain HTTP. Every screen then shows a warning.
	Unencrypted bool
	// ToggleFullScreen toggles the browser's full-screen mode. It is nil where that is not supported.
	ToggleFullScreen func()
	// SystemNotify shows a system notification. It is nil where that is not supported.
	SystemNotify func(title, text string)
	// SaveFile lets the user save a file. done receives the error, or nil on success. It is nil where that is not
	// supported.
	SaveFile func(on fyne.Window, name string, data []byte, done func(error))
	// PickFiles lets the user choose local files; the list is empty if none was chosen. It is nil where there is no
	// file picker.
	PickFiles func(on fyne.Window, chosen func([]admin.File))
	Consoles  Consoles
}

// Arrival is the content of a QR code on a door or a seat: the meeting and, for a seat, its occupant. It only
// preselects them; the user must still sign in and check in.
type Arrival struct {
	Meeting string
	Person  meeting.PersonID // "" for the code on a door
	// Chosen is true if the meeting was tapped in the list of another room. It then opens even if it has ended.
	Chosen bool
}

// Console is a self-contained screen for the people who run or prepare a meeting.
type Console interface {
	// Object returns the content to show. It is called once.
	Object() fyne.CanvasObject
	// Refresh is called when the models, the language or the theme may have changed.
	Refresh()
	// Back goes one step back within the console and reports whether there was a step.
	Back() bool
	// Close stops the background work of the console.
	Close()
}

// Navigation holds the callbacks with which a console opens other screens.
type Navigation struct {
	// Leave returns to the screen that opened the console.
	Leave func()
	// Read opens a document of an agenda item. If doc is "", it opens the presented document or the item's document
	// list.
	Read func(meeting string, item meeting.ItemID, doc meeting.DocumentID)
	// Attendance opens the attendance list of a meeting.
	Attendance func(meeting string)
	// Conclusion opens the conclusion of an agenda item.
	Conclusion func(meeting string, item meeting.ItemID)
}

// Consoles holds the console constructors. A nil function means that the console is not available.
type Consoles struct {
	Chair func(meeting string, on fyne.Window, nav Navigation) Console
	// Desk creates the secretary's console. meeting is "" if none is selected yet.
	Desk func(meeting string, on fyne.Window, nav Navigation) Console
	// Machine creates the administration page for the server and the devices.
	Machine func(on fyne.Window, nav Navigation) Console
	// Ballot creates the overlay that covers all screens while the user is asked to vote. onViewDocument opens the
	// page that the vote refers to.
	Ballot func(on fyne.Window, onViewDocument func(votes.BallotView)) BallotOverlay
}

// Route is the user's location in the UI, saved so that a reopened window can return to it.
type Route struct {
	// Person is the user to whom the route belongs.
	Person meeting.PersonID `json:"person"`
	// Meeting is the open meeting, or "" for the meeting list.
	Meeting string `json:"meeting,omitempty"`
	// Reading is true if the reader is open. Apart is true if it shows a page other than the presented one; At is then
	// that page.
	Reading bool            `json:"reading,omitempty"`
	Apart   bool            `json:"apart,omitempty"`
	At      agenda.Position `json:"at,omitzero"`
}

// RouteStore persists the user's location for a window that may be restarted at any time, such as a browser tab.
type RouteStore interface {
	// Load returns the route saved by the previous run, and false if there is none.
	Load() (Route, bool)
	Save(s Route)
}
