// Package controller combines the device and the feature services into the client's application layer. It turns user
// actions into session commands, and session state into plain view models. It does not depend on Fyne.
//
// A Controller represents one device and is in one of three stages: choosing a room, signing in, or signed in. View
// methods (Rooms, SignIn, Meetings, Meeting, Reader, Chair, Projector, MeetingEditor, People) compute their result
// from local state and return immediately. Action methods do not wait for the network either: a command is validated
// locally, applied optimistically, saved, and sent when the server is reachable.
//
// Action methods return "" if the command was accepted locally, or an error code (message key "refusal." + code). If
// the server rejects it later, a Notice is posted and the views roll back. Actions that need the server take a
// callback instead, which is called once with the code, on any goroutine.
//
// All methods are safe for concurrent use.
package controller

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/conclusions"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/feature/votes"
)

// Controller embeds the device and all feature services, whose exported method names must therefore be unique.
type Controller struct {
	*device.Device
	*agenda.AgendaService
	*reader.ReaderService
	*annotations.AnnotationService
	*votes.VoteService
	*chair.ChairService
	*rollcall.RollCallService
	*tasks.TaskService
	*speakers.SpeakerService
	*minutes.MinutesService
	*conclusions.ConclusionService
	*requests.RequestService
	*admin.MeetingAdminService
	*admin.RoomAdminService
}

// New creates and starts a controller, which re-enters the last room if the user is still signed in. The caller must
// call Close.
func New(opt device.Options) *Controller { return newWithBallotDelay(opt, nil) }

// newWithBallotDelay is New with a custom delay for secret ballots; nil means the default.
func newWithBallotDelay(opt device.Options, delay func() time.Duration) *Controller {
	c := &Controller{Device: device.New(opt)}
	c.AgendaService = agenda.New(c.Device)
	c.ReaderService = reader.New(c.Device, c.AgendaService)
	c.AnnotationService = annotations.New(c.Device, c.AgendaService, c.ReaderService)
	c.VoteService = votes.New(c.Device, c.AgendaService, delay)
	c.ChairService = chair.New(c.Device, c.AgendaService, c.AnnotationService, c.VoteService)
	c.RollCallService = rollcall.New(c.Device)
	c.SpeakerService = speakers.New(c.Device)
	c.MinutesService = minutes.New(c.Device)
	c.ConclusionService = conclusions.New(c.Device)
	c.RequestService = requests.New(c.Device)
	c.MeetingAdminService = admin.New(c.Device)
	c.TaskService = tasks.New(c.Device, c.MeetingAdminService)
	c.RoomAdminService = admin.NewRoomAdminService(c.Device)
	c.Start()
	return c
}
