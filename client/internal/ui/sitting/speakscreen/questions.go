package speakscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(openQuestions)

// openQuestions shows the user's questions and the people whom they can ask.
func openQuestions(env shell.Env, r route.Questions) {
	env.Shell.Push(&questionsPage{Env: env, meetingID: r.Meeting, scroll: pane.NewScroll()})
}

// questionsPage is the screen on which the user chooses whom to ask and sees their own questions.
type questionsPage struct {
	pane.PanelView
	shell.Env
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
		if q.AskedByUser || v.data.View.AsksForOthers {
			objects = append(objects, v.questionPanel(q))
		}
	}

	for _, q := range v.data.View.Refused {
		objects = append(objects, v.refusedPanel(q))
	}

	if len(v.data.People) == 0 {
		objects = append(objects, widget.EmptyState(icons.Send, i18n.T("question.closed"), i18n.T("question.closed_help"), nil))
	} else {
		objects = append(objects, widget.NewText(i18n.T("question.whom"), widget.StyleHeading))
	}

	for _, p := range v.data.People {
		objects = append(objects, widget.NewCard(widget.CardData{
			Badge:       widget.Badge{Icon: icons.User},
			Title:       p.Name,
			Subtitle:    p.FullPosition(),
			ShowChevron: true,
		},
			func() { v.openQuestionForm(p) }))
	}

	return v.Shell.ColumnPage(v.Title(), v.scroll, 680, objects...)
}

func (v *questionsPage) questionPanel(q speakers.QuestionRow) fyne.CanvasObject {
	state := "question.sent"
	switch {
	case q.BeingAnswered:
		state = "question.called"
	case q.State == floor.CalledForAnswer:
		state = "question.was_called"
	case q.IsUnsent:
		state = "question.unsent"
	}

	status := i18n.T(state, q.Addressee.Name)
	if !q.AskedByUser {
		status = i18n.JoinWithDots(i18n.T("question.of", q.Asker.Name), status)
	}

	objects := []fyne.CanvasObject{widget.NewText(status, widget.StyleSecondary), widget.NewText(q.Text, widget.StyleBody)}
	if q.CanWithdraw {
		objects = append(objects, widget.NewWrappingRow(8, widget.NewButton(i18n.T("question.withdraw"), widget.ButtonTinted, func() {
			v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.WithdrawQuestion{Item: v.data.View.Item, Question: q.ID}))
		})))
	}

	return widget.NewPanel(widget.Column(8, objects...))
}

func (v *questionsPage) refusedPanel(q speakers.QuestionRow) fyne.CanvasObject {
	discard := func() { v.Speakers.DiscardRefusedQuestion(v.meetingID, q.ID) }
	buttons := widget.NewWrappingRow(8)
	if q.CanSendAgain {
		buttons.Add(widget.NewButton(i18n.T("question.send_again"), widget.ButtonTinted, func() {
			err := v.Speakers.AskQuestion(v.meetingID, q.Asker.ID, q.Addressee.ID, q.Text)
			if err == nil {
				discard()
			}
			v.Shell.ShowCommandResult(err)
		}))
	}

	buttons.Add(widget.NewButton(i18n.T("question.discard"), widget.ButtonPlain, discard))
	status := widget.NewText(i18n.T("question.refused", q.Asker.Name, q.Addressee.Name), widget.StyleSecondary.Colored(theme.NegativeColor))
	return widget.NewPanel(widget.Column(8, status, widget.NewText(q.Text, widget.StyleBody), buttons))
}

func (v *questionsPage) openQuestionForm(to device.PersonRow) {
	// Text that was typed during a restricted item must not reach the audience of another item, also as a draft.
	restricted := v.data.View.RestrictedItem
	draftPrefix := "question/" + v.meetingID + "/" + string(to.ID) + "/"
	var question shell.TextFieldWithDraft
	question.EnsureField(v.Shell, draftPrefix+string(restricted), func() *input.TextField {
		return input.NewTextArea(i18n.T("question.text"), "", 5)
	})

	question.Field.OnEdited(func() {
		if item := v.Speakers.Questions(v.meetingID).RestrictedItem; restricted == "" && item != "" {
			restricted = item
			question.Draft.Rename(draftPrefix + string(item))
		}
	})

	var asker meeting.PersonID
	askerError := widget.NewText(i18n.T("question.asker_needed"), widget.StyleSecondary.Colored(theme.NegativeColor))
	askerError.Hide()

	objects := []fyne.CanvasObject{widget.NewText(to.FullPosition(), widget.StyleSecondary)}
	if v.data.View.AsksForOthers {
		people := slices.DeleteFunc(slices.Clone(v.data.People), func(p device.PersonRow) bool { return p.ID == to.ID })
		options := make([]input.MenuOption, len(people))
		for i, p := range people {
			options[i] = input.MenuOption{Label: p.Name, Detail: p.FullPosition()}
		}
		objects = append(objects, input.NewDropDown(i18n.T("question.asker"), options, -1, func(i int) {
			asker = people[i].ID
			askerError.Hide()
		}), askerError)
	}

	submit := func() bool {
		if restricted != "" && restricted != v.Speakers.Questions(v.meetingID).Item {
			question.Field.SetError(i18n.T("question.restricted_ended"))
			return false
		}

		if v.data.View.AsksForOthers && asker == "" {
			askerError.Show()
			return false
		}

		if !question.SubmitText(floor.MaxQuestionText, func(text string) error {
			return v.Speakers.AskQuestion(v.meetingID, asker, to.ID, text)
		}) {
			return false
		}

		question.Draft.Discard()
		v.scroll.ScrollToTop() // where the question and its state are listed
		v.Shell.ShowSent(v.Agenda.Meeting(v.meetingID).Status, "question.thanks")
		return true
	}

	v.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("question.to", to.Name),
		SubmitLabel: i18n.T("common.send"),
		Submit:      submit,
		Objects:     append(objects, question.Field),
	})
}
