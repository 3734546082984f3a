package screentest

import (
	"time"

	"phonghop/client/internal/core/device"
)

func (f *Fake) SignInWithName(name, pin string, sharedDevice bool) {
	f.record("sign in by name %s %s %t", name, pin, sharedDevice)
}

func (f *Fake) ContinueSignIn(value string) { f.record("continue sign-in %s", value) }

func (f *Fake) CancelSignInStep() { f.SignInView.Step = device.SignInStep{} }

func (f *Fake) CheckIdle(bool, bool) bool {
	if f.IsIdle {
		f.CurrentSignInStage = device.StageLocked
	}
	return f.IsIdle
}

func (f *Fake) IdleLock() device.LockView {
	return device.LockView{Name: f.MeetingsView.Me.Name, ErrorCode: f.SignInView.ErrorCode}
}

func (f *Fake) Unlock(pin string) { f.record("unlock %s", pin) }

// MayStorePicture answers as a personal device without an idle lock.
func (f *Fake) MayStorePicture(string) (time.Time, bool) { return time.Time{}, true }
