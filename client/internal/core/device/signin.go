package device

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// connectionTarget is a room to connect to.
type connectionTarget struct {
	rowKey         string // row key or typed address
	baseURL        string
	id             string // "" if unknown
	keyFingerprint keypin.Fingerprint
	// keyTrusted is true if the server key comes from an earlier visit or from the room's QR code. It is false if the
	// key comes only from an unauthenticated network announcement.
	keyTrusted bool
	room       knownRoom // zero if unknown
}

// signInState is the state of connecting and signing in to a room.
type signInState struct {
	joiningRowKey                    string
	cancel                           context.CancelFunc
	roomInfoReceived                 bool // the room info has been received
	server                           *session.Server
	info                             protocol.RoomInfo
	room                             knownRoom
	needsServerKeyConfirmation       bool // the user must confirm the key code
	busy                             bool
	errorCode                        string
	rowKeyOfRoomWithChangedServerKey string // key of the remembered room whose server key changed
	retryAllowedAt                   time.Time
	step                             SignInStep
	request                          protocol.SignInRequest // the last one, which a step completes
	finish                           func()                 // enters the room after StepRecoveryCodes
	idleLock                         *idleLock              // of the session that this sign-in has started
	profileChange                    profileChange
}

func (e *signInState) cancelPendingRequest() {
	if e.cancel != nil {
		e.cancel()
	}
}

// enterRoom enters a room directly, even offline, if the device has a token for it. Otherwise it starts the sign-in.
func (d *Device) enterRoom(t connectionTarget) {
	d.mu.Lock()
	login := d.login
	d.mu.Unlock()
	d.endLogin(login)

	if t.room.Token != "" {
		d.startLogin(t.room, nil)
		return
	}

	d.beginSignIn(t, "")
}

// beginHomeSignIn starts the sign-in for the room that served the page.
func (d *Device) beginHomeSignIn() {
	d.beginSignIn(connectionTarget{rowKey: d.opt.HomeURL, baseURL: d.opt.HomeURL, keyTrusted: true}, "")
}

// beginSignIn fetches the room info and shows the sign-in screen with the given error code, if any.
func (d *Device) beginSignIn(target connectionTarget, errorCode string) {
	ctx, cancel := context.WithCancel(d.ctx)
	server := session.NewServer(target.baseURL, keypin.New(target.keyFingerprint))
	if target.room.ID != "" || d.opt.HomeURL != "" { // an unknown server must not learn the key
		server.DeviceKey = d.secretKey
	}

	d.mu.Lock()
	if d.closed {
		d.mu.Unlock()
		cancel()
		return
	}

	d.signIn.cancelPendingRequest()
	d.signIn = signInState{joiningRowKey: target.rowKey, cancel: cancel, server: server, errorCode: errorCode}
	d.wg.Go(func() {
		defer cancel()
		d.loadRoomInfo(ctx, target, server)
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

func (d *Device) loadRoomInfo(ctx context.Context, t connectionTarget, server *session.Server) {
	info, err := server.RoomInfo(ctx)
	if err == nil && t.id != "" && info.Room != t.id {
		err = &session.Error{Code: session.CodeKeyChanged, Detail: "another room"}
	}

	if err == nil && d.opt.HomeURL != "" {
		var resumed bool
		resumed, err = d.resumeCookieLogin(ctx, t, server, info)
		if resumed {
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

	e.joiningRowKey = ""
	if err != nil {
		e.errorCode = ErrorCode(err)
		if e.errorCode == session.CodeKeyChanged && t.room.ID != "" {
			e.rowKeyOfRoomWithChangedServerKey = roomRowKey(t.room.ID, t.room.ServerKeyFingerprint)
		}
		return
	}

	key := server.Fingerprint()
	room, known := d.findKnownRoom(info.Room, key)
	if !known {
		room = knownRoom{ID: info.Room, ServerKeyFingerprint: key}
	}

	room.Name = info.Name
	room.Address = t.baseURL
	e.roomInfoReceived = true
	e.info = info
	e.room = room

	e.needsServerKeyConfirmation = !known && !t.keyTrusted
	if !e.needsServerKeyConfirmation {
		d.rememberRoom(room)
	}
}

// peopleRefreshInterval is how often the sign-in list is reloaded, so that newly added people appear.
const peopleRefreshInterval = 10 * time.Second

// refreshPeople reloads the list of people on the sign-in screen. It reports whether that screen is still shown.
func (d *Device) refreshPeople(ctx context.Context, server *session.Server) bool {
	info, err := server.RoomInfo(ctx)
	d.mu.Lock()
	e := &d.signIn
	shown := ctx.Err() == nil && d.login == nil && e.server == server && e.roomInfoReceived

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
	out := SignInView{
		RoomName:       e.info.Name,
		IsFirstVisit:   e.needsServerKeyConfirmation,
		Busy:           e.busy,
		ErrorCode:      e.errorCode,
		RetryAllowedAt: e.retryAllowedAt,
		Usage:          d.usage(),
	}

	out.Identity = e.info.Identity
	out.NamesHidden = e.info.NamesHidden
	out.Step = e.step
	out.SetsProfile = e.profileChange.by != ""

	if !e.room.ServerKeyFingerprint.IsZero() {
		out.KeyCode = e.room.ServerKeyFingerprint.ShortCode()
	}

	for _, p := range e.info.People {
		out.People = append(out.People, NewPersonRow(p))
	}

	if e.server != nil && session.IsOlderRelease(d.opt.ClientVersion, e.info.Program) {
		out.UpdateURL = e.server.UpdateURL()
	}
	if !e.room.SharedDevice {
		out.LastSignedInPerson = e.room.LastUser.ID
	}

	return out
}

// ConfirmKeyCode records that the user has compared the code of a new room's server key with the code on the room's
// screen. The user cannot sign in to a new room before this call.
func (d *Device) ConfirmKeyCode() {
	d.mu.Lock()
	if d.signIn.roomInfoReceived && d.signIn.needsServerKeyConfirmation {
		d.signIn.needsServerKeyConfirmation = false
		d.rememberRoom(d.signIn.room)
	}
	d.mu.Unlock()
	d.MarkChanged()
}

// SignInAs starts signing a user in with a PIN. The result appears in SignIn (Busy, ErrorCode, RetryAllowedAt) and
// Stage. On a shared device the token is not saved. A successful sign-in saves the choice; see SignInView.Usage.
func (d *Device) SignInAs(person meeting.PersonID, pin string, sharedDevice bool) {
	d.startSignIn(protocol.SignInRequest{Person: string(person), PIN: pin}, sharedDevice)
}

// SignInWithName is like SignInAs, for a room that hides its names.
func (d *Device) SignInWithName(name, pin string, sharedDevice bool) {
	d.startSignIn(protocol.SignInRequest{Name: name, PIN: pin}, sharedDevice)
}

// SignInWithOfficeAccount is like SignInAs, with the secret that SignInView.Identity asks for instead of a PIN. If the
// person is not listed in SignInView.People, it is taken as a typed name.
func (d *Device) SignInWithOfficeAccount(person meeting.PersonID, secret string, sharedDevice bool) {
	request := protocol.SignInRequest{Name: string(person), PIN: secret, External: true}
	if slices.ContainsFunc(d.SignIn().People, func(p PersonRow) bool { return p.ID == person }) {
		request.Person = request.Name
		request.Name = ""
	}
	d.startSignIn(request, sharedDevice)
}

// startSignIn adds the device's details to a request, and sends it in the background.
func (d *Device) startSignIn(login protocol.SignInRequest, sharedDevice bool) {
	d.mu.Lock()
	defer d.mu.Unlock()

	e := &d.signIn
	if d.closed || !e.roomInfoReceived || e.needsServerKeyConfirmation || e.busy {
		return
	}

	e.busy = true
	e.errorCode = ""
	e.retryAllowedAt = time.Time{}
	server := e.server
	ctx, cancel := context.WithCancel(d.ctx)
	e.cancel = cancel
	login.Device = protocol.Device{ID: d.id, Name: d.opt.DeviceName, Shared: sharedDevice}
	login.DeviceKey = d.secretKey
	login.SecondFactor = e.profileChange.by != ""
	e.request = login
	d.wg.Go(func() {
		defer cancel()
		d.performSignIn(ctx, server, login)
	})
	d.MarkChanged()
}

func (d *Device) performSignIn(ctx context.Context, server *session.Server, login protocol.SignInRequest) {
	got, err := server.SignIn(ctx, login)
	var key cacheKey
	if err == nil && login.Device.Shared {
		key = d.fetchCacheKey(ctx, server)
	}

	d.mu.Lock()
	e := &d.signIn
	if ctx.Err() != nil || e.server != server {
		d.mu.Unlock()
		return
	}

	if err != nil {
		e.recordRefusal(err, d.Now())
		d.mu.Unlock()
		d.MarkChanged()
		return
	}

	room := e.room
	room.LastUser = got.Person
	room.Token = got.Token
	room.SharedDevice = login.Device.Shared
	room.cacheKey = key
	d.pinResets = got.PINResets

	// A server that was restored from a backup has lost the key, and needs the notes in the cache.
	record, ok := loadCacheKeyRecord(d.userCacheNamespace(room, got.Person.ID))
	if ok && !record.matches(key.secret[:]) && record.matches(d.keyOfEndedSignIn.secret[:]) {
		room.cacheKey = d.keyOfEndedSignIn
	}

	change := e.profileChange
	hasIdleLock := e.info.Profile.Policy().IdleLock > 0 || login.SecondFactor

	lock := &idleLock{Method: unlockMethod{External: login.External}}
	if login.External {
		lock.Method.ProviderURL = e.info.Identity.URL
	}

	finish := func() {
		d.applyProfileChange(server, change, got.Person.ID)
		lock.LastInput = d.Now()
		if hasIdleLock {
			lock.setPIN(cmp.Or(login.NewPIN, login.PIN), d.Now())
		}
		d.mu.Lock()
		d.signIn.idleLock = lock
		d.mu.Unlock()
		d.rememberUsage(room)
		d.startLogin(room, server)
	}
	if len(got.RecoveryCodes) > 0 {
		e.busy = false
		e.finish = finish
		e.step = SignInStep{StepRecoveryCodes, strings.Join(got.RecoveryCodes, "\n")}
		finish = d.MarkChanged
	}
	d.mu.Unlock()
	finish()
}

// TakePINResetNotices returns the PIN resets that the server reported at the last sign-in, and then forgets them.
func (d *Device) TakePINResetNotices() (resets []protocol.PINReset) {
	d.mu.Lock()
	defer d.mu.Unlock()
	resets = d.pinResets
	d.pinResets = nil
	return resets
}

// sendSignOut sends the sign-out request to the server. The request is sent when the user signs out, and also to
// confirm that the device has wiped its data as the server instructed.
func (d *Device) sendSignOut(login *Login, room knownRoom) {
	server := session.NewServer(login.Session.Server().BaseURL(), keypin.New(room.ServerKeyFingerprint))
	server.SetToken(login.Session.Server().Token())
	d.wg.Go(func() {
		ctx, cancel := context.WithTimeout(d.ctx, probeTimeout)
		defer cancel()
		if server.Send(ctx, protocol.SignOut.At().Call, nil) == nil {
			// if offline, the token expires by itself, and a browser retries later
			d.markSignOutReceivedByServer(room)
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

	d.endLogin(login)
	d.saveTabKey(nil)
	if err := errors.Join(d.wipeAllButUnsentData(login.room), d.signOutOfSiblingRooms(login)); err != nil {
		d.PostNotice(UserNotice{ErrorCode: session.CodeOther})
	}

	room := login.room
	room.Token = ""
	room.SignOutPending = d.opt.HomeURL != ""
	d.clearSignIn(room)
	d.sendSignOut(login, room)

	d.beginSignIn(connectionTarget{
		rowKey:         roomRowKey(room.ID, room.ServerKeyFingerprint),
		baseURL:        room.Address,
		id:             room.ID,
		keyFingerprint: room.ServerKeyFingerprint,
		keyTrusted:     true,
		room:           room,
	}, "")
}
