package cluster

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// While the database is away, nobody can take a room, and people go on reading. If it
// is away for one server alone, the others have taken that one's rooms: so it asks them.
// One that reaches none of their machines takes it that they have.

const (
	// question stands in the place of a room's name: does that server reach the register?
	question = "?"
	sees     = '1'
	// aloneFor is how long others reach it, and this server does not, before it lets
	// nobody come any more. When the database is back, one hears it first.
	aloneFor = 3 * time.Second
	// answerWithin is how long a server may take to find out.
	answerWithin = 2 * beatWithin
)

// heed notes that the register has answered a question of this time.
func (h *Host) heed(now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.heard, h.alone = now, time.Time{}
	close(h.news)
	h.news = make(chan struct{})
}

// wonder finds out whether the register is away for this server alone.
func (h *Host) wonder(ctx context.Context) {
	if !h.asking.CompareAndSwap(false, true) {
		return
	}
	h.all.Go(func() {
		defer h.asking.Store(false)
		began := time.Now()
		alone := h.cutOff(ctx)
		h.mu.Lock()
		defer h.mu.Unlock()
		switch {
		case h.heard.After(began): // it was heard meanwhile
		case !alone:
			h.alone = time.Time{}
		case h.alone.IsZero():
			h.alone = began
		case began.Sub(h.alone) >= aloneFor:
			h.withdraw()
		}
	})
}

// cutOff asks the others whether the register answers them.
func (h *Host) cutOff(ctx context.Context) bool {
	h.mu.Lock()
	others, secret := h.others, h.secret
	h.mu.Unlock()
	var all sync.WaitGroup
	var reached, answered atomic.Bool
	for _, s := range others {
		all.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, leadWithin)
			defer cancel()
			there, err := h.dial(ctx, s.Address)
			if err == nil || nobodyThere(err) { // who does not run has taken no room
				reached.Store(true)
			}
			if err == nil && seesRegister(there, secret) {
				answered.Store(true)
			}
		})
	}
	all.Wait()
	return answered.Load() || len(others) > 0 && !reached.Load()
}

// seesRegister asks another server, and closes the connection to it.
func seesRegister(there net.Conn, secret string) bool {
	if introduce(secret, there, there, question) != nil {
		return false
	}
	defer func() { _ = there.Close() }() // it has answered
	var answer [1]byte
	_ = there.SetReadDeadline(time.Now().Add(answerWithin)) // else the read fails
	_, err := there.Read(answer[:])
	return err == nil && answer[0] == sees
}

// answer says so, if the register answers this server from now on.
func (h *Host) answer(ctx context.Context, c net.Conn) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	for asked := time.Now(); ; {
		h.mu.Lock()
		heard, news := h.heard, h.news
		h.mu.Unlock()
		if heard.After(asked) {
			_, _ = c.Write([]byte{sees}) // who asked may have gone
			return
		}
		select {
		case <-news:
		case <-ctx.Done():
			return
		}
	}
}

// withdraw ends all rooms, and has devices that come find another server: this one's
// ports are closed until the register answers again.
func (h *Host) withdraw() {
	if len(h.ports) > 0 {
		h.Log.Error("this server is cut off from the database: it leaves its rooms to the others. Look at its network")
	}
	for _, r := range h.open {
		r.speech.end()
		r.end()
	}
	for name, p := range h.ports {
		_ = p.listen.Close()
		delete(h.ports, name)
	}
}
