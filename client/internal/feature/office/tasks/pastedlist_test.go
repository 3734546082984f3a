//go:build !no_desk

package tasks

import (
	"slices"
	"testing"
)

func TestParseList(t *testing.T) {
	for pasted, want := range map[string][]listLine{
		"Báo cáo\tThôn 1\t5/1/2027": {{"Báo cáo", "Thôn 1", "5/1/2027", ""}},
		"1\t\"Rà soát\r\nđất \"\"công\"\"\"\t\"Phòng\nKinh tế\"\r\n\r\n2.\t\"Tết\" an toàn\tCông an\t\r\n": {
			{"Rà soát đất \"công\"", "Phòng Kinh tế", "", ""},
			{"\"Tết\" an toàn", "Công an", "", ""},
		},
		"BẢNG THEO DÕI\nSTT\tNgười giao\tNgày giao\tĐơn vị phối hợp\tNội dung thực hiện\tĐơn vị chủ trì\tThời hạn\tKết quả thực hiện\n" +
			"(1)\t(2)\t(3)\t(4)\t(5)\n1\tChủ tịch\t1/1/2027\tThôn 2\tBáo cáo\tThôn 1\t5/1/2027\tXong": {
			{"Báo cáo", "Thôn 1", "5/1/2027", "Xong"},
		},
		"Nội dung họp tháng\tĐơn vị quân sự\t5/1/2027": {{"Nội dung họp tháng", "Đơn vị quân sự", "5/1/2027", ""}},
		"\"\n\t\n": {{"\"", "", "", ""}},
	} {
		if got := parseList(pasted); !slices.Equal(got, want) {
			t.Errorf("%q: %q, want %q", pasted, got, want)
		}
	}
}

func TestPastedDeadlines(t *testing.T) {
	for written, want := range map[string]string{
		"5/1/2027": "2027-01-05", "Trước 05.01.2027": "2027-01-05",
		"12/25/2026": "", "31/2/2027": "", "Quý I": "", "1/1/2027 - 5/1/2027": "",
	} {
		if got, ok := (listLine{due: written}).dueDate(); got != want || ok != (want != "") {
			t.Errorf("%q: %q, %t", written, got, ok)
		}
	}
}
