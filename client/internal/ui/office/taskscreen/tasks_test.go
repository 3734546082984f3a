package taskscreen_test

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/shell"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// user has received tasks from the Chair, and has assigned tasks to the Reporter.
const user = apptest.ViceChair

const (
	newTask    = "Chủ trì rà soát phương án sắp xếp, xử lý trụ sở dôi dư sau khi sắp xếp đơn vị hành chính, báo cáo Ủy ban nhân dân tỉnh"
	lateTask   = "Làm việc với Sở Xây dựng về tiến độ khu đô thị ven sông"
	judgedTask = "Hoàn thiện dự toán ngân sách năm 2027 theo ý kiến tại phiên họp"
	askedTask  = "Báo cáo tình hình giải ngân vốn đầu tư công của các xã, phường"
	theirTask  = "Lập danh mục dự án trọng điểm"
)

func ref(id task.ID) task.Ref { return task.Ref{Task: id} }

func assign(id task.ID, to meeting.PersonID, description, due string) task.Assign {
	return task.Assign{Ref: ref(id), Description: description, Assignee: task.Party{Person: to}, Due: due}
}

// letUserAssign publishes the sample meeting with the user as its second chair.
func letUserAssign(r *apptest.Room) {
	r.PublishWithoutDocuments()
	r.Do(apptest.Secretary, meeting.SetParticipant{
		Participant: meeting.Participant{Person: user, Member: true, Roles: []meeting.Role{meeting.Chair}},
	})
}

// addTasks gives the user a task in each state, and waits until the next morning, when one of them is overdue.
func addTasks(r *apptest.Room) {
	letUserAssign(r)
	late := assign("late", user, lateTask, "2026-11-23")
	late.Source = task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem}
	r.DoTask(apptest.Chair,
		assign("new", user, newTask, "2026-12-11"),
		late,
		assign("soon", user, "Chuẩn bị nội dung tiếp công dân tháng 12", "2026-11-26"),
		assign("going", user, "Chỉ đạo xây dựng kế hoạch chuyển đổi số giai đoạn 2027 - 2030", "2026-12-31"),
		assign("done", user, "Dự lễ khởi công trường trung học phổ thông Tân Mai", ""),
		task.Confirm{Ref: ref("done")},
	)

	theirs := assign("theirs", apptest.Reporter, theirTask, "2026-12-18")
	theirs.Helpers = []task.Party{{Person: apptest.Member}}
	r.DoTask(user,
		task.Accept{Ref: ref("late")},
		task.Accept{Ref: ref("soon")},
		task.Accept{Ref: ref("going")},
		task.Report{Ref: ref("late"), Message: task.Message{Step: "report", Text: "Đã họp với các sở, đang tổng hợp ý kiến."}},
		assign("judge", apptest.Reporter, judgedTask, "2026-11-24"),
		assign("asks", apptest.Reporter, askedTask, "2026-11-27"),
		theirs,
	)

	const fileName = "Tờ trình 131.pdf"
	result := task.Message{
		Step:  "result",
		Text:  "Đã tiếp thu đủ ý kiến của các thành viên, trình tại Tờ trình số 131/TTr-STC.",
		Files: []task.File{{Name: fileName, Hash: r.Upload(apptest.Reporter, fileName, servertest.PDF("Tờ trình", 27))}},
	}
	r.DoTask(apptest.Reporter,
		task.Accept{Ref: ref("theirs")},
		task.Accept{Ref: ref("asks")},
		task.SetDue{Ref: ref("asks"), Step: "extension", Due: "2026-12-04", Text: "Còn 12 xã chưa gửi số liệu."},
		task.Submit{Ref: ref("judge"), Message: result},
	)

	r.AdvanceClock(24 * time.Hour)
}

// skipToNextDay lets a day pass. The open device learns the time when it reconnects.
func skipToNextDay(r *apptest.Room) {
	r.Disconnect()
	r.AdvanceClock(24 * time.Hour)
	r.Reconnect()
}

// start calls addTasks and shows a task to the user.
func start(r *apptest.Room, id task.ID) *apptest.Window {
	addTasks(r)
	w := r.Open(user)
	w.Go(route.Task{ID: id})
	return w
}

// find returns the first task of a person that matches, as the server has it, or the zero Task.
func find(r *apptest.Room, person meeting.PersonID, match func(task.Task) bool) task.Task {
	_, all, err := r.Services().Registry.Tasks().History(r.T.Context(), string(person))
	r.Must(err)
	if at := slices.IndexFunc(all, match); at >= 0 {
		return all[at]
	}
	return task.Task{}
}

// stored returns a task of the user as the server has it.
func stored(r *apptest.Room, id task.ID) task.Task {
	return find(r, user, func(x task.Task) bool { return x.ID == id })
}

func described(description string) func(task.Task) bool {
	return func(x task.Task) bool { return x.Description == description }
}

func lastStep(r *apptest.Room, id task.ID) task.HistoryStep {
	steps := stored(r, id).Steps
	return steps[len(steps)-1]
}

func press(w *apptest.Window, keys ...string) {
	w.T.Helper()
	for _, key := range keys {
		w.Tap(i18n.T(key))
	}
}

// textField returns the only text field of a form.
func textField(w *apptest.Window) *input.TextField { return apptest.FindAll[*input.TextField](w)[0] }

// write adds text to the form's field. Tablets do not focus it by themselves.
func write(w *apptest.Window, text string) {
	w.Canvas.Focus(textField(w).Focusable())
	w.Type(text)
}

func expectTitle(w *apptest.Window, key string) {
	w.T.Helper()
	if got := w.Shell.TopView().Title(); got != i18n.T(key) {
		w.T.Errorf("%q is open, want %q: %q", got, i18n.T(key), w.Texts())
	}
}

func expectFieldText(w *apptest.Window, want string) {
	w.T.Helper()
	if got := textField(w).Text(); got != want {
		w.T.Errorf("the field has %q, want %q", got, want)
	}
}

func TestAssigneeAcceptsAsksAndHandsIn(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addTasks(r)
		w := r.Open(user)
		w.OpenPlace(shell.PlaceTasks)
		w.Tap(newTask)

		r.Disconnect()
		press(w, "task.do.accept")
		w.ExpectText(i18n.T("state.unsent"))
		r.Reconnect()
		w.ExpectNoText(i18n.T("state.unsent"))
		if got := stored(r, "new").State; got != task.Accepted {
			r.T.Errorf("the state is %q", got)
		}

		w.TapInMenu(i18n.T("task.do.ask"))
		press(w, "common.send")
		w.ExpectText(i18n.T("desk.needed"))
		write(w, "Có gồm trụ sở cấp xã không?")
		press(w, "common.send")
		if got := stored(r, "new").Question.Text; got != "Có gồm trụ sở cấp xã không?" {
			r.T.Errorf("the question is %q", got)
		}

		w.Go(route.Task{ID: "late"})
		w.TapInMenu(i18n.T("task.do.more_time"))
		write(w, "Chờ số liệu")
		press(w, "common.send")
		w.ExpectText(i18n.T("task.choose_day"))
		w.Choose(i18n.T("task.due_label"), "30")
		press(w, "common.send")
		if got := stored(r, "late").Extension; got.Due != "2026-11-30" || got.Text != "Chờ số liệu" {
			r.T.Errorf("the request is %+v", got)
		}

		press(w, "task.do.hand_in", "common.send")
		if got := stored(r, "late").State; got != task.Submitted {
			r.T.Errorf("the state is %q", got)
		}

		r.DoTask(apptest.Chair, task.Reassign{Ref: ref("late"), To: task.Party{Person: apptest.Member}})
		w.ExpectText("Phạm Văn Bình") // the user is a chair of the task's meeting
		w.ExpectNoText(i18n.T("task.history"), i18n.T("task.do.report"))

		w.Go(route.Task{ID: "soon"})
		r.DoTask(apptest.Chair, task.Reassign{Ref: ref("soon"), To: task.Party{Person: apptest.Member}})
		w.ExpectText(i18n.T("task.gone"))
	})
}

func TestAssignerReturnsConfirmsGrantsAndDeclines(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, "judge")
		w.ExpectText(i18n.T("task.judge", "Lê Thu Hà"), "Tờ trình 131.pdf")
		press(w, "task.return")
		write(w, "Thiếu phụ lục")
		press(w, "common.send")
		if step, ok := stored(r, "judge").LastReturn(); !ok || step.Text != "Thiếu phụ lục" {
			r.T.Errorf("the last return is %+v", step)
		}

		second := task.Message{Step: "second", Text: "Đã bổ sung"}
		r.DoTask(apptest.Reporter, task.Submit{Ref: ref("judge"), Message: second, Last: "result"})
		press(w, "task.confirm")
		if got := stored(r, "judge").State; got != task.Confirmed {
			r.T.Errorf("the state is %q", got)
		}

		w.Go(route.Task{ID: "asks"})
		w.ExpectText("Còn 12 xã chưa gửi số liệu.")
		press(w, "task.grant")
		r.DoTask(apptest.Reporter, task.SetDue{Ref: ref("asks"), Step: "again", Due: "2026-12-11", Text: "Còn 2 xã."})
		press(w, "task.decline", "common.send")
		if got := stored(r, "asks"); got.Due != "2026-12-04" || !got.Extension.IsZero() {
			r.T.Errorf("the task is due on %s, with the request %+v", got.Due, got.Extension)
		}
	})
}

// openWaitingReport sends a report whose file the server has not received yet.
func openWaitingReport(w *apptest.Window) {
	press(w, "task.do.report")
	write(w, "Đã làm việc")
	w.Desktop.Choose(apptest.File{Name: "Báo cáo tiến độ khu đô thị.pdf", Data: servertest.PDF("Báo cáo", 2)})
	press(w, "task.add_file", "common.send")
}

func TestReportIsSentAfterItsUploadsFinish(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, "late")
		r.Stall()
		openWaitingReport(w)
		w.ExpectText(i18n.T("task.waits_for_files"))

		write(w, " mới") // typing cancels the automatic sending
		w.ExpectNoText(i18n.T("task.waits_for_files"))

		press(w, "common.send")
		w.Back()
		press(w, "task.do.report") // to see how far the upload is
		expectFieldText(w, "Đã làm việc mới")

		r.Reconnect()
		expectTitle(w, "task.title")
		if got := lastStep(r, "late"); got.Text != "Đã làm việc mới" || len(got.Files) != 1 {
			r.T.Errorf("the last step is %+v", got)
		}

		press(w, "task.do.report")
		expectFieldText(w, "")
	})
}

func TestDueDateCannotBeInThePast(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, "theirs")
		w.TapInMenu(i18n.T("task.do.set_due"))
		w.Choose(i18n.T("task.due_label"), i18n.T("task.no_due"))
		w.ExpectText(i18n.T("task.no_due"))

		w.Choose(i18n.T("task.due_label"), "1")
		w.ExpectText(i18n.T("task.no_due"))

		w.Choose(i18n.T("task.due_label"), "30")
		press(w, "common.send")
		if got := stored(r, "theirs").Due; got != "2026-11-30" {
			r.T.Errorf("the task is due on %s", got)
		}
	})
}

func TestAssignerEditsTheDescriptionAndTheHelpers(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, "theirs")
		w.TapInMenu(i18n.T("task.do.amend"))
		expectFieldText(w, theirTask)
		w.Fill(i18n.T("task.what"), "Lập danh mục dự án")

		w.Tap(i18n.T("task.helpers"))
		w.ExpectNoText("Lê Thu Hà") // the assignee
		w.Tap("Phạm Văn Bình")
		w.Tap("Đỗ Khắc Tường")
		w.Act(func() { w.Canvas.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape}) })

		r.DoTask(user, task.Confirm{Ref: ref("theirs")}) // on another device
		press(w, "common.save")
		w.ExpectText(i18n.Refusal(string(meeting.BadState)))
		expectFieldText(w, "Lập danh mục dự án")

		r.DoTask(user, task.Return{Ref: ref("theirs"), Text: "Xác nhận nhầm"})
		press(w, "common.save")
		expectTitle(w, "task.title")
		if got := stored(r, "theirs"); got.Description != "Lập danh mục dự án" || len(got.Helpers) != 1 || !got.IsHelper(apptest.Chair) {
			r.T.Errorf("the task is %q, with the helpers %+v", got.Description, got.Helpers)
		}

		r.DoTask(user, task.Amend{Ref: ref("theirs"), Description: theirTask, Replaces: text.BaseOf("Lập danh mục dự án")})
		w.TapInMenu(i18n.T("task.do.amend"))
		expectFieldText(w, theirTask) // and not the old draft
	})
}

// The task's page names the reminder schedule, unless it is the usual one.
func TestSelectReminderSchedule(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, "theirs")
		for _, preset := range []struct {
			key        string
			daysBefore []int
		}{
			{"task.remind.often", []int{10, 5, 3, 2, 1, 0}},
			{"task.remind.last", []int{0}},
			{"task.remind.never", nil},
		} {
			w.TapInMenu(i18n.T("task.remind"))
			press(w, preset.key)
			w.ExpectText(i18n.T(preset.key))
			if got := stored(r, "theirs").Rules; got == nil || !slices.Equal(got.Before, preset.daysBefore) {
				r.T.Errorf("%s: %+v", preset.key, got)
			}
		}

		w.TapInMenu(i18n.T("task.remind"))
		press(w, "task.remind.usual")
		w.ExpectNoText(i18n.T("task.remind.usual"), i18n.T("task.remind.never"))
		if got := stored(r, "theirs").Rules; got != nil {
			r.T.Errorf("the rules stay: %+v", got)
		}
	})
}

func TestSecretaryTakesOverTheTaskOfARemovedAssigner(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		onBehalf := assign("left", user, "Rà soát quy hoạch sử dụng đất của các xã sau sắp xếp", "2026-12-04")
		onBehalf.Assigner = task.Party{Person: apptest.Chair}
		r.DoTask(apptest.Secretary, onBehalf)
		apptest.Fetch(r, apptest.Secretary, protocol.RemovePerson.At(apptest.Chair))

		w := r.Open(apptest.Secretary)
		w.OpenPlace(shell.PlaceTasks)
		w.ExpectText(i18n.T("task.no_giver"))

		w.Tap(onBehalf.Description)
		w.ExpectText(i18n.T("task.giverless", "Đỗ Khắc Tường"))
		w.CheckLayouts("task-left", func() { w.Go(route.Task{ID: "left"}) })

		press(w, "task.do.take_over")
		w.ExpectNoText(i18n.T("task.giverless", "Đỗ Khắc Tường"))
		if got := stored(r, "left").Assigner.Person; got != apptest.Secretary {
			r.T.Errorf("the assigner is %s", got)
		}
	})
}
