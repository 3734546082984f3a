// Package reportscreen implements the list, preview and editing of generated documents, such as the minutes, and their
// custom templates.
package reportscreen

import (
	"io"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	autosavers map[documentKey]*autosaver
	// afterFunc replaces the autosavers' timer in tests. It returns a function that cancels the call.
	afterFunc func(delay time.Duration, f func()) (cancel func())
}

// Open shows the generated documents of a meeting.
func (a *Area) Open(meetingID string) {
	v := &reportsPage{Area: a, meetingID: meetingID, scroll: pane.NewScroll()}
	v.loadTemplates()
	a.Shell.Push(v)
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Agenda      AgendaService
	Reports     ReportService
	Corrections CorrectionService
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	Meeting(meetingID string) agenda.MeetingView
}

// ReportService is the part of rollcall.Service that generates documents and stores their templates.
type ReportService interface {
	GeneratedDocument(meetingID, kind, format string, item meeting.ItemID, done func(session.File, error))
	GeneratedText(meetingID, kind string, item meeting.ItemID, done func(t protocol.ReportText, err error))
	EditGeneratedText(meetingID, kind string, item meeting.ItemID, c protocol.PassageChange, done func(t protocol.ReportText, err error))
	Templates(meetingID string, done func(templates []protocol.ReportTemplate, err error))
	SaveTemplate(kind, name string, open func() (io.ReadCloser, error), done func(error))
	SampleTemplate(kind string, done func(session.File, error))
	DeleteTemplate(kind string, done func(error))
}

// CorrectionService is the part of minutes.Service that corrects attendance and speakers.
type CorrectionService interface {
	Corrections(meetingID string, sitting int) minutes.CorrectionsView
	PossibleSpeakers(meetingID string, item meeting.ItemID) []device.PersonRow
	CorrectAttendance(meetingID string, c meeting.CorrectAttendance) error
	CorrectSpeaker(meetingID string, c meeting.CorrectSpeaker) error
}
