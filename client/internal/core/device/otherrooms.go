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
func (d *Device) SwitchRoom(to protocol.OtherRoom, meeting string, done func(error)) {
	login := d.CurrentLogin()
	if login == nil {
		done(ErrSignedOut)
		return
	}
	d.Go(func() { done(d.switchRoom(login, to, meeting)) })
}

func (d *Device) switchRoom(login *Login, to protocol.OtherRoom, meeting string) error {
	from := login.Session.Server()
	base, err := withPort(from.BaseURL(), to.Port)
	if to.Host != "" {
		base = "https://" + net.JoinHostPort(to.Host, strconv.Itoa(int(to.HostPort)))
	}
	key, bad := keypin.Parse(to.Fingerprint)
	if err := errors.Join(err, bad); err != nil {
		return &session.Error{Code: session.CodeBadResponse, Err: err}
	}
	if d.opt.OpenRoomPage != nil {
		if d.SessionView().ConnState != session.Live { // the browser would replace the list with its own error page
			return &session.Error{Code: session.CodeNetwork}
		}
		d.opt.OpenRoomPage(base, meeting, login.room.Shared)
		return nil
	}
	server := session.NewServer(base, keypin.New(key))
	server.SetToken(from.Token())
	d.mu.Lock()
	room, _ := d.findKnownRoom(to.ID, key)
	d.mu.Unlock()
	room.ID, room.Name, room.Address, room.Key = to.ID, to.Name, base, key
	room.Token, room.Shared = from.Token(), login.room.Shared
	// A cached meeting can be opened offline.
	if me := login.room.Person.ID; room.Person.ID != me || !session.IsMeetingCached(d.userArea(room, me), meeting) {
		ctx, cancel := context.WithTimeout(login.Context, probeTimeout)
		defer cancel()
		if room.Person, err = server.Me(ctx); err != nil {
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
	d.leave(login)
	d.startLogin(room, server)
	d.mu.Lock()
	d.switchingRooms = false
	d.mu.Unlock()
	d.MarkChanged()
	return nil
}

// withPort returns base with its port replaced.
func withPort(base string, port uint16) (string, error) {
	u, err := url.Parse(base)
	if err != nil {
		return "", err
	}
	return u.Scheme + "://" + net.JoinHostPort(u.Hostname(), strconv.Itoa(int(port))), nil
}

// signOutOfSiblingRooms clears the token of the other rooms that share this sign-in and wipes their synced data.
func (d *Device) signOutOfSiblingRooms(login *Login) (err error) {
	token := login.Session.Server().Token()
	d.mu.Lock()
	var others []knownRoom
	for i, r := range d.rooms {
		if token != "" && r.Token == token && !isSameRoom(r, login.room.ID, login.room.Key) {
			others = append(others, r)
			d.rooms[i].Token = ""
		}
	}
	if len(others) > 0 {
		d.saveRooms()
	}
	d.mu.Unlock()
	for _, r := range others {
		err = errors.Join(err, d.wipeSynced(r))
	}
	return err
}

// wipeSiblingRooms deletes all the user's data of the installation's other rooms after the device was reported lost.
// Rooms match by token or by host, because either may have changed.
func (d *Device) wipeSiblingRooms(room knownRoom, token string) (err error) {
	d.mu.Lock()
	var others []knownRoom
	for i, r := range d.rooms {
		near := token != "" && r.Token == token || hostOf(r.Address) == hostOf(room.Address)
		if !near || isSameRoom(r, room.ID, room.Key) {
			continue
		}
		if others = append(others, r); r.Person.ID == room.Person.ID {
			d.rooms[i].Token = ""
		}
	}
	if len(others) > 0 {
		d.saveRooms()
	}
	d.mu.Unlock()
	for _, r := range others {
		err = errors.Join(err, d.userArea(r, room.Person.ID).Wipe())
	}
	return err
}

// hostOf returns the host of a URL, or base itself if it has none.
func hostOf(base string) string {
	if u, err := url.Parse(base); err == nil && u.Hostname() != "" {
		return u.Hostname()
	}
	return base
}

// wipeSynced deletes the user's cached data of a room, except unsent records.
func (d *Device) wipeSynced(r knownRoom) error {
	return d.userArea(r, r.Person.ID).Wipe(d.unsentRecords(r)...)
}

// wipeAll deletes the user's cached data of a room, including unsent records.
func (d *Device) wipeAll(r knownRoom) error { return d.userArea(r, r.Person.ID).Wipe() }
