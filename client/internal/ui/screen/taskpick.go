package screen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// personCard shows the selected person and opens the person picker.
func (s *Shell) personCard(key string, chosen device.PersonRow, then func(device.PersonRow)) fyne.CanvasObject {
	return s.selectedPersonCard(key, chosen, func() { s.pickPerson(key, then) })
}

func (s *Shell) selectedPersonCard(key string, chosen device.PersonRow, change func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: i18n.T("task.choose_person"), Subtitle: i18n.T(key), Chevron: true}
	if chosen.ID != "" {
		data.Title, data.Subtitle, data.Badge = chosen.Name, joinWithDots(i18n.T(key), chosen.Position, chosen.Unit), widget.Badge{Text: initials(chosen.Name)}
	}
	return widget.NewCard(data, change)
}

func (s *Shell) pickPerson(key string, then func(device.PersonRow)) {
	s.pickFrom(key, func() (all, usual []device.PersonRow) {
		g := s.actions.TaskAssignOptions()
		return g.People, g.Recent
	}, then)
}

// helperButtons returns a remove button for each helper and a button to add one. The assignee cannot be a helper.
func helperButtons(all []meeting.PersonID, lead meeting.PersonID, called func(meeting.PersonID) string, pick func(then func(device.PersonRow)), set func(to []meeting.PersonID)) fyne.CanvasObject {
	var out []fyne.CanvasObject
	for i, id := range all {
		out = append(out, widget.NewButton(called(id), widget.Outlined, func() { set(slices.Delete(slices.Clone(all), i, i+1)) }).WithIcon(icons.X))
	}
	add := widget.NewButton(i18n.T("task.add_helper"), widget.Outlined, func() {
		pick(func(p device.PersonRow) {
			if p.ID != lead && !slices.Contains(all, p.ID) {
				set(append(slices.Clip(all), p.ID))
			}
		})
	}).WithIcon(icons.Plus)
	return widget.Flow(theme.Gap, append(out, add)...)
}

func (s *Shell) pickFrom(key string, people func() (all, usual []device.PersonRow), then func(device.PersonRow)) {
	v := &personPicker{shell: s, key: key, people: people, onPicked: then, scroll: newScroll()}
	s.push(v)
	if !fyne.CurrentDevice().IsMobile() { // do not open the on-screen keyboard automatically
		s.window.Canvas().Focus(v.searchField.Focusable())
	}
}

// personPicker is the screen for choosing a person. Recent assignees are listed first.
type personPicker struct {
	baseView
	shell       *Shell
	key         string
	people      func() (all, usual []device.PersonRow)
	onPicked    func(device.PersonRow)
	scroll      *widget.Scroll
	searchField *input.TextField
	language    i18n.Language // language in which the field was built
	data        personPickerModel
}

type personPickerModel struct {
	People, Usual []device.PersonRow
	Language      i18n.Language
}

// maxPeopleListed limits the people in the picker. The others are found by searching.
const maxPeopleListed = 60

func (v *personPicker) name() string { return i18n.T(v.key) }

func (v *personPicker) model() any {
	all, usual := v.people()
	v.data = personPickerModel{all, usual, i18n.Current()}
	return v.data
}

func (v *personPicker) draw() fyne.CanvasObject {
	if v.searchField == nil || v.language != i18n.Current() {
		v.language, v.searchField = i18n.Current(), input.NewTextField("", i18n.T("desk.find_name"))
		v.searchField.OnChanged = func(string) { v.refreshList() }
		v.searchField.OnCancelled = v.shell.pop
		v.searchField.OnSubmitted = func(string) {
			if found := v.matches(); len(found) > 0 {
				v.pick(found[0])
			}
		}
	}
	v.refreshList()
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), v.scroll, nil)
}

func (v *personPicker) matches() []device.PersonRow {
	return text.FilterByName(v.data.People, v.searchField.Text(), func(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit })
}

func (v *personPicker) refreshList() {
	objects := []fyne.CanvasObject{v.searchField}
	add := func(all []device.PersonRow) {
		for _, p := range all {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Text: initials(p.Name)}, Title: p.Name, Subtitle: joinWithDots(p.Position, p.Unit)}, func() { v.pick(p) }))
		}
	}
	found := v.matches()
	if v.searchField.Text() == "" && len(v.data.Usual) > 0 {
		objects = append(objects, widget.NewText(i18n.T("task.usual"), widget.StyleHeading))
		add(v.data.Usual)
		objects = append(objects, widget.Inset(0, 6, widget.NewText(i18n.T("task.everybody"), widget.StyleHeading)))
	}
	add(found[:min(len(found), maxPeopleListed)])
	switch {
	case len(found) == 0:
		objects = append(objects, widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary))
	case len(found) > maxPeopleListed:
		objects = append(objects, widget.NewText(i18n.T("desk.more_people", i18n.Number(len(found)-maxPeopleListed)), widget.StyleSecondary))
	}
	scrollBody(v.scroll, listWidth, objects...)
}

func (v *personPicker) pick(p device.PersonRow) {
	v.shell.pop()
	v.onPicked(p)
}

// dueDateCard shows the due date and opens the date picker.
func (s *Shell) dueDateCard(due string, then func(due string)) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: i18n.T("task.no_due"), Subtitle: i18n.T("task.due_label"), Chevron: true}
	if due != "" {
		data.Title = formatDueDate(due)
	}
	return widget.NewCard(data, func() { s.push(newDatePicker(s, due, then)) })
}

// datePicker is the calendar screen for choosing a due date.
type datePicker struct {
	baseView
	shell    *Shell
	due      string
	onPicked func(string)
	month    time.Time // first day of the month shown
	scroll   *widget.Scroll
	data     datePickerModel
}

type datePickerModel struct {
	Giving   tasks.MonthCalendar
	Month    time.Time
	Language i18n.Language
}

func newDatePicker(s *Shell, due string, then func(string)) *datePicker {
	v := &datePicker{shell: s, due: due, onPicked: then, scroll: newScroll()}
	from := due
	if today := s.actions.TaskMonthCalendar(time.Time{}).Today; from < today {
		from = today
	}
	day, _ := time.ParseInLocation(time.DateOnly, from, workday.Zone)
	v.month = time.Date(day.Year(), day.Month(), 1, 12, 0, 0, 0, workday.Zone)
	return v
}

func (v *datePicker) name() string { return i18n.T("task.due_label") }

func (v *datePicker) model() any {
	v.data = datePickerModel{v.shell.actions.TaskMonthCalendar(v.month), v.month, i18n.Current()}
	return v.data
}

func (v *datePicker) draw() fyne.CanvasObject {
	days := make([]input.Day, len(v.data.Giving.Off))
	dayAt := func(n int) string { return v.month.AddDate(0, 0, n-1).Format(time.DateOnly) }
	for i, off := range v.data.Giving.Off {
		at := dayAt(i + 1)
		days[i] = input.Day{Off: off, Today: at == v.data.Giving.Today, Selected: at == v.due, Disabled: at < v.data.Giving.Today}
	}
	leaf := input.NewMonth(strings.Fields(i18n.T("date.week")), (int(v.month.Weekday())+6)%7, days, func(n int) { v.pick(dayAt(n)) })
	before := widget.NewIconButton(icons.ChevronLeft, i18n.T("task.month_before"), func() { v.changeMonth(-1) })
	before.SetEnabled(v.month.Format(time.DateOnly) > v.data.Giving.Today)
	after := widget.NewIconButton(icons.ChevronRight, i18n.T("task.month_after"), func() { v.changeMonth(1) })
	head := widget.Row(theme.Gap, 1, before, widget.NewText(i18n.T("finding.month", v.month.Format("01/2006")), widget.StyleHeading.Centered()), after)
	none := widget.NewButton(i18n.T("task.no_due"), widget.Outlined, func() { v.pick("") })
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 560, head, leaf, widget.Flow(theme.Gap, none)), nil)
}

func (v *datePicker) changeMonth(months int) {
	v.month = v.month.AddDate(0, months, 0)
	v.shell.redraw()
}

func (v *datePicker) pick(due string) {
	v.shell.pop()
	v.onPicked(due)
}
