//go:build !no_desk

package minutesscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/office/taskscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
)

// Lengths at 100 % scale.
const (
	minWidthForSidebar = 1000 // of the window
	sidebarWidth       = 326
	marginWidth        = 76
)

// proceedingsTab is the name of the tab in a route.
const proceedingsTab = "proceedings"

// tab is the page on which a secretary writes the proceedings, one agenda item at a time.
type tab struct {
	shell.Env
	meetingID string
	isOnTop   func() bool
	page      minutes.Page
	// running is the item that was running at the last refresh. The page follows the next one, unless the user has turned elsewhere.
	running meeting.ItemID

	// The editor and its history belong to one item.
	editor    *textedit.Editor
	shownText map[string]string // by block
	parts     map[string]*blockParts
	cursor    textedit.Position  // before the move that is being handled
	firstTurn secretariat.NoteID // the empty turn of an empty page, until it is used
	mention   mention
	tasks     *taskscreen.SentenceMarks

	search        *input.TextField
	showsAllItems bool

	root, itemList, speakerHeading, speakerList, heading, footer *pane.Component
	sidebarScroll                                                *widget.Scroll
}

// placeRequest is the block that the proceedings of a meeting show next. block may be "".
type placeRequest struct {
	meetingID, block string
	item             meeting.ItemID
}

// showInProceedings opens the proceedings of a meeting with the cursor in a block.
func showInProceedings(env shell.Env, r placeRequest) {
	*shell.State[placeRequest](env.Shell) = r
	env.Shell.Go(route.Meeting{ID: r.meetingID, Tab: proceedingsTab})
}

// NewTab returns the secretary's tab for the proceedings of a meeting. It also has the methods NextStep, Reminder and Close.
// isOnTop reports whether no form or other page covers it.
func NewTab(env shell.Env, meetingID string, isOnTop func() bool) pane.Tab {
	v := &tab{
		Env:            env,
		meetingID:      meetingID,
		isOnTop:        isOnTop,
		tasks:          taskscreen.NewSentenceMarks(env, meetingID),
		search:         input.NewSearchField("proceedings.search"),
		root:           pane.NewSpaceFillingComponent(),
		itemList:       pane.NewComponent(),
		speakerHeading: pane.NewComponent(),
		speakerList:    pane.NewComponent(),
		heading:        pane.NewComponent(),
		footer:         pane.NewComponent(),
		sidebarScroll:  pane.NewScroll(),
	}

	v.search.OnChanged = func(string) { v.refreshSidebar() }
	v.search.OnSubmitted = func(string) { v.chooseSearchedSpeaker() }
	v.search.OnCancelled = func() { v.editor.Focus() }
	return v
}

// Object implements pane.Tab.
func (v *tab) Object() fyne.CanvasObject { return v.root.Object() }

// Close sends what the user has typed.
func (v *tab) Close() {
	v.Minutes.SaveTexts(v.meetingID)
	v.Minutes.DropEmptyTurns(v.meetingID, "")
}

type layoutModel struct {
	canRead, isWide bool
	editor          *textedit.Editor
}

// Refresh implements pane.Tab.
func (v *tab) Refresh() {
	items := v.Minutes.Items(v.meetingID)
	var running meeting.ItemID
	if at := slices.IndexFunc(items, func(i minutes.Item) bool { return i.IsRunning }); at >= 0 {
		running = items[at].ID
	}

	request := shell.State[placeRequest](v.Shell)
	switch {
	case len(items) == 0: // the meeting has not loaded, or is not the user's
	case request.meetingID == v.meetingID:
		v.openItem(request.item)
		v.moveCursorTo(request.block)
		*request = placeRequest{}
	case v.editor == nil && running == "":
		v.openItem(items[0].ID)
	case v.editor == nil, running != v.running && running != "" && v.mayFollowChair():
		v.openItem(running)
	}

	v.running = running
	v.reloadKeepingCursor()

	m := layoutModel{canRead: v.page.CanRead && v.editor != nil, isWide: v.Shell.FitsWidth(minWidthForSidebar), editor: v.editor}
	v.root.RebuildIfChanged(m, func() fyne.CanvasObject { return v.build(m) })
	if m.canRead {
		v.Shell.Host.Lifecycle.RunOnMainThread(v.keepFocus) // a form that has just closed still has it
	}
}

// keepFocus gives the editor the keyboard if nothing else has it, so that typing goes on after a form has closed.
func (v *tab) keepFocus() {
	isFree := v.Shell.Window.Canvas().Focused() == nil && v.isOnTop() && !v.Shell.IsCovered()
	if isFree && v.page.CanWrite && !render.IsPhoneOrTablet() {
		v.editor.Focus()
	}
}

// mayFollowChair reports whether the page can turn to the item that the chair has begun. Once the user has written on a page, she may be
// in the middle of a sentence, so the next step offers the item instead.
func (v *tab) mayFollowChair() bool {
	for _, text := range v.shownText {
		if text != "" {
			return false
		}
	}
	return v.page.Item.ID == v.running || v.running == ""
}

// openItem shows the page of an item, with the cursor after its last turn.
func (v *tab) openItem(id meeting.ItemID) {
	wasTyping := v.editor != nil && v.editor.HasFocus()
	if v.editor != nil {
		v.settleTasks()
		v.Minutes.SaveTexts(v.meetingID)
	}

	v.Minutes.DropEmptyTurns(v.meetingID, "")
	v.page.Item.ID = id
	v.editor = v.newEditor()
	v.shownText = map[string]string{}
	v.parts = map[string]*blockParts{}
	v.cursor = textedit.Position{}
	v.mention = mention{}
	v.reload()

	if turns := v.turns(); len(turns) > 0 {
		v.editor.SetCursor(v.endOf(string(turns[len(turns)-1].ID)))
	}
	if (wasTyping || !render.IsPhoneOrTablet()) && v.page.CanWrite { // do not open the on-screen keyboard unasked
		v.editor.Focus()
	}
}

// selectItem is openItem for a user's action.
func (v *tab) selectItem(id meeting.ItemID) {
	v.openItem(id)
	v.Shell.Refresh()
}

// reload reads the page, and updates all parts of the tab.
func (v *tab) reload() {
	item := v.page.Item.ID
	v.page = v.Minutes.Page(v.meetingID, item)
	if v.editor == nil || !v.page.CanRead {
		v.page.Item.ID = item
		return
	}
	if v.page.Item.ID != item { // it was removed, or hidden from the user
		v.openItem(v.page.Item.ID)
		return
	}

	cursorBlock := v.editor.Cursor().Block
	mentionText := v.shownText[v.mention.start.Block]
	isChanged := v.updateFirstTurn()
	v.editor.SetBlocks(v.blocks())

	if v.shownText[v.mention.start.Block] != mentionText { // by somebody else
		v.closeMention()
	}
	if _, exists := v.shownText[cursorBlock]; isChanged && !exists && len(v.turns()) > 0 {
		turns := v.turns()
		v.editor.SetCursor(v.endOf(string(turns[len(turns)-1].ID)))
	}

	v.refreshSidebar()
	v.refreshHeading()
	v.refreshFooter()
}

// reloadKeepingCursor is reload for changes that the user has not just made. If the turn in which she writes is gone, an empty one takes
// its place, so that her next words do not join another person's.
func (v *tab) reloadKeepingCursor() {
	editor := v.editor
	if editor == nil {
		v.reload()
		return
	}

	turn, isWriting := v.turnAtCursor()
	isWriting = isWriting && editor.HasFocus() && turn.ID != v.firstTurn
	v.reload()

	current, _ := v.turnAtCursor()
	if isWriting && editor == v.editor && v.page.CanWrite && v.indexOf(turn.ID) < 0 && (v.firstTurn == "" || current.ID != v.firstTurn) {
		turn.Speaker = ""
		v.putTurn(minutes.NewTurn(turn.Placement))
	}
}

// updateFirstTurn gives a page without turns an empty one to type in. It drops that turn if others arrive while it is unused, and
// reports whether it has done either.
func (v *tab) updateFirstTurn() (isChanged bool) {
	item := v.page.Item.ID
	turn, exists := v.page.Turn(v.firstTurn)
	switch count := len(v.turns()); {
	case count == 0 && v.page.CanWrite:
		turn = minutes.NewTurn(v.page.PlacementAt(len(v.page.Entries), v.Minutes.Now(v.meetingID)))
		v.firstTurn = turn.ID
		v.Minutes.PutTurn(v.meetingID, item, turn)
	case exists && (turn.Text != "" || turn.Speaker != ""):
		v.firstTurn = ""
		return false
	case exists && count > 1:
		v.Minutes.DiscardText(v.meetingID, item, turn.ID)
	default:
		return false
	}

	v.page = v.Minutes.Page(v.meetingID, item)
	return true
}

func (v *tab) build(m layoutModel) fyne.CanvasObject {
	if !m.canRead {
		return pane.ScrollColumn(widget.EmptyState(icons.Pencil, i18n.T("proceedings.not_yours"), "", nil))
	}

	page := widget.NewBar(widget.NewTopMiddleBottomLayout(v.heading.Object(), v.editor, v.footer.Object()))
	if !m.isWide {
		return page
	}

	sidebar := widget.Column(6, v.itemList.Object(), v.speakerHeading.Object(), widget.WithPadding(4, 0, v.search), v.speakerList.Object())
	pane.SetScrollContent(v.sidebarScroll, widget.WithPadding(8, 8, sidebar))
	return pane.Split(pane.Part{Object: v.sidebarScroll, Width: sidebarWidth}, pane.Part{Object: page, Share: 1})
}

type headingModel struct {
	item                      minutes.Item
	since, numberInMinutes    string
	isWide, needsText, frozen bool
}

func (v *tab) refreshHeading() {
	m := headingModel{
		item:      v.page.Item,
		isWide:    v.Shell.FitsWidth(minWidthForSidebar),
		needsText: v.page.NeedsAmendedText,
		frozen:    !v.page.CanWrite,
	}
	if len(v.page.Sittings) > 0 && !v.page.Sittings[0].IsTimeUnknown {
		m.since = form.FormatTimeOfDay(v.page.TakenAt)
	}
	if !v.page.IsLive() && v.page.NumberInMinutes != v.page.Item.Number {
		m.numberInMinutes = v.page.NumberInMinutes
	}

	v.heading.RebuildIfChanged(m, func() fyne.CanvasObject { return v.buildHeading(m) })
}

// buildHeading keeps to one line, so that the text below it never moves.
func (v *tab) buildHeading(m headingModel) fyne.CanvasObject {
	style := widget.StyleStrong
	style.MaxLines = 1
	var title fyne.CanvasObject = widget.NewText(itemLabel(m.item), style)
	if m.needsText {
		title = widget.NewText(i18n.T("proceedings.needs_amended_text"), style.Colored(theme.NoticeColor))
	}
	if !m.isWide {
		picker := input.NewDropDownField("", itemLabel(m.item), "", nil)
		picker.OnPress = func() { v.itemPicker(v.selectItem).ShowBelow(picker) }
		title = picker
	}

	objects := []fyne.CanvasObject{title}
	if m.item.IsRestricted && m.isWide {
		objects = append(objects, widget.NewChip(i18n.T("desk.restricted_short"), widget.ChipNeutral).WithIcon(icons.Lock))
	}

	switch {
	case !m.isWide:
	case m.frozen:
		objects = append(objects, widget.NewChip(i18n.T("proceedings.frozen"), widget.ChipNeutral).WithIcon(icons.Lock))
	case m.numberInMinutes != "":
		objects = append(objects, widget.NewText(i18n.T("proceedings.number_in_minutes", m.numberInMinutes), widget.StyleSecondary))
	case m.since != "":
		objects = append(objects, widget.NewText(i18n.T("proceedings.since", m.since), widget.StyleSecondary))
	}

	menu := widget.NewIconButton(icons.Ellipsis, i18n.T("proceedings.item_menu"), func() { v.showMenu(v.itemMenu()) })
	return widget.WithPadding(16, 6, widget.Row(8, 0, append(objects, menu.WithoutLabel())...))
}

func itemLabel(i minutes.Item) string {
	if i.ID == "" {
		return i18n.T("proceedings.no_item")
	}
	return i.Number + ". " + i.Title
}

// itemPicker lists the items.
func (v *tab) itemPicker(onPicked func(meeting.ItemID)) input.Menu {
	items := v.page.Items
	menu := input.Menu{OnPicked: func(i int) { onPicked(items[i].ID) }}
	for i, item := range items {
		menu.Options = append(menu.Options, input.MenuOption{Label: itemLabel(item)})
		if item.ID == v.page.Item.ID {
			menu.Selected = []int{i}
		}
	}
	return menu
}

func (v *tab) showMenu(items []widget.MenuItem) { widget.ShowMenu(v.Shell.Window.Canvas(), items...) }

type footerModel struct {
	canWrite, isInItem, isWide, hasSitting, isClosed bool
	stateKey                                         string
}

func (v *tab) refreshFooter() {
	m := footerModel{
		canWrite:   v.page.CanWrite,
		isInItem:   v.page.Item.ID != "",
		isWide:     v.Shell.FitsWidth(minWidthForSidebar),
		hasSitting: len(v.page.Sittings) > 0,
		isClosed:   v.page.Phase == meeting.Closed,
		stateKey:   "proceedings.saved",
	}

	switch {
	case len(v.Minutes.RefusedItems(v.meetingID)) > 0:
		m.stateKey = "proceedings.not_saved"
	case v.page.IsSaving && v.page.IsOffline:
		m.stateKey = "proceedings.saved_here"
	case v.page.IsSaving:
		m.stateKey = "proceedings.saving"
	}

	v.footer.RebuildIfChanged(m, func() fyne.CanvasObject { return v.buildFooter(m) })
}

func (v *tab) buildFooter(m footerModel) fyne.CanvasObject {
	buttons := widget.NewWrappingRow(6)
	if m.canWrite && !m.isWide {
		speaker := widget.NewButton(i18n.T("proceedings.who"), widget.ButtonTinted, nil).WithIcon(icons.User)
		speaker.OnTapped = func() { v.speakerPicker(v.chooseSpeaker).ShowBelow(speaker) }
		buttons.Add(speaker)
	}

	if m.canWrite && m.isWide && m.isInItem {
		buttons.Add(widget.NewButton(i18n.T("proceedings.vote"), widget.ButtonTinted, v.recordVote).WithIcon(icons.Vote))
		buttons.Add(widget.NewButton(i18n.T("conclusion.title"), widget.ButtonTinted, v.goToConclusion).WithIcon(icons.FilePenLine))
	}
	if m.canWrite && m.isWide && m.hasSitting {
		buttons.Add(widget.NewButton(i18n.T("proceedings.times"), widget.ButtonPlain, v.chooseSitting))
	}
	if m.canWrite && m.isWide && m.isClosed {
		buttons.Add(widget.NewButton(i18n.T("record_review.title"), widget.ButtonPlain, v.openReview))
	}

	style := widget.StyleSecondary
	if m.stateKey == "proceedings.not_saved" {
		style.Color = theme.NegativeColor
	}
	state := widget.NewText(i18n.T(m.stateKey), style)
	return widget.Column(0, widget.Divider(), widget.WithPadding(14, 8, widget.Row(8, 0, buttons, state)))
}

func (v *tab) openReview() {
	v.Minutes.SaveTexts(v.meetingID)
	ref := meeting.OfficialRef{Type: official.Minutes}
	if v.page.Item.IsRestricted {
		ref.Item = v.page.Item.ID
	}
	v.Shell.Go(route.Review{Meeting: v.meetingID, Ref: ref})
}

// NextStep records the next thing that happens in the room, whether or not the chair taps it: the opening, an item, or the closing.
func (v *tab) NextStep() pane.Step {
	p := v.page
	switch {
	case !p.CanWrite || p.Phase == meeting.Closed:
		return pane.Step{}
	case len(p.Sittings) == 0:
		return pane.Step{Label: i18n.T("proceedings.step_open"), Run: func() { openSittingForm(v.Env, v.meetingID, 1, false) }}
	case !agenda.IsSittingInProgress(p.Phase):
		next := func() { openSittingForm(v.Env, v.meetingID, len(p.Sittings)+1, false) }
		return pane.Step{Label: i18n.T("chair.open_next_sitting"), Run: next}
	}

	item, ok := p.NextItem()
	if !ok {
		end := func() { openSittingForm(v.Env, v.meetingID, len(p.Sittings), true) }
		return pane.Step{Label: i18n.T("proceedings.step_close"), Run: end}
	}

	return pane.Step{Label: i18n.T("agenda.item", item.Number), Run: func() {
		recordItem(v.Env, v.meetingID, item.ID, meeting.Running)
		v.selectItem(item.ID)
	}}
}

// Reminder names an item whose text could not be saved, or is empty.
func (v *tab) Reminder() string {
	if items := unsavedItems(v.Env, v.meetingID); len(items) > 0 {
		return i18n.T("proceedings.unsaved_in", items[0].Number)
	}
	return ""
}
