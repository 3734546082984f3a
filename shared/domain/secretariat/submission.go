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
	// RemindedAt is the time of the last reminder, or zero.
	RemindedAt time.Time `json:"reminded_at,omitzero"`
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
	Retracted SubmissionState = "retracted"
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
	// State is the outcome of the review. ResolvedAt and ResolvedBy record when and by whom it was set.
	State      SubmissionState `json:"state,omitempty"`
	ResolvedAt time.Time       `json:"resolved_at,omitzero"`
	ResolvedBy PersonID        `json:"resolved_by,omitempty"`
	// ReturnReason is the reason why the submission was returned.
	ReturnReason string `json:"return_reason,omitempty"`
	// Document is the ID of a document of the agenda item. When the submission was accepted, its file became a version
	// of that document.
	Document string `json:"document,omitempty"`
}

// Submissions is the list of an item's submissions, oldest first.
type Submissions []Submission

// Find returns the submission with the given ID.
func (submissions Submissions) Find(id SubmissionID) (Submission, bool) {
	if at := submissions.index(id); at >= 0 {
		return submissions[at], true
	}
	return Submission{}, false
}

func (submissions Submissions) index(id SubmissionID) int {
	return slices.IndexFunc(submissions, func(p Submission) bool { return p.ID == id })
}

// CountPending returns the number of submissions that await review.
func (submissions Submissions) CountPending() (n int) {
	for _, p := range submissions {
		if p.State == Submitted {
			n++
		}
	}
	return n
}

// Add returns the list with submission p added. If the list already has a submission with the ID of p, nothing changes.
// Add keeps at most maxResolvedSubmissions resolved submissions and drops the oldest. Pending submissions do not count
// towards this limit.
func (submissions Submissions) Add(p Submission) Submissions {
	if submissions.index(p.ID) >= 0 {
		return submissions
	}

	submissions = append(slices.Clip(submissions), p)
	excess := len(submissions) - submissions.CountPending()
	return slices.DeleteFunc(submissions, func(p Submission) bool {
		if p.State == Submitted || excess <= maxResolvedSubmissions {
			return false
		}
		excess--
		return true
	})
}

// Resolve returns the list with the review outcome recorded on the pending submission that has the given ID. The
// outcome is copied from the resolution argument.
func (submissions Submissions) Resolve(id SubmissionID, resolution Submission) Submissions {
	at := submissions.index(id)
	if at < 0 || submissions[at].State != Submitted {
		return submissions
	}

	submissions = slices.Clone(submissions)
	p := &submissions[at]
	p.State = resolution.State
	p.ResolvedAt = resolution.ResolvedAt
	p.ResolvedBy = resolution.ResolvedBy
	p.ReturnReason = resolution.ReturnReason
	p.Document = resolution.Document

	return submissions
}

// HasRequestedSubmission reports whether the person who was asked to submit the item's documents (see Request) has made
// a submission that is pending or accepted.
func (s State) HasRequestedSubmission() bool {
	return slices.ContainsFunc(s.Submissions, func(p Submission) bool {
		return p.By == s.SubmissionRequest.From && (p.State == Submitted || p.State == Accepted)
	})
}
