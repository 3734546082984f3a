//go:build !js

package controller

import (
	"fmt"
	"testing"
)

// The device remembers each document's rotation across restarts, ignores corrupt saved records, and limits the number
// of saved rotations.
func TestDocumentRotation(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()

	d := startDevice(t, dir)
	for range 5 {
		d.Reader.RotateDocument("a")
	}

	d.Reader.RotateDocument("b")
	for range 4 {
		d.Reader.RotateDocument("c")
	}

	d.Reader.RotateDocument("")
	d.Device.Close()
	d = startDevice(t, dir)
	a := d.Reader.DocumentRotation("a")
	b := d.Reader.DocumentRotation("b")

	c := d.Reader.DocumentRotation("c")
	if a != 1 || b != 1 || c != 0 {
		t.Errorf("turned %d %d %d", a, b, c)
	}

	for n := range 1500 {
		d.Reader.RotateDocument(fmt.Sprint(n))
	}

	kept := 0
	for n := range 1500 {
		kept += min(d.Reader.DocumentRotation(fmt.Sprint(n)), 1)
	}

	if kept == 0 || kept > 500 {
		t.Errorf("%d are kept", kept)
	}

	for _, kept := range []string{"{", "null", `{"a":-3}`, `{"a":9}`} {
		dir := t.TempDir()
		d := startDevice(t, dir)
		if err := d.Device.DeviceCache().SaveRecord("page-rotations", []byte(kept)); err != nil {
			t.Fatal(err)
		}
		d.Device.Close()
		if got := startDevice(t, dir).Reader.DocumentRotation("a"); got < 0 || got > 3 {
			t.Errorf("%s: turned %d", kept, got)
		}
	}
}
