package keyring_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/vote/keyring"
)

const room = "room_a"

// fakeExchange is an in-memory keyring.Exchange.
type fakeExchange struct {
	mu      sync.Mutex
	servers map[string]keyring.Node
	copies  map[[2]string]keyring.KeyCopy
	named   []string
	away    error
	seen    []byte // everything ever written to it
	changed chan struct{}
}

func newFakeExchange() *fakeExchange {
	b := &fakeExchange{changed: make(chan struct{})}
	b.empty()
	return b
}

func (b *fakeExchange) do(f func()) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.away == nil {
		f()
	}
	return b.away
}

func (b *fakeExchange) empty() {
	b.servers, b.copies = map[string]keyring.Node{}, map[[2]string]keyring.KeyCopy{}
}

func (b *fakeExchange) change(f func()) error {
	return b.do(func() {
		f()
		close(b.changed)
		b.changed = make(chan struct{})
	})
}

func (b *fakeExchange) Announce(_ context.Context, me keyring.Node) (nodes []keyring.Node, copies []keyring.KeyCopy, err error) {
	err = b.do(func() {
		b.servers[me.ID] = me
		nodes, copies = slices.Collect(maps.Values(b.servers)), slices.Collect(maps.Values(b.copies))
	})
	return nodes, copies, err
}

func (b *fakeExchange) Put(_ context.Context, all []keyring.KeyCopy) error {
	return b.change(func() {
		for _, c := range all {
			if _, there := b.servers[c.NodeID]; there {
				b.copies[[2]string{c.Key, c.NodeID}] = c
				b.seen = append(b.seen, c.Ciphertext...)
			}
		}
	})
}

func (b *fakeExchange) Delete(_ context.Context, all []keyring.KeyCopy) error {
	return b.change(func() {
		for _, c := range all {
			delete(b.copies, [2]string{c.Key, c.NodeID})
		}
	})
}

func (b *fakeExchange) KeysInUse(context.Context, string, []string) (named []string, err error) {
	err = b.do(func() { named = slices.Clone(b.named) })
	return named, err
}

func (b *fakeExchange) Replicated(context.Context) (bool, error) { return false, nil }

func (b *fakeExchange) Wait(ctx context.Context) {
	b.mu.Lock()
	changed := b.changed
	b.mu.Unlock()
	select {
	case <-changed:
	case <-ctx.Done():
	}
}

func (b *fakeExchange) Leave(_ context.Context, id string) error {
	return b.do(func() { b.gone(id) })
}

func (b *fakeExchange) gone(id string) {
	delete(b.servers, id)
	maps.DeleteFunc(b.copies, func(at [2]string, _ keyring.KeyCopy) bool { return at[1] == id })
}

func (b *fakeExchange) name(all ...string) { _ = b.do(func() { b.named = all }) }

// server is a node's keyring with its directory.
type server struct {
	*keyring.Ring
	folder string
	end    func()
}

func start(t *testing.T, b keyring.Exchange, folder string) *server {
	t.Helper()
	r, err := keyring.Open(folder, b, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() { r.Run(ctx); close(ended) }()
	return &server{r, folder, func() { cancel(); <-ended }}
}

func (s *server) has(t *testing.T, name string, want keyring.Key) {
	t.Helper()
	if got, err := s.Key(name); err != nil || got != want {
		t.Errorf("the key is %x, %v, want %x", got, err, want)
	}
	if data, err := os.ReadFile(filepath.Join(s.folder, name)); err != nil || !bytes.Equal(data, want[:]) {
		t.Errorf("its file has %x, %v", data, err)
	}
}

func (s *server) hasNone(t *testing.T, name string) {
	t.Helper()
	if k, err := s.Key(name); !errors.Is(err, keyring.ErrNoKey) {
		t.Errorf("there is a key: %x, %v", k, err)
	}
	if left, _ := os.ReadDir(s.folder); len(left) > 0 {
		t.Errorf("files are left: %v", left)
	}
}

func newKey(t *testing.T, s *server) (string, keyring.Key) {
	t.Helper()
	name, k, err := s.NewKey(t.Context(), room)
	if err != nil {
		t.Fatal(err)
	}
	return name, k
}

const soon = 3 * time.Second // on the synctest clock

// Every node has the key during the vote, including nodes that join or restart, and none has it afterwards.
func TestServersShareKeys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newFakeExchange()
		first, second := start(t, b, t.TempDir()), start(t, b, t.TempDir())
		name, k := newKey(t, first)
		second.has(t, name, k) // already
		b.name(name)
		time.Sleep(soon)
		first.end()

		third := start(t, b, t.TempDir())
		time.Sleep(soon)
		third.has(t, name, k)

		_ = b.change(b.empty) // a crash of the database
		fourth := start(t, b, t.TempDir())
		time.Sleep(soon)
		fourth.has(t, name, k)

		for _, s := range []*server{second, third, fourth} { // all nodes lose power
			s.end()
		}
		again, new := start(t, b, third.folder), start(t, b, t.TempDir())
		time.Sleep(soon)
		again.has(t, name, k)
		new.has(t, name, k)

		b.name() // the vote is over
		if err := new.Destroy(name); err != nil {
			t.Error(err)
		}
		new.hasNone(t, name)
		late := start(t, b, first.folder) // it was offline and still has the key
		time.Sleep(soon)
		for _, s := range []*server{again, new, late} {
			s.hasNone(t, name)
			s.end()
		}
		if len(b.copies) > 0 || bytes.Contains(b.seen, k[:]) {
			t.Errorf("%d copies are left, or a key stood on the board", len(b.copies))
		}
	})
}

// A node that receives the key of an ended vote cannot distinguish it from a new one, so it must not pass it on.
func TestKeyOfEndedVoteIsNotRedistributed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newFakeExchange()
		first := start(t, b, t.TempDir())
		name, _ := newKey(t, first)
		b.name(name)
		time.Sleep(soon)
		slow := &pausedExchange{b, make(chan struct{})}
		late := start(t, slow, t.TempDir())
		time.Sleep(soon) // a key copy is waiting for this node
		b.name()
		time.Sleep(soon)
		close(slow.on)
		time.Sleep(soon)
		first.hasNone(t, name)
		time.Sleep(10 * time.Minute)
		for _, s := range []*server{first, late} {
			s.hasNone(t, name)
			s.end()
		}
	})
}

// pausedExchange pauses its node after the first round.
type pausedExchange struct {
	*fakeExchange
	on chan struct{}
}

func (s *pausedExchange) Wait(ctx context.Context) {
	<-s.on
	s.fakeExchange.Wait(ctx)
}

// A failover empties the board. The node that returns to it first does not conclude
// that it is alone, unless the others stay away.
func TestNewKeyWaitsForPeersAfterFailover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newFakeExchange()
		slow := &pausedExchange{b, make(chan struct{})}
		first, second := start(t, b, t.TempDir()), start(t, slow, t.TempDir())
		time.Sleep(soon)
		_ = b.change(b.empty)
		time.AfterFunc(2*time.Second, func() { close(slow.on) })
		name, k := newKey(t, first)
		second.has(t, name, k)
		time.Sleep(soon)
		second.end()
		newKey(t, first)
		first.end()
	})
}

// The commit that begins a vote may wait for a standby for any length of time. That
// time does not count towards the expiry of its key.
func TestUnreferencedKeySurvivesOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newFakeExchange()
		s := start(t, b, t.TempDir())
		name, k := newKey(t, s)
		_ = b.do(func() { b.away = errors.New("away") })
		time.Sleep(time.Hour)
		b.mu.Lock()
		b.away = nil
		b.mu.Unlock()
		time.Sleep(soon)
		s.has(t, name, k)
		s.end()
	})
}

// An unused key is destroyed, but only after unusedKeyTTL.
func TestKeyWithoutVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newFakeExchange()
		first, second := start(t, b, t.TempDir()), start(t, b, t.TempDir())
		name, k := newKey(t, first)
		time.Sleep(time.Minute)
		first.has(t, name, k)
		second.has(t, name, k)
		time.Sleep(10 * time.Minute)
		for _, s := range []*server{first, second} {
			s.hasNone(t, name)
			s.end()
		}
	})
}

// During a database outage no vote starts and no key is lost.
func TestExchangeUnavailable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newFakeExchange()
		s := start(t, b, t.TempDir())
		name, k := newKey(t, s)
		b.name(name)
		time.Sleep(soon)
		b.mu.Lock()
		b.away = errors.New("away")
		b.mu.Unlock()
		if _, _, err := s.NewKey(t.Context(), room); !errors.Is(err, keyring.ErrNotReplicated) {
			t.Errorf("a key that only one has: %v", err)
		}
		time.Sleep(time.Hour)
		s.has(t, name, k)
		b.mu.Lock()
		b.away = nil
		b.mu.Unlock()
		newKey(t, s)
		s.has(t, name, k)
		s.end()
	})
}

func TestEncryptDecrypt(t *testing.T) {
	k, other := keyring.Key{1}, keyring.Key{2}
	first, err := k.Encrypt("ballots", []byte("content"))
	if err != nil {
		t.Fatal(err)
	}
	if again, _ := k.Encrypt("ballots", []byte("content")); bytes.Equal(first, again) || len(first) != len(again) || bytes.Contains(first, []byte("content")) {
		t.Errorf("%x and %x", first, again)
	}
	if got, err := k.Decrypt("ballots", first); err != nil || string(got) != "content" {
		t.Errorf("%s, %v", got, err)
	}
	changed := bytes.Clone(first)
	changed[len(changed)/2] ^= 1
	for name, f := range map[string]func() ([]byte, error){
		"another key":     func() ([]byte, error) { return other.Decrypt("ballots", first) },
		"another purpose": func() ([]byte, error) { return k.Decrypt("claim", first) },
		"changed":         func() ([]byte, error) { return k.Decrypt("ballots", changed) },
		"nothing":         func() ([]byte, error) { return k.Decrypt("ballots", nil) },
	} {
		if got, err := f(); !errors.Is(err, keyring.ErrDecrypt) {
			t.Errorf("%s: %s, %v", name, got, err)
		}
	}
	one, _ := k.Pseudonym("p1")
	for _, x := range []func() ([]byte, error){func() ([]byte, error) { return k.Pseudonym("p2") }, func() ([]byte, error) { return other.Pseudonym("p1") }} {
		if got, err := x(); err != nil || bytes.Equal(got, one) {
			t.Errorf("the same alias: %x, %v", got, err)
		}
	}
}
