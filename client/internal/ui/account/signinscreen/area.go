// Package signinscreen implements the screens before sign-in: choosing a room, verifying its key, entering a name
// and PIN, and the further steps of the stricter security profiles. It also has the screen of the idle lock.
package signinscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks open screens that other packages implement. Package app sets the callbacks.
	SettingsButton func() fyne.CanvasObject
}

// NewJoinPage returns the screen for choosing a room.
func (a *Area) NewJoinPage() shell.View { return &joinPage{Area: a, scroll: pane.NewScroll()} }

// NewSignInPage returns the screen for choosing a name and entering the PIN.
func (a *Area) NewSignInPage() shell.View {
	return &signInPage{Area: a, scroll: pane.NewScroll(), namesScroll: pane.NewScroll()}
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Device DeviceService
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	Rooms() device.RoomsView
	ChooseRoom(key string)
	JoinRoomAtAddress(text string) error
	ForgetRoom(key string)
	SignIn() device.SignInView
	ConfirmKeyCode()
	SignInAs(person meeting.PersonID, pin string, sharedDevice bool)
	SignInWithOfficeAccount(person meeting.PersonID, secret string, sharedDevice bool)
	SignInWithName(name, pin string, sharedDevice bool)
	ContinueSignIn(value string)
	CancelSignInStep()
	IdleLock() device.LockView
	Unlock(pin string)
	SignOut()
}
