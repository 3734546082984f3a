package votescreen

import (
	"encoding/json"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/voting"
	"phonghop/shared/poll"
)

// draft is a ballot that is being filled in while something else is shown.
type draft struct {
	step   step
	marks  []int
	remark *widget.TextField
}

// drafts are the ballots that make room for another vote, or for what the person wants to read first.
type drafts map[agenda.VoteRef]draft

// setAside keeps what was filled in of the vote that is shown, for when it is shown again.
func (b *Ballot) setAside() {
	if b.step != sent && filled(b.marks) {
		b.drafts[b.view.VoteRef] = draft{b.step, b.marks, b.remark}
	}
}

// takeUp goes on with what was filled in of a vote, or begins.
func (b *Ballot) takeUp(v voting.BallotView) {
	d, here := b.drafts[v.VoteRef]
	b.step, b.marks, b.remark, b.written = d.step, d.marks, d.remark, ""
	if !here && keepable(v) {
		b.restore(v)
	}
}

// written is what the device keeps of an opinion that is being written: it is open for days, and tabs are dropped and tablets
// run out of power in that time. Secret ballots leave no trace.
type written struct {
	Marks  []int  `json:"marks"`
	Remark string `json:"remark,omitempty"`
}

func keepable(v voting.BallotView) bool { return v.IsWrittenOpinion && v.Mode != poll.Secret }

// typedName is what the device keeps an opinion under.
func typedName(at agenda.VoteRef) string {
	return "opinion/" + at.Meeting + "/" + string(at.Item) + "/" + string(at.Vote)
}

// writeIn makes the field for words; each letter is kept.
func (b *Ballot) writeIn(text string) {
	b.remark = widget.NewTextArea(b.remarkLabel(), "", remarkLines)
	b.remark.SetText(text)
	b.remark.OnChanged = func(string) { b.keep() }
}

// keep brings to the device what was filled in; what was sent, or can not be sent any more, is forgotten.
func (b *Ballot) keep() {
	if !b.on || !keepable(b.view) {
		return
	}
	text := ""
	if b.step != sent && b.view.MayVote && filled(b.marks) {
		o := written{Marks: b.marks}
		if b.remark != nil {
			o.Remark = b.remark.Text()
		}
		if data, err := json.Marshal(o); err == nil {
			text = string(data)
		}
	}
	if text != b.written {
		b.written = text
		b.actions.SaveDraft(typedName(b.view.VoteRef), text)
	}
}

// restore goes on with what was filled in before the program started anew.
func (b *Ballot) restore(v voting.BallotView) {
	var o written
	b.written = b.actions.LoadDraft(typedName(v.VoteRef))
	if b.written == "" || json.Unmarshal([]byte(b.written), &o) != nil || !v.MayVote {
		return
	}
	for _, m := range o.Marks {
		if m >= max(len(v.Choices), len(v.Grades)) {
			return // it was another question
		}
	}
	b.view, b.marks = v, o.Marks
	if o.Remark != "" {
		b.writeIn(o.Remark)
	}
}

// Unsent reports whether something was filled in that has not been sent: it would be lost with the screen.
func (b *Ballot) Unsent() bool { return len(b.drafts) > 0 || b.on && b.step != sent && filled(b.marks) }

// filled reports whether marks say anything.
func filled(marks []int) bool {
	for _, m := range marks {
		if m >= 0 {
			return true
		}
	}
	return false
}
