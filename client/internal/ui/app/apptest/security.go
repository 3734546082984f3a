package apptest

import (
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
)

// OpenWithIdleLock is like Open, and then sets the security profile Level2. leaveIdle moves the device's clock by an hour, and waits
// for the next check of the lock. The person must be no administrator, and a device does not lock during a sitting.
func (r *Room) OpenWithIdleLock(person meeting.PersonID, options ...Option) (w *Window, leaveIdle func()) {
	r.T.Helper()
	var idleTime atomic.Int64
	c := r.NewDevice(func(o *device.Options) {
		o.Now = func() time.Time { return time.Now().Add(time.Duration(idleTime.Load())) }
	})

	r.closeWindow()
	r.SignInOn(c, person, false)
	w = r.Show(c, options...)
	r.ChangeRoster(roster.SetProfile{Profile: security.Level2})

	return w, func() {
		const idleCheckInterval = 5 * time.Second
		idleTime.Add(int64(time.Hour))
		r.Wait(idleCheckInterval)
	}
}

// ReplaceServerKey restarts the server at its address with a new key, as an impostor or a new installation would have.
func (r *Room) ReplaceServerKey() {
	r.T.Helper()
	r.Stop()
	r.Must(os.RemoveAll(filepath.Join(r.Dir(), "tls")))
	r.Start()
	r.Reconnect()
}
