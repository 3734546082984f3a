// Package editor holds the tabs with which a secretary prepares a meeting. Editor implements shell.MeetingDesk. This
// package builds the agenda's tab and chooses the next step; packages participants and invitations build the other two
// tabs, and documents and meetingform provide actions.
package editor

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/desk/meetingform"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Options connects an Editor to the screen around it.
type Options struct {
	MeetingForms *meetingform.Forms
	FilePicker   *filepicker.Picker
	// Votes shows the votes of the selected item. It may be nil.
	Votes VotesPanel
	// ShowTab brings one of the editor's tabs to the front.
	ShowTab func(pane.Tab)
	// OnOpenPerson shows a person's form in the staff list, and reports whether the user may edit it.
	OnOpenPerson func(meeting.PersonID) bool
	// OnOpenRules shows the room's voting rules.
	OnOpenRules func()
	// OnOpenBody shows the form of a body, and OnOpenIssuing the issuing data of its meetings.
	OnOpenBody, OnOpenIssuing func(org.BodyID)
	// OnImportPeople opens the page that adds pasted people to the room's roster. It may be nil.
	OnImportPeople func()
	// OnOpenDocument opens a document in the reader. It may be nil.
	OnOpenDocument func(meetingID string, item meeting.ItemID, doc meeting.DocumentID)
	// OnOpenFile opens a submission in the reader.
	OnOpenFile func(title string, file session.DocumentRef)
	// OnOpenLog shows an auditor the records of a file. It may be nil.
	OnOpenLog func(title, hash string)
	// OnOpenOfficial shows one of the meeting's official documents with its next step.
	OnOpenOfficial func(meetingID string, ref meeting.OfficialRef)
}

// Editor prepares one meeting. Use it only on the main goroutine.
type Editor struct {
	Meeting *meetingedit.Session

	host         *pane.Host
	services     Services
	options      Options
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

// New creates the editor of the meeting with the given ID. Call Refresh before showing a tab.
func New(host *pane.Host, id string, services Services, options Options) *Editor {
	m := meetingedit.New(host, id, services.Commands, services.MeetingAdmin.MeetingEditorView)
	ed := &Editor{
		Meeting:      m,
		host:         host,
		services:     services,
		options:      options,
		detailsForms: options.MeetingForms.NewDetailsForms(m),
		participants: participants.New(m, services.Participants),
	}

	ed.documents = documents.New(m, services.Documents, documents.Options{
		FilePicker:     options.FilePicker,
		OnSelectItem:   ed.showItem,
		OnOpenDocument: options.OnOpenDocument,
		OnOpenFile:     options.OnOpenFile,
		OnOpenLog:      options.OnOpenLog,
		MayReadLog:     func() bool { return services.Agenda.Meetings().Me.Has(roster.Auditor) },
	})

	ed.invitations = invitations.New(m, services.Invitations, invitations.Options{
		Participants:   ed.participants,
		Checks:         ed.checks,
		OnOpenOfficial: options.OnOpenOfficial,
	})

	ed.readiness.editor = ed
	ed.participants.OnImportPeople = options.OnImportPeople
	ed.agenda = newAgendaView(ed)
	ed.taskReview = &taskReviewControl{editor: ed}
	ed.agendaTab = ed.newTab(ed.agenda)
	ed.peopleTab = ed.newTab(ed.participants.NewTab())
	ed.invitationTab = ed.newTab(ed.invitations.NewTab())

	return ed
}

// Tabs implements shell.MeetingDesk.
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
	progress := ed.documents.TotalProgressRow()
	if t.notices.RebuildIfChanged(
		[]any{ed.Meeting.NoticesModel(), progress != nil, ed.detailsForms.NoticesModel()},
		func() fyne.CanvasObject {
			notices := append(ed.detailsForms.Notices(), ed.Meeting.Notices()...)
			if progress != nil {
				notices = append(notices, widget.NewTightPanel(progress))
			}
			return pane.BannerStack(notices)
		},
	) {
		t.content.Refresh()
	}
}

// show closes the pages over the meeting's page, and brings a tab to the front.
func (ed *Editor) show(t *tab) {
	ed.host.Stack.Clear()
	ed.options.ShowTab(t)
}

// showItem brings the agenda to the front, with the details of an item.
func (ed *Editor) showItem(id meeting.ItemID) {
	ed.show(ed.agendaTab)
	ed.agenda.selectRow(string(id))
}

// Menu implements shell.MeetingDesk.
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
	add(ed.services.Agenda.Meetings().CanDraft(), icons.Copy, "desk.copy_this", ed.copyMeeting)

	return append(out, ed.detailsForms.Menu(func() { ed.options.ShowTab(ed.invitationTab) })...)
}

// copyMeeting opens the form that copies the open meeting.
func (ed *Editor) copyMeeting() {
	f := ed.Meeting.View.Form
	ed.options.MeetingForms.OpenCopyMeetingForm(agenda.MeetingRow{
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
