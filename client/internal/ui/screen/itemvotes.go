package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// voteCard builds the card for a vote below its item. It shows the result, or that an opinion is requested.
func voteCard(v agenda.ItemVote, tap func()) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Vote, Done: v.Announced && !v.Verdict.NotAdopted() || v.Answered}, Title: v.Question, Compact: true, Chevron: true}
	if r := []rune(data.Title); len(r) > maxPreviewRunes {
		data.Title = string(r[:maxPreviewRunes-1]) + "…"
	}
	switch {
	case v.Announced:
		data.Subtitle = v.Sentence.Render(i18n.T)
	case v.Answered:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.answered"), widget.ChipLive).WithIcon(icons.Check)}
	case v.NeedsOpinion:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.waits"), widget.ChipNotice)}
	}
	if !v.Announced && !v.Deadline.IsZero() {
		end := v.Deadline.Local()
		data.Subtitle = i18n.T("vote.ahead.until", i18n.Clock(end)+", "+i18n.Date(end))
	}
	return widget.NewCard(data, tap)
}

// maxPreviewRunes limits the length of a vote question or conclusion on the agenda. The detail screen shows the full
// text.
const maxPreviewRunes = 160

// pendingOpinionChips returns a chip if the user still has to give an opinion in the meeting.
func pendingOpinionChips(m agenda.MeetingRow) []*widget.Chip {
	if m.Asked == 0 {
		return nil
	}
	return []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.waits"), widget.ChipNotice).WithIcon(icons.Vote)}
}
