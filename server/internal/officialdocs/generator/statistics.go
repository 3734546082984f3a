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
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Statistics contains the figures of a period, which can be written as the office's report or as an Excel workbook. It
// takes the names of bodies and units from the figures, except those of the issuer and the recipients.
type Statistics struct {
	protocol.Statistics
	// Office supplies the issuer, the recipients and the time zone. Of its Meeting, only the body counts.
	Office MeetingData
	// Requester is the person whose meetings the workbook counts, unless it counts all.
	Requester string
	// Planned holds the starts of the coming meetings that the report announces, earliest first.
	Planned []time.Time
}

const (
	// maxReportPages limits the report without its annexes.
	maxReportPages = 2
	// maxListedRows is the longest list of meetings or polls in a report on several months.
	maxListedRows = 40
)

// reportSection is a numbered section of the report.
type reportSection struct {
	title      string
	paragraphs []string
	// table has no rows if there is nothing to list. It follows the first paragraph, or stands under tableTitle in an annex.
	table      decree30.Table
	tableTitle string
}

// Document returns the office's report in the format of Decree 30/2020 (SPEC [H91]). The figures must be those of the whole
// office. Its number and date are left to be filled in. If it would not fit maxReportPages, its tables move to an annex.
func (s Statistics) Document() decree30.Document {
	sections := s.reportSections()
	short := s.report(sections, false)
	if pages, err := short.PDFWithPageCount(io.Discard); err == nil && pages-len(short.Annexes) <= maxReportPages {
		return short // the annex with the method has one page
	}
	return s.report(sections, true)
}

func (s Statistics) reportSections() []reportSection {
	out := []reportSection{s.meetingSection(), s.pollSection(), s.taskSection()}
	if work := joinSentences(s.remainingTasksText(), s.plannedMeetingsText()); work != "" {
		out = append(out, reportSection{title: "NHIỆM VỤ THỜI GIAN TỚI", paragraphs: []string{work}})
	}
	return out
}

func (s Statistics) report(sections []reportSection, hasAnnexOfTables bool) decree30.Document {
	topic := strings.ToLower(protocol.StatisticsSubject) + " " + s.periodText()
	out := decree30.Document{
		Title:    "Báo cáo " + topic,
		Author:   s.Office.Room,
		Created:  s.At.In(s.Office.Zone),
		FontSize: 13,
		Kind:     "BÁO CÁO",
		Subject:  []string{protocol.StatisticsSubject, s.periodText() + s.selectionText()},
		Body:     []decree30.Block{decree30.Paragraph(s.opening(topic))},
	}

	var tables []decree30.Block
	for i, section := range sections {
		blocks := decree30.Paragraphs(strings.Join(section.paragraphs, "\n"))
		switch {
		case len(section.table.Rows) == 0:
		case hasAnnexOfTables:
			tables = append(tables, decree30.Heading{Text: fmt.Sprintf("%d. %s", len(tables)/2+1, section.tableTitle), Level: 1})
			tables = append(tables, section.table)
		default:
			blocks[0] = decree30.Paragraph(section.paragraphs[0] + " Cụ thể như sau:")
			blocks = slices.Insert(blocks, 1, decree30.Block(section.table))
		}

		out.Body = append(out.Body, decree30.Heading{Text: romanNumeral(i+1) + ". " + section.title, Level: 1})
		out.Body = append(out.Body, blocks...)
	}

	annexes := "cách tính số liệu tại Phụ lục kèm theo"
	out.Annexes = []decree30.Annex{s.annex("Phụ lục", "CÁCH TÍNH SỐ LIỆU", s.method())}
	if len(tables) > 0 {
		annexes = "số liệu chi tiết tại Phụ lục I, cách tính tại Phụ lục II kèm theo"
		out.Annexes[0].Label = "Phụ lục II"
		out.Annexes = slices.Insert(out.Annexes, 0, s.annex("Phụ lục I", "SỐ LIỆU CHI TIẾT", tables))
	}

	out.Body = append(out.Body, decree30.Paragraph("Trên đây là báo cáo "+topic+" ("+annexes+")./."))
	return s.Office.issue(official.Report, out, time.Time{})
}

func (s Statistics) issuer() string {
	return cmp.Or(s.Office.issuerName(official.Report), s.Office.Room)
}

// annex leaves the number and the date blank. Decree 30/2020, annex I, has them filled in only on paper.
func (s Statistics) annex(label, title string, body []decree30.Block) decree30.Annex {
	head := s.Office.head(official.Report, time.Time{})
	reference := fmt.Sprintf("(Kèm theo Báo cáo số %s ngày %s tháng %[2]s năm 20%[2]s của %s)", head.Number, blank, s.issuer())
	return decree30.Annex{Label: label, Title: title, Reference: reference, Body: body}
}

func (s Statistics) opening(topic string) string {
	if s.today() <= string(s.Until) && s.calendarPeriodName() != "" {
		topic += " (tính đến ngày " + datefmt.Day(s.today()) + ")"
	}
	return s.issuer() + " báo cáo " + topic + " như sau:"
}

// selectionText names the body and the hosting unit to which the figures are limited, after a space. It is empty for all meetings.
func (s Statistics) selectionText() (out string) {
	if s.BodyName != "" {
		out = " của " + s.BodyName
	}
	if s.UnitName != "" {
		out += " (các cuộc họp, đợt lấy ý kiến do " + s.UnitName + " và đơn vị trực thuộc chủ trì)"
	}
	return out
}

func (s Statistics) today() string { return s.At.In(s.Office.Zone).Format(time.DateOnly) }

// periodText names the period. One that has no name and is still running ends on the day of the report.
func (s Statistics) periodText() string {
	until := string(s.Until)
	if today := s.today(); today >= string(s.From) {
		until = min(until, today)
	}
	return cmp.Or(s.calendarPeriodName(), "từ ngày "+datefmt.Day(s.From)+" đến ngày "+datefmt.Day(until))
}

// calendarPeriodName returns the name of a month, a quarter, a year, or its first six or nine months, or else "".
func (s Statistics) calendarPeriodName() string {
	first, _ := time.Parse(time.DateOnly, string(s.From))
	lasts := func(months int) bool {
		return first.Day() == 1 && first.AddDate(0, months, -1).Format(time.DateOnly) == string(s.Until)
	}

	month := int(first.Month())
	year := "năm " + strconv.Itoa(first.Year())
	switch {
	case lasts(1):
		return strings.TrimPrefix(datefmt.LongDate(first), "ngày 01 ")
	case lasts(3) && month%3 == 1:
		return "quý " + romanNumeral(month/3+1) + " " + year
	case month != 1:
		return ""
	case lasts(6):
		return "6 tháng đầu " + year
	case lasts(9):
		return "9 tháng đầu " + year
	case lasts(12):
		return year
	}

	return ""
}

// inPeriod returns the words with which a sentence about the period begins, such as "Trong tháng".
func (s Statistics) inPeriod() string {
	word, _, _ := strings.Cut(s.calendarPeriodName(), " ")
	if word == "tháng" || word == "quý" || word == "năm" {
		return "Trong " + word
	}
	return "Trong kỳ báo cáo"
}

// host returns the name of the office if it held all the meetings, and all of its meetings are counted. Otherwise it returns "".
func (s Statistics) host() string {
	name := s.Office.Office.Org.IssuingBody("").Name
	hasOtherBody := slices.ContainsFunc(s.Bodies, func(b protocol.BodyFigures) bool { return b.Name != "" && b.Name != name })
	if !s.WholeOffice || s.selectionText() != "" || hasOtherBody {
		return ""
	}
	return name
}

// hasHeld begins the sentence that counts the meetings.
func (s Statistics) hasHeld() string {
	if host := s.host(); host != "" {
		return s.inPeriod() + ", " + host + " đã tổ chức"
	}
	return s.inPeriod() + " có"
}

func (s Statistics) isTooLongToList(rows int) bool { return len(s.Months) > 1 && rows > maxListedRows }

func (s Statistics) meetingSection() reportSection {
	out := reportSection{title: "TỔ CHỨC HỌP", paragraphs: []string{s.meetingsText()}}
	out.tableTitle, out.table = s.meetingTable()
	for _, body := range s.Bodies {
		out.paragraphs = append(out.paragraphs, s.attendanceText(body))
	}

	out.paragraphs = append(out.paragraphs, joinSentences(s.votesText(), s.documentsText()), s.exclusionsText())
	return out
}

func (s Statistics) meetingsText() string {
	var parts []string
	for _, body := range s.Bodies {
		switch body.Name {
		case "":
			parts = append(parts, sentence("%s cuộc họp khác", body.Meetings))
		case s.host():
			parts = append(parts, sentence("%s %s", body.Meetings, inTerms(body.IsCouncil, "phiên họp")))
		default:
			parts = append(parts, sentence("%s %s của %s", body.Meetings, inTerms(body.IsCouncil, "phiên họp"), body.Name))
		}
	}

	switch {
	case s.Total.Meetings == 0:
		return s.inPeriod() + " không có cuộc họp nào được ghi nhận."
	case len(parts) > 1:
		return sentence("%s %s cuộc họp, gồm %s.", s.hasHeld(), s.Total.Meetings, joinWithAnd(parts))
	case len(parts) == 1 && s.Bodies[0].Name != "":
		return s.hasHeld() + " " + parts[0] + "."
	}

	return sentence("%s %s cuộc họp.", s.hasHeld(), s.Total.Meetings)
}

func (s Statistics) meetingTable() (title string, out decree30.Table) {
	if s.isTooLongToList(len(s.Meetings)) {
		out = reportTable("Tháng", 40, "Số cuộc họp", "Lượt thành viên dự họp")
		for _, m := range s.Months {
			attended := noFigure
			if share := m.Attendance(); share.IsKnown() {
				attended = outOf(share.Part, share.Whole)
			}
			addReportRow(&out, "Tháng "+monthLabel(m), formatNumber(m.Meetings), attended)
		}
		return "Số cuộc họp theo tháng", out
	}

	out = reportTable("Cuộc họp", 25, "Ngày họp", "Số người dự")
	for _, m := range s.Meetings {
		days := s.dateText(m.Ended)
		if first := s.dateText(m.Started); !m.Started.IsZero() && first != days {
			days = first + " - " + days
		}

		headcount := noFigure
		if m.Headcount > 0 {
			headcount = formatNumber(m.Headcount)
		}
		addReportRow(&out, meetingLabel(m), days, headcount)
	}

	return "Các cuộc họp", out
}

func (s Statistics) dateText(t time.Time) string { return datefmt.Date(t.In(s.Office.Zone)) }

func meetingLabel(m protocol.MeetingStatistics) string {
	return cmp.Or(m.Title, "Cuộc họp có thành phần hạn chế")
}

func monthLabel(m protocol.MonthFigures) string {
	year, month, _ := strings.Cut(m.Month, "-")
	return month + "/" + year
}

// attendanceText is empty for meetings without members.
func (s Statistics) attendanceText(body protocol.BodyFigures) string {
	who := inTerms(body.IsCouncil, "Thành viên ") + body.Name
	if body.Name == "" && len(s.Bodies) > 1 {
		who = "Tại các cuộc họp khác, thành viên"
	}
	who = strings.TrimSpace(who)

	switch {
	case !body.HasMembers():
		return ""
	case !body.Attendance().IsKnown():
		return sentence("%s có %s lượt chưa được điểm danh nên chưa tính tỷ lệ dự họp.",
			who, outOf(body.Unrecorded, body.Unrecorded+body.Expected))
	}

	out := sentence("%s dự họp %s lượt, đạt %s", who, outOf(body.Attended, body.Expected), percentOf(body.Attended, body.Expected))
	if body.Unrecorded > 0 {
		out += sentence(" (không kể %s lượt chưa điểm danh)", body.Unrecorded)
	}

	switch absent := body.Expected - body.Attended; absent {
	case 0:
	case body.Excused:
		out += sentence("; vắng %s lượt có lý do", absent)
	default:
		out += sentence("; vắng %s lượt", absent) + includingCount(body.Excused, "lượt có lý do")
	}

	return out + "."
}

func (s Statistics) votesText() (out string) {
	if open := s.Votes.Open(); open > 0 {
		out = sentence("Tại các cuộc họp, có %s vấn đề được biểu quyết công khai%s.", open, verdictsText(s.Votes))
	}
	if s.Votes.Secret > 0 {
		out = joinSentences(out, sentence("Có %s lần bỏ phiếu kín.", s.Votes.Secret))
	}
	return out
}

// verdictsText continues a sentence that has given the number of open votes.
func verdictsText(c protocol.VoteCounts) string {
	switch open := c.Open(); {
	case c.Passed == open && open == 1:
		return " và đã được thông qua"
	case c.Passed == open:
		return " và đều được thông qua"
	}

	return ", trong đó " + countedParts(
		counted{c.Passed, "vấn đề được thông qua"},
		counted{c.NotPassed, "vấn đề chưa được thông qua"},
		counted{c.NonBinding, "vấn đề chỉ để tham khảo"},
	)
}

func (s Statistics) documentsText() string {
	if s.UnitTotal.Documents == 0 {
		return ""
	}
	return sentence("Có %s tài liệu họp (%s trang) được cung cấp bằng bản điện tử.", s.UnitTotal.Documents, s.Total.Pages)
}

// exclusionsText tells the reader which meetings the figures lack.
func (s Statistics) exclusionsText() string {
	parts := countedParts(
		counted{s.Cancelled, "cuộc họp đã hủy"},
		counted{s.Unfinished, "cuộc họp chưa cập nhật kết quả"},
	)
	if parts == "" {
		return ""
	}
	return "Số liệu trên không bao gồm " + parts + "."
}

func (s Statistics) pollSection() reportSection {
	out := reportSection{
		title:      "LẤY Ý KIẾN BẰNG VĂN BẢN",
		paragraphs: []string{s.inPeriod() + " không có đợt lấy ý kiến nào kết thúc."},
		table:      reportTable("Nội dung", 25, "Ngày kết thúc", "Số phiếu trả lời", "Kết quả"),
		tableTitle: "Các đợt lấy ý kiến",
	}

	var replies protocol.Replies
	inPolls := 0
	for _, p := range s.Polls {
		replies.Asked += p.Asked
		replies.Answered += p.Answered
		inPolls += p.Questions.Open() + p.Questions.Secret

		answered := noFigure
		if p.Asked > 0 {
			answered = outOf(p.Answered, p.Asked)
		}
		addReportRow(&out.table, p.Title, s.dateText(p.Ended), answered, pollResultText(p.Questions))
	}

	if len(s.Polls) > 0 {
		out.paragraphs[0] = sentence("%s có %s đợt lấy ý kiến%s.", s.inPeriod(), len(s.Polls), repliesText(replies))
	}
	if s.isTooLongToList(len(s.Polls)) {
		out.table.Rows = nil
	}
	if others := s.Opinions.Open() + s.Opinions.Secret - inPolls; others > 0 {
		out.paragraphs = append(out.paragraphs, sentence("Có %s vấn đề thuộc chương trình họp được lấy ý kiến bằng văn bản.", others))
	}

	return out
}

func repliesText(r protocol.Replies) string {
	if r.Asked == 0 {
		return ""
	}
	return sentence("; nhận được %s phiếu trả lời, đạt %s", outOf(r.Answered, r.Asked), percentOf(r.Answered, r.Asked))
}

func pollResultText(c protocol.VoteCounts) string {
	switch decided := c.Passed + c.NotPassed; {
	case c.Secret > 0:
		return "Phiếu kín"
	case decided == 0:
		return "Tham khảo"
	case c.NotPassed == 0:
		return "Thông qua"
	case c.Passed == 0:
		return "Chưa thông qua"
	default:
		return fmt.Sprintf("Thông qua %d/%d vấn đề", c.Passed, decided)
	}
}

func (s Statistics) taskSection() reportSection {
	out := reportSection{
		title:      "THỰC HIỆN NHIỆM VỤ ĐƯỢC GIAO",
		paragraphs: []string{s.tasksText(), s.otherTasksText()},
		table:      reportTable("Đơn vị chủ trì", 24, "Được giao", "Đã hoàn thành", "Chưa hoàn thành", "Trong đó quá hạn"),
		tableTitle: "Nhiệm vụ theo đơn vị chủ trì",
	}

	structure := s.Office.Office.Org.On(s.Until)
	var individuals protocol.UnitFigures
	for _, u := range s.Units {
		if u.Unit == "" || u.Unit == structure.Units[structure.IssuingBody("").Unit].Name { // the office is not one of its units
			individuals = individuals.Plus(u)
		} else if u.Tasks() > 0 {
			addReportRow(&out.table, taskCells(u.Unit, u)...)
		}
	}

	if individuals.Tasks() > 0 {
		addReportRow(&out.table, taskCells("Cá nhân được giao trực tiếp", individuals)...)
	}
	if len(out.table.Rows) > 1 {
		out.table.Rows = append(out.table.Rows, append([]string{""}, taskCells("Tổng cộng", s.UnitTotal)...))
	}

	return out
}

func (s Statistics) remainingTasksText() string {
	var parts []string
	if n := s.UnitTotal.TasksOverdue + s.OtherTasks.TasksOverdue; n > 0 {
		parts = append(parts, sentence("khẩn trương hoàn thành %s nhiệm vụ đã quá hạn", n))
	}
	if n := s.UnitTotal.TasksOpen + s.OtherTasks.TasksOpen; n > 0 {
		parts = append(parts, sentence("tiếp tục thực hiện %s nhiệm vụ còn lại", n))
	}

	if len(parts) == 0 {
		return ""
	}
	return "Các đơn vị, cá nhân " + joinWithAnd(parts) + "."
}

// plannedMeetingsText omits the titles, because they could reveal the subject of a restricted item.
func (s Statistics) plannedMeetingsText() string {
	const maxDaysNamed = 3
	var days []string
	for _, start := range s.Planned {
		days = append(days, s.dateText(start))
	}

	switch days = slices.Compact(days); {
	case len(days) == 0:
		return ""
	case len(days) > maxDaysNamed:
		return sentence("Tổ chức %s cuộc họp đã có lịch, từ ngày %s đến ngày %s.", len(s.Planned), days[0], days[len(days)-1])
	}

	return sentence("Tổ chức %s cuộc họp đã có lịch vào ngày %s.", len(s.Planned), joinWithAnd(days))
}

func taskCells(name string, u protocol.UnitFigures) []string {
	pending := u.TasksOpen + u.TasksOverdue
	return []string{name, formatNumber(u.Tasks()), formatNumber(u.Tasks() - pending), formatNumber(pending), formatNumber(u.TasksOverdue)}
}

func (s Statistics) tasksText() string {
	u := s.UnitTotal
	if u.Tasks() == 0 {
		return "Không có nhiệm vụ nào được ghi nhận từ các cuộc họp, đợt lấy ý kiến " + strings.ToLower(s.inPeriod()) + "."
	}

	var parts []string
	pending := u.TasksOpen + u.TasksOverdue
	switch done := u.Tasks() - pending; done {
	case 0:
	case u.TasksOnTime:
		parts = append(parts, sentence("đã hoàn thành đúng hạn %s nhiệm vụ", done))
	default:
		parts = append(parts, sentence("đã hoàn thành %s nhiệm vụ", done)+includingCount(u.TasksLate, "nhiệm vụ trễ hạn"))
	}

	if pending > 0 {
		parts = append(parts, sentence("còn %s nhiệm vụ chưa hoàn thành", pending)+includingCount(u.TasksOverdue, "nhiệm vụ quá hạn"))
	}

	origin := "các cuộc họp"
	if len(s.Polls) > 0 {
		origin += ", đợt lấy ý kiến"
	}
	return sentence("Qua %s nêu trên, có %s nhiệm vụ được giao. Tính đến ngày %s, %s.",
		origin, u.Tasks(), datefmt.Day(s.today()), strings.Join(parts, "; "))
}

func (s Statistics) otherTasksText() string {
	u := s.OtherTasks
	if u.Tasks() == 0 {
		return ""
	}
	return sentence("Ngoài ra, còn %s nhiệm vụ được giao từ kỳ trước hoặc ngoài các cuộc họp nêu trên chưa hoàn thành%s.",
		u.Tasks(), includingCount(u.TasksOverdue, "nhiệm vụ quá hạn"))
}

// How the figures are counted. The annex of the report and the workbook share these texts.
const (
	meetingMethod = "Tính các cuộc họp đã kết thúc, kể cả cuộc họp được thư ký ghi lại sau, theo ngày họp cuối cùng trên thực tế. " +
		"Số người dự gồm tất cả những người được ghi nhận có mặt; dấu “–” là chưa đủ số liệu điểm danh."
	attendanceMethod = "Mỗi thành viên trong một buổi họp là một lượt. Dự một phần buổi họp hoặc dự qua điện thoại được tính là có mặt; " +
		"cử người dự thay được tính là vắng. Lượt chưa điểm danh chỉ tính là vắng khi biên bản do hệ thống lập đã ban hành " +
		"và buổi họp có quá nửa số thành viên dự. Không tính tỷ lệ khi từ một nửa số lượt trở lên chưa điểm danh."
	voteMethod = "Tính các vấn đề đã công bố kết quả, kể cả biểu quyết bằng giơ tay hoặc phiếu giấy. Vấn đề biểu quyết lại chỉ tính " +
		"lần cuối; bầu cử tính từng vòng. Chưa thông qua gồm cả trường hợp chưa đủ điều kiện quyết định. Bỏ phiếu kín chỉ tính số lần."
	pollMethod = "Tính các đợt đã công bố kết quả, theo ngày ngừng nhận ý kiến. Số phiếu trả lời gồm cả phiếu giấy do thư ký nhập, " +
		"tính trên số phiếu đã gửi."
	taskMethod = "Tính các nhiệm vụ giao tại những cuộc họp, đợt lấy ý kiến trong kỳ, theo đơn vị hiện chủ trì; không tính " +
		"nhiệm vụ đã thu hồi và phần việc giao lại. Nhiệm vụ khác chỉ được nêu khi chưa hoàn thành. " +
		"Nhiệm vụ hoàn thành là nhiệm vụ đã được xác nhận kết quả. " +
		"Đúng hạn hay trễ hạn được xác định theo ngày hoàn thành đã báo cáo và thời hạn sau khi gia hạn (nếu có)."
)

func (s Statistics) method() (out []decree30.Block) {
	source := "Số liệu của toàn cơ quan"
	if s.selectionText() != "" {
		source = "Số liệu" + s.selectionText()
	}
	source += " được tổng hợp từ hệ thống phòng họp không giấy lúc " + s.Office.formatDateTime(s.At) + "."
	if s.RestrictedItems > 0 {
		source += sentence(" Không tính tài liệu, kết quả biểu quyết, ý kiến và nhiệm vụ của %s nội dung có thành phần hạn chế.",
			s.RestrictedItems)
	}

	for i, entry := range [][2]string{
		{"Phạm vi", source},
		{"Cuộc họp", meetingMethod},
		{"Thành viên dự họp", attendanceMethod},
		{"Biểu quyết", voteMethod},
		{"Lấy ý kiến", pollMethod},
		{"Nhiệm vụ", taskMethod},
	} {
		out = append(out, decree30.LabeledParagraph(fmt.Sprintf("%d. %s", i+1, entry[0]), entry[1]))
	}

	return out
}

// reportTable returns a table with a row number, a text column that takes the free width, and centred columns of figureWidth
// millimetres.
func reportTable(name string, figureWidth float64, figures ...string) decree30.Table {
	const numberWidth, tableWidth = 13, 162
	out := decree30.Table{Columns: []decree30.Column{
		{Title: "STT", Width: numberWidth, Center: true},
		{Title: name, Width: tableWidth - numberWidth - figureWidth*float64(len(figures))},
	}}
	for _, title := range figures {
		out.Columns = append(out.Columns, decree30.Column{Title: title, Width: figureWidth, Center: true})
	}
	return out
}

func addReportRow(t *decree30.Table, cells ...string) {
	t.Rows = append(t.Rows, append([]string{strconv.Itoa(len(t.Rows) + 1)}, cells...))
}

// percent is a share from 0 to 100, with one decimal place.
type percent float64

// percentOf rounds to one decimal place, but gives 0 or 100 only if that is exact. whole must be positive.
func percentOf(part, whole int) percent {
	return percent(protocol.Share{Part: part, Whole: whole}.Rounded(1000)) / 10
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

// outOf returns "6/8". With leading zeros, it would read as a date.
func outOf(part, whole int) string { return formatNumber(part) + "/" + formatNumber(whole) }

// noFigure stands in a table for a figure that was not recorded, or has nothing to be computed from.
const noFigure = "–"

// sentence is like fmt.Sprintf, but formats each int for the verb %s as a clerk does: "03", "12", "1.300".
func sentence(format string, values ...any) string {
	formatted := slices.Clone(values)
	for i, v := range values {
		switch n, ok := v.(int); {
		case ok && n > 0 && n < 10:
			formatted[i] = "0" + formatNumber(n)
		case ok:
			formatted[i] = formatNumber(n)
		}
	}
	return fmt.Sprintf(format, formatted...)
}

// includingCount returns the clause "of which n …", or "" if n is 0.
func includingCount(n int, what string) string {
	if n == 0 {
		return ""
	}
	return sentence(", trong đó %s %s", n, what)
}

// counted is a number of things.
type counted struct {
	n    int
	what string
}

// countedParts lists the things of which there are any, or returns "".
func countedParts(all ...counted) string {
	var parts []string
	for _, c := range all {
		if c.n > 0 {
			parts = append(parts, sentence("%s %s", c.n, c.what))
		}
	}
	return joinWithAnd(parts)
}

// joinSentences joins two sentences, each of which may be empty.
func joinSentences(first, second string) string { return strings.TrimSpace(first + " " + second) }
