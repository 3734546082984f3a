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
			l := protocol.TextLine{Bold: row[0] == '*'}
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
		"decision": {"QUYẾT ĐỊNH:\nĐiều 1. Phê duyệt>\ndự toán.\nĐiều 2a: Giao Sở.", "Điều 1. Phê duyệt dự toán|Điều 2a. Giao Sở"},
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
