package report

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/docgen/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// officeName returns the name of the body's office. In a ward, commune or special zone, the office also serves the
// People's Council.
func (s MeetingData) officeName() []string {
	low := lowerSameLength(s.resolveIssuer())
	for _, unit := range []string{"phường ", "xã ", "đặc khu "} {
		if indexWordStart(low, unit) >= 0 && indexWordStart(low, "thị xã ") < 0 {
			return []string{"VĂN PHÒNG", "HĐND VÀ UBND"}
		}
	}
	return []string{"VĂN PHÒNG"}
}

// Resolution returns a draft resolution with one article per decision. It omits restricted items.
func (s MeetingData) Resolution() (decree30.Document, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return decree30.Document{}, ErrNotHeld
	}
	who := s.resolveIssuer()
	out := decree30.Document{Title: "Dự thảo Nghị quyết " + m.Title, Author: s.Room, Created: s.documentTime(),
		Head: decree30.Head{Issuer: issuerLines(who), Number: s.documentNumber("NQ"), PlaceAndDate: s.placeAndDate(time.Time{}), Draft: true},
		Kind: "NGHỊ QUYẾT", Subject: []string{"Về các nội dung thông qua tại " + lowerFirst(m.Title)}, Right: s.chairSignature()}
	out.Body = append(out.Body, decree30.Text{Center: true, Runs: []decree30.Run{{Text: strings.ToUpper(who), Bold: true}}})
	basis := func(id, text string) {
		out.Body = append(out.Body, decree30.BlockGroup{ID: id, Blocks: []decree30.Block{decree30.Text{Runs: []decree30.Run{{Text: text, Italic: true}}}}})
	}
	if name, _ := collectiveBody(who); name != "" {
		basis("law", "Căn cứ Luật Tổ chức chính quyền địa phương số 72/2025/QH15;")
	}
	articles, sources, inWriting := s.resolutionArticles()
	for _, source := range sources {
		basis("source "+source, "Căn cứ "+source+";")
	}
	result := "Căn cứ kết quả biểu quyết"
	if inWriting {
		result += " và kết quả lấy ý kiến bằng văn bản về các nội dung"
	}
	basis("result", result+" tại "+lowerFirst(m.Title)+" "+s.sittingDays()+".")
	out.Body = append(out.Body, decree30.Text{Center: true, Runs: []decree30.Run{{Text: "QUYẾT NGHỊ:", Bold: true}}})
	article := func(n int, a listEntry) {
		out.Body = append(out.Body, decree30.BlockGroup{ID: a.id, Blocks: []decree30.Block{decree30.Text{Runs: []decree30.Run{{Text: fmt.Sprintf("Điều %d. ", n), Bold: true}, {Text: a.text}}}}})
	}
	for i, a := range articles {
		article(i+1, a)
	}
	if len(articles) == 0 {
		articles = []listEntry{{id: "first"}}
		article(1, articles[0])
		out.Body = append(out.Body, decree30.BlankLines(3))
	}
	article(len(articles)+1, listEntry{"last", "Các cơ quan, đơn vị và cá nhân liên quan chịu trách nhiệm thi hành Nghị quyết này./."})
	out.Recipients = s.recipients("Như Điều " + fmt.Sprint(len(articles)+1))
	return out, nil
}

// resolutionArticles returns the articles of the draft resolution, one for each vote that decided something and was
// not repeated. It also returns the legal sources of the committee-specific rules that these votes used. The last
// result reports whether any of these votes was held in writing.
func (s MeetingData) resolutionArticles() (articles []listEntry, sources []string, inWriting bool) {
	for _, item := range s.publicItems() {
		for _, v := range item.Votes() {
			text := s.articleText(v, item)
			if !v.Matter.Counts(v.ID) || !v.Matter.NeedsResolution() || v.Plan.Kind == meeting.Amendment || text == "" {
				continue
			}
			if r := v.Result.Rule; r.Confirmed && r.Source != "" && !slices.Contains(sources, r.Source) {
				sources = append(sources, r.Source)
			}
			if v.Plan.InAdvance {
				text, inWriting = text+" (lấy ý kiến bằng văn bản)", true
			}
			if item.Outcome == record.Postponed || item.Outcome == record.Withdrawn {
				text += ". " + strings.TrimSuffix(outcomeText(item), ".")
			}
			articles = append(articles, listEntry{"vote " + string(v.ID), text + "."})
		}
	}
	return articles, sources, inWriting
}

// articleText states what a vote decided, or returns "" if it decided nothing. The question is quoted unless it is
// already worded as a decision, because rewording it could change its meaning.
func (s MeetingData) articleText(v record.Vote, item record.Item) string {
	question := trimQuestion(v.Plan.Question)
	if v.Plan.Poll.Method != poll.Approve {
		var chosen []string
		for i, row := range s.voteReportFor(v).resultRows() {
			if i < len(v.Result.Options) && v.Result.Options[i].Won {
				chosen = append(chosen, row.label)
			}
		}
		if len(chosen) == 0 {
			return ""
		}
		return fmt.Sprintf("Về “%s” (nội dung: %s), chọn: %s", question, item.Title, strings.Join(chosen, "; "))
	}
	switch {
	case v.Result.Verdict != poll.Passed:
		return ""
	case decisionWording.MatchString(question) && !openQuestionWording.MatchString(question) && !strings.Contains(v.Plan.Question, "?"):
		return question
	}
	return fmt.Sprintf("Về nội dung “%s”, tán thành vấn đề đã biểu quyết: “%s”", item.Title, question)
}

// These patterns match the Vietnamese wording of a vote's question. decisionWording matches the equivalents of "adopt
// X", "agree to X" and "approve X". openQuestionWording matches the words for "or" and a final "not", which mark an
// open question.
var (
	decisionWording     = regexp.MustCompile(`(?i)^(thông qua|tán thành|phê duyệt) \S+ \S+ \S`)
	openQuestionWording = regexp.MustCompile(`(?i) (hay|hoặc) | (không|chưa)$`)
)

// sittingDays lists the days on which the meeting sat.
func (s MeetingData) sittingDays() string {
	var days []string
	for _, sitting := range s.Meeting.Sittings {
		days = append(days, datefmt.LongDate(sitting.Started.In(s.Zone)))
	}
	return strings.Join(slices.Compact(days), ", ")
}

// Invitation returns the invitation to the meeting. Time and place come before the lists, which can be long.
func (s MeetingData) Invitation() (decree30.Document, error) {
	plan := s.Meeting.Invitation
	who := s.resolveIssuer()
	out := decree30.Document{Title: "Giấy mời " + plan.Title, Author: s.Room, Created: plan.Starts.In(s.Zone),
		Head: decree30.Head{Issuer: issuerLines(who), Number: s.documentNumber("GM"), PlaceAndDate: s.placeAndDate(time.Time{})},
		Kind: "GIẤY MỜI", Subject: []string{"Dự " + lowerFirst(plan.Title)}, Right: s.officeSignature(), Recipients: []string{"Như thành phần", "Lưu: VT"}}
	var invitees, agenda []decree30.Block
	// A unit stands for the people whom it adds, so that its answer does not change an invitation that has been issued.
	people := slices.DeleteFunc(slices.Clone(plan.Invitees), func(p record.Person) bool {
		return slices.ContainsFunc(plan.Units, func(u record.InvitedUnit) bool { return slices.Contains(u.Added, p.Person) })
	})
	for n, p := range people {
		invitees = append(invitees, paragraphPart("person "+string(p.Person), "- "+s.capitalizedNameWithHonorific(p)+listPunctuation(n, len(people)+len(plan.Units))))
	}
	for n, u := range plan.Units {
		invitees = append(invitees, paragraphPart("unit "+string(u.ID), "- Đại diện "+u.Name+listPunctuation(n, len(plan.Units))))
	}
	for _, item := range plan.Agenda {
		agenda = append(agenda, agendaLine(item))
	}
	out.Body = slices.Concat([]decree30.Block{
		decree30.Paragraph(who + " trân trọng kính mời các đại biểu:"),
		decree30.LabeledParagraph("Tới dự", plan.Title+"."), decree30.LabeledParagraph("Thời gian", s.plannedTime()+"."),
		decree30.LabeledParagraph("Địa điểm", textOrFillInBlank(plan.Place)+"."), decree30.LabeledParagraph("Chủ trì", textOrFillInBlank(s.capitalizedNameWithHonorific(plan.Chair))+"."),
		decree30.BlockGroup{ID: "invited", Blocks: []decree30.Block{decree30.Heading{Text: "Thành phần:", Level: 1}}},
	}, orBlankLines(invitees), []decree30.Block{
		decree30.Heading{Text: "Chương trình:", Level: 1}, decree30.BlockGroup{ID: "programme", Blocks: orBlankLines(agenda)},
		decree30.Paragraph("Đề nghị đại biểu nghiên cứu tài liệu và dự họp đúng thành phần, thời gian./."),
	})
	return out, nil
}

// plannedTime formats the planned start and end of the meeting.
func (s MeetingData) plannedTime() string {
	m := s.Meeting.Invitation
	if m.Starts.IsZero() {
		return blank + " giờ " + blank + ", ngày " + blank + " tháng " + blank + " năm 20" + blank
	}
	if m.Ends.IsZero() {
		return s.formatDateTime(m.Starts)
	}
	return "từ " + s.formatDateTime(m.Starts) + " đến " + s.formatEnd(m.Starts, m.Ends)
}

// Issuer returns the name of the body that holds the meeting.
func (s MeetingData) Issuer() string { return s.resolveIssuer() }
