package screen

import (
	"reflect"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/calling"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

// agenda is a participant's start in a meeting.
type agendaPage struct {
	still
	shell  *Shell
	id     string
	seen   agenda.MeetingView
	scroll *widget.Scroll
	side   *widget.Scroll
	// answering: what was said about coming is being changed.
	answering bool
	speaking  speakPart
	// cards are the items' as they were drawn last: of two hundred items one changes at a time, and it alone is drawn anew.
	cards map[meeting.ItemID]agendaCard
}

// agendaCard is an item's card, and what it shows.
type agendaCard struct {
	row  agenda.ItemRow
	card fyne.CanvasObject
}

func newAgenda(s *Shell, id string) *agendaPage {
	s.act.OpenMeeting(id)
	return &agendaPage{shell: s, id: id, scroll: newScroll(), side: newScroll(), speaking: speakPart{shell: s, id: id}}
}

func (v *agendaPage) close() {
	v.shell.act.MarkMeetingSeen(v.id)
	v.shell.act.LeaveMeeting(v.id)
}

// model leaves out what changes without being seen, or too often: the running clock below a minute, every single page that comes in.
func (v *agendaPage) model() any {
	if v.shell.shown == nil {
		v.cards = nil // drawn in another language, size or colour
	}
	v.seen = v.shell.act.Meeting(v.id)
	m := v.seen
	m.Now = m.Now.Truncate(time.Minute)
	m.Items = make([]agenda.ItemRow, len(v.seen.Items))
	for i, row := range v.seen.Items {
		m.Items[i] = coarseItem(row)
	}
	return agendaModel{m, v.answering, v.speaking.look(), v.shell.act.Questions(v.id).CanAsk, v.shell.act.AssistanceRequests(v.id), v.shell.act.Announcements(v.id)}
}

// coarseItem is what of an item is seen.
func coarseItem(i agenda.ItemRow) agenda.ItemRow {
	i.Used = i.Used.Truncate(time.Minute)
	i.Documents = coarse(i.Documents)
	return i
}

type agendaModel struct {
	Meeting   agenda.MeetingView
	Answering bool
	Speaking  speakLook
	Questions bool
	Calls     calling.View
	Notices   []calling.Announcement
}

// coarse brings what is loaded of documents to quarters: drawing a screen for every page would cost more than the page.
func coarse(docs []agenda.DocumentRow) []agenda.DocumentRow {
	out := make([]agenda.DocumentRow, len(docs))
	copy(out, docs)
	for i := range out {
		if l := out[i].Progress; l.Pages > 0 {
			out[i].Progress = session.DownloadProgress{Ready: l.Ready * 4 / l.Pages, Pages: 4}
		}
	}
	return out
}

func (v *agendaPage) name() string { return dotted(v.role(), v.seen.Title) }

// role is the person's part in the meeting, by its weightiest function.
func (v *agendaPage) role() string {
	switch {
	case !v.seen.Exists:
		return ""
	case v.seen.Me.Has(meeting.Projector):
		return words.T("role.projector")
	case v.seen.Me.Has(meeting.Chair):
		return words.T("role.chair")
	case v.seen.Me.Has(meeting.Secretary):
		return words.T("role.secretary")
	case v.seen.Me.Has(meeting.Guest):
		return words.T("role.guest")
	case v.seen.Me.Member:
		return words.T("role.member")
	}
	return words.T("role.delegate")
}

func (v *agendaPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("meetings.title"), v.shell.pop, "", v.trailing()...)
	if !v.seen.Exists {
		return widget.Frame(top, body(v.scroll, listWidth, v.missing()...), nil)
	}
	return widget.Frame(top, newAdaptive(func(wide bool) fyne.CanvasObject {
		if wide {
			return beside(widget.WithNotices(body(v.scroll, 1200, v.list(24)...), notices(v.notices())), v.sidePart(), sideWidth)
		}
		list, foot := slices.Concat(v.list(0), v.panels(), v.services()), v.taking()
		for _, b := range v.consoles() {
			if b.Kind() == widget.Filled {
				foot = append(foot, b)
			} else {
				list = append(list, b)
			}
		}
		if v.shell.tiny() {
			// A foot would leave nothing of the list.
			return body(v.scroll, 1200, append(append(foot, v.notices()...), list...)...)
		}
		return widget.Frame(nil, widget.WithNotices(body(v.scroll, 1200, list...), notices(v.notices())), inFoot(foot))
	}), nil)
}

// trailing is the search over all documents, where there are any, and who is signed in.
func (v *agendaPage) trailing() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if v.seen.Status.Documents > 0 {
		word := words.T("common.search")
		if v.shell.tiny() {
			word = ""
		}
		out = append(out, widget.NewIconButton(icons.Search, word, v.search).WithLabelBeside())
	}
	return append(out, v.shell.meButton())
}

func (v *agendaPage) search() {
	f := newSearch(v.shell, v.id)
	v.shell.push(f)
	f.finder.focus()
}

// chips say in what state the meeting and its documents are.
func (v *agendaPage) chips() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	st := v.seen.Status
	if v.seen.Exists {
		kind := widget.ChipNeutral
		switch v.seen.Phase {
		case meeting.Open:
			kind = widget.ChipLive
		case meeting.Draft, meeting.Paused, meeting.Adjourned:
			kind = widget.ChipNotice
		}
		word := words.T(v.seen.PhaseKey)
		if !v.seen.Resumes.IsZero() {
			word = words.T("meetings.paused_until", words.Clock(v.seen.Resumes.Local()))
		}
		out = append(out, widget.NewChip(word, kind))
	}
	switch {
	case st.Documents > 0 && st.Ready >= st.Documents:
		out = append(out, widget.NewChip(words.N("state.loaded", st.Documents), widget.ChipNeutral).WithIcon(icons.Check))
	case st.Documents > 0 && st.Link == session.Live:
		out = append(out, widget.NewChip(words.T("state.loading_of", st.Ready+1, st.Documents), widget.ChipNeutral).WithIcon(icons.Download))
	}
	if chip := linkChip(st); chip != nil && st.Link == session.Connecting {
		out = append(out, chip)
	}
	return out
}

// missing stands where the meeting has not come, or is not to be had.
func (v *agendaPage) missing() []fyne.CanvasObject {
	out := v.shell.stateBanners(v.seen.Status)
	switch {
	case v.seen.UnavailableCode != "":
		leave := widget.NewButton(words.T("meetings.title"), widget.Outlined, v.shell.pop)
		return append(out, widget.EmptyState(icons.Calendar, words.T("agenda.gone"), words.Refusal(v.seen.UnavailableCode), leave))
	case v.seen.Status.Link == session.Offline:
		return append(out, widget.EmptyState(icons.CloudOff, words.T("state.offline_short"), words.T("meetings.offline_help"), nil))
	}
	return append(out, widget.EmptyState(icons.Calendar, words.T("common.loading"), "", nil))
}

// list is the head and the items; the documents of the running one stand below it, indented.
func (v *agendaPage) list(indent float32) []fyne.CanvasObject {
	m := v.seen
	chair := ""
	if m.Presiding != "" {
		chair = words.T("meetings.chair", m.Presiding)
	}
	out := []fyne.CanvasObject{widget.NewText(m.Title, widget.StyleTitle)}
	if sub := dotted(when(m.Starts, m.Ends), m.Place, chair); sub != "" {
		out = append(out, widget.NewText(sub, widget.StyleSecondary.Colored(theme.Secondary)))
	}
	out = append(out, widget.Inset(0, 4, widget.Flow(8, v.chips()...)))
	for _, p := range []fyne.CanvasObject{v.checkInPanel(), v.answerPanel(), v.attendanceCard(), v.papersCard()} {
		if p != nil {
			out = append(out, p)
		}
	}
	if len(m.Items) == 0 {
		out = append(out, widget.EmptyState(icons.List, words.T("agenda.empty"), "", nil))
	}
	cards := make(map[meeting.ItemID]agendaCard, len(m.Items))
	for _, i := range m.Items {
		c := v.cards[i.ID]
		if row := coarseItem(i); c.card == nil || !reflect.DeepEqual(c.row, row) {
			c = agendaCard{row, v.itemCard(i)}
		}
		cards[i.ID] = c
		if i.Parent == "" {
			out = append(out, c.card)
		} else {
			out = append(out, widget.Indent(subItem, c.card))
		}
		for _, vote := range i.Votes {
			out = append(out, widget.Inset(indent, 0, voteLine(vote, func() { v.shell.openVote(vote.VoteRef) })))
		}
		if line := v.shell.conclusionLine(v.id, i); line != nil {
			out = append(out, widget.Inset(indent, 0, line))
		}
		if i.Current && len(i.Documents) > 1 {
			for _, d := range i.Documents {
				out = append(out, widget.Inset(indent, 0, documentCard(d, func() { v.read(d) })))
			}
		}
	}
	v.cards = cards
	return out
}

// notices tell of the connection, and that the room is at something this person does not see.
func (v *agendaPage) notices() []fyne.CanvasObject {
	out := v.shell.stateBanners(v.seen.Status)
	if mine := v.speaking.banner(); mine != nil {
		out = append(out, mine)
	}
	if n := v.shell.noticeBanner(v.id); n != nil {
		out = append(out, n)
	}
	if v.seen.RestrictedNow {
		out = append(out, widget.NewBanner(widget.BannerNotice, words.T("state.restricted_now"), "", nil))
	}
	return out
}

// subItem is how far a sub-item stands behind its item.
const subItem = 28

func (v *agendaPage) itemCard(i agenda.ItemRow) fyne.CanvasObject {
	var tap func()
	if i.Readable && len(i.Documents) > 0 {
		tap = func() { v.open(i) }
	}
	return widget.NewCard(widget.CardData{
		Badge: widget.Badge{Text: i.Number, Done: i.State == meeting.Done, Current: i.Current}, Title: itemTitle(i), Subtitle: itemFacts(i),
		Chips: itemChips(i), Selected: i.Current, Chevron: tap != nil}, tap)
}

// itemTitle is the item's own title, or the neutral words where it is not for this person.
func itemTitle(i agenda.ItemRow) string {
	if i.Title == "" {
		return words.T(i.TitleKey)
	}
	return i.Title
}

// itemFacts are unit, reporter, time and documents of an item in one line.
func itemFacts(i agenda.ItemRow) string {
	var docs, minutes string
	if i.Readable && len(i.Documents) > 0 {
		docs = words.N("agenda.documents", len(i.Documents))
	}
	planned, used := int(i.Planned/time.Minute), int(i.Used/time.Minute)
	switch {
	case planned > 0 && used > 0:
		minutes = words.T("agenda.minutes_used", used, planned)
	case planned > 0:
		minutes = words.T("agenda.minutes", planned)
	}
	return dotted(i.Unit, i.Reporter, minutes, docs, i.Reason)
}

func itemChips(i agenda.ItemRow) []*widget.Chip {
	var out []*widget.Chip
	if i.Restricted && i.Title != "" {
		out = append(out, widget.NewChip(words.T("state.restricted"), widget.ChipNotice).WithIcon(icons.Lock))
	}
	switch {
	case i.New:
		out = append(out, widget.NewChip(words.T("toread.new"), widget.ChipNotice))
	case i.AddedLate:
		out = append(out, widget.NewChip(words.T("toread.late"), widget.ChipNeutral))
	}
	renewed := slices.IndexFunc(i.Documents, agenda.DocumentRow.HasUnreadVersion)
	if renewed >= 0 && !(i.Current && len(i.Documents) > 1) {
		out = append(out, progressChips(i.Documents[renewed], false)...)
	}
	switch i.State {
	case meeting.Running:
		out = append(out, widget.NewChip(words.T(i.StateKey), widget.ChipAccent))
		if i.Overtime {
			out = append(out, widget.NewChip(words.T("agenda.late", max(int((i.Used-i.Planned)/time.Minute), 1)), widget.ChipNotice).WithIcon(icons.Clock))
		}
	case meeting.Suspended, meeting.Postponed, meeting.Withdrawn:
		out = append(out, widget.NewChip(words.T(i.StateKey), widget.ChipNeutral))
	}
	ready := 0
	for _, d := range i.Documents {
		if d.Progress.Complete() {
			ready++
		}
	}
	if n := len(i.Documents); i.Readable && n > 0 && ready < n && !(i.Current && n > 1) {
		out = append(out, widget.NewChip(words.T("agenda.loaded_of", ready, n), widget.ChipNeutral).WithIcon(icons.Download))
	}
	return out
}

// documentCard is a document with how much of it is on the device.
func documentCard(d agenda.DocumentRow, tap func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: d.Title, Subtitle: dotted(d.Kind, words.N("agenda.pages", d.Pages), progressText(d)), Chevron: true}
	data.Chips = progressChips(d, false)
	if d.PresentedPage > 0 {
		data.Chips = append(data.Chips, widget.NewChip(words.T("reader.presenter_on", d.PresentedPage), widget.ChipAccent))
		data.Selected = true
	}
	if d.AddedAfterClose {
		data.Chips = append(data.Chips, widget.NewChip(words.T("agenda.afterwards"), widget.ChipNotice))
	}
	switch {
	case d.Progress.Complete():
		data.Chips = append(data.Chips, widget.NewChip(words.T("agenda.on_device"), widget.ChipNeutral).WithIcon(icons.Check))
	case d.Progress.Ready > 0:
		data.Chips = append(data.Chips, widget.NewChip(words.T("agenda.loading_pages", strconv.Itoa(d.Progress.Ready), strconv.Itoa(d.Progress.Pages)), widget.ChipNeutral).WithIcon(icons.Download))
	}
	return widget.NewCard(data, tap)
}

// open reads an item's only document at once, and shows several to choose from.
func (v *agendaPage) open(i agenda.ItemRow) {
	if len(i.Documents) == 1 {
		v.read(i.Documents[0])
		return
	}
	v.shell.push(newItem(v.shell, v.id, i.ID))
}

func (v *agendaPage) read(d agenda.DocumentRow) { v.shell.read(v.id, d) }

// read opens a document where the presenter is in it, else where it was read last.
func (s *Shell) read(id string, d agenda.DocumentRow) {
	if d.PresentedPage > 0 {
		s.act.BackToPresenter(id)
	} else if code := s.act.OpenDocument(id, d.Item, d.ID, 0, s.act.LastPage(id, d.Item, d.ID)); code != "" {
		s.refused(code)
		return
	}
	s.push(newReader(s, id))
	if d.HasUnreadVersion() {
		s.note.show(words.T("toread.opened_new", d.ReadPage))
	}
}

// enterPresented goes to the page the room is on.
func (s *Shell) enterPresented(id string) {
	s.act.BackToPresenter(id)
	s.push(newReader(s, id))
}

// panels tell what runs now.
func (v *agendaPage) panels() []fyne.CanvasObject {
	p := v.seen.Presenting
	var objects []fyne.CanvasObject
	switch {
	case v.seen.RestrictedNow:
		return nil
	case p.Presenter != "" || p.Document != "":
		objects = append(objects, widget.NewText(words.T("agenda.presenting_now"), widget.StyleSecondary.Colored(theme.Secondary)))
		if p.Presenter != "" {
			objects = append(objects, widget.NewText(p.Presenter, widget.StyleStrong))
		}
		if p.Document != "" {
			objects = append(objects, widget.NewText(words.T("agenda.presenting_what", p.Document, p.Position.Place.Page, p.Pages), widget.StyleSecondary))
		}
	case v.seen.Phase == meeting.Open:
		objects = append(objects, widget.NewText(words.T("presenter.nobody"), widget.StyleSecondary.Colored(theme.Secondary)))
	case v.seen.Phase == meeting.Published:
		objects = append(objects, widget.NewText(words.T("projector.waiting"), widget.StyleSecondary.Colored(theme.Secondary)))
	}
	if len(objects) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.NewPanel(widget.Column(6, objects...))}
}

// enter leads to the presented page, if there is one.
func (v *agendaPage) enter() []fyne.CanvasObject {
	if v.seen.Presenting.Position.IsZero() || v.seen.RestrictedNow {
		return nil
	}
	b := widget.NewButton(words.T("agenda.enter_presented"), widget.Filled, func() { v.shell.enterPresented(v.id) }).WithHeight(widget.HeightLarge)
	if !v.shell.tiny() {
		b.SetIcon(icons.BookOpen)
	}
	return []fyne.CanvasObject{b}
}

// taking is how this person takes part in what runs: he reads along, and speaks.
func (v *agendaPage) taking() []fyne.CanvasObject {
	out := v.enter()
	if speak := v.speaking.button(); speak != nil {
		out = append(out, speak)
	}
	if v.shell.act.Questions(v.id).CanAsk {
		out = append(out, widget.NewButton(words.T("question.ask"), widget.Outlined, func() { v.shell.push(newQuestions(v.shell, v.id)) }).WithHeight(widget.HeightLarge).WithIcon(icons.Send))
	}
	return out
}

// mainConsole is the console that is this person's next step: before a sitting is opened there is no presented page to go to, the
// chair opens it and the secretary prepares it. "" where there is none.
func (v *agendaPage) mainConsole() meeting.Role {
	c := v.shell.options.Consoles
	switch {
	case v.seen.Phase != meeting.Draft && v.seen.Phase != meeting.Published && v.seen.Phase != meeting.Adjourned:
		return ""
	case v.seen.IsSecretary && c.Desk != nil && v.seen.Phase == meeting.Draft:
		return meeting.Secretary
	case v.seen.IsChair && c.Chair != nil:
		return meeting.Chair
	case v.seen.IsSecretary && c.Desk != nil && v.seen.Phase == meeting.Published:
		return meeting.Secretary
	}
	return ""
}

// consoles lead to the screens of those who run or prepare the meeting.
func (v *agendaPage) consoles() []*widget.Button {
	var out []*widget.Button
	c := v.shell.options.Consoles
	main := v.mainConsole()
	kind := func(of meeting.Role) widget.ButtonKind {
		if of == main {
			return widget.Filled
		}
		return widget.Outlined
	}
	if v.seen.IsChair && c.Chair != nil {
		out = append(out, widget.NewButton(words.T("chair.title"), kind(meeting.Chair), func() { v.shell.openChair(v.id) }).WithHeight(widget.HeightLarge).WithIcon(icons.LayoutGrid))
	}
	if v.seen.IsSecretary && c.Desk != nil {
		out = append(out, widget.NewButton(words.T("desk.title"), kind(meeting.Secretary), func() { v.shell.openDesk(v.id) }).WithHeight(widget.HeightLarge).WithIcon(icons.Pencil))
	}
	return out
}

func (v *agendaPage) sidePart() fyne.CanvasObject {
	buttons := v.taking()
	for _, b := range v.consoles() {
		buttons = append(buttons, b)
	}
	refill(v.side, widget.Inset(16, 20, widget.Column(theme.Gap, append(v.panels(), v.services()...)...)))
	return widget.Frame(nil, v.side, inFoot(buttons))
}

// inFoot puts buttons below each other at the lower edge.
func inFoot(buttons []fyne.CanvasObject) fyne.CanvasObject {
	if len(buttons) == 0 {
		return nil
	}
	return widget.Inset(16, 12, widget.Column(10, buttons...))
}
