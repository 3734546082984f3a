package chairscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// maxQuestionPreviewRunes limits the question text in the list. The question's page shows the full text.
const maxQuestionPreviewRunes = 110

func questionPreviewText(text string) string {
	if all := []rune(text); len(all) > maxQuestionPreviewRunes {
		return string(all[:maxQuestionPreviewRunes]) + "…"
	}
	return text
}

func questionOrigin(q speakers.QuestionRow) string {
	if q.OtherItem != "" {
		return i18n.T("question.from_to_in_item", q.Asker.Name, q.Addressee.Name, q.OtherItem)
	}
	return i18n.T("question.from_to", q.Asker.Name, q.Addressee.Name)
}

// QuestionBeingAnswered returns who asks whom, and the text of the question. Both are "" if nobody is answering one.
// Several questions are joined, each after the name of the person who asked it.
func (c *floorSection) QuestionBeingAnswered() (origin, text string) {
	var askers, texts []string
	for _, q := range c.questionsView.Rows {
		if !q.BeingAnswered {
			continue
		}
		if !slices.Contains(askers, q.Asker.Name) {
			askers = append(askers, q.Asker.Name)
		}

		origin = questionOrigin(q)
		text = q.Text
		texts = append(texts, q.Asker.Name+": "+questionPreviewText(q.Text))
		if len(texts) > 1 {
			origin = i18n.T("question.from_to", strings.Join(askers, ", "), q.Addressee.Name)
			text = strings.Join(texts, "\n")
		}
	}

	return origin, text
}

type questionsModel struct {
	view         speakers.QuestionsView
	canGiveFloor bool
}

// buildQuestions lists the unanswered questions.
func (c *floorSection) buildQuestions(m questionsModel) fyne.CanvasObject {
	if len(m.view.Rows) == 0 || !m.canGiveFloor {
		return nil
	}

	out := []fyne.CanvasObject{
		widget.NewText(i18n.T("question.waiting", len(m.view.Rows)), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
	}
	for _, q := range m.view.Rows {
		data := widget.CardData{
			Title:       questionPreviewText(q.Text),
			Subtitle:    questionOrigin(q),
			ShowChevron: true,
			Compact:     true,
		}
		if q.BeingAnswered {
			data.Chips = []*widget.Chip{widget.NewChip(i18n.T("question.answering"), widget.ChipPositive)}
		}
		out = append(out, widget.NewCard(data, func() { c.openQuestion(q.ID) }))
	}

	return widget.NewPanel(widget.Column(theme.Gap, out...))
}

// openQuestion opens a page with the full question and its actions.
func (c *floorSection) openQuestion(id floor.QuestionID) {
	find := func() (speakers.QuestionRow, bool) {
		at := slices.IndexFunc(c.questionsView.Rows, func(q speakers.QuestionRow) bool { return q.ID == id })
		if at < 0 {
			return speakers.QuestionRow{}, false
		}
		return c.questionsView.Rows[at], true
	}

	c.pushPage(func() (any, bool) { return find() }, func() fyne.CanvasObject {
		q, _ := find()
		objects := []fyne.CanvasObject{
			widget.NewText(questionOrigin(q), widget.StyleSecondary),
			widget.NewText(q.Text, widget.StyleCardTitle),
		}

		settle := widget.ButtonTinted
		if q.BeingAnswered {
			settle = widget.ButtonFilled
		} else if q.CanStartAnswer {
			objects = append(objects,
				widget.NewButton(
					i18n.T("question.call", addressedName(q.FormOfAddress, q.Addressee)),
					widget.ButtonFilled,
					func() { c.closePagesAndShowResult(c.service.StartAnsweringQuestion(c.meetingID, id)) },
				).
					WithHeight(widget.ButtonHeightLarge).
					WithIcon(icons.Hand),
			)
		}

		if q.OtherItem == "" {
			objects = append(objects, widget.NewButton(i18n.T("question.settle"), settle, func() {
				c.closePagesAndShowResult(c.submit(meeting.MarkQuestionAnswered{Item: c.view.Item, Question: id}))
			}).WithIcon(icons.Check))
		}

		objects = append(objects,
			widget.NewButton(i18n.T("floor.drop"), widget.ButtonTinted, func() {
				c.closePagesAndShowResult(c.submit(meeting.WithdrawQuestion{Item: c.view.Item, Question: id}))
			}).WithIcon(icons.X))

		return pane.ActionsLayout(i18n.T("question.title"), c.closeTopPage, objects...)
	})
}
