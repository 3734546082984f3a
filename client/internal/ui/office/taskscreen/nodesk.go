//go:build no_desk

package taskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/task"
)

// openResultEntry restarts at the task in the desk's program, which has that form.
func (v *taskPage) openResultEntry() { v.Shell.LoadDesk("/tasks/" + string(v.id) + route.ResultSuffix) }

// pasteMenu is empty, because only the desk's program has that page.
func pasteMenu(shell.Env) []widget.MenuItem { return nil }

// chooseSeveral restarts in the desk's program, which has those fields. The description is kept as a draft.
func (v *assignTaskForm) chooseSeveral() { v.Shell.LoadDesk("/tasks") }

func (*assignTaskForm) severalFields() []fyne.CanvasObject { return nil }
func (*assignTaskForm) severalAssignees() []task.Party     { return nil }

// menu offers the assigner to restart in the desk's program, which has the actions on a whole group.
func (v *groupPage) menu() []widget.MenuItem {
	if !v.data.Members[0].IsApprover {
		return nil
	}
	load := func() { v.Shell.LoadDesk("/tasks/" + string(v.id)) }
	return []widget.MenuItem{{Icon: icons.Users, Label: i18n.T("task.group.more"), Run: load}}
}
