package typeset

import (
	"strings"
	"testing"
)

func TestSubjectDoesNotEndWithOneWordOnALine(t *testing.T) {
	for _, want := range []string{
		"Kết luận của đồng chí Nguyễn Văn Hùng,|Chủ tịch UBND phường Hòa Xuân",
		"Về việc phê duyệt kế hoạch đầu tư công trung hạn của|phường Hòa Xuân Đông",
		"Kỳ họp thứ ba, khóa II",
	} {
		d := New(Options{BodySize: 14})
		if got := strings.Join(d.breakSubject(strings.ReplaceAll(want, "|", " ")), "|"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
