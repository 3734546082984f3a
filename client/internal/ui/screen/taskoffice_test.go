package screen

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

func (f *fake) TaskReport(form string, look session.TaskFilter, done func([]byte, string)) {
	f.note("tasks as %s, over: %t", form, look.IncludeFinished)
	done([]byte(form), f.code)
}

// someFigures are those of two years.
var someFigures = []task.Stats{
	{Unit: "", Month: "2026-11", Open: 1},
	{Unit: "Sở Nông nghiệp và Môi trường", Month: "2025-12", InTime: 9, Late: 1},
	{Unit: "Sở Nông nghiệp và Môi trường", Month: "2026-10", InTime: 12, Late: 3, Open: 4},
	{Unit: "Sở Tài chính", Month: "2026-10", InTime: 21, Late: 2, Overdue: 1},
	{Unit: "Sở Tài chính", Month: "2026-11", InTime: 4, Open: 9, Overdue: 1},
	{Unit: "Sở Xây dựng", Month: "2026-11", InTime: 2, Late: 4, Open: 3, Overdue: 5},
}

func (f *fake) TaskStatistics(_ session.TaskFilter, done func([]task.Stats, string)) {
	if f.code != "" {
		done(nil, f.code)
		return
	}
	done(someFigures, "")
}

func (f *fake) TaskCalendar(renew bool, done func(address, code string)) {
	if renew && f.code == "" {
		f.renewed++
		f.calendar = fmt.Sprintf("https://192.168.1.10:8443/v1/calendars/0193a5c2-7d1e-7c3a-9b54-3f1f6a2f0c11/%d7QXN2K4MZP5RTVW6YABCDEFGH", f.renewed)
	}
	done(f.calendar, f.code)
}

func (f *fake) RevokeTaskCalendar(done func(string)) {
	if f.code == "" {
		f.calendar = ""
	}
	done(f.code)
}

// officeScreens are those of which there is a picture.
func officeScreens() map[string]struct {
	size fyne.Size
	look Options
	then func(*stand)
} {
	dark := en(theme.Dark)
	board := func(s *stand) { s.push(&taskBoard{shell: s.Shell, scroll: newScroll()}) }
	save := func(s *stand) { s.push(&taskSave{shell: s.Shell, scroll: newScroll()}) }
	figures := func(s *stand) { s.push(newTaskFigures(s.Shell)) }
	calendar := func(s *stand) { s.push(newTaskCalendar(s.Shell)) }
	withAddress := func(s *stand) {
		s.fake.TaskCalendar(true, func(string, string) {})
		calendar(s)
	}
	return map[string]struct {
		size fyne.Size
		look Options
		then func(*stand)
	}{
		"tasks-office-phone":   {phone, vi(1), board},
		"tasks-save":           {tablet, vi(1), save},
		"tasks-save-phone":     {phone, dark, save},
		"tasks-calendar-none":  {phone, vi(1), calendar},
		"tasks-calendar":       {tablet, vi(1), withAddress},
		"tasks-calendar-phone": {phone, dark, withAddress},
		"tasks-figures":        {fyne.NewSize(800, 1280), vi(1), figures},
		"tasks-figures-phone":  {phone, dark, figures},
		"tasks-figures-200":    {tablet, vi(2), figures},
		"tasks-figures-months": {fyne.NewSize(800, 1280), en(theme.Dark), func(s *stand) {
			figures(s)
			s.settle()
			v := s.top().(*taskFigures)
			v.months, v.year = true, "2026"
			s.redraw()
		}},
	}
}

func saves(o Options) Options {
	o.Consoles.Save = func(fyne.Window, string, []byte, func(string)) {}
	return o
}

// settle has the answers of the server shown.
func (s *stand) settle() {
	for s.run(0) {
	}
}

// The list of tasks is two taps away, in each form; a refusal is told.
func TestTheListOfTasksIsSaved(t *testing.T) {
	f, o := busy(), vi(1)
	var kept []string
	o.Consoles.Save = func(_ fyne.Window, name string, data []byte, done func(string)) {
		kept = append(kept, name+" "+string(data))
		done("")
	}
	s := newStand(t, f, o, tablet)
	s.push(&taskBoard{shell: s.Shell, scroll: newScroll()})
	if !s.icon(words.T("common.save")) {
		t.Fatal("the board cannot be saved")
	}
	f.did = nil
	s.press(words.T("papers.excel"))
	s.settle()
	s.press(words.T("papers.word"))
	s.settle()
	s.wants("tasks as xlsx, over: false", "tasks as docx, over: false")
	if want := []string{"danh-sach-viec.xlsx xlsx", "danh-sach-viec.docx docx"}; !slices.Equal(kept, want) || !s.shows(words.T("vote.chair.saved")) {
		t.Errorf("kept %q", kept)
	}
	s.top().(*taskSave).over = true
	f.code = "network"
	s.press(words.T("papers.pdf"))
	s.settle()
	s.wants("tasks as pdf, over: true")
	if len(kept) != 2 || !s.shows(words.Refusal("network")) {
		t.Errorf("kept %q, and nothing says why not more", kept)
	}
}

// The figures can be read by unit and by month, of one year or all; what the network kept back can be asked for again.
func TestTasksAreCounted(t *testing.T) {
	f := busy()
	f.code = "network"
	s := newStand(t, f, vi(1), tablet)
	s.push(&taskBoard{shell: s.Shell, scroll: newScroll()})
	s.icon(words.T("task.figures"))
	s.settle()
	if !s.shows(words.Refusal("network")) {
		t.Fatal("nothing says why there are no figures")
	}
	f.code = ""
	s.press(words.T("common.retry"))
	s.settle()
	v := s.top().(*taskFigures)
	for _, want := range []string{words.N("task.given_count", 82), words.T("task.in_time") + " 48", words.T("task.late") + " 7", "Sở Xây dựng", words.T("task.no_unit")} {
		if !s.shows(want) {
			t.Errorf("no %q", want)
		}
	}
	v.months, v.year = true, "2025"
	v.follow()
	if !s.shows(monthText("2025-12")) || s.shows(monthText("2026-10")) || !s.shows(words.N("task.given_count", 10)) {
		t.Error("the months are not those of the year")
	}
}

// One's calendar has an address from the first tap on; another one, or none, is asked for twice.
func TestTheAddressOfACalendar(t *testing.T) { synctest.Test(t, addressOfACalendar) }

func addressOfACalendar(t *testing.T) {
	f := busy()
	s := newStand(t, f, vi(1), tablet)
	s.push(newTasks(s.Shell))
	press := func(keys ...string) {
		for _, key := range keys {
			s.press(words.T(key))
			s.settle()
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
		time.Sleep(2 * widget.PressGuardDelay) // of the bubble's own clock
		press(key)
	}
	if sure("task.calendar_renew"); f.calendar == first || !s.shows(f.calendar) {
		t.Errorf("the address is still %q, or not on the screen", f.calendar)
	}
	f.code = "network"
	press("task.calendar_end")
	if sure("task.calendar_end"); !s.shows(f.calendar) || !s.shows(words.Refusal("network")) {
		t.Error("what was refused looks as if it were done")
	}
	f.code = ""
	press("task.calendar_end")
	if sure("task.calendar_end"); f.calendar != "" || !s.shows(words.T("task.calendar_what")) {
		t.Errorf("there is still %q", f.calendar)
	}
}

func TestPicturesOfTheOfficesTasks(t *testing.T) {
	uitest.SkipUnderRace(t)
	for name, c := range officeScreens() {
		t.Run(name, func(t *testing.T) {
			s := newStand(t, busy(), saves(c.look), c.size)
			c.then(s)
			s.settle()
			s.looksLike(name)
		})
	}
}

func TestTheOfficesTasksAreSeenWhole(t *testing.T) {
	uitest.RequireScreenshots(t)
	for name, c := range officeScreens() {
		for _, d := range uitest.Devices {
			t.Run(fmt.Sprint(name, " ", d), func(t *testing.T) {
				o := saves(c.look)
				o.Preferences.Language, o.Preferences.Scale = d.Language, d.Scale
				s := newStand(t, busy(), o, d.Sizes[0])
				c.then(s)
				s.settle()
				d.CheckLayout(t, s.window.Canvas(), s.Update)
			})
		}
	}
}
