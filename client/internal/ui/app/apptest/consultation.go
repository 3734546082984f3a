package apptest

import (
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
)

// SubmitConsultation creates a poll for the written opinions of the committee's four members, and submits it to the Chair. It has
// two questions, one document, and three working days for the answers.
func (r *Room) SubmitConsultation(id, title string) {
	r.T.Helper()
	r.DoIn(id, Secretary,
		meeting.Create{Description: meeting.Description{Title: title, Purpose: meeting.ForOpinions, Body: official.CommitteeBody}},
		meeting.PlanConsultation{
			Title:     title,
			Note:      "Việc cần quyết định gấp, không kịp tổ chức họp.",
			Workdays:  3,
			Questions: []string{"Thông qua dự thảo Kế hoạch", "Bố trí 350 triệu đồng từ nguồn dự phòng ngân sách"},
		},
		meeting.SetParticipant{
			Participant: meeting.Participant{Person: Chair, Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true},
		},
		r.NewDocument(meeting.ConsultationItem, "plan", "Tờ trình và dự thảo Kế hoạch", 12),
		meeting.SubmitConsultation{},
	)
}

// SendConsultation calls SubmitConsultation, and lets the Chair send the poll to the members.
func (r *Room) SendConsultation(id, title string) {
	r.T.Helper()
	r.SubmitConsultation(id, title)
	r.DoIn(id, Chair, meeting.SendConsultation{Submission: 1})
}

// FinishConsultation calls SendConsultation and closes the poll. All members agree to the first question, and none to the second.
func (r *Room) FinishConsultation(id, title string) {
	r.T.Helper()
	r.SendConsultation(id, title)
	for _, member := range []meeting.PersonID{Chair, ViceChair, Reporter, Member} {
		r.DoIn(id, member, meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{1}}}})
	}
	r.DoIn(id, Secretary, meeting.CloseConsultation{})
}
