package chairscreen

import (
	"time"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// Services holds the feature services that the console uses. All are required.
type Services struct {
	Chair       ChairService
	Reader      ReaderService
	Conclusions ConclusionService
	RollCall    RollCallService
	Drafts      pane.DraftStore
}

// ChairService runs the sitting and its agenda.
type ChairService interface {
	Console(meeting string) chair.ConsoleView
	PerformStep(meeting string, step chair.Step) error
	// Pause starts a break that lasts until the given server time. A zero time means that the end is unknown.
	Pause(meeting string, until time.Time) error
	SetProjectorMode(meeting string, show meeting.ProjectorView) error
	EndSitting(meeting string) error
	// UndoOpening reverts the opening of the sitting.
	UndoOpening(meeting string) error
	CloseMeeting(meeting string) error
	PassChair(meeting string, to meeting.PersonID) error
	AllowActing(meeting string, who meeting.PersonID, on bool) error
	StartItem(meeting string, item meeting.ItemID) error
	EndItem(meeting string, item meeting.ItemID) error
	SuspendItem(meeting string, item meeting.ItemID) error
	PostponeItem(meeting string, item meeting.ItemID, reason string) error
	ReinstateItem(meeting string, item meeting.ItemID) error
	// ReturnToItem returns the meeting to the item that was just left from this device.
	ReturnToItem(meeting string) error
	WithdrawItem(meeting string, item meeting.ItemID, reason string) error
	GivePresenter(meeting string, to meeting.PersonID) error
	DeclinePresenterRequest(meeting string, who meeting.PersonID) error
	Recall(meeting string) error
	HoldFollowers(meeting string, on bool) error
}

// ReaderService controls the presented page.
type ReaderService interface {
	PresentPosition(meeting string, at agenda.Position) error
	// IsPresentedPagePortrait reports whether the projector shows only a part of the presented page. ScrollProjector
	// sets where that part starts.
	IsPresentedPagePortrait(meeting string) bool
	ScrollProjector(meeting string, top float64)
}

// ConclusionService approves conclusions.
type ConclusionService interface {
	ApproveConclusion(meeting string, item meeting.ItemID, number int) error
}

// RollCallService records attendance.
type RollCallService interface {
	// SetGuestPresence records the presence of an item's guests. If who is empty, it applies to all of them.
	SetGuestPresence(meeting string, item meeting.ItemID, as attendance.Presence, who ...meeting.PersonID) error
}
