//go:build !no_desk

package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// Window widths at 100 % scale.
const (
	minWidthForPage = 1180 // from here, the page is beside the text
	minWidthForList = 860  // below this, the list of documents is a drop-down
)

// tab is the secretary's tab for the official documents of a meeting: their list, the selected one's text or details,
// and its pages. Each part is a component, so that nothing is rebuilt around a field while the user types.
type tab struct {
	*Area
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
func (a *Area) NewTab(meetingID string, show func(), isShown func() bool) pane.Tab {
	return a.newTab(meetingID, show, isShown)
}

func (a *Area) newTab(meetingID string, show func(), isShown func() bool) *tab {
	return &tab{
		Area:       a,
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
	model := t.doc.load()
	canEdit := t.doc.view.IsGenerated && t.doc.view.Approved.At.IsZero() && t.hasText()
	t.setEditable(canEdit || t.saver.edits.HasUnsaved())

	if t.editor != nil { // edits stay visible even if they cannot be saved
		t.editor.refresh(t.meeting.Status.PendingCommands, t.Shell.IsCramped())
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
	switch isRequested := t.requested.meetingID == t.meetingID; {
	case isRequested && t.indexOf(t.requested.ref) >= 0:
		t.selectDocument(t.requested.ref)
	case isRequested && t.requested.ref.Type == "", t.selection == nil, t.indexOf(t.doc.ref) < 0:
		at := firstDue(t.rows)
		if !wasHeld(t.meeting) {
			at = t.indexOf(meeting.OfficialRef{Type: official.Invitation})
		}
		pending := t.requested
		t.selectDocument(t.rows[max(at, 0)].Ref)
		if pending.ref.Type != "" { // a new document may not have arrived yet
			t.requested = pending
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
	t.requested = documentKey{}
	if t.selection != nil && t.doc.ref == ref {
		return
	}

	t.Close()
	key := documentKey{t.meetingID, ref}
	t.selection = &selection{
		doc:          t.newDocument(key, t.isShown),
		saver:        t.autosaverFor(key),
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
		t.editor = t.newEditor(t.saver, t.foot.Object())
	} else if !isEditable && t.editor != nil {
		t.editor.close()
		t.editor = nil
	}
}

// hasText is false for the record of a meeting that has not been held.
func (t *tab) hasText() bool {
	return t.isSingle || wasHeld(t.meeting) || t.doc.ref.Type == official.Invitation || !t.doc.view.IsGenerated
}

func (t *tab) isWiderThan(width float32) bool {
	return t.Shell.Window.Canvas().Size().Width >= theme.Scaled(width)
}

func (t *tab) hasList() bool { return t.isWiderThan(minWidthForList) && !t.Shell.IsCramped() }

func (t *tab) isWide() bool { return t.isWiderThan(minWidthForPage) && !t.Shell.IsCramped() }

// rebuildChanged updates the components. model is that of the selected document.
func (t *tab) rebuildChanged(model any) {
	m := t.doc.view
	isEditing := t.editor != nil
	changed := slices.Contains([]bool{
		t.switcher.RebuildIfChanged([]any{t.sides(), t.side, isEditing, len(m.Remarks), t.Shell.IsCramped()}, t.buildSwitcher),
		t.head.RebuildIfChanged([]any{m.Row, m.Issuing, t.hasList()}, t.buildHead),
		t.foot.RebuildIfChanged([]any{model, isEditing, t.meeting.Phase, t.firstWithoutTasks().ID}, t.buildFoot),
	}, true)

	if isEditing {
		t.body.RebuildIfChanged("editor", t.editor.root.Object)
	} else {
		t.body.RebuildIfChanged([]any{model, t.meeting.Phase, t.firstWithoutTasks().ID}, t.buildDetails)
	}

	t.updatePage(model)
	layout := []any{m.Ref, t.isWide(), t.hasList(), t.side == sideText}
	if t.hasList() {
		t.list.RebuildIfChanged([]any{t.rows, m.Ref}, t.buildList)
	} else {
		layout = append(layout, t.rows)
	}

	if !t.root.RebuildIfChanged(layout, t.buildColumns) && changed {
		t.root.Object().Refresh()
	}
}

func (t *tab) buildColumns() fyne.CanvasObject {
	onGrey := func(o fyne.CanvasObject) fyne.CanvasObject {
		return widget.NewBar(o).WithColors(theme.GreyBackground, "")
	}
	var parts []pane.Part

	top := widget.Column(0, t.switcher.Object())
	if !t.hasList() {
		pickerRow := widget.Row(4, 0, t.buildPicker(), t.menuButton())
		top = widget.Column(0, widget.WithPadding(16, 6, pickerRow), t.switcher.Object())
	} else if !t.isSingle {
		parts = []pane.Part{{Object: t.list.Object(), Width: 232}}
	}

	if t.isWide() {
		text := widget.NewBar(widget.NewTopMiddleBottomLayout(t.head.Object(), t.body.Object(), nil))
		page := onGrey(widget.NewTopMiddleBottomLayout(top, t.page.Object(), nil))
		return pane.Split(append(parts, pane.Part{Object: text, Share: 0.52}, pane.Part{Object: page, Share: 0.48})...)
	}

	shown := onGrey(t.page.Object())
	if t.side == sideText {
		top.Add(t.head.Object())
		shown = t.body.Object()
	}

	column := widget.NewBar(widget.NewTopMiddleBottomLayout(top, shown, nil))
	return pane.Split(append(parts, pane.Part{Object: column, Share: 1})...)
}

func (t *tab) buildList() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	for _, r := range t.rows {
		data := widget.CardData{
			Title:       display.OfficialName(r),
			Chips:       []*widget.Chip{widget.NewChip(listState(r))},
			Selected:    r.Ref == t.doc.ref,
			Compact:     true,
			ChipsBelow:  true,
			ClampsTitle: true,
		}
		objects = append(objects, widget.NewCard(data, func() { t.openInTab(documentKey{t.meetingID, r.Ref}) }))
	}

	add := widget.NewButton(i18n.T("issuing.add"), widget.ButtonPlain, func() {
		widget.ShowMenu(t.Shell.Window.Canvas(), t.listActions()...)
	})
	objects = append(objects, widget.NewWrappingRow(0, add.WithIcon(icons.Plus)))
	pane.SetScrollContent(t.listScroll, widget.WithPadding(8, 8, widget.Column(2, objects...)))

	return t.listScroll
}

// buildPicker returns the list as a drop-down.
func (t *tab) buildPicker() fyne.CanvasObject {
	if t.isSingle {
		return widget.Column(0)
	}

	rows := t.rows
	options := make([]input.MenuOption, len(rows))
	for i, r := range rows {
		kind := i18n.T("official.kind." + string(r.Ref.Type))
		state, _ := listState(r)
		options[i] = input.MenuOption{Label: kind, Detail: i18n.JoinWithDots(state, r.Subject, r.ItemTitle)}
		if r.ItemNumber != "" {
			options[i].Label = i18n.JoinWithDots(kind, i18n.T("agenda.item", r.ItemNumber))
		}
	}

	return input.NewDropDown("", options, t.indexOf(t.doc.ref), func(i int) { t.openInTab(documentKey{t.meetingID, rows[i].Ref}) })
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
	if t.Shell.Options.PickFiles != nil {
		out = append(out, widget.MenuItem{Icon: icons.Upload, Label: i18n.T("issuing.add_file"), Run: func() { t.addOwnText(t.meetingID) }})
	}
	return append(out, widget.MenuItem{
		Icon:  icons.ChartColumn,
		Label: i18n.T("issuing.add_statistics"),
		Run:   func() { t.addStatistics(t.meetingID) },
	})
}

// DossierSection lists the documents that a meeting's dossier has or lacks. missing names those that it lacks.
func (a *Area) DossierSection(meetingID string) (section display.Section, missing []string) {
	rows := slices.DeleteFunc(a.Official.Rows(meetingID), func(r officialdocs.Row) bool {
		return !r.IsDue && r.State != official.Issued && r.Ref.Type != official.VoteProtocol // a draft protocol is archived unsigned
	})
	for _, r := range rows {
		if r.IsDue {
			missing = append(missing, display.OfficialName(r))
		}
	}

	return display.Section{Model: rows, Draw: func() (out []fyne.CanvasObject) {
		for _, r := range rows {
			out = append(out, widget.NewCard(documentCard(r), func() { a.OpenOfficial(meetingID, r.Ref, 0) }))
		}
		return out
	}}, missing
}

// editorPage shows a tab for one document that has no meeting page, such as that of a poll.
type editorPage struct {
	shell.LiveView
	*tab
	step          pane.Step
	hasSubscribed bool // see OpenFromList
}

func (a *Area) openEditor(key documentKey, hasSubscribed bool) {
	p := &editorPage{tab: a.newTab(key.meetingID, a.Shell.Update, func() bool { return true }), hasSubscribed: hasSubscribed}
	p.isSingle = true
	p.selectDocument(key.ref)
	p.doc.onRemoved = a.Shell.Pop
	a.Shell.Push(p)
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
	p.step = p.selectedStep()
	return []any{p.Title(), p.step.Label, p.Shell.Window.Canvas().Size().Width}
}

func (p *editorPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: p.Title()}
	if p.step.Run != nil {
		h.Actions = []fyne.CanvasObject{widget.NewButton(p.step.Label, widget.ButtonFilled, p.step.Run)}
	}
	return p.Shell.ActionPage(h, p.Object())
}
