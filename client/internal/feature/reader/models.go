package reader

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// View is the view model of the document reader.
type View struct {
	Status agenda.Status
	// Position is the displayed page, or zero if there is nothing to read.
	Position  agenda.Position
	ItemRow   agenda.ItemRow
	Document  agenda.DocumentRow
	Hash      string // hash of the displayed version
	Page      int    // 1-based
	Pages     int
	Following bool
	// OffPresentedPage means that the user is not on the presented page and should be offered a way back. SameDocument
	// selects the label.
	OffPresentedPage bool
	SameDocument     bool
	Presenting       agenda.PresentingView
	// Viewport is the presenter's viewport. It is nil unless the user is following and it is known.
	Viewport *session.Viewport
	// Followers is available only to the presenter and the chair.
	Followers         session.Followers
	HasFollowerCounts bool
	// These fields report which actions are enabled.
	CanPrevious, CanNext                    bool
	CanTurnForAll                           bool // page turns apply to everyone
	CanPresentCurrentPage                   bool // present this page to everyone
	CanRequestPresenter, CanWithdrawRequest bool // request to become the presenter
	CanTakePresenter                        bool // become the presenter immediately (chair only)
	CanRecallFollowers                      bool
	// FollowersHeld means that the chair does not let readers go ahead of the presenter. MaxPage is then the last page
	// that the user may turn to; 0 means no limit. CanHoldFollowers means that the user, as chair, can toggle this.
	FollowersHeld    bool
	MaxPage          int
	CanHoldFollowers bool
	// Phase is the meeting's phase. RecallCount counts how often the chair called everyone back to the presented page
	// in the running item.
	Phase       meeting.Phase
	RecallCount int
	// PresenterRequests counts the requests to present. It is 0 unless the user can act as chair.
	PresenterRequests int
	// HasPresented means that the user has presented in the running item.
	HasPresented            bool
	HasNewerVersion         bool
	CanGoBack, CanGoForward bool
	Bookmarked              bool
	// BookmarkedPages lists this document's bookmarked pages in order.
	BookmarkedPages []int
}

// Text is a page's words and their positions.
type Text = protocol.PageText

// Outline is a document's table of contents and page sizes.
type Outline = protocol.DocumentInfo
