package reader

import (
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func readerView(v session.View, id string, f FollowState, device time.Time) ReaderView {
	c := newMeetingContext(v, id, device)
	out := ReaderView{Status: c.Status(), Position: f.Position(), Following: f.Following(), OffPresentedPage: f.IsOffPresentedPage(), Presenting: c.Presenting()}
	out.Phase = c.State.Phase
	c.fillPresenterActions(&out)
	c.fillHoldState(id, &out)
	out.Followers, out.KnowsFollowers = v.Followers[protocol.ItemStream(id, string(c.State.Current))], c.knowsFollowers()
	if f.Position().IsZero() {
		return out
	}
	at := f.Position()
	out.ItemRow = c.Item(at.Item)
	d, _ := c.State.Contents[at.Item].Document(at.Place.Document)
	shown, _ := d.Version(at.Place.Version)
	out.Document = c.Document(at.Item, d)
	out.Hash, out.Page, out.Pages = shown.Hash, at.Place.Page, shown.Pages
	out.HasNewerVersion = d.Latest().Number > shown.Number
	out.CanPrevious, out.CanNext = out.Page > 1, out.Page < out.Pages
	out.SameDocument = at.Item == f.Presented().Item && at.Place.Document == f.Presented().Place.Document && at.Place.Version == f.Presented().Place.Version
	out.CanTurnForAll = out.Presenting.IsMe && out.Following
	out.CanPresentThis = at.Item == c.State.Current && c.WouldChange(meeting.ShowPage{Item: at.Item, PageRef: at.Place})
	if part, ok := v.Viewports[protocol.ItemStream(id, string(at.Item))]; ok && out.Following && part.Place == at.Place {
		out.Viewport = &part
	}
	return out
}

func (c meetingContext) fillPresenterActions(out *ReaderView) {
	cur := c.State.Current
	if cur == "" {
		return
	}
	out.CanRequestPresenter = c.WouldChange(meeting.RequestPresenter{Item: cur})
	out.CanWithdrawRequest = c.WouldChange(meeting.CancelPresenterRequest{Item: cur, Person: c.Me})
	out.CanTakePresenter = c.WouldChange(meeting.GivePresenter{Item: cur, To: c.Me})
	out.CanRecall = c.WouldChange(meeting.RecallFollowers{Item: cur})
	content := c.State.Contents[cur]
	out.Recalls = content.Recalls
	if c.State.MayChair(c.Me) {
		out.PresenterRequests = len(content.PresenterRequests)
	}
}

func (c meetingContext) knowsFollowers() bool {
	return c.State.Current != "" && !c.RestrictedNow() && (c.ControlsPresentation(c.State.Contents[c.State.Current]) || c.State.MayChair(c.Me))
}
