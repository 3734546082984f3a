package device

import (
	"errors"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// SignInStep is a further step of a sign-in under a stricter security profile. The zero value means none.
type SignInStep struct {
	// Kind is StepRecoveryCodes, or the code with which the server asked for the step, such as
	// protocol.CodeTOTPRequired.
	Kind string
	// Detail is the device's code, the otpauth:// URI or the recovery codes, one per line.
	Detail string
}

// StepRecoveryCodes shows the recovery codes after TOTP was set up. The user is already signed in on the server.
const StepRecoveryCodes = "recovery_codes"

// recordRefusal stores the outcome of a sign-in that started no session.
func (e *signInState) recordRefusal(err error, now time.Time) {
	e.busy = false
	e.errorCode = ErrorCode(err)

	var p *session.Error
	if !errors.As(err, &p) {
		return
	}

	switch p.Code {
	case protocol.CodeDevicePending, protocol.CodeNewPINRequired, protocol.CodeNewPasswordRequired,
		protocol.CodeTOTPSetup, protocol.CodeTOTPRequired:
		e.errorCode = ""
		e.step = SignInStep{p.Code, p.Detail}
	case protocol.CodeWrongPIN, protocol.CodeAccountLocked:
		e.step = SignInStep{}
	}

	if p.Code == protocol.CodeTooManyAttempts && p.Detail == protocol.SignInBlocked {
		e.errorCode = protocol.SignInBlocked // no wait: the keypad is needed for an admission code
	} else if p.RetryAfter > 0 {
		e.retryAllowedAt = now.Add(p.RetryAfter)
	}

	if e.step.Kind == "" {
		e.request = protocol.SignInRequest{}
	}
}

// ContinueSignIn completes SignInView.Step. value is the new PIN, the new password or the code, and "" for a step that
// needs no input.
func (d *Device) ContinueSignIn(value string) {
	d.mu.Lock()
	e := &d.signIn
	kind := e.step.Kind
	request := e.request

	if kind == StepRecoveryCodes && !e.busy && !d.closed {
		e.busy = true
		d.wg.Go(e.finish)
	}
	d.mu.Unlock()

	switch kind {
	case "", StepRecoveryCodes:
		return
	case protocol.CodeNewPINRequired, protocol.CodeNewPasswordRequired:
		request.NewPIN = value
	case protocol.CodeTOTPSetup, protocol.CodeTOTPRequired:
		request.Code = value
	}

	d.startSignIn(request, request.Device.Shared)
}

// CancelSignInStep forgets the entered PIN and returns to the start of the sign-in. It does nothing while a request is
// in progress, or once the session exists.
func (d *Device) CancelSignInStep() {
	d.mu.Lock()
	if e := &d.signIn; !e.busy && e.step.Kind != StepRecoveryCodes {
		e.step = SignInStep{}
		e.request = protocol.SignInRequest{}
		e.errorCode = ""
	}
	d.mu.Unlock()
	d.MarkChanged()
}

// profileChange is a change of the security profile that waits for an administrator's sign-in with a second factor.
type profileChange struct {
	by      meeting.PersonID // "" if there is no such change
	profile security.Profile
}

// SignInAgainToSetProfile signs the user out. The user's next sign-in sets up or checks the password and TOTP, and
// then sets the profile. Until then the room keeps its profile, so an administrator who gives up is not locked out.
func (login *Login) SignInAgainToSetProfile(profile security.Profile) {
	d := login.device
	d.SignOut()
	d.mu.Lock()
	d.signIn.profileChange = profileChange{login.room.LastUser.ID, profile}
	d.mu.Unlock()
	d.MarkChanged()
}

func (d *Device) applyProfileChange(server *session.Server, change profileChange, signedIn meeting.PersonID) {
	if change.by != signedIn {
		return
	}
	if err := server.Send(d.ctx, protocol.SetSecurityProfile.With(roster.SetProfile{Profile: change.profile}).Call, nil); err != nil {
		d.PostNotice(UserNotice{ErrorCode: ErrorCode(err)})
	}
}
