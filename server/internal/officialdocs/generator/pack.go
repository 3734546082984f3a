package generator

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/typeset"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// PackEntry is a line of the agenda at the front of a meeting pack.
type PackEntry struct {
	Title string
	Note  string // printed after the title in italics; may be empty
	// IsItem is true for an agenda item, and false for a document.
	IsItem bool
	Level  int // indentation, from 0
}

// PackCover writes the cover and the agenda of a meeting pack that the named person made at the given time. It returns
// the place of each entry, for links.
func (s MeetingData) PackCover(w io.Writer, entries []PackEntry, madeBy string, at time.Time) ([]typeset.Anchor, error) {
	d := typeset.New(typeset.Options{Title: "Tài liệu họp", Date: at.In(s.Zone), Unnumbered: true})
	d.DrawLetterhead(s.unnumberedLetterhead())
	d.AddVerticalSpace(50)
	d.Paragraph("TÀI LIỆU HỌP", typeset.ParagraphStyle{Size: 24, Style: "B", Align: "C", After: 8})
	d.Paragraph(typeset.Sanitize(s.Meeting.Title), typeset.ParagraphStyle{Size: 18, Style: "B", Align: "C", After: 12})

	for _, line := range s.scheduleLines() {
		d.Paragraph(typeset.Sanitize(line), typeset.ParagraphStyle{Align: "C"})
	}

	d.AddVerticalSpace(max(10, d.RemainingHeight()-30))
	d.Paragraph(
		typeset.Sanitize(fmt.Sprintf("%s xuất tập tài liệu này lúc %s. Tài liệu có thể được thay sau thời điểm đó. "+
			"Đây là bản sao để đọc, không mang chữ ký số của bản gốc.", madeBy, s.formatDateTime(at))),
		typeset.ParagraphStyle{Size: 11, Style: "I", Align: "C"},
	)

	d.NewPage()
	d.Title("CHƯƠNG TRÌNH VÀ TÀI LIỆU")
	d.Paragraph(
		"Chân mỗi trang ghi số hiệu tài liệu và số trang, đúng như số trang trên màn hình.",
		typeset.ParagraphStyle{Size: 12, Style: "I", Align: "C", After: 5},
	)

	places := make([]typeset.Anchor, len(entries))
	for i, e := range entries {
		text := typeset.Sanitize(e.Title)
		style := typeset.ParagraphStyle{Size: 13, Align: "L", Hang: 7 * float64(e.Level)}
		if e.IsItem {
			text = "**" + text + "**"
			d.EnsureSpace(4 * typeset.LineHeight(style.Size)) // stays with its first document
		}
		if e.Note != "" {
			text += " __(" + typeset.Sanitize(e.Note) + ")__"
		}
		places[i] = d.LocatedParagraph(text, style)
	}

	return places, d.Write(w)
}

// scheduleLines returns the planned time and the place, where they are known.
func (s MeetingData) scheduleLines() (lines []string) {
	if !s.Meeting.Starts.IsZero() {
		lines = append(lines, "Thời gian: "+s.formatDateTime(s.Meeting.Starts))
	}
	if s.Meeting.Place != "" {
		lines = append(lines, "Địa điểm: "+s.Meeting.Place)
	}
	return lines
}

// PaperVote is a vote that has no result yet, and may have to be held on paper.
type PaperVote struct {
	ItemNumber string
	Plan       meeting.VotePlan
	Voters     int // how many people may vote
}

// PaperForms writes what a meeting needs to continue without power: an attendance sheet, a sheet for the counts, one
// ballot for each vote, and a blank ballot.
func (s MeetingData) PaperForms(w io.Writer, votes []PaperVote, at time.Time) error {
	d := typeset.New(typeset.Options{Title: "Biểu mẫu giấy", Date: at.In(s.Zone), BodySize: 13, Unnumbered: true})
	start := func(title string) {
		d.AddBookmark(title, 0)
		d.DrawLetterhead(s.unnumberedLetterhead())
		d.Title(title, typeset.Sanitize(s.Meeting.Title))
	}

	start(attendanceTitle)
	s.drawAttendanceSheet(d)
	var unplanned meeting.VotePlan
	unplanned.Poll.Method = poll.Approve
	unplanned.Poll.Options = poll.StandardAnswers(poll.AnswerSetLaw, false)
	votes = append(slices.Clone(votes), PaperVote{ItemNumber: blank, Plan: unplanned})
	d.NewPage()
	start("BẢNG GHI KẾT QUẢ BIỂU QUYẾT")
	s.drawCountSheet(d, votes)

	for i, v := range votes {
		d.NewPage()
		title := "PHIẾU BIỂU QUYẾT SỐ "
		if v.Plan.Kind == meeting.Election {
			title = "PHIẾU BẦU SỐ "
		}
		start(title + strconv.Itoa(i+1))
		s.drawBallot(d, v)
	}

	return d.Write(w)
}

func (s MeetingData) drawAttendanceSheet(d *typeset.Doc) {
	const spareRows = 5 // for stand-ins and unexpected guests
	for _, line := range s.scheduleLines() {
		d.Text(typeset.Sanitize(line) + ".")
	}

	var rows []typeset.Row
	for _, isMember := range []bool{true, false} {
		for _, p := range s.Meeting.People {
			if p.Member == isMember {
				rows = append(rows, typeset.Row{
					Cells: []string{
						strconv.Itoa(len(rows) + 1),
						typeset.Sanitize(p.Name),
						typeset.Sanitize(p.FullPosition()),
						map[bool]string{true: "x"}[p.Member],
						"",
						"",
					},
				})
			}
		}
	}

	for range spareRows {
		rows = append(rows, typeset.Row{Cells: []string{strconv.Itoa(len(rows) + 1), "", "", "", "", ""}})
	}

	d.DrawTable(
		typeset.Table{
			PlainHeader:  true,
			MinRowHeight: handwritingRowHeight,
			Columns: []typeset.Column{
				{Title: "STT", Width: 12, Align: "C"},
				{Title: "Họ và tên", Width: 44},
				{Title: "Chức vụ", Width: 42},
				{Title: "Thành viên", Width: 16, Align: "C"},
				{Title: "Giờ đến", Width: 16},
				{Title: "Ký tên", Width: 32},
			},
		},
		rows,
	)

	drawBlankSignatures(d)
}

// handwritingRowHeight is the height in millimetres of a table row that is filled in by hand.
const handwritingRowHeight = 11

func drawBlankSignatures(d *typeset.Doc) {
	d.DrawTwoSignatures(typeset.Signature{Lines: []string{"THƯ KÝ"}}, typeset.Signature{Lines: []string{"CHỦ TỌA"}})
}

func (s MeetingData) drawCountSheet(d *typeset.Doc, votes []PaperVote) {
	for i, v := range votes {
		const textHeight = 55 // of a usual question and the lines around it
		d.EnsureSpace(min(textHeight+handwritingRowHeight*float64(len(v.Plan.Poll.Options)), 2*textHeight))
		d.Section(fmt.Sprintf("Phiếu số %d, nội dung %s", i+1, typeset.Sanitize(v.ItemNumber)), -1)
		drawQuestion(d, truncate(v.Plan.Question))
		if v.Voters > 0 {
			d.Text(fmt.Sprintf("Có %d người được biểu quyết. Nếu bỏ phiếu, cần in %[1]d bản.", v.Voters))
		}
		d.Text("Có mặt: " + blank + "   Phiếu phát ra: " + blank + "   Thu về: " + blank + "   Không hợp lệ: " + blank)
		s.drawOptionTable(d, v.Plan, "Số phiếu")
	}

	drawBlankSignatures(d)
}

func (s MeetingData) drawBallot(d *typeset.Doc, v PaperVote) {
	p := v.Plan.Poll
	d.Section("Nội dung "+typeset.Sanitize(v.ItemNumber), -1)
	drawQuestion(d, v.Plan.Question)
	instruction := map[poll.Method]string{
		poll.ChooseMany: fmt.Sprintf("Đánh dấu X vào nhiều nhất %d ô.", p.MaxChoices),
		poll.Grade:      "Ở mỗi dòng, đánh dấu X vào một ô.",
	}[p.Method]
	d.Text("__" + cmp.Or(instruction, "Đánh dấu X vào một ô.") + "__")
	s.drawOptionTable(d, v.Plan, "Đánh dấu")

	if p.Mode == poll.Secret {
		d.Text("**Phiếu kín: không ghi tên, không ký tên.**")
		return
	}

	if p.AllowRemarks || slices.ContainsFunc(p.Options, func(o poll.Option) bool { return o.Remark }) {
		d.Text("Ý kiến:")
		d.DrawDottedLines(3)
	}

	d.DrawSignatureOnRight(typeset.Signature{Lines: []string{"NGƯỜI BIỂU QUYẾT"}, Note: "(Ký, ghi rõ họ tên)"})
}

// drawQuestion prints a vote's question, or lines for one.
func drawQuestion(d *typeset.Doc, question string) {
	if question == "" {
		d.DrawDottedLines(2)
	}
	for line := range strings.Lines(question) {
		d.Text(typeset.Sanitize(strings.TrimSpace(line)))
	}
}

// drawOptionTable prints a row for each option, with an empty cell for each grade, or else with one under emptyColumn.
func (s MeetingData) drawOptionTable(d *typeset.Doc, plan meeting.VotePlan, emptyColumn string) {
	p := plan.Poll
	columns := []typeset.Column{{Title: optionColumnTitle(plan, "Phương án"), Width: 3}}
	for _, grade := range p.Grades {
		columns = append(columns, typeset.Column{Title: typeset.Sanitize(grade.LabelPhrase().Render(s.Translate)), Width: 1.2})
	}

	if len(columns) == 1 {
		columns = append(columns, typeset.Column{Title: emptyColumn, Width: 1})
	}

	rows := make([]typeset.Row, len(p.Options))
	for i, option := range p.Options {
		rows[i].Cells = make([]string, len(columns))
		rows[i].Cells[0] = typeset.Sanitize(option.LabelPhrase().Render(s.Translate))
	}

	d.DrawTable(typeset.Table{Columns: columns, Size: 13, PlainHeader: true, MinRowHeight: handwritingRowHeight}, rows)
}

// DossierIndex returns the list of contents of an archive dossier. Each row has a document's number, date, subject,
// issuer and number of pages.
func (s MeetingData) DossierIndex(fileCode string, rows [][]string, at time.Time) decree30.Document {
	table := decree30.Table{Columns: []decree30.Column{{Title: "STT", Width: 12, Center: true}, {Title: "Số, ký hiệu", Width: 31},
		{Title: "Ngày", Width: 25, Center: true}, {Title: "Tên loại và trích yếu", Width: 53}, {Title: "Cơ quan ban hành", Width: 26},
		{Title: "Số trang", Width: 15, Center: true}}}
	for i, row := range rows {
		table.Rows = append(table.Rows, append([]string{strconv.Itoa(i + 1)}, row...))
	}

	head := s.unissuedHead(at)
	if len(head.Issuer) == 0 { // the package names the same creator
		head.Issuer = []string{strings.ToUpper(s.Issuer())}
	}

	return decree30.Document{
		Title:    "Mục lục văn bản " + fileCode,
		Author:   s.Room,
		Created:  at.In(s.Zone),
		FontSize: 13,
		Head:     head,
		Kind:     "MỤC LỤC VĂN BẢN",
		Subject:  []string{s.Meeting.Title, "Mã hồ sơ: " + fileCode},
		Body:     []decree30.Block{table},
	}
}
