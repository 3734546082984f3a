package voteview

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// buildMinimizedBanner builds the minimised banner for a pending vote or a result.
func (b *Ballot) buildMinimizedBanner() fyne.CanvasObject {
	v := b.view
	open := func() {
		b.minimized = false
		b.Refresh()
	}
	text, action, icon, color := b.bannerContent()
	text, label := b.bannerLabel(text)

	buttons := []fyne.CanvasObject{widget.NewButton(action, widget.ButtonTinted, open)}
	if v.HasDeadline && b.isVoteOpen() {
		b.timeLeftChip = followTimeLeft(newTimeLeftChip(), v.ClosesAt)
		buttons = append([]fyne.CanvasObject{b.timeLeftChip}, buttons...)
	}

	if v.IsInAdvance || (!v.MayVote && !b.isUnsent()) {
		buttons = append(buttons, widget.NewButton(i18n.T("common.close"), widget.ButtonPlain, b.dismiss))
	}

	line := widget.Row(12, 1, widget.NewIcon(icon, color, 28), label)
	content := widget.Column(8, line, widget.DialogButtons(buttons...))
	fill := theme.CardBackground

	prefersOneRow := len(buttons) == 1 || (v.UserRunsSitting && v.BallotState == votes.BallotCounted)
	if prefersOneRow && !b.isNarrowerThan(600) {
		content = widget.Row(theme.Gap, 0, append([]fyne.CanvasObject{line}, buttons...)...)
	}

	kind := widget.BannerInfo
	if v.MayVote || b.isUnsent() {
		fill = theme.NoticeBackground
		kind = widget.BannerNotice
	}

	summary := widget.NewBanner(kind, text, action, open)
	return widget.NewPanel(content).WithColors(fill, theme.BorderColor).WithSummary(summary)
}

// bannerContent returns the banner's text, which never includes the user's choice, and the label of its button.
func (b *Ballot) bannerContent() (text, action string, icon icons.Name, color fyne.ThemeColorName) {
	v := b.view
	icon = icons.Vote
	color = theme.AccentColor
	switch {
	case v.State == meeting.Announced && v.BallotState != votes.BallotLate:
		text = translatePhrase(v.Result.Sentence)
		action = i18n.T("vote.result")
		if v.Result.IsAmendment {
			text = i18n.JoinWithDots(i18n.T("vote.kind.amendment"), text)
		}
	case v.State.IsVoid():
		text = i18n.T("vote.state."+string(v.State)) + ": " + v.Question
		action = i18n.T("common.open")
	case b.isUnsent():
		text = i18n.T("vote.unsent_notice")
		action = i18n.T("common.open")
		icon = icons.CloudOff
		color = theme.NoticeColor
		if v.UserRunsSitting {
			text = i18n.T("vote.unsent_notice_chair")
		}
	case v.MayVote:
		text = i18n.T("vote.pending_banner") + ": " + v.Question
		action = i18n.T("vote.return")
	case v.BallotState == votes.BallotCounted:
		// Most questions start with "Approve", so "Recorded: <question>" would read as the choice or the result.
		text = i18n.T("vote.counted")
		action = i18n.T("common.open")
		if !v.CountedAt.IsZero() {
			text = i18n.T("vote.counted_at", datefmt.Time(v.CountedAt.Local()))
		}
	default:
		text = i18n.Join(": ", ballotOutcome(v.BallotState), v.Question)
		action = i18n.T("common.open")
	}

	return text, action, icon, color
}

// ballotOutcome returns the server's answer to the user's ballot, or "" if there is none.
func ballotOutcome(s votes.BallotState) string {
	switch s {
	case votes.BallotCounted:
		return i18n.T("vote.counted")
	case votes.BallotLate:
		return i18n.T("vote.late")
	case votes.BallotRefused:
		return i18n.T("vote.refused")
	}

	return ""
}

// bannerLabel shortens a text to fit the banner, and returns it with the object that shows it.
func (b *Ballot) bannerLabel(text string) (string, fyne.CanvasObject) {
	v := b.view
	limit := 160

	isCurrentResult := v.State == meeting.Announced && v.Item.IsCurrent && !v.UserInOtherSitting // it needs no origin
	if (b.isNarrowerThan(420) && !isCurrentResult) || b.isNarrowerThan(240) {
		limit = 60
	}
	if b.isNarrowerThan(240) && v.MayVote {
		text = i18n.T("vote.pending_banner")
	}
	if r := []rune(text); len(r) > limit {
		text = string(r[:limit-1]) + "…"
	}

	label := widget.NewText(text, widget.StyleBody)
	if isCurrentResult {
		return text, label
	}

	return text, b.withOrigin(label)
}
