package room

import (
	"time"

	"phonghop/shared/meeting"
)

const (
	// beat is how often a meeting looks at a vote that counts down.
	beat = time.Second
	// missed is how much too late a look shows that the server was not there.
	missed = 2 * time.Second
	// comeBack is how long devices have after that to hand over what people did
	// meanwhile: they connect again within some seconds.
	comeBack = 10 * time.Second
	// findOut is how long an opinion in writing is taken on when its date passed
	// in that time. Somebody may have set the clock to another year by mistake,
	// and answers that are shut out cannot be let in again.
	findOut = 10 * time.Minute
)

// countsDown reports whether a vote is open that ends when its seconds have
// passed. An opinion in writing ends on a date, whatever has passed until then.
func countsDown(s meeting.State) bool {
	for _, c := range s.Contents {
		if v, ok := c.ActiveVote(); ok && !v.Deadline.IsZero() && len(v.OfflineVoters) == 0 && !v.Plan.InAdvance {
			return true
		}
	}
	return false
}

// keepTime has the room's clock not jump as long as a vote counts down here.
func (l *Live) keepTime(on bool) {
	if l.teller.counts != on {
		l.teller.counts = on
		l.opt.clock.hold(on)
	}
}

// awake is called before anything is decided. Where the server was not there
// for a while (the machine slept, the disk stood still, the program was started
// again), people went on all the same: no vote ends before their devices could
// tell. It reports whether a vote was given time for that.
func (l *Live) awake() (waits bool) {
	t, now := &l.teller, l.opt.Now()
	// A machine that sleeps may stop the one clock or the other.
	if !t.look.IsZero() && max(now.Sub(t.look), now.Round(0).Sub(t.look.Round(0))) >= missed {
		t.look, t.alone, t.back = time.Time{}, time.Time{}, l.time()
		clear(t.closed)
	}
	soon, at := t.back.Add(comeBack), l.time()
	if t.back.IsZero() || !at.Before(soon) {
		return false
	}
	s := l.state
	if l.batch.started {
		s = l.batch.state
	}
	for item, c := range s.Contents {
		v, ok := c.ActiveVote()
		if !ok || v.Deadline.IsZero() || len(v.OfflineVoters) > 0 || !v.Deadline.Before(soon) || !v.Opened.Before(t.back) {
			continue
		}
		until := soon
		if v.Plan.InAdvance {
			until = t.back.Add(findOut)
		}
		l.serve("wait", item, v, meeting.ExtendVote{Item: item, Vote: v.ID, Until: until})
		waits = true
	}
	return waits
}
