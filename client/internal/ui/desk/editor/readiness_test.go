package editor

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

func TestOverviewCountsDevicesWithAllDocuments(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		person := string(b.Fake.View.People[0].Person)
		done := protocol.DeviceReport{Documents: 4, Ready: 4}
		busy := protocol.DeviceReport{Documents: 4, Ready: 1, SecondsLeft: 130}

		b.Fake.RoomDevices.Devices = []protocol.DeviceState{
			{Person: person, Online: true, DeviceReport: done},
			{Person: person, Online: true, DeviceReport: busy},
			{Person: person, Online: true},
			{Person: person, DeviceReport: done},
			{Person: "not-invited", Online: true, DeviceReport: done},
		}

		b.ShowTab("desk.tab_invitation")
		b.Canvas.(test.WindowlessCanvas).Resize(fyne.NewSize(1024, 768))
		if !slices.ContainsFunc(uitest.VisibleElements(b.Canvas), func(e uitest.Element) bool {
			return strings.Contains(e.Text, i18n.T("desk.devices_ready", 1, 3))
		}) {
			t.Error("the count is not on the first screen")
		}

		for _, want := range []string{i18n.T("desk.devices_ready", 1, 3), i18n.N("desk.devices_left", 3)} {
			if !b.ShowsText(want) {
				t.Errorf("the overview lacks %q", want)
			}
		}
	})
}

func TestCancelledMeetingShowsNoReplies(t *testing.T) {
	for reason, want := range map[string]bool{"": true, "Bão": false} {
		v := desktest.ViewWithInvitationReplies()
		v.CancellationReason = reason
		suite.Run(t, v, func(b harness) {
			b.ShowTab("desk.tab_invitation")
			if got := b.ShowsText(i18n.T("rsvp.list")); got != want {
				t.Errorf("cancellation reason %q: replies shown = %t", reason, got)
			}
		})
	}
}
