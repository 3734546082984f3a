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

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/assigning"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/calling"
	"phonghop/client/internal/concluding"
	"phonghop/client/internal/device"
	"phonghop/client/internal/noting"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/running"
	"phonghop/client/internal/speaking"
	"phonghop/client/internal/voting"
	"phonghop/client/internal/writing"
)

// Controller embeds the device and all feature services, whose exported method names must therefore be unique.
type Controller struct {
	*device.Device
	*agenda.AgendaService
	*reading.ReaderService
	*writing.AnnotationService
	*voting.VoteService
	*running.ChairService
	*attending.RollCallService
	*assigning.TaskService
	*speaking.SpeakerService
	*noting.MinutesService
	*concluding.ConclusionService
	*calling.RequestService
	*preparing.MeetingAdminService
	*preparing.RoomAdminService
}

// New creates and starts a controller, which re-enters the last room if the user is still signed in. The caller must
// call Close.
func New(opt device.Options) *Controller { return newWithBallotDelay(opt, nil) }

// newWithBallotDelay is New with a custom delay for secret ballots; nil means the default.
func newWithBallotDelay(opt device.Options, delay func() time.Duration) *Controller {
	c := &Controller{Device: device.New(opt)}
	c.AgendaService = agenda.New(c.Device)
	c.ReaderService = reading.New(c.Device, c.AgendaService)
	c.AnnotationService = writing.New(c.Device, c.AgendaService, c.ReaderService)
	c.VoteService = voting.New(c.Device, c.AgendaService, delay)
	c.ChairService = running.New(c.Device, c.AgendaService, c.AnnotationService, c.VoteService)
	c.RollCallService = attending.New(c.Device)
	c.SpeakerService = speaking.New(c.Device)
	c.MinutesService = noting.New(c.Device)
	c.ConclusionService = concluding.New(c.Device)
	c.RequestService = calling.New(c.Device)
	c.MeetingAdminService = preparing.New(c.Device)
	c.TaskService = assigning.New(c.Device, c.MeetingAdminService)
	c.RoomAdminService = preparing.NewRoomAdminService(c.Device)
	c.Start()
	return c
}
