package floorscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/floor"
)

// QuestionActions is the part of the controller that the list of questions uses.
type QuestionActions interface {
	Questions(meeting string) speaking.QuestionsView
	WithdrawQuestion(meeting string, q floor.QuestionID) string
	CallQuestion(meeting string, q floor.QuestionID) string
	MarkQuestionAnswered(meeting string, q floor.QuestionID) string
	SetQuestionsEnabled(meeting string, on bool) string
}

// maxQuestionPreviewRunes limits the question text in the list. The question's page shows the full text.
const maxQuestionPreviewRunes = 110

func previewText(text string) string {
	if all := []rune(text); len(all) > maxQuestionPreviewRunes {
		return string(all[:maxQuestionPreviewRunes]) + "…"
	}
	return text
}

// buildQuestions lists the unanswered questions below the speaker queue.
func (c *Section) buildQuestions() []fyne.CanvasObject {
	if len(c.questionsView.Rows) == 0 || !c.view.CanGiveFloor {
		return nil
	}
	out := []fyne.CanvasObject{widget.Divider(), widget.NewText(words.T("question.waiting", len(c.questionsView.Rows)), widget.StyleStrong.Colored(theme.Secondary))}
	for _, q := range c.questionsView.Rows {
		data := widget.CardData{Title: previewText(q.Text), Subtitle: words.T("question.from_to", q.Asker.Name, q.To.Name), Chevron: true, Compact: true}
		if q.Answering {
			data.Chips = []*widget.Chip{widget.NewChip(words.T("question.answering"), widget.ChipLive)}
		}
		out = append(out, widget.NewCard(data, func() { c.openQuestion(q.ID) }))
	}
	return out
}

// openQuestion opens a page with the full question and its actions.
func (c *Section) openQuestion(id floor.QuestionID) {
	find := func() (speaking.QuestionRow, bool) {
		at := slices.IndexFunc(c.questionsView.Rows, func(q speaking.QuestionRow) bool { return q.ID == id })
		if at < 0 {
			return speaking.QuestionRow{}, false
		}
		return c.questionsView.Rows[at], true
	}
	c.push(func() (any, bool) { return find() }, func() fyne.CanvasObject {
		q, _ := find()
		objects := []fyne.CanvasObject{widget.NewText(words.T("question.from_to", q.Asker.Name, q.To.Name), widget.StyleSecondary), widget.NewText(q.Text, widget.StyleLead)}
		settle := widget.Outlined
		if q.Answering {
			settle = widget.Filled
		} else if q.CanCall {
			objects = append(objects, widget.NewButton(words.T("question.call", q.To.Name), widget.Filled, func() { c.closePagesWithResult(c.actions.CallQuestion(c.id, id)) }).WithHeight(widget.HeightLarge).WithIcon(icons.Hand))
		}
		objects = append(objects,
			widget.NewButton(words.T("question.settle"), settle, func() { c.closePagesWithResult(c.actions.MarkQuestionAnswered(c.id, id)) }).WithIcon(icons.Check),
			widget.NewButton(words.T("floor.drop"), widget.Outlined, func() { c.closePagesWithResult(c.actions.WithdrawQuestion(c.id, id)) }).WithIcon(icons.X))
		return pane.FormLayout(words.T("question.title"), c.back, nil, objects...)
	})
}
