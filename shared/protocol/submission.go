package protocol

import "time"

type (
	// SubmissionRequest is an agenda item for which the caller must submit documents. It includes some meeting details,
	// because the meeting may be a draft that the caller cannot see.
	SubmissionRequest struct {
		Meeting      string       `json:"meeting"`
		Item         string       `json:"item"`
		Title        string       `json:"title"` // item title
		MeetingTitle string       `json:"meeting_title"`
		Starts       time.Time    `json:"starts,omitzero"`
		Due          string       `json:"due"`                   // due date, as 2006-01-02 in Vietnam time
		Awaited      bool         `json:"awaited,omitempty"`     // a submission is still expected
		Submissions  []Submission `json:"submissions,omitempty"` // the caller's own, oldest first
	}

	// Submission is a file that the caller submitted.
	Submission struct {
		ID    string    `json:"id"`
		Hash  string    `json:"hash"`
		Name  string    `json:"name"`
		Pages int       `json:"pages"`
		At    time.Time `json:"at"`
		State string    `json:"state,omitempty"` // a secretariat.SubmissionState
		Text  string    `json:"text,omitempty"`  // why it was returned
	}
)
