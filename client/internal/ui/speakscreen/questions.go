package speakscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// questionsPage is the screen on which the user chooses whom to ask and sees their own questions.
type questionsPage struct {
	shell.PanelView
	*Area
	meetingID string
	data      questionsModel
	scroll    *widget.Scroll
}

type questionsModel struct {
	View   speakers.QuestionsView
	People []device.PersonRow
}

func (v *questionsPage) Model() any {
	v.data = questionsModel{View: v.Speakers.Questions(v.meetingID)}
	if v.data.View.CanAsk {
		v.data.People = v.Speakers.QuestionAddressees(v.meetingID)
	}
	return v.data
}

func (v *questionsPage) Title() string { return i18n.T("question.title") }

func (v *questionsPage) Draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, q := range v.data.View.Rows {
		if q.AskedByUser {
			objects = append(objects, v.ownQuestionPanel(q))
		}
	}
	if len(v.data.People) == 0 {
		objects = append(objects, widget.EmptyState(icons.Send, i18n.T("question.closed"), "", nil))
	} else {
		objects = append(objects, widget.NewText(i18n.T("question.whom"), widget.StyleHeading))
	}
	for _, p := range v.data.People {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: p.FullPosition(), ShowChevron: true},
			func() { v.openQuestionForm(v.meetingID, p) }))
	}
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), pane.FillScrollWithColumn(v.scroll, 680, objects...), nil)
}

// ownQuestionPanel shows one of the user's unanswered questions.
func (v *questionsPage) ownQuestionPanel(q speakers.QuestionRow) fyne.CanvasObject {
	state := "question.sent"
	if q.State == floor.CalledForAnswer {
		state = "question.called"
	} else if q.IsUnsent {
		state = "question.unsent"
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T(state, q.Addressee.Name), widget.StyleSecondary), widget.NewText(q.Text, widget.StyleBody)}
	if q.CanWithdraw {
		objects = append(objects, widget.NewWrappingRow(8, widget.NewButton(i18n.T("question.withdraw"), widget.ButtonTinted, func() {
			v.Shell.ShowCommandResult(v.Commands.Submit(v.meetingID, meeting.WithdrawQuestion{Item: v.data.View.Item, Question: q.ID}))
		})))
	}
	return widget.NewPanel(widget.Column(8, objects...))
}

func (a *Area) openQuestionForm(meetingID string, to device.PersonRow) {
	var question shell.TextFieldWithDraft
	question.EnsureField(a.Shell, "question/"+meetingID+"/"+string(to.ID), func() *input.TextField {
		return input.NewTextArea(i18n.T("question.text"), "", 5)
	})
	submit := func() bool {
		if !question.SubmitText(floor.MaxQuestionText, func(text string) error { return a.Speakers.AskQuestion(meetingID, to.ID, text) }) {
			return false
		}
		question.Draft.Discard()
		a.Shell.ShowSent(a.Agenda.Meeting(meetingID).Status, "question.thanks")
		return true
	}
	a.Shell.ShowForm(shell.FormDialog{Title: i18n.T("question.to", to.Name), SubmitLabel: i18n.T("common.send"), Submit: submit,
		Objects: []fyne.CanvasObject{widget.NewText(to.FullPosition(), widget.StyleSecondary), question.Field}})
}
