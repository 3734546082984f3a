package report

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"phonghop/assets/paper"
	"phonghop/server/internal/official"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// The longest words in runes; a longer one is broken, for a line, or the cell
// of a table, cannot hold it.
const (
	longestWord = 30
	longestCell = 10
)

// plain makes a text safe to be set.
func plain(text string) string { return paper.Plain(text, longestWord) }

// cell is plain for the narrow columns of a table.
func cell(text string) string { return paper.Plain(text, longestCell) }

// Protocol is the paper of the vote: of counting for a secret one, of the
// result for one with names.
func (v Vote) Protocol() (official.Paper, error) {
	if v.Result.Verdict == "" {
		return official.Paper{}, ErrNoResult
	}
	secret := v.Voting.Plan.Poll.Mode == poll.Secret
	kind := "BIÊN BẢN KẾT QUẢ BIỂU QUYẾT"
	if secret {
		kind = "BIÊN BẢN KIỂM PHIẾU"
	}
	day := v.Voting.Closed.In(v.Zone)
	out := official.Paper{Title: kind, Author: v.Room, Made: day, Size: 13, Kind: kind, About: []string{v.Voting.Plan.Question},
		Head: official.Head{Issuer: issuer(body(v.Room, v.Place)), Number: dots + "/BB", When: town(v.Room, v.Place) + ", " + paper.LongDate(day)},
		Left: official.Signature{Lines: []string{"THƯ KÝ"}, Name: v.Secretary.Name}, Right: official.Signature{Lines: []string{"CHỦ TỌA"}, Name: v.Presiding.Name}}
	out.Body = append(v.occasion(), official.Heading{Text: "I. THÀNH PHẦN", Level: 1})
	out.Body = append(append(out.Body, v.attendance()...), official.Heading{Text: "II. KẾT QUẢ", Level: 1})
	out.Body = append(append(out.Body, v.figures()...), official.Text{Runs: []official.Run{{Text: v.say(v.Result.Sentence(v.Voting.Plan.Poll)) + ".", Bold: true}}})
	if v.Result.Proposal && v.Voting.State != meeting.Announced {
		out.Body = append(out.Body, official.Say("Kết quả trên là đề nghị, có hiệu lực khi chủ tọa xác nhận."))
	}
	for _, text := range v.corrections() {
		out.Body = append(out.Body, official.Say(text))
	}
	if secret {
		out.Body = append(out.Body, v.checking()...)
	} else {
		out.Body = append(out.Body, v.names()...)
	}
	return out, nil
}

// PDF writes the protocol to be signed.
func (v Vote) PDF(w io.Writer) error { return v.write(w, official.Paper.PDF) }

// DOCX writes the protocol to be worked on.
func (v Vote) DOCX(w io.Writer) error { return v.write(w, official.Paper.DOCX) }

func (v Vote) write(w io.Writer, as func(official.Paper, io.Writer) error) error {
	p, err := v.Protocol()
	if err == nil {
		err = as(p, w)
	}
	if err != nil {
		return fmt.Errorf("protocol of a vote: %w", err)
	}
	return nil
}

func shortened(s string) string {
	if r := []rune(s); len(r) > 200 {
		return string(r[:199]) + "…"
	}
	return s
}

// issuer breaks the room's name into the lines of the heading.
func issuer(room string) []string {
	const most = 20
	var lines []string
	for _, w := range strings.Fields(strings.ToUpper(plain(room))) {
		if n := len(lines); n > 0 && utf8.RuneCountInString(lines[n-1])+1+utf8.RuneCountInString(w) <= most {
			lines[n-1] += " " + w
			continue
		}
		lines = append(lines, w)
	}
	return lines
}

// occasion says when, where and in which meeting it was voted, how, and by
// which rule.
func (v Vote) occasion() []official.Block {
	x := v.Voting
	from, to := x.Opened.In(v.Zone), x.Closed.In(v.Zone)
	when := fmt.Sprintf("từ %s đến %s, %s", from.Format("15 giờ 04"), to.Format("15 giờ 04"), paper.LongDate(to))
	if !sameDay(from, to) {
		when = fmt.Sprintf("từ %s, %s đến %s, %s", from.Format("15 giờ 04"), paper.LongDate(from), to.Format("15 giờ 04"), paper.LongDate(to))
	}
	out := []official.Block{official.Say("Thời gian: " + when + ".")}
	if v.Place != "" {
		out = append(out, official.Say("Địa điểm: "+v.Place+"."))
	}
	return append(out, official.Say("Phiên họp: "+v.Meeting+"."), official.Say("Nội dung "+v.Number+": "+v.Item+"."),
		official.Say("Hình thức: "+v.Say("vote.mode."+string(x.Plan.Poll.Mode))+"."), official.Say(v.say(v.Result.Rule.Phrase())+"."))
}

func sameDay(a, b time.Time) bool { return a.Format(time.DateOnly) == b.Format(time.DateOnly) }

// attendance counts the roll and names who was absent or came late.
func (v Vote) attendance() []official.Block {
	r := v.Result
	out := []official.Block{official.Say(fmt.Sprintf("Tổng số thành viên: %d. Có mặt khi bắt đầu biểu quyết: %d.", r.Members, r.Present))}
	if r.Quorum > 0 {
		out = append(out, official.Say(fmt.Sprintf("Số thành viên tối thiểu phải có mặt: %d.", r.Quorum)))
	}
	out = append(out, official.Say(fmt.Sprintf("Số người được biểu quyết: %d.", r.Voters)))
	if list := v.listed(v.Voting.Roll.Absent); list != "" {
		out = append(out, official.Say("Vắng mặt: "+list+"."))
	}
	if list := v.listed(v.Voting.Roll.Late); list != "" {
		out = append(out, official.Say("Được biểu quyết sau khi bắt đầu, không thay đổi tổng số làm căn cứ: "+list+"."))
	}
	return out
}

func (v Vote) listed(who []meeting.PersonID) string {
	names := make([]string, 0, len(who))
	for _, id := range v.sorted(who) {
		names = append(names, v.name(id))
	}
	return strings.Join(names, ", ")
}

// figures is the table of the result.
func (v Vote) figures() []official.Block {
	grades := v.Voting.Plan.Poll.Grades
	table := official.Table{Columns: []official.Column{{Title: "STT", Width: 13, Center: true}, {Title: "Nội dung", Width: 70}}}
	if len(grades) == 0 {
		table.Columns = append(table.Columns, official.Column{Title: "Số phiếu", Width: 18, Center: true}, official.Column{Title: "Tỷ lệ", Width: 18, Center: true})
	}
	for _, g := range grades {
		table.Columns = append(table.Columns, official.Column{Title: v.say(g.Phrase()), Width: 24, Center: true})
	}
	table.Columns = append(table.Columns, official.Column{Title: "Ghi chú", Width: 32})
	add := func(word, note string, numbers ...int) {
		cells := []string{strconv.Itoa(len(table.Rows) + 1), word}
		for _, n := range numbers {
			cells = append(cells, strconv.Itoa(n))
		}
		if len(grades) == 0 {
			cells = append(cells, v.percent(numbers[0]))
		}
		table.Rows = append(table.Rows, append(cells, note))
	}
	for _, l := range v.lines() {
		if len(grades) > 0 {
			add(l.word, l.note, l.grades...)
		} else {
			add(l.word, l.note, l.count)
		}
	}
	if len(grades) == 0 {
		if v.Result.Silent > 0 {
			add(v.Say("vote.silent"), "", v.Result.Silent)
		}
		if v.Result.Absent > 0 {
			add(v.Say("vote.absent"), "", v.Result.Absent)
		}
	}
	out := []official.Block{official.Say(fmt.Sprintf("Số phiếu thu được: %d.", v.Result.Cast))}
	if v.Result.Refused > 0 {
		out = append(out, official.Say(fmt.Sprintf("Số phiếu không hợp lệ: %d.", v.Result.Refused)))
	}
	return append(out, table)
}

// percent is a number's share of the base, rounded to one tenth.
func (v Vote) percent(n int) string {
	base := v.Result.Base
	if base == 0 {
		base = v.Result.Cast
	}
	if base == 0 {
		return ""
	}
	return paper.Percent(int64(n), int64(base))
}

// corrections lists the results that were announced before.
func (v Vote) corrections() (out []string) {
	for _, c := range v.Voting.Corrected {
		out = append(out, fmt.Sprintf("Đã đính chính lúc %s, %s. Kết quả công bố trước đó: %s. Lý do: %s.", c.At.In(v.Zone).Format("15 giờ 04"),
			paper.LongDate(c.At.In(v.Zone)), v.say(c.Result.Sentence(v.Voting.Plan.Poll)), c.Reason))
	}
	return out
}

// checking says how the list of a secret vote can be counted again.
func (v Vote) checking() []official.Block {
	if v.Digest == "" {
		return nil
	}
	var parts []string
	for i := 0; i < len(v.Digest); i += 8 {
		parts = append(parts, v.Digest[i:min(i+8, len(v.Digest))])
	}
	return []official.Block{official.Heading{Text: "III. ĐỐI CHIẾU", Level: 1},
		official.Say(fmt.Sprintf("Số người đã nhận phiếu: %d. Phiếu không ghi tên; hệ thống không lưu lựa chọn gắn với tên đại biểu.", v.Voting.Voted.Len())),
		official.Say("Mã đối chiếu kết quả (SHA-256 của danh sách phiếu):"),
		official.Text{Center: true, Runs: []official.Run{{Text: strings.Join(parts, " ")}}}}
}

// names is the table of the open ballots.
func (v Vote) names() []official.Block {
	all := v.voted()
	if len(all) == 0 {
		return nil
	}
	table := official.Table{Columns: []official.Column{{Title: "STT", Width: 13, Center: true}, {Title: "Họ và tên", Width: 46},
		{Title: "Chức vụ", Width: 52}, {Title: "Lựa chọn", Width: 56}}}
	for i, who := range all {
		choice := v.marked(who)
		if remark := v.ballot(who).Remark; remark != "" {
			choice += ". Ý kiến: " + remark
		}
		table.Rows = append(table.Rows, []string{strconv.Itoa(i + 1), v.name(who), v.People[who].Position, choice})
	}
	return []official.Block{official.Heading{Text: "III. KẾT QUẢ THEO TÊN", Level: 1}, table}
}
