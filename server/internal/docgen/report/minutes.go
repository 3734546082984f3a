package report

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// ErrNotHeld is returned for a document that requires a sitting when none has been held.
var ErrNotHeld = errors.New("the meeting has not been held yet")

// Minutes returns the minutes of the meeting, following form 1.9 of Decree 30/2020.
func (s MeetingData) Minutes() (decree30.Document, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return decree30.Document{}, ErrNotHeld
	}
	first, last := m.Sittings[0], m.Sittings[len(m.Sittings)-1]
	out := decree30.Document{Title: "Biên bản " + m.Title, Author: s.Room, Created: s.documentTime(), FontSize: 13,
		Head: decree30.Head{Issuer: issuerLines(s.resolveIssuer()), Number: s.documentNumber("BB"), PlaceAndDate: s.placeAndDate(first.Started)},
		Kind: "BIÊN BẢN", Subject: []string{m.Title}}
	out.Body = append(out.Body, s.sittingTimeBlocks()...)
	out.Body = append(out.Body, decree30.LabeledParagraph("Địa điểm", orBlank(m.Place)+"."))
	chairs := s.chairs()
	names := make([]string, len(chairs))
	for i, id := range chairs {
		names[i] = s.describePerson(id)
	}
	secretary, _ := m.Person(m.MinuteTaker())
	out.Body = append(out.Body, decree30.LabeledParagraph("Chủ tọa", orBlank(strings.Join(names, "; sau đó: "))+"."),
		decree30.LabeledParagraph("Thư ký", orBlank(withPosition(secretary.Name, secretary.Position))+"."),
		decree30.Heading{Text: "I. THÀNH PHẦN THAM DỰ", Level: 1})
	out.Body = append(out.Body, decree30.Part{ID: "present", Blocks: s.participantBlocks()})
	if s.Item != "" {
		out.Title, out.Subject = "Biên bản "+s.itemTitle(s.Item), append(out.Subject, "Nội dung "+s.itemTitle(s.Item))
		out.Body = append(append(out.Body, decree30.Heading{Text: "II. NỘI DUNG", Level: 1}), s.itemPart(s.Item))
	} else {
		out.Body = append(append(out.Body, decree30.Heading{Text: "II. CHƯƠNG TRÌNH", Level: 1}), decree30.Part{ID: "programme", Blocks: s.agendaBlocks()})
		out.Body = append(out.Body, decree30.Heading{Text: "III. NỘI DUNG", Level: 1})
		for _, id := range m.Agenda {
			out.Body = append(out.Body, s.itemPart(id))
		}
		out.Body = append(out.Body, s.speechBlocks("", nil)...)
	}
	end := "Phiên họp kết thúc lúc " + blank + " giờ " + blank + ", ngày " + blank + " tháng " + blank + " năm 20" + blank
	if !last.Ended.IsZero() {
		end = "Phiên họp kết thúc lúc " + s.formatDateTime(last.Ended)
	}
	out.Body = append(out.Body, decree30.Paragraph(end+"./."))
	out.Left = decree30.Signature{Lines: []string{"THƯ KÝ"}, Name: secretary.Name}
	out.Right = decree30.Signature{Lines: []string{"CHỦ TỌA"}}
	if len(chairs) > 0 {
		p, _ := m.Person(last.Presided[len(last.Presided)-1])
		out.Right.Name = p.Name
	}
	out.Recipients = []string{"Như thành phần tham dự", "Lưu: VT"}
	return out, nil
}

// paragraphPart returns a part with the given ID and one paragraph.
func paragraphPart(id, text string) decree30.Part {
	return decree30.Part{ID: id, Blocks: []decree30.Block{decree30.Paragraph(text)}}
}

// orBlank returns text, or a blank to fill in if text is empty.
func orBlank(text string) string {
	if text == "" {
		return strings.Repeat(blank, 6)
	}
	return text
}

// agendaBlocks lists the agenda items with the units that prepared them. Restricted items have no title.
func (s MeetingData) agendaBlocks() (out []decree30.Block) {
	for _, id := range s.Meeting.Agenda {
		i := s.Meeting.Items[id]
		if i.Restricted {
			out = append(out, paragraphPart("item "+string(id), s.Meeting.Number(id)+". Nội dung có thành phần hạn chế."))
			continue
		}
		by := s.Meeting.ItemDetails(id).Unit
		if by != "" {
			by = " (" + by + " trình)"
		}
		out = append(out, paragraphPart("item "+string(id), s.itemTitle(id)+by+"."))
	}
	if len(out) == 0 {
		out = append(out, decree30.BlankLines(2))
	}
	return out
}

// itemPart returns the minutes of an item as a part named after its ID.
func (s MeetingData) itemPart(id meeting.ItemID) decree30.Part {
	return decree30.Part{ID: "item " + string(id), Blocks: s.itemBlocks(id)}
}

// itemBlocks returns the minutes of an item. A restricted item is detailed only in its own minutes.
func (s MeetingData) itemBlocks(id meeting.ItemID) []decree30.Block {
	i, content := s.Meeting.Items[id], s.Meeting.Contents[id]
	if i.Restricted && s.Item != id {
		return []decree30.Block{decree30.Heading{Text: "Nội dung " + s.Meeting.Number(id), Level: 2}, decree30.Paragraph("Thành phần hạn chế, ghi biên bản riêng.")}
	}
	out := []decree30.Block{decree30.Heading{Text: "Nội dung " + s.itemTitle(id), Level: 2}}
	reason := ""
	if content.Reason != "" {
		reason = " Lý do: " + strings.TrimRight(content.Reason, ". ") + "."
	}
	switch i.State {
	case meeting.Postponed:
		return append(out, decree30.Paragraph("Hoãn sang phiên sau."+reason))
	case meeting.Withdrawn:
		return append(out, decree30.Paragraph("Rút khỏi chương trình."+reason))
	case meeting.Waiting, meeting.Running, meeting.Suspended, meeting.Done:
	}
	if by := s.describePerson(s.Meeting.ItemDetails(id).Reporter); by != "" {
		out = append(out, decree30.Paragraph("Trình bày: "+by+"."))
	}
	out = append(out, s.speechBlocks(id, content.Floor.History)...)
	out = append(out, s.questionBlocks(content.Floor)...)
	for _, v := range content.Votes {
		out = append(out, decree30.Part{ID: "vote " + string(v.ID), Blocks: s.voteBlocks(v)})
	}
	return append(out, decree30.Part{ID: "concluded", Blocks: s.conclusionBlocks(id)})
}

// speech is a speech with the secretaries' notes. who is empty for notes taken while nobody had the floor.
type speech struct {
	who      meeting.PersonID
	from, to time.Time
	notes    []string
}

// speechBlocks returns the speeches on an item with their notes, in time order.
func (s MeetingData) speechBlocks(item meeting.ItemID, speeches []floor.PastSpeech) (out []decree30.Block) {
	var all []speech
	for _, x := range speeches {
		all = append(all, speech{who: x.Person, from: x.From, to: x.To})
	}
	for _, n := range s.Meeting.Secretariat[item].Notes {
		at := slices.IndexFunc(all, func(x speech) bool {
			return n.Speaker != "" && x.who == n.Speaker && !n.At.Before(x.from) && !n.At.After(x.to)
		})
		if at >= 0 {
			all[at].notes = append(all[at].notes, n.Text)
		} else {
			all = append(all, speech{who: n.Speaker, from: n.At, notes: []string{n.Text}})
		}
	}
	slices.SortStableFunc(all, func(a, b speech) int { return a.from.Compare(b.from) })
	for _, x := range all {
		id := "said " + x.from.UTC().Format(time.RFC3339Nano)
		when := s.formatTime(x.from)
		if end := s.formatTime(x.to); !x.to.IsZero() && end != when {
			when += " đến " + end
		}
		by := when
		if x.who != "" {
			by = s.describePerson(x.who) + " (" + when + ")"
		}
		text := decree30.Paragraphs(punctuate(strings.Join(x.notes, "\n")))
		if len(text) == 0 {
			out = append(out, decree30.Part{ID: id, Blocks: []decree30.Block{decree30.Paragraph("- " + by + " phát biểu.")}})
			continue
		}
		first := text[0].(decree30.Text) // Paragraphs returns only Text
		first.Runs = append([]decree30.Run{{Text: "- " + by + ": "}}, first.Runs...)
		text[0] = first
		out = append(out, decree30.Part{ID: id, Blocks: text})
	}
	return out
}

// punctuate adds a full stop to lines that lack one, because notes are written in haste.
func punctuate(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if line = strings.TrimSpace(line); line != "" && !strings.ContainsAny(line[len(line)-1:], ".!?:;,") && !strings.HasSuffix(line, "…") {
			lines[i] = line + "."
		}
	}
	return strings.Join(lines, "\n")
}

// questionBlocks returns the questions that were answered in the sitting.
func (s MeetingData) questionBlocks(f floor.Floor) (out []decree30.Block) {
	for _, q := range f.Questions {
		if q.State == floor.Answered {
			out = append(out, paragraphPart("question "+string(q.ID), fmt.Sprintf("- %s chất vấn %s: “%s”. Nội dung đã được trả lời tại phiên họp.", s.describePerson(q.Asker), s.describePerson(q.To), q.Text)))
		}
	}
	return out
}

// voteBlocks returns an announced result in digits and words, with its rule.
func (s MeetingData) voteBlocks(v meeting.Voting) []decree30.Block {
	if v.State != meeting.Announced {
		return nil
	}
	p := Vote{Voting: v, Result: v.Result, Zone: s.Zone, Translate: s.Translate}
	out := []decree30.Block{decree30.Paragraph(fmt.Sprintf("Biểu quyết: “%s”. Hình thức: %s. %s.", strings.TrimRight(v.Plan.Question, ". "),
		lowerFirst(s.Translate("vote.mode."+string(v.Plan.Poll.Mode))), p.translatePhrase(v.Result.Rule.Phrase())))}
	counts := []string{"tổng số thành viên " + formatCount(v.Result.Members), "có mặt " + formatCount(v.Result.Present)}
	if len(v.Plan.Poll.Grades) == 0 {
		for _, l := range p.resultRows() {
			counts = append(counts, lowerFirst(l.label)+" "+formatCount(l.count))
		}
	}
	if v.Result.Silent > 0 {
		counts = append(counts, lowerFirst(s.Translate("vote.silent"))+" "+formatCount(v.Result.Silent))
	}
	out = append(out, decree30.Paragraph("Kết quả: "+strings.Join(counts, "; ")+"."))
	if len(v.Plan.Poll.Grades) > 0 {
		out = append(out, gradesTable(p))
	}
	return append(out, decree30.Text{Runs: []decree30.Run{{Text: p.verdict(), Bold: true}}})
}

// verdict returns the result of an announced vote as a sentence. A proposed result counts as confirmed by then.
func (v Vote) verdict() string {
	text := v.translatePhrase(v.Result.Sentence(v.Voting.Plan.Poll)) + "."
	if confirmed, asked := strings.CutPrefix(text, "Đề nghị xác nhận "); asked {
		return capitalize(confirmed)
	}
	return text
}

// gradesTable returns the result table of a vote that grades several people or things.
func gradesTable(v Vote) decree30.Table {
	out := decree30.Table{Columns: []decree30.Column{{Title: "STT", Width: 12, Center: true}, {Title: "Nội dung", Width: 60}}}
	for _, g := range v.Voting.Plan.Poll.Grades {
		out.Columns = append(out.Columns, decree30.Column{Title: v.translatePhrase(g.Phrase()), Width: 28, Center: true})
	}
	for i, l := range v.resultRows() {
		cells := []string{fmt.Sprint(i + 1), l.label}
		for g := range v.Voting.Plan.Poll.Grades {
			n := 0
			if g < len(l.grades) {
				n = l.grades[g]
			}
			cells = append(cells, fmt.Sprint(n))
		}
		out.Rows = append(out.Rows, cells)
	}
	return out
}

func formatCount(n int) string { return fmt.Sprintf("%02d (%s)", n, numberInWords(n)) }

// lowerFirst lower-cases the first letter for use inside a sentence, unless the text starts with several capitals.
func lowerFirst(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if next, _ := utf8.DecodeRuneInString(text[size:]); unicode.IsUpper(next) {
		return text
	}
	return string(unicode.ToLower(first)) + text[size:]
}
