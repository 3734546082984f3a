package taskscreen

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/minutesscreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/task"
)

// areaUnderTest returns the Area that the harness runs.
func areaUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

var (
	sampleChair    = task.Party{Person: "khoi", Name: "Trần Minh Khôi", Position: "Chủ tịch UBND tỉnh"}
	sampleDirector = task.Party{Person: "ha", Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính"}
	currentUser    = task.Party{
		Person:   screentest.SampleUser.ID,
		Name:     screentest.SampleUser.Name,
		Position: screentest.SampleUser.Position,
	}
)

// fakeWithTasks returns a fake controller whose user is a deputy chair. The user has received tasks from the chair and
// has assigned tasks to other people.
func fakeWithTasks() *screentest.Fake {
	f := screentest.SignedInFake()
	mine := func(id, what, due string, state task.State, days int, late bool) tasks.TaskRow {
		return tasks.TaskRow{
			IsAssignee:       true,
			Overdue:          late,
			DaysFromDeadline: days,
			Task: task.Task{
				ID:          task.ID(id),
				Description: what,
				Due:         due,
				Assigner:    sampleChair,
				Assignee:    currentUser,
				State:       state,
				AssignedAt:  screentest.SampleMeetingTime.AddDate(0, 0, -20),
				UpdatedAt:   screentest.SampleMeetingTime,
			},
		}
	}

	fresh := mine(
		"new",
		"Chủ trì rà soát phương án sắp xếp, xử lý trụ sở dôi dư sau khi sắp xếp đơn vị hành chính, báo cáo Ủy ban nhân dân tỉnh",
		"2026-12-11",
		task.Open,
		14,
		false,
	)

	fresh.NeedsAction = true
	fresh.HasUnseenChange = true
	given := func(id, what, due string, state task.State) tasks.TaskRow {
		return tasks.TaskRow{
			IsApprover: true,
			Task: task.Task{
				ID:          task.ID(id),
				Description: what,
				Due:         due,
				Assigner:    currentUser,
				Assignee:    sampleDirector,
				State:       state,
				AssignedAt:  screentest.SampleMeetingTime.AddDate(0, 0, -9),
				UpdatedAt:   screentest.SampleMeetingTime,
			},
		}
	}

	judge := given("judge", "Hoàn thiện dự toán ngân sách năm 2027 theo ý kiến tại phiên họp", "2026-11-24", task.Submitted)
	judge.NeedsAction = true
	judge.Result = task.HistoryStep{
		Files: []task.File{{Hash: "h", Name: "Tờ trình 131.pdf", Pages: 27}},
		ID:    "h1",
		Kind:  task.TaskSubmitted{}.Kind(),
		By:    "ha",
		At:    screentest.SampleMeetingTime,
		Text:  "Đã tiếp thu đủ ý kiến của các thành viên, trình tại Tờ trình số 131/TTr-STC.",
	}

	asks := given("asks", "Báo cáo tình hình giải ngân vốn đầu tư công của các xã, phường", "2026-11-27", task.Accepted)
	asks.NeedsAction = true
	asks.DaysFromDeadline = 4

	asks.Extension = task.RequestToAssigner{
		ID:   "w1",
		By:   "ha",
		At:   screentest.SampleMeetingTime,
		Due:  "2026-12-04",
		Text: "Còn 12 xã chưa gửi số liệu.",
	}

	theirs := given("theirs", "Lập danh mục dự án trọng điểm", "2026-12-18", task.Accepted)
	theirs.DaysFromDeadline = 19
	f.TaskBoard = tasks.Board{
		Loaded: true,
		AssignedToUser: []tasks.TaskRow{fresh,
			mine("late", "Làm việc với Sở Xây dựng về tiến độ khu đô thị ven sông", "2026-11-18", task.Accepted, 3, true),
			mine("soon", "Chuẩn bị nội dung tiếp công dân tháng 12", "2026-11-25", task.Accepted, 2, false),
			mine("going", "Chỉ đạo xây dựng kế hoạch chuyển đổi số giai đoạn 2027 - 2030", "2026-12-31", task.Accepted, 28, false),
			mine("done", "Dự lễ khởi công trường trung học phổ thông Tân Mai", "2026-11-10", task.Confirmed, 0, false)},
		AssignedByUser: []tasks.TaskRow{judge, asks, theirs},
	}

	f.History = []tasks.HistoryEntry{
		{
			HistoryStep: task.HistoryStep{
				Kind: task.Reported{}.Kind(),
				By:   screentest.SampleUser.ID,
				At:   screentest.SampleMeetingTime,
				Text: "Đã họp với các sở, đang tổng hợp ý kiến.",
			},
			AuthorName: screentest.SampleUser.Name,
		},
		{
			HistoryStep: task.HistoryStep{
				Kind: task.TaskSubmitted{}.Kind(),
				By:   "ha",
				At:   screentest.SampleMeetingTime.Add(-time.Hour),
				Text: "Đã tiếp thu đủ ý kiến của các thành viên.",
			},
			AuthorName: sampleDirector.Name,
		},
		{
			HistoryStep: task.HistoryStep{
				Kind: task.TaskAccepted{}.Kind(),
				By:   screentest.SampleUser.ID,
				At:   screentest.SampleMeetingTime.AddDate(0, 0, -2),
			},
			AuthorName: screentest.SampleUser.Name,
		},
		{
			HistoryStep: task.HistoryStep{
				Kind: task.Assigned{}.Kind(),
				By:   "lan",
				For:  "khoi",
				At:   screentest.SampleMeetingTime.AddDate(0, 0, -3),
				To:   currentUser,
			},
			AuthorName:     "Đỗ Thị Lan",
			OnBehalfOfName: sampleChair.Name,
		}}

	f.Origin = tasks.Origin{Title: "Phiên họp thường kỳ tháng 11 năm 2026", Meeting: "m", Item: "i2"}
	return f
}

func openTaskList(s *screentest.Harness) { s.OpenPlace(shell.PlaceTasks) }

func openAssignedTab(s *screentest.Harness) {
	openTaskList(s)
	s.TopView().(*tasksPage).selectTab(1)
}

func setupThatOpensTask(id task.ID) func(*screentest.Harness) {
	return func(s *screentest.Harness) { areaUnderTest(s).OpenTask(id) }
}

func setupThatOpensActionForm(id task.ID, build formActionBuilder) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		areaUnderTest(s).OpenTask(id)
		s.TopView().(*taskPage).openForm(build(s.TopView().(*taskPage)))
		s.Window.Canvas().Unfocus() // a blinking cursor would change the screenshot
	}
}

type taskScreenCase struct {
	size    fyne.Size
	options shell.Options
	fake    func() *screentest.Fake
	setup   func(*screentest.Harness)
}

// taskScreenCases returns the cases that have a snapshot.
func taskScreenCases() map[string]taskScreenCase {
	dark := shell.Options{
		Preferences: shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Dark, Scale: 1},
		PickFiles:   screentest.StubPickFiles,
		Consoles:    screentest.StubConsoles,
	}

	upright := fyne.NewSize(800, 1280)
	nobody := func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.TaskBoard = tasks.Board{Loaded: true}
		f.MayAssign = true
		return f
	}

	gives := func() *screentest.Fake {
		f := fakeWithTasks()
		f.MayAssign = true
		return f
	}

	away := func() *screentest.Fake {
		f := fakeWithTasks()
		f.MeetingsView.Status.ConnState = session.ConnOffline
		f.MeetingsView.Status.PendingCommands = 1
		f.TaskBoard.AssignedToUser[0].State = task.Accepted
		f.TaskBoard.AssignedToUser[0].NeedsAction = false
		f.TaskBoard.AssignedToUser[0].HasUnsentCommand = true
		return f
	}

	return map[string]taskScreenCase{
		"tasks-home-phone":     {screentest.PhoneSize, screentest.VietnameseOptions(1), gives, func(*screentest.Harness) {}},
		"tasks":                {upright, screentest.VietnameseOptions(1), fakeWithTasks, openTaskList},
		"tasks-phone":          {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithTasks, openTaskList},
		"tasks-dark":           {screentest.TabletSize, dark, fakeWithTasks, openTaskList},
		"tasks-200":            {screentest.PhoneSize, screentest.VietnameseOptions(2), fakeWithTasks, openTaskList},
		"tasks-none":           {screentest.TabletSize, screentest.EnglishOptions(theme.Light), nobody, openTaskList},
		"task-new":             {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithTasks, setupThatOpensTask("new")},
		"task-going-away":      {screentest.TabletSize, screentest.VietnameseOptions(1), away, setupThatOpensTask("new")},
		"task-judge":           {upright, screentest.VietnameseOptions(1), fakeWithTasks, setupThatOpensTask("judge")},
		"task-more-time-phone": {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithTasks, setupThatOpensTask("asks")},
		"task-200":             {screentest.PhoneSize, screentest.VietnameseOptions(2), fakeWithTasks, setupThatOpensTask("late")},
		"task-give": {upright, screentest.VietnameseOptions(1), gives, func(s *screentest.Harness) {
			areaUnderTest(s).openAssignTaskForm(tasks.TaskDraft{})
			s.Window.Canvas().Unfocus()
		}},
		"task-give-phone": {screentest.PhoneSize, screentest.VietnameseOptions(1), gives, func(s *screentest.Harness) {
			areaUnderTest(s).openAssignTaskForm(tasks.TaskDraft{Description: "Sở Tài chính báo cáo phương án trước ngày 15/12"})
		}},
		"task-conclusion": {upright, screentest.VietnameseOptions(1), func() *screentest.Fake {
			f := screentest.FakeWithConclusion(screentest.SampleConclusion)
			f.MayAssign = true
			f.SuggestedDrafts = []tasks.TaskDraft{
				{
					Description: "Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân trước ngày 10/12/2026.",
					Assignee:    "ha",
					DueDate:     "2026-12-10",
					Assigner:    "khoi",
				},
			}

			return f
		}, func(s *screentest.Harness) { screentest.ScreensOf[*minutesscreen.Area](s).OpenConclusion("m", "i2") }},
		"task-write-phone": {
			screentest.PhoneSize,
			screentest.VietnameseOptions(1),
			fakeWithTasks,
			setupThatOpensActionForm("late", changeDueDateAction),
		},
		"task-files": {screentest.PhoneSize, screentest.VietnameseOptions(1), func() *screentest.Fake {
			f := fakeWithTasks()
			f.Attachments = tasks.Attachments{
				SendPending: true,
				Files: []desk.Upload{{ID: "a", Name: "Báo cáo tiến độ khu đô thị.docx", Stage: desk.UploadDone},
					{ID: "b", Name: "Ảnh hiện trường.jpg", SentBytes: 2_000_000, TotalBytes: 4_000_000, Stage: desk.UploadSending}},
			}
			return f
		}, setupThatOpensActionForm("late", reportProgressAction)},
		"tasks-given": {upright, screentest.VietnameseOptions(1), fakeWithTasks, func(s *screentest.Harness) {
			openAssignedTab(s)
			s.TopView().(*tasksPage).assigned.query.GroupBy = tasks.ByUnit
			s.Redraw()
		}},
		"tasks-given-phone": {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithTasks, openAssignedTab},
	}
}

// The user assigns a task with two taps and one typed sentence. The form reads the assignee and the due date from that
// sentence.
func TestAssignTaskParsesAssigneeAndDate(t *testing.T) {
	f := fakeWithTasks()
	f.MayAssign = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
	openTaskList(s)
	s.Tap(i18n.T("task.give"))
	s.TypeText("Sở Tài chính báo cáo phương án trước ngày 15/12")
	s.Tap(i18n.T("task.give_now"))

	if len(f.AssignedDrafts) != 1 ||
		f.AssignedDrafts[0].Assignee != "ha" ||
		f.AssignedDrafts[0].DueDate != "2026-12-15" ||
		f.AssignedDrafts[0].Description != "Sở Tài chính báo cáo phương án trước ngày 15/12" {
		t.Fatalf("%+v", f.AssignedDrafts)
	}

	if len(s.Views()) != 2 || len(f.TextsByName) != 0 {
		t.Error("the form or its draft remains after assigning")
	}

	s.Tap(i18n.T("task.give"))
	s.TypeText("Chuẩn bị hội nghị")
	s.Tap(i18n.T("task.give_now"))
	if len(f.AssignedDrafts) != 1 {
		t.Error("a task was assigned without an assignee")
	}

	s.Tap(screentest.SamplePeople()[2].Name)
	s.TypeText(", Sở Tài chính phối hợp") // a manual choice is kept
	f.CommandErr = device.NewError("not_allowed")
	s.Tap(i18n.T("task.give_now"))
	if len(f.TextsByName) == 0 || len(s.Views()) != 3 {
		t.Error("the input is lost after a refusal")
	}

	s = screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize) // simulate a restart
	openTaskList(s)
	s.Tap(i18n.T("task.give"))
	if got := s.TopView().(*assignTaskForm).Field.Text(); !strings.HasPrefix(got, "Chuẩn bị hội nghị") {
		t.Errorf("text after a restart = %q", got)
	}
}

// When a meeting conclusion suggests a task, the task form is already filled in. One more tap assigns the task on
// behalf of the chair.
func TestAssignTaskFromConclusion(t *testing.T) {
	f := screentest.FakeWithConclusion(screentest.SampleConclusion)
	f.MayAssign = true
	f.SuggestedDrafts = []tasks.TaskDraft{
		{Description: "Giao Sở Tài chính hoàn thiện hồ sơ.", Assignee: "ha", DueDate: "2026-12-10", Assigner: "khoi"},
	}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	screentest.ScreensOf[*minutesscreen.Area](s).OpenConclusion("m", "i2")
	s.Tap(f.SuggestedDrafts[0].Description)
	s.Tap(i18n.T("task.give_now"))
	if len(f.AssignedDrafts) != 1 || !reflect.DeepEqual(f.AssignedDrafts[0], f.SuggestedDrafts[0]) {
		t.Errorf("%+v", f.AssignedDrafts)
	}

	f.MayAssign = false
	s.Update()
	if s.ShowsText(i18n.T("task.from_conclusion")) {
		t.Error("a delegate is offered to assign tasks")
	}
}

// typeComment focuses the comment field of the open task form and types text into it. The field needs the focus because
// tablets do not focus it automatically.
func typeComment(s *screentest.Harness, text string) {
	s.Window.Canvas().Focus(s.TopView().(*taskForm).Field.Focusable())
	s.TypeText(text)
}

// The test covers every step of a task, as the assignee and as the assigner.
func TestTaskLifecycle(t *testing.T) {
	f := fakeWithTasks()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	f.RecordedCommands = nil
	s.Tap(i18n.T("place.tasks"))
	s.Tap(taskTitle(f.TaskBoard.AssignedToUser[0].Task))
	s.Tap(i18n.T("task.do.accept"))
	s.ExpectCommands("saw task new", task.Accept{Ref: task.Ref{Task: "new"}})
	s.Tap(i18n.T("task.do.ask"))
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands() // a question needs text
	typeComment(s, "Có gồm trụ sở cấp xã không?")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands(task.Ask{
		Ref:     task.Ref{Task: "new"},
		Message: task.Message{Step: devicetest.NewID, Text: "Có gồm trụ sở cấp xã không?"},
	})
	s.Pop()
	areaUnderTest(s).OpenTask("late")
	s.Tap(i18n.T("common.more_actions"))
	s.Tap(i18n.T("task.do.more_time"))
	typeComment(s, "Chờ số liệu")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands() // the due date must change
	s.TopView().(*taskForm).dueDate = "2026-12-01"
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands("due of late: 2026-12-01, Chờ số liệu")
	s.Tap(i18n.T("task.do.hand_in"))
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands("hand in late: , 0 files")
	s.Pop()
	areaUnderTest(s).OpenTask("judge")
	s.Tap(i18n.T("task.return"))
	typeComment(s, "Thiếu phụ lục")
	s.Tap(i18n.T("common.send"))
	s.Tap(i18n.T("task.confirm"))
	s.ExpectCommands(task.Return{Ref: task.Ref{Task: "judge"}, Result: "h1", Text: "Thiếu phụ lục"}, "confirm h1 of judge")
	areaUnderTest(s).OpenTask("asks")
	s.Tap(i18n.T("task.grant"))
	s.ExpectCommands("due of asks: 2026-12-04, ")
	s.Tap(i18n.T("task.decline"))
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands(task.Decline{Ref: task.Ref{Task: "asks"}, Request: "w1"})
	f.TaskBoard.AssignedByUser = nil
	s.Update()
	if !s.ShowsText(i18n.T("task.gone")) {
		t.Error("a task that is no longer visible is still shown")
	}
}

// A task action with attachments is sent automatically when the uploads finish. Its draft stays on the device until
// then.
func TestTaskActionIsSentAfterUploadsFinish(t *testing.T) {
	f := fakeWithTasks()
	o := screentest.VietnameseOptions(1)
	o.PickFiles = func(_ bool, chosen func([]desk.File)) { chosen([]desk.File{{Name: "Báo cáo.docx"}}) }
	s := screentest.New(t, f, o, screentest.TabletSize)
	areaUnderTest(s).OpenTask("late")
	s.Tap(i18n.T("task.do.report"))
	typeComment(s, "Đã làm việc")
	s.Tap(i18n.T("task.add_file"))
	s.Tap(i18n.T("common.send"))
	if !s.ShowsText(i18n.T("task.waits_for_files")) || len(f.TextsByName) == 0 || len(f.RecordedCommands) > 0 {
		t.Fatalf("commands: %q, drafts: %q", f.RecordedCommands, f.TextsByName)
	}

	typeComment(s, " mới") // typing again cancels the automatic send
	if f.SendAfterUploads != nil || s.ShowsText(i18n.T("task.waits_for_files")) {
		t.Error("editing does not cancel the automatic send")
	}

	s.Tap(i18n.T("common.send"))
	s.Pop()
	s.Tap(i18n.T("task.do.report")) // to see how far the upload is
	f.Attachments.Files[0].Stage = desk.UploadDone
	f.SendAfterUploads(make([]task.File, 1))
	s.RunQueuedWork()
	s.ExpectCommands(task.Report{
		Ref:     task.Ref{Task: "late"},
		Message: task.Message{Step: devicetest.NewID, Text: "Đã làm việc mới", Files: make([]task.File, 1)},
	})
	if _, on := s.TopView().(*taskPage); !on || len(f.TextsByName) != 0 {
		t.Error("the form or its draft remains after sending")
	}
}

// A task update produces one toast and one system notification. While a ballot is open, the user is not notified yet.
func TestTaskUpdatesAreNotifiedOnce(t *testing.T) {
	f := fakeWithTasks()
	o := screentest.VietnameseOptions(1)
	reported := []string(nil)
	o.ShowSystemNotification = func(_, text string) { reported = append(reported, text) }
	s := screentest.New(t, f, o, screentest.TabletSize)
	f.Alerts.ChangedTasks = f.TaskBoard.AssignedToUser[:1]
	s.Update()
	s.Update()

	want := i18n.T("task.arrived", taskTitle(f.TaskBoard.AssignedToUser[0].Task))
	if len(reported) != 1 || reported[0] != want || !s.ShowsText(want) {
		t.Errorf("notifications: %q", reported)
	}

	f.Alerts.Reminders = make([]tasks.Reminder, 3)
	s.Update()
	if len(reported) != 2 || reported[1] != i18n.N("task.morning", 3) {
		t.Errorf("notifications after the morning reminder: %q", reported)
	}
}

// Assigned tasks can be found by text, status and unit.
func TestTaskBoardFilters(t *testing.T) {
	s := screentest.New(t, fakeWithTasks(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Push(newTasksPage(areaUnderTest(s)))
	s.Tap(i18n.T("task.given"))
	v := s.TopView().(*tasksPage).assigned
	v.searchField.SetText("ngân sách")
	v.updateQuery(func(a *tasks.AssignedTaskQuery) {
		a.GroupBy = tasks.ByUnit
		a.Status = tasks.FilterLate
	})

	want := tasks.AssignedTaskQuery{Status: tasks.FilterLate, GroupBy: tasks.ByUnit, Search: "ngân sách"}
	if s.Fake.Query != want || !s.ShowsText("Sở Tài chính") {
		t.Errorf("query = %+v", s.Fake.Query)
	}
}

func TestTaskScreenshots(t *testing.T) { assertScreenshots(t, taskScreenCases()) }

func assertScreenshots(t *testing.T, screens map[string]taskScreenCase) {
	for name, c := range screens {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, c.fake(), c.options, c.size)
			c.setup(s)
			s.AssertScreenshot(name)
			uitest.AssertAccessible(t, s.Window.Canvas())
		})
	}
}

func TestTaskScreensAreNotClipped(t *testing.T) { assertNotClipped(t, taskScreenCases()) }

func assertNotClipped(t *testing.T, screens map[string]taskScreenCase) {
	for name, c := range screens {
		screentest.AssertNotClipped(t, []screentest.Case{{name, c.fake, c.options, c.size, c.setup}})
	}
}

func TestDueDateCannotBeInThePast(t *testing.T) {
	f := fakeWithTasks()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	setupThatOpensActionForm("late", changeDueDateAction)(s)
	form := s.TopView().(*taskForm)
	today := f.TaskMonthCalendar(time.Time{}).TodayDate
	before := form.dueDate
	s.Choose(i18n.T("task.due_label"), "1")
	if form.dueDate != before {
		t.Errorf("picked %s on %s", form.dueDate, today)
	}

	s.Choose(i18n.T("task.due_label"), "30")
	if form.dueDate != today[:8]+"30" {
		t.Errorf("picked %s on %s", form.dueDate, today)
	}

	s.Choose(i18n.T("task.due_label"), i18n.T("task.no_due"))
	if form.dueDate != "" {
		t.Errorf("the due date %s stays", form.dueDate)
	}
}
