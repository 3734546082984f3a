package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"phonghop/shared/domain/official"
)

// XLSX writes the statistics as a workbook: a sheet with the summary and the months, and one for each topic that has
// figures. No cell is treated as a formula.
func (s Statistics) XLSX(w io.Writer) error {
	sections := s.sections()
	out := newWorkbook("Tổng hợp", 14, 14, 14, 16, 18, 18, 16, 20)
	out.addTitles("THỐNG KÊ HOẠT ĐỘNG HỌP", slices.Concat([]string{s.Office.issuerName(official.Report)}, s.scope())...)
	out.addHeader([]string{"Tháng", "Số phiên họp", "Số buổi", "Thời gian (phút)", "Lượt thành viên được triệu tập", "Lượt thành viên có mặt", "Số trang tài liệu", "Số trang không phải in (ước tính)"})
	for _, m := range s.Months {
		year, month, _ := strings.Cut(m.Month, "-")
		out.addRow(month+"/"+year, m.Meetings, m.Sittings, m.Minutes, m.Expected, m.Attended, m.Pages, m.PagesNotPrinted)
	}
	t := s.Total
	out.addRow("Cộng", t.Meetings, t.Sittings, t.Minutes, t.Expected, t.Attended, t.Pages, t.PagesNotPrinted)
	out.rows++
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

func (s statisticsSection) addSheet(out *workbook, period string) {
	titles, widths := []string{"STT"}, []float64{6}
	for _, c := range s.columns {
		width := 40.0
		if c.Center {
			width = 14
		}
		titles, widths = append(titles, c.Title), append(widths, width)
	}
	out.addSheet(s.sheet, widths...)
	out.addTitles(s.title+" "+period, append(slices.Clip(s.summary), "Cách tính: "+s.method)...)
	out.addHeader(titles)
	for i, row := range s.rows {
		out.addRow(append([]any{i + 1}, row...)...)
	}
}
