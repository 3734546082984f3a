//go:build !js

package device

import (
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"phonghop/client/internal/core/session"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// securedDevice is a device with a clock that the test advances.
type securedDevice struct {
	*Device
	t           *testing.T
	changed     chan struct{}
	clockOffset *atomic.Int64
}

func startSecuredDevice(t *testing.T, dir string, clockOffset *atomic.Int64) *securedDevice {
	d := &securedDevice{t: t, changed: make(chan struct{}, 1), clockOffset: clockOffset}
	d.Device = New(Options{
		CacheDir:  dir,
		FindRooms: func(discovery.RoomProbeFunc) RoomFinder { return nil },
		Now:       func() time.Time { return time.Now().Add(time.Duration(clockOffset.Load())) },
	})

	d.Subscribe(func() {
		select {
		case d.changed <- struct{}{}:
		default:
		}
	})

	d.Start()
	t.Cleanup(d.Close)
	return d
}

func joinSecuredRoom(t *testing.T, r *servertest.Room, dir string) *securedDevice {
	d := startSecuredDevice(t, dir, new(atomic.Int64))
	if err := d.JoinRoomAtAddress(r.URL); err != nil {
		t.Fatal(err)
	}
	d.waitForStage(StageSignIn)
	d.ConfirmKeyCode()
	return d
}

func (d *securedDevice) waitFor(what string, condition func() bool) {
	d.t.Helper()
	for timeout := time.After(time.Minute); !condition(); {
		select {
		case <-d.changed:
		case <-timeout:
			d.t.Fatalf("timeout waiting for %s: stage %s, %+v, %+v", what, d.Stage(), d.SignIn(), d.IdleLock())
		}
	}
}

func (d *securedDevice) waitForStage(stage SignInStage) {
	d.t.Helper()
	d.waitFor(string(stage), func() bool { return d.Stage() == stage })
}

func (d *securedDevice) waitForStep(kind, errorCode string) (detail string) {
	d.t.Helper()
	d.waitFor(kind, func() bool {
		v := d.SignIn()
		return !v.Busy && v.Step.Kind == kind && v.ErrorCode == errorCode
	})
	return d.SignIn().Step.Detail
}

func (d *securedDevice) waitForProfile(profile security.Profile) {
	d.t.Helper()
	d.waitFor("the profile", func() bool {
		v := d.SessionView()
		return v.ConnState == session.ConnLive && len(v.Roster.People) > 0 && v.Roster.Profile == profile
	})
}

// locksAfter advances the clock, and reports whether the device then locks.
func (d *securedDevice) locksAfter(minutes time.Duration, hadInput, isTablet bool) bool {
	d.clockOffset.Add(int64(minutes * time.Minute))
	return d.CheckIdle(hadInput, isTablet)
}

func (d *securedDevice) unlock(pin, wantErrorCode string) {
	d.t.Helper()
	d.Unlock(pin)
	d.waitFor("the check of the PIN", func() bool { return !d.IdleLock().Busy })
	if code := d.IdleLock().ErrorCode; code != wantErrorCode || (d.Stage() == StageLocked) != (code != "") {
		d.t.Fatalf("unlock with %s: error %q at stage %s, want %q", pin, code, d.Stage(), wantErrorCode)
	}
}

func TestProfileChangesAfterAdministratorSetsUpTOTP(t *testing.T) { // [G30] [G32]
	r := servertest.New(t)
	d := joinSecuredRoom(t, r, "")
	d.SignInAs(servertest.Secretary, servertest.PIN, false)
	d.waitForProfile(security.Standard)
	if d.locksAfter(0, true, true) || d.locksAfter(600, false, true) {
		t.Error("the default profile has an idle lock")
	}

	d.CurrentLogin().SignInAgainToSetProfile(security.Level3)
	d.waitForStage(StageSignIn)
	d.SignInAs(servertest.Secretary, servertest.PIN, false)
	d.waitForStep(protocol.CodeNewPasswordRequired, "")
	d.ContinueSignIn("49381720")
	d.waitForStep(protocol.CodeNewPasswordRequired, protocol.CodeWeakPassword)
	d.ContinueSignIn("mùa xuân 4938")

	uri, err := url.Parse(d.waitForStep(protocol.CodeTOTPSetup, ""))
	if err != nil {
		t.Fatal(err)
	}

	d.ContinueSignIn("none")
	d.waitForStep(protocol.CodeTOTPSetup, protocol.CodeWrongTOTP)

	code, err := totp.GenerateCode(uri.Query().Get("secret"), r.Now())
	if err != nil {
		t.Fatal(err)
	}

	d.ContinueSignIn(code)
	codes := strings.Fields(d.waitForStep(StepRecoveryCodes, ""))
	if len(codes) != 10 || r.Services().Registry.Roster().State().Profile != security.Standard {
		t.Errorf("recovery codes %q, or the profile changed before they were saved", codes)
	}

	d.ContinueSignIn("")
	d.waitForProfile(security.Level3)
	if !d.locksAfter(5, false, false) {
		t.Error("an administrator's computer is not locked after 5 minutes")
	}

	d.unlock("mùa xuân 4938", "")
}

// signInAtLevel2 signs the chair in by name, and changes the PIN to 493817.
func signInAtLevel2(t *testing.T, r *servertest.Room, dir string) *securedDevice {
	err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetProfile{Profile: security.Level2})
	if err != nil {
		t.Fatal(err)
	}

	d := joinSecuredRoom(t, r, dir)
	if v := d.SignIn(); !v.NamesHidden || len(v.People) > 0 {
		t.Fatalf("a new device sees %+v", v)
	}

	d.SignInWithName("do khac tuong", servertest.PIN, false)
	d.waitForStep(protocol.CodeNewPINRequired, "")
	d.ContinueSignIn("493817")
	d.waitForProfile(security.Level2)

	return d
}

func TestIdleLockSurvivesRestartAndOpensOffline(t *testing.T) { // [G33] [G35]
	r := servertest.New(t)
	dir := t.TempDir()

	d := signInAtLevel2(t, r, dir)
	if d.locksAfter(14, true, false) || d.locksAfter(14, false, false) || !d.locksAfter(1, true, false) {
		t.Fatal("a computer must lock 15 minutes after the last input")
	}

	d.unlock(servertest.PIN, protocol.CodeWrongPIN)
	d.Close()
	r.Stop()
	d = startSecuredDevice(t, dir, d.clockOffset)
	d.unlock(servertest.PIN, protocol.CodeWrongPIN)
	d.unlock("493817", "")
	d.waitFor("the cached roster", func() bool { return len(d.SessionView().Roster.People) > 0 })
	if !d.locksAfter(5, false, true) {
		t.Fatal("a tablet must lock after 5 minutes")
	}

	for range maxOfflineUnlocks {
		d.unlock(servertest.PIN, protocol.CodeWrongPIN)
	}

	d.unlock("493817", session.CodeNetwork)
	r.Start()
	d.unlock("493817", "")
	d.SignOut()
	d.waitFor("the names on an approved device", func() bool { return len(d.SignIn().People) > 0 })
}

func TestNoIdleLockDuringSitting(t *testing.T) { // [G35]
	d := signInAtLevel2(t, servertest.New(t), "")
	d.CurrentLogin().Session.Close() // so that nothing replaces the view
	setPhase := func(phase meeting.Phase) {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.view.List.Meetings = []protocol.MeetingSummary{{Phase: string(phase)}}
	}

	for _, phase := range []meeting.Phase{meeting.Open, meeting.Paused} {
		setPhase(phase)
		if d.locksAfter(90, false, true) {
			t.Fatalf("locked in phase %s", phase)
		}
	}

	setPhase(meeting.Closed)
	if d.locksAfter(4, false, true) || !d.locksAfter(1, false, true) {
		t.Error("a tablet must lock 5 minutes after the sitting")
	}
}

func TestPictureExpiresWithTheIdleLock(t *testing.T) { // [G35]
	d := signInAtLevel2(t, servertest.New(t), "")
	d.locksAfter(1, true, true)

	until, ok := d.MayStorePicture("file")
	if left := until.Sub(d.opt.Now()); !ok || left > 5*time.Minute || left <= 0 {
		t.Errorf("a picture is allowed: %t, for %v; want at most 5 minutes", ok, left)
	}

	d.locksAfter(5, false, true)
	if _, ok := d.MayStorePicture("file"); ok {
		t.Error("a locked device may store a picture")
	}
}

func TestLockedAppLosesItsSessionUntilItIsUnlockedOffline(t *testing.T) { // [G35]
	r := servertest.New(t)
	d := signInAtLevel2(t, r, "")
	wait := func(minutes time.Duration, hadInput bool) (locked bool) {
		r.AdvanceClock(minutes * time.Minute)
		return d.locksAfter(minutes, hadInput, true)
	}
	isServed := func() bool {
		_, err := Fetch(d.CurrentLogin(), protocol.GetMe.At())
		return err == nil
	}

	for range 4 { // input keeps the session open for longer than one limit
		wait(2, true)
		d.waitForReport()
	}

	if !isServed() || !wait(6, false) || isServed() {
		t.Fatal("the server must serve the app until it locks, and no longer")
	}

	r.Stop()
	d.waitFor("being offline", func() bool { return d.SessionView().ConnState == session.ConnOffline })
	d.unlock("493817", "")
	r.Start()
	d.waitFor("the server's refusal", d.CurrentLogin().Session.Connection.IsLocked)
	if wait(1, true) {
		t.Fatal("the app asks for the PIN a second time")
	}

	d.waitForProfile(security.Level2)
}

func TestAppWithoutKeyAsksForThePINWhenTheServerHasLocked(t *testing.T) { // [G35]
	r := servertest.New(t)
	dir := t.TempDir()
	d := signInAtLevel2(t, r, dir)
	d.Close()
	r.AdvanceClock(time.Hour) // but not the device's clock
	d = startSecuredDevice(t, dir, d.clockOffset)
	d.waitFor("the server's refusal", func() bool {
		return d.CurrentLogin() != nil && d.CurrentLogin().Session.Connection.IsLocked() && len(d.SessionView().Roster.People) > 0
	})
	d.CheckIdle(true, true)
	d.waitForReport()
	if !d.CheckIdle(true, true) {
		t.Fatal("the app stays open, but cannot connect")
	}

	d.unlock("493817", "")
	d.waitForProfile(security.Level2)
}

func TestAppAsksForThePINIfTheProfileChangedWhileItWasOff(t *testing.T) { // [G35]
	r := servertest.New(t)
	dir := t.TempDir()
	d := joinSecuredRoom(t, r, dir)
	d.SignInAs(servertest.Chair, servertest.PIN, false)
	d.waitForProfile(security.Standard)
	d.Close()

	err := r.Services().Registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.SetProfile{Profile: security.Level2})
	if err != nil {
		t.Fatal(err)
	}

	r.AdvanceClock(time.Hour)
	d = startSecuredDevice(t, dir, d.clockOffset)
	d.waitFor("the lock", func() bool { return d.CheckIdle(true, true) })
	d.unlock(servertest.PIN, "")
	d.waitForProfile(security.Level2)
}

func TestSittingThatEndedDuringSleepDoesNotUnlock(t *testing.T) { // [G35]
	r := servertest.New(t)
	d := signInAtLevel2(t, r, "")
	d.CheckIdle(true, true)
	d.waitForReport()
	r.AdvanceClock(time.Hour)
	d.CurrentLogin().Session.Connection.Redial()
	d.waitFor("the server's refusal", d.CurrentLogin().Session.Connection.IsLocked)
	d.waitFor("being offline", func() bool { return d.SessionView().ConnState == session.ConnOffline })
	d.mu.Lock()
	d.view.List.Meetings = []protocol.MeetingSummary{{Phase: string(meeting.Open)}}
	d.mu.Unlock()
	d.locksAfter(60, true, true)
	d.waitForReport()
	if d.Stage() != StageLocked && !d.CheckIdle(true, true) {
		t.Error("whoever wakes the device gets the session")
	}
}

func (d *securedDevice) waitForReport() {
	for isReporting := true; isReporting; time.Sleep(time.Millisecond) {
		d.mu.Lock()
		isReporting = d.login.idle.isReporting
		d.mu.Unlock()
	}
}
