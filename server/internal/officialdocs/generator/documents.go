package generator

import (
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
)

// Invitation returns the invitation to the meeting. Time and place come before the lists, which can be long.
func (s MeetingData) Invitation() (decree30.Document, error) {
	plan := s.Meeting.Invitation
	greeting := capitalize(strings.TrimSpace(s.issuerName(official.Invitation) + " trân trọng kính mời các đại biểu:"))
	out := decree30.Document{
		Title:   "Giấy mời " + plan.Title,
		Author:  s.Room,
		Created: plan.Starts.In(s.Zone),
		Kind:    "GIẤY MỜI",
		Subject: []string{"Dự " + titleAsNoun(plan.Title)},
	}

	var invitees, agenda []decree30.Block
	// A unit stands for the people whom it adds, so that its answer does not change an invitation that has been issued.
	people := slices.DeleteFunc(slices.Clone(plan.Invitees), func(p record.Person) bool {
		return slices.ContainsFunc(plan.Units, func(u record.InvitedUnit) bool { return slices.Contains(u.Added, p.Person) })
	})
	for n, p := range people {
		invitees = append(invitees, paragraphPart(
			"person "+string(p.Person),
			"- "+s.capitalizedNameWithHonorific(p)+listPunctuation(n, len(people)+len(plan.Units)),
		))
	}

	for n, u := range plan.Units {
		invitees = append(invitees, paragraphPart("unit "+string(u.ID), "- Đại diện "+u.Name+listPunctuation(n, len(plan.Units))))
	}

	for _, item := range plan.Agenda {
		agenda = append(agenda, agendaLine(item))
	}

	when := s.plannedTime()
	if !plan.ReplacedStart.IsZero() {
		when += " (thay cho lịch đã thông báo: " + s.formatDateTime(plan.ReplacedStart) + ")"
	}

	out.Body = slices.Concat([]decree30.Block{
		decree30.Paragraph(greeting),
		decree30.LabeledParagraph("Tới dự", plan.Title+"."),
		decree30.LabeledParagraph("Thời gian", when+"."),
		decree30.LabeledParagraph("Địa điểm", textOrFillInBlank(plan.Place)+"."),
		decree30.LabeledParagraph("Chủ trì", textOrFillInBlank(s.capitalizedNameWithHonorific(plan.Chair))+"."),
		decree30.BlockGroup{ID: "invited", Blocks: []decree30.Block{decree30.Heading{Text: "Thành phần:", Level: 1}}},
	}, orBlankLines(invitees), []decree30.Block{
		decree30.Heading{Text: "Chương trình:", Level: 1}, decree30.BlockGroup{ID: "programme", Blocks: orBlankLines(agenda)},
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
