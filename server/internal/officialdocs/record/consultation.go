package record

import (
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// Consultation is the record of a request for written opinions. It is zero until the request is sent.
type Consultation struct {
	// IsApprovedOnPaper is true if a secretary entered the approval.
	IsApprovedOnPaper bool

	Note string
	// Body is the standing body whose members were asked, or empty.
	Body org.BodyID
	// Approver is the leader who approved the sending.
	Approver Person
	// Sent is the time of sending. FirstDeadline was set then, and Deadline includes extensions.
	Sent, FirstDeadline, Deadline time.Time
	// Documents are those that were sent with the request.
	Documents []meeting.Document
	// Questions holds one vote per question. They have results once the consultation is closed.
	Questions []meeting.Voting
	// Members are those who were asked, in order of precedence.
	Members []ConsultedMember
	// People has the details of all participants at the time of sending, including recused members.
	People map[meeting.PersonID]Person
}

// ConsultedMember is a member who was asked for a written opinion.
type ConsultedMember struct {
	meeting.Participant
	// Answer is the answer that counts. It has no ballots if there is none.
	Answer secretariat.Answer
	// Left is when the member was removed from the consultation, or zero.
	Left time.Time
}

// consultationHistory holds what meeting.State does not keep about a consultation.
type consultationHistory struct {
	firstDeadline time.Time
	// people holds the participants' details at the time of sending.
	people map[meeting.PersonID]Person
	left   map[meeting.PersonID]time.Time
}

func (b *meetingRecordBuilder) trackConsultation(e meeting.Event) {
	h := &b.consultation
	switch body := e.Body.(type) {
	case meeting.ConsultationSent:
		*h = consultationHistory{firstDeadline: b.state.Ends, people: b.state.People, left: map[meeting.PersonID]time.Time{}}
	case meeting.ParticipantRemoved:
		if h.left != nil && b.state.Phase != meeting.Closed { // a later removal only ends the access
			h.left[body.Person] = e.At
		}
	case meeting.ParticipantSet:
		if b.state.Phase != meeting.Closed { // a later return only restores the access
			delete(h.left, body.Participant.Person)
		}
	}
}

// finishConsultation builds the record.
func (b *meetingRecordBuilder) finishConsultation() Consultation {
	s := b.state
	h := b.consultation

	sent := s.Consultation.Sent
	if sent.At.IsZero() {
		return Consultation{}
	}

	approver, _ := s.Consultation.Approver()
	out := Consultation{
		Note:              s.Consultation.Note,
		Body:              s.Body,
		Approver:          h.people[approver],
		IsApprovedOnPaper: approver != sent.By,
		Sent:              sent.At,
		FirstDeadline:     h.firstDeadline,
		Deadline:          s.Ends,
		Questions:         s.ConsultationQuestions(),
		People:            h.people,
	}

	out.Documents = slices.DeleteFunc(
		slices.Clone(s.Contents[meeting.ConsultationItem].Documents),
		func(d meeting.Document) bool { return d.AddedAfterClose },
	)

	for _, who := range s.ConsultedMembers() {
		answer, _ := s.Secretariat[meeting.ConsultationItem].Answers.Find(who, false)
		out.Members = append(out.Members, ConsultedMember{Participant: h.people[who], Answer: answer, Left: h.left[who]})
	}

	text.SortPeople(out.Members, func(m ConsultedMember) (int, string, string) { return m.Order, m.Name, string(m.Person) })
	return out
}
