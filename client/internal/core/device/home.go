package device

import (
	"context"
	"slices"

	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// In a browser the only room is the server that served the page, and the sign-in is an HttpOnly cookie. The device
// remembers that the cookie exists, so a reloaded page is signed in immediately, even offline. The server's first
// response shows whether the sign-in is still valid.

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
	d.mu.Unlock()
	ok := i >= 0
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
// entered. If the user signed out while offline, it first sends that sign-out to the server.
func (d *Device) resumeCookieLogin(ctx context.Context, target connectionTarget, server *session.Server, info protocol.RoomInfo) (resumed bool) {
	d.mu.Lock()
	room, _ := d.findKnownRoom(info.Room, server.Fingerprint())
	d.mu.Unlock()
	if room.SignOutPending {
		if err := server.Send(ctx, protocol.SignOut.At().Call, nil); err != nil && session.CodeOf(err) != protocol.CodeSignInRequired {
			return false // the next sign-in will replace the old one
		}
		room.SignOutPending = false
		d.clearSignIn(room)
		return false
	}
	me, err := session.Fetch(ctx, server, protocol.GetMe.At())
	if err != nil {
		return false
	}
	if me.ID != room.LastUser.ID {
		room = knownRoom{SharedDevice: d.opt.SharedDevice}
	}
	room.ID, room.Name, room.Address, room.LastUser = info.Room, info.Name, target.baseURL, me
	if room.SharedDevice {
		room.cacheKey = d.fetchCacheKey(ctx, server)
	}
	d.startLogin(room, server)
	return true
}

// clearSignIn records that nobody is signed in to the room.
func (d *Device) clearSignIn(room knownRoom) {
	d.mu.Lock()
	defer d.mu.Unlock()
	room.Token, room.UsesCookie, room.cacheKey = "", false, cacheKey{}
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
