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

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/calling"
	"phonghop/client/internal/concluding"
	"phonghop/client/internal/device"
	"phonghop/client/internal/noting"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/running"
	"phonghop/client/internal/session"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/voting"
	"phonghop/client/internal/writing"
	"phonghop/shared/attendance"
	"phonghop/shared/ink"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// fake is a device whose models a test sets, and which notes what was wished.
type fake struct {
	resets []protocol.PINReset
	uitest.FakeDraftStore
	unsent     voting.UnsentCounts
	turned     int
	taken      func(writing.DownloadProgress)
	folder     writing.Folder
	pins       []string // asked for: person, old, new
	pinDone    func(string)
	went       func(code string) // to be called once another room was reached
	stage      device.Stage
	rooms      device.RoomsView
	signIn     device.SignInView
	meetings   agenda.MeetingsView
	meeting    agenda.MeetingView
	attendance attending.AttendanceView
	seats      attending.SeatsView
	projector  running.ProjectorView
	reader     reading.ReaderView
	found      reading.SearchView
	finding    reading.MeetingSearchView
	marks      []reading.Bookmark
	last       int
	doc        *papers
	docCode    string
	code       string // answer to wishes
	ink        writing.InkView
	notes      []writing.NoteRow
	versions   []reading.VersionRow
	carried    []int // see CarriedPages
	did        []string
	toRead     agenda.ToReadView
	gives      []preparing.SubmissionDueRow
	others     []preparing.TakeoverCandidate
	forms      []protocol.ReportTemplate
	paper      protocol.ReportText
	units      []string
	alone      running.ChairAbsence
	called     attending.GuestCall
	floor      speaking.FloorView
	questions  speaking.QuestionsView
	noting     noting.View
	concluding concluding.View
	calls      calling.View
	told       []calling.Announcement
	fakeTasks
}

func (f *fake) ChairAbsence() running.ChairAbsence { return f.alone }

func (f *fake) ContinueWithoutChair(a running.ChairAbsence) string {
	f.did = append(f.did, "go on "+a.Meeting)
	f.alone = running.ChairAbsence{}
	return f.code
}

func (f *fake) PendingGuestCall() attending.GuestCall { return f.called }

func (f *fake) AcceptGuestCall(to attending.GuestCall) string {
	f.called = attending.GuestCall{}
	return f.wish("come in to %s of %s", to.Item, to.Meeting)
}

func (f *fake) note(format string, args ...any) { f.did = append(f.did, fmt.Sprintf(format, args...)) }

func (f *fake) wish(format string, args ...any) string {
	f.note(format, args...)
	return f.code
}

func (f *fake) Stage() device.Stage             { return f.stage }
func (f *fake) Rooms() device.RoomsView         { return f.rooms }
func (f *fake) ChooseRoom(key string)           { f.note("choose %s", key) }
func (f *fake) EnterAddress(text string) string { return f.wish("address %s", text) }
func (f *fake) ForgetRoom(key string)           { f.note("forget %s", key) }
func (f *fake) LeaveRoom()                      { f.note("leave room") }
func (f *fake) SignIn() device.SignInView       { return f.signIn }
func (f *fake) ConfirmKeyCode()                 { f.note("confirm code") }
func (f *fake) Unsent() voting.UnsentCounts     { return f.unsent }
func (f *fake) SignOut()                        { f.note("sign out") }
func (f *fake) Wake()                           { f.note("wake") }
func (f *fake) DismissRestoreReport()           { f.note("understood") }
func (f *fake) Meetings() agenda.MeetingsView   { return f.meetings }
func (f *fake) SetPIN(person meeting.PersonID, old, pin string, done func(string)) {
	f.pins, f.pinDone = append(f.pins, string(person)+" "+old+" "+pin), done
}
func (f *fake) SwitchRoom(to protocol.OtherRoom, id string, done func(string)) {
	f.note("go to %s in %s", id, to.Name)
	f.went = done
}
func (f *fake) OpenMeeting(id string)                        { f.note("open %s", id) }
func (f *fake) LeaveMeeting(id string)                       { f.note("leave %s", id) }
func (f *fake) Meeting(string) agenda.MeetingView            { return f.meeting }
func (f *fake) ToRead() agenda.ToReadView                    { return f.toRead }
func (f *fake) SubmissionsDue() []preparing.SubmissionDueRow { return slices.Clone(f.gives) }
func (f *fake) SubmitDocument(id string, item meeting.ItemID, x preparing.File) {
	f.note("hand in %s for %s of %s", x.Name, item, id)
}
func (f *fake) WithdrawSubmission(id, item, paper string, done func(string)) {
	done(f.wish("take back %s of %s of %s", paper, item, id))
}
func (f *fake) TakeoverCandidates() []preparing.TakeoverCandidate { return slices.Clone(f.others) }
func (f *fake) TakeOverMeeting(id string, done func(string)) {
	done(f.wish("take over %s", id))
}
func (f *fake) CancelUpload(id string)    { f.note("cancel %s", id) }
func (f *fake) RetryUpload(id string)     { f.note("retry %s", id) }
func (f *fake) MarkMeetingSeen(id string) { f.note("saw %s", id) }
func (f *fake) AnswerInvitation(id string, a meeting.GiveRSVP) string {
	return f.wish("answer %s %s|%s|%s|%s", id, a.Reply, a.Reason, a.Name, a.Position)
}
func (f *fake) AttendanceReport(id, form string, done func([]byte, string)) {
	done([]byte(form), f.wish("attendance of %s as %s", id, form))
}
func (f *fake) GeneratedDocument(id, paper, form string, item meeting.ItemID, done func([]byte, string)) {
	done([]byte(form), f.wish("%s of %s%s as %s", paper, id, item, form))
}
func (f *fake) GeneratedText(_, _ string, _ meeting.ItemID, done func(protocol.ReportText, string)) {
	done(f.paper, "")
}
func (f *fake) EditGeneratedText(id, paper string, _ meeting.ItemID, c protocol.PassageChange, done func(protocol.ReportText, string)) {
	code := f.wish("%s of %s: %s %s %q %t", paper, id, c.ID, c.ETag, c.Text, c.Undo)
	done(f.paper, code)
}
func (f *fake) Templates(_ string, done func([]protocol.ReportTemplate, string)) { done(f.forms, "") }
func (f *fake) SaveTemplate(paper, name string, _ func() (io.ReadCloser, error), done func(string)) {
	done(f.wish("keep %s for %s", name, paper))
}
func (f *fake) DeleteTemplate(paper string, done func(string)) {
	done(f.wish("drop the form of %s", paper))
}
func (f *fake) SeatCards(id string, done func([]byte, string)) {
	done([]byte("cards"), f.wish("seat cards of %s", id))
}
func (f *fake) Seats(string) attending.SeatsView { return f.seats }
func (f *fake) ArrangeSeats(id string, a meeting.ArrangeSeats) string {
	return f.wish("seats of %s %s %d %t", id, a.Shape, a.Seats, a.ByPrecedence)
}
func (f *fake) AssignSeat(id string, g meeting.AssignSeat) string {
	return f.wish("seat %d of %s to %s for %s", g.Seat, id, g.Person, g.ExpectedOccupant)
}
func (f *fake) Attendance(string) attending.AttendanceView { return f.attendance }
func (f *fake) CheckIn(id string) string                   { return f.wish("here %s", id) }
func (f *fake) MarkAllPresent(id string) string            { return f.wish("all present %s", id) }
func (f *fake) RecordPresence(id string, who meeting.PersonID, as attendance.Presence) string {
	return f.wish("note %s %s %s", id, who, as)
}
func (f *fake) Projector() running.ProjectorView            { return f.projector }
func (f *fake) Reader(string) reading.ReaderView            { return f.reader }
func (f *fake) TurnPage(_ string, delta int) string         { return f.wish("turn %+d", delta) }
func (f *fake) ShowPage(_ string, page int) string          { return f.wish("page %d", page) }
func (f *fake) BackToPresenter(string)                      { f.note("back to presenter") }
func (f *fake) PresentThis(string) string                   { return f.wish("present this") }
func (f *fake) PresentNewest(string) string                 { return f.wish("present newest") }
func (f *fake) RequestPresenter(string) string              { return f.wish("ask") }
func (f *fake) WithdrawPresenterRequest(string) string      { return f.wish("drop ask") }
func (f *fake) TakePresenter(string) string                 { return f.wish("take") }
func (f *fake) HoldFollowers(_ string, on bool) string      { return f.wish("together %t", on) }
func (f *fake) Recall(string) string                        { return f.wish("recall") }
func (f *fake) ShareViewport(_ string, top, height float64) { f.note("part %.2f %.2f", top, height) }
func (f *fake) TakePINResets() (out []protocol.PINReset) {
	out, f.resets = f.resets, nil
	return out
}
func (f *fake) SignInAs(p meeting.PersonID, pin string, shared bool) {
	f.note("sign in %s %s %t", p, pin, shared)
}

func (f *fake) LastPage(string, meeting.ItemID, meeting.DocumentID) int { return max(f.last, 1) }
func (f *fake) GoBack(string) string                                    { return f.wish("go back") }
func (f *fake) GoForward(string) string                                 { return f.wish("go forward") }
func (f *fake) DocumentRotation(string) int                             { return f.turned }
func (f *fake) RotateDocument(string)                                   { f.turned++ }
func (f *fake) LeaveReader(string)                                      { f.wish("left") }
func (f *fake) ToggleBookmark(string) string                            { return f.wish("bookmark") }
func (f *fake) Bookmarks(string) []reading.Bookmark                     { return f.marks }

func (f *fake) SearchResults(string) reading.SearchView         { return f.found }
func (f *fake) MeetingSearchResults() reading.MeetingSearchView { return f.finding }
func (f *fake) Units() []string                                 { return f.units }
func (f *fake) FindMoreMeetings()                               { f.note("find more") }
func (f *fake) FindMeetings(in reading.MeetingFilter, typed string) string {
	f.finding.Phrase, f.finding.Filter = typed, in
	return f.wish("find %q in %d %q", typed, in.Year, in.Kind+in.Unit)
}

func (f *fake) Search(_ string, in reading.SearchScope, typed string) string {
	return f.wish("search %q in %q", typed, in.Hash)
}

func (f *fake) OpenDocument(_ string, item meeting.ItemID, doc meeting.DocumentID, version, page int) string {
	return f.wish("document %s %s %d %d", item, doc, version, page)
}

func (f *fake) Document(_ string, _ meeting.ItemID, hash string) (Document, string) {
	if f.doc == nil {
		return nil, f.docCode
	}
	f.doc.hash = hash
	return f.doc, ""
}

// papers is a document of grey lines: each page has as many in its first paragraph as its number says.
type papers struct {
	hash    string
	pages   int
	outline []protocol.OutlineEntry
	broken  bool
	locked  bool // nothing may be copied
	text    protocol.PageText
	signed  []protocol.Signature
	mu      sync.Mutex
}

func (f *fake) OpenNewest(string) string                      { return f.wish("newest") }
func (f *fake) Ink(string) writing.InkView                    { return f.ink }
func (f *fake) InkAt(string, agenda.Position) writing.InkView { return writing.InkView{} }
func (f *fake) Versions(string, meeting.ItemID, meeting.DocumentID) (string, []reading.VersionRow) {
	return "Tờ trình về dự toán ngân sách năm 2027", f.versions
}
func (f *fake) PageMapping(string, meeting.ItemID, meeting.DocumentID, int, int) ([]int, bool) {
	return f.carried, f.carried != nil
}
func (f *fake) ProjectorInk() writing.InkView            { return f.ink }
func (f *fake) SetPenSettings(h writing.PenSettings)     { f.ink.Pen = h }
func (f *fake) UndoInk(string) string                    { return f.wish("undo") }
func (f *fake) RedoInk(string) string                    { return f.wish("redo") }
func (f *fake) SetInkOpenToAll(_ string, on bool) string { return f.wish("common %t", on) }
func (f *fake) LockInk(_ string, on bool) string         { return f.wish("lock %t", on) }
func (f *fake) HideInk(_ string, on bool) string         { return f.wish("hide %t", on) }
func (f *fake) ClearInk(string) string                   { return f.wish("clear") }
func (f *fake) CopyInk(_ string, shared bool) string     { return f.wish("copy %t", shared) }
func (f *fake) MyNotes(string) []writing.NoteRow         { return f.notes }
func (f *fake) MoveLaser(_ string, x, y float64, off bool) {
	f.note("point %.0f %.0f %t", x, y, off)
}

func (f *fake) Download(_ string, which session.DownloadVariant, to io.WriteCloser, done func(string)) {
	_ = to.Close()
	done(f.wish("take home %s", which))
}

func (f *fake) DownloadAll(_ string, to writing.Folder, told func(writing.DownloadProgress)) {
	f.did = append(f.did, "take all home")
	f.taken, f.folder = told, to
}

func (f *fake) DownloadURL(string, session.DownloadVariant) string { return "" }

func (f *fake) ShareInk(_ string, on bool) string {
	f.ink.Target.Shared = on
	return f.wish("share %t", on)
}

func (f *fake) AddStroke(_ string, to writing.InkTarget, s ink.Stroke) string {
	s.Page, s.Version = to.Page, to.Version
	layer := &f.ink.Private
	if to.Shared {
		layer = &f.ink.Shared
	}
	if f.code == "" {
		*layer = layer.Apply(ink.StrokeAdded{Stroke: s}, string(f.ink.Me), monday)
	}
	return f.wish("write %s", s.Tool)
}

func (f *fake) SendLiveStroke(_ string, _ writing.InkTarget, s ink.Stroke, from int, points []ink.Point) {
	f.note("live %s %d+%d", s.Tool, from, len(points))
}

func (f *fake) EraseStrokes(_ string, to writing.InkTarget, all []writing.EraseResult) string {
	for _, r := range all {
		f.ink.Private = f.ink.Private.Apply(ink.StrokesReplaced{IDs: []string{r.Stroke.ID}, Strokes: r.Remainder}, "", monday)
	}
	return f.wish("rub %d on page %d", len(all), to.Page)
}

func (p *papers) Text(context.Context, int) (protocol.PageText, error) { return p.text, nil }

func (p *papers) Hash() string                         { return p.hash }
func (p *papers) Pages() int                           { return p.pages }
func (p *papers) PageSize(int) (width, height float32) { return 595, 842 }
func (p *papers) Outline() []protocol.OutlineEntry     { return p.outline }
func (p *papers) MayCopy() bool                        { return !p.locked }
func (p *papers) Signatures() []protocol.Signature     { return p.signed }

func (p *papers) PageImage(ctx context.Context, page, width int) (*image.RGBA, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.broken {
		return nil, errors.New("no network")
	}
	return p.drawn(page, width, image.Rect(0, 0, width, width*842/595)), ctx.Err()
}

func (p *papers) Tile(ctx context.Context, page, width, x, y int) (*image.RGBA, error) {
	r := image.Rect(x*widget.TileSize, y*widget.TileSize, (x+1)*widget.TileSize, (y+1)*widget.TileSize)
	return p.drawn(page, width, r.Intersect(image.Rect(0, 0, width, width*842/595))), ctx.Err()
}

func (p *papers) drawn(page, width int, part image.Rectangle) *image.RGBA {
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

func people() []device.PersonRow {
	return []device.PersonRow{
		{ID: "khoi", Name: "Trần Minh Khôi", Position: "Chủ tịch UBND tỉnh"}, hoa,
		{ID: "ha", Name: "Lê Thu Hà", Position: "Giám đốc Sở Tài chính", Unit: "Sở Tài chính"},
		{ID: "nam", Name: "Nguyễn Hoài Nam", Position: "Chánh Văn phòng", Unit: "Văn phòng UBND tỉnh", Desk: true},
		{ID: "big", Name: "Màn hình chung", Screen: true},
	}
}

func roomsView() device.RoomsView {
	return device.RoomsView{Searching: true, Rooms: []device.RoomRow{
		{Key: "a", Name: "Phòng họp A - Trụ sở Ủy ban nhân dân", Address: "192.168.1.10:8443", Status: device.RoomReachable, Known: true, LastPerson: "Đặng Thị Hòa", OnNetwork: true},
		{Key: "b", Name: "Hội trường Thống Nhất", Address: "192.168.1.11:8443", Status: device.RoomChecking, OnNetwork: true},
		{Key: "c", Name: "Phòng họp Sở Tài chính", Address: "10.0.0.5:8443", Status: device.RoomUnreachable, Known: true},
	}}
}

func signInView() device.SignInView {
	return device.SignInView{Room: "Phòng họp A - Trụ sở Ủy ban nhân dân", People: people()}
}

func meetingsList() agenda.MeetingsView {
	return agenda.MeetingsView{Status: agenda.Status{Link: session.Live}, Me: hoa, Loaded: true, CanCreate: true,
		Running: []agenda.MeetingRow{{ID: "m", Title: "Phiên họp thường kỳ tháng 11 năm 2026", Place: "Phòng họp A", Phase: meeting.Open, PhaseKey: "meetings.open",
			Starts: monday.Add(-30 * time.Minute), Ends: monday.Add(3 * time.Hour), Functions: []meeting.Role{meeting.Chair}}},
		Coming: []agenda.MeetingRow{
			{ID: "n", Title: "Phiên họp chuyên đề về chuyển đổi số và cải cách thủ tục hành chính", Phase: meeting.Published, PhaseKey: "meetings.published", Starts: monday.Add(48 * time.Hour), Ends: monday.Add(51 * time.Hour)},
			{ID: "d", Title: "Phiên họp thường kỳ tháng 12", Phase: meeting.Draft, PhaseKey: "meetings.draft", Functions: []meeting.Role{meeting.Secretary}}},
		Past: []agenda.MeetingRow{{ID: "o", Title: "Phiên họp thường kỳ tháng 10 năm 2026", Phase: meeting.Closed, PhaseKey: "meetings.closed", Starts: monday.Add(-28 * 24 * time.Hour)}},
	}
}

func docs(item meeting.ItemID) []agenda.DocumentRow {
	return []agenda.DocumentRow{
		{Item: item, ID: "d1", Title: "Tờ trình về dự toán ngân sách năm 2027", Kind: "Tờ trình", Hash: "h1", Version: 1, Pages: 27, Progress: session.DownloadProgress{Ready: 27, Pages: 27}, PresentedPage: 6},
		{Item: item, ID: "d2", Title: "Phụ lục 1: Biểu thu, chi ngân sách", Kind: "Phụ lục", Hash: "h2", Version: 1, Pages: 12, Progress: session.DownloadProgress{Ready: 5, Pages: 12}},
	}
}

func presentingNow() agenda.PresentingView {
	return agenda.PresentingView{Position: agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 6}},
		Document: "Tờ trình về dự toán ngân sách năm 2027", Pages: 27, Presenter: "Lê Thu Hà"}
}

func meetingNow() agenda.MeetingView {
	readable := func(r agenda.ItemRow) agenda.ItemRow { r.Readable = true; return r }
	return agenda.MeetingView{Status: agenda.Status{Link: session.Live, Documents: 5, Ready: 3}, ID: "m", Exists: true,
		Title: "Phiên họp thường kỳ tháng 11 năm 2026", Place: "Phòng họp A", Phase: meeting.Open, PhaseKey: "meetings.open",
		Starts: monday.Add(-30 * time.Minute), Ends: monday.Add(3 * time.Hour), Presiding: "Trần Minh Khôi", Current: "i2", Now: monday, IsChair: true, IsSecretary: true,
		Me: meeting.Participant{Person: "hoa", Name: hoa.Name, Roles: []meeting.Role{meeting.Chair}},
		Items: []agenda.ItemRow{
			readable(agenda.ItemRow{ID: "i1", Number: "1", Title: "Báo cáo tình hình kinh tế - xã hội tháng 11", Unit: "Sở Tài chính", State: meeting.Done, StateKey: "agenda.done", Planned: 40 * time.Minute, Used: 42 * time.Minute, Documents: docs("i1")[:1]}),
			readable(agenda.ItemRow{ID: "i2", Number: "2", Title: "Dự toán ngân sách nhà nước năm 2027", Unit: "Sở Tài chính", Reporter: "Lê Thu Hà", State: meeting.Running, StateKey: "agenda.running", Current: true, Planned: 30 * time.Minute, Used: 34 * time.Minute, Overtime: true, Documents: docs("i2")}),
			readable(agenda.ItemRow{ID: "i3", Number: "2a", Title: "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập trên địa bàn giai đoạn 2027 - 2030", Unit: "Sở Khoa học và Công nghệ", State: meeting.Waiting, StateKey: "agenda.planned", Planned: 20 * time.Minute, Documents: docs("i3")}),
			{ID: "i4", Number: "3", TitleKey: "state.restricted", State: meeting.Waiting, StateKey: "agenda.planned", Restricted: true},
			readable(agenda.ItemRow{ID: "i5", Number: "4", Title: "Quy hoạch khu đô thị ven sông", Unit: "Sở Xây dựng", State: meeting.Postponed, StateKey: "agenda.postponed", Reason: "chờ ý kiến thẩm định"}),
		},
		Presenting: presentingNow()}
}

func readingNow() reading.ReaderView {
	item := meetingNow().Items[1]
	return reading.ReaderView{Status: agenda.Status{Link: session.Live}, Position: presentingNow().Position, ItemRow: item, Document: item.Documents[0],
		Hash: "h1", Page: 6, Pages: 27, Following: true, Presenting: presentingNow(), SameDocument: true, CanPrevious: true, CanNext: true, CanRequestPresenter: true}
}

func apart() reading.ReaderView {
	v := readingNow()
	v.Following, v.OffPresentedPage, v.Page, v.Position.Place.Page = false, true, 4, 4
	return v
}

func presenting() reading.ReaderView {
	v := readingNow()
	v.Presenting.IsMe, v.CanTurnForAll, v.CanRequestPresenter, v.CanRecall = true, true, false, true
	v.KnowsFollowers, v.Followers = true, session.Followers{Following: 15, NotFollowing: 2}
	return v
}

func wall() running.ProjectorView {
	item := meetingNow().Items[1]
	return running.ProjectorView{Status: agenda.Status{Link: session.Live}, Room: "Phòng họp A - Trụ sở Ủy ban nhân dân", KeyCode: "KH7Q-2M4T-XW9P", JoinURL: "https://192.168.1.10:8443",
		JoinLink: "https://192.168.1.10:8443/join?k=KH7Q2M4TXW9P", Meeting: "m", Title: "Phiên họp thường kỳ tháng 11 năm 2026", Phase: meeting.Open, PhaseKey: "meetings.open",
		Item: item, Position: presentingNow().Position, Document: item.Documents[0], Hash: "h1", Page: 6, Pages: 27, Presenter: "Lê Thu Hà", Now: monday}
}

func inside() *fake {
	return &fake{stage: device.StageSignedIn, meetings: meetingsList(), meeting: meetingNow(), attendance: attending.AttendanceView{Quorum: attending.Quorum{Quorum: attendance.Quorum{Members: 19, Present: 17, Needed: 13}}}, reader: readingNow(), projector: wall(), doc: &papers{pages: 27,
		outline: []protocol.OutlineEntry{{Title: "Tình hình thực hiện năm 2026", Page: 2}, {Title: "Dự toán thu", Page: 9, Level: 1}, {Title: "Kiến nghị", Page: 26}}}}
}
