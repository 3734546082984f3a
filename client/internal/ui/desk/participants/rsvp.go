package participants

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func replyLabelAndIcon(r meeting.RSVPReply) (label string, icon icons.Name) {
	switch r {
	case meeting.Coming:
		return i18n.T("rsvp.coming"), icons.Check
	case meeting.Absent:
		return i18n.T("rsvp.absent"), icons.X
	case meeting.SendsSubstitute:
		return i18n.T("rsvp.standing_in"), icons.Users
	}

	return i18n.T("rsvp.none"), icons.Clock
}

// ReplyCells returns a table cell with the reply of each person who is asked for one. Pressing it shows the details.
func (pp *Pages) ReplyCells(v desk.InvitationResponsesView) map[meeting.PersonID]table.Cell {
	cells := map[meeting.PersonID]table.Cell{}
	for _, row := range v.Rows {
		label, _ := replyLabelAndIcon(row.Answer.Reply)
		cell := table.ChipCell(label, widget.ChipNeutral)
		switch {
		case row.Answer.Reply == "":
			cell = table.Cell{Text: label, Color: theme.SecondaryTextColor}
		case row.Answer.IsForOldTime:
			cell = table.Cell{Text: i18n.JoinWithDots(label, i18n.T("rsvp.for_old_time")), Color: theme.SecondaryTextColor}
		case row.Answer.Reply == meeting.Coming:
			cell.Chip = widget.ChipPositive
		case row.Answer.Reply == meeting.SendsSubstitute && row.StandInName == "":
			cell = table.ChipCell(i18n.T("rsvp.no_account"), widget.ChipWaiting)
		}

		if row.Answer.IsByLink {
			cell.Text = i18n.JoinWithDots(cell.Text, i18n.T("rsvp.by_link_short"))
		}
		cell.OnPress = func() { pp.openReplyOfPerson(row.ID) }
		cells[row.ID] = cell
	}

	return cells
}

// BuildReplySummary counts the replies, and offers to remind those who have not replied.
func (pp *Pages) BuildReplySummary(v desk.InvitationResponsesView) []fyne.CanvasObject {
	m := pp.meeting
	counts := i18n.T("rsvp.counts", v.AttendingCount, v.AbsentCount, v.StandInCount, v.UnansweredCount)
	out := []fyne.CanvasObject{
		widget.Column(4, widget.NewText(i18n.T("rsvp.list"), widget.StyleStrong), widget.NewText(counts, widget.StyleSecondary)),
	}
	if !v.CanRecordResponses || v.UnansweredCount == 0 {
		return out
	}

	return append(out, widget.NewWrappingRow(6, widget.NewButton(i18n.N("rsvp.remind", v.UnansweredCount), widget.ButtonTinted, func() {
		m.Env.Shell.Remind(obligation.Reply, obligation.Subject{Meeting: m.ID})
	}).WithIcon(icons.Bell), widget.NewButton(i18n.T("rsvp.copy_names"), widget.ButtonPlain, func() {
		fyne.CurrentApp().Clipboard().SetContent(peopleWithoutReplyText(v))
		m.ShowUndoNotice(i18n.T("desk.copied"))
		pp.host.Refresh()
	})))
}

// replyDetailsText returns a person's position and unit and the details of their reply.
func replyDetailsText(row desk.InviteeResponseRow) string {
	a := row.Answer
	said := ""
	if a.Reply == meeting.SendsSubstitute {
		said = i18n.T("rsvp.said_stand_in", i18n.Join(", ", a.Name, a.Position))
	}
	if a.Reason != "" {
		said = i18n.Join("\n", said, i18n.T("rsvp.because", a.Reason))
	}
	if a.IsByLink {
		said = i18n.Join("\n", said, i18n.T("rsvp.by_link"))
	}
	if row.RecordedByName != "" {
		said = i18n.Join("\n", said, i18n.T("rsvp.noted_by", row.RecordedByName))
	}

	return i18n.Join("\n", row.FullPosition(), said, display.OldTimeOfReply(a))
}

// peopleWithoutReplyText lists the people who have not replied, one per line, so that they can be contacted by other
// means.
func peopleWithoutReplyText(v desk.InvitationResponsesView) string {
	var b strings.Builder
	for _, row := range v.Rows {
		if !row.Answer.IsCurrent() {
			b.WriteString(i18n.Join(", ", row.Name, row.Position, row.Unit) + "\n")
		}
	}
	return b.String()
}

func (pp *Pages) findReplyOfPerson(id meeting.PersonID) (desk.InviteeResponseRow, bool) {
	rows := pp.meeting.View.InvitationResponses.Rows
	at := slices.IndexFunc(rows, func(r desk.InviteeResponseRow) bool { return r.ID == id })
	if at < 0 {
		return desk.InviteeResponseRow{}, false
	}
	return rows[at], true
}

type replyModel struct {
	row         desk.InviteeResponseRow
	refusalCode string
	canRecord   bool
}

// openReplyOfPerson shows one person's reply to the invitation. The secretary can record a reply on that person's
// behalf, or create an account for the stand-in who will replace the person.
func (pp *Pages) openReplyOfPerson(id meeting.PersonID) {
	var m replyModel
	pp.host.Push(&pane.Page{
		IsPanel: true,
		Load: func() (any, bool) {
			row, ok := pp.findReplyOfPerson(id)
			m = replyModel{row: row, refusalCode: pp.meeting.RefusalCode, canRecord: pp.meeting.View.InvitationResponses.CanRecordResponses}
			return m, ok
		},
		Build: func() fyne.CanvasObject { return pp.buildReply(m) },
	})
}

func (pp *Pages) buildReply(m replyModel) fyne.CanvasObject {
	row := m.row
	label, icon := replyLabelAndIcon(row.Answer.Reply)
	objects := []fyne.CanvasObject{
		widget.NewText(row.Name, widget.StyleHeading),
		widget.NewText(i18n.Join("\n", replyDetailsText(row)), widget.StyleSecondary),
	}

	var notices []fyne.CanvasObject
	if m.refusalCode != "" {
		notices = append(notices, widget.NewBanner(
			widget.BannerError,
			i18n.Refusal(m.refusalCode),
			i18n.T("common.close"),
			func() { pp.meeting.ShowCommandResult(nil) },
		))
	}

	objects = append(objects, widget.NewWrappingRow(8, widget.NewChip(label, widget.ChipAccent).WithIcon(icon)))
	if row.Answer.Reply == meeting.SendsSubstitute && m.canRecord {
		if row.StandInName != "" {
			objects = append(objects, widget.NewText(i18n.T("role.stand_in_for", row.StandInName, row.Name), widget.StyleBody))
		} else if pp.env.Agenda.Meetings().CanAdminister {
			objects = append(objects, widget.NewWrappingRow(
				theme.Gap,
				widget.NewButton(i18n.T("rsvp.make_account"), widget.ButtonFilled, func() { pp.openStandInForm(row) }).
					WithIcon(icons.Plus),
			))
		} else {
			objects = append(objects, widget.NewText(i18n.T("rsvp.account_by_desk"), widget.StyleSecondary))
		}
	}

	if !m.canRecord {
		return pane.FormLayout(i18n.T("rsvp.list"), pp.host.Back, nil, objects...)
	}

	replies := widget.NewWrappingRow(theme.Gap,
		widget.NewButton(i18n.T("rsvp.coming"), widget.ButtonTinted, func() { pp.recordComing(row) }).WithIcon(icons.Check),
		widget.NewButton(i18n.T("rsvp.absent"), widget.ButtonTinted, func() { pp.openReplyForm(row, meeting.Absent) }).
			WithIcon(icons.X))
	if !row.MustAttendInPerson {
		replies.Add(
			widget.NewButton(i18n.T("rsvp.stand_in"), widget.ButtonTinted, func() { pp.openReplyForm(row, meeting.SendsSubstitute) }).
				WithIcon(icons.Users),
		)
	}

	objects = append(objects, form.NewControlLabel(i18n.T("rsvp.note_down")), replies)
	return pane.WideLayout(i18n.T("rsvp.list"), pp.host.Back, pane.FooterWithNotices(nil, notices...), objects...)
}

// recordComing records that a person will attend. It asks first if they have a stand-in, whom this reply releases.
func (pp *Pages) recordComing(row desk.InviteeResponseRow) {
	record := func() { _ = pp.recordReplyForPerson(row, meeting.GiveRSVP{Reply: meeting.Coming}) } // it shows the error
	if row.StandInName == "" {
		record()
		return
	}

	pp.host.Confirm(widget.Confirmation{
		Title:    i18n.T("rsvp.comes_in_person", row.Name),
		HelpText: i18n.T("rsvp.comes_in_person_help", row.StandInName),
		YesLabel: i18n.T("rsvp.coming"),
	}, record)
}

// recordReplyForPerson records a reply on behalf of a person. Undo restores their earlier reply, if any. It is not offered
// for a person with a stand-in, because it could not add the stand-in to the meeting again.
func (pp *Pages) recordReplyForPerson(row desk.InviteeResponseRow, reply meeting.GiveRSVP) error {
	reply.Person = row.ID
	err := pp.env.Agenda.AnswerInvitation(pp.meeting.ID, reply)
	if err == nil && row.Answer.IsCurrent() && !row.IsImplied && row.StandInName == "" {
		before := meeting.GiveRSVP{
			Person:   row.ID,
			Reply:    row.Answer.Reply,
			Reason:   row.Answer.Reason,
			Name:     row.Answer.Name,
			Position: row.Answer.Position,
		}

		give := func(a meeting.GiveRSVP) func() error {
			return func() error { return pp.env.Agenda.AnswerInvitation(pp.meeting.ID, a) }
		}
		pp.meeting.RecordUndoStep(meetingedit.UndoStep{
			Description: i18n.T("desk.did_answer", row.Name),
			Undo:        give(before),
			Redo:        give(reply),
		})
	}

	pp.meeting.ShowCommandResult(err)
	return err
}

// openReplyForm asks for the details of a reply that is recorded on behalf of a person.
func (pp *Pages) openReplyForm(row desk.InviteeResponseRow, r meeting.RSVPReply) {
	f := form.New(pp.host, "answer", pp.meeting.ID, string(row.ID), string(r))
	var name, position *form.Input

	objects := []fyne.CanvasObject{widget.NewText(row.Name, widget.StyleHeading)}
	if r == meeting.SendsSubstitute {
		name = f.AddInput(i18n.T("rsvp.stand_in_name"), "", row.Answer.Name, true, meeting.MaxName)
		position = f.AddInput(i18n.T("rsvp.stand_in_position"), "", row.Answer.Position, false, roster.MaxPosition)
		objects = append(objects, name.Field, position.Field)
	}

	reason := f.AddInput(i18n.T("rsvp.reason_if_any"), "", row.Answer.Reason, false, meeting.MaxRSVPReasonLen)
	reason.ShowPresets(i18n.T("rsvp.away"), i18n.T("rsvp.other_meeting"), i18n.T("rsvp.ill"), i18n.T("rsvp.private"))
	evidence := entryfields.New(pp.env, entryfields.Options{OnChanged: func() { f.Refresh() }})
	f.Save = func() error {
		source, ok := evidence.Source()
		if !ok {
			return nil
		}

		a := meeting.GiveRSVP{Entered: meeting.Entered{Entry: source}, Reply: r, Reason: reason.Value()}
		if name != nil {
			a.Name = name.Value()
			a.Position = position.Value()
		}

		err := pp.recordReplyForPerson(row, a)
		if err == nil {
			f.Close()
			pp.meeting.ShowCommandResult(nil)
		}

		return err
	}

	label, _ := replyLabelAndIcon(r)
	f.Open(label, i18n.T("common.save"), append(objects, reason.Object(), evidence.Object())...)
}

// openStandInForm creates an account for a stand-in from a name and a position, adds it to the meeting and shows its
// PIN once. A stand-in who already has an account, for example from before a rescheduling, keeps it and its PIN.
func (pp *Pages) openStandInForm(row desk.InviteeResponseRow) {
	h := pp.host
	f := form.New(h, "stand-in", pp.meeting.ID, string(row.ID))
	name := f.AddInput(i18n.T("rsvp.stand_in_name"), "", row.Answer.Name, true, roster.MaxName)
	position := f.AddInput(i18n.T("rsvp.stand_in_position"), "", row.Answer.Position, false, roster.MaxPosition)
	honorific := deskui.NewHonorificDropDown(roster.NoHonorific)

	f.Save = func() error {
		p := roster.Person{Kind: roster.KindPerson, Position: position.Value(), Unit: row.Unit, Order: row.Precedence}
		if p.Order > 0 { // a unit's tasks go to its highest-ranking person, so the stand-in must rank below the absentee
			p.Order = min(p.Order+1, roster.MaxOrder)
		}

		if absentee, _ := pp.env.RoomAdmin.People().Person(row.ID); absentee.IsOutsider {
			p.Kind = roster.KindOutsider
			p.Until = absentee.Until
		}

		p.Name, p.Honorific = roster.ParseName(name.Value(), "")
		p.Honorific = cmp.Or(honorific.Selected(), p.Honorific)
		pp.addStandIn(f, name.Field, row.ID, p)
		return nil
	}

	f.Open(i18n.T("rsvp.make_account"), i18n.T("common.add"), widget.NewText(i18n.T("rsvp.account_for", row.Name), widget.StyleHeading),
		name.Field, position.Field, honorific.Field, widget.NewText(i18n.T("rsvp.stand_in_help"), widget.StyleSecondary))
}

// addStandIn adds a stand-in with their account, or with a new one in the absentee's unit. If it is not certain which,
// it asks in a menu below anchor.
func (pp *Pages) addStandIn(f *form.Form, anchor fyne.CanvasObject, absentee meeting.PersonID, p roster.Person) {
	room := pp.env.RoomAdmin.People()
	post := org.Post{Title: p.Position, Unit: org.Unit{Name: p.Unit}}
	if unit := room.Org.PostOn(absentee, org.DateOf(f.Now())).Unit; unit.ID != "" {
		post.Unit = unit
		p.Unit = room.Org.PathText(unit.ID)
	}

	add := func(account roster.Person) {
		pp.meeting.ShowCommandResult(pp.env.MeetingAdmin.AddStandIn(pp.meeting.ID, absentee, account))
	}

	use := func(account roster.Person) {
		switch taking, _ := pp.meeting.Participant(account.ID); {
		case taking.Person != "":
			f.ShowSaveError(device.NewError("stand_in_takes_part"))
		case account.ID != "":
			f.Close()
			add(account)
		default:
			pin := deskui.GeneratePIN()
			p.ID = pp.env.RoomAdmin.CreatePerson(protocol.CreatePersonRequest{Person: p, PIN: pin}, f.BeginRequest(func() {
				add(p)
				deskui.ShowPIN(pp.host, p.Name, pin)
			}))
		}
	}

	found := room.Matcher().Match(p.Name, post)
	if found.Person.ID != "" || len(found.Candidates) == 0 {
		use(found.Person)
		return
	}

	people := append(slices.Clone(found.Candidates), roster.Person{Name: i18n.T("desk.paste_namesake")})
	menu := input.Menu{OnPicked: func(i int) { use(people[i]) }}
	for _, c := range people {
		menu.Options = append(menu.Options, input.MenuOption{Label: c.Name, Detail: c.FullPosition()})
	}

	menu.ShowBelow(anchor)
}
