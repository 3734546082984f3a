package meeting

import "fmt"

// Code identifies why a command was refused. Codes are stable; the client translates them.
type Code string

// Refusal codes.
const (
	NotAllowed              Code = "not_allowed"                // the actor lacks permission
	NotFound                Code = "not_found"                  // the target does not exist or is hidden from the actor
	BadState                Code = "bad_state"                  // not possible in this phase or state
	Invalid                 Code = "invalid"                    // a field is malformed or out of range
	TooMany                 Code = "too_many"                   // a count limit is reached
	IDAlreadyUsed           Code = "id_already_used"            // the ID is already used for something else
	NeedsReason             Code = "needs_reason"               // a reason is required, e.g. to postpone or withdraw
	NoChair                 Code = "no_chair"                   // no participant is allowed to preside
	InUse                   Code = "in_use"                     // the target is in use, e.g. presented or presiding
	AudienceWiderThanParent Code = "audience_wider_than_parent" // a sub-item's audience would exceed that of its restricted parent
	ChangedSinceRead        Code = "changed_since_read"         // the target changed after the actor read it
	SpeakerListIsClosed     Code = "speaker_list_is_closed"     // the speakers' list is closed
	DelegationCycle         Code = "delegation_cycle"           // a task would return to someone who assigned or delegated it
	UnknownKind             Code = "unknown_kind"               // unknown command kind
)

// Refusal codes of the voter roll.
const (
	VoteIsOpen     Code = "vote_is_open"     // the command would change the base of an open vote
	NotPresent     Code = "not_present"      // the roll call does not have the person in the room
	ArrivedTooLate Code = "arrived_too_late" // the seat was vacant at the opening, and the vote allows no late arrivals
	SeatTaken      Code = "seat_taken"       // someone else holds the seat or has voted for it
	Recused        Code = "recused"          // the seat has no ballot because of a recusal
	MarkedAway     Code = "marked_away"      // a secretary has recorded that the sender is not in the room

	RollDiffersFromBody Code = "roll_differs_from_body" // the voters contradict the recorded membership of the body
	RuleOfOtherBody     Code = "rule_of_other_body"     // the vote's rule does not apply to the meeting's body
	TellerIneligible    Code = "teller_ineligible"      // a teller is absent, is a candidate, or may not see the item
)

// Refusal codes of matters.
const (
	MatterSettled      Code = "matter_settled"      // the result must be annulled before another vote
	VoteUnfinished     Code = "vote_unfinished"     // a vote on the document or matter is open or unannounced
	TallyMissing       Code = "tally_missing"       // a manual vote was put, and must be counted and announced in this sitting
	LaterVoteExists    Code = "later_vote_exists"   // a later vote on the matter builds on this one
	RoundDiffers       Code = "round_differs"       // a further round changes its matter, or offers a winner or a filled seat
	NeedsAmendedText   Code = "needs_amended_text"  // an amendment passed, and no chair has confirmed the amended text
	NeedsConfirmation  Code = "needs_confirmation"  // the file differs from the adopted text in what the approver must confirm
	DocumentInVote     Code = "document_in_vote"    // the document was voted on, or is the draft of a prepared vote
	ClockInDoubt       Code = "clock_in_doubt"      // the command needs today's date, and the room's may be wrong
	DuplicateCandidate Code = "duplicate_candidate" // two options cannot be told apart
)

// Refusal codes about who is in office.
const (
	OutOfOffice   Code = "out_of_office"   // the sender, or a person whom the command names, has left or cannot take work
	SignerHasLeft Code = "signer_has_left" // see DepartedSigner
)

// Refusal codes of a resolution.
const (
	NoIssuingBody     Code = "no_issuing_body"      // no body voted, or the body has no unit that issues in its name
	IssuerOfOtherBody Code = "issuer_of_other_body" // the issuer is not that of the body that voted
)

// Refusal codes of the library.
const (
	QuotaExceeded  Code = "quota_exceeded"   // the file does not fit on the shelf
	FolderNotEmpty Code = "folder_not_empty" // the folder has documents or subfolders
)

// Refusal codes of a correction that contradicts the record of the meeting.
const (
	MinutesApproved         Code = "minutes_approved"           // the minutes must first get a new version
	OutsideSitting          Code = "outside_sitting"            // the times are out of order or not within the sitting
	PersonPresided          Code = "person_presided"            // the person presided at a time when they would be absent
	PersonVoted             Code = "person_voted"               // the person voted at such a time, or a manual tally counted them
	PersonSpoke             Code = "person_spoke"               // the person spoke, asked or answered at such a time
	PersonTookNotes         Code = "person_took_notes"          // the person took notes at such a time
	ObjectionUnanswered     Code = "objection_unanswered"       // a secretary must answer an objection first
	MoreVotersThanAttendees Code = "more_voters_than_attendees" // a count has more unnamed voters than its sitting
	NeedsConsent            Code = "needs_consent"              // the command must name the chair who has agreed to it
	NeedsReview             Code = "needs_review"               // State.Review lists something that must be resolved first
	GivenInPerson           Code = "given_in_person"            // an entry cannot replace what the person has sent themselves
	HasProceedings          Code = "has_proceedings"            // the item has notes, a speech, a vote or a conclusion
)

// Refusal codes of an approval.
const (
	MayNotApprove            Code = "may_not_approve"            // see State.MayApprove; nor may a secretary name herself
	OwnSubmission            Code = "own_submission"             // the approver, or the only possible one, is the person who submits
	ApprovedBeforeSubmission Code = "approved_before_submission" // the paper is older than the submission
	NeedsSignedScan          Code = "needs_signed_scan"          // see official.Version.NeedsSignedScan
)

// Refusal codes of a consultation.
const (
	ConsultationIncomplete Code = "consultation_incomplete" // it has no question, no member or no leader
	ConsultationFrozen     Code = "consultation_frozen"     // it has been submitted or sent, so it cannot be changed
	BodyMembersDiffer      Code = "body_members_differ"     // see State.DiffersFromBody
	OutsideAudience        Code = "outside_audience"        // a person may not see the item to which it belongs
	RecusedInSubject       Code = "recused_in_subject"      // the item to which it belongs still has the recusal
	PollIsOpen             Code = "poll_is_open"            // an open one belongs to an item that the recusal covers
	ConsultationCancelled  Code = "consultation_cancelled"
	AnswerTooLate          Code = "answer_too_late" // the deadline has passed, or the consultation was closed
	AnswersMissing         Code = "answers_missing" // closing early would take time from a member who has not answered
)

// Refusal codes of confidential documents.
const (
	NeedsIndependentLAN   Code = "needs_independent_lan"  // a state secret outside independent LAN mode
	GradeTooHigh          Code = "grade_too_high"         // a grade above GradeSecret
	GradeIsFinal          Code = "grade_is_final"         // a grade cannot be removed
	Confidential          Code = "confidential"           // the file is not available in this form
	ConfidentialElsewhere Code = "confidential_elsewhere" // the file has stricter rules in another document
	Recalled              Code = "recalled"
	HeldAfterRestore      Code = "held_after_restore" // the room's backup is older than the file's rules or its erasure
	DocumentErased        Code = "document_erased"
)

// Refusal is the error for a rejected command. A rejected command has no effect.
type Refusal struct {
	Code Code
	// What names the offending field or condition, for logs and developers.
	What string
}

func (r *Refusal) Error() string { return fmt.Sprintf("%s: %s", r.Code, r.What) }

func newRefusal(code Code, what string) error { return &Refusal{Code: code, What: what} }
