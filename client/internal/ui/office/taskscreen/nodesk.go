//go:build no_desk

package taskscreen

// openResultEntry restarts at the task in the desk's program, which has that form.
func (v *taskPage) openResultEntry() { v.Shell.LoadDesk("/tasks/" + string(v.id)) }
