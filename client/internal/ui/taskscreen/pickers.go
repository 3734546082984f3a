package taskscreen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// personCard shows the selected person and opens the person picker.
func (a *Area) personCard(labelKey string, chosen device.PersonRow, onPicked func(device.PersonRow)) fyne.CanvasObject {
	return a.selectedPersonCard(labelKey, chosen, func() { a.pickPerson(labelKey, onPicked) })
}

func (a *Area) selectedPersonCard(labelKey string, chosen device.PersonRow, change func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: i18n.T("task.choose_person"), Subtitle: i18n.T(labelKey), ShowChevron: true}
	if chosen.ID != "" {
		data.Title, data.Subtitle, data.Badge = chosen.Name, display.JoinWithDots(i18n.T(labelKey), org.TitleWithUnit(chosen.Position, chosen.Unit)), widget.Badge{Text: display.NameInitials(chosen.Name)}
	}
	return widget.NewCard(data, change)
}

func (a *Area) pickPerson(labelKey string, onPicked func(device.PersonRow)) {
	a.pickPersonFrom(labelKey, func() (all, recent []device.PersonRow) {
		g := a.Assign.TaskAssignOptions()
		return g.People, g.RecentAssignees
	}, onPicked)
}

// helperButtons returns a remove button for each helper and a button to add one. The assignee cannot be a helper.
func helperButtons(helpers []meeting.PersonID, assignee meeting.PersonID, nameOf func(meeting.PersonID) string, pick func(onPicked func(device.PersonRow)), set func(to []meeting.PersonID)) fyne.CanvasObject {
	var out []fyne.CanvasObject
	for i, id := range helpers {
		out = append(out, widget.NewButton(nameOf(id), widget.ButtonTinted, func() { set(slices.Delete(slices.Clone(helpers), i, i+1)) }).WithIcon(icons.X))
	}
	add := widget.NewButton(i18n.T("task.add_helper"), widget.ButtonTinted, func() {
		pick(func(p device.PersonRow) {
			if p.ID != assignee && !slices.Contains(helpers, p.ID) {
				set(append(slices.Clip(helpers), p.ID))
			}
		})
	}).WithIcon(icons.Plus)
	return widget.NewWrappingRow(theme.Gap, append(out, add)...)
}

func (a *Area) pickPersonFrom(labelKey string, people func() (all, recent []device.PersonRow), onPicked func(device.PersonRow)) {
	v := &personPicker{Area: a, labelTranslationKey: labelKey, loadPeople: people, onPicked: onPicked, scroll: pane.NewScroll()}
	a.Shell.Push(v)
	if !fyne.CurrentDevice().IsMobile() { // do not open the on-screen keyboard automatically
		a.Shell.Window.Canvas().Focus(v.searchField.Focusable())
	}
}

// personPicker is the screen for choosing a person. Recent assignees are listed first.
type personPicker struct {
	shell.PanelView
	*Area
	labelTranslationKey string
	loadPeople          func() (all, recent []device.PersonRow)
	onPicked            func(device.PersonRow)
	scroll              *widget.Scroll
	searchField         *input.TextField
	language            i18n.Language // the UI language when the field was built
	data                personPickerModel
}

type personPickerModel struct {
	People, Recent []device.PersonRow
	Language       i18n.Language
}

// maxPeopleListed is the maximum number of people that the picker lists. The user must search for anyone who is not
// listed.
const maxPeopleListed = 60

func (v *personPicker) Title() string { return i18n.T(v.labelTranslationKey) }

func (v *personPicker) Model() any {
	all, recent := v.loadPeople()
	v.data = personPickerModel{all, recent, i18n.CurrentLanguage()}
	return v.data
}

func (v *personPicker) Draw() fyne.CanvasObject {
	if v.searchField == nil || v.language != i18n.CurrentLanguage() {
		v.language, v.searchField = i18n.CurrentLanguage(), input.NewTextField("", i18n.T("desk.find_name"))
		v.searchField.OnChanged = func(string) { v.refreshList() }
		v.searchField.OnCancelled = v.Shell.Pop
		v.searchField.OnSubmitted = func(string) {
			if found := v.matchingPeople(); len(found) > 0 {
				v.pick(found[0])
			}
		}
	}
	v.refreshList()
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), v.scroll, nil)
}

func (v *personPicker) matchingPeople() []device.PersonRow {
	return text.FilterByName(v.data.People, v.searchField.Text(), func(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit })
}

func (v *personPicker) refreshList() {
	objects := []fyne.CanvasObject{v.searchField}
	add := func(all []device.PersonRow) {
		for _, p := range all {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Text: display.NameInitials(p.Name)}, Title: p.Name, Subtitle: p.FullPosition()}, func() { v.pick(p) }))
		}
	}
	found := v.matchingPeople()
	if v.searchField.Text() == "" && len(v.data.Recent) > 0 {
		objects = append(objects, widget.NewText(i18n.T("task.usual"), widget.StyleHeading))
		add(v.data.Recent)
		objects = append(objects, widget.WithPadding(0, 6, widget.NewText(i18n.T("task.everybody"), widget.StyleHeading)))
	}
	add(found[:min(len(found), maxPeopleListed)])
	switch {
	case len(found) == 0:
		objects = append(objects, widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary))
	case len(found) > maxPeopleListed:
		objects = append(objects, widget.NewText(i18n.T("desk.more_people", i18n.FormatNumber(len(found)-maxPeopleListed)), widget.StyleSecondary))
	}
	pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...)
}

func (v *personPicker) pick(p device.PersonRow) {
	v.Shell.Pop()
	v.onPicked(p)
}

// dueDateCard shows the due date and opens the date picker.
func (a *Area) dueDateCard(dueDate string, then func(dueDate string)) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: i18n.T("task.no_due"), Subtitle: i18n.T("task.due_label"), ShowChevron: true}
	if dueDate != "" {
		data.Title = display.FormatDueDate(dueDate)
	}
	return widget.NewCard(data, func() { a.Shell.Push(newDatePicker(a, dueDate, then)) })
}

// datePicker is the calendar screen for choosing a due date.
type datePicker struct {
	shell.PanelView
	*Area
	dueDate  string
	onPicked func(string)
	month    time.Time // first day of the month shown
	scroll   *widget.Scroll
	data     datePickerModel
}

type datePickerModel struct {
	Calendar tasks.MonthCalendar
	Month    time.Time
	Language i18n.Language
}

func newDatePicker(a *Area, dueDate string, then func(string)) *datePicker {
	v := &datePicker{Area: a, dueDate: dueDate, onPicked: then, scroll: pane.NewScroll()}
	from := dueDate
	if today := a.Tasks.TaskMonthCalendar(time.Time{}).TodayDate; from < today {
		from = today
	}
	day, _ := time.ParseInLocation(time.DateOnly, from, workday.VietnamTimeZone)
	v.month = time.Date(day.Year(), day.Month(), 1, 12, 0, 0, 0, workday.VietnamTimeZone)
	return v
}

func (v *datePicker) Title() string { return i18n.T("task.due_label") }

func (v *datePicker) Model() any {
	v.data = datePickerModel{v.Tasks.TaskMonthCalendar(v.month), v.month, i18n.CurrentLanguage()}
	return v.data
}

func (v *datePicker) Draw() fyne.CanvasObject {
	days := make([]input.CalendarDayState, len(v.data.Calendar.DaysOff))
	dayAt := func(n int) string { return v.month.AddDate(0, 0, n-1).Format(time.DateOnly) }
	for i, off := range v.data.Calendar.DaysOff {
		at := dayAt(i + 1)
		days[i] = input.CalendarDayState{IsDayOff: off, IsToday: at == v.data.Calendar.TodayDate, Selected: at == v.dueDate, Disabled: at < v.data.Calendar.TodayDate}
	}
	grid := input.NewMonthCalendar(strings.Fields(i18n.T("date.week")), (int(v.month.Weekday())+6)%7, days, func(n int) { v.pick(dayAt(n)) })
	before := widget.NewIconButton(icons.ChevronLeft, i18n.T("task.month_before"), func() { v.changeMonth(-1) })
	before.SetEnabled(v.month.Format(time.DateOnly) > v.data.Calendar.TodayDate)
	after := widget.NewIconButton(icons.ChevronRight, i18n.T("task.month_after"), func() { v.changeMonth(1) })
	head := widget.Row(theme.Gap, 1, before, widget.NewText(i18n.T("search_meetings.month", v.month.Format("01/2006")), widget.StyleHeading.Centered()), after)
	none := widget.NewButton(i18n.T("task.no_due"), widget.ButtonTinted, func() { v.pick("") })
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), pane.FillScrollWithColumn(v.scroll, 560, head, grid, widget.NewWrappingRow(theme.Gap, none)), nil)
}

func (v *datePicker) changeMonth(months int) {
	v.month = v.month.AddDate(0, months, 0)
	v.Shell.Redraw()
}

func (v *datePicker) pick(dueDate string) {
	v.Shell.Pop()
	v.onPicked(dueDate)
}
