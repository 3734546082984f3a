package app

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/account/settingsscreen"
	"phonghop/client/internal/ui/account/signinscreen"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/meeting/cover"
	"phonghop/client/internal/ui/meeting/exportscreen"
	"phonghop/client/internal/ui/office/consultationscreen"
	"phonghop/client/internal/ui/office/libraryscreen"
	"phonghop/client/internal/ui/office/taskscreen"
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/official/signscreen"
	"phonghop/client/internal/ui/reader/comparescreen"
	"phonghop/client/internal/ui/reader/notescreen"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/attendancescreen"
	"phonghop/client/internal/ui/sitting/chairscreen"
	"phonghop/client/internal/ui/sitting/minutesscreen"
	"phonghop/client/internal/ui/sitting/projectorscreen"
	"phonghop/client/internal/ui/sitting/requestscreen"
	"phonghop/client/internal/ui/sitting/speakscreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Services holds the feature services that the user interface needs. They are used by the shell, by each screen
// package, and by the navigation between screen packages.
type Services struct {
	Shell             shell.Services
	SignIn            signinscreen.Services
	Settings          settingsscreen.Services
	Home              homescreen.Services
	Agenda            agendascreen.Services
	Attendance        attendancescreen.Services
	SpeakingScreens   speakscreen.Services
	Requests          requestscreen.Services
	Minutes           minutesscreen.Services
	Official          officialscreen.Services
	Reader            readerscreen.Services
	VersionComparison comparescreen.Services
	Exports           exportscreen.Services
	Projector         projectorscreen.Services
	Tasks             taskscreen.Services
	Signing           signscreen.Services
	Library           libraryscreen.Services
	Notes             notescreen.Services
	Consultations     consultationscreen.Services

	Console *chairscreen.Services // without it, the chair gets the members' reader

	Device    DeviceService
	Meetings  AgendaService
	Documents ReaderService
	Covers    cover.Source
}

// DeviceService is the part of device.Device that navigation uses.
type DeviceService interface {
	OpenMeeting(meetingID string)
	CheckIdle(hadInput, isPhoneOrTablet bool) (locked bool)
	MayStorePicture(hash string) (until time.Time, ok bool)
}

// AgendaService is the part of agenda.Service that navigation uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	CurrentUser() device.PersonRow
	ListedMeeting(meetingID string) agenda.MeetingRow
	Meeting(meetingID string) agenda.MeetingView
	WaitingForChair() agenda.WaitingForChair
	IsInOtherSitting(meetingID string) bool
}

// ReaderService is the part of reader.Service that navigation uses.
type ReaderService interface {
	View(meetingID string) reader.View
	OpenDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID, version, page int) error
	Search(meetingID string, scope reader.SearchScope, query string) error
}

// ServicesFromController returns the feature services of a controller.
func ServicesFromController(c *controller.Controller) Services {
	loadDocument := func(id string, item meeting.ItemID, hash string) (display.Document, error) {
		return toDisplayDocument(c.Reader.Document(id, item, hash))
	}
	loadTaskDocument := func(id task.ID, hash string) (display.Document, error) {
		return toDisplayDocument(c.Reader.TaskDocument(id, hash))
	}

	return Services{
		Shell:  shell.Services{Device: c.Device, Agenda: c.Agenda, Chair: c.Chair, Drafts: c.Drafts},
		SignIn: signinscreen.Services{Device: c.Device},
		Settings: settingsscreen.Services{
			Device:   c.Device,
			Agenda:   c.Agenda,
			Accounts: c.RoomAdmin,
			Votes:    c.Votes,
			Tasks:    c.Tasks,
		},
		Home: homescreen.Services{
			Device:   c.Device,
			Agenda:   c.Agenda,
			Search:   c.Reader,
			Admin:    c.MeetingAdmin,
			Tasks:    c.Tasks,
			Polls:    c.Consultations,
			Official: c.Official,
			Drafts:   c.Drafts,
		},
		Agenda: agendascreen.Services{
			Device:   c.Device,
			Agenda:   c.Agenda,
			Chair:    c.Chair,
			Speakers: c.Speakers,
			RollCall: c.RollCall,
			Requests: c.Requests,
		},
		Attendance:      attendancescreen.Services{Commands: c.Device, RollCall: c.RollCall},
		SpeakingScreens: speakscreen.Services{Commands: c.Device, Agenda: c.Agenda, Speakers: c.Speakers},
		Requests:        requestscreen.Services{Commands: c.Device, Agenda: c.Agenda, Requests: c.Requests},
		Minutes:         minutesscreen.Services{Commands: c.Device, Minutes: c.Minutes, Conclusions: c.Conclusions},
		Official: officialscreen.Services{
			Device:      c.Device,
			Commands:    c.Device,
			Agenda:      c.Agenda,
			Corrections: c.Minutes,
			Official:    c.Official,
		},
		Reader: readerscreen.Services{
			Commands:         c.Device,
			Agenda:           c.Agenda,
			Search:           c.Reader,
			Changes:          c.Reader,
			Reader:           c.Reader,
			Chair:            c.Chair,
			Ink:              c.Annotations,
			Requests:         c.Requests,
			LoadDocument:     loadDocument,
			LoadTaskDocument: loadTaskDocument,
		},
		VersionComparison: comparescreen.Services{Agenda: c.Agenda, Reader: c.Reader},
		Exports:           exportscreen.Services{Agenda: c.Agenda, Exports: c.Exports},
		Projector:         projectorscreen.Services{Chair: c.Chair, LoadDocument: loadDocument},
		Library:           libraryscreen.Services{Commands: c.Device, Library: c.Library, Documents: c.MeetingAdmin},
		Consultations: consultationscreen.Services{
			Commands:      c.Device,
			Device:        c.Device,
			Consultations: c.Consultations,
			Uploads:       c.MeetingAdmin,
		},
		Notes: notescreen.Services{
			Device:       c.Device,
			Notes:        c.Annotations,
			Library:      c.Library,
			LoadDocument: loadDocument,
		},
		Signing: signscreen.Services{Signing: c.Signing},
		Tasks: taskscreen.Services{
			Commands: c.Device,
			Agenda:   c.Agenda,
			Admin:    c.MeetingAdmin,
			Tasks:    c.Tasks,
			Assign:   c.Tasks,
			Steps:    c.Tasks,
		},
		Console: &chairscreen.Services{
			Commands:      c.Device,
			Chair:         c.Chair,
			Speakers:      c.Speakers,
			Votes:         c.Votes,
			Announcements: c.Requests,
			Scripts:       c.Chair,
		},
		Device:    c.Device,
		Meetings:  c.Agenda,
		Documents: c.Reader,
		Covers:    c.Reader,
	}
}

// toDisplayDocument converts a *reader.Document to the display.Document interface. While the document is unavailable,
// it returns a nil interface and not an interface that holds a nil pointer.
func toDisplayDocument(d *reader.Document, err error) (display.Document, error) {
	if d == nil {
		return nil, err
	}
	return d, err
}
