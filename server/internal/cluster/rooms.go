package cluster

import (
	"context"
	"fmt"
	"net"
	"slices"
	"time"
)

const (
	// askWithin bounds a question to the register.
	askWithin = 2 * time.Second
	// tryAgain is how long a room stays alone here that could not be opened.
	tryAgain = 5 * time.Second
)

// held is a room that this server has, or is opening or closing.
type held struct {
	term   int64
	end    context.CancelFunc
	speech *speech
	house  House         // nil: it is being opened
	gone   chan struct{} // closed when it is given back
}

// follow does what the register's state asks for, until the last one has come.
func (h *Host) follow(ctx context.Context) {
	var w watch
	for v := range h.views {
		w.look(v, time.Now())
		h.knock(ctx, &w)
		h.meet(&w, v)
		h.ownPorts(ctx, v.Rooms)
		for _, r := range v.Rooms {
			h.point(&w, r)
		}
		if !w.ready() {
			continue
		}
		take, crowded := w.plan(v, h.id)
		for _, r := range v.Rooms {
			if r.Owner == h.id && !h.has(r.Name) {
				take = append(take, r) // a step before was cut short
			}
		}
		for _, r := range take {
			if h.take(ctx, r, w.last(r.Owner)) != nil {
				break // the database is away
			}
		}
		if crowded && h.moving.CompareAndSwap(false, true) {
			go func() {
				defer h.moving.Store(false)
				h.moveOne()
			}()
		}
	}
}

// knock finds out which of the late servers do not run any more: their machines say so,
// and nobody has to wait for what they might still say.
func (h *Host) knock(ctx context.Context, w *watch) {
	for _, address := range w.late() {
		ctx, cancel := context.WithTimeout(ctx, lookAgain)
		there, err := h.dial(ctx, address)
		cancel()
		if err == nil {
			_ = there.Close() // it is there, and slow
		} else if nobodyThere(err) {
			w.gone(address)
		}
	}
}

// meet notes which other servers live.
func (h *Host) meet(w *watch, v View) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.secret, h.others = v.Secret, nil
	for _, s := range v.Servers {
		if s.Address != h.Address && w.lives(s.ID()) && !s.Ending {
			h.others = append(h.others, s)
		}
	}
}

// ownPorts listens for rooms that are new, and no more for those that are gone.
func (h *Host) ownPorts(ctx context.Context, rooms []Room) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, r := range rooms {
		if h.ports[r.Name] != nil || time.Now().Before(h.later[r.Name]) {
			continue
		}
		l, err := h.Listen(ctx, r.Port)
		if err != nil {
			h.Log.Error("devices cannot come to a room at this server", "room", r.Name, "port", r.Port, "err", err)
			h.later[r.Name] = time.Now().Add(tryAgain)
			continue
		}
		p := newPort(l, r.Name, h.lead)
		h.ports[r.Name] = p
		h.all.Go(func() { p.run(ctx) })
	}
	for name, p := range h.ports {
		if !slices.ContainsFunc(rooms, func(r Room) bool { return r.Name == name }) {
			_ = p.listen.Close()
			delete(h.ports, name)
		}
	}
}

// lead brings a device to another server.
func (h *Host) lead(c net.Conn, to, room string) (net.Conn, error) {
	h.mu.Lock()
	secret := h.secret
	h.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), leadWithin)
	defer cancel()
	there, err := h.dial(ctx, to)
	if err != nil {
		return nil, err
	}
	return there, introduce(secret, c, there, room)
}

// point has a room's port lead to its owner.
func (h *Host) point(w *watch, r Room) {
	h.mu.Lock()
	p := h.ports[r.Name]
	h.mu.Unlock()
	if p == nil {
		return
	}
	owner := r.Owner
	if owner == h.id || !w.lives(owner) {
		owner = ""
	}
	p.set(func() { p.owner = owner })
}

func (h *Host) has(room string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.open[room] != nil
}

// take makes a room this server's, unless somebody else was quicker, or its owner was
// heard again. An error is of the register.
func (h *Host) take(ctx context.Context, r Room, heard Server) error {
	h.mu.Lock()
	here, wait := h.ports[r.Name] != nil && h.open[r.Name] == nil && !h.ending, time.Now().Before(h.later[r.Name])
	h.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, askWithin)
	defer cancel()
	if !here || wait {
		if r.Owner == h.id {
			return h.Register.Leave(ctx, r.Name, h.id) // for one that can open it now
		}
		return nil
	}
	began := time.Now()
	ours, err := h.Register.Take(ctx, r, heard, h.id)
	if err != nil || !ours {
		return err // what the register has then is seen next time
	}
	r.Owner, r.Term = h.id, r.Term+1
	if !h.keep(context.WithoutCancel(ctx), r, began) {
		return h.Register.Leave(ctx, r.Name, h.id)
	}
	return nil
}

// keep opens a room that is this server's, and serves it; false: the server ends, or has
// closed its ports meanwhile.
func (h *Host) keep(ctx context.Context, r Room, taken time.Time) bool {
	ctx, end := context.WithCancel(ctx)
	one := &held{term: r.Term, end: end, speech: newSpeech(taken.Add(deadAfter)), gone: make(chan struct{})}
	h.mu.Lock()
	defer h.mu.Unlock()
	p := h.ports[r.Name]
	if h.ending || p == nil {
		end()
		return false
	}
	h.open[r.Name] = one
	h.rooms.Go(func() {
		began := time.Now()
		err := h.serve(ctx, r, p, one)
		end()
		h.leave(r, one, err, time.Since(began))
	})
	return true
}

func (h *Host) serve(ctx context.Context, r Room, p *port, one *held) error {
	l := p.open(one.speech) // who comes waits there
	defer func() { _ = l.Close() }()
	house, err := h.Open(ctx, r, l)
	if err != nil {
		return fmt.Errorf("open the room: %w", err)
	}
	h.mu.Lock()
	one.house = house
	h.mu.Unlock()
	return house.Run(ctx)
}

// leave gives a room back that this server does not have open any more.
func (h *Host) leave(r Room, one *held, err error, after time.Duration) {
	again := 2 * beatEvery // a view may be from before
	if err != nil {
		h.Log.Error("a room has ended here", "room", r.Name, "after", after.Round(time.Millisecond), "err", err)
		again = tryAgain
	}
	ctx, cancel := context.WithTimeout(context.Background(), askWithin)
	defer cancel()
	if err := h.Register.Leave(ctx, r.Name, h.id); err != nil {
		h.Log.Warn("a room could not be given back", "room", r.Name, "err", err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.open, r.Name)
	h.later[r.Name] = time.Now().Add(again)
	close(one.gone)
}

// moveOne leaves one room, of those where nobody notices, to a server that has fewer.
func (h *Host) moveOne() {
	for _, name := range h.Rooms() {
		h.mu.Lock()
		one := h.open[name]
		ready := one != nil && one.house != nil
		h.mu.Unlock()
		if ready && one.house.Quiet() {
			h.Log.Info("a room goes to a server that has fewer", "room", name)
			one.end()
			<-one.gone
			return
		}
	}
}
