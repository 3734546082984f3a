package chairscreen

import (
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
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

// placeholderContent explains why there is no page.
func (s *Screen) placeholderContent() (icon icons.Name, title, help string) {
	v := s.view
	icon = icons.Clock
	switch {
	case !v.Exists && v.UnavailableErrorCode != "":
		return icons.Info, i18n.Refusal(v.UnavailableErrorCode), ""
	case !v.Exists:
		title = i18n.T("common.loading")
	case v.Phase == meeting.Draft:
		title = i18n.T("chair.not_published")
		help = i18n.T("chair.not_published_help")
		icon = icons.Send
	case v.Phase == meeting.Published:
		title = i18n.T("chair.not_opened")
		help = s.timeAndPlaceText()
	case v.Phase == meeting.Paused:
		title = i18n.T("projector.paused")
		icon = icons.Pause
	case v.Phase == meeting.Adjourned:
		title = i18n.T("chair.adjourned")
		help = i18n.T("chair.adjourned_help")
	case v.CancellationReason != "":
		title = i18n.T("schedule.cancelled")
		help = v.CancellationReason
		icon = icons.X
	case v.Phase == meeting.Closed:
		title = i18n.T("projector.closed")
		help = i18n.T("chair.close_help")
		icon = icons.CircleCheck
	case v.CurrentItemHidden:
		title = i18n.T("state.restricted_now")
		icon = icons.Lock
	case v.CurrentItem != "":
		title = i18n.T("chair.no_documents")
		icon = icons.FileText
		if origin, text := s.floor.QuestionBeingAnswered(); text != "" {
			const maxHeadingRunes = 300 // a longer heading would not fit a tablet
			title = text
			help = origin
			icon = icons.MessageSquareText
			if utf8.RuneCountInString(text) > maxHeadingRunes {
				title = origin
				help = text
			}
		}
	case len(v.Items) == 0:
		title = i18n.T("agenda.empty")
		icon = icons.List
	case v.NextStep.Kind == chair.StepCloseMeeting:
		title = i18n.T("chair.all_done")
		help = i18n.T("chair.all_done_help")
		icon = icons.CircleCheck
	default:
		title = i18n.T("chair.between_items")
		help = i18n.T("chair.between_items_help")
		icon = icons.List
	}

	return icon, title, help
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

func reporterText(i agenda.ItemRow) string {
	if i.ReporterName != "" && i.Unit != "" {
		return i.ReporterName + " · " + i.Unit
	}
	return i.ReporterName + i.Unit
}

// buildPresentationPanel shows what is on the projector, who is presenting, and how many participants are following
// the presenter's pages on their devices.
func (s *Screen) buildPresentationPanel(m projectorModel) fyne.CanvasObject {
	p := m.presenting

	who := i18n.T("presenter.nobody")
	if p.PresenterName != "" {
		who = i18n.T("presenter.is", p.PresenterName)
	}
	if p.UserIsPresenter && s.view.RepresentedChairName == "" {
		who = i18n.T("presenter.you_turn")
	}

	objects := []fyne.CanvasObject{
		widget.NewText(i18n.T("chair.screen_shows"), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
		widget.NewText(m.description, widget.StyleCardTitle)}
	if seen := s.restrictedAudienceText(); seen != "" {
		objects = append(objects, widget.NewText(seen, widget.StyleBody))
	}

	objects = append(objects, widget.NewWrappingRow(8, widget.NewChip(who, widget.ChipAccent).WithIcon(icons.Presentation),
		widget.NewChip(i18n.T("presenter.followers", m.followers.Following, m.followers.NotFollowing), widget.ChipNeutral).
			WithIcon(icons.Users)))
	return widget.NewPanel(widget.Column(theme.Gap, objects...))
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
	case chair.StepOpenVote, chair.StepEnterTally, chair.StepCloseVote, chair.StepCountingBallots, chair.StepAnnounceResult:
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

// buildPresenterRequests lists the requests to present, with buttons to grant or decline each.
func (s *Screen) buildPresenterRequests() fyne.CanvasObject {
	v := s.view
	var objects []fyne.CanvasObject
	for i, w := range v.PresenterRequests {
		if i > 0 {
			objects = append(objects, widget.Divider())
		}

		give := widget.NewButton(i18n.T("chair.invite"), widget.ButtonTinted, func() {
			s.closePagesAndShowResult(s.submit(meeting.GivePresenter{Item: s.view.CurrentItem, To: w.Person}))
		})
		decline := widget.NewButton(i18n.T("chair.decline"), widget.ButtonPlain, func() {
			s.Shell.ShowCommandResult(s.submit(meeting.CancelPresenterRequest{Item: s.view.CurrentItem, Person: w.Person}))
		})
		objects = append(objects, widget.Column(8, widget.Row(theme.Gap, 1, widget.NewIcon(icons.Hand, theme.AccentColor, 24),
			widget.Column(0, widget.NewText(w.Name, widget.StyleBody), widget.NewText(w.Position, widget.StyleSecondary))),
			widget.NewWrappingRow(8, give, decline)))
	}

	return widget.NewPanel(widget.Column(theme.Gap, objects...))
}

// currentConclusion returns the conclusion of the running item.
func (s *Screen) currentConclusion() agenda.Conclusion {
	item, _ := s.currentItem()
	return item.Conclusion
}
