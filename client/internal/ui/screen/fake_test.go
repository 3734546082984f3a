package screen

import (
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"io"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/conclusions"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// fakeActions implements Actions. A test sets its models, and it records the commands that it receives.
type fakeActions struct {
	resets []protocol.PINReset
	uitest.FakeDraftStore
	unsent         votes.UnsentCounts
	rotation       int
	exportProgress func(annotations.DownloadProgress)
	folder         annotations.Folder
	pins           []string // requested PIN changes: person, old PIN, new PIN
	pinDone        func(string)
	switchDone     func(code string) // completes a switch to another room
	stage          device.Stage
	rooms          device.RoomsView
	signIn         device.SignInView
	meetings       agenda.MeetingsView
	meeting        agenda.MeetingView
	attendance     rollcall.AttendanceView
	seats          rollcall.SeatsView
	projector      chair.ProjectorView
	reader         reader.ReaderView
	found          reader.SearchView
	finding        reader.MeetingSearchView
	marks          []reader.Bookmark
	last           int
	doc            *fakeDocument
	docCode        string
	code           string // refusal code returned by commands
	ink            annotations.InkView
	notes          []annotations.NoteRow
	versions       []reader.VersionRow
	carried        []int // see CarriedPages
	commands       []string
	toRead         agenda.ToReadView
	submissions    []admin.SubmissionDueRow
	others         []admin.TakeoverCandidate
	forms          []protocol.ReportTemplate
	paper          protocol.ReportText
	units          []string
	alone          chair.ChairAbsence
	called         rollcall.GuestCall
	floor          speakers.FloorView
	questions      speakers.QuestionsView
	noting         minutes.View
	concluding     conclusions.View
	calls          requests.View
	announcements  []requests.Announcement
	fakeTasks
}

func (f *fakeActions) ChairAbsence() chair.ChairAbsence { return f.alone }

func (f *fakeActions) ContinueWithoutChair(a chair.ChairAbsence) string {
	f.commands = append(f.commands, "go on "+a.Meeting)
	f.alone = chair.ChairAbsence{}
	return f.code
}

func (f *fakeActions) PendingGuestCall() rollcall.GuestCall { return f.called }

func (f *fakeActions) AcceptGuestCall(to rollcall.GuestCall) string {
	f.called = rollcall.GuestCall{}
	return f.recordCommand("come in to %s of %s", to.Item, to.Meeting)
}

func (f *fakeActions) record(format string, args ...any) {
	f.commands = append(f.commands, fmt.Sprintf(format, args...))
}

func (f *fakeActions) recordCommand(format string, args ...any) string {
	f.record(format, args...)
	return f.code
}

func (f *fakeActions) Stage() device.Stage             { return f.stage }
func (f *fakeActions) Rooms() device.RoomsView         { return f.rooms }
func (f *fakeActions) ChooseRoom(key string)           { f.record("choose %s", key) }
func (f *fakeActions) EnterAddress(text string) string { return f.recordCommand("address %s", text) }
func (f *fakeActions) ForgetRoom(key string)           { f.record("forget %s", key) }
func (f *fakeActions) LeaveRoom()                      { f.record("leave room") }
func (f *fakeActions) SignIn() device.SignInView       { return f.signIn }
func (f *fakeActions) ConfirmKeyCode()                 { f.record("confirm code") }
func (f *fakeActions) Unsent() votes.UnsentCounts      { return f.unsent }
func (f *fakeActions) SignOut()                        { f.record("sign out") }
func (f *fakeActions) Wake()                           { f.record("wake") }
func (f *fakeActions) DismissRestoreReport()           { f.record("understood") }
func (f *fakeActions) Meetings() agenda.MeetingsView   { return f.meetings }
func (f *fakeActions) SetPIN(person meeting.PersonID, old, pin string, done func(string)) {
	f.pins, f.pinDone = append(f.pins, string(person)+" "+old+" "+pin), done
}
func (f *fakeActions) SwitchRoom(to protocol.OtherRoom, id string, done func(string)) {
	f.record("go to %s in %s", id, to.Name)
	f.switchDone = done
}
func (f *fakeActions) OpenMeeting(id string)             { f.record("open %s", id) }
func (f *fakeActions) LeaveMeeting(id string)            { f.record("leave %s", id) }
func (f *fakeActions) Meeting(string) agenda.MeetingView { return f.meeting }
func (f *fakeActions) ToRead() agenda.ToReadView         { return f.toRead }
func (f *fakeActions) SubmissionsDue() []admin.SubmissionDueRow {
	return slices.Clone(f.submissions)
}
func (f *fakeActions) SubmitDocument(id string, item meeting.ItemID, x admin.File) {
	f.record("hand in %s for %s of %s", x.Name, item, id)
}
func (f *fakeActions) WithdrawSubmission(id, item, paper string, done func(string)) {
	done(f.recordCommand("take back %s of %s of %s", paper, item, id))
}
func (f *fakeActions) TakeoverCandidates() []admin.TakeoverCandidate {
	return slices.Clone(f.others)
}
func (f *fakeActions) TakeOverMeeting(id string, done func(string)) {
	done(f.recordCommand("take over %s", id))
}
func (f *fakeActions) CancelUpload(id string)    { f.record("cancel %s", id) }
func (f *fakeActions) RetryUpload(id string)     { f.record("retry %s", id) }
func (f *fakeActions) MarkMeetingSeen(id string) { f.record("saw %s", id) }
func (f *fakeActions) AnswerInvitation(id string, a meeting.GiveRSVP) string {
	return f.recordCommand("answer %s %s|%s|%s|%s", id, a.Reply, a.Reason, a.Name, a.Position)
}
func (f *fakeActions) AttendanceReport(id, form string, done func([]byte, string)) {
	done([]byte(form), f.recordCommand("attendance of %s as %s", id, form))
}
func (f *fakeActions) GeneratedDocument(id, paper, form string, item meeting.ItemID, done func([]byte, string)) {
	done([]byte(form), f.recordCommand("%s of %s%s as %s", paper, id, item, form))
}
func (f *fakeActions) GeneratedText(_, _ string, _ meeting.ItemID, done func(protocol.ReportText, string)) {
	done(f.paper, "")
}
func (f *fakeActions) EditGeneratedText(id, paper string, _ meeting.ItemID, c protocol.PassageChange, done func(protocol.ReportText, string)) {
	code := f.recordCommand("%s of %s: %s %s %q %t", paper, id, c.ID, c.ETag, c.Text, c.Undo)
	done(f.paper, code)
}
func (f *fakeActions) Templates(_ string, done func([]protocol.ReportTemplate, string)) {
	done(f.forms, "")
}
func (f *fakeActions) SaveTemplate(paper, name string, _ func() (io.ReadCloser, error), done func(string)) {
	done(f.recordCommand("keep %s for %s", name, paper))
}
func (f *fakeActions) DeleteTemplate(paper string, done func(string)) {
	done(f.recordCommand("drop the form of %s", paper))
}
func (f *fakeActions) SeatCards(id string, done func([]byte, string)) {
	done([]byte("cards"), f.recordCommand("seat cards of %s", id))
}
func (f *fakeActions) Seats(string) rollcall.SeatsView { return f.seats }
func (f *fakeActions) ArrangeSeats(id string, a meeting.ArrangeSeats) string {
	return f.recordCommand("seats of %s %s %d %t", id, a.Shape, a.Seats, a.ByPrecedence)
}
func (f *fakeActions) AssignSeat(id string, g meeting.AssignSeat) string {
	return f.recordCommand("seat %d of %s to %s for %s", g.Seat, id, g.Person, g.ExpectedOccupant)
}
func (f *fakeActions) Attendance(string) rollcall.AttendanceView { return f.attendance }
func (f *fakeActions) CheckIn(id string) string                  { return f.recordCommand("here %s", id) }
func (f *fakeActions) MarkAllPresent(id string) string           { return f.recordCommand("all present %s", id) }
func (f *fakeActions) RecordPresence(id string, who meeting.PersonID, as attendance.Presence) string {
	return f.recordCommand("note %s %s %s", id, who, as)
}
func (f *fakeActions) Projector() chair.ProjectorView         { return f.projector }
func (f *fakeActions) Reader(string) reader.ReaderView        { return f.reader }
func (f *fakeActions) TurnPage(_ string, delta int) string    { return f.recordCommand("turn %+d", delta) }
func (f *fakeActions) ShowPage(_ string, page int) string     { return f.recordCommand("page %d", page) }
func (f *fakeActions) BackToPresenter(string)                 { f.record("back to presenter") }
func (f *fakeActions) PresentThis(string) string              { return f.recordCommand("present this") }
func (f *fakeActions) PresentNewest(string) string            { return f.recordCommand("present newest") }
func (f *fakeActions) RequestPresenter(string) string         { return f.recordCommand("ask") }
func (f *fakeActions) WithdrawPresenterRequest(string) string { return f.recordCommand("drop ask") }
func (f *fakeActions) TakePresenter(string) string            { return f.recordCommand("take") }
func (f *fakeActions) HoldFollowers(_ string, on bool) string {
	return f.recordCommand("together %t", on)
}
func (f *fakeActions) Recall(string) string { return f.recordCommand("recall") }
func (f *fakeActions) ShareViewport(_ string, top, height float64) {
	f.record("part %.2f %.2f", top, height)
}
func (f *fakeActions) TakePINResets() (out []protocol.PINReset) {
	out, f.resets = f.resets, nil
	return out
}
func (f *fakeActions) SignInAs(p meeting.PersonID, pin string, shared bool) {
	f.record("sign in %s %s %t", p, pin, shared)
}

func (f *fakeActions) LastPage(string, meeting.ItemID, meeting.DocumentID) int { return max(f.last, 1) }
func (f *fakeActions) GoBack(string) string                                    { return f.recordCommand("go back") }
func (f *fakeActions) GoForward(string) string                                 { return f.recordCommand("go forward") }
func (f *fakeActions) DocumentRotation(string) int                             { return f.rotation }
func (f *fakeActions) RotateDocument(string)                                   { f.rotation++ }
func (f *fakeActions) LeaveReader(string)                                      { f.recordCommand("left") }
func (f *fakeActions) ToggleBookmark(string) string                            { return f.recordCommand("bookmark") }
func (f *fakeActions) Bookmarks(string) []reader.Bookmark                      { return f.marks }

func (f *fakeActions) SearchResults(string) reader.SearchView         { return f.found }
func (f *fakeActions) MeetingSearchResults() reader.MeetingSearchView { return f.finding }
func (f *fakeActions) Units() []string                                { return f.units }
func (f *fakeActions) FindMoreMeetings()                              { f.record("find more") }
func (f *fakeActions) FindMeetings(in reader.MeetingFilter, typed string) string {
	f.finding.Phrase, f.finding.Filter = typed, in
	return f.recordCommand("find %q in %d %q", typed, in.Year, in.Kind+in.Unit)
}

func (f *fakeActions) Search(_ string, in reader.SearchScope, typed string) string {
	return f.recordCommand("search %q in %q", typed, in.Hash)
}

func (f *fakeActions) OpenDocument(_ string, item meeting.ItemID, doc meeting.DocumentID, version, page int) string {
	return f.recordCommand("document %s %s %d %d", item, doc, version, page)
}

func (f *fakeActions) Document(_ string, _ meeting.ItemID, hash string) (Document, string) {
	if f.doc == nil {
		return nil, f.docCode
	}
	f.doc.hash = hash
	return f.doc, ""
}

// fakeDocument is a document of grey lines. The first paragraph of page n has n lines.
type fakeDocument struct {
	hash    string
	pages   int
	outline []protocol.OutlineEntry
	broken  bool
	locked  bool // copying is forbidden
	text    protocol.PageText
	signed  []protocol.Signature
	mu      sync.Mutex
}

func (f *fakeActions) OpenNewest(string) string       { return f.recordCommand("newest") }
func (f *fakeActions) Ink(string) annotations.InkView { return f.ink }
func (f *fakeActions) InkAt(string, agenda.Position) annotations.InkView {
	return annotations.InkView{}
}
func (f *fakeActions) Versions(string, meeting.ItemID, meeting.DocumentID) (string, []reader.VersionRow) {
	return "Tờ trình về dự toán ngân sách năm 2027", f.versions
}
func (f *fakeActions) PageMapping(string, meeting.ItemID, meeting.DocumentID, int, int) ([]int, bool) {
	return f.carried, f.carried != nil
}
func (f *fakeActions) ProjectorInk() annotations.InkView        { return f.ink }
func (f *fakeActions) SetPenSettings(h annotations.PenSettings) { f.ink.Pen = h }
func (f *fakeActions) UndoInk(string) string                    { return f.recordCommand("undo") }
func (f *fakeActions) RedoInk(string) string                    { return f.recordCommand("redo") }
func (f *fakeActions) SetInkOpenToAll(_ string, on bool) string {
	return f.recordCommand("common %t", on)
}
func (f *fakeActions) LockInk(_ string, on bool) string { return f.recordCommand("lock %t", on) }
func (f *fakeActions) HideInk(_ string, on bool) string { return f.recordCommand("hide %t", on) }
func (f *fakeActions) ClearInk(string) string           { return f.recordCommand("clear") }
func (f *fakeActions) CopyInk(_ string, shared bool) string {
	return f.recordCommand("copy %t", shared)
}
func (f *fakeActions) MyNotes(string) []annotations.NoteRow { return f.notes }
func (f *fakeActions) MoveLaser(_ string, x, y float64, off bool) {
	f.record("point %.0f %.0f %t", x, y, off)
}

func (f *fakeActions) Download(_ string, which session.DownloadVariant, to io.WriteCloser, done func(string)) {
	_ = to.Close()
	done(f.recordCommand("take home %s", which))
}

func (f *fakeActions) DownloadAll(_ string, to annotations.Folder, told func(annotations.DownloadProgress)) {
	f.commands = append(f.commands, "take all home")
	f.exportProgress, f.folder = told, to
}

func (f *fakeActions) DownloadURL(string, session.DownloadVariant) string { return "" }

func (f *fakeActions) ShareInk(_ string, on bool) string {
	f.ink.Target.Shared = on
	return f.recordCommand("share %t", on)
}

func (f *fakeActions) AddStroke(_ string, to annotations.InkTarget, s ink.Stroke) string {
	s.Page, s.Version = to.Page, to.Version
	layer := &f.ink.Private
	if to.Shared {
		layer = &f.ink.Shared
	}
	if f.code == "" {
		*layer = layer.Apply(ink.StrokeAdded{Stroke: s}, string(f.ink.Me), monday)
	}
	return f.recordCommand("write %s", s.Tool)
}

func (f *fakeActions) SendLiveStroke(_ string, _ annotations.InkTarget, s ink.Stroke, from int, points []ink.Point) {
	f.record("live %s %d+%d", s.Tool, from, len(points))
}

func (f *fakeActions) EraseStrokes(_ string, to annotations.InkTarget, all []annotations.EraseResult) string {
	for _, r := range all {
		f.ink.Private = f.ink.Private.Apply(ink.StrokesReplaced{IDs: []string{r.Stroke.ID}, Strokes: r.Remainder}, "", monday)
	}
	return f.recordCommand("rub %d on page %d", len(all), to.Page)
}

func (p *fakeDocument) Text(context.Context, int) (protocol.PageText, error) { return p.text, nil }

func (p *fakeDocument) Hash() string                         { return p.hash }
func (p *fakeDocument) Pages() int                           { return p.pages }
func (p *fakeDocument) PageSize(int) (width, height float32) { return 595, 842 }
func (p *fakeDocument) Outline() []protocol.OutlineEntry     { return p.outline }
func (p *fakeDocument) MayCopy() bool                        { return !p.locked }
func (p *fakeDocument) Signatures() []protocol.Signature     { return p.signed }

func (p *fakeDocument) PageImage(ctx context.Context, page, width int) (*image.RGBA, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.broken {
		return nil, errors.New("no network")
	}
	return p.render(page, width, image.Rect(0, 0, width, width*842/595)), ctx.Err()
}

func (p *fakeDocument) Tile(ctx context.Context, page, width, x, y int) (*image.RGBA, error) {
	r := image.Rect(x*pageview.TileSize, y*pageview.TileSize, (x+1)*pageview.TileSize, (y+1)*pageview.TileSize)
	return p.render(page, width, r.Intersect(image.Rect(0, 0, width, width*842/595))), ctx.Err()
}

func (p *fakeDocument) render(page, width int, part image.Rectangle) *image.RGBA {
	out := image.NewRGBA(image.Rect(0, 0, part.Dx(), part.Dy()))
	draw.Draw(out, out.Rect, image.White, image.Point{}, draw.Src)
	scale := float32(width) / 595
	line := func(x, y, w, h float32, c color.Color) {
		r := image.Rect(int(x*scale), int(y*scale), int((x+w)*scale), int((y+h)*scale)).Sub(part.Min)
		draw.Draw(out, r, image.NewUniform(c), image.Point{}, draw.Src)
	}
	line(190, 90, 215, 14, color.Gray{60})
	for i := range 26 {
		c := color.Gray{150}
		if i < page {
			c = color.Gray{80}
		}
		w := float32(435)
		if i%6 == 5 {
			w = 260
		}
		line(85, 140+float32(i)*24, w, 9, c)
	}
	return out
}

var monday = time.Date(2026, 11, 23, 8, 30, 0, 0, time.Local)

var hoa = device.PersonRow{ID: "hoa", Name: "Đặng Thị Hòa", Position: "Phó Chủ tịch UBND tỉnh", Unit: "Ủy ban nhân dân tỉnh"}

func samplePeople() []device.PersonRow {
	return []device.PersonRow{
		{ID: "khoi", Name: "Trần Minh Khôi", Position: "Chủ tịch UBND tỉnh"}, hoa,
		{ID: "ha", Name: "Lê Thu Hà", Position: "Giám đốc Sở Tài chính", Unit: "Sở Tài chính"},
		{ID: "nam", Name: "Nguyễn Hoài Nam", Position: "Chánh Văn phòng", Unit: "Văn phòng UBND tỉnh", Desk: true},
		{ID: "big", Name: "Màn hình chung", Screen: true},
	}
}

func sampleRooms() device.RoomsView {
	return device.RoomsView{Searching: true, Rooms: []device.RoomRow{
		{Key: "a", Name: "Phòng họp A - Trụ sở Ủy ban nhân dân", Address: "192.168.1.10:8443", Status: device.RoomReachable, Known: true, LastPerson: "Đặng Thị Hòa", OnNetwork: true},
		{Key: "b", Name: "Hội trường Thống Nhất", Address: "192.168.1.11:8443", Status: device.RoomChecking, OnNetwork: true},
		{Key: "c", Name: "Phòng họp Sở Tài chính", Address: "10.0.0.5:8443", Status: device.RoomUnreachable, Known: true},
	}}
}

func sampleSignIn() device.SignInView {
	return device.SignInView{Room: "Phòng họp A - Trụ sở Ủy ban nhân dân", People: samplePeople()}
}

func sampleMeetings() agenda.MeetingsView {
	return agenda.MeetingsView{Status: agenda.Status{Link: session.Live}, Me: hoa, Loaded: true, CanCreate: true,
		Running: []agenda.MeetingRow{{ID: "m", Title: "Phiên họp thường kỳ tháng 11 năm 2026", Place: "Phòng họp A", Phase: meeting.Open, PhaseKey: "meetings.open",
			Starts: monday.Add(-30 * time.Minute), Ends: monday.Add(3 * time.Hour), Functions: []meeting.Role{meeting.Chair}}},
		Coming: []agenda.MeetingRow{
			{ID: "n", Title: "Phiên họp chuyên đề về chuyển đổi số và cải cách thủ tục hành chính", Phase: meeting.Published, PhaseKey: "meetings.published", Starts: monday.Add(48 * time.Hour), Ends: monday.Add(51 * time.Hour)},
			{ID: "d", Title: "Phiên họp thường kỳ tháng 12", Phase: meeting.Draft, PhaseKey: "meetings.draft", Functions: []meeting.Role{meeting.Secretary}}},
		Past: []agenda.MeetingRow{{ID: "o", Title: "Phiên họp thường kỳ tháng 10 năm 2026", Phase: meeting.Closed, PhaseKey: "meetings.closed", Starts: monday.Add(-28 * 24 * time.Hour)}},
	}
}

func sampleDocuments(item meeting.ItemID) []agenda.DocumentRow {
	return []agenda.DocumentRow{
		{Item: item, ID: "d1", Title: "Tờ trình về dự toán ngân sách năm 2027", Kind: "Tờ trình", Hash: "h1", Version: 1, Pages: 27, Progress: session.DownloadProgress{Ready: 27, Pages: 27}, PresentedPage: 6},
		{Item: item, ID: "d2", Title: "Phụ lục 1: Biểu thu, chi ngân sách", Kind: "Phụ lục", Hash: "h2", Version: 1, Pages: 12, Progress: session.DownloadProgress{Ready: 5, Pages: 12}},
	}
}

func samplePresenting() agenda.PresentingView {
	return agenda.PresentingView{Position: agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 6}},
		Document: "Tờ trình về dự toán ngân sách năm 2027", Pages: 27, Presenter: "Lê Thu Hà"}
}

func sampleMeeting() agenda.MeetingView {
	readable := func(r agenda.ItemRow) agenda.ItemRow { r.Readable = true; return r }
	return agenda.MeetingView{Status: agenda.Status{Link: session.Live, Documents: 5, Ready: 3}, ID: "m", Exists: true,
		Title: "Phiên họp thường kỳ tháng 11 năm 2026", Place: "Phòng họp A", Phase: meeting.Open, PhaseKey: "meetings.open",
		Starts: monday.Add(-30 * time.Minute), Ends: monday.Add(3 * time.Hour), Presiding: "Trần Minh Khôi", Current: "i2", Now: monday, IsChair: true, IsSecretary: true,
		Me: meeting.Participant{Person: "hoa", Name: hoa.Name, Roles: []meeting.Role{meeting.Chair}},
		Items: []agenda.ItemRow{
			readable(agenda.ItemRow{ID: "i1", Number: "1", Title: "Báo cáo tình hình kinh tế - xã hội tháng 11", Unit: "Sở Tài chính", State: meeting.Done, StateKey: "agenda.done", Planned: 40 * time.Minute, Used: 42 * time.Minute, Documents: sampleDocuments("i1")[:1]}),
			readable(agenda.ItemRow{ID: "i2", Number: "2", Title: "Dự toán ngân sách nhà nước năm 2027", Unit: "Sở Tài chính", Reporter: "Lê Thu Hà", State: meeting.Running, StateKey: "agenda.running", Current: true, Planned: 30 * time.Minute, Used: 34 * time.Minute, Overtime: true, Documents: sampleDocuments("i2")}),
			readable(agenda.ItemRow{ID: "i3", Number: "2a", Title: "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập trên địa bàn giai đoạn 2027 - 2030", Unit: "Sở Khoa học và Công nghệ", State: meeting.Waiting, StateKey: "agenda.planned", Planned: 20 * time.Minute, Documents: sampleDocuments("i3")}),
			{ID: "i4", Number: "3", TitleKey: "state.restricted", State: meeting.Waiting, StateKey: "agenda.planned", Restricted: true},
			readable(agenda.ItemRow{ID: "i5", Number: "4", Title: "Quy hoạch khu đô thị ven sông", Unit: "Sở Xây dựng", State: meeting.Postponed, StateKey: "agenda.postponed", Reason: "chờ ý kiến thẩm định"}),
		},
		Presenting: samplePresenting()}
}

func followingView() reader.ReaderView {
	item := sampleMeeting().Items[1]
	return reader.ReaderView{Status: agenda.Status{Link: session.Live}, Position: samplePresenting().Position, ItemRow: item, Document: item.Documents[0],
		Hash: "h1", Page: 6, Pages: 27, Following: true, Presenting: samplePresenting(), SameDocument: true, CanPrevious: true, CanNext: true, CanRequestPresenter: true}
}

func readingAloneView() reader.ReaderView {
	v := followingView()
	v.Following, v.OffPresentedPage, v.Page, v.Position.Place.Page = false, true, 4, 4
	return v
}

func presenterView() reader.ReaderView {
	v := followingView()
	v.Presenting.IsMe, v.CanTurnForAll, v.CanRequestPresenter, v.CanRecall = true, true, false, true
	v.KnowsFollowers, v.Followers = true, session.Followers{Following: 15, NotFollowing: 2}
	return v
}

func sampleProjector() chair.ProjectorView {
	item := sampleMeeting().Items[1]
	return chair.ProjectorView{Status: agenda.Status{Link: session.Live}, Room: "Phòng họp A - Trụ sở Ủy ban nhân dân", KeyCode: "KH7Q-2M4T-XW9P", JoinURL: "https://192.168.1.10:8443",
		JoinLink: "https://192.168.1.10:8443/join?k=KH7Q2M4TXW9P", Meeting: "m", Title: "Phiên họp thường kỳ tháng 11 năm 2026", Phase: meeting.Open, PhaseKey: "meetings.open",
		Item: item, Position: samplePresenting().Position, Document: item.Documents[0], Hash: "h1", Page: 6, Pages: 27, Presenter: "Lê Thu Hà", Now: monday}
}

func signedInFake() *fakeActions {
	return &fakeActions{stage: device.StageSignedIn, meetings: sampleMeetings(), meeting: sampleMeeting(), attendance: rollcall.AttendanceView{Quorum: rollcall.Quorum{Quorum: attendance.Quorum{Members: 19, Present: 17, Needed: 13}}}, reader: followingView(), projector: sampleProjector(), doc: &fakeDocument{pages: 27,
		outline: []protocol.OutlineEntry{{Title: "Tình hình thực hiện năm 2026", Page: 2}, {Title: "Dự toán thu", Page: 9, Level: 1}, {Title: "Kiến nghị", Page: 26}}}}
}
