package device

import (
	"context"
	"errors"
	"net"
	"net/url"
	"strconv"

	"phonghop/client/internal/session"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
)

// The other rooms of an installation are at the same host, each at a port of its
// own, and a sign-in holds in all of them: who goes from one to another is asked
// for nothing.

// GoElsewhere leads to a meeting in another room. done is told "" once the person
// is in that room, or why he is still in this one. A browser opens the other
// room's page instead.
func (c *Device) GoElsewhere(to protocol.OtherRoom, meeting string, done func(code string)) {
	in := c.Stay()
	if in == nil {
		done(signedOut())
		return
	}
	c.Go(func() { done(Code(c.goElsewhere(in, to, meeting))) })
}

func (c *Device) goElsewhere(in *Stay, to protocol.OtherRoom, meeting string) error {
	from := in.Session.Server()
	base, err := beside(from.Base(), to.Port)
	if to.Host != "" {
		base = "https://" + net.JoinHostPort(to.Host, strconv.Itoa(int(to.HostPort)))
	}
	key, bad := pin.Parse(to.Fingerprint)
	if err := errors.Join(err, bad); err != nil {
		return &session.Problem{Code: session.CodeBadAnswer, Err: err}
	}
	if c.opt.Visit != nil {
		if c.Seen().Link != session.Live { // the browser would say so in its own words, and the list would be gone
			return &session.Problem{Code: session.CodeNetwork}
		}
		c.opt.Visit(base, meeting, in.room.Shared)
		return nil
	}
	server := session.NewServer(base, pin.New(key))
	server.SetToken(from.Token())
	c.mu.Lock()
	room, _ := c.known(to.ID, key)
	c.mu.Unlock()
	room.ID, room.Name, room.Address, room.Key = to.ID, to.Name, base, key
	room.Token, room.Shared = from.Token(), in.room.Shared
	// What the device has of the meeting is read without the network, too.
	if me := in.room.Person.ID; room.Person.ID != me || !session.Keeps(c.area(room, me), meeting) {
		ctx, cancel := context.WithTimeout(in.Context, askAtMost)
		defer cancel()
		if room.Person, err = server.Me(ctx); err != nil {
			return err
		}
	}
	return c.move(in, room, server)
}

// move goes from one room straight into another: no screen shows the way between.
func (c *Device) move(in *Stay, room knownRoom, server *session.Server) error {
	c.mu.Lock()
	if c.inside != in || c.closed {
		c.mu.Unlock()
		return context.Canceled
	}
	c.moving = true
	c.mu.Unlock()
	c.leave(in)
	c.goInside(room, server)
	c.mu.Lock()
	c.moving = false
	c.mu.Unlock()
	c.Touch()
	return nil
}

// beside is another port of the host of an address.
func beside(base string, port uint16) (string, error) {
	u, err := url.Parse(base)
	if err != nil {
		return "", err
	}
	return u.Scheme + "://" + net.JoinHostPort(u.Hostname(), strconv.Itoa(int(port))), nil
}

// leaveBeside ends on this device a sign-in that has ended in one room for the
// other rooms, too, and wipes what it has of them.
func (c *Device) leaveBeside(in *Stay) (err error) {
	token := in.Session.Server().Token()
	c.mu.Lock()
	var others []knownRoom
	for i, r := range c.rooms {
		if token != "" && r.Token == token && !same(r, in.room.ID, in.room.Key) {
			others = append(others, r)
			c.rooms[i].Token = ""
		}
	}
	if len(others) > 0 {
		c.keepRooms()
	}
	c.mu.Unlock()
	for _, r := range others {
		err = errors.Join(err, c.wipeSent(r))
	}
	return err
}

// loseBeside removes all that a person has of the installation's other rooms: the device
// was reported lost. They have the same sign-in, or the same host; either may have changed.
func (c *Device) loseBeside(room knownRoom, token string) (err error) {
	c.mu.Lock()
	var others []knownRoom
	for i, r := range c.rooms {
		near := token != "" && r.Token == token || hostOf(r.Address) == hostOf(room.Address)
		if !near || same(r, room.ID, room.Key) {
			continue
		}
		if others = append(others, r); r.Person.ID == room.Person.ID {
			c.rooms[i].Token = ""
		}
	}
	if len(others) > 0 {
		c.keepRooms()
	}
	c.mu.Unlock()
	for _, r := range others {
		err = errors.Join(err, c.area(r, room.Person.ID).Wipe())
	}
	return err
}

// hostOf is the host of an address, or the address where it has none.
func hostOf(base string) string {
	if u, err := url.Parse(base); err == nil && u.Hostname() != "" {
		return u.Hostname()
	}
	return base
}

// wipeSent removes what a person has of a room on the device, but for what nobody
// else has.
func (c *Device) wipeSent(r knownRoom) error { return c.area(r, r.Person.ID).Wipe(c.rescue(r)...) }

// wipeAll removes that, too.
func (c *Device) wipeAll(r knownRoom) error { return c.area(r, r.Person.ID).Wipe() }
