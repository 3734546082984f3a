//go:build !js

package controller

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/client/internal/device"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

func TestBlockedPersonIsAdmittedAndToldOfAReset(t *testing.T) {
	r := servertest.New(t)
	desk, d := start(t, t.TempDir()), start(t, t.TempDir())
	desk.enter(r, servertest.Secretary, false)
	d.enter(r, servertest.Guest, true) // the borrowed device
	d.SignOut()
	d.until("the names", func() bool { return d.Stage() == device.StageSignIn && len(d.SignIn().People) > 0 })
	accounts := r.Stack().Accounts
	if err := accounts.ResetSecret(t.Context(), servertest.Chair, "860214", roster.Person{ID: "van", Name: "Vân"}); err != nil {
		t.Fatal(err)
	}
	attack := func() {
		for i := range 20 {
			_, _, _ = accounts.SignIn(t.Context(), servertest.Chair, "730164", protocol.Device{ID: fmt.Sprint("d", i)}, "10.0.0.1")
		}
	}
	attack()
	desk.until("the alert", func() bool { return slices.Equal(desk.Meetings().Upkeep.Guessed, []string{"Đỗ Khắc Tường"}) })
	enter := func(pin, want string) {
		t.Helper()
		attack()
		d.SignInAs(servertest.Chair, pin, true)
		d.until(want, func() bool { v := d.SignIn(); return !v.Busy && v.Code == want && v.WaitUntil.IsZero() })
	}
	enter("860214", protocol.Blocked)
	codes := make(chan string, 1)
	desk.Admit(servertest.Chair, func(a protocol.Admission, _ string) { codes <- a.Code })
	enter(<-codes, protocol.CodeAdmitted)
	d.SignInAs(servertest.Chair, "860214", true)
	d.until("the sign-in", func() bool { return d.Stage() == device.StageInside })
	if first, second := d.TakePINResets(), d.TakePINResets(); len(first) != 1 || first[0].Name != "Vân" || len(second) > 0 {
		t.Errorf("resets: %+v, then %+v", first, second)
	}
}
