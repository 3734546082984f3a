package voteview

import (
	"encoding/json"
	"slices"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
)

// voteDraft is the draft of a vote form as stored on the device.
type voteDraft struct {
	// Before is the vote as it was when editing began, so that a stale draft never overwrites another user's change.
	Before json.RawMessage
	Form   votes.VoteForm
	// Seats and Page hold the raw text of their fields.
	Seats, Page string
}

func (d *SecretaryPanel) draftStorageKey(vote meeting.VoteID) string {
	return "vote/" + d.meetingID + "/" + string(d.item.ID) + "/" + string(vote)
}

// voteStorageKey returns the part of a draft's key that identifies a vote. Its prefix is that of the drafts already on devices.
func voteStorageKey(vote agenda.VoteRef) string {
	return "opinion/" + vote.Meeting + "/" + string(vote.Item) + "/" + string(vote.Vote)
}

// loadDraft returns the stored draft of a vote, or a new draft from f if there is none or it is stale.
func (d *SecretaryPanel) loadDraft(vote meeting.VoteID, f votes.VoteForm) (out voteDraft) {
	before, _ := json.Marshal(f)
	var stored voteDraft
	if json.Unmarshal([]byte(d.chairPanel.draftStore.LoadDraft(d.draftStorageKey(vote))), &stored) == nil &&
		(vote == "" || string(stored.Before) == string(before)) {
		if stored.Form.Settings != nil && slices.Contains(votes.Templates(), stored.Form.Template) {
			stored.Before = before
			stored.Form.Replaces = f.Replaces
			return stored
		}
	}

	return voteDraft{Before: before, Form: f}
}

// storeDraftWhenFieldsChange stores the draft whenever the user types in one of the fields.
func (v *voteForm) storeDraftWhenFieldsChange(fields ...*input.TextField) {
	for _, f := range fields {
		f.OnEdited(v.storeDraft)
	}
}

// storeDraft saves the form's input on the device.
func (v *voteForm) storeDraft() {
	if v.page == nil {
		return // the form is still being built
	}

	now := voteDraft{
		Before: v.voteJSONBeforeEditing,
		Form:   v.form,
		Seats:  v.seatCountField.Text(),
		Page:   v.pageNumberField.Text(),
	}

	now.Form.Question = v.questionField.Text()
	now.Form.Options = nil
	for _, o := range v.optionFields {
		now.Form.Options = append(now.Form.Options, o.Text())
	}

	if data, err := json.Marshal(now); err == nil {
		v.secretaryPanel.chairPanel.draftStore.SaveDraft(v.secretaryPanel.draftStorageKey(v.vote), string(data))
	}
}

// deleteDraft removes the draft after the form is saved or cancelled.
func (v *voteForm) deleteDraft() {
	v.secretaryPanel.chairPanel.draftStore.SaveDraft(v.secretaryPanel.draftStorageKey(v.vote), "")
}
