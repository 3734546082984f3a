package reader

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// View is the view model of the document reader.
type View struct {
	Status agenda.Status
	// OtherSitting is the result of agenda.MeetingContext.OtherSitting.
	OtherSitting string
	// Position is the displayed page, or zero if there is nothing to read.
	Position             agenda.Position
	ItemRow              agenda.ItemRow
	Document             agenda.DocumentRow
	DocumentHash         string // hash of the displayed version; empty while Document.File, which is its state, withholds it
	Page                 int    // 1-based
	PageCount            int
	IsFollowingPresenter bool
	// IsAwayFromPresentedPage is true if the user is not on the presented page; the UI then shows a button to go back.
	// IsInPresentedDocument is true if the user is still in the presented document; it determines the button's label.
	IsAwayFromPresentedPage bool
	IsInPresentedDocument   bool
	Presenting              agenda.PresentationView
	// Viewport is the part of the page that the presenter sees. It is nil if the user does not follow the presenter, or
	// if the presenter's viewport is not known.
	Viewport *session.Viewport
	// Passage is meeting.Content.Passage, if this is the presented page.
	Passage [][4]float64
	// PassagesForbidden is the chair's rule, and CanForbidPassages is true if the user may change it.
	PassagesForbidden, CanForbidPassages bool
	// Followers counts who follows the presenter. It is set only for the presenter and the chair.
	Followers         session.FollowerCounts
	HasFollowerCounts bool
	// These fields report which actions are enabled.
	HasPreviousPage, HasNextPage                         bool
	CanTurnPageForAll                                    bool // page turns apply to everyone
	CanPresentCurrentPage                                bool // present this page to everyone
	CanRequestPresenterRole, CanWithdrawPresenterRequest bool // request to become the presenter
	IsPresenterRequestUnsent                             bool // it is delayed on this device
	CanTakePresenterRole                                 bool // become the presenter immediately (chair only)
	CanReturnAllToPresenter                              bool
	// ReadingAheadForbidden means that the chair does not let readers go ahead of the presenter. LastAllowedPage is
	// then the last page that the user may turn to; 0 means no limit. CanForbidReadingAhead means that the user is the
	// chair and can switch the restriction on or off.
	ReadingAheadForbidden bool
	LastAllowedPage       int
	CanForbidReadingAhead bool
	// Phase is the meeting's phase. ReturnToPresenterCount counts how often the chair called everyone back to the
	// presented page in the running item.
	Phase                  meeting.Phase
	ReturnToPresenterCount int
	// Waiting is what waits for the user as the chair.
	Waiting agenda.WaitingForChair
	// CurrentItem is the running item, or "".
	CurrentItem meeting.ItemID
	// ItemMovedOnTo is the number of the running item if it has no presented page, and the open document belongs to a finished one.
	ItemMovedOnTo string
	// UserPresentedInCurrentItem means that the user has presented in the running item.
	UserPresentedInCurrentItem bool
	HasNewerVersion            bool
	CanGoBack, CanGoForward    bool
	IsReadOnly                 bool // notes and bookmarks cannot be stored
	Bookmarked                 bool
	// BookmarkedPages lists this document's bookmarked pages in order.
	BookmarkedPages []int
}

// Text is a page's words and their positions.
type Text = protocol.PageText
