package taskscreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/task"
)

func TestSecretaryEntersTheResultOfTheChairsTask(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		given := assign("phoned", apptest.Member, theirTask, "2026-11-24")
		given.Source = task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem}
		r.DoTask(apptest.Chair, given)
		r.AdvanceClock(72 * time.Hour)

		w := r.Open(apptest.Secretary)
		w.Act(func() { w.Controller.Tasks.MeetingTasks(apptest.MeetingID) })
		w.Go(route.Task{ID: "phoned"})
		w.Tap(i18n.T("task.do.enter_result"))
		w.Fill(i18n.T("task.words_if_any"), "Đã lập xong danh mục")
		w.CheckCurrentLayout("enter-result")
		w.Fill(i18n.T("task.done_on_label"), "30/11/2026")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("entry.in_future"))
		w.Fill(i18n.T("task.done_on_label"), "24/11/2026")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("task.handed_in"))

		rows, err := r.Services().Registry.Tasks().OfMeeting(r.T.Context(), apptest.MeetingID)
		r.Must(err)
		apptest.ExpectEqual(r, "the day in the index", rows[0].CompletedAt().Local().Day(), 24)
		r.DoTask(apptest.Chair, task.Confirm{Ref: given.Ref, Result: rows[0].Result.ID})

		w = r.Open(apptest.Member)
		w.Tap(i18n.Join(": ", i18n.T("inbox.read_result"), theirTask))
		w.ExpectText(i18n.T("task.did.result_entered"), i18n.T("task.done_on", "24/11/2026"), i18n.T("entry.by_phone"))
		w.Tap(i18n.T("entry.object"))
		w.Fill(i18n.T("task.words"), "Còn thiếu hai dự án")
		w.Tap(i18n.T("common.send"))

		w = r.Open(apptest.Chair)
		w.Tap(i18n.Join(": ", i18n.T("inbox.decide_on_task"), theirTask))
		w.Tap(i18n.T("task.answer"))
	})
}

func TestSecretaryCannotEnterTheResultOfATaskFromElsewhere(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.DoTask(apptest.Chair, assign("private", apptest.Member, theirTask, ""))
		r.Must(r.Device(apptest.Secretary).Device.SubmitTask(task.EnterResult{Ref: ref("private"), Message: task.Message{Step: "s"}}))
		r.Wait(time.Second)

		row, _ := r.Open(apptest.Member).Controller.Tasks.Task("private")
		apptest.ExpectEqual(r, "the task", row.ID, "private")
		apptest.ExpectEqual(r, "the state", row.State, task.Open)
	})
}
