package discovery

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// fakeNetwork simulates which rooms are announced and which addresses respond.
type fakeNetwork struct {
	mu             sync.Mutex
	rooms          map[string]announcement
	reachableHosts map[string]bool
	probeCount     int
}

func (w *fakeNetwork) update(change func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change()
}

// reportAnnouncements reports all rooms every 15 s.
func (w *fakeNetwork) reportAnnouncements(ctx context.Context, onAdvert func(announcement), onError func(error)) {
	for {
		w.mu.Lock()
		var all []announcement
		for _, a := range w.rooms {
			all = append(all, a)
		}
		w.mu.Unlock()
		onError(nil)

		for _, a := range all {
			onAdvert(a)
		}

		select {
		case <-ctx.Done():
			return
		case <-time.After(15 * time.Second):
		}
	}
}

func (w *fakeNetwork) probe(ctx context.Context, _ Room, addr netip.AddrPort) error {
	w.mu.Lock()
	ok := w.reachableHosts[addr.Addr().String()]
	w.probeCount++
	w.mu.Unlock()

	if ok {
		time.Sleep(10 * time.Millisecond)
		return nil
	}

	<-ctx.Done() // an offline host does not even refuse the connection
	return ctx.Err()
}

func newAnnouncement(id, name string, addrs ...string) announcement {
	a := announcement{Service: testService(id, name)}
	for _, s := range addrs {
		a.addrs = append(a.addrs, netip.MustParseAddr(s))
	}
	return a
}

var homeNetwork = network{
	ipv6Zones: []string{"eth0", "wlan0"},
	prefixes:  []netip.Prefix{netip.MustParsePrefix("192.168.1.0/24"), netip.MustParsePrefix("fd00:1::/64")},
}

func (w *fakeNetwork) browse(t *testing.T) *Browser {
	o := Options{Probe: w.probe}.withDefaults()
	return browse(t.Context(), o, w.reportAnnouncements, func() network { return homeNetwork })
}

// waitForRooms waits until the list satisfies condition and returns the elapsed time.
func waitForRooms(t *testing.T, b *Browser, timeout time.Duration, description string, condition func([]Room) bool) time.Duration {
	t.Helper()
	begin := time.Now()
	for !condition(b.Rooms()) {
		if time.Since(begin) > timeout {
			t.Fatalf("not after %v: %s; the list is %+v", timeout, description, b.Rooms())
		}
		time.Sleep(100 * time.Millisecond)
	}

	return time.Since(begin)
}

func TestRoomsAreAddedAndRemoved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeNetwork{
			rooms:          map[string]announcement{"a": newAnnouncement("a", "Phòng họp A", "192.168.1.10")},
			reachableHosts: map[string]bool{"192.168.1.10": true},
		}
		b := w.browse(t)
		defer b.Stop()

		waitForRooms(t, b, 2*time.Second, "A answers", func(r []Room) bool { return len(r) == 1 && r[0].Status == Reachable })
		if got := b.Rooms()[0].URL(); got != "https://192.168.1.10:8443/" {
			t.Errorf("URL %s", got)
		}

		time.Sleep(40 * time.Minute) // longer than zeroconf would listen
		w.update(func() {
			w.rooms["b"] = newAnnouncement("b", "Phòng họp B", "192.168.1.11")
			w.reachableHosts["192.168.1.11"] = true
		})
		waitForRooms(t, b, 20*time.Second, "B appears", func(r []Room) bool { return len(r) == 2 && r[1].Status == Reachable })

		w.update(func() {
			delete(w.rooms, "a")
			w.reachableHosts["192.168.1.10"] = false
		})
		waitForRooms(t, b, 15*time.Second, "A is silent", func(r []Room) bool { return len(r) == 2 && r[0].Status == Unreachable })
		waitForRooms(t, b, 45*time.Second, "A leaves", func(r []Room) bool { return len(r) == 1 && r[0].ID == "b" })
	})
}

func TestRoomExpiresWithin60Seconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// Repeat the test with the room removed at different moments, so that the result does not depend on the timing
		// of the periodic queries and probes.
		for offset := range 20 {
			w := &fakeNetwork{
				rooms:          map[string]announcement{"a": newAnnouncement("a", "A", "192.168.1.10")},
				reachableHosts: map[string]bool{"192.168.1.10": true},
			}
			b := w.browse(t)
			time.Sleep(30*time.Second + time.Duration(offset)*777*time.Millisecond)
			w.update(func() {
				clear(w.rooms)
				clear(w.reachableHosts)
			})
			if took := waitForRooms(t, b, time.Minute, "A leaves", func(r []Room) bool { return len(r) == 0 }); took > 45*time.Second {
				t.Errorf("it took %v", took)
			}

			b.Stop()
		}
	})
}

func TestReachableRoomStaysWhenAnnouncementsAreLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeNetwork{
			rooms:          map[string]announcement{"a": newAnnouncement("a", "A", "192.168.1.10")},
			reachableHosts: map[string]bool{"192.168.1.10": true},
		}
		b := w.browse(t)
		defer b.Stop()

		time.Sleep(5 * time.Second)
		w.update(func() { clear(w.rooms) })
		time.Sleep(10 * time.Minute)
		if r := b.Rooms(); len(r) != 1 || r[0].Status != Reachable {
			t.Fatalf("%+v", r)
		}
	})
}

func TestAnnouncedRoomCanBeUnreachable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeNetwork{rooms: map[string]announcement{"a": newAnnouncement("a", "A", "192.168.1.10")}}
		b := w.browse(t)
		defer b.Stop()

		time.Sleep(time.Second)
		if r := b.Rooms(); len(r) != 1 || r[0].Status != Checking {
			t.Fatalf("at first: %+v", r)
		}

		time.Sleep(10 * time.Minute)
		if r := b.Rooms(); len(r) != 1 || r[0].Status != Unreachable || !r[0].Addr.IsValid() {
			t.Fatalf("%+v", r)
		}
	})
}

func TestRoomWithManyAddressesIsListedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeNetwork{
			rooms: map[string]announcement{
				"a": newAnnouncement("a", "A", "10.0.0.5", "fe80::1", "2001:db8::1", "192.168.1.10", "fd00:1::9"),
			},
			reachableHosts: map[string]bool{"2001:db8::1": true, "fe80::1%wlan0": true},
		}

		b := w.browse(t)
		defer b.Stop()

		time.Sleep(time.Second)
		r := b.Rooms()
		if len(r) != 1 {
			t.Fatalf("%+v", r)
		}

		want := []string{"192.168.1.10:8443", "[fd00:1::9]:8443", "10.0.0.5:8443", "[2001:db8::1]:8443",
			"[fe80::1%eth0]:8443", "[fe80::1%wlan0]:8443"}

		var got []string
		for _, a := range r[0].Addrs {
			got = append(got, a.String())
		}

		if !slices.Equal(got, want) {
			t.Errorf("order %v, want %v", got, want)
		}
		if r[0].Addr.String() != "[2001:db8::1]:8443" && r[0].Addr.String() != "[fe80::1%wlan0]:8443" {
			t.Errorf("chose %v, which does not answer", r[0].Addr)
		}

		kept := r[0].Addr

		// A higher-ranked address of the room becomes reachable. Room.Addr must keep the old address as long as that
		// address still responds.
		w.update(func() { w.reachableHosts["192.168.1.10"] = true })
		time.Sleep(15 * time.Second)
		if r := b.Rooms(); r[0].Addr != kept {
			t.Errorf("changed from %v to %v", kept, r[0].Addr)
		}

		w.update(func() { w.reachableHosts = map[string]bool{"192.168.1.10": true} })
		time.Sleep(15 * time.Second)
		if r := b.Rooms(); r[0].Addr.String() != "192.168.1.10:8443" || r[0].Status != Reachable {
			t.Errorf("still %v, %v", r[0].Addr, r[0].Status)
		}
	})
}

func TestRoomAddressChangeIsDetected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeNetwork{
			rooms:          map[string]announcement{"a": newAnnouncement("a", "A", "192.168.1.10")},
			reachableHosts: map[string]bool{"192.168.1.10": true},
		}
		b := w.browse(t)
		defer b.Stop()

		time.Sleep(5 * time.Second)
		moved := newAnnouncement("a", "Phòng mới", "192.168.1.77")
		w.update(func() {
			w.rooms["a"] = moved
			w.reachableHosts = map[string]bool{"192.168.1.77": true}
		})
		time.Sleep(75 * time.Second)

		r := b.Rooms()
		if len(r) != 1 || r[0].Name != "Phòng mới" || len(r[0].Addrs) != 1 || r[0].Addr.String() != "192.168.1.77:8443" {
			t.Fatalf("%+v", r)
		}
	})
}

func TestSpoofedIDGetsSeparateEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		real := newAnnouncement("a", "A", "192.168.1.10")
		fake := newAnnouncement("a", "A", "192.168.1.66")
		fake.Fingerprint[0] ^= 1
		w := &fakeNetwork{rooms: map[string]announcement{"real": real, "fake": fake}, reachableHosts: map[string]bool{"192.168.1.10": true}}
		b := w.browse(t)
		defer b.Stop()

		time.Sleep(5 * time.Second)
		r := b.Rooms()
		if len(r) != 2 || r[0].Fingerprint == r[1].Fingerprint || len(r[0].Addrs) != 1 || len(r[1].Addrs) != 1 {
			t.Fatalf("%+v", r)
		}
	})
}

func TestRoomListStaysLimitedWithManyAnnouncements(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeNetwork{rooms: map[string]announcement{}}
		for i := range 1000 {
			a := newAnnouncement(fmt.Sprintf("r%d", i), "x")
			for j := range 40 {
				a.addrs = append(a.addrs, netip.AddrFrom4([4]byte{10, byte(i), byte(i >> 8), byte(j)}))
			}
			w.rooms[a.ID] = a
		}

		b := w.browse(t)
		time.Sleep(30 * time.Second)

		r := b.Rooms()
		if len(r) != maxDiscoveredRooms || len(r[0].Addrs) != maxAddrsPerRoom {
			t.Errorf("%d rooms, the first with %d addresses", len(r), len(r[0].Addrs))
		}

		b.Stop()
		b.Stop()
		w.mu.Lock()
		defer w.mu.Unlock()

		if w.probeCount > 12*maxConcurrentProbes {
			t.Errorf("%d probes in 30 s", w.probeCount)
		}
	})
}

func TestErrReportsSourceFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		broken := errors.New("no network")
		src := func(ctx context.Context, _ func(announcement), report func(error)) {
			report(broken)
			time.Sleep(time.Minute)
			report(nil)
			<-ctx.Done()
		}

		b := browse(t.Context(), Options{Probe: (&fakeNetwork{}).probe}.withDefaults(), src, func() network { return homeNetwork })
		defer b.Stop()

		<-b.Updates()
		if !errors.Is(b.Err(), broken) {
			t.Errorf("Err() = %v", b.Err())
		}

		<-b.Updates()
		if b.Err() != nil {
			t.Errorf("Err() = %v", b.Err())
		}
	})
}

func TestIdleBrowserStopsUntilItIsAskedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &fakeNetwork{
			rooms:          map[string]announcement{"a": newAnnouncement("a", "A", "192.168.1.10")},
			reachableHosts: map[string]bool{"192.168.1.10": true},
		}
		var probes atomic.Int32
		o := Options{IdleAfter: 30 * time.Second, Probe: func(ctx context.Context, r Room, at netip.AddrPort) error {
			probes.Add(1)
			return w.probe(ctx, r, at)
		}}
		var locks atomic.Int32
		o.AllowMulticast = func() func() {
			locks.Add(1)
			return func() { locks.Add(-1) }
		}
		b := browse(t.Context(), o.withDefaults(), w.reportAnnouncements, func() network { return homeNetwork })
		defer b.Stop()

		isListed := func(r []Room) bool { return len(r) == 1 && r[0].Status == Reachable }
		for range 2 {
			waitForRooms(t, b, 2*time.Second, "A answers", isListed)
			for range 10 {
				time.Sleep(20 * time.Second)
				if !isListed(b.Rooms()) || locks.Load() != 1 {
					t.Fatal("the search stopped or holds no multicast lock although the list is in use")
				}
			}

			time.Sleep(time.Minute)
			before := probes.Load()
			time.Sleep(time.Hour)
			if probes.Load() != before || locks.Load() != 0 {
				t.Fatalf("%d probes and %d multicast locks while idle", probes.Load()-before, locks.Load())
			}
		}
	})
}
