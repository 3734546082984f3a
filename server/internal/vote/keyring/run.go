package keyring

import (
	"context"
	"crypto/hpke"
	"fmt"
	"time"
)

// Run exchanges keys with the other nodes until ctx is done.
func (r *Ring) Run(ctx context.Context) {
	unavailable := false
	for ctx.Err() == nil {
		err := r.syncOnce(ctx)
		if err != nil {
			r.restartTimers()
		}
		if unavailable != (err != nil) && ctx.Err() == nil {
			unavailable = err != nil
			r.log.Warn("availability of the vote key exchange changed", "away", unavailable, "err", err)
		}
		r.waitForWork(ctx, err != nil)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), exchangeTimeout)
	defer cancel()
	if err := r.exchange.Leave(ctx, r.id); err != nil {
		r.log.Debug("cannot leave the key exchange; the other nodes will time this one out", "err", err)
	}
}

// restartTimers keeps an outage of the database from counting towards any timeout.
func (r *Ring) restartTimers() {
	r.aloneSince = time.Time{}
	for _, h := range r.snapshot() {
		h.since = time.Now()
	}
}

// enoughNodes reports whether there are enough live nodes to hold a new key.
func (r *Ring) enoughNodes(ctx context.Context, nodes int) (bool, error) {
	if nodes > 1 {
		r.expectPeers, r.aloneSince = true, time.Time{}
		return true, nil
	}
	if r.aloneSince.IsZero() {
		r.aloneSince = time.Now()
	}
	r.expectPeers = r.expectPeers && time.Since(r.aloneSince) < rejoinTimeout
	if r.expectPeers || len(r.snapshot()) == 0 {
		return false, nil
	}
	replicated, err := r.exchange.Replicated(ctx)
	return !replicated, err
}

// waitForWork waits for a change in the exchange, a wake-up or the poll interval.
func (r *Ring) waitForWork(ctx context.Context, unavailable bool) {
	ctx, cancel := context.WithTimeout(ctx, syncInterval)
	defer cancel()
	if unavailable {
		<-ctx.Done()
		return
	}
	heard := make(chan struct{})
	go func() {
		defer close(heard)
		select {
		case <-r.wake:
			cancel()
		case <-ctx.Done():
		}
	}()
	r.exchange.Wait(ctx)
	cancel()
	<-heard // a consumed wake-up is handled by the next round
}

// syncOnce runs one round: it receives keys, destroys unused ones and sends missing ones.
func (r *Ring) syncOnce(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, exchangeTimeout)
	defer cancel()
	nodes, copies, err := r.exchange.Announce(ctx, Node{r.id, r.private.PublicKey().Bytes()})
	if err != nil {
		return err
	}
	put, drop, err := r.receiveKeys(copies)
	if err != nil {
		return err
	}
	// This must follow Announce, so that copies deleted for an ended vote are not stored again.
	if err := r.destroyUnusedKeys(ctx); err != nil {
		return err
	}
	enough, err := r.enoughNodes(ctx, len(nodes))
	if err != nil {
		return err
	}
	more, err := r.distributeKeys(nodes, copies, enough)
	if err != nil {
		return err
	}
	if len(drop) > 0 {
		if err := r.exchange.Delete(ctx, drop); err != nil {
			return err
		}
	}
	if put = append(put, more...); len(put) > 0 {
		return r.exchange.Put(ctx, put)
	}
	return nil
}

// receiveKeys decrypts and saves the keys addressed to this node. It returns the acknowledgements to store and the
// copies to delete.
func (r *Ring) receiveKeys(copies []KeyCopy) (put, drop []KeyCopy, err error) {
	taken := false
	for _, c := range copies {
		if c.NodeID != r.id {
			continue
		}
		_, missing := r.Key(c.Key)
		if len(c.Ciphertext) == 0 {
			if missing != nil { // destroyed since
				drop = append(drop, c)
			}
			continue
		}
		content, err := hpke.Open(r.private, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(c.Key), c.Ciphertext)
		var k Key
		if err != nil || copy(k[:], content) != len(k) || roomOf(c.Key) == "" {
			drop = append(drop, c) // encrypted to an old key pair; it will be sent again
			continue
		}
		taken = true
		if missing != nil {
			if err := r.dir.save(c.Key, k); err != nil {
				r.log.Error("cannot save a vote key to disk; the vote survives a node failure, but is lost after a power cut of all nodes", "err", err)
			}
			r.add(c.Key, k, false)
		}
		put = append(put, KeyCopy{Key: c.Key, NodeID: r.id})
	}
	if taken {
		err = r.rotateKeyPair()
	}
	return put, drop, err
}

// destroyUnusedKeys destroys the keys of ended votes, and expired keys that no vote has used.
func (r *Ring) destroyUnusedKeys(ctx context.Context) error {
	rooms := map[string][]string{}
	all := r.snapshot()
	for name := range all {
		rooms[roomOf(name)] = append(rooms[roomOf(name)], name)
	}
	for room, here := range rooms {
		found, err := r.exchange.KeysInUse(ctx, room, here)
		if err != nil {
			return fmt.Errorf("list the open secret votes of %s: %w", room, err)
		}
		named := map[string]bool{}
		for _, name := range found {
			named[name] = true
		}
		for _, name := range here {
			h := all[name]
			switch {
			case named[name]:
				h.referenced = true
			case h.referenced, time.Since(h.since) > unusedKeyTTL:
				if err := r.Destroy(name); err != nil {
					r.log.Error("cannot destroy the key of an ended secret vote", "file", name, "err", err)
				}
			}
		}
	}
	return nil
}

// distributeKeys encrypts this node's keys for the nodes that lack them. If there are enough nodes, it releases the
// callers of NewKey whose key all of them have.
func (r *Ring) distributeKeys(nodes []Node, copies []KeyCopy, enough bool) (put []KeyCopy, err error) {
	type place struct{ key, server string }
	there := map[place]KeyCopy{}
	for _, c := range copies {
		there[place{c.Key, c.NodeID}] = c
	}
	for name, h := range r.snapshot() {
		all := true
		for _, s := range nodes {
			c, given := there[place{name, s.ID}]
			switch {
			case s.ID == r.id:
				if !given {
					put = append(put, KeyCopy{Key: name, NodeID: r.id})
				}
				continue
			case given:
				all = all && len(c.Ciphertext) == 0
				continue
			case !h.referenced && !h.createdHere: // the vote may have ended, and the other nodes may have destroyed the key
				continue
			}
			all = false
			ciphertext, err := encryptFor(s, name, h.key)
			if err != nil {
				return nil, err
			}
			put = append(put, KeyCopy{name, s.ID, ciphertext})
		}
		if all && enough {
			h.once.Do(func() { close(h.replicated) })
		}
	}
	return put, nil
}

func encryptFor(s Node, name string, k Key) ([]byte, error) {
	public, err := hpke.MLKEM768X25519().NewPublicKey(s.Public)
	if err != nil {
		return nil, fmt.Errorf("node %s has an invalid public key: %w", s.ID, err)
	}
	return hpke.Seal(public, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(name), k[:])
}
