package screen

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/task"
)

func (f *fakeActions) TaskReport(form string, look session.TaskFilter, done func([]byte, string)) {
	f.record("tasks as %s, over: %t", form, look.IncludeFinished)
	done([]byte(form), f.code)
}

// sampleTaskStats covers two years.
var sampleTaskStats = []task.Stats{
	{Unit: "", Month: "2026-11", Open: 1},
	{Unit: "Sở Nông nghiệp và Môi trường", Month: "2025-12", InTime: 9, Late: 1},
	{Unit: "Sở Nông nghiệp và Môi trường", Month: "2026-10", InTime: 12, Late: 3, Open: 4},
	{Unit: "Sở Tài chính", Month: "2026-10", InTime: 21, Late: 2, Overdue: 1},
	{Unit: "Sở Tài chính", Month: "2026-11", InTime: 4, Open: 9, Overdue: 1},
	{Unit: "Sở Xây dựng", Month: "2026-11", InTime: 2, Late: 4, Open: 3, Overdue: 5},
}

func (f *fakeActions) TaskStatistics(_ session.TaskFilter, done func([]task.Stats, string)) {
	if f.code != "" {
		done(nil, f.code)
		return
	}
	done(sampleTaskStats, "")
}

func (f *fakeActions) TaskCalendar(renew bool, done func(address, code string)) {
	if renew && f.code == "" {
		f.renewed++
		f.calendar = fmt.Sprintf("https://192.168.1.10:8443/v1/calendars/0193a5c2-7d1e-7c3a-9b54-3f1f6a2f0c11/%d7QXN2K4MZP5RTVW6YABCDEFGH", f.renewed)
	}
	done(f.calendar, f.code)
}

func (f *fakeActions) RevokeTaskCalendar(done func(string)) {
	if f.code == "" {
		f.calendar = ""
	}
	done(f.code)
}

// taskReportScreens returns the cases that have a golden image.
func taskReportScreens() map[string]struct {
	size fyne.Size
	look Options
	then func(*harness)
} {
	dark := enOptions(theme.Dark)
	board := func(s *harness) { s.push(&taskBoard{shell: s.Shell, scroll: newScroll()}) }
	save := func(s *harness) { s.push(&taskExportPage{shell: s.Shell, scroll: newScroll()}) }
	figures := func(s *harness) { s.push(newTaskStatsPage(s.Shell)) }
	calendar := func(s *harness) { s.push(newTaskCalendar(s.Shell)) }
	withAddress := func(s *harness) {
		s.fake.TaskCalendar(true, func(string, string) {})
		calendar(s)
	}
	return map[string]struct {
		size fyne.Size
		look Options
		then func(*harness)
	}{
		"tasks-office-phone":   {phone, viOptions(1), board},
		"tasks-save":           {tablet, viOptions(1), save},
		"tasks-save-phone":     {phone, dark, save},
		"tasks-calendar-none":  {phone, viOptions(1), calendar},
		"tasks-calendar":       {tablet, viOptions(1), withAddress},
		"tasks-calendar-phone": {phone, dark, withAddress},
		"tasks-figures":        {fyne.NewSize(800, 1280), viOptions(1), figures},
		"tasks-figures-phone":  {phone, dark, figures},
		"tasks-figures-200":    {tablet, viOptions(2), figures},
		"tasks-figures-months": {fyne.NewSize(800, 1280), enOptions(theme.Dark), func(s *harness) {
			figures(s)
			s.drain()
			v := s.top().(*taskStatsPage)
			v.byMonth, v.year = true, "2026"
			s.redraw()
		}},
	}
}

func withSaveDialog(o Options) Options {
	o.Consoles.Save = func(fyne.Window, string, []byte, func(string)) {}
	return o
}

// drain runs all queued main-goroutine work, so that server responses are shown.
func (s *harness) drain() {
	for s.runPending(0) {
	}
}

// Each format takes two taps, and a refusal is shown.
func TestExportTaskList(t *testing.T) {
	f, o := fakeWithTasks(), viOptions(1)
	var kept []string
	o.Consoles.Save = func(_ fyne.Window, name string, data []byte, done func(string)) {
		kept = append(kept, name+" "+string(data))
		done("")
	}
	s := newHarness(t, f, o, tablet)
	s.push(&taskBoard{shell: s.Shell, scroll: newScroll()})
	if !s.tapIcon(i18n.T("common.save")) {
		t.Fatal("the board cannot be saved")
	}
	f.commands = nil
	s.tap(i18n.T("papers.excel"))
	s.drain()
	s.tap(i18n.T("papers.word"))
	s.drain()
	s.expectCommands("tasks as xlsx, over: false", "tasks as docx, over: false")
	if want := []string{"danh-sach-viec.xlsx xlsx", "danh-sach-viec.docx docx"}; !slices.Equal(kept, want) || !s.shows(i18n.T("vote.chair.saved")) {
		t.Errorf("kept %q", kept)
	}
	s.top().(*taskExportPage).includeClosed = true
	f.code = "network"
	s.tap(i18n.T("papers.pdf"))
	s.drain()
	s.expectCommands("tasks as pdf, over: true")
	if len(kept) != 2 || !s.shows(i18n.Refusal("network")) {
		t.Errorf("kept %q, and nothing says why not more", kept)
	}
}

// Statistics can be grouped by unit or month and filtered by year. A network failure can be retried.
func TestTaskStatistics(t *testing.T) {
	f := fakeWithTasks()
	f.code = "network"
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(&taskBoard{shell: s.Shell, scroll: newScroll()})
	s.tapIcon(i18n.T("task.figures"))
	s.drain()
	if !s.shows(i18n.Refusal("network")) {
		t.Fatal("nothing says why there are no figures")
	}
	f.code = ""
	s.tap(i18n.T("common.retry"))
	s.drain()
	v := s.top().(*taskStatsPage)
	for _, want := range []string{i18n.N("task.given_count", 82), i18n.T("task.in_time") + " 48", i18n.T("task.late") + " 7", "Sở Xây dựng", i18n.T("task.no_unit")} {
		if !s.shows(want) {
			t.Errorf("no %q", want)
		}
	}
	v.byMonth, v.year = true, "2025"
	v.refreshChart()
	if !s.shows(monthText("2025-12")) || s.shows(monthText("2026-10")) || !s.shows(i18n.N("task.given_count", 10)) {
		t.Error("the months are not those of the year")
	}
}

// One tap creates the feed URL. Renewing or revoking it needs confirmation.
func TestCalendarFeedURL(t *testing.T) { synctest.Test(t, testCalendarFeedURL) }

func testCalendarFeedURL(t *testing.T) {
	f := fakeWithTasks()
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newTasksPage(s.Shell))
	press := func(keys ...string) {
		for _, key := range keys {
			s.tap(i18n.T(key))
			s.drain()
		}
	}
	press("task.calendar", "task.calendar_make", "task.calendar_copy")
	first := f.calendar
	if got := fyne.CurrentApp().Clipboard().Content(); first == "" || got != first {
		t.Errorf("copied %q, not %q", got, first)
	}
	press("task.calendar_renew")
	if f.calendar != first {
		t.Error("one tap ends the old address")
	}
	sure := func(key string) {
		time.Sleep(2 * widget.PressGuardDelay) // synctest's fake clock
		press(key)
	}
	if sure("task.calendar_renew"); f.calendar == first || !s.shows(f.calendar) {
		t.Errorf("the address is still %q, or not on the screen", f.calendar)
	}
	f.code = "network"
	press("task.calendar_end")
	if sure("task.calendar_end"); !s.shows(f.calendar) || !s.shows(i18n.Refusal("network")) {
		t.Error("what was refused looks as if it were done")
	}
	f.code = ""
	press("task.calendar_end")
	if sure("task.calendar_end"); f.calendar != "" || !s.shows(i18n.T("task.calendar_what")) {
		t.Errorf("there is still %q", f.calendar)
	}
}

func TestTaskReportScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for name, c := range taskReportScreens() {
		t.Run(name, func(t *testing.T) {
			s := newHarness(t, fakeWithTasks(), withSaveDialog(c.look), c.size)
			c.then(s)
			s.drain()
			s.assertScreenshot(name)
		})
	}
}

func TestTaskReportScreensAreNotClipped(t *testing.T) {
	uitest.RequireScreenshots(t)
	for name, c := range taskReportScreens() {
		for _, d := range uitest.Devices {
			t.Run(fmt.Sprint(name, " ", d), func(t *testing.T) {
				o := withSaveDialog(c.look)
				o.Preferences.Language, o.Preferences.Scale = d.Language, d.Scale
				s := newHarness(t, fakeWithTasks(), o, d.Sizes[0])
				c.then(s)
				s.drain()
				d.CheckLayout(t, s.window.Canvas(), s.Update)
			})
		}
	}
}
