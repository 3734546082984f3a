package shell

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/meeting"
)

// Options configures a Shell.
type Options struct {
	Preferences Preferences
	// SavePreferences stores changed preferences. If nil, they are lost on exit.
	SavePreferences func(Preferences)
	// ShowProjectorView makes the window show the projector view.
	ShowProjectorView bool
	// DisableRoomSelection disables room selection, as in a browser.
	DisableRoomSelection bool
	// Tab is the browser tab. If it is nil, the app always starts at home.
	Tab Tab
	// History is the browser's session history, or nil.
	History History
	// QRCodeTarget is the content of the QR code that opened the app, if any.
	QRCodeTarget QRCodeTarget
	// TappedPerson is the name that the user tapped on the browser's start page. The sign-in screen selects and clears it.
	TappedPerson meeting.PersonID
	// Unencrypted is true if the connection uses plain HTTP. Every screen then shows a warning.
	Unencrypted bool
	// ToggleFullScreen toggles the browser's full-screen mode. It is nil where that is not supported.
	ToggleFullScreen func()
	// ShowSystemNotification shows a system notification. It is nil where that is not supported.
	ShowSystemNotification func(title, text string)
	// DownloadURL makes a browser download a large file by itself. It is nil on other platforms.
	DownloadURL func(name, url string)
	// PDFEngine renders the pages that a browser prints. It is nil on other platforms.
	PDFEngine pdfrender.Engine
	// LoadDesk is set in a program that lacks the secretary's and the administrator's screens. It replaces the running program with
	// one that has them, which then opens the address.
	LoadDesk func(address string)
}

// QRCodeTarget is the content of a QR code on a door or a seat. It identifies a meeting and, for a seat, the person who
// sits there. The app only preselects that meeting and person. The user must still sign in and check in.
type QRCodeTarget struct {
	MeetingID string
	Person    meeting.PersonID // "" for the code on a door
	// OpenEvenIfEnded is true if the user chose the meeting from a list while connected to a different room. In that
	// case the meeting is opened even if it has ended.
	OpenEvenIfEnded bool
}

// SavedScreenLocation is the user's location in the UI, saved so that a reopened window can return to it.
type SavedScreenLocation struct {
	// Person is the user to whom the route belongs.
	Person meeting.PersonID `json:"person"`
	// Address is that of the open place or meeting tab. It is "" at home and in a meeting's reader.
	Address string `json:"address,omitempty"`
	// Meeting is the meeting whose reader is open, or "".
	Meeting string `json:"meeting,omitempty"`
	// IsReadingIndependently is true if the user reads the page at Position instead of following the presenter.
	IsReadingIndependently bool            `json:"is_reading_independently,omitempty"`
	Position               agenda.Position `json:"position,omitzero"`
	// Viewport is the zoom and scroll position of the reader.
	Viewport pageview.ViewportState `json:"viewport,omitzero"`
	// CheckIn is the meeting for which the start page was asking the user to check in, or "".
	CheckIn string `json:"check_in,omitempty"`
}

// Tab is a browser tab, which may be reloaded or discarded at any time.
type Tab interface {
	// Load returns the location that the previous run has saved or the start page shows, and false if there is none.
	Load() (SavedScreenLocation, bool)
	Save(s SavedScreenLocation)
	// IsCovered reports whether an HTML page or the stored picture still hides the window. Uncover ends that.
	IsCovered() bool
	Uncover()
	// StorePicture stores a part of the next frame, to cover the next run. It is not shown after until, unless that is zero.
	StorePicture(at fyne.Position, size fyne.Size, until time.Time)
	DeletePicture()
}

// History connects the screens to the browser's Back button and address bar.
type History interface {
	// Show records the number of open screens and the address of the top one.
	Show(depth int, address string)
	// TakeRequest returns the address that the user has asked for, as with a bookmark, once; otherwise "".
	TakeRequest() string
	// LoadPage calls load, which starts to load another page, when the history cannot cancel that.
	LoadPage(load func())
}
