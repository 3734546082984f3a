package reader

import (
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func readerView(v session.View, meetingID string, f FollowState, deviceTime time.Time) View {
	c := newMeetingContext(v, meetingID, deviceTime)
	out := View{Status: c.Status(), Position: f.Position(), Following: f.Following(), OffPresentedPage: f.IsOffPresentedPage(), Presenting: c.Presenting()}
	out.Phase = c.State.Phase
	c.fillPresenterActions(&out)
	c.fillHoldState(meetingID, &out)
	out.Followers, out.HasFollowerCounts = v.Followers[protocol.ItemStream(meetingID, string(c.State.Current))], c.hasFollowerCounts()
	if f.Position().IsZero() {
		return out
	}
	pos := f.Position()
	out.ItemRow = c.Item(pos.Item)
	d, _ := c.State.Contents[pos.Item].Document(pos.Place.Document)
	shown, _ := d.Version(pos.Place.Version)
	out.Document = c.Document(pos.Item, d)
	out.Hash, out.Page, out.Pages = shown.Hash, pos.Place.Page, shown.Pages
	out.HasNewerVersion = d.LatestVersion().Number > shown.Number
	out.CanPrevious, out.CanNext = out.Page > 1, out.Page < out.Pages
	out.SameDocument = pos.Item == f.Presented().Item && pos.Place.Document == f.Presented().Place.Document && pos.Place.Version == f.Presented().Place.Version
	out.CanTurnForAll = out.Presenting.IsMe && out.Following
	out.CanPresentCurrentPage = pos.Item == c.State.Current && c.WouldChange(meeting.ShowPage{Item: pos.Item, PageRef: pos.Place})
	if part, ok := v.Viewports[protocol.ItemStream(meetingID, string(pos.Item))]; ok && out.Following && part.Page == pos.Place {
		out.Viewport = &part
	}
	return out
}

func (c meetingContext) fillPresenterActions(out *View) {
	cur := c.State.Current
	if cur == "" {
		return
	}
	out.CanRequestPresenter = c.WouldChange(meeting.RequestPresenter{Item: cur})
	out.CanWithdrawRequest = c.WouldChange(meeting.CancelPresenterRequest{Item: cur, Person: c.Me})
	out.CanTakePresenter = c.WouldChange(meeting.GivePresenter{Item: cur, To: c.Me})
	out.CanRecallFollowers = c.WouldChange(meeting.RecallFollowers{Item: cur})
	content := c.State.Contents[cur]
	out.RecallCount = content.RecallCount
	if c.State.MayChair(c.Me) {
		out.PresenterRequests = len(content.PresenterRequests)
	}
}

func (c meetingContext) hasFollowerCounts() bool {
	return c.State.Current != "" && !c.IsCurrentItemHidden() && (c.ControlsPresentation(c.State.Contents[c.State.Current]) || c.State.MayChair(c.Me))
}
