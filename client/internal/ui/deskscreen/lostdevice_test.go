package deskscreen

import (
	"testing"
	"testing/synctest"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// Reporting needs a confirmation that explains the consequences. The current device and devices already reported
// cannot be reported.
func TestLostDeviceIsReported(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		showDevices(b.s)
		for _, title := range []string{"vp-may-03", "Máy tính bảng 3"} {
			b.tapCard(title)
			if b.showsText(i18n.T("lost.ask", title)) {
				t.Errorf("%s can be reported", title)
			}
		}
		b.tapCard("Máy tính bảng 12")
		if !b.showsText(i18n.T("lost.ask_help", "Lê Thu Hà")) {
			t.Error("it is not said what is lost with the device")
		}
		b.press(i18n.T("lost.report"))
		b.r.devices[1].Wipe = protocol.WipeAll
		b.r.pending[0]("")
		b.wantCalls("devices of ha", "lost ha c", "devices of ha")
		b.tapCard("Máy tính bảng 12")
		if b.showsText(i18n.T("lost.ask", "Máy tính bảng 12")) {
			t.Error("it can be reported again")
		}
	})
}

func TestAdmissionCodeIsShown(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.s.openPerson("ha")
		b.press(i18n.T("desk.admit"))
		b.r.pending[len(b.r.pending)-1]("")
		synctest.Wait()
		if !b.showsText(formatPIN("480263917")) {
			t.Error("the code is not shown")
		}
	})
}
