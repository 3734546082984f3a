package report

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"phonghop/server/internal/official"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// ErrNotHeld says that a paper is about what happens in a sitting, and there was
// none yet.
var ErrNotHeld = errors.New("the meeting has not been held yet")

// Minutes are those of the whole meeting, in the order of form 1.9 of the decree.
func (s Session) Minutes() (official.Paper, error) {
	m := s.Meeting
	if len(m.Sittings) == 0 {
		return official.Paper{}, ErrNotHeld
	}
	first, last := m.Sittings[0], m.Sittings[len(m.Sittings)-1]
	out := official.Paper{Title: "Biên bản " + m.Title, Author: s.Room, Made: s.made(), Size: 13,
		Head: official.Head{Issuer: issuer(s.issuing()), Number: s.number("BB"), When: s.when(first.Started)},
		Kind: "BIÊN BẢN", About: []string{m.Title}}
	out.Body = append(out.Body, s.spans()...)
	out.Body = append(out.Body, official.Fact("Địa điểm", or(m.Place)+"."))
	chairs := s.chairs()
	names := make([]string, len(chairs))
	for i, id := range chairs {
		names[i] = s.person(id)
	}
	secretary, _ := m.Person(m.MinuteTaker())
	out.Body = append(out.Body, official.Fact("Chủ tọa", or(strings.Join(names, "; sau đó: "))+"."),
		official.Fact("Thư ký", or(titled(secretary.Name, secretary.Position))+"."),
		official.Heading{Text: "I. THÀNH PHẦN THAM DỰ", Level: 1})
	out.Body = append(out.Body, official.Part{ID: "present", Blocks: s.present()})
	if s.Item != "" {
		out.Title, out.About = "Biên bản "+s.numbered(s.Item), append(out.About, "Nội dung "+s.numbered(s.Item))
		out.Body = append(append(out.Body, official.Heading{Text: "II. NỘI DUNG", Level: 1}), s.part(s.Item))
	} else {
		out.Body = append(append(out.Body, official.Heading{Text: "II. CHƯƠNG TRÌNH", Level: 1}), official.Part{ID: "programme", Blocks: s.programme()})
		out.Body = append(out.Body, official.Heading{Text: "III. NỘI DUNG", Level: 1})
		for _, id := range m.Agenda {
			out.Body = append(out.Body, s.part(id))
		}
		out.Body = append(out.Body, s.said("", nil)...)
	}
	end := "Phiên họp kết thúc lúc " + dots + " giờ " + dots + ", ngày " + dots + " tháng " + dots + " năm 20" + dots
	if !last.Ended.IsZero() {
		end = "Phiên họp kết thúc lúc " + s.moment(last.Ended)
	}
	out.Body = append(out.Body, official.Say(end+"./."))
	out.Left = official.Signature{Lines: []string{"THƯ KÝ"}, Name: secretary.Name}
	out.Right = official.Signature{Lines: []string{"CHỦ TỌA"}}
	if len(chairs) > 0 {
		p, _ := m.Person(last.Presided[len(last.Presided)-1])
		out.Right.Name = p.Name
	}
	out.Recipients = []string{"Như thành phần tham dự", "Lưu: VT"}
	return out, nil
}

// one is a paragraph under the name of what it is about.
func one(id, text string) official.Part {
	return official.Part{ID: id, Blocks: []official.Block{official.Say(text)}}
}

// or is a text, or room for it.
func or(text string) string {
	if text == "" {
		return strings.Repeat(dots, 6)
	}
	return text
}

// programme lists the items with who prepared them. A restricted one has no title here.
func (s Session) programme() (out []official.Block) {
	for _, id := range s.Meeting.Agenda {
		i := s.Meeting.Items[id]
		if i.Restricted {
			out = append(out, one("item "+string(id), s.Meeting.Number(id)+". Nội dung có thành phần hạn chế."))
			continue
		}
		by := s.Meeting.ItemDetails(id).Unit
		if by != "" {
			by = " (" + by + " trình)"
		}
		out = append(out, one("item "+string(id), s.numbered(id)+by+"."))
	}
	if len(out) == 0 {
		out = append(out, official.Lines(2))
	}
	return out
}

// part is what happened with an item, under its name.
func (s Session) part(id meeting.ItemID) official.Part {
	return official.Part{ID: "item " + string(id), Blocks: s.item(id)}
}

// item is what happened with an item. One that not everybody may know has
// minutes of its own.
func (s Session) item(id meeting.ItemID) []official.Block {
	i, content := s.Meeting.Items[id], s.Meeting.Contents[id]
	if i.Restricted && s.Item != id {
		return []official.Block{official.Heading{Text: "Nội dung " + s.Meeting.Number(id), Level: 2}, official.Say("Thành phần hạn chế, ghi biên bản riêng.")}
	}
	out := []official.Block{official.Heading{Text: "Nội dung " + s.numbered(id), Level: 2}}
	reason := ""
	if content.Reason != "" {
		reason = " Lý do: " + strings.TrimRight(content.Reason, ". ") + "."
	}
	switch i.State {
	case meeting.Postponed:
		return append(out, official.Say("Hoãn sang phiên sau."+reason))
	case meeting.Withdrawn:
		return append(out, official.Say("Rút khỏi chương trình."+reason))
	case meeting.Waiting, meeting.Running, meeting.Suspended, meeting.Done:
	}
	if by := s.person(s.Meeting.ItemDetails(id).Reporter); by != "" {
		out = append(out, official.Say("Trình bày: "+by+"."))
	}
	out = append(out, s.said(id, content.Floor.History)...)
	out = append(out, s.questions(content.Floor)...)
	for _, v := range content.Votes {
		out = append(out, official.Part{ID: "vote " + string(v.ID), Blocks: s.vote(v)})
	}
	return append(out, official.Part{ID: "concluded", Blocks: s.concluded(id)})
}

// spoken is a speech with what the secretaries noted of it; nobody's is what they
// noted while nobody had the floor.
type spoken struct {
	who      meeting.PersonID
	from, to time.Time
	notes    []string
}

// said are the speeches on an item with the notes on them, in the order of time.
func (s Session) said(item meeting.ItemID, speeches []floor.PastSpeech) (out []official.Block) {
	var all []spoken
	for _, x := range speeches {
		all = append(all, spoken{who: x.Person, from: x.From, to: x.To})
	}
	for _, n := range s.Meeting.Secretariat[item].Notes {
		at := slices.IndexFunc(all, func(x spoken) bool {
			return n.Speaker != "" && x.who == n.Speaker && !n.At.Before(x.from) && !n.At.After(x.to)
		})
		if at >= 0 {
			all[at].notes = append(all[at].notes, n.Text)
		} else {
			all = append(all, spoken{who: n.Speaker, from: n.At, notes: []string{n.Text}})
		}
	}
	slices.SortStableFunc(all, func(a, b spoken) int { return a.from.Compare(b.from) })
	for _, x := range all {
		id := "said " + x.from.UTC().Format(time.RFC3339Nano)
		when := s.clock(x.from)
		if end := s.clock(x.to); !x.to.IsZero() && end != when {
			when += " đến " + end
		}
		by := when
		if x.who != "" {
			by = s.person(x.who) + " (" + when + ")"
		}
		text := official.Paragraphs(sentences(strings.Join(x.notes, "\n")))
		if len(text) == 0 {
			out = append(out, official.Part{ID: id, Blocks: []official.Block{official.Say("- " + by + " phát biểu.")}})
			continue
		}
		first := text[0].(official.Text) // as Paragraphs makes them
		first.Runs = append([]official.Run{{Text: "- " + by + ": "}}, first.Runs...)
		text[0] = first
		out = append(out, official.Part{ID: id, Blocks: text})
	}
	return out
}

// sentences ends each line of a note as a sentence: notes are written in haste.
func sentences(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if line = strings.TrimSpace(line); line != "" && !strings.ContainsAny(line[len(line)-1:], ".!?:;,") && !strings.HasSuffix(line, "…") {
			lines[i] = line + "."
		}
	}
	return strings.Join(lines, "\n")
}

// questions are those that were answered before the room.
func (s Session) questions(f floor.Floor) (out []official.Block) {
	for _, q := range f.Questions {
		if q.State == floor.Answered {
			out = append(out, one("question "+string(q.ID), fmt.Sprintf("- %s chất vấn %s: “%s”. Nội dung đã được trả lời tại phiên họp.", s.person(q.Asker), s.person(q.To), q.Text)))
		}
	}
	return out
}

// vote is a result that was announced: by figures, in words too, with its rule.
func (s Session) vote(v meeting.Voting) []official.Block {
	if v.State != meeting.Announced {
		return nil
	}
	p := Vote{Voting: v, Result: v.Result, Zone: s.Zone, Say: s.Say}
	out := []official.Block{official.Say(fmt.Sprintf("Biểu quyết: “%s”. Hình thức: %s. %s.", strings.TrimRight(v.Plan.Question, ". "),
		lowered(s.Say("vote.mode."+string(v.Plan.Poll.Mode))), p.say(v.Result.Rule.Phrase())))}
	counts := []string{"tổng số thành viên " + figure(v.Result.Members), "có mặt " + figure(v.Result.Present)}
	if len(v.Plan.Poll.Grades) == 0 {
		for _, l := range p.lines() {
			counts = append(counts, lowered(l.word)+" "+figure(l.count))
		}
	}
	if v.Result.Silent > 0 {
		counts = append(counts, lowered(s.Say("vote.silent"))+" "+figure(v.Result.Silent))
	}
	out = append(out, official.Say("Kết quả: "+strings.Join(counts, "; ")+"."))
	if len(v.Plan.Poll.Grades) > 0 {
		out = append(out, graded(p))
	}
	return append(out, official.Text{Runs: []official.Run{{Text: p.verdict(), Bold: true}}})
}

// verdict is the result of an announced vote as a sentence. What the chair was
// asked to confirm is confirmed by then.
func (v Vote) verdict() string {
	text := v.say(v.Result.Sentence(v.Voting.Plan.Poll)) + "."
	if confirmed, asked := strings.CutPrefix(text, "Đề nghị xác nhận "); asked {
		return capital(confirmed)
	}
	return text
}

// graded is the table of a vote with grades for each of several people or things.
func graded(v Vote) official.Table {
	out := official.Table{Columns: []official.Column{{Title: "STT", Width: 12, Center: true}, {Title: "Nội dung", Width: 60}}}
	for _, g := range v.Voting.Plan.Poll.Grades {
		out.Columns = append(out.Columns, official.Column{Title: v.say(g.Phrase()), Width: 28, Center: true})
	}
	for i, l := range v.lines() {
		cells := []string{fmt.Sprint(i + 1), l.word}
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

func figure(n int) string { return fmt.Sprintf("%02d (%s)", n, inWords(n)) }

// lowered begins with a small letter, for words inside a sentence; what begins
// with several capitals is a name.
func lowered(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if next, _ := utf8.DecodeRuneInString(text[size:]); unicode.IsUpper(next) {
		return text
	}
	return string(unicode.ToLower(first)) + text[size:]
}
