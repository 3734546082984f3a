package homescreen_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

const pollTitle = "Kế hoạch phòng, chống thiên tai"

// inboxCount returns the number beside home in the navigation, or "".
func inboxCount(w *apptest.Window) string {
	w.T.Helper()
	for _, e := range uitest.VisibleElements(w.Canvas) {
		if count, ok := strings.CutPrefix(e.Text, i18n.T("place.home")); ok && e.H < 100 {
			return strings.TrimSpace(count)
		}
	}

	w.T.Fatal("the navigation is not shown")
	return ""
}

// tapRow taps the row of the inbox whose title starts with prefix.
func tapRow(w *apptest.Window, prefix string) {
	w.T.Helper()
	cards := apptest.FindAll[*widget.Card](w)
	at := slices.IndexFunc(cards, func(c *widget.Card) bool { return strings.HasPrefix(c.Data().Title, prefix) })
	if at < 0 {
		w.T.Fatalf("no row %q among %q", prefix, w.Texts())
	}
	w.Act(func() { test.Tap(cards[at]) })
}

// tapOnlyRow is like tapRow, and checks that the navigation counts one row.
func tapOnlyRow(w *apptest.Window, prefix string) {
	w.T.Helper()
	w.OpenPlace(shell.PlaceHome)
	if count := inboxCount(w); count != "1" {
		w.T.Errorf("the count is %q with %q", count, w.Texts())
	}
	tapRow(w, prefix)
}

func expectEmptyInbox(w *apptest.Window) {
	w.T.Helper()
	w.OpenPlace(shell.PlaceHome)
	if count := inboxCount(w); count != "" || !w.Shows(i18n.T("inbox.none")) {
		w.T.Errorf("the count is %q with %q", count, w.Texts())
	}
}

// acceptInvitation publishes the sample meeting, which the Member will attend.
func acceptInvitation(r *apptest.Room) {
	r.PublishMeeting()
	r.Do(apptest.Member, meeting.GiveRSVP{Reply: meeting.Coming})
}

// addUnitWithHead adds the unit "finance", which the person "head" administers.
func addUnitWithHead(r *apptest.Room) {
	r.AddPerson(roster.Person{ID: "head", Name: "Ngô Quang Huy"})
	r.ChangeRoster(roster.ChangeOrg{Change: org.Change{
		Units:     []org.Unit{{ID: "finance", Parent: official.CommitteeUnit, Name: "Sở Tài chính", Admins: []org.PersonID{"head"}}},
		Positions: []org.Position{{Person: "head", Unit: "finance", Title: "Chánh Văn phòng"}},
	}})
}

func assignTask(r *apptest.Room, id task.ID, description, due string) {
	r.DoTask(apptest.Secretary, task.Assign{
		Ref:         task.Ref{Task: id},
		Description: description,
		Due:         due,
		Assignee:    task.Party{Person: apptest.Member},
		IssuedAt:    r.Now(),
	})
}

func TestInboxAsksToAnswerAnInvitation(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.Open(apptest.Member)
		w.CheckCurrentLayout("home-invited")
		tapOnlyRow(w, "Xác nhận dự họp: "+apptest.MeetingTitle)
		w.Tap(i18n.T("rsvp.coming"))
		expectEmptyInbox(w)
	})
}

func TestInboxAsksForAnOpinionOnAnItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		acceptInvitation(r)
		plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
		plan.Question = "Dự thảo Nghị quyết"
		plan.Until = apptest.StartTime.Add(time.Hour).UTC()
		r.Do(apptest.Secretary,
			meeting.PrepareVote{Item: apptest.BudgetItem, Vote: "v", Plan: plan},
			meeting.OpenVote{Item: apptest.BudgetItem, Vote: "v"},
		)

		w := r.Open(apptest.Member)
		w.Back() // the ballot has opened by itself
		tapOnlyRow(w, "Cho ý kiến: Dự thảo Nghị quyết")
		if !w.Shell.IsBallotOpen() {
			r.T.Error("the ballot does not open")
		}

		r.Do(apptest.Member, meeting.CastVote{Item: apptest.BudgetItem, Vote: "v", Ballot: poll.Ballot{Marks: []int{0}}})
		w.Back()
		expectEmptyInbox(w)
	})
}

func TestInboxAsksAUnitToNameAttendees(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnitWithHead(r)
		r.PublishOtherMeeting("n", inDays(3, "Họp chuyên đề"), meeting.InviteUnit{Unit: "finance"})

		w := r.Open("head")
		tapOnlyRow(w, "Cử người dự")
		w.ExpectText("Họp chuyên đề")

		r.DoIn("n", "head", meeting.NameAttendees{Unit: "finance", People: []meeting.PersonID{"head"}})
		w.OpenPlace(shell.PlaceHome)
		w.ExpectNoText("Cử người dự")
	})
}

func TestInboxAsksToAcceptTheDraftOfAUnit(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnitWithHead(r)
		r.DoIn("n", "head",
			meeting.Create{Description: meeting.Description{Title: "Họp về giá đất", HostUnit: "finance"}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Secretary, Roles: []meeting.Role{meeting.Secretary}}},
		)
		expectEmptyInbox(r.Open("head"))

		w := r.Open(apptest.Secretary)
		tapOnlyRow(w, "Tiếp nhận dự thảo")
		expectPage(w, "Họp về giá đất")

		r.DoIn("n", apptest.Secretary, meeting.TakeOver{})
		expectEmptyInbox(w)
	})
}

func TestInboxAlertsAnAuditor(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const bulkDownloadFiles = 30
		r.AddPerson(roster.Person{ID: "auditor", Name: "Ngô Quang Huy", Roles: roster.RoleList(roster.Auditor)})
		r.PublishMeeting()
		member := r.Device(apptest.Member).Device
		for i := range bulkDownloadFiles {
			attach := r.NewDocument(apptest.ReportItem, meeting.DocumentID(fmt.Sprint("bulk", i)), fmt.Sprint("Phụ lục ", i), 1)
			r.Do(apptest.Secretary, attach)
			r.Must(member.CurrentLogin().Send(protocol.GetDocument.At(apptest.MeetingID, string(apptest.ReportItem), attach.Hash).Call))
		}

		w := r.Open("auditor")
		tapOnlyRow(w, "Xem cảnh báo")
		expectPage(w, i18n.T("admin.title"))
		expectEmptyInbox(w)
	})
}

func TestInboxAsksToSetUpTheOffice(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		documents := r.Roster().Org.Bodies[official.CommitteeBody].Documents
		setDocuments := func(documents map[org.DocumentKind]org.Issuing) {
			body := r.Roster().Org.Bodies[official.CommitteeBody]
			body.Documents = documents
			r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{body}}})
		}

		setDocuments(nil)
		w := r.Open(apptest.Secretary)
		tapOnlyRow(w, "Thiết lập lần đầu")
		expectPage(w, i18n.T("admin.title"))

		setDocuments(documents)
		expectEmptyInbox(w)
	})
}

func TestInboxAsksALeaderToApproveAnExport(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: "leader", Name: "Ngô Quang Huy", Roles: roster.RoleList(roster.Leader)})
		r.AddPerson(roster.Person{ID: "clerk", Name: "Vũ Thu Hà", Roles: roster.RoleList(roster.Secretary)})
		w := r.Open("leader")
		r.ChangeRoster(roster.SetProfile{Profile: security.Level2})
		apptest.Fetch(r, "clerk", protocol.RequestExportApproval.At())

		tapOnlyRow(w, "Duyệt đề nghị xuất")
		w.ExpectText("Vũ Thu Hà")

		apptest.Fetch(r, "leader", protocol.ApproveExport.At("clerk"))
		expectEmptyInbox(w)
	})
}

// Only a room in a cluster knows other rooms.
func TestInboxAsksToJoinAnotherRoom(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		var isAnswered atomic.Bool
		apptest.Amend(r, protocol.ListMeetings, func(list *protocol.Meetings) {
			if !isAnswered.Load() {
				list.RoomRequests = []protocol.RoomRequest{{Room: "tinh", Name: "UBND tỉnh"}}
			}
		})
		r.Intercept(protocol.AcceptRoomRequest, func(rw http.ResponseWriter, request *http.Request) {
			isAnswered.Store(request.PathValue("room") == "tinh")
			rw.WriteHeader(http.StatusNoContent)
		})

		w := r.Open(apptest.Member)
		tapOnlyRow(w, "Trả lời đề nghị tham gia: UBND tỉnh")
		w.Tap(i18n.T("join_room.accept"))

		r.Disconnect() // in place of the cluster's signal that the list has changed
		r.Reconnect()
		expectEmptyInbox(w)
	})
}

func TestInboxKeepsARefusedText(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const reason = "Đi công tác tại các xã vùng lũ"
		r.PublishMeeting()
		w := r.Open(apptest.Member)
		r.Disconnect()
		r.Must(w.Controller.Agenda.AnswerInvitation(apptest.MeetingID, meeting.GiveRSVP{Reply: meeting.Absent, Reason: reason}))
		r.Do(apptest.Secretary, meeting.Cancel{Reason: "Bão số 9"})
		r.Reconnect()

		tapOnlyRow(w, "Nội dung không được ghi nhận: "+reason)
		w.ExpectText(reason)
		w.Tap(i18n.T("common.delete"))
		expectEmptyInbox(w)
	})
}

func TestInboxKeepsATitleThatCameSecond(t *testing.T) { // [C52a]
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.Open(apptest.Secretary)
		retitle := func(title string) meeting.Command {
			d := r.State().Description
			seen := meeting.DigestOfDescription(d)
			d.Title = title
			return meeting.Describe{Description: d, Replaces: seen}
		}

		r.Disconnect()
		r.Must(w.Controller.Device.Submit(apptest.MeetingID, retitle("Họp tối")))
		r.Do(apptest.Secretary, retitle("Họp sáng"))
		r.Reconnect()
		apptest.ExpectEqual(r, "the title", r.State().Title, "Họp sáng")
		w.ExpectText("Họp tối")
	})
}

func TestInboxReportsWhatARestoreHasLost(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const lost = "Đề án chuyển đổi số"
		r.PublishMeeting()
		backup := r.Backup()
		w := r.Open(apptest.Secretary)
		r.Do(apptest.Secretary, meeting.AddItem{ID: "lost", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: lost}})

		r.RestoreBackup(backup)
		r.Reconnect()
		w.Act(func() { w.Controller.Device.SignInAs(apptest.Secretary, servertest.PIN, false) })
		w.CheckCurrentLayout("home-restored")

		tapOnlyRow(w, "Máy chủ đã được khôi phục")
		w.ExpectText(i18n.T("restored.lacks", lost))
		w.Tap(i18n.T("restored.understood"))
		expectEmptyInbox(w)
	})
}

func TestInboxLeadsThroughTheStepsOfAPoll(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.SubmitConsultation("p", pollTitle)
		w := r.Open(apptest.Chair)
		tapOnlyRow(w, "Duyệt phiếu lấy ý kiến: "+pollTitle)
		w.ExpectText("Thông qua dự thảo Kế hoạch")
		r.DoIn("p", apptest.Chair, meeting.ReturnConsultation{Submission: 1, Reason: "Thiếu nguồn vốn"})
		expectEmptyInbox(w)

		w = r.Open(apptest.Secretary)
		tapOnlyRow(w, "Sửa phiếu lấy ý kiến: "+pollTitle)
		w.ExpectText("Thiếu nguồn vốn")
		r.DoIn("p", apptest.Secretary, meeting.SubmitConsultation{})
		expectEmptyInbox(w)

		r.DoIn("p", apptest.Chair, meeting.SendConsultation{Submission: 2})
		w = r.Open(apptest.Member)
		tapOnlyRow(w, "Cho ý kiến: "+pollTitle)
		w.ExpectText("Thông qua dự thảo Kế hoạch")
		r.DoIn("p", apptest.Member, meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{0}}}})
		expectEmptyInbox(w)
	})
}

func TestInboxLeadsToANewPlaceAndANewVersion(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		acceptInvitation(r)
		w := r.Open(apptest.Member)
		w.Go(route.Meeting{ID: apptest.MeetingID}) // only changes after the first view are listed
		w.Back()

		d := r.State().Description
		r.Do(apptest.Secretary, meeting.Reschedule{Place: "Hội trường", Starts: d.Starts, Ends: d.Ends, Reason: "Sửa phòng họp"})
		tapOnlyRow(w, "Xem lịch mới: "+apptest.MeetingTitle)
		expectPage(w, apptest.MeetingTitle)
		expectEmptyInbox(w)

		next := r.NewDocument(apptest.BudgetItem, "next", "Tờ trình đã sửa", 3)
		replace := meeting.ReplaceDocument{Item: apptest.BudgetItem, Document: apptest.Budget, Hash: next.Hash, Name: next.Name}
		r.Do(apptest.Secretary, replace)
		tapOnlyRow(w, "Xem bản mới: "+budgetDocument)
		expectPage(w, budgetDocument)
		r.Wait(10 * time.Second)
		expectEmptyInbox(w)
	})
}

func TestInboxLeadsThroughTheStepsOfATask(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		ref := task.Ref{Task: "t"}
		takeStep := func(person meeting.PersonID, verb string, step task.Command) *apptest.Window {
			r.T.Helper()
			w := r.Open(person)
			tapOnlyRow(w, verb+": Rà soát quỹ đất")
			w.ExpectText("Theo từng xã")
			r.DoTask(person, step)
			return w
		}

		assignTask(r, ref.Task, "Rà soát quỹ đất\nTheo từng xã", apptest.StartTime.Format(time.DateOnly))
		takeStep(apptest.Member, "Thực hiện nhiệm vụ", task.Accept{Ref: ref})
		takeStep(apptest.Member, "Thực hiện nhiệm vụ", task.Report{Ref: ref, Message: task.Message{Step: "1", Text: "Đang làm"}})

		r.DoTask(apptest.Member, task.Ask{Ref: ref, Message: task.Message{Step: "2", Text: "Có gồm đất công?"}})
		expectEmptyInbox(takeStep(apptest.Secretary, "Xử lý nhiệm vụ", task.Answer{Ref: ref, Message: task.Message{Step: "3", Text: "Có"}}))

		submit := task.Submit{Ref: ref, Message: task.Message{Step: "4", Text: "Đã xong"}}
		expectEmptyInbox(takeStep(apptest.Member, "Thực hiện nhiệm vụ", submit))
		expectEmptyInbox(takeStep(apptest.Secretary, "Xác nhận kết quả", task.Confirm{Ref: ref, Result: "4"}))
	})
}

// signAsHeadOfOffice signs an approved document digitally on the Secretary's device.
func signAsHeadOfOffice(w *apptest.Window, d apptest.OfficialDocument) {
	identity := signtest.New("Trần Thu Vân", signtest.ECDSA())
	w.BindCertificate(identity.Certificate, apptest.Secretary)
	choice := signing.Choice{Method: signing.KeyFile, FilePath: identity.WritePKCS12(w.T)}
	target := protocol.SigningTarget{Version: 1, Hash: d.Latest().File.Hash, Role: official.ChairSigner}

	result := make(chan error, 1)
	document := signing.Document{MeetingID: apptest.MeetingID, Ref: d.Ref, SigningTarget: target}
	w.Act(func() {
		w.Controller.Signing.Sign(document, choice, signtest.Password, func(err error) { result <- err })
	})
	w.Must(<-result)
}

func TestInboxLeadsThroughTheStepsOfOfficialDocuments(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const name = "Thông báo kết luận"
		takeStep := func(w *apptest.Window, verb, state string, step func()) {
			r.T.Helper()
			w.OpenPlace(shell.PlaceHome)
			tapRow(w, verb+": "+name)
			w.ExpectText(name, state)

			step()
			w.OpenPlace(shell.PlaceHome)
			w.ExpectNoText(verb + ": " + name)
		}

		closeSampleMeeting(r)
		notice := r.Official(official.Notice)
		notice.Submit()
		w := r.Open(apptest.Chair)
		tapOnlyRow(w, "Duyệt: "+name)
		expectPage(w, name)
		notice.Approve()
		expectEmptyInbox(w)

		w = r.Open(apptest.Secretary)
		takeStep(w, "Ký", "Cần ký", func() { signAsHeadOfOffice(w, notice) })
		takeStep(w, "Lấy số", "Cần lấy số", func() { notice.Number(0) })

		notice.AttachScan(1)
		notice.Issue()
		w = r.Open(apptest.Member)
		tapOnlyRow(w, "Xem văn bản mới ban hành: "+name)
		expectPage(w, name)
		expectEmptyInbox(w)

		r.Official(official.Minutes).IssueOnPaper()
		w = r.Open(apptest.Reporter)
		tapOnlyRow(w, "Xem văn bản mới ban hành: 2 văn bản")
		if got := w.Shell.CurrentPlace(); got != shell.PlaceDocuments {
			r.T.Errorf("several documents lead to %s", got)
		}
	})
}

func TestLongInboxHasItsOwnPage(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		for i := range 12 {
			assignTask(r, task.ID(fmt.Sprint("t", i)), fmt.Sprint("Rà soát quỹ đất công tại xã số ", i), "2026-11-30")
		}

		w := r.Open(apptest.Member)
		w.CheckLayouts("inbox", func() { w.Tap(i18n.T("inbox.all", 12)) })
		if titles := cardTitles(w); len(titles) != 12 {
			r.T.Errorf("the rows are %q", titles)
		}
	})
}
