// Package keyring replicates the keys of secret votes among the nodes of a cluster, so
// that a vote survives the loss of a node, and destroys them when the vote is over.
//
// Keys travel through a Board in the database, encrypted to a one-time public key of
// the receiving node. The Board is not in the WAL, so a failover empties it; the keys
// survive because each node holds them in memory and in a folder. A node destroys a key
// once the room's database durably no longer refers to it.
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

// Server is a server as the others see it.
type Server struct {
	ID     string // of its present start
	Public []byte // closes what is for it
}

// Copy is a server's copy of a key.
type Copy struct {
	Key    string // its name
	Server string // the ID of who is to have it
	Closed []byte // for that server, until it has it
}

// Board is where the servers leave copies for each other. It may be emptied at any
// time: what was there comes again.
type Board interface {
	// Meet says that a server is there, and returns all that are, itself among them,
	// with all copies.
	Meet(ctx context.Context, me Server) ([]Server, []Copy, error)
	// Put puts copies up, in the place of what is there for the same key and server.
	Put(ctx context.Context, all []Copy) error
	// Drop takes copies down.
	Drop(ctx context.Context, all []Copy) error
	// Named returns the keys that a room's open votes refer to. If one of held is not
	// among them, it returns only once a failover can no longer change that.
	Named(ctx context.Context, room string, held []string) ([]string, error)
	// Replicated reports whether the database is configured to survive the loss of a host.
	Replicated(ctx context.Context) (bool, error)
	// Wait returns when a copy was put up or taken down, or the context ends.
	Wait(ctx context.Context)
	// Leave says that a server ends.
	Leave(ctx context.Context, id string) error
}

const (
	// meetEvery is how often a server looks at the board when nothing is new.
	meetEvery = time.Second
	// boardWithin bounds what is asked of it at a time.
	boardWithin = 5 * time.Second
	// allWithin is how long all servers that live may take to have a new key.
	allWithin = 15 * time.Second
	// unnamedFor is how long a new key may be without a vote.
	unnamedFor = 5 * time.Minute
	// rejoinTimeout is how long running nodes may take to reappear on an emptied board.
	rejoinTimeout = 5 * time.Second
)

// Errors of a Ring.
var (
	ErrNoKey  = errors.New("the key of this secret vote is on servers that are off: start one of them, or repeat the vote")
	ErrAlone  = errors.New("the key of the secret vote was not copied to the other nodes: check that at least two nodes are running, and try again")
	errNoName = errors.New("no name for a key")
)

// held is a key that this server has.
type held struct {
	key   Key
	since time.Time
	named bool          // the room's database has named it
	made  bool          // by this server
	all   chan struct{} // closed when every server that lives has had it
	once  sync.Once
}

// Ring is the keys of one server. Its methods may be called from any goroutine.
type Ring struct {
	board  Board
	folder folder
	log    *slog.Logger
	id     string
	wake   chan struct{}

	// Only Run uses these.
	private     hpke.PrivateKey
	expectPeers bool      // other nodes were there recently
	aloneSince  time.Time // zero: not known to be alone

	mu   sync.Mutex
	keys map[string]*held
	came chan struct{} // closed when another key is here
}

// Open reads the keys that a folder has, making it where there is none.
func Open(path string, board Board, log *slog.Logger) (*Ring, error) {
	r := &Ring{board: board, folder: folder(path), log: log, id: rand.Text(), wake: make(chan struct{}, 1), keys: map[string]*held{}, came: make(chan struct{})}
	found, err := r.folder.load()
	if err == nil {
		err = r.renew()
	}
	if err != nil {
		return nil, fmt.Errorf("the keys of secret votes: %w", err)
	}
	for name, k := range found {
		r.keys[name] = &held{key: k, since: time.Now(), named: true, all: make(chan struct{})}
	}
	return r, nil
}

// New creates a key for a vote in a room's schema, and returns once every running node
// has it. If the database is replicated, those must be at least two: ballots would
// otherwise survive the loss of a host, but their key would not. After 15 seconds the
// error wraps ErrAlone. A key that no vote refers to expires after five minutes.
func (r *Ring) New(ctx context.Context, room string) (name string, k Key, err error) {
	name = room + "." + rand.Text()
	if roomOf(name) == "" {
		return "", k, fmt.Errorf("%w: %q", errNoName, room)
	}
	_, _ = rand.Read(k[:]) // never fails
	if err := r.folder.keep(name, k); err != nil {
		return "", Key{}, errors.Join(err, r.folder.destroy(name))
	}
	h := r.hold(name, k, true)
	ctx, cancel := context.WithTimeout(ctx, allWithin)
	defer cancel()
	select {
	case <-h.all:
		return name, k, nil
	case <-ctx.Done():
		return "", Key{}, errors.Join(ErrAlone, ctx.Err(), r.Destroy(name))
	}
}

func (r *Ring) hold(name string, k Key, made bool) *held {
	r.mu.Lock()
	defer r.mu.Unlock()
	h := r.keys[name]
	if h == nil {
		h = &held{key: k, since: time.Now(), made: made, all: make(chan struct{})}
		r.keys[name] = h
		close(r.came)
		r.came = make(chan struct{})
	}
	r.look()
	return h
}

// look has Run look at the board at once.
func (r *Ring) look() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}

// Key returns a key by its name, or ErrNoKey.
func (r *Ring) Key(name string) (Key, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if h := r.keys[name]; h != nil {
		return h.key, nil
	}
	return Key{}, ErrNoKey
}

// Await waits until a key is here, or the context ends: a server that has just come
// gets it from another one.
func (r *Ring) Await(ctx context.Context, name string) {
	for {
		r.mu.Lock()
		_, here := r.keys[name]
		came := r.came
		r.mu.Unlock()
		if here {
			return
		}
		select {
		case <-came:
		case <-ctx.Done():
			return
		}
	}
}

// Destroy destroys a key that the room's database does not name any more. The other
// servers notice that by themselves, within a second.
func (r *Ring) Destroy(name string) error {
	if err := r.folder.destroy(name); err != nil {
		return err // it is tried again as long as it is held
	}
	r.mu.Lock()
	delete(r.keys, name)
	r.mu.Unlock()
	r.look()
	return nil
}

func (r *Ring) holds() map[string]*held {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.keys)
}

// renew makes the pair of keys by which others close what is for this server. What
// was closed by the one before can never be opened again.
func (r *Ring) renew() (err error) {
	r.private, err = hpke.MLKEM768X25519().GenerateKey()
	return err
}
