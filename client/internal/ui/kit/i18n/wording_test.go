package i18n

import (
	"io/fs"
	"regexp"
	"strings"
	"testing"
	"time"

	"phonghop/docs"
)

// replacedWording maps a pattern of wrong or ambiguous Vietnamese to the wording that offices use.
var replacedWording = map[string]string{
	`Đưa mọi người về`:                   "Mời các đại biểu về trang trình bày",
	`Mở biểu quyết`:                      "Bắt đầu biểu quyết",
	`Phiếu đã được đếm|Đã được đếm`:      "Đã ghi nhận phiếu biểu quyết",
	`Bộ quy tắc`:                         "Căn cứ",
	`Mã danh sách phiếu`:                 "Mã đối chiếu kết quả",
	`Đủ điều kiện họp`:                   "Đủ điều kiện tiến hành phiên họp",
	`Mục [0-9{]|Thêm mục`:                "Nội dung 2, Thêm nội dung",
	`Hoàn tác`:                           "Hủy thao tác",
	`Đang bàn`:                           "Đang thảo luận",
	`Hạn chế người xem`:                  "Thành phần hạn chế",
	`Cả phòng đang thấy`:                 "Màn hình chung đang hiển thị",
	`Tôi trình bày`:                      "Nhận quyền trình bày",
	`Nét chung`:                          "Ghi chú chung",
	`Bàn thư ký`:                         "Phiên họp",
	`Tập dượt`:                           "Chạy thử",
	`Phát hành`:                          "Gửi giấy mời",
	`khách`:                              "đại biểu mời",
	`đang thấy trên mạng`:                "có trên mạng",
	`màn chiếu`:                          "màn hình chung",
	`đang ngoại tuyến`:                   "mất kết nối",
	`thông qua dự toán`:                  "thông qua nội dung trình Hội đồng nhân dân",
	`(^|\*|, )[Tt]hứ [0-9{]`:             "Lượt 2, because Thứ 2 is Monday",
	`[Gg]iao nộp`:                        "Giao chuẩn bị tài liệu, because giao nộp is to surrender",
	`(?i)(người|danh sách) của phòng`:    "Danh sách cán bộ, because phòng is a department",
	`(?i)thư ký của phòng`:               "Quản trị",
	`Chưa thông qua|luận chưa thông qua`: "Dự thảo",
	`Việc khác`:                          "Thao tác khác",
	`Tất cả, trừ`:                        "Thành viên và 2 đại biểu mời",
}

func TestTextsAndGuidesAvoidReplacedWording(t *testing.T) {
	texts := map[string]string{}
	for key, text := range translationsByLanguage[Vietnamese]() {
		texts[key] = text
		// The form of address is a setting of the meeting.
		if (strings.Contains(text, "đồng chí") && !strings.HasSuffix(key, "comrade")) ||
			(strings.Contains(text, "Mục ") && text != "Mục lục") {
			t.Errorf("%s: %q", key, text)
		}
	}

	guides, err := fs.Glob(docs.Guides, "vi/*.md")
	if err != nil || len(guides) == 0 {
		t.Fatalf("found %d guides: %v", len(guides), err)
	}

	for _, name := range guides {
		data, err := docs.Guides.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		texts[name] = string(data)
	}

	for pattern, want := range replacedWording {
		old := regexp.MustCompile(pattern)
		for name, text := range texts {
			if found := old.FindString(text); found != "" {
				t.Errorf("%s says %q; use %q", name, found, want)
			}
		}
	}
}

func TestTextsHaveNoFlagsOrSystemPaths(t *testing.T) {
	technical := regexp.MustCompile(`(^|[ (])--[a-z]|/(etc|var|usr|home|tmp)/|[A-Z]:\\|PHONGHOP_|phonghop-server|sudo `)
	for language, texts := range translationsByLanguage {
		for key, text := range texts() {
			if found := technical.FindString(text); found != "" {
				t.Errorf("%s, %s: contains %q; refer the user to the IT officer", language, key, found)
			}
		}
	}
}

func TestFormatHoursAndMinutes(t *testing.T) {
	for d, want := range map[time.Duration]string{
		-time.Hour:        "0 phút",
		359 * time.Second: "5 phút",
		2 * time.Hour:     "2 giờ",
		72 * time.Minute:  "1 giờ 12 phút",
	} {
		if got := FormatHoursAndMinutes(d); got != want {
			t.Errorf("%v: got %q, want %q", d, got, want)
		}
	}
}
