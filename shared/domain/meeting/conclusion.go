package meeting

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"phonghop/shared/text"
)

// Limits on an item's conclusions.
const (
	MaxConclusion      = 20_000  // runes per conclusion
	MaxConclusions     = 200     // revisions per item
	MaxConclusionsSize = 2 << 20 // total bytes of all revisions, as encoded in the item's snapshot
)

// Conclusion is one revision of an item's conclusion. Revisions are immutable: an edit appends a new one, and the last
// one is in force.
type Conclusion struct {
	Text string    `json:"text"`
	By   PersonID  `json:"by"`
	At   time.Time `json:"at"`
	// Correction is true if this revision replaced an earlier one after the item or the sitting had ended.
	Correction bool `json:"correction,omitempty"`
	// ApprovedAt is when this revision was approved, or zero if it is not approved. ApprovedBy is the chair who
	// approved it, or on whose behalf a secretary approved it.
	ApprovedAt time.Time `json:"approved_at,omitzero"`
	ApprovedBy PersonID  `json:"approved_by,omitempty"`
}

// Commands on an item's conclusion. They are accepted even after the meeting is closed.
type (
	// RecordConclusion adds a revision of an item's conclusion. Earlier revisions stay in the history. A secretary or
	// the chair may send this command.
	RecordConclusion struct {
		Item ItemID `json:"item"`
		Text string `json:"text"` // may have several paragraphs
	}
	// ApproveConclusion is the chair's approval of one revision.
	ApproveConclusion struct {
		Item ItemID `json:"item"`
		// Number is the 1-based number of the revision to approve. If a newer revision exists, the command is refused
		// with the code Changed, so that the chair never approves text they have not read.
		Number int `json:"number"`
	}
)

// Events of an item's stream.
type (
	// ConclusionRecorded adds a revision.
	ConclusionRecorded struct {
		Text       string `json:"text"`
		Correction bool   `json:"correction,omitempty"`
	}
	// ConclusionApproved records the chair's approval of the given revision.
	ConclusionApproved struct {
		Number int `json:"number"`
	}
)

// Kind implements Command.
func (RecordConclusion) Kind() string  { return "conclusion.record" }
func (ApproveConclusion) Kind() string { return "conclusion.approve" }

// Kind implements Body. Event kinds are persisted and must never change.
func (ConclusionRecorded) Kind() string { return "conclusion.recorded" }
func (ConclusionApproved) Kind() string { return "conclusion.approved" }

var (
	_ = declare(command[RecordConclusion]{decide: (*decision).recordConclusion, evenIf: closed})
	_ = declare(command[ApproveConclusion]{decide: (*decision).approveConclusion, evenIf: closed})
)

// Conclusion returns the current revision and its 1-based number, or 0 if there is none.
func (c Content) Conclusion() (Conclusion, int) {
	if len(c.Conclusions) == 0 {
		return Conclusion{}, 0
	}
	return c.Conclusions[len(c.Conclusions)-1], len(c.Conclusions)
}

var _ = declareEvents(StreamItem, inItem(Content.applyConclusion), ConclusionRecorded{}, ConclusionApproved{})

func (c Content) applyConclusion(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case ConclusionRecorded:
		c.Conclusions = append(slices.Clip(c.Conclusions), Conclusion{Text: b.Text, By: e.By, At: e.At, Correction: b.Correction})
	case ConclusionApproved:
		if b.Number < 1 || b.Number > len(c.Conclusions) {
			return c, false
		}
		c.Conclusions = slices.Clone(c.Conclusions)
		it := &c.Conclusions[b.Number-1]
		it.ApprovedAt = e.At
		it.ApprovedBy = cmp.Or(e.For, e.By)
	}

	return c, true
}

// MayRecordConclusion reports whether the person may record the agenda item's conclusion. The person must be a
// secretary or the chair and must be able to see the item. The meeting's first sitting must have started.
func (s State) MayRecordConclusion(who PersonID, item ItemID) bool {
	hasRecordingRole := s.People[who].HasRole(Secretary) || s.MayChair(who)
	return hasRecordingRole && s.MaySeeItem(who, item) && len(s.Sittings) > 0
}

func (d *decision) recordConclusion(c RecordConclusion) error {
	item, err := d.findItemVisibleToActor(c.Item)
	if err != nil {
		return err
	}

	body, ok := text.CleanParagraphs(c.Text, 1, MaxConclusion)
	content := d.state.Contents[c.Item]

	last, n := content.Conclusion()
	switch {
	case !d.state.People[d.actor.Person].HasRole(Secretary) && !d.state.MayChair(d.actor.Person):
		return newRefusal(NotAllowed, c.Kind())
	case len(d.state.Sittings) == 0:
		return newRefusal(BadState, string(d.state.Phase))
	case !ok:
		return newRefusal(Invalid, "text")
	case n > 0 && last.Text == body:
		return nil
	}

	next := ConclusionRecorded{Text: body, Correction: n > 0 && (item.State.hasEnded() || !d.state.isSittingInProgress())}
	after, _ := content.applyConclusion(Event{By: d.actor.Person, At: d.now, Body: next})
	if size, err := json.Marshal(after.Conclusions); err != nil || n >= MaxConclusions || len(size) > MaxConclusionsSize {
		return newRefusal(TooMany, "conclusions")
	}

	d.emit(c.Item, next)
	return nil
}

func (d *decision) approveConclusion(c ApproveConclusion) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	if err := d.requireChair(c); err != nil {
		return err
	}

	all := d.state.Contents[c.Item].Conclusions
	switch {
	case c.Number < 1 || c.Number > len(all):
		return newRefusal(NotFound, "conclusion")
	case !all[c.Number-1].ApprovedAt.IsZero():
		return nil
	case c.Number != len(all):
		return newRefusal(ChangedSinceRead, "conclusion")
	}

	d.emit(c.Item, ConclusionApproved{c.Number})
	return nil
}
