package screen

import (
	"reflect"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// agendaPage is a participant's start screen in a meeting. It lists the agenda items.
type agendaPage struct {
	baseView
	shell  *Shell
	id     string
	data   agenda.MeetingView
	scroll *widget.Scroll
	side   *widget.Scroll
	// editingAnswer is true while the user is changing their reply to the invitation.
	editingAnswer bool
	floorControls floorControls
	// cards caches the last card drawn for each item, so that only changed items are rebuilt. An agenda may have 200
	// items.
	cards map[meeting.ItemID]agendaCard
}

// agendaCard is a cached item card and the data it was built from.
type agendaCard struct {
	row  agenda.ItemRow
	card fyne.CanvasObject
}

func newAgendaPage(s *Shell, id string) *agendaPage {
	s.actions.OpenMeeting(id)
	return &agendaPage{shell: s, id: id, scroll: newScroll(), side: newScroll(), floorControls: floorControls{shell: s, id: id}}
}

func (v *agendaPage) close() {
	v.shell.actions.MarkMeetingSeen(v.id)
	v.shell.actions.LeaveMeeting(v.id)
}

// model omits data that is invisible or changes too often: the seconds of the clock and per-page download progress.
func (v *agendaPage) model() any {
	if v.shell.shownModel == nil {
		v.cards = nil // the language, scale or theme may have changed
	}
	v.data = v.shell.actions.Meeting(v.id)
	m := v.data
	m.Now = m.Now.Truncate(time.Minute)
	m.Items = make([]agenda.ItemRow, len(v.data.Items))
	for i, row := range v.data.Items {
		m.Items[i] = quantizeItem(row)
	}
	return agendaModel{m, v.editingAnswer, v.floorControls.snapshot(), v.shell.actions.Questions(v.id).CanAsk, v.shell.actions.AssistanceRequests(v.id), v.shell.actions.Announcements(v.id)}
}

// quantizeItem rounds the used time and download progress of an item to the precision shown on screen.
func quantizeItem(i agenda.ItemRow) agenda.ItemRow {
	i.Used = i.Used.Truncate(time.Minute)
	i.Documents = quantizeProgress(i.Documents)
	return i
}

type agendaModel struct {
	Meeting   agenda.MeetingView
	Answering bool
	Speaking  floorState
	Questions bool
	Calls     requests.View
	Notices   []requests.Announcement
}

// quantizeProgress rounds download progress to quarters, because redrawing for every page would cost more than loading
// the page.
func quantizeProgress(docs []agenda.DocumentRow) []agenda.DocumentRow {
	out := make([]agenda.DocumentRow, len(docs))
	copy(out, docs)
	for i := range out {
		if l := out[i].Progress; l.Pages > 0 {
			out[i].Progress = session.DownloadProgress{Ready: l.Ready * 4 / l.Pages, Pages: 4}
		}
	}
	return out
}

func (v *agendaPage) name() string { return joinWithDots(v.roleLabel(), v.data.Title) }

// roleLabel returns the label of the user's highest role in the meeting.
func (v *agendaPage) roleLabel() string {
	switch {
	case !v.data.Exists:
		return ""
	case v.data.Me.Has(meeting.Projector):
		return i18n.T("role.projector")
	case v.data.Me.Has(meeting.Chair):
		return i18n.T("role.chair")
	case v.data.Me.Has(meeting.Secretary):
		return i18n.T("role.secretary")
	case v.data.Me.Has(meeting.Guest):
		return i18n.T("role.guest")
	case v.data.Me.Member:
		return i18n.T("role.member")
	}
	return i18n.T("role.delegate")
}

func (v *agendaPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("meetings.title"), v.shell.pop, "", v.topBarButtons()...)
	if !v.data.Exists {
		return widget.Frame(top, scrollBody(v.scroll, listWidth, v.placeholder()...), nil)
	}
	return widget.Frame(top, newResponsive(func(wide bool) fyne.CanvasObject {
		if wide {
			return withSidebar(widget.WithNotices(scrollBody(v.scroll, 1200, v.buildList(24)...), bannerStack(v.banners())), v.sidebar(), sideWidth)
		}
		list, foot := slices.Concat(v.buildList(0), v.presenterPanels(), v.serviceCards()), v.participationButtons()
		for _, b := range v.consoleButtons() {
			if b.Kind() == widget.Filled {
				foot = append(foot, b)
			} else {
				list = append(list, b)
			}
		}
		if v.shell.isTinyWidth() {
			// A footer would leave no space for the list.
			return scrollBody(v.scroll, 1200, append(append(foot, v.banners()...), list...)...)
		}
		return widget.Frame(nil, widget.WithNotices(scrollBody(v.scroll, 1200, list...), bannerStack(v.banners())), buttonFooter(foot))
	}), nil)
}

// topBarButtons returns the search button, if the meeting has documents, and the user button.
func (v *agendaPage) topBarButtons() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if v.data.Status.Documents > 0 {
		word := i18n.T("common.search")
		if v.shell.isTinyWidth() {
			word = ""
		}
		out = append(out, widget.NewIconButton(icons.Search, word, v.openSearch).WithLabelBeside())
	}
	return append(out, v.shell.userButton())
}

func (v *agendaPage) openSearch() {
	f := newSearchScreen(v.shell, v.id)
	v.shell.push(f)
	f.finder.focus()
}

// statusChips returns chips for the meeting phase, download progress and connection state.
func (v *agendaPage) statusChips() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	st := v.data.Status
	if v.data.Exists {
		kind := widget.ChipNeutral
		switch v.data.Phase {
		case meeting.Open:
			kind = widget.ChipLive
		case meeting.Draft, meeting.Paused, meeting.Adjourned:
			kind = widget.ChipNotice
		}
		word := i18n.T(v.data.PhaseKey)
		if !v.data.Resumes.IsZero() {
			word = i18n.T("meetings.paused_until", i18n.Clock(v.data.Resumes.Local()))
		}
		out = append(out, widget.NewChip(word, kind))
	}
	switch {
	case st.Documents > 0 && st.Ready >= st.Documents:
		out = append(out, widget.NewChip(i18n.N("state.loaded", st.Documents), widget.ChipNeutral).WithIcon(icons.Check))
	case st.Documents > 0 && st.Link == session.Live:
		out = append(out, widget.NewChip(i18n.T("state.loading_of", st.Ready+1, st.Documents), widget.ChipNeutral).WithIcon(icons.Download))
	}
	if chip := connectionChip(st); chip != nil && st.Link == session.Connecting {
		out = append(out, chip)
	}
	return out
}

// placeholder returns the content shown while the meeting is loading or unavailable.
func (v *agendaPage) placeholder() []fyne.CanvasObject {
	out := v.shell.statusBanners(v.data.Status)
	switch {
	case v.data.UnavailableCode != "":
		leave := widget.NewButton(i18n.T("meetings.title"), widget.Outlined, v.shell.pop)
		return append(out, widget.EmptyState(icons.Calendar, i18n.T("agenda.gone"), i18n.Refusal(v.data.UnavailableCode), leave))
	case v.data.Status.Link == session.Offline:
		return append(out, widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("meetings.offline_help"), nil))
	}
	return append(out, widget.EmptyState(icons.Calendar, i18n.T("common.loading"), "", nil))
}

// buildList returns the meeting header and the item cards. The documents of the current item are indented below it.
func (v *agendaPage) buildList(indent float32) []fyne.CanvasObject {
	m := v.data
	chairText := ""
	if m.Presiding != "" {
		chairText = i18n.T("meetings.chair", m.Presiding)
	}
	out := []fyne.CanvasObject{widget.NewText(m.Title, widget.StyleTitle)}
	if sub := joinWithDots(formatSchedule(m.Starts, m.Ends), m.Place, chairText); sub != "" {
		out = append(out, widget.NewText(sub, widget.StyleSecondary.Colored(theme.Secondary)))
	}
	out = append(out, widget.Inset(0, 4, widget.Flow(8, v.statusChips()...)))
	for _, p := range []fyne.CanvasObject{v.checkInPanel(), v.answerPanel(), v.attendanceCard(), v.reportsCard()} {
		if p != nil {
			out = append(out, p)
		}
	}
	if len(m.Items) == 0 {
		out = append(out, widget.EmptyState(icons.List, i18n.T("agenda.empty"), "", nil))
	}
	cards := make(map[meeting.ItemID]agendaCard, len(m.Items))
	for _, i := range m.Items {
		c := v.cards[i.ID]
		if row := quantizeItem(i); c.card == nil || !reflect.DeepEqual(c.row, row) {
			c = agendaCard{row, v.itemCard(i)}
		}
		cards[i.ID] = c
		if i.Parent == "" {
			out = append(out, c.card)
		} else {
			out = append(out, widget.Indent(subItemIndent, c.card))
		}
		for _, vote := range i.Votes {
			out = append(out, widget.Inset(indent, 0, voteCard(vote, func() { v.shell.openVote(vote.VoteRef) })))
		}
		if line := v.shell.conclusionCard(v.id, i); line != nil {
			out = append(out, widget.Inset(indent, 0, line))
		}
		if i.Current && len(i.Documents) > 1 {
			for _, d := range i.Documents {
				out = append(out, widget.Inset(indent, 0, documentCard(d, func() { v.openDocument(d) })))
			}
		}
	}
	v.cards = cards
	return out
}

// banners returns the banners for the connection, the user's speaking turn, announcements, and a running item that the
// user may not see.
func (v *agendaPage) banners() []fyne.CanvasObject {
	out := v.shell.statusBanners(v.data.Status)
	if mine := v.floorControls.banner(); mine != nil {
		out = append(out, mine)
	}
	if n := v.shell.announcementBanner(v.id); n != nil {
		out = append(out, n)
	}
	if v.data.RestrictedNow {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("state.restricted_now"), "", nil))
	}
	return out
}

// subItemIndent is the indentation of a sub-item relative to its parent.
const subItemIndent = 28

func (v *agendaPage) itemCard(i agenda.ItemRow) fyne.CanvasObject {
	var tap func()
	if i.Readable && len(i.Documents) > 0 {
		tap = func() { v.openItem(i) }
	}
	return widget.NewCard(widget.CardData{
		Badge: widget.Badge{Text: i.Number, Done: i.State == meeting.Done, Current: i.Current}, Title: itemTitle(i), Subtitle: itemSubtitle(i),
		Chips: itemChips(i), Selected: i.Current, Chevron: tap != nil}, tap)
}

// itemTitle returns the title of an item, or a neutral placeholder if the title is hidden from the user.
func itemTitle(i agenda.ItemRow) string {
	if i.Title == "" {
		return i18n.T(i.TitleKey)
	}
	return i.Title
}

// itemSubtitle returns the unit, reporter, duration and document count of an item on one line.
func itemSubtitle(i agenda.ItemRow) string {
	var docs, timeText string
	if i.Readable && len(i.Documents) > 0 {
		docs = i18n.N("agenda.documents", len(i.Documents))
	}
	planned, used := int(i.Planned/time.Minute), int(i.Used/time.Minute)
	switch {
	case planned > 0 && used > 0:
		timeText = i18n.T("agenda.minutes_used", used, planned)
	case planned > 0:
		timeText = i18n.T("agenda.minutes", planned)
	}
	return joinWithDots(i.Unit, i.Reporter, timeText, docs, i.Reason)
}

func itemChips(i agenda.ItemRow) []*widget.Chip {
	var out []*widget.Chip
	if i.Restricted && i.Title != "" {
		out = append(out, widget.NewChip(i18n.T("state.restricted"), widget.ChipNotice).WithIcon(icons.Lock))
	}
	switch {
	case i.New:
		out = append(out, widget.NewChip(i18n.T("toread.new"), widget.ChipNotice))
	case i.AddedLate:
		out = append(out, widget.NewChip(i18n.T("toread.late"), widget.ChipNeutral))
	}
	renewed := slices.IndexFunc(i.Documents, agenda.DocumentRow.HasUnreadVersion)
	if renewed >= 0 && !(i.Current && len(i.Documents) > 1) {
		out = append(out, progressChips(i.Documents[renewed], false)...)
	}
	switch i.State {
	case meeting.Running:
		out = append(out, widget.NewChip(i18n.T(i.StateKey), widget.ChipAccent))
		if i.Overtime {
			out = append(out, widget.NewChip(i18n.T("agenda.late", max(int((i.Used-i.Planned)/time.Minute), 1)), widget.ChipNotice).WithIcon(icons.Clock))
		}
	case meeting.Suspended, meeting.Postponed, meeting.Withdrawn:
		out = append(out, widget.NewChip(i18n.T(i.StateKey), widget.ChipNeutral))
	}
	ready := 0
	for _, d := range i.Documents {
		if d.Progress.Complete() {
			ready++
		}
	}
	if n := len(i.Documents); i.Readable && n > 0 && ready < n && !(i.Current && n > 1) {
		out = append(out, widget.NewChip(i18n.T("agenda.loaded_of", ready, n), widget.ChipNeutral).WithIcon(icons.Download))
	}
	return out
}

// documentCard builds the card of a document, including its download progress.
func documentCard(d agenda.DocumentRow, tap func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: d.Title, Subtitle: joinWithDots(d.Kind, i18n.N("agenda.pages", d.Pages), progressText(d)), Chevron: true}
	data.Chips = progressChips(d, false)
	if d.PresentedPage > 0 {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("reader.presenter_on", d.PresentedPage), widget.ChipAccent))
		data.Selected = true
	}
	if d.AddedAfterClose {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("agenda.afterwards"), widget.ChipNotice))
	}
	switch {
	case d.Progress.Complete():
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("agenda.on_device"), widget.ChipNeutral).WithIcon(icons.Check))
	case d.Progress.Ready > 0:
		data.Chips = append(data.Chips, widget.NewChip(i18n.T("agenda.loading_pages", strconv.Itoa(d.Progress.Ready), strconv.Itoa(d.Progress.Pages)), widget.ChipNeutral).WithIcon(icons.Download))
	}
	return widget.NewCard(data, tap)
}

// openItem opens the only document of an item, or lists its documents if it has several.
func (v *agendaPage) openItem(i agenda.ItemRow) {
	if len(i.Documents) == 1 {
		v.openDocument(i.Documents[0])
		return
	}
	v.shell.push(newItemPage(v.shell, v.id, i.ID))
}

func (v *agendaPage) openDocument(d agenda.DocumentRow) { v.shell.openDocument(v.id, d) }

// openDocument opens a document at the presented page if it is being presented, otherwise at the last page read.
func (s *Shell) openDocument(id string, d agenda.DocumentRow) {
	if d.PresentedPage > 0 {
		s.actions.BackToPresenter(id)
	} else if code := s.actions.OpenDocument(id, d.Item, d.ID, 0, s.actions.LastPage(id, d.Item, d.ID)); code != "" {
		s.showResult(code)
		return
	}
	s.push(newReaderPage(s, id))
	if d.HasUnreadVersion() {
		s.toast.show(i18n.T("toread.opened_new", d.ReadPage))
	}
}

// openPresentedPage opens the reader at the page being presented.
func (s *Shell) openPresentedPage(id string) {
	s.actions.BackToPresenter(id)
	s.push(newReaderPage(s, id))
}

// presenterPanels returns the panel that shows who is presenting what, if any.
func (v *agendaPage) presenterPanels() []fyne.CanvasObject {
	p := v.data.Presenting
	var objects []fyne.CanvasObject
	switch {
	case v.data.RestrictedNow:
		return nil
	case p.Presenter != "" || p.Document != "":
		objects = append(objects, widget.NewText(i18n.T("agenda.presenting_now"), widget.StyleSecondary.Colored(theme.Secondary)))
		if p.Presenter != "" {
			objects = append(objects, widget.NewText(p.Presenter, widget.StyleStrong))
		}
		if p.Document != "" {
			objects = append(objects, widget.NewText(i18n.T("agenda.presenting_what", p.Document, p.Position.Place.Page, p.Pages), widget.StyleSecondary))
		}
	case v.data.Phase == meeting.Open:
		objects = append(objects, widget.NewText(i18n.T("presenter.nobody"), widget.StyleSecondary.Colored(theme.Secondary)))
	case v.data.Phase == meeting.Published:
		objects = append(objects, widget.NewText(i18n.T("projector.waiting"), widget.StyleSecondary.Colored(theme.Secondary)))
	}
	if len(objects) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.NewPanel(widget.Column(6, objects...))}
}

// presentedPageButton returns the button that opens the presented page, if there is one.
func (v *agendaPage) presentedPageButton() []fyne.CanvasObject {
	if v.data.Presenting.Position.IsZero() || v.data.RestrictedNow {
		return nil
	}
	b := widget.NewButton(i18n.T("agenda.enter_presented"), widget.Filled, func() { v.shell.openPresentedPage(v.id) }).WithHeight(widget.HeightLarge)
	if !v.shell.isTinyWidth() {
		b.SetIcon(icons.BookOpen)
	}
	return []fyne.CanvasObject{b}
}

// participationButtons returns the buttons to follow the presenter, request the floor and ask a question.
func (v *agendaPage) participationButtons() []fyne.CanvasObject {
	out := v.presentedPageButton()
	if speak := v.floorControls.button(); speak != nil {
		out = append(out, speak)
	}
	if v.shell.actions.Questions(v.id).CanAsk {
		out = append(out, widget.NewButton(i18n.T("question.ask"), widget.Outlined, func() { v.shell.push(newQuestionsPage(v.shell, v.id)) }).WithHeight(widget.HeightLarge).WithIcon(icons.Send))
	}
	return out
}

// primaryConsole returns the role whose console is the user's next step, or "" if there is none. Before a sitting
// opens there is no presented page: the secretary prepares the sitting and the chair opens it.
func (v *agendaPage) primaryConsole() meeting.Role {
	c := v.shell.options.Consoles
	switch {
	case v.data.Phase != meeting.Draft && v.data.Phase != meeting.Published && v.data.Phase != meeting.Adjourned:
		return ""
	case v.data.IsSecretary && c.Desk != nil && v.data.Phase == meeting.Draft:
		return meeting.Secretary
	case v.data.IsChair && c.Chair != nil:
		return meeting.Chair
	case v.data.IsSecretary && c.Desk != nil && v.data.Phase == meeting.Published:
		return meeting.Secretary
	}
	return ""
}

// consoleButtons returns the buttons that open the chair's and the secretary's consoles.
func (v *agendaPage) consoleButtons() []*widget.Button {
	var out []*widget.Button
	c := v.shell.options.Consoles
	main := v.primaryConsole()
	kind := func(of meeting.Role) widget.ButtonKind {
		if of == main {
			return widget.Filled
		}
		return widget.Outlined
	}
	if v.data.IsChair && c.Chair != nil {
		out = append(out, widget.NewButton(i18n.T("chair.title"), kind(meeting.Chair), func() { v.shell.openChairConsole(v.id) }).WithHeight(widget.HeightLarge).WithIcon(icons.LayoutGrid))
	}
	if v.data.IsSecretary && c.Desk != nil {
		out = append(out, widget.NewButton(i18n.T("desk.title"), kind(meeting.Secretary), func() { v.shell.openSecretaryConsole(v.id) }).WithHeight(widget.HeightLarge).WithIcon(icons.Pencil))
	}
	return out
}

func (v *agendaPage) sidebar() fyne.CanvasObject {
	buttons := v.participationButtons()
	for _, b := range v.consoleButtons() {
		buttons = append(buttons, b)
	}
	setScrollContent(v.side, widget.Inset(16, 20, widget.Column(theme.Gap, append(v.presenterPanels(), v.serviceCards()...)...)))
	return widget.Frame(nil, v.side, buttonFooter(buttons))
}

// buttonFooter stacks buttons vertically for the bottom edge. It returns nil if there are none.
func buttonFooter(buttons []fyne.CanvasObject) fyne.CanvasObject {
	if len(buttons) == 0 {
		return nil
	}
	return widget.Inset(16, 12, widget.Column(10, buttons...))
}
