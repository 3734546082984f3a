package voteview

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// remarkLines is the number of visible lines in the remark field.
const remarkLines = 4

// translatePhrase renders a phrase in the current language.
func translatePhrase(p poll.Phrase) string {
	if p.Empty() {
		return ""
	}
	return p.Render(i18n.T)
}

// isVoteOpen reports whether the vote accepts ballots, as far as this device knows.
func (b *Ballot) isVoteOpen() bool { return b.view.State == meeting.AcceptingBallots }

// draw shows the banner or the page for the current state.
func (b *Ballot) draw() {
	v := b.view
	b.overlay.status = i18n.T("vote.title") + ": " + v.Question
	if v.State == meeting.Announced {
		b.overlay.status = i18n.T("vote.result") + ": " + translatePhrase(v.Result.Sentence)
	}

	if b.minimized {
		b.overlay.showBanner(b.buildMinimizedBanner())
		return
	}

	b.overlay.showPage(b.buildPage())
}

func (b *Ballot) buildPage() ballotsheet.Page {
	v := b.view
	switch {
	case v.State == meeting.Announced:
		return b.resultPage()
	case v.State == meeting.Annulled:
		return b.messagePage(icons.X, theme.SecondaryTextColor, i18n.T("vote.state.annulled"), v.CancelReason)
	case v.State == meeting.Cancelled:
		return b.messagePage(icons.X, theme.SecondaryTextColor, i18n.T("vote.cancelled"), v.CancelReason)
	case v.Obstacle != "":
		return b.obstaclePage()
	case b.step != stepBallotSent && (v.MayVote || v.MayChangeBallot):
		if b.step == stepConfirming {
			return b.buildConfirmationPage()
		}
		return b.buildChoicePage()
	}

	return b.statusPage()
}

// newPage returns the parts that all steps share: the header, and the question with what is unusual about the vote.
func (b *Ballot) newPage(step string) ballotsheet.Page {
	v := b.view
	p := ballotsheet.Page{
		ID:       v.Name() + "/" + step + "/" + device.ErrorCode(b.lastErr), // an error scrolls to the top, where it is
		Title:    b.title(),
		Context:  display.MeetingAndItem("", v.Item.Number),
		Question: v.Question,
	}
	if v.HasDeadline && b.isVoteOpen() {
		b.timeLeftChip = followTimeLeft(newTimeLeftChip(), v.ClosesAt)
		p.Clock = b.timeLeftChip
	}

	if b.lastErr != nil {
		p.Above = append(p.Above, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(b.lastErr), "", nil))
	}
	if v.MeetingTitle != "" && (!v.Item.IsCurrent || v.UserInOtherSitting) {
		p.Below = append(p.Below, widget.NewText(display.MeetingAndItem(v.MeetingTitle, v.Item.Number), widget.StyleSecondary))
	}

	return p
}

func (b *Ballot) title() string {
	switch v := b.view; {
	case v.State == meeting.Announced:
		return i18n.T("vote.result")
	case v.Mode == poll.Secret:
		return i18n.T("vote.mode.secret")
	}

	return i18n.T("vote.title")
}

// withOrigin puts the vote's meeting and agenda item above o.
func (b *Ballot) withOrigin(o fyne.CanvasObject) fyne.CanvasObject {
	if b.view.MeetingTitle == "" {
		return o
	}
	return widget.Column(2, widget.NewText(display.MeetingAndItem(b.view.MeetingTitle, b.view.Item.Number), widget.StyleSecondary), o)
}

// isNarrowerThan reports whether the window is narrower than the given width (at 100 % scale).
func (b *Ballot) isNarrowerThan(width float32) bool {
	w := b.overlay.Size().Width
	return w > 0 && w < theme.Scaled(width)
}

// newVotingPage is newPage for the steps before sending. It adds the rules of the vote and the link to its document.
func (b *Ballot) newVotingPage(step string) ballotsheet.Page {
	v := b.view
	p := b.newPage(step)
	p.LinkLabel, p.OnLink = b.documentLink()
	p.LinkIcon = icons.FileText
	if p.OnLink == nil && v.IsInAdvance { // the user has opened it, and need not answer now
		p.LinkLabel = i18n.T("common.close")
		p.LinkIcon = icons.X
		p.OnLink = b.dismiss
	}

	// These follow the question, so that it does not move when one appears.
	var chips []fyne.CanvasObject
	if v.EarlierRounds > 0 {
		chips = append(chips, widget.NewChip(i18n.T("vote.round", v.EarlierRounds+1), widget.ChipWaiting))
	}
	if v.ReminderCount > 0 && v.MayVote {
		chips = append(chips, widget.NewChip(i18n.T("vote.reminded"), widget.ChipWaiting).WithIcon(icons.Bell))
	}
	if v.Status.ConnState == session.ConnOffline && b.step == stepChoosing {
		chips = append(chips, widget.NewChip(i18n.T("state.offline_short"), widget.ChipNeutral).WithIcon(icons.CloudOff))
	}
	if len(chips) > 0 {
		p.Below = append(p.Below, widget.NewWrappingRow(8, chips...))
	}

	p.Below = append(p.Below, buildAnswerBy(v.AnswerBy)...)
	return p
}

func answerByText(deadline time.Time) string {
	return i18n.T("consultation.deadline", display.FormatDateTime(deadline))
}

// buildAnswerBy shows the deadline of a vote in advance. It returns nil for the zero time.
func buildAnswerBy(deadline time.Time) []fyne.CanvasObject {
	if deadline.IsZero() {
		return nil
	}
	return []fyne.CanvasObject{widget.NewText(answerByText(deadline), widget.StyleStrong)}
}

// documentLink returns the label and the action that lead to the vote's document, or "" if there is none.
func (b *Ballot) documentLink() (label string, open func()) {
	v := b.view
	switch {
	case v.SubjectPage.Item == "" && v.ItemHasDocuments:
		return i18n.T("vote.see_document"), b.minimize
	case v.SubjectPage.Item == "":
		return "", nil
	}

	label = i18n.T("vote.see_document")
	if v.SubjectPage.Place.Page > 0 {
		label = i18n.T("vote.see_page", v.SubjectPage.Place.Page)
	}
	if v.SubjectOutdated {
		label += " (" + i18n.T("vote.of_version", v.SubjectPage.Place.Version) + ")"
	}

	return label, b.viewDocument
}

// rules returns the limit of choices, the required majority, and who learns the voter's choice.
func (b *Ballot) rules() string {
	v := b.view
	rules := translatePhrase(v.Threshold)
	if v.Method == poll.ChooseMany {
		rules = i18n.JoinWithDots(i18n.T("vote.pick_up_to", v.MaxSelectedOptions), rules)
	}

	if v.Mode == poll.Secret {
		return i18n.Join("\n", rules, i18n.T("vote.secret_promise"))
	}

	return i18n.JoinWithDots(i18n.T("vote.mode."+string(v.Mode)), rules)
}

func (b *Ballot) isSingleChoice() bool {
	return b.view.Method == poll.Approve || b.view.Method == poll.ChooseOne
}

// appearanceOf returns the look of an answer. It is the only source of an answer's colour and icon.
func (b *Ballot) appearanceOf(c votes.Choice) widget.Answer {
	if b.view.Mode == poll.Secret {
		return widget.AnswerSecret
	}
	return appearanceOf(c.Side)
}

func (b *Ballot) buildChoicePage() ballotsheet.Page {
	b.countLabel = widget.NewText("", widget.StyleStrong)
	b.continueButton = widget.NewButton(i18n.T("vote.go_on"), widget.ButtonFilled, func() { b.selectAndAskToConfirm(b.selection) })

	p := b.newVotingPage("choose")
	p.Below = append(p.Below, widget.NewText(b.rules(), widget.StyleSecondary))
	p.Hint = i18n.T("vote.will_confirm")
	p.Seen = b.seen
	p.Count = b.countLabel
	p.Buttons = []*widget.Button{b.continueButton}
	p.OnSeen = b.showSelection

	//exhaustive:enforce
	switch b.view.Method {
	case poll.ChooseMany:
		p.Answers = ballotsheet.List(b.buildChoiceButtons(b.toggleChoice))
	case poll.Grade:
		p.Answers = ballotsheet.Grades(b.buildGradedEntries())
	case poll.Approve, poll.ChooseOne:
		p.Answers = ballotsheet.OneOf(b.buildChoiceButtons(func(i int) { b.selectAndAskToConfirm([]int{i}) }))
	}

	b.showSelection()
	return p
}

func (b *Ballot) buildChoiceButtons(onTapped func(index int)) []*widget.BallotButton {
	for i, c := range b.view.Choices {
		button := widget.NewBallotButton(b.appearanceOf(c), translatePhrase(c.Label), c.Position, func() { onTapped(i) })
		button.Vote = b.view.VoteRef
		b.choiceButtons = append(b.choiceButtons, button)
	}
	return b.choiceButtons
}

// buildGradedEntries returns a row of grade buttons for each choice. It stores the buttons row by row.
func (b *Ballot) buildGradedEntries() []ballotsheet.Graded {
	v := b.view
	if len(b.selection) != len(v.Choices) {
		b.selection = slices.Repeat([]int{-1}, len(v.Choices))
	}

	entries := make([]ballotsheet.Graded, len(v.Choices))
	for i, c := range v.Choices {
		entries[i] = ballotsheet.Graded{Name: translatePhrase(c.Label), Position: c.Position}
		for g, grade := range v.Grades {
			button := widget.NewBallotButton(b.appearanceOf(votes.Choice{}), translatePhrase(grade.Label), "", func() {
				b.selection[i] = g
				b.showSelection()
			})
			button.Vote = b.view.VoteRef
			button.Subject = entries[i].Name
			entries[i].Buttons = append(entries[i].Buttons, button)
		}

		b.choiceButtons = append(b.choiceButtons, entries[i].Buttons...)
	}

	return entries
}

func (b *Ballot) toggleChoice(i int) {
	var next []int
	for j := range b.view.Choices {
		if slices.Contains(b.selection, j) != (j == i) {
			next = append(next, j)
		}
	}

	switch limit := b.view.MaxSelectedOptions; {
	case len(next) <= limit: // the new selection is allowed as it is
	case limit == 1: // as with radio buttons
		next = []int{i}
	default:
		b.countLabel.SetText(i18n.T("vote.pick_up_to", limit))
		return
	}

	b.selection = next
	b.showSelection()
}

// showSelection updates the marks, the count and the button that leads to the confirmation.
func (b *Ballot) showSelection() {
	v := b.view
	if b.countLabel == nil {
		return // another step is shown
	}

	for i, button := range b.choiceButtons {
		if v.Method == poll.Grade {
			button.SetSelected(b.selection[i/len(v.Grades)] == i%len(v.Grades))
		} else {
			button.SetSelected(slices.Contains(b.selection, i))
		}
	}

	chosen := len(b.selection)
	wanted := 1

	//exhaustive:enforce
	switch v.Method {
	case poll.ChooseMany:
		wanted = v.MaxSelectedOptions
	case poll.Grade:
		chosen = len(slices.DeleteFunc(slices.Clone(b.selection), func(grade int) bool { return grade < 0 }))
		wanted = len(v.Choices)
	case poll.Approve, poll.ChooseOne:
	}

	b.countLabel.SetText(i18n.T("vote.picked", chosen, wanted))

	isComplete := chosen == wanted || v.Method == poll.ChooseMany
	b.continueButton.SetEnabled(isComplete && b.seen.Missing() == 0)
}

// selectionLines returns the selected choices, one in each line.
func (b *Ballot) selectionLines(selection []int) []string {
	v := b.view
	var lines []string
	for i, m := range selection {
		switch {
		case v.Method == poll.Grade && i < len(v.Choices) && m >= 0 && m < len(v.Grades):
			lines = append(lines, translatePhrase(v.Choices[i].Label)+": "+translatePhrase(v.Grades[m].Label))
		case v.Method != poll.Grade && m >= 0 && m < len(v.Choices):
			lines = append(lines, translatePhrase(v.Choices[m].Label))
		}
	}

	if len(lines) == 0 {
		return []string{i18n.T("vote.option.blank")}
	}

	return lines
}

// buildSecretSelection shows the choice as ordinary text. A single choice gets the room of the longest one, so that
// the rest of the page is the same for all.
func (b *Ballot) buildSecretSelection() fyne.CanvasObject {
	style := widget.StyleBody.Centered()
	lines := b.selectionLines(b.selection)
	if !b.isSingleChoice() {
		return widget.NewText(i18n.T("vote.your_choice")+"\n"+strings.Join(lines, "\n"), style)
	}

	var others []string
	for _, c := range b.view.Choices {
		others = append(others, i18n.T("vote.yours", translatePhrase(c.Label)))
	}

	return ballotsheet.TextInRoomOf(i18n.T("vote.yours", lines[0]), others, style)
}

// buildOpenSelection shows each selected choice in its colour.
func (b *Ballot) buildOpenSelection() fyne.CanvasObject {
	appearance := widget.AnswerPlain
	switch {
	case len(b.selection) == 0:
		appearance = widget.AnswerNeutral
	case b.isSingleChoice() && b.selection[0] < len(b.view.Choices):
		appearance = b.appearanceOf(b.view.Choices[b.selection[0]])
	}

	strong, soft := appearance.Colors()
	lines := widget.NewText(strings.Join(b.selectionLines(b.selection), "\n"), widget.StyleCardTitle.Colored(strong))
	row := widget.Row(10, 1, widget.NewIcon(appearance.Icon(), strong, 24), lines)
	return widget.NewTightPanel(widget.WithPadding(10, 8, row)).WithColors(soft, strong)
}

// buildConfirmationPage asks for confirmation before the ballot is sent.
func (b *Ballot) buildConfirmationPage() ballotsheet.Page {
	v := b.view
	p := b.newVotingPage("confirm")
	switch { // that a ballot is final is no hint, which a small window would leave out
	case v.Mode == poll.Secret:
		p.Below = append(p.Below, widget.NewText(i18n.T("vote.no_change_later"), widget.StyleSecondary))
		p.Hint = i18n.T("vote.hidden_after_sending")
	case !v.AllowsChanges:
		p.Below = append(p.Below, widget.NewText(i18n.T("vote.final"), widget.StyleSecondary))
	default:
		p.Hint = i18n.T("vote.may_change")
	}

	if v.Mode == poll.Secret {
		p.Body = b.buildSecretSelection()
	} else {
		p.Body = b.buildOpenSelection()
	}

	if b.acceptsRemark() {
		if b.remarkField == nil {
			b.createRemarkField("")
		}
		b.remarkField.SetLabel(i18n.T("vote.remark")) // the language may have changed
		p.Body = widget.Column(theme.Gap, p.Body, b.remarkField)
	}

	send := widget.NewButton("", widget.ButtonFilled, b.castBallot).WithDoubleTapGuard()
	send.SetLabel(i18n.T("vote.send"))
	p.Buttons = []*widget.Button{widget.NewButton(i18n.T("vote.choose_again"), widget.ButtonTinted, b.back), send}
	return p
}

func (b *Ballot) acceptsRemark() bool {
	v := b.view
	if v.Mode == poll.Secret || len(b.selection) == 0 {
		return false
	}
	one := (v.Method == poll.Approve || v.Method == poll.ChooseOne) && b.selection[0] < len(v.Choices)
	return v.AllowsRemarks || (one && v.Choices[b.selection[0]].RequiresRemark)
}

// statusPage shows the delivery status of the ballot, so that the user knows whether it was counted.
func (b *Ballot) statusPage() ballotsheet.Page {
	v := b.view
	switch v.BallotState {
	case votes.BallotSending:
		return b.messagePage(icons.Send, theme.AccentColor, i18n.T("vote.sending"), i18n.T("vote.sending_help"))
	case votes.BallotWaitingForConnection:
		help := i18n.T("vote.waiting_help")
		if !v.UserRunsSitting {
			help += " " + i18n.T("vote.waiting_tell_chair")
		}
		return b.messagePage(icons.CloudOff, theme.NoticeColor, i18n.T("vote.waiting"), help)
	case votes.BallotCounted:
		title := i18n.T("vote.counted")
		help := ""
		if !v.CountedAt.IsZero() {
			help = i18n.T("vote.counted_at", datefmt.Time(v.CountedAt.Local()))
		}
		return b.messagePage(icons.Check, theme.PositiveColor, title, help)
	case votes.BallotLate:
		return b.messagePage(icons.Clock, theme.NegativeColor, i18n.T("vote.late"), i18n.T("vote.late_help"))
	case votes.BallotRefused:
		return b.messagePage(icons.TriangleAlert, theme.NegativeColor, i18n.T("vote.refused"), i18n.Refusal(v.ErrorCode))
	case votes.BallotOnOtherDevice:
		return b.messagePage(icons.Info, theme.NoticeColor, i18n.T("vote.away"), i18n.T("vote.away_help"))
	case votes.BallotNone:
	}

	return b.messagePage(icons.Clock, theme.SecondaryTextColor, i18n.T("vote.ended"), i18n.T("vote.ended_none"))
}

var backgroundColors = map[fyne.ThemeColorName]fyne.ThemeColorName{
	theme.PositiveColor:      theme.PositiveBackground,
	theme.NegativeColor:      theme.NegativeBackground,
	theme.AccentColor:        theme.AccentBackground,
	theme.NoticeColor:        theme.NoticeBackground,
	theme.SecondaryTextColor: theme.GreyBackground,
}

// messagePage shows a large icon, a title, a help text and the next actions.
func (b *Ballot) messagePage(icon icons.Name, color fyne.ThemeColorName, title, help string) ballotsheet.Page {
	v := b.view
	b.overlay.status = title

	objects := []fyne.CanvasObject{widget.NewText(title, widget.StyleHeading.Centered().Colored(color))}
	if help != "" {
		objects = append(objects, widget.NewText(help, widget.StyleBody.Centered()))
	}

	// The notice of an unsent ballot asks the voter to tell the chair, so others may see this page.
	if v.OwnBallot != nil && v.BallotState != votes.BallotOnOtherDevice && v.Mode != poll.Secret && !b.isUnsent() {
		choice := strings.Join(b.selectionLines(v.OwnBallot.Marks), "; ")
		objects = append(objects, widget.NewText(i18n.T("vote.yours", choice), widget.StyleStrong.Centered()))
		if v.OwnBallot.Remark != "" {
			objects = append(objects, widget.NewText(v.OwnBallot.Remark, widget.StyleBody.Centered()))
		}
	}

	if v.State == meeting.AcceptingBallots && v.VoterCount > 0 && v.BallotState != votes.BallotWaitingForConnection {
		// while offline, the turnout is only this device's prediction
		b.turnoutText = widget.NewText(
			i18n.T("vote.turnout", v.VotedCount, v.VoterCount),
			widget.StyleSecondary.Centered().Colored(theme.SecondaryTextColor),
		)
		objects = append(objects, b.turnoutText)
	}

	p := b.newPage("status/" + title)
	p.Symbol = widget.NewRoundIcon(icon, color, backgroundColors[color])
	p.Body = widget.Column(8, objects...)

	if v.MayChangeBallot {
		p.Buttons = append(p.Buttons, widget.NewButton(i18n.T("vote.change"), widget.ButtonTinted, b.changeBallot))
	}

	p.Buttons = append(p.Buttons, widget.NewButton(i18n.T("vote.dismiss"), widget.ButtonFilled, b.dismiss))
	return p
}

// resultPage shows the announced result and whether the user's secret ballot is in the published list.
func (b *Ballot) resultPage() ballotsheet.Page {
	v := b.view
	var objects []fyne.CanvasObject
	if v.BallotState == votes.BallotLate || v.BallotState == votes.BallotRefused {
		objects = append(objects, widget.NewBanner(widget.BannerError, ballotOutcome(v.BallotState), "", nil))
	}

	objects = append(objects, buildResult(*v.Result, false, false)...)
	objects = append(objects, buildBallotListByVoter(b.voterList, *v.Result)...)
	switch v.BallotListCheck {
	case votes.BallotFoundInList:
		objects = append(objects, widget.Row(
			10,
			1,
			widget.NewIcon(icons.ShieldCheck, theme.PositiveColor, 24),
			widget.NewText(i18n.T("vote.check.found"), widget.StyleSecondary.Colored(theme.PositiveColor)),
		))
	case votes.BallotMissingFromList, votes.BallotListInvalid:
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.T("vote.check."+string(v.BallotListCheck)), "", nil))
	case votes.BallotListUnchecked:
	}

	p := b.newPage("result")
	p.Question = "" // smaller, to leave the room to the result
	p.Above = append(p.Above, widget.NewText(v.Question, widget.StyleCardTitle))
	p.Below = append(p.Below, widget.Column(theme.Gap, objects...))
	p.Buttons = []*widget.Button{widget.NewButton(i18n.T("vote.dismiss"), widget.ButtonFilled, b.dismiss)}

	return p
}
