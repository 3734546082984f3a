package serverstatus

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// fakeWithProblems returns a fake with one device of each kind and errors in the server log.
func fakeWithProblems() *desktest.Fake {
	r := desktest.NewFake(desktest.DraftMeetingView())
	at := time.Date(2026, 12, 18, 0, 41, 0, 0, time.UTC)
	device := func(id, person, name string, d protocol.DeviceState) protocol.DeviceState {
		d.ID = id
		d.Person = person
		d.Device = protocol.Device{ID: "device-" + id, Name: name}
		d.Since = at.Add(-50 * time.Hour)
		return d
	}

	r.RoomDevices = protocol.AllDevices{Program: "phonghop-server 1.2", Devices: []protocol.DeviceState{
		device("d", "lan", "vp-may-03", protocol.DeviceState{
			SignedInDevice: protocol.SignedInDevice{Current: true},
			Online:         true,
			Seen:           at,
			Program:        "phonghop 1.2",
			System:         protocol.SystemWindows,
			DeviceReport:   protocol.DeviceReport{Documents: 14, Ready: 14},
		}),
		device("c", "ha", "Máy tính bảng 12", protocol.DeviceState{
			Online:       true,
			Seen:         at,
			Program:      "phonghop 1.1",
			System:       protocol.SystemAndroid,
			DeviceReport: protocol.DeviceReport{Documents: 14, Ready: 11},
		}),
		device("f", "minh", "Chrome", protocol.DeviceState{
			Online:       true,
			Seen:         at,
			Program:      "phonghop 1.2",
			System:       protocol.SystemIOS,
			Browser:      true,
			DeviceReport: protocol.DeviceReport{Documents: 14, Ready: 14},
		}),
		device("e", "hung", "", protocol.DeviceState{
			Seen:         at.Add(-19 * 24 * time.Hour),
			Program:      "phonghop 1.2",
			System:       protocol.SystemLinux,
			DeviceReport: protocol.DeviceReport{Documents: 9, Ready: 4, Full: true},
		}),
		device("a", "ha", "Máy tính bảng 3", protocol.DeviceState{SignedInDevice: protocol.SignedInDevice{Wipe: protocol.WipeModeAll}}),
	}}

	r.ServerLogResult = protocol.ServerLog{Since: at.Add(-30 * time.Hour), Lines: []protocol.LogEntry{
		{
			At:      at.Add(-time.Hour),
			Error:   true,
			Message: "backup failed",
			Details: "folder: /media/backup · fix: reconnect the disk or share, or create the folder; the server retries every few minutes",
			Count:   3,
		},
		{
			At:      at.Add(-30 * time.Hour),
			Message: "LibreOffice is not installed: Word, Excel and PowerPoint files are rejected; PDF files still work",
			Count:   1,
		},
	}}

	return r
}

// fakeWithHealthyServer returns a fake without any problems.
func fakeWithHealthyServer() *desktest.Fake {
	r := fakeWithProblems()
	r.RoomDevices.Devices = []protocol.DeviceState{r.RoomDevices.Devices[0], r.RoomDevices.Devices[2]}
	r.ServerLogResult.Lines = nil
	return r
}

func TestDeviceProblems(t *testing.T) {
	r := fakeWithProblems()
	got := map[string][]string{}
	for _, d := range r.RoomDevices.Devices {
		got[d.ID] = deviceProblems(r.RoomDevices.Program, d)
	}

	for id, want := range map[string][]string{
		"a": nil,
		"c": {problemMissingDocuments, problemVersionMismatch},
		"d": nil,
		"e": {problemStorageFull},
		"f": nil,
	} {
		if !slices.Equal(got[id], want) {
			t.Errorf("%s: %q, want %q", id, got[id], want)
		}
	}
}

// The user must confirm before signing a device out or reporting it as lost. Neither action is offered for the device
// that the user is using.
func TestSignOutDevice(t *testing.T) {
	r := fakeWithProblems()
	suite.RunWithFake(t, r, desktest.WideWindowSize, func(b harness) {
		showDevices(b)
		b.TapCard("vp-may-03")
		if !b.ShowsText(i18n.T("lost.here")) || slices.Contains(desktest.ButtonLabels(b.Canvas), i18n.T("server_status.sign_out")) {
			t.Error("the current device can be signed out")
		}

		b.Host.Back()
		b.TapCard("Máy tính bảng 12")
		b.PressButton(i18n.T("server_status.sign_out"))
		if !b.ShowsText(i18n.T("server_status.sign_out_ask", "Máy tính bảng 12")) {
			t.Error("no confirmation is shown")
		}

		b.PressButton(i18n.T("signin.sign_out"))
		r.RoomDevices.Devices = slices.DeleteFunc(
			slices.Clone(r.RoomDevices.Devices),
			func(d protocol.DeviceState) bool { return d.ID == "c" },
		)
		r.PendingCallbacks[0](nil)
		b.AssertCalls("DELETE /v1/people/ha/devices/c/sign-in")
		if len(r.RequestsTo(protocol.ListDevices)) != 2 {
			t.Error("the list was not reloaded")
		}
		if b.ShowsText("Máy tính bảng 12") {
			t.Error("the signed-out device is still listed")
		}

		b.TapCard(i18n.T("lost.unnamed"))
		b.PressButton(i18n.T("server_status.lose"))
		b.PressButton(i18n.T("lost.report"))
		r.PendingCallbacks[1](device.NewError("storage_full"))
		b.AssertCalls("DELETE /v1/people/ha/devices/c/sign-in", "DELETE /v1/people/hung/devices/e")
		if !b.ShowsText(i18n.Refusal("storage_full")) {
			t.Error("the refusal is not shown")
		}
	})
}

func TestDeviceSearch(t *testing.T) {
	suite.RunWithFake(t, fakeWithProblems(), desktest.WideWindowSize, func(b harness) {
		showDevices(b)
		b.TextFieldAt(0).SetText("thu ha")
		if !b.ShowsText("Máy tính bảng 12") || b.ShowsText("vp-may-03") {
			t.Error("a person's devices are not found by their name")
		}
		b.TextFieldAt(0).SetText("")
		if !b.ShowsText("vp-may-03") {
			t.Error("clearing the search does not list all devices")
		}
	})
}
