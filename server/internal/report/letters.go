package report

import (
	"fmt"
	"strings"
	"time"

	"phonghop/assets/paper"
	"phonghop/server/internal/official"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// Notice is that of the conclusions, which the body's office issues on its head's
// order. What only some may know is not in it.
func (s Session) Notice() (official.Paper, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return official.Paper{}, ErrNotHeld
	}
	chair, _ := m.Person(s.chairs()[0])
	day := m.Sittings[0].Started.In(s.Zone)
	out := official.Paper{Title: "Thông báo kết luận " + m.Title, Author: s.Room, Made: s.made(),
		Head: official.Head{Superior: issuer(s.issuing()), Issuer: s.officeName(), Number: dots + "/TB-VP", When: s.when(time.Time{})},
		Kind: "THÔNG BÁO", About: []string{"Kết luận của " + or(titled(chair.Name, chair.Position)), "tại " + lowered(m.Title)},
		Right: s.office()}
	if name, _ := collective(s.issuing()); name == "" {
		out.Head.Superior, out.Head.Issuer, out.Head.Number = nil, issuer(s.issuing()), s.number("TB")
	}
	there, members := 0, 0
	for _, a := range s.attended() {
		if a.Member {
			members++
			if a.there {
				there++
			}
		}
	}
	at := ""
	if m.Place != "" {
		at = " tại " + m.Place + ","
	}
	opening := fmt.Sprintf("%s,%s %s chủ trì %s.", capital(paper.LongDate(day)), at, or(titled(chair.Name, chair.Position)), lowered(m.Title))
	if members > 0 {
		opening += fmt.Sprintf(" Có mặt %d/%d thành viên.", there, members)
	}
	out.Body = append(out.Body, official.Say(opening), official.Say("Sau khi nghe báo cáo và ý kiến của các đại biểu dự họp, chủ tọa kết luận như sau:"))
	n := 0
	for _, i := range s.shown() {
		if i.State == meeting.Postponed {
			continue
		}
		n++
		text := append([]official.Block{official.Heading{Text: fmt.Sprintf("%d. Về nội dung: %s", n, m.ItemDetails(i.ID).Title), Level: 1}}, official.Paragraphs(s.conclusion(i.ID))...)
		for _, v := range m.Contents[i.ID].Votes {
			if v.State == meeting.Announced {
				text = append(text, one("vote "+string(v.ID), Vote{Voting: v, Result: v.Result, Say: s.Say}.verdict()))
			}
		}
		if s.conclusion(i.ID) == "" {
			text = append(text, official.Lines(2))
		}
		out.Body = append(out.Body, official.Part{ID: "item " + string(i.ID), Blocks: text})
	}
	out.Body = append(out.Body, official.Say("Thông báo để các cơ quan, đơn vị liên quan biết, thực hiện./."))
	out.Recipients = s.recipients()
	return out, nil
}

// officeName is the body's office: that of a ward, a commune or a special zone
// serves its council, too.
func (s Session) officeName() []string {
	low := lower(s.issuing())
	for _, unit := range []string{"phường ", "xã ", "đặc khu "} {
		if wordAt(low, unit) >= 0 && wordAt(low, "thị xã ") < 0 {
			return []string{"VĂN PHÒNG", "HĐND VÀ UBND"}
		}
	}
	return []string{"VĂN PHÒNG"}
}

// Resolution is the draft of one on what was voted for and passed, an article for each.
func (s Session) Resolution() (official.Paper, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return official.Paper{}, ErrNotHeld
	}
	who := s.issuing()
	out := official.Paper{Title: "Dự thảo Nghị quyết " + m.Title, Author: s.Room, Made: s.made(),
		Head: official.Head{Issuer: issuer(who), Number: s.number("NQ"), When: s.when(time.Time{}), Draft: true},
		Kind: "NGHỊ QUYẾT", About: []string{"Về các nội dung thông qua tại " + lowered(m.Title)}, Right: s.signs()}
	out.Body = append(out.Body, official.Text{Center: true, Runs: []official.Run{{Text: strings.ToUpper(who), Bold: true}}})
	basis := func(id, text string) {
		out.Body = append(out.Body, official.Part{ID: id, Blocks: []official.Block{official.Text{Runs: []official.Run{{Text: text, Italic: true}}}}})
	}
	if name, _ := collective(who); name != "" {
		basis("law", "Căn cứ Luật Tổ chức chính quyền địa phương số 72/2025/QH15;")
	}
	var articles []named
	sources := map[string]bool{}
	for _, i := range s.shown() {
		for _, v := range m.Contents[i.ID].Votes {
			if v.State != meeting.Announced || v.Result.Verdict != poll.Passed {
				continue
			}
			if r := v.Result.Rule; r.Confirmed && r.Source != "" && !sources[r.Source] {
				sources[r.Source] = true
				basis("source "+r.Source, "Căn cứ "+r.Source+";")
			}
			articles = append(articles, named{"vote " + string(v.ID), resolved(v, m.ItemDetails(i.ID).Title)})
		}
	}
	basis("result", "Căn cứ kết quả biểu quyết tại "+lowered(m.Title)+" "+paper.LongDate(m.Sittings[0].Started.In(s.Zone))+".")
	out.Body = append(out.Body, official.Text{Center: true, Runs: []official.Run{{Text: "QUYẾT NGHỊ:", Bold: true}}})
	article := func(n int, a named) {
		out.Body = append(out.Body, official.Part{ID: a.id, Blocks: []official.Block{official.Text{Runs: []official.Run{{Text: fmt.Sprintf("Điều %d. ", n), Bold: true}, {Text: a.text}}}}})
	}
	for i, a := range articles {
		article(i+1, a)
	}
	if len(articles) == 0 {
		articles = []named{{id: "first"}}
		article(1, articles[0])
		out.Body = append(out.Body, official.Lines(3))
	}
	article(len(articles)+1, named{"last", "Các cơ quan, đơn vị và cá nhân liên quan chịu trách nhiệm thi hành Nghị quyết này./."})
	out.Recipients = s.recipients("Như Điều " + fmt.Sprint(len(articles)+1))
	return out, nil
}

// resolved is what was voted on, as an article has it: what was asked becomes
// what is resolved.
func resolved(v meeting.Voting, title string) string {
	text := strings.TrimRight(v.Plan.Question, ".?! ")
	if low := lower(text); !strings.HasPrefix(low, "thông qua") && !strings.HasPrefix(low, "tán thành") && !strings.HasPrefix(low, "phê duyệt") || low == "thông qua" {
		text = "Thông qua nội dung: " + title
	}
	return text + "."
}

// Invitation asks everybody who is to come.
func (s Session) Invitation() (official.Paper, error) {
	m := s.Meeting
	who := s.issuing()
	out := official.Paper{Title: "Giấy mời " + m.Title, Author: s.Room, Made: s.made(),
		Head: official.Head{Issuer: issuer(who), Number: s.number("GM"), When: s.when(time.Time{})},
		Kind: "GIẤY MỜI", About: []string{"Dự " + lowered(m.Title)}}
	out.Body = append(out.Body, official.Text{Runs: []official.Run{{Text: who + " trân trọng kính mời:"}}})
	var chair string
	for _, id := range m.Precedence() {
		p := m.People[id]
		switch {
		case chair == "" && p.Has(meeting.Chair):
			chair = titled(p.Name, p.Position)
		case p.ExpectsRSVP():
			out.Body = append(out.Body, one("person "+string(id), "- "+titled(titled(p.Name, p.Position), elsewhere(p))+";"))
		}
	}
	if len(out.Body) == 1 {
		out.Body = append(out.Body, official.Lines(2))
	}
	out.Body = append(out.Body, official.Fact("Tới dự", m.Title+"."), official.Fact("Chủ trì", or(chair)+"."),
		official.Fact("Thời gian", s.planned()+"."), official.Fact("Địa điểm", or(m.Place)+"."), official.Heading{Text: "Chương trình:", Level: 1})
	out.Body = append(out.Body, official.Part{ID: "programme", Blocks: s.programme()})
	out.Body = append(out.Body, official.Say("Đề nghị đại biểu nghiên cứu tài liệu và dự họp đúng thành phần, thời gian./."))
	out.Right = s.office()
	out.Recipients = []string{"Như trên", "Lưu: VT"}
	return out, nil
}

// elsewhere is a person's unit, unless his position names it, whole or by its
// first words: "Phó Chủ tịch UBND thành phố" of "UBND thành phố Hải Lam".
func elsewhere(p meeting.Participant) string {
	position, words := lower(p.Position), strings.Fields(lower(p.Unit))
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

// planned is when the meeting is to begin and to end.
func (s Session) planned() string {
	m := s.Meeting
	if m.Starts.IsZero() {
		return dots + " giờ " + dots + ", ngày " + dots + " tháng " + dots + " năm 20" + dots
	}
	if m.Ends.IsZero() {
		return s.moment(m.Starts)
	}
	return "từ " + s.moment(m.Starts) + " đến " + s.until(m.Starts, m.Ends)
}

// Issuer is the body that invites.
func (s Session) Issuer() string { return s.issuing() }
