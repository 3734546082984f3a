package letterhead_test

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/letterhead"
	"phonghop/shared/protocol"
)

// layOut builds a page with one row per line. "a|b" is a row with two columns, and ">" indents a row. Other rows are
// centred. The lines are stored from the bottom up, because their order in a PDF means nothing.
func layOut(rows string) (page protocol.PageText) {
	const runeWidth = 5
	for n, row := range strings.Split(rows, "\n") {
		columns := strings.Split(row, "|")
		for i, column := range columns {
			centre := 300.0
			if len(columns) == 2 {
				centre = 140 + 290*float64(i)
			}

			x := centre - runeWidth*float64(utf8.RuneCountInString(column))/2
			y := 18 * float64(n)
			if body, ok := strings.CutPrefix(column, ">"); ok {
				column = body
				x = 90
			}

			var line protocol.TextLine
			for _, w := range strings.Fields(column) {
				width := runeWidth * float64(utf8.RuneCountInString(w))
				line.Words = append(line.Words, protocol.TextWord{Text: w, Box: [4]float64{x, y, x + width, y + 13}})
				x += width + runeWidth
			}

			page.Lines = append(page.Lines, line)
		}
	}

	slices.Reverse(page.Lines)
	return page
}

func TestRead(t *testing.T) {
	const top = "UBND TỈNH AN PHÚ|CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nSỞ TÀI CHÍNH|Độc lập - Tự do - Hạnh phúc\n"
	const date = "|An Phú, ngày 5 tháng 12 năm 2026\n"
	for _, c := range []struct{ page, kind, title string }{
		{
			top + "Số: 12 /TTr-STC" + date + "\nTỜ TRÌNH\nVề dự toán ngân sách\nnhà nƣớc năm 2027\nKính gửi: UBND tỉnh",
			"Tờ trình",
			"Tờ trình 12/TTr-STC về dự toán ngân sách nhà nước năm 2027",
		},
		{
			top + "Số: 05/2026/QĐ-UBND" + date + "QUYẾT ĐỊNH\nBan hành Quy chế làm việc\nỦY BAN NHÂN DÂN TỈNH",
			"Quyết định",
			"Quyết định 05/2026/QĐ-UBND: Ban hành Quy chế làm việc",
		},
		{
			top + "Số: 7/BC-STC" + date + "BÁO CÁO\nTình hình tháng 12\n>Thực hiện chương trình công tác",
			"Báo cáo",
			"Báo cáo 7/BC-STC: Tình hình tháng 12",
		},
		{
			top + "Số: /NQ-HĐND" + date + "DỰ THẢO|\nNGHỊ QUYẾT\nVề phí chợ\n______\nHội đồng",
			"Dự thảo Nghị quyết",
			"Dự thảo Nghị quyết về phí chợ",
		},
		{
			top + "Số: 88/STC-NS|\nV/v góp ý dự toán" + date + "năm 2027|\nKính gửi: Các sở",
			"Công văn",
			"Công văn 88/STC-NS về việc góp ý dự toán năm 2027",
		},
		{top + "Số: 482/UBND-TH" + date + "Kính gửi: Các sở", "Công văn", "Công văn 482/UBND-TH"},
		{
			"TỈNH ỦY|ĐẢNG CỘNG SẢN VIỆT NAM\nSố 12-KL/TU" + date + "KẾT LUẬN\nVề công tác cán bộ",
			"Kết luận",
			"Kết luận 12-KL/TU về công tác cán bộ",
		},
		{
			top + "Số: 9/TTr-VP" + date + "TỜ TRÌNH\n(V/v: mua sắm thiết bị\nnăm 2027)\nKính gửi: UBND tỉnh",
			"Tờ trình",
			"Tờ trình 9/TTr-VP về việc mua sắm thiết bị năm 2027",
		},
		{"Phụ lục II\nDANH MỤC CÔNG TRÌNH\n(Kèm theo Tờ trình số 12/TTr-STC)", "Phụ lục", "Phụ lục II: DANH MỤC CÔNG TRÌNH"},
		{top + "Kính gửi: UBND tỉnh\nQUYẾT ĐỊNH\nVề phí chợ", "", ""},
		{">Báo cáo này nêu kết quả theo\n>Quyết định số 5/QĐ-UBND", "", ""},
		{"ỦY BAN NHÂN DÂN|\nPHƯỜNG AN PHÚ|\nSố: 12/KH-UBND|\nKẾ HOẠCH\nChăm lo Tết", "Kế hoạch", "Kế hoạch 12/KH-UBND: Chăm lo Tết"},
		{"Số: 12/BC-|Độc lập - Tự do - Hạnh phúc\nBAO CAO\nQuý IV", "Báo cáo", "Báo cáo 12/BC: Quý IV"},
		{"DỰ THẢO|\nCHƯƠNG TRÌNH CÔNG TÁC\nTháng 12", "Dự thảo Chương trình công tác", "Dự thảo Chương trình công tác: Tháng 12"},
		{"Số: 3/BC-STC|\nBÁO CÁO TÓM TẮT\nVề dự toán", "Báo cáo tóm tắt", "Báo cáo tóm tắt 3/BC-STC về dự toán"},
		{"DỰ ÁN CẦU AN PHÚ\nGiai đoạn 2", "Dự án", "Dự án: CẦU AN PHÚ - Giai đoạn 2"},
		{"BÁO CÁO KẾT QUẢ\nTHU NGÂN SÁCH", "Báo cáo", "Báo cáo: KẾT QUẢ THU NGÂN SÁCH"},
		{"Phụ lục II\nDanh mục", "Phụ lục", "Phụ lục II: Danh mục"},
		{"BÁO CÁO", "Báo cáo", ""},
		{"", "", ""},
	} {
		if got := letterhead.Read(layOut(c.page)); got.Kind != c.kind || got.Title() != c.title {
			t.Errorf("%q:\nkind %q, title %q, want %q, %q", c.page, got.Kind, got.Title(), c.kind, c.title)
		}
	}
}

func TestTitleIsBounded(t *testing.T) {
	title := letterhead.Letterhead{Kind: "Báo cáo", Subject: strings.Repeat("ư", 9000)}.Title()
	if n := utf8.RuneCountInString(title); n != meeting.MaxTitle {
		t.Errorf("the title has %d runes, want %d", n, meeting.MaxTitle)
	}
}

func TestScanHasNoLetterhead(t *testing.T) {
	page := layOut("Số: 15/TTr-STC|An Phú, ngày 5 tháng 12 năm 2026\nTỜ TRÌNH\nVề dự toán ngân sách")
	if letterhead.Read(page).Title() == "" {
		t.Fatal("the typed page has no letterhead")
	}
	page.Recognized = true
	if got := letterhead.Read(page); got.Title() != "" {
		t.Errorf("recognised text gives %+v", got)
	}
}

func TestReadOrigin(t *testing.T) {
	const top = "SỞ TÀI CHÍNH|CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\n|Độc lập - Tự do - Hạnh phúc\n"
	for page, want := range map[string]letterhead.Origin{
		top +
			"Số: 12/TTr-STC|An Phú, ngày 5 tháng 12 năm 2026\nTỜ TRÌNH\nVề dự toán": {
			Number: "12/TTr-STC",
			Date:   "2026-12-05",
			Issuer: "SỞ TÀI CHÍNH",
		},
		top + "Số: /TTr-STC|An Phú, ngày tháng 12 năm 2026\nTỜ TRÌNH\n>Họp tại xã, ngày 1 tháng 2 năm 2026": {Issuer: "SỞ TÀI CHÍNH"},
		top +
			"Số: 7/BC-STC|An Phú, ngày 31 tháng 2 năm 2026\nBÁO CÁO\nTình hình": {Number: "7/BC-STC", Issuer: "SỞ TÀI CHÍNH"},
		"PHỤ LỤC\nKèm theo Tờ trình số 12/TTr-STC, ngày 5 tháng 12 năm 2026": {},
	} {
		text := layOut(page)
		if got := letterhead.ReadOrigin(text); got != want {
			t.Errorf("%q: got %+v, want %+v", page, got, want)
		}
		text.Recognized = true
		if letterhead.ReadOrigin(text) != (letterhead.Origin{}) {
			t.Errorf("%q was read from a scan", page)
		}
	}
}

func TestIssuerOfAPartyDocumentLacksItsParentBody(t *testing.T) {
	page := layOut("TỈNH ỦY HẢI LAM|ĐẢNG CỘNG SẢN VIỆT NAM\nĐẢNG ỦY XÃ AN PHÚ|An Phú, ngày 5 tháng 12 năm 2026")
	for i, line := range page.Lines {
		page.Lines[i].Bold = line.Words[0].Text == "ĐẢNG"
	}
	if got := letterhead.ReadOrigin(page).Issuer; got != "ĐẢNG ỦY XÃ AN PHÚ" {
		t.Errorf("got %q", got)
	}
}

func TestCommitteeKeepsItsNameIfOnlyItsPlaceIsBold(t *testing.T) {
	for _, body := range []string{"ỦY BAN NHÂN DÂN", "UỶ BAN NHÂN DÂN", "HĐND"} {
		page := layOut(body + "|CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nXÃ AN PHÚ|Độc lập - Tự do - Hạnh phúc")
		for i, line := range page.Lines {
			page.Lines[i].Bold = line.Words[0].Text == "XÃ"
		}
		if got := letterhead.ReadOrigin(page).Issuer; got != body+" XÃ AN PHÚ" {
			t.Errorf("got %q", got)
		}
	}
}

func TestTextBelowALetterheadWithoutANumber(t *testing.T) {
	const motto = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"
	const top = "ỦY BAN NHÂN DÂN|" + motto + "\nXÃ AN PHÚ|Độc lập - Tự do - Hạnh phúc\n"
	const issuer = "ỦY BAN NHÂN DÂN XÃ AN PHÚ"
	const chapter = "\nChương I\nQUY ĐỊNH CHUNG\n>Điều 1. Tên gọi"
	for _, c := range []struct{ page, issuer, title string }{
		{top + "ĐIỀU LỆ\nHỘI TIỂU THƯƠNG CÁC CHỢ" + chapter, issuer, "Điều lệ: HỘI TIỂU THƯƠNG CÁC CHỢ"},
		{top + "DỰ THẢO|\nNỘI QUY\nCHỢ BẾN LAM" + chapter, issuer, "Dự thảo Nội quy: CHỢ BẾN LAM"},
		{top + "QUY CHẾ\nLàm việc\n(Kèm theo Quyết định số 5/QĐ-UBND)" + chapter, issuer, "Quy chế: Làm việc"},
		{top + "PHỤ LỤC II\nDANH MỤC" + chapter, issuer, "Phụ lục II: DANH MỤC"},
		{top + "QUY ƯỚC CỦA THÔN BẾN LAM" + chapter, issuer, ""},
		{top + "DANH SÁCH CÁC HỘ\nPHẦN THỨ NHẤT\nBÁO CÁO CHUNG", issuer, ""},
		{top + "\nHỎA TỐC|", issuer, ""},
		{motto + "\nĐộc lập - Tự do - Hạnh phúc\nĐƠN ĐỀ NGHỊ HỖ TRỢ SỬA CHỮA CÁC CHỢ DÂN SINH TRONG XÃ", "", ""},
		{chapter, "", ""},
	} {
		page := layOut(c.page)
		if got := letterhead.ReadOrigin(page).Issuer; got != c.issuer {
			t.Errorf("%q: issuer %q, want %q", c.page, got, c.issuer)
		}
		if got := letterhead.Read(page).Title(); got != c.title {
			t.Errorf("%q: title %q, want %q", c.page, got, c.title)
		}
	}
}
