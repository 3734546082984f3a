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
	mu        sync.Mutex
	nodes     map[string]keyring.Node
	copies    map[[2]string]keyring.KeyCopy
	inUse     []string
	outageErr error
	written   []byte // everything ever written to it
	changed   chan struct{}
}

func newFakeExchange() *fakeExchange {
	exchange := &fakeExchange{changed: make(chan struct{})}
	exchange.empty()
	return exchange
}

func (exchange *fakeExchange) do(f func()) error {
	exchange.mu.Lock()
	defer exchange.mu.Unlock()
	if exchange.outageErr == nil {
		f()
	}
	return exchange.outageErr
}

func (exchange *fakeExchange) empty() {
	exchange.nodes, exchange.copies = map[string]keyring.Node{}, map[[2]string]keyring.KeyCopy{}
}

func (exchange *fakeExchange) change(f func()) error {
	return exchange.do(func() {
		f()
		close(exchange.changed)
		exchange.changed = make(chan struct{})
	})
}

func (exchange *fakeExchange) Announce(_ context.Context, self keyring.Node) (nodes []keyring.Node, copies []keyring.KeyCopy, err error) {
	err = exchange.do(func() {
		exchange.nodes[self.ID] = self
		nodes, copies = slices.Collect(maps.Values(exchange.nodes)), slices.Collect(maps.Values(exchange.copies))
	})
	return nodes, copies, err
}

func (exchange *fakeExchange) Put(_ context.Context, all []keyring.KeyCopy) error {
	return exchange.change(func() {
		for _, c := range all {
			if _, ok := exchange.nodes[c.NodeID]; ok {
				exchange.copies[[2]string{c.KeyName, c.NodeID}] = c
				exchange.written = append(exchange.written, c.Ciphertext...)
			}
		}
	})
}

func (exchange *fakeExchange) Delete(_ context.Context, all []keyring.KeyCopy) error {
	return exchange.change(func() {
		for _, c := range all {
			delete(exchange.copies, [2]string{c.KeyName, c.NodeID})
		}
	})
}

func (exchange *fakeExchange) KeysInUse(context.Context, string, []string) (inUse []string, err error) {
	err = exchange.do(func() { inUse = slices.Clone(exchange.inUse) })
	return inUse, err
}

func (exchange *fakeExchange) Replicated(context.Context) (bool, error) { return false, nil }

func (exchange *fakeExchange) Wait(ctx context.Context) {
	exchange.mu.Lock()
	changed := exchange.changed
	exchange.mu.Unlock()
	select {
	case <-changed:
	case <-ctx.Done():
	}
}

func (exchange *fakeExchange) Leave(_ context.Context, id string) error {
	return exchange.do(func() { exchange.removeNode(id) })
}

func (exchange *fakeExchange) removeNode(id string) {
	delete(exchange.nodes, id)
	maps.DeleteFunc(exchange.copies, func(at [2]string, _ keyring.KeyCopy) bool { return at[1] == id })
}

func (exchange *fakeExchange) setInUse(all ...string) {
	_ = exchange.do(func() { exchange.inUse = all })
}

// testNode is a node's keyring with its directory.
type testNode struct {
	*keyring.Ring
	dir  string
	stop func()
}

func start(t *testing.T, exchange keyring.Exchange, dir string) *testNode {
	t.Helper()
	r, err := keyring.Open(dir, exchange, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() { r.Run(ctx); close(ended) }()
	return &testNode{r, dir, func() { cancel(); <-ended }}
}

func (s *testNode) wantKey(t *testing.T, name string, want keyring.Key) {
	t.Helper()
	if got, err := s.Key(name); err != nil || got != want {
		t.Errorf("the key is %x, %v, want %x", got, err, want)
	}
	if data, err := os.ReadFile(filepath.Join(s.dir, name)); err != nil || !bytes.Equal(data, want[:]) {
		t.Errorf("its file has %x, %v", data, err)
	}
}

func (s *testNode) wantNoKey(t *testing.T, name string) {
	t.Helper()
	if k, err := s.Key(name); !errors.Is(err, keyring.ErrNoKey) {
		t.Errorf("there is a key: %x, %v", k, err)
	}
	if left, _ := os.ReadDir(s.dir); len(left) > 0 {
		t.Errorf("files are left: %v", left)
	}
}

func newKey(t *testing.T, s *testNode) (string, keyring.Key) {
	t.Helper()
	name, k, err := s.NewKey(t.Context(), room)
	if err != nil {
		t.Fatal(err)
	}
	return name, k
}

const settleTime = 3 * time.Second // on the synctest clock

// Every node has the key during the vote, including nodes that join or restart, and none has it afterwards.
func TestNodesShareKeys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		first, second := start(t, exchange, t.TempDir()), start(t, exchange, t.TempDir())
		name, k := newKey(t, first)
		second.wantKey(t, name, k) // as soon as NewKey returns
		exchange.setInUse(name)
		time.Sleep(settleTime)
		first.stop()

		third := start(t, exchange, t.TempDir())
		time.Sleep(settleTime)
		third.wantKey(t, name, k)

		_ = exchange.change(exchange.empty) // a crash of the database
		fourth := start(t, exchange, t.TempDir())
		time.Sleep(settleTime)
		fourth.wantKey(t, name, k)

		for _, s := range []*testNode{second, third, fourth} { // all nodes lose power
			s.stop()
		}
		again, newNode := start(t, exchange, third.dir), start(t, exchange, t.TempDir())
		time.Sleep(settleTime)
		again.wantKey(t, name, k)
		newNode.wantKey(t, name, k)

		exchange.setInUse() // the vote is over
		if err := newNode.Destroy(name); err != nil {
			t.Error(err)
		}
		newNode.wantNoKey(t, name)
		late := start(t, exchange, first.dir) // it was offline and still has the key
		time.Sleep(settleTime)
		for _, s := range []*testNode{again, newNode, late} {
			s.wantNoKey(t, name)
			s.stop()
		}
		if len(exchange.copies) > 0 || bytes.Contains(exchange.written, k[:]) {
			t.Errorf("%d copies are left, or a plaintext key was in the exchange", len(exchange.copies))
		}
	})
}

// A node that receives the key of an ended vote cannot distinguish it from a new one, so it must not pass it on.
func TestKeyOfEndedVoteIsNotRedistributed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		first := start(t, exchange, t.TempDir())
		name, _ := newKey(t, first)
		exchange.setInUse(name)
		time.Sleep(settleTime)
		slow := &pausedExchange{exchange, make(chan struct{})}
		late := start(t, slow, t.TempDir())
		time.Sleep(settleTime) // a key copy is waiting for this node
		exchange.setInUse()
		time.Sleep(settleTime)
		close(slow.resume)
		time.Sleep(settleTime)
		first.wantNoKey(t, name)
		time.Sleep(10 * time.Minute)
		for _, s := range []*testNode{first, late} {
			s.wantNoKey(t, name)
			s.stop()
		}
	})
}

// pausedExchange pauses its node after the first round.
type pausedExchange struct {
	*fakeExchange
	resume chan struct{}
}

func (s *pausedExchange) Wait(ctx context.Context) {
	<-s.resume
	s.fakeExchange.Wait(ctx)
}

// A failover empties the exchange. The node that returns to it first does not conclude
// that it is alone, unless the others stay away.
func TestNewKeyWaitsForPeersAfterFailover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		slow := &pausedExchange{exchange, make(chan struct{})}
		first, second := start(t, exchange, t.TempDir()), start(t, slow, t.TempDir())
		time.Sleep(settleTime)
		_ = exchange.change(exchange.empty)
		time.AfterFunc(2*time.Second, func() { close(slow.resume) })
		name, k := newKey(t, first)
		second.wantKey(t, name, k)
		time.Sleep(settleTime)
		second.stop()
		newKey(t, first)
		first.stop()
	})
}

// The commit that begins a vote may wait for a standby for any length of time. That
// time does not count towards the expiry of its key.
func TestUnreferencedKeySurvivesOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		s := start(t, exchange, t.TempDir())
		name, k := newKey(t, s)
		_ = exchange.do(func() { exchange.outageErr = errors.New("away") })
		time.Sleep(time.Hour)
		exchange.mu.Lock()
		exchange.outageErr = nil
		exchange.mu.Unlock()
		time.Sleep(settleTime)
		s.wantKey(t, name, k)
		s.stop()
	})
}

// An unused key is destroyed, but only after unusedKeyTTL.
func TestKeyWithoutVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		first, second := start(t, exchange, t.TempDir()), start(t, exchange, t.TempDir())
		name, k := newKey(t, first)
		time.Sleep(time.Minute)
		first.wantKey(t, name, k)
		second.wantKey(t, name, k)
		time.Sleep(10 * time.Minute)
		for _, s := range []*testNode{first, second} {
			s.wantNoKey(t, name)
			s.stop()
		}
	})
}

// During a database outage no vote starts and no key is lost.
func TestExchangeUnavailable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		s := start(t, exchange, t.TempDir())
		name, k := newKey(t, s)
		exchange.setInUse(name)
		time.Sleep(settleTime)
		exchange.mu.Lock()
		exchange.outageErr = errors.New("away")
		exchange.mu.Unlock()
		if _, _, err := s.NewKey(t.Context(), room); !errors.Is(err, keyring.ErrNotReplicated) {
			t.Errorf("NewKey() error = %v, want ErrNotReplicated", err)
		}
		time.Sleep(time.Hour)
		s.wantKey(t, name, k)
		exchange.mu.Lock()
		exchange.outageErr = nil
		exchange.mu.Unlock()
		newKey(t, s)
		s.wantKey(t, name, k)
		s.stop()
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
			t.Errorf("Pseudonym() = %x, %v, want a different value", got, err)
		}
	}
}
