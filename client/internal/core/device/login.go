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
func (d *Device) startLogin(room knownRoom, server *session.Server) {
	if server == nil {
		server = session.NewServer(room.Address, keypin.New(room.Key))
		server.SetToken(room.Token)
	}
	server.SetExpectedPerson(string(room.LastUser.ID))
	room.UsesCookie, room.SignOutPending, room.ReportedLost = d.opt.HomeURL != "", false, false
	if !slices.Contains(room.CachedUsers, room.LastUser.ID) {
		room.CachedUsers = append(slices.Clone(room.CachedUsers), room.LastUser.ID)
	}
	login := &Login{device: d, room: room, Area: d.userArea(room, room.LastUser.ID), displayed: map[string]bool{}, subscribed: map[string]bool{}}
	login.Context, login.cancel = context.WithCancel(d.ctx)
	d.enterMu.Lock()
	defer d.enterMu.Unlock()
	defer d.MarkChanged()
	if !d.canEnter() {
		login.cancel()
		return
	}
	for _, hooks := range d.hooks {
		if hooks.OnEnter != nil {
			hooks.OnEnter(login)
		}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.closed {
		login.cancel()
		return
	}
	d.signIn.cancelIfAny()
	d.signIn = signInState{}
	d.rememberRoom(room)
	d.login = login
	// Callbacks from the starting session block until d.mu is released.
	login.Session = session.Start(session.Options{
		Server: server, Me: room.LastUser, Area: login.Area, DeviceID: d.id, ClientVersion: d.opt.ClientVersion, Now: d.Now,
		OutboxName: d.outboxName, ClaimOutbox: claimOutbox,
		OnChange:   func() { d.onSessionChange(login) },
		OnRefused:  d.onRefused,
		OnDeferred: d.onDeferred,
	})
	d.view = login.Session.View()
	d.wg.Go(func() { d.requestPersistence(room.SharedDevice) })
}

// canEnter reports whether the device is open and nobody is signed in.
func (d *Device) canEnter() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return !d.closed && d.login == nil
}

// requestPersistence asks for persistent storage on a personal device, and warns once if the browser cannot store
// data.
func (d *Device) requestPersistence(sharedDevice bool) {
	if !sharedDevice {
		d.store.RequestPersistence()
	}
	d.mu.Lock()
	changed := d.opt.HomeURL != "" && !d.store.IsPersistent() && !d.warnedNoStorage
	d.warnedNoStorage = d.warnedNoStorage || changed
	d.mu.Unlock()
	if changed {
		d.PostNotice(Notice{ErrorCode: "not_kept_here"})
	}
}

// endLogin ends a login. Cached data is not deleted.
func (d *Device) endLogin(login *Login) {
	if login == nil {
		return
	}
	for _, hooks := range d.hooks {
		if hooks.OnLeave != nil {
			hooks.OnLeave(login)
		}
	}
	d.mu.Lock()
	if d.login == login {
		d.login = nil
		d.view = session.View{}
	}
	d.mu.Unlock()
	login.cancel()
	login.Session.Close()
}

// onSessionChange stores the session's latest view and runs the OnChange hooks.
func (d *Device) onSessionChange(login *Login) {
	d.mu.Lock()
	if d.login != login {
		d.mu.Unlock()
		return
	}
	d.view = login.Session.View()
	d.saveRoomAddresses(login)
	d.mu.Unlock()
	for _, hooks := range d.hooks {
		if hooks.OnChange != nil {
			hooks.OnChange(login)
		}
	}
	d.MarkChanged()
}

// RefreshFeatures runs the OnChange hooks as if the session had changed, e.g. after the user turns a page.
func (d *Device) RefreshFeatures() {
	if login := d.CurrentLogin(); login != nil {
		d.onSessionChange(login)
	}
}

func (d *Device) onRefused(r replica.RefusedCommand) {
	for _, hooks := range d.hooks {
		if hooks.OnRefused != nil && hooks.OnRefused(r) {
			return
		}
	}
	n := Notice{ErrorCode: UICode(r.Code)}
	if name, ok := protocol.ParseStream(r.Stream); ok {
		n.Meeting = name.Meeting
	}
	d.PostNotice(n)
}

// onDeferred shows a notice only if the server's storage is full, which needs human action. Other deferred commands
// are retried silently.
func (d *Device) onDeferred(code string) {
	if code == protocol.CodeStorageFull {
		d.PostNotice(Notice{ErrorCode: UICode(code)})
	}
}

// reconcile handles an ended sign-in, updates the meeting subscriptions and runs the Reconcile hooks.
func (d *Device) reconcile() {
	d.mu.Lock()
	login, v := d.login, d.view
	d.mu.Unlock()
	if login == nil {
		return
	}
	if v.ConnState == session.Ended && v.EndErr != nil && v.EndErr.Code == protocol.CodeSignInRequired {
		d.handleSignedOut(login, v.EndErr.WipeScope, v.EndErr.Detail == protocol.RemovedFromRoom)
		return
	}
	d.updateSubscriptions(login, v)
	for _, hooks := range d.hooks {
		if hooks.Reconcile != nil {
			hooks.Reconcile(login, v)
		}
	}
}

// handleSignedOut returns to the sign-in screen after the server ended the sign-in, and wipes data as instructed.
// Unsent commands survive unless the device was reported lost. If thisRoomOnly is set, the user was removed from this
// room only and stays signed in to the others.
func (d *Device) handleSignedOut(login *Login, wipeScope string, thisRoomOnly bool) {
	d.endLogin(login)
	room := login.room
	elsewhere, lost := d.signedOutInOtherTab(room)
	switch {
	case lost || wipeScope == protocol.WipeAll:
		_ = errors.Join(d.wipeAll(room), d.wipeSiblingRooms(room, login.Session.Server().Token()))
		room.ReportedLost = true
	case thisRoomOnly:
		_ = d.wipeSynced(room)
	case elsewhere || wipeScope != "": // wipe again, because this tab may have saved data since the other one did
		_ = errors.Join(d.wipeSynced(room), d.signOutOfSiblingRooms(login))
	}
	if !elsewhere {
		d.clearSignIn(room)
	}
	code := ErrorCode(ErrSignedOut)
	if room.ReportedLost {
		code = "reported_lost"
	}
	if wipeScope != "" {
		d.sendSignOut(login, room)
	}
	if d.opt.HomeURL != "" { // the home address may now serve another room or user
		d.beginSignIn(roomTarget{rowKey: d.opt.HomeURL, baseURL: d.opt.HomeURL, keyTrusted: true}, code)
		return
	}
	room.Token = ""
	d.beginSignIn(roomTarget{rowKey: roomKey(room.ID, room.Key), baseURL: login.Session.Server().BaseURL(), id: room.ID, pin: room.Key, keyTrusted: true, room: room}, code)
}

// maxBackgroundMeetings limits the subscriptions to meetings that no screen shows.
const maxBackgroundMeetings = 12

// A meeting is subscribed in the background from subscribeBeforeStart before its start, because documents are sent out
// several working days ahead, until subscribeAfterStart after it.
const (
	subscribeBeforeStart = 14 * 24 * time.Hour
	subscribeAfterStart  = 48 * time.Hour
)

func (d *Device) updateSubscriptions(login *Login, v session.View) {
	held := login.Session.CachedMeetingPhases()
	d.mu.Lock()
	want := maps.Clone(login.displayed)
	for _, id := range backgroundMeetings(v, held, v.Now(d.Now())) {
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
	d.mu.Unlock()
	if len(open) > 0 {
		login.Session.SubscribeMeetings(open...)
	}
	for _, id := range end {
		login.Session.UnsubscribeMeeting(id)
	}
}

// backgroundMeetings lists the meetings to subscribe to even if no screen shows them: those in progress or starting
// soon, and those with stale cached state, so that revoked content is deleted.
func backgroundMeetings(v session.View, cachedPhases map[string]meeting.Phase, now time.Time) []string {
	var run, next, old []string
	// The list is sorted latest first, but the earliest meeting has priority.
	for _, m := range slices.Backward(v.MeetingList) {
		phase := meeting.Phase(m.Phase)
		begins := m.Starts.Sub(now)
		near := begins < subscribeBeforeStart && begins > -subscribeAfterStart
		have, here := cachedPhases[m.ID]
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
func (d *Device) OpenMeeting(meetingID string) {
	d.mu.Lock()
	login := d.login
	if login == nil {
		d.mu.Unlock()
		return
	}
	login.displayed[meetingID] = true
	login.subscribed[meetingID] = true
	d.mu.Unlock()
	login.Session.SubscribeMeetings(meetingID)
}

// LeaveMeeting marks a meeting as no longer shown. It stays subscribed if it is in progress or starts soon, so that
// its documents arrive in time.
func (d *Device) LeaveMeeting(meetingID string) {
	d.mu.Lock()
	if d.login != nil {
		delete(d.login.displayed, meetingID)
	}
	d.mu.Unlock()
	d.MarkChanged()
}

// IsDisplayed reports whether a screen shows the meeting.
func (login *Login) IsDisplayed(meetingID string) bool {
	login.device.mu.Lock()
	defer login.device.mu.Unlock()
	return login.displayed[meetingID]
}
