// Package settingsscreen implements the settings, the PIN change, erasing one's own files and the help.
package settingsscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks open screens that other packages implement. Package app sets the callbacks.
	OpenBindings func()
	OpenExports  func() // nil if the device cannot save files
}

// Open shows the settings.
func (a *Area) Open() { a.Shell.Push(&settingsPage{Area: a, scroll: pane.NewScroll()}) }

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Device   DeviceService
	Agenda   AgendaService
	Accounts AccountService
	Votes    VoteService
	Tasks    interface{ HasWaitingStep() bool }
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	SignIn() device.SignInView
	TakePINResetNotices() []protocol.PINReset
	SignOut()
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
}

// AccountService is the part of admin.RoomService that this package uses.
type AccountService interface {
	SetPIN(person meeting.PersonID, oldPIN, pin string, done func(error))
}

// VoteService is the part of votes.Service that this package uses.
type VoteService interface {
	CountUnsent() votes.UnsentCounts
}
