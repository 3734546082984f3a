package votescreen

import (
	"encoding/json"

	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
)

// typedVote is what the device keeps of a vote that is being prepared.
type typedVote struct {
	// Before is the vote as it stood, so that nothing old comes over what somebody else has changed since.
	Before json.RawMessage
	Form   voting.VoteForm
	// Seats and Page as they are typed.
	Seats, Page string
}

func (d *Desk) typedName(vote meeting.VoteID) string {
	return "vote/" + d.id + "/" + string(d.item.ID) + "/" + string(vote)
}

// restored is the vote with what was filled in before the program started anew.
func (d *Desk) restored(vote meeting.VoteID, f voting.VoteForm) (out typedVote) {
	before, _ := json.Marshal(f)
	var kept typedVote
	if json.Unmarshal([]byte(d.actions.LoadDraft(d.typedName(vote))), &kept) == nil && (vote == "" || string(kept.Before) == string(before)) {
		if kept.Form.Choices != nil {
			kept.Before = before
			return kept
		}
	}
	return typedVote{Before: before, Form: f}
}

// watch keeps what is written into a field, as it is typed.
func (v *voteForm) watch(fields ...*widget.TextField) {
	for _, f := range fields {
		f.OnEdited(v.keep)
	}
}

// keep brings to the device what was filled in.
func (v *voteForm) keep() {
	if v.page == nil {
		return // it is still being made
	}
	now := typedVote{Before: v.before, Form: v.form, Seats: v.seats.Text(), Page: v.number.Text()}
	now.Form.Question, now.Form.Options = v.question.Text(), nil
	for _, o := range v.options {
		now.Form.Options = append(now.Form.Options, o.Text())
	}
	if data, err := json.Marshal(now); err == nil {
		v.desk.actions.SaveDraft(v.desk.typedName(v.vote), string(data))
	}
}

// forget is for what was saved, or given up.
func (v *voteForm) forget() { v.desk.actions.SaveDraft(v.desk.typedName(v.vote), "") }
