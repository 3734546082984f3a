package report

import (
	"strings"
	"testing"
	"unicode/utf8"

	"phonghop/shared/domain/meeting"
)

func TestIssuerAndTownComeFromTheRoomAndThePlace(t *testing.T) {
	for _, c := range []struct{ room, place, body, town string }{
		{"Ủy ban nhân dân thành phố Hải Lam", "Phòng họp số 1", "Ủy ban nhân dân thành phố Hải Lam", "Hải Lam"},
		{"ỦY BAN NHÂN DÂN TỈNH HẢI LAM", "", "Ủy ban nhân dân TỈNH HẢI LAM", "HẢI LAM"},
		{"Phòng họp UBND phường Hòa An", "", "Ủy ban nhân dân phường Hòa An", "Hòa An"},
		{"Uỷ ban nhân dân xã Bình Minh, phòng 2", "", "Ủy ban nhân dân xã Bình Minh", "Bình Minh"},
		{"HĐND Phường 1", "", "Hội đồng nhân dân Phường 1", "Phường 1"},
		{"Phòng họp A", "Trụ sở UBND thị xã Tân Lập, số 2 đường Lê Lợi", "Ủy ban nhân dân thị xã Tân Lập", "Tân Lập"},
		{"Phòng họp A", "Nhà văn hóa xã Bình Minh", "Phòng họp A", "Bình Minh"},
		{"Phòng họp A", "Tầng 2", "Phòng họp A", unknownPlacePlaceholder},
		{"Tổ công tác chính xãhội", "", "Tổ công tác chính xãhội", unknownPlacePlaceholder},
		{"UBND xã", "", "Ủy ban nhân dân xã", unknownPlacePlaceholder},
		{"UBND xã " + strings.Repeat("a", 100), "", "Ủy ban nhân dân xã " + strings.Repeat("a", 100), unknownPlacePlaceholder},
		{"", "", "", unknownPlacePlaceholder},
	} {
		if got := issuingBody(c.room, c.place); got != c.body {
			t.Errorf("%q, %q: the body is %q, want %q", c.room, c.place, got, c.body)
		}
		if got := townName(c.room, c.place); got != c.town {
			t.Errorf("%q, %q: the town is %q, want %q", c.room, c.place, got, c.town)
		}
	}
}

func FuzzIssuer(f *testing.F) {
	f.Add("Phòng họp UBND phường Hòa An", "trụ sở, tỉnh İ")
	f.Add("\xff ubnd xã \xff", "ẞ xã 1")
	f.Fuzz(func(t *testing.T, room, place string) {
		got := townName(room, place)
		if got == "" || utf8.ValidString(room+place) && !utf8.ValidString(got) {
			t.Errorf("town %q", got)
		}
		issuerLines(issuingBody(room, place))
	})
}

func TestHeadingDependsOnRoomName(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000000")
	data := s.data()
	data.Room = "Phòng họp UBND phường Hòa An"
	want := "ỦY BAN NHÂN DÂN\nPHƯỜNG HÒA AN\n……/BB-UBND\nHòa An, ngày"
	if got := s.protocolText(data, "fee", &data.Meeting.Items[0].Votes()[0]); !strings.HasPrefix(got, want) {
		t.Errorf("the protocol does not start with %q:\n%s", want, got)
	}
}

func TestIssuerLines(t *testing.T) {
	for name, want := range map[string]string{
		"Ủy ban nhân dân xã Tân Minh":                     "ỦY BAN NHÂN DÂN/XÃ TÂN MINH",
		"Ủy ban nhân dân tỉnh Hà Tĩnh":                    "ỦY BAN NHÂN DÂN/TỈNH HÀ TĨNH",
		"Ủy ban nhân dân đặc khu Phú Quốc":                "ỦY BAN NHÂN DÂN/ĐẶC KHU PHÚ QUỐC",
		"Ủy ban nhân dân thị xã Sơn Tây":                  "ỦY BAN NHÂN DÂN/THỊ XÃ SƠN TÂY",
		"Hội đồng nhân dân Thành phố Hồ Chí Minh":         "HỘI ĐỒNG NHÂN DÂN/THÀNH PHỐ HỒ CHÍ MINH",
		"Ủy ban nhân dân phường Tân An thành phố Cần Thơ": "ỦY BAN NHÂN DÂN/PHƯỜNG TÂN AN/THÀNH PHỐ CẦN THƠ",
		"Ủy ban nhân dân phường Văn Miếu - Quốc Tử Giám":  "ỦY BAN NHÂN DÂN/PHƯỜNG VĂN MIẾU -/QUỐC TỬ GIÁM",
		"Bảo hiểm xã hội tỉnh Lào Cai":                    "BẢO HIỂM XÃ HỘI/TỈNH LÀO CAI",
		"Ban Quản lý các dự án thành phố":                 "BAN QUẢN LÝ CÁC DỰ ÁN/THÀNH PHỐ",
		"Ủy ban nhân dân xã Hội An":                       "ỦY BAN NHÂN DÂN/XÃ HỘI AN",
		"Sở Tài chính":                                    "SỞ TÀI CHÍNH",
	} {
		if got := strings.Join(issuerLines(name), "/"); got != want {
			t.Errorf("issuerLines(%q) = %q, want %q", name, got, want)
		}
	}
}
