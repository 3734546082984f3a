//go:build !no_desk

package main

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/editor"
	"phonghop/client/internal/ui/deskscreen/emblem"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/scriptview"
	"phonghop/client/internal/ui/votescreen"
)

// newItemPanel returns what the meeting editor shows below an item's documents: its votes and the chair's script.
func newItemPanel(ctrl *controller.Controller, votes *votescreen.ChairPanel) editor.VotesPanel {
	return editor.JoinPanels(votescreen.NewSecretaryPanel(ctrl.Votes, votes, ctrl.RoomAdmin.MeetingRules), scriptview.NewPanel(ctrl.Chair, ctrl.Device, ctrl.Drafts))
}

// emblemPageOpener returns the function that opens the page for the office's emblem.
func emblemPageOpener(ctrl *controller.Controller, on fyne.Window) func(*pane.Host) {
	return func(host *pane.Host) {
		emblem.Open(host, ctrl.RoomAdmin, filepicker.FileDialogs{Window: on, Extensions: admin.EmblemExtensions, OneFile: true}.Pick)
	}
}
