//go:build !js

package controller

import (
	"bytes"
	"slices"
	"testing"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/client/internal/voting"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// A shared device whose person signs out with a ballot that could not be sent tells so, keeps it and nothing else, and sends it when
// the same person signs in there again.
func TestUnsentBallotOutlivesTheSignOut(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamedLive, poll.NamedAfterResult, poll.Secret} {
		for _, restarted := range []bool{false, true} {
			name := string(mode)
			if restarted {
				name += ", switched off"
			}
			t.Run(name, func(t *testing.T) {
				h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: mode})
				dir := t.TempDir()
				shared := voter(t, dir, 0)
				shared.enter(h.room, servertest.Delegate, true)
				h.memb = shared
				h.open()
				if u := shared.Unsent(); u != (voting.Unsent{}) {
					t.Errorf("unsent %+v before the vote", u)
				}
				h.room.Stop()
				shared.until("offline", func() bool { return shared.Seen().Link == session.Offline })
				shared.ok(shared.Cast(h.at, poll.Ballot{Marks: []int{1}}))
				shared.ok(shared.AskPresenter(h.id))
				if u := shared.Unsent(); u != (voting.Unsent{Ballots: 1, Wishes: 1}) {
					t.Errorf("unsent %+v", u)
				}
				if restarted {
					shared.Close()
					shared = voter(t, dir, 0) // signs itself out: the device is not his
				} else {
					shared.SignOut()
				}
				h.room.Start()
				other := shared
				other.until("sign-in", func() bool { return other.Stage() != device.StageInside })
				if u := other.Unsent(); u != (voting.Unsent{}) {
					t.Errorf("somebody else is told of %+v", u)
				}
				other.enter(h.room, servertest.Delegate, true)
				h.desk.until("it counts", func() bool { return h.row().Taken == 1 })
				other.until("sent", func() bool { return other.Unsent() == (voting.Unsent{}) })
				h.desk.until("back", func() bool { return h.desk.Seen().Link == session.Live })
				if mode == poll.Secret {
					other.until("counted", func() bool { b, ok := other.Ballot(h.at); return ok && b.Ballot == voting.BallotCounted })
				}
				h.announce()
				if r := h.seen(other); r.Cast != 1 || r.Outcomes[1].Count != 1 {
					t.Errorf("result %+v", r)
				}
			})
		}
	}
}

// Of a ballot that was cast nothing is left when its person signs out.
func TestCastBallotsLeaveTheDevice(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.open()
	h.cast(h.memb, 1)
	area := h.memb.Stay().Area
	h.memb.SignOut()
	if left := area.Records("ballot/"); len(left) > 0 {
		t.Errorf("what was chosen is still on the device: %v", left)
	}
}

// Two tabs of one person draw one secret ballot: the second one shows what the
// first has kept, whose seed is not lost.
func TestTwoTabsDrawOneBallot(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	other := voter(t, h.dir, 0)
	other.until("in by the same sign-in", func() bool { return other.Stage() == device.StageInside && other.Seen().Link == session.Live })
	h.open()
	other.until("the vote is open", func() bool { b, ok := other.Ballot(h.at); return ok && b.MayVote })
	h.room.Stop()
	for _, d := range []*tester{h.memb, other} {
		d.until("offline", func() bool { return d.Seen().Link == session.Offline })
	}
	h.memb.ok(h.memb.Cast(h.at, poll.Ballot{Marks: []int{1}}))
	if code := other.Cast(h.at, poll.Ballot{Marks: []int{0}}); code != "conflict" {
		t.Errorf("the second ballot: %q", code)
	}
	one, two := h.kept(h.memb), h.kept(other)
	if len(one.Seed) == 0 || !bytes.Equal(one.Seed, two.Seed) || !slices.Equal(two.Ballot.Marks, []int{1}) {
		t.Errorf("drawn: %v and %v", one.Ballot, two.Ballot)
	}
}
