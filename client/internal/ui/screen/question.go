package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/device"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// QuestionActions is asking somebody something, as the screens need it; *controller.Controller has it.
type QuestionActions interface {
	Questions(id string) speaking.QuestionsView
	QuestionPeople(id string) []device.PersonRow
	AskQuestion(id string, to meeting.PersonID, text string) (code string)
	WithdrawQuestion(id string, q floor.QuestionID) (code string)
}

// questions is where a person chooses whom to ask, and sees what he has asked.
type questions struct {
	still
	shell  *Shell
	id     string
	seen   questionsModel
	scroll *widget.Scroll
}

type questionsModel struct {
	View   speaking.QuestionsView
	People []device.PersonRow
}

func newQuestions(s *Shell, id string) *questions {
	return &questions{shell: s, id: id, scroll: newScroll()}
}

func (v *questions) model() any {
	v.seen = questionsModel{View: v.shell.act.Questions(v.id)}
	if v.seen.View.CanAsk {
		v.seen.People = v.shell.act.QuestionPeople(v.id)
	}
	return v.seen
}

func (v *questions) name() string { return words.T("question.title") }

func (v *questions) draw() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, q := range v.seen.View.Rows {
		if q.Mine {
			objects = append(objects, v.own(q))
		}
	}
	if len(v.seen.People) == 0 {
		objects = append(objects, widget.NewText(words.T("question.closed"), widget.StyleLead))
	} else {
		objects = append(objects, widget.NewText(words.T("question.whom"), widget.StyleHeading))
	}
	for _, p := range v.seen.People {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: dotted(p.Position, p.Unit), Chevron: true, Compact: true},
			func() { v.shell.push(newQuestionForm(v.shell, v.id, p)) }))
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 680, objects...), nil)
}

// own is a question of this person's that waits for its answer.
func (v *questions) own(q speaking.QuestionRow) fyne.CanvasObject {
	state := "question.sent"
	if q.State == floor.Called {
		state = "question.called"
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T(state, q.To.Name), widget.StyleSecondary), widget.NewText(q.Text, widget.StyleStrong)}
	if q.CanWithdraw {
		objects = append(objects, widget.Flow(8, widget.NewButton(words.T("question.withdraw"), widget.Outlined, func() { v.shell.refused(v.shell.act.WithdrawQuestion(v.id, q.ID)) })))
	}
	return widget.NewPanel(widget.Column(8, objects...))
}

// questionForm is where a person writes his question.
type questionForm struct {
	still
	composing
	shell  *Shell
	id     string
	to     device.PersonRow
	scroll *widget.Scroll
}

func newQuestionForm(s *Shell, id string, to device.PersonRow) *questionForm {
	return &questionForm{shell: s, id: id, to: to, scroll: newScroll()}
}

func (v *questionForm) model() any   { return words.Current() }
func (v *questionForm) name() string { return words.T("question.title") }

func (v *questionForm) draw() fyne.CanvasObject {
	v.compose(v.shell, "question/"+v.id+"/"+string(v.to.ID), func() *widget.TextField { return widget.NewTextArea(words.T("question.text"), "", 5) })
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 640,
		widget.NewText(words.T("question.to", v.to.Name), widget.StyleHeading), widget.NewText(dotted(v.to.Position, v.to.Unit), widget.StyleSecondary), v.text,
		widget.Flow(theme.Gap, widget.NewButton(words.T("common.cancel"), widget.Outlined, v.shell.pop).WithHeight(widget.HeightLarge),
			widget.NewButton(words.T("common.send"), widget.Filled, v.send).WithHeight(widget.HeightLarge).WithIcon(icons.Send))), nil)
}

func (v *questionForm) send() {
	if !v.give(floor.MaxQuestionText, func(text string) string { return v.shell.act.AskQuestion(v.id, v.to.ID, text) }) {
		v.scroll.Refresh() // the words under a field take room
		return
	}
	v.written.Discard()
	v.shell.pop()
	v.shell.note.show(words.T(v.shell.act.Meeting(v.id).Status.ConfirmationKey("question.thanks")))
}
