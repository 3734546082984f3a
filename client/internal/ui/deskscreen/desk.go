package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// desk is the editor of one meeting in preparation: its overview and checklist, its agenda and the selected item.
type desk struct {
	screen      *Screen
	id          string
	leave       func()
	view        admin.EditorView
	refusalCode string // of the last command that has no form of its own
	notice      string // message about the last file drop

	history        undoHistory
	selected       meeting.ItemID
	uploads        *uploadTracker
	emails         *invitationEmails
	review         *taskReview
	addFilesButton *widget.Button // adds files to the selected item

	topBar       *pane.Component
	footer       *pane.Component
	overview     *pane.Component
	agenda       *pane.Component
	item         *pane.Component
	tree         *sortableList // agenda items
	documentList *sortableList // documents of the selected item
	// shownTree and shownDocuments are the models that the two lists currently display.
	shownTree      treeModel
	shownDocuments documentListModel
	columns        *pane.Columns
	content        *fyne.Container
}

func newDesk(s *Screen, id string, leave func()) *desk {
	d := &desk{screen: s, id: id, leave: leave, topBar: pane.NewComponent(), footer: pane.NewComponent(), overview: pane.NewComponent(), agenda: pane.NewComponent(), item: pane.NewComponent()}
	d.uploads = newUploadTracker(s)
	d.emails, d.review = &invitationEmails{desk: d}, &taskReview{desk: d}
	d.tree, d.documentList = d.newTree(), d.newDocumentList()
	overview, agenda, item := d.overview.Object(), d.agenda.Object(), d.item.Object()
	d.columns = pane.NewColumns(
		pane.Breakpoint{MinWidth: 1180, Columns: [][]fyne.CanvasObject{{overview}, {agenda}, {item}}, Widths: []float32{320, 0, 420}},
		pane.Breakpoint{MinWidth: 780, Columns: [][]fyne.CanvasObject{{overview, agenda}, {item}}, Widths: []float32{0, 400}},
		pane.Breakpoint{Columns: [][]fyne.CanvasObject{{overview, agenda}}, Widths: []float32{0}},
	)
	for _, part := range []*pane.Component{d.overview, d.agenda, d.item} {
		part.ParentScroll = func() *widget.Scroll { return d.columns.ScrollFor(part.Object()) }
	}
	d.columns.OnBreakpointChanged = d.refresh
	d.columns.OnScrolled = func() {
		d.tree.updateVisibleRows()
		d.documentList.updateVisibleRows()
	}
	d.content = widget.Frame(d.topBar.Object(), widget.WithNotices(d.columns, d.footer.Object()), nil)
	return d
}

func (d *desk) object() fyne.CanvasObject { return d.content }

// reload fetches the controller's current view without redrawing.
func (d *desk) reload() { d.view = d.screen.actions.MeetingEditor(d.id) }

// refresh reloads the view and rebuilds the parts that changed.
func (d *desk) refresh() {
	d.reload()
	v := d.view
	if _, ok := d.findItem(d.selected); !ok {
		d.selected = ""
		if len(v.Items) > 0 {
			d.selected = v.Items[0].ID
		}
	}
	d.uploads.update(v.Uploads)
	d.emails.reloadIfChanged()
	d.review.fetchIfNeeded()
	changed := d.topBar.Show([]any{v.Exists, v.UnavailableCode, v.Title, v.PhaseKey, v.CanPublish, v.CanEdit, v.Checks, d.history.canUndo(), d.history.canRedo(), d.isWide()}, d.buildTopBar)
	changed = d.footer.Show([]any{v.Status.Link, v.Status.WhyCode, d.refusalCode, d.notice, d.uploads.showsTotal(), d.history.notice, d.history.canUndo(), d.history.canRedo(), v.CanEdit}, d.buildFooter) || changed
	changed = d.overview.Show([]any{v.Exists, v.Form, v.Checks, v.Phase, v.Members, v.Delegates, v.Guests, v.CanEdit, v.Documents, v.Minutes, len(v.Items), v.UnavailableCode, v.Due, v.Overdue, v.DueUncertain, v.Answers, v.Discarded, d.emails.model()}, d.buildOverview) || changed
	changed = d.agenda.Show([]any{v.Exists, len(v.Items) == 0, v.CanEdit, urgentSubmissions(v), d.review.model()}, d.buildAgenda) || changed
	changed = d.refreshTree() || changed
	changed = d.refreshDocuments() || changed
	changed = d.item.Show(d.itemModel(), d.buildSidePanel) || changed
	changed = d.refreshVotes() || changed
	if changed {
		d.content.Refresh()
	}
}

// refreshVotes updates the votes of the selected item and reports whether they were rebuilt.
func (d *desk) refreshVotes() bool {
	votesPanel := d.screen.callbacks.Votes
	if votesPanel == nil {
		return false
	}
	item, _ := d.findItem(d.selected)
	return votesPanel.Refresh(d.id, item)
}

// voteObjects returns the votes panel, if any, for display below the item.
func (d *desk) voteObjects() []fyne.CanvasObject {
	if d.screen.callbacks.Votes == nil {
		return nil
	}
	return []fyne.CanvasObject{d.screen.callbacks.Votes.Object()}
}

func (d *desk) findItem(id meeting.ItemID) (agenda.ItemRow, bool) {
	i := slices.IndexFunc(d.view.Items, func(i agenda.ItemRow) bool { return i.ID == id })
	if i < 0 {
		return agenda.ItemRow{}, false
	}
	return d.view.Items[i], true
}

// showResult stores the refusal code of a command ("" for success) and refreshes the screen.
func (d *desk) showResult(code string) {
	d.refusalCode = code
	d.screen.Refresh()
}

func (d *desk) buildTopBar() fyne.CanvasObject {
	v := d.view
	var trailing []fyne.CanvasObject
	if v.Exists {
		kind := widget.ChipNeutral
		if v.Phase == meeting.Draft {
			kind = widget.ChipNotice
		}
		add := func(icon icons.Name, word string, on bool, do func()) {
			if v.CanEdit && (d.isWide() || on) { // on a phone, disabled buttons are omitted to save space
				b := widget.NewIconButton(icon, word, do)
				b.SetEnabled(on)
				trailing = append(trailing, b)
			}
		}
		add(icons.Undo2, i18n.T("common.undo"), d.history.canUndo(), d.undoLast)
		add(icons.Redo2, i18n.T("common.redo"), d.history.canRedo(), d.redoLast)
		trailing = append(trailing, widget.NewChip(i18n.T(v.PhaseKey), kind))
		if v.Phase == meeting.Draft && v.CanEdit {
			trailing = append(trailing, widget.NewButton(i18n.T("desk.publish"), widget.Filled, d.openPublish).WithIcon(icons.Send))
		}
	}
	return widget.NewTopBar(i18n.T("common.back"), d.leave, v.Title, trailing...)
}

// buildFooter builds the status banners and the undo notice. They are at the bottom so that they do not shift a
// control that is about to be pressed.
func (d *desk) buildFooter() fyne.CanvasObject {
	objects := connectionBanners(d.view.Status)
	add := func(b fyne.CanvasObject) { objects = append(objects, b) }
	if d.refusalCode != "" {
		add(widget.NewBanner(widget.BannerError, i18n.Refusal(d.refusalCode), i18n.T("common.close"), func() { d.showResult("") }))
	}
	if d.notice != "" {
		add(widget.NewBanner(widget.BannerNotice, d.notice, i18n.T("common.close"), func() { d.setNotice("") }))
	}
	if d.uploads.showsTotal() {
		add(d.uploads.totalRow)
	}
	if b := d.undoBanner(); b != nil {
		add(b)
	}
	if len(objects) == 0 {
		return nil
	}
	return widget.Inset(16, 8, widget.Column(8, objects...))
}

// connectionBanners returns the banners for an abnormal connection state, or nil if the connection is live.
func connectionBanners(st agenda.Status) []fyne.CanvasObject {
	switch st.Link {
	case session.Offline:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerOffline, i18n.T("desk.offline"), "", nil)}
	case session.Ended:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.Refusal(st.WhyCode), "", nil)}
	case session.Connecting:
		return []fyne.CanvasObject{widget.Flow(8, widget.NewChip(i18n.T("state.connecting"), widget.ChipNeutral))}
	}
	return nil
}

// setNotice shows a message that is not a refusal; "" clears it.
func (d *desk) setNotice(what string) {
	d.notice = what
	d.screen.Refresh()
}

// buildOverview builds the meeting's details, its participants and the checklist of what is missing.
func (d *desk) buildOverview() fyne.CanvasObject {
	v := d.view
	switch {
	case !v.Exists && v.UnavailableCode != "":
		return widget.EmptyState(icons.Info, i18n.Refusal(v.UnavailableCode), "", nil)
	case !v.Exists:
		return widget.EmptyState(icons.Clock, i18n.T("common.loading"), "", nil)
	}
	when := formatTimeRange(v.Form.Starts, v.Form.Ends)
	if when == "" {
		when = i18n.T("desk.no_time")
	}
	facts := []fyne.CanvasObject{widget.NewText(joinWithDot(v.Form.Kind, i18n.T("desk.summary", len(v.Items), v.Minutes, v.Documents)), widget.StyleSecondary),
		iconLine(icons.Clock, when)}
	if v.Form.Place != "" {
		facts = append(facts, iconLine(icons.MapPin, v.Form.Place))
	}
	if v.CanEdit {
		facts = append(facts, widget.NewButton(i18n.T("desk.edit_details"), widget.Outlined, d.editMeeting).WithIcon(icons.Pencil))
	}
	var objects []fyne.CanvasObject
	if !v.Discarded.At.IsZero() {
		objects = append(objects, d.discardedPanel())
	}
	objects = append(objects, widget.NewPanel(widget.Column(10, facts...)),
		widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Users}, Title: i18n.T("desk.people"), Subtitle: d.participantSummary(), Chevron: true}, d.openPeople))
	if v.Phase != meeting.Draft && v.Answers.Total() > 0 {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.UserCheck}, Title: i18n.T("answer.list"), Subtitle: answersText(v.Answers), Chevron: true}, d.openAnswers))
	}
	if v.CanEdit && v.Phase != meeting.Draft {
		objects = append(objects, d.emails.card()...)
	}
	draft := v.Phase == meeting.Draft && v.Discarded.At.IsZero()
	if draft && !v.Due.IsZero() {
		objects = append(objects, dueLine(v))
	}
	if draft {
		objects = append(objects, d.checkCards(v.Checks)...)
	}
	row := func(title string, icon icons.Name, open func()) {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title, Chevron: true, Compact: true}, open))
	}
	if v.CanEdit {
		row(i18n.T("desk.invitation"), icons.Send, d.openInvitation)
	}
	if d.screen.actions.Meetings().CanCreate {
		row(i18n.T("desk.copy_this"), icons.Copy, d.copyMeeting)
	}
	return widget.Column(theme.Gap, objects...)
}

// dueLine shows the deadline for documents, with a warning if the days off of that year are unknown.
func dueLine(v admin.EditorView) fyne.CanvasObject {
	text := i18n.T("desk.due", i18n.ShortDate(v.Due), v.DueDays)
	if v.Overdue {
		text = i18n.T("desk.overdue", i18n.ShortDate(v.Due), v.DueDays)
	}
	if v.DueUncertain {
		text += ". " + i18n.T("vote.ahead.deadline_lunar")
	}
	return iconLine(icons.Clock, text)
}

func (d *desk) participantSummary() string {
	v := d.view
	return i18n.T("desk.who", v.Members, v.Delegates, v.Guests)
}

func iconLine(icon icons.Name, text string) fyne.CanvasObject {
	return widget.Row(10, 1, widget.NewIcon(icon, theme.Secondary, 22), widget.NewText(text, widget.StyleBody))
}

// checkCards lists what is missing before the meeting can be published. A card opens the place to fix it.
func (d *desk) checkCards(list []admin.PublishCheck) []fyne.CanvasObject {
	if len(list) == 0 {
		return []fyne.CanvasObject{widget.NewCard(widget.CardData{Badge: widget.Badge{Done: true}, Title: i18n.T("desk.complete"), Compact: true}, nil)}
	}
	objects := []fyne.CanvasObject{labelText(i18n.T("desk.checks"))}
	for _, c := range list {
		sub := ""
		if c.Blocks {
			sub = i18n.T("desk.check_blocks")
		}
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.TriangleAlert}, Title: checkText(c), Subtitle: sub, Chevron: true, Compact: true}, func() { d.openFix(c) }))
	}
	return objects
}

func checkText(c admin.PublishCheck) string {
	if c.N > 0 {
		return i18n.N(c.Key, c.N)
	}
	return i18n.T(c.Key)
}

// isWide reports whether the layout is wide enough to show the selected item beside the agenda.
func (d *desk) isWide() bool { return !d.columns.IsNarrowest() }

// buildSidePanel builds the selected item beside the agenda. It returns nil on narrow screens, where the item has its
// own page.
func (d *desk) buildSidePanel() fyne.CanvasObject {
	if !d.isWide() {
		return nil
	}
	return d.buildItem()
}

// selectItem shows an item beside the agenda, or on its own page if the screen is narrow.
func (d *desk) selectItem(id meeting.ItemID) {
	d.selected = id
	if d.isWide() {
		d.screen.Refresh()
		return
	}
	d.refreshDocuments()
	d.screen.push(func() (any, bool) {
		_, ok := d.findItem(id)
		d.refreshDocuments()
		return d.itemModel(), ok && d.selected == id
	}, func() fyne.CanvasObject {
		i, _ := d.findItem(id)
		return pane.FormLayout(i18n.T("agenda.item", i.Number), d.screen.back, nil, d.buildItem())
	})
}
