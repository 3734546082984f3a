package device

import (
	"context"
	"errors"
	"reflect"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// roomTarget is a room to connect to.
type roomTarget struct {
	key  string // row key or typed address
	base string
	id   string // "" if unknown
	pin  keypin.Fingerprint
	// keyTrusted means that the key comes from an earlier visit or the room's QR code, not just from an
	// unauthenticated announcement.
	keyTrusted bool
	room       knownRoom // zero if unknown
}

// signInState is the state of connecting and signing in to a room.
type signInState struct {
	joining        string
	cancel         context.CancelFunc
	connected      bool // the room info has been received
	server         *session.Server
	info           protocol.RoomInfo
	room           knownRoom
	needsKeyCheck  bool // the user must confirm the key code
	busy           bool
	code           string
	mismatchedRoom string // key of the remembered room whose server key changed
	waitUntil      time.Time
}

func (e *signInState) cancelIfAny() {
	if e.cancel != nil {
		e.cancel()
	}
}

// enter enters a room directly, even offline, if the device has a token for it. Otherwise it starts the sign-in.
func (c *Device) enter(t roomTarget) {
	c.mu.Lock()
	login := c.login
	c.mu.Unlock()
	c.leave(login)
	if t.room.Token != "" {
		c.startLogin(t.room, nil)
		return
	}
	c.beginSignIn(t, "")
}

// beginHomeSignIn starts the sign-in for the room that served the page.
func (c *Device) beginHomeSignIn() {
	c.beginSignIn(roomTarget{key: c.opt.HomeURL, base: c.opt.HomeURL, keyTrusted: true}, "")
}

// beginSignIn fetches the room info and shows the sign-in screen with the error code why.
func (c *Device) beginSignIn(t roomTarget, why string) {
	ctx, cancel := context.WithCancel(c.ctx)
	server := session.NewServer(t.base, keypin.New(t.pin))
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		cancel()
		return
	}
	c.signIn.cancelIfAny()
	c.signIn = signInState{joining: t.key, cancel: cancel, server: server, code: why}
	c.wg.Go(func() {
		defer cancel()
		c.loadRoomInfo(ctx, t, server)
		for on := true; on; on = c.refreshPeople(ctx, server) {
			select {
			case <-ctx.Done():
			case <-time.After(peopleRefreshInterval):
			}
		}
	})
	c.mu.Unlock()
	c.MarkChanged()
}

func (c *Device) loadRoomInfo(ctx context.Context, t roomTarget, server *session.Server) {
	info, err := server.RoomInfo(ctx)
	if err == nil && t.id != "" && info.Room != t.id {
		err = &session.Error{Code: session.CodeKeyChanged, Detail: "another room"}
	}
	if err == nil && c.opt.HomeURL != "" {
		if c.resumeCookieLogin(ctx, t, server, info) {
			return
		}
	}
	c.mu.Lock()
	defer c.MarkChanged()
	defer c.mu.Unlock()
	e := &c.signIn
	if ctx.Err() != nil || e.server != server {
		return
	}
	e.joining = ""
	if err != nil {
		e.code = ErrorCode(err)
		if e.code == session.CodeKeyChanged && t.room.ID != "" {
			e.mismatchedRoom = roomKey(t.room.ID, t.room.Key)
		}
		return
	}
	key := server.Fingerprint()
	room, known := c.findKnownRoom(info.Room, key)
	if !known {
		room = knownRoom{ID: info.Room, Key: key}
	}
	room.Name, room.Address = info.Name, t.base
	e.connected, e.info, e.room, e.needsKeyCheck = true, info, room, !known && !t.keyTrusted
	if !e.needsKeyCheck {
		c.remember(room)
	}
}

// peopleRefreshInterval is how often the sign-in list is reloaded, so that newly added people appear.
const peopleRefreshInterval = 10 * time.Second

// refreshPeople reloads the sign-in list and reports whether it is still shown.
func (c *Device) refreshPeople(ctx context.Context, server *session.Server) bool {
	info, err := server.RoomInfo(ctx)
	c.mu.Lock()
	e := &c.signIn
	shown := ctx.Err() == nil && c.login == nil && e.server == server && e.connected
	renewed := shown && err == nil && info.Room == e.info.Room && !reflect.DeepEqual(info, e.info)
	if renewed {
		e.info = info
	}
	c.mu.Unlock()
	if renewed {
		c.MarkChanged()
	}
	return shown
}

// SignIn returns the view model of the sign-in screen.
func (c *Device) SignIn() SignInView {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.signIn
	out := SignInView{Room: e.info.Name, FirstTime: e.needsKeyCheck, Busy: e.busy, Code: e.code, WaitUntil: e.waitUntil}
	if !e.room.Key.IsZero() {
		out.KeyCode = e.room.Key.Code()
	}
	for _, p := range e.info.People {
		out.People = append(out.People, NewPersonRow(p))
	}
	if !e.room.Shared {
		out.Last = e.room.Person.ID
	}
	return out
}

// ConfirmKeyCode records that the user verified a new room's key code against the room's screen. Sign-in is blocked
// until then.
func (c *Device) ConfirmKeyCode() {
	c.mu.Lock()
	if c.signIn.connected && c.signIn.needsKeyCheck {
		c.signIn.needsKeyCheck = false
		c.remember(c.signIn.room)
	}
	c.mu.Unlock()
	c.MarkChanged()
}

// SignInAs starts signing a user in with a PIN. The result appears in SignIn (Busy, Code, WaitUntil) and Stage. On a
// shared device the token is not saved.
func (c *Device) SignInAs(person meeting.PersonID, code string, shared bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := &c.signIn
	if c.closed || !e.connected || e.needsKeyCheck || e.busy {
		return
	}
	e.busy, e.code, e.waitUntil = true, "", time.Time{}
	server := e.server
	ctx, cancel := context.WithCancel(c.ctx)
	e.cancel = cancel
	login := protocol.SignInRequest{Person: string(person), PIN: code, Device: protocol.Device{ID: c.id, Name: c.opt.DeviceName, Shared: shared}, DeviceKey: c.key}
	c.wg.Go(func() {
		defer cancel()
		c.performSignIn(ctx, server, login)
	})
	c.MarkChanged()
}

func (c *Device) performSignIn(ctx context.Context, server *session.Server, login protocol.SignInRequest) {
	got, err := server.SignIn(ctx, login)
	c.mu.Lock()
	e := &c.signIn
	if ctx.Err() != nil || e.server != server {
		c.mu.Unlock()
		return
	}
	e.busy = false
	if err != nil {
		e.code = ErrorCode(err)
		var p *session.Error
		if errors.As(err, &p) && p.Code == protocol.CodeSlowDown && p.Detail == protocol.Blocked {
			e.code = protocol.Blocked // no wait: the keypad is needed for an admission code
		} else if p != nil && p.RetryAfter > 0 {
			e.waitUntil = c.Now().Add(p.RetryAfter)
		}
		c.mu.Unlock()
		c.MarkChanged()
		return
	}
	room := e.room
	room.Person, room.Token, room.Shared = got.Person, got.Token, login.Device.Shared
	c.resets = got.PINResets
	c.mu.Unlock()
	c.startLogin(room, server)
}

// TakePINResets returns the PIN resets that the last sign-in reported, once.
func (c *Device) TakePINResets() (resets []protocol.PINReset) {
	c.mu.Lock()
	defer c.mu.Unlock()
	resets, c.resets = c.resets, nil
	return resets
}

// sendSignOut tells the server that the user signed out or that the requested wipe is done.
func (c *Device) sendSignOut(login *Login, room knownRoom) {
	server := session.NewServer(login.Session.Server().BaseURL(), keypin.New(room.Key))
	server.SetToken(login.Session.Server().Token())
	c.wg.Go(func() {
		ctx, cancel := context.WithTimeout(c.ctx, probeTimeout)
		defer cancel()
		if server.SignOut(ctx) == nil { // if offline, the token expires by itself, and a browser retries later
			c.confirmSignOut(room)
		}
	})
}

// SignOut ends the sign-in and deletes the user's data, including documents. Unsent records stay until the user signs
// in again. It also works offline.
func (c *Device) SignOut() {
	c.mu.Lock()
	login := c.login
	c.mu.Unlock()
	if login == nil {
		return
	}
	c.leave(login)
	if err := errors.Join(c.wipeSynced(login.room), c.signOutOfSiblingRooms(login)); err != nil {
		c.PostNotice(Notice{Code: session.CodeOther})
	}
	room := login.room
	room.Token, room.SignOutPending = "", c.opt.HomeURL != ""
	c.clearSignIn(room)
	c.sendSignOut(login, room)
	c.beginSignIn(roomTarget{key: roomKey(room.ID, room.Key), base: room.Address, id: room.ID, pin: room.Key, keyTrusted: true, room: room}, "")
}
