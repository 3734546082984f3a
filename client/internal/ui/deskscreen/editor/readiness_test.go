package editor

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

func TestOverviewCountsDevicesWithAllDocuments(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		person := string(b.Fake.View.People[0].Person)
		done, busy := protocol.DeviceReport{Documents: 4, Ready: 4}, protocol.DeviceReport{Documents: 4, Ready: 1, SecondsLeft: 130}
		b.Fake.RoomDevices.Devices = []protocol.DeviceState{
			{Person: person, Online: true, DeviceReport: done},
			{Person: person, Online: true, DeviceReport: busy},
			{Person: person, Online: true},
			{Person: person, DeviceReport: done},
			{Person: "not-invited", Online: true, DeviceReport: done},
		}
		desktest.AdvanceTime(readinessPollInterval)
		b.Host.Refresh()
		for _, want := range []string{i18n.T("desk.devices_ready", 1, 3), i18n.N("desk.devices_left", 3)} {
			if !b.ShowsText(want) {
				t.Errorf("the overview lacks %q", want)
			}
		}
	})
}
