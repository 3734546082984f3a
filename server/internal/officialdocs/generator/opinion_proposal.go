package generator

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// consultedText names those who were asked, starting in lower case.
func (s MeetingData) consultedText() string {
	return s.terms("các thành viên ") + cmp.Or(s.Office.Org.Bodies[s.Meeting.Consultation.Body].Name, "được lấy ý kiến")
}

// summaryAddressee returns to whom the summary reports, for use within a sentence: the Chairman, or else the leader who had the
// request sent. If that person signs the summary, it reports to the members.
func (s MeetingData) summaryAddressee() string {
	c := s.Meeting.Consultation
	leader := c.Approver
	for _, id := range slices.Sorted(maps.Keys(c.People)) {
		if c.People[id].Chairman {
			leader = c.People[id]
		}
	}

	switch body := s.Office.Org.Bodies[c.Body]; {
	case leader.Person == s.issuing(official.OpinionSummary).Signer:
		return s.consultedText()
	case leader.Chairman && (body.IsCouncil || body.IssuesForOtherMeetings): // the head of another body has another title
		return "Chủ tịch " + body.Name
	}

	return s.nameWithHonorific(leader)
}

func (s MeetingData) summaryOpening() decree30.Block {
	asked := s.terms("các thành viên ") + withSpace(s.Office.Org.Bodies[s.Meeting.Consultation.Body].Name)
	sentence := cmp.Or(s.issuerName(official.OpinionSummary), "Văn phòng") + " báo cáo kết quả lấy ý kiến " +
		asked + s.consultationSubject() + " như sau:"
	return decree30.BlockGroup{ID: "opening", Blocks: []decree30.Block{salutation(s.summaryAddressee()), decree30.Paragraph(sentence)}}
}

// consultationSubject returns what the members were asked about: "về kế hoạch …".
func (s MeetingData) consultationSubject() string {
	return text.LowerFirst(aboutTitle(subjectPrefix.ReplaceAllString(s.Meeting.Title, "")))
}

func salutation(addressee string) decree30.Block {
	return decree30.Text{Center: true, Runs: []decree30.Run{{Text: "Kính gửi: " + capitalize(addressee) + "."}}}
}

// withSpace returns a text with a space after it, or "".
func withSpace(words string) string {
	if words == "" {
		return ""
	}
	return words + " "
}

// proposalPart is the office's proposal. It follows from the results, and the secretary may rewrite it (SPEC [Y11]).
func (s MeetingData) proposalPart() decree30.Block {
	var passed, notAdopted, advisory []string
	hasRemarks := false
	for n, v := range s.Meeting.Consultation.Questions {
		switch number := strconv.Itoa(n + 1); {
		case v.Result.Verdict == poll.Passed:
			passed = append(passed, number)
			hasRemarks = hasRemarks || hasRemark(v)
		case v.Result.Verdict.IsNotAdopted():
			notAdopted = append(notAdopted, number)
		default:
			advisory = append(advisory, number)
		}
	}

	out := decree30.BlockGroup{ID: "proposal", Blocks: []decree30.Block{
		decree30.Heading{Text: "IV. ĐỀ XUẤT", Level: 1},
		decree30.Paragraph("Từ kết quả trên, " + cmp.Or(s.issuerName(official.OpinionSummary), "Văn phòng") + " đề xuất:"),
	}}
	add := func(id string, numbers []string, format string) {
		subject := "nội dung " + joinWithAnd(numbers)
		if len(s.Meeting.Consultation.Questions) == 1 {
			subject = "nội dung trên"
		}
		if len(numbers) > 0 {
			out.Blocks = append(out.Blocks, paragraphPart(id, "- "+fmt.Sprintf(s.terms(format), subject)+"."))
		}
	}

	action := "Cho triển khai %s theo kết quả đã được thông qua"
	if hasRemarks {
		action += "; giao cơ quan chủ trì nghiên cứu, giải trình các ý kiến đã nêu"
	}

	add("passed", passed, action+"; thông báo kết quả tại phiên họp gần nhất")
	add("not adopted", notAdopted, "Đưa %s ra thảo luận, biểu quyết tại phiên họp gần nhất")
	add("advisory", advisory, "Tham khảo các ý kiến đã nêu khi xem xét, quyết định %s")
	return out
}

func hasRemark(v meeting.Voting) bool {
	for _, b := range v.Choices.All() {
		if b.Remark != "" {
			return true
		}
	}
	return false
}
