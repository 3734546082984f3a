//go:build !js

package controller

import (
	"testing"
)

func TestInvalidAddressIsRejectedImmediately(t *testing.T) {
	d := startDevice(t, t.TempDir())
	for _, text := range []string{"abc xyz", "phòng họp A", "", "http://?"} {
		if code := d.EnterAddress(text); code != "address" {
			t.Errorf("%q: %q", text, code)
		}
	}
	for _, text := range []string{" 127.0.0.1:1 ", "127. 0. 0. 1:1"} {
		if code := d.EnterAddress(text); code != "" {
			t.Errorf("%q: %q", text, code)
		}
	}
}
