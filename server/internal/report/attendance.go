package report

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/assets/paper"
	"phonghop/server/internal/official"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/text"
)

// Attendance is the attendance list of one sitting.
type Attendance struct {
	Room    string
	Meeting meeting.State
	Sitting meeting.Sitting
	// Number is the sitting's among those of the meeting, from 1; 0 where there
	// was but one.
	Number int
	Zone   *time.Location
}

// attendee is one line of the list.
type attendee struct{ name, position, came, went, note string }

// lines lists the members first, then everybody else, by precedence.
func (a Attendance) lines() []attendee {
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
	out := make([]attendee, len(all))
	for i, p := range all {
		out[i] = a.line(p)
	}
	return out
}

func (a Attendance) line(p meeting.Participant) attendee {
	marks := a.Sitting.Attendance[p.Person]
	out := attendee{name: p.Name, position: p.Position}
	var notes []string
	if p.StandInFor != "" {
		member, _ := a.Meeting.Person(p.StandInFor)
		notes = append(notes, "Dự thay "+member.Name)
	}
	if at := a.Sitting.Attendance.Arrived(p.Person); !at.IsZero() {
		out.came = a.clock(at)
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
			back = ", vào " + a.clock(at)
		}
		notes = append(notes, "Ra "+a.clock(m.At)+back)
	}
	switch last := a.Sitting.Attendance.Latest(p.Person); last.As {
	case attendance.Left:
		out.went = a.clock(last.At)
	case attendance.Absent:
		notes = append(notes, absence(a.Meeting.AnswerOf(p.Person)))
	case attendance.Phone:
		notes = append(notes, "Dự qua điện thoại")
	case attendance.Present:
		if out.came == "" {
			notes = append(notes, "Có mặt khi biểu quyết")
		}
	default: // nobody has noted him, and the list does not say more than is known
	}
	out, notes = a.withVisits(out, notes, p.Person)
	out.note = strings.Join(notes, "; ")
	return out
}

// absence says whether there was a reason, and never which: the list is passed
// round.
func absence(a meeting.RSVP) string {
	if a.Reason != "" {
		return "Vắng mặt có lý do"
	}
	return "Vắng mặt"
}

func (a Attendance) clock(t time.Time) string { return t.In(a.Zone).Format("15:04") }

// facts say which sitting it was, and how many members were there at its opening.
func (a Attendance) facts() []string {
	from := a.Sitting.Started.In(a.Zone)
	when := "Khai mạc lúc " + from.Format("15 giờ 04") + ", " + paper.LongDate(from)
	if end := a.Sitting.Ended.In(a.Zone); !a.Sitting.Ended.IsZero() {
		when += "; kết thúc lúc " + end.Format("15 giờ 04")
		if !sameDay(from, end) {
			when += ", " + paper.LongDate(end)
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

const attendanceKind = "DANH SÁCH ĐIỂM DANH"

var attendanceHead = []string{"STT", "Họ và tên", "Chức vụ", "Đến", "Về", "Ghi chú", "Ký tên"}

// Paper is the list in the form of Decree 30/2020, with room for signatures.
func (a Attendance) Paper() official.Paper {
	day := a.Sitting.Started.In(a.Zone)
	who := body(a.Room, a.Meeting.Place)
	out := official.Paper{Title: "Danh sách điểm danh " + a.subject(), Author: a.Room, Made: day, Size: 13,
		Head: official.Head{Issuer: issuer(who), When: town(a.Room, a.Meeting.Place) + ", " + paper.LongDate(day)}, Kind: attendanceKind, About: []string{a.subject()}}
	for _, f := range a.facts() {
		out.Body = append(out.Body, official.Say(f))
	}
	list := official.Table{Columns: make([]official.Column, len(attendanceHead))}
	for i, width := range []float64{12, 38, 36, 14, 14, 32, 24} {
		list.Columns[i] = official.Column{Title: attendanceHead[i], Width: width, Center: i == 0 || i == 3 || i == 4}
	}
	for i, l := range a.lines() {
		list.Rows = append(list.Rows, []string{strconv.Itoa(i + 1), l.name, l.position, l.came, l.went, l.note, ""})
	}
	out.Body = append(out.Body, list)
	out.Left, out.Right = official.Signature{Lines: []string{"THƯ KÝ"}}, official.Signature{Lines: []string{"CHỦ TỌA"}, Name: a.presiding()}
	return out
}

// PDF writes the list.
func (a Attendance) PDF(w io.Writer) error { return a.Paper().PDF(w) }

// presiding is who presided when the sitting ended.
func (a Attendance) presiding() string {
	if n := len(a.Sitting.Presided); n > 0 {
		p, _ := a.Meeting.Person(a.Sitting.Presided[n-1])
		return p.Name
	}
	return ""
}

// XLSX writes the same list as a workbook. Every cell is text: none is taken
// for a formula.
func (a Attendance) XLSX(w io.Writer) error {
	out, bold, err := newWorkbook("Điểm danh")
	if err != nil {
		return err
	}
	defer out.close()
	out.row(bold, attendanceKind)
	out.row(0, a.subject())
	for _, line := range a.facts() {
		out.row(0, line)
	}
	out.row(0)
	out.row(bold, attendanceHead...)
	for i, l := range a.lines() {
		out.row(0, strconv.Itoa(i+1), l.name, l.position, l.came, l.went, l.note)
	}
	out.widths(6, 28, 40, 8, 8, 40, 20)
	out.keep(out.f.SetDocProps(&excelize.DocProperties{Title: attendanceKind, Creator: a.Room, LastModifiedBy: a.Room,
		Created: a.Sitting.Started.UTC().Format(time.RFC3339), Modified: a.Sitting.Started.UTC().Format(time.RFC3339)}))
	if out.err != nil {
		return fmt.Errorf("attendance list: %w", out.err)
	}
	return out.f.Write(w)
}

// workbook writes rows one below the other and keeps the first error.
type workbook struct {
	f     *excelize.File
	sheet string
	rows  int
	err   error
}

// newWorkbook makes one with a single sheet; bold is the style of its headings.
func newWorkbook(sheet string) (out *workbook, bold int, err error) {
	f := excelize.NewFile()
	if err := f.SetSheetName("Sheet1", sheet); err != nil {
		return nil, 0, err
	}
	bold, err = f.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Vertical: "top"}})
	return &workbook{f: f, sheet: sheet}, bold, err
}

// close drops it: nothing of it is on a disk.
func (b *workbook) close() { _ = b.f.Close() }

func (b *workbook) widths(all ...float64) {
	for i, width := range all {
		column, _ := excelize.ColumnNumberToName(i + 1) // a number from 1 has a name
		b.keep(b.f.SetColWidth(b.sheet, column, column, width))
	}
}

func (b *workbook) keep(err error) {
	if b.err == nil {
		b.err = err
	}
}

func (b *workbook) row(style int, cells ...string) {
	b.rows++
	for i, c := range cells {
		at, err := excelize.CoordinatesToCellName(i+1, b.rows)
		b.keep(err)
		b.keep(b.f.SetCellStr(b.sheet, at, c))
		if style != 0 {
			b.keep(b.f.SetCellStyle(b.sheet, at, at, style))
		}
	}
}
