package deskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// answersText returns a one-line summary of the replies to the invitation.
func answersText(v admin.AnswersView) string {
	return i18n.T("answer.counts", v.Coming, v.Absent, v.StandIns, v.Unanswered)
}

// replyOrder is the order of the reply groups: those that need the secretary's attention come first.
var replyOrder = []meeting.RSVPReply{"", meeting.StandsIn, meeting.Absent, meeting.Coming}

func replyLabelAndIcon(r meeting.RSVPReply) (word string, icon icons.Name) {
	switch r {
	case meeting.Coming:
		return i18n.T("answer.coming"), icons.Check
	case meeting.Absent:
		return i18n.T("answer.absent"), icons.X
	case meeting.StandsIn:
		return i18n.T("answer.standing_in"), icons.Users
	}
	return i18n.T("answer.none"), icons.Clock
}

// openAnswers lists who will attend and who will not, with reasons, and offers to remind those who have not replied.
func (d *desk) openAnswers() {
	s := d.screen
	done := ""
	s.push(func() (any, bool) { return []any{d.view.Answers, d.refusalCode, done}, d.view.Exists }, func() fyne.CanvasObject {
		v := d.view.Answers
		objects := []fyne.CanvasObject{widget.NewText(answersText(v), widget.StyleHeading)}
		var notices []fyne.CanvasObject
		switch {
		case d.refusalCode != "":
			notices = append(notices, widget.NewBanner(widget.BannerError, i18n.Refusal(d.refusalCode), i18n.T("common.close"), func() { d.showResult("") }))
		case done != "":
			notices = append(notices, widget.NewBanner(widget.BannerNotice, done, "", nil))
		case !v.Reminded.IsZero() && v.Unanswered > 0:
			objects = append(objects, widget.NewText(i18n.T("answer.reminded_at", i18n.ShortDate(v.Reminded.Local()), i18n.Clock(v.Reminded.Local())), widget.StyleSecondary))
		}
		for _, r := range replyOrder {
			objects = append(objects, d.answerCards(v, r)...)
		}
		var footer fyne.CanvasObject
		if v.CanRecord && v.Unanswered > 0 {
			footer = widget.Flow(theme.Gap,
				widget.NewButton(i18n.T("answer.copy_names"), widget.Outlined, func() {
					fyne.CurrentApp().Clipboard().SetContent(unansweredText(v))
					done = i18n.T("desk.copied")
					s.Refresh()
				}).WithIcon(icons.Copy),
				widget.NewButton(i18n.N("answer.remind", v.Unanswered), widget.Filled, func() {
					code := s.actions.RemindInvited(d.id)
					if code == "" {
						done = i18n.T(d.view.Status.ConfirmationKey("answer.remind_done"))
					}
					d.showResult(code)
				}).WithIcon(icons.Bell))
		}
		return pane.FormLayout(i18n.T("answer.list"), s.back, pane.Footer(footer, notices...), objects...)
	})
}

// answerCards returns a heading and one card for each person who gave reply r.
func (d *desk) answerCards(v admin.AnswersView, r meeting.RSVPReply) []fyne.CanvasObject {
	word, icon := replyLabelAndIcon(r)
	var out []fyne.CanvasObject
	for _, row := range v.Rows {
		if row.Answer.Reply != r {
			continue
		}
		var open func()
		if v.CanRecord {
			open = func() { d.openAnswer(row.ID) }
		}
		out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: row.Name, Subtitle: answerDetails(row), Chips: answerChips(row), Chevron: v.CanRecord, Compact: true}, open))
	}
	if len(out) == 0 {
		return nil
	}
	return append([]fyne.CanvasObject{labelText(joinWithDot(word, i18n.Number(len(out))))}, out...)
}

// answerDetails returns a person's position and unit and the details of their reply.
func answerDetails(row admin.AnswerRow) string {
	a, said := row.Answer, ""
	if a.Reply == meeting.StandsIn {
		said = i18n.T("answer.said_stand_in", joinNonEmpty(", ", a.Name, a.Position))
	}
	if a.Reason != "" {
		said = joinNonEmpty("\n", said, i18n.T("answer.because", a.Reason))
	}
	if row.RecordedBy != "" {
		said = joinNonEmpty("\n", said, i18n.T("answer.noted_by", row.RecordedBy))
	}
	return joinNonEmpty("\n", joinWithDot(row.Position, row.Unit), said)
}

func answerChips(row admin.AnswerRow) (out []*widget.Chip) {
	if row.Member {
		out = append(out, widget.NewChip(i18n.T("role.member"), widget.ChipNeutral))
	}
	if row.Answer.Reply == meeting.StandsIn && row.StandIn == "" {
		out = append(out, widget.NewChip(i18n.T("answer.no_account"), widget.ChipNotice))
	}
	return out
}

// unansweredText lists the people who have not replied, one per line, so that they can be contacted by other means.
func unansweredText(v admin.AnswersView) string {
	var b strings.Builder
	for _, row := range v.Rows {
		if row.Answer.Reply == "" {
			b.WriteString(joinNonEmpty(", ", row.Name, row.Position, row.Unit) + "\n")
		}
	}
	return b.String()
}

func (d *desk) answerRow(id meeting.PersonID) (admin.AnswerRow, bool) {
	rows := d.view.Answers.Rows
	at := slices.IndexFunc(rows, func(r admin.AnswerRow) bool { return r.ID == id })
	if at < 0 {
		return admin.AnswerRow{}, false
	}
	return rows[at], true
}

// openAnswer shows one person's reply and lets the secretary record a reply for them or create an account for their
// stand-in.
func (d *desk) openAnswer(id meeting.PersonID) {
	s := d.screen
	s.push(func() (any, bool) { row, ok := d.answerRow(id); return []any{row, d.refusalCode}, ok }, func() fyne.CanvasObject {
		row, _ := d.answerRow(id)
		word, icon := replyLabelAndIcon(row.Answer.Reply)
		objects := []fyne.CanvasObject{widget.NewText(row.Name, widget.StyleHeading), widget.NewText(joinNonEmpty("\n", answerDetails(row)), widget.StyleSecondary)}
		var notices []fyne.CanvasObject
		if d.refusalCode != "" {
			notices = append(notices, widget.NewBanner(widget.BannerError, i18n.Refusal(d.refusalCode), i18n.T("common.close"), func() { d.showResult("") }))
		}
		objects = append(objects, widget.Flow(8, widget.NewChip(word, widget.ChipAccent).WithIcon(icon)))
		if row.Answer.Reply == meeting.StandsIn {
			if row.StandIn != "" {
				objects = append(objects, widget.NewText(i18n.T("role.stand_in_for", row.StandIn, row.Name), widget.StyleBody))
			} else if s.actions.Meetings().CanCreate {
				objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("answer.make_account"), widget.Filled, func() { d.openStandInForm(row) }).WithIcon(icons.Plus)))
			} else {
				objects = append(objects, widget.NewText(i18n.T("answer.account_by_desk"), widget.StyleSecondary))
			}
		}
		note := func(a meeting.GiveRSVP) { d.recordAnswer(row, a) }
		objects = append(objects, labelText(i18n.T("answer.note_down")), widget.Flow(theme.Gap,
			widget.NewButton(i18n.T("answer.coming"), widget.Outlined, func() { note(meeting.GiveRSVP{Reply: meeting.Coming}) }).WithIcon(icons.Check),
			widget.NewButton(i18n.T("answer.absent"), widget.Outlined, func() { d.openAnswerForm(row, meeting.Absent) }).WithIcon(icons.X),
			widget.NewButton(i18n.T("answer.stand_in"), widget.Outlined, func() { d.openAnswerForm(row, meeting.StandsIn) }).WithIcon(icons.Users)))
		return pane.FormLayout(i18n.T("answer.list"), s.back, pane.Footer(nil, notices...), objects...)
	})
}

// recordAnswer records a reply on behalf of a person. Undo restores their earlier reply, if any.
func (d *desk) recordAnswer(row admin.AnswerRow, a meeting.GiveRSVP) string {
	a.Person = row.ID
	code := d.screen.actions.AnswerInvitation(d.id, a)
	if code == "" && row.Answer.Reply != "" {
		before := meeting.GiveRSVP{Person: row.ID, Reply: row.Answer.Reply, Reason: row.Answer.Reason, Name: row.Answer.Name, Position: row.Answer.Position}
		give := func(a meeting.GiveRSVP) func() string {
			return func() string { return d.screen.actions.AnswerInvitation(d.id, a) }
		}
		d.recordStep(undoStep{description: i18n.T("desk.did_answer", row.Name), undo: give(before), redo: give(a)})
	}
	d.showResult(code)
	return code
}

// openAnswerForm asks for the details of a reply that is recorded on behalf of a person.
func (d *desk) openAnswerForm(row admin.AnswerRow, r meeting.RSVPReply) {
	f := newForm(d.screen, "answer", d.id, string(row.ID), string(r))
	var name, position *formInput
	objects := []fyne.CanvasObject{widget.NewText(row.Name, widget.StyleHeading)}
	if r == meeting.StandsIn {
		name = f.addInput(i18n.T("answer.stand_in_name"), "", row.Answer.Name, true, meeting.MaxName)
		position = f.addInput(i18n.T("answer.stand_in_position"), "", row.Answer.Position, false, roster.MaxPosition)
		objects = append(objects, name.field, position.field)
	}
	reason := f.addInput(i18n.T("answer.reason_if_any"), "", row.Answer.Reason, false, meeting.MaxRSVPReason)
	f.suggest(reason, []string{i18n.T("answer.away"), i18n.T("answer.other_meeting"), i18n.T("answer.ill"), i18n.T("answer.private")})
	f.save = func() string {
		a := meeting.GiveRSVP{Reply: r, Reason: reason.value()}
		if name != nil {
			a.Name, a.Position = name.value(), position.value()
		}
		code := d.recordAnswer(row, a)
		if code == "" {
			f.close()
			d.showResult("")
		}
		return code
	}
	word, _ := replyLabelAndIcon(r)
	f.open(word, i18n.T("common.save"), append(objects, reason.object())...)
}

// openStandInForm creates an account for a stand-in from a name and a position, adds it to the meeting and shows its
// PIN once.
func (d *desk) openStandInForm(row admin.AnswerRow) {
	s := d.screen
	f := newForm(s, "stand-in", d.id, string(row.ID))
	name := f.addInput(i18n.T("answer.stand_in_name"), "", row.Answer.Name, true, roster.MaxName)
	position := f.addInput(i18n.T("answer.stand_in_position"), "", row.Answer.Position, false, roster.MaxPosition)
	pin := generatePIN()
	f.save = func() string {
		p := roster.Person{Kind: roster.KindPerson, Name: name.value(), Position: position.value(), Unit: row.Unit, Order: row.Order}
		p.ID = s.actions.AddPerson(p, pin, roster.Contact{}, s.formCallback(f, func() {
			d.showResult(s.actions.AddStandIn(d.id, row.ID, p))
			s.showPIN(p.Name, pin)
		}))
		return ""
	}
	f.open(i18n.T("answer.make_account"), i18n.T("common.add"), widget.NewText(i18n.T("answer.account_for", row.Name), widget.StyleHeading),
		name.field, position.field, widget.NewText(i18n.T("answer.stand_in_help"), widget.StyleSecondary))
}
