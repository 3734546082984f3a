package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// replyLabel returns the label and icon of a reply to an invitation.
func replyLabel(r meeting.RSVPReply) (word string, icon icons.Name) {
	switch r {
	case meeting.Coming:
		return i18n.T("answer.coming"), icons.Check
	case meeting.Absent:
		return i18n.T("answer.absent"), icons.X
	case meeting.StandsIn:
		return i18n.T("answer.stand_in"), icons.Users
	}
	return i18n.T("answer.none"), icons.Clock
}

// answerChips returns the chip that shows the user's reply in the meeting list, or nil if they have not replied.
func answerChips(i agenda.Invitation) []*widget.Chip {
	if i.Answer.Reply == "" {
		return nil
	}
	word, icon := replyLabel(i.Answer.Reply)
	if i.Answer.Reply == meeting.StandsIn {
		word = i18n.T("answer.standing_in")
	}
	return []*widget.Chip{widget.NewChip(word, widget.ChipNeutral).WithIcon(icon)}
}

// answerPanel asks whether the user will attend, or shows the reply already given. It returns nil before the
// invitation is sent and once the sitting has started.
func (v *agendaPage) answerPanel() fyne.CanvasObject {
	i := v.data.Invitation
	if v.data.Phase != meeting.Published && v.data.Phase != meeting.Adjourned || !i.Asks || v.data.CheckIn.Presence != "" {
		return nil
	}
	if i.NeedsAnswer() || v.editingAnswer {
		kind := widget.Outlined
		if v.primaryConsole() == "" && !v.data.CheckIn.IsPending() { // check-in has priority for a user who is in the room
			kind = widget.Filled
		}
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("answer.title"), widget.StyleHeading)}
		if i.Reminded {
			objects = append(objects, widget.NewText(i18n.T("answer.reminded"), widget.StyleBody))
		}
		objects = append(objects, v.shell.answerButtons(v.id, kind, func() { v.editingAnswer = false }))
		return widget.NewPanel(widget.Column(theme.Gap, objects...)).Colored(theme.Surface, theme.Accent)
	}
	word, icon := replyLabel(i.Answer.Reply)
	said := i18n.T("answer.said", word)
	if i.Answer.Reply == meeting.StandsIn {
		said = i18n.T("answer.said_stand_in", joinWithDots(i.Answer.Name, i.Answer.Position))
	}
	change := widget.NewButton(i18n.T("answer.change"), widget.Outlined, func() {
		v.editingAnswer = true
		v.shell.Update()
	})
	return widget.NewPanel(widget.Column(8, widget.Row(10, 1, widget.NewIcon(icon, theme.Accent, 24), widget.NewText(joinWithDots(said, i.Answer.Reason), widget.StyleStrong)),
		widget.Flow(theme.Gap, change)))
}

// answerButtons returns the three reply buttons: attend, decline and send a stand-in. The callback, if not nil, runs
// after a reply is accepted.
func (s *Shell) answerButtons(id string, coming widget.ButtonKind, said func()) fyne.CanvasObject {
	button := func(r meeting.RSVPReply, kind widget.ButtonKind, do func()) fyne.CanvasObject {
		word, icon := replyLabel(r)
		return widget.NewButton(word, kind, do).WithIcon(icon).WithHeight(widget.HeightLarge)
	}
	form := func(r meeting.RSVPReply) func() {
		return func() { s.push(newAnswerForm(s, id, r, said)) }
	}
	return widget.Flow(theme.Gap,
		button(meeting.Coming, coming, func() { s.submitAnswer(id, meeting.GiveRSVP{Reply: meeting.Coming}, said) }),
		button(meeting.Absent, widget.Outlined, form(meeting.Absent)),
		button(meeting.StandsIn, widget.Outlined, form(meeting.StandsIn)))
}

// submitAnswer sends a reply to an invitation, shows the outcome, and reports whether it was accepted.
func (s *Shell) submitAnswer(id string, a meeting.GiveRSVP, said func()) bool {
	code := s.actions.AnswerInvitation(id, a)
	if code != "" {
		s.showResult(code)
		return false
	}
	if said != nil {
		said()
	}
	s.toast.show(i18n.T(s.actions.Meetings().Status.ConfirmationKey("answer.thanks")))
	s.Update()
	return true
}

// answerForm is the screen for entering a reason for absence or the name of a stand-in.
type answerForm struct {
	baseView
	shell                                 *Shell
	id                                    string
	reply                                 meeting.RSVPReply
	onAnswered                            func()
	scroll                                *widget.Scroll
	nameField, positionField, reasonField *input.TextField
	language                              i18n.Language // language in which the fields were built
	draft                                 *pane.Draft
}

func newAnswerForm(s *Shell, id string, reply meeting.RSVPReply, said func()) *answerForm {
	return &answerForm{shell: s, id: id, reply: reply, onAnswered: said, scroll: newScroll()}
}

type answerFormModel struct {
	Title    string
	Language i18n.Language
}

func (v *answerForm) model() any { return answerFormModel{v.meetingTitle(), i18n.Current()} }

func (v *answerForm) meetingTitle() string {
	if m := v.shell.actions.Meeting(v.id); m.Exists {
		return m.Title
	}
	return ""
}

func (v *answerForm) name() string {
	word, _ := replyLabel(v.reply)
	return word
}

// ensureFields builds the fields once per language. Typed text is saved as a draft and restored into the new fields.
func (v *answerForm) ensureFields() {
	if v.reasonField != nil && v.language == i18n.Current() {
		return
	}
	v.language = i18n.Current()
	field := func(label string) *input.TextField {
		f := input.NewTextField(label, "")
		f.OnSubmitted = func(string) { v.send() }
		f.OnCancelled = v.shell.pop
		return f
	}
	v.nameField = field(i18n.T("answer.stand_in_name"))
	v.positionField = field(i18n.T("answer.stand_in_position"))
	reason := i18n.T("answer.reason")
	if v.reply == meeting.StandsIn {
		reason = i18n.T("answer.reason_if_any")
	}
	v.reasonField = field(reason)
	v.draft = pane.NewDraft(v.shell.actions, "answer/"+v.id+"/"+string(v.reply), v.nameField, v.positionField, v.reasonField)
}

func (v *answerForm) draw() fyne.CanvasObject {
	v.ensureFields()
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name())
	objects := []fyne.CanvasObject{widget.NewText(v.meetingTitle(), widget.StyleHeading)}
	if v.reply == meeting.StandsIn {
		objects = append(objects, v.nameField, v.positionField, widget.NewText(i18n.T("answer.stand_in_help"), widget.StyleSecondary))
	}
	objects = append(objects, v.reasonField, v.reasonButtons(),
		widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.Outlined, v.shell.pop).WithHeight(widget.HeightLarge),
			widget.NewButton(i18n.T("common.send"), widget.Filled, v.send).WithHeight(widget.HeightLarge).WithIcon(icons.Send)))
	return widget.Frame(top, scrollBody(v.scroll, 640, objects...), nil)
}

// reasonButtons returns buttons that fill in the common reasons.
func (v *answerForm) reasonButtons() fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, key := range []string{"answer.away", "answer.other_meeting", "answer.ill", "answer.private"} {
		out = append(out, widget.NewButton(i18n.T(key), widget.Outlined, func() { v.reasonField.SetText(i18n.T(key)) }))
	}
	return widget.Flow(8, out...)
}

func (v *answerForm) send() {
	v.nameField.SetError("")
	v.reasonField.SetError("")
	switch {
	case v.reply == meeting.StandsIn && v.nameField.Text() == "":
		v.nameField.SetError(i18n.T("desk.needed"))
	case v.reply == meeting.Absent && v.reasonField.Text() == "":
		v.reasonField.SetError(i18n.Refusal(string(meeting.NeedsReason)))
	default:
		a := meeting.GiveRSVP{Reply: v.reply, Reason: v.reasonField.Text(), Name: v.nameField.Text(), Position: v.positionField.Text()}
		if v.shell.submitAnswer(v.id, a, v.onAnswered) {
			v.draft.Discard()
			v.shell.pop()
		}
		return
	}
	v.scroll.Refresh() // the error text under a field changes the layout
}
