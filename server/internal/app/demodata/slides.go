package demodata

import (
	"io"
	"time"

	"phonghop/shared/typeset"
)

// slideDeck draws the 16:9 slides that present the monthly report.
type slideDeck struct {
	doc                   *typeset.Doc
	pageWidth, pageHeight float64
}

var (
	deckBlue       = typeset.Color{R: 11, G: 90, B: 143}
	deckBackground = typeset.Color{R: 247, G: 245, B: 240}
)

// writeSlidesPDF draws the slides.
func writeSlidesPDF(w io.Writer) error {
	opt := documentOptions("Trình chiếu: Tình hình kinh tế - xã hội 11 tháng năm 2026", date2026(time.November, 20))
	opt.Page, opt.Landscape, opt.Sans, opt.Unnumbered = typeset.WideSlideSize, true, true, true
	opt.Margins = [4]float64{14, 22, 12, 22}
	opt.BodySize = 20
	d := typeset.New(opt)
	k := &slideDeck{doc: d}
	k.pageWidth, k.pageHeight = d.PageSize()
	k.drawCover()
	k.drawListSlide("Nội dung trình bày", "1. Tăng trưởng và sản xuất", "2. Thương mại, xuất khẩu, du lịch", "3. Thu, chi ngân sách và đầu tư công",
		"4. Xã hội, cải cách hành chính, quốc phòng, an ninh", "5. Hạn chế và nhiệm vụ tháng 12")
	k.drawFiguresSlide("Những con số chính, 11 tháng năm 2026", [][2]string{
		{typeset.FormatDecimal(yearlyGrowthPercent[5], 1) + "%", "GRDP, ước cả năm"}, {"+" + typeset.FormatDecimal(industrialGrowthPercent, 1) + "%", "Sản xuất công nghiệp"},
		{typeset.Number(roundedSum(monthlyRevenue)), "tỷ đồng thu ngân sách"}, {typeset.FormatDecimal(monthlyDisbursedPercent[10], 1) + "%", "Giải ngân đầu tư công"},
		{typeset.Number(roundedSum(monthlyExport)), "triệu USD xuất khẩu"}, {typeset.Number(roundedSum(monthlyTourists)), "nghìn lượt khách du lịch"},
	})
	k.drawChartSlides()
	k.drawFiguresSlide("Xã hội và cải cách hành chính", [][2]string{
		{"96,1%", "Bao phủ bảo hiểm y tế"}, {"0,86%", "Tỷ lệ hộ nghèo"}, {"41.300", "lượt người có việc làm mới"},
		{"81,3%", "Hồ sơ trực tuyến toàn trình"}, {"96,8%", "Hồ sơ đúng hạn"}, {"58/62", "đơn vị cấp xã đã kết nối"},
	})
	k.drawListSlide("Hạn chế, khó khăn", "• Thu tiền sử dụng đất đạt "+typeset.FormatPercent(domesticRevenue[8].expected2026, domesticRevenue[8].budget2026)+" dự toán",
		"• 07 chủ đầu tư giải ngân dưới 50% kế hoạch", "• Thiếu 184 phòng học, 612 giáo viên ở các phường đông dân",
		"• Dữ liệu chuyên ngành chưa liên thông đến cấp xã", "• Lừa đảo qua mạng diễn biến phức tạp")
	k.drawListSlide("Nhiệm vụ trọng tâm tháng 12", "• Hoàn thiện dự toán năm 2027, trình Hội đồng nhân dân thành phố",
		"• Giải ngân trên 98% kế hoạch đến ngày 31/01/2027", "• Trình bảng giá đất áp dụng từ ngày 01/01/2027",
		"• Kết nối 04 đơn vị cấp xã còn lại", "• Chuẩn bị Tết Nguyên đán Đinh Mùi an toàn, đầm ấm")
	k.drawClosingSlide()
	return d.Write(w)
}

func (k *slideDeck) fillRect(c typeset.Color, x, y, w, h float64) {
	k.doc.Canvas().SetFillColor(c.R, c.G, c.B)
	k.doc.Canvas().Rect(x, y, w, h, "F")
}

func (k *slideDeck) setTextColour(c typeset.Color) { k.doc.Canvas().SetTextColor(c.R, c.G, c.B) }

func (k *slideDeck) drawCover() {
	white := typeset.Color{R: 255, G: 255, B: 255}
	k.fillRect(deckBlue, 0, 0, k.pageWidth, k.pageHeight)
	k.fillRect(typeset.Color{R: 224, G: 142, B: 38}, 22, 108, 60, 2)
	k.setTextColour(white)
	k.doc.DrawTextAt(22, 26, "ỦY BAN NHÂN DÂN THÀNH PHỐ HẢI LAM", "", 18)
	k.doc.DrawTextAt(22, 36, "SỞ TÀI CHÍNH", "B", 18)
	k.doc.DrawTextAt(22, 68, "Tình hình kinh tế - xã hội", "B", 44)
	k.doc.DrawTextAt(22, 88, "11 tháng năm 2026", "B", 36)
	k.doc.DrawTextAt(22, 116, "Phiên họp thường kỳ tháng 11 năm 2026", "", 20)
	k.doc.DrawTextAt(22, 160, "Người trình bày: "+personNameByKey("trach")+", Giám đốc Sở Tài chính", "", 18)
	k.setTextColour(typeset.Color{})
}

// newSlide starts a slide with its title and footer.
func (k *slideDeck) newSlide(title string) {
	k.doc.NewPage()
	k.doc.AddBookmark(title, 0)
	k.fillRect(deckBackground, 0, 0, k.pageWidth, k.pageHeight)
	k.fillRect(deckBlue, 0, 0, 7, k.pageHeight)
	k.setTextColour(deckBlue)
	k.doc.DrawTextAt(22, 12, title, "B", 30)
	k.setTextColour(typeset.Color{R: 90, G: 96, B: 104})
	k.doc.DrawTextAt(22, k.pageHeight-13, "Sở Tài chính thành phố Hải Lam", "", 12)
	k.doc.DrawTextInBox(0, k.pageHeight-13, k.pageWidth-22, typeset.Number(int64(k.doc.Pages())), "", 12, "R")
	k.setTextColour(typeset.Color{R: 30, G: 35, B: 40})
	k.doc.SetY(36)
}

func (k *slideDeck) drawListSlide(title string, lines ...string) {
	k.newSlide(title)
	k.doc.SetY(46)
	for _, line := range lines {
		k.doc.Paragraph(line, typeset.ParagraphStyle{Size: 26, Align: "L", After: 9})
	}
}

// drawFiguresSlide draws six large numbers in two rows.
func (k *slideDeck) drawFiguresSlide(title string, cells [][2]string) {
	k.newSlide(title)
	const gap, top, high = 8.0, 42.0, 58.0
	wide := (k.pageWidth - 44 - 2*gap) / 3
	for i, c := range cells {
		x, y := 22+float64(i%3)*(wide+gap), top+float64(i/3)*(high+gap)
		k.fillRect(typeset.Color{R: 255, G: 255, B: 255}, x, y, wide, high)
		k.fillRect(deckBlue, x, y, wide, 1.2)
		k.setTextColour(deckBlue)
		k.doc.DrawTextInBox(x, y+9, wide, c[0], "B", 44, "C")
		k.setTextColour(typeset.Color{R: 30, G: 35, B: 40})
		k.doc.DrawTextInBox(x, y+38, wide, c[1], "", 19, "C")
	}
}

const (
	slideChartHeight = 138.0
	slideFontSize    = 14.0
)

func (k *slideDeck) drawChartSlides() {
	k.newSlide("Tăng trưởng kinh tế")
	k.doc.BarChart(typeset.Chart{
		Title: "Tốc độ tăng GRDP", Unit: "%", Labels: growthYears, Digits: 1, ShowValues: true, Height: slideChartHeight, FontSize: slideFontSize,
		Series: []typeset.Series{chartSeries("Tốc độ tăng", 0, yearlyGrowthPercent)},
	})
	k.newSlide("Cơ cấu kinh tế năm 2026")
	k.doc.PieChart("Cơ cấu GRDP (ước)", "tỷ đồng", grossProductBySector(), 18)
	k.newSlide("Sản xuất công nghiệp")
	k.doc.LineChart(typeset.Chart{
		Title: "Chỉ số sản xuất công nghiệp so với cùng kỳ", Unit: "%", Labels: monthLabels, Digits: 1, ShowValues: true, AxisMin: 6,
		Height: slideChartHeight, FontSize: slideFontSize, Series: []typeset.Series{chartSeries("Mức tăng từng tháng", 4, monthlyIndustrialGrowth)},
	})
	k.newSlide("Xuất khẩu, nhập khẩu")
	k.doc.BarChart(typeset.Chart{
		Title: "Kim ngạch theo tháng", Unit: "triệu USD", Labels: monthLabels, Height: slideChartHeight, FontSize: slideFontSize,
		Series: []typeset.Series{chartSeries("Xuất khẩu", 0, monthlyExport), chartSeries("Nhập khẩu", 1, monthlyImport)},
	})
	k.newSlide("Thu ngân sách nhà nước trên địa bàn")
	k.doc.BarChart(typeset.Chart{
		Title: "Thu theo tháng", Unit: "tỷ đồng", Labels: monthLabels, ShowValues: true, Height: slideChartHeight, FontSize: slideFontSize,
		Series: []typeset.Series{chartSeries("Số thu", 2, monthlyRevenue)},
	})
	k.newSlide("Giải ngân vốn đầu tư công")
	k.doc.LineChart(typeset.Chart{
		Title: "Lũy kế giải ngân năm 2026 (tháng 11: đến ngày 20)", Unit: "% kế hoạch", Labels: monthLabels, Digits: 1, ShowValues: true,
		Height: slideChartHeight, FontSize: slideFontSize, Series: []typeset.Series{chartSeries("Lũy kế", 3, monthlyDisbursedPercent)},
	})
}

func (k *slideDeck) drawClosingSlide() {
	k.doc.NewPage()
	k.fillRect(deckBlue, 0, 0, k.pageWidth, k.pageHeight)
	k.setTextColour(typeset.Color{R: 255, G: 255, B: 255})
	k.doc.DrawTextInBox(0, 76, k.pageWidth, "Trân trọng cảm ơn!", "B", 46, "C")
	k.doc.DrawTextInBox(0, 106, k.pageWidth, "Kính đề nghị Ủy ban nhân dân thành phố cho ý kiến", "", 22, "C")
	k.setTextColour(typeset.Color{})
}
