//go:build !js

package controller

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// The server's disk stands still again and again, and connections tear, while
// people vote, call and write: all of it is done, each once, and in its order.
func TestAServerThatStandsStillRefusesNothing(t *testing.T) { // [C6] [C9]
	for seed := range uint64(3) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive})
			h.open()
			h.memb.ok(h.memb.OpenDocument(h.id, h.item, h.doc, 0, 1))
			rnd := rand.New(rand.NewPCG(seed, 0)) //nolint:gosec // the same trouble of the same seed
			choice, calls := 0, 12
			for range calls {
				switch rnd.IntN(4) {
				case 0:
					h.room.Log().FailNext(context.DeadlineExceeded) // what a write is told after the longest wait
				case 1:
					h.room.Cut()
				}
				choice = (choice + 1) % 3
				h.memb.ok(h.memb.Cast(h.at, poll.Ballot{Marks: []int{choice}}))
				h.memb.ok(h.memb.Write(h.id, h.memb.Ink(h.id).Target, pen(t, 10, 10)))
				h.desk.ok(h.desk.RemindVoters(h.at))
			}
			for _, d := range []*tester{h.desk, h.memb} {
				d.until("all is done", func() bool { return d.Meeting(h.id).Status.Pending == 0 })
				if len(d.codes) > 0 {
					t.Errorf("told %v", d.codes)
				}
			}
			v, _ := h.desk.Seen().Meetings[h.id].Contents[h.item].FindVote(h.at.Vote)
			if v.Reminded != calls || h.memb.Ink(h.id).Mine() != calls {
				t.Errorf("%d calls and %d strokes of %d", v.Reminded, h.memb.Ink(h.id).Mine(), calls)
			}
			h.announce()
			if r := h.seen(h.memb); r.Cast != 1 || r.Outcomes[choice].Count != 1 {
				t.Errorf("not the last choice, %d, counts: %+v", choice, r)
			}
		})
	}
}

// The chair closes a secret vote while a ballot waits for its random delay.
func TestTheCloseWaitsForBallotsOnTheirWay(t *testing.T) { // [Q9]
	h := vote(t, voting.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.memb.Close()
	h.memb = voter(t, h.dir, time.Second)
	h.memb.until("inside", func() bool { return h.memb.Stage() == device.StageInside })
	h.memb.OpenMeeting(h.id)
	h.open()
	h.memb.ok(h.memb.Cast(h.at, poll.Ballot{Marks: []int{1}}))
	h.desk.until("he takes part", func() bool { return h.row().Taken == 1 })
	h.announce()
	if r := h.seen(h.memb); r.Cast != 1 || r.Outcomes[1].Count != 1 {
		t.Errorf("result %+v", r)
	}
	h.memb.until("found in the list", func() bool { b, _ := h.memb.Ballot(h.at); return b.Check == voting.ListFound })
}
