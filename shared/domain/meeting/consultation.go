package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
)

// A consultation asks the members for written opinions without a meeting (phiếu lấy ý kiến). It is a State with the
// purpose ForOpinions. Its only item, ConsultationItem, holds the documents and one advance vote per question. The
// leaders who approve it have the role Chair. Once it is sent, Starts is the time of sending and Ends is the deadline.

// ConsultationItem is the ID of a consultation's only item.
const ConsultationItem ItemID = "opinion"

// Limits on a consultation. Together they keep its streams below the size limit of a message.
const (
	MaxConsultationQuestions = 20
	MaxConsultationMembers   = 200
	MaxConsultationWorkdays  = 30
	MaxConsultationText      = 2000 // runes of the note, and of each question
	MaxAnswerText            = 3000 // runes of all remarks of one answer
)

// ConsultationStage is a stage in the life cycle of a consultation.
type ConsultationStage string

// The stages of a consultation.
const (
	StageDraft     ConsultationStage = "draft"
	StageReturned  ConsultationStage = "returned" // a draft that a leader has sent back
	StageSubmitted ConsultationStage = "submitted"
	StageOpen      ConsultationStage = "open"
	StageClosed    ConsultationStage = "closed"
	StageCancelled ConsultationStage = "cancelled" // also a deleted draft
)

// Consultation is the part of a consultation's state that a meeting does not have.
type Consultation struct {
	// Subject is zero unless the consultation belongs to an agenda item.
	Subject Subject `json:"subject,omitzero"`
	// Excluded are the former participants who were removed because they left the subject's audience. They return with it.
	Excluded []Participant `json:"excluded,omitempty"`
	// Note explains the request to the members.
	Note string `json:"note,omitempty"`
	// Workdays is the time to answer, counted from the day after sending.
	Workdays int `json:"workdays,omitempty"`
	// Submissions counts how often the draft was submitted. IsSubmitted is true while it waits for a leader.
	Submissions int  `json:"submissions,omitempty"`
	IsSubmitted bool `json:"is_submitted,omitempty"`
	// ReturnReason is set from a leader's return until the next submission.
	ReturnReason string `json:"return_reason,omitempty"`
	// Submitted is the latest submission. It is zero for one of release 0.1.0.
	Submitted official.Action `json:"submitted,omitzero"`
	// Sent records the approval, which sends the request. If OnPaper is set, that has the leader, and Sent the secretary who entered it.
	Sent    official.Action `json:"sent,omitzero"`
	OnPaper official.Action `json:"on_paper,omitzero"`
	// ReportedIn is the ID of the meeting on whose agenda the result was put last.
	ReportedIn string `json:"reported_in,omitempty"`
}

func (c Consultation) apply(e Event) Consultation {
	switch b := e.Body.(type) {
	case ConsultationPlanned:
		c.Note = b.Note
		c.Workdays = b.Workdays
	case ConsultationSubmitted:
		c.Submissions++
		c.IsSubmitted = true
		if b.By != "" {
			c.Submitted = official.Action{By: b.By, At: e.At}
		}
		c.ReturnReason = ""
	case ConsultationReturned:
		c.IsSubmitted = false
		c.ReturnReason = b.Reason
	case ConsultationSent:
		c.IsSubmitted = false
		c.Sent = e.action()
		c.OnPaper = b.OnPaper.Action(e.At)
	case ConsultationReported:
		c.ReportedIn = b.Meeting
	}

	return c
}

// ConsultationStage returns the stage of a consultation.
func (s State) ConsultationStage() ConsultationStage {
	switch c := s.Consultation; {
	case s.IsCancelled() || s.IsDiscarded():
		return StageCancelled
	case s.Phase == Closed:
		return StageClosed
	case !c.Sent.At.IsZero():
		return StageOpen
	case c.IsSubmitted:
		return StageSubmitted
	case c.ReturnReason != "":
		return StageReturned
	}

	return StageDraft
}

// ConsultationQuestions returns the votes of a consultation, one per question. It is empty unless the item is loaded.
func (s State) ConsultationQuestions() []Voting { return s.Contents[ConsultationItem].Votes }

// firstQuestion returns the first vote, or the zero Voting. All votes have the same roll, voters, rule and times.
func (s State) firstQuestion() Voting {
	if all := s.ConsultationQuestions(); len(all) > 0 {
		return all[0]
	}
	return Voting{}
}

// ConsultedMembers returns the sorted IDs of the members who are or will be asked. Members who left after the request
// was sent are included, because they still count towards the majority. Recused members are included until the sending.
func (s State) ConsultedMembers() []PersonID {
	if v := s.firstQuestion(); !v.Opened.IsZero() {
		return v.Roll.Voters
	}
	return s.voteBase(ConsultationItem, VotePlan{}).Members
}

// wasConsulted reports whether a person is one of ConsultedMembers, or was left out of them as recused.
func (s State) wasConsulted(who PersonID) bool {
	return containsSorted(s.ConsultedMembers(), who) || recusalIndex(s.firstQuestion().Roll.Recused, who) >= 0
}

// BodyMembers returns the current memberships of a consultation's body, without people who have left the roster.
func (s State) BodyMembers(room roster.State, now time.Time) []org.Membership {
	return slices.DeleteFunc(room.MembersOn(s.Body, org.DateOf(now)), func(m org.Membership) bool { return room.People[m.Person].ID == "" })
}

// DiffersFromBody reports whether a draft with a binding rule has other members, or another Chairman, than its body has
// now. Its result would not be a decision of that body. A body without members or without a Chairman accepts any,
// and one without a member list accepts further members.
func (s State) DiffersFromBody(room roster.State, now time.Time) bool {
	members := s.BodyMembers(room, now)
	if len(members) == 0 || s.Phase != Draft || !s.firstQuestion().WithCurrentRule(room, s.Body).Plan.Poll.Rule.IsBinding() {
		return false
	}
	asked := slices.DeleteFunc(s.ConsultedMembers(), func(who PersonID) bool { return room.RemovedPersonIDs[who] })
	return (org.HasMemberList(members) && len(asked) != len(members)) || slices.ContainsFunc(members, func(m org.Membership) bool {
		return !s.People[m.Person].Member || (m.Role == org.Chairman && !s.People[m.Person].Chairman)
	})
}

// HasAnswered reports whether a member has given an answer that counts.
func (s State) HasAnswered(who PersonID) bool { return s.firstQuestion().Voted.Has(who) }

// AwaitedMembers returns the sorted IDs of the members who have not answered, still take part and are within their term on a day.
func (s State) AwaitedMembers(room roster.State, day org.Date) []PersonID {
	return slices.DeleteFunc(s.firstQuestion().PendingVoters(), func(who PersonID) bool {
		return !s.People[who].Member || s.IsOutOfTerm(who, room, day)
	})
}

// AcceptsAnswers reports whether an answer that arrives now is counted. After an outage of the server, that may be the
// case for a few minutes after Ends.
func (s State) AcceptsAnswers(now time.Time) bool {
	v := s.firstQuestion()
	return v.State == AcceptingBallots && now.Before(v.Deadline)
}

// ConsultationDeadline returns 17:00 in Vietnam on the last of n working days after the day of from.
func ConsultationDeadline(daysOff workday.Calendar, from time.Time, n int) time.Time {
	const endOfWorkday = 17
	year, month, day := daysOff.AddWorkdays(from, n).In(workday.VietnamTimeZone).Date()
	return time.Date(year, month, day, endOfWorkday, 0, 0, 0, workday.VietnamTimeZone).UTC()
}

// ConsultationVerdict returns the sentence that states the outcome of a question and the figures that decided it.
// Unlike Voting.VerdictSentence, it does not speak of people being present or absent.
func ConsultationVerdict(r poll.Result) poll.Phrase {
	phrase := func(key string, args ...any) poll.Phrase { return poll.Phrase{Key: key, Args: args} }
	figures := phrase("consultation.figures.sides", r.For, r.Against)
	missedMajority := r.Verdict == poll.Failed && r.For < r.Needed
	isDecidedByMajority := r.Needed > 0 && (r.Verdict == poll.Passed || missedMajority)

	tie := phrase("consultation.tie.level", r.For)
	if r.For != r.Against {
		tie = phrase("consultation.tie.half", r.For, r.Base)
	}

	switch {
	case r.Reason == poll.NoQuorum:
		figures = phrase("consultation.figures.too_few", r.Present, r.Members, r.Quorum)
	case r.Reason == poll.ChairmanVotedFor:
		figures = phrase("consultation.figures.chairman_for", tie)
	case r.Reason == poll.ChairmanVotedAgainst:
		figures = phrase("consultation.figures.chairman_against", tie)
	case r.Reason == poll.TiedChairmanAbsent || r.Reason == poll.TiedChairmanDidNotVote || r.Reason == poll.TiedChairmanNeutral:
		figures = phrase("consultation.figures.chairman_neither", tie)
	case isDecidedByMajority && r.Rule.Base == poll.OfMembers:
		figures = phrase("consultation.figures.of_members", r.For, r.Base, r.Needed)
	case isDecidedByMajority:
		figures = phrase("consultation.figures.of_answers", r.For, r.Base, r.Needed)
	}

	return phrase(
		map[poll.Verdict]string{poll.Passed: "consultation.verdict.passed", poll.Failed: "consultation.verdict.failed",
			poll.Undecided: "consultation.verdict.undecided", poll.NonBinding: "consultation.verdict.noted"}[r.Verdict],
		r.WithSilenceNote(figures),
	)
}

// requirePollSecretary admits the secretaries of a poll that is not cancelled.
func (d *decision) requirePollSecretary(c Command) error {
	if err := d.requireSecretary(c); err != nil {
		return err
	}
	return d.requirePollManager(c)
}

// requirePollManager admits the leaders and the secretaries of a poll that is not cancelled.
func (d *decision) requirePollManager(c Command) error {
	me := d.state.People[d.actor.Person]
	switch {
	case !me.HasRole(Chair) && !me.HasRole(Secretary):
		return newRefusal(NotAllowed, c.Kind())
	case d.state.ConsultationStage() == StageCancelled:
		return newRefusal(ConsultationCancelled, c.Kind())
	}
	return nil
}

var _ = declareEvents(StreamMeeting, State.applyConsultation,
	ConsultationPlanned{},
	ConsultationSubmitted{},
	ConsultationReturned{},
	ConsultationSent{},
	ConsultationReported{},
)

func (s State) applyConsultation(e Event) State {
	s.Consultation = s.Consultation.apply(e)
	return s
}
