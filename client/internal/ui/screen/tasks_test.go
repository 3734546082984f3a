package screen

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// fakeTasks holds the task data of a fake.
type fakeTasks struct {
	board        tasks.Board
	mayGive      bool
	suggested    []tasks.Draft // parsed from the conclusion
	given        []tasks.Draft
	past         []tasks.HistoryEntry
	attachments  tasks.Attachments
	notification tasks.Alerts
	query        tasks.Query
	queuedSend   func([]task.File) string // the step that waits for its uploads
	origin       tasks.Origin
	// calendar is the feed URL; renewed counts how often it was replaced.
	calendar string
	renewed  int
}

func (f *fakeActions) Tasks() tasks.Board { return f.board }
func (f *fakeActions) TakeTaskAlerts() tasks.Alerts {
	w := f.notification
	f.notification = tasks.Alerts{}
	return w
}
func (f *fakeActions) AssignedTasks(in tasks.Query) []tasks.Group {
	f.query = in
	if in.GroupBy == tasks.ByUnit {
		return []tasks.Group{{Name: "Sở Tài chính", Rows: f.board.Assigned, Late: 1}}
	}
	return []tasks.Group{{Rows: f.board.Assigned}}
}
func (f *fakeActions) CanAssignTasks() bool                     { return f.mayGive }
func (f *fakeActions) TaskHistory(task.ID) []tasks.HistoryEntry { return f.past }
func (f *fakeActions) TaskOrigin(task.ID) tasks.Origin          { return f.origin }
func (f *fakeActions) AcceptTask(id task.ID) string             { return f.recordCommand("accept %s", id) }
func (f *fakeActions) AskOnTask(id task.ID, text string) string {
	return f.recordCommand("ask on %s: %s", id, text)
}
func (f *fakeActions) Task(id task.ID) (tasks.Row, bool) {
	all := slices.Concat(f.board.Mine, f.board.Assigned)
	at := slices.IndexFunc(all, func(r tasks.Row) bool { return r.ID == id })
	if at < 0 {
		return tasks.Row{}, false
	}
	return all[at], true
}
func (f *fakeActions) MarkTaskSeen(id task.ID) {
	f.record("saw task %s", id)
	for i := range f.board.Mine {
		f.board.Mine[i].New = f.board.Mine[i].New && f.board.Mine[i].ID != id
	}
}
func (f *fakeActions) TaskAssignOptions() tasks.AssignOptions {
	return tasks.AssignOptions{CanAssign: f.mayGive, InOwnName: f.mayGive, People: samplePeople(), Recent: samplePeople()[2:3]}
}
func (f *fakeActions) TaskMonthCalendar(month time.Time) tasks.MonthCalendar {
	d := tasks.MonthCalendar{Today: monday.Format(time.DateOnly)}
	for day := month; !month.IsZero() && day.Month() == month.Month(); day = day.AddDate(0, 0, 1) {
		d.Off = append(d.Off, day.Weekday() == time.Saturday || day.Weekday() == time.Sunday)
	}
	return d
}
func (f *fakeActions) AssignTask(w tasks.Draft) (task.ID, string) {
	f.given = append(f.given, w)
	return "t", f.code
}

// ParseTaskSentence recognizes one name and one date.
func (f *fakeActions) ParseTaskSentence(sentence string, _ task.Source) (lead meeting.PersonID, helpers []meeting.PersonID, due string) {
	if strings.Contains(sentence, "Sở Tài chính") {
		lead = "ha"
	}
	if strings.Contains(sentence, "15/12") {
		due = "2026-12-15"
	}
	return lead, nil, due
}
func (f *fakeActions) SuggestConclusionTasks(string, meeting.ItemID) []tasks.Draft {
	return f.suggested
}
func (f *fakeActions) NewConclusionTask(id string, item meeting.ItemID) tasks.Draft {
	return tasks.Draft{Assigner: "khoi", Source: task.Source{Meeting: id, Item: item, Conclusion: 2}}
}
func (f *fakeActions) AttachToStep(_ string, x admin.File) {
	f.attachments.Files = append(f.attachments.Files, admin.Upload{ID: x.Name, Name: x.Name, Bytes: 4_000_000, Sent: 2_000_000, Stage: admin.UploadSending})
}
func (f *fakeActions) DetachFromStep(_, upload string) {
	f.attachments.Files = slices.DeleteFunc(f.attachments.Files, func(u admin.Upload) bool { return u.ID == upload })
}
func (f *fakeActions) StepAttachments(string) tasks.Attachments {
	return tasks.Attachments{Files: slices.Clone(f.attachments.Files), Waits: f.attachments.Waits}
}
func (f *fakeActions) CancelSendStep(string) { f.attachments.Waits, f.queuedSend = false, nil }
func (f *fakeActions) SendStep(_ string, send func([]task.File) string) (bool, string) {
	if slices.ContainsFunc(f.attachments.Files, func(u admin.Upload) bool { return u.Stage != admin.UploadDone }) {
		f.attachments.Waits, f.queuedSend = true, send
		return true, ""
	}
	return false, send(make([]task.File, len(f.attachments.Files)))
}
func (f *fakeActions) TaskDocument(_ task.ID, hash string) (Document, string) {
	return f.Document("", "", hash)
}
func (f *fakeActions) ReportOnTask(id task.ID, text string, files ...task.File) string {
	return f.recordCommand("report on %s: %s, %d files", id, text, len(files))
}
func (f *fakeActions) AnswerOnTask(id task.ID, text string) string {
	return f.recordCommand("answer on %s: %s", id, text)
}
func (f *fakeActions) SetTaskDue(id task.ID, due, text string) string {
	return f.recordCommand("due of %s: %s, %s", id, due, text)
}
func (f *fakeActions) ReassignTask(id task.ID, to meeting.PersonID, text string) string {
	return f.recordCommand("pass %s on to %s: %s", id, to, text)
}
func (f *fakeActions) DeclineTaskRequest(id task.ID, wish task.StepID, text string) string {
	return f.recordCommand("decline %s of %s: %s", wish, id, text)
}
func (f *fakeActions) SubmitTaskResult(id task.ID, text string, files ...task.File) string {
	return f.recordCommand("hand in %s: %s, %d files", id, text, len(files))
}
func (f *fakeActions) ConfirmTask(r tasks.Row) string {
	return f.recordCommand("confirm %s of %s", r.Result.ID, r.ID)
}
func (f *fakeActions) ReturnTask(r tasks.Row, text string) string {
	return f.recordCommand("return %s of %s: %s", r.Result.ID, r.ID, text)
}
func (f *fakeActions) WithdrawTask(id task.ID, text string) string {
	return f.recordCommand("withdraw %s: %s", id, text)
}

var (
	khoi = task.Party{Person: "khoi", Name: "Trần Minh Khôi", Position: "Chủ tịch UBND tỉnh"}
	ha   = task.Party{Person: "ha", Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính"}
	me   = task.Party{Person: hoa.ID, Name: hoa.Name, Position: hoa.Position}
)

// fakeWithTasks returns a fake of a deputy chair who has tasks from the chair and has assigned others.
func fakeWithTasks() *fakeActions {
	f := signedInFake()
	mine := func(id, what, due string, state task.State, days int, late bool) tasks.Row {
		return tasks.Row{IsAssignee: true, Late: late, Days: days, Task: task.Task{ID: task.ID(id), Description: what, Due: due, Assigner: khoi, Assignee: me, State: state, AssignedAt: monday.AddDate(0, 0, -20), UpdatedAt: monday}}
	}
	fresh := mine("new", "Chủ trì rà soát phương án sắp xếp, xử lý trụ sở dôi dư sau khi sắp xếp đơn vị hành chính, báo cáo Ủy ban nhân dân tỉnh", "2026-12-11", task.Open, 14, false)
	fresh.NeedsAction, fresh.New = true, true
	given := func(id, what, due string, state task.State) tasks.Row {
		return tasks.Row{IsApprover: true, Task: task.Task{ID: task.ID(id), Description: what, Due: due, Assigner: me, Assignee: ha, State: state, AssignedAt: monday.AddDate(0, 0, -9), UpdatedAt: monday}}
	}
	judge := given("judge", "Hoàn thiện dự toán ngân sách năm 2027 theo ý kiến tại phiên họp", "2026-11-24", task.Submitted)
	judge.NeedsAction, judge.Result = true, task.Step{Files: []task.File{{Hash: "h", Name: "Tờ trình 131.pdf", Pages: 27}}, ID: "h1", Kind: task.TaskSubmitted{}.Kind(), By: "ha", At: monday, Text: "Đã tiếp thu đủ ý kiến của các thành viên, trình tại Tờ trình số 131/TTr-STC."}
	asks := given("asks", "Báo cáo tình hình giải ngân vốn đầu tư công của các xã, phường", "2026-11-27", task.Accepted)
	asks.NeedsAction, asks.Days = true, 4
	asks.Extension = task.Request{ID: "w1", By: "ha", At: monday, Due: "2026-12-04", Text: "Còn 12 xã chưa gửi số liệu."}
	theirs := given("theirs", "Lập danh mục dự án trọng điểm", "2026-12-18", task.Accepted)
	theirs.Days = 19
	f.board = tasks.Board{Loaded: true, Waiting: 3, Late: 1, New: 1,
		Mine: []tasks.Row{fresh,
			mine("late", "Làm việc với Sở Xây dựng về tiến độ khu đô thị ven sông", "2026-11-18", task.Accepted, 3, true),
			mine("soon", "Chuẩn bị nội dung tiếp công dân tháng 12", "2026-11-25", task.Accepted, 2, false),
			mine("going", "Chỉ đạo xây dựng kế hoạch chuyển đổi số giai đoạn 2027 - 2030", "2026-12-31", task.Accepted, 28, false),
			mine("done", "Dự lễ khởi công trường trung học phổ thông Tân Mai", "2026-11-10", task.Confirmed, 0, false)},
		Assigned: []tasks.Row{judge, asks, theirs}}
	f.past = []tasks.HistoryEntry{
		{Step: task.Step{Kind: task.Reported{}.Kind(), By: hoa.ID, At: monday, Text: "Đã họp với các sở, đang tổng hợp ý kiến."}, By: hoa.Name},
		{Step: task.Step{Kind: task.TaskSubmitted{}.Kind(), By: "ha", At: monday.Add(-time.Hour), Text: "Đã tiếp thu đủ ý kiến của các thành viên."}, By: ha.Name},
		{Step: task.Step{Kind: task.TaskAccepted{}.Kind(), By: hoa.ID, At: monday.AddDate(0, 0, -2)}, By: hoa.Name},
		{Step: task.Step{Kind: task.Assigned{}.Kind(), By: "lan", For: "khoi", At: monday.AddDate(0, 0, -3), To: me}, By: "Đỗ Thị Lan", For: khoi.Name}}
	f.origin = tasks.Origin{Title: "Phiên họp thường kỳ tháng 11 năm 2026", Meeting: "m", Item: "i2"}
	return f
}

func openTaskList(s *harness) { s.push(newTasksPage(s.Shell)) }

func taskOpener(id task.ID) func(*harness) { return func(s *harness) { s.openTask(id) } }

func stepFormOpener(id task.ID, of stepBuilder) func(*harness) {
	return func(s *harness) {
		s.openTask(id)
		s.top().(*taskPage).openForm(of(s.top().(*taskPage)))
		s.window.Canvas().Unfocus() // a blinking cursor would change the screenshot
	}
}

type taskScreen struct {
	size    fyne.Size
	options Options
	fake    func() *fakeActions
	setup   func(*harness)
}

// taskScreens returns the cases that have a golden image.
func taskScreens() map[string]taskScreen {
	dark := Options{Preferences: Preferences{Language: i18n.Vietnamese, Mode: theme.Dark, Scale: 1}, Consoles: stubConsoles}
	upright := fyne.NewSize(800, 1280)
	nobody := func() *fakeActions {
		f := signedInFake()
		f.board, f.mayGive = tasks.Board{Loaded: true}, true
		return f
	}
	gives := func() *fakeActions {
		f := fakeWithTasks()
		f.mayGive = true
		return f
	}
	away := func() *fakeActions {
		f := fakeWithTasks()
		f.meetings.Status.Link, f.meetings.Status.Pending = session.Offline, 1
		f.board.Mine[0].State, f.board.Mine[0].NeedsAction, f.board.Mine[0].Unsent = task.Accepted, false, true
		return f
	}
	return map[string]taskScreen{
		"tasks-home-phone":     {phone, viOptions(1), gives, func(*harness) {}},
		"tasks":                {upright, viOptions(1), fakeWithTasks, openTaskList},
		"tasks-phone":          {phone, viOptions(1), fakeWithTasks, openTaskList},
		"tasks-dark":           {tablet, dark, fakeWithTasks, openTaskList},
		"tasks-200":            {phone, viOptions(2), fakeWithTasks, openTaskList},
		"tasks-none":           {tablet, enOptions(theme.Light), nobody, openTaskList},
		"task-new":             {phone, viOptions(1), fakeWithTasks, taskOpener("new")},
		"task-going-away":      {tablet, viOptions(1), away, taskOpener("new")},
		"task-judge":           {upright, viOptions(1), fakeWithTasks, taskOpener("judge")},
		"task-more-time-phone": {phone, viOptions(1), fakeWithTasks, taskOpener("asks")},
		"task-200":             {phone, viOptions(2), fakeWithTasks, taskOpener("late")},
		"task-give":            {upright, viOptions(1), gives, func(s *harness) { s.openAssignForm(tasks.Draft{}); s.window.Canvas().Unfocus() }},
		"task-give-phone": {phone, viOptions(1), gives, func(s *harness) {
			s.openAssignForm(tasks.Draft{Description: "Sở Tài chính báo cáo phương án trước ngày 15/12"})
		}},
		"task-conclusion": {upright, viOptions(1), func() *fakeActions {
			f := fakeWithConclusion(sampleConclusion)
			f.mayGive, f.suggested = true, []tasks.Draft{{Description: "Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân trước ngày 10/12/2026.", Assignee: "ha", Due: "2026-12-10", Assigner: "khoi"}}
			return f
		}, func(s *harness) { s.openConclusion("m", "i2") }},
		"task-write-phone": {phone, viOptions(1), fakeWithTasks, stepFormOpener("late", dueDateStep)},
		"task-files": {phone, viOptions(1), func() *fakeActions {
			f := fakeWithTasks()
			f.attachments = tasks.Attachments{Waits: true, Files: []admin.Upload{{ID: "a", Name: "Báo cáo tiến độ khu đô thị.docx", Stage: admin.UploadDone},
				{ID: "b", Name: "Ảnh hiện trường.jpg", Sent: 2_000_000, Bytes: 4_000_000, Stage: admin.UploadSending}}}
			return f
		}, stepFormOpener("late", reportStep)},
		"tasks-given": {upright, viOptions(1), fakeWithTasks, func(s *harness) {
			s.push(&taskBoard{shell: s.Shell, scroll: newScroll(), query: tasks.Query{GroupBy: tasks.ByUnit}})
		}},
		"tasks-given-phone": {phone, viOptions(1), fakeWithTasks, func(s *harness) { s.push(&taskBoard{shell: s.Shell, scroll: newScroll()}) }},
		"task-day":          {phone, viOptions(1), fakeWithTasks, func(s *harness) { s.push(newDatePicker(s.Shell, "2026-11-27", func(string) {})) }},
		"task-person":       {tablet, viOptions(1), fakeWithTasks, func(s *harness) { s.pickPerson("task.lead", func(device.PersonRow) {}); s.window.Canvas().Unfocus() }},
	}
}

// Assigning a task takes two taps and one sentence.
func TestAssignTaskParsesAssigneeAndDate(t *testing.T) {
	f := fakeWithTasks()
	f.mayGive = true
	s := newHarness(t, f, viOptions(1), phone)
	s.tap(i18n.T("task.give"))
	s.typeText("Sở Tài chính báo cáo phương án trước ngày 15/12")
	s.tap(i18n.T("task.give_now"))
	if len(f.given) != 1 || f.given[0].Assignee != "ha" || f.given[0].Due != "2026-12-15" || f.given[0].Description != "Sở Tài chính báo cáo phương án trước ngày 15/12" {
		t.Fatalf("%+v", f.given)
	}
	if len(s.stack) != 1 || len(f.Texts) != 0 {
		t.Error("after it was given one is elsewhere, or it is still kept")
	}
	s.tap(i18n.T("task.give"))
	s.typeText("Chuẩn bị hội nghị")
	s.tap(i18n.T("task.give_now"))
	if len(f.given) != 1 {
		t.Error("a task was given to nobody")
	}
	s.tap(samplePeople()[2].Name)
	s.typeText(", Sở Tài chính phối hợp") // a manual choice is kept
	f.code = "not_allowed"
	s.tap(i18n.T("task.give_now"))
	if len(f.Texts) == 0 || len(s.stack) != 2 {
		t.Error("what was refused is gone")
	}
	s = newHarness(t, f, viOptions(1), phone) // simulate a restart
	s.tap(i18n.T("task.give"))
	if got := s.top().(*assignForm).text.Text(); !strings.HasPrefix(got, "Chuẩn bị hội nghị") {
		t.Errorf("after a new start %q", got)
	}
}

// A task suggested by a conclusion is prefilled, and one more tap assigns it on behalf of the chair.
func TestAConclusionBecomesATask(t *testing.T) {
	f := fakeWithConclusion(sampleConclusion)
	f.mayGive, f.suggested = true, []tasks.Draft{{Description: "Giao Sở Tài chính hoàn thiện hồ sơ.", Assignee: "ha", Due: "2026-12-10", Assigner: "khoi"}}
	s := newHarness(t, f, viOptions(1), tablet)
	s.openConclusion("m", "i2")
	s.tap(f.suggested[0].Description)
	s.tap(i18n.T("task.give_now"))
	if len(f.given) != 1 || !reflect.DeepEqual(f.given[0], f.suggested[0]) {
		t.Errorf("%+v", f.given)
	}
	f.mayGive = false
	s.Update()
	if s.shows(i18n.T("task.from_conclusion")) {
		t.Error("a delegate is led to giving tasks")
	}
}

// typeComment focuses the field of the open step form, which tablets do not do automatically, and types text.
func (s *harness) typeComment(text string) {
	s.window.Canvas().Focus(s.top().(*taskForm).text.Focusable())
	s.typeText(text)
}

// Covers every step of a task, as the assignee and as the assigner.
func TestTaskLifecycle(t *testing.T) {
	f := fakeWithTasks()
	s := newHarness(t, f, viOptions(1), tablet)
	f.commands = nil
	s.tap(i18n.T("task.mine"))
	s.tap(taskTitle(f.board.Mine[0].Task))
	s.tap(i18n.T("task.do.accept"))
	s.expectCommands("saw task new", "accept new")
	s.tap(i18n.T("task.do.ask"))
	s.tap(i18n.T("common.send"))
	s.expectCommands() // a question needs text
	s.typeComment("Có gồm trụ sở cấp xã không?")
	s.tap(i18n.T("common.send"))
	s.expectCommands("ask on new: Có gồm trụ sở cấp xã không?")
	s.pop()
	s.openTask("late")
	s.tap(i18n.T("common.more"))
	s.tap(i18n.T("task.do.more_time"))
	s.typeComment("Chờ số liệu")
	s.tap(i18n.T("common.send"))
	s.expectCommands() // the due date must change
	s.top().(*taskForm).due = "2026-12-01"
	s.tap(i18n.T("common.send"))
	s.expectCommands("due of late: 2026-12-01, Chờ số liệu")
	s.tap(i18n.T("task.do.hand_in"))
	s.tap(i18n.T("common.send"))
	s.expectCommands("hand in late: , 0 files")
	s.pop()
	s.openTask("judge")
	s.tap(i18n.T("task.return"))
	s.typeComment("Thiếu phụ lục")
	s.tap(i18n.T("common.send"))
	s.tap(i18n.T("task.confirm"))
	s.expectCommands("return h1 of judge: Thiếu phụ lục", "confirm h1 of judge")
	s.openTask("asks")
	s.tap(i18n.T("task.grant"))
	s.expectCommands("due of asks: 2026-12-04, ")
	s.tap(i18n.T("task.decline"))
	s.tap(i18n.T("common.send"))
	s.expectCommands("decline w1 of asks: ")
	f.board.Assigned = nil
	s.Update()
	if !s.shows(i18n.T("task.gone")) {
		t.Error("a task that is somebody else's by now is still shown")
	}
}

// A step is sent automatically when its uploads finish. Its draft stays on the device until then.
func TestAStepWaitsForItsFiles(t *testing.T) {
	f := fakeWithTasks()
	o := viOptions(1)
	o.Consoles.Pick = func(_ fyne.Window, chosen func([]admin.File)) { chosen([]admin.File{{Name: "Báo cáo.docx"}}) }
	s := newHarness(t, f, o, tablet)
	s.openTask("late")
	s.tap(i18n.T("task.do.report"))
	s.typeComment("Đã làm việc")
	s.tap(i18n.T("task.add_file"))
	s.tap(i18n.T("common.send"))
	if !s.shows(i18n.T("task.waits_for_files")) || len(f.Texts) == 0 || len(f.commands) > 0 {
		t.Fatalf("done: %q, kept: %q", f.commands, f.Texts)
	}
	s.typeComment(" mới") // typing again cancels the automatic send
	if f.queuedSend != nil || s.shows(i18n.T("task.waits_for_files")) {
		t.Error("it still goes by itself, with the words of before")
	}
	s.tap(i18n.T("common.send"))
	f.attachments.Files[0].Stage = admin.UploadDone
	f.queuedSend(make([]task.File, 1))
	for s.runPending(0) {
	}
	s.expectCommands("report on late: Đã làm việc mới, 1 files")
	if _, on := s.top().(*taskPage); !on || len(f.Texts) != 0 {
		t.Error("one is still asked for what was sent")
	}
}

// An update produces one toast and one system notification, delayed while a ballot is open.
func TestTaskUpdatesAreNotifiedOnce(t *testing.T) {
	f, o, told := fakeWithTasks(), viOptions(1), []string(nil)
	o.SystemNotify = func(_, text string) { told = append(told, text) }
	s := newHarness(t, f, o, tablet)
	f.notification.New = f.board.Mine[:1]
	s.Update()
	s.Update()
	if want := i18n.T("task.arrived", taskTitle(f.board.Mine[0].Task)); len(told) != 1 || told[0] != want || !s.shows(want) {
		t.Errorf("told %q", told)
	}
	f.notification.Due = make([]tasks.Reminder, 3)
	s.Update()
	if len(told) != 2 || told[1] != i18n.N("task.morning", 3) {
		t.Errorf("in the morning %q", told)
	}
}

// Assigned tasks can be found by text, status and unit.
func TestTaskBoardFilters(t *testing.T) {
	s := newHarness(t, fakeWithTasks(), viOptions(1), tablet)
	s.push(newTasksPage(s.Shell))
	s.tap(i18n.T("task.given"))
	v := s.top().(*taskBoard)
	v.searchField.SetText("ngân sách")
	v.updateQuery(func(a *tasks.Query) { a.GroupBy, a.Status = tasks.ByUnit, tasks.FilterLate })
	if want := (tasks.Query{Status: tasks.FilterLate, GroupBy: tasks.ByUnit, Search: "ngân sách"}); s.fake.query != want || !s.shows("Sở Tài chính") {
		t.Errorf("asked for %+v", s.fake.query)
	}
}

func TestTaskScreenshots(t *testing.T) { assertScreenshots(t, taskScreens()) }

func assertScreenshots(t *testing.T, screens map[string]taskScreen) {
	for name, c := range screens {
		t.Run(name, func(t *testing.T) {
			s := newHarness(t, c.fake(), c.options, c.size)
			c.setup(s)
			s.assertScreenshot(name)
		})
	}
}

func TestTaskScreensAreNotClipped(t *testing.T) { assertNotClipped(t, taskScreens()) }

func assertNotClipped(t *testing.T, screens map[string]taskScreen) {
	uitest.RequireScreenshots(t)
	for name, c := range screens {
		for _, d := range uitest.Devices {
			t.Run(name+" "+d.String(), func(t *testing.T) {
				o := c.options
				o.Preferences.Language, o.Preferences.Scale = d.Language, d.Scale
				s := newHarness(t, c.fake(), o, d.Sizes[0])
				c.setup(s)
				d.CheckLayout(t, s.window.Canvas(), s.Update)
			})
		}
	}
}
