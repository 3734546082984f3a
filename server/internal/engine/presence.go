package engine

import (
	"encoding/json"
	"log/slog"
	"math"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// presenceInterval is how often changes of transient state, such as the presenter's viewport, are sent. The changes in
// one interval are combined into one message, so the cost does not grow with the audience.
const presenceInterval = 50 * time.Millisecond

// presence holds transient state that is never logged: who follows the presenter, and the presenter's viewport.
type presence struct {
	timer               *time.Timer
	timerArmed          bool
	byItem              map[meeting.ItemID]*itemPresence
	liveStrokesByStream map[string][]protocol.LiveStroke // unsent segments by layer stream
}

type itemPresence struct {
	isFollowingPresenter  map[Subscriber]bool
	viewport              *protocol.Presence
	viewportChanged       bool
	followerCountsChanged bool
	unsentLaserPosition   *protocol.Presence // not yet sent
}

func (p *presence) init() {
	p.byItem = map[meeting.ItemID]*itemPresence{}
	p.liveStrokesByStream = map[string][]protocol.LiveStroke{}
	p.timer = time.NewTimer(time.Hour)
	p.timer.Stop()
}

func (p *presence) timerChan() <-chan time.Time { return p.timer.C }
func (p *presence) stop()                       { p.timer.Stop() }

func (p *presence) armTimer() {
	if !p.timerArmed {
		p.timerArmed = true
		p.timer.Reset(presenceInterval)
	}
}

func (p *presence) item(id meeting.ItemID) *itemPresence {
	i, ok := p.byItem[id]
	if !ok {
		i = &itemPresence{isFollowingPresenter: map[Subscriber]bool{}}
		p.byItem[id] = i
	}
	return i
}

// sendInitialPresence sends the presenter's viewport to a new subscriber of an item.
func (a *MeetingActor) sendInitialPresence(sub Subscriber, name protocol.StreamName) {
	i := a.presence.item(name.Item)
	i.followerCountsChanged = true
	a.presence.armTimer()

	if i.viewport == nil || i.viewportChanged { // the next flush sends it to everyone
		return
	}
	if frame := a.presenceFrame(name.String(), *i.viewport); frame != nil {
		sub.Deliver(frame)
	}
}

func (p *presence) removeSubscriber(item meeting.ItemID, sub Subscriber) {
	i, ok := p.byItem[item]
	if !ok {
		return
	}

	if _, had := i.isFollowingPresenter[sub]; had {
		delete(i.isFollowingPresenter, sub)
		i.followerCountsChanged = true
		p.armTimer()
	}
}

// clearOutdatedViewports clears the viewport of a page that is no longer presented.
func (p *presence) clearOutdatedViewports(s meeting.State) {
	for id, i := range p.byItem {
		shown := s.Contents[id].Shown
		if v := i.viewport; v != nil {
			isOnShownPage := v.Document == string(shown.Document) && v.Version == shown.Version && v.Page == shown.Page
			if !isOnShownPage {
				i.viewport = nil
			}
		}

		if s.Current == id {
			i.followerCountsChanged = true
			p.armTimer()
		}
	}
}

// presenceRequest is a presence update from a connection.
type presenceRequest struct {
	subscriber Subscriber
	name       protocol.StreamName
	body       protocol.Presence
}

func (req *presenceRequest) handle(actor *MeetingActor) {
	f, ok := actor.feedByStream[req.name.String()]
	if !ok {
		return
	}
	if !f.subscribers.has(req.subscriber) {
		return
	}

	if req.name.Kind == meeting.StreamInk {
		req.handleLiveStroke(actor, f)
		return
	}

	i := actor.presence.item(req.name.Item)
	switch req.body.Kind {
	case protocol.PresenceKindLaserPointer:
		req.handleLaser(actor, i)
	case protocol.PresenceKindFollowingStatus:
		if wasFollowing, known := i.isFollowingPresenter[req.subscriber]; !known || wasFollowing != req.body.Following {
			i.isFollowingPresenter[req.subscriber] = req.body.Following
			i.followerCountsChanged = true
			actor.presence.armTimer()
		}
	case protocol.PresenceKindPresenterViewport:
		if !isFraction(req.body.ViewportTop) || !isFraction(req.body.ViewportHeight) || !req.isOnPresentedPage(actor) {
			return
		}

		v := req.body
		v.Following = false
		v.FollowerCount = 0
		v.IndependentReaderCount = 0
		v.X = 0
		v.Y = 0
		v.PointerLeftPage = false
		v.Strokes = nil
		i.viewport = &v
		i.viewportChanged = true
		actor.presence.armTimer()
	}
}

// isOnPresentedPage reports whether the sender presents the page of the update. It may commit the pending batch, because that can hold
// the page turn that the sender made just before.
func (req *presenceRequest) isOnPresentedPage(actor *MeetingActor) bool {
	page := meeting.PageRef{Document: meeting.DocumentID(req.body.Document), Version: req.body.Version, Page: req.body.Page}
	isPresented := func() bool {
		c := actor.state.Contents[req.name.Item]
		return c.Presenter == meeting.PersonID(req.subscriber.Person()) && c.Shown == page
	}

	if !isPresented() {
		actor.commit()
	}
	return isPresented()
}

func isFraction(x float64) bool { return !math.IsNaN(x) && x >= 0 && x <= 1 }

func (a *MeetingActor) flushPresence() {
	a.presence.timerArmed = false
	a.flushLiveStrokes()
	for id, i := range a.presence.byItem {
		f, ok := a.feedByStream[protocol.ItemStream(a.id, string(id))]
		if !ok {
			continue
		}

		if i.followerCountsChanged {
			i.followerCountsChanged = false
			a.sendFollowerCounts(id, i, f)
		}

		if i.unsentLaserPosition != nil {
			frame := a.presenceFrame(f.name, *i.unsentLaserPosition)
			i.unsentLaserPosition = nil
			if frame != nil {
				f.deliver(frame)
			}
		}

		if i.viewportChanged && i.viewport != nil {
			i.viewportChanged = false
			if frame := a.presenceFrame(f.name, *i.viewport); frame != nil {
				f.deliver(frame)
			}
		}
	}
}

// sendFollowerCounts tells the presenter and the chair how many people follow the presenter's page. A person with
// several devices is counted once, and is a follower if any of the devices follows the presenter.
func (a *MeetingActor) sendFollowerCounts(item meeting.ItemID, i *itemPresence, feed *streamFeed) {
	presenter := a.state.Contents[item].Presenter
	people := map[meeting.PersonID]bool{}
	for sub, following := range i.isFollowingPresenter {
		who := meeting.PersonID(sub.Person())
		if who == presenter || a.state.IsProjector(who) {
			continue
		}
		people[who] = people[who] || following
	}

	p := protocol.Presence{Kind: protocol.PresenceKindFollowerCount}
	for _, following := range people {
		if following {
			p.FollowerCount++
		} else {
			p.IndependentReaderCount++
		}
	}

	frame := a.presenceFrame(feed.name, p)
	if frame == nil {
		return
	}

	for sub := range feed.subscribers.all() {
		who := meeting.PersonID(sub.Person())
		if who == presenter || a.state.MayChair(who) {
			sub.Deliver(frame)
		}
	}
}

func (a *MeetingActor) presenceFrame(stream string, p protocol.Presence) *Frame {
	body, err := json.Marshal(p)
	if err == nil {
		var frame *Frame
		if frame, err = a.encoder.encodeFrame(protocol.Message{Type: protocol.TypePresence, Stream: stream, Body: body}); err == nil {
			return frame
		}
	}

	slog.Error("cannot encode presence message", "stream", stream, "err", err)
	return nil
}
