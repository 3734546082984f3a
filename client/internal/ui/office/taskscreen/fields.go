package taskscreen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// recentFirst returns the possible assignees, starting with the recent ones.
func recentFirst(o tasks.AssignOptions) []device.PersonRow {
	others := slices.DeleteFunc(slices.Clone(o.People), func(p device.PersonRow) bool {
		return indexOfPerson(o.RecentAssignees, p.ID) >= 0
	})
	return slices.Concat(o.RecentAssignees, others)
}

func indexOfPerson(people []device.PersonRow, id meeting.PersonID) int {
	return slices.IndexFunc(people, func(p device.PersonRow) bool { return p.ID == id })
}

// personField selects one of people. selected may be empty.
func personField(labelKey string, people []device.PersonRow, selected meeting.PersonID, onPicked func(meeting.PersonID)) *input.DropDown {
	field := input.NewDropDown(
		i18n.T(labelKey),
		display.PersonOptions(people),
		indexOfPerson(people, selected),
		func(i int) { onPicked(people[i].ID) },
	)
	field.Placeholder = i18n.T("task.choose_person")
	return field
}

// helpersField selects any number of people other than the assignee. onChanged is called when its menu closes.
func helpersField(
	people []device.PersonRow,
	assignee meeting.PersonID,
	helpers []meeting.PersonID,
	onChanged func([]meeting.PersonID),
) fyne.CanvasObject {
	// The helpers come first, because a menu shows only the start of a long list.
	var listed []device.PersonRow
	var names []string
	var selected []int
	for _, id := range helpers {
		if at := indexOfPerson(people, id); at >= 0 {
			selected = append(selected, len(listed))
			listed = append(listed, people[at])
			names = append(names, people[at].Name)
		}
	}

	for _, p := range people {
		if p.ID != assignee && !slices.Contains(helpers, p.ID) {
			listed = append(listed, p)
		}
	}

	return input.NewDropDownField(i18n.T("task.helpers"), strings.Join(names, ", "), i18n.T("task.no_helpers"),
		input.Menu{Options: display.PersonOptions(listed), Selected: selected, Multiple: true, OnClosed: func(chosen []int) {
			if slices.Equal(chosen, selected) {
				return
			}
			var ids []meeting.PersonID
			for _, i := range chosen {
				ids = append(ids, listed[i].ID)
			}
			onChanged(ids)
		}})
}

// dueDateField selects a day, from today on unless mayHavePassed. dueDate has the form 2006-01-02, or is empty for no due date.
func dueDateField(env shell.Env, dueDate string, mayHavePassed bool, onPicked func(dueDate string)) fyne.CanvasObject {
	parse := func(date string) time.Time {
		day, _ := time.ParseInLocation(time.DateOnly, date, workday.VietnamTimeZone) // zero for ""
		return day
	}

	text := ""
	if dueDate != "" {
		text = display.FormatDueDate(dueDate)
	}

	return input.NewDropDownField(i18n.T("task.due_label"), text, i18n.T("task.no_due"), input.Calendar{
		Today:     parse(env.Tasks.TaskMonthCalendar(time.Time{}).TodayDate),
		Selected:  parse(dueDate),
		NoPast:    !mayHavePassed,
		NoneLabel: i18n.T("task.no_due"),
		DaysOff:   func(first time.Time) []bool { return env.Tasks.TaskMonthCalendar(first).DaysOff },
		OnPicked: func(day time.Time) {
			if day.IsZero() {
				onPicked("")
				return
			}
			onPicked(day.Format(time.DateOnly))
		},
	})
}
