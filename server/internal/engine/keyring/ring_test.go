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

	"phonghop/server/internal/engine/keyring"
)

const room = "room_a"

// fakeExchange is an in-memory keyring.KeyExchange.
type fakeExchange struct {
	mu           sync.Mutex
	nodes        map[string]keyring.Node
	copies       map[[2]string]keyring.EncryptedKeyCopy
	keysInUse    []string
	outageErr    error
	writtenBytes []byte // everything ever written to it
	changed      chan struct{}
}

func newFakeExchange() *fakeExchange {
	exchange := &fakeExchange{changed: make(chan struct{})}
	exchange.clearAll()
	return exchange
}

func (exchange *fakeExchange) runUnlessUnavailable(f func()) error {
	exchange.mu.Lock()
	defer exchange.mu.Unlock()
	if exchange.outageErr == nil {
		f()
	}
	return exchange.outageErr
}

func (exchange *fakeExchange) clearAll() {
	exchange.nodes = map[string]keyring.Node{}
	exchange.copies = map[[2]string]keyring.EncryptedKeyCopy{}
}

func (exchange *fakeExchange) changeAndNotify(f func()) error {
	return exchange.runUnlessUnavailable(func() {
		f()
		close(exchange.changed)
		exchange.changed = make(chan struct{})
	})
}

func (exchange *fakeExchange) Announce(
	_ context.Context,
	self keyring.Node,
) (nodes []keyring.Node, copies []keyring.EncryptedKeyCopy, err error) {
	err = exchange.runUnlessUnavailable(func() {
		exchange.nodes[self.ID] = self
		nodes = slices.Collect(maps.Values(exchange.nodes))
		copies = slices.Collect(maps.Values(exchange.copies))
	})
	return nodes, copies, err
}

func (exchange *fakeExchange) Put(_ context.Context, all []keyring.EncryptedKeyCopy) error {
	return exchange.changeAndNotify(func() {
		for _, c := range all {
			if _, ok := exchange.nodes[c.NodeID]; ok {
				exchange.copies[[2]string{c.KeyName, c.NodeID}] = c
				exchange.writtenBytes = append(exchange.writtenBytes, c.Ciphertext...)
			}
		}
	})
}

func (exchange *fakeExchange) Delete(_ context.Context, all []keyring.EncryptedKeyCopy) error {
	return exchange.changeAndNotify(func() {
		for _, c := range all {
			delete(exchange.copies, [2]string{c.KeyName, c.NodeID})
		}
	})
}

func (exchange *fakeExchange) KeysInUse(context.Context, string, []string) (inUse []string, err error) {
	err = exchange.runUnlessUnavailable(func() { inUse = slices.Clone(exchange.keysInUse) })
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
	return exchange.runUnlessUnavailable(func() { exchange.removeNode(id) })
}

func (exchange *fakeExchange) removeNode(id string) {
	delete(exchange.nodes, id)
	maps.DeleteFunc(exchange.copies, func(at [2]string, _ keyring.EncryptedKeyCopy) bool { return at[1] == id })
}

func (exchange *fakeExchange) setKeysInUse(all ...string) {
	_ = exchange.runUnlessUnavailable(func() { exchange.keysInUse = all })
}

// testNode is a node's keyring with its directory.
type testNode struct {
	*keyring.Ring
	dir  string
	stop func()
}

func startTestNode(t *testing.T, exchange keyring.KeyExchange, dir string) *testNode {
	t.Helper()
	r, err := keyring.Open(dir, exchange, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		r.Run(ctx)
		close(ended)
	}()
	synctest.Wait() // NewKey waits only for the nodes that have announced themselves

	return &testNode{r, dir, func() {
		cancel()
		<-ended
	}}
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

const keySyncWaitTime = 3 * time.Second // on the synctest clock

// While a vote is open, every cluster node has the vote's key, including nodes that join or restart. After the vote
// ends, no node has the key.
func TestNodesShareKeys(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		first := startTestNode(t, exchange, t.TempDir())
		second := startTestNode(t, exchange, t.TempDir())
		name, k := newKey(t, first)
		second.wantKey(t, name, k) // as soon as NewKey returns
		exchange.setKeysInUse(name)
		time.Sleep(keySyncWaitTime)
		first.stop()

		third := startTestNode(t, exchange, t.TempDir())
		time.Sleep(keySyncWaitTime)
		third.wantKey(t, name, k)

		_ = exchange.changeAndNotify(exchange.clearAll) // a crash of the database
		fourth := startTestNode(t, exchange, t.TempDir())
		time.Sleep(keySyncWaitTime)
		fourth.wantKey(t, name, k)

		for _, s := range []*testNode{second, third, fourth} { // all nodes lose power
			s.stop()
		}

		again := startTestNode(t, exchange, third.dir)
		newNode := startTestNode(t, exchange, t.TempDir())
		time.Sleep(keySyncWaitTime)
		again.wantKey(t, name, k)
		newNode.wantKey(t, name, k)

		exchange.setKeysInUse() // the vote is over
		if err := newNode.Destroy(name); err != nil {
			t.Error(err)
		}

		newNode.wantNoKey(t, name)
		late := startTestNode(t, exchange, first.dir) // it was offline and still has the key
		time.Sleep(keySyncWaitTime)

		for _, s := range []*testNode{again, newNode, late} {
			s.wantNoKey(t, name)
			s.stop()
		}

		if len(exchange.copies) > 0 || bytes.Contains(exchange.writtenBytes, k[:]) {
			t.Errorf("%d copies are left, or a plaintext key was in the exchange", len(exchange.copies))
		}
	})
}

// A node cannot tell whether a received key belongs to a new vote or to an ended one, so the node must not forward the
// key.
func TestKeyOfEndedVoteIsNotRedistributed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		first := startTestNode(t, exchange, t.TempDir())
		name, _ := newKey(t, first)
		exchange.setKeysInUse(name)
		time.Sleep(keySyncWaitTime)
		slow := &pausedExchange{exchange, make(chan struct{})}
		late := startTestNode(t, slow, t.TempDir())
		time.Sleep(keySyncWaitTime) // a key copy is waiting for this node
		exchange.setKeysInUse()
		time.Sleep(keySyncWaitTime)
		close(slow.resume)
		time.Sleep(keySyncWaitTime)
		first.wantNoKey(t, name)
		time.Sleep(10 * time.Minute)

		for _, s := range []*testNode{first, late} {
			s.wantNoKey(t, name)
			s.stop()
		}
	})
}

// pausedExchange is a KeyExchange that blocks after the first synchronization round, to simulate a paused node.
type pausedExchange struct {
	*fakeExchange
	resume chan struct{}
}

func (s *pausedExchange) Wait(ctx context.Context) {
	<-s.resume
	s.fakeExchange.Wait(ctx)
}

// A failover empties the exchange table. The first node that registers again waits for the other nodes before it
// concludes that it is alone.
func TestNewKeyWaitsForPeersAfterFailover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		slow := &pausedExchange{exchange, make(chan struct{})}
		first := startTestNode(t, exchange, t.TempDir())
		second := startTestNode(t, slow, t.TempDir())
		time.Sleep(keySyncWaitTime)
		_ = exchange.changeAndNotify(exchange.clearAll)
		time.AfterFunc(2*time.Second, func() { close(slow.resume) })
		name, k := newKey(t, first)
		second.wantKey(t, name, k)
		time.Sleep(keySyncWaitTime)
		second.stop()
		newKey(t, first)
		first.stop()
	})
}

// The commit that opens a vote may wait indefinitely for a standby database. The vote's key must not expire during this
// wait.
func TestNewKeyDoesNotExpireDuringDatabaseOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		s := startTestNode(t, exchange, t.TempDir())
		name, k := newKey(t, s)
		_ = exchange.runUnlessUnavailable(func() { exchange.outageErr = errors.New("away") })
		time.Sleep(time.Hour)
		exchange.mu.Lock()
		exchange.outageErr = nil
		exchange.mu.Unlock()
		time.Sleep(keySyncWaitTime)
		s.wantKey(t, name, k)
		s.stop()
	})
}

// A key that no vote uses is destroyed, but only after unusedKeyTTL has passed.
func TestUnusedKeyIsDestroyedAfterTTL(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		exchange := newFakeExchange()
		first := startTestNode(t, exchange, t.TempDir())
		second := startTestNode(t, exchange, t.TempDir())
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
		s := startTestNode(t, exchange, t.TempDir())
		name, k := newKey(t, s)
		exchange.setKeysInUse(name)
		time.Sleep(keySyncWaitTime)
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

	again, _ := k.Encrypt("ballots", []byte("content"))
	if bytes.Equal(first, again) || len(first) != len(again) || bytes.Contains(first, []byte("content")) {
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

	one, _ := k.KeyedHash("p1")
	for _, x := range []func() ([]byte, error){
		func() ([]byte, error) { return k.KeyedHash("p2") },
		func() ([]byte, error) { return other.KeyedHash("p1") },
	} {
		if got, err := x(); err != nil || bytes.Equal(got, one) {
			t.Errorf("KeyedHash() = %x, %v, want a different value", got, err)
		}
	}
}
