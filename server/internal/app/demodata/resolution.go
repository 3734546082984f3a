package demodata

import (
	"io"
	"time"

	"phonghop/shared/typeset"
)

// writeResolutionPDF writes the draft resolution for the People's Council.
func writeResolutionPDF(w io.Writer) error {
	d := typeset.New(documentOptions("Dự thảo Nghị quyết về dự toán ngân sách năm 2027", date2026(time.November, 18)))
	d.DrawLetterhead(typeset.Letterhead{Issuer: councilIssuerLines, Symbol: "/NQ-HĐND", Place: CityName, Draft: true})
	d.AddBookmark("Dự thảo Nghị quyết", 0)
	d.Title("NGHỊ QUYẾT", "Về dự toán ngân sách địa phương và phương án phân bổ", "ngân sách cấp thành phố năm 2027")
	d.Paragraph("HỘI ĐỒNG NHÂN DÂN THÀNH PHỐ HẢI LAM", typeset.ParagraphStyle{Style: "B", Align: "C", After: 0.2})
	d.Paragraph("KHÓA XVII, NHIỆM KỲ 2026 - 2031, KỲ HỌP THỨ TƯ", typeset.ParagraphStyle{Style: "B", Align: "C", After: 4})
	for _, basis := range resolutionLegalBasis() {
		d.Paragraph(basis, typeset.ParagraphStyle{Style: "I", Indent: 12.7})
	}
	d.Paragraph("QUYẾT NGHỊ:", typeset.ParagraphStyle{Style: "B", Align: "C", After: 3})
	writeResolutionArticles(d)
	d.Text("Nghị quyết này đã được Hội đồng nhân dân thành phố Hải Lam Khóa XVII, Kỳ họp thứ tư thông qua ngày … tháng 12 năm 2026./.")
	d.DrawSignatureBlock(typeset.Signature{
		Lines: []string{"CHỦ TỊCH"},
		Recipients: []string{
			"Ủy ban Thường vụ Quốc hội", "Chính phủ", "Bộ Tài chính", "Thường trực Thành ủy", "Đoàn đại biểu Quốc hội thành phố",
			"Các Ban, đại biểu HĐND thành phố", "UBND, Ủy ban MTTQ Việt Nam thành phố", "HĐND, UBND các phường, xã, đặc khu", "Lưu: VT",
		},
	})
	return d.Write(w)
}

func resolutionLegalBasis() []string {
	return []string{
		"Căn cứ Luật Tổ chức chính quyền địa phương số 72/2025/QH15;",
		"Căn cứ Luật Ngân sách nhà nước số 89/2025/QH15;",
		"Căn cứ Luật Đầu tư công số 58/2024/QH15;",
		"Xét Tờ trình số …/TTr-UBND ngày … tháng 11 năm 2026 của Ủy ban nhân dân thành phố về dự toán ngân sách địa phương " +
			"và phương án phân bổ ngân sách cấp thành phố năm 2027; Báo cáo thẩm tra của Ban Kinh tế - Ngân sách; " +
			"ý kiến thảo luận của đại biểu Hội đồng nhân dân tại kỳ họp.",
	}
}

func writeResolutionArticles(doc *typeset.Doc) {
	inner, all, local, s := sumLines(domesticRevenue), sumLines(append([]budgetLine{customsRevenue}, domesticRevenue...)), sumLines(localRevenue), sumLines(localSpending)
	writeArticle(doc, "Điều 1.", "Quyết định dự toán ngân sách năm 2027")
	doc.WriteParagraphs(
		"1. Tổng thu ngân sách nhà nước trên địa bàn: "+formatBillions(all.budget2027)+", trong đó:",
		"a) Thu nội địa: "+formatBillions(inner.budget2027)+";",
		"b) Thu từ hoạt động xuất khẩu, nhập khẩu: "+formatBillions(customsRevenue.budget2027)+".",
		"2. Tổng thu ngân sách địa phương: "+formatBillions(local.budget2027)+".",
		"3. Tổng chi ngân sách địa phương: "+formatBillions(s.budget2027)+", trong đó:",
	)
	writeClauses(doc, localSpending, func(l budgetLine) int64 { return l.budget2027 })
	doc.Text("4. Bội chi ngân sách địa phương: không có.")
	writeArticle(doc, "Điều 2.", "Quyết định phương án phân bổ ngân sách năm 2027")
	doc.WriteParagraphs(
		"1. Chi ngân sách cấp thành phố: "+formatBillions(cityBudgetTotal())+"; chi ngân sách cấp xã: "+formatBillions(communeBudgetTotal())+".",
		"2. Chi đầu tư phát triển "+formatBillions(localSpending[0].budget2027)+", bố trí theo các nguồn vốn:",
	)
	writeClauses(doc, investmentSpending, func(l budgetLine) int64 { return l.budget2027 })
	doc.Text("3. Chi thường xuyên " + formatBillions(localSpending[1].budget2027) + ", phân bổ theo các lĩnh vực:")
	writeClauses(doc, recurrentSpending, func(l budgetLine) int64 { return l.budget2027 })
	doc.Text("4. Chi tiết thu, chi theo từng cơ quan, đơn vị và từng phường, xã, đặc khu tại các biểu trong Phụ lục kèm theo Nghị quyết này.")
	writeArticle(doc, "Điều 3.", "Một số giải pháp thực hiện dự toán")
	doc.WriteParagraphs(
		"1. Phấn đấu thu ngân sách nhà nước trên địa bàn vượt từ 5% trở lên so với dự toán; số tăng thu sau khi trích tạo nguồn cải cách tiền lương "+
			"được ưu tiên cho các công trình giao thông, chống ngập và trường học.",
		"2. Thực hiện tiết kiệm thêm 10% chi thường xuyên ngoài tiền lương và các khoản có tính chất lương; không bố trí dự toán cho nhiệm vụ chưa thật sự cần thiết.",
		"3. Việc bố trí vốn từ nguồn thu tiền sử dụng đất căn cứ vào tiến độ thu thực tế; nếu hụt thu thì giảm chi tương ứng.",
	)
	writeArticle(doc, "Điều 4.", "Tổ chức thực hiện")
	doc.WriteParagraphs(
		"1. Ủy ban nhân dân thành phố giao dự toán cho các cơ quan, đơn vị, địa phương trước ngày 20 tháng 12 năm 2026; báo cáo kết quả thực hiện với "+
			"Hội đồng nhân dân thành phố theo quy định của Luật Ngân sách nhà nước.",
		"2. Thường trực Hội đồng nhân dân, các Ban, Tổ đại biểu và đại biểu Hội đồng nhân dân thành phố giám sát việc thực hiện Nghị quyết.",
		"3. Đề nghị Ủy ban Mặt trận Tổ quốc Việt Nam thành phố và các tổ chức thành viên giám sát, vận động Nhân dân cùng thực hiện Nghị quyết này.",
	)
}

// writeClauses writes one clause for each budget line, with the line's amount. The clauses are labelled with the
// letters of the Vietnamese alphabet, in which đ follows d.
func writeClauses(doc *typeset.Doc, lines []budgetLine, amount func(budgetLine) int64) {
	letters := []rune("abcdđeghiklmn")
	for i, l := range lines {
		end := ";"
		if i == len(lines)-1 {
			end = "."
		}
		doc.Text(string(letters[i]) + ") " + l.name + ": " + formatBillions(amount(l)) + end)
	}
}

func writeArticle(doc *typeset.Doc, number, title string) {
	const minSpace = 24 // keep the title with the first lines below it
	doc.EnsureSpace(minSpace)
	doc.AddBookmark(number+" "+title, 1)
	doc.Text("**" + number + " " + title + "**")
}
