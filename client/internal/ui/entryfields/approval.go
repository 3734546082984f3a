//go:build !no_desk

package entryfields

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat/entry"
)

// ApprovalForm asks who has approved something on paper, and on which day (SPEC [C62]).
type ApprovalForm struct {
	Help, SubmitLabel string
	// Approvers must not be empty. The first is selected.
	Approvers []meeting.Participant
	// Send takes the step, and calls done once, on any goroutine.
	Send func(approver meeting.PersonID, source entry.Source, done func(error))
	// OnSaved is called after the form has closed with success. It may be nil.
	OnSaved func()
}

// Open shows the form over the top screen.
func (a ApprovalForm) Open(env shell.Env) {
	var names []string
	for _, p := range a.Approvers {
		names = append(names, p.Name)
	}

	f := form.New(env.Shell.ScreenHost(), "paper-approval")
	chosen := 0
	approver := input.NewDropDown(i18n.T("entry.approver"), input.MenuLabels(names...), chosen, func(i int) { chosen = i })
	fields := New(env, Options{OnlyPaper: true, AsksDate: true, DateLabel: i18n.T("entry.approved_on"), OnChanged: func() { f.Refresh() }})
	f.Save = func() error {
		if source, ok := fields.Source(); ok {
			a.Send(a.Approvers[chosen].Person, source, f.BeginRequest(a.OnSaved))
		}
		return nil
	}

	objects := []fyne.CanvasObject{widget.NewText(a.Help, widget.StyleBody), approver, fields.Object()}
	f.Open(i18n.T("entry.approve_on_paper"), a.SubmitLabel, objects...)
}
