package consultationscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func (v *page) send(cmd meeting.Command) { v.Shell.ShowCommandResult(v.Device.Submit(v.id, cmd)) }

func (v *page) confirm(titleKey, help, yesKey string, onYes func()) {
	v.Shell.Confirm(widget.Confirmation{
		Title:    i18n.T(titleKey),
		HelpText: help,
		YesLabel: i18n.T(yesKey),
	}, onYes)
}

// menu returns the actions on a consultation. For those who run an open one, the next step is first.
func (v *page) menu() (out []widget.MenuItem) {
	c := v.view
	add := func(condition bool, key string, icon icons.Name, action func()) {
		if condition {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: action})
		}
	}

	runs := (c.IsSecretary || c.IsLeader) && c.Stage == meeting.StageOpen
	add(runs && c.CanRemind && !c.CanClose, "consultation.remind", icons.Bell, func() {
		v.Shell.Remind(obligation.PollAnswer, obligation.Subject{Meeting: v.id})
	})

	add(c.CanClose, "consultation.close", icons.Check, func() {
		v.confirm("consultation.close_ask", i18n.T("consultation.close_help"), "consultation.close", func() {
			v.send(meeting.CloseConsultation{})
		})
	})

	add(runs, "consultation.extend", icons.Clock, func() {
		v.confirm("consultation.extend_ask", i18n.T("consultation.extend_help"), "consultation.extend", func() {
			v.Shell.ShowCommandResult(v.Consultations.Extend(v.id, 1))
		})
	})

	// It stays for a member who is writing at the deadline, because the header would change its height without its menu.
	add(c.Stage == meeting.StageOpen || v.form != nil, "consultation.blank_form", icons.Download, func() {
		v.Shell.Download(protocol.GetBlankAnswerForm.At(v.id), "")
	})

	hasEntries := (c.IsLeader && c.OnPaper.By != "") || c.Answer.EnteredBy != "" || c.LateAnswer.EnteredBy != ""
	add(hasEntries, "entry.mine", icons.UserCheck, func() { v.Shell.Go(route.Entries{Meeting: v.id}) })

	add(managesMembers(c), "consultation.cancel", icons.Trash2, func() {
		v.askForReason(
			"consultation.cancel",
			"consultation.reason",
			meeting.MaxScheduleReason,
			func(reason string) meeting.Command { return meeting.Cancel{Reason: reason} },
		)
	})

	return out
}

func managesMembers(c consultations.View) bool { return c.IsSecretary && c.Stage == meeting.StageOpen }

// draftButtons returns a secretary's way to the editor, or nil.
func (v *page) draftButtons() []fyne.CanvasObject {
	c := v.view
	if !c.IsSecretary {
		return nil
	}

	switch {
	case c.IsDraft():
		return []fyne.CanvasObject{
			widget.NewButton(i18n.T("consultation.edit"), widget.ButtonFilled, func() { edit(v.Env, v.id) }).WithIcon(icons.Pencil),
		}
	case c.Stage == meeting.StageSubmitted:
		return []fyne.CanvasObject{widget.NewButton(i18n.T("consultation.withdraw"), widget.ButtonTinted, func() {
			if v.view.Status.ConnState != session.ConnLive && !c.IsUnsent { // the leader could approve the old text meanwhile
				v.Shell.ShowToast(i18n.T("consultation.withdraw_offline"))
				return
			}
			if err := v.Device.Submit(v.id, meeting.ReturnConsultation{Submission: c.Submissions}); err != nil {
				v.Shell.ShowCommandResult(err)
				return
			}
			edit(v.Env, v.id)
		}).WithIcon(icons.Undo2)}
	}

	return nil
}

// approvalButtons returns the buttons with which a submitted draft is approved, or nil.
func (v *page) approvalButtons() []fyne.CanvasObject {
	c := v.view
	switch {
	case c.IsUnsent:
		return nil
	case !c.MayApprove && len(c.PaperApprovers) > 0:
		return []fyne.CanvasObject{widget.NewButton(i18n.T("entry.approve_on_paper"), widget.ButtonTinted, v.openPaperApproval)}
	case !c.MayApprove:
		return nil
	}

	return []fyne.CanvasObject{
		widget.NewButton(i18n.T("issuing.return"), widget.ButtonTinted, func() {
			v.askForReason("issuing.return", "consultation.return_reason", meeting.MaxReason, func(reason string) meeting.Command {
				return meeting.ReturnConsultation{Submission: c.Submissions, Reason: reason}
			})
		}).WithIcon(icons.Undo2),
		widget.NewButton(i18n.T("consultation.approve"), widget.ButtonFilled, func() {
			v.confirm("consultation.approve_ask", v.approvalHelp(), "consultation.approve", func() {
				v.send(meeting.SendConsultation{Submission: c.Submissions})
			})
		}).WithIcon(icons.Send),
	}
}

// approvalHelp returns the text that explains the effect of sending the request.
func (v *page) approvalHelp() string {
	c := v.view
	help := i18n.T("consultation.approve_help", len(c.Members)-len(c.RecusedNames), display.FormatDateTime(c.Deadline))
	if c.Rule.WithoutBody {
		help = i18n.Join("\n\n", help, i18n.T("consultation.without_body"))
	} else if c.LacksMemberList && c.Rule.IsBinding() {
		help = i18n.Join("\n\n", help, i18n.T("consultation.without_member_list"))
	}
	return help
}

func (v *page) askForReason(titleKey, labelKey string, maxRunes int, command func(reason string) meeting.Command) {
	v.Shell.Push(&reasonForm{
		Env:      v.Env,
		id:       v.id,
		titleKey: titleKey,
		labelKey: labelKey,
		maxRunes: maxRunes,
		command:  command,
		scroll:   pane.NewScroll(),
	})
}

// reasonForm asks for the reason of a command, and sends it.
type reasonForm struct {
	pane.PanelView
	shell.TextFieldWithDraft
	shell.Env
	id, titleKey, labelKey string
	maxRunes               int
	command                func(reason string) meeting.Command
	scroll                 *widget.Scroll
}

func (v *reasonForm) Title() string { return i18n.T(v.titleKey) }

func (v *reasonForm) Model() any { return nil }

func (v *reasonForm) Draw() fyne.CanvasObject {
	v.EnsureField(v.Shell, v.titleKey+"/"+v.id, func() *input.TextField { return input.NewTextArea(i18n.T(v.labelKey), "", 4) })
	send := widget.NewButton(v.Title(), widget.ButtonFilled, func() {
		if !v.SubmitText(v.maxRunes, func(reason string) error { return v.Device.Submit(v.id, v.command(reason)) }) {
			v.scroll.Refresh() // the error text under the field changes the layout
			return
		}
		v.Draft.Discard()
		v.Shell.Pop()
	})

	return v.Shell.FormPage(v.scroll, []fyne.CanvasObject{v.Field}, send)
}

// memberPage shows a secretary the answers of one member, and lets the member leave or rejoin.
type memberPage struct {
	pane.PanelView
	shell.Env
	id     string
	person meeting.PersonID
	model  memberModel
	scroll *widget.Scroll
}

type memberModel struct {
	member    consultations.Member
	questions []consultations.Question
	isSender  bool // the member has sent the request
	canManage bool
}

func (v *memberPage) Title() string { return v.model.member.Name }

func (v *memberPage) Model() any {
	c := v.Consultations.Consultation(v.id)
	if at := slices.IndexFunc(c.Members, func(m consultations.Member) bool { return m.ID == v.person }); at >= 0 {
		approver, _ := c.Approver()
		v.model = memberModel{member: c.Members[at], questions: c.Questions, isSender: v.person == approver, canManage: managesMembers(c)}
	}
	return v.model
}

func (v *memberPage) Draw() fyne.CanvasObject {
	m := v.model.member
	h := widget.PageHeader{Title: v.Title()}

	objects := slices.Concat(
		buildAnswer(v.Env, v.id, v.model.questions, m.Answer, m.PaperDate),
		buildAnswer(v.Env, v.id, v.model.questions, m.LateAnswer, m.LatePaperDate),
	)
	if len(objects) == 0 {
		objects = append(objects, secondaryText(i18n.T("consultation.not_answered")))
	}
	for _, scan := range m.Scans {
		file := route.File{Title: scan.Name, Ref: session.DocumentRef{Meeting: v.id, Item: official.RouteItem, Hash: scan.Hash}}
		card := widget.CardData{Badge: widget.Badge{Icon: icons.ScanText}, Title: scan.Name, ShowChevron: true}
		objects = append(objects, widget.NewCard(card, func() { v.Shell.Go(file) }))
	}
	if m.HasLeft {
		note := widget.NewText(i18n.T("consultation.left"), widget.StyleStrong)
		objects = slices.Insert(objects, 0, fyne.CanvasObject(note))
	}

	switch {
	case !v.model.canManage: // the page is read-only
	case !m.HasLeft:
		h.Actions = append(h.Actions, widget.NewButton(i18n.T("consultation.leave"), widget.ButtonTinted, v.leave))
	case m.CanRejoin:
		h.Actions = append(h.Actions, widget.NewButton(i18n.T("consultation.rejoin"), widget.ButtonTinted, v.rejoin))
	default:
		objects = append(objects, secondaryText(i18n.T("desk.not_in_roster")))
	}

	if m.CanEnterAnswer {
		h.Actions = append(h.Actions, widget.NewButton(i18n.T("consultation.enter_answer"), widget.ButtonFilled, v.openPaperAnswer))
	}

	return v.Shell.ActionPage(h, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...))
}

func (v *memberPage) leave() {
	ask := widget.Confirmation{
		Title:       i18n.T("consultation.leave_ask", v.model.member.Name),
		HelpText:    i18n.T("consultation.leave_help"),
		YesLabel:    i18n.T("consultation.leave"),
		Destructive: true,
	}

	v.Shell.Confirm(ask, func() {
		v.Shell.ShowCommandResult(v.Device.Submit(v.id, meeting.RemoveParticipant{Person: v.person}))
	})
}

func (v *memberPage) rejoin() {
	p := meeting.Participant{Person: v.person, Name: v.model.member.Name, Member: true}
	if v.model.isSender {
		p = p.WithRole(meeting.Chair)
	}
	v.Shell.ShowCommandResult(v.Device.Submit(v.id, meeting.SetParticipant{Participant: p}))
}
