package taskscreen_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

func openAssignedTab(w *apptest.Window) {
	w.OpenPlace(shell.PlaceTasks)
	press(w, "task.given")
}

// Without an update, finished tasks and tasks that the user assigned are behind a button.
func TestEveryTaskCountedAsUpdatedIsListedUntilItIsSeen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addTasks(r)
		w := r.Open(user)
		w.OpenPlace(shell.PlaceTasks)
		w.ExpectNoText(i18n.T("task.updated"), theirTask)

		r.DoTask(apptest.Chair, task.Confirm{Ref: ref("late")})
		r.DoTask(apptest.Reporter, task.Report{Ref: ref("theirs"), Message: task.Message{Step: "half", Text: "Đã xong một nửa"}})
		w.Act(w.Shell.HideToast)
		w.ExpectText(i18n.T("task.updated"), lateTask, theirTask)

		w.Tap(theirTask)
		w.Back()
		w.ExpectText(lateTask)
		w.ExpectNoText(theirTask)
	})
}

func TestDeskShowsTheFirstAssignedTaskAndOpensItBesideTheTable(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.OpenPlace(shell.PlaceTasks)
		r.DoTask(apptest.Secretary, assign("given", apptest.Reporter, "Lập dự toán", ""))
		w.Tap("Lập dự toán")

		expectTitle(w, "task.title")
		history := apptest.FindAll[*widget.Text](w)
		at := slices.IndexFunc(history, func(text *widget.Text) bool { return text.Text() == i18n.T("task.history") })
		if x := fyne.CurrentApp().Driver().AbsolutePositionForObject(history[at]).X; x < w.Canvas.Size().Width/2 {
			r.T.Errorf("the task starts at %v and covers the table", x)
		}
	})
}

func TestDeskListsWhatTheChairAssignedInTheUsersMeetings(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		fromMeeting := assign("t", apptest.Reporter, "Lập dự toán", "")
		fromMeeting.Source = task.Source{Meeting: apptest.MeetingID, Item: apptest.BudgetItem}
		r.DoTask(apptest.Chair, fromMeeting)

		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.OpenPlace(shell.PlaceTasks)
		w.ExpectText("Lập dự toán")
	})
}

func TestAssignedTasksAreFoundByTextAndStatusAndGroupedByUnit(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addTasks(r)
		w := r.Open(user)
		openAssignedTab(w)
		w.Act(func() { textField(w).SetText("danh mục") })
		w.ExpectText(theirTask)
		w.ExpectNoText(askedTask)

		press(w, "task.by_unit")
		w.ExpectText("Sở Tài chính", i18n.N("task.given_count", 1))

		press(w, "task.late")
		w.ExpectText(i18n.T("task.none_so"))
	})
}

// A change produces one toast and one system notification. A passing deadline produces none on the device.
func TestTaskUpdatesAreNotifiedOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.DoTask(apptest.Chair, assign("late", user, "Tiếp công dân", "2026-11-23"), assign("too", user, "Họp báo", "2026-11-23"))

		var notified []string
		w := r.Open(user, func(s *apptest.Setup) {
			s.ShowSystemNotification = func(_, text string) { notified = append(notified, text) }
		})
		r.DoTask(apptest.Chair, assign("new", user, newTask, ""))
		w.ExpectText(i18n.T("task.arrived", newTask))

		skipToNextDay(r)
		skipToNextDay(r) // 24 November is a holiday
		r.Wait(time.Minute)
		if want := []string{i18n.T("task.arrived", newTask)}; !slices.Equal(notified, want) {
			r.T.Errorf("notifications: %q, want %q", notified, want)
		}
	})
}

// Saving the list takes two taps in every file format.
func TestExportTaskList(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		addTasks(r)
		w := r.Open(user)
		openAssignedTab(w)
		w.TapInMenu(i18n.T("task.save"))
		press(w, "official.excel", "official.word", "task.with_over", "official.word")

		saved := w.Desktop.TakeSaved()
		if len(saved) != 3 || saved[0].Name != "danh-sach-viec.xlsx" || saved[1].Name != "danh-sach-viec.docx" {
			r.T.Fatalf("saved %.40q", saved)
		}
		for i, wantsFinished := range []bool{false, true} {
			if text := servertest.DOCXText(r.T, saved[1+i].Data); strings.Contains(text, "Dự lễ khởi công") != wantsFinished {
				r.T.Errorf("the list with finished tasks: %t, has\n%s", wantsFinished, text)
			}
		}

		r.Disconnect()
		press(w, "official.pdf")
		w.ExpectText(i18n.Refusal(session.CodeNetwork))
		if saved := w.Desktop.TakeSaved(); len(saved) > 0 {
			r.T.Errorf("%s was saved without the server", saved[0].Name)
		}
	})
}

// One tap creates the URL at which a calendar app can subscribe to the user's tasks. Replacing or revoking the URL
// needs a confirmation.
func TestCalendarFeedURL(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		feedPath := func() string { return apptest.Fetch(r, user, protocol.GetTaskCalendar.At()).Path }
		w := r.Open(user)
		w.OpenPlace(shell.PlaceTasks)
		w.TapInMenu(i18n.T("task.calendar"))
		press(w, "task.calendar_make", "task.calendar_copy")

		first := feedPath()
		if got := fyne.CurrentApp().Clipboard().Content(); first == "" || got != r.URL+first {
			r.T.Errorf("copied %q, want the path %q", got, first)
		}

		press(w, "task.calendar_renew")
		if feedPath() != first {
			r.T.Error("the URL was renewed without confirmation")
		}

		press(w, "task.calendar_renew")
		second := feedPath()
		w.ExpectText(second)
		w.ExpectNoText(first)

		r.Disconnect()
		press(w, "task.calendar_end", "task.calendar_end")
		w.ExpectText(second, i18n.Refusal(session.CodeNetwork))

		r.Reconnect()
		press(w, "task.calendar_end", "task.calendar_end")
		w.ExpectText(i18n.T("task.calendar_what"))
		if feedPath() != "" {
			r.T.Error("the URL was not revoked")
		}
	})
}
