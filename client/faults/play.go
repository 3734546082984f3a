package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"time"

	"phonghop/client/faults/ledger"
)

// plan is what is to be played.
type plan struct {
	program string
	long    time.Duration
	clients int
	servers int
	seed    uint64
	keep    bool
	cases   string // of the failover test
}

// client is somebody's program.
type client interface {
	// play acts until the context ends, with a pause before each act.
	play(ctx context.Context, pace func() time.Duration)
	// settle waits until everything wished is answered, and names what is not.
	settle(until time.Time) string
}

// play plays a whole run and reports whether every promise was kept.
func (p plan) play(ctx context.Context) (good bool, err error) {
	dir, err := os.MkdirTemp("", "phonghop-faults-")
	if err != nil {
		return false, err
	}
	if p.servers > 1 {
		return p.together(ctx, dir)
	}
	s, err := newServer(ctx, p.program, dir)
	if err != nil {
		return false, errors.Join(err, os.RemoveAll(dir))
	}
	defer func() { err = errors.Join(err, s.end(p.keep)) }()
	fmt.Println(s.weak())
	if err := s.start(); err != nil {
		return false, err
	}
	n, err := newNetwork(s.address)
	if err != nil {
		return false, err
	}
	defer n.close()
	h := newHouse(s, n)
	if err := h.open(ctx, p.clients); err != nil {
		return false, err
	}
	w := &mishaps{weather: newWeather(h, p.random(0)), server: s}
	r := &run{plan: p, house: h, weather: &w.weather, server: s}
	if err := r.storm(ctx, w.blow); err != nil {
		return false, err
	}
	return r.judge(ctx)
}

// random gives everybody a row of numbers of his own.
func (p plan) random(who int) *rand.Rand {
	return rand.New(rand.NewPCG(p.seed, uint64(who))) //nolint:gosec // to be played again
}

// run is a play under way.
type run struct {
	plan
	house   *house
	weather *weather
	server  *server // the only one, that a backup is restored to
	clients []client
	devices []*device
	strange []*stranger

	maxPause time.Duration // between two commands of a client; 0: half a second
}

// storm lets everybody work while faults happen.
func (r *run) storm(ctx context.Context, blow func(context.Context, time.Time) error) error {
	for i, who := range r.house.people {
		p := player{house: r.house, me: who, random: r.random(i + 1)}
		if p.random.IntN(3) == 0 {
			r.strange = append(r.strange, newStranger(p))
			r.clients = append(r.clients, r.strange[len(r.strange)-1])
		} else {
			r.devices = append(r.devices, newDevice(p))
			r.clients = append(r.clients, r.devices[len(r.devices)-1])
		}
	}
	return r.work(ctx, func(ctx context.Context) error { return blow(ctx, time.Now().Add(r.long)) })
}

// work lets everybody act as long as something else takes, and waits until the
// last wish is answered.
func (r *run) work(ctx context.Context, while func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var all sync.WaitGroup
	most := cmp.Or(int(r.maxPause.Milliseconds()), 500)
	for i, c := range r.clients {
		random := r.random(-i - 1)
		all.Go(func() {
			c.play(ctx, func() time.Duration { return time.Duration(random.IntN(most)) * time.Millisecond })
		})
	}
	err := while(ctx)
	cancel()
	all.Wait()
	if err != nil {
		return err
	}
	r.house.book.Mark("everybody rests")
	until := time.Now().Add(3 * time.Minute) // of a machine that does much else
	for i, c := range r.clients {
		if waits := c.settle(until); waits != "" {
			return fmt.Errorf("%s, command %s: %s", r.house.people[i].id, waits, r.house.book.Story(r.house.book.Unanswered(waits)))
		}
	}
	return nil
}

// verdict is what was found, over all that was looked at.
type verdict struct {
	counts  map[ledger.Kind]int
	stories []string
}

// maxStories is how many faults are told in full: one is enough to begin with.
const maxStories = 3

// judge asks the devices, the server and the ledger whether they agree, and
// the same once more of the room that a backup brings back.
func (r *run) judge(ctx context.Context) (bool, error) {
	v := &verdict{counts: map[ledger.Kind]int{}}
	if err := r.agree(v); err != nil {
		return false, err
	}
	again, err := r.repeat(time.Time{})
	if err != nil {
		return false, err
	}
	if err := r.audit(v); err != nil {
		return false, err
	}
	done, changing, refused := r.house.book.Counts()
	if !r.weather.saved.IsZero() {
		if err := r.restored(ctx, v); err != nil {
			return false, fmt.Errorf("a restored backup: %w", err)
		}
	}
	fmt.Printf("%s; %d commands were given again\n", r.weather, again)
	fmt.Printf("acknowledged %d (%d changed something; %d more were refused), lost %d, doubled %d, overtaken %d, replicas that differ %d\n",
		done, changing, refused, v.counts[ledger.Lost], v.counts[ledger.Doubled], v.counts[ledger.Overtaken], v.counts[ledger.Differ])
	for _, s := range v.stories[:min(len(v.stories), maxStories)] {
		fmt.Println(s)
	}
	return len(v.stories) == 0, nil
}

// agree compares what the devices show with what the server has, and ends them.
func (r *run) agree(v *verdict) error {
	for _, d := range r.devices {
		differ, err := d.differs()
		if err != nil {
			return err
		}
		v.counts[ledger.Differ] += len(differ)
		v.stories = append(v.stories, differ...)
	}
	for _, d := range r.devices {
		d.close()
	}
	return nil
}

func (r *run) audit(v *verdict) error {
	now, err := r.house.state()
	if err != nil {
		return err
	}
	for _, f := range r.house.book.Audit(now) {
		v.counts[f.Kind]++
		v.stories = append(v.stories, r.house.book.Story(f))
	}
	return nil
}

// repeat gives everything again that was answered for good, of a restored room
// what its backup has.
func (r *run) repeat(backup time.Time) (count int, err error) {
	each := func(p player, client string) {
		n, failed := r.house.repeat(p.me, client, backup)
		count, err = count+n, errors.Join(err, failed)
	}
	for _, s := range r.strange {
		each(s.player, s.client)
	}
	for _, d := range r.devices {
		each(d.player, d.client)
	}
	return count, err
}

// restored puts the backup in the place of the room. What was answered before
// it was begun is answered as then, and the devices, which know a later time,
// come to show what there is now, and work on.
func (r *run) restored(ctx context.Context, v *verdict) error {
	s := r.server
	s.kill()
	key := filepath.Join(s.data, "backup-key", "recovery-key.txt")
	s.data += "-restored"
	if err := s.run("restore", "--recovery-key", key, "--data", s.data, s.backup()); err != nil {
		return err
	}
	if err := s.start(); err != nil {
		return err
	}
	if err := r.house.awake(); err != nil {
		return err
	}
	if err := r.signInAgain(); err != nil {
		return err
	}
	r.house.book.Mark("the backup is restored")
	if _, err := r.repeat(r.weather.saved); err != nil {
		return err
	}
	for _, f := range r.house.book.Changed() {
		v.counts[f.Kind]++
		v.stories = append(v.stories, r.house.book.Story(f))
	}
	r.house.book = ledger.New() // the numbers mean something else now
	for _, d := range r.devices {
		d.start()
	}
	if err := r.work(ctx, func(context.Context) error { time.Sleep(time.Second); return nil }); err != nil {
		return err
	}
	if err := r.agree(v); err != nil {
		return err
	}
	return r.audit(v)
}

// signInAgain replaces all tokens, because a restore ends every sign-in.
func (r *run) signInAgain() (err error) {
	byID := map[string]person{}
	for i, p := range r.house.people {
		if r.house.people[i], err = r.house.signIn(p.id); err != nil {
			return err
		}
		byID[p.id] = r.house.people[i]
	}
	for _, s := range r.strange {
		s.me = byID[s.me.id]
	}
	for _, d := range r.devices {
		d.me = byID[d.me.id]
	}
	return nil
}
