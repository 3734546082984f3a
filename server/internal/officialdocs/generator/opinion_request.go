package generator

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/domain/official"
)

// subjectPrefix matches the start of a title that the letter's subject line already has.
var subjectPrefix = regexp.MustCompile(`(?i)^((v/v|về việc|(lấy|xin) ý kiến( về việc| về|:)):? +)+`)

// OpinionRequest returns the letter that asks for written opinions, as the request was sent. It returns ErrNotHeld until then.
func (s MeetingData) OpinionRequest() (decree30.Document, error) {
	c := s.Meeting.Consultation
	if len(c.Questions) == 0 {
		return decree30.Document{}, ErrNotHeld
	}

	addressee := s.terms("Các thành viên ") + cmp.Or(s.Office.Org.Bodies[c.Body].Name, "được lấy ý kiến")
	out := decree30.Document{
		Title:   "Lấy ý kiến: " + s.Meeting.Title,
		Author:  s.Room,
		Created: c.Sent.In(s.Zone),
		Subject: []string{"V/v lấy ý kiến: " + capitalize(subjectPrefix.ReplaceAllString(s.Meeting.Title, ""))},
	}

	out.Body = slices.Concat([]decree30.Block{decree30.Text{Center: true, Runs: []decree30.Run{{Text: "Kính gửi: " + addressee + "."}}}},
		decree30.Paragraphs(c.Note), decree30.Paragraphs(s.terms("Đề nghị các thành viên cho ý kiến về nội dung sau:")))
	for n, v := range c.Questions {
		out.Body = append(out.Body, decree30.BlockGroup{ID: "question " + string(v.ID), Blocks: questionBlocks(n, v)})
	}

	out.Body = append(append(out.Body, s.consultationDocuments()...),
		paragraphPart("deadline", "Ý kiến gửi qua hệ thống phòng họp không giấy trước "+s.formatDateTime(c.FirstDeadline)+"."))
	if c.Questions[0].Plan.CountsSilenceAsConsent() {
		out.Body = append(out.Body, paragraphPart("silence", s.translate("vote.silence.warning")+"."))
	}

	out.Body = append(out.Body, paragraphPart("closing", s.terms("Đề nghị các thành viên trả lời đúng thời hạn./.")))
	return s.issue(official.OpinionRequest, out, time.Time{}), nil
}
