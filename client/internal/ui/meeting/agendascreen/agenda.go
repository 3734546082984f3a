package agendascreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/notescreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/requestscreen"
	"phonghop/client/internal/ui/sitting/speakscreen"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// Window widths at 100 % scale.
const (
	minSplitWidth      = 720 // from here, the selected item is beside the list
	minLargeCoverWidth = 1160
)

// Page is the one page of a meeting, for every role.
type Page struct {
	pane.LiveView
	shell.Env
	MeetingID string

	view  agenda.MeetingView
	polls []consultations.Row // of the selected item
	tab   Tab
	frame frameModel
	// section is the content of the tab. On the agenda it is the debate of the selected item.
	section       display.Section
	serviceCalls  display.Section
	points        display.Section
	notesSection  func() display.Section // nil until that tab is shown
	desk          *secretaryDesk         // nil unless the user is a secretary and the program has the desk
	floorControls *speakscreen.FloorControls
	overview      *speakscreen.Overview
	list          *itemList
	scroll        *widget.Scroll // of the selected item, or of another tab

	// chosenItem is the item that the user has selected. While it is "", the selection follows the sitting.
	chosenItem meeting.ItemID
	// openingItem is the item that was current when the page last came to the top.
	openingItem meeting.ItemID
	// showsItem is true while the selected item replaces the list in a narrow window.
	showsItem bool
	// followButton is the button that withFollowButton added in the last Draw, or nil.
	followButton *widget.Button
}

func newAgendaPage(env shell.Env, meetingID string) *Page {
	env.Device.OpenMeeting(meetingID)
	return &Page{
		Env:           env,
		MeetingID:     meetingID,
		list:          newItemList(),
		scroll:        pane.NewScroll(),
		floorControls: speakscreen.NewFloorControls(env, meetingID),
		overview:      speakscreen.NewOverview(env, meetingID),
	}
}

// Place implements shell.PlacedView.
func (v *Page) Place() shell.PlaceID { return shell.PlaceMeetings }

// Close implements pane.View.
func (v *Page) Close() {
	v.closeDesk()
	v.Agenda.MarkMeetingSeen(v.MeetingID)
	v.Device.LeaveMeeting(v.MeetingID)
}

// Back implements pane.View. It returns to the list of items from whatever replaces it in a narrow window.
func (v *Page) Back() bool {
	if !v.hasStepBack() {
		return false
	}
	v.chosenItem = ""
	v.ShowTab(TabAgenda)
	return true
}

func (v *Page) hasStepBack() bool {
	itemHidesList := v.showsItem && !v.Shell.FitsWidth(minSplitWidth)
	return itemHidesList || (v.tab != TabAgenda && v.Shell.IsCompact())
}

// pageModel is the model of a Page, unless a tab of the desk is shown. Those tabs redraw themselves, so only the frame is left.
type pageModel struct {
	frame           frameModel
	view            agenda.MeetingView // with rounded times and progress
	polls           []consultations.Row
	chosenItem      meeting.ItemID
	showsItem       bool
	section, points any
}

// frameModel is what the header and the notices show around any tab.
type frameModel struct {
	tab                       Tab
	title, bodyName, schedule string
	participantCount          int
	phase                     meeting.Phase
	phaseKey                  string
	cancellationReason        string
	breakEndsAt               time.Time
	isCurrentItemHidden       bool

	menuLabels                  []string
	announcements               []requests.Announcement
	serviceCalls, floorControls any
	desk                        deskModel // zero without the desk
}

// Model returns the data that the page displays. It omits values that change too often: the seconds of the clock and
// the download progress of single pages.
func (v *Page) Model() any {
	v.view = v.Agenda.Meeting(v.MeetingID)
	v.refreshDesk()
	if v.deskTab() != nil {
		v.loadFrame()
		return v.frame
	}
	if v.Shell.NeedsFullRedraw() {
		v.list.forgetCards() // the language, scale or theme may have changed
	}

	if id := currentOrNextItem(v.view).ID; id != v.openingItem && (v.openingItem == "" || v.Shell.NeedsFullRedraw()) {
		v.openingItem = id
		v.list.reveal(v.SelectedItem().ID)
	}

	v.section = v.tabSection()
	v.points = notescreen.PointsSection(v.Env, v.MeetingID, v.SelectedItem().ID)
	v.polls = v.Consultations.OfItem(meeting.Subject{Meeting: v.MeetingID, Item: v.SelectedItem().ID})

	m := v.view
	m.Now = time.Time{}

	m.Items = make([]agenda.ItemRow, len(v.view.Items))
	for i, row := range v.view.Items {
		m.Items[i] = roundItemTimeAndProgress(row)
	}

	v.loadFrame()
	return pageModel{
		frame:      v.frame,
		view:       m,
		polls:      v.polls,
		chosenItem: v.chosenItem,
		showsItem:  v.showsItem,
		section:    v.section.Model,
		points:     v.points.Model,
	}
}

func (v *Page) loadFrame() {
	m := v.view
	v.serviceCalls = requestscreen.PendingCallsSection(v.Env, v.MeetingID)
	v.frame = frameModel{
		tab:                 v.tab,
		title:               m.Title,
		bodyName:            m.BodyName,
		schedule:            scheduleText(m),
		participantCount:    m.ParticipantCount,
		phase:               m.Phase,
		phaseKey:            m.PhaseTranslationKey,
		cancellationReason:  m.CancellationReason,
		breakEndsAt:         m.BreakEndsAt,
		isCurrentItemHidden: m.CurrentItemHidden,
		announcements:       v.Requests.Announcements(v.MeetingID),
		serviceCalls:        v.serviceCalls.Model,
		floorControls:       v.floorControls.Model(),
		desk:                v.loadDesk(),
	}

	for _, item := range v.menu() {
		v.frame.menuLabels = append(v.frame.menuLabels, item.Label)
	}
}

// currentOrNextItem returns the running item, or else the next one, or else the first that the user may read. It is zero for an
// empty agenda.
func currentOrNextItem(m agenda.MeetingView) agenda.ItemRow {
	if len(m.Items) == 0 {
		return agenda.ItemRow{}
	}

	at := slices.IndexFunc(m.Items, func(i agenda.ItemRow) bool { return i.IsCurrent })
	if at < 0 && m.Phase != meeting.Closed {
		at = slices.IndexFunc(m.Items, func(i agenda.ItemRow) bool {
			return i.CanReadDocuments && (i.State == meeting.Waiting || i.State == meeting.Suspended)
		})
	}

	if at < 0 {
		at = slices.IndexFunc(m.Items, func(i agenda.ItemRow) bool { return i.CanReadDocuments })
	}

	return m.Items[max(at, 0)]
}

// SelectedItem returns the item whose details the agenda shows.
func (v *Page) SelectedItem() agenda.ItemRow {
	if at := slices.IndexFunc(v.view.Items, func(i agenda.ItemRow) bool { return i.ID == v.chosenItem }); at >= 0 {
		return v.view.Items[at]
	}
	return currentOrNextItem(v.view)
}

func (v *Page) selectItem(id meeting.ItemID) {
	v.tab = TabAgenda
	v.chosenItem = id
	v.showsItem = !v.Shell.FitsWidth(minSplitWidth)
	v.scroll.ScrollToTop()
	if id == v.view.CurrentItem && !v.showsItem {
		v.chosenItem = ""
	}
	v.Shell.Update()
}

// Title implements pane.View.
func (v *Page) Title() string { return display.JoinWithDots(v.roleLabel(), v.view.Title) }

// Draw implements pane.View.
func (v *Page) Draw() fyne.CanvasObject {
	if !v.view.Exists {
		return v.Shell.ColumnPage(i18n.T("meetings.title"), v.scroll, pane.ListWidth, v.buildLoadingPlaceholder()...)
	}
	v.followButton = nil
	header, footer := v.buildBars()
	body := widget.WithNotices(v.buildBody(), pane.BannerStack(v.buildNotices()))
	return widget.NewTopMiddleBottomLayout(header, body, footer)
}

func (v *Page) buildBody() fyne.CanvasObject {
	switch {
	case v.deskTab() != nil:
		return v.deskTab().Object()
	case v.tab != TabAgenda:
		return pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.section.Draw()...)
	case len(v.view.Items) == 0:
		return v.buildList()
	case v.Shell.FitsWidth(minSplitWidth):
		return container.New(splitLayout{}, v.buildList(), widget.Divider(), v.buildItem())
	case v.showsItem:
		return v.buildItem()
	}

	return v.buildList()
}

// buildNotices returns the lasting states, which lie over the bottom of the page.
func (v *Page) buildNotices() []fyne.CanvasObject {
	out := append(v.Shell.StatusBanners(v.view.Status), v.floorControls.Banner(), requestscreen.AnnouncementBanner(v.Env, v.MeetingID))
	state := ""
	switch m := v.frame; {
	case m.cancellationReason != "":
		out = append(out, widget.NewBanner(
			widget.BannerError,
			i18n.Join(": ", i18n.T("schedule.cancelled"), m.cancellationReason),
			"",
			nil,
		))
	case !m.breakEndsAt.IsZero():
		state = i18n.T("meetings.paused_until", datefmt.Time(m.breakEndsAt.Local()))
	case m.phase == meeting.Paused:
		state = i18n.T("meetings.paused")
	case m.isCurrentItemHidden:
		state = i18n.T("state.restricted_now")
	}

	if state != "" {
		out = append(out, widget.NewBanner(widget.BannerInfo, state, "", nil))
	}

	return slices.DeleteFunc(append(out, v.serviceCalls.Draw()...), func(o fyne.CanvasObject) bool { return o == nil })
}

// roundItemTimeAndProgress rounds the used time and download progress of an item to the precision shown on screen.
func roundItemTimeAndProgress(i agenda.ItemRow) agenda.ItemRow {
	i.UsedTime = i.UsedTime.Truncate(time.Minute)
	i.Documents = display.RoundDownloadProgress(i.Documents)
	return i
}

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

// StartSearch implements shell.SearchShortcutHandler.
func (v *Page) StartSearch() {
	v.Shell.Go(route.DocumentSearch{Meeting: v.MeetingID})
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
