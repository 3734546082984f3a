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

// resumeHome enters the home room directly if the user is still signed in, and starts the sign-in otherwise.
func (c *Device) resumeHome() {
	c.mu.Lock()
	i := slices.IndexFunc(c.rooms, func(r knownRoom) bool {
		return r.Address == c.opt.HomeURL && r.Cookie && !r.SignOutPending && r.Person.ID != "" && (!r.Shared || c.opt.Resumed)
	})
	var room knownRoom
	if i >= 0 {
		room = c.rooms[i]
	}
	c.mu.Unlock()
	if i < 0 {
		c.beginHomeSignIn()
		return
	}
	c.startLogin(room, nil)
}

// resumeCookieLogin enters the home room if the browser's cookie is valid and reports whether it did. It first
// completes a sign-out that was made offline.
func (c *Device) resumeCookieLogin(ctx context.Context, t roomTarget, server *session.Server, info protocol.RoomInfo) (login bool) {
	c.mu.Lock()
	room, _ := c.findKnownRoom(info.Room, server.Fingerprint())
	c.mu.Unlock()
	if room.SignOutPending {
		if err := server.SignOut(ctx); err != nil && session.CodeOf(err) != protocol.CodeSignIn {
			return false // the next sign-in will replace the old one
		}
		room.SignOutPending = false
		c.clearSignIn(room)
		return false
	}
	me, err := server.Me(ctx)
	if err != nil {
		return false
	}
	if me.ID != room.Person.ID {
		room = knownRoom{Shared: c.opt.Shared}
	}
	room.ID, room.Name, room.Address, room.Person = info.Room, info.Name, t.base, me
	c.startLogin(room, server)
	return true
}

// clearSignIn records that nobody is signed in to the room.
func (c *Device) clearSignIn(room knownRoom) {
	c.mu.Lock()
	defer c.mu.Unlock()
	room.Token, room.Cookie = "", false
	c.remember(room)
}

// signedOutInOtherTab reports whether another tab signed this user out or signed in someone else, and whether that tab
// learned that the device is lost. Tabs share the list of known rooms.
func (c *Device) signedOutInOtherTab(room knownRoom) (left, lost bool) {
	if c.opt.HomeURL == "" {
		return false, false
	}
	c.store.Refresh()
	c.mu.Lock()
	defer c.mu.Unlock()
	if now := loadKnownRooms(c.deviceArea); now != nil {
		c.rooms = now
	}
	r, ok := c.findKnownRoom(room.ID, room.Key)
	left = ok && (!r.Cookie || r.Person.ID != room.Person.ID)
	return left, left && r.Lost && r.Person.ID == room.Person.ID
}

// confirmSignOut records that the server has received the sign-out, unless someone signed in meanwhile.
func (c *Device) confirmSignOut(room knownRoom) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if r, ok := c.findKnownRoom(room.ID, room.Key); ok && r.SignOutPending {
		r.SignOutPending = false
		c.remember(r)
	}
}

// unsentRecords lists the user's records that exist only on this device: the outboxes of all tabs with unanswered
// commands, and the records that features name.
func (c *Device) unsentRecords(r knownRoom) []string {
	area := c.userArea(r, r.Person.ID)
	area.Refresh()
	names := slices.DeleteFunc(area.Records(session.RecordOutbox), func(name string) bool {
		outbox, ok := area.Load(name)
		return ok && !replica.HasUnacknowledged(outbox)
	})
	for _, p := range c.hooks {
		if p.UnsentRecords != nil {
			names = append(names, p.UnsentRecords(area)...)
		}
	}
	return names
}
