package generator

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/officialdocs/decree30"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Statistics contains the data for the statistics of a period, which can be written as an official report or as an
// Excel workbook. Both say what they cover and how they count.
type Statistics struct {
	protocol.Statistics
	// Office supplies the issuer, the recipients and the time zone. Of its Meeting, only the body counts.
	Office MeetingData
	// Requester is the name of the person whose meetings are counted, unless all are. BodyName and UnitName are empty unless
	// the query selects a body or a unit.
	Requester, BodyName, UnitName string
}

// statisticsSection is one topic: a section of the report, and a sheet of the workbook if it has rows.
type statisticsSection struct {
	title, sheet string
	summary      []string
	// method says how the figures are counted.
	method  string
	columns []decree30.Column // without the row number
	// rows has cells of type string, int, percent or time.Time.
	rows [][]any
}

// percent is a share from 0 to 100, with one decimal place.
type percent float64

// percentOf rounds to one decimal place, but gives 0 or 100 only if that is exact. whole must be positive.
func percentOf(part, whole int) percent {
	return percent(protocol.Share{Part: part, Whole: whole}.Rounded(1000)) / 10
}

// noFigure stands in a table for a figure that was not recorded, or has nothing to be computed from.
const noFigure = "–"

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

// String formats the share in Vietnamese, such as "93,3%".
func (p percent) String() string {
	return strings.Replace(strconv.FormatFloat(float64(p), 'f', -1, 64), ".", ",", 1) + "%"
}

// formatNumber formats a number that is not negative, with a dot between thousands.
func formatNumber(n int) string {
	if n < 1000 {
		return strconv.Itoa(n)
	}
	return fmt.Sprintf("%s.%03d", formatNumber(n/1000), n%1000)
}

func formatMinutes(minutes int) string {
	switch {
	case minutes < 60:
		return fmt.Sprintf("%d phút", minutes)
	case minutes%60 == 0:
		return formatNumber(minutes/60) + " giờ"
	}
	return fmt.Sprintf("%s giờ %d phút", formatNumber(minutes/60), minutes%60)
}

// sentence is like fmt.Sprintf, but formats each int with formatNumber, for the verb %s.
func sentence(format string, values ...any) string {
	formatted := slices.Clone(values)
	for i, v := range values {
		if n, ok := v.(int); ok {
			formatted[i] = formatNumber(n)
		}
	}
	return fmt.Sprintf(format, formatted...)
}

// periodText ends a period that is still running on the day of the report.
func (s Statistics) periodText() string {
	until := string(s.Until)
	if today := s.At.In(s.Office.Zone).Format(time.DateOnly); today >= string(s.From) {
		until = min(until, today)
	}
	return "từ ngày " + datefmt.Day(string(s.From)) + " đến ngày " + datefmt.Day(until)
}

// scope says which meetings the figures cover, and what they leave out.
func (s Statistics) scope() []string {
	text := "Số liệu lấy từ hệ thống phòng họp lúc " + s.Office.formatDateTime(s.At) +
		", gồm các phiên họp và các đợt lấy ý kiến bằng văn bản"
	if s.BodyName != "" {
		text += " của " + s.BodyName + ","
	}
	if s.UnitName != "" {
		text += " do " + s.UnitName + " hoặc đơn vị trực thuộc chủ trì,"
	}

	whose := " mà " + s.Requester + " được phân công làm thư ký hoặc chủ tọa."
	if s.WholeOffice {
		whose = ", trong phạm vi toàn cơ quan."
	}

	out := []string{text + " kết thúc " + s.periodText() + whose}
	if s.Unfinished > 0 {
		out = append(out, sentence("Không tính %s phiên họp đã khai mạc nhưng chưa bế mạc trên hệ thống.", s.Unfinished))
	}

	if s.RestrictedItems > 0 {
		out = append(out, sentence(
			"Không tính tài liệu, phát biểu, biểu quyết và nhiệm vụ của %s nội dung có thành phần hạn chế.",
			s.RestrictedItems,
		))
	}

	return out
}

func (s Statistics) sections() []statisticsSection {
	return []statisticsSection{s.meetingSection(), s.attendanceSection(), s.speechSection(), s.voteSection(), s.opinionSection(),
		s.pollSection(), s.documentSection(), s.taskSection()}
}

// Document returns the report in the Decree 30/2020 format. Its number and date are left to be filled in.
func (s Statistics) Document() decree30.Document {
	office := s.Office
	out := decree30.Document{
		Title:    "Báo cáo thống kê hoạt động họp " + s.periodText(),
		Author:   office.Room,
		Created:  s.At.In(office.Zone),
		FontSize: 13,
		Kind:     "BÁO CÁO",
		Subject:  []string{"Thống kê hoạt động họp", s.periodText()},
	}

	out.Body = decree30.Paragraphs(strings.Join(s.scope(), "\n"))
	for i, section := range s.sections() {
		out.Body = append(out.Body, decree30.Heading{Text: fmt.Sprintf("%d. %s", i+1, section.title), Level: 1})
		out.Body = append(out.Body, decree30.Paragraphs(strings.Join(section.summary, "\n"))...)
		if len(section.rows) > 0 {
			out.Body = append(out.Body,
				decree30.Text{Runs: []decree30.Run{{Text: "Cách tính: " + section.method, Italic: true}}},
				section.table(),
			)
		}
	}

	out.Body = append(out.Body, decree30.Paragraph("Trên đây là số liệu thống kê hoạt động họp "+s.periodText()+"./."))
	return office.issue(official.Report, out, time.Time{})
}

func (s statisticsSection) table() decree30.Table {
	out := decree30.Table{Columns: append([]decree30.Column{{Title: "STT", Width: 13, Center: true}}, s.columns...)}
	for i, row := range s.rows {
		cells := []string{strconv.Itoa(i + 1)}
		for _, cell := range row {
			if day, ok := cell.(time.Time); ok {
				cell = datefmt.Date(day)
			}
			cells = append(cells, sentence("%s", cell))
		}
		out.Rows = append(out.Rows, cells)
	}

	return out
}

// statisticsColumns returns text columns that share the free width, followed by centred columns of the given width.
func statisticsColumns(texts []string, numberWidth float64, numbers ...string) (out []decree30.Column) {
	const tableWidth = 149 // millimetres, without the row number
	for _, title := range texts {
		out = append(out, decree30.Column{Title: title, Width: (tableWidth - numberWidth*float64(len(numbers))) / float64(len(texts))})
	}
	for _, title := range numbers {
		out = append(out, decree30.Column{Title: title, Width: numberWidth, Center: true})
	}
	return out
}

// noFigures says that there is nothing of a kind. Other meetings of the office may have some.
func noFigures(what string) string { return "Trong phạm vi thống kê không có " + what + "." }

var personColumnTitles = []string{"Họ và tên", "Chức vụ"}

func (s Statistics) meetingSection() statisticsSection {
	out := statisticsSection{
		title:   "Số phiên họp và thời gian họp",
		sheet:   "Phiên họp",
		summary: []string{noFigures("phiên họp nào đã bế mạc")},
		method: "phiên họp được tính vào ngày kết thúc buổi họp cuối cùng. Thời gian họp tính từ lúc khai mạc đến lúc kết thúc từng buổi trên hệ thống, trừ giờ giải lao đã ghi. " +
			"Dấu “–”: có buổi ngắn hơn 5 phút hoặc dài hơn 12 giờ, nên coi là không ghi được thời gian.",
		columns: statisticsColumns([]string{"Phiên họp"}, 24, "Ngày kết thúc", "Số buổi", "Thời gian (phút)"),
	}
	if t := s.Total; t.Meetings > 0 {
		out.summary[0] = sentence("Đã tổ chức %s phiên họp với %s buổi họp.", t.Meetings, t.Sittings)
		if n := t.TimedMeetings; n > 0 {
			out.summary[0] += sentence(
				" Tổng thời gian họp là %s, bình quân %s mỗi phiên.",
				formatMinutes(t.Minutes),
				formatMinutes((t.Minutes+n/2)/n),
			)
		}

		if untimed := t.Meetings - t.TimedMeetings; untimed > 0 {
			out.summary[0] += sentence(" Không tính thời gian của %s phiên họp không ghi được thời gian.", untimed)
		}
	}

	if s.Cancelled > 0 {
		out.summary = append(out.summary, sentence("Có %s phiên họp dự kiến trong kỳ đã bị hủy.", s.Cancelled))
	}

	for _, m := range s.Meetings {
		out.rows = append(out.rows, []any{cmp.Or(m.Title, "Phiên họp có thành phần hạn chế"), m.Ended.In(s.Office.Zone), m.Sittings,
			ifKnown(m.TimedMeetings > 0, m.Minutes)})
	}

	return out
}

func (s Statistics) attendanceSection() statisticsSection {
	out := statisticsSection{
		title:   "Thành viên dự họp",
		sheet:   "Dự họp",
		summary: []string{noFigures("số liệu về thành viên dự họp")},
		method: "theo danh sách điểm danh của từng buổi. Có mặt là dự ít nhất một phần buổi họp, kể cả qua điện thoại; số buổi đến muộn nằm trong số buổi có mặt. " +
			"Đến muộn là đến sau cả giờ mời họp và giờ khai mạc. Thành viên cử người dự thay được tính là vắng. Vắng khác là vắng không ghi lý do. " +
			"Buổi mà thành viên chưa được điểm danh không tính là có mặt hay vắng, " +
			"trừ khi biên bản do hệ thống lập đã được ban hành và buổi đó có quá nửa số thành viên dự (khi đó tính là vắng). " +
			"Dấu “–”: chưa được điểm danh buổi nào.",
		columns: statisticsColumns(
			personColumnTitles, 13, "Số buổi", "Có mặt", "Đến muộn", "Vắng có lý do", "Vắng khác", "Chưa điểm danh",
			"Tỷ lệ có mặt",
		),
	}

	out.columns[len(out.columns)-1].Width = 16
	late, excused := 0, 0
	for _, p := range s.People {
		if p.Sittings+p.Unrecorded > 0 {
			late += p.Late
			excused += p.Excused
			out.rows = append(out.rows,
				[]any{p.Name, p.Position, p.Sittings + p.Unrecorded, p.Attended, p.Late, p.Excused, p.OtherAbsences(),
					p.Unrecorded, shareCell(p.Attendance())},
			)
		}
	}

	switch t := s.Total; {
	case t.Attendance().IsKnown():
		out.summary[0] = sentence("Thành viên có mặt %s/%s lượt (%s)", t.Attended, t.Expected, percentOf(t.Attended, t.Expected)) +
			includingCount(late, "lượt đến muộn") + "."
		if absent := t.Expected - t.Attended; absent > 0 {
			out.summary[0] += sentence(" Vắng %s lượt", absent) + includingCount(excused, "lượt có lý do") + "."
		}
		if t.Unrecorded > 0 {
			out.summary[0] += sentence(" Không tính %s lượt chưa điểm danh.", t.Unrecorded)
		}
	case t.Unrecorded > 0:
		out.summary[0] = sentence(
			"Không tính được tỷ lệ có mặt, vì %s/%s lượt thành viên chưa được điểm danh.",
			t.Unrecorded,
			t.Unrecorded+t.Expected,
		)
	}

	return out
}

// includingCount returns the clause "of which n …", or "" if n is 0.
func includingCount(n int, what string) string {
	if n == 0 {
		return ""
	}
	return sentence(", trong đó %s %s", n, what)
}

func (s Statistics) speechSection() statisticsSection {
	out := statisticsSection{
		title:   "Phát biểu",
		sheet:   "Phát biểu",
		summary: []string{noFigures("lượt phát biểu nào được ghi nhận")},
		method:  "chỉ tính các lượt được mời phát biểu trên hệ thống, từ lúc được mời đến lúc lượt đó được kết thúc trên hệ thống. Thời gian làm tròn đến phút.",
		columns: statisticsColumns(personColumnTitles, 24, "Số lượt", "Thời gian (phút)"),
	}

	speeches, seconds := 0, 0
	for _, p := range s.People {
		if p.Speeches > 0 {
			speeches += p.Speeches
			seconds += p.SpeakingSeconds
			out.rows = append(out.rows, []any{p.Name, p.Position, p.Speeches, (p.SpeakingSeconds + 30) / 60})
		}
	}

	if speeches > 0 {
		total := formatMinutes((seconds + 30) / 60)
		if seconds < 30 {
			total = "dưới 1 phút"
		}
		out.summary[0] = sentence("Hệ thống ghi nhận %s lượt phát biểu của %s người, tổng thời gian %s.", speeches, len(out.rows), total)
		if silent := s.Total.Meetings - s.Total.MeetingsWithSpeeches; silent > 0 {
			out.summary[0] += sentence(" Có %s phiên họp không ghi nhận phát biểu trên hệ thống.", silent)
		}
	}

	return out
}

// voteSummary words the counts of votes, whose noun is what. The remark follows them, if there are any.
func voteSummary(c protocol.VoteCounts, what, remark string) (out []string) {
	var parts []string
	for i, n := range []int{c.Passed, c.NotPassed, c.NonBinding} {
		if n > 0 {
			parts = append(parts, sentence(
				"%s %s",
				n,
				[]string{"được thông qua", "không được thông qua hoặc chưa đủ điều kiện quyết định", "chỉ để tham khảo"}[i],
			))
		}
	}

	if len(parts) > 0 {
		out = append(out, sentence("Có %s %s công khai đã công bố kết quả, trong đó %s.", c.Open(), what, strings.Join(parts, "; ")))
	}

	if c.Secret > 0 {
		out = append(out, sentence(
			"Có %s %s bằng phiếu kín đã công bố kết quả; báo cáo này không thống kê kết quả và người bỏ phiếu.",
			c.Secret,
			what,
		))
	}

	if len(out) == 0 {
		return []string{noFigures(what + " nào đã công bố kết quả")}
	}

	out[len(out)-1] += remark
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

func (s Statistics) voteSection() statisticsSection {
	const repeats = " Vấn đề được đưa ra lại trong cùng một nội dung họp chỉ tính lần cuối; bầu cử tính từng vòng."
	return statisticsSection{
		title:   "Biểu quyết tại phiên họp",
		sheet:   "Biểu quyết",
		summary: voteSummary(s.Votes, "cuộc biểu quyết", repeats),
		method: "bảng chỉ gồm các cuộc biểu quyết tán thành hoặc không tán thành có ghi tên từng người trên hệ thống. " +
			"Lựa chọn khác gồm không biểu quyết, phiếu trắng và ý kiến khác. Không gửi phiếu gồm cả trường hợp vắng mặt.",
		columns: statisticsColumns(personColumnTitles, 17, "Tán thành", "Không tán thành", "Lựa chọn khác", "Không gửi phiếu"),
		rows:    s.ballotRows(func(p protocol.PersonFigures) protocol.BallotCounts { return p.Votes }),
	}
}

func (s Statistics) opinionSection() statisticsSection {
	return statisticsSection{
		title:   "Lấy ý kiến bằng văn bản",
		sheet:   "Lấy ý kiến",
		summary: voteSummary(s.Opinions, "vấn đề lấy ý kiến", ""),
		method: "mỗi câu hỏi là một vấn đề. Bảng chỉ gồm các câu hỏi đồng ý hoặc không đồng ý có ghi tên từng người trên hệ thống. " +
			"Không tính người đã thôi tham gia mà chưa trả lời.",
		columns: statisticsColumns(personColumnTitles, 17, "Đồng ý", "Không đồng ý", "Ý kiến khác", "Không trả lời"),
		rows:    s.ballotRows(func(p protocol.PersonFigures) protocol.BallotCounts { return p.Opinions }),
	}
}

func (s Statistics) pollSection() statisticsSection {
	out := statisticsSection{
		title:   "Các đợt lấy ý kiến",
		sheet:   "Đợt lấy ý kiến",
		summary: []string{noFigures("đợt lấy ý kiến nào đã kết thúc")},
		method:  "chỉ tính các phiếu trả lời trước khi kết thúc đợt lấy ý kiến.",
		columns: statisticsColumns([]string{"Nội dung"}, 24, "Ngày kết thúc", "Số phiếu gửi", "Số phiếu trả lời"),
	}

	for _, p := range s.Polls {
		out.summary[0] = sentence("Có %s đợt lấy ý kiến đã kết thúc.", len(s.Polls))
		out.rows = append(out.rows, []any{
			p.Title,
			p.Ended.In(s.Office.Zone),
			ifKnown(p.Asked > 0, p.Asked),
			ifKnown(p.Asked > 0, p.Answered),
		})
	}

	return out
}

func unitLabel(u protocol.UnitFigures) string {
	if u.Unit == "" {
		return "Chưa ghi đơn vị"
	}
	return u.Unit
}

func (s Statistics) documentSection() statisticsSection {
	out := statisticsSection{
		title:   "Tài liệu họp",
		sheet:   "Tài liệu",
		summary: []string{noFigures("tài liệu họp nào")},
		method: sentence(
			"tài liệu muộn là tài liệu có bản đầu tiên được đưa vào chương trình họp trên hệ thống sau thời hạn %s ngày làm việc trước ngày khai mạc "+
				"(%s ngày làm việc đối với phiên họp đột xuất, bất thường); đây không phải là ngày đơn vị gửi tài liệu cho văn phòng. Không tính tài liệu bổ sung sau khi bế mạc.",
			meeting.RegularDocumentLeadDays,
			meeting.ExtraordinaryDocumentLeadDays,
		),
		columns: statisticsColumns([]string{"Đơn vị chuẩn bị nội dung"}, 24, "Số tài liệu", "Tài liệu muộn", "Tỷ lệ muộn"),
	}
	if u := s.UnitTotal; u.Documents > 0 {
		out.summary = []string{
			sentence(
				"Có %s tài liệu với %s trang; %s tài liệu được đưa vào chương trình họp muộn (%s).",
				u.Documents,
				s.Total.Pages,
				u.LateDocuments,
				percentOf(u.LateDocuments, u.Documents),
			),
			sentence(
				"Ước tính không phải in %s trang. Số này bằng số trang bản mới nhất của từng tài liệu nhân với số người dự họp được xem tài liệu đó, "+
					"với giả định mỗi người cần một bản in; hệ thống không biết số trang thực tế đã in. "+
					"Không tính phiên họp có từ một nửa số lượt thành viên trở lên chưa được điểm danh.",
				s.Total.PagesNotPrinted,
			),
		}
		if s.Total.PagesNotPrinted == 0 {
			out.summary[1] = "Không ước tính được số trang không phải in, vì các phiên họp có tài liệu chưa điểm danh đủ."
		}
	}

	for _, u := range s.Units {
		if u.Documents > 0 {
			out.rows = append(out.rows, []any{unitLabel(u), u.Documents, u.LateDocuments, percentOf(u.LateDocuments, u.Documents)})
		}
	}

	return out
}

func (s Statistics) taskSection() statisticsSection {
	out := statisticsSection{
		title:   "Nhiệm vụ được giao",
		sheet:   "Nhiệm vụ",
		summary: []string{noFigures("nhiệm vụ nào được ghi nhận")},
		method: "tình trạng tại thời điểm lấy số liệu, theo hạn hiện hành (kể cả hạn đã được gia hạn). Hoàn thành là đã được người giao xác nhận; " +
			"ngày hoàn thành là ngày báo cáo hoàn thành, hoặc ngày xác nhận nếu không có báo cáo. " +
			"Tỷ lệ đúng hạn chỉ tính các nhiệm vụ có hạn đã hoàn thành hoặc đã quá hạn; dấu “–” là chưa có nhiệm vụ nào như vậy. " +
			"Không tính nhiệm vụ đã thu hồi và các phần việc tách ra từ một nhiệm vụ khác.",
		columns: statisticsColumns([]string{"Đơn vị của người chủ trì"}, 16, "Được giao", "Hoàn thành đúng hạn", "Hoàn thành muộn",
			"Hoàn thành, không có hạn", "Chưa xác nhận, quá hạn", "Chưa xác nhận, không quá hạn", "Tỷ lệ đúng hạn"),
	}
	if u := s.UnitTotal; u.Tasks() > 0 {
		out.summary[0] = sentence("Có %s nhiệm vụ được giao: %s đã hoàn thành%s; %s chưa được xác nhận hoàn thành%s.",
			u.Tasks(), u.TasksOnTime+u.TasksLate+u.TasksUndated, includingCount(u.TasksLate, "hoàn thành muộn"),
			u.TasksOverdue+u.TasksOpen, includingCount(u.TasksOverdue, "quá hạn"))

		rate := "Chưa tính tỷ lệ đúng hạn, vì chưa có nhiệm vụ có hạn nào đã hoàn thành hoặc quá hạn."
		if due := u.OnTime(); due.IsKnown() {
			rate = sentence(
				"Trong %s nhiệm vụ có hạn đã hoàn thành hoặc quá hạn, có %s hoàn thành đúng hạn (%s).",
				due.Whole,
				due.Part,
				shareCell(due),
			)
		}

		out.summary = append(out.summary, rate)
	}

	for _, u := range s.Units {
		if u.Tasks() > 0 {
			out.rows = append(out.rows,
				[]any{unitLabel(u), u.Tasks(), u.TasksOnTime, u.TasksLate, u.TasksUndated, u.TasksOverdue, u.TasksOpen,
					shareCell(u.OnTime())},
			)
		}
	}

	return out
}
