package web_test

import (
	"net/http"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

func (d *testDevice) devicesOf(person string) []protocol.SignedInDevice {
	d.t.Helper()
	var found protocol.Devices
	if status := d.callJSON("GET", "/v1/people/"+person+"/devices", nil, &found); status != http.StatusOK {
		d.t.Fatal(status)
	}
	return found.Devices
}

// expectCommandToEraseData sends a request from the device. It checks that the server's response orders the device to
// erase the kind of data given in want.
func (d *testDevice) expectCommandToEraseData(want string) {
	d.t.Helper()
	var p protocol.Problem
	status := d.callJSON("GET", "/v1/meetings", nil, &p)
	if status != http.StatusUnauthorized || p.Code != protocol.CodeSignInRequired || p.Wipe != want {
		d.t.Errorf("%d %+v, want to wipe %q", status, p, want)
	}
}

func TestLostDevice(t *testing.T) { // [G5a] [H28]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	lost := newSignedInDevice(t, r, servertest.Chair)
	other := newSignedInDevice(t, r, servertest.Chair)
	socket := lost.connect()

	all := admin.devicesOf(servertest.Chair)
	if len(all) != 2 || all[0].Wipe != "" || all[0].Device.ID == "" {
		t.Fatalf("%+v", all)
	}

	path := "/v1/people/" + servertest.Chair + "/devices/"
	admin.expectError("DELETE", path+"unknown", nil, http.StatusNotFound, protocol.CodeNotFound)
	admin.expectError("DELETE", "/v1/people/"+servertest.Delegate+"/devices/"+all[1].ID, nil, http.StatusNotFound, protocol.CodeNotFound)

	for range 2 { // the request is idempotent
		if status := admin.callJSON("DELETE", path+all[1].ID, nil, nil); status != http.StatusNoContent {
			t.Fatal(status)
		}
	}

	if code := socket.waitForClose(); code != protocol.CloseSignInRequired {
		t.Errorf("its socket was closed with %d", code)
	}

	lost.expectCommandToEraseData(protocol.WipeModeAll)
	if other.callJSON("GET", "/v1/me", nil, nil) != http.StatusOK {
		t.Error("the person's other device was signed out")
	}

	all = admin.devicesOf(servertest.Chair)
	if len(all) != 2 || all[1].Wipe != protocol.WipeModeAll {
		t.Errorf("%+v", all)
	}
	if status := lost.callJSON("DELETE", "/v1/sessions/current", nil, nil); status != http.StatusNoContent {
		t.Errorf("confirming the wipe: status = %d, want 204", status)
	}

	lost.expectCommandToEraseData("")
	all = admin.devicesOf(servertest.Chair)
	if len(all) != 1 {
		t.Errorf("%+v", all)
	}

	lines := admin.listSignIns("person=" + servertest.Chair)
	if len(lines) != 4 || lines[0].What != protocol.DeviceWiped || lines[1].What != protocol.DeviceLost || lines[1].By == "" {
		t.Errorf("the log has %+v", lines)
	}
}

func TestNewPINWipesDevices(t *testing.T) { // [G5a]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	if admin.callJSON("PUT", "/v1/people/"+servertest.Chair+"/pin", protocol.ChangePINRequest{New: "904419"}, nil) != http.StatusNoContent {
		t.Error("administrator cannot set the PIN")
	}

	chair.expectCommandToEraseData(protocol.WipeModeKeepUnsentCommands)
	r.AccountStore().FailNext(http.ErrAbortHandler) // the person is removed, but their sessions still exist
	for _, want := range []int{http.StatusServiceUnavailable, http.StatusNoContent} {
		if status := admin.callJSON("DELETE", "/v1/people/"+servertest.Delegate, nil, nil); status != want {
			t.Errorf("remove: %d, want %d", status, want)
		}
		delegate.expectCommandToEraseData(protocol.WipeModeKeepUnsentCommands)
	}
}
