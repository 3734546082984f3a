//go:build !js

package controller

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestLockedOutUserIsAdmittedAndNotifiedOfReset(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	d.signIn(r, servertest.Guest, true) // the borrowed device
	d.Device.SignOut()
	d.waitFor("the names", func() bool { return d.Device.Stage() == device.StageSignIn && len(d.Device.SignIn().People) > 0 })

	accounts := r.Services().Accounts
	if err := accounts.ResetSecret(t.Context(), servertest.Chair, "865214", roster.Person{ID: "van", Name: "Vân"}); err != nil {
		t.Fatal(err)
	}

	attack := func() {
		for i := range 20 {
			_, _, _ = accounts.SignIn(t.Context(), servertest.Chair, "730164", protocol.Device{ID: fmt.Sprint("d", i)}, "10.0.0.1")
		}
	}

	attack()
	secretary.waitFor("the alert", func() bool {
		return slices.Equal(secretary.Agenda.Meetings().Maintenance.PINGuessingTargets, []string{"Đỗ Khắc Tường"})
	})

	enter := func(pin, want string) {
		t.Helper()
		attack()
		d.Device.SignInAs(servertest.Chair, pin, true)
		d.waitFor(want, func() bool {
			v := d.Device.SignIn()
			return !v.Busy && v.ErrorCode == want && v.RetryAllowedAt.IsZero()
		})
	}

	enter("865214", protocol.SignInBlocked)
	codes := make(chan string, 1)
	fetch(
		secretary,
		protocol.IssueAdmissionCode.At(string(servertest.Chair)),
		func(a protocol.SignInUnblockCode, _ error) { codes <- a.Code },
	)

	enter(<-codes, protocol.CodeAdmissionAccepted)
	d.Device.SignInAs(servertest.Chair, "865214", true)
	d.waitFor("the sign-in", func() bool { return d.Device.Stage() == device.StageSignedIn })
	first := d.Device.TakePINResetNotices()

	second := d.Device.TakePINResetNotices()
	if len(first) != 1 || first[0].Name != "Vân" || len(second) > 0 {
		t.Errorf("resets: %+v, then %+v", first, second)
	}
}
