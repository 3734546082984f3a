package keyring

import (
	"context"
	"crypto/hpke"
	"fmt"
	"time"
)

// Run exchanges keys with the other servers until the context ends.
func (r *Ring) Run(ctx context.Context) {
	away := false
	for ctx.Err() == nil {
		err := r.meet(ctx)
		if err != nil {
			r.restartTimers()
		}
		if away != (err != nil) && ctx.Err() == nil {
			away = err != nil
			r.log.Warn("the servers' exchange of keys for secret votes", "away", away, "err", err)
		}
		r.rest(ctx, err != nil)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), boardWithin)
	defer cancel()
	if err := r.board.Leave(ctx, r.id); err != nil {
		r.log.Debug("the others notice by themselves that this server has ended", "err", err)
	}
}

// restartTimers keeps an outage of the database from counting towards any timeout.
func (r *Ring) restartTimers() {
	r.aloneSince = time.Time{}
	for _, h := range r.holds() {
		h.since = time.Now()
	}
}

// enoughNodes reports whether the nodes on the board are enough to hold a new key.
func (r *Ring) enoughNodes(ctx context.Context, nodes int) (bool, error) {
	if nodes > 1 {
		r.expectPeers, r.aloneSince = true, time.Time{}
		return true, nil
	}
	if r.aloneSince.IsZero() {
		r.aloneSince = time.Now()
	}
	r.expectPeers = r.expectPeers && time.Since(r.aloneSince) < rejoinTimeout
	if r.expectPeers || len(r.holds()) == 0 {
		return false, nil
	}
	replicated, err := r.board.Replicated(ctx)
	return !replicated, err
}

// rest waits until there is something to do.
func (r *Ring) rest(ctx context.Context, away bool) {
	ctx, cancel := context.WithTimeout(ctx, meetEvery)
	defer cancel()
	if away {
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
	r.board.Wait(ctx)
	cancel()
	<-heard // what it has taken is done next
}

// meet looks at the board once, and does what is to be done.
func (r *Ring) meet(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, boardWithin)
	defer cancel()
	servers, copies, err := r.board.Meet(ctx, Server{r.id, r.private.PublicKey().Bytes()})
	if err != nil {
		return err
	}
	put, drop, err := r.take(copies)
	if err != nil {
		return err
	}
	// After the board was read: what was taken down for a vote that is over is not put
	// up again.
	if err := r.tidy(ctx); err != nil {
		return err
	}
	enough, err := r.enoughNodes(ctx, len(servers))
	if err != nil {
		return err
	}
	more, err := r.give(servers, copies, enough)
	if err != nil {
		return err
	}
	if len(drop) > 0 {
		if err := r.board.Drop(ctx, drop); err != nil {
			return err
		}
	}
	if put = append(put, more...); len(put) > 0 {
		return r.board.Put(ctx, put)
	}
	return nil
}

// take takes the keys that others have left for this server.
func (r *Ring) take(copies []Copy) (put, drop []Copy, err error) {
	taken := false
	for _, c := range copies {
		if c.Server != r.id {
			continue
		}
		_, missing := r.Key(c.Key)
		if len(c.Closed) == 0 {
			if missing != nil { // destroyed since
				drop = append(drop, c)
			}
			continue
		}
		content, err := hpke.Open(r.private, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(c.Key), c.Closed)
		var k Key
		if err != nil || copy(k[:], content) != len(k) || roomOf(c.Key) == "" {
			drop = append(drop, c) // for a pair that is no more: it comes again
			continue
		}
		taken = true
		if missing != nil {
			if err := r.folder.keep(c.Key, k); err != nil {
				r.log.Error("a secret vote goes on here if its server dies, but not after a power cut of all", "err", err)
			}
			r.hold(c.Key, k, false)
		}
		put = append(put, Copy{Key: c.Key, Server: r.id})
	}
	if taken {
		err = r.renew()
	}
	return put, drop, err
}

// tidy destroys the keys of votes that are over.
func (r *Ring) tidy(ctx context.Context) error {
	rooms := map[string][]string{}
	all := r.holds()
	for name := range all {
		rooms[roomOf(name)] = append(rooms[roomOf(name)], name)
	}
	for room, here := range rooms {
		found, err := r.board.Named(ctx, room, here)
		if err != nil {
			return fmt.Errorf("ask %s for its secret votes: %w", room, err)
		}
		named := map[string]bool{}
		for _, name := range found {
			named[name] = true
		}
		for _, name := range here {
			h := all[name]
			switch {
			case named[name]:
				h.named = true
			case h.named, time.Since(h.since) > unnamedFor:
				if err := r.Destroy(name); err != nil {
					r.log.Error("the key of a secret vote that is over is still on the disk", "file", name, "err", err)
				}
			}
		}
	}
	return nil
}

// give encrypts this node's keys for the nodes that lack them. If there are enough
// nodes, it releases the callers of New whose key all of them have.
func (r *Ring) give(servers []Server, copies []Copy, enough bool) (put []Copy, err error) {
	type place struct{ key, server string }
	there := map[place]Copy{}
	for _, c := range copies {
		there[place{c.Key, c.Server}] = c
	}
	for name, h := range r.holds() {
		all := true
		for _, s := range servers {
			c, given := there[place{name, s.ID}]
			switch {
			case s.ID == r.id:
				if !given {
					put = append(put, Copy{Key: name, Server: r.id})
				}
				continue
			case given:
				all = all && len(c.Closed) == 0
				continue
			case !h.named && !h.made: // its vote may be over, and the others have destroyed it
				continue
			}
			all = false
			closed, err := closeFor(s, name, h.key)
			if err != nil {
				return nil, err
			}
			put = append(put, Copy{name, s.ID, closed})
		}
		if all && enough {
			h.once.Do(func() { close(h.all) })
		}
	}
	return put, nil
}

func closeFor(s Server, name string, k Key) ([]byte, error) {
	public, err := hpke.MLKEM768X25519().NewPublicKey(s.Public)
	if err != nil {
		return nil, fmt.Errorf("the server %s has no proper key: %w", s.ID, err)
	}
	return hpke.Seal(public, hpke.HKDFSHA256(), hpke.AES256GCM(), []byte(name), k[:])
}
