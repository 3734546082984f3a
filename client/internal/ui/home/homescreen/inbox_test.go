package homescreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/home/drafts"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// inboxCase is a row, the view that it opens, and a function that makes its step open or done.
type inboxCase struct {
	title, opens string
	set          func(f *screentest.Fake, waits bool)
}

func either[T any](waits bool, open, done T) T {
	if waits {
		return open
	}
	return done
}

func taskCase(title string, open tasks.TaskRow, finish func(*tasks.TaskRow)) inboxCase {
	open.ID = "t"
	open.Description = "X\nChi tiết"
	done := open
	finish(&done)
	return inboxCase{title, "*taskscreen.taskPage", func(f *screentest.Fake, waits bool) {
		f.TaskBoard.AssignedToUser = []tasks.TaskRow{either(waits, open, done)}
	}}
}

func officialCase(title string, step official.Step) inboxCase {
	return inboxCase{title, "*officialscreen.officialPage", func(f *screentest.Fake, waits bool) {
		target := officialdocs.Target{Meeting: "m", Ref: meeting.OfficialRef{Type: official.Minutes}}
		f.Official.Entries = []officialdocs.InboxEntry{
			{Row: officialdocs.Row{Target: target, Step: either(waits, step, official.StepWait)}},
		}
	}}
}

func unreadCase(title, opens string, count int) inboxCase {
	return inboxCase{title, opens, func(f *screentest.Fake, waits bool) {
		target := officialdocs.Target{Meeting: "m", Ref: meeting.OfficialRef{Type: official.Minutes}}
		f.Official.UnreadEntries = slices.Repeat(
			[]officialdocs.InboxEntry{{Row: officialdocs.Row{Target: target}}},
			either(waits, count, 0),
		)
	}}
}

func pollCase(title string, stage meeting.ConsultationStage, role meeting.Role) inboxCase {
	return inboxCase{
		title,
		either(stage == meeting.StageReturned, "*shell.ConsoleView", "*consultationscreen.page"),
		func(f *screentest.Fake, waits bool) {
			status := either(waits, protocol.ConsultationStatus{Stage: string(stage), Answer: protocol.AnswerAwaited},
				protocol.ConsultationStatus{Stage: string(meeting.StageOpen), Answer: protocol.AnswerGiven})
			f.Consultation.List = []protocol.MeetingSummary{{
				ID:           "p",
				Title:        "X",
				Purpose:      string(meeting.ForOpinions),
				Ends:         screentest.SampleMeetingTime,
				Roles:        []string{string(role)},
				Consultation: status,
			}}
		},
	}
}

func updateCase(title, opens string, e agenda.ReadingListEntry) inboxCase {
	e.MeetingID, e.MeetingTitle = "m", "X"
	return inboxCase{title, opens, func(f *screentest.Fake, waits bool) {
		f.UpdateEntries = either(waits, []agenda.ReadingListEntry{e}, nil)
	}}
}

func takeTaskStep(r *tasks.TaskRow) { r.NeedsAction = false }

var inboxCases = []inboxCase{
	{"Xác nhận dự họp: Phiên họp chuyên đề", "dialog", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.Upcoming[0].Invitation = agenda.InvitationStatus{
			CanAnswer: true,
			Answer:    meeting.RSVP{Reply: either(waits, "", meeting.Coming)},
		}
	}},
	{"Cho ý kiến: Y", "ballot", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.Upcoming[0].PendingOpinions = either(
			waits,
			[]agenda.ItemVote{{VoteRef: agenda.VoteRef{Item: "i2", Vote: "v"}, Question: "Y"}},
			nil,
		)
	}},
	{"Cử người dự", "*shell.ConsoleView", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.List.UnitInvitations = either(waits, 2, 0)
	}},
	{"Nộp tài liệu: Đề án", "*homescreen.submissionPage", func(f *screentest.Fake, waits bool) {
		f.Submissions = screentest.FakeWithSubmissions().Submissions
		f.Submissions[0].Awaited = waits
	}},
	{"Xem cảnh báo", "*shell.ConsoleView", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.Me.Roles = roster.RoleList(roster.Auditor)
		f.MeetingsView.Maintenance.AuditAlert = waits
	}},
	{"Thiết lập lần đầu", "*shell.ConsoleView", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.CanAdminister = true
		f.MeetingsView.NeedsSetup = waits
	}},
	{"Duyệt đề nghị xuất", "*shell.ConsoleView", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.Me.Roles = roster.RoleList(roster.Leader)
		f.MeetingsView.List.ExportRequests = either(waits, 1, 0)
	}},
	{"Trả lời đề nghị tham gia: UBND tỉnh", "dialog", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.List.RoomRequests = either(waits, []protocol.RoomRequest{{Room: "tinh", Name: "UBND tỉnh"}}, nil)
	}},
	{"Tiếp nhận dự thảo", "*agendascreen.Page", func(f *screentest.Fake, waits bool) {
		f.MeetingsView.CanCreate = waits
		f.MeetingsView.Upcoming[0].IsUnitDraft = true // its author does not get the row
	}},
	{"Nội dung không được ghi nhận: Sửa số liệu", "dialog", func(f *screentest.Fake, waits bool) {
		f.Refused = either(waits, []drafts.RefusedText{{Code: string(meeting.BadState), Text: "Sửa số liệu\nở mục 2"}}, nil)
	}},
	{
		"Máy chủ đã được khôi phục",
		"dialog",
		func(f *screentest.Fake, waits bool) { f.MeetingsView.Status.ResentNotes = either(waits, 2, 0) },
	},
	unreadCase("Xem văn bản mới ban hành: Biên bản", "*officialscreen.officialPage", 1),
	unreadCase("Xem văn bản mới ban hành: 3 văn bản", "*officialscreen.registerPage", 3),
	pollCase("Cho ý kiến: X", meeting.StageOpen, ""),
	pollCase("Duyệt phiếu lấy ý kiến: X", meeting.StageSubmitted, meeting.Chair),
	pollCase("Sửa phiếu lấy ý kiến: X", meeting.StageReturned, meeting.Secretary),
	updateCase("Xem lịch mới: X", "*agendascreen.Page", agenda.ReadingListEntry{Kind: agenda.UpdateKindSchedule}),
	updateCase("Xem bản mới: Tờ trình", "*readerscreen.Page",
		agenda.ReadingListEntry{Kind: agenda.UpdateKindVersion, Item: "i2", Document: screentest.SampleDocuments("i2")[0]}),
	taskCase("Nhận nhiệm vụ: X", tasks.TaskRow{NeedsAction: true, IsAssignee: true, Task: task.Task{State: task.Open}}, takeTaskStep),
	taskCase(
		"Xác nhận kết quả: X",
		tasks.TaskRow{NeedsAction: true, IsApprover: true, Task: task.Task{State: task.Submitted}},
		takeTaskStep,
	),
	taskCase("Xử lý nhiệm vụ: X", tasks.TaskRow{NeedsAction: true, CanTakeOver: true}, takeTaskStep),
	taskCase("Báo cáo tiến độ: X", tasks.TaskRow{Overdue: true, IsAssignee: true, Task: task.Task{State: task.Accepted, Due: "2026-11-20"}},
		func(r *tasks.TaskRow) {
			r.Steps = []task.HistoryStep{{Kind: task.Reported{}.Kind(), At: screentest.SampleMeetingTime}}
		}),
	officialCase("Duyệt: Biên bản", official.StepApprove),
	officialCase("Ký: Biên bản", official.StepSign),
	officialCase("Lấy số: Biên bản", official.StepNumber),
}

func TestInboxRowAppearsLeadsToItsStepAndLeaves(t *testing.T) {
	for _, c := range inboxCases {
		t.Run(c.title, func(t *testing.T) {
			f := screentest.SignedInFake()
			o := screentest.VietnameseOptions(1)
			ballot := &screentest.FakeBallotOverlay{}
			o.Consoles.Ballot = ballot.Factory
			o.Consoles.Administration = func(string, fyne.Window, shell.NavigationCallbacks) shell.Console { return nil }
			o.Consoles.Statistics = func(shell.NavigationCallbacks) shell.Console { return nil }
			c.set(f, true)
			s := screentest.New(t, f, o, screentest.TabletSize)

			count := func() int { return screentest.ScreensOf[shell.Router](s).Places()[0].Count }
			if !s.ShowsText(c.title) || count() != 1 {
				t.Fatalf("the row is missing; the count is %d", count())
			}

			openFirstRow(s)
			got := s.TopViewTypeName()
			if s.Window.Canvas().Overlays().Top() != nil {
				got = "dialog"
			} else if slices.Contains(ballot.OpenedVoteIDs, "v") {
				got = "ballot"
			}

			if got != c.opens {
				t.Errorf("it opens %s, want %s", got, c.opens)
			}

			c.set(f, false)
			s.OpenPlace(shell.PlaceHome)
			if !s.ShowsText(i18n.T("inbox.none")) || count() != 0 {
				t.Error("the row stays")
			}
		})
	}
}

func TestEveryInboxKindIsDescribed(t *testing.T) {
	for kind, k := range inboxKinds {
		if k.icon == "" || k.open == nil || !i18n.HasTranslation(k.verbKey) {
			t.Errorf("kind %d: %+v", kind, k)
		}
	}
}

func TestLongInboxHasItsOwnPage(t *testing.T) {
	f := screentest.FakeWithNewDocuments()
	f.UpdateEntries = slices.Repeat(f.UpdateEntries, 3)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap("Xem tất cả · 12")
	if len(screentest.FindAll[*widget.Card](s)) != 12 {
		t.Error("not all rows are listed")
	}
}
