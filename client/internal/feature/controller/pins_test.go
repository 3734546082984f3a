//go:build !js

package controller

import (
	"bytes"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// The new PINs work and are printed. A weak PIN is replaced, and an unknown person is reported.
func TestSetPINsInBulk(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	pins := []string{"123456", "735904", "629305", "845217"}
	next := func() string {
		p := pins[0]
		pins = pins[1:]
		return p
	}

	told := make(chan admin.BulkPINChangeProgress, 10)
	secretary.RoomAdmin.SetPINs(
		[]meeting.PersonID{servertest.Chair, "nobody", servertest.Delegate},
		next,
		func(p admin.BulkPINChangeProgress) { told <- p },
	)

	var last admin.BulkPINChangeProgress
	for !last.Finished {
		last = <-told
	}

	if last.DoneCount != 2 ||
		len(last.FailedPeople) != 1 ||
		last.FailedPeople[0] != "nobody" ||
		last.ErrorCode != "not_found" ||
		!bytes.HasPrefix(last.HandoutPDF, []byte("%PDF")) {
		t.Fatalf("at the end: done %d, failed %v, %q, %d bytes", last.DoneCount, last.FailedPeople, last.ErrorCode, len(last.HandoutPDF))
	}

	last.HandoutPDF = nil
	secretary.RoomAdmin.RetryPINHandouts(last, func(p admin.BulkPINChangeProgress) { told <- p })
	if again := <-told; len(again.HandoutPDF) == 0 {
		t.Errorf("printed again: %q", again.ErrorCode)
	}

	d := startDevice(t, t.TempDir())
	d.mustSucceed(d.Device.JoinRoomAtAddress(r.URL))
	d.waitFor("sign-in", func() bool { return d.Device.Stage() == device.StageSignIn })
	d.Device.ConfirmKeyCode()
	d.Device.SignInAs(servertest.Delegate, "845217", false)
	d.waitFor("inside with the new PIN", func() bool { return d.Device.Stage() == device.StageSignedIn })
	d.RoomAdmin.SetPINs(
		[]meeting.PersonID{servertest.Chair},
		func() string { return "519402" },
		func(p admin.BulkPINChangeProgress) { told <- p },
	)

	for last = <-told; !last.Finished; {
		last = <-told
	}

	if last.DoneCount != 0 || last.ErrorCode != "not_allowed" || last.HandoutPDF != nil {
		t.Errorf("a delegate sets PINs: %+v", last)
	}
}
