package shell

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/pane"
)

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Device DeviceService
	Agenda AgendaService
	Chair  ChairService
	Drafts pane.DraftStore
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	pane.Sender
	Stage() device.SignInStage
	LeaveRoom()
	SignOut()
	CheckConnection()
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	CurrentUser() device.PersonRow
}

// ChairService is the part of chair.Service that this package uses.
type ChairService interface {
	Office() (name string, emblem []byte)
}
