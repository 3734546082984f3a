package taskscreen

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

// taskReportScreens returns the cases that have a snapshot.
func taskReportScreens() map[string]struct {
	size fyne.Size
	look shell.Options
	then func(*screentest.Harness)
} {
	dark := screentest.EnglishOptions(theme.Dark)
	board := openAssignedTab
	save := func(s *screentest.Harness) { s.Push(&taskExportPage{Area: areaUnderTest(s), scroll: pane.NewScroll()}) }
	calendar := func(s *screentest.Harness) { s.Push(newTaskCalendar(areaUnderTest(s))) }
	withAddress := func(s *screentest.Harness) {
		s.Fake.Send(protocol.ReplaceTaskCalendar.At().Call, new(protocol.TaskCalendar), func(error) {})
		calendar(s)
	}

	return map[string]struct {
		size fyne.Size
		look shell.Options
		then func(*screentest.Harness)
	}{
		"tasks-office-phone":   {screentest.PhoneSize, screentest.VietnameseOptions(1), board},
		"tasks-save":           {screentest.TabletSize, screentest.VietnameseOptions(1), save},
		"tasks-save-phone":     {screentest.PhoneSize, dark, save},
		"tasks-calendar-none":  {screentest.PhoneSize, screentest.VietnameseOptions(1), calendar},
		"tasks-calendar":       {screentest.TabletSize, screentest.VietnameseOptions(1), withAddress},
		"tasks-calendar-phone": {screentest.PhoneSize, dark, withAddress},
	}
}

func withSaveDialog(o shell.Options) shell.Options {
	o.SaveFile = func(fyne.Window, string, []byte, func(error)) {}
	return o
}

// Exporting the task list takes two taps in every file format. If the server refuses the export, the screen shows the
// error.
func TestExportTaskList(t *testing.T) {
	f := fakeWithTasks()
	o := screentest.VietnameseOptions(1)
	var saved []string
	o.SaveFile = func(_ fyne.Window, name string, data []byte, done func(error)) {
		saved = append(saved, name+" "+string(data))
		done(nil)
	}
	s := screentest.New(t, f, o, screentest.TabletSize)
	openAssignedTab(s)
	s.TapInMenu(i18n.T("task.save"))
	f.RecordedCommands = nil
	s.Tap(i18n.T("official.excel"))
	s.RunQueuedWork()
	s.Tap(i18n.T("official.word"))
	s.RunQueuedWork()
	s.ExpectCommands("GET /v1/tasks?format=xlsx", "GET /v1/tasks?format=docx")

	want := []string{"danh-sach-viec.xlsx /v1/tasks?format=xlsx", "danh-sach-viec.docx /v1/tasks?format=docx"}
	if !slices.Equal(saved, want) {
		t.Errorf("saved files: %q", saved)
	}

	s.TopView().(*taskExportPage).includeClosed = true
	f.CommandErr = device.NewError("network")
	s.Tap(i18n.T("official.pdf"))
	s.RunQueuedWork()
	s.ExpectCommands("GET /v1/tasks?format=pdf&finished=1")
	if len(saved) != 2 || !s.ShowsText(i18n.Refusal("network")) {
		t.Errorf("the refusal is not shown, or a file was saved: %q", saved)
	}
}

// One tap creates the URL at which a calendar app can subscribe to the user's tasks. Replacing or revoking the URL
// needs a confirmation.
func TestCalendarFeedURL(t *testing.T) { synctest.Test(t, testCalendarFeedURL) }

func testCalendarFeedURL(t *testing.T) {
	f := fakeWithTasks()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Push(newTasksPage(areaUnderTest(s)))

	press := func(keys ...string) {
		for _, key := range keys {
			s.Tap(i18n.T(key))
			s.RunQueuedWork()
		}
	}

	s.TapInMenu(i18n.T("task.calendar"))
	s.RunQueuedWork()
	press("task.calendar_make", "task.calendar_copy")
	feedURL := func() string { return f.CalendarURL(protocol.TaskCalendar{Path: f.CalendarPath}) }

	first := feedURL()
	if got := fyne.CurrentApp().Clipboard().Content(); first == "" || got != first {
		t.Errorf("copied %q, want %q", got, first)
	}

	press("task.calendar_renew")
	if feedURL() != first {
		t.Error("the URL was renewed without confirmation")
	}

	sure := func(key string) {
		time.Sleep(2 * widget.DoubleTapGuardDelay) // advances synctest's fake clock
		press(key)
	}
	sure("task.calendar_renew")
	if feedURL() == first || !s.ShowsText(feedURL()) {
		t.Errorf("the URL is still %q, or is not shown", feedURL())
	}

	f.CommandErr = device.NewError("network")
	press("task.calendar_end")
	sure("task.calendar_end")
	if !s.ShowsText(feedURL()) || !s.ShowsText(i18n.Refusal("network")) {
		t.Error("a refused revocation is shown as done")
	}

	f.CommandErr = nil
	press("task.calendar_end")
	sure("task.calendar_end")
	if !slices.Contains(f.RecordedCommands, "DELETE /v1/task-calendar") || !s.ShowsText(i18n.T("task.calendar_what")) {
		t.Error("the URL was not revoked")
	}
}

func TestTaskReportScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for name, c := range taskReportScreens() {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, fakeWithTasks(), withSaveDialog(c.look), c.size)
			c.then(s)
			s.RunQueuedWork()
			s.AssertScreenshot(name)
			uitest.AssertAccessible(t, s.Window.Canvas())
		})
	}
}

func TestTaskReportScreensAreNotClipped(t *testing.T) {
	for name, c := range taskReportScreens() {
		screentest.AssertNotClipped(
			t,
			[]screentest.Case{{name, fakeWithTasks, withSaveDialog(c.look), screentest.TabletSize, func(s *screentest.Harness) {
				c.then(s)
				s.RunQueuedWork()
			}}},
		)
	}
}
