package history

import (
	"testing"
)

// fakeTab is a browser tab with a client whose screens are a stack of addresses.
type fakeTab struct {
	tracker *Tracker
	entries []Entry
	at      int // index into entries; -1 after leaving the page
	moves   []int
	pushes  int
	screens []string
	dialog  bool
}

func newTab(address string) *fakeTab {
	b := &fakeTab{entries: []Entry{{Index: -1, Address: address}}}
	b.load()
	return b
}

func (b *fakeTab) load() {
	b.tracker = NewTracker(b, b.entries[b.at])
	b.screens = []string{""}
	b.settle()
}

func (b *fakeTab) Push(e Entry) {
	b.at, b.pushes = b.at+1, b.pushes+1
	b.entries = append(b.entries[:b.at], e)
}

func (b *fakeTab) Replace(e Entry) { b.entries[b.at] = e }
func (b *fakeTab) Go(delta int)    { b.moves = append(b.moves, delta) }

func (b *fakeTab) goBack() bool {
	switch {
	case b.dialog:
		b.dialog = false
	case len(b.screens) > 1:
		b.screens = b.screens[:len(b.screens)-1]
	default:
		return false
	}

	return true
}

// settle performs the pending moves and the updates that follow them.
func (b *fakeTab) settle() {
	for b.at >= 0 {
		b.tracker.Show(len(b.screens), b.screens[len(b.screens)-1])
		if len(b.moves) == 0 {
			return
		}
		b.at += b.moves[0]
		b.moves = b.moves[1:]
		if b.at >= 0 {
			b.tracker.Moved(b.entries[b.at], b.goBack)
		}
	}
}

func (b *fakeTab) open(screens ...string) {
	b.screens = append(b.screens, screens...)
	b.settle()
}

func (b *fakeTab) press(delta int) {
	b.Go(delta)
	b.settle()
}

func TestBackGoesBackOneStepAtATime(t *testing.T) {
	b := newTab("")
	b.open("/agenda", "/reader")
	b.dialog = true
	pushes := b.pushes

	for _, want := range []string{"/reader", "/agenda", ""} {
		b.press(-1)
		if b.at < 0 || b.entries[b.at].Address != want {
			t.Fatalf("at entry %d of %v, want the address %q", b.at, b.entries, want)
		}
	}

	if b.pushes != pushes {
		t.Error("an entry was added without a user gesture")
	}

	b.press(-1)
	if b.at >= 0 {
		t.Error("Back on the first screen does not leave the page")
	}
}

func TestClosingAScreenInTheClientIsNotTakenForBack(t *testing.T) {
	b := newTab("")
	b.open("/agenda", "/reader")
	b.screens = b.screens[:2]
	b.settle()
	if len(b.screens) != 2 || b.entries[b.at].Address != "/agenda" {
		t.Errorf("screens %q at %v", b.screens, b.entries[b.at])
	}

	b.press(1)
	if b.tracker.TakeRequest() != "/reader" {
		t.Error("Forward does not ask for the closed screen")
	}
}

func TestOnlyTheUsersAddressesAreRequests(t *testing.T) {
	b := newTab("/bookmark")
	b.load() // a reload on the sign-in screen
	if first, second := b.tracker.TakeRequest(), b.tracker.TakeRequest(); first != "/bookmark" || second != "" {
		t.Errorf("requests %q and %q", first, second)
	}

	b.open("/agenda")
	b.load()
	if b.tracker.TakeRequest() != "" {
		t.Error("after a reload, the client's own address is a request")
	}

	b.Push(Entry{Index: -1, Address: "/typed"})
	b.tracker.Moved(b.entries[b.at], b.goBack)
	b.settle()
	if b.tracker.TakeRequest() != "/typed" {
		t.Error("a typed address is not a request")
	}
}

func TestNoMoveCancelsTheLoadingOfAnotherPage(t *testing.T) {
	for _, isMoving := range []bool{false, true} {
		b := newTab("")
		b.open("/polls", "/poll")
		b.screens = b.screens[:1]
		if isMoving {
			b.tracker.Show(1, "")
		}

		loads, at := 0, 0
		b.tracker.LoadPage(func() { loads, at = loads+1, b.at+len(b.moves) })
		b.settle()
		if loads != 1 || b.at != at {
			t.Errorf("moving %v: %d loads at entry %d, and now at %d", isMoving, loads, at, b.at)
		}
	}
}
