package screen

import (
	"context"
	"io"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Actions is the interface through which the screens use the client. Of adapts a *controller.Controller to it. No
// method blocks on the network or the disk. A returned code is a refusal code; "" means that the command was accepted.
type Actions interface {
	pane.DraftStore
	Stage() device.Stage

	Rooms() device.RoomsView
	ChooseRoom(key string)
	EnterAddress(text string) (code string)
	ForgetRoom(key string)
	LeaveRoom()

	SignIn() device.SignInView
	ConfirmKeyCode()
	SignInAs(person meeting.PersonID, pin string, shared bool)
	TakePINResets() []protocol.PINReset
	SignOut()
	// Wake retries the connection immediately.
	Wake()
	DismissRestoreReport()
	Unsent() votes.UnsentCounts
	SetPIN(person meeting.PersonID, old, pin string, done func(code string))

	Meetings() agenda.MeetingsView
	// SwitchRoom switches to another room (tenant) to open one of its meetings. done receives "" on success, or a
	// refusal code.
	SwitchRoom(to protocol.OtherRoom, meeting string, done func(code string))
	OpenMeeting(id string)
	LeaveMeeting(id string)
	Meeting(id string) agenda.MeetingView
	ToRead() agenda.ToReadView
	// SubmissionsDue returns the agenda items for which the user must submit documents.
	SubmissionsDue() []admin.SubmissionDueRow
	SubmitDocument(id string, item meeting.ItemID, f admin.File)
	WithdrawSubmission(id, item, paper string, done func(code string))
	// TakeoverCandidates returns the meetings of other secretaries that the user can take over.
	TakeoverCandidates() []admin.TakeoverCandidate
	TakeOverMeeting(id string, done func(code string))
	CancelUpload(upload string)
	RetryUpload(upload string)
	MarkMeetingSeen(id string)
	AnswerInvitation(id string, a meeting.GiveRSVP) (code string)
	CheckIn(id string) (code string)
	Attendance(id string) rollcall.AttendanceView
	RecordPresence(id string, who meeting.PersonID, as attendance.Presence) (code string)
	MarkAllPresent(id string) (code string)
	Seats(id string) rollcall.SeatsView
	ArrangeSeats(id string, a meeting.ArrangeSeats) (code string)
	SeatCards(id string, done func(data []byte, code string))
	AssignSeat(id string, g meeting.AssignSeat) (code string)
	AttendanceReport(id, form string, done func(data []byte, code string))
	GeneratedDocument(id, paper, form string, item meeting.ItemID, done func(data []byte, code string))
	GeneratedText(id, paper string, item meeting.ItemID, done func(t protocol.ReportText, code string))
	EditGeneratedText(id, paper string, item meeting.ItemID, c protocol.PassageChange, done func(t protocol.ReportText, code string))
	Templates(id string, done func(forms []protocol.ReportTemplate, code string))
	SaveTemplate(paper, name string, open func() (io.ReadCloser, error), done func(code string))
	DeleteTemplate(paper string, done func(code string))
	Projector() chair.ProjectorView
	// ChairAbsence returns a meeting that nobody is running and that the user can continue with GoOn.
	ChairAbsence() chair.ChairAbsence
	ContinueWithoutChair(a chair.ChairAbsence) (code string)
	// PendingGuestCall returns the agenda item for which the user is called into the room. ComeIn confirms that the
	// user has entered.
	PendingGuestCall() rollcall.GuestCall
	AcceptGuestCall(to rollcall.GuestCall) (code string)

	Reader(id string) reader.ReaderView
	TurnPage(id string, delta int) (code string)
	ShowPage(id string, page int) (code string)
	OpenDocument(id string, item meeting.ItemID, doc meeting.DocumentID, version, page int) (code string)
	BackToPresenter(id string)
	PresentThis(id string) (code string)
	PresentNewest(id string) (code string)
	RequestPresenter(id string) (code string)
	WithdrawPresenterRequest(id string) (code string)
	TakePresenter(id string) (code string)
	Recall(id string) (code string)
	HoldFollowers(id string, on bool) (code string)
	ShareViewport(id string, top, height float64)

	// Search starts a text search in the documents of a meeting. Found returns the results so far.
	Search(id string, in reader.SearchScope, typed string) (code string)
	SearchResults(id string) reader.SearchView
	// FindMeetings starts a text search in all meetings. FindMore loads more results, and MeetingsFound returns the
	// results so far.
	FindMeetings(in reader.MeetingFilter, typed string) (code string)
	FindMoreMeetings()
	MeetingSearchResults() reader.MeetingSearchView
	// Units returns the organizational units of the people in the roster.
	Units() []string

	// LeaveReader saves the reading position, which LastPage returns on any of the user's devices. GoBack and
	// GoForward move through the reading history.
	LeaveReader(id string)
	// DocumentRotation returns the rotation of a document on this device, in clockwise quarter turns. TurnDocument
	// adds one quarter turn.
	DocumentRotation(hash string) int
	RotateDocument(hash string)
	LastPage(id string, item meeting.ItemID, doc meeting.DocumentID) int
	// OpenNewest opens the newest version of the current document at the page that has the text of the current page.
	OpenNewest(id string) (code string)
	GoBack(id string) (code string)
	GoForward(id string) (code string)
	ToggleBookmark(id string) (code string)
	Bookmarks(id string) []reader.Bookmark

	InkActions
	FloorActions
	QuestionActions
	MinutesActions
	ConclusionActions
	ServiceCallActions
	TaskActions
	TaskReportActions

	// Versions returns the versions of a document, oldest first. InkAt returns the annotations at a position, for
	// display only.
	Versions(id string, item meeting.ItemID, doc meeting.DocumentID) (title string, all []reader.VersionRow)
	InkAt(id string, at agenda.Position) annotations.InkView
	// PageMapping maps each page of an older version to the page of the newer version with the same text, or to 0 if
	// there is none.
	PageMapping(id string, item meeting.ItemID, doc meeting.DocumentID, old, now int) (pages []int, known bool)

	// Document returns the pages of a document version. The result is nil while loading, or nil with a refusal code on
	// failure.
	Document(id string, item meeting.ItemID, hash string) (d Document, code string)
}

// Document is the source of a page view, extended with the outline, signatures and text of the document.
type Document interface {
	pageview.Source
	Hash() string
	Outline() []protocol.OutlineEntry
	// MayCopy reports whether the author of the document allows copying its text.
	MayCopy() bool
	// Signatures returns the digital signatures, earliest first.
	Signatures() []protocol.Signature
	// Text returns the words of a page with their positions. It may block on the network.
	Text(ctx context.Context, page int) (protocol.PageText, error)
}

var _ pageview.HighResSource = (*reader.Document)(nil)

// NewActions adapts a controller to the Actions interface.
func NewActions(c *controller.Controller) Actions { return controllerActions{c} }

type controllerActions struct{ *controller.Controller }

// Document returns a nil interface, not a typed nil pointer, while the document is not available.
func (d controllerActions) Document(id string, item meeting.ItemID, hash string) (Document, string) {
	doc, code := d.Controller.Document(id, item, hash)
	if doc == nil {
		return nil, code
	}
	return doc, code
}

// TaskDocument is like Document, for a file attached to a task.
func (d controllerActions) TaskDocument(id task.ID, hash string) (Document, string) {
	doc, code := d.Controller.TaskDocument(id, hash)
	if doc == nil {
		return nil, code
	}
	return doc, code
}

// Preferences holds the user's display settings on this device.
type Preferences struct {
	Language i18n.Language
	Mode     theme.Mode
	Scale    float32 // theme.MinScale to theme.MaxScale
	Paper    pageview.ColorMode
	// Layout is the page layout: OnePage, TwoPages or Rolling. With Cover, the two-page layout shows the first page
	// alone.
	Layout pageview.PageLayout
	Cover  bool
	// LeftHand mirrors palettes, side columns and page buttons. Still disables animations.
	LeftHand, Still bool
	// Contrast enables the high-contrast theme, with strong lines and black or white text.
	Contrast bool
}
