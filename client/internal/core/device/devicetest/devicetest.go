// Package devicetest provides a fake device for tests without a server. It returns a preset view and records commands.
package devicetest

import (
	"context"
	"sync"
	"testing"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Device is a fake device.Host without a session.
type Device struct {
	deviceCache *cache.Area
	clock       time.Time
	login       *device.Login
	hooks       []device.FeatureHooks
	wg          sync.WaitGroup

	mu       sync.Mutex
	view     session.View
	commands []meeting.Command
	notices  []device.UserNotice
}

var _ device.Host = (*Device)(nil)

// New creates a device with the given view and time. Register the features, then call Enter.
func New(t testing.TB, v session.View, now time.Time) *Device {
	d := &Device{deviceCache: cache.NewMemory(1 << 20).Area(), clock: now, view: v}
	t.Cleanup(d.wg.Wait)
	return d
}

// SetNow sets the device's clock.
func (d *Device) SetNow(now time.Time) { d.clock = now }

// SetView sets the session view.
func (d *Device) SetView(v session.View) { d.view = v }

// Wait waits for the goroutines started by Go.
func (d *Device) Wait() { d.wg.Wait() }

// SimulateSignIn simulates a sign-in.
func (d *Device) SimulateSignIn() {
	login := &device.Login{UserCache: cache.NewMemory(1 << 20).Area("somebody"), Context: context.Background()}
	for _, hooks := range d.hooks {
		if hooks.OnLoginStart != nil {
			hooks.OnLoginStart(login)
		}
	}
	d.login = login
}

// TakeCommands returns and clears the recorded commands.
func (d *Device) TakeCommands() []meeting.Command {
	d.mu.Lock()
	defer d.mu.Unlock()
	out := d.commands
	d.commands = nil
	return out
}

// Notices returns the notices posted so far.
func (d *Device) Notices() []device.UserNotice {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.notices
}

// AddHooks registers hooks. It and the following methods implement device.Host.
func (d *Device) AddHooks(hooks device.FeatureHooks) { d.hooks = append(d.hooks, hooks) }

// SessionView returns the view set by New or SetView.
func (d *Device) SessionView() session.View { return d.view }

// Now returns the time set by New or SetNow.
func (d *Device) Now() time.Time { return d.clock }

// CurrentLogin returns the login created by Enter.
func (d *Device) CurrentLogin() *device.Login { return d.login }

// DeviceCache returns an in-memory cache area.
func (d *Device) DeviceCache() *cache.Area { return d.deviceCache }

// JoinInfo returns the zero value.
func (d *Device) JoinInfo() device.RoomJoinDetails { return device.RoomJoinDetails{} }

// Submit records the command.
func (d *Device) Submit(_ string, cmd meeting.Command) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.commands = append(d.commands, cmd)
	return nil
}

// SubmitInk records the command.
func (d *Device) SubmitInk(_ string, _ meeting.LayerID, _ bool, cmd meeting.Command) error {
	return d.Submit("", cmd)
}

// SubmitTask records the command.
func (d *Device) SubmitTask(cmd task.Command) error { return d.Submit("", cmd) }

// RunRequest always fails with a network error.
func (d *Device) RunRequest(_ func(context.Context, *session.Server), onError func(error)) {
	onError(device.NewError(session.CodeNetwork))
}

// Send always fails with a network error.
func (d *Device) Send(_ protocol.Call, _ any, done func(error)) {
	done(device.NewError(session.CodeNetwork))
}

// Go runs f in a goroutine that the test waits for.
func (d *Device) Go(f func()) { d.wg.Go(f) }

// OpenMeeting does nothing.
func (d *Device) OpenMeeting(string) {}

// MarkChanged does nothing.
func (d *Device) MarkChanged() {}

// RefreshFeatures does nothing.
func (d *Device) RefreshFeatures() {}

// PostNotice records the notice.
func (d *Device) PostNotice(n device.UserNotice) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.notices = append(d.notices, n)
}
