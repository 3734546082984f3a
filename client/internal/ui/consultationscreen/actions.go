package consultationscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/consultations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

func (v *page) send(cmd meeting.Command) { v.Shell.ShowCommandResult(v.Commands.Submit(v.id, cmd)) }

func (v *page) confirm(titleKey, help, yesKey string, onYes func()) {
	v.Shell.Confirm(widget.Confirmation{Title: i18n.T(titleKey), HelpText: help, YesLabel: i18n.T(yesKey), NoLabel: i18n.T("common.cancel")}, onYes)
}

// menu returns the actions with which secretaries and leaders run a consultation. While it is open, the next step is first.
func (v *page) menu() (out []widget.MenuItem) {
	c := v.view
	add := func(condition bool, key string, icon icons.Name, action func()) {
		if condition {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: action})
		}
	}
	runs := (c.IsSecretary || c.IsLeader) && c.Stage == meeting.StageOpen
	add(runs && !c.CanClose, "consultation.remind", icons.Bell, func() {
		if err := v.Commands.Submit(v.id, meeting.RemindConsulted{}); err != nil {
			v.Shell.ShowCommandResult(err)
			return
		}
		v.Shell.ShowSent(c.Status, "consultation.reminder_sent")
	})
	add(c.CanClose, "consultation.close", icons.Check, func() {
		v.confirm("consultation.close_ask", i18n.T("consultation.close_help"), "consultation.close", func() { v.send(meeting.CloseConsultation{}) })
	})
	add(runs, "consultation.extend", icons.Clock, func() {
		v.confirm("consultation.extend_ask", i18n.T("consultation.extend_help"), "consultation.extend", func() { v.Shell.ShowCommandResult(v.Consultations.Extend(v.id, 1)) })
	})
	isUnfinished := c.Stage != meeting.StageClosed && c.Stage != meeting.StageCancelled
	add(c.IsSecretary && isUnfinished && v.OpenEditor != nil, "consultation.manage", icons.Pencil, func() { v.OpenEditor(v.id) })
	return out
}

// approvalButtons returns a leader's buttons for a submitted draft, or nil.
func (v *page) approvalButtons() []fyne.CanvasObject {
	c := v.view
	if !c.IsLeader || c.Stage != meeting.StageSubmitted || c.IsUnsent {
		return nil
	}
	return []fyne.CanvasObject{
		widget.NewButton(i18n.T("issuing.return"), widget.ButtonTinted, func() {
			v.Shell.Push(&returnForm{Area: v.Area, id: v.id, submission: c.Submissions, scroll: pane.NewScroll()})
		}).WithIcon(icons.Undo2),
		widget.NewButton(i18n.T("consultation.approve"), widget.ButtonFilled, func() {
			help := i18n.T("consultation.approve_help", len(c.Members), display.FormatDateTime(c.Deadline))
			v.confirm("consultation.approve_ask", help, "consultation.approve", func() { v.send(meeting.SendConsultation{Submission: c.Submissions}) })
		}).WithIcon(icons.Send),
	}
}

// returnForm asks a leader why the draft goes back to the secretary.
type returnForm struct {
	shell.PanelView
	shell.TextFieldWithDraft
	*Area
	id         string
	submission int
	scroll     *widget.Scroll
}

func (v *returnForm) Title() string { return i18n.T("issuing.return") }

func (v *returnForm) Model() any { return i18n.CurrentLanguage() }

func (v *returnForm) Draw() fyne.CanvasObject {
	v.EnsureField(v.Shell, "consultation/return/"+v.id, func() *input.TextField { return input.NewTextArea(i18n.T("consultation.return_reason"), "", 4) })
	send := widget.NewButton(i18n.T("issuing.return"), widget.ButtonFilled, func() {
		if !v.SubmitText(meeting.MaxReason, func(reason string) error {
			return v.Commands.Submit(v.id, meeting.ReturnConsultation{Submission: v.submission, Reason: reason})
		}) {
			v.scroll.Refresh() // the error text under the field changes the layout
			return
		}
		v.Draft.Discard()
		v.Shell.Pop()
	}).WithIcon(icons.Undo2)
	return v.Shell.FormPage(v.scroll, []fyne.CanvasObject{v.Field}, send)
}

// memberPage shows a secretary the answers of one member.
type memberPage struct {
	shell.PanelView
	*Area
	id        string
	person    meeting.PersonID
	member    consultations.Member
	questions []consultations.Question
	scroll    *widget.Scroll
}

func (v *memberPage) Title() string { return v.member.Name }

func (v *memberPage) Model() any {
	c := v.Consultations.Consultation(v.id)
	if at := slices.IndexFunc(c.Members, func(m consultations.Member) bool { return m.ID == v.person }); at >= 0 {
		v.member, v.questions = c.Members[at], c.Questions
	}
	return v.member
}

func (v *memberPage) Draw() fyne.CanvasObject {
	objects := slices.Concat(v.buildAnswer(v.id, v.questions, v.member.Answer), v.buildAnswer(v.id, v.questions, v.member.LateAnswer))
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}
