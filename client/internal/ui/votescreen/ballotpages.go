package votescreen

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/ballotbutton"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/votescreen/resultview"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Maximum page widths at 100 % scale.
const (
	widePageWidth   = 1000
	narrowPageWidth = 680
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

func (b *Ballot) build() *overlayPage {
	v := b.view
	b.overlay.status = i18n.T("vote.title") + ": " + v.Question
	if v.State == meeting.Announced {
		b.overlay.status = i18n.T("vote.result") + ": " + translatePhrase(v.Result.Sentence)
	}
	if b.minimized {
		return b.buildMinimizedBanner()
	}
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

// header returns the top of a ballot page: the title, voting mode, remaining time and full question.
func (b *Ballot) header() []fyne.CanvasObject {
	v := b.view
	kind := "vote.title"
	if v.IsWrittenOpinion {
		kind = "vote.ahead.answer"
	}
	chips := []fyne.CanvasObject{widget.NewText(strings.ToUpper(i18n.T(kind)), widget.StyleStrong.Colored(theme.AccentColor)), resultview.ModeChip(v.Mode)}
	if v.EarlierRounds > 0 {
		chips = append(chips, widget.NewChip(i18n.T("vote.round", v.EarlierRounds+1), widget.ChipWaiting))
	}
	if v.HasDeadline && b.isVoteOpen() && !v.IsWrittenOpinion {
		b.timeLeftChip = followTimeLeft(newTimeLeftChip(), v.ClosesAt)
		chips = append(chips, b.timeLeftChip)
	}
	if v.ReminderCount > 0 && v.MayVote {
		chips = append(chips, widget.NewChip(i18n.T("vote.reminded"), widget.ChipWaiting).WithIcon(icons.Bell))
	}
	style := widget.StyleTitle
	switch {
	case b.isNarrowerThan(420), b.isWindowShort(), len([]rune(v.Question)) > 300:
		style = widget.StyleCardTitle
	case b.isNarrowerThan(760), len([]rune(v.Question)) > 160, b.step == stepConfirming:
		style = widget.StyleHeading
	}
	return []fyne.CanvasObject{widget.NewWrappingRow(10, chips...), b.withOrigin(widget.NewText(v.Question, style), fyne.TextAlignLeading)}
}

// withOrigin puts the vote's meeting and agenda item above o.
func (b *Ballot) withOrigin(o fyne.CanvasObject, align fyne.TextAlign) fyne.CanvasObject {
	if b.view.MeetingTitle == "" {
		return o
	}
	style := widget.StyleSecondary.Colored(theme.SecondaryTextColor)
	style.Align = align
	return widget.Column(2, widget.NewText(display.MeetingAndItem(b.view.MeetingTitle, b.view.Item.Number), style), o)
}

// isNarrowerThan reports whether the window is narrower than the given width (at 100 % scale).
func (b *Ballot) isNarrowerThan(width float32) bool {
	w := b.overlay.Size().Width
	return w > 0 && w < theme.Scaled(width)
}

// isWindowShort reports whether the window is so short for the text size that the choices must come before the
// details.
func (b *Ballot) isWindowShort() bool {
	h := b.overlay.Size().Height
	return h > 0 && h < theme.Scaled(480)
}

// buildVoteDetails returns the deadline, the required majority and the link to the document.
func (b *Ballot) buildVoteDetails() []fyne.CanvasObject {
	v := b.view
	out := append(buildOpinionDeadlineText(v.IsWrittenOpinion, v.Deadline), widget.NewText(translatePhrase(v.Threshold), widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	switch {
	case v.SubjectPage.Item == "" && v.ItemHasDocuments:
		return append(out, widget.NewWrappingRow(8, widget.NewButton(i18n.T("vote.hide_ballot"), widget.ButtonTinted, b.minimize).WithIcon(icons.FileText)))
	case v.SubjectPage.Item == "":
		return out
	}
	label := i18n.T("vote.see_document")
	if v.SubjectPage.Place.Page > 0 {
		label = i18n.T("vote.see_page", v.SubjectPage.Place.Page)
	}
	if v.SubjectOutdated {
		label += " (" + i18n.T("vote.of_version", v.SubjectPage.Place.Version) + ")"
	}
	return append(out, widget.NewWrappingRow(8, widget.NewButton(label, widget.ButtonTinted, b.viewDocument).WithIcon(icons.FileText)))
}

func (b *Ballot) buildChoicePage() *overlayPage {
	objects, facts := b.header(), b.buildVoteDetails()
	if !b.isWindowShort() {
		objects, facts = append(objects, facts...), nil
	}
	objects = append(objects, b.refusalBanner()...)
	var footer fyne.CanvasObject
	//exhaustive:enforce
	switch b.view.Method {
	case poll.ChooseMany:
		objects = append(objects, b.multiChoiceButtons()...)
		footer = widget.NewWrappingRow(16, b.countLabel, b.continueButton)
	case poll.Grade:
		objects = append(objects, b.gradeButtons()...)
		footer = widget.NewWrappingRow(16, b.countLabel, b.continueButton)
	case poll.Approve, poll.ChooseOne:
		objects = append(objects, b.singleChoiceButtons())
	}
	objects = append(objects, facts...)
	help := i18n.T("vote.will_confirm")
	if b.view.Mode == poll.Secret {
		help += " " + i18n.T("vote.secret_promise") + "."
	}
	objects = append(objects, widget.NewText(help, widget.StyleSecondary.Centered().Colored(theme.SecondaryTextColor)))
	return &overlayPage{widget.Column(16, objects...), footer, widePageWidth}
}

func (b *Ballot) refusalBanner() []fyne.CanvasObject {
	if b.lastErr == nil {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.ErrorMessage(b.lastErr), "", nil)}
}

// singleChoiceButtons returns one button per choice. Many or long choices are laid out as a list.
func (b *Ballot) singleChoiceButtons() fyne.CanvasObject {
	v := b.view
	long := len(v.Choices) > 5
	for _, c := range v.Choices {
		long = long || len([]rune(translatePhrase(c.Label))) > 40
	}
	buttons := make([]fyne.CanvasObject, len(v.Choices))
	for i, c := range v.Choices {
		button := ballotbutton.New(resultview.Appearance(c.Side), translatePhrase(c.Label), func() { b.selectAndAskToConfirm([]int{i}) })
		if long && v.Method == poll.ChooseOne {
			button.AsListRow(c.Position)
		} else if b.isNarrowerThan(600) || b.isWindowShort() {
			button.WithIconBesideLabel()
		}
		buttons[i] = button
	}
	if long {
		return widget.Column(10, buttons...)
	}
	return pane.EqualColumnsOrStack(16, 180, buttons...)
}

// multiChoiceButtons returns a list in which several choices can be checked.
func (b *Ballot) multiChoiceButtons() []fyne.CanvasObject {
	v := b.view
	lines := make([]fyne.CanvasObject, len(v.Choices))
	for i, c := range v.Choices {
		button := ballotbutton.New(ballotbutton.AppearancePlain, translatePhrase(c.Label), nil).AsListRow(c.Position)
		button.SetSelected(isSelected(b.selection, i))
		button.OnTapped = func() { b.toggleChoice(i) }
		lines[i] = button
		b.choiceButtons = append(b.choiceButtons, button)
	}
	b.countLabel = widget.NewText("", widget.StyleStrong)
	b.continueButton = widget.NewButton(i18n.T("vote.go_on"), widget.ButtonFilled, func() { b.selectAndAskToConfirm(b.selection) }).WithHeight(widget.ButtonHeightLarge)
	b.updateSelectionCount()
	return []fyne.CanvasObject{widget.NewText(i18n.T("vote.pick_up_to", v.MaxSelectedOptions), widget.StyleStrong), widget.Column(8, lines...)}
}

func (b *Ballot) toggleChoice(i int) {
	var next []int
	for j := range b.view.Choices {
		if isSelected(b.selection, j) != (j == i) {
			next = append(next, j)
		}
	}
	switch limit := b.view.MaxSelectedOptions; {
	case len(next) <= limit:
	case limit == 1: // as with radio buttons
		next = []int{i}
	default:
		b.countLabel.SetText(i18n.JoinWithDots(i18n.T("vote.picked", limit, limit), i18n.T("vote.pick_up_to", limit)))
		return
	}
	b.selection = next
	for j, button := range b.choiceButtons {
		button.SetSelected(isSelected(next, j))
	}
	b.updateSelectionCount()
}

func (b *Ballot) updateSelectionCount() {
	b.countLabel.SetText(i18n.T("vote.picked", len(b.selection), b.view.MaxSelectedOptions))
}

func isSelected(selection []int, i int) bool {
	for _, m := range selection {
		if m == i {
			return true
		}
	}
	return false
}

// gradeButtons returns a row of grade buttons for each choice.
func (b *Ballot) gradeButtons() []fyne.CanvasObject {
	v := b.view
	if len(b.selection) != len(v.Choices) {
		b.selection = make([]int, len(v.Choices))
		for i := range b.selection {
			b.selection[i] = -1
		}
	}
	b.countLabel = widget.NewText("", widget.StyleStrong)
	b.continueButton = widget.NewButton(i18n.T("vote.go_on"), widget.ButtonFilled, func() { b.selectAndAskToConfirm(b.selection) }).WithHeight(widget.ButtonHeightLarge)
	var out []fyne.CanvasObject
	for i, c := range v.Choices {
		name := []fyne.CanvasObject{widget.NewText(translatePhrase(c.Label), widget.StyleCardTitle)}
		if c.Position != "" {
			name = append(name, widget.NewText(c.Position, widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
		}
		row := make([]*ballotbutton.Button, len(v.Grades))
		objects := make([]fyne.CanvasObject, len(v.Grades))
		for g, grade := range v.Grades {
			row[g] = ballotbutton.New(ballotbutton.AppearancePlain, translatePhrase(grade.Label), nil).AsListRow("")
			row[g].Subject = translatePhrase(c.Label)
			row[g].SetSelected(b.selection[i] == g)
			row[g].OnTapped = func() {
				b.selection[i] = g
				for other, button := range row {
					button.SetSelected(other == g)
				}
				b.updateMissingGradeCount()
			}
			objects[g] = row[g]
		}
		out = append(out, widget.Column(8, widget.Column(0, name...), pane.EqualColumnsOrStack(8, 180, objects...)))
	}
	b.updateMissingGradeCount()
	return out
}

func (b *Ballot) updateMissingGradeCount() {
	missing := 0
	for _, m := range b.selection {
		if m < 0 {
			missing++
		}
	}
	text := ""
	if missing > 0 {
		text = i18n.T("vote.grade_all", missing)
	}
	b.countLabel.SetText(text)
	b.continueButton.SetEnabled(missing == 0)
}

// selectionPanels shows the selected choices, one per line.
func (b *Ballot) selectionPanels(selection []int) []fyne.CanvasObject {
	v := b.view
	var out []fyne.CanvasObject
	line := func(tone ballotbutton.Appearance, text string) {
		strong, soft := tone.Colors()
		row := widget.Row(14, 1, widget.NewIcon(tone.Icon(), strong, 32), widget.NewText(text, widget.StyleHeading.Colored(strong)))
		out = append(out, widget.NewPanel(row).WithColors(soft, strong))
	}
	for i, m := range selection {
		switch {
		case v.Method == poll.Grade && i < len(v.Choices) && m >= 0 && m < len(v.Grades):
			line(ballotbutton.AppearancePlain, fmt.Sprintf("%s: %s", translatePhrase(v.Choices[i].Label), translatePhrase(v.Grades[m].Label)))
		case v.Method != poll.Grade && m >= 0 && m < len(v.Choices):
			line(resultview.Appearance(v.Choices[m].Side), translatePhrase(v.Choices[m].Label))
		}
	}
	if len(out) == 0 {
		line(ballotbutton.AppearanceNeutral, i18n.T("vote.option.blank"))
	}
	return out
}

// buildConfirmationPage asks for confirmation before the ballot is sent.
func (b *Ballot) buildConfirmationPage() *overlayPage {
	v := b.view
	objects := append(b.header(), widget.NewText(i18n.T("vote.your_choice"), widget.StyleStrong.Colored(theme.SecondaryTextColor)))
	objects = append(objects, widget.Column(8, b.selectionPanels(b.selection)...))
	if b.acceptsRemark() {
		if b.remarkField == nil {
			b.createRemarkField("")
		}
		b.remarkField.SetLabel(b.remarkLabel()) // the text is kept when another answer is chosen
		objects = append(objects, b.remarkField)
	}
	help := i18n.T("vote.may_change")
	switch {
	case v.Mode == poll.Secret:
		help = i18n.T("vote.no_change_later")
	case !v.AllowsChanges:
		help = i18n.T("vote.final")
	}
	objects = append(objects, widget.NewText(help, widget.StyleSecondary.Colored(theme.SecondaryTextColor)))
	objects = append(objects, b.refusalBanner()...)
	send := widget.NewButton("", widget.ButtonFilled, b.castBallot).WithHeight(widget.ButtonHeightExtraLarge).WithIcon(icons.Send).WithDoubleTapGuard()
	send.SetLabel(i18n.T("vote.send"))
	again := widget.NewButton(i18n.T("vote.choose_again"), widget.ButtonTinted, func() { b.Back() }).WithHeight(widget.ButtonHeightExtraLarge)
	return &overlayPage{widget.Column(16, objects...), pane.EqualColumnsOrStack(12, 130, again, send), narrowPageWidth}
}

func (b *Ballot) acceptsRemark() bool {
	v := b.view
	if v.Mode == poll.Secret || len(b.selection) == 0 {
		return false
	}
	one := (v.Method == poll.Approve || v.Method == poll.ChooseOne) && b.selection[0] < len(v.Choices)
	return v.AllowsRemarks || one && v.Choices[b.selection[0]].RequiresRemark
}

// statusPage shows the delivery status of the ballot, so that the user knows whether it was counted.
func (b *Ballot) statusPage() *overlayPage {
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
		if v.IsWrittenOpinion {
			return b.messagePage(icons.Check, theme.PositiveColor, i18n.T("vote.ahead.answered"), "")
		}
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

var backgroundColors = map[fyne.ThemeColorName]fyne.ThemeColorName{theme.PositiveColor: theme.PositiveBackground, theme.NegativeColor: theme.NegativeBackground, theme.AccentColor: theme.AccentBackground, theme.NoticeColor: theme.NoticeBackground,
	theme.SecondaryTextColor: theme.GreyBackground}

// messagePage shows a large icon, a title, a help text and the next actions.
func (b *Ballot) messagePage(icon icons.Name, color fyne.ThemeColorName, title, help string) *overlayPage {
	v := b.view
	b.overlay.status = title
	objects := []fyne.CanvasObject{statusIcon(icon, color), widget.NewText(title, widget.StyleTitle.Centered().Colored(color))}
	if help != "" {
		objects = append(objects, widget.NewText(help, widget.StyleBody.Centered()))
	}
	objects = append(objects, b.withOrigin(widget.NewText(v.Question, widget.StyleSecondary.Centered().Colored(theme.SecondaryTextColor)), fyne.TextAlignCenter))
	// The notice of an unsent ballot asks the voter to tell the chair, so others may see this page.
	if v.OwnBallot != nil && v.BallotState != votes.BallotOnOtherDevice && v.Mode != poll.Secret && !b.isUnsent() {
		objects = append(objects, widget.NewText(i18n.T("vote.yours", b.selectionText(v.OwnBallot.Marks)), widget.StyleStrong.Centered()))
		if v.IsWrittenOpinion && v.OwnBallot.Remark != "" {
			objects = append(objects, widget.NewText(v.OwnBallot.Remark, widget.StyleBody.Centered()))
		}
	}
	if v.State == meeting.AcceptingBallots && v.VoterCount > 0 && v.BallotState != votes.BallotWaitingForConnection { // while offline, the turnout is only this device's prediction
		b.turnoutText = widget.NewText(i18n.T("vote.turnout", v.VotedCount, v.VoterCount), widget.StyleSecondary.Centered().Colored(theme.SecondaryTextColor))
		objects = append(objects, b.turnoutText)
	}
	objects = append(objects, b.buildDownloadOwnOpinionButton()...)
	back := widget.NewButton(i18n.T("vote.dismiss"), widget.ButtonFilled, b.dismiss).WithHeight(widget.ButtonHeightLarge)
	buttons := []fyne.CanvasObject{back}
	if v.MayChangeBallot {
		label := i18n.T("vote.change")
		if v.IsWrittenOpinion {
			label = i18n.T("consultation.change_answer")
		}
		buttons = []fyne.CanvasObject{widget.NewButton(label, widget.ButtonTinted, b.changeBallot).WithHeight(widget.ButtonHeightLarge), back}
	}
	return &overlayPage{widget.Column(14, objects...), widget.MaxWidth(520, pane.EqualColumnsOrStack(12, 130, buttons...)), narrowPageWidth}
}

// selectionText returns the selected choices in one line. Callers must not leave a secret choice on the screen.
func (b *Ballot) selectionText(selection []int) string {
	v := b.view
	var parts []string
	for i, m := range selection {
		switch {
		case v.Method == poll.Grade && i < len(v.Choices) && m >= 0 && m < len(v.Grades):
			parts = append(parts, translatePhrase(v.Choices[i].Label)+": "+translatePhrase(v.Grades[m].Label))
		case v.Method != poll.Grade && m >= 0 && m < len(v.Choices):
			parts = append(parts, translatePhrase(v.Choices[m].Label))
		}
	}
	if len(parts) == 0 {
		return i18n.T("vote.option.blank")
	}
	return strings.Join(parts, "; ")
}

// statusIcon returns a large icon on a tinted circle.
func statusIcon(icon icons.Name, color fyne.ThemeColorName) fyne.CanvasObject {
	return widget.NewRoundIcon(icon, color, backgroundColors[color])
}

// resultPage shows the announced result and whether the user's secret ballot is in the published list.
func (b *Ballot) resultPage() *overlayPage {
	v := b.view
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("vote.result"), widget.StyleStrong.Colored(theme.AccentColor)), b.withOrigin(widget.NewText(v.Question, widget.StyleCardTitle), fyne.TextAlignLeading)}
	if v.BallotState == votes.BallotLate || v.BallotState == votes.BallotRefused {
		objects = append(objects, widget.NewBanner(widget.BannerError, ballotOutcome(v.BallotState), "", nil))
	}
	objects = append(objects, resultview.Build(*v.Result, false, false)...)
	objects = append(objects, buildBallotListByVoter(b.voterList, *v.Result, nil)...)
	objects = append(objects, b.buildDownloadOwnOpinionButton()...)
	switch v.BallotListCheck {
	case votes.BallotFoundInList:
		objects = append(objects, widget.Row(10, 1, widget.NewIcon(icons.ShieldCheck, theme.PositiveColor, 24), widget.NewText(i18n.T("vote.check.found"), widget.StyleSecondary.Colored(theme.PositiveColor))))
	case votes.BallotMissingFromList, votes.BallotListInvalid:
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.T("vote.check."+string(v.BallotListCheck)), "", nil))
	case votes.BallotListUnchecked:
	}
	footer := widget.NewButton(i18n.T("vote.dismiss"), widget.ButtonFilled, b.dismiss).WithHeight(widget.ButtonHeightLarge)
	return &overlayPage{widget.Column(14, objects...), widget.MaxWidth(520, footer), widePageWidth}
}
