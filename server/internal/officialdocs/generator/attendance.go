package generator

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
)

// Attendance is the attendance list of one sitting. It includes private reasons for absence, so it is only for
// secretaries and chairs.
type Attendance struct {
	data    MeetingData
	sitting record.Sitting
}

// Attendance returns the attendance list of a sitting, which must be one of s.Meeting.Sittings.
func (s MeetingData) Attendance(sitting record.Sitting) Attendance { return Attendance{s, sitting} }

// AttendanceList returns the attendance of all sittings as one document, with a table for each.
func (s MeetingData) AttendanceList() (decree30.Document, error) {
	n := len(s.Meeting.Sittings)
	if n == 0 {
		return decree30.Document{}, ErrNotHeld
	}

	out := s.Attendance(s.Meeting.Sittings[n-1]).Document()
	if n == 1 {
		return out, nil
	}

	out.Title = "Danh sách điểm danh " + s.Meeting.Title
	out.Subject = []string{s.Meeting.Title}

	out.Body = nil
	for _, sitting := range s.Meeting.Sittings {
		heading := decree30.Heading{Text: fmt.Sprint("Buổi ", sitting.Number), Level: 2}
		blocks := append([]decree30.Block{heading}, s.Attendance(sitting).Document().Body...)
		out.Body = append(out.Body, decree30.BlockGroup{ID: fmt.Sprint("sitting ", sitting.Number), Blocks: blocks})
	}

	return out, nil
}

// attendanceRow is one row of the attendance list.
type attendanceRow struct{ name, position, arrived, left, note string }

func (a Attendance) rows() (out []attendanceRow) {
	for _, p := range a.sitting.Attendees {
		notes := append(a.notes(p), a.data.membershipNotes(p)...)
		for i := range notes {
			notes[i] = capitalize(notes[i])
		}
		out = append(out, attendanceRow{
			name:     p.Name,
			position: p.FullPosition(),
			arrived:  a.formatTime(p.Arrived),
			left:     a.formatTime(p.Left),
			note:     strings.Join(notes, "; "),
		})
	}
	return out
}

func (a Attendance) notes(p record.Attendee) (notes []string) {
	add := func(applies bool, text string) {
		if applies {
			notes = append(notes, text)
		}
	}

	isOutsideTheCount := a.sitting.MemberCount > 0 && !p.Member && p.StandInFor == ""
	add(isOutsideTheCount && p.HasRole(meeting.Secretary), "thư ký")
	add(isOutsideTheCount && !p.HasRole(meeting.Secretary) && !p.HasRole(meeting.Chair), a.data.terms("đại biểu mời"))
	add(p.StandInFor != "", "dự thay "+p.Represents.Name)
	add(!p.Attended && (len(p.Visits) == 0 || !p.Unrecorded), a.absenceNote(p))
	add(p.NamedStandIn.Name != "", "cử người dự thay: "+withPosition(p.NamedStandIn.Name, p.NamedStandIn.Position))
	add(p.Attended && p.Arrived.IsZero() && !p.ByPhone, "có mặt")
	add(p.Late, "đến muộn")
	add(p.ByPhone, phoneNote(p))

	for _, away := range p.Away {
		add(away.To.IsZero(), "ra "+a.formatTime(away.From)+", sau đó vào lại")
		add(!away.To.IsZero(), "ra "+a.formatTime(away.From)+", vào "+a.formatTime(away.To))
	}

	for _, v := range p.Visits {
		item := "nội dung " + v.ItemNumber + ": "
		add(v.Entered.IsZero(), item+"được mời lúc "+a.formatTime(v.Called))
		add(!v.Entered.IsZero() && v.Left.IsZero(), item+"vào "+a.formatTime(v.Entered))
		add(!v.Entered.IsZero() && !v.Left.IsZero(), item+"vào "+a.formatTime(v.Entered)+", ra "+a.formatTime(v.Left))
	}

	return notes
}

func (a Attendance) absenceNote(p record.Attendee) string {
	switch {
	case p.AbsenceReason != "" && a.data.IsForApproval:
		return "vắng có lý do"
	case p.AbsenceReason != "":
		return "vắng có lý do: " + strings.TrimRight(p.AbsenceReason, ". ")
	case !p.Unrecorded:
		return "vắng mặt"
	case a.sitting.Ended.IsZero():
		return "chưa điểm danh"
	}

	return "vắng mặt (không điểm danh)"
}

// formatTime formats a time of day for a table cell. The zero time gives "".
func (a Attendance) formatTime(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return datefmt.Time(t.In(a.data.Zone))
}

// introLines returns the time and venue of the sitting, and how many members attended.
func (a Attendance) introLines() []string {
	s := a.sitting
	when := "Khai mạc lúc " + a.data.formatDateTime(s.Started)
	if s.Number > 1 {
		when = "Bắt đầu lúc " + a.data.formatDateTime(s.Started)
	}
	if !s.Ended.IsZero() {
		when += "; kết thúc lúc " + a.data.formatEnd(s.Started, s.Ended)
	}
	if s.IsTimeUnknown {
		when = "Họp " + a.data.sittingDay(s)
	}

	out := []string{when + "."}
	if s.Place != "" {
		out = append(out, "Địa điểm: "+s.Place+".")
	}

	if s.MemberCount > 0 {
		out = append(out, strings.TrimSpace(fmt.Sprintf(
			a.data.terms("%s Thành viên dự họp: %d/%d."),
			a.data.attendanceAtOpeningText(s),
			s.MembersAttending,
			s.MemberCount,
		)))
	}

	return out
}

func (a Attendance) subject() string {
	if len(a.data.Meeting.Sittings) > 1 {
		return fmt.Sprintf("%s, buổi %d", a.data.Meeting.Title, a.sitting.Number)
	}
	return a.data.Meeting.Title
}

const attendanceTitle = "DANH SÁCH ĐIỂM DANH"

var attendanceColumns = []string{"STT", "Họ và tên", "Chức vụ", "Đến", "Về", "Ghi chú", "Ký tên"}

// Document returns the list in the Decree 30/2020 format, with space for signatures.
func (a Attendance) Document() decree30.Document {
	day := a.sitting.Started.In(a.data.Zone)
	out := decree30.Document{
		Title:    "Danh sách điểm danh " + a.subject(),
		Author:   a.data.Room,
		Created:  day,
		FontSize: 13,
		Kind:     attendanceTitle,
		Subject:  []string{a.subject()},
	}

	for _, f := range a.introLines() {
		out.Body = append(out.Body, decree30.Paragraph(f))
	}

	list := decree30.Table{Columns: make([]decree30.Column, len(attendanceColumns)), IsForSigning: !a.data.IsForApproval}
	for i, width := range []float64{12, 38, 36, 14, 14, 32, 24} {
		list.Columns[i] = decree30.Column{Title: attendanceColumns[i], Width: width, Center: i == 0 || i == 3 || i == 4}
	}

	if a.data.IsForApproval {
		list.Columns[2].Width += list.Columns[6].Width
		list.Columns = list.Columns[:6]
	}

	for i, l := range a.rows() {
		list.Rows = append(list.Rows, []string{strconv.Itoa(i + 1), l.name, l.position, l.arrived, l.left, l.note, ""}[:len(list.Columns)])
	}

	out.Body = append(out.Body, list)
	out.Left, out.Right = a.data.minutesSignatures(a.sitting.Secretary, a.sitting.LastChair())
	return a.data.issue(official.AttendanceList, out, day)
}

// PDF writes the list.
func (a Attendance) PDF(w io.Writer) error { return a.Document().PDF(w) }

// XLSX writes the list as a workbook. No cell is treated as a formula.
func (a Attendance) XLSX(w io.Writer) error {
	out := newWorkbook("Điểm danh", 6, 28, 40, 8, 8, 40, 20)
	out.addTitles(attendanceTitle, append([]string{a.subject()}, a.introLines()...)...)
	out.addHeader(attendanceColumns)

	for i, l := range a.rows() {
		out.addRow(i+1, l.name, l.position, timeOfDay(l.arrived), timeOfDay(l.left), l.note)
	}

	out.recordErr(out.f.SetDocProps(&excelize.DocProperties{
		Title:          attendanceTitle,
		Creator:        a.data.Room,
		LastModifiedBy: a.data.Room,
		Created:        a.sitting.Started.UTC().Format(time.RFC3339),
		Modified:       a.sitting.Started.UTC().Format(time.RFC3339),
	}))

	if err := out.write(w); err != nil {
		return fmt.Errorf("attendance list: %w", err)
	}

	return nil
}
