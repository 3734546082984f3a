package app

import (
	"phonghop/client/internal/controller"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/agendascreen"
	"phonghop/client/internal/ui/attendancescreen"
	"phonghop/client/internal/ui/comparescreen"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/homescreen"
	"phonghop/client/internal/ui/minutesscreen"
	"phonghop/client/internal/ui/projectorscreen"
	"phonghop/client/internal/ui/readerscreen"
	"phonghop/client/internal/ui/reportscreen"
	"phonghop/client/internal/ui/requestscreen"
	"phonghop/client/internal/ui/settingsscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/signinscreen"
	"phonghop/client/internal/ui/speakscreen"
	"phonghop/client/internal/ui/taskscreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Services holds the feature services of the shell, of each area, and of the navigation between areas.
type Services struct {
	Shell      shell.Services
	SignIn     signinscreen.Services
	Settings   settingsscreen.Services
	Home       homescreen.Services
	Agenda     agendascreen.Services
	Attendance attendancescreen.Services
	Speak      speakscreen.Services
	Requests   requestscreen.Services
	Minutes    minutesscreen.Services
	Reports    reportscreen.Services
	Reader     readerscreen.Services
	Compare    comparescreen.Services
	Projector  projectorscreen.Services
	Tasks      taskscreen.Services

	Device    DeviceService
	Meetings  AgendaService
	Documents ReaderService
}

// DeviceService is the part of device.Device that navigation uses.
type DeviceService interface {
	OpenMeeting(id string)
}

// AgendaService is the part of agenda.AgendaService that navigation uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	Meeting(id string) agenda.MeetingView
}

// ReaderService is the part of reader.ReaderService that navigation uses.
type ReaderService interface {
	Reader(id string) reader.ReaderView
	OpenDocument(id string, item meeting.ItemID, doc meeting.DocumentID, version, page int) (code string)
	Search(id string, in reader.SearchScope, typed string) (code string)
}

// ServicesOf hands out the feature services of a controller.
func ServicesOf(c *controller.Controller) Services {
	loadDocument := func(id string, item meeting.ItemID, hash string) (display.Document, string) {
		return asDocument(c.ReaderService.Document(id, item, hash))
	}
	loadTaskDocument := func(id task.ID, hash string) (display.Document, string) {
		return asDocument(c.ReaderService.TaskDocument(id, hash))
	}
	return Services{
		Shell:    shell.Services{Device: c.Device, Agenda: c.AgendaService, Chair: c.ChairService, Drafts: c.AnnotationService},
		SignIn:   signinscreen.Services{Device: c.Device},
		Settings: settingsscreen.Services{Device: c.Device, Agenda: c.AgendaService, Accounts: c.RoomAdminService, Votes: c.VoteService},
		Home: homescreen.Services{Device: c.Device, Agenda: c.AgendaService, Search: c.ReaderService, Admin: c.MeetingAdminService,
			LoadDocument: loadDocument},
		Agenda: agendascreen.Services{Device: c.Device, Agenda: c.AgendaService, Chair: c.ChairService, Speakers: c.SpeakerService,
			RollCall: c.RollCallService, Requests: c.RequestService},
		Attendance: attendancescreen.Services{RollCall: c.RollCallService},
		Speak:      speakscreen.Services{Agenda: c.AgendaService, Speakers: c.SpeakerService},
		Requests:   requestscreen.Services{Agenda: c.AgendaService, Requests: c.RequestService},
		Minutes:    minutesscreen.Services{Minutes: c.MinutesService, Conclusions: c.ConclusionService, Requests: c.RequestService},
		Reports:    reportscreen.Services{Agenda: c.AgendaService, Reports: c.RollCallService},
		Reader: readerscreen.Services{Agenda: c.AgendaService, Search: c.ReaderService, Reader: c.ReaderService, Chair: c.ChairService,
			Ink: c.AnnotationService, Requests: c.RequestService, LoadDocument: loadDocument},
		Compare:   comparescreen.Services{Agenda: c.AgendaService, Reader: c.ReaderService, Ink: c.AnnotationService, LoadDocument: loadDocument},
		Projector: projectorscreen.Services{Chair: c.ChairService, LoadDocument: loadDocument},
		Tasks: taskscreen.Services{Agenda: c.AgendaService, Admin: c.MeetingAdminService, Tasks: c.TaskService, Assign: c.TaskService,
			Steps: c.TaskService, Export: c.TaskService, LoadDocument: loadTaskDocument},
		Device: c.Device, Meetings: c.AgendaService, Documents: c.ReaderService,
	}
}

// asDocument returns a nil interface, not a typed nil pointer, while the document is not available.
func asDocument(d *reader.Document, code string) (display.Document, string) {
	if d == nil {
		return nil, code
	}
	return d, code
}
