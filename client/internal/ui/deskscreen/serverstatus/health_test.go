package serverstatus

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

func TestCommandsAndPathsAreShownOnlyOnRequest(t *testing.T) {
	r := fakeWithProblems()
	r.Health.Checks = []protocol.HealthCheck{
		{State: protocol.HealthCheckWarning, Summary: "Bản ngày 16/12/2026 ở cùng ổ đĩa.", Advice: "Đặt --backups."},
		{State: protocol.HealthCheckBad, Summary: "Không tìm thấy /media/usb/sao luu (bản gần nhất: 15/12).", Advice: "Nối lại ổ đĩa."},
		{State: protocol.HealthCheckBad, Summary: `Chưa có bản nào trong C:\Program Files\phonghop.`},
	}
	suite.RunWithFake(t, r, desktest.WideWindowSize, func(b harness) {
		for _, want := range []string{"Bản ngày 16/12/2026 ở cùng ổ đĩa.", i18n.T("server_status.ask_it"), "Không tìm thấy … (bản gần nhất: 15/12).", "Nối lại ổ đĩa."} {
			if !b.ShowsText(want) {
				t.Errorf("%q is not shown", want)
			}
		}
		for _, shown := range []bool{false, true} {
			for _, text := range []string{"--backups", "/media", "Program Files"} {
				if b.ShowsText(text) != shown {
					t.Errorf("%q shown: %t, want %t", text, !shown, shown)
				}
			}
			if !shown {
				b.PressButton(i18n.T("server_status.technical"))
			}
		}
	})
}
