package agenda

import (
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
)

// reconcilingDevice runs the Reconcile hook after each change, as the device does.
type reconcilingDevice struct {
	device.Host
	view    session.View
	hooks   device.FeatureHooks
	start   time.Time
	mu      sync.Mutex
	changes []time.Duration
}

func (d *reconcilingDevice) AddHooks(h device.FeatureHooks) { d.hooks = h }
func (d *reconcilingDevice) Now() time.Time                 { return time.Now() }

func (d *reconcilingDevice) MarkChanged() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.changes = append(d.changes, time.Since(d.start))
	d.hooks.Reconcile(nil, d.view)
}

func TestAlarmRingsAtKnownInstantsAndEachMinuteOfTheServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const s = time.Second
		server := time.Now().Add(10 * s) // a bubble starts at a full minute
		d := &reconcilingDevice{start: time.Now(), view: session.View{
			ConnState:   session.ConnLive,
			ClockOffset: 10 * s,
			Outbox:      []replica.OutboxCommand{{Command: meeting.RequestFloor{}, At: server}},
			Meetings: map[string]meeting.State{"m": {Contents: map[meeting.ItemID]meeting.Content{
				"i": {Votes: []meeting.Voting{{Deadline: server.Add(75 * s)}}}}}},
		}}

		svc := New(d)
		d.MarkChanged()
		time.Sleep(2 * time.Minute)
		svc.alarm.Stop()
		d.mu.Lock()
		defer d.mu.Unlock()

		if want := []time.Duration{0, unsentWarningDelay, 50 * s, 75 * s, 110 * s}; !slices.Equal(d.changes, want) {
			t.Errorf("changes after %v, want %v", d.changes, want)
		}
	})
}

func TestSpeechClock(t *testing.T) {
	s := SpeechClock{Since: time.Unix(1e9, 0), Limit: 5 * time.Minute}
	for after, want := range map[time.Duration]time.Duration{
		0: 5 * time.Minute, 4 * time.Minute: time.Minute, 6 * time.Minute: -time.Minute,
		-time.Hour: 5 * time.Minute, // a clock that was set back
	} {
		now := s.Since.Add(after)
		if got := s.Remaining(now); got != want || s.InLastMinute(now) != (want <= time.Minute) {
			t.Errorf("after %v: %v left, want %v", after, got, want)
		}
	}

	s.Limit = 0
	if s.InLastMinute(s.Since) {
		t.Error("a speech without a limit has a last minute")
	}
}
