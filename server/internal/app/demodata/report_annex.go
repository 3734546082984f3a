package demodata

import (
	"math/rand/v2"

	"phonghop/shared/typeset"
)

// reportTables writes the tables of the first annex.
func reportTables(d *typeset.Doc) {
	d.CenterTitle(0, "PHỤ LỤC I", "MỘT SỐ CHỈ TIÊU CHỦ YẾU")
	unitNote(d, "như ghi trong bảng")
	d.DrawTable(typeset.Table{Size: 12, NumberColumns: true, Columns: []typeset.Column{
		{Title: "STT", Width: 12, Align: "C"}, {Title: "Chỉ tiêu", Width: 74}, {Title: "Đơn vị", Width: 26, Align: "C"},
		{Title: "11 tháng năm 2026", Width: 30, Align: "R"}, {Title: "So với cùng kỳ", Width: 26, Align: "R"},
	}}, indicatorRows())
	all := sumLines(append([]budgetLine{customsRevenue}, domesticRevenue...))
	d.CenterTitle(1, "Bảng 2. Thu ngân sách nhà nước trên địa bàn")
	unitNote(d, "tỷ đồng")
	d.DrawTable(budgetTable(12), append([]typeset.Row{budgetRow("", withName("TỔNG THU", all), "B")}, append(budgetRows(domesticRevenue), budgetRow("13", customsRevenue, ""))...))
	d.CenterTitle(1, "Bảng 3. Kết quả theo tháng")
	s := d.StartTable(typeset.Table{Size: 12, Zebra: true, Columns: []typeset.Column{
		{Title: "Tháng", Width: 16, Align: "C"}, {Title: "Thu ngân sách (tỷ đồng)", Width: 26, Align: "R"}, {Title: "Bán lẻ, dịch vụ (tỷ đồng)", Width: 26, Align: "R"},
		{Title: "Xuất khẩu (triệu USD)", Width: 26, Align: "R"}, {Title: "Khách du lịch (nghìn lượt)", Width: 27, Align: "R"},
		{Title: "Sản xuất công nghiệp (%)", Width: 27, Align: "R"}, {Title: "Giải ngân lũy kế (%)", Width: 24, Align: "R"},
	}})
	for i, m := range months {
		s.Row(typeset.Row{Cells: []string{
			m, typeset.Decimal(monthlyRevenue[i], 0), typeset.Decimal(monthlyRetail[i], 0), typeset.Decimal(monthlyExport[i], 0),
			typeset.Decimal(monthlyTourists[i], 0), typeset.Decimal(monthlyIndustrialGrowth[i], 1), typeset.Decimal(disbursed[i], 1),
		}})
	}
	s.Row(typeset.Row{Style: "B", Fill: typeset.GroupFill(), Cells: []string{
		"Cộng", typeset.Number(total(monthlyRevenue)), typeset.Number(total(monthlyRetail)), typeset.Number(total(monthlyExport)),
		typeset.Number(total(monthlyTourists)), typeset.Decimal(industrialGrowth, 1), typeset.Decimal(disbursed[10], 1),
	}})
	s.End()
}

func indicatorRows() []typeset.Row {
	var rows []typeset.Row
	for i, r := range [][4]string{
		{"Tốc độ tăng GRDP (ước cả năm)", "%", typeset.Decimal(growth[5], 1), "-"},
		{"Chỉ số sản xuất công nghiệp", "%", typeset.Decimal(industrialGrowth, 1), "tăng 1,3 điểm"},
		{"Tổng mức bán lẻ và doanh thu dịch vụ", "tỷ đồng", typeset.Number(total(monthlyRetail)), "112,6%"},
		{"Kim ngạch xuất khẩu", "triệu USD", typeset.Number(total(monthlyExport)), "114,3%"},
		{"Kim ngạch nhập khẩu", "triệu USD", typeset.Number(total(monthlyImport)), "111,8%"},
		{"Lượt khách du lịch", "nghìn lượt", typeset.Number(total(monthlyTourists)), "118,2%"},
		{"Thu ngân sách nhà nước trên địa bàn", "tỷ đồng", typeset.Number(total(monthlyRevenue)), "109,4%"},
		{"Giải ngân vốn đầu tư công (đến ngày 20/11)", "tỷ đồng", typeset.Number(investmentDisbursed), "tăng 6,3 điểm"},
		{"Doanh nghiệp thành lập mới", "doanh nghiệp", typeset.Number(newCompanies), "115,8%"},
		{"Vốn đầu tư trực tiếp nước ngoài", "triệu USD", typeset.Number(foreignCapital), "121,0%"},
		{"Dân số trung bình", "người", typeset.Number(population), "101,2%"},
		{"Tỷ lệ bao phủ bảo hiểm y tế", "%", "96,1", "tăng 0,6 điểm"},
		{"Tỷ lệ hồ sơ trực tuyến toàn trình", "%", "81,3", "tăng 12,5 điểm"},
	} {
		rows = append(rows, typeset.Row{Cells: append([]string{typeset.Number(int64(i + 1))}, r[:]...)})
	}
	return rows
}

// communeFigures holds one commune's figures for the report.
type communeFigures struct {
	unit                       commune
	revenue, plan              int64 // millions
	files, late                int64
	households, shops, percent int64
}

// allCommuneFigures generates the figures of all communes. Their revenue adds up to the shared revenue.
func allCommuneFigures() []communeFigures {
	const sharedRevenue = 3_864_500 // millions: the revenue shared with the commune level
	r := newRandom(1126)
	units := communes()
	revenue := apportion(sharedRevenue/10, weights(units))
	out := make([]communeFigures, len(units))
	for i, u := range units {
		l := communeFigures{unit: u, revenue: revenue[i] * 10, files: u.people/2 + int64(r.IntN(3000)), percent: 62 + int64(r.IntN(35))}
		l.plan = l.revenue * 1000 / int64(880+r.IntN(190)) / 10 * 10
		l.late = l.files * int64(8+r.IntN(50)) / 1000
		l.households, l.shops = u.people*10/37, u.people/int64(16+r.IntN(14))
		out[i] = l
	}
	return out
}

// reportCommunes writes the second annex: a page for each unit.
func reportCommunes(d *typeset.Doc) {
	d.CenterTitle(0, "PHỤ LỤC II", "TÌNH HÌNH TẠI CÁC PHƯỜNG, XÃ, ĐẶC KHU")
	r := newRandom(3031)
	for i, l := range allCommuneFigures() {
		communePage(d, r, i+1, l)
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

func communePage(d *typeset.Doc, r *rand.Rand, number int, l communeFigures) {
	if number > 1 {
		d.NewPage()
	}
	name := l.unit.fullName()
	d.Section(typeset.Number(int64(number))+". "+l.unit.capitalisedName(), 1)
	d.Text(l.unit.capitalisedName() + " có " + typeset.Number(l.unit.people) + " người, " + typeset.Number(l.households) + " hộ. Thu ngân sách được phân cấp 11 tháng đạt " +
		typeset.Number(l.revenue) + " triệu đồng, bằng " + typeset.Percent(l.revenue, l.plan) + " dự toán; giải ngân vốn đầu tư do địa phương quản lý đạt " +
		typeset.Number(l.percent) + "% kế hoạch. Bộ phận phục vụ hành chính công tiếp nhận " + typeset.Number(l.files) + " hồ sơ, trả đúng hạn " +
		typeset.Percent(l.files-l.late, l.files) + ".")
	d.DrawTable(typeset.Table{Size: 12, Columns: []typeset.Column{
		{Title: "Thu ngân sách (triệu đồng)", Width: 30, Align: "C"}, {Title: "Dự toán (triệu đồng)", Width: 30, Align: "C"},
		{Title: "Hồ sơ tiếp nhận", Width: 26, Align: "C"}, {Title: "Hồ sơ quá hạn", Width: 26, Align: "C"},
		{Title: "Hộ kinh doanh", Width: 26, Align: "C"}, {Title: "Giải ngân (%)", Width: 24, Align: "C"},
	}}, []typeset.Row{{Cells: []string{
		typeset.Number(l.revenue), typeset.Number(l.plan), typeset.Number(l.files), typeset.Number(l.late), typeset.Number(l.shops), typeset.Number(l.percent),
	}}})
	order := r.Perm(len(themeTexts))
	for _, i := range order[:4] {
		d.Text(capitalise(insertName(themeTexts[i], name)))
	}
	d.Text(pick(r, difficultyTexts))
	filesChart(d, r, l)
	d.Text(insertName(pick(r, planTexts), name))
}

// filesChart charts a commune's administrative cases by month.
func filesChart(d *typeset.Doc, r *rand.Rand, l communeFigures) {
	weight := make([]float64, len(months))
	for i := range weight {
		weight[i] = 0.8 + 0.4*r.Float64()
	}
	parts := apportion(l.files, weight)
	values := make([]float64, len(parts))
	for i, v := range parts {
		values[i] = float64(v)
	}
	d.Space(2)
	d.BarChart(typeset.Chart{
		Title: "Hồ sơ thủ tục hành chính tiếp nhận theo tháng, " + l.unit.fullName(), Unit: "hồ sơ", Labels: months, ShowValues: true, Height: 66,
		Series: []typeset.Series{series("Hồ sơ tiếp nhận", 11, values)},
	})
	d.Space(3)
}

var planTexts = []string{
	"Trong tháng 12, %s tập trung hoàn thành dự toán thu, giải ngân hết số vốn được giao, rà soát hộ khó khăn để hỗ trợ dịp Tết Nguyên đán.",
	"Trong tháng 12, %s tổ chức tổng kết năm, lấy ý kiến Nhân dân về kế hoạch đầu tư công cấp xã năm 2027 và công khai kết quả tại nhà sinh hoạt cộng đồng.",
	"Trong tháng 12, %s hoàn thành số hóa hồ sơ lưu trữ, bố trí thêm điểm hướng dẫn nộp hồ sơ trực tuyến, giảm hồ sơ quá hạn xuống dưới 1%.",
	"Trong tháng 12, %s ra quân vệ sinh môi trường, chỉnh trang đường làng, ngõ phố; bảo đảm an ninh trật tự, phòng cháy, chữa cháy tại chợ và khu dân cư.",
}
