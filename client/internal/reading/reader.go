package reading

import (
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

func readerView(v session.View, id string, f Follow, device time.Time) ReaderView {
	c := sceneOf(v, id, device)
	out := ReaderView{Status: c.Status(), Spot: f.At(), Following: f.Following(), Apart: f.Apart(), Presenting: c.Presenting()}
	out.Phase = c.State.Phase
	c.presenterRole(&out)
	c.together(id, &out)
	out.Followers, out.KnowsFollowers = v.Followers[protocol.ItemStream(id, string(c.State.Current))], c.knowsFollowers()
	if f.At().IsZero() {
		return out
	}
	at := f.At()
	out.ItemRow = c.Item(at.Item)
	d, _ := c.State.Contents[at.Item].Document(at.Place.Document)
	shown, _ := d.Version(at.Place.Version)
	out.Document = c.Document(at.Item, d)
	out.Hash, out.Page, out.Pages = shown.Hash, at.Place.Page, shown.Pages
	out.Replaced = d.Latest().Number > shown.Number
	out.CanPrevious, out.CanNext = out.Page > 1, out.Page < out.Pages
	out.SameDocument = at.Item == f.Presented().Item && at.Place.Document == f.Presented().Place.Document && at.Place.Version == f.Presented().Place.Version
	out.CanTurnForAll = out.Presenting.IsMe && out.Following
	out.CanPresentThis = at.Item == c.State.Current && c.Does(meeting.ShowPage{Item: at.Item, PageRef: at.Place})
	if part, ok := v.Parts[protocol.ItemStream(id, string(at.Item))]; ok && out.Following && part.Place == at.Place {
		out.Part = &part
	}
	return out
}

func (c scene) presenterRole(out *ReaderView) {
	cur := c.State.Current
	if cur == "" {
		return
	}
	out.CanAsk = c.Does(meeting.RequestPresenter{Item: cur})
	out.CanDropAsk = c.Does(meeting.CancelPresenterRequest{Item: cur, Person: c.Me})
	out.CanTake = c.Does(meeting.GivePresenter{Item: cur, To: c.Me})
	out.CanRecall = c.Does(meeting.RecallFollowers{Item: cur})
	content := c.State.Contents[cur]
	out.Recalls = content.Recalls
	if c.State.MayChair(c.Me) {
		out.Wishes = len(content.PresenterRequests)
	}
}

func (c scene) knowsFollowers() bool {
	return c.State.Current != "" && !c.RestrictedNow() && (c.Turns(c.State.Contents[c.State.Current]) || c.State.MayChair(c.Me))
}
