package deskscreen

import (
	"testing"
	"testing/synctest"

	"phonghop/client/internal/ui/words"
	"phonghop/shared/protocol"
)

// A device is reported lost after a question that says what is lost with it; the one in hand and one that was reported cannot be.
func TestLostDeviceIsReported(t *testing.T) {
	on(t, "", draft(), func(b bench) {
		devicesShown(b.s)
		for _, title := range []string{"vp-may-03", "Máy tính bảng 3"} {
			b.open(title)
			if b.says(words.T("lost.ask", title)) {
				t.Errorf("%s can be reported", title)
			}
		}
		b.open("Máy tính bảng 12")
		if !b.says(words.T("lost.ask_help", "Lê Thu Hà")) {
			t.Error("it is not said what is lost with the device")
		}
		b.press(words.T("lost.report"))
		b.r.devices[1].Wipe = protocol.WipeAll
		b.r.done[0]("")
		b.want("devices of ha", "lost ha c", "devices of ha")
		b.open("Máy tính bảng 12")
		if b.says(words.T("lost.ask", "Máy tính bảng 12")) {
			t.Error("it can be reported again")
		}
	})
}

func TestAdmissionCodeIsShown(t *testing.T) {
	on(t, "", draft(), func(b bench) {
		b.s.openPerson("ha")
		b.press(words.T("desk.admit"))
		b.r.done[len(b.r.done)-1]("")
		synctest.Wait()
		if !b.says(grouped("480263917")) {
			t.Error("the code is not shown")
		}
	})
}
