package meeting

import (
	"cmp"
	"slices"
	"strconv"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// Commands that draft and send a consultation.
type (
	// PlanConsultation replaces the content of a draft. A zero Rule means the committee's rule. Only secretaries may
	// send it.
	PlanConsultation struct {
		Title     string      `json:"title"`
		Note      string      `json:"note,omitempty"`
		Questions []string    `json:"questions"`
		Workdays  int         `json:"workdays"`
		Rule      poll.Rule   `json:"rule,omitzero"`
		Replaces  text.Digest `json:"replaces,omitempty"`
	}
	// SubmitConsultation asks the leaders to approve a draft, and freezes it. Only secretaries may send it.
	SubmitConsultation struct{}
	// ReturnConsultation makes a submitted draft editable again. A leader must give a reason; a secretary withdraws it
	// without one. Submission is the value of Consultation.Submissions that the sender saw.
	ReturnConsultation struct {
		Submission int    `json:"submission"`
		Reason     string `json:"reason,omitempty"`
	}
	// SendConsultation is a leader's approval. It fixes the members, the rule and the deadline, and opens the votes.
	SendConsultation struct {
		Entered
		Submission int `json:"submission"`
		// OnPaperBy is the leader who has approved it on paper, if a secretary enters that.
		OnPaperBy PersonID `json:"on_paper_by,omitempty"`
	}
)

// Events of the meeting stream.
type (
	// ConsultationPlanned sets the note and the time to answer.
	ConsultationPlanned struct {
		Note     string `json:"note,omitempty"`
		Workdays int    `json:"workdays"`
	}
	// ConsultationSubmitted records that the draft waits for a leader.
	ConsultationSubmitted struct {
		By PersonID `json:"by,omitempty"`
	}
	// ConsultationReturned makes the draft editable again. Reason is empty if a secretary withdrew it.
	ConsultationReturned struct {
		Reason string `json:"reason,omitempty"`
	}
	// ConsultationSent records the leader's approval.
	ConsultationSent struct {
		OnPaper official.PaperApproval `json:"on_paper,omitzero"`
	}
)

// Kind implements Command or Body.
func (PlanConsultation) Kind() string      { return "consultation.plan" }
func (SubmitConsultation) Kind() string    { return "consultation.submit" }
func (ReturnConsultation) Kind() string    { return "consultation.return" }
func (SendConsultation) Kind() string      { return "consultation.send" }
func (ConsultationPlanned) Kind() string   { return "consultation.planned" }
func (ConsultationSubmitted) Kind() string { return "consultation.submitted" }
func (ConsultationReturned) Kind() string  { return "consultation.returned" }
func (ConsultationSent) Kind() string      { return "consultation.sent" }

var (
	_ = declare(command[PlanConsultation]{decide: (*decision).planConsultation, by: (*decision).requirePollSecretary, purposes: polls})
	_ = declare(command[SubmitConsultation]{
		decide:   (*decision).submitConsultation,
		by:       (*decision).requirePollSecretary,
		purposes: polls,
	})
	_ = declare(command[ReturnConsultation]{
		decide:   (*decision).returnConsultation,
		by:       (*decision).requirePollManager,
		purposes: polls,
	})
	_ = declare(command[SendConsultation]{decide: (*decision).sendConsultation, by: (*decision).requirePollManager, purposes: polls})
)

// isPollFrozen reports whether the poll was submitted or sent. The members must get exactly what the leader approved, so from
// then on people can only leave, and roles can only pass to others.
func (d *decision) isPollFrozen() bool { return d.isPollSent() || d.state.Consultation.IsSubmitted }

func (d *decision) isPollSent() bool { return !d.state.Consultation.Sent.At.IsZero() }

// requirePollDraft admits a secretary's command while the poll is not frozen.
func requirePollDraft[C Command](d *decision, c C) error {
	if err := d.requirePollSecretary(c); err != nil {
		return err
	}
	if d.isPollFrozen() {
		return newRefusal(ConsultationFrozen, c.Kind())
	}
	return nil
}

func (d *decision) checkPollRemoval(c RemoveParticipant) error {
	if d.isPollSent() {
		return d.requirePollSecretary(c)
	}
	return requirePollDraft(d, c)
}

func (d *decision) checkPollParticipant(c SetParticipant) error {
	if err := d.requirePollSecretary(c); err != nil {
		return err
	}

	p := c.Participant
	members := d.state.ConsultedMembers()
	wasAsked := d.state.wasConsulted(p.Person)
	keepsMembership := p.Member == wasAsked
	keepsChairman := p.Chairman == d.state.People[p.Person].Chairman
	switch {
	case p.IsGuest() || p.HasRole(Projector) || p.StandInFor != "":
		return newRefusal(Invalid, "roles")
	case d.isOutsideSubject(p.Person):
		return newRefusal(OutsideAudience, "person")
	case !d.isPollFrozen() && p.Member && !wasAsked && len(members) >= MaxConsultationMembers:
		return newRefusal(TooMany, "members")
	case keepsMembership && (d.isPollSent() || keepsChairman):
		return nil
	}

	return requirePollDraft(d, c)
}

// addConsultationItem gives a new consultation its item.
func (d *decision) addConsultationItem(desc Description) {
	if desc.Purpose == ForOpinions {
		d.emit("", ItemAdded{ID: ConsultationItem, Type: ItemVote, Details: ItemDetails{Title: desc.Title}})
		d.emit(ConsultationItem, ItemDetailsSet{ItemDetails{Title: desc.Title}})
	}
}

func (d *decision) planConsultation(c PlanConsultation) error {
	if err := requirePollDraft(d, c); err != nil {
		return err
	}

	desc := d.state.Description
	desc.Title = c.Title

	desc, err := desc.normalize()
	note, ok := text.CleanParagraphs(c.Note, 0, MaxConsultationText)
	switch {
	case err != nil:
		return err
	case !ok:
		return newRefusal(Invalid, "note")
	case c.Workdays < 1 || c.Workdays > MaxConsultationWorkdays:
		return newRefusal(Invalid, "workdays")
	case len(c.Questions) > MaxConsultationQuestions:
		return newRefusal(TooMany, "questions")
	}

	if details := (ItemDetails{Title: desc.Title}); desc.Title != d.state.Title {
		d.emit("", Described{Description: desc})
		d.emit("", ItemChanged{ID: ConsultationItem, Type: ItemVote, Details: details})
		d.emit(ConsultationItem, ItemDetailsSet{details})
	}

	if old := d.state.Consultation; old.Note != note || old.Workdays != c.Workdays {
		d.emit("", ConsultationPlanned{note, c.Workdays})
	}

	return d.planQuestions(c)
}

// planQuestions prepares one vote per question. The votes are named by their position: q1, q2, and so on.
func (d *decision) planQuestions(c PlanConsultation) error {
	old := d.state.ConsultationQuestions()
	for n, question := range c.Questions {
		plan, _ := VoteTemplate(TemplateWrittenOpinions)
		var ok bool
		if plan.Question, ok = text.CleanParagraphs(question, 1, MaxConsultationText); !ok {
			return newRefusal(Invalid, "questions")
		}

		plan.AllowLate = false
		plan.Poll.AllowRemarks = true
		if c.Rule.Set != "" {
			plan.Poll.Rule = c.Rule
		}

		plan, err := d.normalizeVotePlan(ConsultationItem, plan)
		if err != nil {
			return err
		}

		plan.KeepDefaultRule = plan.KeepDefaultRule && c.Rule.Set != ""
		v := Voting{ID: VoteID("q" + strconv.Itoa(n+1)), Plan: plan, State: Prepared}.WithCurrentRule(d.actor.Roster, d.state.Body)
		if n >= len(old) || !old[n].Plan.equal(v.Plan) {
			d.emit(ConsultationItem, VotePrepared{Vote: v.ID, Plan: v.Plan})
		}
	}

	for _, v := range old[min(len(old), len(c.Questions)):] {
		d.emit(ConsultationItem, VoteRemoved{v.ID})
	}

	return nil
}

func (d *decision) submitConsultation(SubmitConsultation) error {
	members := d.state.ConsultedMembers()
	switch {
	case d.state.Phase != Draft || d.state.Consultation.IsSubmitted:
		return nil
	case len(d.state.ConsultationQuestions()) == 0 || len(members) == 0 || d.state.defaultChair() == "":
		return newRefusal(ConsultationIncomplete, "questions, members, leader")
	case len(members) > MaxConsultationMembers:
		return newRefusal(TooMany, "members")
	case d.state.DiffersFromBody(d.actor.Roster, d.now):
		return newRefusal(BodyMembersDiffer, "members")
	}

	if err := cmp.Or(d.checkSubjectAudience(), d.requireApprover("")); err != nil {
		return err
	}

	d.carryRecusals(d.state, d.state.Consultation.Subject.Item)
	d.emit("", ConsultationSubmitted{By: d.actor.Person})
	return nil
}

func (d *decision) returnConsultation(c ReturnConsultation) error {
	reason, ok := text.CleanParagraphs(c.Reason, 0, MaxReason)
	me := d.state.People[d.actor.Person]
	switch {
	case !ok:
		return newRefusal(Invalid, "reason")
	case reason == "" && !me.HasRole(Secretary):
		return newRefusal(NeedsReason, "reason")
	case reason != "" && !me.HasRole(Chair):
		return newRefusal(NotAllowed, "reason")
	case d.state.Phase != Draft:
		return newRefusal(ConsultationFrozen, c.Kind())
	case c.Submission != d.state.Consultation.Submissions:
		return newRefusal(ChangedSinceRead, "submission")
	case d.state.Consultation.IsSubmitted:
		d.emit("", ConsultationReturned{reason})
	}

	return nil
}

func (d *decision) sendConsultation(c SendConsultation) error {
	s := d.state
	switch {
	case c.OnPaperBy == "" && !s.People[d.actor.Person].HasRole(Chair), c.OnPaperBy != "" && !s.People[d.actor.Person].HasRole(Secretary):
		return newRefusal(NotAllowed, c.Kind())
	case s.Phase != Draft:
		return nil
	case !s.Consultation.IsSubmitted || c.Submission != s.Consultation.Submissions:
		return newRefusal(ChangedSinceRead, "submission")
	case d.actor.IsClockInDoubt: // the members would be told a wrong deadline
		return newRefusal(ClockInDoubt, "deadline")
	case s.DiffersFromBody(d.actor.Roster, d.now):
		return newRefusal(BodyMembersDiffer, "members")
	case slices.ContainsFunc(s.Contents[ConsultationItem].Documents, func(doc Document) bool {
		return d.actor.Roster.ErasedFiles[doc.LatestVersion().Hash]
	}):
		return newRefusal(NotFound, "document")
	}

	if err := cmp.Or(d.checkApproval("", s.Consultation.Submitted, c.OnPaperBy), d.checkSubjectAudience()); err != nil {
		return err
	}

	desc := s.Description
	desc.Starts = d.now.UTC()
	desc.Ends = ConsultationDeadline(d.actor.Roster.DaysOff, d.now, s.Consultation.Workdays)
	d.emit("", Described{Description: desc})

	// Someone whose term ended while the draft waited is no longer a member, and must not raise the majority.
	for _, who := range s.ConsultedMembers() {
		if d.isOutOfTerm(who) {
			d.emit("", ParticipantRemoved{who})
			s = s.withoutParticipant(who)
		}
	}

	s = d.carryRecusals(s, s.Consultation.Subject.Item)
	isAsked := func(who PersonID) bool { return s.Contents[ConsultationItem].RecusalReason(who) == "" }
	if !slices.ContainsFunc(s.ConsultedMembers(), isAsked) {
		return newRefusal(ConsultationIncomplete, "members")
	}

	d.emit("", MeetingPublished{s.ItemNumbers()})
	d.emit("", ConsultationSent{OnPaper: d.paperApproval(c.OnPaperBy)})
	s.Phase = Published // so that the members may see the item, which the roll requires

	for _, v := range s.ConsultationQuestions() {
		v = d.updateVoteRule(ConsultationItem, v)
		d.emit(ConsultationItem, VoteOpened{Vote: v.ID, Roll: s.CurrentVoterRoll(ConsultationItem, v.Plan), Deadline: desc.Ends})
	}

	return nil
}
