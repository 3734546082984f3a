// Package speakscreen implements a participant's requests to speak and written questions, and the lists of
// speakers and participants on the meeting page. The chair's side is in package chairscreen.
package speakscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services
	// OpenItem shows an agenda item on the meeting page. Package app sets it.
	OpenItem func(meetingID string, item meeting.ItemID)

	announcedSpeaker meeting.PersonID // "" while nobody has the floor
	speakerClock     *widget.Text     // updated in place, so that the page is not rebuilt every second
	morePeople       int              // added by "show more"
}

// NewFloorControls returns the controls with which the user asks to speak. The agenda and the reader show them.
func (a *Area) NewFloorControls(meetingID string) display.RequestToSpeakControls {
	return &floorControls{Area: a, meetingID: meetingID}
}

// OpenQuestions shows the user's questions and the people whom they can ask.
func (a *Area) OpenQuestions(meetingID string) {
	a.Shell.Push(&questionsPage{Area: a, meetingID: meetingID, scroll: pane.NewScroll()})
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands device.Submitter
	Agenda   AgendaService
	Speakers SpeakerService
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(meetingID string) agenda.MeetingView
}

// SpeakerService is the part of speakers.Service that this package uses.
type SpeakerService interface {
	Floor(meetingID string) speakers.SpeakerQueueView
	SpeakerCandidates(meetingID string) []device.PersonRow
	SetTopic(meetingID, topic string) error
	WithdrawRequestToSpeak(meetingID string, person meeting.PersonID, kind floor.Kind) error
	Participants(meetingID string) []speakers.Participant
	InvitedUnits(meetingID string) []speakers.InvitedUnit
	Debate(meetingID string, item meeting.ItemID) speakers.Debate
	EndSpeech(meetingID string, person meeting.PersonID) error
	Questions(meetingID string) speakers.QuestionsView
	QuestionAddressees(meetingID string) []device.PersonRow
	DiscardRefusedQuestion(meetingID string, id floor.QuestionID)
	AskQuestion(meetingID string, asker, to meeting.PersonID, text string) error
}
