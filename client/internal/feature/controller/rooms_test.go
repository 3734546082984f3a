//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/device"
)

func TestInvalidAddressIsRejectedImmediately(t *testing.T) {
	d := startDevice(t, t.TempDir())
	for _, text := range []string{"abc xyz", "phòng họp A", "", "http://?"} {
		if err := d.Device.JoinRoomAtAddress(text); device.ErrorCode(err) != "invalid_address" {
			t.Errorf("%q: %q", text, err)
		}
	}

	for _, text := range []string{" 127.0.0.1:1 ", "127. 0. 0. 1:1"} {
		if err := d.Device.JoinRoomAtAddress(text); err != nil {
			t.Errorf("%q: %q", text, err)
		}
	}
}
