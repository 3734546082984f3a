//go:build !no_desk

package taskscreen

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/text"
)

func pasteMenu(env shell.Env) []widget.MenuItem {
	return []widget.MenuItem{{Icon: icons.Copy, Label: i18n.T("task.paste"), Run: func() { openPastePage(env) }}}
}

// pastePage takes over a list of tasks from a spreadsheet.
type pastePage struct {
	pane.BaseView
	shell.Env
	field   *input.TextField
	scroll  *widget.Scroll
	preview *pane.Component         // redrawn without the field, so that the cursor stays
	chosen  map[string][]task.Party // by the text of the cell
	model   pasteModel
}

type pasteModel struct {
	Rows     []tasks.PastedTask
	LeftOut  int
	Options  tasks.AssignOptions
	Assigner meeting.PersonID
}

func openPastePage(env shell.Env) {
	v := &pastePage{Env: env, scroll: pane.NewScroll(), chosen: map[string][]task.Party{}}
	if o := env.Tasks.TaskAssignOptions(); !o.CanAssignInOwnName && len(o.ChairsUserMayAssignFor) > 0 {
		v.model.Assigner = o.ChairsUserMayAssignFor[0].ID
	}

	v.field = input.NewTextArea(i18n.T("task.paste.list"), "", commentFieldLines)
	v.field.SetHelp(i18n.T("task.paste.help"))
	v.field.OnChanged = func(string) { v.refresh() }
	env.Shell.Push(v)
	env.Shell.Window.Canvas().Focus(v.field.Focusable())
}

func (v *pastePage) Title() string { return i18n.T("task.paste") }

func (v *pastePage) Model() any {
	v.refresh()
	return nil
}

func (v *pastePage) Draw() fyne.CanvasObject {
	v.preview = pane.NewComponent()
	v.refresh()
	give := widget.NewButton(i18n.T("task.give_now"), widget.ButtonFilled, v.assign).WithIcon(icons.Send)
	return v.Shell.FormPage(v.scroll, []fyne.CanvasObject{v.field, v.preview.Object()}, give)
}

func (v *pastePage) refresh() {
	v.model.Rows, v.model.LeftOut = v.Tasks.ReadPastedList(v.field.Text(), v.chosen)
	v.model.Options = v.Tasks.TaskAssignOptions()
	if v.preview != nil && v.preview.RebuildIfChanged(v.model, v.buildPreview) {
		v.scroll.Refresh()
	}
}

func (v *pastePage) buildPreview() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewBanner(widget.BannerInfo, i18n.T("task.paste.notices"), "", nil)}
	if len(v.model.Options.ChairsUserMayAssignFor) > 0 {
		objects = append(objects, assignerField(v.Env, v.model.Options, &v.model.Assigner))
	}
	if v.model.LeftOut > 0 {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("task.paste.too_many", tasks.MaxPastedRows), "", nil))
	}
	if len(v.model.Rows) == 0 {
		return widget.Column(theme.Gap, objects...)
	}

	choices := v.Tasks.AssigneeChoices(v.model.Options.People)
	isAsked := map[string]bool{}
	var rows []table.Row
	for i, r := range v.model.Rows {
		if !r.IsMatched && !isAsked[r.Written] && (r.State == tasks.PasteUnsure || r.State == tasks.PasteReady) {
			isAsked[r.Written] = true
			objects = append(objects, v.whoField(r, slices.Concat(choices.Units, choices.People)))
		}
		rows = append(rows, table.Row{ID: strconv.Itoa(i), Cells: []table.Cell{
			{Text: display.Truncate(strings.Join(strings.Fields(r.Description), " "), maxTaskTitleRunes)},
			{Text: v.assigneeText(r)},
			{Text: cmp.Or(datefmt.Day(r.Due), r.WrittenDue)},
			pasteStateCell(r.State),
		}})
	}

	preview := table.New(
		table.Column{Title: i18n.T("task.column_task"), Width: 160, Stretch: 3, Wraps: true},
		table.Column{Title: i18n.T("task.column_assignee"), Width: 150, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("task.column_due"), Width: 115},
		table.Column{Title: i18n.T("schedule.state"), Width: 170},
	)
	preview.SetRows(rows)
	preview.SetParentScroll(v.scroll)

	summary := i18n.T("task.paste.summary", v.count(tasks.PasteReady), len(rows))
	return widget.Column(theme.Gap, append(objects, widget.NewText(summary, widget.StyleCardTitle), preview)...)
}

func (v *pastePage) count(states ...tasks.PasteState) (n int) {
	for _, r := range v.model.Rows {
		if slices.Contains(states, r.State) {
			n++
		}
	}
	return n
}

func (v *pastePage) assigneeText(r tasks.PastedTask) string {
	switch len(r.Assignees) {
	case 0:
		return r.Written
	case 1:
		return v.Tasks.PartyOf(r.Assignees[0]).Label()
	}
	return i18n.T("task.group.size", len(r.Assignees))
}

// whoField asks who is meant by a row's assignee. It offers the similar names first, and selects nothing.
func (v *pastePage) whoField(r tasks.PastedTask, all []tasks.Choice) fyne.CanvasObject {
	words := strings.Fields(r.Written)
	similar := text.FilterByName(all, words[len(words)-1], func(c tasks.Choice) string { return c.Name })
	others := slices.DeleteFunc(slices.Clone(all), func(c tasks.Choice) bool {
		return slices.ContainsFunc(similar, func(s tasks.Choice) bool { return s.Name == c.Name })
	})
	asWritten := tasks.Choice{Name: i18n.T("task.paste.keep"), Parties: []task.Party{{Name: text.Truncate(r.Written, roster.MaxName)}}}
	choices := slices.Concat([]tasks.Choice{asWritten}, similar, others)

	options := make([]input.MenuOption, len(choices))
	for i, c := range choices {
		options[i] = input.MenuOption{Label: c.Name, Detail: choiceDetail(c)}
	}

	selected := slices.IndexFunc(choices, func(c tasks.Choice) bool { return slices.Equal(c.Parties, r.Assignees) })
	field := input.NewDropDown(i18n.T("task.paste.who", r.Written), options, selected, func(i int) {
		v.chosen[r.Written] = choices[i].Parties
		v.refresh()
	})
	field.Placeholder = i18n.T("task.choose_several")
	return field
}

func pasteStateCell(state tasks.PasteState) table.Cell {
	switch state {
	case tasks.PasteReady:
		return table.ChipCell(i18n.T("task.paste.ready"), widget.ChipPositive)
	case tasks.PasteExists:
		return table.ChipCell(i18n.T("task.paste.exists"), widget.ChipNeutral)
	case tasks.PasteDone:
		return table.ChipCell(i18n.T("task.paste.done"), widget.ChipNeutral)
	case tasks.PasteTooLong:
		return table.ChipCell(i18n.T("task.paste.too_long"), widget.ChipWaiting)
	case tasks.PasteBadDue:
		return table.ChipCell(i18n.T("task.paste.bad_due"), widget.ChipWaiting)
	case tasks.PasteNoAssignee:
		return table.ChipCell(i18n.T("task.paste.no_assignee"), widget.ChipWaiting)
	}
	return table.ChipCell(i18n.T("task.paste.unsure"), widget.ChipWaiting)
}

// assign assigns the rows that are ready. The page stays open while other rows need the user.
func (v *pastePage) assign() {
	isComplete := v.model.LeftOut == 0 && v.count(tasks.PasteReady, tasks.PasteExists, tasks.PasteDone) == len(v.model.Rows)
	count, err := v.Tasks.AssignPasted(v.model.Rows, v.model.Assigner)
	switch {
	case err != nil:
		v.Shell.ShowCommandResult(err)
		return
	case count == 0:
		v.Shell.ShowToast(i18n.T("task.paste.nothing"))
		return
	case isComplete:
		v.Shell.Pop()
	}
	v.Shell.ShowSent(v.Agenda.Meetings().Status, "task.paste.assigned", count)
}
