package report

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
	"phonghop/shared/typeset"
)

// Attendance holds the data for the attendance list of one sitting.
type Attendance struct {
	Room    string
	Meeting meeting.State
	Sitting meeting.Sitting
	// Number is the 1-based number of the sitting, or 0 if the meeting had only one.
	Number int
	Zone   *time.Location
}

// attendanceRow is one row of the attendance list.
type attendanceRow struct{ name, position, arrived, left, note string }

// rows returns members first, then everyone else, in order of precedence.
func (a Attendance) rows() []attendanceRow {
	var all []meeting.Participant
	for _, from := range []map[meeting.PersonID]meeting.Participant{a.Meeting.People, a.Meeting.Former} {
		for id, p := range from {
			if _, noted := a.Sitting.Attendance[id]; !p.Has(meeting.Projector) && (noted || p.Member || p.StandInFor != "" || len(a.visits(id)) > 0) {
				all = append(all, p)
			}
		}
	}
	text.SortPeople(all, func(p meeting.Participant) (int, string, string) {
		order := p.Order
		if !p.Member {
			order += 1 << 30
		}
		return order, p.Name, string(p.Person)
	})
	out := make([]attendanceRow, len(all))
	for i, p := range all {
		out[i] = a.rowFor(p)
	}
	return out
}

func (a Attendance) rowFor(p meeting.Participant) attendanceRow {
	marks := a.Sitting.Attendance[p.Person]
	out := attendanceRow{name: p.Name, position: p.Position}
	var notes []string
	if p.StandInFor != "" {
		member, _ := a.Meeting.Person(p.StandInFor)
		notes = append(notes, "Dự thay "+member.Name)
	}
	if at := a.Sitting.Attendance.Arrived(p.Person); !at.IsZero() {
		out.arrived = a.formatTime(at)
	}
	if a.Sitting.Attendance.IsLate(p.Person, a.Sitting.Started) {
		notes = append(notes, "Đến muộn")
	}
	for i, m := range marks {
		if m.As != attendance.Left || i+1 == len(marks) || marks[i+1].As != attendance.Present {
			continue
		}
		back := ", sau đó vào lại"
		if at := marks[i+1].At; !at.IsZero() {
			back = ", vào " + a.formatTime(at)
		}
		notes = append(notes, "Ra "+a.formatTime(m.At)+back)
	}
	switch last := a.Sitting.Attendance.Latest(p.Person); last.As {
	case attendance.Left:
		out.left = a.formatTime(last.At)
	case attendance.Absent:
		notes = append(notes, absenceNote(a.Meeting.AnswerOf(p.Person)))
	case attendance.Phone:
		notes = append(notes, "Dự qua điện thoại")
	case attendance.Present:
		if out.arrived == "" {
			notes = append(notes, "Có mặt khi biểu quyết")
		}
	default: // nothing was recorded, so state nothing
	}
	out, notes = a.withVisits(out, notes, p.Person)
	out.note = strings.Join(notes, "; ")
	return out
}

// absenceNote states whether a reason was given, but never the reason, because the list is circulated.
func absenceNote(a meeting.RSVP) string {
	if a.Reason != "" {
		return "Vắng mặt có lý do"
	}
	return "Vắng mặt"
}

func (a Attendance) formatTime(t time.Time) string { return t.In(a.Zone).Format("15:04") }

// introLines returns the time and venue of the sitting, and the quorum at its opening.
func (a Attendance) introLines() []string {
	from := a.Sitting.Started.In(a.Zone)
	when := "Khai mạc lúc " + from.Format("15 giờ 04") + ", " + typeset.LongDate(from)
	if end := a.Sitting.Ended.In(a.Zone); !a.Sitting.Ended.IsZero() {
		when += "; kết thúc lúc " + end.Format("15 giờ 04")
		if !sameDay(from, end) {
			when += ", " + typeset.LongDate(end)
		}
	}
	out := []string{when + "."}
	if a.Meeting.Place != "" {
		out = append(out, "Địa điểm: "+a.Meeting.Place+".")
	}
	if q := a.Sitting.Quorum; q.Members > 0 {
		out = append(out, fmt.Sprintf("Khi khai mạc có %d/%d thành viên có mặt; cần ít nhất %d.", q.Present, q.Members, q.Needed))
	}
	return out
}

func (a Attendance) subject() string {
	if a.Number > 0 {
		return fmt.Sprintf("%s, buổi thứ %d", a.Meeting.Title, a.Number)
	}
	return a.Meeting.Title
}

const attendanceTitle = "DANH SÁCH ĐIỂM DANH"

var attendanceColumns = []string{"STT", "Họ và tên", "Chức vụ", "Đến", "Về", "Ghi chú", "Ký tên"}

// Document returns the list in the Decree 30/2020 format, with space for signatures.
func (a Attendance) Document() decree30.Document {
	day := a.Sitting.Started.In(a.Zone)
	who := issuingBody(a.Room, a.Meeting.Place)
	out := decree30.Document{Title: "Danh sách điểm danh " + a.subject(), Author: a.Room, Created: day, FontSize: 13,
		Head: decree30.Head{Issuer: issuerLines(who), PlaceAndDate: townName(a.Room, a.Meeting.Place) + ", " + typeset.LongDate(day)}, Kind: attendanceTitle, Subject: []string{a.subject()}}
	for _, f := range a.introLines() {
		out.Body = append(out.Body, decree30.Paragraph(f))
	}
	list := decree30.Table{Columns: make([]decree30.Column, len(attendanceColumns))}
	for i, width := range []float64{12, 38, 36, 14, 14, 32, 24} {
		list.Columns[i] = decree30.Column{Title: attendanceColumns[i], Width: width, Center: i == 0 || i == 3 || i == 4}
	}
	for i, l := range a.rows() {
		list.Rows = append(list.Rows, []string{strconv.Itoa(i + 1), l.name, l.position, l.arrived, l.left, l.note, ""})
	}
	out.Body = append(out.Body, list)
	out.Left, out.Right = decree30.Signature{Lines: []string{"THƯ KÝ"}}, decree30.Signature{Lines: []string{"CHỦ TỌA"}, Name: a.chairName()}
	return out
}

// PDF writes the list.
func (a Attendance) PDF(w io.Writer) error { return a.Document().PDF(w) }

// chairName returns the name of the person presiding when the sitting ended.
func (a Attendance) chairName() string {
	if n := len(a.Sitting.Presided); n > 0 {
		p, _ := a.Meeting.Person(a.Sitting.Presided[n-1])
		return p.Name
	}
	return ""
}

// XLSX writes the list as a workbook. All cells are text, so none is treated as a formula.
func (a Attendance) XLSX(w io.Writer) error {
	out, bold, err := newWorkbook("Điểm danh")
	if err != nil {
		return err
	}
	defer out.close()
	out.addRow(bold, attendanceTitle)
	out.addRow(0, a.subject())
	for _, line := range a.introLines() {
		out.addRow(0, line)
	}
	out.addRow(0)
	out.addRow(bold, attendanceColumns...)
	for i, l := range a.rows() {
		out.addRow(0, strconv.Itoa(i+1), l.name, l.position, l.arrived, l.left, l.note)
	}
	out.setColumnWidths(6, 28, 40, 8, 8, 40, 20)
	out.recordErr(out.f.SetDocProps(&excelize.DocProperties{Title: attendanceTitle, Creator: a.Room, LastModifiedBy: a.Room,
		Created: a.Sitting.Started.UTC().Format(time.RFC3339), Modified: a.Sitting.Started.UTC().Format(time.RFC3339)}))
	if out.err != nil {
		return fmt.Errorf("attendance list: %w", out.err)
	}
	return out.f.Write(w)
}

// workbook appends rows to one sheet and records the first error.
type workbook struct {
	f     *excelize.File
	sheet string
	rows  int
	err   error
}

// newWorkbook creates a workbook with one sheet. bold is the style ID for headings.
func newWorkbook(sheet string) (out *workbook, bold int, err error) {
	f := excelize.NewFile()
	if err := f.SetSheetName("Sheet1", sheet); err != nil {
		return nil, 0, err
	}
	bold, err = f.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Vertical: "top"}})
	return &workbook{f: f, sheet: sheet}, bold, err
}

// close releases the workbook, which exists only in memory.
func (b *workbook) close() { _ = b.f.Close() }

func (b *workbook) setColumnWidths(all ...float64) {
	for i, width := range all {
		column, _ := excelize.ColumnNumberToName(i + 1) // cannot fail for a positive number
		b.recordErr(b.f.SetColWidth(b.sheet, column, column, width))
	}
}

func (b *workbook) recordErr(err error) {
	if b.err == nil {
		b.err = err
	}
}

func (b *workbook) addRow(style int, cells ...string) {
	b.rows++
	for i, c := range cells {
		at, err := excelize.CoordinatesToCellName(i+1, b.rows)
		b.recordErr(err)
		b.recordErr(b.f.SetCellStr(b.sheet, at, c))
		if style != 0 {
			b.recordErr(b.f.SetCellStyle(b.sheet, at, at, style))
		}
	}
}
