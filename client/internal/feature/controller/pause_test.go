//go:build !js

package controller

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// The disk stalls and connections drop while users vote, send requests and write. Every command runs exactly once, in
// order.
func TestStalledServerLosesNoCommands(t *testing.T) { // [C6] [C9]
	for seed := range uint64(3) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
			h.openVote()
			h.member.mustSucceed(h.member.Reader.OpenDocument(h.id, h.item, h.doc, 0, 1))

			rnd := rand.New(rand.NewPCG(seed, 0)) //nolint:gosec // deterministic faults per seed
			choice, calls := 0, 12
			for range calls {
				switch rnd.IntN(4) {
				case 0:
					h.room.EventLog().FailNext(context.DeadlineExceeded) // the error a write gets after the maximum wait
				case 1:
					h.room.DropConnections()
				}

				choice = (choice + 1) % 3
				h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{choice}}))
				h.member.mustSucceed(h.member.Annotations.AddStroke(h.id, h.member.Annotations.Ink(h.id).Target, penStroke(t, 10, 10)))
				h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.RemindVoters{
					Item: h.voteRef.Item,
					Vote: h.voteRef.Vote,
				}))
			}

			for _, d := range []*testDevice{h.secretary, h.member} {
				d.waitFor("all is done", func() bool { return d.Agenda.Meeting(h.id).Status.PendingCommands == 0 })
				if len(d.noticeCodes) > 0 {
					t.Errorf("told %v", d.noticeCodes)
				}
			}

			v, _ := h.secretary.Device.SessionView().Meetings[h.id].Contents[h.item].FindVote(h.voteRef.Vote)
			if v.Reminded != calls || h.member.Annotations.Ink(h.id).PrivateStrokeCount() != calls {
				t.Errorf("%d calls and %d strokes of %d", v.Reminded, h.member.Annotations.Ink(h.id).PrivateStrokeCount(), calls)
			}

			h.closeAndAnnounceVote()
			if r := h.waitForResult(h.member); r.BallotCount != 1 || r.OptionResults[choice].VoteCount != 1 {
				t.Errorf("not the last choice, %d, counts: %+v", choice, r)
			}
		})
	}
}

// On a slow device, the server can confirm a new meeting before the caller gets to open it. The meeting must not vanish
// from the device in between.
func TestMeetingCanBeEditedIfItsCreationIsConfirmedBeforeItIsOpened(t *testing.T) {
	d := startDevice(t, t.TempDir())
	d.signIn(servertest.New(t), servertest.Secretary, false)
	const id = "new"
	d.mustSucceed(d.Device.Submit(id, meeting.Create{Description: meeting.Description{Title: "Họp", Starts: time.Now()}}))
	d.waitFor("the confirmation", func() bool { return d.Agenda.Meeting(id).Status.PendingCommands == 0 })
	_, err := d.MeetingAdmin.AddItem(id, desk.ItemForm{Title: "Báo cáo", Kind: meeting.ItemReport}, "")
	d.mustSucceed(err)
}

// A device sends a secret ballot only after a random delay. In this test, the chair closes the vote while a ballot is
// still waiting to be sent.
func TestCloseWaitsForInFlightBallots(t *testing.T) { // [Q9]
	h := newVoteFixture(t, votes.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.member.Device.Close()
	h.member = startVoter(t, h.memberCacheDir, time.Second)
	h.member.waitFor("inside", func() bool { return h.member.Device.Stage() == device.StageSignedIn })
	h.member.Device.OpenMeeting(h.id)
	h.openVote()
	h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{1}}))
	h.secretary.waitFor("he takes part", func() bool { return h.currentVoteRow().VotedCount == 1 })
	h.closeAndAnnounceVote()
	if r := h.waitForResult(h.member); r.BallotCount != 1 || r.OptionResults[1].VoteCount != 1 {
		t.Errorf("result %+v", r)
	}

	h.member.waitFor("found in the list", func() bool {
		b, _ := h.member.Votes.Ballot(h.voteRef)
		return b.BallotListCheck == votes.BallotFoundInList
	})
}
