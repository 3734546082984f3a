package agendatext

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// In want, each line is "title|presenter|unit|minutes". A sub-item starts with ">" and a doubtful item with "?".
var cases = map[string]struct{ pasted, want string }{
	"dashes within the subject": {
		"1. Đồng chí Nguyễn Văn An - Chủ tịch UBND xã phát biểu khai mạc\n2. Văn phòng HĐND - UBND báo cáo công tác tháng 11", `
Đồng chí Nguyễn Văn An - Chủ tịch UBND xã phát biểu khai mạc|Đồng chí Nguyễn Văn An - Chủ tịch UBND xã||0
Văn phòng HĐND - UBND báo cáo công tác tháng 11||Văn phòng HĐND - UBND|0`},
	"clauses that start like a unit": {
		"1. Văn phòng thông qua chương trình phiên họp\n2. Ban hành Kế hoạch thực hiện Đề án 06\n3. Phòng Kinh tế thông qua Tờ trình dự toán", `
Văn phòng thông qua chương trình phiên họp|||0
Ban hành Kế hoạch thực hiện Đề án 06|||0
Phòng Kinh tế thông qua Tờ trình dự toán|||0`},
	"chair before the presenter": {
		"TT\tNội dung\tChủ trì\tNgười trình bày\n1\tDự toán\tChủ tịch UBND xã\tĐ/c Lê Văn Cường\n", `
Dự toán|Đ/c Lê Văn Cường||0`},
	"Word table with a letterhead": {
		"ỦY BAN NHÂN DÂN\r\nXÃ TÂN AN\tCỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\r\nCHƯƠNG TRÌNH\r\n" +
			"STT\tThời gian\tNội dung\tNgười thực hiện\tGhi chú\r\n" +
			"1\t7h30 - 7h45\tTuyên bố lý do, giới thiệu đại biểu\tVăn phòng HĐND và UBND\t\r\n" +
			"2\t07h45’ – 08h30’\tBáo cáo tình hình kinh tế - xã hội tháng 11\tĐ/c Trần Thị Bình\tCó tài liệu\r\n" +
			"\t8:30-8:45\tNghỉ giải lao\t\t\r\n" +
			"3\tTừ 8 giờ 45 đến 9 giờ\tKết luận\tChủ tịch UBND xã\t\r\nNơi nhận:\r\n- Như trên;\r\n", `
Tuyên bố lý do, giới thiệu đại biểu||Văn phòng HĐND và UBND|15
Báo cáo tình hình kinh tế - xã hội tháng 11|Đ/c Trần Thị Bình||45
?Nghỉ giải lao|||15
Kết luận|Chủ tịch UBND xã||15`},
	"Word table with automatic numbers and cells of several paragraphs": {
		"TT\tNội dung\tThời lượng (phút)\tĐơn vị chuẩn bị\tNgười trình bày\r\n" +
			"1.\t\tCác tờ trình:\r\n-\tDự toán ngân sách\r\n-\tKế hoạch đầu tư công\t30\tPhòng Kinh tế\tÔng Lê Văn Cường\r\nTrưởng phòng\r\n" +
			"BUỔI CHIỀU\r\n2.\t\tThảo luận\t20\t\t\r\n2.1\tTổ 1\t10\t\t\r\n", `
Các tờ trình: Dự toán ngân sách; Kế hoạch đầu tư công|Ông Lê Văn Cường Trưởng phòng|Phòng Kinh tế|30
?BUỔI CHIỀU|||0
Thảo luận|||20
>Tổ 1|||10`},
	"numbered sittings": {
		"TT\tNội dung\tNgười trình bày\n\tBuổi thứ nhất\t\n1\tDự toán\t\n\tBuổi 2: chiều 25/11\t\n2\tPhiên thứ hai của Ban\t\n\tNgày làm việc thứ hai\t\n", `
?Buổi thứ nhất|||0
Dự toán|||0
?Buổi 2: chiều 25/11|||0
Phiên thứ hai của Ban|||0
?Ngày làm việc thứ hai|||0`},
	"Excel with a quoted cell and start times": {
		"Giờ\tNội dung\tPhụ trách\n8:00\t\"Đề án \"\"Xã số\"\"\ngiai đoạn 2\"\tLê Văn Cường\n8:40\tBế mạc\t\n", `
Đề án "Xã số" giai đoạn 2|Lê Văn Cường||40
Bế mạc|||0`},
	"rows without a header": {
		"1\tBáo cáo quý IV\tTrần Thị Bình\t20 phút\n2\tÝ kiến khác\t\t10'\n", `
Báo cáo quý IV|Trần Thị Bình||20
Ý kiến khác|||10`},
	"minutes without a unit or a header": {
		"Báo cáo quý IV\tTrần Thị Bình\t20\nDự toán\t15\tLê Văn Cường\n", `
Báo cáo quý IV|Trần Thị Bình||20
Dự toán|Lê Văn Cường||15`},
	"table with bars": {
		"| Thời gian | Nội dung | Người thực hiện |\n|---|---|---|\n| 08:30–08:45 | Khai mạc | Chủ tọa |\n", `
Khai mạc|Chủ tọa||15`},
	"one cell per line": {
		"STT\nThời gian\nNội dung\n1\n8h00-8h20\nBáo cáo quý IV\nĐ/c Bình\n2\n8h20-8h30\nKết luận\n", `
Báo cáo quý IV|Đ/c Bình||20
Kết luận|||10`},
	"numbered list": {
		"CHƯƠNG TRÌNH HỌP\r\n1.\tBáo cáo kinh tế - xã hội (Phòng Kinh tế báo cáo, 20 phút).\r\n" +
			"2.\tDự thảo quy chế (sửa đổi) - đ/c Lê Văn Cường, Chánh Văn phòng - 15 phút;\r\n" +
			"a)\tChương I (5')\r\n\uf0b7\tĐiều 3\r\n3. Kế hoạch Tết do Phòng Văn hóa - Xã hội chuẩn bị\r\n" +
			"4/ Các dự án do UBND xã làm chủ đầu tư\r\n5.Đồng chí Nguyễn Văn An phát biểu kết luận./.", `
Báo cáo kinh tế - xã hội||Phòng Kinh tế|20
Dự thảo quy chế (sửa đổi)|đ/c Lê Văn Cường, Chánh Văn phòng||15
>Chương I|||5
>Điều 3|||0
Kế hoạch Tết||Phòng Văn hóa - Xã hội|0
Các dự án do UBND xã làm chủ đầu tư|||0
Đồng chí Nguyễn Văn An phát biểu kết luận|Đồng chí Nguyễn Văn An||0`},
	"details on their own lines": {
		"Nội dung 1: Phương án phòng, chống\nthiên tai năm 2027\n- Người trình bày: Lê Văn Cường\n- Đơn vị chuẩn bị: Hạt Kiểm lâm\n- Thời gian: 25 phút\nNội dung 2: Công tác cán bộ\n(Chủ tịch UBND xã trình bày)", `
Phương án phòng, chống thiên tai năm 2027|Lê Văn Cường|Hạt Kiểm lâm|25
Công tác cán bộ|Chủ tịch UBND xã||0`},
	"invitation": {
		"I. Thời gian, địa điểm\n- 8 giờ 00, ngày 28/12/2026\nII. Thành phần:\n1. Các ủy viên UBND xã\nIII. Nội dung\n1. Báo cáo quý IV\n1.1. Thu ngân sách\n2. Kế hoạch năm 2027\nĐề nghị các đồng chí dự họp đúng giờ.", `
?Thời gian, địa điểm|||0
?ngày 28/12/2026|||0
?Thành phần|||0
?Các ủy viên UBND xã|||0
?Nội dung|||0
Báo cáo quý IV|||0
>Thu ngân sách|||0
Kế hoạch năm 2027|||0
?Đề nghị các đồng chí dự họp đúng giờ|||0`},
	"times in front": {
		"- 14h00: Khai mạc\n- 14h10 - 14h40: Báo cáo 6 tháng: Bà Trần Thị Bình\n- 14g40 Thảo luận", `
Khai mạc|||10
Báo cáo 6 tháng|Bà Trần Thị Bình||30
Thảo luận|||0`},
	"plain lines": {
		"Phòng, chống dịch bệnh\n\n2027: năm an toàn giao thông\n5 giải pháp thu ngân sách\nBan hành quy chế", `
Phòng, chống dịch bệnh|||0
2027: năm an toàn giao thông|||0
5 giải pháp thu ngân sách|||0
Ban hành quy chế|||0`},
	"nothing": {" \n---\n", ""},
}

func format(items []Item) string {
	var b strings.Builder
	for _, i := range items {
		prefix := ""
		if i.Doubtful {
			prefix = "?"
		} else if i.IsSubItem {
			prefix = ">"
		}
		fmt.Fprintf(&b, "\n%s%s|%s|%s|%d", prefix, i.Title, i.Presenter, i.Unit, i.Minutes)
	}

	return b.String()
}

func TestParse(t *testing.T) {
	for name, c := range cases {
		for _, form := range []norm.Form{norm.NFC, norm.NFD} {
			if got := format(Parse(form.String(c.pasted))); got != c.want {
				t.Errorf("%s: got%s\nwant%s", name, got, c.want)
				break
			}
		}
	}
}

var committee = []meeting.Participant{
	{Person: "an", Name: "Nguyễn Văn An", Position: "Chủ tịch Ủy ban nhân dân xã", Unit: "Lãnh đạo", Roles: []meeting.Role{meeting.Chair}},
	{Person: "binh", Name: "Trần Thị Bình", Position: "Phó Chủ tịch UBND xã", Unit: "Lãnh đạo"},
	{Person: "cuong", Name: "Lê Văn Cường", Position: "Trưởng phòng", Unit: "Phòng Kinh tế"},
	{Person: "cuong2", Name: "Lê Văn Cường", Position: "Chánh Văn phòng"},
	{Person: "hoa", Name: "Đặng Thị Hòa"},
}

func TestFindPresenter(t *testing.T) {
	for item, want := range map[Item]meeting.PersonID{
		{Presenter: "Đ/c Trần Thị Bình - PCT"}:           "binh",
		{Presenter: "tran thi binh"}:                     "binh",
		{Presenter: "Bà Hoà, kế toán"}:                   "hoa",
		{Presenter: "Chủ tịch UBND xã"}:                  "an",
		{Presenter: "Đồng chí Phó Chủ tịch"}:             "binh",
		{Presenter: "Chủ toạ"}:                           "an",
		{Presenter: "Ông Lê Văn Cường, Chánh Văn phòng"}: "cuong2",
		{Presenter: "Trưởng phòng"}:                      "cuong",
		{Unit: "Phòng Kinh tế"}:                          "cuong",
		{Presenter: "Lê Văn Cường"}:                      "", // namesakes
		{Presenter: "Nguyễn Văn Ân"}:                     "",
		{Presenter: "Chủ tịch HĐND"}:                     "",
		{Presenter: "Đ/c"}:                               "",
		{Unit: "Lãnh đạo"}:                               "",
		{}:                                               "",
	} {
		if got := FindPresenter(item, committee); got != want {
			t.Errorf("%+v: %q, want %q", item, got, want)
		}
	}
}

func TestPresenterIsFoundByOneOfSeveralTitles(t *testing.T) {
	people := []meeting.Participant{{Person: "hung", Position: "Phó Bí thư, Chủ tịch UBND"}, {Person: "mai", Position: "Phó Chủ tịch UBND"}}
	if got := FindPresenter(Item{Presenter: "Chủ tịch UBND xã"}, people); got != "hung" {
		t.Errorf("found %q", got)
	}
}

func TestColumnWithUnitAndPresenter(t *testing.T) {
	people := []meeting.Participant{
		{Person: "trach", Name: "Nguyễn Hữu Trạch", Position: "Giám đốc Sở Tài chính"},
		{Person: "khoat", Name: "Lê Bá Khoát", Position: "Giám đốc", Unit: "Sở Xây dựng"},
		{Person: "deputy", Name: "Vũ Văn Khoát", Position: "Phó Giám đốc", Unit: "Sở Xây dựng"},
		{Person: "mai", Name: "Tạ Thị Mai", Position: "Giám đốc", Unit: "Sở Văn hóa, Thể thao và Du lịch"},
		{Person: "mai2", Name: "Tạ Thị Mai", Position: "Trưởng phòng", Unit: "Phòng Văn hóa - Xã hội"},
	}

	for cell, want := range map[string]string{ // the person and the unit
		"Sở Tài chính, đ/c Nguyễn Hữu Trạch":             "trach|Sở Tài chính",
		"Sở Tài chính - Ông Nguyễn Hữu Trạch, Giám đốc":  "trach|Sở Tài chính",
		"Sở Tài chính (Nguyễn Hữu Trạch)":                "trach|Sở Tài chính",
		"Sở Tài chính: đ/c Trạch trình bày":              "trach|Sở Tài chính",
		"Sở Tài chính Đ/c Trạch":                         "trach|Sở Tài chính",
		"Sở Tài chính/Giám đốc":                          "trach|Sở Tài chính",
		"Sở Tài chính":                                   "trach|Sở Tài chính",
		"Đ/c Nguyễn Hữu Trạch (Sở Tài chính)":            "trach|Sở Tài chính",
		"Nguyễn Hữu Trạch – Sở Tài chính":                "trach|Sở Tài chính",
		"Đ/c Nguyễn Hữu Trạch, Giám đốc Sở Tài chính":    "trach|",
		"Giám đốc Sở Tài chính":                          "trach|",
		"Lãnh đạo Sở Tài chính":                          "trach|",
		"Sở Xây dựng\nLê Bá Khoát":                       "khoat|Sở Xây dựng",
		"Ông Lê Bá Khoát\n(Sở Xây dựng)":                 "khoat|Sở Xây dựng",
		"\"Sở Xây dựng\nGiám đốc\"":                      "khoat|Sở Xây dựng",
		"Phó Giám đốc Sở Xây dựng":                       "deputy|",
		"Sở Văn hóa, Thể thao và Du lịch, bà Tạ Thị Mai": "mai|Sở Văn hóa, Thể thao và Du lịch",
		"Đ/c Mai - Phòng Văn hóa - Xã hội":               "mai2|Phòng Văn hóa - Xã hội",
		"Trưởng phòng Văn hóa - Xã hội":                  "mai2|",
		"Bảo hiểm xã hội tỉnh":                           "|Bảo hiểm xã hội tỉnh",
		"Sở Xây dựng":                                    "|Sở Xây dựng",
		"Sở Xây dựng, đ/c Khoát":                         "|Sở Xây dựng",
		"Sở Tài chính, đ/c Phạm Văn Lạ":                  "|Sở Tài chính",
		"Phòng Tư pháp, Trưởng phòng":                    "|Phòng Tư pháp",
		"Bà Tạ Thị Mai":                                  "|",
		"Nguyễn Hữu Trạch, Lê Bá Khoát":                  "|",
		"Đ/c Trạch, đ/c Mai":                             "|",
	} {
		for _, heading := range []string{"Đơn vị, người trình bày", "Cơ quan chủ trì/Người báo cáo"} {
			items := Parse("STT\tNội dung\t" + heading + "\n1\tBáo cáo\t" + cell + "\n2\tKết luận\t\n")
			if got := string(FindPresenter(items[0], people)) + "|" + items[0].Unit; got != want || len(items) != 2 {
				t.Errorf("%q gives %q, want %q: %+v", cell, got, want, items)
			}
		}
	}
}

// Every parsed item must be one that the meeting accepts.
func FuzzParse(f *testing.F) {
	for _, c := range cases {
		f.Add(c.pasted)
	}

	f.Add(strings.Repeat("1. ỗ (99999 phút)\n", 2*meeting.MaxItems))
	f.Add("1. " + strings.Repeat("ỗ", 2*meeting.MaxTitle))
	f.Fuzz(func(t *testing.T, pasted string) {
		items := Parse(pasted)
		hasParent := false
		if len(items) > meeting.MaxItems {
			t.Fatalf("%d items", len(items))
		}

		for _, i := range items {
			_, titleOK := text.CleanLine(i.Title, 1, meeting.MaxTitle)
			_, unitOK := text.CleanLine(i.Unit, 0, roster.MaxUnit)
			if !titleOK || !unitOK || i.Minutes < 0 || i.Minutes > meeting.MaxMinutes || (i.IsSubItem && !hasParent) {
				t.Fatalf("invalid item %+v", i)
			}
			hasParent = hasParent || (!i.Doubtful && !i.IsSubItem)
			FindPresenter(i, committee)
		}
	})
}

func TestUnnumberedOpeningAndClosingRowsAreItemsOfTheirOwn(t *testing.T) {
	items := Parse(
		"TT\tThời gian\tNội dung\tNgười thực hiện\n\t7h30 - 8h00\tĐón tiếp đại biểu\tVăn phòng\n1\t8h00 - 8h45\tBáo cáo kinh tế\tĐ/c Thắng\n" +
			"\t\tPhần thu ngân sách\t\n2\t8h45 - 9h30\tTờ trình dự toán\tPhòng Kinh tế\n\t9h30 - 10h00\tKết luận, bế mạc\tChủ tịch\n",
	)
	var got []bool
	for _, item := range items {
		got = append(got, item.IsSubItem)
	}

	if want := []bool{false, false, true, false, false}; !slices.Equal(got, want) {
		t.Errorf("sub-items = %v, want %v", got, want)
	}
}

func TestItemThatOnlyMentionsQuestionsIsNotForThem(t *testing.T) {
	for title, want := range map[string]meeting.ItemKind{
		"Chất vấn và trả lời chất vấn":                     meeting.ItemQuestions,
		"Chất vấn về kết quả thu và trả lời chất vấn":      meeting.ItemQuestions,
		"HĐND thảo luận, chất vấn tại hội trường":          meeting.ItemQuestions,
		"Thảo luận báo cáo thực hiện lời hứa sau chất vấn": meeting.ItemDiscuss,
		"Thông qua Nghị quyết về chất vấn":                 meeting.ItemDecide,
	} {
		if got := KindOf(title); got != want {
			t.Errorf("%s: %q, want %q", title, got, want)
		}
	}
}
