//go:build !no_desk

package app

import (
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/ui/desk/editor"
	"phonghop/client/internal/ui/sitting/scriptview"
	"phonghop/client/internal/ui/sitting/voteview"
)

// newItemPanel returns what the meeting editor shows below an item's documents: its votes and the chair's script.
func newItemPanel(ctrl *controller.Controller, votes *voteview.ChairPanel) editor.VotesPanel {
	return editor.JoinPanels(
		voteview.NewSecretaryPanel(ctrl.Votes, votes, ctrl.RoomAdmin.MeetingRules),
		scriptview.NewPanel(ctrl.Chair, ctrl.Device, ctrl.Drafts),
	)
}
