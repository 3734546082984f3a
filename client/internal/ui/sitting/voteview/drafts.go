package voteview

import (
	"cmp"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/sitting/ballotsheet"
)

// ballotDraft is a partly filled ballot that is not currently shown.
type ballotDraft struct {
	step        ballotStep
	selection   []int
	remarkField *input.TextField
	seen        *ballotsheet.Seen
}

// ballotDrafts holds the ballots that were put aside for another vote or for reading.
type ballotDrafts map[agenda.VoteRef]ballotDraft

// keepDraftInMemory keeps the input of the shown vote in memory until it is shown again.
func (b *Ballot) keepDraftInMemory() {
	if b.step != stepBallotSent && hasSelection(b.selection) {
		b.drafts[b.view.VoteRef] = ballotDraft{step: b.step, selection: b.selection, remarkField: b.remarkField, seen: b.seen}
	}
}

// resumeDraft restores the input of a vote, or starts with an empty ballot.
func (b *Ballot) resumeDraft(v votes.BallotView) {
	d := b.drafts[v.VoteRef]
	b.step = d.step
	b.selection = d.selection
	b.remarkField = d.remarkField
	b.seen = cmp.Or(d.seen, ballotsheet.NewSeen(len(v.Choices)))
	b.lastDrawnModel = nil
	b.lastErr = nil // it was about another vote
}

func (b *Ballot) createRemarkField(text string) {
	b.remarkField = input.NewTextArea(i18n.T("vote.remark"), "", remarkLines)
	b.remarkField.SetText(text)
	b.remarkField.OnFocus(func() { b.overlay.cover.sheet.Reveal(b.remarkField) })
}

// HasUnsentInput reports whether there is unsent input that would be lost if the screen closed.
func (b *Ballot) HasUnsentInput() bool {
	hasUnsentSelection := b.isShown && b.step != stepBallotSent && hasSelection(b.selection)
	return len(b.drafts) > 0 || hasUnsentSelection
}

func hasSelection(selection []int) bool {
	for _, m := range selection {
		if m >= 0 {
			return true
		}
	}
	return false
}
