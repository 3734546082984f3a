package deskscreen

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	desks "phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// fakeActions is a fake controller. It returns fixed views, records calls and responds with code.
type fakeActions struct {
	uitest.FakeDraftStore
	list        agenda.MeetingsView
	view        admin.EditorView
	people      admin.PeopleView
	tasks       []task.Stats
	rules       admin.RulesView
	signIns     protocol.SignInLog
	devices     []protocol.SignedInDevice
	allDevices  protocol.AllDevices
	log         protocol.ServerLog
	health      protocol.HealthReport
	page        []byte // page image of a submission
	invitations protocol.Invitations
	// directory holds the people of other rooms, or nil if there are none. searches records the queries.
	directory []protocol.DirectoryPerson
	searches  []string
	contacts  map[meeting.PersonID]roster.Contact
	// signatures and signaturesCode are returned for every document.
	signatures     []protocol.Signature
	signaturesCode string
	signatureCalls int
	calls          []string
	code           string
	// uploads counts the uploaded files.
	uploads int
	// pending holds the callbacks of requests that await the server's response.
	pending       []func(string)
	onPINProgress func(admin.PINBatch)
}

var _ Actions = (*fakeActions)(nil)
var _ Actions = (*controller.Controller)(nil)

func (r *fakeActions) record(format string, args ...any) string {
	r.calls = append(r.calls, fmt.Sprintf(format, args...))
	return r.code
}

func (r *fakeActions) recordAsync(done func(string), format string, args ...any) {
	r.record(format, args...)
	r.pending = append(r.pending, done)
}

func (r *fakeActions) Meetings() agenda.MeetingsView         { return r.list }
func (r *fakeActions) MeetingEditor(string) admin.EditorView { return r.view }
func (r *fakeActions) LeaveMeeting(id string)                { r.record("leave %s", id) }
func (r *fakeActions) OpenMeeting(id string)                 { r.record("open %s", id) }
func (r *fakeActions) People() admin.PeopleView              { return r.people }
func (r *fakeActions) FindPeople(typedText string, done func([]protocol.DirectoryPerson, string)) {
	r.searches = append(r.searches, typedText)
	if r.directory == nil {
		done(nil, protocol.CodeNotFound)
		return
	}
	done(r.directory, "")
}
func (r *fakeActions) Publish(string) string        { return r.record("publish") }
func (r *fakeActions) RestoreMeeting(string) string { return r.record("bring back") }
func (r *fakeActions) DiscardMeeting(_, reason string, done func(string)) {
	r.recordAsync(done, "discard: %s", reason)
}
func (r *fakeActions) CancelUpload(u string) { r.record("cancel %s", u) }
func (r *fakeActions) RetryUpload(u string)  { r.record("retry %s", u) }
func (r *fakeActions) CreateMeeting(f admin.MeetingForm) (id, code string) {
	return "new", r.record("create %s %s", f.Title, formatTimeRange(f.Starts, f.Ends))
}
func (r *fakeActions) PreviewCopy(string) (admin.CopySummary, bool) {
	return admin.CopySummary{People: 6, Items: 5, Documents: 4, Skipped: 1}, r.view.Exists
}
func (r *fakeActions) CopyMeeting(from string, f admin.MeetingForm, documents bool) (id, code string) {
	return "new", r.record("copy %s as %s|%s|%s|%t", from, f.Title, f.Kind, formatTimeRange(f.Starts, f.Ends), documents)
}
func (r *fakeActions) SetMeeting(_ string, f admin.MeetingForm) string {
	if r.code == "" {
		r.view.Form = f
	}
	return r.record("describe %s|%s|%s|%s|%s", f.Title, f.Kind, f.Place, f.Address, formatTimeRange(f.Starts, f.Ends))
}
func (r *fakeActions) AddItem(_ string, f admin.ItemForm, before meeting.ItemID) (meeting.ItemID, string) {
	return "new", r.record("add %s|%s|%s|%s|%d|%t|%v", f.Title, f.Unit, f.Reporter, f.Kind, f.Minutes, f.Restricted, f.Audience)
}
func (r *fakeActions) SetItem(_ string, i meeting.ItemID, f admin.ItemForm) string {
	r.updateItem(i, func(x *agenda.ItemRow) {
		x.Title, x.Unit, x.ReporterID, x.Kind, x.Planned = f.Title, f.Unit, f.Reporter, f.Kind, time.Duration(f.Minutes)*time.Minute
	})
	return r.record("change %s: %s|%s|%s|%s|%d", i, f.Title, f.Unit, f.Reporter, f.Kind, f.Minutes)
}
func (r *fakeActions) MoveItem(_ string, i, parent, before meeting.ItemID) string {
	return r.record("move %s%s before %q", i, parentSuffix(parent), before)
}
func (r *fakeActions) RestoreItem(_ string, i, parent, before meeting.ItemID) string {
	return r.record("restore %s%s before %q", i, parentSuffix(parent), before)
}

// updateItem modifies an item of the view, unless commands are being refused.
func (r *fakeActions) updateItem(id meeting.ItemID, change func(*agenda.ItemRow)) {
	r.view.Items = slices.Clone(r.view.Items)
	for n := range r.view.Items {
		if r.view.Items[n].ID == id && r.code == "" {
			change(&r.view.Items[n])
		}
	}
}

func (r *fakeActions) DocumentOf(_ string, i meeting.ItemID, d meeting.DocumentID) (meeting.Document, bool) {
	for _, item := range r.view.Items {
		for _, x := range item.Documents {
			if item.ID == i && x.ID == d {
				return meeting.Document{ID: d, Title: x.Title, Kind: x.Kind, Versions: []meeting.Version{{Number: x.Version, Hash: x.Hash, Name: x.Name, Pages: x.Pages}}}, true
			}
		}
	}
	return meeting.Document{}, false
}
func (r *fakeActions) RestoreDocument(_ string, i meeting.ItemID, d meeting.Document, before meeting.DocumentID) string {
	return r.record("restore %s of %s before %q", d.ID, i, before)
}
func (r *fakeActions) GeneratedDocument(id, paper, form string, _ meeting.ItemID, done func([]byte, string)) {
	done([]byte(paper+" of "+id), "")
}

func (r *fakeActions) Signatures(string, meeting.ItemID, string) ([]protocol.Signature, string) {
	r.signatureCalls++
	return r.signatures, r.signaturesCode
}

func (r *fakeActions) OriginalFile(_ string, i meeting.ItemID, d meeting.DocumentID, done func([]byte, string)) {
	done([]byte("the original of "+string(d)+" of "+string(i)), "")
}

func (r *fakeActions) RotatePages(_ string, i meeting.ItemID, d meeting.DocumentID, pages []int, degrees int, done func(string)) {
	r.recordAsync(done, "turn %v of %s of %s by %d", pages, d, i, degrees)
}
func (r *fakeActions) UseVersion(_ string, i meeting.ItemID, d meeting.DocumentID, v meeting.Version) string {
	return r.record("version %d of %s of %s", v.Number, d, i)
}

func (r *fakeActions) nextUploadID() string {
	r.uploads++
	return fmt.Sprint("up", r.uploads)
}

// parentSuffix formats the parent for a recorded call, or returns "" if there is none.
func parentSuffix(parent meeting.ItemID) string {
	if parent == "" {
		return ""
	}
	return " in " + string(parent)
}
func (r *fakeActions) RemoveItem(_ string, i meeting.ItemID) string { return r.record("remove %s", i) }
func (r *fakeActions) SetAudience(_ string, i meeting.ItemID, restricted bool, who []meeting.PersonID, wider bool) string {
	r.updateItem(i, func(x *agenda.ItemRow) { x.Restricted, x.Audience, x.WiderThanParent = restricted, who, wider })
	return r.record("audience %s: %t %v%s", i, restricted, who, map[bool]string{true: " wider"}[wider])
}
func (r *fakeActions) SetParticipant(_ string, p meeting.Participant) string {
	r.view.People = slices.Clone(r.view.People)
	for n := range r.view.People {
		if r.view.People[n].Person == p.Person && r.code == "" {
			r.view.People[n].Participant = p
		}
	}
	return r.record("participant %s %v %t %s", p.Person, p.Roles, p.Member, p.StandInFor)
}
func (r *fakeActions) RemoveParticipant(_ string, who meeting.PersonID) string {
	return r.record("remove participant %s", who)
}
func (r *fakeActions) AnswerInvitation(_ string, a meeting.GiveRSVP) string {
	return r.record("answer %s: %s|%s|%s|%s", a.Person, a.Reply, a.Reason, a.Name, a.Position)
}
func (r *fakeActions) RemindInvited(string) string { return r.record("remind") }
func (r *fakeActions) AddStandIn(_ string, of meeting.PersonID, account roster.Person) string {
	return r.record("%s (%s) stands in for %s", account.ID, account.Name, of)
}
func (r *fakeActions) AttachFile(_ string, i meeting.ItemID, f admin.File) string {
	r.record("attach %s to %s", f.Name, i)
	return r.nextUploadID()
}
func (r *fakeActions) ReplaceFile(_ string, i meeting.ItemID, d meeting.DocumentID, f admin.File) string {
	r.record("replace %s of %s by %s", d, i, f.Name)
	return r.nextUploadID()
}
func (r *fakeActions) RequestSubmission(_ string, i meeting.ItemID, from meeting.PersonID, due string) string {
	return r.record("papers of %s from %s until %s", i, from, due)
}
func (r *fakeActions) RemindSubmitter(_ string, i meeting.ItemID) string {
	return r.record("remind papers of %s", i)
}
func (r *fakeActions) AcceptSubmission(_ string, i meeting.ItemID, p desks.SubmissionID, title, kind string) string {
	return r.record("accept %s of %s: %s|%s", p, i, title, kind)
}
func (r *fakeActions) ReturnSubmission(_ string, i meeting.ItemID, p desks.SubmissionID, word string) string {
	return r.record("return %s of %s: %s", p, i, word)
}
func (r *fakeActions) SubmissionPageImage(_ string, i meeting.ItemID, hash string, page int, done func([]byte, string)) {
	r.record("page %d of %s of %s", page, hash, i)
	done(r.page, r.code)
}
func (r *fakeActions) RemoveDocument(_ string, i meeting.ItemID, d meeting.DocumentID) string {
	return r.record("remove %s of %s", d, i)
}
func (r *fakeActions) RenameDocument(_ string, i meeting.ItemID, d meeting.DocumentID, title, kind string) string {
	r.updateItem(i, func(x *agenda.ItemRow) {
		x.Documents = slices.Clone(x.Documents)
		for n := range x.Documents {
			if x.Documents[n].ID == d {
				x.Documents[n].Title, x.Documents[n].Kind = title, kind
			}
		}
	})
	return r.record("rename %s of %s: %s|%s", d, i, title, kind)
}
func (r *fakeActions) MoveDocument(_ string, i meeting.ItemID, d, before meeting.DocumentID) string {
	return r.record("move %s of %s before %q", d, i, before)
}
func (r *fakeActions) AddPerson(p roster.Person, pin string, to roster.Contact, done func(string)) meeting.PersonID {
	r.recordAsync(done, "add person %s|%s|%s|%d|%t|%s PIN %d digits%s", p.Name, p.Position, p.Unit, p.Order, p.Admin, p.Kind, len(pin), to.Mail+to.Phone)
	return "new"
}
func (r *fakeActions) SetPerson(p roster.Person, done func(string)) {
	r.recordAsync(onSuccess(done, func() {
		r.people.People = slices.Clone(r.people.People)
		for n, q := range r.people.People {
			if q.ID == p.ID {
				q.Name, q.Position, q.Unit, q.Order, q.Desk, q.Screen = p.Name, p.Position, p.Unit, p.Order, p.Admin, p.Kind == roster.KindProjector
				r.people.People[n] = q
			}
		}
	}), "set person %s %s|%s|%d|%t", p.ID, p.Name, p.Position, p.Order, p.Admin)
}
func (r *fakeActions) RemovePerson(id meeting.PersonID, done func(string)) {
	r.recordAsync(done, "remove person %s", id)
}
func (r *fakeActions) SetPIN(id meeting.PersonID, old, pin string, done func(string)) {
	r.recordAsync(done, "pin %s %q %s", id, old, pin)
}
func (r *fakeActions) SetList(list roster.ListName, entries []string, done func(string)) {
	r.recordAsync(onSuccess(done, func() {
		r.people.Lists = maps.Clone(r.people.Lists)
		if r.people.Lists == nil {
			r.people.Lists = map[roster.ListName][]string{}
		}
		r.people.Lists[list] = entries
	}), "list %s %s", list, strings.Join(entries, "|"))
}
func (r *fakeActions) ResetList(list roster.ListName, done func(string)) {
	r.recordAsync(onSuccess(done, func() {
		r.people.Lists = maps.Clone(r.people.Lists)
		delete(r.people.Lists, list)
	}), "reset %s", list)
}
func (r *fakeActions) Rules() admin.RulesView { return r.rules }
func (r *fakeActions) SetRule(rule roster.Rule, done func(string)) {
	r.recordAsync(done, "rule %q %d %s|%s|%s|%s %v %v %q %t", rule.ID, rule.Version, rule.Name, rule.Source, rule.Date, rule.Base, rule.Need, rule.Quorum, rule.Tie, rule.StandIns)
}
func (r *fakeActions) SignIns(q admin.SignInQuery, done func(protocol.SignInLog, string)) {
	r.record("sign-ins %+v", q)
	done(r.signIns, r.code)
}
func (r *fakeActions) Devices(person meeting.PersonID, done func([]protocol.SignedInDevice, string)) {
	r.record("devices of %s", person)
	done(r.devices, r.code)
}
func (r *fakeActions) AllDevices(done func(protocol.AllDevices, string)) {
	r.record("all devices")
	done(r.allDevices, r.code)
}
func (r *fakeActions) HealthReport(_ string, done func(protocol.HealthReport, string)) {
	done(r.health, r.code)
}
func (r *fakeActions) ServerLog(done func(protocol.ServerLog, string)) { done(r.log, r.code) }
func (r *fakeActions) SignOutDevice(person meeting.PersonID, device string, done func(string)) {
	r.recordAsync(done, "sign out %s %s", person, device)
}
func (r *fakeActions) Invitations(_ string, done func(protocol.Invitations, string)) {
	done(r.invitations, r.code)
}
func (r *fakeActions) SendInvitations(id string, which protocol.SendInvitations, done func(protocol.Invitations, string)) {
	r.record("letters of %s%s", id, strings.TrimSuffix(fmt.Sprintf(" to %v%s", which.People, map[bool]string{true: " taken back"}[which.Withdraw]), " to []"))
	r.invitations.Due, r.invitations.Withdrawn = 0, which.Withdraw
	r.invitations.People = slices.Clone(r.invitations.People)
	for i, p := range r.invitations.People {
		switch {
		case which.Withdraw && p.State == protocol.EmailSent:
			r.invitations.People[i].State, r.invitations.People[i].Outdated = protocol.EmailWithdrawn, false
		case !which.Withdraw && (deliveryState(p) == "due" || slices.Contains(which.People, p.Person)):
			r.invitations.People[i] = protocol.Invitee{Person: p.Person, Name: p.Name, Mail: p.Mail, Phone: p.Phone, State: protocol.EmailSent, At: meetingStart.AddDate(0, 0, -4)}
		}
	}
	done(r.invitations, r.code)
}
func (r *fakeActions) PhoneList(id string, done func([]byte, string)) {
	done([]byte("phones of "+id), r.code)
}
func (r *fakeActions) CalendarEntry(id string, done func([]byte, string)) {
	done([]byte("entry of "+id), r.code)
}
func (r *fakeActions) Contacts(done func(map[meeting.PersonID]roster.Contact, string)) {
	done(r.contacts, r.code)
}
func (r *fakeActions) SetContact(person meeting.PersonID, to roster.Contact, done func(string)) {
	r.recordAsync(done, "contact %s %s|%s", person, to.Mail, to.Phone)
}
func (r *fakeActions) Admit(person meeting.PersonID, done func(protocol.Admission, string)) {
	r.recordAsync(func(code string) { done(protocol.Admission{Code: "480263917"}, code) }, "admit %s", person)
}
func (r *fakeActions) ReportDeviceLost(person meeting.PersonID, device string, done func(string)) {
	r.recordAsync(done, "lost %s %s", person, device)
}
func (r *fakeActions) SignInsCSV(q admin.SignInQuery, done func([]byte, string)) {
	r.record("sign-in table %+v", q)
	done([]byte("table"), r.code)
}
func (r *fakeActions) RemoveRule(id roster.RuleID, done func(string)) {
	r.recordAsync(done, "remove rule %s", id)
}
func (r *fakeActions) SetDaysOff(year int, n workday.Schedule, done func(string)) {
	r.recordAsync(done, "days off %d %s %v %v", year, n.Source, n.Off, n.Worked)
}
func (r *fakeActions) RemoveDaysOff(year int, done func(string)) {
	r.recordAsync(done, "no days off %d", year)
}
func (r *fakeActions) SetPINs(people []meeting.PersonID, newPIN func() string, told func(admin.PINBatch)) {
	r.onPINProgress = told
	r.record("pins %v %d digits", people, len(newPIN()))
}
func (r *fakeActions) PrintPINs(_ admin.PINBatch, told func(admin.PINBatch)) {
	r.onPINProgress = told
}
func (r *fakeActions) SetRoomName(name string, done func(string)) {
	r.recordAsync(onSuccess(done, func() { r.people.Room = name }), "name room %s", name)
}

// onSuccess wraps done so that happens runs first if the request succeeded.
func onSuccess(done func(string), happens func()) func(string) {
	return func(code string) {
		if code == "" {
			happens()
		}
		done(code)
	}
}

// fakeFiles is a file dialog that always returns the same files.
type fakeFiles struct{ files []admin.File }

func (s fakeFiles) Pick(chosen func([]admin.File))       { chosen(s.files) }
func (s fakeFiles) PickFolder(chosen func([]admin.File)) { chosen(s.files) }
func (fakeFiles) CanPickFolder() bool                    { return true }
func (fakeFiles) Browser() FileBrowser                   { return nil }

const longTitle = "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập trên địa bàn giai đoạn 2027 - 2030"

var meetingStart = time.Date(2026, 11, 23, 8, 0, 0, 0, time.Local)

func testItem(id, number, title, unit string, minutes int, docs ...agenda.DocumentRow) agenda.ItemRow {
	return agenda.ItemRow{ID: meeting.ItemID(id), Number: number, Title: title, Unit: unit, Planned: time.Duration(minutes) * time.Minute, Readable: true,
		Kind: meeting.ItemDiscussion, State: meeting.Waiting, StateKey: "agenda.planned", Documents: docs}
}

func testDocument(id, title, kind string, pages int, size int64) agenda.DocumentRow {
	return agenda.DocumentRow{ID: meeting.DocumentID(id), Title: title, Kind: kind, Name: title + ".pdf", Pages: pages, Bytes: size, Version: 1}
}

func testParticipant(id, name, position, unit string, member bool, fns ...meeting.Role) admin.ParticipantRow {
	return admin.ParticipantRow{Participant: meeting.Participant{Person: meeting.PersonID(id), Name: name, Position: position, Unit: unit, Member: member, Roles: fns}, InRoster: true}
}

// draftView returns a half-prepared meeting: two items without documents, one active upload and one failed upload.
func draftView() admin.EditorView {
	v := admin.EditorView{MeetingView: agenda.MeetingView{ID: "m", Exists: true, Title: "Phiên họp thường kỳ tháng 11", Phase: meeting.Draft, PhaseKey: "meetings.draft",
		IsSecretary: true, Status: agenda.Status{Link: session.Live}}, CanEdit: true, CanAttach: true}
	v.Form = admin.MeetingForm{Title: v.Title, Kind: "Phiên họp thường kỳ", Place: "Phòng họp A, Trụ sở Ủy ban nhân dân thành phố", Starts: meetingStart, Ends: meetingStart.Add(210 * time.Minute), Address: meeting.SirMadam}
	v.Items = []agenda.ItemRow{
		testItem("i1", "1", "Báo cáo tình hình kinh tế - xã hội tháng 11", "Sở Tài chính", 40, testDocument("a", "Báo cáo kinh tế - xã hội", "Báo cáo", 64, 4_200_000)),
		testItem("i2", "2", "Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027", "Sở Tài chính", 30,
			testDocument("b", "Tờ trình 12/TTr-STC", "Tờ trình", 27, 1_200_000), testDocument("c", "Phụ lục 1 Thu ngân sách", "Phụ lục", 9, 640_000)),
		testItem("i3", "3", "Quy hoạch khu đô thị ven sông", "Sở Xây dựng", 40, testDocument("d", "Tờ trình quy hoạch", "Tờ trình", 41, 18_400_000)),
		testItem("i4", "4", "Đề án chuyển đổi số", "Sở Khoa học và Công nghệ", 25),
		testItem("i5", "5", "Công tác nhân sự", "Sở Nội vụ", 30),
		testItem("i6", "6", "Kết luận phiên họp", "", 10),
	}
	v.Items[1].Reporter, v.Items[1].ReporterID = "Lê Thu Hà", "ha"
	v.Items[4].Restricted, v.Items[4].Audience = true, []meeting.PersonID{"lan"}
	v.People = []admin.ParticipantRow{
		testParticipant("minh", "Nguyễn Văn Minh", "Chủ tịch", "Ủy ban nhân dân thành phố", true, meeting.Chair),
		testParticipant("tuan", "Trần Anh Tuấn", "Phó Chủ tịch", "Ủy ban nhân dân thành phố", true),
		testParticipant("ha", "Lê Thu Hà", "Giám đốc", "Sở Tài chính", true),
		testParticipant("lan", "Đỗ Thị Lan", "Chuyên viên", "Văn phòng Ủy ban nhân dân", false, meeting.Secretary),
		testParticipant("bao", "Nguyễn Quốc Bảo", "Chánh Thanh tra", "Thanh tra thành phố", false, meeting.Guest),
		testParticipant("screen", "Màn hình Phòng họp A", "", "", false, meeting.Projector),
	}
	v.NonParticipants = []device.PersonRow{{ID: "anh", Name: "Phạm Thị Ngọc Ánh", Position: "Giám đốc", Unit: "Sở Y tế"}, {ID: "hung", Name: "Đỗ Văn Hưng", Position: "Giám đốc", Unit: "Sở Xây dựng"}}
	v.Checks = []admin.PublishCheck{{Key: "desk.lacking_uploads", N: 1, Items: []meeting.ItemID{"i2"}, Blocks: true}, {Key: "desk.lacking", N: 3, Items: []meeting.ItemID{"i4", "i5", "i6"}},
		{Key: "desk.lacking_audience", N: 1, Items: []meeting.ItemID{"i5"}},
		{Key: "desk.lacking_reporter", N: 4, Items: []meeting.ItemID{"i1", "i3", "i4", "i5"}}, {Key: "desk.late_documents", N: 2, Items: []meeting.ItemID{"i2"}}}
	v.Due, v.DueDays = time.Date(2026, 11, 18, 0, 0, 0, 0, time.Local), 3
	v.Uploads = []admin.Upload{
		{ID: "u1", Item: "i2", Name: "Phụ lục 2 Danh mục công trình.pdf", Sent: 25_600_000, Bytes: 41_000_000, Stage: admin.UploadSending},
		{ID: "u2", Item: "i2", Name: "Dự thảo Nghị quyết.pdf", Bytes: 900_000, Stage: admin.UploadFailed, Code: "pdf_encrypted"},
		{ID: "u3", Item: "i4", Name: "Đề án.pdf", Bytes: 900_000, Stage: admin.UploadFailed, Code: "network"},
	}
	v.Members, v.Delegates, v.Guests, v.Documents, v.Minutes = 3, 1, 1, 4, 175
	return v
}

// uploadingView returns a meeting with three uploads.
func uploadingView() admin.EditorView {
	v := draftView()
	v.Uploads = append(v.Uploads, admin.Upload{ID: "u4", Item: "i6", Name: "Kết luận.pdf", Bytes: 700_000, Stage: admin.UploadWaiting})
	return v
}

// emptyView returns a newly created meeting.
func emptyView() admin.EditorView {
	v := draftView()
	v.Items, v.Uploads, v.People = nil, nil, v.People[3:4]
	v.Form.Place, v.Form.Starts, v.Form.Ends = "", time.Time{}, time.Time{}
	v.Checks = []admin.PublishCheck{{Key: "desk.lacking_chair", Blocks: true}, {Key: "desk.lacking_items", Blocks: true}, {Key: "desk.lacking_time"}, {Key: "desk.lacking_people"}}
	v.Members, v.Delegates, v.Guests, v.Documents, v.Minutes, v.Due = 0, 1, 0, 0, 0, time.Time{}
	return v
}

// crowdedView returns a meeting with forty items with long titles, and sixty people.
func crowdedView() admin.EditorView {
	v := draftView()
	v.Title = longTitle
	for n := 7; n <= 40; n++ {
		v.Items = append(v.Items, testItem(fmt.Sprintf("i%d", n), fmt.Sprint(n), longTitle, "Sở Nông nghiệp và Môi trường thành phố", 15))
	}
	for n := range 60 {
		v.People = append(v.People, testParticipant(fmt.Sprint("p", n), "Nguyễn Hoàng Phương Thảo", "Phó Giám đốc", "Sở Nông nghiệp và Môi trường thành phố", false, meeting.Guest))
	}
	return v
}

// nestedView returns a meeting with sub-items, including some under a restricted item.
func nestedView() admin.EditorView {
	v := draftView()
	sub := func(id, number, parent, title string) agenda.ItemRow {
		i := testItem(id, number, title, "Sở Tài chính", 10)
		i.Parent = meeting.ItemID(parent)
		return i
	}
	secret := sub("i5a", "5.1", "i5", "Bổ nhiệm Giám đốc Sở Xây dựng")
	secret.Restricted, secret.Audience = true, []meeting.PersonID{"lan"}
	v.Items = slices.Insert(v.Items, 5, secret)
	v.Items = slices.Insert(v.Items, 2, sub("i2a", "2.1", "i2", "Dự toán thu, chi ngân sách địa phương và phương án phân bổ"), sub("i2b", "2.2", "i2", "Kế hoạch đầu tư công"))
	v.Items[1].Children, v.Items[6].Children = 2, 1
	return v
}

// completeView returns a draft that is ready to publish.
func completeView() admin.EditorView {
	v := draftView()
	v.Uploads, v.Checks, v.CanPublish, v.Overdue = nil, nil, true, true
	return v
}

// publishedView returns a published meeting.
func publishedView() admin.EditorView {
	v := completeView()
	v.Phase, v.PhaseKey, v.CanPublish = meeting.Published, "meetings.published", false
	return v
}

// repliedView returns a meeting to which some invitees have replied.
func repliedView() admin.EditorView {
	v := publishedView()
	row := func(n int, a meeting.RSVP) admin.AnswerRow {
		p := v.People[n]
		return admin.AnswerRow{PersonRow: device.PersonRow{ID: p.Person, Name: p.Name, Position: p.Position, Unit: p.Unit}, Member: p.Member, Answer: a}
	}
	v.Answers = admin.AnswersView{Coming: 1, Absent: 1, StandIns: 1, Unanswered: 1, CanRecord: true, Reminded: meetingStart.AddDate(0, 0, -2), Rows: []admin.AnswerRow{
		row(0, meeting.RSVP{Reply: meeting.Coming, By: "minh"}),
		row(1, meeting.RSVP{Reply: meeting.StandsIn, Name: "Phạm Thị Chi", Position: "Phó Chánh Văn phòng", Reason: "Đi công tác", By: "tuan"}),
		row(2, meeting.RSVP{Reply: meeting.Absent, Reason: "Lý do sức khỏe", By: "lan"}),
		row(4, meeting.RSVP{}),
	}}
	v.Answers.Rows[2].RecordedBy = "Đỗ Thị Lan"
	return v
}

func meetingsView() agenda.MeetingsView {
	secretary := []meeting.Role{meeting.Secretary}
	row := func(id, title string, phase meeting.Phase, key string, at time.Time) agenda.MeetingRow {
		return agenda.MeetingRow{ID: id, Title: title, Phase: phase, PhaseKey: key, Starts: at, Ends: at.Add(3 * time.Hour), Place: "Phòng họp A", Functions: secretary}
	}
	return agenda.MeetingsView{Loaded: true, CanCreate: true,
		Running: []agenda.MeetingRow{row("r", "Giao ban tuần 48", meeting.Open, "meetings.open", meetingStart)},
		Coming: []agenda.MeetingRow{row("m", "Phiên họp thường kỳ tháng 11", meeting.Draft, "meetings.draft", meetingStart.AddDate(0, 0, 3)),
			row("n", "Phiên họp chuyên đề về đầu tư công", meeting.Published, "meetings.published", meetingStart.AddDate(0, 0, 5)), {ID: "x", Title: "Không phải thư ký ở đây"}},
		Past: []agenda.MeetingRow{row("o", "Phiên họp thường kỳ tháng 10", meeting.Closed, "meetings.closed", meetingStart.AddDate(0, -1, 0))}}
}

func rosterView() admin.PeopleView {
	return admin.PeopleView{Room: "Phòng họp A, Ủy ban nhân dân thành phố", CanEdit: true, People: []device.PersonRow{
		{ID: "minh", Name: "Nguyễn Văn Minh", Position: "Chủ tịch", Unit: "Ủy ban nhân dân thành phố", Order: 1},
		{ID: "ha", Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính", Order: 20},
		{ID: "lan", Name: "Đỗ Thị Lan", Position: "Chuyên viên", Unit: "Văn phòng Ủy ban nhân dân", Order: 50, Desk: true},
		{ID: "hung", Name: "Đỗ Văn Hưng", Position: "Giám đốc", Unit: "Sở Xây dựng", Order: 60},
		{ID: "screen", Name: "Màn hình Phòng họp A", Screen: true, Order: 900}}}
}

func newFakeActions(view admin.EditorView) *fakeActions {
	return &fakeActions{list: meetingsView(), view: view, people: rosterView(), contacts: map[meeting.PersonID]roster.Contact{"ha": {Mail: "ha.le@hailam.gov.vn", Phone: "0912345678"}}}
}
