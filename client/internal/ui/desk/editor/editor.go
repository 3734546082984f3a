// Package editor holds the tabs with which a secretary prepares a meeting. Editor is the main type. This
// package builds the agenda's tab and chooses the next step; packages participants and invitations build the other two
// tabs, and documents and meetingform provide actions.
package editor

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/admin/units"
	"phonghop/client/internal/ui/desk/consultation"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/handling"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/desk/meetingform"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/scriptview"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/meeting"
)

// Editor prepares one meeting. Use it only on the main goroutine.
type Editor struct {
	Meeting *meetingedit.Session

	env          shell.Env
	host         *pane.Host
	showTab      func(pane.Tab)
	room         *roomadmin.Pages
	units        *units.Pages
	votes        *voteview.SecretaryPanel
	script       *scriptview.Panel
	offers       *consultation.Offers
	polls        *consultation.ItemPolls
	meetingForms *meetingform.Forms
	detailsForms *meetingform.DetailsForms
	documents    *documents.Section
	participants *participants.Pages
	invitations  *invitations.Pages
	taskReview   *taskReviewControl
	readiness    readinessCard

	agendaTab, peopleTab, invitationTab *tab
	shownTab                            *tab // nil while the page shows another one
	agenda                              *agendaView
}

// New creates the editor of the meeting with the given ID. showTab brings one of its tabs to the front. Call Refresh before showing a
// tab, and Close at the end.
func New(env shell.Env, id string, showTab func(pane.Tab)) *Editor {
	host := deskui.NewPrintingHost(env)
	m := meetingedit.New(env, host, id)
	ed := &Editor{
		Meeting:      m,
		env:          env,
		host:         host,
		showTab:      showTab,
		room:         roomadmin.New(env, host),
		votes:        voteview.NewSecretaryPanel(env),
		script:       scriptview.NewPanel(env),
		offers:       &consultation.Offers{Desk: consultations.Desk{Service: env.Consultations}},
		polls:        &consultation.ItemPolls{Env: env, Lifecycle: host.Lifecycle},
		meetingForms: meetingform.New(env, host),
	}

	ed.units = units.New(env, host, ed.room)
	ed.detailsForms = ed.meetingForms.NewDetailsForms(m)
	ed.participants = participants.New(m, ed.room)
	ed.documents = documents.New(m, ed.ShowItem)
	ed.invitations = invitations.New(m, ed.participants, ed.checks)

	ed.readiness.editor = ed
	ed.agenda = newAgendaView(ed)
	ed.taskReview = &taskReviewControl{editor: ed}
	ed.agendaTab = ed.newTab(ed.agenda)
	ed.peopleTab = ed.newTab(ed.participants.NewTab())
	ed.invitationTab = ed.newTab(ed.invitations.NewTab())

	return ed
}

// Close saves the valid input of an open autosaving form. Later responses are ignored, and uploads continue.
func (ed *Editor) Close() {
	ed.host.Close()
	ed.votes.Close()
}

// Tabs returns the tabs for the agenda, the participants and the invitation.
func (ed *Editor) Tabs() (agenda, people, invitation pane.Tab) {
	return ed.agendaTab, ed.peopleTab, ed.invitationTab
}

// Refresh reloads the meeting. Refresh the tab that is shown afterwards.
func (ed *Editor) Refresh() {
	ed.Meeting.Reload()
	ed.shownTab = nil
	if _, ok := ed.Meeting.FindItem(ed.Meeting.SelectedItemID); !ok {
		ed.Meeting.SelectedItemID = ""
		if items := ed.Meeting.View.Items; len(items) > 0 {
			ed.Meeting.SelectedItemID = items[0].ID
		}
	}

	ed.documents.UpdateUploads()
	ed.invitations.Update()
}

// tab shows the editor's notices over a body. They are at the bottom, where they move nothing.
type tab struct {
	editor  *Editor
	body    pane.Tab
	notices *pane.Component
	content *fyne.Container
}

func (ed *Editor) newTab(body pane.Tab) *tab {
	t := &tab{editor: ed, body: body, notices: pane.NewComponent()}
	t.content = widget.WithNotices(body.Object(), t.notices.Object())
	return t
}

func (t *tab) Object() fyne.CanvasObject { return t.content }

func (t *tab) Refresh() {
	ed := t.editor
	ed.shownTab = t
	if t == ed.invitationTab {
		ed.readiness.fetchIfDue()
	}

	t.body.Refresh()
	m := noticesModel{
		details:       ed.detailsForms.Notices(),
		session:       ed.Meeting.Notices(),
		showsProgress: ed.documents.TotalProgressRow() != nil,
	}
	if t.notices.RebuildIfChanged(m, func() fyne.CanvasObject { return ed.buildNotices(m) }) {
		t.content.Refresh()
	}
}

type noticesModel struct {
	details       meetingform.Notices
	session       meetingedit.Notices
	showsProgress bool
}

func (ed *Editor) buildNotices(m noticesModel) fyne.CanvasObject {
	notices := append(ed.detailsForms.BuildNotices(m.details), ed.Meeting.BuildNotices(m.session)...)
	if m.showsProgress {
		notices = append(notices, widget.NewTightPanel(ed.documents.TotalProgressRow()))
	}
	return pane.BannerStack(notices)
}

// show closes the pages over the meeting's page, and brings a tab to the front.
func (ed *Editor) show(t *tab) {
	ed.host.Stack.Clear()
	ed.showTab(t)
}

// ShowItem brings the agenda to the front, with the details of an item.
func (ed *Editor) ShowItem(id meeting.ItemID) {
	ed.show(ed.agendaTab)
	ed.agenda.selectRow(string(id))
}

// Menu returns the rare actions on the meeting.
func (ed *Editor) Menu() (out []widget.MenuItem) {
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	m := ed.Meeting
	add(m.View.CanEdit && m.History.CanUndo() && ed.shownTab != nil, icons.Undo2, "common.undo", ed.Undo)
	add(m.View.CanEdit && m.History.CanRedo() && ed.shownTab != nil, icons.Redo2, "common.redo", ed.Redo)
	add(m.View.CanEdit, icons.Pencil, "desk.edit_details", ed.detailsForms.Open)
	add(ed.env.Agenda.Meetings().CanDraft(), icons.Copy, "desk.copy_this", ed.copyMeeting)
	add(m.View.CanAttachDocuments && !m.View.IsUnitDraft, icons.Lock, "handling.removed", handling.Pages{Host: ed.host}.OpenRecalls)

	return append(out, ed.detailsForms.Menu(func() { ed.showTab(ed.invitationTab) })...)
}

// copyMeeting opens the form that copies the open meeting.
func (ed *Editor) copyMeeting() {
	f := ed.Meeting.View.Form
	ed.meetingForms.OpenCopyMeetingForm(agenda.MeetingRow{
		ID:       ed.Meeting.ID,
		Title:    f.Title,
		Kind:     f.Kind,
		Place:    f.Place,
		Starts:   f.Starts,
		Ends:     f.Ends,
		Body:     f.Body,
		HostUnit: f.HostUnit,
	}, true)
}

// DropFiles handles files dropped on the window while the agenda is shown; see documents.Section.HandleDroppedFiles.
func (ed *Editor) DropFiles(uris []fyne.URI) {
	if ed.shownTab == ed.agendaTab && ed.host.Stack.Depth() == 0 {
		ed.documents.HandleDroppedFiles(uris, ed.agenda.isWide)
	}
}

// Undo reverts the last change to the meeting, if one of the editor's tabs is shown.
func (ed *Editor) Undo() {
	if ed.shownTab != nil {
		ed.Meeting.Undo()
	}
}

// Redo repeats the change that Undo reverted.
func (ed *Editor) Redo() {
	if ed.shownTab != nil {
		ed.Meeting.Redo()
	}
}
