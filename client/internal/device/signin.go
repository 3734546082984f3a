package device

import (
	"context"
	"errors"
	"reflect"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
)

// target is a room to go to.
type target struct {
	key  string // of the row, or the typed address
	base string
	id   string // "" where not known
	pin  pin.Fingerprint
	// sure: the key is known from an earlier visit or from the room's own
	// code, not only from an announcement that anybody can make.
	sure bool
	room knownRoom // zero where not known
}

// entry is the way into a room, up to the sign-in.
type entry struct {
	joining string
	cancel  context.CancelFunc
	met     bool // the server told what it is
	server  *session.Server
	info    protocol.RoomInfo
	room    knownRoom
	first   bool // the code is to be compared
	busy    bool
	code    string
	refused string // the remembered room whose key another one does not have
	wait    time.Time
}

func (e *entry) cancelIfAny() {
	if e.cancel != nil {
		e.cancel()
	}
}

// enter goes to a room: straight in where the device is signed in there, with
// or without the network; else as far as the sign-in.
func (c *Device) enter(t target) {
	c.mu.Lock()
	in := c.inside
	c.mu.Unlock()
	c.leave(in)
	if t.room.Token != "" {
		c.goInside(t.room, nil)
		return
	}
	c.meet(t, "")
}

// enterHome goes to the room whose page this is.
func (c *Device) enterHome() {
	c.meet(target{key: c.opt.Home, base: c.opt.Home, sure: true}, "")
}

// meet asks a room who it is, and shows its sign-in. why is the code to show
// there.
func (c *Device) meet(t target, why string) {
	ctx, cancel := context.WithCancel(c.ctx)
	server := session.NewServer(t.base, pin.New(t.pin))
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		cancel()
		return
	}
	c.entry.cancelIfAny()
	c.entry = entry{joining: t.key, cancel: cancel, server: server, code: why}
	c.all.Go(func() {
		defer cancel()
		c.met(ctx, t, server)
		for on := true; on; on = c.names(ctx, server) {
			select {
			case <-ctx.Done():
			case <-time.After(namesEvery):
			}
		}
	})
	c.mu.Unlock()
	c.Touch()
}

func (c *Device) met(ctx context.Context, t target, server *session.Server) {
	info, err := server.RoomInfo(ctx)
	if err == nil && t.id != "" && info.Room != t.id {
		err = &session.Problem{Code: session.CodeKeyChanged, What: "another room"}
	}
	if err == nil && c.opt.Home != "" {
		if c.greeted(ctx, t, server, info) {
			return
		}
	}
	c.mu.Lock()
	defer c.Touch()
	defer c.mu.Unlock()
	e := &c.entry
	if ctx.Err() != nil || e.server != server {
		return
	}
	e.joining = ""
	if err != nil {
		e.code = Code(err)
		if e.code == session.CodeKeyChanged && t.room.ID != "" {
			e.refused = roomKey(t.room.ID, t.room.Key)
		}
		return
	}
	key := server.Fingerprint()
	room, known := c.known(info.Room, key)
	if !known {
		room = knownRoom{ID: info.Room, Key: key}
	}
	room.Name, room.Address = info.Name, t.base
	e.met, e.info, e.room, e.first = true, info, room, !known && !t.sure
	if !e.first {
		c.remember(room)
	}
}

// namesEvery is how old the list of those who can sign in becomes: whom the secretary has just added finds himself in it.
const namesEvery = 10 * time.Second

// names brings the list of those who can sign in up to date; false where it is no longer shown.
func (c *Device) names(ctx context.Context, server *session.Server) bool {
	info, err := server.RoomInfo(ctx)
	c.mu.Lock()
	e := &c.entry
	shown := ctx.Err() == nil && c.inside == nil && e.server == server && e.met
	renewed := shown && err == nil && info.Room == e.info.Room && !reflect.DeepEqual(info, e.info)
	if renewed {
		e.info = info
	}
	c.mu.Unlock()
	if renewed {
		c.Touch()
	}
	return shown
}

// SignIn is the screen where a person picks his name.
func (c *Device) SignIn() SignInView {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.entry
	out := SignInView{Room: e.info.Name, FirstTime: e.first, Busy: e.busy, Code: e.code, WaitUntil: e.wait}
	if !e.room.Key.IsZero() {
		out.KeyCode = e.room.Key.Code()
	}
	for _, p := range e.info.People {
		out.People = append(out.People, PersonOf(p))
	}
	if !e.room.Shared {
		out.Last = e.room.Person.ID
	}
	return out
}

// ConfirmCode says that the person compared the code of a room that is new to
// this device with the one on the room's screen: they are the same. Only then
// may anybody sign in.
func (c *Device) ConfirmCode() {
	c.mu.Lock()
	if c.entry.met && c.entry.first {
		c.entry.first = false
		c.remember(c.entry.room)
	}
	c.mu.Unlock()
	c.Touch()
}

// SignInAs signs a person in. What comes of it is seen in SignIn (Busy, Code,
// WaitUntil) and Stage. On a shared device nothing of the sign-in outlives the
// program.
func (c *Device) SignInAs(person meeting.PersonID, code string, shared bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := &c.entry
	if c.closed || !e.met || e.first || e.busy {
		return
	}
	e.busy, e.code, e.wait = true, "", time.Time{}
	server := e.server
	ctx, cancel := context.WithCancel(c.ctx)
	e.cancel = cancel
	in := protocol.SignInRequest{Person: string(person), PIN: code, Device: protocol.Device{ID: c.id, Name: c.opt.DeviceName, Shared: shared}, DeviceKey: c.key}
	c.all.Go(func() {
		defer cancel()
		c.signedIn(ctx, server, in)
	})
	c.Touch()
}

func (c *Device) signedIn(ctx context.Context, server *session.Server, in protocol.SignInRequest) {
	got, err := server.SignIn(ctx, in)
	c.mu.Lock()
	e := &c.entry
	if ctx.Err() != nil || e.server != server {
		c.mu.Unlock()
		return
	}
	e.busy = false
	if err != nil {
		e.code = Code(err)
		var p *session.Problem
		if errors.As(err, &p) && p.Code == protocol.CodeSlowDown && p.What == protocol.Blocked {
			e.code = protocol.Blocked // no wait: the keypad is needed for an admission code
		} else if p != nil && p.RetryAfter > 0 {
			e.wait = c.Now().Add(p.RetryAfter)
		}
		c.mu.Unlock()
		c.Touch()
		return
	}
	room := e.room
	room.Person, room.Token, room.Shared = got.Person, got.Token, in.Device.Shared
	c.resets = got.PINResets
	c.mu.Unlock()
	c.goInside(room, server)
}

// TakePINResets returns the PIN resets that the last sign-in reported, once.
func (c *Device) TakePINResets() (resets []protocol.PINReset) {
	c.mu.Lock()
	defer c.mu.Unlock()
	resets, c.resets = c.resets, nil
	return resets
}

// tellSignOut tells the server that the person has signed out here, or that
// the device has dropped what it was to.
func (c *Device) tellSignOut(in *Stay, room knownRoom) {
	server := session.NewServer(in.Session.Server().Base(), pin.New(room.Key))
	server.SetToken(in.Session.Server().Token())
	c.all.Go(func() {
		ctx, cancel := context.WithTimeout(c.ctx, askAtMost)
		defer cancel()
		if server.SignOut(ctx) == nil { // without a network a sign-in ends by its time, a browser's later
			c.left(room)
		}
	})
}

// SignOut ends the sign-in and takes everything of this person off the
// device, documents included, but for what Unsent counts: that waits here
// until the person signs in again. It works without the network too.
func (c *Device) SignOut() {
	c.mu.Lock()
	in := c.inside
	c.mu.Unlock()
	if in == nil {
		return
	}
	c.leave(in)
	if err := errors.Join(c.wipeSent(in.room), c.leaveBeside(in)); err != nil {
		c.Tell(Notice{Code: session.CodeOther})
	}
	room := in.room
	room.Token, room.Leave = "", c.opt.Home != ""
	c.forgetSignIn(room)
	c.tellSignOut(in, room)
	c.meet(target{key: roomKey(room.ID, room.Key), base: room.Address, id: room.ID, pin: room.Key, sure: true, room: room}, "")
}
