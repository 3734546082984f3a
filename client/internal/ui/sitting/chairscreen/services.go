package chairscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/sitting/scriptview"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Services holds the feature services that the console uses. All are required.
type Services struct {
	Commands      device.Submitter
	Chair         ChairService
	Speakers      SpeakerQueueService
	Votes         voteview.ChairActions
	Announcements AnnouncementService
	Scripts       scriptview.Service
}

// ChairService runs the sitting and its agenda.
type ChairService interface {
	ConsoleView(meetingID string) chair.ConsoleView
	PresenterCandidates(meetingID string) []device.PersonRow
	PerformStep(meetingID string, step chair.Step) error
	// SubmitForSitting pauses or ends the sitting that the user sees, or closes the meeting.
	SubmitForSitting(meetingID string, cmd meeting.Command) error
	// SubmitWithUndo changes the state of an item so that ReturnToItem can undo it.
	SubmitWithUndo(meetingID string, cmd meeting.Command) error
	HandOverChair(meetingID string, newChair meeting.PersonID) error
	// ReturnToItem goes back to the previous agenda item, after this device has moved the meeting to the next one.
	ReturnToItem(meetingID string) error
}

// AnnouncementService provides the announcements that the user has not dismissed.
type AnnouncementService interface {
	Announcements(meetingID string) []requests.Announcement
	DismissAnnouncement(meetingID string, id secretariat.AnnouncementID)
}

func (s *Screen) submit(cmd meeting.Command) error {
	return s.services.Commands.Submit(s.meetingID, cmd)
}
