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

// QuestionActions is the device as the list of questions needs it.
type QuestionActions interface {
	Questions(meeting string) speaking.QuestionsView
	WithdrawQuestion(meeting string, q floor.QuestionID) string
	CallQuestion(meeting string, q floor.QuestionID) string
	MarkQuestionAnswered(meeting string, q floor.QuestionID) string
	SetQuestionsEnabled(meeting string, on bool) string
}

// listed is how many runes of a question stand in the list; its page has all of it.
const listed = 110

func begin(text string) string {
	if all := []rune(text); len(all) > listed {
		return string(all[:listed]) + "…"
	}
	return text
}

// questions are those that wait for an answer, below those who wait to speak.
func (c *Chair) questions() []fyne.CanvasObject {
	if len(c.asked.Rows) == 0 || !c.view.CanGiveFloor {
		return nil
	}
	out := []fyne.CanvasObject{widget.Divider(), widget.NewText(words.T("question.waiting", len(c.asked.Rows)), widget.StyleStrong.Colored(theme.Secondary))}
	for _, q := range c.asked.Rows {
		data := widget.CardData{Title: begin(q.Text), Subtitle: words.T("question.from_to", q.Asker.Name, q.To.Name), Chevron: true, Compact: true}
		if q.Answering {
			data.Chips = []*widget.Chip{widget.NewChip(words.T("question.answering"), widget.ChipLive)}
		}
		out = append(out, widget.NewCard(data, func() { c.openQuestion(q.ID) }))
	}
	return out
}

// openQuestion shows all of a question, and what can be done with it.
func (c *Chair) openQuestion(id floor.QuestionID) {
	find := func() (speaking.QuestionRow, bool) {
		at := slices.IndexFunc(c.asked.Rows, func(q speaking.QuestionRow) bool { return q.ID == id })
		if at < 0 {
			return speaking.QuestionRow{}, false
		}
		return c.asked.Rows[at], true
	}
	c.push(func() (any, bool) { return find() }, func() fyne.CanvasObject {
		q, _ := find()
		objects := []fyne.CanvasObject{widget.NewText(words.T("question.from_to", q.Asker.Name, q.To.Name), widget.StyleSecondary), widget.NewText(q.Text, widget.StyleLead)}
		settle := widget.Outlined
		if q.Answering {
			settle = widget.Filled
		} else if q.CanCall {
			objects = append(objects, widget.NewButton(words.T("question.call", q.To.Name), widget.Filled, func() { c.settle(c.actions.CallQuestion(c.id, id)) }).WithHeight(widget.HeightLarge).WithIcon(icons.Hand))
		}
		objects = append(objects,
			widget.NewButton(words.T("question.settle"), settle, func() { c.settle(c.actions.MarkQuestionAnswered(c.id, id)) }).WithIcon(icons.Check),
			widget.NewButton(words.T("floor.drop"), widget.Outlined, func() { c.settle(c.actions.WithdrawQuestion(c.id, id)) }).WithIcon(icons.X))
		return pane.FormLayout(words.T("question.title"), c.back, nil, objects...)
	})
}
