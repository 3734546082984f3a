package device

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// startLogin starts a session for the room's signed-in user. If server is nil, it creates a new HTTP client for the
// room.
func (d *Device) startLogin(room knownRoom, server *session.Server) {
	if server == nil {
		server = session.NewServer(room.Address, keypin.New(room.ServerKeyFingerprint))
		server.SetToken(room.Token)
	}

	server.SetExpectedPerson(string(room.LastUser.ID))
	room.UsesCookie = d.opt.HomeURL != ""
	room.SignOutPending = false
	room.ReportedLost = false

	if !slices.Contains(room.CachedUsers, room.LastUser.ID) {
		room.CachedUsers = append(slices.Clone(room.CachedUsers), room.LastUser.ID)
	}

	login := &Login{device: d, room: room, displayedMeetings: map[string]bool{}, subscribedMeetings: map[string]bool{}}
	login.Context, login.cancel = context.WithCancel(d.ctx)
	d.loginStartMu.Lock()
	defer d.loginStartMu.Unlock()
	defer d.MarkChanged()

	if !d.canStartLogin() {
		login.cancel()
		return
	}

	login.UserCache = d.openUserCache(room)
	login.loadIdleLock()
	for _, hooks := range d.hooks {
		if hooks.OnLoginStart != nil {
			hooks.OnLoginStart(login)
		}
	}

	d.mu.Lock()
	defer d.mu.Unlock()

	if d.closed {
		login.cancel()
		return
	}

	if fresh := d.signIn.idleLock; fresh != nil && server == d.signIn.server {
		login.idle = *fresh
		login.saveIdleLock()
	}

	d.signIn.cancelPendingRequest()
	d.signIn = signInState{}
	d.pageSignIn = PageSignIn{}
	d.rememberRoom(room)
	d.login = login

	// The new session may call its callbacks right away. These callbacks block until this function releases d.mu.
	login.Session = session.Start(session.Options{
		Server:            server,
		Me:                room.LastUser,
		UserCache:         login.UserCache,
		DeviceID:          d.id,
		ClientVersion:     d.opt.ClientVersion,
		Now:               d.Now,
		WindowSize:        d.opt.WindowSize,
		PDFEngine:         d.opt.PDFEngine,
		OutboxName:        d.outboxName,
		ClaimOutbox:       claimOutbox,
		OnChange:          func() { d.onSessionChange(login) },
		OnCommandRefused:  d.onCommandRefused,
		OnCommandDeferred: d.onCommandDeferred,
		DeletePicture:     d.opt.DeletePicture,
	})

	d.view = login.Session.View()
	d.wg.Go(func() { d.requestPersistentStorage(room.SharedDevice) })
}

// canStartLogin reports whether the device is open and nobody is signed in.
func (d *Device) canStartLogin() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return !d.closed && d.login == nil
}

// requestPersistentStorage asks for persistent storage on a personal device, and warns once if the browser cannot
// store data.
func (d *Device) requestPersistentStorage(sharedDevice bool) {
	if !sharedDevice {
		d.store.RequestPersistence()
	}

	d.mu.Lock()
	changed := d.opt.HomeURL != "" && !d.store.IsPersistent() && !d.warnedNoStorage
	d.warnedNoStorage = d.warnedNoStorage || changed
	d.mu.Unlock()

	if changed {
		d.PostNotice(UserNotice{ErrorCode: "not_kept_here"})
	}
}

// endLogin ends the signed-in user's session in the current room. It does not delete cached data.
func (d *Device) endLogin(login *Login) {
	if login == nil {
		return
	}

	for _, hooks := range d.hooks {
		if hooks.OnLoginEnd != nil {
			hooks.OnLoginEnd(login)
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

func (d *Device) onCommandRefused(r replica.RefusedCommand) {
	for _, hooks := range d.hooks {
		if hooks.OnCommandRefused != nil && hooks.OnCommandRefused(r) {
			return
		}
	}

	n := UserNotice{ErrorCode: TranslatableErrorCode(r.Code)}
	if name, ok := protocol.ParseStream(r.Stream); ok {
		n.Meeting = name.Meeting
	}

	d.PostNotice(n)
}

// onCommandDeferred handles a command that the server cannot execute yet. It shows a notice only if the cause is full
// storage on the server, because a person must fix that. For any other cause, the command is retried without a notice.
func (d *Device) onCommandDeferred(code string) {
	if code == protocol.CodeStorageFull {
		d.PostNotice(UserNotice{ErrorCode: TranslatableErrorCode(code)})
	}
}

// subscribeWindowAfterOfficialStep is how long the device subscribes to a meeting in the background after one of its
// official documents was submitted, approved or issued, so that the user can read the document offline.
const subscribeWindowAfterOfficialStep = 14 * 24 * time.Hour

// updateSubscriptionsAndRunHooks handles an ended sign-in, updates the meeting subscriptions and runs the Reconcile
// hooks.
func (d *Device) updateSubscriptionsAndRunHooks() {
	d.mu.Lock()
	login := d.login
	v := d.view
	d.mu.Unlock()

	if login == nil {
		return
	}

	if v.ConnState == session.ConnEnded && v.EndErr != nil && v.EndErr.Code == protocol.CodeSignInRequired {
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

// handleSignedOut returns to the sign-in screen after the server has ended the sign-in. wipeScope selects which cached
// data is deleted; unsent commands are kept unless the device was reported lost. If thisRoomOnly is set, the user was
// removed only from this room and stays signed in to the server's other rooms.
func (d *Device) handleSignedOut(login *Login, wipeScope string, thisRoomOnly bool) {
	d.endLogin(login)
	d.saveTabKey(nil)

	room := login.room
	elsewhere, lost := d.signedOutInOtherTab(room)
	switch {
	case lost || wipeScope == protocol.WipeModeAll:
		_ = errors.Join(d.wipeAllRoomData(room), d.wipeSiblingRooms(room, login.Session.Server().Token()))
		room.ReportedLost = true
	case thisRoomOnly:
		_ = d.wipeAllButUnsentData(room)
	case elsewhere || wipeScope != "": // wipe again, because this tab may have saved data since the other one did
		_ = errors.Join(d.wipeAllButUnsentData(room), d.signOutOfSiblingRooms(login))
	}

	if !elsewhere {
		d.clearSignIn(room)
	}

	if wipeScope == "" {
		d.mu.Lock()
		d.keyOfEndedSignIn = room.cacheKey
		d.mu.Unlock()
	}

	code := ErrorCode(ErrSignedOut)
	if room.ReportedLost {
		code = "reported_lost"
	}
	if wipeScope != "" {
		d.sendSignOut(login, room)
	}

	if d.opt.HomeURL != "" { // the home address may now serve another room or user
		d.beginSignIn(connectionTarget{rowKey: d.opt.HomeURL, baseURL: d.opt.HomeURL, keyTrusted: true}, code)
		return
	}

	room.Token = ""
	d.beginSignIn(connectionTarget{
		rowKey:         roomRowKey(room.ID, room.ServerKeyFingerprint),
		baseURL:        login.Session.Server().BaseURL(),
		id:             room.ID,
		keyFingerprint: room.ServerKeyFingerprint,
		keyTrusted:     true,
		room:           room,
	}, code)
}

// maxBackgroundMeetings limits the subscriptions to meetings that no screen shows.
const maxBackgroundMeetings = 12

// These constants define the period in which the device subscribes to a meeting in the background. The period begins
// subscribeWindowBeforeMeeting before the meeting's start and ends subscribeWindowAfterMeetingStart after the start. It
// begins early because documents are distributed several working days before a meeting.
const (
	subscribeWindowBeforeMeeting     = 14 * 24 * time.Hour
	subscribeWindowAfterMeetingStart = 48 * time.Hour
)

func (d *Device) updateSubscriptions(login *Login, v session.View) {
	held := login.Session.CachedMeetingPhases()
	d.mu.Lock()

	want := maps.Clone(login.displayedMeetings)
	for _, id := range selectBackgroundMeetingIDs(v, held, v.Now(d.Now())) {
		want[id] = true
	}

	var open, end []string
	for id := range want {
		if !login.subscribedMeetings[id] {
			open = append(open, id)
		}
	}

	for id := range login.subscribedMeetings {
		if !want[id] {
			end = append(end, id)
		}
	}

	login.subscribedMeetings = want
	d.mu.Unlock()
	if len(open) > 0 {
		login.Session.SubscribeMeetings(open...)
	}

	for _, id := range end {
		login.Session.UnsubscribeMeeting(id)
	}
}

// selectBackgroundMeetingIDs lists the meetings to subscribe to even if no screen shows them: the meetings that are in
// progress, start soon or have a new official document, and the consultations that wait for approval or answers. It
// also lists meetings whose cached state is out of date.
// Subscribing updates that state, and the device then deletes content that the user may no longer read.
func selectBackgroundMeetingIDs(v session.View, cachedPhases map[string]meeting.Phase, now time.Time) []string {
	var run, next, old, official []string
	consider := func(m *protocol.MeetingSummary) {
		phase := meeting.Phase(m.Phase)
		begins := m.Starts.Sub(now)

		near := begins < subscribeWindowBeforeMeeting && begins > -subscribeWindowAfterMeetingStart
		have, here := cachedPhases[m.ID]
		switch {
		case phase == meeting.Open || phase == meeting.Paused:
			run = append(run, m.ID)
		case near && (phase == meeting.Published || phase == meeting.Adjourned),
			m.Consultation.Stage == string(meeting.StageSubmitted), m.Consultation.Stage == string(meeting.StageOpen):
			next = append(next, m.ID)
		case here && have != phase:
			old = append(old, m.ID)
		case !m.OfficialAt.IsZero() && now.Sub(m.OfficialAt) < subscribeWindowAfterOfficialStep:
			official = slices.Insert(official, 0, m.ID) // latest first
		}
	}

	// The lists are sorted by start time, latest first. Meetings that start earlier are selected first.
	for i := len(v.List.Meetings) - 1; i >= 0; i-- {
		consider(&v.List.Meetings[i])
	}

	for i := len(v.List.NonMeetings) - 1; i >= 0; i-- {
		if m := &v.List.NonMeetings[i]; m.Purpose == string(meeting.ForOpinions) {
			consider(m)
		}
	}

	out := slices.Concat(run, old, next, official) // out-of-date meetings need only a short subscription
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

	login.displayedMeetings[meetingID] = true
	login.subscribedMeetings[meetingID] = true
	d.mu.Unlock()
	login.Session.SubscribeMeetings(meetingID)
}

// LeaveMeeting records that no screen shows the meeting any more. The device stays subscribed to a meeting that is in
// progress or starts soon, so that the meeting's documents are downloaded in time.
func (d *Device) LeaveMeeting(meetingID string) {
	d.mu.Lock()
	if d.login != nil {
		delete(d.login.displayedMeetings, meetingID)
	}
	d.mu.Unlock()
	d.MarkChanged()
}

// IsMeetingDisplayed reports whether a screen shows the meeting.
func (login *Login) IsMeetingDisplayed(meetingID string) bool {
	login.device.mu.Lock()
	defer login.device.mu.Unlock()
	return login.displayedMeetings[meetingID]
}
