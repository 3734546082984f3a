package taskscreen_test

import (
	"io"
	"net/http"
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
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

func TestLayouts(t *testing.T) {
	inList := func(menuKey string) func(*apptest.Window) {
		return func(w *apptest.Window) {
			openAssignedTab(w)
			w.TapInMenu(i18n.T(menuKey))
		}
	}
	inTask := func(id task.ID, menuKey string) func(*apptest.Window) {
		return func(w *apptest.Window) {
			w.Go(route.Task{ID: id})
			w.TapInMenu(i18n.T(menuKey))
		}
	}

	uitest.RequireScreenshots(t)
	for name, open := range map[string]func(*apptest.Window){
		"tasks":          func(w *apptest.Window) { w.OpenPlace(shell.PlaceTasks) },
		"tasks-given":    openAssignedTab,
		"tasks-save":     inList("task.save"),
		"tasks-calendar": inList("task.calendar"),
		"task-judge":     func(w *apptest.Window) { w.Go(route.Task{ID: "judge"}) },
		"task-parts":     func(w *apptest.Window) { w.Go(route.Task{ID: "going"}) },
		"task-give":      inTask("going", "task.do.part"),
		"task-due":       inTask("late", "task.do.more_time"),
		"task-amend":     inTask("theirs", "task.do.amend"),
		"task-remind":    inTask("theirs", "task.remind"),
	} {
		t.Run(name, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				addTasks(r)
				splitTask(r)
				apptest.Fetch(r, user, protocol.ReplaceTaskCalendar.At())
				w := r.Open(user)
				w.CheckLayouts(name, func() { open(w) })
			})
		})
	}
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
