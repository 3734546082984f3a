package protocol

import (
	"phonghop/shared/domain/meeting"
)

// GetBlankAnswerForm returns the PDF on which a member answers by hand. See [Y6].
const GetBlankAnswerForm Endpoint[None, File] = "GET /v1/meetings/{meeting}/answer-form"

// ConsultationStatus describes a request for written opinions in the meeting list. Once it is sent, the entry's Starts
// is the time of sending and its Ends is the deadline.
type ConsultationStatus struct {
	// Stage is a meeting.ConsultationStage.
	Stage string `json:"stage"`
	// Subject is the agenda item to which it belongs, or zero. IsRestricted is meeting.State.IsRestrictedConsultation.
	Subject      meeting.Subject `json:"subject,omitzero"`
	IsRestricted bool            `json:"is_restricted,omitempty"`
	// Asked and Answered count members. Questions and Passed count questions; Passed is 0 until the end.
	Asked     int `json:"asked,omitempty"`
	Answered  int `json:"answered,omitempty"`
	Questions int `json:"questions,omitempty"`
	Passed    int `json:"passed,omitempty"`
	// IsAdvisory is true at the end if the answers decide nothing, so that no question can pass.
	IsAdvisory bool `json:"is_advisory,omitempty"`
	// Answer is AnswerAwaited, AnswerGiven or AnswerLate if the caller was asked, and otherwise empty.
	Answer string `json:"answer,omitempty"`
	// ReportedIn is the ID of the meeting on whose agenda the result was put.
	ReportedIn string `json:"reported_in,omitempty"`
	// SummaryHash and SummaryTitle identify the issued summary that is in force, if any.
	SummaryHash  string `json:"summary_hash,omitempty"`
	SummaryTitle string `json:"summary_title,omitempty"`
}

// Values of ConsultationStatus.Answer.
const (
	AnswerAwaited = "awaited"
	AnswerGiven   = "given"
	AnswerLate    = "late" // the only answer arrived after the end
)
