package report

import (
	"fmt"
	"strings"
	"time"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/typeset"
)

// ConclusionNotice returns the notice of conclusions, which the body's office issues on behalf of its head. It omits
// restricted items.
func (s MeetingData) ConclusionNotice() (decree30.Document, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return decree30.Document{}, ErrNotHeld
	}
	chair, _ := m.Person(s.chairs()[0])
	day := m.Sittings[0].Started.In(s.Zone)
	out := decree30.Document{Title: "Thông báo kết luận " + m.Title, Author: s.Room, Created: s.documentTime(),
		Head: decree30.Head{Superior: issuerLines(s.resolveIssuer()), Issuer: s.officeName(), Number: blank + "/TB-VP", PlaceAndDate: s.placeAndDate(time.Time{})},
		Kind: "THÔNG BÁO", Subject: []string{"Kết luận của " + orBlank(withPosition(chair.Name, chair.Position)), "tại " + lowerFirst(m.Title)},
		Right: s.officeSignature()}
	if name, _ := collectiveBody(s.resolveIssuer()); name == "" {
		out.Head.Superior, out.Head.Issuer, out.Head.Number = nil, issuerLines(s.resolveIssuer()), s.documentNumber("TB")
	}
	present, members := 0, 0
	for _, a := range s.participations() {
		if a.Member {
			members++
			if a.present {
				present++
			}
		}
	}
	at := ""
	if m.Place != "" {
		at = " tại " + m.Place + ","
	}
	opening := fmt.Sprintf("%s,%s %s chủ trì %s.", capitalize(typeset.LongDate(day)), at, orBlank(withPosition(chair.Name, chair.Position)), lowerFirst(m.Title))
	if members > 0 {
		opening += fmt.Sprintf(" Có mặt %d/%d thành viên.", present, members)
	}
	out.Body = append(out.Body, decree30.Paragraph(opening), decree30.Paragraph("Sau khi nghe báo cáo và ý kiến của các đại biểu dự họp, chủ tọa kết luận như sau:"))
	n := 0
	for _, i := range s.publicItems() {
		if i.State == meeting.Postponed {
			continue
		}
		n++
		text := append([]decree30.Block{decree30.Heading{Text: fmt.Sprintf("%d. Về nội dung: %s", n, m.ItemDetails(i.ID).Title), Level: 1}}, decree30.Paragraphs(s.conclusion(i.ID))...)
		for _, v := range m.Contents[i.ID].Votes {
			if v.State == meeting.Announced {
				text = append(text, paragraphPart("vote "+string(v.ID), Vote{Voting: v, Result: v.Result, Translate: s.Translate}.verdict()))
			}
		}
		if s.conclusion(i.ID) == "" {
			text = append(text, decree30.BlankLines(2))
		}
		out.Body = append(out.Body, decree30.Part{ID: "item " + string(i.ID), Blocks: text})
	}
	out.Body = append(out.Body, decree30.Paragraph("Thông báo để các cơ quan, đơn vị liên quan biết, thực hiện./."))
	out.Recipients = s.recipients()
	return out, nil
}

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

// Resolution returns a draft resolution with one article per vote that passed.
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
		out.Body = append(out.Body, decree30.Part{ID: id, Blocks: []decree30.Block{decree30.Text{Runs: []decree30.Run{{Text: text, Italic: true}}}}})
	}
	if name, _ := collectiveBody(who); name != "" {
		basis("law", "Căn cứ Luật Tổ chức chính quyền địa phương số 72/2025/QH15;")
	}
	var articles []listEntry
	sources := map[string]bool{}
	for _, i := range s.publicItems() {
		for _, v := range m.Contents[i.ID].Votes {
			if v.State != meeting.Announced || v.Result.Verdict != poll.Passed {
				continue
			}
			if r := v.Result.Rule; r.Confirmed && r.Source != "" && !sources[r.Source] {
				sources[r.Source] = true
				basis("source "+r.Source, "Căn cứ "+r.Source+";")
			}
			articles = append(articles, listEntry{"vote " + string(v.ID), articleText(v, m.ItemDetails(i.ID).Title)})
		}
	}
	basis("result", "Căn cứ kết quả biểu quyết tại "+lowerFirst(m.Title)+" "+typeset.LongDate(m.Sittings[0].Started.In(s.Zone))+".")
	out.Body = append(out.Body, decree30.Text{Center: true, Runs: []decree30.Run{{Text: "QUYẾT NGHỊ:", Bold: true}}})
	article := func(n int, a listEntry) {
		out.Body = append(out.Body, decree30.Part{ID: a.id, Blocks: []decree30.Block{decree30.Text{Runs: []decree30.Run{{Text: fmt.Sprintf("Điều %d. ", n), Bold: true}, {Text: a.text}}}}})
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

// articleText turns the question of a vote into the text of an article.
func articleText(v meeting.Voting, title string) string {
	text := strings.TrimRight(v.Plan.Question, ".?! ")
	if low := lowerSameLength(text); !strings.HasPrefix(low, "thông qua") && !strings.HasPrefix(low, "tán thành") && !strings.HasPrefix(low, "phê duyệt") || low == "thông qua" {
		text = "Thông qua nội dung: " + title
	}
	return text + "."
}

// Invitation returns the invitation to the meeting.
func (s MeetingData) Invitation() (decree30.Document, error) {
	m := s.Meeting
	who := s.resolveIssuer()
	out := decree30.Document{Title: "Giấy mời " + m.Title, Author: s.Room, Created: s.documentTime(),
		Head: decree30.Head{Issuer: issuerLines(who), Number: s.documentNumber("GM"), PlaceAndDate: s.placeAndDate(time.Time{})},
		Kind: "GIẤY MỜI", Subject: []string{"Dự " + lowerFirst(m.Title)}}
	out.Body = append(out.Body, decree30.Text{Runs: []decree30.Run{{Text: who + " trân trọng kính mời:"}}})
	var chair string
	for _, id := range m.Precedence() {
		p := m.People[id]
		switch {
		case chair == "" && p.Has(meeting.Chair):
			chair = withPosition(p.Name, p.Position)
		case p.ExpectsRSVP():
			out.Body = append(out.Body, paragraphPart("person "+string(id), "- "+withPosition(withPosition(p.Name, p.Position), unitUnlessImplied(p))+";"))
		}
	}
	if len(out.Body) == 1 {
		out.Body = append(out.Body, decree30.BlankLines(2))
	}
	out.Body = append(out.Body, decree30.LabeledParagraph("Tới dự", m.Title+"."), decree30.LabeledParagraph("Chủ trì", orBlank(chair)+"."),
		decree30.LabeledParagraph("Thời gian", s.plannedTime()+"."), decree30.LabeledParagraph("Địa điểm", orBlank(m.Place)+"."), decree30.Heading{Text: "Chương trình:", Level: 1})
	out.Body = append(out.Body, decree30.Part{ID: "programme", Blocks: s.agendaBlocks()})
	out.Body = append(out.Body, decree30.Paragraph("Đề nghị đại biểu nghiên cứu tài liệu và dự họp đúng thành phần, thời gian./."))
	out.Right = s.officeSignature()
	out.Recipients = []string{"Như trên", "Lưu: VT"}
	return out, nil
}

// unitUnlessImplied returns a person's unit, or "" if their position already contains it or ends with its first words,
// as "Phó Chủ tịch UBND thành phố" does for "UBND thành phố Hải Lam".
func unitUnlessImplied(p meeting.Participant) string {
	position, words := lowerSameLength(p.Position), strings.Fields(lowerSameLength(p.Unit))
	if strings.Contains(position, strings.Join(words, " ")) {
		return ""
	}
	for n := len(words) - 1; n > 1; n-- {
		if strings.HasSuffix(position, " "+strings.Join(words[:n], " ")) {
			return ""
		}
	}
	return p.Unit
}

// plannedTime formats the planned start and end of the meeting.
func (s MeetingData) plannedTime() string {
	m := s.Meeting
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
