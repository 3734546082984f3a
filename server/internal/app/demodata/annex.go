package demodata

import (
	"io"
	"time"

	"phonghop/shared/typeset"
)

const millionsPerBillion = 1000

// writeBudgetAnnexPDF writes the budget tables on landscape A4 and A3 pages.
func writeBudgetAnnexPDF(w io.Writer) error {
	date := date2026(time.November, 18)
	opt := documentOptions("Phụ lục: Các biểu dự toán ngân sách năm 2027", date)
	opt.Landscape, opt.BodySize = true, 13
	opt.Margins = [4]float64{20, 16, 16, 20}
	d := typeset.New(opt)
	writeAnnexHeading(d, "01", "DỰ TOÁN THU NGÂN SÁCH NHÀ NƯỚC TRÊN ĐỊA BÀN NĂM 2027")
	all, inner := sumLines(append([]budgetLine{customsRevenue}, domesticRevenue...)), sumLines(domesticRevenue)
	rows := []typeset.Row{budgetRow("", renameBudgetLine("TỔNG THU TRÊN ĐỊA BÀN", all), "B"), budgetRow("A", renameBudgetLine("Thu nội địa", inner), "B")}
	rows = append(rows, budgetRows(domesticRevenue)...)
	d.DrawTable(wideBudgetTable(), append(rows, budgetRow("B", customsRevenue, "B")))
	writeAnnexTable(d, "02", "CÂN ĐỐI THU, CHI NGÂN SÁCH ĐỊA PHƯƠNG NĂM 2027", budgetBalanceRows())
	writeAnnexTable(d, "03", "CHI ĐẦU TƯ PHÁT TRIỂN VÀ CHI THƯỜNG XUYÊN NĂM 2027 THEO NGUỒN, LĨNH VỰC", spendingCategoryRows())
	d.NewPageWithSize(typeset.A3, true)
	writeAgencyAnnex(d)
	d.NewPage()
	writeCommuneAnnex(d)
	return d.Write(w)
}

func writeAnnexHeading(doc *typeset.Doc, number, title string) {
	doc.AddBookmark("Biểu số "+number+". "+title, 0)
	doc.Paragraph("Biểu số "+number, typeset.ParagraphStyle{Style: "B", Align: "R", After: 1})
	doc.Paragraph(title, typeset.ParagraphStyle{Style: "B", Align: "C", After: 0.5})
	doc.Paragraph("(Kèm theo Tờ trình số 12/TTr-STC ngày 18 tháng 11 năm 2026 của Sở Tài chính)", typeset.ParagraphStyle{Style: "I", Align: "C", After: 3})
	unit := "tỷ đồng"
	if number > "03" {
		unit = "triệu đồng"
	}
	writeAmountUnitNote(doc, unit)
}

func writeAnnexTable(doc *typeset.Doc, number, title string, rows []typeset.Row) {
	doc.NewPage()
	writeAnnexHeading(doc, number, title)
	doc.DrawTable(wideBudgetTable(), rows)
}

func wideBudgetTable() typeset.Table {
	t := budgetTable(11)
	t.Columns[1].Width = 120
	t.NumberColumns = true
	return t
}

func budgetBalanceRows() []typeset.Row {
	rows := []typeset.Row{budgetRow("A", renameBudgetLine("TỔNG THU NGÂN SÁCH ĐỊA PHƯƠNG", sumLines(localRevenue)), "B")}
	rows = append(rows, budgetRows(localRevenue)...)
	rows = append(rows, budgetRow("B", renameBudgetLine("TỔNG CHI NGÂN SÁCH ĐỊA PHƯƠNG", sumLines(localSpending)), "B"))
	rows = append(rows, budgetRows(localSpending)...)
	return append(rows, budgetRow("C", renameBudgetLine("BỘI CHI NGÂN SÁCH ĐỊA PHƯƠNG", budgetLine{}), "B"))
}

func spendingCategoryRows() []typeset.Row {
	rows := []typeset.Row{budgetRow("A", renameBudgetLine("CHI ĐẦU TƯ PHÁT TRIỂN", sumLines(investmentSpending)), "B")}
	rows = append(rows, budgetRows(investmentSpending)...)
	rows = append(rows, budgetRow("B", renameBudgetLine("CHI THƯỜNG XUYÊN", sumLines(recurrentSpending)), "B"))
	return append(rows, budgetRows(recurrentSpending)...)
}

// splitAmountsAmongRows distributes the total of each table column among the rows, in proportion to the weights. The
// rows of a column add up exactly to its total. The totals in amounts are in billions of đồng, and the result is in
// millions.
func splitAmountsAmongRows(amounts []int64, rows int, weight func(row, col int) float64) [][]int64 {
	out := make([][]int64, rows)
	for i := range out {
		out[i] = make([]int64, len(amounts))
	}
	for col, amount := range amounts {
		w := make([]float64, rows)
		all := 0.0
		for row := range rows {
			w[row] = weight(row, col)
			all += w[row]
		}
		if all == 0 {
			continue
		}
		for row, v := range splitByWeight(amount*millionsPerBillion/5, w) {
			out[row][col] = v * 5
		}
	}
	return out
}

// shortCategoryTitles are the category headings for wide tables.
var shortCategoryTitles = []string{
	"Giáo dục, đào tạo và dạy nghề", "Y tế, dân số, gia đình", "Khoa học, công nghệ, chuyển đổi số", "Văn hóa, thể thao, du lịch",
	"Bảo đảm xã hội", "Hoạt động kinh tế", "Bảo vệ môi trường", "Quản lý nhà nước, đảng, đoàn thể", "Quốc phòng, an ninh", "Chi khác",
}

func writeAgencyAnnex(doc *typeset.Doc) {
	writeAnnexHeading(doc, "04", "PHÂN BỔ CHI THƯỜNG XUYÊN NGÂN SÁCH CẤP THÀNH PHỐ NĂM 2027 CHO TỪNG CƠ QUAN, ĐƠN VỊ")
	amounts := make([]int64, len(recurrentSpending))
	for i := range recurrentSpending {
		amounts[i] = recurrentSpending[i].budget2027 - communeRecurrentSpending[i]
	}
	cells := splitAmountsAmongRows(amounts, len(agencies), func(row, col int) float64 { return agencies[row].weightByCategory[col] })
	t := typeset.Table{Size: 11, NumberColumns: true, Columns: []typeset.Column{
		{Width: 11, Align: "C"}, {Width: 66}, {Width: 24, Align: "R"},
	}, Head: []typeset.HeadCell{
		{Text: "STT", RowSpan: 2}, {Text: "Cơ quan, đơn vị", Col: 1, RowSpan: 2}, {Text: "Tổng số", Col: 2, RowSpan: 2},
		{Text: "Chia theo lĩnh vực chi", Col: 3, ColSpan: len(shortCategoryTitles)}, {Text: "Thuyết minh", Col: 3 + len(shortCategoryTitles), RowSpan: 2},
	}}
	for i, f := range shortCategoryTitles {
		t.Columns = append(t.Columns, typeset.Column{Width: 23, Align: "R"})
		t.Head = append(t.Head, typeset.HeadCell{Text: f, Row: 1, Col: 3 + i})
	}
	t.Columns = append(t.Columns, typeset.Column{Width: 62})
	s := doc.StartTable(t)
	s.WriteRow(tableRowWithTotal("", "TỔNG SỐ", columnSums(cells), "", "B"))
	for i, a := range agencies {
		s.WriteRow(tableRowWithTotal(typeset.Number(int64(i+1)), a.name, cells[i], a.note, ""))
	}
	s.End()
}

func columnSums(cells [][]int64) []int64 {
	sums := make([]int64, len(cells[0]))
	for _, row := range cells {
		for i, v := range row {
			sums[i] += v
		}
	}
	return sums
}

func tableRowWithTotal(number, name string, values []int64, note, style string) typeset.Row {
	total := int64(0)
	for _, v := range values {
		total += v
	}
	row := typeset.Row{Style: style, Cells: []string{number, name, typeset.Number(total)}}
	for _, v := range values {
		text := typeset.Number(v)
		if v == 0 {
			text = "-"
		}
		row.Cells = append(row.Cells, text)
	}
	row.Cells = append(row.Cells, note)
	if style == "B" {
		row.Fill = typeset.GroupFill()
	}
	return row
}

// writeCommuneAnnex writes a table with the budget allocation of each of the 62 communes. Each column adds up to the
// budget's total for all communes.
func writeCommuneAnnex(doc *typeset.Doc) {
	writeAnnexHeading(doc, "05", "DỰ TOÁN CHI NGÂN SÁCH CẤP XÃ NĂM 2027 CHO TỪNG PHƯỜNG, XÃ, ĐẶC KHU")
	units := communes()
	heads := []string{"Chi đầu tư phát triển"}
	amounts := []int64{cityAndCommuneSpending[0][1]}
	for i, v := range communeRecurrentSpending {
		if v > 0 {
			heads, amounts = append(heads, shortCategoryTitles[i]), append(amounts, v)
		}
	}
	heads, amounts = append(heads, "Dự phòng ngân sách"), append(amounts, cityAndCommuneSpending[4][1])
	r := newRandom(505)
	cells := splitAmountsAmongRows(amounts, len(units), func(row, _ int) float64 {
		return float64(units[row].population) * (0.85 + 0.3*r.Float64())
	})
	t := typeset.Table{Size: 11, NumberColumns: true, Columns: []typeset.Column{
		{Title: "STT", Width: 11, Align: "C"}, {Title: "Phường, xã, đặc khu", Width: 46}, {Title: "Tổng số", Width: 26, Align: "R"},
	}}
	for _, h := range heads {
		t.Columns = append(t.Columns, typeset.Column{Title: h, Width: 25, Align: "R"})
	}
	t.Columns = append(t.Columns, typeset.Column{Title: "Ghi chú", Width: 34})
	s := doc.StartTable(t)
	s.WriteRow(tableRowWithTotal("", "TỔNG SỐ", columnSums(cells), "", "B"))
	for i, u := range units {
		s.WriteRow(tableRowWithTotal(typeset.Number(int64(i+1)), u.capitalisedName(), cells[i], communeNote(u), ""))
	}
	s.End()
}

func communeNote(u commune) string {
	switch u.kind {
	case "đặc khu":
		return "Áp dụng cơ chế đặc thù hải đảo"
	case "xã":
		return "Gồm hỗ trợ xây dựng nông thôn mới"
	}
	return ""
}
