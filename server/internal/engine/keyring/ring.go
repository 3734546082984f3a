// Package keyring replicates the keys of secret votes among the nodes of a cluster, so that a vote survives the loss
// of a node, and destroys them when the vote is over.
//
// Keys travel through a KeyExchange in the database, encrypted to a one-time public key of the receiving node. The
// KeyExchange is not in the WAL, so a failover empties it; the keys survive because each node holds them in memory and on
// disk. A node destroys a key once the room's database durably no longer refers to it.
package keyring

import (
	"context"
	"crypto/hpke"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"sync"
	"time"
)

// Node identifies a cluster node to the others.
type Node struct {
	ID        string // changes on every start
	PublicKey []byte // HPKE public key for sending keys to the node
}

// EncryptedKeyCopy is a copy of a vote's key, encrypted for one receiving cluster node.
type EncryptedKeyCopy struct {
	KeyName    string // name of the key
	NodeID     string // the recipient
	Ciphertext []byte // emptied once the recipient has the key
}

// KeyExchange is the shared table through which nodes send each other keys. It may be emptied at any time; the nodes
// refill it.
type KeyExchange interface {
	// Announce records that the node self is alive. It returns all live nodes, including self, and all stored key
	// copies.
	Announce(ctx context.Context, self Node) ([]Node, []EncryptedKeyCopy, error)
	// Put stores encrypted key copies. A new copy replaces a stored copy that has the same key name and receiving node.
	Put(ctx context.Context, copies []EncryptedKeyCopy) error
	// Delete removes copies.
	Delete(ctx context.Context, copies []EncryptedKeyCopy) error
	// KeysInUse returns the names of the keys that a room's open votes use. The parameter held lists the keys that this
	// node has. If the vote of such a key has ended, KeysInUse waits until a database failover can no longer undo the
	// end of that vote.
	KeysInUse(ctx context.Context, room string, held []string) ([]string, error)
	// Replicated reports whether the database is configured to survive the loss of a host.
	Replicated(ctx context.Context) (bool, error)
	// Wait blocks until a copy is stored or deleted, or ctx is done.
	Wait(ctx context.Context)
	// Leave removes a node that is shutting down.
	Leave(ctx context.Context, id string) error
}

const (
	// syncInterval is how often an idle node polls the KeyExchange table.
	syncInterval = time.Second
	// exchangeTimeout limits the total time of the KeyExchange calls in one synchronization round.
	exchangeTimeout = 5 * time.Second
	// keyReplicationTimeout is how long all live nodes may take to receive a new key.
	keyReplicationTimeout = 15 * time.Second
	// unusedKeyTTL is how long a new key is kept if no vote refers to it.
	unusedKeyTTL = 5 * time.Minute
	// nodeRejoinTimeout is how long running nodes may take to register again after a database failover has emptied the
	// exchange table.
	nodeRejoinTimeout = 5 * time.Second
)

// Errors of a Ring.
var (
	ErrNoKey         = errors.New("the key of this secret vote is only on nodes that are offline: start one of them, or repeat the vote")
	ErrNotReplicated = errors.New(
		"the key of the secret vote was not copied to the other nodes: check that at least two nodes are running, and try again",
	)
	errInvalidName = errors.New("invalid key name")
)

// locallyHeldKey is a key held by this node.
type locallyHeldKey struct {
	key               Key
	addedAt           time.Time
	referencedByVote  bool // a vote in the room's database has referred to it
	createdByThisNode bool
	replicationDone   chan struct{} // closed once every live node has the key
	once              sync.Once
}

// Ring holds the keys of one node. It is safe for concurrent use.
type Ring struct {
	exchange      KeyExchange
	dir           keyDir
	log           *slog.Logger
	id            string
	syncRequested chan struct{}

	// The fields below are used only by the Run goroutine.
	privateKey            hpke.PrivateKey
	sawOtherNodesRecently bool      // other nodes were there recently
	noPeersSince          time.Time // zero: not known to be alone

	mu       sync.Mutex
	keys     map[string]*locallyHeldKey
	keyAdded chan struct{} // closed and replaced when a key is added
}

// Open loads the keys in the directory at path, creating it if needed.
func Open(path string, exchange KeyExchange, log *slog.Logger) (*Ring, error) {
	r := &Ring{
		exchange:      exchange,
		dir:           keyDir(path),
		log:           log,
		id:            rand.Text(),
		syncRequested: make(chan struct{}, 1),
		keys:          map[string]*locallyHeldKey{},
		keyAdded:      make(chan struct{}),
	}

	found, err := r.dir.load()
	if err != nil {
		return nil, fmt.Errorf("load the keys of secret votes: %w", err)
	}
	if err := r.rotateKeyPair(); err != nil {
		return nil, fmt.Errorf("load the keys of secret votes: %w", err)
	}

	for name, k := range found {
		r.keys[name] = &locallyHeldKey{
			key:              k,
			addedAt:          time.Now(),
			referencedByVote: true,
			replicationDone:  make(chan struct{}),
		}
	}

	return r, nil
}

// NewKey creates a key for a vote in a room's schema, and returns once every running node has the key. If the database
// is replicated, at least two nodes must have the key. Otherwise the ballots would survive the loss of a host but their
// key would not. After 15 seconds the error wraps ErrNotReplicated. A key that no vote refers to expires after five
// minutes.
func (r *Ring) NewKey(ctx context.Context, room string) (name string, k Key, err error) {
	name = room + "." + rand.Text()
	if roomOfKeyName(name) == "" {
		return "", k, fmt.Errorf("%w: %q", errInvalidName, room)
	}

	_, _ = rand.Read(k[:]) // never fails
	if err := r.dir.save(name, k); err != nil {
		return "", Key{}, errors.Join(err, r.dir.destroy(name))
	}

	entry := r.add(name, k, true)
	ctx, cancel := context.WithTimeout(ctx, keyReplicationTimeout)
	defer cancel()

	select {
	case <-entry.replicationDone:
		return name, k, nil
	case <-ctx.Done():
		return "", Key{}, errors.Join(ErrNotReplicated, ctx.Err(), r.Destroy(name))
	}
}

func (r *Ring) add(name string, k Key, createdHere bool) *locallyHeldKey {
	r.mu.Lock()
	defer r.mu.Unlock()

	entry := r.keys[name]
	if entry == nil {
		entry = &locallyHeldKey{
			key:               k,
			addedAt:           time.Now(),
			createdByThisNode: createdHere,
			replicationDone:   make(chan struct{}),
		}
		r.keys[name] = entry
		close(r.keyAdded)
		r.keyAdded = make(chan struct{})
	}

	r.requestSync()
	return entry
}

// requestSync makes Run poll the exchange immediately.
func (r *Ring) requestSync() {
	select {
	case r.syncRequested <- struct{}{}:
	default:
	}
}

// Key returns a key by its name, or ErrNoKey.
func (r *Ring) Key(name string) (Key, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if entry := r.keys[name]; entry != nil {
		return entry.key, nil
	}
	return Key{}, ErrNoKey
}

// WaitForKey waits until this node has the key with the given name, or until ctx is done. Waiting is needed because a
// newly started node must first receive keys from the other nodes.
func (r *Ring) WaitForKey(ctx context.Context, name string) {
	for {
		r.mu.Lock()
		_, ok := r.keys[name]
		keyAdded := r.keyAdded
		r.mu.Unlock()

		if ok {
			return
		}

		select {
		case <-keyAdded:
		case <-ctx.Done():
			return
		}
	}
}

// Destroy erases this node's copy of a key that no vote in the room's database uses any more. Within a second, the
// other nodes detect that the key is unused and erase their copies.
func (r *Ring) Destroy(name string) error {
	if err := r.dir.destroy(name); err != nil {
		return err // retried while the key is still held
	}
	r.mu.Lock()
	delete(r.keys, name)
	r.mu.Unlock()
	r.requestSync()
	return nil
}

func (r *Ring) copyKeyEntries() map[string]*locallyHeldKey {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.keys)
}

// rotateKeyPair generates a new key pair for receiving keys. Anything encrypted to the previous pair can no longer be
// decrypted.
func (r *Ring) rotateKeyPair() (err error) {
	r.privateKey, err = hpke.MLKEM768X25519().GenerateKey()
	return err
}
