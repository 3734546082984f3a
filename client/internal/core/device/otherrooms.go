package device

import (
	"context"
	"errors"
	"net"
	"net/url"
	"strconv"

	"phonghop/client/internal/core/session"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// The rooms of one installation share a host, each on its own port. One sign-in is valid for all of them, so switching
// rooms needs no PIN.

// SwitchRoom goes to a meeting in another room. done is called once, on any goroutine. In a browser it opens the other
// room's page instead.
func (d *Device) SwitchRoom(target protocol.OtherRoom, meetingID string, done func(error)) {
	login := d.CurrentLogin()
	if login == nil {
		done(ErrSignedOut)
		return
	}
	d.Go(func() { done(d.switchRoom(login, target, meetingID)) })
}

func (d *Device) switchRoom(login *Login, target protocol.OtherRoom, meetingID string) error {
	from := login.Session.Server()
	base, err := withPort(from.BaseURL(), target.Port)
	if target.Host != "" {
		base = "https://" + net.JoinHostPort(target.Host, strconv.Itoa(int(target.HostPort)))
	}

	key, bad := keypin.Parse(target.Fingerprint)
	if err := errors.Join(err, bad); err != nil {
		return &session.Error{Code: session.CodeBadResponse, Err: err}
	}

	if d.opt.OpenRoomPage != nil {
		if d.SessionView().ConnState.IsDisconnected() { // the browser would replace the list with its own error page
			return &session.Error{Code: session.CodeNetwork}
		}
		d.opt.OpenRoomPage(base, meetingID, login.room.SharedDevice)
		return nil
	}

	server := session.NewServer(base, keypin.New(key))
	server.SetToken(from.Token())
	d.mu.Lock()
	room, _ := d.findKnownRoom(target.ID, key)
	d.mu.Unlock()
	room.ID = target.ID
	room.Name = target.Name
	room.Address = base
	room.ServerKeyFingerprint = key
	room.Token = from.Token()
	room.SharedDevice = login.room.SharedDevice
	room.cacheKey = login.room.cacheKey

	// A meeting that is already cached can be opened even if the target room is unreachable.
	if me := login.room.LastUser.ID; room.LastUser.ID != me || !session.IsMeetingCached(d.userCacheNamespace(room, me), meetingID) {
		ctx, cancel := context.WithTimeout(login.Context, probeTimeout)
		defer cancel()
		me, err := session.Fetch(ctx, server, protocol.GetMe.At())
		room.LastUser = me.Person
		if session.IsLocked(err) { // that room asks for the PIN
			room.LastUser = login.room.LastUser.WithRoles()
		} else if err != nil {
			return err
		}
	}

	return d.replaceLogin(login, room, server)
}

// replaceLogin leaves one room and enters another without showing the screens in between.
func (d *Device) replaceLogin(login *Login, room knownRoom, server *session.Server) error {
	d.mu.Lock()
	if d.login != login || d.closed {
		d.mu.Unlock()
		return context.Canceled
	}

	d.switchingRooms = true
	d.mu.Unlock()
	d.endLogin(login)
	d.startLogin(room, server)
	d.mu.Lock()
	d.switchingRooms = false
	d.mu.Unlock()
	d.MarkChanged()

	return nil
}

// withPort returns baseURL with its port replaced.
func withPort(baseURL string, port uint16) (string, error) {
	u, err := url.Parse(baseURL)
	if err != nil {
		return "", err
	}
	return u.Scheme + "://" + net.JoinHostPort(u.Hostname(), strconv.Itoa(int(port))), nil
}

// signOutOfSiblingRooms signs the user out of the other rooms that use the current room's sign-in. It clears their
// saved tokens and deletes their cached data, except records that have not been sent to the server.
func (d *Device) signOutOfSiblingRooms(login *Login) (err error) {
	token := login.Session.Server().Token()
	d.mu.Lock()

	var others []knownRoom
	for i, r := range d.knownRooms {
		if token != "" && r.Token == token && !isSameRoom(r, login.room.ID, login.room.ServerKeyFingerprint) {
			others = append(others, r)
			d.knownRooms[i].Token = ""
		}
	}

	if len(others) > 0 {
		d.saveRooms()
	}
	d.mu.Unlock()

	for _, r := range others {
		err = errors.Join(err, d.wipeAllButUnsentData(r))
	}

	return err
}

// wipeSiblingRooms deletes all the user's data for the server's other rooms, after the device was reported lost. It
// selects each known room whose token or host equals that of the given room. Both values are compared, because either
// one may have changed since a room was saved.
func (d *Device) wipeSiblingRooms(room knownRoom, token string) (err error) {
	d.mu.Lock()
	var others []knownRoom
	for i, r := range d.knownRooms {
		near := (token != "" && r.Token == token) || hostOf(r.Address) == hostOf(room.Address)
		if !near || isSameRoom(r, room.ID, room.ServerKeyFingerprint) {
			continue
		}
		others = append(others, r)
		if r.LastUser.ID == room.LastUser.ID {
			d.knownRooms[i].Token = ""
		}
	}

	if len(others) > 0 {
		d.saveRooms()
	}
	d.mu.Unlock()

	for _, r := range others {
		err = errors.Join(err, d.userCacheNamespace(r, room.LastUser.ID).DeleteAllExcept())
	}

	return err
}

// hostOf returns the host of a URL, or baseURL itself if it has none.
func hostOf(baseURL string) string {
	if u, err := url.Parse(baseURL); err == nil && u.Hostname() != "" {
		return u.Hostname()
	}
	return baseURL
}

// wipeAllButUnsentData deletes the user's cached data of a room, except unsent records.
func (d *Device) wipeAllButUnsentData(r knownRoom) error {
	return d.userCacheNamespace(r, r.LastUser.ID).DeleteAllExcept(d.unsentRecordNames(r)...)
}

// wipeAllRoomData deletes the user's cached data of a room, including unsent records.
func (d *Device) wipeAllRoomData(r knownRoom) error {
	return d.userCacheNamespace(r, r.LastUser.ID).DeleteAllExcept()
}
