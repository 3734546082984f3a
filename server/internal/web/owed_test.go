package web_test

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// owedFixture is an office on a Monday morning, in which everybody has an e-mail address.
type owedFixture struct {
	*officialFixture
	devices map[roster.PersonID]*testDevice
	checked map[string]bool // the kinds of the commands that expect has run
}

func newOwedFixture(t *testing.T) *owedFixture {
	t.Helper()
	r := servertest.OpenSQLite(t, t.TempDir(), time.Date(2040, 3, 5, 9, 0, 0, 0, workday.VietnamTimeZone))
	r.Stop()
	r.PublicURL = r.URL
	r.Start()

	f := &owedFixture{officialFixture: newOfficialFixture(t, r), checked: map[string]bool{}}
	f.devices = map[roster.PersonID]*testDevice{
		servertest.Secretary: f.secretary,
		servertest.Chair:     f.chair,
		servertest.Delegate:  f.delegate,
		servertest.Guest:     f.guest,
	}
	r.SetAddresses()
	return f
}

func (f *owedFixture) run(who roster.PersonID, meetingID string, commands ...any) {
	f.t.Helper()
	for _, c := range commands {
		f.room.AdvanceClock(2 * time.Minute)
		var err error
		if taskCommand, ok := c.(task.Command); ok {
			err = f.room.ExecuteTask(who, taskCommand)
		} else {
			err = f.room.Execute(meetingID, who, c.(meeting.Command))
		}
		if err != nil {
			f.t.Fatal(err)
		}
	}
}

func (f *owedFixture) waiting(who roster.PersonID) []protocol.WaitingRow {
	f.t.Helper()
	var out protocol.Waiting
	if status := f.devices[who].callJSON("GET", "/v1/waiting", nil, &out); status != http.StatusOK {
		f.t.Fatalf("the list of %s: %d", who, status)
	}
	return out.Rows
}

// owed returns what a person's device has for its inbox.
func (f *owedFixture) owed(who roster.PersonID) []obligation.Obligation {
	f.t.Helper()
	var list protocol.Meetings
	f.devices[who].callJSON("GET", "/v1/meetings", nil, &list)
	ofTasks, err := f.room.Services().Registry.Tasks().OwedBy(f.t.Context(), who)
	if err != nil {
		f.t.Fatal(err)
	}
	return append(list.Owed, ofTasks...)
}

// debt is what a command must cause. notice is a part of the debtor's e-mail, or "" if the invitation is the notice.
type debt struct {
	kind           obligation.Kind
	debtor, waiter roster.PersonID
	notice         string
}

// expect runs a step, and checks its notice and both rows.
func (f *owedFixture) expect(commandKind string, want debt, step func()) {
	f.t.Helper()
	f.room.DeliverNotices()
	step()
	f.checked[commandKind] = true

	letter := f.room.DeliverNotices()[string(want.debtor)]
	if !strings.Contains(letter, want.notice) || (want.notice == "" && letter != "") || strings.Count(letter, "Kính gửi") > 1 {
		f.t.Errorf("%s: want one notice with %q, got:\n%s", commandKind, want.notice, letter)
	}
	if want.notice != "" && !strings.Contains(letter, f.room.URL+"/#/") {
		f.t.Errorf("%s: the notice has no link:\n%s", commandKind, letter)
	}
	if want.kind.IsNews() {
		return
	}

	if !slices.ContainsFunc(f.owed(want.debtor), func(o obligation.Obligation) bool { return o.Kind == want.kind }) {
		f.t.Errorf("%s: %s does not owe %s", commandKind, want.debtor, want.kind)
	}

	isRow := func(r protocol.WaitingRow) bool {
		state, _, _ := r.Contact.State()
		return r.Obligation.Kind == want.kind && r.Person == want.debtor && (want.notice == "" || state == protocol.NoticeHandedOver)
	}
	if want.waiter != "" && !slices.ContainsFunc(f.waiting(want.waiter), isRow) {
		f.t.Errorf("%s: %s does not wait for %s: %+v", commandKind, want.waiter, want.kind, f.waiting(want.waiter))
	}
}

func (f *owedFixture) expectCommand(who roster.PersonID, meetingID string, c interface{ Kind() string }, want debt) {
	f.t.Helper()
	f.expect(c.Kind(), want, func() { f.run(who, meetingID, c) })
}

const (
	secretaryID roster.PersonID = servertest.Secretary
	chairID     roster.PersonID = servertest.Chair
	delegateID  roster.PersonID = servertest.Delegate
	guestID     roster.PersonID = servertest.Guest
)

// draftNextMeeting drafts the meeting "next" for Monday, 19 March, with the items "budget" and the restricted "staff".
func (f *owedFixture) draftNextMeeting() {
	f.t.Helper()
	starts := time.Date(2040, 3, 19, 14, 0, 0, 0, workday.VietnamTimeZone)
	f.run(secretaryID, "next",
		meeting.Create{Description: meeting.Description{Title: "Phiên họp tháng 3", Place: "Hội trường", Starts: starts}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: chairID, Member: true, Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: delegateID, Member: true}},
		meeting.AddItem{ID: "budget", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Dự toán ngân sách"}},
		meeting.AddItem{
			ID:         "staff",
			Type:       meeting.ItemDecide,
			Details:    meeting.ItemDetails{Title: "Kỷ luật cán bộ"},
			Restricted: true,
			Audience:   []meeting.PersonID{chairID, secretaryID, delegateID},
		},
	)
}

func (f *owedFixture) checkPreparation() {
	f.draftNextMeeting()
	sends := func(c interface{ Kind() string }, want debt) { f.expectCommand(secretaryID, "next", c, want) }
	documents := func(notice string) debt { return debt{obligation.Documents, delegateID, secretaryID, notice} }
	sends(meeting.RequestSubmission{Item: "budget", From: delegateID, Due: "2040-03-12"}, documents("gửi tài liệu: Dự toán ngân sách"))
	sends(meeting.RemindSubmitter{Item: "budget"}, documents("Nhắc gửi tài liệu"))

	review := debt{obligation.DocumentsReview, secretaryID, delegateID, "Có tài liệu gửi đến"}
	hash := f.delegate.upload("a.pdf", servertest.PDF("budget", 1)).Hash
	f.expectCommand(delegateID, "next", meeting.Submit{Item: "budget", Submission: "s1", Hash: hash, Name: "a.pdf"}, review)
	sends(meeting.ReturnSubmission{Item: "budget", Submission: "s1", Text: "Thiếu phụ lục"}, documents("Trả lại để sửa"))

	reply := debt{obligation.Reply, delegateID, secretaryID, ""}
	sends(meeting.Publish{}, debt{obligation.Reply, chairID, secretaryID, ""})
	sends(meeting.RemindInvited{}, debt{obligation.Reply, delegateID, secretaryID, "Nhắc xác nhận họp: Phiên họp tháng 3"})
	sends(meeting.SetParticipant{Participant: meeting.Participant{Person: guestID}}, debt{obligation.Reply, guestID, secretaryID, ""})

	f.run(delegateID, "next", meeting.GiveRSVP{Reply: meeting.Coming})
	f.run(secretaryID, "next", meeting.RequestSubmission{Item: "budget"})
	moved := f.state("next").Description
	moved.Starts = moved.Starts.Add(time.Hour)
	sends(meeting.Describe{Description: moved}, reply)

	f.run(delegateID, "next", meeting.GiveRSVP{Reply: meeting.Coming})
	f.room.SetMailServerDown(true) // the changed invitation is tested elsewhere
	f.run(secretaryID, "next", meeting.Reschedule{Starts: moved.Starts.AddDate(0, 0, 1), Place: moved.Place, Reason: "Bão"})
	f.secretary.callJSON("GET", "/v1/meetings/next/invitations", nil, nil)
	f.room.SetMailServerDown(false)
	f.expect(meeting.Reschedule{}.Kind(), reply, func() {})
	if !slices.ContainsFunc(f.waiting(secretaryID), func(r protocol.WaitingRow) bool { return len(r.Contact.Deliveries) > 0 }) {
		f.t.Error("no row knows of the changed invitation")
	}

	unit := org.Change{Units: []org.Unit{{ID: "health", Name: "Sở Y tế", Admins: []org.PersonID{guestID}}}}
	err := f.room.Services().Registry.Roster().Do(f.t.Context(), roster.Actor{IsOwner: true}, roster.ChangeOrg{Change: unit})
	if err != nil {
		f.t.Fatal(err)
	}
	sends(meeting.InviteUnit{Unit: "health"}, debt{obligation.Attendees, guestID, secretaryID, "Đơn vị được mời: Sở Y tế"})

	until := f.room.Now().Add(72 * time.Hour)
	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = "Chọn phương án 2"
	plan.Until = until
	f.run(secretaryID, "next", meeting.PrepareVote{Item: "budget", Vote: "v", Plan: plan})
	opinion := debt{obligation.AdvanceVote, delegateID, secretaryID, "Lấy ý kiến trước cuộc họp: Chọn phương án 2"}
	sends(meeting.OpenVote{Item: "budget", Vote: "v"}, opinion)
	sends(meeting.ExtendVote{Item: "budget", Vote: "v", Until: until.Add(time.Hour)}, opinion)

	opinion.notice = "Nhắc cho ý kiến: Chọn phương án 2"
	sends(meeting.RemindVoters{Item: "budget", Vote: "v"}, opinion)

	f.run(delegateID, "next", meeting.CastVote{Item: "budget", Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}})
	if slices.ContainsFunc(f.owed(delegateID), func(o obligation.Obligation) bool { return o.Kind == obligation.AdvanceVote }) {
		f.t.Error("the opinion is owed after the ballot")
	}
}

func (f *owedFixture) checkPolls() {
	approval := debt{obligation.PollApproval, chairID, secretaryID, "Trình duyệt phiếu lấy ý kiến: Kế hoạch"}
	f.expect(meeting.SubmitConsultation{}.Kind(), approval, func() { f.draftPoll("poll") })
	correction := debt{obligation.PollCorrection, secretaryID, chairID, "Trả lại để sửa: Kế hoạch"}
	f.expectCommand(chairID, "poll", meeting.ReturnConsultation{Submission: 1, Reason: "Thiếu tài liệu"}, correction)
	f.expectCommand(secretaryID, "poll", meeting.SubmitConsultation{}, approval)

	answer := debt{obligation.PollAnswer, delegateID, chairID, "Lấy ý kiến bằng văn bản: Kế hoạch"}
	f.expectCommand(chairID, "poll", meeting.SendConsultation{Submission: 2}, answer)
	f.expectCommand(secretaryID, "poll", meeting.ExtendConsultation{Until: f.state("poll").Ends.AddDate(0, 0, 1)}, answer)
	answer.notice = "Nhắc cho ý kiến: Kế hoạch"
	f.expectCommand(secretaryID, "poll", meeting.RemindConsulted{}, answer)
}

func (f *owedFixture) checkOfficialDocuments() {
	f.configure(minutesRef, official.Settings{Issuing: signedBy(servertest.Delegate, org.Recipient{Person: servertest.Guest})})
	var v official.Version
	submit := func() { v = f.step(f.secretary, minutesRef, "/submit", protocol.SubmitOfficial{Version: 1}) }
	approval := debt{obligation.Approval, chairID, secretaryID, "Trình duyệt Biên bản"}
	f.expect("submit", approval, submit)

	comments := meeting.RequestOfficialComments{OfficialRef: minutesRef, Version: 1, Until: f.room.Now().Add(72 * time.Hour)}
	f.expectCommand(secretaryID, testMeetingID, comments, debt{obligation.Comment, delegateID, secretaryID, "Hạn góp ý: "})
	back := meeting.ReturnOfficial{OfficialRef: minutesRef, Version: 1, Hash: v.File.Hash, Reason: "Ghi thiếu"}
	f.expectCommand(chairID, testMeetingID, back, debt{obligation.Correction, secretaryID, chairID, "Trả lại để sửa Biên bản"})

	f.room.AdvanceClock(time.Minute)
	f.expect("submit", approval, submit)
	f.expect("approve", debt{obligation.Signature, delegateID, secretaryID, "Trình ký Biên bản"}, func() {
		f.step(f.chair, minutesRef, "/approve", protocol.OfficialFile{Version: 1, Hash: v.File.Hash})
	})
}

func (f *owedFixture) checkTasks() {
	ref := task.Ref{Task: "t1"}
	message := func(step task.StepID) task.Message { return task.Message{Step: step, Text: "Xem giúp"} }
	result := func(notice string) debt { return debt{obligation.TaskResult, delegateID, secretaryID, notice} }
	decision := debt{obligation.TaskDecision, chairID, delegateID, "Có đề nghị về nhiệm vụ: Rà soát hộ nghèo"}
	review := debt{obligation.TaskReview, chairID, delegateID, "Có kết quả nhiệm vụ: Rà soát hộ nghèo"}
	assign := task.Assign{Ref: ref, Description: "Rà soát hộ nghèo", Due: "2040-03-30", Assignee: task.Party{Person: delegateID}}
	assign.Source = task.Source{Meeting: testMeetingID, Item: "open"}
	help := task.Amend{Ref: ref, Description: assign.Description, Helpers: []task.Party{{Person: guestID}}}

	for _, step := range []struct {
		by      roster.PersonID
		command task.Command
		want    debt
	}{
		{chairID, assign, result("Giao nhiệm vụ: Rà soát hộ nghèo.\nHạn: ngày 30 tháng 3 năm 2040.\nNgười gửi: Đỗ Khắc Tường.")},
		{chairID, help, debt{obligation.TaskHelp, guestID, "", "Giao phối hợp: Rà soát"}},
		{delegateID, task.Ask{Ref: ref, Message: message("s1")}, decision},
		{chairID, task.Answer{Ref: ref, Message: message("s2")}, result("Có ý kiến về nhiệm vụ")},
		{delegateID, task.SetDue{Ref: ref, Step: "s3", Due: "2040-04-09", Text: "Chờ số liệu"}, decision},
		{chairID, task.Decline{Ref: ref, Request: "s3"}, result("Không duyệt đề nghị")},
		{chairID, task.SetDue{Ref: ref, Step: "s4", Due: "2040-04-05"}, result("Đổi hạn nhiệm vụ")},
		{delegateID, task.Submit{Ref: ref, Message: message("s5")}, review},
		{chairID, task.Answer{Ref: ref, Message: message("s6")}, debt{obligation.TaskNews, delegateID, "", "Có ý kiến về nhiệm vụ"}},
		{chairID, task.Return{Ref: ref, Result: "s5", Text: "Thiếu"}, result("Trả lại để sửa")},
		{secretaryID, task.EnterResult{Ref: ref, Message: message("s7"), Last: "s5"}, review},
		{chairID, task.Reassign{Ref: ref, To: task.Party{Person: guestID}}, debt{obligation.TaskRemoval, delegateID, "", "giao người"}},
		{chairID, task.Reassign{Ref: ref, To: task.Party{Person: delegateID}}, result("Giao nhiệm vụ")},
		{chairID, task.Withdraw{Ref: ref, Text: "Đã có chỉ đạo khác"}, debt{obligation.TaskNews, delegateID, "", "Hủy nhiệm vụ"}},
	} {
		f.expectCommand(step.by, "", step.command, step.want)
	}
}

func TestEveryObligationHasItsNoticeAndBothRows(t *testing.T) { // [Z20] [Z21] [Z24]
	f := newOwedFixture(t)
	f.checkOfficialDocuments()
	f.checkPreparation()
	f.checkPolls()
	f.checkTasks()

	list, err := os.Open("testdata/commands_without_obligation.txt")
	if err != nil {
		t.Fatal(err)
	}
	defer list.Close()

	isListed := map[string]bool{}
	for lines := bufio.NewScanner(list); lines.Scan(); {
		isListed[lines.Text()] = true
	}
	for _, kind := range slices.Concat(meeting.CommandKinds(), task.CommandKinds()) {
		if isListed[kind] == f.checked[kind] {
			t.Errorf("command %s must be either in this test or, if it makes nobody owe anything new, in %s", kind, list.Name())
		}
	}
}

func debtorsOf(rows []protocol.WaitingRow) (out []protocol.Debtor) {
	for _, r := range rows {
		out = append(out, r.Debtor())
	}
	return out
}

func (f *owedFixture) remind(who roster.PersonID, id string, debtors []protocol.Debtor) []protocol.WaitingRow {
	f.t.Helper()
	var out protocol.Waiting
	f.devices[who].callJSON("POST", "/v1/waiting/reminders", protocol.ContactRequest{ID: id, Debtors: debtors}, &out)
	return out.Rows
}

func TestRestrictedMattersAreNamedOnlyInTheApp(t *testing.T) { // [Z21] [Z24] [Z25]
	f := newOwedFixture(t)
	f.draftNextMeeting()
	hash := f.secretary.upload("a.pdf", servertest.PDF("budget", 1)).Hash
	f.run(secretaryID, "next",
		meeting.AttachDocument{Item: "budget", Document: "d", Title: "Dự toán", Hash: hash, Name: "a.pdf"},
		meeting.SetDocumentHandling{Item: "budget", Document: "d", Handling: meeting.Handling{Watermark: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: guestID, Roles: []meeting.Role{meeting.Secretary}}},
	)
	for item, title := range map[meeting.ItemID]string{"staff": "Kỷ luật ông A", "budget": "Dự toán quốc phòng"} {
		assign := task.Assign{Ref: task.Ref{Task: task.ID(item)}, Description: title, Assignee: task.Party{Person: delegateID}}
		assign.Source = task.Source{Meeting: "next", Item: item, Title: title}
		f.run(secretaryID, "next", meeting.RequestSubmission{Item: item, From: delegateID, Due: "2040-03-12"}, assign)
	}

	f.room.DeliverNotices()
	rows := f.remind(secretaryID, "r1", debtorsOf(f.waiting(secretaryID)))
	f.wantEmails(slices.Repeat([]string{servertest.Delegate}, 5)...)

	var outside string
	for _, m := range f.room.SMTPServer.Messages() {
		outside += servertest.EmailText(m)
	}
	for _, r := range rows {
		outside += r.Text
	}
	if len(rows) != 4 || regexp.MustCompile("Kỷ luật|Dự toán").MatchString(outside) {
		t.Errorf("%d rows, and outside the app:\n%s", len(rows), outside)
	}

	if other := fmt.Sprint(f.waiting(guestID), f.remind(guestID, "r2", debtorsOf(rows))); strings.Contains(other, "Kỷ luật") {
		t.Errorf("a secretary outside the audience sees %s", other)
	}
	if got := f.remind(delegateID, "r3", debtorsOf(rows)); len(got) > 0 {
		t.Errorf("a member reminds %+v", got)
	}
}

func TestContactSaysOnlyWhatIsKnown(t *testing.T) { // [Z24] [Z25] [Z26]
	f := newOwedFixture(t)
	f.draftNextMeeting()
	f.run(secretaryID, "next", meeting.Publish{})
	f.secretary.callJSON("PUT", "/v1/people/chair/contact", roster.Contact{Phone: "0900000114"}, nil)
	expect := func(chair, delegate protocol.ContactState) {
		t.Helper()
		want := map[roster.PersonID]protocol.ContactState{chairID: chair, delegateID: delegate}
		for _, r := range f.waiting(secretaryID) {
			if got, _, _ := r.Contact.State(); got != want[r.Person] {
				t.Errorf("%s has the state %d, want %d", r.Person, got, want[r.Person])
			}
		}
	}
	expect(protocol.NotNotified, protocol.NotNotified)

	f.room.SetMailServerDown(true)
	debtors := debtorsOf(f.waiting(secretaryID))
	rows := f.remind(secretaryID, "r1", debtors)
	expect(protocol.NotReachable, protocol.NoticeQueued)
	if len(rows) != 2 || rows[0].Phone != "0900000114" ||
		!strings.Contains(rows[0].Text, "14 giờ 00") || strings.Contains(rows[0].Text, "/reply/") {
		t.Errorf("the reply is %+v", rows)
	}

	f.room.AdvanceClock(50 * time.Minute)
	f.remind(secretaryID, "r2", debtors) // too soon
	f.room.AdvanceClock(time.Hour)
	f.remind(secretaryID, "r1", debtors) // a retry
	f.room.SetMailServerDown(false)
	f.wantEmails("delegate")
	expect(protocol.NotReachable, protocol.NoticeHandedOver)

	f.secretary.callJSON("POST", "/v1/waiting/calls", protocol.ContactRequest{ID: "c1", Debtors: debtors[:1]}, nil)
	f.delegate.callJSON("POST", "/v1/owed/seen", protocol.SeenObligations{Obligations: []obligation.ID{debtors[1].Obligation}}, nil)
	f.restart(true)
	expect(protocol.Called, protocol.NoticeSeen)

	f.run(secretaryID, "next", meeting.Describe{Description: meeting.Description{Title: "Họp", Starts: f.room.Now().Add(48 * time.Hour)}})
	expect(protocol.NotNotified, protocol.NotNotified) // all of that was about the old time
}

// useLink sends a request as a browser without a session does, and returns the status and the page.
func (f *owedFixture) useLink(method, path, form string) (int, string) {
	f.t.Helper()
	browser := &testDevice{t: f.t, room: f.room, http: f.guest.http}
	response := browser.do(method, path, strings.NewReader(form), map[string]string{"Content-Type": "application/x-www-form-urlencoded"})
	defer response.Body.Close()

	page, _ := io.ReadAll(response.Body)
	if len(response.Cookies()) > 0 {
		f.t.Errorf("the link sets %v", response.Cookies())
	}
	return response.StatusCode, string(page)
}

func (f *owedFixture) newLink(requestID string) string {
	f.t.Helper()
	f.room.AdvanceClock(time.Hour)
	f.room.DeliverNotices()
	f.room.SetMailServerDown(true)
	f.remind(secretaryID, requestID, debtorsOf(f.waiting(secretaryID)))
	before := len(f.room.SMTPServer.Messages())
	f.room.SetMailServerDown(false)
	f.room.DeliverNotices()

	for _, m := range f.room.SMTPServer.Messages()[before:] {
		if text := servertest.EmailText(m); strings.HasPrefix(m.To, servertest.Delegate) && strings.Contains(text, "thư ký: Trần Thu Vân") {
			return regexp.MustCompile(`/reply/\S+`).FindString(text)
		}
	}
	f.t.Fatal("no reminder says whom to call")
	return ""
}

func TestLinkRecordsOnlyAReply(t *testing.T) { // [Z27]
	f := newOwedFixture(t)
	f.draftNextMeeting()
	f.run(secretaryID, "next", meeting.Publish{})
	link := f.newLink("r1")
	reply := func() meeting.RSVP { return f.state("next").RSVPs[delegateID] }

	status, page := f.useLink("GET", link+"?reply=coming", "")
	if status != http.StatusOK || !strings.Contains(page, "Lưu Thị Hoài Ngân") || strings.Contains(page, "Kỷ luật") || reply().Reply != "" {
		t.Errorf("opening the link gives %d and records %+v:\n%s", status, reply(), page)
	}

	f.useLink("POST", link, "reply=substitute&name=A")
	f.useLink("POST", link[:len(link)-2], "reply=coming")
	if reply().Reply != "" {
		t.Errorf("a stand-in or a wrong token records %+v", reply())
	}

	longer := f.state("next").Description
	longer.Ends = longer.Starts.Add(3 * time.Hour)
	f.run(secretaryID, "next", meeting.Describe{Description: longer}) // no new invitation follows, so the link must last
	f.restart(true)
	for _, want := range []meeting.RSVPReply{meeting.Absent, meeting.Coming} {
		f.useLink("POST", link, "reply="+string(want))
		if got := reply(); got.Reply != want || !got.IsByLink || len(f.state("next").RSVPs) != 1 {
			t.Errorf("the button records %+v, want %s", got, want)
		}
	}

	expectExpired := func(why string) {
		t.Helper()
		if status, _ := f.useLink("POST", link, "reply=absent"); status != http.StatusNotFound || reply().Reply == meeting.Absent {
			t.Errorf("%s, the link gives %d and records %+v", why, status, reply())
		}
	}
	moved := f.state("next").Description
	moved.Starts = moved.Starts.Add(time.Hour)
	f.run(secretaryID, "next", meeting.Describe{Description: moved})
	expectExpired("after a move")

	link = f.newLink("r2")
	if status, _ := f.useLink("GET", link, ""); status != http.StatusOK {
		t.Errorf("the new link gives %d", status)
	}
	f.room.AdvanceClock(moved.Starts.Sub(f.room.Now()))
	expectExpired("at the start")
}

func TestUnitIsAskedForEachDateButNotForAPostponement(t *testing.T) { // [Z21]
	f := newOwedFixture(t)
	f.draftNextMeeting()
	unit := org.Change{Units: []org.Unit{{ID: "health", Name: "Sở Y tế", Admins: []org.PersonID{guestID}}}}
	err := f.room.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.ChangeOrg{Change: unit})
	if err != nil {
		t.Fatal(err)
	}

	f.run(secretaryID, "next", meeting.Publish{}, meeting.InviteUnit{Unit: "health"})
	plan := f.state("next").Description
	for i, starts := range []time.Time{plan.Starts, plan.Starts.AddDate(0, 0, 1), plan.Starts, {}} {
		plan.Starts = starts
		f.run(secretaryID, "next", meeting.Describe{Description: plan})
		if letter := f.room.DeliverNotices()[servertest.Guest]; (letter == "") != starts.IsZero() {
			t.Errorf("date %d: %q", i, letter)
		}
	}
}
