package outline

import (
	"strings"
	"testing"

	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// pageOf lays out lines. A leading * makes one bold, a trailing > makes it reach the margin, and a tab starts a cell.
func pageOf(content string) pagetext.Page {
	p := pagetext.Page{Width: 595, Height: 842}
	for n, row := range strings.Split(content, "\n") {
		for column, cell := range strings.Split(strings.Trim(row, "*>"), "\t") {
			l := protocol.TextLine{Bold: strings.HasPrefix(row, "*")}
			x := float64(85 + 200*column)
			y := float64(80 + 16*n)
			for w := range strings.FieldsSeq(cell) {
				l.Words = append(l.Words, protocol.TextWord{Text: w, Box: [4]float64{x, y, x + 20, y + 15}})
				x += 23
			}

			if strings.HasSuffix(row, ">") {
				l.Words[len(l.Words)-1].Box[2] = 550
			}

			p.Lines = append(p.Lines, l)
		}
	}

	return p
}

func TestFind(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"regulation": {
			"*PHẦN THỨ NHẤT\n*Chương I\n*QUY ĐỊNH\n*CHUNG\n*Mục 1. GIÁ\n*Điều 1. Phạm vi>\n*Ủy quyền\nNội dung.\n*PHỤ LỤC\n*DANH MỤC",
			"Phần thứ nhất|-Chương I. QUY ĐỊNH CHUNG|--Mục 1. GIÁ|---Điều 1. Phạm vi Ủy quyền|Phụ lục. DANH MỤC",
		},
		"decision": {"QUYẾT ĐỊNH:\nĐiều 1. Phê duyệt>\ndự toán.\nĐiều 2a: Giao Sở./.", "Điều 1. Phê duyệt dự toán|Điều 2a. Giao Sở"},
		"report": {
			"*I.\tKẾT QUẢ\n*1. Kinh tế\n*1.1. Thuế\n2. Giao Sở chủ trì.\n*II- NHIỆM VỤ",
			"I. KẾT QUẢ|-1. Kinh tế|--1.1. Thuế|II. NHIỆM VỤ",
		},
		"clauses": {"*Điều 1. Phạm vi\n1. Cơ quan\n*2. Cá nhân", "Điều 1. Phạm vi"},
		"list":    {"*I. THÀNH PHẦN\n1. Ông An\n2. Bà Bình\nHết.", "I. THÀNH PHẦN"},
		"references": {
			"theo khoản 2>\nĐiều 5. Trường hợp khác.\nĐiều 6 Luật Giá.\nĐiều 7, Điều 8.\nnêu tại\nPhụ lục II.\nChương II của Luật.",
			"",
		},
		"other words": {"*Chương trình họp\n*Mục tiêu\n*Điều lệ\n*Mức 1. Tốt\n*Phần vốn", ""},
		"amendment":   {"Điều 1. Sửa đổi:\n*“Điều 5. Giá\n*Điều 6. Phí\nNội dung.”\nĐiều 2. Hiệu lực", "Điều 1. Sửa đổi|Điều 2. Hiệu lực"},
		"contents":    {"*Chương I\n*CHUNG ........ 2\nĐiều 1. Phạm vi........2\nĐiều 2. Giá ........ 3\nĐiều 3. Phí\t4", ""},
		"table":       {"*I. TỔNG THU\t12.280\n*1.\tThu nội địa\t920", ""},
		"scan": {
			"Chuong lI\nTỔ CHỨC\n. Điêu l2, Hội viên\nNội dung.\nĐiền 13. Quyền\nNội dung.\nDiều14. Phí",
			"Chương II. TỔ CHỨC|-Điều 12. Hội viên|-Điều 13. Quyền|-Điều 14. Phí",
		},
		"scan, report": {"H. NHIỆM VỤ\n1. Về kinh tế\nNội dung.", "II. NHIỆM VỤ|-1. Về kinh tế"},
	} {
		p := pageOf(c.text)
		p.IsRecognized = strings.HasPrefix(name, "scan")
		var got []string
		for _, h := range Find([]pagetext.Page{p}) {
			got = append(got, strings.Repeat("-", h.Level)+h.Title)
		}
		if strings.Join(got, "|") != c.want {
			t.Errorf("%s: %q, want %s", name, got, c.want)
		}
	}
}

func TestChoose(t *testing.T) { // [H19]
	const decision = "*QUYẾT ĐỊNH\n*Điều 1. Phí\n*Điều 2. Giá\f*Điều 3. Hiệu lực\nNơi nhận:\tCHỦ TỊCH"
	const articles = "Điều 1. Phí|Điều 2. Giá|Điều 3. Hiệu lực"
	const report = "*Mở đầu\n*1. Thuế\n*2. Phí\f*Kết quả\f*PHỤ LỤC"

	// A form feed starts a page, also in the bookmarks.
	for name, c := range map[string]struct{ text, bookmarks, want string }{
		"no bookmarks":      {decision, "", articles},
		"styles for layout": {decision, "QUYẾT ĐỊNH|Về phí chợ|ỦY BAN NHÂN DÂN XÃ|QUYẾT ĐỊNH:\fNơi nhận:|- Như Điều 3;|CHỦ TỊCH", articles},
		"many recipients":   {decision, "\fNơi nhận:" + strings.Repeat("|Sở Tài chính", 12), articles},
		"styled annex":      {decision + "\fa", "\fNơi nhận:\fDANH SÁCH|Các chợ|Năm 2027|Đơn vị tính", articles},
		"signed proposal":   {"a\fb\fc\f*Điều 1. Phí", "\fLý do\fKết quả|CHỦ TỊCH\fDự thảo", "Lý do|Kết quả|Dự thảo"},
		"only the signer":   {decision, "\fTM. ỦY BAN NHÂN DÂN|Lê Minh", articles},
		"styled sentences":  {decision, "\f" + strings.Repeat("a) Giao Sở chủ trì;|", 12), articles},
		"some articles":     {decision, "Điều 1. Phí\fĐiều 3. Hiệu lực", articles},
		"articles and form": {decision, "QUYẾT ĐỊNH|Điều 1. Phí|Điều 2. Giá\fĐiều 3. Hiệu lực|CHỦ TỊCH", articles},
		"all articles":      {decision, "Phí|Giá\fHiệu lực", "Phí|Giá|Hiệu lực"},
		"one for each page": {decision + "\fa\fb\fc", "Page 1\fPage 2\fPage 3\fPage 4\fPage 5", articles},
		"numbered report":   {"*I. KẾT QUẢ\n*II. KIẾN NGHỊ", "BÁO CÁO|Tình hình chợ|Tháng 12", "I. KẾT QUẢ|II. KIẾN NGHỊ"},
		"unnumbered report": {report, "Mở đầu\fKết quả", "Mở đầu|Kết quả"},
		"report and signer": {report, "Mở đầu\fKết quả|GIÁM ĐỐC|Lê Minh\fSố liệu", "Mở đầu|Kết quả|Số liệu"},
		"report and draft":  {"a\fb\fc\f*Điều 1. Phí", "Mở đầu\fKết quả\fDự thảo", "Mở đầu|Kết quả|Dự thảo"},
		"collection":        {strings.Repeat(decision+"\f", 11), strings.Repeat("QĐ\f\f", 10) + "QĐ", strings.Repeat("QĐ|", 10) + "QĐ"},
		"empty paragraph":   {report, "Mở đầu| \fKết quả", "Mở đầu|Kết quả"},
		"letter":            {"Kính gửi: Các sở", "Kính gửi: Các sở|Nơi nhận:|CHỦ TỊCH", ""},
		"unread scan":       {"", "Tờ trình\fChủ tịch và Phó Chủ tịch", "Tờ trình|Chủ tịch và Phó Chủ tịch"},
	} {
		var pages []pagetext.Page
		for content := range strings.SplitSeq(c.text, "\f") {
			pages = append(pages, pageOf(content))
		}

		var bookmarks []protocol.OutlineEntry
		for n, titles := range strings.Split(c.bookmarks, "\f") {
			for _, title := range strings.FieldsFunc(titles, func(r rune) bool { return r == '|' }) {
				bookmarks = append(bookmarks, protocol.OutlineEntry{Title: title, Page: n + 1})
			}
		}

		var got []string
		for _, e := range Choose(bookmarks, Find(pages)) {
			got = append(got, e.Title)
		}
		if strings.Join(got, "|") != c.want {
			t.Errorf("%s: %q, want %s", name, got, c.want)
		}
	}
}
