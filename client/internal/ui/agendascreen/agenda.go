package agendascreen

import (
	"reflect"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/bar"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// Page is a participant's start screen in a meeting. It lists the agenda items.
type Page struct {
	shell.BaseView
	*Area
	MeetingID     string
	view          agenda.MeetingView
	scroll        *widget.Scroll
	sidebarScroll *widget.Scroll
	// isEditingInvitationReply is true while the user is changing their reply to the invitation.
	isEditingInvitationReply bool
	officialSection          display.Section
	floorControls            display.RequestToSpeakControls
	// cachedCardsByItem caches the last card drawn for each item, so that only changed items are rebuilt. An agenda
	// may have 200 items.
	cachedCardsByItem map[meeting.ItemID]cachedItemCard
}

// cachedItemCard is a cached item card and the data it was built from.
type cachedItemCard struct {
	row  agenda.ItemRow
	card fyne.CanvasObject
}

func newAgendaPage(a *Area, meetingID string) *Page {
	a.Device.OpenMeeting(meetingID)
	return &Page{Area: a, MeetingID: meetingID, scroll: pane.NewScroll(), sidebarScroll: pane.NewScroll(), floorControls: a.NewFloorControls(meetingID)}
}

// Close implements shell.View.
func (v *Page) Close() {
	v.Agenda.MarkMeetingSeen(v.MeetingID)
	v.Device.LeaveMeeting(v.MeetingID)
}

// Model returns the data that the page displays. It omits values that change too often: the seconds of the clock and
// the download progress of single pages.
func (v *Page) Model() any {
	if v.Shell.NeedsFullRedraw() {
		v.cachedCardsByItem = nil // the language, scale or theme may have changed
	}
	v.view = v.Agenda.Meeting(v.MeetingID)
	v.officialSection = v.OfficialSection(v.view)
	m := v.view
	m.Now = m.Now.Truncate(time.Minute)
	m.Items = make([]agenda.ItemRow, len(v.view.Items))
	for i, row := range v.view.Items {
		m.Items[i] = roundItemTimeAndProgress(row)
	}
	return agendaModel{m, v.officialSection.Model, v.isEditingInvitationReply, v.floorControls.Model(), v.Speakers.Questions(v.MeetingID).CanAsk, v.Requests.AssistanceRequests(v.MeetingID), v.Requests.Announcements(v.MeetingID), v.OverviewSection(v.MeetingID).Model,
		v.RollCall.CanRecuse(v.MeetingID)}
}

// roundItemTimeAndProgress rounds the used time and download progress of an item to the precision shown on screen.
func roundItemTimeAndProgress(i agenda.ItemRow) agenda.ItemRow {
	i.UsedTime = i.UsedTime.Truncate(time.Minute)
	i.Documents = display.RoundDownloadProgress(i.Documents)
	return i
}

type agendaModel struct {
	Meeting                  agenda.MeetingView
	OfficialDocuments        any
	IsEditingInvitationReply bool
	FloorControlsModel       any
	CanAskQuestion           bool
	AssistanceRequests       requests.View
	Announcements            []requests.Announcement
	Overview                 any
	CanRecuse                bool
}

// Title implements shell.View.
func (v *Page) Title() string { return display.JoinWithDots(v.roleLabel(), v.view.Title) }

// roleLabel returns the label of the user's highest role in the meeting.
func (v *Page) roleLabel() string {
	switch {
	case !v.view.Exists:
		return ""
	case v.view.Me.HasRole(meeting.Projector):
		return i18n.T("role.projector")
	case v.view.Me.HasRole(meeting.Chair):
		return i18n.T("role.chair")
	case v.view.Me.HasRole(meeting.Secretary):
		return i18n.T("role.secretary")
	case v.view.Me.IsGuest():
		return i18n.T("role.guest")
	case v.view.Me.Member:
		return i18n.T("role.member")
	}
	return i18n.T("role.delegate")
}

// Draw implements shell.View.
func (v *Page) Draw() fyne.CanvasObject {
	top := bar.NewHeader(bar.NormalHeight, i18n.T("meetings.title"), v.Shell.Pop, nil, v.topBarButtons()...)
	if !v.view.Exists {
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.buildLoadingPlaceholder()...), nil)
	}
	return widget.NewTopMiddleBottomLayout(top, pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		if wide {
			return pane.WithSidebar(widget.WithNotices(pane.FillScrollWithColumn(v.scroll, 1200, v.buildAgendaList(24)...), pane.BannerStack(v.buildBanners())), v.buildSidebar(), pane.SidebarWidth)
		}
		list, foot := slices.Concat(v.buildAgendaList(0), v.buildPresenterPanels(), v.buildServiceCallAndMinutesCards(), v.OverviewSection(v.MeetingID).Draw()), v.buildFollowAndSpeakButtons()
		for _, b := range v.buildConsoleButtons() {
			if b.Kind() == widget.ButtonFilled {
				foot = append(foot, b)
			} else {
				list = append(list, b)
			}
		}
		if v.Shell.IsTinyWidth() {
			// On a tiny screen, put the buttons inside the scrolling list. A fixed footer with the buttons would leave
			// no space for the list.
			return pane.FillScrollWithColumn(v.scroll, 1200, append(append(foot, v.buildBanners()...), list...)...)
		}
		return widget.NewTopMiddleBottomLayout(nil, widget.WithNotices(pane.FillScrollWithColumn(v.scroll, 1200, list...), pane.BannerStack(v.buildBanners())), pane.ButtonFooter(foot))
	}), nil)
}

// topBarButtons returns the search button, if the meeting has documents, and the user button.
func (v *Page) topBarButtons() []bar.Item {
	var out []bar.Item
	if v.view.Status.TotalDocuments > 0 {
		out = append(out, bar.NewItem(widget.NewIconButton(icons.Search, i18n.T("common.search"), v.StartSearch).WithLabelBeside()))
	}
	return append(out, bar.NewItem(v.UserButton()))
}

// StartSearch implements shell.SearchShortcutHandler.
func (v *Page) StartSearch() {
	v.OpenSearch(v.MeetingID)
}

// buildStatusChips returns chips for the meeting phase, download progress and connection state.
func (v *Page) buildStatusChips() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	st := v.view.Status
	if v.view.Exists {
		kind := widget.ChipNeutral
		if v.view.Phase == meeting.Open {
			kind = widget.ChipPositive
		}
		word := i18n.T(v.view.PhaseTranslationKey)
		if !v.view.BreakEndsAt.IsZero() {
			word = i18n.T("meetings.paused_until", datefmt.Time(v.view.BreakEndsAt.Local()))
		}
		out = append(out, widget.NewChip(word, kind))
	}
	switch {
	case st.TotalDocuments > 0 && st.CachedDocuments >= st.TotalDocuments:
		out = append(out, widget.NewChip(i18n.N("state.loaded", st.TotalDocuments), widget.ChipNeutral).WithIcon(icons.Check))
	case st.TotalDocuments > 0 && st.ConnState == session.ConnLive:
		out = append(out, widget.NewChip(i18n.T("state.loading_of", st.CachedDocuments+1, st.TotalDocuments), widget.ChipNeutral).WithIcon(icons.Download))
	}
	if chip := display.ConnectionChip(st); chip != nil && st.ConnState == session.ConnConnecting {
		out = append(out, chip)
	}
	return out
}

// buildLoadingPlaceholder returns the content shown while the meeting is loading or unavailable.
func (v *Page) buildLoadingPlaceholder() []fyne.CanvasObject {
	out := v.Shell.StatusBanners(v.view.Status)
	switch {
	case v.view.UnavailableErrorCode != "":
		leave := widget.NewButton(i18n.T("meetings.title"), widget.ButtonTinted, v.Shell.Pop)
		return append(out, widget.EmptyState(icons.Calendar, i18n.T("agenda.gone"), i18n.Refusal(v.view.UnavailableErrorCode), leave))
	case v.view.Status.ConnState == session.ConnOffline:
		return append(out, widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("meetings.offline_help"), nil))
	}
	return append(out, widget.EmptyState(icons.Calendar, i18n.T("common.loading"), "", nil))
}

// buildAgendaList returns the meeting header and the item cards. The documents of the current item are indented below
// it.
func (v *Page) buildAgendaList(indent float32) []fyne.CanvasObject {
	m := v.view
	chairText := ""
	if m.PresidingName != "" {
		chairText = i18n.T("meetings.chair", m.PresidingName)
	}
	out := []fyne.CanvasObject{widget.NewText(m.Title, widget.StyleTitle)}
	if sub := display.JoinWithDots(display.FormatSchedule(m.Starts, m.Ends), m.Place, chairText); sub != "" {
		out = append(out, widget.NewText(sub, widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	}
	out = append(out, widget.WithPadding(0, 4, widget.NewWrappingRow(8, v.buildStatusChips()...)))
	for _, p := range []fyne.CanvasObject{v.scheduleChangePanel(), v.checkInPanel(), v.buildInvitationReplyPanel(), v.attendanceCard(), v.reportsCard()} {
		if p != nil {
			out = append(out, p)
		}
	}
	out = append(out, v.officialSection.Draw()...)
	if len(m.Items) == 0 {
		out = append(out, widget.EmptyState(icons.List, i18n.T("agenda.empty"), "", nil))
	}
	cards := make(map[meeting.ItemID]cachedItemCard, len(m.Items))
	for _, i := range m.Items {
		c := v.cachedCardsByItem[i.ID]
		if row := roundItemTimeAndProgress(i); c.card == nil || !reflect.DeepEqual(c.row, row) {
			c = cachedItemCard{row, v.itemCard(i)}
		}
		cards[i.ID] = c
		if i.Parent == "" {
			out = append(out, c.card)
		} else {
			out = append(out, widget.Indent(subItemIndent, c.card))
		}
		for _, vote := range i.Votes {
			out = append(out, widget.WithPadding(indent, 0, voteCard(vote, func() { v.Shell.OpenVote(vote.VoteRef) })))
		}
		if line := v.ConclusionCard(v.MeetingID, i, m.Phase == meeting.Closed && m.CancellationReason == ""); line != nil {
			out = append(out, widget.WithPadding(indent, 0, line))
		}
		if i.IsCurrent && len(i.Documents) > 1 {
			for _, d := range i.Documents {
				out = append(out, widget.WithPadding(indent, 0, display.DocumentCard(d, func() { v.openDocument(d) })))
			}
		}
	}
	v.cachedCardsByItem = cards
	if v.RollCall.CanRecuse(v.MeetingID) {
		open := widget.NewButton(i18n.T("recusal.title"), widget.ButtonTinted, func() { v.OpenRecusals(v.MeetingID) })
		out = append(out, widget.NewWrappingRow(8, open))
	}
	return append(out, v.exportButton()...)
}

// buildBanners returns the banners that show the connection state, the user's turn to speak, and announcements. Another
// banner says when the agenda item in progress is hidden from the user.
func (v *Page) buildBanners() []fyne.CanvasObject {
	out := v.Shell.StatusBanners(v.view.Status)
	if mine := v.floorControls.Banner(); mine != nil {
		out = append(out, mine)
	}
	if n := v.AnnouncementBanner(v.MeetingID); n != nil {
		out = append(out, n)
	}
	if v.view.CurrentItemHidden {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("state.restricted_now"), "", nil))
	}
	return out
}

// subItemIndent is the indentation of a sub-item relative to its parent.
const subItemIndent = 28

// openItem opens the only document of an item, or lists its documents if it has several.
func (v *Page) openItem(i agenda.ItemRow) {
	if len(i.Documents) == 1 {
		v.openDocument(i.Documents[0])
		return
	}
	v.OpenItem(v.MeetingID, i.ID)
}

func (v *Page) openDocument(d agenda.DocumentRow) { v.OpenDocument(v.MeetingID, d) }

// buildPresenterPanels returns a panel that shows who is presenting and what is being presented. It returns no panel if
// there is no presentation.
func (v *Page) buildPresenterPanels() []fyne.CanvasObject {
	p := v.view.Presenting
	var objects []fyne.CanvasObject
	switch {
	case v.view.CurrentItemHidden:
		return nil
	case p.PresenterName != "" || p.DocumentTitle != "":
		objects = append(objects, widget.NewText(i18n.T("agenda.presenting_now"), widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
		if p.PresenterName != "" {
			objects = append(objects, widget.NewText(p.PresenterName, widget.StyleStrong))
		}
		if p.DocumentTitle != "" {
			objects = append(objects, widget.NewText(i18n.T("agenda.presenting_what", p.DocumentTitle, p.Position.Place.Page, p.PageCount), widget.StyleSecondary))
		}
	case v.view.Phase == meeting.Open:
		objects = append(objects, widget.NewText(i18n.T("presenter.nobody"), widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	case v.view.Phase == meeting.Published:
		objects = append(objects, widget.NewText(i18n.T("projector.waiting"), widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	}
	if len(objects) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.NewPanel(widget.Column(6, objects...))}
}

// presentedPageButton returns the button that opens the presented page, if there is one.
func (v *Page) presentedPageButton() []fyne.CanvasObject {
	if v.view.Presenting.Position.IsZero() || v.view.CurrentItemHidden {
		return nil
	}
	b := widget.NewButton(i18n.T("agenda.enter_presented"), widget.ButtonFilled, func() { v.OpenPresentedPage(v.MeetingID) }).WithHeight(widget.ButtonHeightLarge)
	if !v.Shell.IsTinyWidth() {
		b.SetIcon(icons.BookOpen)
	}
	return []fyne.CanvasObject{b}
}

// buildFollowAndSpeakButtons returns the buttons to follow the presenter, request the floor and ask a question.
func (v *Page) buildFollowAndSpeakButtons() []fyne.CanvasObject {
	out := v.presentedPageButton()
	if speak := v.floorControls.Button(); speak != nil {
		out = append(out, speak)
	}
	if v.Speakers.Questions(v.MeetingID).CanAsk {
		out = append(out, widget.NewButton(i18n.T("question.ask"), widget.ButtonTinted, func() { v.OpenQuestions(v.MeetingID) }).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Send))
	}
	return out
}

// roleOfConsoleToOpenNext returns the role (chair or secretary) whose control screen the user should open next, or "".
// Before the meeting opens, the secretary prepares it and the chair opens it.
func (v *Page) roleOfConsoleToOpenNext() meeting.Role {
	switch {
	case v.view.Phase != meeting.Draft && v.view.Phase != meeting.Published && v.view.Phase != meeting.Adjourned:
		return ""
	case v.view.IsSecretary && v.OpenSecretaryConsole != nil && v.view.Phase == meeting.Draft:
		return meeting.Secretary
	case v.view.IsChair && v.OpenChairConsole != nil:
		return meeting.Chair
	case v.view.IsSecretary && v.OpenSecretaryConsole != nil && v.view.Phase == meeting.Published:
		return meeting.Secretary
	}
	return ""
}

// buildConsoleButtons returns the buttons that open the chair's and the secretary's consoles.
func (v *Page) buildConsoleButtons() []*widget.Button {
	var out []*widget.Button
	main := v.roleOfConsoleToOpenNext()
	kind := func(of meeting.Role) widget.ButtonKind {
		if of == main {
			return widget.ButtonFilled
		}
		return widget.ButtonTinted
	}
	if v.view.IsChair && v.OpenChairConsole != nil {
		out = append(out, widget.NewButton(i18n.T("chair.title"), kind(meeting.Chair), func() { v.OpenChairConsole(v.MeetingID) }).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.LayoutGrid))
	}
	if v.view.IsSecretary && v.OpenSecretaryConsole != nil {
		out = append(out, widget.NewButton(i18n.T("desk.title"), kind(meeting.Secretary), func() { v.OpenSecretaryConsole(v.MeetingID) }).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Pencil))
	}
	return out
}

func (v *Page) buildSidebar() fyne.CanvasObject {
	buttons := v.buildFollowAndSpeakButtons()
	for _, b := range v.buildConsoleButtons() {
		buttons = append(buttons, b)
	}
	pane.SetScrollContent(v.sidebarScroll, widget.WithPadding(16, 20, widget.Column(theme.Gap, slices.Concat(v.buildPresenterPanels(), v.buildServiceCallAndMinutesCards(), v.OverviewSection(v.MeetingID).Draw())...)))
	return widget.NewTopMiddleBottomLayout(nil, v.sidebarScroll, pane.ButtonFooter(buttons))
}
