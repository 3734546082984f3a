package app

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/voteview"
)

// newConsoles returns the factories for the ballot and the secretary's screens.
func newConsoles(ctrl *controller.Controller, files filepicker.FileDialogs, loadDesk func(address string)) shell.ConsoleConstructors {
	consoles := shell.ConsoleConstructors{LoadDesk: loadDesk}
	if loadDesk == nil {
		consoles = deskConsoles(ctrl, files)
	}

	consoles.Ballot = func(w fyne.Window, onViewDocument func(votes.BallotView)) shell.BallotOverlay {
		b := voteview.NewBallot(w.Canvas(), ctrl.Votes, ctrl.Drafts)
		b.OnViewDocument = onViewDocument
		b.SaveFile = files.Save
		return b
	}
	return consoles
}

// shellMessages passes messages to a shell that is created later.
type shellMessages struct{ *shell.Shell }
