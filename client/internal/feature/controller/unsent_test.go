//go:build !js

package controller

import (
	"bytes"
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// At sign-out, a shared device warns about the unsent ballot and deletes all other data. It sends the ballot when the
// same user signs in again.
func TestUnsentBallotSurvivesSignOut(t *testing.T) {
	t.Parallel()
	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult, poll.Secret} {
		for _, restarted := range []bool{false, true} {
			name := string(mode)
			if restarted {
				name += ", switched off"
			}

			t.Run(name, func(t *testing.T) {
				h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: mode})
				dir := t.TempDir()
				shared := startVoter(t, dir, 0)
				shared.signIn(h.room, servertest.Delegate, true)
				h.member = shared
				h.openVote()
				if u := shared.Votes.CountUnsent(); u != (votes.UnsentCounts{}) {
					t.Errorf("unsent %+v before the vote", u)
				}

				h.room.Stop()
				shared.waitFor("offline", func() bool { return shared.Device.SessionView().ConnState == session.ConnOffline })
				shared.mustSucceed(shared.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{1}}))
				shared.mustSucceed(shared.Device.Submit(h.id, meeting.RequestPresenter{Item: shared.currentItem(h.id)}))
				if u := shared.Votes.CountUnsent(); u != (votes.UnsentCounts{BallotCount: 1, OtherCommandCount: 1}) {
					t.Errorf("unsent %+v", u)
				}

				if restarted {
					shared.Device.Close()
					shared = startVoter(t, dir, 0) // a shared device signs out on restart
				} else {
					shared.Device.SignOut()
				}

				h.room.Start()
				other := shared
				other.waitFor("sign-in", func() bool { return other.Device.Stage() != device.StageSignedIn })
				if u := other.Votes.CountUnsent(); u != (votes.UnsentCounts{}) {
					t.Errorf("another user sees %+v", u)
				}

				other.signIn(h.room, servertest.Delegate, true)
				h.secretary.waitFor("it counts", func() bool { return h.currentVoteRow().VotedCount == 1 })
				other.waitFor("sent", func() bool { return other.Votes.CountUnsent() == (votes.UnsentCounts{}) })
				h.secretary.waitFor("back", func() bool { return h.secretary.Device.SessionView().ConnState == session.ConnLive })

				if mode == poll.Secret {
					other.waitFor("counted", func() bool {
						b, ok := other.Votes.Ballot(h.voteRef)
						return ok && b.BallotState == votes.BallotCounted
					})
				}

				h.closeAndAnnounceVote()
				if r := h.waitForResult(other); r.BallotCount != 1 || r.OptionResults[1].VoteCount != 1 {
					t.Errorf("result %+v", r)
				}
			})
		}
	}
}

func TestSentBallotIsErasedOnSignOut(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.openVote()
	h.castBallot(h.member, 1)
	area := h.member.Device.CurrentLogin().UserCache
	h.member.Device.SignOut()
	if left := area.RecordNames("ballot/"); len(left) > 0 {
		t.Errorf("the choice is still on the device: %v", left)
	}
}

// After a secret ballot is cast in one browser tab, a second tab shows that ballot and does not overwrite the ballot's
// saved random seed.
func TestTwoTabsShareOneSecretBallot(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	other := startVoter(t, h.memberCacheDir, 0)
	other.waitFor("in by the same sign-in", func() bool {
		return other.Device.Stage() == device.StageSignedIn && other.Device.SessionView().ConnState == session.ConnLive
	})
	h.openVote()
	other.waitFor("the vote is open", func() bool {
		b, ok := other.Votes.Ballot(h.voteRef)
		return ok && b.MayVote
	})
	h.room.Stop()

	for _, d := range []*testDevice{h.member, other} {
		d.waitFor("offline", func() bool { return d.Device.SessionView().ConnState == session.ConnOffline })
	}

	h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{1}}))
	if err := other.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{0}}); device.ErrorCode(err) != "conflict" {
		t.Errorf("the second ballot: %q", err)
	}

	one := h.savedBallot(h.member)
	two := h.savedBallot(other)
	if len(one.Seed) == 0 || !bytes.Equal(one.Seed, two.Seed) || !slices.Equal(two.Ballot.Marks, []int{1}) {
		t.Errorf("drawn: %v and %v", one.Ballot, two.Ballot)
	}
}
