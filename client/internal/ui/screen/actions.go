package screen

import (
	"context"
	"io"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/controller"
	"phonghop/client/internal/device"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/client/internal/writing"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// Actions is the device as the screens need it; *controller.Controller is one, see Of. No method waits for network or
// disk. Those that return a code return a refusal code, "" where the wish was accepted.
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
	// Wake tries the connection at once.
	Wake()
	DismissRestoreReport()
	Unsent() voting.UnsentCounts
	SetPIN(person meeting.PersonID, old, pin string, done func(code string))

	Meetings() agenda.MeetingsView
	// SwitchRoom leads to a meeting of another room; done is told "" once one is there.
	SwitchRoom(to protocol.OtherRoom, meeting string, done func(code string))
	OpenMeeting(id string)
	LeaveMeeting(id string)
	Meeting(id string) agenda.MeetingView
	ToRead() agenda.ToReadView
	// SubmissionsDue are the items for which this person prepares the documents.
	SubmissionsDue() []preparing.SubmissionDueRow
	SubmitDocument(id string, item meeting.ItemID, f preparing.File)
	WithdrawSubmission(id, item, paper string, done func(code string))
	// TakeoverCandidates are the meetings that a secretary of the room can take over.
	TakeoverCandidates() []preparing.TakeoverCandidate
	TakeOverMeeting(id string, done func(code string))
	CancelUpload(upload string)
	RetryUpload(upload string)
	MarkMeetingSeen(id string)
	AnswerInvitation(id string, a meeting.GiveRSVP) (code string)
	CheckIn(id string) (code string)
	Attendance(id string) attending.AttendanceView
	RecordPresence(id string, who meeting.PersonID, as attendance.Presence) (code string)
	MarkAllPresent(id string) (code string)
	Seats(id string) attending.SeatsView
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
	Projector() running.ProjectorView
	// ChairAbsence is a meeting that nobody runs and that this person can help on; GoOn does so.
	ChairAbsence() running.ChairAbsence
	ContinueWithoutChair(a running.ChairAbsence) (code string)
	// PendingGuestCall is the item that this person is asked to come in to; ComeIn says that he is in.
	PendingGuestCall() attending.GuestCall
	AcceptGuestCall(to attending.GuestCall) (code string)

	Reader(id string) reading.ReaderView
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

	// Search looks for words in a meeting's documents; Found tells what it has found so far.
	Search(id string, in reading.SearchScope, typed string) (code string)
	SearchResults(id string) reading.SearchView
	// FindMeetings looks for words in all meetings, FindMore goes on; MeetingsFound tells what they have found so far.
	FindMeetings(in reading.MeetingFilter, typed string) (code string)
	FindMoreMeetings()
	MeetingSearchResults() reading.MeetingSearchView
	// Units are those of the room's people.
	Units() []string

	// LastPage is where a document was read last on any of one's devices; LeaveReader keeps it. GoBack and GoForward lead through the places read.
	LeaveReader(id string)
	// DocumentRotation is how far a document is turned for reading here, in quarters clockwise; TurnDocument turns it
	// a quarter further.
	DocumentRotation(hash string) int
	RotateDocument(hash string)
	LastPage(id string, item meeting.ItemID, doc meeting.DocumentID) int
	// OpenNewest goes on reading the newest version, where the words of this page are.
	OpenNewest(id string) (code string)
	GoBack(id string) (code string)
	GoForward(id string) (code string)
	ToggleBookmark(id string) (code string)
	Bookmarks(id string) []reading.Bookmark

	InkActions
	FloorActions
	QuestionActions
	NotingActions
	ConcludingActions
	CallActions
	TaskActions
	TaskOfficeActions

	// Versions lists what a document has been, oldest first; InkAt is what is written at a place, to be looked at.
	Versions(id string, item meeting.ItemID, doc meeting.DocumentID) (title string, all []reading.VersionRow)
	InkAt(id string, at agenda.Position) writing.InkView
	// PageMapping has for each page of an older version the newer one's with its words, 0 where none has.
	PageMapping(id string, item meeting.ItemID, doc meeting.DocumentID, old, now int) (pages []int, known bool)

	// Document gives the pages of a version of a document; nil while they are not known or, with a code, not to be had.
	Document(id string, item meeting.ItemID, hash string) (d Document, code string)
}

// Document is what a page view reads from, with the document's own table of contents.
type Document interface {
	widget.Source
	Hash() string
	Outline() []protocol.OutlineEntry
	// MayCopy reports whether its author allows to copy text out of it.
	MayCopy() bool
	// Signatures are its digital ones, the earliest first.
	Signatures() []protocol.Signature
	// Text is a page's words with their places; it may wait for the network.
	Text(ctx context.Context, page int) (protocol.PageText, error)
}

var _ widget.HighResSource = (*reading.Document)(nil)

// Of makes a controller what the screens need.
func Of(c *controller.Controller) Actions { return rooms{c} }

type rooms struct{ *controller.Controller }

// Document keeps a document that is not there yet a nil interface.
func (d rooms) Document(id string, item meeting.ItemID, hash string) (Document, string) {
	doc, code := d.Controller.Document(id, item, hash)
	if doc == nil {
		return nil, code
	}
	return doc, code
}

// TaskDocument is Document for a file of a task.
func (d rooms) TaskDocument(id task.ID, hash string) (Document, string) {
	doc, code := d.Controller.TaskDocument(id, hash)
	if doc == nil {
		return nil, code
	}
	return doc, code
}

// Preferences are what a person sets about the screens of this device.
type Preferences struct {
	Language words.Language
	Mode     theme.Mode
	Scale    float32 // theme.MinScale to theme.MaxScale
	Paper    widget.ColorMode
	// Layout is how the pages lie: OnePage, TwoPages or Rolling; with Cover the first of two pages side by side is alone.
	Layout widget.PageLayout
	Cover  bool
	// LeftHand mirrors palettes, side columns and page buttons; Still keeps everything from gliding.
	LeftHand, Still bool
	// Contrast is the look with strong lines and black or white text.
	Contrast bool
}
