//go:build !no_desk

package main

import (
	"phonghop/client/internal/controller"
	"phonghop/client/internal/ui/deskscreen/editor"
	"phonghop/client/internal/ui/scriptview"
	"phonghop/client/internal/ui/votescreen"
)

// newItemPanel returns what the meeting editor shows below an item's documents: its votes and the chair's script.
func newItemPanel(ctrl *controller.Controller, votes *votescreen.ChairPanel) editor.VotesPanel {
	return editor.JoinPanels(votescreen.NewSecretaryPanel(ctrl.Votes, votes, ctrl.RoomAdmin.MeetingRules), scriptview.NewPanel(ctrl.Chair, ctrl.Device, ctrl.Drafts))
}
