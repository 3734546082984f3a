package demodata

import (
	"time"

	"phonghop/shared/typeset"
)

// This file defines what all documents share: issuing bodies, dates and number formats.

var (
	cityIssuerLines    = []string{"ỦY BAN NHÂN DÂN", "THÀNH PHỐ HẢI LAM"}
	councilIssuerLines = []string{"HỘI ĐỒNG NHÂN DÂN", "THÀNH PHỐ HẢI LAM"}
)

const (
	documentAuthor = "UBND thành phố Hải Lam (dữ liệu mẫu)"
	committeeName  = "Ủy ban nhân dân thành phố"
	councilName    = "Hội đồng nhân dân thành phố"
)

// date2026 returns 08:00 UTC on a day of 2026.
func date2026(month time.Month, day int) time.Time {
	return time.Date(2026, month, day, 8, 0, 0, 0, time.UTC)
}

// documentOptions returns the options for an official document in portrait format.
func documentOptions(title string, date time.Time) typeset.Options {
	return typeset.Options{Title: title, Author: documentAuthor, Subject: "Tài liệu mẫu, không phải văn bản thật", Date: date}
}

// formatBillions formats an amount and its unit with non-breaking spaces.
func formatBillions(v int64) string { return typeset.Number(v) + "\u00a0tỷ\u00a0đồng" }

// formatPercentChange formats a change in per cent: "tăng 6,1%" or "giảm 0,9%".
func formatPercentChange(current, previous int64) string {
	change := float64(current-previous) * 100 / float64(previous)
	if change < 0 {
		return "giảm " + typeset.FormatDecimal(-change, 1) + "%"
	}
	return "tăng " + typeset.FormatDecimal(change, 1) + "%"
}

// budgetRows returns table rows with these columns: row number, name, 2026 budget, 2026 estimate, 2027 budget and
// comparison.
func budgetRows(lines []budgetLine) []typeset.Row {
	var rows []typeset.Row
	for i, l := range lines {
		rows = append(rows, budgetRow(typeset.Number(int64(i+1)), l, ""))
	}
	return rows
}

func budgetRow(number string, l budgetLine, style string) typeset.Row {
	row := typeset.Row{Style: style, Cells: []string{
		number, l.name, typeset.Number(l.budget2026), typeset.Number(l.expected2026), typeset.Number(l.budget2027), typeset.FormatPercent(l.budget2027, l.expected2026),
	}}
	if style == "B" {
		row.Fill = typeset.GroupFill()
	}
	return row
}

func renameBudgetLine(name string, l budgetLine) budgetLine { l.name = name; return l }

func budgetTable(size float64) typeset.Table {
	return typeset.Table{Size: size, Columns: []typeset.Column{
		{Title: "STT", Width: 11, Align: "C"}, {Title: "Nội dung", Width: 56},
		{Title: "Dự toán năm 2026", Width: 21, Align: "R"}, {Title: "Ước thực hiện 2026", Width: 23, Align: "R"},
		{Title: "Dự toán năm 2027", Width: 21, Align: "R"}, {Title: "So sánh DT 2027 với ước 2026", Width: 27, Align: "R"},
	}}
}

// writeAmountUnitNote writes the unit of a table's amounts directly above it.
func writeAmountUnitNote(doc *typeset.Doc, unit string) {
	const minSpace = 45 // room for the table's heading and a few rows
	doc.EnsureSpace(minSpace)
	doc.Paragraph("Đơn vị tính: "+unit, typeset.ParagraphStyle{Style: "I", Align: "R", Size: 12, After: 0.8})
}
