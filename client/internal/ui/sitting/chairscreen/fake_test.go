package chairscreen

import (
	"fmt"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
)

// fakeConsoleServices is a fake controller. It returns a fixed view, records commands and answers with a preset error.
type fakeConsoleServices struct {
	SpeakerQueueService
	voteview.ChairActions
	view             chair.ConsoleView
	recordedCommands []string
	err              error
	harness          *screentest.Harness
	floor            speakers.SpeakerQueueView
	questions        speakers.QuestionsView
	votes            votes.VoteListView
	announcements    []requests.Announcement
	scripts          map[meeting.ItemID]string // nil if the user may not write scripts
}

func fakeServices(r *fakeConsoleServices) Services {
	return Services{Commands: r, Chair: r, Speakers: r, Votes: r, Announcements: r, Scripts: r}
}

func (f *fakeConsoleServices) Announcements(string) []requests.Announcement { return f.announcements }
func (f *fakeConsoleServices) DismissAnnouncement(string, secretariat.AnnouncementID) {
	f.announcements = f.announcements[1:]
}
func (f *fakeConsoleServices) Script(_ string, item meeting.ItemID) (string, bool) {
	return f.scripts[item], f.scripts != nil
}

func (f *fakeConsoleServices) record(format string, args ...any) error {
	f.recordedCommands = append(f.recordedCommands, fmt.Sprintf(format, args...))
	return f.err
}

func (f *fakeConsoleServices) Submit(meetingID string, cmd meeting.Command) error {
	if c, ok := cmd.(meeting.SetScript); ok && f.err == nil {
		f.scripts[c.Item] = c.Text
	}
	return f.record("%s", devicetest.Call(devicetest.Submitted{Meeting: meetingID, Command: cmd}))
}

func (f *fakeConsoleServices) SubmitTask(cmd task.Command) error {
	return f.record("%s", devicetest.Call(cmd))
}

func (f *fakeConsoleServices) SubmitForSitting(_ string, cmd meeting.Command) error {
	return f.record("%s", forSitting(cmd))
}

func (f *fakeConsoleServices) SubmitWithUndo(_ string, cmd meeting.Command) error {
	return f.record("%s", withUndo(cmd))
}

// forSitting and withUndo return the recorded calls of SubmitForSitting and SubmitWithUndo.
func forSitting(cmd meeting.Command) string { return devicetest.Call(cmd) + " for the sitting" }
func withUndo(cmd meeting.Command) string   { return devicetest.Call(cmd) + " with undo" }

func (f *fakeConsoleServices) ConsoleView(string) chair.ConsoleView { return f.view }
func (f *fakeConsoleServices) PerformStep(_ string, step chair.Step) error {
	return f.record("do %s %s", step.Kind, step.Item)
}
func (f *fakeConsoleServices) HandOverChair(_ string, newChair meeting.PersonID) error {
	return f.record("pass chair to %s", newChair)
}
func (f *fakeConsoleServices) ReturnToItem(string) error               { return f.record("go back") }
func (f *fakeConsoleServices) Floor(string) speakers.SpeakerQueueView  { return f.floor }
func (f *fakeConsoleServices) Questions(string) speakers.QuestionsView { return f.questions }
func (f *fakeConsoleServices) ListVotes(string) votes.VoteListView     { return f.votes }
func (f *fakeConsoleServices) RefreshVoteStatus(agenda.VoteRef)        {}

func (f *fakeConsoleServices) GiveFloor(_ string, who meeting.PersonID, _ bool) error {
	return f.record("call %s", who)
}

const longTitle = "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập trên địa bàn giai đoạn 2027 - 2030"

var translationKeysByItemState = map[meeting.ItemState]string{
	meeting.Waiting:   "agenda.planned",
	meeting.Running:   "agenda.running",
	meeting.Suspended: "agenda.paused",
	meeting.Done:      "agenda.done",
	meeting.Postponed: "agenda.postponed",
	meeting.Withdrawn: "agenda.withdrawn",
}

func newItemRow(itemID, number, title string, state meeting.ItemState, usedMinutes, plannedMinutes int) agenda.ItemRow {
	return agenda.ItemRow{
		ID:                  meeting.ItemID(itemID),
		Number:              number,
		Title:               title,
		State:               state,
		StateTranslationKey: translationKeysByItemState[state],
		IsCurrent:           state == meeting.Running,
		UsedTime:            time.Duration(usedMinutes) * time.Minute,
		PlannedTime:         time.Duration(plannedMinutes) * time.Minute,
		CanReadDocuments:    true,
		Documents:           []agenda.DocumentRow{{ID: "d1", Title: "Tờ trình"}},
	}
}

// viewOfMeetingInProgress returns a meeting whose second item is running.
func viewOfMeetingInProgress() chair.ConsoleView {
	opened := time.Date(2026, 11, 23, 8, 5, 0, 0, time.Local)
	v := chair.ConsoleView{
		Quorum: rollcall.Quorum{
			Quorum:       attendance.Quorum{Members: 19, Present: 17, Needed: 13},
			RuleCitation: "Quy chế làm việc (Quyết định số 12/2026/QĐ-UBND)",
		},
		MeetingView: agenda.MeetingView{
			ID:                  "m",
			Exists:              true,
			Title:               "Phiên họp thường kỳ tháng 11",
			Phase:               meeting.Open,
			PhaseTranslationKey: "meetings.open",
			OpenedAt:            opened,
			Now:                 opened.Add(72 * time.Minute),
			PresidingName:       "Nguyễn Văn Minh",
			CurrentItem:         "i2",
			IsChair:             true,
			Me:                  meeting.Participant{Person: "minh", Name: "Nguyễn Văn Minh"},
			Status:              agenda.Status{ConnState: session.ConnLive},
		},
	}

	v.Items = []agenda.ItemRow{
		newItemRow("i1", "1", "Báo cáo tình hình kinh tế - xã hội tháng 11", meeting.Done, 42, 40),
		newItemRow("i2", "2", "Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027", meeting.Running, 18, 30),
		newItemRow("i3", "3", longTitle, meeting.Waiting, 0, 40),
		newItemRow("i4", "4", "Đề án chuyển đổi số", meeting.Postponed, 0, 25),
		newItemRow("i5", "5", "", meeting.Waiting, 0, 20),
		newItemRow("i6", "6", "Kết luận phiên họp", meeting.Waiting, 0, 10),
	}

	v.Items[1].ReporterName = "Lê Thu Hà"
	v.Items[1].Unit = "Sở Tài chính"
	v.Items[3].ReasonPostponedOrWithdrawn = "chờ bổ sung hồ sơ"
	v.Items[4].TitleTranslationKey = "state.restricted"
	v.Items[4].Restricted = true
	v.Items[4].CanReadDocuments = false
	v.Items[4].Documents = nil

	v.Presenting = agenda.PresentationView{
		DocumentTitle: "Tờ trình 12/TTr-STC",
		PageCount:     27,
		PresenterName: "Lê Thu Hà",
		Position:      agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}},
	}

	v.NextStep = chair.Step{
		Kind:                chair.StepNextItem,
		LabelTranslationKey: "chair.next_item",
		LabelArgs:           []string{"3"},
		Item:                "i3",
		Enabled:             true,
	}

	v.Followers = session.FollowerCounts{Following: 15, NotFollowing: 2}
	v.PresenterRequests = []chair.PresenterRequest{{Person: "bao", Name: "Nguyễn Quốc Bảo", Position: "Chánh Thanh tra thành phố"},
		{Person: "anh", Name: "Phạm Thị Ngọc Ánh", Position: "Giám đốc Sở Y tế"}}
	v.ChairCandidates = []device.PersonRow{{ID: "tuan", Name: "Trần Anh Tuấn", Position: "Phó Chủ tịch Ủy ban nhân dân"}}
	v.Secretaries = []device.PersonRow{{ID: "lan", Name: "Đỗ Thị Lan", Position: "Chuyên viên Văn phòng"}}
	v.CanStartBreak = true
	v.CanEndSitting = true
	v.CanCloseMeeting = true
	v.CanHandOverChair = true
	v.CanSetProjectorMode = true
	v.TotalPlannedTime = 140 * time.Minute
	v.TotalUsedTime = 60 * time.Minute

	return v
}

// viewDuringBreak returns a meeting in a break that ends in five minutes.
func viewDuringBreak() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.Phase = meeting.Paused
	v.PhaseTranslationKey = "meetings.paused"
	v.BreakEndsAt = v.Now.Add(5 * time.Minute)
	v.CanStartBreak = false
	v.CanExtendBreak = true
	v.CanEndBreak = true
	v.CanSetProjectorMode = false
	v.NextStep = chair.Step{Kind: chair.StepEndBreak, LabelTranslationKey: "chair.resume", Enabled: true}

	return v
}

// viewOfPublishedMeeting returns a meeting that is published but not opened.
func viewOfPublishedMeeting() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.Phase = meeting.Published
	v.PhaseTranslationKey = "meetings.published"
	v.CurrentItem = ""
	v.OpenedAt = time.Time{}
	v.Starts = time.Date(2026, 11, 23, 8, 0, 0, 0, time.Local)
	v.Place = "Phòng họp A, Trụ sở Ủy ban nhân dân thành phố"
	v.Presenting = agenda.PresentationView{}
	v.PresenterRequests = nil
	v.TotalUsedTime = 0

	for i := range v.Items {
		v.Items[i].UsedTime = 0
		v.Items[i].IsCurrent = false
		v.Items[i].State = meeting.Waiting
		v.Items[i].StateTranslationKey = "agenda.planned"
		v.Items[i].ReasonPostponedOrWithdrawn = ""
	}

	v.NextStep = chair.Step{Kind: chair.StepOpenSitting, LabelTranslationKey: "chair.open_meeting", Enabled: true}
	v.CanStartBreak = false
	v.CanEndSitting = false
	v.CanCloseMeeting = false
	v.CanHandOverChair = false

	return v
}

// noQuorumView returns a meeting that is not opened and has no quorum.
func noQuorumView() chair.ConsoleView {
	v := viewOfPublishedMeeting()
	v.Quorum.Present = 11
	v.OpeningQuorum = v.Quorum
	return v
}

// longAgendaView returns a sitting with 40 long-titled items, whose running item is over time.
func longAgendaView() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.Title = longTitle
	v.Items[1].UsedTime = 47 * time.Minute
	v.Items[1].Title = longTitle

	for n := 7; n <= 40; n++ {
		v.Items = append(v.Items, newItemRow(fmt.Sprintf("i%d", n), fmt.Sprint(n), longTitle, meeting.Waiting, 0, 15))
	}

	for n := range 12 {
		v.PresenterRequests = append(v.PresenterRequests, chair.PresenterRequest{
			Person:   meeting.PersonID(fmt.Sprint("p", n)),
			Name:     "Nguyễn Hoàng Phương Thảo",
			Position: "Phó Giám đốc Sở Nông nghiệp và Môi trường thành phố",
		})
	}

	v.Status.ConnState = session.ConnOffline
	return v
}

// viewOfDeputyChair returns the view of a user who may preside but is not presiding.
func viewOfDeputyChair() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.Me = meeting.Participant{Person: "tuan", Name: "Trần Anh Tuấn", Roles: []meeting.Role{meeting.Chair}}
	v.CanTakeChair, v.CanHandOverChair = true, false
	v.CanStartBreak = false
	v.CanEndSitting = false
	v.CanCloseMeeting = false
	v.CanSetProjectorMode = false
	v.NextStep.Enabled = false

	return v
}

// viewAfterMovingToNextItem returns the view just after the chair moved to the next item.
func viewAfterMovingToNextItem() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.ItemToReturnTo = chair.ItemToReturnTo{ID: "i1", Number: "1"}
	return v
}

// viewAfterOpeningMeeting returns the view just after the sitting was opened.
func viewAfterOpeningMeeting() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.CanUndoSittingOpening = true
	return v
}

// actingSecretaryView returns the console view of a secretary who runs the meeting on behalf of the chair and is also
// the presenter.
func actingSecretaryView() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.RepresentedChairName = "Nguyễn Văn Minh"
	v.IsChair = true
	v.Me = meeting.Participant{Person: "lan", Name: "Đỗ Thị Lan"}
	v.Presenting.UserIsPresenter = true
	v.Presenting.PresenterName = "Nguyễn Văn Minh"
	return v
}

// viewWithSeats returns a sitting that has a seating plan.
func viewWithSeats() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.HasSeats = true
	return v
}

func (f *fakeConsoleServices) ItemVotes(id string, _ meeting.ItemID) votes.VoteListView {
	v := f.ListVotes(id)
	v.Total = len(v.Votes)
	v.Votes = slices.DeleteFunc(slices.Clone(v.Votes), func(r votes.VoteRow) bool { return r.Item != v.CurrentItem })
	return v
}

func (f *fakeConsoleServices) PresenterCandidates(string) []device.PersonRow {
	if f.view.CurrentItem == "" || !f.view.CanSetProjectorMode {
		return nil
	}
	return []device.PersonRow{
		{ID: "minh", Name: "Nguyễn Văn Minh", Position: "Chủ tịch"},
		{ID: "bao", Name: "Nguyễn Quốc Bảo", Position: "Chánh Thanh tra thành phố"},
	}
}
