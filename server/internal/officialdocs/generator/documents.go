package generator

import (
	"slices"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
)

// Invitation returns the invitation to the meeting. Time and place come before the lists, which can be long.
func (s MeetingData) Invitation() (decree30.Document, error) {
	plan := s.Meeting.Invitation
	greeting := withSpace(s.issuerName(official.Invitation)) + "trân trọng kính mời các đại biểu dự " + titleAsNoun(plan.Title)
	out := decree30.Document{
		Title:   "Giấy mời " + plan.Title,
		Author:  s.Room,
		Created: plan.Starts.In(s.Zone),
		Kind:    "GIẤY MỜI",
		Subject: []string{"Dự " + titleAsNoun(plan.Title)},
		QRCode:  decree30.QRCode{Link: s.Link, Caption: "Quét mã để xem tài liệu (trong mạng của cơ quan)"},

		TemplateFields: map[string]string{"tới dự": plan.Title},
	}

	var agenda []decree30.Block
	for _, item := range plan.Agenda {
		agenda = append(agenda, s.agendaLine(item))
	}

	when := s.plannedTime()
	if !plan.ReplacedStart.IsZero() {
		when += " (thay cho lịch đã thông báo: " + s.formatDateTime(plan.ReplacedStart) + ")"
	}

	out.Body = slices.Concat([]decree30.Block{
		decree30.Paragraph(capitalize(greeting) + ", cụ thể như sau:"),
		decree30.LabeledParagraph("Thời gian", when+"."),
		decree30.LabeledParagraph("Địa điểm", textOrFillInBlank(plan.Place)+"."),
		decree30.LabeledParagraph("Chủ trì", textOrFillInBlank(s.capitalizedNameWithHonorific(plan.Chair))+"."),
		decree30.BlockGroup{ID: "invited", Blocks: []decree30.Block{decree30.Heading{Text: "Thành phần:", Level: 1}}},
	}, orBlankLines(s.inviteeBlocks()), []decree30.Block{
		decree30.Heading{Text: "Chương trình:", Level: 1}, decree30.BlockGroup{ID: "programme", Blocks: orBlankLines(agenda)},
	}, s.contactBlocks(official.Invitation, plan.Secretaries), []decree30.Block{
		decree30.Paragraph("Đề nghị đại biểu nghiên cứu tài liệu và dự họp đúng thành phần, thời gian./."),
	})

	return s.issue(official.Invitation, out, time.Time{}), nil
}

// plannedTime formats the planned start and end of the meeting.
func (s MeetingData) plannedTime() string {
	m := s.Meeting.Invitation
	if m.Starts.IsZero() {
		return blank + " giờ " + blank + ", ngày " + blank + " tháng " + blank + " năm 20" + blank
	}

	day := func(t time.Time) string { return ", " + datefmt.LongWeekdayAndDate(t.In(s.Zone)) }
	switch {
	case m.Ends.IsZero():
		return s.formatTime(m.Starts) + day(m.Starts)
	case sameDay(m.Starts.In(s.Zone), m.Ends.In(s.Zone)):
		return "từ " + s.formatTime(m.Starts) + " đến " + s.formatTime(m.Ends) + day(m.Starts)
	}

	return "từ " + s.formatTime(m.Starts) + day(m.Starts) + " đến " + s.formatTime(m.Ends) + day(m.Ends)
}
