package room

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"phonghop/shared/meeting"
)

// A meeting that nobody follows and that waits for nothing is let go: its
// goroutine ends as when the server goes down, and starts again from the log
// when somebody asks. What was opened once does not stay in memory for good.

// restLook is how often a meeting looks whether anybody needs it. It is let go
// when nobody has for as long.
const restLook = 5 * time.Minute

// Where more than meetingsHeld are in memory, each that is started has meetingsAsked
// others look at once: who goes through the archive of years fills no memory.
const (
	meetingsHeld  = 32
	meetingsAsked = 4
)

// errLetGo is returned for a meeting that was let go: the hall has another one.
var errLetGo = errors.New("the meeting was let go")

// rest knows whether a meeting is needed.
type rest struct {
	timer *time.Timer
	asked atomic.Bool // since the last look; set from any goroutine
}

// farewell takes a reader whose connection has ended off a meeting. All meetings get it,
// and only his own were needed until now.
type farewell struct {
	reader Reader
	done   chan struct{}
}

func (f farewell) handle(l *Live) {
	l.commit()
	for _, feed := range l.feeds {
		if feed.readers.has(f.reader) {
			l.rest.asked.Store(true)
		}
	}
	(&unsubscribe{f.reader, ""}).handle(l)
	close(f.done)
}

// take handles a request, and notes that the meeting is needed.
func (l *Live) take(r request) {
	if _, leaves := r.(farewell); !leaves {
		l.rest.asked.Store(true)
	}
	r.handle(l)
}

// makeRoom has a few meetings, any, look now whether they are needed, if there are many. One
// goes when it has looked twice with nobody asking between. The caller holds the lock.
func (h *Hall) makeRoom() {
	if len(h.meetings) <= meetingsHeld {
		return
	}
	left := meetingsAsked
	for _, e := range h.meetings {
		select {
		case <-e.ready:
			if e.live != nil {
				e.live.rest.timer.Reset(0)
			}
		default: // it is being read
		}
		if left--; left == 0 {
			return
		}
	}
}

// mayRest reports whether nobody follows the meeting, and nothing of it is under
// way that a start would not find again.
func (l *Live) mayRest() bool {
	if l.rest.asked.Swap(false) || due(l.state) || len(l.teller.busy)+len(l.teller.closed) > 0 || l.saver.busy != nil {
		return false
	}
	for _, f := range l.feeds {
		if f.readers.len() > 0 {
			return false
		}
	}
	for item, c := range l.state.Contents {
		for _, v := range c.Votes {
			if v.State == meeting.Cancelled && v.Key != "" && !l.teller.gone[VoteName(l.id, item, v.ID)] {
				return false // its ballots are still to be destroyed
			}
		}
	}
	return l.keepQuiet()
}

// letGo closes the inbox if the meeting may rest and nothing is in it. It
// never waits for who is about to ask something.
func (l *Live) letGo() bool {
	may := l.mayRest()
	l.rest.timer.Reset(restLook)
	if !may || !l.gate.TryLock() {
		return false
	}
	defer l.gate.Unlock()
	if l.closed || len(l.inbox) > 0 {
		return false
	}
	l.closed, l.left = true, true
	return true
}

// leave ends a meeting that was let go.
func (l *Live) leave() {
	l.finish()
	l.teller.stop()
	l.opt.left(l)
}

// left forgets a meeting that was let go; all of it is in the log.
func (h *Hall) left(l *Live) {
	if on := h.shelves.get(l.id); on != nil && on.edition != l.edition {
		h.shelves.drop(l.id) // it is of an earlier state
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.meetings, l.id)
}

// with gives a meeting's goroutine to f, and its next one where it was let go
// before it took anything.
func (h *Hall) with(ctx context.Context, id string, create bool, f func(*Live) error) error {
	for {
		l, err := h.live(ctx, id, create)
		if err != nil {
			return err
		}
		if err = f(l); !errors.Is(err, errLetGo) {
			return err
		}
		<-l.done
	}
}

// follower gives f the goroutine of a meeting that somebody may follow. One that
// does not run, or was let go, is followed by nobody.
func (h *Hall) follower(id string, f func(*Live) error) error {
	l := h.running(id)
	if l == nil {
		return nil
	}
	if err := f(l); !errors.Is(err, errLetGo) {
		return err
	}
	return nil
}
