package reader

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// codeReadingAheadForbidden is the error code for turning past the furthest page presented so far while the chair
// forbids reading ahead.
const codeReadingAheadForbidden = "reading_ahead_forbidden"

// maxAllowedPage returns the last page that the user may open while the chair forbids reading ahead, or 0 for no limit.
// There is no limit offline, because the presenter's position is unknown.
func maxAllowedPage(v session.View, meetingID string, pos agenda.Position) int {
	if v.ConnState != session.ConnLive {
		return 0
	}
	return v.Meetings[meetingID].LastReadablePage(v.Me.ID, pos.Item, pos.Place.Document)
}

// ClampToPage moves a reader who is on a page after maxPage back to maxPage. A maxPage of 0 means no limit. If the move
// puts the reader on the presented page, the reader follows the presenter again.
func (f PresenterFollowState) ClampToPage(maxPage int) PresenterFollowState {
	if maxPage < 1 || f.isHeld || f.position.Place.Page <= maxPage {
		return f
	}
	f.position.Place.Page = maxPage
	f.stoppedFollowing = f.stoppedFollowing && f.position != f.presentedPosition
	return f
}

// fillReadAheadLimit sets the view fields that say whether the chair forbids reading ahead of the presenter.
func (c meetingContext) fillReadAheadLimit(out *View) {
	cur := c.State.Current
	out.ReadingAheadForbidden = cur != "" && c.State.Contents[cur].FollowersHeld
	out.CanForbidReadingAhead = cur != "" && c.WouldCommandChangeState(meeting.HoldFollowers{Item: cur, On: !out.ReadingAheadForbidden})
}

// CheckReadingAhead returns an error if the chair does not let the user turn to a page.
func (v View) CheckReadingAhead(page int) error {
	if v.LastAllowedPage > 0 && page > v.LastAllowedPage {
		return device.NewError(codeReadingAheadForbidden)
	}
	return nil
}
