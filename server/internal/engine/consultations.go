package engine

import (
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// lateAnswerUploadPeriod is how long after the deadline a member may still upload the file of a late answer.
const lateAnswerUploadPeriod = 14 * 24 * time.Hour

// addConsultation fills in the parts of a list entry that only a consultation has.
func (b *meetingSummaryBody) addConsultation(s meeting.State) {
	if s.Purpose != meeting.ForOpinions {
		return
	}

	members := s.ConsultedMembers()
	questions := s.ConsultationQuestions()
	status := protocol.ConsultationStatus{
		Stage:        string(s.ConsultationStage()),
		Subject:      s.Consultation.Subject,
		IsRestricted: s.IsRestrictedConsultation(),
		Asked:        len(members),
		Questions:    len(questions),
		ReportedIn:   s.Consultation.ReportedIn,
	}

	b.RSVPByPerson = nil
	b.AnswerByPerson = map[string]string{}
	for _, who := range members {
		switch _, isLate := s.Inboxes[who].Answers.Find(who, true); {
		case s.HasAnswered(who):
			b.AnswerByPerson[string(who)] = protocol.AnswerGiven
			status.Answered++
		case isLate && s.Phase == meeting.Closed:
			b.AnswerByPerson[string(who)] = protocol.AnswerLate
		case s.Phase != meeting.Draft:
			b.AnswerByPerson[string(who)] = protocol.AnswerAwaited
		}
	}

	for _, v := range questions {
		status.IsAdvisory = v.Result.Verdict == poll.NonBinding
		if v.Result.Verdict == poll.Passed {
			status.Passed++
		}
	}

	ref := meeting.OfficialRef{Type: official.OpinionSummary}
	if v, ok := s.OfficialDocument(ref).InForce(); ok {
		status.SummaryHash = v.LatestFile().Hash
		status.SummaryTitle = s.OfficialTitle(meeting.OfficialVersion{Ref: ref, Version: v})
	}

	b.Consultation = status
	b.WasSubmitted = s.Consultation.Submissions > 0
	if status.Stage == string(meeting.StageClosed) && len(questions) > 0 {
		b.Since = questions[0].Closed
	}
}

// AwaitsAnswerFile reports whether the person may upload a file for an answer to any consultation.
func (c *Catalog) AwaitsAnswerFile(person string) bool {
	now := c.clock.Now()

	for _, s := range c.all() {
		_, takesPart := s.body.RolesByPerson[person]
		if takesPart && s.body.AnswerByPerson[person] != "" && now.Sub(s.body.Ends) < lateAnswerUploadPeriod {
			return true
		}
	}

	return false
}

// isIssuedSummaryOf reports whether a file is the issued summary of a consultation in which the person takes part.
func (c *Catalog) isIssuedSummaryOf(person, hash string) bool {
	for _, s := range c.all() {
		if _, takesPart := s.body.RolesByPerson[person]; takesPart && s.body.Consultation.SummaryHash == hash {
			return true
		}
	}
	return false
}
