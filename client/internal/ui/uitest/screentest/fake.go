package screentest

import (
	"fmt"
	"io"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/home/drafts"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations/consultationtest"
	"phonghop/client/internal/feature/office/library/librarytest"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/conclusions"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Fake implements every service interface of the screens. A test sets its models, and it records the commands that it
// receives.
type Fake struct {
	Held          protocol.HeldMail
	ErasableFiles protocol.ErasableFiles
	Erasures      protocol.Erasures

	IsIdle bool // CheckIdle locks the device
	// DocumentByHash, if set, returns the document for a content hash. The fake then uses it instead of its single
	// default document.
	DocumentByHash    func(hash string) display.Document
	SearchedMeetingID string // the meeting whose search results were read last
	PINResets         []protocol.PINReset
	uitest.FakeDraftStore
	UnsentCounts          votes.UnsentCounts
	DocumentQuarterTurns  int
	OnExportProgress      func(annotations.DownloadProgress)
	ExportFolder          annotations.DownloadFolder
	RequestedPINChanges   []string // requested PIN changes: person, old PIN, new PIN
	OnPINResult           func(error)
	OnRoomSwitchResult    func(err error) // completes a switch to another room
	CurrentSignInStage    device.SignInStage
	RoomsView             device.RoomsView
	SignInView            device.SignInView
	MeetingsView          agenda.MeetingsView
	MeetingView           agenda.MeetingView
	AttendanceView        rollcall.AttendanceView
	RecusalItems          []rollcall.RecusalItem
	ConnectedPeople       []string
	SeatsView             rollcall.SeatsView
	ProjectorView         chair.ProjectorView
	ReaderView            reader.View
	SearchView            reader.SearchView
	MeetingSearchView     reader.MeetingSearchView
	InOtherSitting        bool
	ParticipantRows       []speakers.Participant
	InvitedUnitRows       []speakers.InvitedUnit
	DebateView            speakers.Debate
	BookmarkRows          []reader.Bookmark
	LastPageRead          int
	Doc                   *FakeDocument
	DocumentLoadErr       error
	CommandErr            error // returned by commands
	InkView               annotations.InkView
	NoteSummary           annotations.Summary
	ReadVersion           int
	ChangesByOldHash      map[string]*protocol.Changes
	ChangesError          error
	VersionRows           []reader.VersionRow
	PageMappingToReturn   []int // result of PageMapping
	RecordedCommands      []string
	ReadingListView       agenda.ReadingListView
	UpdateEntries         []agenda.ReadingListEntry
	Refused               []drafts.RefusedText
	Submissions           []desk.SubmissionDueRow
	MeetingsToTakeOver    []desk.MeetingToTakeOver
	OfficialText          protocol.OfficialText
	CorrectionsView       minutes.CorrectionsView
	OrganizationUnitNames []string
	ChairAbsenceToReturn  chair.ChairAbsence
	GuestCall             rollcall.RequestForGuestToEnter
	FloorView             speakers.SpeakerQueueView
	QuestionsView         speakers.QuestionsView
	MinutesView           minutes.View
	ConclusionView        conclusions.View
	RequestsView          requests.View
	AnnouncementRows      []requests.Announcement
	Official              FakeOfficial
	Library               librarytest.Fake
	Consultation          consultationtest.Host
	FakeExports
	FakeTasks
	FakeSigning
}

func (f *Fake) ChairAbsence() chair.ChairAbsence { return f.ChairAbsenceToReturn }

func (f *Fake) ContinueWithoutChair(a chair.ChairAbsence) error {
	f.RecordedCommands = append(f.RecordedCommands, "go on "+a.Meeting)
	f.ChairAbsenceToReturn = chair.ChairAbsence{}
	return f.CommandErr
}

func (f *Fake) PendingGuestCall() rollcall.RequestForGuestToEnter { return f.GuestCall }

func (f *Fake) AcceptGuestCall(call rollcall.RequestForGuestToEnter) error {
	f.GuestCall = rollcall.RequestForGuestToEnter{}
	return f.recordCommand("come in to %s of %s", call.Item, call.Meeting)
}

func (f *Fake) record(format string, args ...any) {
	f.RecordedCommands = append(f.RecordedCommands, fmt.Sprintf(format, args...))
}

func (f *Fake) recordCommand(format string, args ...any) error {
	f.record(format, args...)
	return f.CommandErr
}

func (f *Fake) Stage() device.SignInStage { return f.CurrentSignInStage }

func (f *Fake) Rooms() device.RoomsView { return f.RoomsView }

func (f *Fake) ChooseRoom(key string) { f.record("choose %s", key) }

func (f *Fake) JoinRoomAtAddress(text string) error { return f.recordCommand("address %s", text) }

func (f *Fake) ForgetRoom(key string) { f.record("forget %s", key) }

func (f *Fake) LeaveRoom() { f.record("leave room") }

func (f *Fake) SignIn() device.SignInView { return f.SignInView }

func (f *Fake) ConfirmKeyCode() { f.record("confirm code") }

func (f *Fake) CountUnsent() votes.UnsentCounts { return f.UnsentCounts }

func (f *Fake) SignOut() { f.record("sign out") }

func (f *Fake) CheckConnection() { f.record("wake") }

func (f *Fake) DismissRestoreReport() { f.record("understood") }

func (f *Fake) Meetings() agenda.MeetingsView { return f.MeetingsView }

// HeldMail returns Held.
func (f *Fake) HeldMail() protocol.HeldMail { return f.Held }

// ClockAlert returns that of MeetingsView.
func (f *Fake) ClockAlert() (agenda.ClockAlert, bool) {
	return f.MeetingsView.Maintenance.Clock, f.MeetingsView.CanAdminister
}

// CurrentUser returns the user of MeetingsView.
func (f *Fake) CurrentUser() device.PersonRow { return f.MeetingsView.Me }

// ListedMeeting returns a row of MeetingsView.
func (f *Fake) ListedMeeting(id string) agenda.MeetingRow {
	for _, row := range slices.Concat(f.MeetingsView.Running, f.MeetingsView.Upcoming, f.MeetingsView.Past) {
		if row.ID == id {
			return row
		}
	}
	return agenda.MeetingRow{}
}

func (f *Fake) SetPIN(person meeting.PersonID, oldPIN, pin string, done func(error)) {
	f.RequestedPINChanges = append(f.RequestedPINChanges, string(person)+" "+oldPIN+" "+pin)
	f.OnPINResult = done
}

func (f *Fake) SwitchRoom(room protocol.OtherRoom, id string, done func(error)) {
	f.record("go to %s in %s", id, room.Name)
	f.OnRoomSwitchResult = done
}

func (f *Fake) OpenMeeting(id string) { f.record("open %s", id) }

func (f *Fake) LeaveMeeting(id string) { f.record("leave %s", id) }

func (f *Fake) Meeting(string) agenda.MeetingView { return f.MeetingView }

func (f *Fake) ReadingList() agenda.ReadingListView { return f.ReadingListView }

func (f *Fake) RefusedTexts() []drafts.RefusedText { return f.Refused }

func (f *Fake) DiscardRefusedText(string) { f.Refused = nil }

func (f *Fake) Updates() []agenda.ReadingListEntry { return f.UpdateEntries }

func (f *Fake) SubmissionsDue() []desk.SubmissionDueRow {
	return slices.Clone(f.Submissions)
}

func (f *Fake) SubmitDocument(id string, item meeting.ItemID, file desk.File) {
	f.record("hand in %s for %s of %s", file.Name, item, id)
}

func (f *Fake) TakeoverCandidates() []desk.MeetingToTakeOver {
	return slices.Clone(f.MeetingsToTakeOver)
}

func (f *Fake) CancelUpload(id string) { f.record("cancel %s", id) }

func (f *Fake) RetryUpload(id string) { f.record("retry %s", id) }

func (f *Fake) MarkMeetingSeen(id string) { f.record("saw %s", id) }

func (f *Fake) AnswerInvitation(id string, reply meeting.GiveRSVP) error {
	return f.recordCommand("answer %s %s|%s|%s|%s", id, reply.Reply, reply.Reason, reply.Name, reply.Position)
}

func (f *Fake) Seats(string) rollcall.SeatsView { return f.SeatsView }

func (f *Fake) Attendance(string) rollcall.AttendanceView { return f.AttendanceView }
func (f *Fake) Recusals(string) []rollcall.RecusalItem    { return f.RecusalItems }
func (f *Fake) CanRecuse(string) bool                     { return len(f.RecusalItems) > 0 }

func (f *Fake) CheckIn(id string) error { return f.recordCommand("here %s", id) }

func (f *Fake) MarkAllPresent(id string) error { return f.recordCommand("all present %s", id) }

func (f *Fake) RecordPresence(id string, people []meeting.PersonID, presence attendance.Presence) (err error) {
	for _, person := range people {
		err = f.recordCommand("note %s %s %s", id, person, presence)
	}
	return err
}

func (f *Fake) Projector() chair.ProjectorView { return f.ProjectorView }

func (f *Fake) View(string) reader.View { return f.ReaderView }

func (f *Fake) TurnPage(_ string, delta int) error { return f.recordCommand("turn %+d", delta) }

func (f *Fake) ShowPage(_ string, page int) error { return f.recordCommand("page %d", page) }

func (f *Fake) BackToPresenter(string) { f.record("back to presenter") }

func (f *Fake) PresentCurrentPage(string) error { return f.recordCommand("present this") }

func (f *Fake) PresentLatestVersion(string) error { return f.recordCommand("present newest") }

func (f *Fake) WithdrawPresenterRequest(string) error { return f.recordCommand("drop ask") }

func (f *Fake) TakePresenterRole(string) error { return f.recordCommand("take") }

func (f *Fake) ShareViewport(_ string, top, height float64) {
	f.record("part %.2f %.2f", top, height)
}

func (f *Fake) TakePINResetNotices() (out []protocol.PINReset) {
	out = f.PINResets
	f.PINResets = nil
	return out
}

func (f *Fake) SignInAs(p meeting.PersonID, pin string, sharedDevice bool) {
	f.record("sign in %s %s %t", p, pin, sharedDevice)
}

func (f *Fake) SignInWithOfficeAccount(p meeting.PersonID, secret string, sharedDevice bool) {
	f.record("office sign-in %s %s %t", p, secret, sharedDevice)
}

func (f *Fake) LastReadPage(string, meeting.ItemID, meeting.DocumentID) int {
	return max(f.LastPageRead, 1)
}

func (f *Fake) GoBack(string) error { return f.recordCommand("go back") }

func (f *Fake) GoForward(string) error { return f.recordCommand("go forward") }

func (f *Fake) DocumentRotation(string) int { return f.DocumentQuarterTurns }

func (f *Fake) RotateDocument(string) { f.DocumentQuarterTurns++ }

func (f *Fake) LeaveReader(string) { f.record("left") }

func (f *Fake) ToggleBookmark(string, agenda.Position) error { return f.recordCommand("bookmark") }

func (f *Fake) Bookmarks(string) []reader.Bookmark { return f.BookmarkRows }

func (f *Fake) SearchResults(id string) reader.SearchView {
	f.SearchedMeetingID = id
	return f.SearchView
}

func (f *Fake) MeetingSearchResults() reader.MeetingSearchView { return f.MeetingSearchView }

func (f *Fake) OrganizationUnits() []string { return f.OrganizationUnitNames }

func (f *Fake) FindMoreMeetings() { f.record("find more") }

func (f *Fake) FindMeetings(filter reader.MeetingFilter, query string) error {
	f.MeetingSearchView.Phrase = query
	f.MeetingSearchView.Filter = filter
	return f.recordCommand("find %q in %d %q", query, filter.Year, filter.Kind+filter.Unit)
}

func (f *Fake) Search(_ string, scope reader.SearchScope, query string) error {
	return f.recordCommand("search %q in %q", query, scope.Hash)
}

func (f *Fake) OpenDocument(_ string, item meeting.ItemID, doc meeting.DocumentID, version, page int) error {
	return f.recordCommand("document %s %s %d %d", item, doc, version, page)
}

func (f *Fake) Document(_ string, _ meeting.ItemID, hash string) (display.Document, error) {
	if f.DocumentByHash != nil {
		return f.DocumentByHash(hash), nil
	}
	if f.Doc == nil {
		return nil, f.DocumentLoadErr
	}
	f.Doc.ContentHash = hash
	return f.Doc, nil
}

func (f *Fake) OpenLatestVersion(string) error { return f.recordCommand("newest") }

func (f *Fake) InkAt(_ string, at agenda.Position) annotations.InkView {
	v := f.InkView
	if at != f.ReaderView.Position {
		v.Target = annotations.StrokeDestination{Layer: agenda.LayerAt(at), Version: at.Place.Version, Page: at.Place.Page}
	}
	return v
}

func (f *Fake) FileView(file reader.File, page int) reader.View {
	v := file.View(page)
	v.Status.ConnState = session.ConnLive
	v.IsReadOnly = file.Meeting == ""
	return v
}

// ViewAt gives every document the versions in VersionRows.
func (f *Fake) ViewAt(_ string, at agenda.Position) (v reader.View) {
	title, all := f.Versions("", "", "")
	for _, row := range all {
		if row.Number == at.Place.Version && !at.IsZero() {
			v = reader.File{Title: title, PageCount: row.PageCount}.View(at.Place.Page)
			v.Position = at
			v.DocumentHash = row.Hash
		}
	}

	v.Phase = f.ReaderView.Phase
	v.LastAllowedPage = f.ReaderView.LastAllowedPage
	return v
}

func (f *Fake) Versions(string, meeting.ItemID, meeting.DocumentID) (string, []reader.VersionRow) {
	return "Tờ trình về dự toán ngân sách năm 2027", f.VersionRows
}

func (f *Fake) VersionReadBefore(string, meeting.LayerID, int) int { return f.ReadVersion }

func (f *Fake) Changes(_ string, _ meeting.ItemID, oldHash, _ string) (*protocol.Changes, error) {
	return f.ChangesByOldHash[oldHash], f.ChangesError
}

func (f *Fake) PageMapping(string, meeting.ItemID, meeting.DocumentID, int, int) ([]int, bool) {
	return f.PageMappingToReturn, f.PageMappingToReturn != nil
}

func (f *Fake) ProjectorInk() annotations.InkView { return f.InkView }

func (f *Fake) SetPenSettings(settings annotations.PenSettings) { f.InkView.Pen = settings }

func (f *Fake) UndoInk(string, agenda.Position) (annotations.InkChange, error) {
	return annotations.InkChange{}, f.recordCommand("undo")
}

func (f *Fake) HoldPosition(string, agenda.Position) {}

func (f *Fake) ReleasePosition(string) {}

func (f *Fake) RedoInk(string, agenda.Position) (annotations.InkChange, error) {
	return annotations.InkChange{}, f.recordCommand("redo")
}

func (f *Fake) SetInkOpenToAll(_ string, enabled bool) error {
	return f.recordCommand("common %t", enabled)
}

func (f *Fake) LockInk(_ string, enabled bool) error { return f.recordCommand("lock %t", enabled) }

func (f *Fake) HideInk(_ string, enabled bool) error { return f.recordCommand("hide %t", enabled) }

func (f *Fake) ClearInk(string) error { return f.recordCommand("clear") }

func (f *Fake) CopyInk(_ string, toShared bool, _ ink.Paper) error {
	return f.recordCommand("copy %t", toShared)
}

func (f *Fake) Summary(string) annotations.Summary { return f.NoteSummary }

func (f *Fake) SpeakingNote(_ string, item meeting.ItemID) annotations.SpeakingNote {
	for _, i := range f.NoteSummary.Items {
		if i.ID == item {
			return annotations.SpeakingNote{IsOffered: true, ItemTitle: i.Title, Text: i.SpeakingNote}
		}
	}
	return annotations.SpeakingNote{}
}

func (f *Fake) SetSpeakingNote(_ string, item meeting.ItemID, text string) error {
	return f.recordCommand("speaking note %s %q", item, text)
}

func (f *Fake) MoveLaser(_ string, x, y float64, hidden bool) {
	f.record("point %.0f %.0f %t", x, y, hidden)
}

func (f *Fake) Download(_ string, variant session.DownloadVariant, out io.WriteCloser, done func(error)) {
	_ = out.Close()
	done(f.recordCommand("take home %s", variant))
}

func (f *Fake) DownloadAll(_ string, folder annotations.DownloadFolder, onProgress func(annotations.DownloadProgress)) {
	f.RecordedCommands = append(f.RecordedCommands, "take all home")
	f.OnExportProgress = onProgress
	f.ExportFolder = folder
}

func (f *Fake) Import(_ string, file session.UploadFile, done func(annotations.ImportResult, error)) {
	done(annotations.ImportResult{Added: 3, Skipped: 1}, f.recordCommand("import %s", file.Name))
}

func (f *Fake) DownloadURL(string, session.DownloadVariant) string { return "" }

func (f *Fake) SelectSharedLayer(_ string, enabled bool) error {
	f.InkView.Target.IsShared = enabled
	return f.recordCommand("share %t", enabled)
}

func (f *Fake) AddStroke(_ string, target annotations.StrokeDestination, s ink.Stroke) error {
	s.Page = target.Page
	s.Version = target.Version
	layer := &f.InkView.Private
	if target.IsShared {
		layer = &f.InkView.Shared
	}
	if f.CommandErr == nil {
		*layer = layer.Apply(ink.StrokeAdded{Stroke: s}, string(f.InkView.Me), SampleMeetingTime)
	}

	return f.recordCommand("write %s", s.Tool)
}

func (f *Fake) SendLiveStroke(_ string, _ annotations.StrokeDestination, s ink.Stroke, from int, points []ink.Point) {
	f.record("live %s %d+%d", s.Tool, from, len(points))
}

func (f *Fake) EraseStrokes(_ string, target annotations.StrokeDestination, results []annotations.EraseResult) error {
	for _, r := range results {
		f.InkView.Private = f.InkView.Private.Apply(
			ink.StrokesReplaced{IDs: []string{r.Stroke.ID}, Strokes: r.RemainingPieces},
			"",
			SampleMeetingTime,
		)
	}
	return f.recordCommand("rub %d on page %d", len(results), target.Page)
}

// UseSeparateDocumentPerHash makes the fake return a separate document of 12 pages for each hash.
func (f *Fake) UseSeparateDocumentPerHash() {
	all := map[string]*FakeDocument{}
	f.DocumentByHash = func(hash string) display.Document {
		if all[hash] == nil {
			all[hash] = &FakeDocument{ContentHash: hash, PageCount: 12}
		}
		return all[hash]
	}
}
