package screen

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/assigning"
	"phonghop/client/internal/device"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// fakeTasks are the tasks that a test sets.
type fakeTasks struct {
	board   assigning.Board
	mayGive bool
	wishes  []assigning.Draft // of the conclusion
	given   []assigning.Draft
	past    []assigning.HistoryEntry
	with    assigning.Attachments
	word    assigning.Alerts
	asked   assigning.Query
	leaves  func([]task.File) string // the step that waits for its files
	from    assigning.Origin
	// calendar is where one's last days are, renewed how often it was another address.
	calendar string
	renewed  int
}

func (f *fake) Tasks() assigning.Board { return f.board }
func (f *fake) TakeTaskAlerts() assigning.Alerts {
	w := f.word
	f.word = assigning.Alerts{}
	return w
}
func (f *fake) AssignedTasks(in assigning.Query) []assigning.Group {
	f.asked = in
	if in.GroupBy == assigning.ByUnit {
		return []assigning.Group{{Name: "Sở Tài chính", Rows: f.board.Assigned, Late: 1}}
	}
	return []assigning.Group{{Rows: f.board.Assigned}}
}
func (f *fake) CanAssignTasks() bool                         { return f.mayGive }
func (f *fake) TaskHistory(task.ID) []assigning.HistoryEntry { return f.past }
func (f *fake) TaskOrigin(task.ID) assigning.Origin          { return f.from }
func (f *fake) AcceptTask(id task.ID) string                 { return f.wish("accept %s", id) }
func (f *fake) AskOnTask(id task.ID, text string) string     { return f.wish("ask on %s: %s", id, text) }
func (f *fake) Task(id task.ID) (assigning.Row, bool) {
	all := slices.Concat(f.board.Mine, f.board.Assigned)
	at := slices.IndexFunc(all, func(r assigning.Row) bool { return r.ID == id })
	if at < 0 {
		return assigning.Row{}, false
	}
	return all[at], true
}
func (f *fake) MarkTaskSeen(id task.ID) {
	f.note("saw task %s", id)
	for i := range f.board.Mine {
		f.board.Mine[i].New = f.board.Mine[i].New && f.board.Mine[i].ID != id
	}
}
func (f *fake) TaskAssignOptions() assigning.AssignOptions {
	return assigning.AssignOptions{CanAssign: f.mayGive, InOwnName: f.mayGive, People: people(), Recent: people()[2:3]}
}
func (f *fake) TaskMonthCalendar(month time.Time) assigning.MonthCalendar {
	d := assigning.MonthCalendar{Today: monday.Format(time.DateOnly)}
	for day := month; !month.IsZero() && day.Month() == month.Month(); day = day.AddDate(0, 0, 1) {
		d.Off = append(d.Off, day.Weekday() == time.Saturday || day.Weekday() == time.Sunday)
	}
	return d
}
func (f *fake) AssignTask(w assigning.Draft) (task.ID, string) {
	f.given = append(f.given, w)
	return "t", f.code
}

// ParseTaskSentence knows one name and one day.
func (f *fake) ParseTaskSentence(sentence string, _ task.Source) (lead meeting.PersonID, helpers []meeting.PersonID, due string) {
	if strings.Contains(sentence, "Sở Tài chính") {
		lead = "ha"
	}
	if strings.Contains(sentence, "15/12") {
		due = "2026-12-15"
	}
	return lead, nil, due
}
func (f *fake) SuggestConclusionTasks(string, meeting.ItemID) []assigning.Draft { return f.wishes }
func (f *fake) NewConclusionTask(id string, item meeting.ItemID) assigning.Draft {
	return assigning.Draft{Assigner: "khoi", Source: task.Source{Meeting: id, Item: item, Conclusion: 2}}
}
func (f *fake) AttachToStep(_ string, x preparing.File) {
	f.with.Files = append(f.with.Files, preparing.Upload{ID: x.Name, Name: x.Name, Bytes: 4_000_000, Sent: 2_000_000, Stage: preparing.UploadSending})
}
func (f *fake) DetachFromStep(_, upload string) {
	f.with.Files = slices.DeleteFunc(f.with.Files, func(u preparing.Upload) bool { return u.ID == upload })
}
func (f *fake) StepAttachments(string) assigning.Attachments {
	return assigning.Attachments{Files: slices.Clone(f.with.Files), Waits: f.with.Waits}
}
func (f *fake) CancelSendStep(string) { f.with.Waits, f.leaves = false, nil }
func (f *fake) SendStep(_ string, send func([]task.File) string) (bool, string) {
	if slices.ContainsFunc(f.with.Files, func(u preparing.Upload) bool { return u.Stage != preparing.UploadDone }) {
		f.with.Waits, f.leaves = true, send
		return true, ""
	}
	return false, send(make([]task.File, len(f.with.Files)))
}
func (f *fake) TaskDocument(_ task.ID, hash string) (Document, string) {
	return f.Document("", "", hash)
}
func (f *fake) ReportOnTask(id task.ID, text string, files ...task.File) string {
	return f.wish("report on %s: %s, %d files", id, text, len(files))
}
func (f *fake) AnswerOnTask(id task.ID, text string) string {
	return f.wish("answer on %s: %s", id, text)
}
func (f *fake) SetTaskDue(id task.ID, due, text string) string {
	return f.wish("due of %s: %s, %s", id, due, text)
}
func (f *fake) ReassignTask(id task.ID, to meeting.PersonID, text string) string {
	return f.wish("pass %s on to %s: %s", id, to, text)
}
func (f *fake) DeclineTaskRequest(id task.ID, wish task.StepID, text string) string {
	return f.wish("decline %s of %s: %s", wish, id, text)
}
func (f *fake) SubmitTaskResult(id task.ID, text string, files ...task.File) string {
	return f.wish("hand in %s: %s, %d files", id, text, len(files))
}
func (f *fake) ConfirmTask(r assigning.Row) string {
	return f.wish("confirm %s of %s", r.Result.ID, r.ID)
}
func (f *fake) ReturnTask(r assigning.Row, text string) string {
	return f.wish("return %s of %s: %s", r.Result.ID, r.ID, text)
}
func (f *fake) WithdrawTask(id task.ID, text string) string {
	return f.wish("withdraw %s: %s", id, text)
}

var (
	khoi = task.Party{Person: "khoi", Name: "Trần Minh Khôi", Position: "Chủ tịch UBND tỉnh"}
	ha   = task.Party{Person: "ha", Name: "Lê Thu Hà", Position: "Giám đốc", Unit: "Sở Tài chính"}
	me   = task.Party{Person: hoa.ID, Name: hoa.Name, Position: hoa.Position}
)

// busy has what a deputy chair has to do on a Monday: tasks of the chairman's, and those that she gave.
func busy() *fake {
	f := inside()
	mine := func(id, what, due string, state task.State, days int, late bool) assigning.Row {
		return assigning.Row{IsAssignee: true, Late: late, Days: days, Task: task.Task{ID: task.ID(id), Description: what, Due: due, Assigner: khoi, Assignee: me, State: state, AssignedAt: monday.AddDate(0, 0, -20), UpdatedAt: monday}}
	}
	fresh := mine("new", "Chủ trì rà soát phương án sắp xếp, xử lý trụ sở dôi dư sau khi sắp xếp đơn vị hành chính, báo cáo Ủy ban nhân dân tỉnh", "2026-12-11", task.Open, 14, false)
	fresh.NeedsAction, fresh.New = true, true
	given := func(id, what, due string, state task.State) assigning.Row {
		return assigning.Row{IsApprover: true, Task: task.Task{ID: task.ID(id), Description: what, Due: due, Assigner: me, Assignee: ha, State: state, AssignedAt: monday.AddDate(0, 0, -9), UpdatedAt: monday}}
	}
	judge := given("judge", "Hoàn thiện dự toán ngân sách năm 2027 theo ý kiến tại phiên họp", "2026-11-24", task.Submitted)
	judge.NeedsAction, judge.Result = true, task.Step{Files: []task.File{{Hash: "h", Name: "Tờ trình 131.pdf", Pages: 27}}, ID: "h1", Kind: task.TaskSubmitted{}.Kind(), By: "ha", At: monday, Text: "Đã tiếp thu đủ ý kiến của các thành viên, trình tại Tờ trình số 131/TTr-STC."}
	asks := given("asks", "Báo cáo tình hình giải ngân vốn đầu tư công của các xã, phường", "2026-11-27", task.Accepted)
	asks.NeedsAction, asks.Days = true, 4
	asks.Extension = task.Request{ID: "w1", By: "ha", At: monday, Due: "2026-12-04", Text: "Còn 12 xã chưa gửi số liệu."}
	theirs := given("theirs", "Lập danh mục dự án trọng điểm", "2026-12-18", task.Accepted)
	theirs.Days = 19
	f.board = assigning.Board{Loaded: true, Waiting: 3, Late: 1, New: 1,
		Mine: []assigning.Row{fresh,
			mine("late", "Làm việc với Sở Xây dựng về tiến độ khu đô thị ven sông", "2026-11-18", task.Accepted, 3, true),
			mine("soon", "Chuẩn bị nội dung tiếp công dân tháng 12", "2026-11-25", task.Accepted, 2, false),
			mine("going", "Chỉ đạo xây dựng kế hoạch chuyển đổi số giai đoạn 2027 - 2030", "2026-12-31", task.Accepted, 28, false),
			mine("done", "Dự lễ khởi công trường trung học phổ thông Tân Mai", "2026-11-10", task.Confirmed, 0, false)},
		Assigned: []assigning.Row{judge, asks, theirs}}
	f.past = []assigning.HistoryEntry{
		{Step: task.Step{Kind: task.Reported{}.Kind(), By: hoa.ID, At: monday, Text: "Đã họp với các sở, đang tổng hợp ý kiến."}, By: hoa.Name},
		{Step: task.Step{Kind: task.TaskSubmitted{}.Kind(), By: "ha", At: monday.Add(-time.Hour), Text: "Đã tiếp thu đủ ý kiến của các thành viên."}, By: ha.Name},
		{Step: task.Step{Kind: task.TaskAccepted{}.Kind(), By: hoa.ID, At: monday.AddDate(0, 0, -2)}, By: hoa.Name},
		{Step: task.Step{Kind: task.Assigned{}.Kind(), By: "lan", For: "khoi", At: monday.AddDate(0, 0, -3), To: me}, By: "Đỗ Thị Lan", For: khoi.Name}}
	f.from = assigning.Origin{Title: "Phiên họp thường kỳ tháng 11 năm 2026", Meeting: "m", Item: "i2"}
	return f
}

func openList(s *stand) { s.push(newTasks(s.Shell)) }

func open(id task.ID) func(*stand) { return func(s *stand) { s.openTask(id) } }

func writeOn(id task.ID, of stepOf) func(*stand) {
	return func(s *stand) {
		s.openTask(id)
		s.top().(*taskPage).write(of(s.top().(*taskPage)))
		s.window.Canvas().Unfocus() // the cursor blinks
	}
}

type taskScreen struct {
	size fyne.Size
	look Options
	fake func() *fake
	then func(*stand)
}

// taskScreens are those of which there is a picture.
func taskScreens() map[string]taskScreen {
	dark := Options{Preferences: Preferences{Language: words.Vietnamese, Mode: theme.Dark, Scale: 1}, Consoles: bothConsoles}
	upright := fyne.NewSize(800, 1280)
	nobody := func() *fake {
		f := inside()
		f.board, f.mayGive = assigning.Board{Loaded: true}, true
		return f
	}
	gives := func() *fake {
		f := busy()
		f.mayGive = true
		return f
	}
	away := func() *fake {
		f := busy()
		f.meetings.Status.Link, f.meetings.Status.Pending = session.Offline, 1
		f.board.Mine[0].State, f.board.Mine[0].NeedsAction, f.board.Mine[0].Unsent = task.Accepted, false, true
		return f
	}
	return map[string]taskScreen{
		"tasks-home-phone":     {phone, vi(1), gives, func(*stand) {}},
		"tasks":                {upright, vi(1), busy, openList},
		"tasks-phone":          {phone, vi(1), busy, openList},
		"tasks-dark":           {tablet, dark, busy, openList},
		"tasks-200":            {phone, vi(2), busy, openList},
		"tasks-none":           {tablet, en(theme.Light), nobody, openList},
		"task-new":             {phone, vi(1), busy, open("new")},
		"task-going-away":      {tablet, vi(1), away, open("new")},
		"task-judge":           {upright, vi(1), busy, open("judge")},
		"task-more-time-phone": {phone, vi(1), busy, open("asks")},
		"task-200":             {phone, vi(2), busy, open("late")},
		"task-give":            {upright, vi(1), gives, func(s *stand) { s.giveTask(assigning.Draft{}); s.window.Canvas().Unfocus() }},
		"task-give-phone": {phone, vi(1), gives, func(s *stand) {
			s.giveTask(assigning.Draft{Description: "Sở Tài chính báo cáo phương án trước ngày 15/12"})
		}},
		"task-conclusion": {upright, vi(1), func() *fake {
			f := concluded(concludedText)
			f.mayGive, f.wishes = true, []assigning.Draft{{Description: "Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân trước ngày 10/12/2026.", Assignee: "ha", Due: "2026-12-10", Assigner: "khoi"}}
			return f
		}, func(s *stand) { s.openConclusion("m", "i2") }},
		"task-write-phone": {phone, vi(1), busy, writeOn("late", timeStep)},
		"task-files": {phone, vi(1), func() *fake {
			f := busy()
			f.with = assigning.Attachments{Waits: true, Files: []preparing.Upload{{ID: "a", Name: "Báo cáo tiến độ khu đô thị.docx", Stage: preparing.UploadDone},
				{ID: "b", Name: "Ảnh hiện trường.jpg", Sent: 2_000_000, Bytes: 4_000_000, Stage: preparing.UploadSending}}}
			return f
		}, writeOn("late", reportStep)},
		"tasks-given": {upright, vi(1), busy, func(s *stand) {
			s.push(&taskBoard{shell: s.Shell, scroll: newScroll(), asked: assigning.Query{GroupBy: assigning.ByUnit}})
		}},
		"tasks-given-phone": {phone, vi(1), busy, func(s *stand) { s.push(&taskBoard{shell: s.Shell, scroll: newScroll()}) }},
		"task-day":          {phone, vi(1), busy, func(s *stand) { s.push(newDayPick(s.Shell, "2026-11-27", func(string) {})) }},
		"task-person":       {tablet, vi(1), busy, func(s *stand) { s.pickPerson("task.lead", func(device.PersonRow) {}); s.window.Canvas().Unfocus() }},
	}
}

// A leader gives a task with two taps and a sentence: who and when are read out of it.
func TestTwoTapsAndASentence(t *testing.T) {
	f := busy()
	f.mayGive = true
	s := newStand(t, f, vi(1), phone)
	s.press(words.T("task.give"))
	s.types("Sở Tài chính báo cáo phương án trước ngày 15/12")
	s.press(words.T("task.give_now"))
	if len(f.given) != 1 || f.given[0].Assignee != "ha" || f.given[0].Due != "2026-12-15" || f.given[0].Description != "Sở Tài chính báo cáo phương án trước ngày 15/12" {
		t.Fatalf("%+v", f.given)
	}
	if len(s.stack) != 1 || len(f.Texts) != 0 {
		t.Error("after it was given one is elsewhere, or it is still kept")
	}
	s.press(words.T("task.give"))
	s.types("Chuẩn bị hội nghị")
	s.press(words.T("task.give_now"))
	if len(f.given) != 1 {
		t.Error("a task was given to nobody")
	}
	s.press(people()[2].Name)
	s.types(", Sở Tài chính phối hợp") // what a person has chosen stays
	f.code = "not_allowed"
	s.press(words.T("task.give_now"))
	if len(f.Texts) == 0 || len(s.stack) != 2 {
		t.Error("what was refused is gone")
	}
	s = newStand(t, f, vi(1), phone) // the program was killed
	s.press(words.T("task.give"))
	if got := s.top().(*taskGive).text.Text(); !strings.HasPrefix(got, "Chuẩn bị hội nghị") {
		t.Errorf("after a new start %q", got)
	}
}

// What a conclusion gives to whom is filled in; one tap more gives it, in the chair's name.
func TestAConclusionBecomesATask(t *testing.T) {
	f := concluded(concludedText)
	f.mayGive, f.wishes = true, []assigning.Draft{{Description: "Giao Sở Tài chính hoàn thiện hồ sơ.", Assignee: "ha", Due: "2026-12-10", Assigner: "khoi"}}
	s := newStand(t, f, vi(1), tablet)
	s.openConclusion("m", "i2")
	s.press(f.wishes[0].Description)
	s.press(words.T("task.give_now"))
	if len(f.given) != 1 || !reflect.DeepEqual(f.given[0], f.wishes[0]) {
		t.Errorf("%+v", f.given)
	}
	f.mayGive = false
	s.Update()
	if s.shows(words.T("task.from_conclusion")) {
		t.Error("a delegate is led to giving tasks")
	}
}

// writes writes in the step that is open: on tablets a field waits for a finger.
func (s *stand) writes(text string) {
	s.window.Canvas().Focus(s.top().(*taskForm).text.Focusable())
	s.types(text)
}

// The whole way of a task, as who leads it and who gave it go it.
func TestTheStepsOfATask(t *testing.T) {
	f := busy()
	s := newStand(t, f, vi(1), tablet)
	f.did = nil
	s.press(words.T("task.mine"))
	s.press(taskTitle(f.board.Mine[0].Task))
	s.press(words.T("task.do.accept"))
	s.wants("saw task new", "accept new")
	s.press(words.T("task.do.ask"))
	s.press(words.T("common.send"))
	s.wants() // a question has words
	s.writes("Có gồm trụ sở cấp xã không?")
	s.press(words.T("common.send"))
	s.wants("ask on new: Có gồm trụ sở cấp xã không?")
	s.pop()
	s.openTask("late")
	s.press(words.T("common.more"))
	s.press(words.T("task.do.more_time"))
	s.writes("Chờ số liệu")
	s.press(words.T("common.send"))
	s.wants() // the same day is no other one
	s.top().(*taskForm).due = "2026-12-01"
	s.press(words.T("common.send"))
	s.wants("due of late: 2026-12-01, Chờ số liệu")
	s.press(words.T("task.do.hand_in"))
	s.press(words.T("common.send"))
	s.wants("hand in late: , 0 files")
	s.pop()
	s.openTask("judge")
	s.press(words.T("task.return"))
	s.writes("Thiếu phụ lục")
	s.press(words.T("common.send"))
	s.press(words.T("task.confirm"))
	s.wants("return h1 of judge: Thiếu phụ lục", "confirm h1 of judge")
	s.openTask("asks")
	s.press(words.T("task.grant"))
	s.wants("due of asks: 2026-12-04, ")
	s.press(words.T("task.decline"))
	s.press(words.T("common.send"))
	s.wants("decline w1 of asks: ")
	f.board.Assigned = nil
	s.Update()
	if !s.shows(words.T("task.gone")) {
		t.Error("a task that is somebody else's by now is still shown")
	}
}

// A step goes by itself when its files are there; its words are on the device until then.
func TestAStepWaitsForItsFiles(t *testing.T) {
	f := busy()
	o := vi(1)
	o.Consoles.Pick = func(_ fyne.Window, chosen func([]preparing.File)) { chosen([]preparing.File{{Name: "Báo cáo.docx"}}) }
	s := newStand(t, f, o, tablet)
	s.openTask("late")
	s.press(words.T("task.do.report"))
	s.writes("Đã làm việc")
	s.press(words.T("task.add_file"))
	s.press(words.T("common.send"))
	if !s.shows(words.T("task.waits_for_files")) || len(f.Texts) == 0 || len(f.did) > 0 {
		t.Fatalf("done: %q, kept: %q", f.did, f.Texts)
	}
	s.writes(" mới") // who goes on writing is not sent without his last words
	if f.leaves != nil || s.shows(words.T("task.waits_for_files")) {
		t.Error("it still goes by itself, with the words of before")
	}
	s.press(words.T("common.send"))
	f.with.Files[0].Stage = preparing.UploadDone
	f.leaves(make([]task.File, 1))
	for s.run(0) {
	}
	s.wants("report on late: Đã làm việc mới, 1 files")
	if _, on := s.top().(*taskPage); !on || len(f.Texts) != 0 {
		t.Error("one is still asked for what was sent")
	}
}

// What comes is told in one line, here and by the system, once; while a vote asks it waits.
func TestWhatComesIsTold(t *testing.T) {
	f, o, told := busy(), vi(1), []string(nil)
	o.Tell = func(_, text string) { told = append(told, text) }
	s := newStand(t, f, o, tablet)
	f.word.New = f.board.Mine[:1]
	s.Update()
	s.Update()
	if want := words.T("task.arrived", taskTitle(f.board.Mine[0].Task)); len(told) != 1 || told[0] != want || !s.shows(want) {
		t.Errorf("told %q", told)
	}
	f.word.Due = make([]assigning.Reminder, 3)
	s.Update()
	if len(told) != 2 || told[1] != words.N("task.morning", 3) {
		t.Errorf("in the morning %q", told)
	}
}

// Who gave many tasks finds one by its words, its state, its unit.
func TestGivenTasksAreFound(t *testing.T) {
	s := newStand(t, busy(), vi(1), tablet)
	s.push(newTasks(s.Shell))
	s.press(words.T("task.given"))
	v := s.top().(*taskBoard)
	v.find.SetText("ngân sách")
	v.ask(func(a *assigning.Query) { a.GroupBy, a.Status = assigning.ByUnit, assigning.FilterLate })
	if want := (assigning.Query{Status: assigning.FilterLate, GroupBy: assigning.ByUnit, Search: "ngân sách"}); s.fake.asked != want || !s.shows("Sở Tài chính") {
		t.Errorf("asked for %+v", s.fake.asked)
	}
}

func TestPicturesOfTasks(t *testing.T) { pictures(t, taskScreens()) }

func pictures(t *testing.T, screens map[string]taskScreen) {
	for name, c := range screens {
		t.Run(name, func(t *testing.T) {
			s := newStand(t, c.fake(), c.look, c.size)
			c.then(s)
			s.looksLike(name)
		})
	}
}

func TestTasksAreSeenWhole(t *testing.T) { seenWhole(t, taskScreens()) }

func seenWhole(t *testing.T, screens map[string]taskScreen) {
	uitest.RequireScreenshots(t)
	for name, c := range screens {
		for _, d := range uitest.Devices {
			t.Run(name+" "+d.String(), func(t *testing.T) {
				o := c.look
				o.Preferences.Language, o.Preferences.Scale = d.Language, d.Scale
				s := newStand(t, c.fake(), o, d.Sizes[0])
				c.then(s)
				d.CheckLayout(t, s.window.Canvas(), s.Update)
			})
		}
	}
}
