package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// Commands on a consultation that has been sent.
type (
	// RemindConsulted reminds the members who have not answered. Secretaries and leaders may send it.
	RemindConsulted struct{}
	// ExtendConsultation moves the deadline to a later time. Secretaries and leaders may send it.
	ExtendConsultation struct {
		Until time.Time `json:"until"`
	}
	// CloseConsultation counts the answers before the deadline, if everyone who still can has answered. Secretaries
	// and leaders may send it.
	CloseConsultation struct{}
	// ReportConsultation records that a secretary has put the result on the agenda of a meeting.
	ReportConsultation struct {
		Meeting string `json:"meeting"`
	}
)

// Events of the meeting stream.
type (
	// ConsultationReported records the meeting at which the result is announced.
	ConsultationReported struct {
		Meeting string `json:"meeting"`
	}
)

// Kind implements Command or Body.
func (RemindConsulted) Kind() string      { return "consultation.remind_consulted" }
func (ExtendConsultation) Kind() string   { return "consultation.extend" }
func (CloseConsultation) Kind() string    { return "consultation.close" }
func (ReportConsultation) Kind() string   { return "consultation.report" }
func (ConsultationReported) Kind() string { return "consultation.reported" }

var (
	_ = declare(command[RemindConsulted]{decide: (*decision).remindConsulted, by: (*decision).requirePollManager, purposes: polls})
	_ = declare(command[ExtendConsultation]{
		decide:   (*decision).extendConsultation,
		by:       (*decision).requirePollManager,
		purposes: polls,
	})
	_ = declare(command[CloseConsultation]{
		decide:   (*decision).closeConsultationManually,
		by:       (*decision).requirePollManager,
		purposes: polls,
	})
	_ = declare(command[ReportConsultation]{
		decide:   (*decision).reportConsultation,
		by:       (*decision).requirePollSecretary,
		purposes: polls,
	})
)

func (d *decision) requirePollStage(want ConsultationStage) error {
	if stage := d.state.ConsultationStage(); stage != want {
		return newRefusal(BadState, string(stage))
	}
	return nil
}

func (d *decision) reportConsultation(c ReportConsultation) error {
	if err := d.requirePollStage(StageClosed); err != nil {
		return err
	}
	if !text.ValidID(c.Meeting) {
		return newRefusal(Invalid, "meeting")
	}

	if c.Meeting != d.state.Consultation.ReportedIn {
		d.emit("", ConsultationReported(c))
	}
	return nil
}

func (d *decision) remindConsulted(RemindConsulted) error {
	if err := d.requirePollStage(StageOpen); err != nil {
		return err
	}
	if len(d.state.AwaitedMembers(d.actor.Roster, d.today())) > 0 {
		d.emit("", InvitedReminded{})
	}
	return nil
}

func (d *decision) closeConsultationManually(CloseConsultation) error {
	if d.state.ConsultationStage() == StageClosed {
		return nil
	}
	if err := d.requirePollStage(StageOpen); err != nil {
		return err
	}
	if len(d.state.AwaitedMembers(d.actor.Roster, d.today())) > 0 {
		return newRefusal(AnswersMissing, "members")
	}

	for _, who := range d.state.firstQuestion().PendingVoters() {
		if p, ok := d.state.People[who]; ok && !p.HasRole(Secretary) { // so that the summary says why they were not awaited
			d.emit("", ParticipantRemoved{who})
		}
	}

	d.closeConsultation(ClosedManually)
	return nil
}

func (d *decision) extendConsultation(c ExtendConsultation) error {
	if err := d.requirePollStage(StageOpen); err != nil {
		return err
	}

	desc := d.state.Description
	switch {
	case c.Until.Equal(desc.Ends):
		return nil
	case !c.Until.After(d.state.firstQuestion().Deadline) || !c.Until.After(d.now) || c.Until.Sub(d.now) > MaxVoteDuration:
		return newRefusal(Invalid, "until")
	}

	desc.Ends = c.Until.UTC()
	d.emit("", Described{Description: desc})
	for _, v := range d.state.ConsultationQuestions() {
		d.emit(ConsultationItem, VoteExtended{v.ID, desc.Ends})
	}

	return nil
}

// closeConsultation counts and publishes the answers. Their files become documents of the item.
func (d *decision) closeConsultation(cause CloseCause) {
	for _, v := range d.state.ConsultationQuestions() {
		ballots := d.state.Sealed[ConsultationItem].Votes[v.ID].Choices.Map()
		result := tallyWrittenOpinions(v, poll.Votes{Named: ballots, SilentConsent: d.silentConsent(ConsultationItem, v)})
		d.emit(ConsultationItem, VoteClosed{v.ID, cause})
		d.emitVoteResult(ConsultationItem, v, VoteCounted{Vote: v.ID, Result: result})
		d.emit(ConsultationItem, VoteTallied{v.ID})
		d.emit(ConsultationItem, VoteAnnounced{Vote: v.ID, Result: result, Choices: ballots})
	}

	d.publishAnswerFiles()
	d.emit("", MeetingClosed{})
}

// tallyWrittenOpinions counts one question. A share of all members needs no quorum. A share of those present or of the
// ballots does, and the members who answered or silently consented count as present.
func tallyWrittenOpinions(v Voting, votes poll.Votes) poll.Result {
	if v.Plan.Poll.Rule.Base == poll.OfMembers {
		return poll.Tally(v.Plan.Poll, v.Roll, votes)
	}

	v.Roll.Absent = slices.DeleteFunc(v.Roll.Seats(), func(who PersonID) bool {
		return v.Voted.Has(who) || containsSorted(votes.SilentConsent, who)
	})
	return poll.Tally(v.Plan.Poll, v.Roll, votes)
}
