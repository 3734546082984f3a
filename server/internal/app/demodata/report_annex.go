package demodata

import (
	"math/rand/v2"

	"phonghop/shared/typeset"
)

// writeReportTables writes the tables of the first annex.
func writeReportTables(doc *typeset.Doc) {
	doc.DrawCenteredHeading(0, "PHỤ LỤC I", "MỘT SỐ CHỈ TIÊU CHỦ YẾU")
	writeAmountUnitNote(doc, "như ghi trong bảng")
	doc.DrawTable(typeset.Table{Size: 12, NumberColumns: true, Columns: []typeset.Column{
		{Title: "STT", Width: 12, Align: "C"}, {Title: "Chỉ tiêu", Width: 74}, {Title: "Đơn vị", Width: 26, Align: "C"},
		{Title: "11 tháng năm 2026", Width: 30, Align: "R"}, {Title: "So với cùng kỳ", Width: 26, Align: "R"},
	}}, indicatorRows())
	all := sumLines(append([]budgetLine{customsRevenue}, domesticRevenue...))
	doc.DrawCenteredHeading(1, "Bảng 2. Thu ngân sách nhà nước trên địa bàn")
	writeAmountUnitNote(doc, "tỷ đồng")
	doc.DrawTable(budgetTable(12), append([]typeset.Row{budgetRow("", renameBudgetLine("TỔNG THU", all), "B")}, append(budgetRows(domesticRevenue), budgetRow("13", customsRevenue, ""))...))
	doc.DrawCenteredHeading(1, "Bảng 3. Kết quả theo tháng")
	s := doc.StartTable(typeset.Table{Size: 12, Zebra: true, Columns: []typeset.Column{
		{Title: "Tháng", Width: 16, Align: "C"}, {Title: "Thu ngân sách (tỷ đồng)", Width: 26, Align: "R"}, {Title: "Bán lẻ, dịch vụ (tỷ đồng)", Width: 26, Align: "R"},
		{Title: "Xuất khẩu (triệu USD)", Width: 26, Align: "R"}, {Title: "Khách du lịch (nghìn lượt)", Width: 27, Align: "R"},
		{Title: "Sản xuất công nghiệp (%)", Width: 27, Align: "R"}, {Title: "Giải ngân lũy kế (%)", Width: 24, Align: "R"},
	}})
	for i, m := range monthLabels {
		s.WriteRow(typeset.Row{Cells: []string{
			m, typeset.FormatDecimal(monthlyRevenue[i], 0), typeset.FormatDecimal(monthlyRetail[i], 0), typeset.FormatDecimal(monthlyExport[i], 0),
			typeset.FormatDecimal(monthlyTourists[i], 0), typeset.FormatDecimal(monthlyIndustrialGrowth[i], 1), typeset.FormatDecimal(monthlyDisbursedPercent[i], 1),
		}})
	}
	s.WriteRow(typeset.Row{Style: "B", Fill: typeset.GroupFill(), Cells: []string{
		"Cộng", typeset.Number(roundedSum(monthlyRevenue)), typeset.Number(roundedSum(monthlyRetail)), typeset.Number(roundedSum(monthlyExport)),
		typeset.Number(roundedSum(monthlyTourists)), typeset.FormatDecimal(industrialGrowthPercent, 1), typeset.FormatDecimal(monthlyDisbursedPercent[10], 1),
	}})
	s.End()
}

func indicatorRows() []typeset.Row {
	var rows []typeset.Row
	for i, r := range [][4]string{
		{"Tốc độ tăng GRDP (ước cả năm)", "%", typeset.FormatDecimal(yearlyGrowthPercent[5], 1), "-"},
		{"Chỉ số sản xuất công nghiệp", "%", typeset.FormatDecimal(industrialGrowthPercent, 1), "tăng 1,3 điểm"},
		{"Tổng mức bán lẻ và doanh thu dịch vụ", "tỷ đồng", typeset.Number(roundedSum(monthlyRetail)), "112,6%"},
		{"Kim ngạch xuất khẩu", "triệu USD", typeset.Number(roundedSum(monthlyExport)), "114,3%"},
		{"Kim ngạch nhập khẩu", "triệu USD", typeset.Number(roundedSum(monthlyImport)), "111,8%"},
		{"Lượt khách du lịch", "nghìn lượt", typeset.Number(roundedSum(monthlyTourists)), "118,2%"},
		{"Thu ngân sách nhà nước trên địa bàn", "tỷ đồng", typeset.Number(roundedSum(monthlyRevenue)), "109,4%"},
		{"Giải ngân vốn đầu tư công (đến ngày 20/11)", "tỷ đồng", typeset.Number(publicInvestmentPaidOut), "tăng 6,3 điểm"},
		{"Doanh nghiệp thành lập mới", "doanh nghiệp", typeset.Number(newCompanyCount), "115,8%"},
		{"Vốn đầu tư trực tiếp nước ngoài", "triệu USD", typeset.Number(foreignInvestment), "121,0%"},
		{"Dân số trung bình", "người", typeset.Number(population), "101,2%"},
		{"Tỷ lệ bao phủ bảo hiểm y tế", "%", "96,1", "tăng 0,6 điểm"},
		{"Tỷ lệ hồ sơ trực tuyến toàn trình", "%", "81,3", "tăng 12,5 điểm"},
	} {
		rows = append(rows, typeset.Row{Cells: append([]string{typeset.Number(int64(i + 1))}, r[:]...)})
	}
	return rows
}

// communeStatistics holds one commune's figures for the report.
type communeStatistics struct {
	commune                                commune
	revenue, plannedRevenue                int64 // millions
	administrativeCaseCount, lateCaseCount int64
	householdCount, shops, percent         int64
}

// allCommuneStatistics generates the figures of all communes. The sum of their revenue equals the shared-revenue line
// of the budget.
func allCommuneStatistics() []communeStatistics {
	const sharedRevenue = 3_864_500 // millions: the revenue shared with the commune level
	r := newRandom(1126)
	units := communes()
	revenue := splitByWeight(sharedRevenue/10, communeWeights(units))
	out := make([]communeStatistics, len(units))
	for i, u := range units {
		l := communeStatistics{commune: u, revenue: revenue[i] * 10, administrativeCaseCount: u.population/2 + int64(r.IntN(3000)), percent: 62 + int64(r.IntN(35))}
		l.plannedRevenue = l.revenue * 1000 / int64(880+r.IntN(190)) / 10 * 10
		l.lateCaseCount = l.administrativeCaseCount * int64(8+r.IntN(50)) / 1000
		l.householdCount, l.shops = u.population*10/37, u.population/int64(16+r.IntN(14))
		out[i] = l
	}
	return out
}

// writeCommunePages writes the second annex, which has a page for each ward or commune.
func writeCommunePages(doc *typeset.Doc) {
	doc.DrawCenteredHeading(0, "PHỤ LỤC II", "TÌNH HÌNH TẠI CÁC PHƯỜNG, XÃ, ĐẶC KHU")
	r := newRandom(3031)
	for i, l := range allCommuneStatistics() {
		writeCommunePage(doc, r, i+1, l)
	}
}

var (
	themeTexts = []string{
		"UBND %s đã tập trung chỉ đạo chỉnh trang các tuyến đường chính, xử lý dứt điểm tình trạng lấn chiếm vỉa hè và vận động các hộ kinh doanh ký cam kết giữ gìn trật tự đô thị.",
		"Công tác giải phóng mặt bằng tại %s có chuyển biến rõ nét; phần lớn các hộ đã nhận tiền và bàn giao đất, các trường hợp còn lại đang được vận động, giải thích chính sách.",
		"Trong tháng, %s đã tổ chức các buổi đối thoại với Nhân dân về môi trường, thoát nước và an toàn giao thông; ý kiến được phân công giải quyết và thông báo kết quả công khai.",
		"%s đẩy mạnh phong trào học tập kỹ năng số; các tổ công nghệ số cộng đồng hướng dẫn người cao tuổi sử dụng dịch vụ công trực tuyến tại nhà sinh hoạt cộng đồng.",
		"Hoạt động thương mại, dịch vụ trên địa bàn %s phát triển ổn định; các tuyến phố chuyên doanh được sắp xếp lại, doanh thu của hộ kinh doanh tăng so với cùng kỳ.",
		"%s chủ động phương án phòng, chống ngập, sạt lở; kiểm tra hệ thống cống, rãnh, chuẩn bị vật tư, lực lượng tại chỗ và địa điểm sơ tán khi có bão, triều cường.",
	}
	difficultyTexts = []string{
		"Khó khăn chính là thiếu công chức chuyên môn về xây dựng, đất đai; đề nghị Sở Nội vụ tiếp tục biệt phái cán bộ trong năm 2027.",
		"Khó khăn chính là trường học quá tải tại các khu dân cư mới; đề nghị ưu tiên vốn bổ sung phòng học.",
		"Khó khăn chính là hệ thống thoát nước xuống cấp, thường ngập khi mưa lớn kết hợp triều cường; đề nghị sớm khởi công dự án cải tạo.",
		"Khó khăn chính là một số dự án treo kéo dài ảnh hưởng đời sống người dân; đề nghị rà soát, điều chỉnh quy hoạch.",
		"Khó khăn chính là trụ sở làm việc phân tán ở hai địa điểm; đề nghị bố trí kinh phí sửa chữa để tập trung một nơi.",
		"Khó khăn chính là đường nội bộ khu dân cư hẹp, xe cứu hỏa khó tiếp cận; đề nghị hỗ trợ mở rộng theo cơ chế Nhà nước và Nhân dân cùng làm.",
	}
)

func writeCommunePage(doc *typeset.Doc, rng *rand.Rand, number int, figures communeStatistics) {
	if number > 1 {
		doc.NewPage()
	}
	name := figures.commune.fullName()
	doc.Section(typeset.Number(int64(number))+". "+figures.commune.capitalisedName(), 1)
	doc.Text(figures.commune.capitalisedName() + " có " + typeset.Number(figures.commune.population) + " người, " + typeset.Number(figures.householdCount) + " hộ. Thu ngân sách được phân cấp 11 tháng đạt " +
		typeset.Number(figures.revenue) + " triệu đồng, bằng " + typeset.FormatPercent(figures.revenue, figures.plannedRevenue) + " dự toán; giải ngân vốn đầu tư do địa phương quản lý đạt " +
		typeset.Number(figures.percent) + "% kế hoạch. Bộ phận phục vụ hành chính công tiếp nhận " + typeset.Number(figures.administrativeCaseCount) + " hồ sơ, trả đúng hạn " +
		typeset.FormatPercent(figures.administrativeCaseCount-figures.lateCaseCount, figures.administrativeCaseCount) + ".")
	doc.DrawTable(typeset.Table{Size: 12, Columns: []typeset.Column{
		{Title: "Thu ngân sách (triệu đồng)", Width: 30, Align: "C"}, {Title: "Dự toán (triệu đồng)", Width: 30, Align: "C"},
		{Title: "Hồ sơ tiếp nhận", Width: 26, Align: "C"}, {Title: "Hồ sơ quá hạn", Width: 26, Align: "C"},
		{Title: "Hộ kinh doanh", Width: 26, Align: "C"}, {Title: "Giải ngân (%)", Width: 24, Align: "C"},
	}}, []typeset.Row{{Cells: []string{
		typeset.Number(figures.revenue), typeset.Number(figures.plannedRevenue), typeset.Number(figures.administrativeCaseCount), typeset.Number(figures.lateCaseCount), typeset.Number(figures.shops), typeset.Number(figures.percent),
	}}})
	order := rng.Perm(len(themeTexts))
	for _, i := range order[:4] {
		doc.Text(capitalise(replacePlaceholderWithName(themeTexts[i], name)))
	}
	doc.Text(pickRandom(rng, difficultyTexts))
	drawAdministrativeCasesChart(doc, rng, figures)
	doc.Text(replacePlaceholderWithName(pickRandom(rng, planTexts), name))
}

// drawAdministrativeCasesChart charts a commune's administrative cases by month.
func drawAdministrativeCasesChart(doc *typeset.Doc, rng *rand.Rand, figures communeStatistics) {
	weight := make([]float64, len(monthLabels))
	for i := range weight {
		weight[i] = 0.8 + 0.4*rng.Float64()
	}
	parts := splitByWeight(figures.administrativeCaseCount, weight)
	values := make([]float64, len(parts))
	for i, v := range parts {
		values[i] = float64(v)
	}
	doc.AddVerticalSpace(2)
	doc.BarChart(typeset.Chart{
		Title: "Hồ sơ thủ tục hành chính tiếp nhận theo tháng, " + figures.commune.fullName(), Unit: "hồ sơ", Labels: monthLabels, ShowValues: true, Height: 66,
		Series: []typeset.Series{chartSeries("Hồ sơ tiếp nhận", 11, values)},
	})
	doc.AddVerticalSpace(3)
}

var planTexts = []string{
	"Trong tháng 12, %s tập trung hoàn thành dự toán thu, giải ngân hết số vốn được giao, rà soát hộ khó khăn để hỗ trợ dịp Tết Nguyên đán.",
	"Trong tháng 12, %s tổ chức tổng kết năm, lấy ý kiến Nhân dân về kế hoạch đầu tư công cấp xã năm 2027 và công khai kết quả tại nhà sinh hoạt cộng đồng.",
	"Trong tháng 12, %s hoàn thành số hóa hồ sơ lưu trữ, bố trí thêm điểm hướng dẫn nộp hồ sơ trực tuyến, giảm hồ sơ quá hạn xuống dưới 1%.",
	"Trong tháng 12, %s ra quân vệ sinh môi trường, chỉnh trang đường làng, ngõ phố; bảo đảm an ninh trật tự, phòng cháy, chữa cháy tại chợ và khu dân cư.",
}
