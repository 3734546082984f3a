package chairscreen

import (
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// currentItem returns the running item, if there is one.
func (s *Screen) currentItem() (agenda.ItemRow, bool) {
	for _, i := range s.view.Items {
		if i.ID == s.view.CurrentItem {
			return i, s.view.CurrentItem != ""
		}
	}
	return agenda.ItemRow{}, false
}

func (s *Screen) currentItemModel() any {
	item, ok := s.currentItem()
	return []any{ok, item.Number, item.Title, item.TitleTranslationKey, item.ReporterName, item.Unit, item.Restricted, item.State, wholeMinutes(item.UsedTime), item.PlannedTime,
		s.view.Phase, s.view.NextStep.Kind == chair.StepCloseMeeting, s.view.Exists, s.view.UnavailableErrorCode, len(s.view.Items), s.view.Starts, s.view.Place,
		containsPerson(s.view.PresenterCandidates, s.view.Me.Person), s.view.UserPresentedInCurrentItem, s.isVoteOnProjector()}
}

// buildCurrentItem shows the number, title, reporter and elapsed time of the running item.
func (s *Screen) buildCurrentItem() fyne.CanvasObject {
	item, ok := s.currentItem()
	if !ok {
		return s.buildNoRunningItemPanel()
	}
	head := []fyne.CanvasObject{widget.NewText(i18n.T("agenda.item", item.Number), widget.StyleStrong.Colored(theme.AccentColor))}
	if item.Restricted {
		head = append(head, widget.NewChip(i18n.T("state.restricted"), widget.ChipNeutral).WithIcon(icons.Lock))
	}
	objects := []fyne.CanvasObject{widget.NewWrappingRow(theme.Gap, head...), widget.NewText(itemTitle(item), widget.StyleHeading)}
	if by := reporterText(item); by != "" {
		objects = append(objects, widget.NewText(by, widget.StyleSecondary))
	}
	objects = append(objects, s.buildItemElapsedTime(item)...)
	// During a vote the space is needed for its progress, and the presentation panel has this button.
	if take := s.takePresenterRoleButton(); take != nil && !s.isVoteOnProjector() {
		objects = append(objects, widget.NewWrappingRow(theme.Gap, take...))
	}
	return widget.NewPanel(widget.Column(8, objects...)).WithColors(theme.CardBackground, theme.AccentColor)
}

// buildItemElapsedTime shows the elapsed minutes in large type, with the planned minutes and a progress bar.
func (s *Screen) buildItemElapsedTime(item agenda.ItemRow) []fyne.CanvasObject {
	used, planned := wholeMinutes(item.UsedTime), wholeMinutes(item.PlannedTime)
	color := theme.AccentColor
	if used > planned {
		color = theme.NoticeColor
	}
	if planned == 0 {
		return []fyne.CanvasObject{widget.NewWrappingRow(10, widget.NewText(strconv.Itoa(used), widget.StyleLargeNumber),
			widget.NewText(i18n.T("chair.minutes_no_plan"), widget.StyleCardTitle.Colored(theme.SecondaryTextColor)))}
	}
	line := []fyne.CanvasObject{widget.NewText(strconv.Itoa(used), widget.StyleLargeNumber.Colored(map[bool]fyne.ThemeColorName{true: theme.NoticeColor}[used > planned])),
		widget.NewText(i18n.T("chair.of_minutes", planned), widget.StyleCardTitle.Colored(theme.SecondaryTextColor))}
	if used > planned {
		line = append(line, widget.NewChip(i18n.T("chair.over_by", used-planned), widget.ChipNegative).WithIcon(icons.Clock))
	}
	bar := widget.NewProgressBar()
	bar.Set(float32(used)/float32(planned), color)
	return []fyne.CanvasObject{widget.NewWrappingRow(10, line...), bar}
}

// buildNoRunningItemPanel explains why no item is running.
func (s *Screen) buildNoRunningItemPanel() fyne.CanvasObject {
	v := s.view
	var title, help string
	icon := icons.Clock
	switch {
	case !v.Exists && v.UnavailableErrorCode != "":
		return widget.EmptyState(icons.Info, i18n.Refusal(v.UnavailableErrorCode), "", nil)
	case !v.Exists:
		return widget.EmptyState(icons.Clock, i18n.T("common.loading"), "", nil)
	case v.Phase == meeting.Draft:
		title, help, icon = i18n.T("chair.not_published"), i18n.T("chair.not_published_help"), icons.Send
	case v.Phase == meeting.Published:
		title, help = i18n.T("chair.not_opened"), s.timeAndPlaceText()
	case v.Phase == meeting.Paused:
		title, icon = i18n.T("projector.paused"), icons.Pause
	case v.Phase == meeting.Adjourned:
		title, help = i18n.T("chair.adjourned"), i18n.T("chair.adjourned_help")
	case v.CancellationReason != "":
		title, help, icon = i18n.T("schedule.cancelled"), v.CancellationReason, icons.X
	case v.Phase == meeting.Closed:
		title, help, icon = i18n.T("projector.closed"), i18n.T("chair.close_help"), icons.CircleCheck
	case len(v.Items) == 0:
		title, icon = i18n.T("agenda.empty"), icons.List
	case v.NextStep.Kind == chair.StepCloseMeeting:
		title, help, icon = i18n.T("chair.all_done"), i18n.T("chair.all_done_help"), icons.CircleCheck
	default:
		title, help, icon = i18n.T("chair.between_items"), i18n.T("chair.between_items_help"), icons.List
	}
	return widget.NewPanel(widget.EmptyState(icon, title, help, nil))
}

// buildAttendanceCard shows how many members are present and opens the attendance list.
func (s *Screen) buildAttendanceCard() fyne.CanvasObject {
	v := s.view
	if !v.Exists || v.Phase == meeting.Draft || v.Phase == meeting.Closed || s.options.OnOpenAttendance == nil {
		return nil
	}
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.UserCheck, ShowsCheckMark: v.Quorum.Needed > 0 && v.Quorum.IsMet()}, Title: i18n.T("attendance.title"),
		Subtitle: i18n.FormatQuorum(v.Quorum.Present, v.Quorum.Members, v.Quorum.Needed), ShowChevron: true}, s.options.OnOpenAttendance)
}

func (s *Screen) timeAndPlaceText() string {
	v := s.view
	out := ""
	if !v.Starts.IsZero() {
		at := v.Starts.Local()
		out = datefmt.Time(at) + " · " + i18n.FormatDate(at)
	}
	if v.Place != "" && out != "" {
		out += "\n"
	}
	return out + v.Place
}

// itemTitle returns the title of an item, or a placeholder if the title is hidden from the user.
func itemTitle(i agenda.ItemRow) string {
	if i.Title == "" && i.TitleTranslationKey != "" {
		return i18n.T(i.TitleTranslationKey)
	}
	return i.Title
}

func reporterText(i agenda.ItemRow) string {
	if i.ReporterName != "" && i.Unit != "" {
		return i.ReporterName + " · " + i.Unit
	}
	return i.ReporterName + i.Unit
}

func (s *Screen) presentationModel() any {
	v := s.view
	return []any{v.CurrentItem, v.Phase, v.CurrentItemHidden, v.Presenting, v.Followers, v.CanReturnAllToPresenter, v.ReadingAheadForbidden, v.CanForbidReadingAhead, v.PresenterCandidates, v.Me.Person, v.HiddenFromProjector, v.ProjectorMode, v.UserPresentedInCurrentItem, s.isVoteOnProjector(), s.projectorScrollOffset(), v.Presenting.UserIsPresenter && s.services.Reader.IsPresentedPagePortrait(s.meetingID)}
}

// buildPresentationPanel shows what is on the projector, who is presenting, and how many participants are following
// the presenter's pages on their devices.
func (s *Screen) buildPresentationPanel() fyne.CanvasObject {
	v := s.view
	if v.CurrentItem == "" {
		return nil
	}
	p := v.Presenting
	who := i18n.T("presenter.nobody")
	if p.PresenterName != "" {
		who = i18n.T("presenter.is", p.PresenterName)
	}
	if p.UserIsPresenter && v.RepresentedChairName == "" {
		who = i18n.T("presenter.you_turn")
	}
	objects := []fyne.CanvasObject{
		widget.NewText(i18n.T("chair.screen_shows"), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
		widget.NewText(s.projectorText(), widget.StyleCardTitle)}
	if seen := s.restrictedAudienceText(); seen != "" {
		objects = append(objects, widget.NewText(seen, widget.StyleBody))
	}
	objects = append(objects, widget.NewWrappingRow(8, widget.NewChip(who, widget.ChipAccent).WithIcon(icons.Presentation),
		widget.NewChip(i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing), widget.ChipNeutral).WithIcon(icons.Users)))
	if turn := s.buildPageTurnButtons(); turn != nil {
		objects = append(objects, turn)
	}
	return widget.NewPanel(widget.Column(theme.Gap, append(objects, s.presentationButtons())...))
}

// projectorText describes what the projector shows. If only some participants may see the current agenda item, the text
// reveals nothing about that item.
func (s *Screen) projectorText() string {
	p := s.view.Presenting
	switch {
	case s.view.CurrentItemHidden || s.view.HiddenFromProjector:
		return i18n.T("state.restricted_now")
	case projectorModeLabel(s.view.ProjectorMode) != "":
		return projectorModeLabel(s.view.ProjectorMode)
	case s.isVoteOnProjector():
		return i18n.T("vote.chair.votes")
	case p.DocumentTitle == "":
		return i18n.T("projector.no_page")
	}
	return i18n.T("agenda.presenting_what", p.DocumentTitle, p.Position.Place.Page, p.PageCount)
}

// isVoteOnProjector reports whether the projector shows a vote (its question, progress or result) instead of the
// document page.
func (s *Screen) isVoteOnProjector() bool {
	switch s.view.NextStep.Kind {
	case chair.StepOpenVote, chair.StepCloseVote, chair.StepCountingBallots, chair.StepAnnounceResult:
		return s.view.ProjectorMode != meeting.ProjectorPage
	}
	return false
}

// restrictedAudienceText describes what the people with access to a restricted item see on their devices while the
// projector hides the item. In all other cases it returns "".
func (s *Screen) restrictedAudienceText() string {
	p := s.view.Presenting
	if !s.view.HiddenFromProjector || s.view.CurrentItemHidden || p.DocumentTitle == "" {
		return ""
	}
	return i18n.T("chair.audience_sees", i18n.T("agenda.presenting_what", p.DocumentTitle, p.Position.Place.Page, p.PageCount))
}

// buildPageTurnButtons returns the page buttons if the user is the presenter, otherwise nil.
func (s *Screen) buildPageTurnButtons() fyne.CanvasObject {
	p := s.view.Presenting
	if !p.UserIsPresenter || p.DocumentTitle == "" {
		return nil
	}
	turn := func(to int) func() {
		return func() {
			at := p.Position
			at.Place.Page = to
			s.showCommandResult(s.submit(at.ShowCommand()))
		}
	}
	page := p.Position.Place.Page
	back := widget.NewButton(i18n.T("reader.previous"), widget.ButtonTinted, turn(page-1)).WithIcon(icons.ChevronLeft)
	on := widget.NewButton(i18n.T("reader.next"), widget.ButtonTinted, turn(page+1)).WithIcon(icons.ChevronRight)
	back.SetEnabled(page > 1)
	on.SetEnabled(page < p.PageCount)
	objects := []fyne.CanvasObject{back, on}
	if s.services.Reader.IsPresentedPagePortrait(s.meetingID) {
		objects = append(objects, s.buildProjectorScrollButton())
	}
	return widget.NewWrappingRow(10, objects...)
}

// projectorScrollPosition is the projector's scroll position on the presented page. Normally the projector follows the
// presenter's scrolling. The console shows no document page to scroll, so it stores this position itself.
type projectorScrollPosition struct {
	position             agenda.Position
	offsetAsPageFraction float64
}

// projectorScrollOffset returns the projector's scroll offset as a fraction of the page height. It is 0 after a page
// turn.
func (s *Screen) projectorScrollOffset() float64 {
	if s.projectorScrollPosition.position != s.view.Presenting.Position {
		return 0
	}
	return s.projectorScrollPosition.offsetAsPageFraction
}

// buildProjectorScrollButton returns the button that scrolls the projector down the page, or from the end back to the
// top.
func (s *Screen) buildProjectorScrollButton() fyne.CanvasObject {
	const end = 1 - reader.ProjectorViewportHeight
	key, icon, to := "chair.wall_down", icons.ArrowDown, min(s.projectorScrollOffset()+0.3, end)
	if s.projectorScrollOffset() >= end {
		key, icon, to = "chair.wall_top", icons.ArrowUp, 0
	}
	return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
		s.projectorScrollPosition = projectorScrollPosition{s.view.Presenting.Position, to}
		s.services.Reader.ScrollProjector(s.meetingID, to)
		s.Refresh()
	}).WithIcon(icon)
}

func (s *Screen) presentationButtons() fyne.CanvasObject {
	v := s.view
	item := v.CurrentItem
	var buttons []fyne.CanvasObject
	if v.CanReturnAllToPresenter {
		buttons = append(buttons, widget.NewButton(i18n.T("presenter.bring_back"), widget.ButtonTinted, func() { s.showCommandResult(s.submit(meeting.RecallFollowers{Item: s.view.CurrentItem})) }).WithIcon(icons.CornerUpLeft))
	}
	if v.CanForbidReadingAhead {
		key := "presenter.hold"
		if v.ReadingAheadForbidden {
			key = "presenter.let_go"
		}
		buttons = append(buttons, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
			s.showCommandResult(s.submit(meeting.HoldFollowers{Item: s.view.CurrentItem, On: !v.ReadingAheadForbidden}))
		}).WithIcon(icons.Users))
	}
	if !v.CurrentItemHidden {
		buttons = append(buttons, widget.NewButton(i18n.T("chair.read"), widget.ButtonTinted, func() { s.openDocuments(item) }).WithIcon(icons.BookOpen))
	}
	if s.isVoteOnProjector() {
		buttons = append(buttons, s.takePresenterRoleButton()...)
	}
	if len(v.PresenterCandidates) > 0 {
		buttons = append(buttons, widget.NewButton(i18n.T("presenter.give"), widget.ButtonTinted, s.pickPresenter).WithIcon(icons.Users))
	}
	return widget.NewWrappingRow(10, buttons...)
}

// takePresenterRoleButton returns the button that makes the user the presenter, or nothing if that is not possible.
func (s *Screen) takePresenterRoleButton() []fyne.CanvasObject {
	if !containsPerson(s.view.PresenterCandidates, s.view.Me.Person) {
		return nil
	}
	label := i18n.T("presenter.take")
	if s.view.UserPresentedInCurrentItem {
		label = i18n.T("presenter.take_back")
	}
	take := func() {
		s.showCommandResult(s.submit(meeting.GivePresenter{Item: s.view.CurrentItem, To: s.view.Me.Person}))
	}
	return []fyne.CanvasObject{widget.NewButton(label, widget.ButtonTinted, take).WithIcon(icons.Presentation)}
}

func containsPerson(people []device.PersonRow, id meeting.PersonID) bool {
	for _, p := range people {
		if p.ID == id {
			return true
		}
	}
	return false
}

// buildPresenterRequests lists the requests to present, with buttons to grant or decline each.
func (s *Screen) buildPresenterRequests() fyne.CanvasObject {
	v := s.view
	if !v.Exists || v.CurrentItem == "" {
		return nil
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("chair.wishes", len(v.PresenterRequests)), widget.StyleStrong.Colored(theme.SecondaryTextColor))}
	if len(v.PresenterRequests) == 0 {
		objects = append(objects, widget.NewText(i18n.T("chair.no_wishes"), widget.StyleSecondary))
	}
	for i, w := range v.PresenterRequests {
		if i > 0 {
			objects = append(objects, widget.Divider())
		}
		give := widget.NewButton(i18n.T("chair.invite"), widget.ButtonTinted, func() { s.showCommandResult(s.submit(meeting.GivePresenter{Item: s.view.CurrentItem, To: w.Person})) })
		decline := widget.NewButton(i18n.T("chair.decline"), widget.ButtonPlain, func() {
			s.showCommandResult(s.submit(meeting.CancelPresenterRequest{Item: s.view.CurrentItem, Person: w.Person}))
		})
		objects = append(objects, widget.Column(8, widget.Row(theme.Gap, 1, widget.NewIcon(icons.Hand, theme.AccentColor, 24),
			widget.Column(0, widget.NewText(w.Name, widget.StyleStrong), widget.NewText(w.Position, widget.StyleSecondary))),
			widget.NewWrappingRow(8, give, decline)))
	}
	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}
