package web_test

import (
	"net/http"
	"slices"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

func (d *testDevice) allDevices() []protocol.DeviceState {
	d.t.Helper()
	var found protocol.AllDevices
	if status := d.callJSON("GET", "/v1/devices", nil, &found); status != http.StatusOK || found.Program == "" {
		d.t.Fatal(status, found)
	}
	return found.Devices
}

func deviceOf(t *testing.T, all []protocol.DeviceState, person string) protocol.DeviceState {
	t.Helper()
	at := slices.IndexFunc(all, func(d protocol.DeviceState) bool { return d.Person == person })
	if at < 0 {
		t.Fatalf("%s has no device among %+v", person, all)
	}
	return all[at]
}

func TestListAllDevices(t *testing.T) { // [H37] [H38]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	chair := newSignedInDevice(t, r, servertest.Chair)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	socket := chair.connect()

	status := chair.callJSON("PUT", "/v1/devices/current", protocol.DeviceReport{Documents: 14, Ready: 11}, nil)
	if status != http.StatusNoContent {
		t.Fatal(status)
	}

	chair.expectError(
		"PUT",
		"/v1/devices/current",
		protocol.DeviceReport{Documents: 1, Ready: 2},
		http.StatusBadRequest,
		protocol.CodeInvalid,
	)

	all := admin.allDevices()
	if len(all) != 3 || all[0].Person != servertest.Chair {
		t.Fatalf("devices = %+v, want 3 with the connected one first", all)
	}
	if c := all[0]; !c.Online || c.Program == "" || c.Documents != 14 || c.Ready != 11 || c.Seen.IsZero() {
		t.Errorf("%+v", c)
	}
	if d := deviceOf(t, all, servertest.Delegate); d.Online || d.Current || !d.Seen.IsZero() {
		t.Errorf("%+v", d)
	}
	if !deviceOf(t, all, servertest.Secretary).Current {
		t.Error("caller's device is not marked as current")
	}

	delegate.expectError("GET", "/v1/devices", nil, http.StatusForbidden, protocol.CodeNotAllowed)

	_ = socket.ws.Close()
	r.Stop()
	r.Start()
	if c := deviceOf(t, admin.allDevices(), servertest.Chair); c.Online || c.Seen.IsZero() || c.Ready != 11 {
		t.Errorf("after a restart: %+v", c)
	}
}

// When an administrator signs a device out, the sign-out is logged and the device is not ordered to erase its data.
func TestRemoteSignOut(t *testing.T) { // [H37]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	chair := newSignedInDevice(t, r, servertest.Chair)
	socket := chair.connect()
	id := admin.devicesOf(servertest.Chair)[0].ID
	path := "/v1/people/" + servertest.Chair + "/devices/" + id + "/sign-in"
	chair.expectError("DELETE", path, nil, http.StatusForbidden, protocol.CodeNotAllowed)
	if status := admin.callJSON("DELETE", path, nil, nil); status != http.StatusNoContent {
		t.Fatal(status)
	}

	admin.expectError("DELETE", path, nil, http.StatusNotFound, protocol.CodeNotFound)
	if code := socket.waitForClose(); code != protocol.CloseSignInRequired {
		t.Errorf("its socket was closed with %d", code)
	}

	chair.expectCommandToEraseData("")
	if lines := admin.listSignIns("person=" + servertest.Chair); lines[0].What != protocol.SignedOut || lines[0].By == "" {
		t.Errorf("%+v", lines)
	}
}

// Signing a lost device out does not cancel the order to erase its data.
func TestLostDeviceStaysRevoked(t *testing.T) { // [H28] [H37]
	r := servertest.New(t)
	admin := newSignedInDevice(t, r, servertest.Secretary)
	chair := newSignedInDevice(t, r, servertest.Chair)

	path := "/v1/people/" + servertest.Chair + "/devices/" + admin.devicesOf(servertest.Chair)[0].ID
	if status := admin.callJSON("DELETE", path, nil, nil); status != http.StatusNoContent {
		t.Fatal(status)
	}

	admin.expectError("DELETE", path+"/sign-in", nil, http.StatusNotFound, protocol.CodeNotFound)
	chair.expectCommandToEraseData(protocol.WipeModeAll)
}
