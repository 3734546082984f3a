// Package fakeapp lets tests that use package screentest run the complete application. The documentation of screentest
// explains why the two packages are separate.
package fakeapp

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/ui/account/settingsscreen"
	"phonghop/client/internal/ui/account/signinscreen"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/home/homescreen"
	"phonghop/client/internal/ui/meeting/agendascreen"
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
	"phonghop/client/internal/ui/sitting/minutesscreen"
	"phonghop/client/internal/ui/sitting/projectorscreen"
	"phonghop/client/internal/ui/sitting/requestscreen"
	"phonghop/client/internal/ui/sitting/speakscreen"
	"phonghop/client/internal/ui/uitest/screentest"
)

// Main runs the tests of a package that uses screentest.New. Call it from TestMain in an external test file.
func Main(m *testing.M) {
	screentest.BuildApp = buildApp
	m.Run()
}

func buildApp(h *screentest.Harness, w fyne.Window, o shell.Options) {
	a := app.New(servicesFromFake(h.Fake), w, o)
	if h.T != nil {
		h.T.Cleanup(a.Covers.Clear)
	}

	h.Shell = a.Shell
	h.OpenAgenda = a.Agenda.Open
	h.OpenReader = a.Reader.Open
	h.OpenSettings = a.Settings.Open
	h.ScreenGroups = []any{
		a, &a.SignIn, &a.Settings, &a.Home, &a.Exports, &a.Signing, &a.Agenda, &a.Attendance, &a.SpeakingScreens,
		&a.Consultations, &a.Requests, &a.Minutes, &a.Official, &a.Reader, &a.VersionComparison, &a.Projector,
		&a.Library, &a.Tasks, &a.Notes,
	}
}

func servicesFromFake(f *screentest.Fake) app.Services {
	polls := consultations.New(&f.Consultation, &f.Consultation)
	return app.Services{
		Shell:    shell.Services{Device: f, Agenda: f, Chair: f, Drafts: f},
		SignIn:   signinscreen.Services{Device: f},
		Settings: settingsscreen.Services{Device: f, Agenda: f, Accounts: f, Votes: f, Tasks: f},
		Home: homescreen.Services{
			Device:   f,
			Agenda:   f,
			Search:   f,
			Admin:    f,
			Tasks:    f,
			Polls:    polls,
			Official: &f.Official,
			Drafts:   f,
		},
		Agenda:          agendascreen.Services{Device: f, Agenda: f, Chair: f, Speakers: f, RollCall: f, Requests: f},
		Attendance:      attendancescreen.Services{Commands: f, RollCall: f},
		SpeakingScreens: speakscreen.Services{Commands: f, Agenda: f, Speakers: f},
		Requests:        requestscreen.Services{Commands: f, Agenda: f, Requests: f},
		Minutes:         minutesscreen.Services{Commands: f, Minutes: f, Conclusions: f},
		Official: officialscreen.Services{
			Device:      f,
			Commands:    f,
			Agenda:      f,
			Corrections: f,
			Official:    &f.Official,
		},
		Reader: readerscreen.Services{
			Commands:         f,
			Agenda:           f,
			Search:           f,
			Changes:          f,
			Reader:           f,
			Chair:            f,
			Ink:              f,
			Requests:         f,
			LoadDocument:     f.Document,
			LoadTaskDocument: f.TaskDocument,
		},
		VersionComparison: comparescreen.Services{Agenda: f, Reader: f},
		Exports:           exportscreen.Services{Agenda: f, Exports: f},
		Projector:         projectorscreen.Services{Chair: f, LoadDocument: f.Document},
		Library:           libraryscreen.Services{Commands: &f.Library, Library: &f.Library, Documents: &f.Library},
		Consultations: consultationscreen.Services{
			Commands:      &f.Consultation,
			Device:        f,
			Consultations: polls,
			Uploads:       f,
		},
		Notes:     notescreen.Services{Device: f, Notes: f, Library: &f.Library, LoadDocument: f.Document},
		Signing:   signscreen.Services{Signing: f},
		Tasks:     taskscreen.Services{Commands: f, Agenda: f, Admin: f, Tasks: f, Assign: f, Steps: f},
		Device:    f,
		Meetings:  f,
		Documents: f,
		Covers:    screentest.FakeCovers{},
	}
}
