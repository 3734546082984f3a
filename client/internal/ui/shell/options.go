package shell

import (
	"io"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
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
	// SaveFile lets the user save a file and says where it is. done receives the error, or nil on success. It is nil where that is not
	// supported.
	SaveFile func(window fyne.Window, name string, data []byte, done func(error))
	// SaveStream is like SaveFile, for content that is not in memory; see filepicker.FileDialogs.SaveStream. If it is
	// nil, no exports are offered. A browser uses DownloadURL instead, which is nil elsewhere.
	SaveStream  func(name string, write func(w io.WriteCloser, written func(error)), done func(error))
	DownloadURL func(name, url string)
	// PickFiles lets the user choose one local file or, if multiple is true, several; the list is empty if none was
	// chosen. It is nil where there is no file picker.
	PickFiles func(multiple bool, onChosen func([]desk.File))
	Consoles  ConsoleConstructors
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

// Console is a control screen for the people who prepare a meeting. Its constructor sets the base page
// of NavigationCallbacks.Stack.
type Console interface {
	// Refresh is called when the models, the language or the theme may have changed.
	Refresh()
	// Close stops the background work of the console.
	Close()
}

// MeetingDesk holds the tabs with which a secretary prepares a meeting.
type MeetingDesk interface {
	Console
	UndoRedoHandler
	// Tabs returns the tabs for the agenda, the participants and the invitation.
	Tabs() (agenda, people, invitation pane.Tab)
	// NextStep returns the next step before or during the sitting, or the zero value.
	NextStep() pane.Step
	// Menu returns the rare actions on the meeting.
	Menu() []widget.MenuItem
}

// NavigationCallbacks holds the callbacks with which a console opens other screens.
type NavigationCallbacks struct {
	// Stack is the window's page stack.
	Stack *pane.Stack
	// Leave returns to the screen that opened the console.
	Leave func()
	// OpenDocument opens a document of an agenda item. If doc is "", it opens the presented document or the item's
	// document list.
	OpenDocument func(meetingID string, item meeting.ItemID, doc meeting.DocumentID)
	// OpenOfficial shows an official document of a meeting with the user's next step.
	OpenOfficial func(meetingID string, ref meeting.OfficialRef)
	// OpenNewMeeting shows a meeting that the user has just created. err is set if a copy is incomplete.
	OpenNewMeeting func(meetingID string, err error)
	// ShowPoll replaces the editor of a poll with its page.
	ShowPoll func(id string)
	// Update redraws whatever has changed in the window.
	Update func()
	// Header and IsCompact are the methods of Shell.
	Header    func(widget.PageHeader) fyne.CanvasObject
	IsCompact func() bool
	// OpenOfficeExport opens the download of the whole office's content. It is nil if the device cannot save it.
	OpenOfficeExport func()
	// OpenPlace is the method of Shell.
	OpenPlace func(PlaceID) bool
	// OpenMeeting opens a meeting's page.
	OpenMeeting func(meetingID string)
	// OpenFile opens a single file in the reader.
	OpenFile func(title string, file session.DocumentRef)
}

// ConsoleConstructors holds the console constructors. A nil function means that the console is not available.
type ConsoleConstructors struct {
	// Poll creates the editor of a poll, or of a new one if id is "".
	Poll func(id string, nav NavigationCallbacks) Console
	// NewMeeting opens the form for a new meeting on host; see NavigationCallbacks.OpenNewMeeting. With isCopy, the user first
	// chooses an earlier meeting.
	NewMeeting func(host *pane.Host, isCopy bool, nav NavigationCallbacks)
	// MeetingDesk creates the secretary's part of a meeting's page. It calls show to bring one of its tabs to the front.
	// It accepts dropped files while isOnTop reports true.
	MeetingDesk func(meetingID string, window fyne.Window, nav NavigationCallbacks, show func(pane.Tab), isOnTop func() bool) MeetingDesk
	// Administration creates the place for all settings, with the given section open, or the first for "". The console has
	// a method Section() string, which names the section that is open later.
	Administration func(section string, window fyne.Window, nav NavigationCallbacks) Console
	// AdministrationSections lists the sections that a user may open, the main ones first.
	AdministrationSections func(agenda.MeetingsView) []Section
	// Statistics creates the screen with the statistics of meetings.
	Statistics func(nav NavigationCallbacks) Console
	// LoadDesk is set instead of the constructors above in a program that lacks them. It replaces the
	// running program with one that has them, which then opens the address.
	LoadDesk func(address string)
	// Ballot creates the overlay that covers all screens while the user is asked to vote. onViewDocument opens the
	// page that the vote refers to.
	Ballot func(window fyne.Window, onViewDocument func(votes.BallotView)) BallotOverlay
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
