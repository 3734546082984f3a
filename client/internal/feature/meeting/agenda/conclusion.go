package agenda

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
)

// Conclusion is one revision of an agenda item's conclusion.
type Conclusion struct {
	Revision   int // 1-based; 0 if there is none
	Text       string
	AuthorName string
	At         time.Time
	// IsCorrection means that this revision replaced an earlier text after the item or sitting ended.
	IsCorrection bool
	// HasConflict means that the text has two writers' versions of a passage.
	HasConflict bool
	// ApprovedAt is when the chair approved this text, or zero. ApprovedBy is the chair's name.
	ApprovedAt time.Time
	ApprovedBy string
}

// Conclusions returns all revisions of an item's conclusion, newest first.
func (c MeetingContext) Conclusions(item meeting.ItemID) (out []Conclusion) {
	if !c.State.MaySeeItem(c.Me, item) {
		return nil
	}
	for _, revision := range slices.Backward(c.State.Contents[item].Conclusions) {
		out = append(out, c.conclusion(revision))
	}
	return out
}

func (c MeetingContext) conclusion(revision meeting.Conclusion) Conclusion {
	return Conclusion{
		Revision:     revision.Number,
		Text:         revision.Text,
		AuthorName:   c.PersonName(revision.By),
		At:           revision.At,
		IsCorrection: revision.Correction,
		HasConflict:  revision.HasConflict && revision.ApprovedAt.IsZero(),
		ApprovedAt:   revision.ApprovedAt,
		ApprovedBy:   c.PersonName(revision.ApprovedBy),
	}
}

// currentConclusion returns the latest revision. Its Number is 0 if there is none.
func (c MeetingContext) currentConclusion(item meeting.ItemID) Conclusion {
	is, n := c.State.Contents[item].Conclusion()
	if n == 0 || !c.State.MaySeeItem(c.Me, item) {
		return Conclusion{}
	}
	return c.conclusion(is)
}
