package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
)

// This file implements rule [Q22] of the specification: a draft to which amendments have passed is adopted only in a version of which a
// chair has confirmed that it has them.

// ConfirmAmendedText states that the latest version of a draft has the amendments that have passed. It comes from an HTTP handler, which
// has checked that the text has changed. Version and Amendments are what the chair has seen (ChangedSinceRead).
type ConfirmAmendedText struct {
	Entered
	Item       ItemID
	Document   DocumentID
	Version    int
	Amendments []VoteID
	// For is the chair who has confirmed it, if a secretary enters that.
	For PersonID
}

// AmendedTextConfirmed belongs to the item's stream. The chair is the person for whom the event was made, or else its author.
type AmendedTextConfirmed struct {
	Document   DocumentID `json:"document"`
	Version    int        `json:"version"`
	Amendments []VoteID   `json:"amendments"`
}

// Kind implements Command or Body.
func (ConfirmAmendedText) Kind() string   { return "amended_text.confirm" }
func (AmendedTextConfirmed) Kind() string { return "amended_text.confirmed" }

var (
	_ = canServe && declare(command[ConfirmAmendedText]{byServer: (*decision).confirmAmendedText})
	_ = declareEvents(StreamItem, inItem(Content.applyTextConfirmation), AmendedTextConfirmed{})
)

// TextConfirmation is the latest confirmation of a draft.
type TextConfirmation struct {
	AmendedTextConfirmed
	By PersonID `json:"by"`
	// EnteredBy is the secretary who entered it for By, or "".
	EnteredBy PersonID  `json:"entered_by,omitempty"`
	At        time.Time `json:"at"`
}

func (c Content) applyTextConfirmation(e Event) (Content, bool) {
	next := TextConfirmation{AmendedTextConfirmed: e.Body.(AmendedTextConfirmed), By: e.By, At: e.At}
	if e.For != "" {
		next.By = e.For
		next.EnteredBy = e.By
	}

	others := slices.DeleteFunc(slices.Clone(c.TextConfirmations), func(o TextConfirmation) bool { return o.Document == next.Document })
	c.TextConfirmations = append(others, next)
	return c, true
}

// MatterOfDraft returns the matter of the votes that amend or adopt a document.
func (c Content) MatterOfDraft(id DocumentID) Matter {
	return c.MatterOf(Voting{Plan: VotePlan{Kind: Amendment, About: PageRef{Document: id}}})
}

// PassedAmendments returns the amendments whose last vote has passed, oldest first.
func (m Matter) PassedAmendments() []Voting {
	return slices.DeleteFunc(slices.Clone(m.Amendments), func(v Voting) bool { return v.Result.Verdict != poll.Passed })
}

// PassedAmendmentIDs returns the IDs of PassedAmendments.
func (m Matter) PassedAmendmentIDs() (out []VoteID) {
	for _, v := range m.PassedAmendments() {
		out = append(out, v.ID)
	}
	return out
}

// HasAmendedVersion reports whether the matter's draft has been replaced since the last amendment passed.
func (m Matter) HasAmendedVersion(draft Document) bool {
	passed := m.PassedAmendments()
	return len(passed) > 0 && !slices.ContainsFunc(passed, func(v Voting) bool { return v.TextVersion >= draft.LatestVersion().Number })
}

// AcceptsAmendedText reports whether the draft of a matter was adopted with its amendments, and can still be replaced and confirmed. That
// ends with the approval of its resolution.
func (s State) AcceptsAmendedText(item ItemID, m Matter) bool {
	isDeferred := m.Text.Version > 0 && m.Deciding[0].Plan.WithAmendments && len(m.PassedAmendments()) > 0
	return isDeferred && !s.IsOfficialFrozen(s.OfficialRefOfVote(official.Resolution, item, m.ID))
}

// stepOfAmendedText returns a person's step while the text of a resolution is not confirmed. ok is false for other documents.
func (s State) stepOfAmendedText(who PersonID, ref OfficialRef) (step official.Step, ok bool) {
	m, item := s.MatterOfResolution(ref)
	if !m.AwaitsAmendedText || !s.AcceptsAmendedText(item, m) {
		return "", false
	}

	draft, _ := s.Contents[item].Document(m.Text.Document)
	if s.People[who].HasRole(Secretary) || (m.HasAmendedVersion(draft) && s.MayApprove(who, item)) {
		return official.StepAmend, s.MaySeeItem(who, item)
	}
	return "", false
}

// withConfirmation completes the matter of a draft. A text that was adopted with its amendments is the version that was confirmed later.
func (c Content) withConfirmation(m Matter, draft DocumentID) Matter {
	passed := m.PassedAmendmentIDs()
	for _, confirmation := range c.TextConfirmations {
		if confirmation.Document == draft && slices.Equal(confirmation.Amendments, passed) {
			m.Confirmation = confirmation
		}
	}

	doc, _ := c.Document(draft)
	isDeferred := m.Text.Version > 0 && m.Deciding[0].Plan.WithAmendments
	if len(passed) == 0 || (m.IsSettled() && !isDeferred) {
		return m
	}
	if isDeferred {
		m.Text.Version = max(m.Text.Version, m.Confirmation.Version)
	}

	m.AwaitsAmendedText = m.Confirmation.Version != doc.LatestVersion().Number
	return m
}

func (d *decision) confirmAmendedText(c ConfirmAmendedText) error {
	if !d.state.MaySeeMeeting(d.actor.Person) {
		return newRefusal(NotFound, "meeting")
	}

	content, doc, err := d.findDocument(c.Item, c.Document)
	if err != nil {
		return err
	}

	m := content.MatterOfDraft(doc.ID)
	switch {
	case c.For == "" && !d.state.MayApprove(d.actor.Person, c.Item):
		return newRefusal(MayNotApprove, "approver")
	case c.For != "" && !d.state.People[d.actor.Person].HasRole(Secretary):
		return newRefusal(NotAllowed, c.Kind())
	case c.For != "" && (c.For == d.actor.Person || !d.state.MayApprove(c.For, c.Item)):
		return newRefusal(MayNotApprove, "approver")
	case !slices.Equal(c.Amendments, m.PassedAmendmentIDs()):
		return newRefusal(ChangedSinceRead, "amendments")
	case c.Version == m.Confirmation.Version && c.Version > 0:
		return nil
	case c.Version != doc.LatestVersion().Number:
		return newRefusal(ChangedSinceRead, "version")
	case !m.AwaitsAmendedText, m.IsSettled() && !d.state.AcceptsAmendedText(c.Item, m), d.state.IsCancelled():
		return newRefusal(BadState, "amendments")
	case !m.HasAmendedVersion(doc):
		return newRefusal(NeedsAmendedText, "document")
	}

	d.onBehalfOf = c.For
	d.emit(c.Item, AmendedTextConfirmed{Document: c.Document, Version: c.Version, Amendments: c.Amendments})
	return nil
}

// replaceDocumentAfterClose accepts only the amended text of a draft that was adopted with its amendments.
func (d *decision) replaceDocumentAfterClose(c ReplaceDocument) error {
	m := d.state.Contents[c.Item].MatterOfDraft(c.Document)
	if !d.state.AcceptsAmendedText(c.Item, m) || !d.state.MaySeeItem(d.actor.Person, c.Item) {
		return newRefusal(BadState, string(Closed))
	}
	if err := d.requireSecretary(c); err != nil {
		return err
	}

	return d.replaceDocument(c)
}

// MatterOfResolution returns the matter that a resolution states, and its item. The matter is zero for other documents.
func (s State) MatterOfResolution(ref OfficialRef) (Matter, ItemID) {
	item, id, _ := ref.Vote()
	vote, exists := s.Contents[item].FindVote(id)
	if !exists || ref.Type != official.Resolution {
		return Matter{}, item
	}
	return s.Contents[item].MatterOf(vote), item
}
