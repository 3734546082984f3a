package engine

import (
	"encoding/json"
	"log/slog"
	"math"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// presenceInterval is how often presence changes are sent. They are coalesced into one frame, so the cost does not grow
// with the audience.
const presenceInterval = 50 * time.Millisecond

// presence holds transient state that is never logged: who follows the presenter, and the presenter's viewport.
type presence struct {
	timer       *time.Timer
	armed       bool
	byItem      map[string]*itemPresence
	liveStrokes map[string][]protocol.LiveStroke // unsent segments by layer stream
}

type itemPresence struct {
	following   map[Subscriber]bool
	view        *protocol.Presence
	viewDirty   bool
	countsDirty bool
	laser       *protocol.Presence // not yet sent
}

func (p *presence) init() {
	p.byItem = map[string]*itemPresence{}
	p.liveStrokes = map[string][]protocol.LiveStroke{}
	p.timer = time.NewTimer(time.Hour)
	p.timer.Stop()
}

func (p *presence) due() <-chan time.Time { return p.timer.C }
func (p *presence) stop()                 { p.timer.Stop() }

func (p *presence) arm() {
	if !p.armed {
		p.armed = true
		p.timer.Reset(presenceInterval)
	}
}

func (p *presence) item(id string) *itemPresence {
	i, ok := p.byItem[id]
	if !ok {
		i = &itemPresence{following: map[Subscriber]bool{}}
		p.byItem[id] = i
	}
	return i
}

// sendInitialPresence sends the presenter's viewport to a new subscriber of an item.
func (l *MeetingActor) sendInitialPresence(r Subscriber, name protocol.StreamName) {
	i := l.presence.item(name.Item)
	i.countsDirty = true
	l.presence.arm()
	if i.view == nil || i.viewDirty { // the next flush sends it to everyone
		return
	}
	if fr := l.presenceFrame(name.String(), *i.view); fr != nil {
		r.Deliver(fr)
	}
}

func (p *presence) removeSubscriber(item string, r Subscriber) {
	i, ok := p.byItem[item]
	if !ok {
		return
	}
	if _, had := i.following[r]; had {
		delete(i.following, r)
		i.countsDirty = true
		p.arm()
	}
}

// stateChanged clears the viewport of a page that is no longer presented.
func (p *presence) stateChanged(s meeting.State) {
	for id, i := range p.byItem {
		shown := s.Contents[meeting.ItemID(id)].Shown
		if v := i.view; v != nil && (v.Document != string(shown.Document) || v.Version != shown.Version || v.Page != shown.Page) {
			i.view = nil
		}
		if string(s.Current) == id {
			i.countsDirty = true
			p.arm()
		}
	}
}

// presenceRequest is a presence update from a connection.
type presenceRequest struct {
	subscriber Subscriber
	name       protocol.StreamName
	body       protocol.Presence
}

func (t *presenceRequest) handle(l *MeetingActor) {
	f, ok := l.feeds[t.name.String()]
	if !ok {
		return
	}
	if !f.subscribers.has(t.subscriber) {
		return
	}
	if t.name.Document != "" {
		t.handleLiveStroke(l, f)
		return
	}
	i := l.presence.item(t.name.Item)
	switch t.body.Kind {
	case protocol.PresenceLaser:
		t.handleLaser(l, i)
	case protocol.PresenceReading:
		if was, had := i.following[t.subscriber]; !had || was != t.body.Following {
			i.following[t.subscriber] = t.body.Following
			i.countsDirty = true
			l.presence.arm()
		}
	case protocol.PresenceView:
		c := l.state.Contents[meeting.ItemID(t.name.Item)]
		here := meeting.PageRef{Document: meeting.DocumentID(t.body.Document), Version: t.body.Version, Page: t.body.Page}
		if c.Presenter != meeting.PersonID(t.subscriber.Person()) || here != c.Shown || !isFraction(t.body.Top) || !isFraction(t.body.Height) {
			return
		}
		v := t.body
		v.Following, v.Followers, v.Independent, v.X, v.Y, v.Off, v.Strokes = false, 0, 0, 0, 0, false, nil
		i.view, i.viewDirty = &v, true
		l.presence.arm()
	}
}

func isFraction(x float64) bool { return !math.IsNaN(x) && x >= 0 && x <= 1 }

func (l *MeetingActor) flushPresence() {
	l.presence.armed = false
	l.flushLiveStrokes()
	for id, i := range l.presence.byItem {
		f, ok := l.feeds[protocol.ItemStream(l.id, id)]
		if !ok {
			continue
		}
		if i.countsDirty {
			i.countsDirty = false
			l.sendFollowerCounts(id, i, f)
		}
		if i.laser != nil {
			fr := l.presenceFrame(f.name, *i.laser)
			i.laser = nil
			if fr != nil {
				f.deliver(fr)
			}
		}
		if i.viewDirty && i.view != nil {
			i.viewDirty = false
			if fr := l.presenceFrame(f.name, *i.view); fr != nil {
				f.deliver(fr)
			}
		}
	}
}

// sendFollowerCounts sends follower counts to the presenter and the chair. A person with several devices counts once,
// and follows if any device does.
func (l *MeetingActor) sendFollowerCounts(item string, i *itemPresence, f *feed) {
	presenter := l.state.Contents[meeting.ItemID(item)].Presenter
	people := map[meeting.PersonID]bool{}
	for r, following := range i.following {
		who := meeting.PersonID(r.Person())
		if who == presenter || l.state.IsProjector(who) {
			continue
		}
		people[who] = people[who] || following
	}
	p := protocol.Presence{Kind: protocol.PresenceFollowers}
	for _, following := range people {
		if following {
			p.Followers++
		} else {
			p.Independent++
		}
	}
	fr := l.presenceFrame(f.name, p)
	if fr == nil {
		return
	}
	for r := range f.subscribers.all() {
		who := meeting.PersonID(r.Person())
		if who == presenter || l.state.MayChair(who) {
			r.Deliver(fr)
		}
	}
}

func (l *MeetingActor) presenceFrame(stream string, p protocol.Presence) *Frame {
	body, err := json.Marshal(p)
	if err == nil {
		var fr *Frame
		if fr, err = l.encoder.frame(protocol.Message{Type: protocol.TypePresence, Stream: stream, Body: body}); err == nil {
			return fr
		}
	}
	slog.Error("cannot encode presence message", "stream", stream, "err", err)
	return nil
}
