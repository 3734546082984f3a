package cluster

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"
)

// watch is what a server has noticed of the others. It compares no clocks, and
// counts only time in which the database answered: when that was away, or this server
// stood still, nobody is dead for it, and all have as long as ever to be heard again.
type watch struct {
	now   time.Time
	since time.Duration // how long it has been looking
	heard map[string]heard
	alone map[string]alone         // by room
	unfit map[string]time.Duration // who left a room that was for it, by ID, and when
}

// spared is how long nobody leaves rooms to a server that did not take one, or could
// not open it: nobody would have them meanwhile, again and again.
const spared = 5 * time.Minute

// alone is how long a room has had no owner since everybody knows who lives.
type alone struct {
	term int64
	long time.Duration
}

// heard is the last of a server, by its address.
type heard struct {
	run   string
	beats int64
	quiet time.Duration // since it was heard
	first time.Duration // when this run was
}

// look takes in what the register has now.
func (w *watch) look(v View, now time.Time) {
	passed := now.Sub(w.now)
	if w.now.IsZero() {
		passed, w.heard, w.alone, w.unfit = 0, map[string]heard{}, map[string]alone{}, map[string]time.Duration{}
	}
	away := passed > beatWithin
	passed = min(passed, 2*beatEvery)
	w.now = now
	w.since += passed
	maps.DeleteFunc(w.unfit, func(_ string, at time.Duration) bool { return w.since-at > spared })
	for address, h := range w.heard {
		if away && h.quiet < deadAfter {
			h.quiet = 0
		} else {
			h.quiet += passed
		}
		w.heard[address] = h
	}
	for _, s := range v.Servers {
		if h, ok := w.heard[s.Address]; !ok || h.run != s.Run || h.beats != s.Beats {
			first := w.since
			if h.run == s.Run {
				first = h.first
			}
			w.heard[s.Address] = heard{run: s.Run, beats: s.Beats, first: first}
		}
	}
	for _, r := range v.Rooms { // owners that the register does not know any more
		address, run, _ := strings.Cut(r.Owner, " ")
		if _, ok := w.heard[address]; r.Owner != "" && !ok {
			w.heard[address] = heard{run: run}
		}
		a := w.alone[r.Name]
		if a.term != r.Term || w.lives(r.Owner) || !w.ready() {
			a = alone{term: r.Term}
		} else {
			a.long += passed
		}
		w.alone[r.Name] = a
	}
}

// late are the addresses of servers that have missed two beats, and are not dead for it yet.
func (w *watch) late() (all []string) {
	for address, h := range w.heard {
		if h.quiet > beatEvery*3/2 && h.quiet < deadAfter {
			all = append(all, address)
		}
	}
	return all
}

// gone takes the server at an address for dead, until it is heard again.
func (w *watch) gone(address string) {
	h := w.heard[address]
	h.quiet = deadAfter
	w.heard[address] = h
}

// lives says whether a server can have a room.
func (w *watch) lives(id string) bool {
	h, ok := w.heard[addressOf(id)]
	return ok && id == addressOf(id)+" "+h.run && h.quiet < deadAfter
}

// last is the last that was heard of a room's owner.
func (w *watch) last(id string) Server {
	address, run, _ := strings.Cut(id, " ")
	s := Server{Address: address, Run: run}
	if h := w.heard[address]; h.run == run {
		s.Beats = h.beats
	}
	return s
}

// ready says whether it knows by now who lives.
func (w *watch) ready() bool { return w.since >= deadAfter }

// settled says whether a server has been there long enough to take rooms itself.
func (w *watch) settled(id string) bool { return w.since-w.heard[addressOf(id)].first >= 2*deadAfter }

// plan shares the rooms without an owner out, so that each server has as many, and
// returns those for this one. All servers that see the same come to the same. What
// nobody has taken for a while is for whoever can: not every server can open every
// room at any time. Crowded says that this server should leave a room to another.
func (w *watch) plan(v View, me string) (take []Room, crowded bool) {
	has := map[string]int{me: 0} // it lives, whatever it was slow to see
	for _, s := range v.Servers {
		if w.lives(s.ID()) && !s.Ending {
			has[s.ID()] = 0
		}
	}
	var free []Room
	for _, r := range v.Rooms {
		if r.Owner != me && !w.lives(r.Owner) {
			free = append(free, r)
		} else if _, stays := has[r.Owner]; stays {
			has[r.Owner]++
		}
	}
	least := func() string {
		return slices.MinFunc(slices.Collect(maps.Keys(has)), func(a, b string) int { return cmp.Or(cmp.Compare(has[a], has[b]), cmp.Compare(a, b)) })
	}
	for _, r := range free {
		to := least()
		has[to]++
		left := w.alone[r.Name].long >= deadAfter
		if left && to != me && w.settled(to) {
			w.unfit[to] = w.since
		}
		if left || to == me {
			take = append(take, r)
		}
	}
	maps.DeleteFunc(has, func(id string, _ int) bool {
		_, unfit := w.unfit[id]
		return id != me && (unfit || !w.settled(id))
	})
	return take, len(free) == 0 && has[me] > has[least()]+1
}
