// Package devicetest has a device for tests that need no server: it sees what a
// test says, and notes what is wished.
package devicetest

import (
	"context"
	"sync"
	"testing"
	"time"

	"phonghop/client/internal/cache"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// Device is a device.Host without a session.
type Device struct {
	own   *cache.Area
	clock time.Time
	stay  *device.Stay
	parts []device.Part
	wait  sync.WaitGroup

	mu     sync.Mutex
	view   session.View
	wishes []meeting.Command
	told   []device.Notice
}

var _ device.Host = (*Device)(nil)

// New makes a device that sees this, at that time. Rooms join it; then Enter.
func New(t testing.TB, v session.View, now time.Time) *Device {
	d := &Device{own: cache.Memory(1 << 20).Area(), clock: now, view: v}
	t.Cleanup(d.wait.Wait)
	return d
}

// Set sets the device's clock.
func (d *Device) Set(now time.Time) { d.clock = now }

// See sets what the device sees.
func (d *Device) See(v session.View) { d.view = v }

// Rest waits for what Go runs.
func (d *Device) Rest() { d.wait.Wait() }

// Enter has a person come in.
func (d *Device) Enter() {
	in := &device.Stay{Area: cache.Memory(1 << 20).Area("somebody"), Context: context.Background()}
	for _, p := range d.parts {
		if p.Entered != nil {
			p.Entered(in)
		}
	}
	d.stay = in
}

// Wishes are the commands that were given since it was asked last.
func (d *Device) Wishes() []meeting.Command {
	d.mu.Lock()
	defer d.mu.Unlock()
	out := d.wishes
	d.wishes = nil
	return out
}

// Told are the notices that the person was given.
func (d *Device) Told() []device.Notice {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.told
}

// Join implements device.Host, as all that follows does.
func (d *Device) Join(p device.Part) { d.parts = append(d.parts, p) }

// Seen is what New was given.
func (d *Device) Seen() session.View { return d.view }

// Now is the time that New or Set was given.
func (d *Device) Now() time.Time { return d.clock }

// Stay is set by Enter.
func (d *Device) Stay() *device.Stay { return d.stay }

// Own is in memory.
func (d *Device) Own() *cache.Area { return d.own }

// Door leads nowhere.
func (d *Device) Door() device.Door { return device.Door{} }

// Submit notes the wish.
func (d *Device) Submit(_ string, _ meeting.ItemID, cmd meeting.Command) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.wishes = append(d.wishes, cmd)
	return ""
}

// SubmitInk notes the wish.
func (d *Device) SubmitInk(_ string, _ meeting.LayerID, _ bool, cmd meeting.Command) string {
	return d.Submit("", "", cmd)
}

// SubmitTask notes the wish.
func (d *Device) SubmitTask(cmd task.Command) string { return d.Submit("", "", cmd) }

// Background says that there is no server.
func (d *Device) Background(_ func(context.Context, *session.Server), out func(code string)) {
	out(session.CodeNetwork)
}

// Go runs f before the test ends.
func (d *Device) Go(f func()) { d.wait.Go(f) }

// OpenMeeting does nothing: all is seen.
func (d *Device) OpenMeeting(string) {}

// Touch does nothing.
func (d *Device) Touch() {}

// Renew does nothing.
func (d *Device) Renew() {}

// Tell notes the notice.
func (d *Device) Tell(n device.Notice) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.told = append(d.told, n)
}
