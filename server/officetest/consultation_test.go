package officetest

import (
	"net/http"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// askForWrittenOpinions asks the members about an urgent plan. The server is killed while the answers come in. Three
// members agree, one disagrees, one leaves, and one tries to change their answer after the end. The chair approves the
// summary.
func askForWrittenOpinions(o *office) (check func()) {
	const id, title = "storm-plan", "Kế hoạch phòng, chống thiên tai"
	answer := func(mark int, remark string) meeting.AnswerConsultation {
		return meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{mark}, Remark: remark}}, Late: true}
	}
	o.setTime(date(time.March, 22, 8, 0))

	o.send(secretary, id, meeting.Create{Description: meeting.Description{Title: title, Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{Title: title, Questions: []string{"Thông qua dự thảo Kế hoạch"}, Workdays: 3},
		meeting.AttachDocument{
			Item:     meeting.ConsultationItem,
			Document: "plan",
			Title:    "Dự thảo Kế hoạch",
			Name:     "tai-lieu.pdf",
			Hash:     o.upload(secretary, "storm plan", 6),
		})

	for _, person := range members {
		p := meeting.Participant{Person: person, Member: true}
		if person == chair {
			p.Chairman = true
			p.Roles = []meeting.Role{meeting.Chair}
		}
		o.send(secretary, id, meeting.SetParticipant{Participant: p})
	}

	o.send(secretary, id, meeting.SubmitConsultation{})
	o.send(chair, id, meeting.SendConsultation{Submission: 1}, answer(0, ""))
	o.send(police, id, answer(1, "Chưa rõ nguồn kinh phí"))
	o.kill()
	o.start()
	o.send(deputy, id, answer(0, ""))
	o.send(finance, id, answer(0, ""))
	o.send(secretary, id, meeting.RemoveParticipant{Person: military}, meeting.CloseConsultation{})
	o.setTime(date(time.March, 26, 8, 0))
	o.send(finance, id, answer(1, "Xin đổi ý kiến"))

	const summary = "/v1/meetings/" + id + "/official/opinions/"
	var status protocol.OfficialStatus
	issuer := org.Unit{ID: "issuer", Name: "Văn phòng xã", Letterhead: org.Letterhead{Name: []string{"Văn phòng"}, Place: "Tân Minh"}}
	o.call(secretary, http.MethodPost, "/v1/organization/changes", org.Change{Units: []org.Unit{issuer}}, nil)
	issuing := org.Issuing{Issuer: issuer.ID, Symbol: "BC-VP", Signer: secretary, Capacity: []org.CapacityLine{{Title: "Chánh Văn phòng"}}}

	o.call(
		secretary,
		http.MethodPut,
		summary+"settings",
		protocol.ConfigureOfficial{Version: 1, Settings: official.Settings{Issuing: issuing}},
		nil,
	)

	o.call(secretary, http.MethodPost, summary+"submit", protocol.SubmitOfficial{Version: 1}, &status)
	o.call(chair, http.MethodPost, summary+"approve", protocol.OfficialFile{Version: 1, Hash: status.Document.Latest().File.Hash}, nil)
	return func() {
		s := o.state(secretary, id)
		result := s.ConsultationQuestions()[0].Result
		state := s.OfficialDocument(meeting.OfficialRef{Type: official.OpinionSummary}).Latest().State
		_, hasLateAnswer := s.Secretariat[meeting.ConsultationItem].Answers.Find(finance, true)
		if result.Verdict != poll.Passed || result.For != 3 || result.Base != 5 || state != official.Approved || !hasLateAnswer {
			o.t.Errorf("written opinions: result %+v, summary %s, late answer kept: %t", result, state, hasLateAnswer)
		}
	}
}
