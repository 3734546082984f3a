package demodata

import (
	"io"
	"time"

	"phonghop/shared/typeset"
)

// writeMonthlyReportPDF writes the monthly report: text, charts and tables, and an annex with a page or so for every
// ward and commune.
func writeMonthlyReportPDF(w io.Writer) error {
	date := date2026(time.November, 20)
	d := typeset.New(documentOptions("Báo cáo số 215/BC-STC về kinh tế - xã hội 11 tháng năm 2026", date))
	d.DrawLetterhead(typeset.Letterhead{
		Superior: cityIssuerLines, Issuer: []string{"SỞ TÀI CHÍNH"},
		Number: "215/BC-STC", Place: CityName, Date: date,
	})
	d.Title("BÁO CÁO", "Tình hình kinh tế - xã hội, quốc phòng, an ninh tháng 11", "và 11 tháng năm 2026; nhiệm vụ, giải pháp trọng tâm tháng 12 năm 2026")
	d.Text("Thực hiện Chương trình công tác năm 2026 của " + committeeName + ", Sở Tài chính phối hợp Thống kê thành phố và các cơ quan, đơn vị tổng hợp, " +
		"báo cáo tình hình kinh tế - xã hội, quốc phòng, an ninh tháng 11 và 11 tháng năm 2026 như sau:")
	d.DrawCenteredHeading(0, "PHẦN THỨ NHẤT", "TÌNH HÌNH THÁNG 11 VÀ 11 THÁNG NĂM 2026")
	writeSections(d, economySections())
	writeSections(d, societySections())
	d.DrawCenteredHeading(0, "PHẦN THỨ HAI", "NHIỆM VỤ, GIẢI PHÁP TRỌNG TÂM THÁNG 12 NĂM 2026")
	writeSections(d, taskSections())
	d.Text("Trên đây là báo cáo tình hình kinh tế - xã hội, quốc phòng, an ninh tháng 11 và 11 tháng năm 2026, Sở Tài chính kính báo cáo " + committeeName + "./.")
	d.DrawSignatureBlock(typeset.Signature{
		Lines: []string{"GIÁM ĐỐC"}, Name: personNameByKey("trach"),
		Recipients: []string{
			"UBND thành phố (để báo cáo)", "Các thành viên UBND thành phố", "Văn phòng UBND thành phố", "Thống kê thành phố", "Lưu: VT, THQH",
		},
	})
	d.NewPage()
	writeReportTables(d)
	d.NewPage()
	writeCommunePages(d)
	return d.Write(w)
}

// section is a heading with its paragraphs and an optional chart or table.
type section struct {
	title string
	text  []string
	draw  func(*typeset.Doc)
}

func writeSections(doc *typeset.Doc, sections []section) {
	for _, s := range sections {
		doc.Section(s.title, 1)
		doc.WriteParagraphs(s.text...)
		if s.draw != nil {
			doc.AddVerticalSpace(2)
			s.draw(doc)
			doc.AddVerticalSpace(3)
		}
	}
}

func chartSeries(name string, color int, values []float64) typeset.Series {
	return typeset.Series{Name: name, Values: values, Color: typeset.Palette[color]}
}

func drawGrowthChart(doc *typeset.Doc) {
	doc.BarChart(typeset.Chart{
		Title: "Biểu đồ 1. Tốc độ tăng tổng sản phẩm trên địa bàn (GRDP)", Unit: "%", Labels: growthYears, Digits: 1, ShowValues: true,
		Series: []typeset.Series{chartSeries("Tốc độ tăng GRDP", 0, yearlyGrowthPercent)},
	})
	doc.AddVerticalSpace(4)
	doc.PieChart("Biểu đồ 2. Cơ cấu kinh tế năm 2026 (ước)", "tỷ đồng", grossProductBySector(), 11)
}

// grossProductBySector splits the city's 2026 gross regional domestic product (GRDP) among four economic sectors. Their
// shares are 5.8, 44.6, 41.9 and 7.7 per cent.
func grossProductBySector() []typeset.PieSlice {
	return []typeset.PieSlice{
		{Name: "Nông, lâm nghiệp, thủy sản", Value: grossRegionalProduct * 0.058}, {Name: "Công nghiệp, xây dựng", Value: grossRegionalProduct * 0.446},
		{Name: "Dịch vụ", Value: grossRegionalProduct * 0.419}, {Name: "Thuế sản phẩm trừ trợ cấp", Value: grossRegionalProduct * 0.077},
	}
}

func drawIndustrialGrowthChart(doc *typeset.Doc) {
	doc.LineChart(typeset.Chart{
		Title: "Biểu đồ 3. Chỉ số sản xuất công nghiệp tăng so với cùng kỳ", Unit: "%", Labels: monthLabels, Digits: 1, ShowValues: true, AxisMin: 6,
		Series: []typeset.Series{chartSeries("Mức tăng từng tháng", 4, monthlyIndustrialGrowth)},
	})
}

func drawRetailChart(doc *typeset.Doc) {
	doc.BarChart(typeset.Chart{
		Title: "Biểu đồ 4. Tổng mức bán lẻ hàng hóa và doanh thu dịch vụ", Unit: "tỷ đồng", Labels: monthLabels, ShowValues: true,
		Series: []typeset.Series{chartSeries("Theo tháng", 2, monthlyRetail)},
	})
}

func drawTradeChart(doc *typeset.Doc) {
	doc.BarChart(typeset.Chart{
		Title: "Biểu đồ 5. Kim ngạch xuất khẩu, nhập khẩu hàng hóa", Unit: "triệu USD", Labels: monthLabels,
		Series: []typeset.Series{chartSeries("Xuất khẩu", 0, monthlyExport), chartSeries("Nhập khẩu", 1, monthlyImport)},
	})
}

func drawTourismChart(doc *typeset.Doc) {
	doc.LineChart(typeset.Chart{
		Title: "Biểu đồ 6. Lượt khách du lịch theo tháng", Unit: "nghìn lượt", Labels: monthLabels, ShowValues: true,
		Series: []typeset.Series{chartSeries("Lượt khách", 5, monthlyTourists)},
	})
}

func drawRevenueChart(doc *typeset.Doc) {
	doc.BarChart(typeset.Chart{
		Title: "Biểu đồ 7. Thu ngân sách nhà nước trên địa bàn theo tháng", Unit: "tỷ đồng", Labels: monthLabels, ShowValues: true,
		Series: []typeset.Series{chartSeries("Số thu trong tháng", 0, monthlyRevenue)},
	})
	doc.AddVerticalSpace(4)
	var slices []typeset.PieSlice
	for _, l := range recurrentSpending {
		slices = append(slices, typeset.PieSlice{Name: l.name, Value: float64(l.expected2026)})
	}
	doc.PieChart("Biểu đồ 8. Cơ cấu chi thường xuyên năm 2026 (ước, tỷ đồng)", "", slices, 9)
}

func drawDisbursementChart(doc *typeset.Doc) {
	doc.LineChart(typeset.Chart{
		Title: "Biểu đồ 9. Lũy kế giải ngân vốn đầu tư công năm 2026", Unit: "% kế hoạch", Labels: monthLabels, Digits: 1, ShowValues: true,
		Series: []typeset.Series{chartSeries("Đến cuối tháng (tháng 11: đến ngày 20)", 3, monthlyDisbursedPercent)},
	})
}
