package report

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/typeset"
)

// Maximum word lengths in runes. Longer words are broken to fit a line or a table cell.
const (
	maxWordRunes     = 30
	maxCellWordRunes = 10
)

// sanitize makes a text safe for typesetting.
func sanitize(text string) string { return typeset.Sanitize(text, maxWordRunes) }

// sanitizeCell is sanitize for narrow table columns.
func sanitizeCell(text string) string { return typeset.Sanitize(text, maxCellWordRunes) }

// Record returns the official record of the vote: the counting record of a secret vote, or the result record of an
// open one.
func (v Vote) Record() (decree30.Document, error) {
	if v.Result.Verdict == "" {
		return decree30.Document{}, ErrNoResult
	}
	secret := v.Voting.Plan.Poll.Mode == poll.Secret
	kind := "BIÊN BẢN KẾT QUẢ BIỂU QUYẾT"
	if secret {
		kind = "BIÊN BẢN KIỂM PHIẾU"
	}
	day := v.Voting.Closed.In(v.Zone)
	out := decree30.Document{Title: kind, Author: v.Issuer, Created: day, FontSize: 13, Kind: kind, Subject: []string{v.Voting.Plan.Question},
		Head: decree30.Head{Issuer: issuerLines(v.Issuer), Number: v.documentNumber, PlaceAndDate: v.Town + ", " + datefmt.LongDate(day)},
		Left: decree30.Signature{Lines: []string{"THƯ KÝ"}, Name: v.Secretary.Name}, Right: decree30.Signature{Lines: []string{"CHỦ TỌA"}, Name: v.Presiding.Name}}
	out.Body = append(v.contextBlocks(), decree30.Heading{Text: "I. THÀNH PHẦN", Level: 1})
	out.Body = append(append(out.Body, v.attendanceBlocks()...), decree30.Heading{Text: "II. KẾT QUẢ", Level: 1})
	out.Body = append(append(out.Body, v.resultBlocks()...), decree30.Text{Runs: []decree30.Run{{Text: v.resultSentence(v.Result) + ".", Bold: true}}})
	if v.Result.NeedsConfirmation && v.Voting.State != meeting.Announced {
		out.Body = append(out.Body, decree30.Paragraph("Kết quả trên là đề nghị, có hiệu lực khi chủ tọa xác nhận."))
	}
	for _, text := range append(v.correctionTexts(), v.remarks...) {
		out.Body = append(out.Body, decree30.Paragraph(text))
	}
	if secret {
		out.Body = append(out.Body, v.verificationBlocks()...)
	} else {
		out.Body = append(out.Body, v.namedBallotBlocks()...)
	}
	return out, nil
}

// PDF writes the record for signing.
func (v Vote) PDF(w io.Writer) error { return v.write(w, decree30.Document.PDF) }

// DOCX writes the record for editing.
func (v Vote) DOCX(w io.Writer) error { return v.write(w, decree30.Document.DOCX) }

func (v Vote) write(w io.Writer, as func(decree30.Document, io.Writer) error) error {
	p, err := v.Record()
	if err == nil {
		err = as(p, w)
	}
	if err != nil {
		return fmt.Errorf("vote record: %w", err)
	}
	return nil
}

func truncate(s string) string {
	if r := []rune(s); len(r) > 200 {
		return string(r[:199]) + "…"
	}
	return s
}

// contextBlocks states the time, venue, meeting, mode and rule of the vote.
func (v Vote) contextBlocks() []decree30.Block {
	x := v.Voting
	from, to := x.Opened.In(v.Zone), x.Closed.In(v.Zone)
	when := fmt.Sprintf("từ %s đến %s, %s", datefmt.LongTime(from), datefmt.LongTime(to), datefmt.LongDate(to))
	if from.Truncate(time.Minute).Equal(to.Truncate(time.Minute)) {
		when = datefmt.LongTime(to) + ", " + datefmt.LongDate(to)
	} else if !sameDay(from, to) {
		when = fmt.Sprintf("từ %s, %s đến %s, %s", datefmt.LongTime(from), datefmt.LongDate(from), datefmt.LongTime(to), datefmt.LongDate(to))
	}
	out := []decree30.Block{decree30.Paragraph("Thời gian: " + when + ".")}
	if v.Place != "" && !x.Plan.InAdvance {
		out = append(out, decree30.Paragraph("Địa điểm: "+v.Place+"."))
	}
	return append(out, decree30.Paragraph("Phiên họp: "+v.Meeting+"."), decree30.Paragraph("Nội dung "+v.Number+": "+v.Item+"."),
		decree30.Paragraph("Hình thức: "+capitalize(v.votingMethodText())+"."), decree30.Paragraph(v.translatePhrase(v.Result.Rule.SourcePhrase())+"."))
}

func sameDay(a, b time.Time) bool { return a.Format(time.DateOnly) == b.Format(time.DateOnly) }

// attendanceBlocks gives the roll counts and names those absent or admitted late.
func (v Vote) attendanceBlocks() []decree30.Block {
	r := v.Result
	if v.Voting.Plan.InAdvance {
		return []decree30.Block{decree30.Paragraph(fmt.Sprintf("Tổng số thành viên: %d. Số người được lấy ý kiến: %d.", r.Members, r.Voters))}
	}
	out := []decree30.Block{decree30.Paragraph(fmt.Sprintf("Tổng số thành viên: %d. %s: %d.", r.Members, capitalize(cmp.Or(v.presentLabel, "có mặt khi biểu quyết")), r.Present))}
	if r.Quorum > 0 {
		out = append(out, decree30.Paragraph(fmt.Sprintf("Số thành viên tối thiểu phải có mặt: %d.", r.Quorum)))
	}
	out = append(out, decree30.Paragraph(fmt.Sprintf("Số người được biểu quyết: %d.", r.Voters)))
	if list := v.joinNames(v.Voting.AbsentNonVoters()); list != "" {
		out = append(out, decree30.Paragraph("Không có mặt khi biểu quyết: "+list+"."))
	}
	if list := v.joinNames(v.Voting.Roll.Late); list != "" {
		out = append(out, decree30.Paragraph("Được biểu quyết sau khi bắt đầu, không thay đổi tổng số làm căn cứ: "+list+"."))
	}
	return out
}

func (v Vote) joinNames(who []meeting.PersonID) string {
	names := make([]string, 0, len(who))
	for _, id := range v.byPrecedence(who) {
		names = append(names, v.name(id))
	}
	return strings.Join(names, ", ")
}

// resultBlocks returns the result table.
func (v Vote) resultBlocks() []decree30.Block {
	grades := v.Voting.Plan.Poll.Grades
	table := decree30.Table{Columns: []decree30.Column{{Title: "STT", Width: 13, Center: true}, {Title: "Nội dung", Width: 70}}}
	if len(grades) == 0 {
		table.Columns = append(table.Columns, decree30.Column{Title: "Số phiếu", Width: 18, Center: true}, decree30.Column{Title: "Tỷ lệ", Width: 18, Center: true})
	}
	for _, g := range grades {
		table.Columns = append(table.Columns, decree30.Column{Title: v.translatePhrase(g.LabelPhrase()), Width: 24, Center: true})
	}
	table.Columns = append(table.Columns, decree30.Column{Title: "Ghi chú", Width: 32})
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
	for _, l := range v.resultRows() {
		if len(grades) > 0 {
			add(l.label, l.note, l.grades...)
		} else {
			add(l.label, l.note, l.count)
		}
	}
	for _, l := range v.nonVoterRows() {
		if len(grades) == 0 && l.count > 0 {
			add(l.label, "", l.count)
		}
	}
	out := []decree30.Block{decree30.Paragraph(fmt.Sprintf("Số phiếu thu được: %d.", v.Result.Cast))}
	if v.Result.InvalidBallots > 0 {
		out = append(out, decree30.Paragraph(fmt.Sprintf("Số phiếu không hợp lệ: %d.", v.Result.InvalidBallots)))
	}
	return append(out, table)
}

// percent formats n as a percentage with one decimal. The percentage is relative to the total on which the vote's
// result is based.
func (v Vote) percent(n int) string {
	base := v.Result.Base
	if base == 0 {
		base = v.Result.Cast
	}
	if base == 0 {
		return ""
	}
	return typeset.FormatPercent(int64(n), int64(base))
}

// correctionTexts describes the earlier results that were corrected.
func (v Vote) correctionTexts() (out []string) {
	for _, c := range v.Voting.Corrections {
		out = append(out, fmt.Sprintf("Đã đính chính lúc %s, %s. Kết quả công bố trước đó: %s. Lý do: %s.", datefmt.LongTime(c.At.In(v.Zone)),
			datefmt.LongDate(c.At.In(v.Zone)), v.resultSentence(c.Result), strings.TrimRight(c.Reason, ". ")))
	}
	return out
}

// verificationBlocks returns the paragraphs that print the hash of a secret vote's ballot list. Readers can use the
// hash to verify that list.
func (v Vote) verificationBlocks() []decree30.Block {
	if v.Digest == "" {
		return nil
	}
	var parts []string
	for i := 0; i < len(v.Digest); i += 8 {
		parts = append(parts, v.Digest[i:min(i+8, len(v.Digest))])
	}
	return []decree30.Block{decree30.Heading{Text: "III. ĐỐI CHIẾU", Level: 1},
		decree30.Paragraph(fmt.Sprintf("Số người đã nhận phiếu: %d. Phiếu không ghi tên; hệ thống không lưu lựa chọn gắn với tên đại biểu.", v.Voting.Voted.Len())),
		decree30.Paragraph("Mã đối chiếu kết quả (SHA-256 của danh sách phiếu):"),
		decree30.Text{Center: true, Runs: []decree30.Run{{Text: strings.Join(parts, " ")}}}}
}

// namedBallotBlocks returns the table that shows how each person voted in a vote that is not secret.
func (v Vote) namedBallotBlocks() []decree30.Block {
	all := v.votersWithPublicBallots()
	if len(all) == 0 {
		return nil
	}
	table := decree30.Table{Columns: []decree30.Column{{Title: "STT", Width: 13, Center: true}, {Title: "Họ và tên", Width: 46},
		{Title: "Chức vụ", Width: 52}, {Title: "Lựa chọn", Width: 56}}}
	for i, who := range all {
		choice := v.choiceText(who)
		if remark := v.ballot(who).Remark; remark != "" {
			choice += ". Ý kiến: " + remark
		}
		table.Rows = append(table.Rows, []string{strconv.Itoa(i + 1), v.name(who), v.People[who].Position, choice})
	}
	return []decree30.Block{decree30.Heading{Text: "III. KẾT QUẢ THEO TÊN", Level: 1}, table}
}
