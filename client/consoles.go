package main

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/chairscreen"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/floorscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/votescreen"
	"phonghop/shared/domain/meeting"
)

// newConsoles returns the factories for the chair's and secretary's screens.
func newConsoles(ctrl *controller.Controller, files filepicker.FileDialogs) shell.ConsoleConstructors {
	consoles := deskConsoles(ctrl, files)
	consoles.Ballot = func(_ fyne.Window, onViewDocument func(votes.BallotView)) shell.BallotOverlay {
		b := votescreen.NewBallot(ctrl.Votes, ctrl.Drafts)
		b.OnViewDocument, b.SaveFile = onViewDocument, files.Save
		return b
	}
	consoles.Chair = func(id string, _ fyne.Window, nav shell.NavigationCallbacks) shell.Console {
		services := chairscreen.Services{Commands: ctrl.Device, Chair: ctrl.Chair, Reader: ctrl.Reader,
			Announcements: ctrl.Requests, Scripts: ctrl.Chair, Drafts: ctrl.Drafts}
		screen := chairscreen.New(services, id, chairscreen.Options{OnLeave: nav.Leave, OnOpenDocuments: func(item meeting.ItemID) { nav.OpenDocument(id, item, "") },
			OnOpenAttendance: func() { nav.OpenAttendance(id) },
			OnOpenConclusion: func(item meeting.ItemID) { nav.OpenConclusion(id, item) },
			Votes:            newVotePanel(ctrl, files, id), SpeakerQueue: floorscreen.NewSection(ctrl.Speakers, ctrl.Device, id)})
		nav.Stack.SetBase(screen.Object)
		return screen
	}
	return consoles
}

func newVotePanel(ctrl *controller.Controller, files filepicker.FileDialogs, meetingID string) *votescreen.ChairPanel {
	return votescreen.NewChairPanel(ctrl.Votes, ctrl.Device, ctrl.Drafts, meetingID, files.Save)
}

// shellMessages passes messages to a shell that is created later.
type shellMessages struct{ *shell.Shell }
