package secretariat

import (
	"slices"
	"time"
)

// Limits on submissions.
const (
	MaxSubmissions         = 50  // pending submissions per item
	MaxReturnText          = 500 // runes of the comment on a returned submission
	maxResolvedSubmissions = 50  // resolved submissions retained besides the pending ones
)

// SubmissionRequest records who must submit an item's documents, and by when.
type SubmissionRequest struct {
	From PersonID `json:"from"`
	// Due is the due date, as 2006-01-02 in Vietnam time.
	Due string    `json:"due"`
	By  PersonID  `json:"by"`
	At  time.Time `json:"at"`
	// Reminded is the time of the last reminder, or zero.
	Reminded time.Time `json:"reminded,omitzero"`
}

// SubmissionID identifies a submission within its item.
type SubmissionID string

// SubmissionState is the state of a submission.
type SubmissionState string

// Values of SubmissionState.
const (
	Submitted SubmissionState = "" // awaits review by a secretary
	Accepted  SubmissionState = "accepted"
	Returned  SubmissionState = "returned" // sent back with a comment
	Retracted SubmissionState = "taken_back"
)

// Submission is a file submitted for an item. Only its submitter and the secretaries can see it.
type Submission struct {
	ID    SubmissionID `json:"id"`
	Hash  string       `json:"hash"`
	Name  string       `json:"name"` // file name
	Pages int          `json:"pages"`
	Bytes int64        `json:"bytes"`
	By    PersonID     `json:"by"`
	At    time.Time    `json:"at"`
	// State was set at ResolvedAt by ResolvedBy.
	State      SubmissionState `json:"state,omitempty"`
	ResolvedAt time.Time       `json:"settled,omitzero"`
	ResolvedBy PersonID        `json:"settled_by,omitempty"`
	// Text is the reason why it was returned.
	Text string `json:"text,omitempty"`
	// Document is the item's document that it became a version of, once accepted.
	Document string `json:"document,omitempty"`
}

// Submissions is the list of an item's submissions, oldest first.
type Submissions []Submission

// Find returns the submission with the given ID.
func (all Submissions) Find(id SubmissionID) (Submission, bool) {
	if at := all.index(id); at >= 0 {
		return all[at], true
	}
	return Submission{}, false
}

func (all Submissions) index(id SubmissionID) int {
	return slices.IndexFunc(all, func(p Submission) bool { return p.ID == id })
}

// CountPending returns the number of submissions that await review.
func (all Submissions) CountPending() (n int) {
	for _, p := range all {
		if p.State == Submitted {
			n++
		}
	}
	return n
}

// Add returns the list with the submission added, unless its ID exists. It drops the oldest resolved ones beyond the
// limit.
func (all Submissions) Add(p Submission) Submissions {
	if all.index(p.ID) >= 0 {
		return all
	}
	all = append(slices.Clip(all), p)
	excess := len(all) - all.CountPending()
	return slices.DeleteFunc(all, func(p Submission) bool {
		if p.State == Submitted || excess <= maxResolvedSubmissions {
			return false
		}
		excess--
		return true
	})
}

// Resolve returns the list with a pending submission's outcome copied from to.
func (all Submissions) Resolve(id SubmissionID, to Submission) Submissions {
	at := all.index(id)
	if at < 0 || all[at].State != Submitted {
		return all
	}
	all = slices.Clone(all)
	p := &all[at]
	p.State, p.ResolvedAt, p.ResolvedBy, p.Text, p.Document = to.State, to.ResolvedAt, to.ResolvedBy, to.Text, to.Document
	return all
}

// Delivered reports whether the requested submitter has a pending or accepted submission.
func (d State) Delivered() bool {
	return slices.ContainsFunc(d.Submissions, func(p Submission) bool {
		return p.By == d.Request.From && (p.State == Submitted || p.State == Accepted)
	})
}
