package obligation

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/secretariat"
)

// OfMeeting returns the obligations of a meeting or a poll whose streams are all loaded. They depend on neither the time nor the roster;
// see Obligation.Current.
func OfMeeting(id string, s meeting.State) []Obligation {
	m := meetingSource{id, s}
	if !m.isActive() {
		return nil
	}
	return withDebtors(slices.Concat(Answers(id, s), m.attendees(), m.documents(), m.pollSteps(), m.officialSteps()))
}

// Answers returns the part of OfMeeting that follows from the streams of the person who owes it, so that their device can predict it.
func Answers(id string, s meeting.State) []Obligation {
	m := meetingSource{id, s}
	if !m.isActive() {
		return nil
	}
	if s.Purpose == meeting.ForOpinions {
		return withDebtors(m.pollAnswers())
	}
	return withDebtors(append(m.replies(), m.advanceVotes()...))
}

// IsAnswer reports whether Answers returns the obligations of the kind.
func (k Kind) IsAnswer() bool { return k == Reply || k == AdvanceVote || k == PollAnswer }

func withDebtors(all []Obligation) []Obligation {
	return slices.DeleteFunc(all, func(o Obligation) bool { return !o.hasDebtor() })
}

type meetingSource struct {
	id string
	meeting.State
}

func (m meetingSource) isActive() bool {
	return !m.IsCancelled() && !m.IsDiscarded() && !m.IsUnitDraft && !m.Purpose.IsShelf()
}

// obligation returns an obligation about the whole meeting, which its secretaries follow.
func (m meetingSource) obligation(kind Kind) Obligation {
	return Obligation{Kind: kind, Subject: Subject{Meeting: m.id}, Title: m.Title, Secretaries: m.secretaries("")}
}

// secretaries returns the secretaries who see an item, or all if item is "".
func (m meetingSource) secretaries(item meeting.ItemID) (out []PersonID) {
	for who, p := range m.People {
		if p.HasRole(meeting.Secretary) && (item == "" || m.MaySeeItem(who, item)) {
			out = append(out, who)
		}
	}
	slices.Sort(out)
	return out
}

// readers returns those of the people who see an item, or the meeting if item is "".
func (m meetingSource) readers(item meeting.ItemID, people ...PersonID) []PersonID {
	return without(people, func(who PersonID) bool { return !m.MaySeeMeeting(who) || (item != "" && !m.MaySeeItem(who, item)) })
}

func (m meetingSource) replies() []Obligation {
	n := len(m.Sittings)
	hasFurtherDate := m.Phase == meeting.Adjourned && n > 0 && m.Rescheduled.At.After(m.Sittings[n-1].Started) && !m.Starts.IsZero()
	if (m.Phase != meeting.Published && !hasFurtherDate) || m.IsPostponed() {
		return nil
	}

	o := m.obligation(Reply)
	o.OwedBy = m.PendingRSVPs()
	o.Due = m.Starts
	o.Lapses = true
	o.Occasion.Cause = Invited
	if !m.Rescheduled.ReplacedStart.IsZero() {
		o.Occasion.Cause = Moved
	}
	if m.RemindedAt.After(m.Rescheduled.At) {
		o.Occasion = Occasion{Cause: Reminded, At: m.RemindedAt}
	}
	return []Obligation{o}
}

func (m meetingSource) attendees() (out []Obligation) {
	for _, unit := range slices.Sorted(maps.Keys(m.InvitedUnits)) {
		invitation := m.InvitedUnits[unit]
		if m.Phase != meeting.Published || m.IsPostponed() || len(invitation.Attendees) > 0 {
			continue
		}

		o := m.obligation(Attendees)
		o.Unit = unit
		o.OwedByName = invitation.Name // Current adds its administrators
		o.IsShared = true
		o.Due = m.Starts
		o.Occasion.Count = int(m.Rescheduled.ReplacedStart.Unix() / 60) // so that a return to an earlier date is announced too
		o.Lapses = true
		out = append(out, o)
	}

	return out
}

func (m meetingSource) aboutItem(kind Kind, item meeting.ItemID) Obligation {
	return Obligation{
		Kind:         kind,
		Subject:      Subject{Meeting: m.id, Item: item},
		Title:        m.ItemDetails(item).Title,
		MeetingTitle: m.Title,
		Secretaries:  m.secretaries(item),
	}
}

func (m meetingSource) advanceVotes() (out []Obligation) {
	for _, item := range m.Agenda {
		for _, v := range m.Contents[item].Votes {
			if v.State != meeting.AcceptingBallots || !v.Plan.InAdvance {
				continue
			}

			o := m.aboutItem(AdvanceVote, item)
			o.Vote = v.ID
			o.Title = v.Plan.Question
			o.OwedBy = without(v.PendingVoters(), func(who PersonID) bool { return !m.MayVote(who, item, v) })
			o.Due = v.Deadline
			o.Lapses = true
			o.Occasion = Occasion{At: v.Opened, Count: v.Reminded}
			if v.Reminded > 0 {
				o.Occasion.Cause = Reminded
			}
			out = append(out, o)
		}
	}

	return out
}

func (m meetingSource) documents() (out []Obligation) {
	for _, item := range m.Agenda {
		request := m.Secretariat[item].SubmissionRequest
		occasion := Occasion{By: request.By, At: request.At}
		var pending secretariat.Submission
		for _, s := range m.Secretariat[item].Submissions {
			switch {
			case s.State == secretariat.Submitted && pending.ID == "":
				pending = s
			case s.State == secretariat.Returned && s.By == request.From && s.ResolvedAt.After(occasion.At):
				occasion = Occasion{Cause: Returned, By: s.ResolvedBy, At: s.ResolvedAt}
			}
		}

		if m.AwaitsSubmission(item) {
			o := m.aboutItem(Documents, item)
			o.OwedBy = unique(request.From)
			o.OwedTo = m.readers(item, request.By)
			o.Due = endOfDay(request.Due)
			o.Occasion = occasion.orLaterReminder(request.RemindedAt)
			out = append(out, o)
		}
		if pending.ID != "" && m.AcceptsSubmissions(item) {
			o := m.aboutItem(DocumentsReview, item).owedBySecretaries(request.By)
			o.OwedTo = without(unique(pending.By), func(who PersonID) bool { return !m.IsSubmitter(who, item) })
			o.Occasion = Occasion{By: pending.By, At: pending.At}
			out = append(out, o)
		}
	}

	return out
}

// owedBySecretaries returns the obligation as one that any of its secretaries can fulfil. first is the one to ask, if she is among them.
func (o Obligation) owedBySecretaries(first PersonID) Obligation {
	o.OwedBy = withFirst(o.Secretaries, first)
	o.IsShared = true
	o.Secretaries = nil
	return o
}

// withFirst moves a person to the front, if they are among the people.
func withFirst(people []PersonID, first PersonID) []PersonID {
	if !slices.Contains(people, first) {
		return people
	}
	return unique(append([]PersonID{first}, people...)...)
}

func (m meetingSource) pollAnswers() []Obligation {
	questions := m.ConsultationQuestions()
	if m.ConsultationStage() != meeting.StageOpen || len(questions) == 0 {
		return nil
	}

	sent := m.Consultation.Sent
	o := m.obligation(PollAnswer)
	o.OwedBy = without(questions[0].PendingVoters(), func(who PersonID) bool { return !m.People[who].Member })
	o.OwedTo = m.readers("", cmp.Or(m.Consultation.OnPaper.By, sent.By))
	o.Due = m.Ends
	o.Lapses = true
	o.Occasion = Occasion{At: sent.At}.orLaterReminder(m.RemindedAt) // an approver who is a member is asked like the others
	return []Obligation{o}
}

func (m meetingSource) pollSteps() []Obligation {
	if m.Purpose != meeting.ForOpinions {
		return nil
	}

	submitted := m.Consultation.Submitted
	switch m.ConsultationStage() {
	case meeting.StageSubmitted:
		o := m.obligation(PollApproval)
		o.OwedBy = idsOf(m.Approvers("", submitted.By))
		o.IsShared = true
		o.Occasion = Occasion{By: submitted.By, At: submitted.At}
		return []Obligation{o}
	case meeting.StageReturned:
		o := m.obligation(PollCorrection).owedBySecretaries(submitted.By)
		o.OwedTo = idsOf(m.Approvers("", submitted.By))
		o.Occasion = Occasion{Cause: Returned, At: submitted.At} // the state has neither the time of the return nor its author
		return []Obligation{o}
	default:
		return nil
	}
}

func idsOf(participants []meeting.Participant) (out []PersonID) {
	for _, p := range participants {
		out = append(out, p.Person)
	}
	return out
}

func (m meetingSource) officialSteps() (out []Obligation) {
	for _, ref := range m.RecordedOfficialRefs() {
		if v := m.OfficialDocument(ref).Latest(); v.IsInProgress() {
			out = append(out, m.stepsOf(ref, v)...)
		}
	}
	return out
}

// stepsOf returns the steps of a document's latest version for which another person waits.
func (m meetingSource) stepsOf(ref meeting.OfficialRef, v official.Version) []Obligation {
	people := slices.Sorted(maps.Keys(m.People))
	takingStep := func(step official.Step, candidates []PersonID) []PersonID {
		return without(candidates, func(who PersonID) bool { return m.NextOfficialStep(who, ref, time.Time{}) != step })
	}
	about := func(kind Kind, owedBy []PersonID, occasion Occasion) Obligation {
		return Obligation{
			Kind:         kind,
			Subject:      Subject{Meeting: m.id, Official: ref},
			Title:        m.OfficialTitle(meeting.OfficialVersion{Ref: ref, Version: v}),
			MeetingTitle: m.Title,
			OwedBy:       owedBy,
			Secretaries:  without(people, func(who PersonID) bool { return !m.OfficialViewer(who, ref).IsSecretary }),
			Occasion:     occasion,
		}
	}

	switch {
	case v.State == official.Submitted:
		submitted := Occasion{By: v.Submitted.By, At: v.Submitted.At}
		approvers := takingStep(official.StepApprove, idsOf(m.OfficialApprovers(ref, v)))
		approval := about(Approval, withFirst(approvers, m.Presiding), submitted)
		approval.IsShared = true

		comment := about(Comment, takingStep(official.StepComment, people), submitted)
		comment.Due = v.CommentsUntil
		comment.Lapses = true
		return []Obligation{approval, comment}
	case v.State == official.Approved:
		var signers []PersonID
		for _, role := range v.MissingSignatures(ref.Type) {
			signers = append(signers, v.Signers.Of(role).Person)
		}
		approved := Occasion{By: v.Approved.By, For: v.OnPaper.By, At: v.Approved.At}
		return []Obligation{about(Signature, takingStep(official.StepSign, signers), approved)}
	case !v.Returned.At.IsZero():
		correction := about(Correction, nil, Occasion{Cause: Returned, By: v.Returned.By, At: v.Returned.At})
		correction.Secretaries = takingStep(official.StepSubmit, correction.Secretaries)
		correction.OwedTo = m.readers(m.RestrictedItemOf(ref), v.Returned.By)
		return []Obligation{correction.owedBySecretaries(v.Submitted.By)}
	}

	return nil
}
