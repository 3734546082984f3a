package generator

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// XLSX writes the statistics as a workbook: a sheet with the summary and the months, and one for each topic that has
// figures. No cell is treated as a formula.
func (s Statistics) XLSX(w io.Writer) error {
	sections := s.sections()
	out := newWorkbook("Tổng hợp", 14, 14, 14, 16, 18, 18, 16, 20)
	out.addTitles("THỐNG KÊ HOẠT ĐỘNG HỌP", slices.Concat([]string{s.Office.issuerName(official.Report)}, s.scope())...)
	out.addHeader([]string{
		"Tháng", "Số phiên họp", "Số buổi", "Thời gian (phút)", "Lượt thành viên đã điểm danh",
		"Lượt thành viên có mặt", "Số trang tài liệu", "Số trang không phải in (ước tính)",
	})

	for _, m := range s.Months {
		year, month, _ := strings.Cut(m.Month, "-")
		out.addRow(totalsRow(month+"/"+year, m.MeetingFigures)...)
	}

	out.addRow(totalsRow("Cộng", s.Total)...)
	out.addTitles(
		"Ghi chú",
		"Dấu “–”: không có phiên họp, hoặc phiên họp không ghi được thời gian, chưa điểm danh đủ hay không có tài liệu.",
	)

	for _, section := range sections {
		out.addTitles(section.title, section.summary...)
	}

	for _, section := range sections {
		if len(section.rows) > 0 {
			section.addSheet(out, s.periodText())
		}
	}

	if err := out.write(w); err != nil {
		return fmt.Errorf("statistics: %w", err)
	}

	return nil
}

func totalsRow(label string, f protocol.MeetingFigures) []any {
	hasRollCall := f.Attendance().IsKnown()
	return []any{label, f.Meetings, f.Sittings, ifKnown(f.TimedMeetings > 0, f.Minutes), ifKnown(hasRollCall, f.Expected),
		ifKnown(hasRollCall, f.Attended), f.Pages, ifKnown(f.PagesNotPrinted > 0, f.PagesNotPrinted)}
}

func (s statisticsSection) addSheet(out *workbook, period string) {
	titles := []string{"STT"}
	widths := []float64{6}
	for _, c := range s.columns {
		width := 40.0
		if c.Center {
			width = 14
		}
		titles = append(titles, c.Title)
		widths = append(widths, width)
	}

	out.addSheet(s.sheet, widths...)
	out.addTitles(s.title+" "+period, append(slices.Clip(s.summary), "Cách tính: "+s.method)...)
	out.addHeader(titles)

	for i, row := range s.rows {
		out.addRow(append([]any{i + 1}, row...)...)
	}
}
