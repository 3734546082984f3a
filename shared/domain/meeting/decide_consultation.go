package meeting

import (
	"slices"

	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// decideConsultationCommand decides a client's command for a consultation. If handled is false, the rules for meetings
// apply to the command.
func (d *decision) decideConsultationCommand(c Command) (handled bool, err error) {
	me := d.state.People[d.actor.Person]
	switch c := c.(type) {
	case Cancel, Discard, officialCommand:
		return false, nil
	case AnswerConsultation:
		return true, d.answerConsultation(c)
	case SendConsultation, ReturnConsultation, RemindConsulted, ExtendConsultation, CloseConsultation:
		if !me.HasRole(Chair) && !me.HasRole(Secretary) {
			return true, newRefusal(NotAllowed, c.Kind())
		}
	default:
		if !me.HasRole(Secretary) {
			return true, newRefusal(NotAllowed, c.Kind())
		}
	}
	if d.state.ConsultationStage() == StageCancelled {
		return true, newRefusal(ConsultationCancelled, c.Kind())
	}
	switch c := c.(type) {
	case PlanConsultation:
		return true, d.planConsultation(c)
	case SubmitConsultation:
		return true, d.submitConsultation()
	case ReturnConsultation:
		return true, d.returnConsultation(c)
	case SendConsultation:
		return true, d.sendConsultation(c)
	case RemindConsulted, ExtendConsultation, CloseConsultation, ReportConsultation:
		return true, d.manageConsultation(c)
	}
	err = d.checkConsultationEdit(c)
	return err != nil, err
}

// checkConsultationEdit checks a command on documents or participants. The members must get exactly what the leader
// approved, so after the submission people can only leave, and roles can only pass to others.
func (d *decision) checkConsultationEdit(c Command) error {
	isSent := !d.state.Consultation.Sent.At.IsZero()
	isAllowed := !isSent && !d.state.Consultation.IsSubmitted
	switch c := c.(type) {
	case RemoveParticipant:
		isAllowed = isAllowed || isSent
	case SetParticipant:
		p, members := c.Participant, d.state.ConsultedMembers()
		wasAsked := containsSorted(members, p.Person)
		switch {
		case p.IsGuest() || p.HasRole(Projector) || p.StandInFor != "":
			return newRefusal(Invalid, "functions")
		case isAllowed && p.Member && !wasAsked && len(members) >= MaxConsultationMembers:
			return newRefusal(TooMany, "members")
		}
		isAllowed = isAllowed || p.Member == wasAsked && (isSent || p.Chairman == d.state.People[p.Person].Chairman)
	}
	if !isAllowed {
		return newRefusal(ConsultationFrozen, c.Kind())
	}
	return nil
}

// addConsultationItem gives a new consultation its item.
func (d *decision) addConsultationItem(desc Description) {
	if desc.Purpose == ForOpinions {
		d.emit("", ItemAdded{ID: ConsultationItem, Type: ItemVote, Details: ItemDetails{Title: desc.Title}})
		d.emit(ConsultationItem, ItemDetailsSet{ItemDetails{Title: desc.Title}})
	}
}

func (d *decision) planConsultation(c PlanConsultation) error {
	if err := d.checkConsultationEdit(c); err != nil {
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
		plan.AllowLate, plan.Poll.AllowRemarks = false, true
		if c.Rule.Set != "" {
			plan.Poll.Rule = c.Rule
		}
		plan, err := d.normalizeVotePlan(ConsultationItem, plan)
		if err != nil {
			return err
		}
		plan.KeepDefaultRule = plan.KeepDefaultRule && c.Rule.Set != ""
		v := Voting{ID: VoteID("q" + itoa(n+1)), Plan: plan, State: Prepared}.WithCurrentRule(d.actor.Roster.RulesFor(d.state.Body))
		if n >= len(old) || !old[n].Plan.equal(v.Plan) {
			d.emit(ConsultationItem, VotePrepared{Vote: v.ID, Plan: v.Plan})
		}
	}
	for _, v := range old[min(len(old), len(c.Questions)):] {
		d.emit(ConsultationItem, VoteRemoved{v.ID})
	}
	return nil
}

func (d *decision) submitConsultation() error {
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
	d.emit("", ConsultationSubmitted{})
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
	case !s.People[d.actor.Person].HasRole(Chair):
		return newRefusal(NotAllowed, c.Kind())
	case s.Phase != Draft:
		return nil
	case !s.Consultation.IsSubmitted || c.Submission != s.Consultation.Submissions:
		return newRefusal(ChangedSinceRead, "submission")
	case s.DiffersFromBody(d.actor.Roster, d.now):
		return newRefusal(BodyMembersDiffer, "members")
	}
	desc := s.Description
	desc.Starts, desc.Ends = d.now.UTC(), ConsultationDeadline(d.actor.Roster.DaysOff, d.now, s.Consultation.Workdays)
	d.emit("", Described{Description: desc})
	// Someone who left the roster while the draft waited is no longer a member, and must not raise the majority.
	for _, who := range s.ConsultedMembers() {
		if d.actor.RemovedFromRoster[who] {
			d.emit("", ParticipantRemoved{who})
			s = s.withoutParticipant(who)
		}
	}
	if len(s.ConsultedMembers()) == 0 {
		return newRefusal(ConsultationIncomplete, "members")
	}
	d.emit("", MeetingPublished{s.ItemNumbers()})
	d.emit("", ConsultationSent{})
	s.Phase = Published // so that the members may see the item, which the roll requires
	for _, v := range s.ConsultationQuestions() {
		v = d.updateVoteRule(ConsultationItem, v)
		d.emit(ConsultationItem, VoteOpened{Vote: v.ID, Roll: s.CurrentVoterRoll(ConsultationItem, v.Plan), Deadline: desc.Ends})
	}
	return nil
}

// manageConsultation decides the commands that follow the sending.
func (d *decision) manageConsultation(c Command) error {
	stage := d.state.ConsultationStage()
	if c, ok := c.(ReportConsultation); ok && stage == StageClosed {
		if !text.ValidID(c.Meeting) {
			return newRefusal(Invalid, "meeting")
		}
		if c.Meeting != d.state.Consultation.ReportedIn {
			d.emit("", ConsultationReported(c))
		}
		return nil
	}
	if _, closes := c.(CloseConsultation); closes && stage == StageClosed {
		return nil
	}
	if _, reports := c.(ReportConsultation); reports || stage != StageOpen {
		return newRefusal(BadState, string(stage))
	}
	awaited := d.state.AwaitedMembers(d.actor.RemovedFromRoster)
	switch c := c.(type) {
	case ExtendConsultation:
		return d.extendConsultation(c)
	case RemindConsulted:
		if len(awaited) > 0 {
			d.emit("", InvitedReminded{})
		}
	case CloseConsultation:
		if len(awaited) > 0 {
			return newRefusal(AnswersMissing, "members")
		}
		for _, who := range d.state.firstQuestion().PendingVoters() {
			if p, ok := d.state.People[who]; ok && !p.HasRole(Secretary) { // so that the summary says why they were not awaited
				d.emit("", ParticipantRemoved{who})
			}
		}
		d.closeConsultation(ClosedManually)
	}
	return nil
}

func (d *decision) extendConsultation(c ExtendConsultation) error {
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

// decideConsultationServerCommand applies the server's commands for one vote to all questions together. If handled is
// false, the rules for meetings apply to the command.
func (d *decision) decideConsultationServerCommand(c Command) (handled bool, err error) {
	switch c := c.(type) {
	case EndVote:
		if d.state.ConsultationStage() == StageOpen && !d.state.AcceptsAnswers(d.now) {
			d.closeConsultation(ClosedByDeadline)
		}
		return true, nil
	case ExtendVote:
		for _, v := range d.state.ConsultationQuestions() {
			d.extendAfterOutage(ExtendVote{ConsultationItem, v.ID, c.Until})
		}
		return true, nil
	case AttachAnswerForm:
		return true, d.attachAnswerForm(c)
	case SignOfficial:
		if c.OfficialRef == AnswerRef {
			return true, d.signAnswer(c)
		}
	}
	return false, nil
}

// closeConsultation counts and publishes the answers. Their files become documents of the item.
func (d *decision) closeConsultation(cause CloseCause) {
	for _, v := range d.state.ConsultationQuestions() {
		ballots := d.state.Sealed[ConsultationItem].Votes[v.ID].Choices.Map()
		result := tallyWrittenOpinions(v, ballots)
		d.emit(ConsultationItem, VoteClosed{v.ID, cause})
		d.emitVoteResult(ConsultationItem, v, VoteCounted{Vote: v.ID, Result: result})
		d.emit(ConsultationItem, VoteTallied{v.ID})
		d.emit(ConsultationItem, VoteAnnounced{Vote: v.ID, Result: result, Choices: ballots})
	}
	d.publishAnswerFiles()
	d.emit("", MeetingClosed{})
}

// tallyWrittenOpinions counts one question. A majority of all members needs no quorum. An outcome that fewer members
// can decide (a majority of those present or of the ballots, or a tie that the Chairman breaks) does, and the members
// who answered count as present.
func tallyWrittenOpinions(v Voting, ballots map[PersonID]poll.Ballot) poll.Result {
	r := poll.Tally(v.Plan.Poll, v.Roll, poll.Votes{Named: ballots})
	if r.Rule.Base == poll.OfMembers && !r.NeedsConfirmation {
		return r
	}
	v.Roll.Absent = slices.DeleteFunc(slices.Clone(v.Roll.Voters), v.Voted.Has)
	return poll.Tally(v.Plan.Poll, v.Roll, poll.Votes{Named: ballots})
}
