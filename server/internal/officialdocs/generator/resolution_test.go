package generator

import (
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
)

func TestSessionOf(t *testing.T) {
	for title, want := range map[string]string{
		"Kỳ họp thứ năm HĐND phường Hòa Bình khóa II":                      "khóa II|kỳ họp thứ năm",
		"KỲ HỌP THỨ MƯỜI HAI HỘI ĐỒNG NHÂN DÂN XÃ KHOÁ XXI":                "khóa XXI|kỳ họp thứ mười hai",
		"Kỳ họp thứ 7 (chuyên đề), HĐND xã khóa 2, nhiệm kỳ 2026 - 2031":   "khóa 2|kỳ họp thứ 7 (chuyên đề)",
		"Kỳ họp thường lệ cuối năm 2026 của Hội đồng nhân dân xã Khoá Lâm": "|kỳ họp thường lệ cuối năm 2026",
		"Kỳ họp thứ ba.":                          "|kỳ họp thứ ba",
		"Kỳ họp thứ 7 (chuyên đề, đột xuất)":      "|",
		"Kỳ họp HĐND xã khóa II":                  "khóa II|",
		"Họp Thường trực chuẩn bị kỳ họp thứ sáu": "|",
	} {
		if term, session := sessionOf(title); term+"|"+session != want {
			t.Errorf("%q: got %q and %q, want %q", title, term, session, want)
		}
	}
}

func TestOnlyACouncilsResolutionNamesTheSession(t *testing.T) {
	s := newCommune(t).open(sevenMembers...)
	s.vote("fee", "v", meeting.TemplateResolution, "Thông qua mức phí mới", "0000000")
	for _, body := range []org.BodyID{official.CouncilBody, official.CommitteeBody} {
		data := s.data()
		data.Meeting.Title = "Kỳ họp thứ năm"
		data.Meeting.Body = body

		got := plainText(publicResolutions(data)[0])
		for _, line := range []string{
			"\nKỲ HỌP THỨ NĂM\n",
			"này.\nNghị quyết này đã được Hội đồng nhân dân thành phố Hải Lam, kỳ họp thứ năm thông qua ngày",
		} {
			if strings.Contains(got, line) != (body == official.CouncilBody) || strings.Count(got, "./.") != 1 {
				t.Errorf("%s, %q:\n%s", body, line, got)
			}
		}
	}
}
