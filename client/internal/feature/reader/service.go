// Package reader is the client side of reading documents: page images and tiles, following the presenter, navigation
// history, bookmarks, versions and search.
package reader

import (
	"sync"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// ReaderService tracks which page the user reads in each meeting and whether they follow the presenter.
type ReaderService struct {
	device device.Host
	agenda *agenda.AgendaService

	syncMu        sync.Mutex // held while positions are submitted; acquire before mu
	mu            sync.Mutex
	login         *device.Login
	follows       map[string]FollowState     // by meeting
	layers        map[string]meeting.LayerID // subscribed shared layer, by meeting
	docs          map[string]*documentLoad
	searches      map[string]*documentSearch // by meeting
	meetingSearch *meetingSearch             // nil if there is none
	navigation    map[string]*navigation     // by meeting
	// migrated holds the meetings whose legacy positions were migrated.
	migrated  map[string]bool
	rotations map[string]int // by document hash; nil until loaded
}

// New creates the service and registers its hooks with d.
func New(d device.Host, a *agenda.AgendaService) *ReaderService {
	c := &ReaderService{device: d, agenda: a}
	c.onEnter(nil)
	d.AddHooks(device.Hooks{OnEnter: c.onEnter, OnChange: c.onChange, Reconcile: c.migrateLegacyPositions, OnLeave: c.syncAllPositions})
	return c
}

func (c *ReaderService) onEnter(in *device.Login) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.login = in
	c.follows, c.layers, c.docs = map[string]FollowState{}, map[string]meeting.LayerID{}, map[string]*documentLoad{}
	c.meetingSearch = nil
	c.searches, c.navigation, c.migrated = map[string]*documentSearch{}, map[string]*navigation{}, map[string]bool{}
}

// onChange follows the presenters, updates the layer subscriptions and reports the follow status to the session.
func (c *ReaderService) onChange(in *device.Login) {
	type place struct {
		id        string
		item      meeting.ItemID
		following bool
	}
	var told []place
	layers := map[string]meeting.LayerID{}
	c.mu.Lock()
	if c.login != in {
		c.mu.Unlock()
		return
	}
	v := c.device.SessionView()
	for id, m := range v.Meetings {
		f := c.updateFollowState(id)
		if at := agenda.LayerAt(f.Position()); c.layers[id] != at {
			c.layers[id], layers[id] = at, at
		}
		if in.IsDisplayed(id) && m.Current != "" && m.MaySee(v.Me.ID, m.Current) {
			told = append(told, place{id, m.Current, f.Following()})
		}
	}
	c.mu.Unlock()
	for id, sheet := range layers {
		in.Session.SubscribeLayer(id, sheet)
	}
	for _, p := range told {
		in.Session.SetFollowing(p.id, p.item, p.following)
	}
}

// updateFollowState refreshes and returns the user's follow state in a meeting. The caller holds c.mu.
func (c *ReaderService) updateFollowState(id string) FollowState {
	v := c.device.SessionView()
	m, ok := v.Meetings[id]
	if !ok {
		return c.follows[id]
	}
	f := c.follows[id].Update(m)
	f = f.ClampTo(maxAllowedPage(v, id, f.Position()))
	c.follows[id] = f
	return f
}

// CurrentPosition returns the page that the user is reading in a meeting.
func (c *ReaderService) CurrentPosition(id string) agenda.Position {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.updateFollowState(id).Position()
}

// navigate changes the reading position and records it in the history. The presented page is not recorded, because it
// has its own back button.
func (c *ReaderService) navigate(id string, step func(FollowState) FollowState) {
	c.mu.Lock()
	f := c.follows[id]
	from := f.Position()
	if f.Following() {
		from = agenda.Position{}
	}
	c.recordNavigation(id, from, step(f).Position())
	c.mu.Unlock()
	c.navigateWithoutHistory(id, step)
}

func (c *ReaderService) navigateWithoutHistory(id string, step func(FollowState) FollowState) {
	c.mu.Lock()
	c.follows[id] = step(c.follows[id])
	c.mu.Unlock()
	c.device.RefreshFeatures()
}
