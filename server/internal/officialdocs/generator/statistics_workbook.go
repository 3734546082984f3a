package generator

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// statisticsSheet is a sheet of the workbook with one table.
type statisticsSheet struct {
	name, title string
	// method says how the figures are counted.
	method string
	// texts are the titles of the wide columns after the row number, and figures those of the other columns.
	texts, figures []string
	// rows has cells of type string, int, percent or time.Time.
	rows [][]any
}

// XLSX writes the statistics as a workbook: a sheet with the months and the sentences of the report, and one for each topic that
// has figures. No cell is treated as a formula.
func (s Statistics) XLSX(w io.Writer) error {
	out := newWorkbook("Tổng hợp", 14, 14, 14, 16, 18, 18, 16, 20)
	out.addTitles("THỐNG KÊ HOẠT ĐỘNG HỌP", s.ownerText(), s.scopeText(), "Số liệu lấy lúc "+s.Office.formatDateTime(s.At))
	out.addHeader([]string{
		"Tháng", "Số phiên họp", "Số buổi", "Thời gian (phút)", "Lượt thành viên đã điểm danh",
		"Lượt thành viên có mặt", "Số trang tài liệu", "Số trang không phải in (ước tính)",
	})

	for _, m := range s.Months {
		out.addRow(totalsRow(monthLabel(m), m.MeetingFigures)...)
	}

	out.addRow(totalsRow("Cộng", s.Total)...)
	out.addTitles(
		"Ghi chú",
		"Dấu “–”: không có phiên họp, hoặc phiên họp không ghi được thời gian, chưa điểm danh đủ hay không có tài liệu.",
		"Số trang không phải in bằng số trang tài liệu nhân với số người dự họp được xem; hệ thống không biết số trang thực tế đã in.",
	)

	if s.RestrictedItems > 0 {
		out.addTitles(sentence("Không kể %s nội dung có thành phần hạn chế.", s.RestrictedItems))
	}

	for _, section := range s.reportSections() {
		out.addTitles(section.title, slices.DeleteFunc(section.paragraphs, func(p string) bool { return p == "" })...)
	}

	for _, sheet := range []statisticsSheet{
		s.meetingSheet(), s.attendanceSheet(), s.speechSheet(), s.voteSheet(),
		s.opinionSheet(), s.pollSheet(), s.documentSheet(), s.taskSheet(),
	} {
		if len(sheet.rows) > 0 {
			sheet.addTo(out, s.ownerText(), s.scopeText())
		}
	}

	if err := out.write(w); err != nil {
		return fmt.Errorf("statistics: %w", err)
	}

	return nil
}

// ownerText says whose figures these are. Only those of the whole office stand under its name.
func (s Statistics) ownerText() string {
	if s.WholeOffice {
		return s.issuer()
	}
	return "Chỉ gồm các phiên họp và đợt lấy ý kiến mà " + s.Requester + " làm thư ký hoặc chủ tọa; không phải số liệu của toàn cơ quan"
}

func (s Statistics) scopeText() string { return capitalize(s.periodText()) + s.selectionText() }

func totalsRow(label string, f protocol.MeetingFigures) []any {
	hasRollCall := f.Attendance().IsKnown()
	return []any{label, f.Meetings, f.Sittings, ifKnown(f.TimedMeetings > 0, f.Minutes), ifKnown(hasRollCall, f.Expected),
		ifKnown(hasRollCall, f.Attended), f.Pages, ifKnown(f.PagesNotPrinted > 0, f.PagesNotPrinted)}
}

func (s statisticsSheet) addTo(out *workbook, scope ...string) {
	widths := slices.Concat([]float64{6}, slices.Repeat([]float64{40}, len(s.texts)), slices.Repeat([]float64{14}, len(s.figures)))
	out.addSheet(s.name, widths...)
	out.addTitles(s.title, append(scope, "Cách tính: "+s.method)...)
	out.addHeader(slices.Concat([]string{"STT"}, s.texts, s.figures))

	for i, row := range s.rows {
		out.addRow(append([]any{i + 1}, row...)...)
	}
}

// ifKnown returns a cell with the figure, or with noFigure.
func ifKnown(isKnown bool, figure any) any {
	if !isKnown {
		return noFigure
	}
	return figure
}

func shareCell(s protocol.Share) any {
	if !s.IsKnown() {
		return noFigure
	}
	return percentOf(s.Part, s.Whole)
}

var personColumnTitles = []string{"Họ và tên", "Chức vụ"}

func (s Statistics) meetingSheet() statisticsSheet {
	out := statisticsSheet{
		name:  "Phiên họp",
		title: "Số phiên họp và thời gian họp",
		method: meetingMethod + " Thời gian họp không gồm giờ giải lao đã ghi; " +
			"không tính thời gian của phiên họp không ghi giờ, có buổi ngắn hơn 5 phút hoặc dài hơn 12 giờ.",
		texts:   []string{"Phiên họp"},
		figures: []string{"Ngày kết thúc", "Số buổi", "Thời gian (phút)", "Số người dự"},
	}

	for _, m := range s.Meetings {
		out.rows = append(out.rows, []any{meetingLabel(m), m.Ended.In(s.Office.Zone), m.Sittings,
			ifKnown(m.TimedMeetings > 0, m.Minutes), ifKnown(m.Headcount > 0, m.Headcount)})
	}

	return out
}

func (s Statistics) attendanceSheet() statisticsSheet {
	out := statisticsSheet{
		name:  "Dự họp",
		title: "Thành viên dự họp",
		method: attendanceMethod + " Đến muộn là đến sau cả giờ mời họp và giờ khai mạc, và nằm trong số buổi có mặt. " +
			"Vắng khác là vắng không ghi lý do. Dấu “–”: chưa được điểm danh buổi nào.",
		texts:   personColumnTitles,
		figures: []string{"Số buổi", "Có mặt", "Đến muộn", "Vắng có lý do", "Vắng khác", "Chưa điểm danh", "Tỷ lệ có mặt"},
	}

	for _, p := range s.People {
		if p.Sittings+p.Unrecorded > 0 {
			out.rows = append(out.rows, []any{p.Name, p.Position, p.Sittings + p.Unrecorded, p.Attended, p.Late, p.Excused,
				p.OtherAbsences(), p.Unrecorded, shareCell(p.Attendance())})
		}
	}

	return out
}

func (s Statistics) speechSheet() statisticsSheet {
	out := statisticsSheet{
		name:    "Phát biểu",
		title:   "Phát biểu",
		method:  "Chỉ tính các lượt được mời phát biểu trên hệ thống, đến lúc lượt đó được kết thúc. Thời gian làm tròn đến phút.",
		texts:   personColumnTitles,
		figures: []string{"Số lượt", "Thời gian (phút)"},
	}

	for _, p := range s.People {
		if p.Speeches > 0 {
			out.rows = append(out.rows, []any{p.Name, p.Position, p.Speeches, (p.SpeakingSeconds + 30) / 60})
		}
	}

	return out
}

func (s Statistics) ballotRows(counts func(protocol.PersonFigures) protocol.BallotCounts) (rows [][]any) {
	for _, p := range s.People {
		if c := counts(p); c.Total() > 0 {
			rows = append(rows, []any{p.Name, p.Position, c.For, c.Against, c.Other, c.NotCast})
		}
	}
	return rows
}

func (s Statistics) voteSheet() statisticsSheet {
	return statisticsSheet{
		name:  "Biểu quyết",
		title: "Biểu quyết tại phiên họp",
		method: "Bảng chỉ gồm các cuộc biểu quyết tán thành hoặc không tán thành có ghi tên từng người trên hệ thống. " +
			"Lựa chọn khác gồm không biểu quyết, phiếu trắng và ý kiến khác. Không gửi phiếu gồm cả trường hợp vắng mặt.",
		texts:   personColumnTitles,
		figures: []string{"Tán thành", "Không tán thành", "Lựa chọn khác", "Không gửi phiếu"},
		rows:    s.ballotRows(func(p protocol.PersonFigures) protocol.BallotCounts { return p.Votes }),
	}
}

func (s Statistics) opinionSheet() statisticsSheet {
	return statisticsSheet{
		name:  "Lấy ý kiến",
		title: "Lấy ý kiến bằng văn bản",
		method: "Mỗi câu hỏi là một vấn đề. Bảng chỉ gồm các câu hỏi đồng ý hoặc không đồng ý có ghi tên từng người trên hệ thống. " +
			"Không tính người đã thôi tham gia mà chưa trả lời.",
		texts:   personColumnTitles,
		figures: []string{"Đồng ý", "Không đồng ý", "Ý kiến khác", "Không trả lời"},
		rows:    s.ballotRows(func(p protocol.PersonFigures) protocol.BallotCounts { return p.Opinions }),
	}
}

func (s Statistics) pollSheet() statisticsSheet {
	out := statisticsSheet{
		name:    "Đợt lấy ý kiến",
		title:   "Các đợt lấy ý kiến",
		method:  pollMethod,
		texts:   []string{"Nội dung"},
		figures: []string{"Ngày kết thúc", "Số phiếu gửi", "Số phiếu trả lời", "Kết quả"},
	}

	for _, p := range s.Polls {
		out.rows = append(out.rows, []any{p.Title, p.Ended.In(s.Office.Zone), ifKnown(p.Asked > 0, p.Asked),
			ifKnown(p.Asked > 0, p.Answered), pollResultText(p.Questions)})
	}

	return out
}

func unitLabel(u protocol.UnitFigures) string { return cmp.Or(u.Unit, "Chưa ghi đơn vị") }

func (s Statistics) documentSheet() statisticsSheet {
	out := statisticsSheet{
		name:  "Tài liệu",
		title: "Tài liệu họp",
		method: sentence(
			"Tài liệu muộn là tài liệu có bản đầu tiên được đưa vào chương trình họp trên hệ thống sau thời hạn %s ngày làm việc "+
				"trước ngày khai mạc (%s ngày làm việc đối với phiên họp đột xuất, bất thường); đây không phải là ngày đơn vị gửi "+
				"tài liệu cho văn phòng. Không tính tài liệu bổ sung sau khi họp xong.",
			meeting.RegularDocumentLeadDays,
			meeting.ExtraordinaryDocumentLeadDays,
		),
		texts:   []string{"Đơn vị chuẩn bị nội dung"},
		figures: []string{"Số tài liệu", "Tài liệu muộn", "Tỷ lệ muộn"},
	}

	for _, u := range s.Units {
		if u.Documents > 0 {
			out.rows = append(out.rows, []any{unitLabel(u), u.Documents, u.LateDocuments, percentOf(u.LateDocuments, u.Documents)})
		}
	}

	return out
}

func (s Statistics) taskSheet() statisticsSheet {
	out := statisticsSheet{
		name:  "Nhiệm vụ",
		title: "Nhiệm vụ được giao",
		method: taskMethod +
			" Tỷ lệ đúng hạn chỉ tính các nhiệm vụ có hạn đã hoàn thành hoặc đã quá hạn; dấu “–” là chưa có nhiệm vụ nào như vậy.",
		texts: []string{"Đơn vị của người chủ trì"},
		figures: []string{"Được giao", "Hoàn thành đúng hạn", "Hoàn thành muộn", "Hoàn thành, không có hạn",
			"Chưa xác nhận, quá hạn", "Chưa xác nhận, không quá hạn", "Tỷ lệ đúng hạn"},
	}

	for _, u := range s.Units {
		if u.Tasks() > 0 {
			out.rows = append(out.rows, []any{unitLabel(u), u.Tasks(), u.TasksOnTime, u.TasksLate, u.TasksUndated, u.TasksOverdue,
				u.TasksOpen, shareCell(u.OnTime())})
		}
	}

	return out
}
