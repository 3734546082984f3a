package chairscreen

import (
	"time"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// Services holds the feature services that the console uses. All are required. Each returned string is a refusal code;
// "" means that the command was accepted.
type Services struct {
	Chair       ChairService
	Reader      ReaderService
	Conclusions ConclusionService
	RollCall    RollCallService
	Drafts      pane.DraftStore
}

// ChairService runs the sitting and its agenda.
type ChairService interface {
	Chair(meeting string) chair.ChairView
	PerformStep(meeting string, step chair.Step) string
	// Pause starts a break that lasts until the given server time. A zero time means that the end is unknown.
	Pause(meeting string, until time.Time) string
	SetProjectorMode(meeting string, show meeting.ProjectorView) string
	EndSitting(meeting string) string
	// UndoOpening reverts the opening of the sitting.
	UndoOpening(meeting string) string
	CloseMeeting(meeting string) string
	PassChair(meeting string, to meeting.PersonID) string
	AllowActing(meeting string, who meeting.PersonID, on bool) string
	StartItem(meeting string, item meeting.ItemID) string
	EndItem(meeting string, item meeting.ItemID) string
	SuspendItem(meeting string, item meeting.ItemID) string
	PostponeItem(meeting string, item meeting.ItemID, reason string) string
	ReinstateItem(meeting string, item meeting.ItemID) string
	// ReturnToItem returns the meeting to the item that was just left from this device.
	ReturnToItem(meeting string) string
	WithdrawItem(meeting string, item meeting.ItemID, reason string) string
	GivePresenter(meeting string, to meeting.PersonID) string
	DeclinePresenterRequest(meeting string, who meeting.PersonID) string
	Recall(meeting string) string
	HoldFollowers(meeting string, on bool) string
}

// ReaderService controls the presented page.
type ReaderService interface {
	PresentPosition(meeting string, at agenda.Position) string
	// IsPresentedPagePortrait reports whether the projector shows only a part of the presented page. ScrollProjector
	// sets where that part starts.
	IsPresentedPagePortrait(meeting string) bool
	ScrollProjector(meeting string, top float64)
}

// ConclusionService approves conclusions.
type ConclusionService interface {
	ApproveConclusion(meeting string, item meeting.ItemID, number int) string
}

// RollCallService records attendance.
type RollCallService interface {
	// SetGuestPresence records the presence of an item's guests. If who is empty, it applies to all of them.
	SetGuestPresence(meeting string, item meeting.ItemID, as attendance.Presence, who ...meeting.PersonID) string
}
