// Package editor is the editor of one meeting: an overview with the checklist, the agenda, the selected item, and the
// page that publishes the meeting. Editor lays these out and links to the packages documents, participants, invitations
// and meetingform.
package editor

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/documents"
	"phonghop/client/internal/ui/deskscreen/invitations"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/deskscreen/meetingform"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// Options connects an Editor to the screen around it.
type Options struct {
	MeetingForms *meetingform.Forms
	FilePicker   *filepicker.Picker
	// Votes shows the votes of the selected item. It may be nil.
	Votes VotesPanel
	// PageStackDepth is the number of pages on the page stack while the editor is on top. It is 0 if the editor is the
	// bottom page.
	PageStackDepth int
	// OnLeave is called when the user leaves the editor, and OnOpenRules to show the room's voting rules.
	OnLeave, OnOpenRules func()
	// OnOpenIssuing shows the issuing data of a body's meetings.
	OnOpenIssuing func(org.BodyID)
	// OnImportPeople opens the page that adds pasted people to the room's roster. It may be nil.
	OnImportPeople func()
	// OnOpenDocument opens a document in the reader. It may be nil.
	OnOpenDocument func(meetingID string, item meeting.ItemID, doc meeting.DocumentID)
	// OnOpenFile opens a submission in the reader.
	OnOpenFile func(title string, file session.DocumentRef)
}

// Editor shows one meeting in up to three columns. Use it only on the main goroutine.
type Editor struct {
	Meeting *meetingedit.Session

	host             *pane.Host
	services         Services
	options          Options
	detailsForms     *meetingform.DetailsForms
	documentsSection *documents.Section
	participantPages *participants.Pages
	invitationPages  *invitations.Pages
	taskReview       *taskReviewControl
	readiness        readinessCard

	topBar, footer, summary, overview, agenda, item *pane.Component
	agendaList                                      *sortable.List
	agendaTable                                     *table.Table // the body of agendaList on a wide screen
	quickAddText                                    string       // the text in the field below the table
	lastDrawnAgenda                                 agendaModel  // what agendaList currently displays
	columns                                         *pane.Columns
	content                                         *fyne.Container
}

// New creates the editor of the meeting with the given ID. Call Refresh before showing it.
func New(host *pane.Host, id string, services Services, options Options) *Editor {
	m := meetingedit.New(host, id, services.Commands, services.MeetingAdmin.MeetingEditorView)
	ed := &Editor{Meeting: m, host: host, services: services, options: options, detailsForms: options.MeetingForms.NewDetailsForms(m),
		participantPages: participants.New(m, services.Participants), invitationPages: invitations.New(m, services.Invitations),
		topBar: pane.NewComponent(), footer: pane.NewComponent(), summary: pane.NewComponent(), overview: pane.NewComponent(), agenda: pane.NewComponent(), item: pane.NewComponent()}
	ed.documentsSection = documents.New(m, services.Documents, documents.Options{FilePicker: options.FilePicker, SelectedItemScroll: ed.itemScroll, OnSelectItem: ed.selectItem,
		OnOpenDocument: options.OnOpenDocument, OnOpenFile: options.OnOpenFile})
	ed.readiness.editor = ed
	ed.participantPages.OnImportPeople = options.OnImportPeople
	ed.taskReview, ed.agendaList, ed.agendaTable = &taskReviewControl{editor: ed}, ed.newAgendaList(), ed.newAgendaTable()
	summary, overview, agenda, item := ed.summary.Object(), ed.overview.Object(), ed.agenda.Object(), ed.item.Object()
	twoColumns := [][]fyne.CanvasObject{{summary, agenda, overview}, {item}}
	ed.columns = pane.NewColumns(
		pane.Breakpoint{MinWidth: minWidthForOverviewColumn, Columns: [][]fyne.CanvasObject{{summary, overview}, {agenda}, {item}}, Widths: []float32{360, 0, 460}},
		pane.Breakpoint{MinWidth: minWidthForUnitColumn, Columns: twoColumns, Widths: []float32{0, 460}},
		pane.Breakpoint{MinWidth: 1240, Columns: twoColumns, Widths: []float32{0, 460}},
		pane.Breakpoint{MinWidth: minWidthForTable, Columns: twoColumns, Widths: []float32{0, 380}},
		pane.Breakpoint{MinWidth: 780, Columns: twoColumns, Widths: []float32{0, 400}},
		pane.Breakpoint{Columns: [][]fyne.CanvasObject{{summary, overview, agenda}}, Widths: []float32{0}},
	)
	for _, part := range []*pane.Component{ed.summary, ed.overview, ed.agenda, ed.item} {
		part.ParentScroll = func() *widget.Scroll { return ed.columns.ScrollFor(part.Object()) }
	}
	ed.columns.OnBreakpointChanged = ed.Refresh
	ed.columns.OnScrolled = func() {
		ed.agendaList.UpdateVisibleRows()
		ed.documentsSection.DocumentList.UpdateVisibleRows()
	}
	ed.content = widget.NewTopMiddleBottomLayout(ed.topBar.Object(), widget.WithNotices(ed.columns, ed.footer.Object()), nil)
	return ed
}

// Object returns the editor's root object.
func (ed *Editor) Object() fyne.CanvasObject { return ed.content }

// Refresh reloads the view and rebuilds the parts that changed.
func (ed *Editor) Refresh() {
	ed.Meeting.Reload()
	v := ed.Meeting.View
	if _, ok := ed.Meeting.FindItem(ed.Meeting.SelectedItemID); !ok {
		ed.Meeting.SelectedItemID = ""
		if len(v.Items) > 0 {
			ed.Meeting.SelectedItemID = v.Items[0].ID
		}
	}
	ed.documentsSection.UpdateUploads()
	ed.invitationPages.ReloadEmailsIfChanged()
	ed.taskReview.fetchIfNeeded()
	ed.readiness.fetchIfDue(time.Now())
	changed := ed.topBar.RebuildIfChanged([]any{v.Exists, v.UnavailableErrorCode, v.Title, v.PhaseTranslationKey, v.CanPublish, v.CanEdit, v.PublishProblems, ed.Meeting.History.CanUndo(), ed.Meeting.History.CanRedo(), ed.isWide()}, ed.buildTopBar)
	changed = ed.summary.RebuildIfChanged([]any{v.Exists, v.UnavailableErrorCode, v.Form, v.CanEdit, v.DraftDeletion, ed.Meeting.ParticipantSummary(), len(v.Items), v.PlannedMinutes, v.DocumentCount, ed.hasWideMainColumn(), ed.detailsForms.ScheduleModel(), ed.readiness.counts, ed.invitationPages.EmailCardModel()}, ed.buildSummary) || changed
	changed = ed.overview.RebuildIfChanged([]any{v.Exists, v.Form, v.PublishProblems, v.Phase, v.MemberCount, v.DelegateCount, v.GuestCount, v.CanEdit, v.DocumentCount, v.PlannedMinutes, len(v.Items), v.UnavailableErrorCode, v.DocumentDeadline, v.DocumentDeadlinePassed, v.DeadlineUncertain, v.InvitationResponses, v.DraftDeletion, ed.invitationPages.EmailCardModel(), v.CancellationReason, ed.hasWideMainColumn()}, ed.buildOverview) || changed
	changed = ed.agenda.RebuildIfChanged([]any{v.Exists, len(v.Items) == 0, v.CanEdit, documents.OverdueOrUnapprovedSubmissions(v), ed.taskReview.model(), ed.offersModel(), ed.isAtLeast(minWidthForTable)}, ed.buildAgenda) || changed
	changed = ed.refreshAgendaList() || changed
	changed = ed.footer.RebuildIfChanged([]any{ed.Meeting.NoticesModel(), ed.documentsSection.TotalProgressRow() != nil, ed.tickedItemCount(), v.Phase}, ed.buildFooter) || changed
	changed = ed.documentsSection.RefreshList() || changed
	changed = ed.item.RebuildIfChanged(ed.itemModel(), ed.buildSidePanel) || changed
	changed = ed.refreshVotes() || changed
	if changed {
		ed.content.Refresh()
	}
}

// refreshVotes updates the votes of the selected item and reports whether they were rebuilt.
func (ed *Editor) refreshVotes() bool {
	votesPanel := ed.options.Votes
	if votesPanel == nil {
		return false
	}
	item, _ := ed.Meeting.FindItem(ed.Meeting.SelectedItemID)
	return votesPanel.Refresh(ed.Meeting.ID, item)
}

// voteObjects returns the votes panel, if any, for display below the item.
func (ed *Editor) voteObjects() []fyne.CanvasObject {
	if ed.options.Votes == nil {
		return nil
	}
	return []fyne.CanvasObject{ed.options.Votes.Object()}
}

func (ed *Editor) buildTopBar() fyne.CanvasObject {
	v := ed.Meeting.View
	var trailing []fyne.CanvasObject
	if v.Exists {
		kind := widget.ChipNeutral
		if v.Phase == meeting.Draft {
			kind = widget.ChipWaiting
		}
		add := func(icon icons.Name, label string, on bool, do func()) {
			if v.CanEdit && (ed.isWide() || on) { // on a phone, disabled buttons are omitted to save space
				b := widget.NewIconButton(icon, label, do)
				b.SetEnabled(on)
				trailing = append(trailing, b)
			}
		}
		add(icons.Undo2, i18n.T("common.undo"), ed.Meeting.History.CanUndo(), ed.Meeting.Undo)
		add(icons.Redo2, i18n.T("common.redo"), ed.Meeting.History.CanRedo(), ed.Meeting.Redo)
		trailing = append(trailing, widget.NewChip(i18n.T(v.PhaseTranslationKey), kind))
		if v.Phase == meeting.Draft && v.CanEdit {
			trailing = append(trailing, widget.NewButton(i18n.T("desk.publish"), widget.ButtonFilled, ed.openPublishPage).WithIcon(icons.Send))
		}
	}
	return widget.NewTopBar(i18n.T("common.back"), ed.options.OnLeave, v.Title, trailing...)
}

// buildFooter builds the status banners and the undo notice. They are placed at the bottom, because at the top they
// would push the content down just as the user is about to press a button.
func (ed *Editor) buildFooter() fyne.CanvasObject {
	var optional []fyne.CanvasObject
	if bar := ed.selectionBar(); bar != nil {
		optional = append(optional, widget.NewPanel(bar))
	}
	if progress := ed.documentsSection.TotalProgressRow(); progress != nil {
		optional = append(optional, progress)
	}
	return pane.BannerStack(append(optional, ed.Meeting.Notices()...))
}

// hasWideMainColumn reports whether the summary and the overview share a wide column with the agenda table.
func (ed *Editor) hasWideMainColumn() bool {
	return ed.isAtLeast(minWidthForTable) && !ed.isAtLeast(minWidthForOverviewColumn)
}

// isWide reports whether the layout is wide enough to show the selected item beside the agenda.
func (ed *Editor) isWide() bool { return !ed.columns.IsNarrowest() }

// buildSidePanel builds the selected item beside the agenda. It returns nil on narrow screens, where the item has its
// own page.
func (ed *Editor) buildSidePanel() fyne.CanvasObject {
	if !ed.isWide() {
		return nil
	}
	return ed.buildItem()
}

// selectItem shows an item beside the agenda, or on its own page if the screen is narrow.
func (ed *Editor) selectItem(id meeting.ItemID) {
	ed.Meeting.SelectedItemID = id
	if ed.isWide() {
		ed.host.Refresh()
		return
	}
	ed.documentsSection.RefreshList()
	ed.host.Push(func() (any, bool) {
		_, ok := ed.Meeting.FindItem(id)
		ed.documentsSection.RefreshList()
		return ed.itemModel(), ok && ed.Meeting.SelectedItemID == id
	}, func() fyne.CanvasObject {
		i, _ := ed.Meeting.FindItem(id)
		return pane.FormLayout(i18n.T("agenda.item", i.Number), ed.host.Back, nil, ed.buildItem())
	})
}

// VotesPanel is the component of the editor that shows the votes of one item.
type VotesPanel interface {
	// Attach sets the stack on which the panel opens its pages.
	Attach(stack *pane.Stack)
	Object() fyne.CanvasObject
	// Refresh shows the votes of an item and reports whether anything was rebuilt.
	Refresh(meetingID string, item agenda.ItemRow) bool
	Close()
}

// itemScroll returns the scroll container around the selected item, or nil if the item has its own page.
func (ed *Editor) itemScroll() *widget.Scroll {
	if !ed.isWide() {
		return nil
	}
	return ed.columns.ScrollFor(ed.item.Object())
}

// DropFiles handles files dropped on the window; see documents.Section.HandleDroppedFiles.
func (ed *Editor) DropFiles(uris []fyne.URI) {
	ed.documentsSection.HandleDroppedFiles(uris, ed.isWide())
}

// Undo reverts the last change to the meeting, unless another page covers the editor.
func (ed *Editor) Undo() {
	if !ed.isCoveredByPage() {
		ed.Meeting.Undo()
	}
}

// Redo repeats the change that Undo reverted, unless another page covers the editor.
func (ed *Editor) Redo() {
	if !ed.isCoveredByPage() {
		ed.Meeting.Redo()
	}
}

// isCoveredByPage reports whether another page hides the editor. On a narrow screen, the selected agenda item is shown
// on a separate page; that page is treated as part of the editor.
func (ed *Editor) isCoveredByPage() bool {
	own := ed.options.PageStackDepth
	if !ed.isWide() {
		own++
	}
	return ed.host.Stack.Depth() > own
}
