//go:build no_desk

package taskscreen

import (
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// openResultEntry restarts at the task in the desk's program, which has that form.
func (v *taskPage) openResultEntry() { v.Shell.LoadDesk("/tasks/" + string(v.id)) }

// pasteMenu is empty, because only the desk's program has that page.
func pasteMenu(shell.Env) []widget.MenuItem { return nil }
