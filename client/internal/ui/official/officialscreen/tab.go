//go:build !no_desk

package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Window widths at 100 % scale.
const (
	minWidthForPage = 1180 // from here, the page is beside the text
	minWidthForList = 860  // below this, the list of documents is a drop-down
)

// tab is the secretary's tab for the official documents of a meeting: their list, the selected one's text or details,
// and its pages. Each part is a component, so that nothing is rebuilt around a field while the user types.
type tab struct {
	shell.Env
	meetingID string
	show      func()
	isShown   func() bool
	// isSingle limits the tab to its first document; see editorPage.
	isSingle bool

	meeting    agenda.MeetingView
	rows       []officialdocs.Row
	*selection // nil until the meeting has loaded

	root, list *pane.Component
	listScroll *widget.Scroll
}

// selection is the part of a tab that belongs to the selected document.
type selection struct {
	doc     *document
	saver   *autosaver
	editor  *editor // nil while the text cannot be edited
	preview *preview
	side    side
	// textVersion is that of the saver when the document's status was last fetched.
	textVersion int

	switcher, head, body, foot, page *pane.Component
	remarkScroll                     *widget.Scroll
}

// NewTab returns the secretary's tab for documents. show brings it to the front, and isShown reports whether it is there.
// The tab also has the methods NextStep, Reminder and Close.
func NewTab(env shell.Env, meetingID string, show func(), isShown func() bool) pane.Tab {
	return newTab(env, meetingID, show, isShown)
}

func newTab(env shell.Env, meetingID string, show func(), isShown func() bool) *tab {
	return &tab{
		Env:        env,
		meetingID:  meetingID,
		show:       show,
		isShown:    isShown,
		root:       pane.NewSpaceFillingComponent(),
		list:       pane.NewSpaceFillingComponent(),
		listScroll: pane.NewScroll(),
	}
}

// Object implements pane.Tab.
func (t *tab) Object() fyne.CanvasObject { return t.root.Object() }

// Close stops the background work for the selected document.
func (t *tab) Close() {
	if t.selection == nil {
		return
	}
	t.doc.closePages()
	t.setEditable(false)
	t.preview.isClosed = true
}

// Refresh implements pane.Tab.
func (t *tab) Refresh() {
	t.meeting = t.Agenda.Meeting(t.meetingID)
	t.rows = t.Official.Rows(t.meetingID)
	if len(t.rows) == 0 || (t.isSingle && t.indexOf(t.doc.ref) < 0) {
		t.root.RebuildIfChanged("", func() fyne.CanvasObject {
			return widget.EmptyState(icons.FileText, i18n.T("common.loading"), "", nil)
		})
		return
	}

	t.updateSelection()
	t.doc.isRewording = t.editor != nil && t.editor.marks.IsRewording()
	model := t.doc.load()
	canEdit := t.doc.view.IsGenerated && t.doc.view.Approved.At.IsZero() && t.hasText()
	t.setEditable(canEdit || t.saver.edits.HasUnsaved())

	if t.editor != nil { // edits stay visible even if they cannot be saved
		t.editor.refresh(t.meeting, t.Shell.IsCramped())
	}

	if t.textVersion != t.saver.textVersion && t.doc.view.State == official.Submitted {
		t.Official.Reload() // the submitted file may be outdated
		t.Shell.ScheduleUpdate()
	}

	t.textVersion = t.saver.textVersion
	t.updateSide()
	t.rebuildChanged(model)
}

func (t *tab) indexOf(ref meeting.OfficialRef) int {
	return slices.IndexFunc(t.rows, func(r officialdocs.Row) bool { return r.Ref == ref })
}

// updateSelection selects the requested document, and the most urgent one if the selected one is gone.
func (t *tab) updateSelection() {
	requested := stateOf(t.Env).requested
	switch isRequested := requested.meetingID == t.meetingID; {
	case isRequested && t.indexOf(requested.ref) >= 0:
		t.selectDocument(requested.ref)
	case isRequested && requested.ref.Type == "", t.selection == nil, t.indexOf(t.doc.ref) < 0:
		at := firstDue(t.rows)
		if !wasHeld(t.meeting) {
			at = t.indexOf(meeting.OfficialRef{Type: official.Invitation})
		}
		t.selectDocument(t.rows[max(at, 0)].Ref)
		if requested.ref.Type != "" { // a new document may not have arrived yet
			stateOf(t.Env).requested = requested
		}
	}
}

// firstDue returns the index of the first due document that waits for the user, or else for anybody, or else -1.
func firstDue(rows []officialdocs.Row) int {
	if at := slices.IndexFunc(rows, func(r officialdocs.Row) bool { return r.IsDue && r.Step.NeedsAction() }); at >= 0 {
		return at
	}
	return slices.IndexFunc(rows, func(r officialdocs.Row) bool { return r.IsDue })
}

func (t *tab) selectDocument(ref meeting.OfficialRef) {
	stateOf(t.Env).requested = documentKey{}
	if t.selection != nil && t.doc.ref == ref {
		return
	}

	t.Close()
	key := documentKey{t.meetingID, ref}
	t.selection = &selection{
		doc:          newDocument(t.Env, key, t.isShown),
		saver:        autosaverFor(t.Env, key),
		preview:      newPreview(t.Shell.Host, key),
		switcher:     pane.NewComponent(),
		head:         pane.NewComponent(),
		foot:         pane.NewComponent(),
		body:         pane.NewSpaceFillingComponent(),
		page:         pane.NewSpaceFillingComponent(),
		remarkScroll: pane.NewScroll(),
	}
}

func (t *tab) setEditable(isEditable bool) {
	if isEditable && t.editor == nil {
		t.editor = newEditor(t.Env, t.saver, t.foot.Object(), t.preview.follow)
	} else if !isEditable && t.editor != nil {
		t.editor.close()
		t.editor = nil
	}
}

// hasText is false for the record of a meeting that has not been held.
func (t *tab) hasText() bool {
	return t.isSingle || wasHeld(t.meeting) || t.doc.ref.Type == official.Invitation || !t.doc.view.IsGenerated
}

func (t *tab) hasList() bool { return t.Shell.FitsWidth(minWidthForList) && !t.Shell.IsCramped() }

func (t *tab) isWide() bool { return t.Shell.FitsWidth(minWidthForPage) && !t.Shell.IsCramped() }

// detailsModel is the model of the selected document's details, and of the notices below its editor.
type detailsModel struct {
	document         documentModel
	isEditing        bool
	phase            meeting.Phase
	itemWithoutTasks meeting.ItemID
}

// listModel is the model of the list of documents, or of the drop-down in its place.
type listModel struct {
	rows     []officialdocs.Row
	selected meeting.OfficialRef
}

// columnsModel is the model of the tab's layout.
type columnsModel struct {
	isWide, hasList, showsText bool
	picker                     listModel // it has no rows if hasList is true
}

// rebuildChanged updates the components for the selected document.
func (t *tab) rebuildChanged(doc documentModel) {
	switcher := t.loadSwitcher()
	head := headModel{isShown: t.hasList(), row: doc.view.Row, issuing: doc.view.Issuing, isApproved: !doc.view.Approved.At.IsZero()}
	details := detailsModel{document: doc, isEditing: t.editor != nil, phase: t.meeting.Phase, itemWithoutTasks: t.firstWithoutTasks().ID}
	changed := slices.Contains([]bool{
		t.switcher.RebuildIfChanged(switcher, func() fyne.CanvasObject { return t.buildSwitcher(switcher) }),
		t.head.RebuildIfChanged(head, func() fyne.CanvasObject { return t.buildHead(head) }),
		t.foot.RebuildIfChanged(details, t.buildFoot),
	}, true)

	if details.isEditing {
		t.body.RebuildIfChanged("editor", t.editor.root.Object)
		if changed {
			t.editor.update() // the notices may be among its blocks
		}
	} else {
		t.body.RebuildIfChanged(details, t.buildDetails)
	}
	t.updatePage(doc)

	list := listModel{rows: t.rows, selected: t.doc.ref}
	columns := columnsModel{isWide: t.isWide(), hasList: t.hasList(), showsText: t.side == sideText, picker: list}
	if columns.hasList {
		t.list.RebuildIfChanged(list, func() fyne.CanvasObject { return t.buildList(list) })
		columns.picker.rows = nil
	}

	if !t.root.RebuildIfChanged(columns, func() fyne.CanvasObject { return t.buildColumns(columns) }) && changed {
		t.root.Object().Refresh()
	}
}

func (t *tab) buildColumns(m columnsModel) fyne.CanvasObject {
	onGrey := func(o fyne.CanvasObject) fyne.CanvasObject {
		return widget.NewBar(o).WithColors(theme.GreyBackground, "")
	}
	var parts []pane.Part

	top := widget.Column(0, t.switcher.Object())
	if !m.hasList {
		pickerRow := widget.Row(4, 0, t.buildPicker(m.picker), t.menuButton())
		top = widget.Column(0, widget.WithPadding(16, 6, pickerRow), t.switcher.Object())
	} else if !t.isSingle {
		parts = []pane.Part{{Object: t.list.Object(), Width: 232}}
	}

	if m.isWide {
		text := widget.NewBar(widget.NewTopMiddleBottomLayout(t.head.Object(), t.body.Object(), nil))
		page := onGrey(widget.NewTopMiddleBottomLayout(top, t.page.Object(), nil))
		return pane.Split(append(parts, pane.Part{Object: text, Share: 0.52}, pane.Part{Object: page, Share: 0.48})...)
	}

	shown := onGrey(t.page.Object())
	if m.showsText {
		top.Add(t.head.Object())
		shown = t.body.Object()
	}

	column := widget.NewBar(widget.NewTopMiddleBottomLayout(top, shown, nil))
	return pane.Split(append(parts, pane.Part{Object: column, Share: 1})...)
}

func (t *tab) buildList(m listModel) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, r := range m.rows {
		data := widget.CardData{
			Title:       display.OfficialName(r),
			Chips:       []*widget.Chip{widget.NewChip(listState(r))},
			Selected:    r.Ref == m.selected,
			Compact:     true,
			ChipsBelow:  true,
			ClampsTitle: true,
		}
		objects = append(objects, widget.NewCard(data, func() { openInTab(t.Env, documentKey{t.meetingID, r.Ref}) }))
	}

	add := widget.NewButton(i18n.T("issuing.add"), widget.ButtonPlain, func() {
		widget.ShowMenu(t.Shell.Window.Canvas(), t.listActions()...)
	})
	objects = append(objects, widget.NewWrappingRow(0, add.WithIcon(icons.Plus)))
	pane.SetScrollContent(t.listScroll, widget.WithPadding(8, 8, widget.Column(2, objects...)))

	return t.listScroll
}

// buildPicker returns the list as a drop-down.
func (t *tab) buildPicker(m listModel) fyne.CanvasObject {
	if t.isSingle {
		return widget.Column(0)
	}

	rows := m.rows
	options := make([]input.MenuOption, len(rows))
	for i, r := range rows {
		kind := i18n.T("official.kind." + string(r.Ref.Type))
		state, _ := listState(r)
		options[i] = input.MenuOption{Label: kind, Detail: i18n.JoinWithDots(state, r.Subject, r.ItemTitle)}
		if r.ItemNumber != "" {
			options[i].Label = i18n.JoinWithDots(kind, i18n.T("agenda.item", r.ItemNumber))
		}
	}

	return input.NewDropDown("", options, t.indexOf(m.selected), func(i int) { openInTab(t.Env, documentKey{t.meetingID, rows[i].Ref}) })
}

// listState is like display.OfficialState, but names the pending step of an approved document. A text that nobody has touched is grey.
func listState(r officialdocs.Row) (string, widget.ChipKind) {
	label, kind := display.OfficialState(r)
	if r.State == official.Approved && r.Step != official.StepSeal {
		label = i18n.T(stages[stageOf(r)].waitingKey)
	}
	if r.State != "" && r.Step.NeedsAction() {
		kind = widget.ChipWaiting
	}
	return label, kind
}

// listActions returns the actions that add a document.
func (t *tab) listActions() (out []widget.MenuItem) {
	out = append(out, widget.MenuItem{
		Icon:  icons.Upload,
		Label: i18n.T("issuing.add_file"),
		Run:   func() { addOwnText(t.Env, t.meetingID) },
	})
	if !protocol.GetsOfficeStatistics(t.Device.SessionView().Me) {
		return out
	}

	return append(out, widget.MenuItem{
		Icon:  icons.ChartColumn,
		Label: i18n.T("issuing.add_statistics"),
		Run:   func() { addStatistics(t.Env, t.meetingID) },
	})
}

// DossierSection lists the documents that a meeting's dossier has or lacks. missing names those that it lacks.
func DossierSection(env shell.Env, meetingID string) (section display.Section, missing []string) {
	rows := slices.DeleteFunc(env.Official.Rows(meetingID), func(r officialdocs.Row) bool {
		return !r.IsDue && r.State != official.Issued && r.Ref.Type != official.VoteProtocol // a draft protocol is archived unsigned
	})
	for _, r := range rows {
		if r.IsDue {
			missing = append(missing, display.OfficialName(r))
		}
	}

	return display.Section{Model: rows, Draw: func() (out []fyne.CanvasObject) {
		for _, r := range rows {
			open := func() { env.Shell.Go(route.OfficialDocument{Meeting: meetingID, Ref: r.Ref}) }
			out = append(out, widget.NewCard(documentCard(r), open))
		}
		return out
	}}, missing
}

// editorPage shows a tab for one document that has no meeting page, such as that of a poll.
type editorPage struct {
	pane.LiveView
	*tab
	model         editorPageModel
	runStep       func() // nil if no step waits for the user
	hasSubscribed bool   // see openFromList
}

type editorPageModel struct{ title, stepLabel string }

func openEditor(env shell.Env, key documentKey, hasSubscribed bool) {
	p := &editorPage{tab: newTab(env, key.meetingID, env.Shell.Update, func() bool { return true }), hasSubscribed: hasSubscribed}
	p.isSingle = true
	p.selectDocument(key.ref)
	p.doc.onRemoved = env.Shell.Pop
	env.Shell.Push(p)
}

func (p *editorPage) Close() {
	p.tab.Close()
	if p.hasSubscribed {
		p.Device.LeaveMeeting(p.meetingID)
	}
}

func (p *editorPage) Title() string { return p.doc.Title() }

func (p *editorPage) Model() any {
	p.Refresh()
	step := p.selectedStep()
	p.runStep = step.Run
	p.model = editorPageModel{title: p.Title(), stepLabel: step.Label}
	return p.model
}

func (p *editorPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: p.model.title}
	if p.runStep != nil {
		h.Actions = []fyne.CanvasObject{widget.NewButton(p.model.stepLabel, widget.ButtonFilled, p.runStep)}
	}
	return p.Shell.ActionPage(h, p.Object())
}
