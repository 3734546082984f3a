package generator

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/text"
)

// subjectPrefix matches the start of a title that the letter's subject line already has.
var subjectPrefix = regexp.MustCompile(`(?i)^((v/v|về việc|(lấy|xin) ý kiến( về việc| về|:)):? +)+`)

// OpinionRequest returns the letter that asks for written opinions, as the request was sent. It returns ErrNotHeld until then.
func (s MeetingData) OpinionRequest() (decree30.Document, error) {
	c := s.Meeting.Consultation
	if len(c.Questions) == 0 {
		return decree30.Document{}, ErrNotHeld
	}

	out := decree30.Document{
		Title:   "Lấy ý kiến: " + s.Meeting.Title,
		Author:  s.Room,
		Created: c.Sent.In(s.Zone),
		Subject: []string{"V/v lấy ý kiến " + s.consultationSubject()},
		Annexes: []decree30.Annex{{Body: s.paperAnswerForm()}},
	}

	out.Body = slices.Concat(
		[]decree30.Block{salutation(s.consultedText()), s.requestGrounds()},
		decree30.Paragraphs(c.Note),
		decree30.Paragraphs(s.terms("Đề nghị các thành viên cho ý kiến về nội dung sau:")),
	)
	for n, v := range c.Questions {
		out.Body = append(out.Body, decree30.BlockGroup{ID: "question " + string(v.ID), Blocks: questionBlocks(n, v)})
	}

	const how = "Ý kiến gửi qua hệ thống phòng họp không giấy, hoặc ghi vào Phiếu ghi ý kiến và gửi thư ký tổng hợp, trước "
	out.Body = append(out.Body, s.consultationDocuments()...)
	out.Body = append(out.Body, paragraphPart("deadline", how+s.formatDateTime(c.FirstDeadline)+"."))
	if c.Questions[0].Plan.CountsSilenceAsConsent() {
		out.Body = append(out.Body, paragraphPart("silence", s.translate("vote.silence.warning")+"."))
	}

	people := slices.Collect(maps.Values(c.People))
	secretaries := slices.DeleteFunc(people, func(p record.Person) bool { return !p.HasRole(meeting.Secretary) })
	text.SortPeople(secretaries, func(p record.Person) (int, string, string) { return p.Order, p.Name, string(p.Person) })
	out.Body = append(out.Body, s.contactBlocks(official.OpinionRequest, secretaries)...)
	out.Body = append(out.Body, paragraphPart("closing", s.terms("Đề nghị các thành viên trả lời đúng thời hạn./.")))
	return s.issue(official.OpinionRequest, out, time.Time{}), nil
}

// requestGrounds names the rule under which the answers are counted, if it has a source, and the leader who had the request sent
// (SPEC [Y10]).
func (s MeetingData) requestGrounds() decree30.Block {
	c := s.Meeting.Consultation
	sentence := withSpace(s.issuerName(official.OpinionRequest)) + "lấy ý kiến bằng văn bản " + s.consultationSubject() +
		" theo chỉ đạo của " + s.nameWithHonorific(c.Approver) + "."
	if rule := c.Questions[0].Plan.Poll.Rule; rule.Source != "" && !rule.WithoutBody {
		sentence = strings.Replace(rule.SourcePhrase().Render(s.Translate), ": ", " ", 1) + ", " + sentence
	}

	return paragraphPart("grounds", capitalize(sentence))
}

// paperAnswerForm returns the page of the request on which a member answers by hand.
func (s MeetingData) paperAnswerForm() []decree30.Block {
	const remarkLines = 2
	centered := func(words string, isBold bool) decree30.Block {
		return decree30.Text{Center: true, Runs: []decree30.Run{{Text: words, Bold: isBold, Italic: !isBold}}}
	}
	toFillIn := func(titles ...string) decree30.Block {
		table := decree30.Table{IsForSigning: true, Rows: [][]string{make([]string, len(titles))}}
		for _, title := range titles {
			table.Columns = append(table.Columns, decree30.Column{Title: title, Width: 1})
		}
		return table
	}

	out := []decree30.Block{
		centered("PHIẾU GHI Ý KIẾN", true),
		centered(capitalize(s.consultationSubject()), true),
		centered("(Với mỗi nội dung, đánh dấu X vào một ô)", false),
	}
	for n, v := range s.Meeting.Consultation.Questions {
		var options []string
		for _, o := range v.Plan.Poll.Options {
			options = append(options, o.LabelPhrase().Render(s.translate))
		}

		out = append(out, decree30.BlockGroup{ID: fmt.Sprint(n), Blocks: append(questionBlocks(n, v),
			toFillIn(options...),
			decree30.Paragraph("Lý do không đồng ý, hoặc nội dung ý kiến:"),
			decree30.BlankLines(remarkLines),
		)})
	}

	return append(out, toFillIn("Họ và tên", "Chức vụ", "Ngày trả lời", "Chữ ký"))
}
