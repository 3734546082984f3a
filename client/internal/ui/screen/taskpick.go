package screen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/text"
	"phonghop/shared/workday"
)

// personCard names who was chosen, and leads to the people.
func (s *Shell) personCard(key string, chosen device.PersonRow, then func(device.PersonRow)) fyne.CanvasObject {
	return s.chosenCard(key, chosen, func() { s.pickPerson(key, then) })
}

func (s *Shell) chosenCard(key string, chosen device.PersonRow, change func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: words.T("task.choose_person"), Subtitle: words.T(key), Chevron: true}
	if chosen.ID != "" {
		data.Title, data.Subtitle, data.Badge = chosen.Name, dotted(words.T(key), chosen.Position, chosen.Unit), widget.Badge{Text: initials(chosen.Name)}
	}
	return widget.NewCard(data, change)
}

func (s *Shell) pickPerson(key string, then func(device.PersonRow)) {
	s.pickFrom(key, func() (all, usual []device.PersonRow) {
		g := s.act.TaskAssignOptions()
		return g.People, g.Recent
	}, then)
}

// helperButtons are those who help: a tap takes one away again. Who leads is none of them.
func helperButtons(all []meeting.PersonID, lead meeting.PersonID, called func(meeting.PersonID) string, pick func(then func(device.PersonRow)), set func(to []meeting.PersonID)) fyne.CanvasObject {
	var out []fyne.CanvasObject
	for i, id := range all {
		out = append(out, widget.NewButton(called(id), widget.Outlined, func() { set(slices.Delete(slices.Clone(all), i, i+1)) }).WithIcon(icons.X))
	}
	add := widget.NewButton(words.T("task.add_helper"), widget.Outlined, func() {
		pick(func(p device.PersonRow) {
			if p.ID != lead && !slices.Contains(all, p.ID) {
				set(append(slices.Clip(all), p.ID))
			}
		})
	}).WithIcon(icons.Plus)
	return widget.Flow(theme.Gap, append(out, add)...)
}

func (s *Shell) pickFrom(key string, people func() (all, usual []device.PersonRow), then func(device.PersonRow)) {
	v := &personPick{shell: s, key: key, people: people, then: then, scroll: newScroll()}
	s.push(v)
	if !fyne.CurrentDevice().IsMobile() { // no keyboard comes up by itself
		s.window.Canvas().Focus(v.find.Focusable())
	}
}

// personPick is where one of the room's people is chosen: those that one gave tasks to last come first.
type personPick struct {
	still
	shell    *Shell
	key      string
	people   func() (all, usual []device.PersonRow)
	then     func(device.PersonRow)
	scroll   *widget.Scroll
	find     *widget.TextField
	language words.Language // of the field
	seen     personPickModel
}

type personPickModel struct {
	People, Usual []device.PersonRow
	Language      words.Language
}

// mostPeople are listed at a time; what one types finds the others.
const mostPeople = 60

func (v *personPick) name() string { return words.T(v.key) }

func (v *personPick) model() any {
	all, usual := v.people()
	v.seen = personPickModel{all, usual, words.Current()}
	return v.seen
}

func (v *personPick) draw() fyne.CanvasObject {
	if v.find == nil || v.language != words.Current() {
		v.language, v.find = words.Current(), widget.NewTextField("", words.T("desk.find_name"))
		v.find.OnChanged = func(string) { v.fill() }
		v.find.OnCancelled = v.shell.pop
		v.find.OnSubmitted = func(string) {
			if found := v.found(); len(found) > 0 {
				v.pick(found[0])
			}
		}
	}
	v.fill()
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), v.scroll, nil)
}

func (v *personPick) found() []device.PersonRow {
	return text.FilterByName(v.seen.People, v.find.Text(), func(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit })
}

func (v *personPick) fill() {
	objects := []fyne.CanvasObject{v.find}
	add := func(all []device.PersonRow) {
		for _, p := range all {
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Text: initials(p.Name)}, Title: p.Name, Subtitle: dotted(p.Position, p.Unit)}, func() { v.pick(p) }))
		}
	}
	found := v.found()
	if v.find.Text() == "" && len(v.seen.Usual) > 0 {
		objects = append(objects, widget.NewText(words.T("task.usual"), widget.StyleHeading))
		add(v.seen.Usual)
		objects = append(objects, widget.Inset(0, 6, widget.NewText(words.T("task.everybody"), widget.StyleHeading)))
	}
	add(found[:min(len(found), mostPeople)])
	switch {
	case len(found) == 0:
		objects = append(objects, widget.NewText(words.T("signin.no_name"), widget.StyleSecondary))
	case len(found) > mostPeople:
		objects = append(objects, widget.NewText(words.T("desk.more_people", words.Number(len(found)-mostPeople)), widget.StyleSecondary))
	}
	body(v.scroll, listWidth, objects...)
}

func (v *personPick) pick(p device.PersonRow) {
	v.shell.pop()
	v.then(p)
}

// dayCard names a last day, and leads to the calendar.
func (s *Shell) dayCard(due string, then func(due string)) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: words.T("task.no_due"), Subtitle: words.T("task.due_label"), Chevron: true}
	if due != "" {
		data.Title = dueText(due)
	}
	return widget.NewCard(data, func() { s.push(newDayPick(s, due, then)) })
}

// dayPick is a calendar from which a last day is taken.
type dayPick struct {
	still
	shell  *Shell
	due    string
	then   func(string)
	month  time.Time // the first day of the leaf
	scroll *widget.Scroll
	seen   dayPickModel
}

type dayPickModel struct {
	Giving   assigning.MonthCalendar
	Month    time.Time
	Language words.Language
}

func newDayPick(s *Shell, due string, then func(string)) *dayPick {
	v := &dayPick{shell: s, due: due, then: then, scroll: newScroll()}
	from := due
	if today := s.act.TaskMonthCalendar(time.Time{}).Today; from < today {
		from = today
	}
	day, _ := time.ParseInLocation(time.DateOnly, from, workday.Zone)
	v.month = time.Date(day.Year(), day.Month(), 1, 12, 0, 0, 0, workday.Zone)
	return v
}

func (v *dayPick) name() string { return words.T("task.due_label") }

func (v *dayPick) model() any {
	v.seen = dayPickModel{v.shell.act.TaskMonthCalendar(v.month), v.month, words.Current()}
	return v.seen
}

func (v *dayPick) draw() fyne.CanvasObject {
	days := make([]widget.Day, len(v.seen.Giving.Off))
	dayAt := func(n int) string { return v.month.AddDate(0, 0, n-1).Format(time.DateOnly) }
	for i, off := range v.seen.Giving.Off {
		at := dayAt(i + 1)
		days[i] = widget.Day{Off: off, Today: at == v.seen.Giving.Today, Selected: at == v.due, Disabled: at < v.seen.Giving.Today}
	}
	leaf := widget.NewMonth(strings.Fields(words.T("date.week")), (int(v.month.Weekday())+6)%7, days, func(n int) { v.pick(dayAt(n)) })
	before := widget.NewIconButton(icons.ChevronLeft, words.T("task.month_before"), func() { v.turn(-1) })
	before.SetEnabled(v.month.Format(time.DateOnly) > v.seen.Giving.Today)
	after := widget.NewIconButton(icons.ChevronRight, words.T("task.month_after"), func() { v.turn(1) })
	head := widget.Row(theme.Gap, 1, before, widget.NewText(words.T("finding.month", v.month.Format("01/2006")), widget.StyleHeading.Centered()), after)
	none := widget.NewButton(words.T("task.no_due"), widget.Outlined, func() { v.pick("") })
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 560, head, leaf, widget.Flow(theme.Gap, none)), nil)
}

func (v *dayPick) turn(months int) {
	v.month = v.month.AddDate(0, months, 0)
	v.shell.redraw()
}

func (v *dayPick) pick(due string) {
	v.shell.pop()
	v.then(due)
}
