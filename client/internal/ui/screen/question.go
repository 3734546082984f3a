package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// QuestionActions covers written questions to other participants. *controller.Controller implements it.
type QuestionActions interface {
	Questions(id string) speakers.QuestionsView
	QuestionPeople(id string) []device.PersonRow
	AskQuestion(id string, to meeting.PersonID, text string) (code string)
	WithdrawQuestion(id string, q floor.QuestionID) (code string)
}

// questionsPage is the screen on which the user chooses whom to ask and sees their own questions.
type questionsPage struct {
	baseView
	shell  *Shell
	id     string
	data   questionsModel
	scroll *widget.Scroll
}

type questionsModel struct {
	View   speakers.QuestionsView
	People []device.PersonRow
}

func newQuestionsPage(s *Shell, id string) *questionsPage {
	return &questionsPage{shell: s, id: id, scroll: newScroll()}
}

func (v *questionsPage) model() any {
	v.data = questionsModel{View: v.shell.actions.Questions(v.id)}
	if v.data.View.CanAsk {
		v.data.People = v.shell.actions.QuestionPeople(v.id)
	}
	return v.data
}

func (v *questionsPage) name() string { return i18n.T("question.title") }

func (v *questionsPage) draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, q := range v.data.View.Rows {
		if q.Mine {
			objects = append(objects, v.ownQuestionPanel(q))
		}
	}
	if len(v.data.People) == 0 {
		objects = append(objects, widget.NewText(i18n.T("question.closed"), widget.StyleLead))
	} else {
		objects = append(objects, widget.NewText(i18n.T("question.whom"), widget.StyleHeading))
	}
	for _, p := range v.data.People {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: joinWithDots(p.Position, p.Unit), Chevron: true, Compact: true},
			func() { v.shell.push(newQuestionForm(v.shell, v.id, p)) }))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 680, objects...), nil)
}

// ownQuestionPanel shows one of the user's unanswered questions.
func (v *questionsPage) ownQuestionPanel(q speakers.QuestionRow) fyne.CanvasObject {
	state := "question.sent"
	if q.State == floor.Called {
		state = "question.called"
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T(state, q.To.Name), widget.StyleSecondary), widget.NewText(q.Text, widget.StyleStrong)}
	if q.CanWithdraw {
		objects = append(objects, widget.Flow(8, widget.NewButton(i18n.T("question.withdraw"), widget.Outlined, func() { v.shell.showResult(v.shell.actions.WithdrawQuestion(v.id, q.ID)) })))
	}
	return widget.NewPanel(widget.Column(8, objects...))
}

// questionForm is the screen for writing a question.
type questionForm struct {
	baseView
	draftField
	shell  *Shell
	id     string
	to     device.PersonRow
	scroll *widget.Scroll
}

func newQuestionForm(s *Shell, id string, to device.PersonRow) *questionForm {
	return &questionForm{shell: s, id: id, to: to, scroll: newScroll()}
}

func (v *questionForm) model() any   { return i18n.Current() }
func (v *questionForm) name() string { return i18n.T("question.title") }

func (v *questionForm) draw() fyne.CanvasObject {
	v.ensureField(v.shell, "question/"+v.id+"/"+string(v.to.ID), func() *input.TextField { return input.NewTextArea(i18n.T("question.text"), "", 5) })
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 640,
		widget.NewText(i18n.T("question.to", v.to.Name), widget.StyleHeading), widget.NewText(joinWithDots(v.to.Position, v.to.Unit), widget.StyleSecondary), v.text,
		widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.Outlined, v.shell.pop).WithHeight(widget.HeightLarge),
			widget.NewButton(i18n.T("common.send"), widget.Filled, v.send).WithHeight(widget.HeightLarge).WithIcon(icons.Send))), nil)
}

func (v *questionForm) send() {
	if !v.submitText(floor.MaxQuestionText, func(text string) string { return v.shell.actions.AskQuestion(v.id, v.to.ID, text) }) {
		v.scroll.Refresh() // the error text under the field changes the layout
		return
	}
	v.draft.Discard()
	v.shell.pop()
	v.shell.toast.show(i18n.T(v.shell.actions.Meeting(v.id).Status.ConfirmationKey("question.thanks")))
}
