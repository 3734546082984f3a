package device

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// startLogin starts a session for the room's signed-in user. If server is nil, it creates a client.
func (c *Device) startLogin(room knownRoom, server *session.Server) {
	if server == nil {
		server = session.NewServer(room.Address, keypin.New(room.Key))
		server.SetToken(room.Token)
	}
	server.SetExpectedPerson(string(room.Person.ID))
	room.Cookie, room.SignOutPending, room.Lost = c.opt.HomeURL != "", false, false
	if !slices.Contains(room.People, room.Person.ID) {
		room.People = append(slices.Clone(room.People), room.Person.ID)
	}
	login := &Login{device: c, room: room, Area: c.userArea(room, room.Person.ID), displayed: map[string]bool{}, subscribed: map[string]bool{}}
	login.Context, login.cancel = context.WithCancel(c.ctx)
	c.enterMu.Lock()
	defer c.enterMu.Unlock()
	defer c.MarkChanged()
	if !c.canEnter() {
		login.cancel()
		return
	}
	for _, p := range c.hooks {
		if p.OnEnter != nil {
			p.OnEnter(login)
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		login.cancel()
		return
	}
	c.signIn.cancelIfAny()
	c.signIn = signInState{}
	c.remember(room)
	c.login = login
	// Callbacks from the starting session block until c.mu is released.
	login.Session = session.Start(session.Options{
		Server: server, Me: room.Person, Area: login.Area, Client: c.id, Program: c.opt.Program, Now: c.Now,
		Outbox: c.outbox, Claim: claimOutbox,
		OnChange:   func() { c.onSessionChange(login) },
		OnRefused:  c.onRefused,
		OnDeferred: c.onDeferred,
	})
	c.view = login.Session.View()
	c.wg.Go(func() { c.requestPersistence(room.Shared) })
}

// canEnter reports whether the device is open and nobody is signed in.
func (c *Device) canEnter() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.closed && c.login == nil
}

// requestPersistence asks for persistent storage on a personal device, and warns once if the browser cannot store
// data.
func (c *Device) requestPersistence(shared bool) {
	if !shared {
		c.store.RequestPersistence()
	}
	c.mu.Lock()
	changed := c.opt.HomeURL != "" && !c.store.IsPersistent() && !c.warnedNoStorage
	c.warnedNoStorage = c.warnedNoStorage || changed
	c.mu.Unlock()
	if changed {
		c.PostNotice(Notice{Code: "not_kept_here"})
	}
}

// leave ends a login. Cached data is not deleted.
func (c *Device) leave(login *Login) {
	if login == nil {
		return
	}
	for _, p := range c.hooks {
		if p.OnLeave != nil {
			p.OnLeave(login)
		}
	}
	c.mu.Lock()
	if c.login == login {
		c.login = nil
		c.view = session.View{}
	}
	c.mu.Unlock()
	login.cancel()
	login.Session.Close()
}

// onSessionChange stores the session's latest view and runs the OnChange hooks.
func (c *Device) onSessionChange(login *Login) {
	c.mu.Lock()
	if c.login != login {
		c.mu.Unlock()
		return
	}
	c.view = login.Session.View()
	c.saveRoomAddresses(login)
	c.mu.Unlock()
	for _, p := range c.hooks {
		if p.OnChange != nil {
			p.OnChange(login)
		}
	}
	c.MarkChanged()
}

// RefreshFeatures runs the OnChange hooks as if the session had changed, e.g. after the user turns a page.
func (c *Device) RefreshFeatures() {
	if login := c.CurrentLogin(); login != nil {
		c.onSessionChange(login)
	}
}

func (c *Device) onRefused(r replica.Refused) {
	for _, p := range c.hooks {
		if p.OnRefused != nil && p.OnRefused(r) {
			return
		}
	}
	n := Notice{Code: UICode(r.Code)}
	if name, ok := protocol.ParseStream(r.Stream); ok {
		n.Meeting = name.Meeting
	}
	c.PostNotice(n)
}

// onDeferred shows a notice only if the server's storage is full, which needs human action. Other deferred commands
// are retried silently.
func (c *Device) onDeferred(code string) {
	if code == protocol.CodeStorageFull {
		c.PostNotice(Notice{Code: UICode(code)})
	}
}

// reconcile handles an ended sign-in, updates the meeting subscriptions and runs the Reconcile hooks.
func (c *Device) reconcile() {
	c.mu.Lock()
	login, v := c.login, c.view
	c.mu.Unlock()
	if login == nil {
		return
	}
	if v.ConnState == session.Ended && v.EndErr != nil && v.EndErr.Code == protocol.CodeSignIn {
		c.handleSignedOut(login, v.EndErr.Wipe, v.EndErr.Detail == protocol.RemovedFromRoom)
		return
	}
	c.updateSubscriptions(login, v)
	for _, p := range c.hooks {
		if p.Reconcile != nil {
			p.Reconcile(login, v)
		}
	}
}

// handleSignedOut returns to the sign-in screen after the server ended the sign-in, and wipes data as instructed.
// Unsent commands survive unless the device was reported lost. If here is set, the user was removed from this room
// only and stays signed in to the others.
func (c *Device) handleSignedOut(login *Login, wipe string, here bool) {
	c.leave(login)
	room := login.room
	elsewhere, lost := c.signedOutInOtherTab(room)
	switch {
	case lost || wipe == protocol.WipeAll:
		_ = errors.Join(c.wipeAll(room), c.wipeSiblingRooms(room, login.Session.Server().Token()))
		room.Lost = true
	case here:
		_ = c.wipeSynced(room)
	case elsewhere || wipe != "": // wipe again, because this tab may have saved data since the other one did
		_ = errors.Join(c.wipeSynced(room), c.signOutOfSiblingRooms(login))
	}
	if !elsewhere {
		c.clearSignIn(room)
	}
	why := ErrorCode(&session.Error{Code: protocol.CodeSignIn})
	if room.Lost {
		why = "reported_lost"
	}
	if wipe != "" {
		c.sendSignOut(login, room)
	}
	if c.opt.HomeURL != "" { // the home address may now serve another room or user
		c.beginSignIn(roomTarget{key: c.opt.HomeURL, base: c.opt.HomeURL, keyTrusted: true}, why)
		return
	}
	room.Token = ""
	c.beginSignIn(roomTarget{key: roomKey(room.ID, room.Key), base: login.Session.Server().BaseURL(), id: room.ID, pin: room.Key, keyTrusted: true, room: room}, why)
}

// maxBackgroundMeetings limits the subscriptions to meetings that no screen shows.
const maxBackgroundMeetings = 12

// A meeting is subscribed in the background from subscribeBeforeStart before its start, because documents are sent out
// several working days ahead, until subscribeAfterStart after it.
const (
	subscribeBeforeStart = 14 * 24 * time.Hour
	subscribeAfterStart  = 48 * time.Hour
)

func (c *Device) updateSubscriptions(login *Login, v session.View) {
	held := login.Session.CachedMeetingPhases()
	c.mu.Lock()
	want := maps.Clone(login.displayed)
	for _, id := range backgroundMeetings(v, held, v.Now(c.Now())) {
		want[id] = true
	}
	var open, end []string
	for id := range want {
		if !login.subscribed[id] {
			open = append(open, id)
		}
	}
	for id := range login.subscribed {
		if !want[id] {
			end = append(end, id)
		}
	}
	login.subscribed = want
	c.mu.Unlock()
	if len(open) > 0 {
		login.Session.SubscribeMeetings(open...)
	}
	for _, id := range end {
		login.Session.UnsubscribeMeeting(id)
	}
}

// backgroundMeetings lists the meetings to subscribe to even if no screen shows them: those in progress or starting
// soon, and those with stale cached state, so that revoked content is deleted.
func backgroundMeetings(v session.View, held map[string]meeting.Phase, now time.Time) []string {
	var run, next, old []string
	// The list is sorted latest first, but the earliest meeting has priority.
	for _, m := range slices.Backward(v.List) {
		phase := meeting.Phase(m.Phase)
		begins := m.Starts.Sub(now)
		near := begins < subscribeBeforeStart && begins > -subscribeAfterStart
		have, here := held[m.ID]
		switch {
		case phase == meeting.Open || phase == meeting.Paused:
			run = append(run, m.ID)
		case near && (phase == meeting.Published || phase == meeting.Adjourned):
			next = append(next, m.ID)
		case here && have != phase:
			old = append(old, m.ID)
		}
	}
	out := slices.Concat(run, old, next) // stale ones are refreshed quickly
	return out[:min(len(out), maxBackgroundMeetings)]
}

// OpenMeeting subscribes to a meeting and starts downloading its documents. It is idempotent.
func (c *Device) OpenMeeting(id string) {
	c.mu.Lock()
	login := c.login
	if login == nil {
		c.mu.Unlock()
		return
	}
	login.displayed[id] = true
	login.subscribed[id] = true
	c.mu.Unlock()
	login.Session.SubscribeMeetings(id)
}

// LeaveMeeting marks a meeting as no longer shown. It stays subscribed if it is in progress or starts soon, so that
// its documents arrive in time.
func (c *Device) LeaveMeeting(id string) {
	c.mu.Lock()
	if c.login != nil {
		delete(c.login.displayed, id)
	}
	c.mu.Unlock()
	c.MarkChanged()
}

// IsDisplayed reports whether a screen shows the meeting.
func (login *Login) IsDisplayed(id string) bool {
	login.device.mu.Lock()
	defer login.device.mu.Unlock()
	return login.displayed[id]
}
