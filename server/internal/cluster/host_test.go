package cluster

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

type starter = func(number int, change ...func(*server)) *server

// Servers that start at once share the rooms, and devices find each at any of them.
func TestStartAtOnce(t *testing.T) {
	inWorld(t, 7, func(t *testing.T, w *world, start starter) {
		a, b, c := start(1), start(2), start(3)
		synctest.Wait()
		early := w.come(1, 0) // before anybody has the room
		if early.ask() == "" {
			t.Error("who came first was sent away")
		}
		time.Sleep(5 * time.Second)
		counts, terms := w.shares(a, b, c)
		slices.Sort(counts)
		if !slices.Equal(counts, []int{2, 2, 3}) || terms != 7 {
			t.Errorf("shares %v after %d takes", counts, terms)
		}
		for room := range 7 {
			who := w.come(1, room).ask()
			if who == "" || w.come(2, room).ask() != who || w.come(3, room).ask() != who {
				t.Errorf("room %d is not the same everywhere", room)
			}
		}
	})
}

// noisy has people in all rooms: none is moved.
func noisy(s *server) { s.noisy = true }

// The rooms of a server that stands still go on elsewhere within 3 s. It says nothing
// more in them, also not when it wakes up and still believes that they are its own.
func TestStandsStill(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world, start starter) {
		a := start(1, noisy)
		time.Sleep(3 * time.Second)
		b := start(2, noisy)
		time.Sleep(3 * time.Second)
		old, led := w.come(1, 0), w.come(2, 0)
		if old.ask() != a.Address || led.ask() != a.Address {
			t.Fatal("the first server has not the room")
		}
		wake := sync.OnceFunc(a.register.stand())
		defer wake()
		began := time.Now()
		if who := led.ask(); who != a.Address { // what is under way comes
			t.Errorf("asked at once: %q", who)
		}
		time.Sleep(deadAfter)
		late := make(chan string)
		go func() { late <- old.ask() }()
		if who := w.find(2, 0); who != b.Address {
			t.Errorf("%q has the room", who)
		}
		if long := time.Since(began); long > 3*time.Second {
			t.Errorf("the room was away for %s", long)
		}
		if who := led.ask(); who != "" {
			t.Errorf("a device hangs on to %q", who)
		}
		synctest.Wait()
		select {
		case who := <-late:
			t.Fatalf("the old server says %q", who)
		default:
		}
		wake()
		if who := <-late; who != "" {
			t.Errorf("the old server wakes up and says %q", who)
		}
		time.Sleep(time.Second)
		if who := w.find(1, 0); who != b.Address {
			t.Errorf("at the old server's address answers %q", who)
		}
	})
}

// A short pause costs nothing.
func TestStandsStillForAMoment(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world, start starter) {
		a := start(1, noisy)
		time.Sleep(3 * time.Second)
		start(2, noisy)
		time.Sleep(3 * time.Second)
		d := w.come(2, 0)
		for range 10 {
			wake := a.register.stand()
			time.Sleep(time.Second)
			wake()
			time.Sleep(beatEvery)
			if who := d.ask(); who != a.Address {
				t.Fatalf("%q answers", who)
			}
		}
	})
}

// A program that is gone from a machine that answers is not waited for as one that may only be slow. One
// that lives keeps its rooms, whatever stands before its port.
func TestKilled(t *testing.T) {
	inWorld(t, 4, func(t *testing.T, w *world, start starter) {
		a, b := start(1, noisy), start(2, noisy)
		time.Sleep(5 * time.Second)
		_ = a.Inner.Close()
		time.Sleep(5 * time.Second)
		if len(b.Rooms()) != 2 {
			t.Fatalf("the other one has %v", b.Rooms())
		}
		defer a.register.stand()()
		time.Sleep(3*beatEvery + lookAgain)
		if len(b.Rooms()) != 4 {
			t.Errorf("the other one has %v", b.Rooms())
		}
	})
}

// While the database is away, people go on reading; afterwards all is as before.
func TestRegisterAway(t *testing.T) {
	inWorld(t, 5, func(t *testing.T, w *world, start starter) {
		a, b := start(1, noisy), start(2, noisy)
		time.Sleep(5 * time.Second)
		counts, terms := w.shares(a, b)
		d := w.come(1, 0)
		w.set(true)
		for range 10 {
			time.Sleep(time.Second)
			if d.ask() == "" || w.come(2, 1).ask() == "" {
				t.Fatal("nobody answers")
			}
		}
		w.mu.Lock()
		w.view.Servers = nil // it had crashed
		w.mu.Unlock()
		w.set(false)
		time.Sleep(5 * time.Second)
		if again, now := w.shares(a, b); !slices.Equal(again, counts) || now != terms || d.ask() == "" {
			t.Errorf("shares %v, then %v after %d more takes", counts, again, now-terms)
		}
	})
}

// A server that alone does not reach the database tells nobody anything old, and has
// devices go elsewhere until it does.
func TestCutOffAlone(t *testing.T) {
	t.Run("from the database", func(t *testing.T) { cutOff(t, false) })
	t.Run("from the others, too", func(t *testing.T) { cutOff(t, true) })
}

func cutOff(t *testing.T, apart bool) {
	inWorld(t, 2, func(t *testing.T, w *world, start starter) {
		a, b := start(1, noisy), start(2, noisy)
		time.Sleep(5 * time.Second)
		room, _ := strconv.Atoi(a.Rooms()[0][1:])
		d := w.come(1, room)
		if who := d.ask(); who != a.Address {
			t.Fatalf("%q answers", who)
		}
		a.register.cut.Store(true)
		a.apart.Store(apart)
		time.Sleep(3 * time.Second)
		if who := d.ask(); who != "" {
			t.Errorf("%q still answers", who)
		}
		if who := w.find(2, room); who != b.Address {
			t.Errorf("%q has the room", who)
		}
		time.Sleep(5 * time.Second)
		if c, err := w.dial(t.Context(), fmt.Sprintf("10.0.0.1:%d", 9000+room)); err == nil {
			t.Error("devices still come to it")
			_ = c.Close()
		}
		a.register.cut.Store(false)
		a.apart.Store(false)
		time.Sleep(3 * time.Second)
		if who := w.find(1, room); who != b.Address {
			t.Errorf("afterwards %q answers", who)
		}
	})
}

// Where the only other server has died with the database, nobody has taken a room: people go on reading.
func TestRegisterAndTheOtherAway(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world, start starter) {
		a, b := start(1, noisy), start(2, noisy)
		time.Sleep(5 * time.Second)
		room, _ := strconv.Atoi(a.Rooms()[0][1:])
		d := w.come(1, room)
		w.set(true)
		_ = b.Inner.Close()
		time.Sleep(20 * time.Second)
		if who := d.ask(); who != a.Address {
			t.Errorf("%q answers", who)
		}
	})
}

// A room that was taken while the ports were closed is given back.
func TestTakenWithoutAPort(t *testing.T) {
	if h := New(Config{}); h.keep(t.Context(), Room{Name: "r0", Term: 1}, time.Now()) {
		t.Error("it is kept where nobody can come")
	}
}

func (w *world) set(away bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.away = away
}

// A second server with the address of a first one takes its place.
func TestReplaced(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world, start starter) {
		a := start(1, noisy)
		time.Sleep(3 * time.Second)
		b := start(1, noisy)
		if err := a.run(); !errors.Is(err, ErrReplaced) {
			t.Errorf("the first one: %v", err)
		}
		time.Sleep(3 * time.Second)
		if counts, _ := w.shares(a, b); !slices.Equal(counts, []int{0, 2}) {
			t.Errorf("shares %v", counts)
		}
	})
}

// What one server cannot open is opened by another.
func TestRoomThatCannotBeOpened(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world, start starter) {
		start(1, noisy, func(s *server) { s.broken = "r0" })
		b := start(2, noisy)
		time.Sleep(6 * time.Second)
		if who := w.find(1, 0); who != b.Address {
			t.Errorf("%q has the room", who)
		}
	})
}

// A server that can open no room, as one without the folder of the documents, has none:
// the others do not go on bringing it theirs.
func TestServerThatCanOpenNothing(t *testing.T) {
	inWorld(t, 4, func(t *testing.T, w *world, start starter) {
		a := start(1)
		time.Sleep(3 * time.Second)
		b := start(2, func(s *server) { s.broken = "r" })
		time.Sleep(time.Minute)
		if counts, terms := w.shares(a, b); !slices.Equal(counts, []int{4, 0}) || terms > 4+4 {
			t.Errorf("shares %v after %d takes", counts, terms)
		}
	})
}

// The rooms of a server that ends go on at once, and those of one that comes are
// fetched where nobody notices.
func TestComeAndGo(t *testing.T) {
	inWorld(t, 6, func(t *testing.T, w *world, start starter) {
		a := start(1)
		time.Sleep(3 * time.Second)
		b := start(2)
		time.Sleep(10 * time.Second)
		if counts, _ := w.shares(a, b); !slices.Equal(counts, []int{3, 3}) {
			t.Errorf("shares %v", counts)
		}
		a.end()
		if err := a.run(); err != nil {
			t.Error(err)
		}
		began := time.Now()
		for room := range 6 {
			if who := w.find(2, room); who != b.Address {
				t.Errorf("room %d: %q", room, who)
			}
		}
		if long := time.Since(began); long > time.Second {
			t.Errorf("the rooms were away for %s", long)
		}
	})
}
