package controller

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/home/drafts"
	"phonghop/client/internal/feature/home/owed"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/exports"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/conclusions"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/feature/sitting/votes"
)

// Controller holds one device and its feature services. The fields do not change after New.
type Controller struct {
	Device       *device.Device
	Agenda       *agenda.Service
	Reader       *reader.Service
	Annotations  *annotations.Service
	Drafts       *drafts.Service
	Owed         *owed.Service
	Votes        *votes.Service
	Chair        *chair.Service
	RollCall     *rollcall.Service
	Tasks        *tasks.Service
	Signing      *signing.Service
	Speakers     *speakers.Service
	Minutes      *minutes.Service
	Exports      *exports.Service
	Conclusions  *conclusions.Service
	Official     *officialdocs.Service
	Requests     *requests.Service
	Library      *library.Service
	MeetingAdmin *desk.MeetingService
	RoomAdmin    *admin.RoomService

	Consultations *consultations.Service
}

// New creates and starts a controller, which re-enters the last room if the user is still signed in. The caller must
// call Device.Close.
func New(opt device.Options) *Controller { return newWithBallotDelay(opt, nil) }

// newWithBallotDelay is New with a custom delay for secret ballots; nil means the default.
func newWithBallotDelay(opt device.Options, ballotDelay func() time.Duration) *Controller {
	c := &Controller{Device: device.New(opt)}
	c.Agenda = agenda.New(c.Device)
	c.Reader = reader.New(c.Device, c.Agenda)
	c.Annotations = annotations.New(c.Device, c.Agenda, c.Reader)
	c.Drafts = drafts.New(c.Device)
	c.Owed = owed.New(c.Device)
	c.Votes = votes.New(c.Device, c.Agenda, ballotDelay)
	c.Chair = chair.New(c.Device, c.Agenda, c.Annotations)
	c.RollCall = rollcall.New(c.Device)
	c.Signing = signing.New(c.Device)
	c.Speakers = speakers.New(c.Device)
	c.Minutes = minutes.New(c.Device, c.Drafts)
	c.Exports = exports.New(c.Device)
	c.Conclusions = conclusions.New(c.Device)
	c.Official = officialdocs.New(c.Device)
	c.Requests = requests.New(c.Device)
	c.MeetingAdmin = desk.NewMeetingService(c.Device)
	c.Library = library.New(c.Device, c.MeetingAdmin)
	c.Tasks = tasks.New(c.Device, c.MeetingAdmin)
	c.Consultations = consultations.New(c.Device, c.MeetingAdmin)
	c.RoomAdmin = admin.NewRoomService(c.Device)
	c.Device.Start()

	return c
}
