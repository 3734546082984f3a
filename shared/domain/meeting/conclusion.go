package meeting

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// Limits on an item's conclusions.
const (
	MaxConclusion      = 20_000  // runes per conclusion
	MaxConclusions     = 200     // revisions per item
	MaxConclusionsSize = 2 << 20 // total bytes of all revisions, as encoded in the item's snapshot
)

// Conclusion is one revision of an item's conclusion. An edit appends a new one, and the last one is in force.
type Conclusion struct {
	// Number counts the item's revisions from 1, including those that were dropped; see ConclusionRecorded.Autosaved.
	Number int       `json:"number"`
	Text   string    `json:"text"`
	By     PersonID  `json:"by"`
	At     time.Time `json:"at"`
	// Correction is true if this revision replaced an earlier one after the item or the sitting had ended.
	Correction bool `json:"correction,omitempty"`
	// Reason says why a secretary changed an approved text.
	Reason    string `json:"reason,omitempty"`
	Autosaved bool   `json:"autosaved,omitempty"`
	// HasConflict is true if Text keeps two writers' versions of a passage, and nobody has reviewed it since.
	HasConflict bool `json:"has_conflict,omitempty"`
	// ApprovedAt is when this revision was approved, or zero if it is not approved. ApprovedBy is the chair who
	// approved it. In release 0.1.0, a secretary could do that on the chair's behalf.
	ApprovedAt time.Time `json:"approved_at,omitzero"`
	ApprovedBy PersonID  `json:"approved_by,omitempty"`
	// ApprovalEnteredBy is the secretary who entered that ApprovedBy approved, on paper, a document that prints this revision.
	ApprovalEnteredBy PersonID `json:"approval_entered_by,omitempty"`
}

// Commands on an item's conclusion. They are accepted even after the meeting is closed.
type (
	// RecordConclusion adds a revision of an item's conclusion, merged as text.Merge does. A secretary or the chair may send it. An
	// empty Text removes the conclusion.
	RecordConclusion struct {
		Entered
		Item     ItemID    `json:"item"`
		Text     string    `json:"text"` // may have several paragraphs
		Replaces text.Base `json:"replaces,omitempty"`
		// Reason is required from a secretary who changes an approved text. The chair consents by approving the new one.
		Reason string `json:"reason,omitempty"`
		// Autosaved marks a text that is still being typed. Reviewed is as in WriteNote.
		Autosaved bool `json:"autosaved,omitempty"`
		Reviewed  bool `json:"reviewed,omitempty"`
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
		Reason     string `json:"reason,omitempty"`
		// Autosaved drops the previous revision from the state, if that is autosaved too and not approved. The log keeps it.
		Autosaved   bool `json:"autosaved,omitempty"`
		HasConflict bool `json:"has_conflict,omitempty"`
	}
	// ConclusionApproved records the chair's approval of the given revision.
	ConclusionApproved struct {
		Number  int  `json:"number"`
		OnPaper bool `json:"on_paper,omitempty"`
	}
	// ConclusionApprovalDenied makes a revision a draft again, because the chair has objected to the entry of its approval on paper.
	ConclusionApprovalDenied struct {
		Number int `json:"number"`
	}
)

// Kind implements Command.
func (RecordConclusion) Kind() string  { return "conclusion.record" }
func (ApproveConclusion) Kind() string { return "conclusion.approve" }

// Kind implements Body. Event kinds are persisted and must never change.
func (ConclusionRecorded) Kind() string       { return "conclusion.recorded" }
func (ConclusionApproved) Kind() string       { return "conclusion.approved" }
func (ConclusionApprovalDenied) Kind() string { return "conclusion.approval_denied" }

var (
	_ = declare(command[RecordConclusion]{decide: (*decision).recordConclusion, evenIf: closed})
	_ = declare(command[ApproveConclusion]{decide: (*decision).approveConclusion, evenIf: closed})
)

// Conclusion returns the current revision and its 1-based number, or 0 if there is none.
func (c Content) Conclusion() (Conclusion, int) {
	if last := c.lastRevision(); last.Text != "" {
		return last, last.Number
	}
	return Conclusion{}, 0
}

// HasConclusion reports whether the item has a conclusion, approved or not.
func (c Content) HasConclusion() bool { return c.lastRevision().Text != "" }

// lastRevision has no text if the conclusion was removed.
func (c Content) lastRevision() Conclusion {
	if len(c.Conclusions) == 0 {
		return Conclusion{}
	}
	return c.Conclusions[len(c.Conclusions)-1]
}

func (c Content) revisionIndex(number int) int {
	return slices.IndexFunc(c.Conclusions, func(r Conclusion) bool { return r.Number == number })
}

var _ = declareEvents(StreamItem, inItem(Content.applyConclusion), ConclusionRecorded{}, ConclusionApproved{}, ConclusionApprovalDenied{})

func (c Content) applyConclusion(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case ConclusionRecorded:
		last := c.lastRevision()
		if b.Autosaved && last.Autosaved && last.ApprovedAt.IsZero() {
			c.Conclusions = c.Conclusions[:len(c.Conclusions)-1]
		}
		c.Conclusions = append(slices.Clip(c.Conclusions), Conclusion{
			Number:      last.Number + 1,
			Text:        b.Text,
			By:          e.By,
			At:          e.At,
			Correction:  b.Correction,
			Reason:      b.Reason,
			Autosaved:   b.Autosaved,
			HasConflict: b.HasConflict,
		})
	case ConclusionApproved:
		at := c.revisionIndex(b.Number)
		if at < 0 {
			return c, false
		}
		c.Conclusions = slices.Clone(c.Conclusions)
		it := &c.Conclusions[at]
		it.ApprovedAt = e.At
		it.ApprovedBy = cmp.Or(e.For, e.By)
		if b.OnPaper {
			it.ApprovalEnteredBy = e.By
		}
	case ConclusionApprovalDenied:
		at := c.revisionIndex(b.Number)
		if at < 0 {
			return c, false
		}
		c.Conclusions = slices.Clone(c.Conclusions)
		it := &c.Conclusions[at]
		it.ApprovedAt = time.Time{}
		it.ApprovedBy = ""
		it.ApprovalEnteredBy = ""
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

	body, ok := text.CleanParagraphs(c.Text, 0, MaxConclusion)
	switch {
	case !d.mayWriteConclusion():
		return newRefusal(NotAllowed, c.Kind())
	case len(d.state.Sittings) == 0:
		return newRefusal(BadState, string(d.state.Phase))
	case !ok:
		return newRefusal(Invalid, "text")
	case !c.Replaces.IsValid():
		return newRefusal(Invalid, "replaces")
	}

	content := d.state.Contents[c.Item]
	last := content.lastRevision()
	merged, hasConflict := text.Merge(last.Text, c.Replaces, body)
	isReviewed := c.Reviewed && c.Replaces == text.BaseOf(last.Text)
	hasConflict = hasConflict || (last.HasConflict && last.ApprovedAt.IsZero() && !isReviewed)
	if merged == last.Text && (hasConflict == last.HasConflict || !last.ApprovedAt.IsZero()) {
		return nil
	}

	next := ConclusionRecorded{Autosaved: c.Autosaved, HasConflict: hasConflict}
	if next.Text, ok = text.CleanParagraphs(merged, 0, 2*MaxConclusion); !ok {
		return newRefusal(TooMany, "conclusions")
	}
	if next.Reason, err = d.reasonOfRevision(c.Item, last, c.Reason); err != nil {
		return err
	}

	isAfterwards := item.State.hasEnded() || !d.state.isSittingInProgress()
	next.Correction = next.Reason != "" || (last.Text != "" && isAfterwards && !c.Autosaved)

	after, _ := content.applyConclusion(Event{By: d.actor.Person, At: d.now, Body: next})
	if !after.hasRoomForConclusions() {
		return newRefusal(TooMany, "conclusions")
	}

	d.emit(c.Item, next)
	return nil
}

func (d *decision) mayWriteConclusion() bool {
	return d.state.People[d.actor.Person].HasRole(Secretary) || d.state.MayChair(d.actor.Person)
}

func (c Content) hasRoomForConclusions() bool {
	size, err := json.Marshal(c.Conclusions)
	return err == nil && len(c.Conclusions) <= MaxConclusions && len(size) <= MaxConclusionsSize
}

// reasonOfRevision returns the reason of the revision that follows last. A correction keeps its reason until it is approved.
func (d *decision) reasonOfRevision(item ItemID, last Conclusion, stated string) (string, error) {
	reason, err := cleanLine("reason", stated, 0, secretariat.MaxCorrectionReason)
	switch {
	case err != nil:
		return "", err
	case last.ApprovedAt.IsZero():
		return last.Reason, nil
	case reason == "" && !d.state.MayApprove(d.actor.Person, item):
		return "", newRefusal(NeedsReason, "reason")
	}

	return reason, nil
}

func (d *decision) approveConclusion(c ApproveConclusion) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	if err := d.requireChair(c); err != nil {
		return err
	}
	if d.onBehalfOf != "" || !d.state.MayApprove(d.actor.Person, c.Item) {
		return newRefusal(MayNotApprove, "approver")
	}

	content := d.state.Contents[c.Item]
	at := content.revisionIndex(c.Number)
	switch _, current := content.Conclusion(); {
	case c.Number < 1 || c.Number > content.lastRevision().Number:
		return newRefusal(NotFound, "conclusion")
	case at >= 0 && !content.Conclusions[at].ApprovedAt.IsZero():
		return nil
	case c.Number != current:
		return newRefusal(ChangedSinceRead, "conclusion")
	}

	d.emit(c.Item, ConclusionApproved{Number: c.Number})
	return nil
}

// DayOfItem returns the day of the sitting that took an item, or else of the last one, as 2006-01-02. The dates in the item's
// conclusion count from it. It is "" before the first sitting.
func (s State) DayOfItem(item ItemID) (day string) {
	taken := s.ItemTakenAt(item)
	for i, x := range s.Sittings {
		if i == 0 || taken.IsZero() || !x.Started.After(taken) {
			day = string(org.DateOf(x.Started))
		}
	}
	return day
}

// IsNoticeIssued reports whether a notice that covers an item has been issued.
func (s State) IsNoticeIssued(item ItemID) bool {
	return slices.ContainsFunc(s.versionsCovering(item, official.Notice), official.Version.WasIssued)
}

// IsConclusionIssued reports whether an item's notice has been issued or, if none was ever submitted, its minutes. From then on,
// the item's tasks do not depend on their sentences.
func (s State) IsConclusionIssued(item ItemID) bool {
	versions := s.versionsCovering(item, official.Notice)
	if len(versions) == 0 {
		versions = s.versionsCovering(item, official.Minutes)
	}
	return slices.ContainsFunc(versions, official.Version.WasIssued)
}

// MustStateTaskDeadlines reports whether the minutes or the notice must print an item's conclusion with the deadlines that its tasks
// have (SPEC [Z10]).
func (s State) MustStateTaskDeadlines(kind official.Kind, item ItemID) bool {
	if kind == official.Minutes {
		return !s.IsConclusionIssued(item)
	}
	return !s.IsNoticeIssued(item)
}

func (s State) versionsCovering(item ItemID, kind official.Kind) []official.Version {
	ref := OfficialRef{Type: kind}
	if s.Items[item].Restricted {
		ref.Item = item
	}
	return s.OfficialDocument(ref).Versions
}
