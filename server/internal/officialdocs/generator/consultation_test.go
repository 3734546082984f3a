package generator

import (
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
)

// sampleConsultation asks seven members, and its deadline is extended by a person and then after an outage. One member
// answers and leaves, one leaves without an answer, and one answers late. The secretary sends the edits before submitting.
func sampleConsultation(t *testing.T, edits ...meeting.Command) MeetingData {
	return holdConsultation(t, edits...).data()
}

// holdConsultation returns the script of sampleConsultation, which is closed.
func holdConsultation(t *testing.T, edits ...meeting.Command) *meetingScript {
	const title = "Kế hoạch phòng, chống thiên tai năm 2027"
	s := &meetingScript{t: t, translate: func() func(string, ...any) string { return vietnameseTranslator(t) }}
	s.at(20, 8, 0).mustExecute(
		secretary,
		meeting.Create{
			Description: meeting.Description{Title: title, Purpose: meeting.ForOpinions},
			Creator:     meeting.Participant{Name: "Đỗ Thị Lan"},
		},
		meeting.PlanConsultation{
			Title:     title,
			Questions: []string{"Thông qua dự thảo Kế hoạch", "Bố trí 350 triệu đồng từ nguồn dự phòng"},
			Workdays:  1,
		},
		meeting.AttachDocument{
			Item:     meeting.ConsultationItem,
			Document: "d",
			Title:    "Tờ trình số 12/TTr-KT",
			Hash:     strings.Repeat("a", 64),
			Name:     "a.pdf",
			Pages:    1,
			Bytes:    1,
		},
	)

	s.add(meeting.Participant{
		Person:   chairman,
		Name:     "Nguyễn Văn Hùng",
		Position: "Chủ tịch",
		Order:    1,
		Member:   true,
		Chairman: true,
		Roles:    []meeting.Role{meeting.Chair},
	})

	s.add(meeting.Participant{
		Person:   deputy,
		Name:     "Trần Thị An",
		Position: "Phó Chủ tịch",
		Order:    2,
		Member:   true,
		Roles:    []meeting.Role{meeting.Chair},
	})

	for n := 3; n <= 7; n++ {
		s.add(numberedMember(n))
	}

	s.mustExecute(secretary, append(edits, meeting.SubmitConsultation{})...)
	s.mustExecute(deputy, meeting.SendConsultation{Submission: 1})
	answer := func(second int, remark string) meeting.AnswerConsultation {
		return meeting.AnswerConsultation{Ballots: []poll.Ballot{{Marks: []int{0}}, {Marks: []int{second}, Remark: remark}}, Late: true}
	}
	withFile := answer(2, "Đề nghị bố trí 300 triệu đồng.\nChi tiết trong tệp kèm theo.")
	withFile.File = secretariat.AnswerFile{File: official.File{Hash: strings.Repeat("b", 64), Pages: 2, Bytes: 1}, Name: "gop-y.pdf"}
	s.at(20, 15, 0).mustExecute(chairman, answer(0, ""))
	s.mustExecute(deputy, answer(0, "Cần giải ngân trước tháng 6."))
	s.mustExecute("m3", withFile)
	s.mustExecute("m4", answer(1, ""))

	s.at(23, 9, 0).mustExecute(
		secretary,
		meeting.RemoveParticipant{Person: "m4"},
		meeting.RemoveParticipant{Person: "m5"},
		meeting.ExtendConsultation{Until: s.state.Ends.AddDate(0, 0, 2)},
	)

	s.mustExecute("m6", answer(0, ""))
	s.at(25, 17, 5).mustExecute("", meeting.ExtendVote{Item: meeting.ConsultationItem, Vote: "q1", Until: s.now.Add(10 * time.Minute)})
	s.at(25, 17, 15).mustExecute("", meeting.EndVote{Item: meeting.ConsultationItem, Vote: "q1"})
	s.mustExecute("m7", answer(0, "Đến muộn"))

	return s
}

func sampleAnswerForm(t *testing.T) (decree30.Document, error) {
	form, _, err := sampleConsultation(t).AnswerForm("m3")
	return form, err
}

func TestSummaryNamesTheBodyAndExplainsAnUndecidedTie(t *testing.T) {
	for want, result := range map[string]poll.Result{
		"không có phiếu đồng ý hay không đồng ý của Chủ tịch":     {Reason: poll.TiedChairmanDidNotVote},
		"ý kiến của Chủ tịch cần có ít nhất 5 thành viên trả lời": {Reason: poll.NoQuorum, Quorum: 5},
	} {
		data := sampleConsultation(t)
		tied := &data.Meeting.Consultation.Questions[1].Result
		result.Rule = tied.Rule
		result.Verdict = poll.Undecided
		result.For = 2
		result.Against = 2
		*tied = result
		data.Meeting.Consultation.Body = official.CouncilBody

		doc, err := data.OpinionSummary()
		for _, part := range []string{want, "Hội đồng nhân dân thành phố Hải Lam", "ngang nhau thì quyết định theo ý kiến của Chủ tịch"} {
			if err != nil || !strings.Contains(plainText(doc), part) {
				t.Errorf("the summary lacks %q (error: %v)", part, err)
			}
		}
	}
}

func TestSummaryStatesRecusalsAndSilentConsent(t *testing.T) {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	rule.SilenceIsConsent = true

	doc, err := sampleConsultation(t, meeting.PlanConsultation{Title: "Kế hoạch", Questions: []string{"A", "B"}, Workdays: 1, Rule: rule},
		meeting.DeclareRecusal{Item: meeting.ConsultationItem, Person: "m5", Reason: "Vợ là nhà thầu"}).OpinionSummary()
	if err != nil {
		t.Fatal(err)
	}

	wantInDocument(t, plainText(doc), true, "Lê Văn F., Ủy viên. Lý do: Vợ là nhà thầu. Người này vẫn được tính", "Số phiếu gửi đi: 6.",
		"Đồng ý: 5;", "6/7", "đã tính 1 người không trả lời", "Được coi là đồng ý")
	wantInDocument(t, plainText(doc), false, "được lấy ý kiến đồng ý")
}

func TestMemberWhoIsReadmittedAfterTheCloseStaysLeftInTheSummary(t *testing.T) {
	s := holdConsultation(t)
	summary := func() string {
		doc, err := s.data().OpinionSummary()
		if err != nil {
			t.Fatal(err)
		}
		return plainText(doc)
	}

	before := summary()
	wantInDocument(t, before, true, "Thôi tham gia, ghi nhận ngày 23/11/2026")

	// FollowSubject emits this event when the member is back in the audience of the poll's item.
	readmission := s.events[len(s.events)-1]
	readmission.Stream = meeting.Stream{Kind: meeting.StreamMeeting}
	readmission.Body = meeting.ParticipantSet{Participant: numberedMember(5)}
	s.events = append(s.events, readmission)

	if after := summary(); after != before {
		t.Errorf("the summary has changed from\n%s\nto\n%s", before, after)
	}
}
