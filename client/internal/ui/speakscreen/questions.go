package speakscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// questionsPage is the screen on which the user chooses whom to ask and sees their own questions.
type questionsPage struct {
	shell.BaseView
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
		objects = append(objects, widget.NewText(i18n.T("question.closed"), widget.StyleCardTitle))
	} else {
		objects = append(objects, widget.NewText(i18n.T("question.whom"), widget.StyleHeading))
	}
	for _, p := range v.data.People {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: p.FullPosition(), ShowChevron: true, Compact: true},
			func() { v.Shell.Push(newQuestionForm(v.Area, v.meetingID, p)) }))
	}
	return widget.NewTopMiddleBottomLayout(widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title()), pane.FillScrollWithColumn(v.scroll, 680, objects...), nil)
}

// ownQuestionPanel shows one of the user's unanswered questions.
func (v *questionsPage) ownQuestionPanel(q speakers.QuestionRow) fyne.CanvasObject {
	state := "question.sent"
	if q.State == floor.CalledForAnswer {
		state = "question.called"
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T(state, q.Addressee.Name), widget.StyleSecondary), widget.NewText(q.Text, widget.StyleStrong)}
	if q.CanWithdraw {
		objects = append(objects, widget.NewWrappingRow(8, widget.NewButton(i18n.T("question.withdraw"), widget.ButtonTinted, func() {
			v.Shell.ShowCommandResult(v.Commands.Submit(v.meetingID, meeting.WithdrawQuestion{Item: v.data.View.Item, Question: q.ID}))
		})))
	}
	return widget.NewPanel(widget.Column(8, objects...))
}

// questionForm is the screen for writing a question.
type questionForm struct {
	shell.BaseView
	shell.TextFieldWithDraft
	*Area
	meetingID string
	recipient device.PersonRow
	scroll    *widget.Scroll
}

func newQuestionForm(a *Area, meetingID string, recipient device.PersonRow) *questionForm {
	return &questionForm{Area: a, meetingID: meetingID, recipient: recipient, scroll: pane.NewScroll()}
}

func (v *questionForm) Model() any { return i18n.CurrentLanguage() }

func (v *questionForm) Title() string { return i18n.T("question.title") }

func (v *questionForm) Draw() fyne.CanvasObject {
	v.EnsureField(v.Shell, "question/"+v.meetingID+"/"+string(v.recipient.ID), func() *input.TextField { return input.NewTextArea(i18n.T("question.text"), "", 5) })
	return widget.NewTopMiddleBottomLayout(widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title()), pane.FillScrollWithColumn(v.scroll, 640,
		widget.NewText(i18n.T("question.to", v.recipient.Name), widget.StyleHeading), widget.NewText(v.recipient.FullPosition(), widget.StyleSecondary), v.Field,
		widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.ButtonTinted, v.Shell.Pop).WithHeight(widget.ButtonHeightLarge),
			widget.NewButton(i18n.T("common.send"), widget.ButtonFilled, v.send).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Send))), nil)
}

func (v *questionForm) send() {
	if !v.SubmitText(floor.MaxQuestionText, func(text string) error { return v.Speakers.AskQuestion(v.meetingID, v.recipient.ID, text) }) {
		v.scroll.Refresh() // the error text under the field changes the layout
		return
	}
	v.Draft.Discard()
	v.Shell.Pop()
	v.Shell.ShowSent(v.Agenda.Meeting(v.meetingID).Status, "question.thanks")
}
