package votescreen

import (
	"encoding/json"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/poll"
)

// draft is a partly filled ballot that is not currently shown.
type draft struct {
	step   ballotStep
	marks  []int
	remark *input.TextField
}

// drafts holds the ballots that were put aside for another vote or for reading.
type drafts map[agenda.VoteRef]draft

// stashDraft keeps the input of the shown vote in memory until it is shown again.
func (b *Ballot) stashDraft() {
	if b.step != stepSent && hasSelection(b.marks) {
		b.drafts[b.view.VoteRef] = draft{b.step, b.marks, b.remark}
	}
}

// resumeDraft restores the input of a vote, or starts with an empty ballot.
func (b *Ballot) resumeDraft(v votes.BallotView) {
	d, here := b.drafts[v.VoteRef]
	b.step, b.marks, b.remark, b.storedDraft = d.step, d.marks, d.remark, ""
	if !here && isStorable(v) {
		b.restoreDraft(v)
	}
}

// storedOpinion is the draft of a written opinion as stored on the device. Such a vote is open for days, during which
// a tab may close or a battery run out. Secret ballots are never stored.
type storedOpinion struct {
	Marks  []int  `json:"marks"`
	Remark string `json:"remark,omitempty"`
}

func isStorable(v votes.BallotView) bool { return v.IsWrittenOpinion && v.Mode != poll.Secret }

// draftKey returns the key under which an opinion's draft is stored.
func draftKey(at agenda.VoteRef) string {
	return "opinion/" + at.Meeting + "/" + string(at.Item) + "/" + string(at.Vote)
}

// createRemarkField creates the remark field, which stores the draft on every change.
func (b *Ballot) createRemarkField(text string) {
	b.remark = input.NewTextArea(b.remarkLabel(), "", remarkLines)
	b.remark.SetText(text)
	b.remark.OnChanged = func(string) { b.storeDraft() }
}

// storeDraft saves the input on the device. It deletes the draft once the ballot was sent or can no longer be sent.
func (b *Ballot) storeDraft() {
	if !b.active || !isStorable(b.view) {
		return
	}
	text := ""
	if b.step != stepSent && b.view.MayVote && hasSelection(b.marks) {
		o := storedOpinion{Marks: b.marks}
		if b.remark != nil {
			o.Remark = b.remark.Text()
		}
		if data, err := json.Marshal(o); err == nil {
			text = string(data)
		}
	}
	if text != b.storedDraft {
		b.storedDraft = text
		b.draftStore.SaveDraft(draftKey(b.view.VoteRef), text)
	}
}

// restoreDraft loads the draft stored before the app restarted.
func (b *Ballot) restoreDraft(v votes.BallotView) {
	var o storedOpinion
	b.storedDraft = b.draftStore.LoadDraft(draftKey(v.VoteRef))
	if b.storedDraft == "" || json.Unmarshal([]byte(b.storedDraft), &o) != nil || !v.MayVote {
		return
	}
	for _, m := range o.Marks {
		if m >= max(len(v.Choices), len(v.Grades)) {
			return // the draft belongs to a different question
		}
	}
	b.view, b.marks = v, o.Marks
	if o.Remark != "" {
		b.createRemarkField(o.Remark)
	}
}

// HasUnsentInput reports whether there is unsent input that would be lost if the screen closed.
func (b *Ballot) HasUnsentInput() bool {
	return len(b.drafts) > 0 || b.active && b.step != stepSent && hasSelection(b.marks)
}

// hasSelection reports whether marks has at least one selection.
func hasSelection(marks []int) bool {
	for _, m := range marks {
		if m >= 0 {
			return true
		}
	}
	return false
}
