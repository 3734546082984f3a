package voteview

import (
	"cmp"
	"encoding/json"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/shared/domain/poll"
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
	d, here := b.drafts[v.VoteRef]
	b.step = d.step
	b.selection = d.selection
	b.remarkField = d.remarkField
	b.storedOpinionDraft = ""
	b.seen = cmp.Or(d.seen, ballotsheet.NewSeen(len(v.Choices)))
	b.lastDrawnModel = nil
	b.lastErr = nil // it was about another vote

	if !here && canStoreDraft(v) {
		b.restoreDraft(v)
	}
}

// storedWrittenOpinionDraft is the draft of a written opinion as stored on the device. Such a vote is open for days,
// during which a tab may close or a battery run out. Secret ballots are never stored.
type storedWrittenOpinionDraft struct {
	Marks  []int  `json:"marks"`
	Remark string `json:"remark,omitempty"`
}

func canStoreDraft(v votes.BallotView) bool { return v.IsWrittenOpinion && v.Mode != poll.Secret }

// opinionDraftStorageKey returns the key under which an opinion's draft is stored.
func opinionDraftStorageKey(vote agenda.VoteRef) string {
	return "opinion/" + vote.Meeting + "/" + string(vote.Item) + "/" + string(vote.Vote)
}

// createRemarkField creates the remark field, which stores the draft on every change.
func (b *Ballot) createRemarkField(text string) {
	b.remarkField = input.NewTextArea(b.remarkLabel(), "", remarkLines)
	b.remarkField.SetText(text)
	b.remarkField.OnChanged = func(string) { b.storeDraft() }
	b.remarkField.OnFocus(func() { b.overlay.cover.sheet.Reveal(b.remarkField) })
}

// storeDraft saves the input on the device. It deletes the draft once the ballot was sent or can no longer be sent.
func (b *Ballot) storeDraft() {
	if !b.isShown || !canStoreDraft(b.view) {
		return
	}

	text := ""
	if b.step != stepBallotSent && b.view.MayVote && hasSelection(b.selection) {
		o := storedWrittenOpinionDraft{Marks: b.selection}
		if b.remarkField != nil {
			o.Remark = b.remarkField.Text()
		}
		if data, err := json.Marshal(o); err == nil {
			text = string(data)
		}
	}

	if text != b.storedOpinionDraft {
		b.storedOpinionDraft = text
		b.draftStore.SaveDraft(opinionDraftStorageKey(b.view.VoteRef), text)
	}
}

// restoreDraft loads the draft stored before the app restarted.
func (b *Ballot) restoreDraft(v votes.BallotView) {
	var o storedWrittenOpinionDraft
	b.storedOpinionDraft = b.draftStore.LoadDraft(opinionDraftStorageKey(v.VoteRef))
	if b.storedOpinionDraft == "" || json.Unmarshal([]byte(b.storedOpinionDraft), &o) != nil || !v.MayVote {
		return
	}

	for _, m := range o.Marks {
		if m >= max(len(v.Choices), len(v.Grades)) {
			return // the draft belongs to a different question
		}
	}

	b.view = v
	b.selection = o.Marks
	if o.Remark != "" {
		b.createRemarkField(o.Remark)
	}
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
