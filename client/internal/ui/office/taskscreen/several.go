//go:build !no_desk

package taskscreen

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/task"
)

// chooseSeveral replaces the field for one person with those for several people and units.
func (v *assignTaskForm) chooseSeveral() {
	if lead := v.details.draft.Assignee; lead != "" {
		v.details.draft.Assignees = []task.Party{{Person: lead}}
	}
	v.details.isForSeveral = true
	v.otherNames = input.NewTextField(i18n.T("task.other_names"), "")
	v.otherNames.SetHelp(i18n.T("task.other_names_help"))
	v.Shell.Redraw()
}

// severalFields builds the fields for any number of people and units, with or without an account.
func (v *assignTaskForm) severalFields() []fyne.CanvasObject {
	d := &v.details.draft
	choices := v.Tasks.AssigneeChoices(v.details.candidates.People)

	// The chosen ones come first, because a menu shows only the start of a long list.
	var options []input.MenuOption
	var parties [][]task.Party // of each option
	var selected []int
	var names []string
	for i, p := range d.Assignees {
		label := v.Tasks.PartyOf(p).Label()
		options = append(options, input.MenuOption{Label: label})
		parties = append(parties, []task.Party{p})
		selected = append(selected, i)
		names = append(names, label)
	}

	add := func(c tasks.Choice, label, detail string) {
		if len(c.Parties) > 1 || !slices.ContainsFunc(d.Assignees, c.Parties[0].Is) {
			options = append(options, input.MenuOption{Label: label, Detail: detail})
			parties = append(parties, c.Parties)
		}
	}
	for _, c := range choices.Kinds {
		add(c, i18n.T("task.all_of_kind", c.Name), i18n.T("task.group.size", len(c.Parties)))
	}
	for _, c := range choices.Children {
		add(c, i18n.T("task.all_below", c.Name), i18n.T("task.group.size", len(c.Parties)))
	}
	for _, c := range slices.Concat(choices.Units, choices.People) {
		add(c, c.Name, choiceDetail(c))
	}

	menu := input.Menu{Options: options, Selected: selected, Multiple: true, OnClosed: func(chosen []int) {
		var all []task.Party
		for _, i := range chosen {
			all = append(all, parties[i]...)
		}
		d.Assignees = tasks.DistinctParties(all)
		v.Shell.Redraw()
	}}

	summary := ""
	if len(names) > 0 {
		summary = i18n.T("task.group.size", len(names))
	}
	return []fyne.CanvasObject{
		input.NewDropDownField(i18n.T("task.assignees"), summary, i18n.T("task.choose_several"), menu),
		widget.NewText(cmp.Or(strings.Join(names, "; "), i18n.T("task.several_help")), widget.StyleSecondary),
		v.otherNames,
	}
}

func choiceDetail(c tasks.Choice) string {
	if c.Parties[0].Person == "" {
		return i18n.T("task.no_account")
	}
	return c.Detail
}

// severalAssignees returns the chosen people and units, and a person without an account for each typed name.
func (v *assignTaskForm) severalAssignees() []task.Party {
	all := slices.Clone(v.details.draft.Assignees)
	for name := range strings.SplitSeq(v.otherNames.Text(), ";") {
		if name = strings.TrimSpace(name); name != "" {
			all = append(all, task.Party{Name: name})
		}
	}
	return tasks.DistinctParties(all)
}
