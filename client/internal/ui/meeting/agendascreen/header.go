package agendascreen

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// step is something that the page may ask the user to do next. Its value is the translation key of its label.
type step string

const (
	stepNone    step = ""
	stepAnswer  step = "rsvp.title"
	stepCheckIn step = "attendance.i_am_here"
	stepFollow  step = "agenda.enter_presented"
	stepChair   step = "chair.title"
	stepPrepare step = "desk.title"
)

// nextStep chooses the page's one filled button.
func nextStep(m agenda.MeetingView) step {
	switch {
	case m.Phase == meeting.Draft && m.IsSecretary:
		return stepPrepare
	case m.Phase == meeting.Draft, m.Phase == meeting.Closed, m.IsPostponed():
		return stepNone
	case m.IsChair && !m.IsDeputyChair: // opening the sitting checks the chair in
		return stepChair
	case m.CheckIn.NeedsCheckIn():
		return stepCheckIn
	case canAnswerInvitation(m) && m.Invitation.NeedsAnswer():
		return stepAnswer
	case hasPresentedPage(m):
		return stepFollow
	}

	return stepNone
}

func canAnswerInvitation(m agenda.MeetingView) bool {
	awaitsSitting := m.Phase == meeting.Published || m.Phase == meeting.Adjourned
	return awaitsSitting && m.Invitation.CanAnswer && m.CheckIn.Presence == ""
}

func hasPresentedPage(m agenda.MeetingView) bool {
	return !m.Presenting.Position.IsZero() && !m.CurrentItemHidden
}

// menu returns everything that the user can do, including the actions that get a button.
func (v *Page) menu() (out []widget.MenuItem) {
	add := func(isOffered bool, icon icons.Name, key step, run func()) {
		if isOffered {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(string(key)), Run: run})
		}
	}
	goTo := func(to route.Route) func() { return func() { v.Shell.Go(to) } }

	for _, t := range v.tabs() {
		add(v.Shell.IsCompact() && t.id != v.tab, t.icon, step(t.labelKey), func() { v.ShowTab(t.id) })
	}

	m := v.view
	id := v.MeetingID
	calls := v.Requests.AssistanceRequests(id)
	add(m.Status.TotalDocuments > 0, icons.Search, "search.title", goTo(route.DocumentSearch{Meeting: id}))
	add(canAnswerInvitation(m) && m.Invitation.NeedsAnswer(), icons.Calendar, stepAnswer, goTo(route.InvitationReply{Meeting: id}))
	add(canAnswerInvitation(m) && !m.Invitation.NeedsAnswer(), icons.Calendar, "rsvp.change", goTo(route.InvitationReply{Meeting: id}))
	add(m.CheckIn.NeedsCheckIn(), icons.UserCheck, stepCheckIn, func() { v.checkIn(id) })
	add(hasPresentedPage(m), icons.BookOpen, stepFollow, goTo(route.PresentedPage{Meeting: id}))

	questions := v.Speakers.Questions(id)
	add(questions.CanAsk, icons.Send, "question.ask", goTo(route.Questions{Meeting: id}))
	add(!questions.CanAsk && len(questions.Refused) > 0, icons.Send, "question.title", goTo(route.Questions{Meeting: id}))
	add(calls.CanRequestAssistance || calls.CanHandleRequests, icons.Bell, "service.title", goTo(route.ServiceRequests{Meeting: id}))
	add(m.IsChair, icons.LayoutGrid, stepChair, goTo(route.ChairConsole{Meeting: id}))

	if v.desk != nil {
		add(v.tab != TabNotes, notesTab.icon, step(notesTab.labelKey), func() { v.ShowTab(TabNotes) })
		out = append(out, v.desk.Menu()...)
	}

	if m.IsSecretary && !v.Shell.HasDesk() {
		add(true, icons.List, stepPrepare, func() { v.Shell.LoadDesk("/meeting/" + id) })
		add(m.Phase != meeting.Draft, icons.Pencil, "notes.title", func() {
			v.Shell.LoadDesk("/meeting/" + id + "/tab/" + string(TabProceedings))
		})
	}

	add(!m.IsProjector && !m.IsSecretary && m.Phase != meeting.Draft, icons.UserCheck, "entry.mine", goTo(route.Entries{Meeting: id}))
	add(v.RollCall.CanRecuse(id), icons.TriangleAlert, "recusal.title", goTo(route.Recusals{Meeting: id}))
	add(!m.IsProjector && v.desk == nil, icons.Download, "export.title", goTo(route.Exports{Meeting: id}))
	add(m.CanReopen, icons.RotateCcw, "reopen.title", v.confirmReopening)

	return out
}

func (v *Page) confirmReopening() {
	reopen := meeting.Reopen{Sitting: v.view.SittingCount}
	if v.view.CanContinueSitting {
		v.askHowToReopen(reopen)
		return
	}

	effect := i18n.T("reopen.closed_help")
	if v.view.CancellationReason != "" {
		effect = i18n.T("reopen.cancelled_help")
	}

	v.Shell.Confirm(widget.Confirmation{
		Title:    i18n.T("reopen.ask"),
		HelpText: i18n.Join("\n", effect, i18n.T("reopen.stays")),
		YesLabel: i18n.T("reopen.submit"),
	}, func() { v.Shell.ShowCommandResult(v.Device.Submit(v.MeetingID, reopen)) })
}

// askHowToReopen lets the user say whether the sitting that has just been closed goes on, or has really ended.
func (v *Page) askHowToReopen(reopen meeting.Reopen) {
	options := []string{i18n.T("reopen.same_sitting"), i18n.T("reopen.next_sitting")}
	reopen.ContinuesSitting = true
	choice := input.NewChoice(options, 0, func(index int) { reopen.ContinuesSitting = index == 0 })

	v.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("reopen.ask"),
		SubmitLabel: i18n.T("reopen.submit"),
		Objects:     []fyne.CanvasObject{choice, widget.NewText(i18n.T("reopen.stays"), widget.StyleSecondary)},
		Submit: func() bool {
			v.Shell.ShowCommandResult(v.Device.Submit(v.MeetingID, reopen))
			return true
		},
	})
}

func (v *Page) checkIn(meetingID string) {
	if c := v.Shell.Window.Canvas(); v.followButton != nil && c.Focused() != nil {
		c.Focus(v.followButton) // the focus stays with its label, which moves to the header
	}
	sendCheckIn(v.Env, meetingID)
}

// buildActions returns the buttons, with the next step last, and the rest of the menu.
func (v *Page) buildActions() (buttons []fyne.CanvasObject, menu []widget.MenuItem) {
	menu = v.menu()
	take := func(s step, kind widget.ButtonKind) {
		if at := slices.IndexFunc(menu, func(i widget.MenuItem) bool { return i.Label == i18n.T(string(s)) }); at >= 0 {
			buttons = append(buttons, widget.NewButton(menu[at].Label, kind, menu[at].Run))
			menu = slices.Delete(menu, at, at+1)
		}
	}
	if step := v.deskStep(); step.Label != "" || step.Missing != "" {
		actions := v.deskActions(step)
		if v.Shell.ShowsTables() && step.Run != nil {
			take(stepCheckIn, widget.ButtonTinted)
		}
		return slices.Insert(actions, max(len(actions)-1, 0), buttons...), v.withSpeakAction(menu)
	}

	if next := nextStep(v.view); next != stepNone {
		take(next, widget.ButtonFilled)
	}

	if speak := v.floorControls.Action(); speak.Run != nil {
		if len(buttons) < v.maxButtons() {
			buttons = append(buttons, widget.NewButton(speak.Label, widget.ButtonTinted, speak.Run).WithIcon(speak.Icon))
		} else {
			menu = slices.Insert(menu, 0, speak)
		}
	}

	if len(buttons) < v.maxButtons() {
		take(stepPrepare, widget.ButtonTinted)
	}

	slices.Reverse(buttons)
	return buttons, menu
}

// maxButtons returns how many buttons the page may get in this window and phase.
func (v *Page) maxButtons() int {
	switch {
	case v.Shell.IsTinyWidth(), v.view.Phase == meeting.Draft, v.view.Phase == meeting.Closed:
		return 1
	case v.view.IsSecretary && agenda.IsSittingInProgress(v.view.Phase) && !v.Shell.IsCompact():
		return 3
	}
	return 2
}

// Widths at 100 % scale.
const (
	// buttonSlotWidth is reserved for each button that a header may get, so that the title keeps its lines.
	buttonSlotWidth, staffButtonSlotWidth = 168, 215
	// minWidthBesideButtons is what the navigation, the title and the menu need.
	minWidthBesideButtons = 590
)

// buildBars returns the header, and a bar with the buttons if they do not fit beside the title.
func (v *Page) buildBars() (header, footer fyne.CanvasObject) {
	buttons, menu := v.buildActions()
	h := widget.PageHeader{Title: v.frame.title, Menu: menu}
	if v.hasStepBack() {
		h.OnBack = v.Shell.GoBack
	}

	v.addTabs(&h)
	reserved := float32(v.maxButtons() * buttonSlotWidth)
	if v.view.IsChair || v.view.IsSecretary { // their labels are longer
		reserved = float32(v.maxButtons() * staffButtonSlotWidth)
	}

	switch {
	case v.desk != nil && v.Shell.FitsWidth(pane.MinWidthForSidebar):
		h.Actions = buttons
		h.OneLineTitle = true
	case v.Shell.FitsWidth(minWidthBesideButtons + reserved):
		h.Actions = []fyne.CanvasObject{container.New(minWidthLayout(reserved), widget.Row(8, -1, buttons...))}
	case len(buttons) > 0:
		const minWidthForTwoButtons = 330
		isMeetingDay := agenda.IsSittingInProgress(v.view.Phase) || v.view.CheckIn.NeedsCheckIn()
		if len(buttons) == 1 && isMeetingDay && v.Shell.FitsWidth(minWidthForTwoButtons) {
			// The other button may come at any time, and must not move this one.
			buttons = append(buttons, widget.Column(0))
			if nextStep(v.view) != stepNone {
				slices.Reverse(buttons)
			}
		}

		footer = widget.NewBar(widget.Column(
			0,
			widget.Divider(),
			widget.WithPadding(10, 10, pane.EqualColumnsOrStack(10, 150, buttons...)),
		))
	}

	return v.Shell.Header(h), footer
}

// scheduleText returns the date and place, and a second line if the meeting was moved.
func scheduleText(m agenda.MeetingView) string {
	phase, change := "", ""
	switch moved := m.Rescheduled; {
	case m.CancellationReason != "":
		phase = i18n.T("schedule.cancelled")
	case moved.At.IsZero(), moved.Starts.IsZero() && moved.Reason == "":
		if m.Phase != meeting.Published && !agenda.IsSittingInProgress(m.Phase) {
			phase = i18n.T(m.PhaseTranslationKey)
		}
	case m.Starts.IsZero() && !moved.Starts.IsZero():
		change = i18n.Join(": ", i18n.T("schedule.postponed"), moved.PostponementReason)
	default:
		change = i18n.Join(": ", i18n.T("schedule.moved"), moved.Reason)
	}

	return i18n.Join("\n", display.JoinWithDots(display.FormatSchedule(m.Starts, m.Ends), m.Place, phase), change)
}
