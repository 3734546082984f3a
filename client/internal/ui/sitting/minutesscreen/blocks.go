//go:build !no_desk

package minutesscreen

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// The ID of a turn's block is that of its note, which has no slash.
const conclusionBlock = "conclusion/"

func voteBlock(id meeting.VoteID) string { return "vote/" + string(id) }

// blockParts are the objects around a block's text. They are kept while their model is unchanged, so that the editor lays out less and
// no tap is lost.
type blockParts struct {
	model                  any // comparable
	display                pane.DisplaySettings
	header, footer, margin fyne.CanvasObject
}

// blocks returns the page for the editor.
func (v *tab) blocks() (out []textedit.Block) {
	previousParts := v.parts
	previousText := v.shownText
	v.parts = map[string]*blockParts{}
	v.shownText = map[string]string{}

	add := func(b textedit.Block, model any, build func(*blockParts)) {
		parts := previousParts[b.ID]
		if parts == nil || parts.model != model || parts.display != pane.CurrentDisplaySettings() {
			parts = &blockParts{model: model, display: pane.CurrentDisplaySettings()}
			build(parts)
		}

		// Saving trims a text. The space or the new line that the user has just typed must stay.
		if shown, ok := previousText[b.ID]; ok && shown != b.Text && text.BaseOf(shown) == text.BaseOf(b.Text) {
			b.Text = shown
		}

		b.Header = parts.header
		b.Footer = parts.footer
		b.Margin = parts.margin
		v.parts[b.ID] = parts
		v.shownText[b.ID] = b.Text
		out = append(out, b)
	}

	for _, t := range v.page.Stranded {
		block := textedit.Block{ID: "stranded/" + string(t.Item) + "/" + string(t.Note), Text: t.Text, IsReadOnly: true}
		add(block, t, func(p *blockParts) {
			p.header = v.buildRefusal(t.Item, t.Note, block.ID, i18n.T("proceedings.item_gone"))
		})
	}

	for _, e := range v.page.Entries {
		switch {
		case e.Turn != nil:
			m := v.turnModel(e)
			add(v.turnBlock(*e.Turn), m, func(p *blockParts) { v.buildTurn(p, m) })
		case e.Vote != nil:
			m := newVoteModel(e)
			add(textedit.Block{ID: voteBlock(e.Vote.ID), IsReadOnly: true}, m, func(p *blockParts) { p.header = v.buildVote(m) })
		default:
			title := i18n.T("question.of", e.Question.AskerName)
			block := textedit.Block{ID: "question/" + string(e.Question.ID), Text: e.Question.Text, IsReadOnly: true}
			add(block, title, func(p *blockParts) { p.header = widget.NewText(title, widget.StyleStrong) })
		}
	}

	if v.page.Item.ID != "" {
		m := v.conclusionHeaderModel()
		add(v.conclusionText(m), m, func(p *blockParts) { v.buildConclusion(p, m) })
		last := &out[len(out)-1]
		last.Marks = v.tasks.Marks(v.page.Item.ID, last.Text)
	}

	return out
}

func (v *tab) turnBlock(t minutes.Turn) textedit.Block {
	b := textedit.Block{ID: string(t.ID), Text: t.Text, IsReadOnly: !v.page.CanWrite, MaxRunes: secretariat.MaxNoteText}
	switch {
	case b.IsReadOnly:
	case t.Speaker == "":
		b.Placeholder = i18n.T("proceedings.hint_first")
	default:
		b.Placeholder = i18n.T("proceedings.hint_turn")
	}
	return b
}

// textProblem is why a text needs the user's attention.
type textProblem struct {
	hasConflict bool
	errorText   string
}

func newTextProblem(hasConflict bool, err error) textProblem {
	if err != nil {
		return textProblem{errorText: i18n.ErrorMessage(err)}
	}
	return textProblem{hasConflict: hasConflict}
}

type turnModel struct {
	textProblem
	id                                         secretariat.NoteID
	name, time                                 string
	canWrite, isProposed, isReporter, isAbsent bool
	needsSpeaker                               bool
}

func (v *tab) turnModel(e minutes.Entry) turnModel {
	t := e.Turn
	m := turnModel{
		textProblem:  newTextProblem(t.HasConflict, t.Err),
		id:           t.ID,
		name:         t.SpeakerName,
		canWrite:     v.page.CanWrite,
		isProposed:   t.IsProposed,
		isReporter:   t.IsReporter,
		isAbsent:     t.IsSpeakerAbsent && v.page.CanWrite,
		needsSpeaker: t.Speaker == "" && t.Text != "" && v.page.Item.ID != "",
	}
	if t.Text != "" || t.Speaker != "" {
		m.time = timeOf(e)
	}
	return m
}

func timeOf(e minutes.Entry) string {
	if e.IsTimeUnknown {
		return ""
	}
	return form.FormatTimeOfDay(e.At)
}

func (v *tab) buildTurn(p *blockParts, m turnModel) {
	style := widget.StyleStrong
	if m.needsSpeaker {
		style.Color = theme.NoticeColor
	} else if m.name == "" || m.isProposed {
		style.Color = theme.SecondaryTextColor
	}

	name := widget.NewTextButton(cmp.Or(m.name, i18n.T("proceedings.no_speaker")), style, nil)
	name.OnPress = func() { v.speakerPicker(func(who meeting.PersonID) { v.setSpeaker(m.id, who) }).ShowBelow(name) }
	name.SetEnabled(m.canWrite)

	header := widget.NewWrappingRow(6, name)
	note := func(key string) {
		header.Add(widget.NewTextButton(i18n.T(key), widget.StyleBody.Colored(theme.SecondaryTextColor), nil))
	}
	if m.isReporter {
		note("proceedings.reports")
	}
	if m.isProposed {
		note("proceedings.proposed")
	}
	if m.isAbsent {
		mark := func() { v.markSpeakerPresent(m.id) }
		header.Add(widget.NewIconButton(icons.UserCheck, i18n.T("proceedings.mark_present"), mark).AsInlineChip(widget.ChipWaiting))
	}

	menu := widget.NewTextButton(cmp.Or(m.time, "⋯"), widget.StyleSecondary.Colored(theme.AccentColor), nil)
	menu.OnPress = func() { v.showMenu(v.turnMenu(m.id)) }
	menu.SetEnabled(m.canWrite)

	p.header = header
	p.margin = menu
	p.footer = v.buildTextProblem(m.id, m.textProblem)
}

// buildTextProblem returns the notice below a turn, or below the conclusion if note is "". It is nil if there is no problem.
func (v *tab) buildTextProblem(note secretariat.NoteID, m textProblem) fyne.CanvasObject {
	item := v.page.Item.ID
	switch {
	case m.errorText != "":
		return v.buildRefusal(item, note, cmp.Or(string(note), conclusionBlock), m.errorText)
	case m.hasConflict:
		return widget.NewBanner(widget.BannerNotice, i18n.T("proceedings.conflict"), i18n.T("proceedings.reviewed"), func() {
			v.Shell.ShowCommandResult(v.Minutes.MarkReviewed(v.meetingID, item, note))
			v.reload()
		})
	}

	return nil
}

// buildRefusal says why the text of a block cannot be saved, and offers to copy and discard it.
func (v *tab) buildRefusal(item meeting.ItemID, note secretariat.NoteID, block, why string) fyne.CanvasObject {
	return widget.NewBanner(widget.BannerError, i18n.T("proceedings.refused", why), i18n.T("proceedings.discard"), func() {
		input.CopyText(v.shownText[block])
		v.Minutes.DiscardText(v.meetingID, item, note)
		v.reload()
		v.Shell.ShowToast(i18n.T("proceedings.discarded"))
	})
}

func (v *tab) markSpeakerPresent(id secretariat.NoteID) {
	turn, _ := v.page.Turn(id)
	err := v.Minutes.MarkPresent(v.meetingID, turn.Sitting, minutes.Correction{}, turn.Speaker)
	if device.ErrorCode(err) == string(meeting.NeedsReason) {
		v.Shell.Go(route.RecordedAttendance{Meeting: v.meetingID, Sitting: turn.Sitting, Person: turn.Speaker})
		return
	}

	v.Shell.ShowCommandResult(err)
	v.reload()
	v.editor.Focus()
}

type voteModel struct {
	id           meeting.VoteID
	title, state string
	kind         widget.ChipKind
}

func newVoteModel(e minutes.Entry) voteModel {
	vote := e.Vote
	how := ""
	if vote.IsSecret {
		how = i18n.T("proceedings.by_secret_ballot")
	} else if vote.IsManual && vote.State == meeting.Announced {
		how = i18n.T("proceedings.by_hands")
	}

	m := voteModel{id: vote.ID, title: i18n.JoinWithDots(i18n.Join(" ", i18n.T("proceedings.vote"), timeOf(e)), how, vote.Question)}
	m.state = i18n.T("vote.state." + string(vote.State))

	switch {
	case vote.IsSending:
		m.state = i18n.T("proceedings.saving")
	case vote.State == meeting.AcceptingBallots:
		m.state = i18n.T("vote.turnout", vote.VotedCount, vote.VoterCount)
		m.kind = widget.ChipAccent
	case vote.State == meeting.Announced:
		m.state = i18n.Join(" ", vote.Headline.Render(i18n.T), vote.Fraction)
		m.kind = map[poll.Verdict]widget.ChipKind{poll.Passed: widget.ChipPositive, poll.Failed: widget.ChipNegative}[vote.Verdict]
	}

	return m
}

func (v *tab) buildVote(m voteModel) fyne.CanvasObject {
	row := widget.NewTextButton(m.title, widget.Style{MaxLines: 2}, func() { v.openVote(m.id) })
	icon := widget.NewIcon(icons.Vote, theme.SecondaryTextColor, 20)
	return widget.NewTightPanel(widget.WithPadding(10, 4, widget.Row(10, 1, icon, row, widget.NewChip(m.state, m.kind))))
}

type conclusionHeaderModel struct {
	textProblem
	chairName                                 string
	canWrite, hasSitting, hasText, isApproved bool
}

func (v *tab) conclusionHeaderModel() conclusionHeaderModel {
	c := v.page.Conclusion
	return conclusionHeaderModel{
		textProblem: newTextProblem(c.HasConflict, c.Err),
		chairName:   c.ChairName,
		canWrite:    v.page.CanWrite,
		hasSitting:  len(v.page.Sittings) > 0,
		hasText:     c.Text != "",
		isApproved:  c.IsApproved,
	}
}

func (v *tab) conclusionText(m conclusionHeaderModel) textedit.Block {
	b := textedit.Block{
		ID:         conclusionBlock,
		Text:       v.page.Conclusion.Text,
		IsReadOnly: !m.canWrite || !m.hasSitting || m.isApproved,
		MaxRunes:   meeting.MaxConclusion,
		HasBar:     true,
	}

	switch {
	case !m.canWrite:
		b.Placeholder = i18n.T("conclusion.none")
	case !m.hasSitting:
		b.Placeholder = i18n.T("proceedings.hint_not_opened")
	default:
		b.Placeholder = i18n.T("proceedings.hint_conclusion")
	}
	return b
}

func (v *tab) buildConclusion(p *blockParts, m conclusionHeaderModel) {
	title := i18n.T("conclusion.title")
	if m.chairName != "" {
		title = i18n.T("proceedings.conclusion_of", m.chairName)
	}

	header := widget.NewWrappingRow(6, widget.NewTextButton(title, widget.StyleStrong, v.goToConclusion))
	details := func() {
		v.Minutes.SaveTexts(v.meetingID)
		v.Shell.Go(route.Conclusion{Meeting: v.meetingID, Item: v.page.Item.ID})
	}

	switch {
	case m.isApproved:
		header.Add(widget.NewIconButton(icons.Check, i18n.T("conclusion.approved"), details).AsInlineChip(widget.ChipPositive))
		if m.canWrite {
			link := widget.StyleBody.Colored(theme.AccentColor)
			header.Add(widget.NewTextButton(i18n.T("proceedings.correct"), link, v.correctConclusion))
		}
	case m.hasText:
		header.Add(widget.NewIconButton(icons.Pencil, i18n.T("conclusion.open"), details).AsInlineChip(widget.ChipNeutral))
	}

	p.header = header
	p.footer = v.buildTextProblem("", m.textProblem)
}
