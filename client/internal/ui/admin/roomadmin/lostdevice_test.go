package roomadmin

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Before a device is reported as lost, the user must confirm a dialog that explains the consequences. The user cannot
// report the device that they are using, or a device already reported as lost.
func TestLostDeviceIsReported(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showDevices(b)
		for _, title := range []string{"vp-may-03", "Máy tính bảng 3"} {
			b.TapCard(title)
			if b.ShowsText(i18n.T("lost.ask", title)) {
				t.Errorf("%s can be reported", title)
			}
		}

		b.TapCard("Máy tính bảng 12")
		if !b.ShowsText(i18n.T("lost.ask_help", "Lê Thu Hà")) {
			t.Error("the confirmation does not explain the consequences")
		}

		b.PressButton(i18n.T("lost.report"))
		b.Fake.PersonDevices[1].Wipe = protocol.WipeModeAll
		b.Fake.PendingCallbacks[0](nil)
		b.AssertCalls("DELETE /v1/people/ha/devices/c")
		if len(b.Fake.RequestsTo(protocol.ListPersonDevices)) != 2 {
			t.Error("the list was not reloaded")
		}

		b.TapCard("Máy tính bảng 12")
		if b.ShowsText(i18n.T("lost.ask", "Máy tính bảng 12")) {
			t.Error("it can be reported again")
		}
	})
}

func TestAdmissionCodeIsShown(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openPerson("ha")
		b.TapCard(i18n.T("desk.admit"))
		b.Fake.PendingCallbacks[len(b.Fake.PendingCallbacks)-1](nil)
		synctest.Wait()
		if !b.ShowsText(deskui.FormatPIN("480263917")) {
			t.Error("the code is not shown")
		}
	})
}

func TestGuestsCredentialsAreLeftToTheHomeRoom(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.HomeRooms = map[roster.PersonID]string{"ha": "Phòng A"}
		b.UI.openPerson("ha")
		synctest.Wait()
		if b.ShowsText(i18n.T("desk.admit")) ||
			b.ShowsText(i18n.T("desk.new_pin")) ||
			!b.ShowsText(i18n.T("desk.ask_home_room", "Phòng A")) {
			t.Error("the page offers what only the home room may do")
		}
	})
}

// showDevices shows one device of each kind.
func showDevices(b harness) {
	at := time.Date(2026, 12, 18, 0, 41, 7, 0, time.UTC)
	b.Fake.PersonDevices = []protocol.SignedInDevice{
		{ID: "d", Device: protocol.Device{Name: "vp-may-03"}, Since: at, Current: true},
		{ID: "c", Device: protocol.Device{Name: "Máy tính bảng 12"}, Since: at.Add(-time.Hour)},
		{ID: "b", Since: at.Add(-30 * time.Hour), Wipe: protocol.WipeModeKeepUnsentCommands},
		{ID: "a", Device: protocol.Device{Name: "Máy tính bảng 3"}, Since: at.Add(-80 * time.Hour), Wipe: protocol.WipeModeAll},
	}
	b.UI.openLostDevice("ha")
}
