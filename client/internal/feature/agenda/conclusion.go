package agenda

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// Conclusion is one revision of an agenda item's conclusion.
type Conclusion struct {
	Number int // 1-based; 0 if there is none
	Text   string
	By     string // author's name
	At     time.Time
	// Correction means that it replaced an earlier text after the item or sitting ended.
	Correction bool
	// Approved is when the chair approved this text, or zero. ApprovedBy is the chair's name.
	Approved   time.Time
	ApprovedBy string
}

// Conclusions returns all revisions of an item's conclusion, newest first.
func (c MeetingContext) Conclusions(item meeting.ItemID) (out []Conclusion) {
	if !c.State.MaySee(c.Me, item) {
		return nil
	}
	all := c.State.Contents[item].Conclusions
	for n := len(all); n > 0; n-- {
		out = append(out, c.conclusion(n, all[n-1]))
	}
	return out
}

func (c MeetingContext) conclusion(n int, is meeting.Conclusion) Conclusion {
	return Conclusion{Number: n, Text: is.Text, By: c.Name(is.By), At: is.At, Correction: is.Correction, Approved: is.Approved, ApprovedBy: c.Name(is.ApprovedBy)}
}

// currentConclusion returns the latest revision. Its Number is 0 if there is none.
func (c MeetingContext) currentConclusion(item meeting.ItemID) Conclusion {
	is, n := c.State.Contents[item].Conclusion()
	if n == 0 || !c.State.MaySee(c.Me, item) {
		return Conclusion{}
	}
	return c.conclusion(n, is)
}
