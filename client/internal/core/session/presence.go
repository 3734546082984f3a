package session

import (
	"sync"
	"time"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// LaserPointer is the presenter's laser pointer position on the presented page, in page points.
type LaserPointer struct {
	Page      meeting.PageRef
	X, Y      float64
	Hidden    bool
	UpdatedAt time.Time // by the device's clock
}

// Presence exchanges the transient state of a presentation with the other devices, such as the presenter's viewport.
type Presence struct {
	conn *Connection
	now  func() time.Time

	mu                  *sync.Mutex     // the session lock
	isFollowingByStream map[string]bool // last reported follow status, by item stream
	// These maps are replaced, not modified, because views refer to them. Their keys are item streams.
	followerCountsByStream map[string]FollowerCounts
	viewportByStream       map[string]Viewport
	laserPointerByStream   map[string]LaserPointer
}

func newPresence(mu *sync.Mutex, conn *Connection, now func() time.Time) *Presence {
	return &Presence{
		conn:                   conn,
		now:                    now,
		mu:                     mu,
		isFollowingByStream:    map[string]bool{},
		followerCountsByStream: map[string]FollowerCounts{},
		viewportByStream:       map[string]Viewport{},
		laserPointerByStream:   map[string]LaserPointer{},
	}
}

// SetFollowing tells the item's subscribers whether the user follows the presenter. The status is resent after each
// reconnection.
func (p *Presence) SetFollowing(meetingID string, item meeting.ItemID, following bool) {
	stream := protocol.ItemStream(meetingID, string(item))
	p.mu.Lock()
	defer p.mu.Unlock()

	if was, reported := p.isFollowingByStream[stream]; reported && was == following {
		return
	}

	clear(p.isFollowingByStream) // a user reads only one item at a time
	p.isFollowingByStream[stream] = following
	p.sendFollowStatus()
}

// sendFollowStatus sends the last reported status. The caller holds the session lock.
func (p *Presence) sendFollowStatus() {
	for stream, following := range p.isFollowingByStream {
		p.conn.sendPresence(stream, protocol.Presence{Kind: protocol.PresenceKindFollowingStatus, Following: following})
	}
}

// SendViewport broadcasts the part of the page that the presenter sees to the devices subscribed to the agenda item. If
// several viewports are waiting to be sent, only the latest is sent.
func (p *Presence) SendViewport(meetingID string, item meeting.ItemID, viewport Viewport) {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.conn.sendPresence(protocol.ItemStream(meetingID, string(item)), protocol.Presence{
		Kind:           protocol.PresenceKindPresenterViewport,
		Document:       string(viewport.Page.Document),
		Version:        viewport.Page.Version,
		Page:           viewport.Page.Page,
		ViewportTop:    viewport.Top,
		ViewportHeight: viewport.Height,
	})
}

// SendLaser broadcasts the presenter's laser pointer to the item's subscribers. laser.Hidden hides the pointer.
func (p *Presence) SendLaser(meetingID string, item meeting.ItemID, laser LaserPointer) {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.conn.sendPresence(protocol.ItemStream(meetingID, string(item)), protocol.Presence{
		Kind:            protocol.PresenceKindLaserPointer,
		Document:        string(laser.Page.Document),
		Version:         laser.Page.Version,
		Page:            laser.Page.Page,
		X:               laser.X,
		Y:               laser.Y,
		PointerLeftPage: laser.Hidden,
	})
}

// receive records a follower count, a viewport or a laser pointer. The caller holds the session lock.
func (p *Presence) receive(m replica.Presence) {
	page := meeting.PageRef{Document: meeting.DocumentID(m.Document), Version: m.Version, Page: m.Page}
	switch m.Kind {
	case protocol.PresenceKindFollowerCount:
		p.followerCountsByStream = copyMapWithEntry(p.followerCountsByStream, m.Stream, FollowerCounts{
			Following:    max(m.FollowerCount, 0),
			NotFollowing: max(m.IndependentReaderCount, 0),
		})
	case protocol.PresenceKindPresenterViewport:
		top := min(max(m.ViewportTop, 0), 1)
		p.viewportByStream = copyMapWithEntry(p.viewportByStream, m.Stream, Viewport{
			Page:   page,
			Top:    top,
			Height: min(max(m.ViewportHeight, 0), 1-top),
		})
	case protocol.PresenceKindLaserPointer:
		p.laserPointerByStream = copyMapWithEntry(p.laserPointerByStream, m.Stream, LaserPointer{
			Page:      page,
			X:         m.X,
			Y:         m.Y,
			Hidden:    m.PointerLeftPage,
			UpdatedAt: p.now(),
		})
	}
}

// clearFollowerCounts discards the counts when the connection ends. The caller holds the session lock.
func (p *Presence) clearFollowerCounts() { p.followerCountsByStream = map[string]FollowerCounts{} }

// addToView fills in what the other devices have sent. The caller holds the session lock.
func (p *Presence) addToView(v *View) {
	v.Followers = p.followerCountsByStream
	v.Viewports = p.viewportByStream
	v.Lasers = p.laserPointerByStream
}
