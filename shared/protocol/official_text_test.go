package protocol

import (
	"strings"
	"testing"
)

func TestChangedFigures(t *testing.T) { // [O4]
	const generated = "Cấp 1.500 triệu đồng trước ngày 15/01/2027, cho 15 thôn."
	for edited, want := range map[string]string{
		"Cấp 1.500 triệu đồng trước ngày 25/01/2027, cho 15 thôn.":   "15/01/2027 › 25/01/2027",
		"Cấp 2.500 triệu đồng trước ngày 15/01/2027, cho 16 thôn.":   "1.500 › 2.500 15 › 16",
		"Cấp 1.500 triệu trước ngày 15 tháng 1 năm 2027 cho 15 thôn": "",
		"Cấp 1.500.000 đồng trước ngày 15/01/2027.":                  "1.500 15",
		"Cấp 15 triệu đồng trước ngày 15/01/2027, cho 1.500 thôn.":   "1.500 › 15 15 › 1.500",
		generated + " Báo cáo trước ngày 30/3.":                      "",
		"Cấp 1.500 triệu đồng.":                                      "",
		"":                                                           "",
	} {
		if got := strings.Join(Passage{GeneratedText: generated, Text: edited}.ChangedFigures(), " "); got != want {
			t.Errorf("%q changes %q, want %q", edited, got, want)
		}
	}
}
