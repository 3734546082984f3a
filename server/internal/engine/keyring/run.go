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

// restartTimers restarts all timeouts, so that the duration of a database outage does not count towards them.
func (r *Ring) restartTimers() {
	r.noPeersSince = time.Time{}
	for _, entry := range r.copyKeyEntries() {
		entry.addedAt = time.Now()
	}
}

// hasEnoughNodes reports whether there are enough live nodes to hold a new key.
func (r *Ring) hasEnoughNodes(ctx context.Context, nodeCount int) (bool, error) {
	if nodeCount > 1 {
		r.sawOtherNodesRecently = true
		r.noPeersSince = time.Time{}
		return true, nil
	}

	if r.noPeersSince.IsZero() {
		r.noPeersSince = time.Now()
	}

	r.sawOtherNodesRecently = r.sawOtherNodesRecently && time.Since(r.noPeersSince) < nodeRejoinTimeout
	if r.sawOtherNodesRecently || len(r.copyKeyEntries()) == 0 {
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
		case <-r.syncRequested:
			cancel()
		case <-ctx.Done():
		}
	}()

	r.exchange.Wait(ctx)
	cancel()
	<-watcherDone // a consumed wake-up is handled by the next round
}

// syncOnce runs one synchronization round. It receives keys from other nodes, destroys keys that no vote uses, and
// sends keys to the nodes that lack them.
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

	// Destroy unused keys after calling Announce. Otherwise this node could store the deleted key copies of an ended
	// vote again.
	if err := r.destroyUnusedKeys(ctx); err != nil {
		return err
	}

	enough, err := r.hasEnoughNodes(ctx, len(nodes))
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

	toStore = append(toStore, more...)
	if len(toStore) > 0 {
		return r.exchange.Put(ctx, toStore)
	}

	return nil
}

// receiveKeys decrypts and saves the keys that other nodes sent to this node. It returns the changes to make in the
// KeyExchange table: toStore holds acknowledgements of received keys, and toDelete holds key copies to remove.
func (r *Ring) receiveKeys(copies []EncryptedKeyCopy) (toStore, toDelete []EncryptedKeyCopy, err error) {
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
		if err != nil || copy(k[:], content) != len(k) || roomOfKeyName(c.KeyName) == "" {
			toDelete = append(toDelete, c) // encrypted to an old key pair; it will be sent again
			continue
		}

		received = true
		if lookupErr != nil {
			if err := r.dir.save(c.KeyName, k); err != nil {
				r.log.Error("cannot save a vote key to disk; the vote survives a node failure, but is lost after a power cut of all nodes",
					"err", err,
				)
			}
			r.add(c.KeyName, k, false)
		}

		toStore = append(toStore, EncryptedKeyCopy{KeyName: c.KeyName, NodeID: r.id})
	}

	if received {
		err = r.rotateKeyPair()
	}

	return toStore, toDelete, err
}

// destroyUnusedKeys destroys the keys of ended votes, and expired keys that no vote has used.
func (r *Ring) destroyUnusedKeys(ctx context.Context) error {
	rooms := map[string][]string{}
	entries := r.copyKeyEntries()
	for name := range entries {
		rooms[roomOfKeyName(name)] = append(rooms[roomOfKeyName(name)], name)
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

// distributeKeys encrypts this node's keys for the nodes that lack them. When enough nodes are running and all of them
// have a new key, it unblocks the NewKey call that created that key.
func (r *Ring) distributeKeys(nodes []Node, copies []EncryptedKeyCopy, hasEnoughNodes bool) (toStore []EncryptedKeyCopy, err error) {
	type copyID struct{ key, node string }
	existing := map[copyID]EncryptedKeyCopy{}
	for _, c := range copies {
		existing[copyID{c.KeyName, c.NodeID}] = c
	}

	for name, entry := range r.copyKeyEntries() {
		allHaveIt := true
		for _, node := range nodes {
			c, sent := existing[copyID{name, node.ID}]
			switch {
			case node.ID == r.id:
				if !sent {
					toStore = append(toStore, EncryptedKeyCopy{KeyName: name, NodeID: r.id})
				}
				continue
			case sent:
				allHaveIt = allHaveIt && len(c.Ciphertext) == 0
				continue
			case !entry.referencedByVote && !entry.createdByThisNode:
				// the vote may have ended, and the other nodes may have destroyed the key
				continue
			}

			allHaveIt = false
			ciphertext, err := encryptKeyForNode(node, name, entry.key)
			if err != nil {
				return nil, err
			}

			toStore = append(toStore, EncryptedKeyCopy{KeyName: name, NodeID: node.ID, Ciphertext: ciphertext})
		}

		if allHaveIt && hasEnoughNodes {
			entry.once.Do(func() { close(entry.replicationDone) })
		}
	}

	return toStore, nil
}

func encryptKeyForNode(node Node, name string, k Key) ([]byte, error) {
	public, err := hpke.MLKEM768X25519().NewPublicKey(node.PublicKey)
	if err != nil {
		return nil, fmt.Errorf("node %s has an invalid public key: %w", node.ID, err)
	}
	return hpke.Seal(public, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(name), k[:])
}
