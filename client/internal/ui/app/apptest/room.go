// Package apptest runs the whole client in a test window, against a real server. A test sets the state with real commands,
// acts as a user does, and checks what the window shows and what the server has recorded:
//
//	apptest.Run(t, func(r *apptest.Room) {
//		r.OpenSitting()
//		w := r.Open(apptest.Member)
//		w.Go(route.ServiceRequests{Meeting: apptest.MeetingID})
//		w.Tap(i18n.T("service.kind.pen"))
//		w.ExpectText(i18n.T("service.withdraw"))
//	})
//
// Everything runs in a synctest bubble on a network in memory. Time passes only when nothing else can happen, so a test never
// polls or sleeps in real time. The rendering of PDF pages and the operating system's dialogs are always replaced. A test can also
// replace single replies of the server; see Room.Intercept.
//
// This package imports every screen, so tests that use it are in the external test package of their screen.
package apptest

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// As in the client, all times are shown in the room's time zone.
func init() { time.Local = workday.VietnamTimeZone } //nolint:gochecknoinits // before any goroutine reads it

// StartTime is the time at which every test begins: a Monday, at the start of the sample meeting.
var StartTime = time.Date(2026, 11, 23, 8, 0, 0, 0, workday.VietnamTimeZone)

// ActionTime is the time that passes after each action of a user. It is longer than the guard against double taps, and than the
// delays with which changes are batched.
const ActionTime = 1100 * time.Millisecond

// Room is the server of one test. Its methods fail the test on an error. The test's goroutine acts as the main goroutine.
type Room struct {
	*servertest.Room
	T *testing.T

	network   *servertest.Network
	mainQueue chan func()
	window    *Window // the one that is open, or nil

	mu         sync.Mutex
	events     []meeting.Body
	requests   []string
	intercepts map[string]http.HandlerFunc
}

// Run calls test with a new room that has the sample people and their office, and no meeting. It cannot start subtests; call Run
// in each subtest instead.
func Run(t *testing.T, test func(r *Room)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		t.Setenv("LC_ALL", "en_US.UTF-8") // Fyne logs an error for each window if the system has no locale
		time.Sleep(time.Until(StartTime))

		r := &Room{
			T:          t,
			network:    &servertest.Network{},
			mainQueue:  make(chan func(), 4096),
			intercepts: map[string]http.HandlerFunc{},
		}

		t.Cleanup(mainthread.ReplaceRunner(func(f func()) { r.mainQueue <- f }))
		t.Cleanup(session.ReplaceDialer(r.network.Dial))

		r.Room = servertest.NewOn(t, r.network, r.intercept)
		r.addSamplePeople()
		r.OnMeetingEvent(r.recordEvent)
		r.Intercept(protocol.GetPageImage, r.serveSmallPage)

		defer r.finish()
		test(r)
	})
}

// serveSmallPage sends every page image at protocol.WidthSmall, because decoding larger ones would take half the time of a test.
func (r *Room) serveSmallPage(w http.ResponseWriter, request *http.Request) {
	query := request.URL.Query()
	query.Set("width", strconv.Itoa(protocol.WidthSmall))
	request.URL.RawQuery = query.Encode()
	r.Handler().ServeHTTP(w, request)
}

// finish closes the window, and runs the work that it has left, which would otherwise wait in package variables for the next test.
func (r *Room) finish() {
	r.network.SetStalled(false)
	r.closeWindow()
	r.Wait(0)
	clearFyneCaches()
	r.Wait(0)
}

// Wait lets d pass, and runs all work that becomes due on the server, on the devices and in the window.
func (r *Room) Wait(d time.Duration) {
	end := time.After(d)
	for {
		select {
		case f := <-r.mainQueue:
			f()
		case <-end:
			for synctest.Wait(); len(r.mainQueue) > 0; synctest.Wait() {
				(<-r.mainQueue)()
			}
			return
		}
	}
}

// Must fails the test if err is not nil.
func (r *Room) Must(err error) {
	r.T.Helper()
	if err != nil {
		r.T.Fatal(err)
	}
}

// Do executes commands in the sample meeting, as if the person's device had sent them.
func (r *Room) Do(person meeting.PersonID, commands ...meeting.Command) {
	r.T.Helper()
	r.DoIn(MeetingID, person, commands...)
}

// DoIn is like Do in any meeting, poll or shelf.
func (r *Room) DoIn(meetingID string, person meeting.PersonID, commands ...meeting.Command) {
	r.T.Helper()
	for _, cmd := range commands {
		r.Must(r.Execute(meetingID, person, cmd))
	}
	r.showChange()
}

// DoTask is like Do for task commands.
func (r *Room) DoTask(person meeting.PersonID, commands ...task.Command) {
	r.T.Helper()
	for _, cmd := range commands {
		r.Must(r.ExecuteTask(person, cmd))
	}
	r.showChange()
}

// ChangeRoster executes commands on the people, units and rules of the room, with the rights of the server's owner.
func (r *Room) ChangeRoster(commands ...roster.Command) {
	r.T.Helper()
	for _, cmd := range commands {
		r.Must(r.Services().Registry.Roster().Do(context.Background(), roster.Actor{IsOwner: true}, cmd))
	}
	r.showChange()
}

// Fetch sends a request with a new session of the person, and returns the reply.
func Fetch[Reply any](r *Room, person meeting.PersonID, request protocol.Request[Reply]) Reply {
	r.T.Helper()
	server := session.NewServer(r.URL, keypin.New(r.Fingerprint))
	server.SetToken(r.SignIn(string(person)))

	reply, err := session.Fetch(context.Background(), server, request)
	r.Must(err)
	r.showChange()

	return reply
}

// showChange lets the open window follow a change. Without a window no time passes, so that setting up a state takes none.
func (r *Room) showChange() {
	if r.window != nil {
		r.Wait(ActionTime)
	}
}

// State returns the sample meeting as the server has it, with all streams.
func (r *Room) State() meeting.State {
	r.T.Helper()
	return r.StateOf(MeetingID)
}

// StateOf is like State for any meeting, poll or shelf.
func (r *Room) StateOf(meetingID string) meeting.State {
	r.T.Helper()
	state, err := r.Services().Registry.Meetings().UnfilteredState(context.Background(), meetingID)
	r.Must(err)
	return state
}

// Roster returns the people, units and rules as the server has them.
func (r *Room) Roster() roster.State { return r.Services().Registry.Roster().State() }

func (r *Room) recordEvent(body meeting.Body) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.events = append(r.events, body)
}

// TakeEvents returns the events of all meetings since the last call, or since the last Open. Use it to check that a tap had one
// effect, or none; check other results in State. An event that goes to several streams is listed for each.
func (r *Room) TakeEvents() []meeting.Body {
	r.mu.Lock()
	defer r.mu.Unlock()

	events := r.events
	r.events = nil
	return events
}

// TakeRequests is like TakeEvents for HTTP requests, as in "GET /v1/erasures?q=a".
func (r *Room) TakeRequests() []string {
	r.mu.Lock()
	defer r.mu.Unlock()

	requests := r.requests
	r.requests = nil
	return requests
}

// Endpoint is a protocol.Endpoint of any type.
type Endpoint interface{ Pattern() string }

// Intercept makes handler answer the requests for an endpoint in place of the server; nil ends that. Use it only for an answer that
// depends on the server's machine or on another system, or for a failure that no command can cause.
func (r *Room) Intercept(endpoint Endpoint, handler http.HandlerFunc) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if handler == nil {
		delete(r.intercepts, endpoint.Pattern())
	} else {
		r.intercepts[endpoint.Pattern()] = handler
	}
}

// Reply returns a handler for Intercept that answers with an HTTP status and a JSON body.
func Reply(status int, body any) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(body) // the device may have given up
	}
}

func (r *Room) intercept(server http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		mux := http.NewServeMux()
		mux.Handle("/", server)

		r.mu.Lock()
		r.requests = append(r.requests, request.Method+" "+request.URL.RequestURI())
		for pattern, handler := range r.intercepts {
			mux.Handle(pattern, handler)
		}
		r.mu.Unlock()

		mux.ServeHTTP(w, request)
	})
}

// Disconnect cuts all devices off from the server. Do and its relatives still work.
func (r *Room) Disconnect() {
	r.network.SetDown(true)
	r.DropConnections()
	r.Wait(ActionTime)
}

// Stall makes the network deliver nothing, so that commands and requests stay unanswered. A device notices after 12 seconds.
func (r *Room) Stall() { r.network.SetStalled(true) }

// Reconnect ends Disconnect and Stall, and waits until the open window has caught up.
func (r *Room) Reconnect() {
	r.network.SetDown(false)
	r.network.SetStalled(false)
	if r.window != nil {
		r.window.Controller.Device.CheckConnection()
	}
	r.Wait(ActionTime)
}

// NewDevice starts a device without a window, which knows no room yet. change may be nil.
func (r *Room) NewDevice(change func(*device.Options)) *controller.Controller {
	options := device.Options{
		ClientVersion: "test",
		DeviceName:    "Máy tính bảng 12",
		FindRooms:     func(discovery.RoomProbeFunc) device.RoomFinder { return nil },
	}
	if change != nil {
		change(&options)
	}

	c := controller.New(options)
	r.T.Cleanup(c.Device.Close)
	return c
}

// Device returns a new device without a window, on which the person is signed in. Use it for what a single command cannot do, such
// as a secret ballot, and call Wait after each of its actions.
func (r *Room) Device(person meeting.PersonID) *controller.Controller {
	r.T.Helper()
	c := r.NewDevice(nil)
	r.SignInOn(c, person, false)
	return c
}

// SignInOn signs a person in on a device that NewDevice has returned.
func (r *Room) SignInOn(c *controller.Controller, person meeting.PersonID, isSharedDevice bool) {
	r.T.Helper()
	r.Must(c.Device.JoinRoomAtAddress(r.URL + "/join?fp=" + r.Fingerprint.String()))
	r.Wait(0)

	c.Device.SignInAs(person, servertest.PIN, isSharedDevice)
	r.Wait(ActionTime)
	if stage := c.Device.Stage(); stage != device.StageSignedIn {
		r.T.Fatalf("%s cannot sign in: stage %s, error %q", person, stage, c.Device.SignIn().ErrorCode)
	}
}
