package taskscreen_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

const conclusionTask = "Giao Sở Tài chính chủ trì tiếp thu ý kiến tại phiên họp, " +
	"hoàn thiện hồ sơ trình Hội đồng nhân dân trước ngày 10/12/2026."

var conclusionPage = route.Conclusion{Meeting: apptest.MeetingID, Item: apptest.BudgetItem}

func concludeWithTask(r *apptest.Room) {
	r.OpenSitting()
	r.Do(apptest.Chair, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: "Thống nhất dự toán.\n" + conclusionTask})
}

// splitTask gives the user's task "going" three subtasks, of which one is done.
func splitTask(r *apptest.Room) {
	for _, part := range []task.Assign{
		assign("survey", apptest.Member, "Tổng hợp hiện trạng hạ tầng số của các xã, phường", "2026-12-10"),
		assign("estimate", apptest.Reporter, "Lập dự toán kinh phí chuyển đổi số", "2026-11-25"),
		assign("experts", apptest.Reporter, "Mời chuyên gia góp ý", ""),
	} {
		part.Parent = "going"
		r.DoTask(user, part)
	}
	r.DoTask(user, task.Confirm{Ref: ref("experts")})
}

func TestAssignTaskParsesAssigneeAndDate(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const sentence = "Sở Tài chính báo cáo phương án trước ngày 15/12"
		letUserAssign(r)
		w := r.Open(user, apptest.Phone)
		w.OpenPlace(shell.PlaceTasks)
		press(w, "task.give")
		w.Type(sentence)
		press(w, "task.give_now")
		expectTitle(w, "place.tasks")
		if got := find(r, user, described(sentence)); got.Assignee.Person != apptest.Reporter || got.Due != "2026-12-15" {
			r.T.Errorf("%+v", got)
		}

		press(w, "task.give")
		expectFieldText(w, "")
		w.Type("Chuẩn bị hội nghị")
		press(w, "task.give_now")
		w.ExpectText(i18n.T("task.choose_lead"))

		w.Restart()
		w.OpenPlace(shell.PlaceTasks)
		press(w, "task.give")
		expectFieldText(w, "Chuẩn bị hội nghị")

		const namesAnother = "Sở Xây dựng chuẩn bị hội nghị"
		w.Tap("Lê Thu Hà") // a recent assignee
		w.Fill(i18n.T("task.what"), namesAnother)
		press(w, "task.give_now")
		if got := find(r, user, described(namesAnother)).Assignee.Person; got != apptest.Reporter {
			r.T.Errorf("the text has replaced the chosen assignee with %q", got)
		}
	})
}

func TestRefusedTaskKeepsItsInput(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const sentence = "Sở Tài chính báo cáo phương án"
		letUserAssign(r)
		w := r.Open(user)
		w.OpenPlace(shell.PlaceTasks)
		press(w, "task.give")
		w.Type(sentence)
		w.Choose(i18n.T("task.due_label"), "23")
		skipToNextDay(r)
		press(w, "task.give_now")

		expectTitle(w, "task.give")
		expectFieldText(w, sentence)
		w.ExpectText(i18n.Refusal(string(meeting.Invalid)))
	})
}

func TestSecretaryAssignsATaskFromAConclusionForTheChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		concludeWithTask(r)
		w := r.Open(apptest.Member)
		w.Go(conclusionPage)
		w.ExpectNoText(i18n.T("task.from_conclusion"))

		w = r.Open(apptest.Secretary)
		w.CheckLayouts("task-conclusion", func() { w.Go(conclusionPage) })

		w.Go(conclusionPage)
		w.Tap(conclusionTask)
		press(w, "task.give_now")

		got := find(r, apptest.Chair, described(conclusionTask))
		if got.Assignee.Person != apptest.Reporter || got.Assigner.Person != apptest.Chair || got.Due != "2026-12-10" {
			r.T.Errorf("%+v", got)
		}
		if want := (task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem, Conclusion: 1}); got.Source != want {
			r.T.Errorf("the source is %+v", got.Source)
		}
	})
}

// An assignee can create a subtask even without the general right to assign tasks.
func TestAssignSubtask(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const sentence = "Sở Tài chính lập dự toán"
		r.PublishWithoutDocuments()
		r.DoTask(apptest.Chair, assign("going", user, "Xây dựng kế hoạch chuyển đổi số", "2026-12-31"))
		splitTask(r)

		w := r.Open(user)
		w.Go(route.Task{ID: "going"})
		w.ExpectText(i18n.T("task.parts_done", "1", "3"))
		w.TapInMenu(i18n.T("task.do.part"))
		w.Type(sentence)
		press(w, "task.give_now")
		w.ExpectText(i18n.T("task.parts_done", "1", "4"))
		got := find(r, user, described(sentence))
		if got.Assignee.Person != apptest.Reporter || got.Due != "2026-12-31" || got.Parent != "going" {
			r.T.Errorf("%+v", got)
		}

		w.Tap(sentence)
		w.ExpectNoText(i18n.T("task.parts_done", "1", "4"))
		press(w, "task.whole")
		w.ExpectText(i18n.T("task.parts_done", "1", "4"))
	})
}

// A subtask is never assigned to the person who assigned the parent task, even if the text names that person. A date in
// the text replaces the parent's due date.
func TestSubtaskCannotBeAssignedToParentTaskAssigner(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := start(r, "going")
		w.TapInMenu(i18n.T("task.do.part"))
		w.Type("Giao Đỗ Khắc Tường góp ý trước ngày 15/12")
		w.ExpectText(display.FormatDueDate("2026-12-15"), i18n.T("task.choose_person"))

		press(w, "task.lead")
		w.ExpectText("Phạm Văn Bình")
		w.ExpectNoText("Đỗ Khắc Tường", "Lưu Thị Hoài Ngân")
	})
}
