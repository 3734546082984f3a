package chairscreen

import (
	"time"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/scriptview"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Services holds the feature services that the console uses. All are required.
type Services struct {
	Chair         ChairService
	Reader        ReaderService
	Conclusions   ConclusionService
	RollCall      RollCallService
	Announcements AnnouncementService
	Scripts       scriptview.Service
	Drafts        pane.DraftStore
}

// ChairService runs the sitting and its agenda.
type ChairService interface {
	ConsoleView(meetingID string) chair.ConsoleView
	PerformStep(meetingID string, step chair.Step) error
	// StartBreak starts a break that lasts until the given server time. A zero time means that the end is unknown.
	StartBreak(meetingID string, until time.Time) error
	SetProjectorMode(meetingID string, mode meeting.ProjectorView) error
	EndSitting(meetingID string) error
	// UndoOpening reverts the opening of the sitting.
	UndoOpening(meetingID string) error
	CloseMeeting(meetingID string) error
	HandOverChair(meetingID string, newChair meeting.PersonID) error
	AllowActingForChair(meetingID string, person meeting.PersonID, enabled bool) error
	StartItem(meetingID string, item meeting.ItemID) error
	EndItem(meetingID string, item meeting.ItemID) error
	SuspendItem(meetingID string, item meeting.ItemID) error
	PostponeItem(meetingID string, item meeting.ItemID, reason string) error
	ReinstateItem(meetingID string, item meeting.ItemID) error
	// ReturnToItem goes back to the previous agenda item, after this device has moved the meeting to the next one.
	ReturnToItem(meetingID string) error
	WithdrawItem(meetingID string, item meeting.ItemID, reason string) error
	AssignPresenterRole(meetingID string, presenter meeting.PersonID) error
	DeclinePresenterRequest(meetingID string, person meeting.PersonID) error
	ReturnAllToPresenter(meetingID string) error
	ForbidReadingAhead(meetingID string, enabled bool) error
}

// ReaderService controls the presented page.
type ReaderService interface {
	PresentPosition(meetingID string, position agenda.Position) error
	// IsPresentedPagePortrait reports whether the presented page is in portrait orientation. The projector shows only a
	// part of such a page, and ScrollProjector sets where that part starts.
	IsPresentedPagePortrait(meetingID string) bool
	ScrollProjector(meetingID string, offsetFraction float64)
}

// ConclusionService approves conclusions.
type ConclusionService interface {
	ApproveConclusion(meetingID string, item meeting.ItemID, revision int) error
}

// RollCallService records attendance.
type RollCallService interface {
	// SetGuestPresence records the presence of an item's guests. If people is empty, it applies to all guests of the
	// item.
	SetGuestPresence(meetingID string, item meeting.ItemID, presence attendance.Presence, people ...meeting.PersonID) error
}

// AnnouncementService provides the announcements that the user has not dismissed.
type AnnouncementService interface {
	Announcements(meetingID string) []requests.Announcement
	DismissAnnouncement(meetingID string, id secretariat.AnnouncementID)
}
