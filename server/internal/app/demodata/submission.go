package demodata

import (
	"io"
	"time"

	"phonghop/shared/typeset"
)

// writeBudgetProposalPDF writes the finance department's budget submission.
func writeBudgetProposalPDF(w io.Writer) error {
	date := date2026(time.November, 18)
	d := typeset.New(documentOptions("Tờ trình số 12/TTr-STC về dự toán ngân sách năm 2027", date))
	d.DrawLetterhead(typeset.Letterhead{
		Superior: cityIssuerLines, Issuer: []string{"SỞ TÀI CHÍNH"},
		Number: "12/TTr-STC", Place: CityName, Date: date,
	})
	d.AddBookmark("Tờ trình số 12/TTr-STC", 0)
	d.Title("TỜ TRÌNH", "Về dự toán ngân sách địa phương và phương án phân bổ", "ngân sách cấp thành phố năm 2027")
	d.DrawAddressee(committeeName + ".")
	writeBudgetProposalLegalBasis(d)
	writeCurrentYearBudgetReview(d)
	writeProposedRevenueSection(d)
	writeProposedSpendingSection(d)
	writeBudgetImplementationMeasures(d)
	writeBudgetApprovalRequest(d)
	d.DrawSignatureBlock(typeset.Signature{
		Lines: []string{"GIÁM ĐỐC"}, Name: personNameByKey("trach"),
		Recipients: []string{
			"Như trên", "Chủ tịch, các Phó Chủ tịch UBND thành phố (để báo cáo)",
			"Văn phòng UBND thành phố", "Các sở: Nội vụ, Tư pháp, Xây dựng (để phối hợp)",
			"Thuế thành phố", "Lưu: VT, QLNS",
		},
	})
	return d.Write(w)
}

func writeBudgetProposalLegalBasis(doc *typeset.Doc) {
	doc.WriteParagraphs(
		"Căn cứ Luật Tổ chức chính quyền địa phương số 72/2025/QH15; Luật Ngân sách nhà nước số 89/2025/QH15; Luật Đầu tư công số 58/2024/QH15; " +
			"Nghị định số 314/2025/NĐ-CP ngày 08 tháng 12 năm 2025 của Chính phủ về Quy chế làm việc mẫu của Ủy ban nhân dân tỉnh, thành phố; " +
			"trên cơ sở số dự kiến giao của cơ quan có thẩm quyền ở Trung ương và kết quả thảo luận dự toán với các sở, ban, ngành, " +
			"Ủy ban nhân dân 62 phường, xã, đặc khu từ ngày 05 đến ngày 16 tháng 10 năm 2026, Sở Tài chính kính trình " + committeeName +
			" dự toán ngân sách địa phương và phương án phân bổ ngân sách cấp thành phố năm 2027 như sau:",
	)
	doc.Section("I. SỰ CẦN THIẾT VÀ QUÁ TRÌNH XÂY DỰNG", 1)
	doc.WriteParagraphs(
		"Năm 2027 là năm thứ hai thực hiện Kế hoạch phát triển kinh tế - xã hội 5 năm 2026 - 2030 và là năm đầu của việc phân cấp nguồn thu, "+
			"nhiệm vụ chi ổn định giữa ngân sách cấp thành phố và ngân sách cấp xã theo mô hình chính quyền địa phương hai cấp. "+
			"Việc quyết định dự toán đúng thời hạn là điều kiện để các đơn vị phân bổ, giao dự toán trước ngày 31 tháng 12 năm 2026 "+
			"và triển khai nhiệm vụ ngay từ ngày đầu năm.",
		"Sở Tài chính đã hướng dẫn các đơn vị lập dự toán (Công văn số 2164/STC-QLNS ngày 10 tháng 7 năm 2026), tổng hợp nhu cầu, "+
			"tổ chức thảo luận với "+typeset.Number(int64(len(agencies)))+" đơn vị dự toán cấp I và 62 phường, xã, đặc khu; lấy ý kiến các thành viên "+committeeName+
			" bằng văn bản. Đến ngày 13 tháng 11 năm 2026 có 19/19 thành viên trả lời, trong đó 16 ý kiến thống nhất toàn bộ, "+
			"03 ý kiến thống nhất và đề nghị làm rõ thêm về nguồn thu tiền sử dụng đất, mức chi cho chuyển đổi số và kinh phí bảo trì trường học. "+
			"Các ý kiến đã được tiếp thu, giải trình tại bảng tổng hợp kèm theo hồ sơ.",
	)
}

func writeCurrentYearBudgetReview(doc *typeset.Doc) {
	inner, all := sumLines(domesticRevenue), sumLines(append([]budgetLine{customsRevenue}, domesticRevenue...))
	eleven := roundedSum(monthlyRevenue)
	doc.Section("II. ĐÁNH GIÁ THỰC HIỆN DỰ TOÁN NGÂN SÁCH NĂM 2026", 1)
	doc.Section("1. Thu ngân sách nhà nước trên địa bàn", 2)
	doc.WriteParagraphs(
		"Thu ngân sách nhà nước trên địa bàn 11 tháng đạt "+formatBillions(eleven)+", bằng "+typeset.FormatPercent(eleven, all.budget2026)+
			" dự toán. Ước thực hiện cả năm là "+formatBillions(all.expected2026)+", bằng "+typeset.FormatPercent(all.expected2026, all.budget2026)+" dự toán "+
			councilName+" giao ("+formatBillions(all.budget2026)+"), trong đó:",
		"a) Thu nội địa ước đạt "+formatBillions(inner.expected2026)+", bằng "+typeset.FormatPercent(inner.expected2026, inner.budget2026)+
			" dự toán. Có "+formatCountOfLinesReachingTarget(domesticRevenue)+" khoản thu đạt và vượt dự toán; các khoản có quy mô lớn như thu từ khu vực ngoài quốc doanh, "+
			"khu vực có vốn đầu tư nước ngoài và thuế thu nhập cá nhân đều tăng nhờ sản xuất công nghiệp, thương mại và dịch vụ phục hồi tốt.",
		"b) Thu tiền sử dụng đất ước đạt "+formatBillions(domesticRevenue[8].expected2026)+", bằng "+typeset.FormatPercent(domesticRevenue[8].expected2026, domesticRevenue[8].budget2026)+
			" dự toán do hai khu đất tại phường Vọng Hải và phường Bến Lam phải điều chỉnh quy hoạch phân khu trước khi đấu giá.",
		"c) Thu từ hoạt động xuất khẩu, nhập khẩu ước đạt "+formatBillions(customsRevenue.expected2026)+", bằng "+
			typeset.FormatPercent(customsRevenue.expected2026, customsRevenue.budget2026)+" dự toán.",
	)
	doc.Section("2. Chi ngân sách địa phương", 2)
	s := sumLines(localSpending)
	doc.WriteParagraphs(
		"Tổng chi ngân sách địa phương ước thực hiện " + formatBillions(s.expected2026) + ", bằng " + typeset.FormatPercent(s.expected2026, s.budget2026) +
			" dự toán. Chi đầu tư phát triển ước " + formatBillions(localSpending[0].expected2026) + ", bằng " +
			typeset.FormatPercent(localSpending[0].expected2026, localSpending[0].budget2026) + " dự toán; đến ngày 20 tháng 11 năm 2026 đã giải ngân " +
			formatBillions(publicInvestmentPaidOut) + ", đạt " + typeset.FormatPercent(publicInvestmentPaidOut, localSpending[0].budget2026) + " kế hoạch. Chi thường xuyên ước " +
			formatBillions(localSpending[1].expected2026) + ", bằng " + typeset.FormatPercent(localSpending[1].expected2026, localSpending[1].budget2026) +
			" dự toán, bảo đảm đầy đủ các chế độ, chính sách đã ban hành, nhất là chính sách cho cán bộ, công chức sau sắp xếp bộ máy và an sinh xã hội.",
	)
	doc.Section("3. Hạn chế và nguyên nhân", 2)
	doc.WriteParagraphs(
		"Tiến độ giải ngân vốn đầu tư công 6 tháng đầu năm còn chậm (34,8%), tập trung ở các dự án vướng giải phóng mặt bằng; " +
			"một số đơn vị cấp xã mới thành lập còn lúng túng trong thẩm định dự toán, quyết toán; nợ thuế khó thu chiếm 4,6% tổng thu nội địa. " +
			"Nguyên nhân chủ yếu là quy trình phối hợp giữa các cơ quan sau sắp xếp chưa thông suốt, cơ sở dữ liệu về đất đai và tài sản công " +
			"chưa được chuẩn hóa đầy đủ.",
	)
}

func writeProposedRevenueSection(doc *typeset.Doc) {
	inner, all := sumLines(domesticRevenue), sumLines(append([]budgetLine{customsRevenue}, domesticRevenue...))
	doc.Section("III. DỰ TOÁN NGÂN SÁCH NHÀ NƯỚC NĂM 2027", 1)
	doc.Section("1. Dự toán thu ngân sách nhà nước trên địa bàn", 2)
	doc.WriteParagraphs(
		"Tổng thu ngân sách nhà nước trên địa bàn năm 2027 là **" + formatBillions(all.budget2027) + "**, " + formatPercentChange(all.budget2027, all.expected2026) +
			" so với ước thực hiện năm 2026; trong đó thu nội địa " + formatBillions(inner.budget2027) + " (" + formatPercentChange(inner.budget2027, inner.expected2026) + "), " +
			"thu từ hoạt động xuất khẩu, nhập khẩu " + formatBillions(customsRevenue.budget2027) + " (" + formatPercentChange(customsRevenue.budget2027, customsRevenue.expected2026) + "). " +
			"Không kể tiền sử dụng đất và xổ số kiến thiết, thu nội địa " +
			formatPercentChange(inner.budget2027-domesticRevenue[8].budget2027-domesticRevenue[10].budget2027, inner.expected2026-domesticRevenue[8].expected2026-domesticRevenue[10].expected2026) +
			", phù hợp với mức tăng trưởng kinh tế dự kiến 10,5% và yêu cầu chống thất thu.",
	)
	writeAmountUnitNote(doc, "tỷ đồng")
	rows := []typeset.Row{budgetRow("", renameBudgetLine("TỔNG THU TRÊN ĐỊA BÀN", all), "B"), budgetRow("A", renameBudgetLine("Thu nội địa", inner), "B")}
	rows = append(rows, budgetRows(domesticRevenue)...)
	rows = append(rows, budgetRow("B", customsRevenue, "B"))
	doc.DrawTable(budgetTable(12), rows)
	doc.Section("2. Thu ngân sách địa phương", 2)
	local := sumLines(localRevenue)
	doc.Text("Thu cân đối ngân sách địa phương năm 2027 là **" + formatBillions(local.budget2027) + "**, gồm: thu được hưởng theo phân cấp " +
		formatBillions(localRevenue[0].budget2027) + ", thu bổ sung có mục tiêu từ ngân sách trung ương " + formatBillions(localRevenue[1].budget2027) +
		", thu chuyển nguồn cải cách tiền lương " + formatBillions(localRevenue[2].budget2027) + ".")
}

func writeProposedSpendingSection(doc *typeset.Doc) {
	s := sumLines(localSpending)
	doc.Section("3. Dự toán chi ngân sách địa phương", 2)
	doc.Text("Tổng chi ngân sách địa phương năm 2027 là **" + formatBillions(s.budget2027) + "**, bằng tổng thu ngân sách địa phương; không có bội chi. " +
		"Dự toán ưu tiên chi đầu tư phát triển (" + typeset.FormatPercent(localSpending[0].budget2027, s.budget2027) + " tổng chi), giáo dục và đào tạo (" +
		typeset.FormatPercent(recurrentSpending[0].budget2027, localSpending[1].budget2027) + " chi thường xuyên), khoa học, công nghệ, đổi mới sáng tạo và chuyển đổi số (" +
		typeset.FormatPercent(recurrentSpending[2].budget2027, localSpending[1].budget2027) + " chi thường xuyên); tiết kiệm thêm 10% chi thường xuyên ngoài lương để tạo nguồn cải cách tiền lương.")
	writeAmountUnitNote(doc, "tỷ đồng")
	rows := []typeset.Row{budgetRow("", renameBudgetLine("TỔNG CHI NGÂN SÁCH ĐỊA PHƯƠNG", s), "B")}
	doc.DrawTable(budgetTable(12), append(rows, budgetRows(localSpending)...))
	doc.Section("4. Chi đầu tư phát triển theo nguồn vốn", 2)
	doc.Text("Chi đầu tư phát triển " + formatBillions(localSpending[0].budget2027) + " được bố trí từ bốn nguồn: vốn xây dựng cơ bản tập trung " +
		formatBillions(investmentSpending[0].budget2027) + "; vốn từ thu tiền sử dụng đất " + formatBillions(investmentSpending[1].budget2027) + "; vốn xổ số kiến thiết " +
		formatBillions(investmentSpending[2].budget2027) + "; vốn ngân sách trung ương bổ sung có mục tiêu " + formatBillions(investmentSpending[3].budget2027) +
		". Danh mục công trình, dự án kèm theo từng nguồn vốn được trình riêng tại nội dung 3 của phiên họp.")
	doc.Section("5. Phân bổ giữa ngân sách cấp thành phố và ngân sách cấp xã", 2)
	doc.Text("Ngân sách cấp thành phố được bố trí " + formatBillions(cityBudgetTotal()) + " (" + typeset.FormatPercent(cityBudgetTotal(), s.budget2027) +
		"); ngân sách 62 phường, xã, đặc khu " + formatBillions(communeBudgetTotal()) + " (" + typeset.FormatPercent(communeBudgetTotal(), s.budget2027) + "), cụ thể:")
	writeAmountUnitNote(doc, "tỷ đồng")
	doc.DrawTable(cityAndCommuneSpendingTable(), cityAndCommuneSpendingRows())
}

func cityAndCommuneSpendingTable() typeset.Table {
	return typeset.Table{Size: 12, Columns: []typeset.Column{
		{Title: "STT", Width: 10, Align: "C"}, {Title: "Nội dung chi", Width: 72}, {Title: "Tổng số", Width: 24, Align: "R"},
		{Title: "Cấp thành phố", Width: 26, Align: "R"}, {Title: "Cấp xã", Width: 24, Align: "R"},
	}}
}

func cityAndCommuneSpendingRows() []typeset.Row {
	rows := []typeset.Row{{Style: "B", Fill: typeset.GroupFill(), Cells: []string{
		"", "TỔNG CHI", typeset.Number(sumLines(localSpending).budget2027), typeset.Number(cityBudgetTotal()), typeset.Number(communeBudgetTotal()),
	}}}
	for i, l := range localSpending {
		rows = append(rows, typeset.Row{Cells: []string{
			typeset.Number(int64(i + 1)), l.name, typeset.Number(l.budget2027), typeset.Number(cityAndCommuneSpending[i][0]), typeset.Number(cityAndCommuneSpending[i][1]),
		}})
	}
	return rows
}

func writeBudgetImplementationMeasures(doc *typeset.Doc) {
	doc.Section("IV. GIẢI PHÁP TỔ CHỨC THỰC HIỆN", 1)
	doc.WriteParagraphs(
		"1. Thuế thành phố chủ trì rà soát nguồn thu theo từng ngành, từng địa bàn; mở rộng hóa đơn điện tử khởi tạo từ máy tính tiền, "+
			"phấn đấu 100% hộ kinh doanh nộp thuế theo phương pháp kê khai trong quý I năm 2027; giảm nợ thuế có khả năng thu xuống dưới 3,5% tổng thu nội địa.",
		"2. Sở Nông nghiệp và Môi trường, Sở Xây dựng phối hợp Ủy ban nhân dân các phường, xã hoàn thành thủ tục đấu giá quyền sử dụng đất "+
			"đối với 14 khu đất trong kế hoạch, bảo đảm nguồn thu "+formatBillions(domesticRevenue[8].budget2027)+"; tiến độ thu tiền sử dụng đất đến đâu, bố trí vốn cho dự án đến đó.",
		"3. Các chủ đầu tư hoàn thành thủ tục để khởi công dự án mới chậm nhất trong tháng 6 năm 2027; dự án giải ngân dưới 50% kế hoạch "+
			"đến ngày 30 tháng 8 năm 2027 sẽ được xem xét điều chuyển vốn.",
		"4. Sở Tài chính hướng dẫn, tập huấn nghiệp vụ ngân sách, kế toán cho công chức 62 phường, xã, đặc khu; công khai ngân sách đúng thời hạn, "+
			"liên thông dữ liệu thu, chi với Kho bạc Nhà nước theo thời gian thực.",
		"5. Người đứng đầu cơ quan, đơn vị chịu trách nhiệm về kết quả giải ngân và thực hành tiết kiệm, chống lãng phí; kết quả là một tiêu chí "+
			"xếp loại mức độ hoàn thành nhiệm vụ năm 2027.",
	)
}

func writeBudgetApprovalRequest(doc *typeset.Doc) {
	doc.Section("V. KIẾN NGHỊ", 1)
	doc.WriteParagraphs(
		"Sở Tài chính kính đề nghị "+committeeName+" xem xét, thảo luận và biểu quyết thông qua nội dung trình "+councilName+
			" tại kỳ họp thường lệ cuối năm 2026, gồm:",
		"1. Dự toán thu ngân sách nhà nước trên địa bàn, thu, chi ngân sách địa phương năm 2027 như Mục III Tờ trình này.",
		"2. Phương án phân bổ ngân sách cấp thành phố và số bổ sung cho ngân sách cấp xã năm 2027 theo các biểu trong Phụ lục kèm theo.",
		"3. Dự thảo Nghị quyết của "+councilName+" về dự toán ngân sách địa phương và phương án phân bổ ngân sách cấp thành phố năm 2027.",
		"Sở Tài chính kính trình "+committeeName+" xem xét, quyết định./.",
	)
}

// formatCountOfLinesReachingTarget returns how many budget lines reach their 2026 target, out of all lines. An example
// is "10/12".
func formatCountOfLinesReachingTarget(lines []budgetLine) string {
	n := 0
	for _, l := range lines {
		if l.expected2026 >= l.budget2026 {
			n++
		}
	}
	return typeset.Number(int64(n)) + "/" + typeset.Number(int64(len(lines)))
}
