// Package device is the core of the client. A Device discovers and remembers rooms, signs the user in, and owns the
// session. Commands are validated locally, applied optimistically, saved, and sent when the server is reachable. The
// device notifies subscribers of changes and user notices. It has no meeting features itself: feature packages use it
// through Host and register Hooks.
package device

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/replica"
	"phonghop/shared/discovery"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// SignInStage is the device's progress from choosing a room to being signed in.
type SignInStage string

// Stages of a device, from choosing a room to being signed in.
const (
	StageRoomList SignInStage = "room_list" // show the room list
	StageSignIn   SignInStage = "sign_in"   // show the sign-in screen
	StageSignedIn SignInStage = "signed_in" // show the meeting list and its screens
	StageLocked   SignInStage = "locked"    // signed in, but idle: show only the screen that asks for the PIN
)

// RoomFinder lists the rooms on the network. *discovery.Browser implements it.
type RoomFinder interface {
	Rooms() []discovery.Room
	Updates() <-chan struct{}
	Stop()
}

// Options configures a Device.
type Options struct {
	// CacheDir is the cache directory for documents and pending commands. If empty, the cache is in memory (a browser
	// uses its own database).
	CacheDir string
	// CacheBytes limits the cached pages in CacheDir. The default is 2 GB.
	CacheBytes    int64
	ClientVersion string
	// DeviceName is the name that the server records for this device, e.g. "Tablet 12".
	DeviceName string
	// HomeURL is the address of the only room that this client can use, such as the server that served the web client.
	// If it is set, the device skips the room list (StageRoomList).
	HomeURL string
	// IsResumedTab is true if this start continues the previous run, as after a page reload. Nobody else can have used
	// the device in between.
	IsResumedTab bool
	// TabKeyStore lets a reloaded page read the cache of a shared device while offline. It may be nil.
	TabKeyStore TabKeyStore
	// SharedDevice is true if several people use this device. The value is used when the device finds that a user is
	// already signed in to the room at HomeURL.
	SharedDevice bool
	// ID and Key identify a browser, whose start page needs them before the client runs. If they are not valid IDs, the
	// device keeps its own in the cache.
	ID, Key string
	// PageSignIn is the sign-in that the browser's start page has made, if any.
	PageSignIn PageSignIn
	// OpenRoomPage navigates the web client to a meeting in another room. It is nil in native clients, which switch
	// rooms in process.
	OpenRoomPage func(baseURL, meetingID string, shared bool)
	// Now is the device's clock; nil means time.Now.
	Now func() time.Time
	// WindowSize returns the size of the window in pixels; see session.Options. It may be nil.
	WindowSize func() (width, height int)
	// PDFEngine renders documents on the device; see session.Options. It may be nil.
	PDFEngine pdfrender.Engine
	// DeletePicture deletes the picture that MayStorePicture has allowed; see session.Options. It may be nil.
	DeletePicture func()
	// FindRooms starts room discovery. If nil, multicast DNS is used where the platform supports it.
	FindRooms func(probe discovery.RoomProbeFunc) RoomFinder
	// AllowMulticast is passed to multicast DNS discovery; see discovery.Options. It may be nil.
	AllowMulticast func() (release func())
}

// UserNotice is a one-time message for the user about a rejected command or a background failure.
type UserNotice struct {
	// ErrorCode is an error code that the UI can translate.
	ErrorCode string
	// Args are the arguments for the translated message.
	Args []string
	// Meeting is the ID of the related meeting, or "".
	Meeting string
}

// FeatureHooks are the callbacks through which a feature observes the device. All are optional.
type FeatureHooks struct {
	// OnLoginStart is called when a user signs in, before anything is shown. The feature must discard the previous
	// user's state.
	OnLoginStart func(login *Login)
	// OnChange is called when the session's view changes or RefreshFeatures is called.
	OnChange func(login *Login)
	// Reconcile is called after every change and reconnection, so that the feature can start background work such as
	// uploads. Calls never overlap.
	Reconcile func(login *Login, v session.View)
	// OnCommandRefused is called when the server rejects a command. Returning true suppresses the notice to the user.
	OnCommandRefused func(r replica.RefusedCommand) (handled bool)
	// OnLoginEnd is called when the user leaves the room, while the session still accepts commands.
	OnLoginEnd func(login *Login)
	// UnsentRecords returns the names of the cache records whose content has not reached the server yet. The device
	// keeps these records when the user signs out.
	UnsentRecords func(area *cache.Area) []string
	// UnsentRecordPrefix starts the name of every record that UnsentRecords reads or returns.
	UnsentRecordPrefix string
}

// Device holds the known rooms, the sign-in flow and the current session of one client. It is safe for concurrent use.
type Device struct {
	opt         Options
	store       *cache.Store
	deviceCache *cache.Area
	id          string              // random device ID, persisted across restarts
	secretKey   string              // protocol.SignInRequest.DeviceKey: like id, but secret
	pinResets   []protocol.PINReset // PIN resets reported at the last sign-in, until they are shown
	// keyOfEndedSignIn is the cache key of the last sign-in that the server ended without a wipe.
	keyOfEndedSignIn cacheKey
	outboxName       string // this instance's outbox name; see session.Options
	warnedNoStorage  bool   // the user was told that storage is not persistent
	roomFinder       RoomFinder
	hooks            []FeatureHooks // not modified after Start
	ctx              context.Context
	cancel           context.CancelFunc
	wg               sync.WaitGroup

	// changeSignal is signalled when the views may have changed, and noticeReady when a notice is queued.
	changeSignal, noticeReady chan struct{}

	loginStartMu     sync.Mutex // held while a user enters a room
	mu               sync.Mutex
	closed           bool
	knownRooms       []knownRoom
	roomStatus       map[string]RoomStatus // status of the known rooms, by address
	signIn           signInState
	pageSignIn       PageSignIn // until a login starts
	login            *Login
	switchingRooms   bool
	view             session.View
	notices          []UserNotice
	subscribers      map[int]func()
	noticeHandlers   map[int]func(UserNotice)
	nextSubscriberID int
}

// Login is the state of one user signed in to one room.
type Login struct {
	device    *Device
	Session   *session.Session
	room      knownRoom
	UserCache *cache.Area     // the user's cache area
	Context   context.Context // cancelled when the user leaves
	cancel    context.CancelFunc
	// displayedMeetings holds the IDs of the meetings that a screen shows. subscribedMeetings holds the IDs of the
	// meetings that the session is subscribed to.
	displayedMeetings, subscribedMeetings map[string]bool
	idle                                  idleLock // guarded by the device's mu
}

// New creates a device. Features must call AddHooks before Start is called.
func New(opt Options) *Device {
	if opt.Now == nil {
		opt.Now = time.Now
	}

	ctx, cancel := context.WithCancel(context.Background())
	d := &Device{
		opt:            opt,
		ctx:            ctx,
		cancel:         cancel,
		changeSignal:   make(chan struct{}, 1),
		noticeReady:    make(chan struct{}, 1),
		roomStatus:     map[string]RoomStatus{},
		subscribers:    map[int]func(){},
		noticeHandlers: map[int]func(UserNotice){},
	}

	d.store = cache.Open(opt.CacheDir, opt.CacheBytes)
	d.deviceCache = d.store.Area()

	d.id = opt.ID
	d.secretKey = opt.Key
	if !text.ValidID(d.id) || !text.ValidID(d.secretKey) {
		d.id = loadOrCreateDeviceID(d.deviceCache, deviceIDRecordName)
		d.secretKey = loadOrCreateDeviceID(d.deviceCache, deviceKeyRecordName)
	}

	d.pageSignIn = opt.PageSignIn
	d.opt.PageSignIn = PageSignIn{}
	d.outboxName = instanceOutboxName()
	d.knownRooms = loadKnownRooms(d.deviceCache)

	return d
}

// AddHooks registers a feature's callbacks. Hooks run in registration order.
func (d *Device) AddHooks(hooks FeatureHooks) { d.hooks = append(d.hooks, hooks) }

// Start starts room discovery and re-enters the last room if the user is still signed in.
func (d *Device) Start() {
	d.cleanSharedDeviceData()
	d.wg.Go(d.dispatchLoop)
	d.startDiscovery()

	switch {
	case d.opt.HomeURL != "":
		d.enterHomeRoomOrStartSignIn()
	case len(d.knownRooms) > 0 && d.knownRooms[0].Token != "":
		d.startLogin(d.knownRooms[0], nil)
	}
}

// Close saves the pending commands, stops all goroutines and waits for them.
func (d *Device) Close() {
	d.mu.Lock()
	if d.closed {
		d.mu.Unlock()
		return
	}

	d.closed = true
	login := d.login
	d.mu.Unlock()
	d.cancel()
	d.endLogin(login)
	d.cleanSharedDeviceData()

	if d.roomFinder != nil {
		d.roomFinder.Stop()
	}

	d.wg.Wait()
}

// Subscribe registers f to be called when the view models may have changed. Calls are coalesced and made one at a time
// on the device's goroutine. f may call any method except Close. cancel unsubscribes.
func (d *Device) Subscribe(f func()) (cancel func()) {
	d.mu.Lock()
	defer d.mu.Unlock()

	n := d.nextSubscriberID
	d.nextSubscriberID++
	d.subscribers[n] = f
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		delete(d.subscribers, n)
	}
}

// OnNotice registers f to be called with each notice for the user, on the device's goroutine.
func (d *Device) OnNotice(f func(UserNotice)) (cancel func()) {
	d.mu.Lock()
	defer d.mu.Unlock()

	n := d.nextSubscriberID
	d.nextSubscriberID++
	d.noticeHandlers[n] = f
	d.signalNotices()

	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		delete(d.noticeHandlers, n)
	}
}

// Stage returns the stage that determines which screens to show.
func (d *Device) Stage() SignInStage {
	d.mu.Lock()
	defer d.mu.Unlock()

	switch {
	case d.login != nil && d.login.idle.Locked:
		return StageLocked
	case d.login != nil || d.switchingRooms:
		return StageSignedIn
	case d.signIn.roomInfoReceived || d.opt.HomeURL != "":
		return StageSignIn
	}

	return StageRoomList
}

// CheckConnection reconnects immediately. Call it when the device wakes from sleep, the app returns to the foreground,
// or the network comes back.
func (d *Device) CheckConnection() {
	if login := d.CurrentLogin(); login != nil {
		login.Session.CheckConnection()
	}
}

// CurrentLogin returns the active login, or nil if nobody is signed in.
func (d *Device) CurrentLogin() *Login {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.login
}

// SessionView returns the session's latest view.
func (d *Device) SessionView() session.View {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.view
}

// Now returns the device's local time.
func (d *Device) Now() time.Time { return d.opt.Now() }

// DeviceCache returns the cache area that is shared by all users of the device.
func (d *Device) DeviceCache() *cache.Area { return d.deviceCache }

// MarkChanged signals that the view models may have changed.
func (d *Device) MarkChanged() {
	select {
	case d.changeSignal <- struct{}{}:
	default:
	}
}

// PostNotice queues a notice for the user.
func (d *Device) PostNotice(n UserNotice) {
	d.mu.Lock()
	d.notices = append(d.notices, n)
	d.mu.Unlock()
	d.signalNotices()
}

func (d *Device) signalNotices() {
	select {
	case d.noticeReady <- struct{}{}:
	default:
	}
}

// dispatchLoop runs after each change: it calls reconcile, the subscribers and the notice handlers.
func (d *Device) dispatchLoop() {
	for {
		select {
		case <-d.ctx.Done():
			return
		case <-d.changeSignal:
			d.updateSubscriptionsAndRunHooks()
			for _, f := range copyMapValues(&d.mu, d.subscribers) {
				f()
			}
		case <-d.noticeReady:
			d.mu.Lock()
			var all []UserNotice
			if len(d.noticeHandlers) > 0 { // a refusal can arrive before the screens exist
				all = d.notices
				d.notices = nil
			}
			d.mu.Unlock()

			for _, n := range all {
				for _, f := range copyMapValues(&d.mu, d.noticeHandlers) {
					f(n)
				}
			}
		}
	}
}

// copyMapValues locks mu and returns a copy of the map's values in key order. The values are callbacks, and the copy
// lets the caller run them without holding the lock.
func copyMapValues[F any](mu *sync.Mutex, m map[int]F) []F {
	mu.Lock()
	defer mu.Unlock()
	var out []F
	for _, n := range slices.Sorted(maps.Keys(m)) {
		out = append(out, m[n])
	}
	return out
}
