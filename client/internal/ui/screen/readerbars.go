package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// wideBar is the width from which on the reader has room for more than the page: open documents in a row, the palette beside.
const wideBar = 760

func scaledBar() float32 { return theme.Scaled(wideBar) }

// wayBackHeight is between the usual and the tall button: it takes room from the page.
const wayBackHeight = 56

// phoneBelow is the width at 100 % below which the title has one line, of so many letters: the page needs the room. The tools have
// the whole of it.
const (
	phoneBelow = 480
	phoneTitle = 34
)

func (r *reader) phone() bool {
	return r.shell.window.Canvas().Size().Width < theme.Scaled(phoneBelow)
}

// title names item and document.
func (r *reader) title() string {
	title := r.seen.Document.Title
	if n := r.seen.ItemRow.Number; n != "" && title != "" {
		return dotted(words.T("agenda.item", n), title)
	}
	return title
}

func (r *reader) topBar() fyne.CanvasObject {
	title := r.title()
	if r.pen.narrow() {
		return widget.NewTopBar(words.T("agenda.title"), r.leave, "", r.pen.chip())
	}
	if r.low && r.tiny {
		return widget.NewTopBar(words.T("agenda.title"), r.leave, "")
	}
	switch {
	case r.phone():
		title = ellipsis(title, phoneTitle)
	case r.covered():
		title = ellipsis(title, barTitle)
	}
	return widget.NewTopBar(words.T("agenda.title"), r.leave, title, r.chips()...)
}

// covered tells whether a panel lies in the page's place, and needs the room.
func (r *reader) covered() bool {
	return r.panel != noPanel && r.shell.window.Canvas().Size().Width < theme.Scaled(wideFrom)
}

// lowPanel is the height at 100 % below which a panel in the page's place has the way back's room too.
const lowPanel = 600

// barTitle is how many letters of a title there are in a bar over a panel, and in the way back.
const barTitle = 80

func (r *reader) leave() {
	r.panel = noPanel
	r.shell.pop()
}

// chips say how the page on the screen stands to what is presented.
func (r *reader) chips() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	v := r.seen
	switch {
	case v.CanTurnForAll:
		out = append(out, r.presentingChip().WithIcon(icons.Presentation))
	case v.Presenting.Position.IsZero():
	case v.Following:
		out = append(out, widget.NewChip(words.T("state.following_short"), widget.ChipAccent).WithIcon(icons.Eye))
	default:
		out = append(out, widget.NewChip(words.T("state.reading_alone"), widget.ChipNeutral).WithIcon(icons.BookOpen))
	}
	if offer := r.partOffer(); offer != nil {
		out = append(out, offer)
	}
	if v.KnowsFollowers && !r.pen.view.Drawing() && v.Followers.Following+v.Followers.NotFollowing > 0 {
		out = append(out, widget.NewChip(words.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing), widget.ChipNeutral).WithIcon(icons.Users))
	}
	if chip := r.pen.chip(); chip != nil {
		out = append(out, chip)
	}
	if b := r.text.switcher(); b != nil {
		out = append(out, b)
	}
	if r.covered() {
		return out
	}
	if v.CanWithdrawRequest {
		out = append(out, widget.NewChip(words.T("presenter.ask_waits"), widget.ChipAccent).WithIcon(icons.Hand))
	}
	if chip := linkChip(v.Status); chip != nil {
		out = append(out, chip)
	}
	if left := r.pen.leftBehind(); left != nil {
		out = append(out, left)
	}
	if wishes := r.wishes(); wishes != nil {
		out = append(out, wishes)
	}
	return out
}

// presentingChip says that this person turns the pages for all, or that the page has not reached them.
func (r *reader) presentingChip() *widget.Chip {
	if r.seen.Presenting.Unsent {
		return widget.NewChip(words.T("presenter.unsent_short"), widget.ChipOffline)
	}
	return widget.NewChip(words.T("state.presenting"), widget.ChipShared)
}

// replaced says that the document has a newer version. Whoever presents decides when all see it.
func (r *reader) replaced() fyne.CanvasObject {
	if r.seen.CanTurnForAll {
		return widget.NewBanner(widget.BannerNotice, words.T("presenter.replaced"), words.T("presenter.present_new"), func() { r.shell.refused(r.shell.act.PresentNewest(r.id)) })
	}
	return widget.NewBanner(widget.BannerNotice, words.T("reader.replaced"), words.T("reader.open_new"), r.openNew)
}

// foot is the way back to the presenter, which stays when the bars go, and the tools. Above the tools there is one line at most, the one
// that matters most: the page is what one reads.
func (r *reader) foot() fyne.CanvasObject {
	var rows []fyne.CanvasObject
	if line := r.footLine(); line != nil {
		rows = append(rows, line)
	}
	switch {
	case r.bare:
	case r.pen.narrow():
		rows = append(rows, widget.Divider(), r.pen.narrowRow())
	default:
		rows = append(rows, widget.Divider(), r.tools())
	}
	if len(rows) == 0 {
		return nil
	}
	return widget.Column(0, rows...)
}

// footLine is the search that is under way, else what leads on from here: out of a meeting that has ended, back to the presenter, to a
// newer version, that all look at one page together, or on the first page who signed. nil where there is nothing of that.
func (r *reader) footLine() fyne.CanvasObject {
	window := r.shell.window.Canvas().Size()
	over := r.covered() // what is said about the page is not said over a panel
	low := r.tiny || window.Height < theme.Scaled(lowPanel)
	notice := func(key, action string, do func()) fyne.CanvasObject {
		return widget.Inset(12, 4, widget.NewBanner(widget.BannerNotice, key, action, do))
	}
	if mine := r.speaking.banner(); mine != nil {
		return widget.Inset(12, 4, mine)
	}
	if n := r.shell.noticeBanner(r.id); n != nil && !r.pen.view.Drawing() { // nothing moves under a hand that writes
		return widget.Inset(12, 4, n)
	}
	if bar := r.find.bar(window.Width < theme.Scaled(wideBar)); bar != nil {
		return widget.Column(0, widget.Divider(), widget.Inset(12, 0, widget.MaxWidth(760, bar)))
	}
	switch {
	case r.course.ended(r.seen.Phase) && !r.bare && !r.seen.Position.IsZero():
		return notice(endedWords(r.seen.Phase), words.T("agenda.title"), r.leave)
	case r.backInRow():
	case r.seen.OffPresentedPage && !(over && low):
		return r.backButton()
	case over:
	case r.seen.HasNewerVersion && !r.bare:
		return widget.Inset(12, 4, r.replaced())
	case r.seen.FollowersHeld && r.seen.MaxPage > 0 && r.saysTogether():
		return notice(words.T("presenter.together"), "", nil)
	}
	return r.signedFoot(low || over)
}

func (r *reader) backButton() fyne.CanvasObject {
	back := widget.NewButton(r.wayBack(), widget.Filled, r.backToPresenter).WithHeight(wayBackHeight)
	if !r.tiny {
		back.SetIcon(icons.CornerUpLeft)
	}
	return widget.Inset(12, 6, widget.MaxWidth(560, back))
}

func (r *reader) wayBack() string {
	at := r.seen.Presenting
	if r.tiny {
		return words.T("reader.back_short", at.Position.Place.Page)
	}
	if r.seen.SameDocument {
		return words.T("reader.back_to_presenter", at.Position.Place.Page)
	}
	return words.T("reader.back_to_document", presentedTitle(at), at.Position.Place.Page)
}

// presentedTitle names the presented document, and its version where there is a newer one.
func presentedTitle(at agenda.PresentingView) string {
	title := ellipsis(at.Document, barTitle)
	if at.Outdated {
		return words.T("presenter.old_version", title)
	}
	return title
}

// othersSee tells whoever turns the pages what the others have before them.
func othersSee(v reading.ReaderView) string {
	at := v.Presenting
	switch {
	case at.Position.IsZero():
		return words.T("projector.no_page")
	case at.Unsent:
		return words.T("presenter.unsent")
	case v.CanTurnForAll:
		return words.T("presenter.you")
	}
	return words.T("presenter.you_apart", presentedTitle(at), at.Position.Place.Page)
}

func (r *reader) openNew() {
	r.shell.refused(r.shell.act.OpenNewest(r.id))
}

// tools is the row at the lower edge, with as much in it as there is room for.
func (r *reader) tools() fyne.CanvasObject {
	if r.tiny { // three targets are all there is room for; the pen is among the tools
		row := func() fyne.CanvasObject { return handed(r.turner(false, false), r.moreTool().WithoutLabel()) }
		return newFitting(roomy(row()), tight(row()))
	}
	if r.backInRow() {
		return newFitting(r.rowsWithBack()...)
	}
	return newFitting(r.toolRows()...)
}

// roomy and tight leave much and little free at both ends of the row of tools.
func roomy(row fyne.CanvasObject) fyne.CanvasObject { return widget.Inset(12, 4, row) }
func tight(row fyne.CanvasObject) fyne.CanvasObject { return widget.Inset(2, 4, row) }

// wholeRows is how many of toolRows have all tools.
const wholeRows = 2

// toolRows are the tools in rows of less and less width: first the words at the arrows go, then the tools that are in the panel
// as well, then the words below icons, then the page number.
func (r *reader) toolRows() []fyne.CanvasObject {
	whole := func() fyne.CanvasObject { return widget.Row(8, -1, append(r.wideTools(), r.moreTool())...) }
	few := func() fyne.CanvasObject { return handed(r.turner(false, true), r.pen.switcher(), r.moreTool()) }
	speak := func() fyne.CanvasObject {
		return handed(r.turner(false, true), r.pen.switcher(), r.speaking.tool(), r.moreTool())
	}
	plain := func(withNumber bool) fyne.CanvasObject {
		return handed(r.turner(false, withNumber), r.pen.switcher().WithoutLabel(), r.moreTool().WithoutLabel())
	}
	rows := []fyne.CanvasObject{roomy(handed(r.turner(true, true), whole())), roomy(handed(r.turner(false, true), whole()))}
	if r.speaking.can() {
		rows = append(rows, roomy(speak()), tight(speak()))
	}
	return append(rows,
		roomy(few()),
		tight(few()),
		roomy(plain(true)),
		roomy(plain(false)),
	)
}

// shortRow says that some tools have no room in the row and must be in the panel.
func (r *reader) shortRow() bool {
	return firstFitting(measured(r.toolRows()), r.shell.window.Canvas().Size().Width) >= wholeRows
}

func (r *reader) moreTool() *widget.IconButton {
	return r.tool(icons.Ellipsis, "reader.tools", morePanel)
}

func (r *reader) wideTools() []fyne.CanvasObject {
	out := []fyne.CanvasObject{r.pen.switcher(), r.tool(icons.LayoutGrid, "reader.pages", pagesPanel), r.findTool(), r.fitTool(), r.tool(icons.Presentation, "reader.presenting", presentPanel)}
	if speak := r.speaking.tool(); speak != nil {
		out = append(out, speak)
	}
	return out
}

func (r *reader) tool(icon icons.Name, key string, p panel) *widget.IconButton {
	b := widget.NewIconButton(icon, words.T(key), func() { r.open(p) })
	b.SetSelected(r.panel == p)
	return b
}

func (r *reader) findTool() *widget.IconButton {
	b := widget.NewIconButton(icons.Search, words.T("reader.find"), func() {
		if r.panel == searchPanel {
			r.open(noPanel)
			return
		}
		r.openSearch()
	})
	b.SetSelected(r.panel == searchPanel)
	return b
}

func (r *reader) fitTool() *widget.IconButton {
	if r.page.Fit() == widget.FitWidth {
		return widget.NewIconButton(icons.Minimize, words.T("reader.fit_page"), func() { r.fit(widget.FitPage) })
	}
	return widget.NewIconButton(icons.MoveHorizontal, words.T("reader.fit_width"), func() { r.fit(widget.FitWidth) })
}

func (r *reader) fit(mode widget.FitMode) {
	r.page.SetFit(mode)
	r.tellPart()
	r.shell.redraw()
}

// turner goes to the page before and after, with words at the arrows and the page number between them, or without.
func (r *reader) turner(withWords, withNumber bool) fyne.CanvasObject {
	previous, next := "", ""
	if withWords {
		previous, next = words.T("reader.previous"), words.T("reader.next")
	}
	t := turner{back: widget.NewIconButton(icons.ChevronLeft, previous, func() { r.turn(-1) }), on: widget.NewIconButton(icons.ChevronRight, next, func() { r.turn(1) })}
	row := []fyne.CanvasObject{t.back, t.on}
	if withNumber && r.seen.Pages > 0 {
		t.number = widget.NewButton("", widget.Outlined, func() { r.open(pagesPanel) })
		row = []fyne.CanvasObject{t.back, t.number, t.on}
	}
	t.show(r)
	r.bars.turners = append(r.bars.turners, t)
	return widget.Row(4, -1, row...)
}

// besidePanel puts the open panel at the page's side, or in its place where the window is narrow.
func (r *reader) besidePanel(page fyne.CanvasObject) fyne.CanvasObject {
	side := widget.Frame(r.panelHead(), r.panelBody(), nil)
	return newAdaptive(func(wide bool) fyne.CanvasObject {
		if wide {
			return beside(page, side, sideWidth)
		}
		return side
	})
}

func (r *reader) panelHead() fyne.CanvasObject {
	key := map[panel]string{pagesPanel: "reader.pages", presentPanel: "reader.presenting", morePanel: "reader.tools", searchPanel: "reader.search", inkPanel: "ink.write", notesPanel: "ink.my_notes", signedPanel: "signed.title"}[r.panel]
	if r.tiny {
		return widget.Inset(12, 6, widget.NewButton(words.T("common.close"), widget.Outlined, func() { r.open(noPanel) }))
	}
	shut := widget.NewIconButton(icons.X, words.T("common.close"), func() { r.open(noPanel) }).WithLabelBeside()
	return widget.Inset(12, 6, widget.Row(8, 0, widget.NewText(words.T(key), widget.StyleHeading), shut))
}

func (r *reader) panelBody() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	switch r.panel {
	case pagesPanel:
		return r.pages.draw()
	case searchPanel:
		objects = r.find.draw()
	case inkPanel:
		objects = r.pen.panel()
	case notesPanel:
		objects = r.pen.notes()
	case presentPanel:
		objects = r.presentParts()
	case morePanel:
		objects = r.moreParts()
	case signedPanel:
		objects = r.signedParts()
	}
	refill(r.scroll, widget.Inset(16, 8, widget.Column(theme.Gap, objects...)))
	return r.scroll
}

// presentParts say who presents, and what this person can do about it.
func (r *reader) presentParts() []fyne.CanvasObject {
	v, act, id := r.seen, r.shell.act, r.id
	var out []fyne.CanvasObject
	switch {
	case v.Presenting.IsMe:
		out = append(out, widget.NewBanner(widget.BannerNotice, othersSee(v), "", nil))
	case v.Presenting.Presenter != "":
		out = append(out, widget.NewText(words.T("presenter.is", v.Presenting.Presenter), widget.StyleStrong))
	default:
		out = append(out, widget.NewText(words.T("presenter.nobody"), widget.StyleStrong))
	}
	if v.KnowsFollowers {
		out = append(out, widget.NewText(words.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing), widget.StyleSecondary))
	}
	if v.CanTurnForAll {
		out = append(out, widget.NewText(words.T("presenter.wall_help"), widget.StyleSecondary), r.partButton())
	}
	take := "presenter.take"
	if v.HasPresented {
		take = "presenter.take_back"
	}
	for _, w := range []struct {
		live bool
		key  string
		icon icons.Name
		do   func(string) string
	}{
		{v.CanPresentThis && !v.CanTurnForAll, "presenter.present_page", icons.Presentation, act.PresentThis},
		{v.CanTakePresenter && !v.Presenting.IsMe, take, icons.UserCheck, act.TakePresenter},
		{v.CanRecall, "presenter.bring_back", icons.CornerUpLeft, act.Recall},
		{v.CanHoldFollowers && !v.FollowersHeld, "presenter.hold", icons.Users, func(id string) string { return act.HoldFollowers(id, true) }},
		{v.CanHoldFollowers && v.FollowersHeld, "presenter.let_go", icons.Users, func(id string) string { return act.HoldFollowers(id, false) }},
		{v.CanRequestPresenter, "presenter.ask", icons.Hand, act.RequestPresenter},
		{v.CanWithdrawRequest, "presenter.drop_ask", icons.X, act.WithdrawPresenterRequest},
	} {
		if w.live {
			out = append(out, widget.NewButton(words.T(w.key), widget.Outlined, func() {
				r.panel = noPanel
				code := w.do(id)
				r.shell.refused(code)
				if code == "" && w.key == "presenter.ask" {
					r.shell.note.show(words.T(v.Status.ConfirmationKey("presenter.asked")))
				}
				r.shell.redraw()
			}).WithIcon(w.icon))
		}
	}
	return out
}
