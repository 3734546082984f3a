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
func (d *Device) enter(t roomTarget) {
	d.mu.Lock()
	login := d.login
	d.mu.Unlock()
	d.leave(login)
	if t.room.Token != "" {
		d.startLogin(t.room, nil)
		return
	}
	d.beginSignIn(t, "")
}

// beginHomeSignIn starts the sign-in for the room that served the page.
func (d *Device) beginHomeSignIn() {
	d.beginSignIn(roomTarget{key: d.opt.HomeURL, base: d.opt.HomeURL, keyTrusted: true}, "")
}

// beginSignIn fetches the room info and shows the sign-in screen with the given error code, if any.
func (d *Device) beginSignIn(t roomTarget, why string) {
	ctx, cancel := context.WithCancel(d.ctx)
	server := session.NewServer(t.base, keypin.New(t.pin))
	d.mu.Lock()
	if d.closed {
		d.mu.Unlock()
		cancel()
		return
	}
	d.signIn.cancelIfAny()
	d.signIn = signInState{joining: t.key, cancel: cancel, server: server, code: why}
	d.wg.Go(func() {
		defer cancel()
		d.loadRoomInfo(ctx, t, server)
		for on := true; on; on = d.refreshPeople(ctx, server) {
			select {
			case <-ctx.Done():
			case <-time.After(peopleRefreshInterval):
			}
		}
	})
	d.mu.Unlock()
	d.MarkChanged()
}

func (d *Device) loadRoomInfo(ctx context.Context, t roomTarget, server *session.Server) {
	info, err := server.RoomInfo(ctx)
	if err == nil && t.id != "" && info.Room != t.id {
		err = &session.Error{Code: session.CodeKeyChanged, Detail: "another room"}
	}
	if err == nil && d.opt.HomeURL != "" {
		if d.resumeCookieLogin(ctx, t, server, info) {
			return
		}
	}
	d.mu.Lock()
	defer d.MarkChanged()
	defer d.mu.Unlock()
	e := &d.signIn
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
	room, known := d.findKnownRoom(info.Room, key)
	if !known {
		room = knownRoom{ID: info.Room, Key: key}
	}
	room.Name, room.Address = info.Name, t.base
	e.connected, e.info, e.room, e.needsKeyCheck = true, info, room, !known && !t.keyTrusted
	if !e.needsKeyCheck {
		d.remember(room)
	}
}

// peopleRefreshInterval is how often the sign-in list is reloaded, so that newly added people appear.
const peopleRefreshInterval = 10 * time.Second

// refreshPeople reloads the sign-in list and reports whether it is still shown.
func (d *Device) refreshPeople(ctx context.Context, server *session.Server) bool {
	info, err := server.RoomInfo(ctx)
	d.mu.Lock()
	e := &d.signIn
	shown := ctx.Err() == nil && d.login == nil && e.server == server && e.connected
	renewed := shown && err == nil && info.Room == e.info.Room && !reflect.DeepEqual(info, e.info)
	if renewed {
		e.info = info
	}
	d.mu.Unlock()
	if renewed {
		d.MarkChanged()
	}
	return shown
}

// SignIn returns the view model of the sign-in screen.
func (d *Device) SignIn() SignInView {
	d.mu.Lock()
	defer d.mu.Unlock()
	e := d.signIn
	out := SignInView{Room: e.info.Name, FirstTime: e.needsKeyCheck, Busy: e.busy, Code: e.code, WaitUntil: e.waitUntil}
	if !e.room.Key.IsZero() {
		out.KeyCode = e.room.Key.Code()
	}
	for _, p := range e.info.People {
		out.People = append(out.People, NewPersonRow(p))
	}
	if !e.room.Shared {
		out.LastPerson = e.room.Person.ID
	}
	return out
}

// ConfirmKeyCode records that the user verified a new room's key code against the room's screen. Sign-in is blocked
// until then.
func (d *Device) ConfirmKeyCode() {
	d.mu.Lock()
	if d.signIn.connected && d.signIn.needsKeyCheck {
		d.signIn.needsKeyCheck = false
		d.remember(d.signIn.room)
	}
	d.mu.Unlock()
	d.MarkChanged()
}

// SignInAs starts signing a user in with a PIN. The result appears in SignIn (Busy, Code, WaitUntil) and Stage. On a
// shared device the token is not saved.
func (d *Device) SignInAs(person meeting.PersonID, code string, shared bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	e := &d.signIn
	if d.closed || !e.connected || e.needsKeyCheck || e.busy {
		return
	}
	e.busy, e.code, e.waitUntil = true, "", time.Time{}
	server := e.server
	ctx, cancel := context.WithCancel(d.ctx)
	e.cancel = cancel
	login := protocol.SignInRequest{Person: string(person), PIN: code, Device: protocol.Device{ID: d.id, Name: d.opt.DeviceName, Shared: shared}, DeviceKey: d.key}
	d.wg.Go(func() {
		defer cancel()
		d.performSignIn(ctx, server, login)
	})
	d.MarkChanged()
}

func (d *Device) performSignIn(ctx context.Context, server *session.Server, login protocol.SignInRequest) {
	got, err := server.SignIn(ctx, login)
	d.mu.Lock()
	e := &d.signIn
	if ctx.Err() != nil || e.server != server {
		d.mu.Unlock()
		return
	}
	e.busy = false
	if err != nil {
		e.code = ErrorCode(err)
		var p *session.Error
		if errors.As(err, &p) && p.Code == protocol.CodeSlowDown && p.Detail == protocol.Blocked {
			e.code = protocol.Blocked // no wait: the keypad is needed for an admission code
		} else if p != nil && p.RetryAfter > 0 {
			e.waitUntil = d.Now().Add(p.RetryAfter)
		}
		d.mu.Unlock()
		d.MarkChanged()
		return
	}
	room := e.room
	room.Person, room.Token, room.Shared = got.Person, got.Token, login.Device.Shared
	d.resets = got.PINResets
	d.mu.Unlock()
	d.startLogin(room, server)
}

// TakePINResets returns the PIN resets that the last sign-in reported, once.
func (d *Device) TakePINResets() (resets []protocol.PINReset) {
	d.mu.Lock()
	defer d.mu.Unlock()
	resets, d.resets = d.resets, nil
	return resets
}

// sendSignOut tells the server that the user signed out or that the requested wipe is done.
func (d *Device) sendSignOut(login *Login, room knownRoom) {
	server := session.NewServer(login.Session.Server().BaseURL(), keypin.New(room.Key))
	server.SetToken(login.Session.Server().Token())
	d.wg.Go(func() {
		ctx, cancel := context.WithTimeout(d.ctx, probeTimeout)
		defer cancel()
		if server.SignOut(ctx) == nil { // if offline, the token expires by itself, and a browser retries later
			d.confirmSignOut(room)
		}
	})
}

// SignOut ends the sign-in and deletes the user's data, including documents. Unsent records stay until the user signs
// in again. It also works offline.
func (d *Device) SignOut() {
	d.mu.Lock()
	login := d.login
	d.mu.Unlock()
	if login == nil {
		return
	}
	d.leave(login)
	if err := errors.Join(d.wipeSynced(login.room), d.signOutOfSiblingRooms(login)); err != nil {
		d.PostNotice(Notice{Code: session.CodeOther})
	}
	room := login.room
	room.Token, room.SignOutPending = "", d.opt.HomeURL != ""
	d.clearSignIn(room)
	d.sendSignOut(login, room)
	d.beginSignIn(roomTarget{key: roomKey(room.ID, room.Key), base: room.Address, id: room.ID, pin: room.Key, keyTrusted: true, room: room}, "")
}
