package device

import (
	"context"
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// In a browser the only room is the server that served the page, and the sign-in is an HttpOnly cookie. The device
// remembers that the cookie exists, so a reloaded page is signed in immediately, even offline. The server's first
// response shows whether the sign-in is still valid.

// PageSignIn is a sign-in that the browser's start page made with the device's ID and key, while it was downloading the
// client. The device continues that session as if it had made the sign-in.
type PageSignIn struct {
	Person meeting.PersonID `json:"person"` // "" if there was no such sign-in
	// LastInput is when the person last used the page before its idle lock.
	LastInput time.Time `json:"last_input"`
	// PIN lets the idle lock be lifted offline. It is "" if the page was reloaded after the sign-in.
	PIN       string              `json:"pin"`
	PINResets []protocol.PINReset `json:"pin_resets"`
}

// enterHomeRoomOrStartSignIn enters the room that served the web page if the user is still signed in. Otherwise it
// starts the sign-in.
func (d *Device) enterHomeRoomOrStartSignIn() {
	d.mu.Lock()
	i := slices.IndexFunc(d.knownRooms, func(r knownRoom) bool {
		return r.Address == d.opt.HomeURL && r.UsesCookie && !r.SignOutPending && r.LastUser.ID != ""
	})

	var room knownRoom
	if i >= 0 {
		room = d.knownRooms[i]
	}

	ok := i >= 0 && d.pageSignIn.Person == ""
	d.mu.Unlock()
	if ok && room.SharedDevice {
		room.cacheKey, ok = d.cacheKeyOfTab(room)
	}

	if !ok {
		d.beginHomeSignIn()
		return
	}

	d.startLogin(room, nil)
}

// resumeCookieLogin enters the room that served the web page if the browser's cookie is valid, and reports whether it
// entered. If the user signed out while offline, it first sends that sign-out to the server. It returns an error if the server
// could not say whether the cookie is valid.
func (d *Device) resumeCookieLogin(
	ctx context.Context,
	target connectionTarget,
	server *session.Server,
	info protocol.RoomInfo,
) (resumed bool, err error) {
	d.mu.Lock()
	room, _ := d.findKnownRoom(info.Room, server.Fingerprint())
	page := d.pageSignIn
	d.mu.Unlock()

	if room.SignOutPending && page.Person == "" {
		if err := server.Send(ctx, protocol.SignOut.At().Call, nil); err != nil && session.CodeOf(err) != protocol.CodeSignInRequired {
			return false, nil // the next sign-in will replace the old one
		}
		room.SignOutPending = false
		d.clearSignIn(room)
		return false, nil
	}

	me, err := session.Fetch(ctx, server, protocol.GetMe.At())
	switch code := session.CodeOf(err); {
	case (code == session.CodeNetwork && !session.IsLocked(err)) || code == protocol.CodeUnavailable:
		return false, err
	case code != "", room.SignOutPending && me.ID != page.Person:
		return false, nil
	}

	if me.ID != room.LastUser.ID {
		room = knownRoom{SharedDevice: d.opt.SharedDevice}
	}

	room.ID = info.Room
	room.Name = info.Name
	room.Address = target.baseURL
	room.LastUser = me.Person
	room.SharedDevice = me.SharedDevice || (room.SharedDevice && me.ID != page.Person)

	if me.ID == page.Person {
		d.rememberUsage(room)
		d.continuePageSignIn(page, info.Profile.Policy().IdleLock > 0)
	}

	if room.SharedDevice {
		room.cacheKey = d.fetchCacheKey(ctx, server)
	}

	d.startLogin(room, server)
	return true, nil
}

func (d *Device) continuePageSignIn(page PageSignIn, hasIdleLock bool) {
	lock := &idleLock{LastInput: page.LastInput}
	if hasIdleLock && page.PIN != "" {
		lock.setPIN(page.PIN, page.LastInput)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.signIn.idleLock = lock
	d.pinResets = page.PINResets
}

// MayStorePicture reports whether a picture of a file's page may be kept outside the cache, which encrypts nothing on a personal
// device. until is the earliest time at which the idle lock can hide the screen, or zero if it never does.
func (d *Device) MayStorePicture(hash string) (until time.Time, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if d.login == nil ||
		d.login.Session == nil ||
		d.login.room.SharedDevice ||
		d.login.idle.Locked ||
		!d.login.Session.Files.MayExport(hash) {
		return until, false
	}

	if limit := d.view.Roster.Profile.Policy().ShortIdleLock; limit > 0 {
		until = d.login.idle.LastInput.Add(limit)
	}

	return until, true
}

// clearSignIn records that nobody is signed in to the room.
func (d *Device) clearSignIn(room knownRoom) {
	d.mu.Lock()
	defer d.mu.Unlock()
	room.Token = ""
	room.UsesCookie = false
	room.cacheKey = cacheKey{}
	d.rememberRoom(room)
}

// signedOutInOtherTab reports whether another browser tab signed this user out or signed in a different user. It also
// reports whether that tab learned that the device was reported lost. It reads both facts from the saved list of known
// rooms, which all tabs share.
func (d *Device) signedOutInOtherTab(room knownRoom) (signedOut, reportedLost bool) {
	if d.opt.HomeURL == "" {
		return false, false
	}

	d.store.ReloadRecords()
	d.mu.Lock()
	defer d.mu.Unlock()

	if now := loadKnownRooms(d.deviceCache); now != nil {
		d.knownRooms = now
	}

	r, ok := d.findKnownRoom(room.ID, room.ServerKeyFingerprint)
	signedOut = ok && (!r.UsesCookie || r.LastUser.ID != room.LastUser.ID)
	return signedOut, signedOut && r.ReportedLost && r.LastUser.ID == room.LastUser.ID
}

// markSignOutReceivedByServer records that the server has received the sign-out, unless someone signed in meanwhile.
func (d *Device) markSignOutReceivedByServer(room knownRoom) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if r, ok := d.findKnownRoom(room.ID, room.ServerKeyFingerprint); ok && r.SignOutPending {
		r.SignOutPending = false
		d.rememberRoom(r)
	}
}

// unsentRecordNames lists the user's cache records whose content has not reached the server. These are the outboxes
// (saved lists of unanswered commands) of all tabs, and the records that the UnsentRecords hooks return.
func (d *Device) unsentRecordNames(r knownRoom) []string {
	area := d.userCacheNamespace(r, r.LastUser.ID)
	area.ReloadRecords()

	names := slices.DeleteFunc(area.RecordNames(session.OutboxRecordName), func(name string) bool {
		outbox, ok := area.LoadRecord(name)
		return ok && !replica.HasUnacknowledgedCommands(outbox)
	})
	names = append(names, area.RecordNames(session.ActivityRecordPrefix)...) // signing out must not hide what was read offline
	for _, hooks := range d.hooks {
		if hooks.UnsentRecords != nil {
			names = append(names, hooks.UnsentRecords(area)...)
		}
	}

	return names
}
