package taskscreen_test

import (
	"io"
	"net/http"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

func TestSnapshots(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addTasks(r)
		w := r.Open(user, apptest.Portrait)
		w.OpenPlace(shell.PlaceTasks)
		w.ExpectSnapshot("tasks")

		w.Go(route.Task{ID: "judge"})
		w.ExpectSnapshot("task-judge")

		w.Restart(apptest.Phone)
		w.Go(route.Task{ID: "theirs"})
		w.TapInMenu(i18n.T("task.remind"))
		w.ExpectSnapshot("task-remind-phone")

		w.Restart(apptest.LargeText)
		w.Go(route.Task{ID: "late"})
		w.ExpectSnapshot("task-200")
	})
}

// runLayouts calls test with the user's window, after addTasks and splitTask.
func runLayouts(t *testing.T, test func(w *apptest.Window)) {
	t.Helper()
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		addTasks(r)
		splitTask(r)
		test(r.Open(user))
	})
}

// checkFormLayouts checks a form in the menu of a task.
func checkFormLayouts(w *apptest.Window, name string, id task.ID, menuKey string) {
	w.T.Helper()
	w.CheckLayouts(name, func() {
		w.Go(route.Task{ID: id})
		w.TapInMenu(i18n.T(menuKey))
	})
}

func TestLayoutsOfTheLists(t *testing.T) {
	runLayouts(t, func(w *apptest.Window) {
		w.CheckLayouts("tasks-home", func() {})
		w.CheckLayouts("tasks", func() { w.OpenPlace(shell.PlaceTasks) })
		w.CheckLayouts("tasks-given", func() { openAssignedTab(w) })
		w.CheckLayouts("tasks-by-unit", func() {
			openAssignedTab(w)
			if collapsed := w.Button(display.JoinWithDots(i18n.T("task.going"), i18n.T("task.by_day"))); collapsed != nil {
				w.Tap(collapsed.Label())
			}
			if !w.Shell.ShowsTables() { // a table has no groups
				press(w, "task.by_unit")
			}
		})
	})
}

func TestLayoutsWithoutTasks(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("tasks-none", func() { w.OpenPlace(shell.PlaceTasks) })
	})
}

func TestLayoutsOfSavingAndSubscribing(t *testing.T) {
	runLayouts(t, func(w *apptest.Window) {
		check := func(name, menuKey string) {
			w.CheckLayouts(name, func() {
				openAssignedTab(w)
				w.TapInMenu(i18n.T(menuKey))
			})
		}

		check("tasks-save", "task.save")
		check("tasks-calendar-none", "task.calendar")
		apptest.Fetch(w.Room, user, protocol.ReplaceTaskCalendar.At())
		check("tasks-calendar", "task.calendar")
	})
}

func TestLayoutsOfATaskInEachState(t *testing.T) {
	runLayouts(t, func(w *apptest.Window) {
		for name, id := range map[string]task.ID{
			"task-new":       "new",
			"task-late":      "late",
			"task-judge":     "judge",
			"task-more-time": "asks",
			"task-parts":     "going",
		} {
			w.CheckLayouts(name, func() { w.Go(route.Task{ID: id}) })
		}

		w.Go(route.Task{ID: "new"})
		w.Disconnect()
		press(w, "task.do.accept")
		w.ExpectText(i18n.T("state.unsent"))
		w.CheckLayouts("task-unsent", func() { w.Go(route.Task{ID: "new"}) })
	})
}

func TestLayoutsOfAssigning(t *testing.T) {
	runLayouts(t, func(w *apptest.Window) {
		openForm := func() {
			w.OpenPlace(shell.PlaceTasks)
			press(w, "task.give")
		}

		checkFormLayouts(w, "task-give-part", "going", "task.do.part")
		w.CheckLayouts("task-give", openForm)
		w.CheckLayouts("task-give-filled", func() {
			openForm()
			w.Fill(i18n.T("task.what"), "Sở Tài chính báo cáo phương án trước ngày 15/12")
		})
	})
}

func TestLayoutsOfChangingATask(t *testing.T) {
	runLayouts(t, func(w *apptest.Window) {
		w.CheckLayouts("task-more", func() {
			w.Go(route.Task{ID: "theirs"})
			press(w, "common.more_actions")
		})
		checkFormLayouts(w, "task-due", "late", "task.do.more_time")
		checkFormLayouts(w, "task-amend", "theirs", "task.do.amend")
		checkFormLayouts(w, "task-remind", "theirs", "task.remind")
	})
}

func TestLayoutOfAReportThatWaitsForItsFile(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Intercept(protocol.Upload, func(_ http.ResponseWriter, request *http.Request) { // a slow conversion
			_, _ = io.Copy(io.Discard, request.Body)
			<-request.Context().Done()
		})
		w := start(r, "late")
		openWaitingReport(w)
		w.CheckLayouts("task-files", func() {
			w.Go(route.Task{ID: "late"})
			press(w, "task.do.report")
		})
	})
}
