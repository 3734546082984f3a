//go:build !no_desk

package taskscreen

import (
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/domain/task"
)

// openResultEntry asks for a result that the assignee has reported outside the program.
func (v *taskPage) openResultEntry() {
	row := v.data.Row // the state that the user saw
	f := form.New(v.Shell.ScreenHost(), "task-result", string(v.id))
	words := f.AddInput(i18n.T("task.words_if_any"), "", "", false, task.MaxText)
	fields := entryfields.New(v.Env, entryfields.Options{
		Evidence:  entry.Phone,
		AsksDate:  true,
		DateLabel: i18n.T("task.done_on_label"),
		OnChanged: func() { f.Refresh() },
	})

	f.Save = func() error {
		source, ok := fields.Source()
		if !ok {
			return nil
		}

		err := v.Tasks.EnterTaskResult(row, words.Value(), source)
		if err == nil {
			f.Close()
			v.showCommandResult(nil)
		}
		return err
	}

	help := widget.NewText(i18n.T("task.enter_result_help", row.Assignee.Name), widget.StyleBody)
	f.Open(i18n.T("task.do.enter_result"), i18n.T("common.save"), help, words.Field, fields.Object())
}
