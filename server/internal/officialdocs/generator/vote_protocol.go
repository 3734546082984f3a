package generator

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/typeset"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

// VoteProtocol returns the protocol of a vote: the counting record of a secret vote, or the result record of an open one.
// It returns ErrNoResult unless the vote has been counted. The result may be unannounced, so the caller decides who may
// read it.
func (s MeetingData) VoteProtocol(item meeting.ItemID, vote meeting.VoteID) (decree30.Document, error) {
	recorded, _ := s.Meeting.Item(item)
	voting := recorded.VoteSettings[vote].Voting
	if !voting.HasResult() {
		return decree30.Document{}, ErrNoResult
	}

	documents := s.VoteDocuments(item, voting, voting.Result, voting.Digest)
	out := documents.protocol()
	out.Author = s.Room
	s.Item = item

	if voting.Cause == meeting.ClosedByManualTally {
		out.Body = append(out.Body, documents.tellerSignatures(recorded.VoteSettings[vote].Tellers)...)
	}

	out.Left, out.Right = s.minutesSignatures(recorded.VoteSettings[vote].Secretary, recorded.VoteSettings[vote].Chair)
	return s.issue(official.VoteProtocol, out, voting.Closed), nil
}

// tellerSignatures returns the table in which the tellers confirm figures that they counted by hand. It repeats the
// result, because it may begin a new page.
func (v Vote) tellerSignatures(tellers []record.Person) []decree30.Block {
	if len(tellers) == 0 {
		return nil
	}

	table := decree30.Table{
		IsForSigning: true,
		Columns: []decree30.Column{
			{Title: "STT", Width: 12, Center: true},
			{Title: "Họ và tên", Width: 80},
			{Title: "Ký tên", Width: 70},
		},
	}

	for n, p := range tellers {
		if p.Person == v.Voting.HeadTeller {
			p.Name += " (Trưởng ban)"
		}
		table.Rows = append(table.Rows, []string{strconv.Itoa(n + 1), p.Name, ""})
	}

	return []decree30.Block{
		decree30.Heading{Text: "Xác nhận của Ban kiểm phiếu", Level: 2},
		decree30.Paragraph(
			"“" + trimQuestion(v.Voting.Plan.Question) + "”. " + v.resultSentence(v.Result) + ". Ban kiểm phiếu ký xác nhận:",
		),
		table,
	}
}

// protocol returns the protocol without its letterhead and signatures.
func (v Vote) protocol() decree30.Document {
	title := v.Voting.ProtocolTitle()
	evidence := v.namedBallotBlocks()
	if v.Voting.Plan.Poll.Mode == poll.Secret {
		evidence = v.verificationBlocks()
	}

	subject := []string{v.Voting.Plan.Question}
	if n := v.Voting.EarlierRounds; n > 0 {
		subject = append(subject, fmt.Sprintf("(vòng %d)", n+1))
	}
	if v.Voting.State == meeting.Annulled {
		subject = append(subject, "(kết quả đã bị hủy bỏ)")
	}

	heading := func(text string) []decree30.Block { return []decree30.Block{decree30.Heading{Text: text, Level: 1}} }
	return decree30.Document{
		Title:    title,
		Created:  v.Voting.Closed.In(v.Zone),
		FontSize: 13,
		Kind:     strings.ToUpper(title),
		Subject:  subject,
		Body: slices.Concat(v.contextBlocks(),
			heading("I. THÀNH PHẦN"), v.attendanceBlocks(), decree30.Paragraphs(v.tellers),
			heading("II. KẾT QUẢ"), v.resultBlocks(), v.verdictBlocks(), evidence),
	}
}

// verdictBlocks states the result, and what has affected it since.
func (v Vote) verdictBlocks() []decree30.Block {
	runs := []decree30.Run{{Text: v.resultSentence(v.Result) + ".", Bold: true}}
	if v.Voting.IsManual() && v.tellers == "" { // this paragraph may be alone on the page of the signatures
		runs = slices.Insert(runs, 0, decree30.Run{Text: "Về nội dung “" + trimQuestion(v.Voting.Plan.Question) + "”. "})
	}

	out := []decree30.Block{decree30.Text{Runs: runs}}
	if v.Result.NeedsConfirmation && v.Voting.State == meeting.Tallied {
		out = append(out, decree30.Paragraph("Kết quả trên là đề nghị, có hiệu lực khi chủ tọa xác nhận."))
	}

	for _, text := range append(v.correctionTexts(), v.remarks...) {
		out = append(out, decree30.Paragraph(text))
	}

	return out
}

// contextBlocks states the time, venue, meeting, mode, rule and text of the vote. Related facts share a paragraph here and
// below, so that a show of hands usually fits on the page that is signed.
func (v Vote) contextBlocks() []decree30.Block {
	x := v.Voting
	from := x.Opened.In(v.Zone)
	to := x.Closed.In(v.Zone)

	when := fmt.Sprintf("từ %s đến %s, %s", datefmt.LongTime(from), datefmt.LongTime(to), datefmt.LongDate(to))
	if x.IsTimeUnknown {
		when = datefmt.LongDate(to)
	} else if from.Truncate(time.Minute).Equal(to.Truncate(time.Minute)) {
		when = datefmt.LongTime(to) + ", " + datefmt.LongDate(to)
	} else if !sameDay(from, to) {
		when = fmt.Sprintf("từ %s, %s đến %s, %s",
			datefmt.LongTime(from), datefmt.LongDate(from), datefmt.LongTime(to), datefmt.LongDate(to))
	}

	if v.Place != "" && !x.Plan.InAdvance {
		when += ". Địa điểm: " + v.Place
	}

	title := v.Meeting
	if label := v.terms("Phiên họp"); !strings.HasPrefix(title, label) {
		title = label + ": " + title
	}

	return []decree30.Block{
		decree30.Paragraph("Thời gian: " + when + "."),
		decree30.Paragraph(title + ". Nội dung " + v.Number + ": " + v.Item + "."),
		decree30.Paragraph(strings.TrimSpace(
			"Hình thức: " + capitalize(v.votingMethodText()) + ". " + v.translatePhrase(v.Result.Rule.SourcePhrase()) + ". " + v.text,
		)),
	}
}

func sameDay(a, b time.Time) bool { return a.Format(time.DateOnly) == b.Format(time.DateOnly) }

// attendanceBlocks gives the roll counts and names those absent or admitted late.
func (v Vote) attendanceBlocks() []decree30.Block {
	r := v.Result
	var out string
	if r.Members > 0 {
		out = fmt.Sprintf(v.terms("Tổng số thành viên: %d. "), r.Members)
	}
	if v.Voting.Plan.InAdvance {
		return []decree30.Block{decree30.Paragraph(out + fmt.Sprintf("Số người được lấy ý kiến: %d.", r.Voters))}
	}

	if r.Members > 0 { // Present counts only members
		out += fmt.Sprintf("%s: %d. ", capitalize(cmp.Or(v.presentLabel, "có mặt khi biểu quyết")), r.Present)
	}
	if r.Quorum > 0 {
		out += fmt.Sprintf(v.terms("Số thành viên tối thiểu phải có mặt: %d. "), r.Quorum)
	}

	out += fmt.Sprintf("%s: %d.", capitalize(v.votersLabel()), r.Voters)
	if list := v.joinNames(v.Voting.Roll.Absent); list != "" {
		out += " Không có mặt khi biểu quyết: " + list + "."
	}
	if list := v.joinNames(v.Voting.LateVoters()); list != "" {
		out += " Được biểu quyết sau khi bắt đầu: " + list + "."
	}

	return []decree30.Block{decree30.Paragraph(out)}
}

func (v Vote) joinNames(who []meeting.PersonID) string {
	names := make([]string, 0, len(who))
	for _, id := range v.byPrecedence(who) {
		name := v.name(id)
		for other, p := range v.People {
			if position := v.People[id].FullPosition(); other != id && p.Name == name && position != "" {
				name += " (" + position + ")"
			}
		}
		names = append(names, name)
	}

	return strings.Join(names, ", ")
}

func optionColumnTitle(plan meeting.VotePlan, fallback string) string {
	if plan.Kind == meeting.Election && plan.Poll.Method != poll.Approve {
		return "Người ứng cử"
	} else if len(plan.Poll.Grades) > 0 {
		return gradedColumnTitle
	}
	return fallback
}

// resultBlocks returns the result table.
func (v Vote) resultBlocks() []decree30.Block {
	grades := v.Voting.Plan.Poll.Grades
	table := decree30.Table{
		Columns: []decree30.Column{
			{Title: "STT", Width: 13, Center: true},
			{Title: optionColumnTitle(v.Voting.Plan, "Nội dung"), Width: 62},
		},
	}
	if len(grades) == 0 {
		count := "Số phiếu"
		if v.isShowOfHands() {
			count = "Số người"
		}
		table.Columns = append(table.Columns, decree30.Column{Title: count, Width: 22, Center: true},
			decree30.Column{Title: fmt.Sprint("Tỷ lệ trên ", cmp.Or(v.Result.Base, v.Result.Cast)), Width: 30, Center: true})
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

	return append(v.ballotCountBlocks(), table)
}

func (v Vote) isShowOfHands() bool {
	return v.Voting.Cause == meeting.ClosedByManualTally && v.Voting.Plan.Poll.Mode != poll.Secret
}

// ballotCountBlocks counts the ballots, and the voters who cast none.
func (v Vote) ballotCountBlocks() []decree30.Block {
	r := v.Result
	plan := v.Voting.Plan

	var lines []string
	if plan.Kind == meeting.Election && plan.Poll.Method != poll.Approve {
		lines = append(lines, fmt.Sprintf("Số người cần bầu: %d.", max(1, r.Rule.Seats)))
	}
	if r.IssuedBallots > 0 {
		lines = append(lines, fmt.Sprintf("Số phiếu phát ra: %d.", r.IssuedBallots))
	}

	if v.isShowOfHands() {
		lines = append(lines, fmt.Sprintf("Số người được kiểm đếm: %d.", r.Cast+r.InvalidBallots))
	} else {
		lines = append(lines, fmt.Sprintf("Số phiếu thu được: %d.", r.Cast+r.InvalidBallots))
	}

	if r.InvalidBallots > 0 || r.BlankBallots > 0 || plan.Poll.Mode == poll.Secret {
		lines = append(lines, fmt.Sprintf("Số phiếu hợp lệ: %d. Số phiếu không hợp lệ: %d.", r.ValidBallots(), r.InvalidBallots))
	}
	if r.BlankBallots > 0 {
		lines = append(lines, fmt.Sprintf("Số phiếu trắng: %d.", r.BlankBallots))
	}

	for _, l := range v.nonVoterRows() {
		if l.count > 0 {
			lines = append(lines, fmt.Sprintf("%s: %d.", l.label, l.count))
		}
	}

	return decree30.Paragraphs(strings.Join(lines, " "))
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
	earlier := "Kết quả công bố trước đó"
	if v.Voting.Sitting > 0 { // a secretary entered the count, and the room may never have heard her mistake
		earlier = "Kết quả ghi trước đó"
	}

	for _, c := range v.Voting.Corrections {
		at := c.At.In(v.Zone)
		out = append(out, fmt.Sprintf("Đã đính chính lúc %s, %s. %s: %s. Lý do: %s.",
			datefmt.LongTime(at), datefmt.LongDate(at), earlier, v.earlierResultText(c.Result), strings.TrimRight(c.Reason, ". ")))
	}
	return out
}

// earlierResultText returns the sentence about a result that was corrected. If the current result has the same sentence,
// or the sentence has no figures, it adds the counts that differ.
func (v Vote) earlierResultText(earlier poll.Result) string {
	out := v.resultSentence(earlier)
	grades := v.Voting.Plan.Poll.Grades
	if out != v.resultSentence(v.Result) && len(grades) == 0 {
		return out
	}

	rows := v.resultRows()
	for i, was := range earlier.Options[:min(len(earlier.Options), len(rows))] {
		if was.Count == rows[i].count && slices.Equal(was.Grades, rows[i].grades) {
			continue
		}

		counts := []string{strconv.Itoa(was.Count)}
		if len(grades) > 0 {
			counts = nil
			for g, n := range was.Grades {
				grade := v.translatePhrase(grades[g].LabelPhrase())
				counts = append(counts, fmt.Sprintf("%s %d", text.LowerFirst(grade), n))
			}
		}

		out += fmt.Sprintf("; “%s”: %s", rows[i].label, strings.Join(counts, ", "))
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
		decree30.Paragraph(fmt.Sprintf(
			"Số phiếu phát ra: %d (phiếu điện tử được phát khi đại biểu bỏ phiếu). Phiếu không ghi tên; hệ thống không lưu lựa chọn gắn với tên đại biểu.",
			v.Voting.Voted.Len(),
		)),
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
		table.Rows = append(table.Rows, []string{strconv.Itoa(i + 1), v.name(who), v.People[who].FullPosition(), choice})
	}

	if !v.Voting.Plan.InAdvance {
		for _, who := range v.byPrecedence(v.Voting.PendingVoters()) {
			table.Rows = append(table.Rows, []string{
				strconv.Itoa(len(table.Rows) + 1),
				v.name(who),
				v.People[who].FullPosition(),
				"Chưa gửi phiếu khi biểu quyết kết thúc",
			})
		}
	}

	return []decree30.Block{decree30.Heading{Text: "III. KẾT QUẢ THEO TÊN", Level: 1}, table}
}
