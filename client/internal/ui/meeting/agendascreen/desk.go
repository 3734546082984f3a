package agendascreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// secretaryDesk is what a secretary's role adds to the page.
type secretaryDesk struct {
	meetingEditor
	// tabs may have the methods of stepProvider, Reminder and Close.
	tabs map[Tab]pane.Tab
}

// meetingEditor is a deskscreen.Desk, which the program for members lacks.
type meetingEditor interface {
	shell.UndoRedoHandler
	Refresh()
	Close()
	// NextStep returns the next step before or during the sitting, or the zero value.
	NextStep() pane.Step
	ShowItem(id meeting.ItemID)
	// Menu returns the rare actions on the meeting.
	Menu() []widget.MenuItem
}

// stepProvider is a tab that knows the next step. After the sitting, NextStep is also called while the tab is not shown.
type stepProvider interface{ NextStep() pane.Step }

// refreshDesk makes the desk follow the user's role, and updates the tab that is shown.
func (v *Page) refreshDesk() {
	if !v.view.IsSecretary || !v.Shell.HasDesk() {
		v.closeDesk()
	} else if v.desk == nil {
		v.openDesk()
	}

	if v.view.Exists && !slices.ContainsFunc(v.tabs(), func(t tabInfo) bool { return t.id == v.tab }) {
		v.tab = TabAgenda
	}
	if v.desk != nil {
		v.desk.Refresh()
	}
	if tab := v.deskTab(); tab != nil {
		tab.Refresh()
	}
}

func (v *Page) closeDesk() {
	if v.desk == nil {
		return
	}

	for _, tab := range v.desk.tabs {
		if t, ok := tab.(interface{ Close() }); ok {
			t.Close()
		}
	}

	v.desk.Close()
	v.desk = nil
}

// deskTab returns the tab that is shown if it is one of the desk, or else nil.
func (v *Page) deskTab() pane.Tab {
	if v.desk == nil {
		return nil
	}
	return v.desk.tabs[v.tab]
}

// deskModel is the part of the frame that stands for the secretary's button and the status banners. It leaves out the rest of the
// status, which changes with every command and download.
type deskModel struct {
	ownStep                step
	stepLabel, stepMissing string
	canRunStep             bool

	connState       session.ConnState
	isCacheFailing  bool
	bannerCount     int
	pendingCommands int // 0 unless the device is offline, when the banner counts them
}

func (v *Page) loadDesk() deskModel {
	if v.desk == nil {
		return deskModel{}
	}

	status := v.view.Status
	next := v.deskStep()
	m := deskModel{
		ownStep:        nextStep(v.view),
		stepLabel:      next.Label,
		stepMissing:    next.Missing,
		canRunStep:     next.Run != nil,
		connState:      status.ConnState,
		isCacheFailing: status.CacheFailing,
		bannerCount:    len(v.Shell.StatusBanners(status)),
	}
	if status.ConnState == session.ConnOffline {
		m.pendingCommands = status.PendingCommands
	}

	return m
}

// deskStep returns the secretary's next step, from the first draft to the archive. On the meeting day, chairing comes
// first, and so does checking in if there is room for only one button.
func (v *Page) deskStep() pane.Step {
	if v.desk == nil {
		return pane.Step{}
	}

	switch m := v.view; {
	case m.Phase == meeting.Closed && m.CancellationReason == "":
		return v.stepAfterClosing()
	case m.Phase == meeting.Published && v.tab == TabProceedings && !m.IsPostponed():
		return v.proceedingsStep("")
	case m.Phase == meeting.Draft || m.Phase == meeting.Closed:
		return v.desk.NextStep()
	case m.IsPostponed():
		return pane.Step{Missing: i18n.T("desk.awaits_date")}
	case agenda.IsSittingInProgress(m.Phase):
		if vote := v.desk.NextStep(); vote.Run != nil && nextStep(m) != stepChair {
			return vote
		}
		return v.proceedingsStep("")
	default:
		return v.stepBeforeSitting()
	}
}

// stepBeforeSitting returns the step of the invitation, or else leads to the proceedings.
func (v *Page) stepBeforeSitting() pane.Step {
	step := v.desk.NextStep()
	t, ok := v.desk.tabs[TabDocuments].(stepProvider)
	offersSigning := v.view.Phase == meeting.Published && (step.Run != nil || v.tab == TabDocuments)
	if ok && offersSigning {
		if signing := t.NextStep(); signing.Run != nil || (signing.Missing != "" && v.tab == TabDocuments) {
			return signing // issuing the invitation also sends it
		}
	}

	if step.Run == nil {
		step = v.proceedingsStep(step.Missing)
	}

	return step
}

// stepAfterClosing returns the step of the documents or of the dossier, with a reminder of what the user may have forgotten.
func (v *Page) stepAfterClosing() (step pane.Step) {
	for _, id := range []Tab{TabDocuments, TabDossier} {
		if t, ok := v.desk.tabs[id].(stepProvider); ok && step.Label == "" && step.Missing == "" {
			step = t.NextStep()
		}
	}

	reminder := func(id Tab) string {
		if t, ok := v.desk.tabs[id].(interface{ Reminder() string }); ok {
			return t.Reminder()
		}
		return ""
	}

	step.Missing = cmp.Or(reminder(TabProceedings), step.Missing, reminder(TabDocuments))
	return step
}

// proceedingsStep leads to the tab for the sitting, or is that tab's own step, unless the user has a step as a participant.
func (v *Page) proceedingsStep(missing string) pane.Step {
	switch own := nextStep(v.view); {
	case own == stepChair, own == stepCheckIn && !v.Shell.ShowsTables():
		return pane.Step{}
	case v.tab == TabProceedings:
		return v.desk.tabs[TabProceedings].(stepProvider).NextStep()
	}

	return pane.Step{Label: i18n.T("desk.step_record"), Missing: missing, Run: func() { v.ShowTab(TabProceedings) }}
}

// deskActions returns what is missing and the button of a step. The button runs the step that is current when it is pressed.
func (v *Page) deskActions(step pane.Step) (out []fyne.CanvasObject) {
	if step.Missing != "" && (step.Run == nil || !v.Shell.IsCompact()) {
		style := widget.StyleSecondary
		style.MaxLines = 2
		style.Align = fyne.TextAlignTrailing
		out = append(out, widget.NewText(step.Missing, style))
	}

	if step.Run != nil {
		out = append(out, widget.NewButton(i18n.T("desk.next_step", step.Label), widget.ButtonFilled, func() {
			if now := v.deskStep(); now.Label == step.Label && now.Run != nil {
				now.Run()
			}
		}))
	}

	return out
}

// withSpeakAction puts the request to speak, if there is one, at the start of a menu.
func (v *Page) withSpeakAction(menu []widget.MenuItem) []widget.MenuItem {
	if speak := v.floorControls.Action(); speak.Run != nil {
		return slices.Insert(menu, 0, speak)
	}
	return menu
}

// addDeskTitle replaces the date below the title, which the agenda's tab shows, with the body and the phase.
func (v *Page) addDeskTitle(h *widget.PageHeader) {
	if v.desk == nil {
		return
	}

	kind := widget.ChipNeutral
	if v.frame.phase == meeting.Open {
		kind = widget.ChipPositive
	}

	h.Subtitle = ""
	h.Context = i18n.Join(" › ", i18n.T("meetings.title"), v.frame.bodyName)
	h.Chip = widget.NewChip(i18n.T(v.frame.phaseKey), kind)
}

// Undo implements shell.UndoRedoHandler.
func (v *Page) Undo() {
	if v.desk != nil {
		v.desk.Undo()
	}
}

// Redo implements shell.UndoRedoHandler.
func (v *Page) Redo() {
	if v.desk != nil {
		v.desk.Redo()
	}
}
