package protocol_test

import (
	"strings"
	"testing"
	"time"

	"phonghop/shared/protocol"
)

func TestReportFileName(t *testing.T) {
	earlyMorning := time.Date(2026, 11, 23, 23, 30, 0, 0, time.UTC) // 24 November in Vietnam
	for want, file := range map[string]protocol.ReportFile{
		"bien-ban_07-BB-UBND_2026-11-24.pdf":    {Kind: protocol.ReportMinutes, Number: "07/BB-UBND", Date: earlyMorning},
		"bien-ban-noi-dung-3-1_2026-11-24.pdf":  {Kind: protocol.ReportMinutes, Part: "nội dung 3.1", Number: "……/BB-UBND", Date: earlyMorning},
		"nghi-quyet_12-NQ-HDND.pdf":             {Kind: protocol.ReportResolution, Number: "12/NQ-HĐND"},
		"bieu-quyet-etc_1-X.pdf":                {Kind: "Biểu quyết", Part: `../../etc`, Number: "1\\..\x00x"},
		"x-" + strings.Repeat("a", 78) + ".pdf": {Kind: "x", Part: strings.Repeat("ă", 500)},
	} {
		if got := file.Name("pdf"); got != want {
			t.Errorf("Name() = %q, want %q", got, want)
		}
	}
}
