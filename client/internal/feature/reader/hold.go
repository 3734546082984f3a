package reader

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// codeFollowersHeld is the error code for a page turn beyond the limit set by the chair.
const codeFollowersHeld = "together"

// maxAllowedPage returns the last page of the document that the user may turn to while the chair holds the followers,
// or 0 for no limit. There is no limit offline, because the presenter's position is unknown.
func maxAllowedPage(v session.View, meetingID string, pos agenda.Position) int {
	if v.ConnState != session.Live {
		return 0
	}
	return v.Meetings[meetingID].LastReadablePage(v.Me.ID, pos.Item, pos.Place.Document)
}

// ClampTo moves a reader who is beyond maxPage back to that page; 0 means no limit. A reader who lands on the presented
// page follows again.
func (f FollowState) ClampTo(maxPage int) FollowState {
	if maxPage < 1 || f.position.Place.Page <= maxPage {
		return f
	}
	f.position.Place.Page = maxPage
	f.independent = f.independent && f.position != f.presented
	return f
}

// fillHoldState sets the fields that describe the chair's hold on followers.
func (c meetingContext) fillHoldState(meetingID string, out *View) {
	cur := c.State.Current
	out.FollowersHeld = cur != "" && c.State.Contents[cur].FollowersHeld
	out.MaxPage = maxAllowedPage(c.View, meetingID, out.Position)
	out.CanHoldFollowers = cur != "" && c.WouldChange(meeting.HoldFollowers{Item: cur, On: !out.FollowersHeld})
}
