// Package speakscreen implements a participant's requests to speak and written questions. The chair's side is in
// package floorscreen.
package speakscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds what they depend on. Each screen embeds it.
type Area struct {
	Shell *shell.Shell
	Services
}

// NewFloorControls returns the floor controls that the agenda and the reader show for a meeting.
func (a *Area) NewFloorControls(id string) display.FloorControls {
	return &floorControls{Area: a, id: id}
}

// OpenQuestions shows the user's questions and the people whom they can ask.
func (a *Area) OpenQuestions(id string) {
	a.Shell.Push(&questionsPage{Area: a, id: id, scroll: pane.NewScroll()})
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Agenda   AgendaService
	Speakers SpeakerService
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(id string) agenda.MeetingView
}

// SpeakerService is the part of speakers.Service that this package uses.
type SpeakerService interface {
	Floor(id string) speakers.FloorView
	FloorPeople(id string) []device.PersonRow
	RequestFloor(id string, who meeting.PersonID, kind floor.Kind) error
	WithdrawFloorRequest(id string, who meeting.PersonID) error
	EndFloor(id string, who meeting.PersonID) error
	Questions(id string) speakers.QuestionsView
	QuestionPeople(id string) []device.PersonRow
	AskQuestion(id string, to meeting.PersonID, text string) error
	WithdrawQuestion(id string, q floor.QuestionID) error
}
