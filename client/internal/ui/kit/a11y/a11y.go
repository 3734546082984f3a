// Package a11y makes the canvas accessible to screen readers in a browser.
//
// A Mirror walks the visible widgets and builds a Tree of roles, names and states. The start page's mirror.js turns the
// Tree into transparent HTML elements, and reports focus changes and presses back to the Mirror. Screens need no code
// for this: the widgets of package widget are described here, and other widgets implement Describer if their text is
// not enough. Native clients create no Mirror. Use the package only on the main goroutine.
package a11y

import "fyne.io/fyne/v2"

// Role is the kind of an element. mirror.js maps each role to an HTML element.
type Role string

// The roles. Only RoleDialog and RoleKeyboardArea contain other widgets.
const (
	RoleText     Role = "text"
	RoleHeading  Role = "heading"
	RoleButton   Role = "button"
	RoleTextBox  Role = "textbox"
	RolePassword Role = "password"
	// RoleKeypad is a password field that takes its keys from the canvas and opens no on-screen keyboard.
	RoleKeypad Role = "keypad"
	// RoleDialog is modal: while one is visible, the Tree contains nothing else.
	RoleDialog Role = "dialog"
	// RolePage is a page of a document.
	RolePage Role = "page"
	// RoleKeyboardArea is a widget that handles the arrow keys itself, such as a table.
	RoleKeyboardArea Role = "application"
)

// Toggle is the state of a button that can be on or off. It is empty for other buttons.
type Toggle string

// ToggleOf returns the Toggle for a state.
func ToggleOf(on bool) Toggle {
	if on {
		return "true"
	}
	return "false"
}

// Description is what a screen reader gets to know about a widget.
type Description struct {
	// Role is empty for a widget that only contains others.
	Role Role `json:"role"`
	// Name may be empty for a button, which is then named by its text, and for a dialog, which is named by its heading.
	Name     string `json:"name"`
	Value    string `json:"value,omitempty"` // of a field; a secret must be masked
	Help     string `json:"help,omitempty"`  // a field's help text or error
	Level    int    `json:"level,omitempty"` // of a heading, from 1
	Pressed  Toggle `json:"pressed,omitempty"`
	Disabled bool   `json:"disabled,omitempty"`
	Invalid  bool   `json:"invalid,omitempty"`
	// Status is spoken when it appears or changes, wherever the focus is. People nearby may hear it, so it must never
	// contain a secret choice or a PIN.
	Status string `json:"-"`
	// Content is the text of a page, in reading order.
	Content []Description `json:"-"`
}

// Describer is a widget that describes itself.
type Describer interface {
	Describe() Description
}

// Inert is a widget that is drawn, but whose content the user can neither read nor use.
type Inert interface{ Inert() }

// IsReachable reports whether o is visible and not Inert. o may be nil.
func IsReachable(o fyne.CanvasObject) bool {
	_, isInert := o.(Inert)
	return o != nil && o.Visible() && !isInert
}

// Loader is a widget with RolePage. Updates are postponed while it is loading, so that they do not delay a page turn.
type Loader interface {
	IsLoading() bool
}

// active is the open Mirror, or nil.
var active *Mirror

// Announce has a message spoken. It is for events that change no widget; see Description.Status for its limits.
func Announce(message string) {
	if active != nil {
		active.announcements = append(active.announcements, message)
		active.requestUpdate()
	}
}

// Invalidate reports that a Description has changed although nothing was repainted.
func Invalidate() {
	if active != nil {
		active.requestUpdate()
	}
}
