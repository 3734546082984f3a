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
			r.log.Warn("availability of the vote key exchange changed", "unavailable", unavailable, "err", err)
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
	for _, entry := range r.snapshot() {
		entry.addedAt = time.Now()
	}
}

// enoughNodes reports whether there are enough live nodes to hold a new key.
func (r *Ring) enoughNodes(ctx context.Context, nodeCount int) (bool, error) {
	if nodeCount > 1 {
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
	watcherDone := make(chan struct{})
	go func() {
		defer close(watcherDone)
		select {
		case <-r.wake:
			cancel()
		case <-ctx.Done():
		}
	}()
	r.exchange.Wait(ctx)
	cancel()
	<-watcherDone // a consumed wake-up is handled by the next round
}

// syncOnce runs one round: it receives keys, destroys unused ones and sends missing ones.
func (r *Ring) syncOnce(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, exchangeTimeout)
	defer cancel()
	nodes, copies, err := r.exchange.Announce(ctx, Node{r.id, r.privateKey.PublicKey().Bytes()})
	if err != nil {
		return err
	}
	toStore, toDelete, err := r.receiveKeys(copies)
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
	if len(toDelete) > 0 {
		if err := r.exchange.Delete(ctx, toDelete); err != nil {
			return err
		}
	}
	if toStore = append(toStore, more...); len(toStore) > 0 {
		return r.exchange.Put(ctx, toStore)
	}
	return nil
}

// receiveKeys decrypts and saves the keys addressed to this node. It returns the acknowledgements to store and the
// copies to delete.
func (r *Ring) receiveKeys(copies []KeyCopy) (toStore, toDelete []KeyCopy, err error) {
	received := false
	for _, c := range copies {
		if c.NodeID != r.id {
			continue
		}
		_, lookupErr := r.Key(c.KeyName)
		if len(c.Ciphertext) == 0 {
			if lookupErr != nil { // destroyed since
				toDelete = append(toDelete, c)
			}
			continue
		}
		content, err := hpke.Open(r.privateKey, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(c.KeyName), c.Ciphertext)
		var k Key
		if err != nil || copy(k[:], content) != len(k) || roomOf(c.KeyName) == "" {
			toDelete = append(toDelete, c) // encrypted to an old key pair; it will be sent again
			continue
		}
		received = true
		if lookupErr != nil {
			if err := r.dir.save(c.KeyName, k); err != nil {
				r.log.Error("cannot save a vote key to disk; the vote survives a node failure, but is lost after a power cut of all nodes", "err", err)
			}
			r.add(c.KeyName, k, false)
		}
		toStore = append(toStore, KeyCopy{KeyName: c.KeyName, NodeID: r.id})
	}
	if received {
		err = r.rotateKeyPair()
	}
	return toStore, toDelete, err
}

// destroyUnusedKeys destroys the keys of ended votes, and expired keys that no vote has used.
func (r *Ring) destroyUnusedKeys(ctx context.Context) error {
	rooms := map[string][]string{}
	entries := r.snapshot()
	for name := range entries {
		rooms[roomOf(name)] = append(rooms[roomOf(name)], name)
	}
	for room, held := range rooms {
		found, err := r.exchange.KeysInUse(ctx, room, held)
		if err != nil {
			return fmt.Errorf("list the open secret votes of %s: %w", room, err)
		}
		inUse := map[string]bool{}
		for _, name := range found {
			inUse[name] = true
		}
		for _, name := range held {
			entry := entries[name]
			switch {
			case inUse[name]:
				entry.referencedByVote = true
			case entry.referencedByVote, time.Since(entry.addedAt) > unusedKeyTTL:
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
func (r *Ring) distributeKeys(nodes []Node, copies []KeyCopy, hasEnoughNodes bool) (toStore []KeyCopy, err error) {
	type copyID struct{ key, node string }
	existing := map[copyID]KeyCopy{}
	for _, c := range copies {
		existing[copyID{c.KeyName, c.NodeID}] = c
	}
	for name, entry := range r.snapshot() {
		allHaveIt := true
		for _, node := range nodes {
			c, sent := existing[copyID{name, node.ID}]
			switch {
			case node.ID == r.id:
				if !sent {
					toStore = append(toStore, KeyCopy{KeyName: name, NodeID: r.id})
				}
				continue
			case sent:
				allHaveIt = allHaveIt && len(c.Ciphertext) == 0
				continue
			case !entry.referencedByVote && !entry.createdHere: // the vote may have ended, and the other nodes may have destroyed the key
				continue
			}
			allHaveIt = false
			ciphertext, err := encryptFor(node, name, entry.key)
			if err != nil {
				return nil, err
			}
			toStore = append(toStore, KeyCopy{name, node.ID, ciphertext})
		}
		if allHaveIt && hasEnoughNodes {
			entry.once.Do(func() { close(entry.replicated) })
		}
	}
	return toStore, nil
}

func encryptFor(node Node, name string, k Key) ([]byte, error) {
	public, err := hpke.MLKEM768X25519().NewPublicKey(node.PublicKey)
	if err != nil {
		return nil, fmt.Errorf("node %s has an invalid public key: %w", node.ID, err)
	}
	return hpke.Seal(public, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(name), k[:])
}
