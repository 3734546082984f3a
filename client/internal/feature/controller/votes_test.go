//go:build !js

package controller

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// startVoter starts a device with a fixed secret ballot delay.
func startVoter(t *testing.T, dir string, ballotDelay time.Duration) *testDevice {
	t.Helper()
	return startDeviceWith(t, device.Options{CacheDir: dir, DeviceName: "tablet"}, func() time.Duration { return ballotDelay })
}

// voteFixture is a running item with a vote, a secretary acting for the chair, and two members' devices.
type voteFixture struct {
	t              *testing.T
	room           *servertest.Room
	secretary      *testDevice
	chair, member  *testDevice
	memberCacheDir string // the member's cache directory
	testMeeting
	voteRef agenda.VoteRef
}

func newVoteFixture(t *testing.T, form votes.VoteForm) *voteFixture {
	t.Helper()
	h := &voteFixture{t: t, room: servertest.New(t), secretary: startDevice(t, t.TempDir()), memberCacheDir: t.TempDir()}
	h.secretary.signIn(h.room, servertest.Secretary, false)
	h.testMeeting = openTestMeeting(h.secretary, 1)

	for _, who := range []meeting.PersonID{servertest.Chair, servertest.Delegate} {
		p := meeting.Participant{Person: who, Member: true, Chairman: who == servertest.Chair}
		if p.Chairman {
			p.Roles = []meeting.Role{meeting.Chair}
		}
		h.secretary.mustSucceed(h.secretary.Device.Submit(h.id, meeting.SetParticipant{Participant: p}))
		h.mark(who, attendance.Present)
	}

	h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.item, "v1", form))
	h.secretary.waitFor("prepared", func() bool { return h.secretary.MeetingAdmin.MeetingEditorView(h.id).Status.PendingCommands == 0 })
	h.voteRef = agenda.VoteRef{Meeting: h.id, Item: h.item, Vote: "v1"}
	h.chair = startVoter(t, t.TempDir(), 0)
	h.member = startVoter(t, h.memberCacheDir, 0)
	h.chair.signIn(h.room, servertest.Chair, false)
	h.member.signIn(h.room, servertest.Delegate, false)

	return h
}

func (fx *voteFixture) mark(who meeting.PersonID, as attendance.Presence) {
	fx.secretary.mustSucceed(fx.secretary.Device.Submit(fx.id, meeting.RecordPresence{People: []meeting.PersonID{who}, As: as}))
}

func (fx *voteFixture) currentVoteRow() votes.VoteRow {
	return voteRowOf(fx.t, fx.secretary, fx.voteRef)
}

func voteRowOf(t *testing.T, d *testDevice, ref agenda.VoteRef) votes.VoteRow {
	t.Helper()
	for _, r := range d.Votes.ListVotes(ref.Meeting).Votes {
		if r.VoteRef == ref {
			return r
		}
	}
	return votes.VoteRow{}
}

// openVote puts the question to the meeting, opens the vote, and waits until both members see it.
func (fx *voteFixture) openVote() {
	fx.t.Helper()
	fx.secretary.mustSucceed(fx.secretary.Device.Submit(fx.voteRef.Meeting, meeting.PoseVote{Item: fx.voteRef.Item, Vote: fx.voteRef.Vote}))
	fx.secretary.waitFor("who is ready is known", func() bool {
		fx.secretary.Votes.RefreshVoteStatus(fx.voteRef)
		r := fx.currentVoteRow()
		return len(r.Electors) == 2 && r.Electors[0].Connected && r.Electors[1].Connected
	})

	fx.secretary.mustSucceed(fx.secretary.Device.Submit(fx.voteRef.Meeting, meeting.OpenVote{Item: fx.voteRef.Item, Vote: fx.voteRef.Vote}))
	fx.secretary.waitFor("the vote is open", func() bool {
		v, _ := fx.secretary.Device.SessionView().Meetings[fx.id].Contents[fx.item].FindVote(fx.voteRef.Vote)
		return v.State == meeting.AcceptingBallots
	})

	for _, d := range []*testDevice{fx.chair, fx.member} {
		d.waitFor("the vote", func() bool { return len(d.Votes.ActiveBallots()) == 1 && d.Votes.ActiveBallots()[0].MayVote })
	}
}

func (fx *voteFixture) castBallot(d *testDevice, option int) {
	fx.t.Helper()
	d.mustSucceed(d.Votes.CastBallot(fx.voteRef, poll.Ballot{Marks: []int{option}}))
	d.waitFor("counted", func() bool {
		b, _ := d.Votes.Ballot(fx.voteRef)
		return b.BallotState == votes.BallotCounted && !b.CountedAt.IsZero()
	})
}

// closeAndAnnounceVote closes the vote, waits for the result and announces it.
func (fx *voteFixture) closeAndAnnounceVote() {
	fx.t.Helper()
	fx.secretary.mustSucceed(fx.secretary.Device.Submit(fx.voteRef.Meeting, meeting.CloseVote{
		Item: fx.voteRef.Item,
		Vote: fx.voteRef.Vote,
	}))
	fx.secretary.waitFor("the result, first of all on the chair's side", func() bool { return fx.currentVoteRow().Result != nil })
	if fx.currentVoteRow().ResultIsPublic {
		fx.t.Error("the result is public before it was announced")
	}

	fx.secretary.mustSucceed(fx.secretary.Device.Submit(fx.voteRef.Meeting, meeting.AnnounceVote{
		Item: fx.voteRef.Item,
		Vote: fx.voteRef.Vote,
	}))
}

func (fx *voteFixture) waitForResult(d *testDevice) votes.VoteResult {
	fx.t.Helper()
	d.waitFor("the result", func() bool {
		b, ok := d.Votes.Ballot(fx.voteRef)
		return ok && b.Result != nil
	})
	b, _ := d.Votes.Ballot(fx.voteRef)
	return *b.Result
}

// savedBallotRecord mirrors the device's saved ballot.
type savedBallotRecord struct {
	Stage  string      `json:"stage"`
	Seed   []byte      `json:"seed"`
	Ballot poll.Ballot `json:"ballot"`
}

func (fx *voteFixture) savedBallot(d *testDevice) (b savedBallotRecord) {
	data, ok := d.Device.CurrentLogin().UserCache.LoadRecord("ballot/" + fx.voteRef.Name())
	if ok && json.Unmarshal(data, &b) != nil {
		fx.t.Errorf("kept: %s", data)
	}
	return b
}

func translationKeyOfPhrase(p poll.Phrase) string {
	return p.Render(func(key string, _ ...any) string { return key })
}

func TestNamedVote(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{
		Question:         "Thông qua?",
		Template:         meeting.TemplateResolution,
		Mode:             poll.NamesShownLive,
		Document:         "",
		TimeLimitSeconds: 0,
	})

	h.openVote()
	h.castBallot(h.member, 1)
	h.secretary.waitFor("turnout", func() bool {
		r := h.currentVoteRow()
		return r.VotedCount == 1 && len(r.NotYetVoted) == 1 && r.NotYetVoted[0].ID == servertest.Chair
	})
	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.RemindVoters{Item: h.voteRef.Item, Vote: h.voteRef.Vote}))
	h.chair.waitFor("reminded", func() bool {
		b, _ := h.chair.Votes.Ballot(h.voteRef)
		return b.ReminderCount == 1
	})

	b, _ := h.member.Votes.Ballot(h.voteRef)
	if !b.MayChangeBallot || b.MayVote || b.OwnBallot == nil || b.OwnBallot.Marks[0] != 1 || b.CountedAt.IsZero() {
		t.Errorf("the voter sees %+v", b)
	}

	h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{0}}))
	h.member.waitFor("changed", func() bool {
		b, _ := h.member.Votes.Ballot(h.voteRef)
		return b.BallotState == votes.BallotCounted && b.OwnBallot.Marks[0] == 0
	})
	h.castBallot(h.chair, 0)
	h.closeAndAnnounceVote()

	r := h.waitForResult(h.member)
	if r.Verdict != poll.Passed ||
		r.OptionResults[0].VoteCount != 2 ||
		len(r.NamedBallots) != 2 ||
		translationKeyOfPhrase(r.Sentence) != "vote.result.passed" {
		t.Errorf("result %+v", r)
	}

	if len(h.member.Votes.ActiveBallots()) != 0 {
		t.Error("the vote still asks for a ballot")
	}
}

func TestNamedVoteRevealsNamesAfterClose(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownAfterResult})
	h.openVote()
	h.castBallot(h.member, 2)
	h.secretary.waitFor("turnout", func() bool { return h.currentVoteRow().VotedCount == 1 })
	if v, _ := h.chair.Device.SessionView().Meetings[h.id].Contents[h.item].FindVote("v1"); v.Choices.Len() > 0 {
		t.Error("a choice is visible while the vote is open")
	}
	if b, _ := h.member.Votes.Ballot(h.voteRef); b.OwnBallot == nil || b.OwnBallot.Marks[0] != 2 {
		t.Errorf("the voter does not see their own choice: %+v", b.OwnBallot)
	}

	h.castBallot(h.chair, 0)
	h.closeAndAnnounceVote()
	if r := h.waitForResult(h.chair); len(r.NamedBallots) != 2 || r.Reason != poll.ChairmanVotedFor {
		t.Errorf("result %+v", r)
	}
}

func TestSecretBallotIsInPublishedList(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.openVote()
	h.castBallot(h.member, 1)
	if err := h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{0}}); err == nil {
		t.Error("a second secret ballot was accepted")
	}

	h.castBallot(h.chair, 0)
	h.closeAndAnnounceVote()

	r := h.waitForResult(h.member)
	if r.BallotCount != 2 ||
		len(r.NamedBallots) != 0 ||
		r.Reason != poll.TiedSecret ||
		!r.CanRepeatAsNonSecret ||
		r.BallotListDigest == "" {
		t.Errorf("result %+v", r)
	}

	for _, d := range []*testDevice{h.member, h.chair} {
		d.waitFor("found in the list", func() bool {
			b, _ := d.Votes.Ballot(h.voteRef)
			return b.BallotListCheck == votes.BallotFoundInList
		})
		if b, _ := d.Votes.Ballot(h.voteRef); b.OwnBallot != nil || b.BallotState != votes.BallotCounted {
			t.Errorf("the choice is still on the device: %+v", b)
		}
	}

	again, err := h.secretary.Votes.RepeatVote(h.voteRef, true)
	h.secretary.mustSucceed(err)

	all := h.secretary.Votes.ListVotes(h.id).Votes
	if len(all) != 2 || all[1].Mode != poll.NamesShownLive || all[1].EarlierRounds != 1 || all[1].VoteRef != again {
		t.Errorf("repeated openly: %+v", all)
	}

	// A second tap on "repeat vote", on any device, must not create a third vote. After the repeated vote has opened,
	// the first has no other successor.
	if same, err := h.secretary.Votes.RepeatVote(h.voteRef, true); err != nil || same != again {
		t.Errorf("asked again: %+v %q", same, err)
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(again.Meeting, meeting.OpenVote{Item: again.Item, Vote: again.Vote}))
	h.secretary.waitFor("the repetition is open", func() bool {
		v, _ := h.secretary.Device.SessionView().Meetings[h.id].Contents[h.item].FindVote(again.Vote)
		return v.State == meeting.AcceptingBallots
	})
	if third, err := h.secretary.Votes.RepeatVote(h.voteRef, true); device.ErrorCode(err) != string(meeting.LaterVoteExists) {
		t.Errorf("after the first repetition was opened: %+v %q", third, err)
	}
}

func TestWifiLostWhileVoting(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.Secret} {
		t.Run(string(mode), func(t *testing.T) {
			h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: mode})
			h.openVote()
			h.room.Stop()
			h.member.waitFor("offline", func() bool { return h.member.Device.SessionView().ConnState == session.ConnOffline })
			h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{0}}))

			b, _ := h.member.Votes.Ballot(h.voteRef)
			if b.BallotState != votes.BallotWaitingForConnection || len(h.member.Votes.ActiveBallots()) != 1 {
				t.Errorf("without network: %+v", b)
			} else if b.VotedCount != 0 {
				t.Error("the turnout counts a ballot that was not sent")
			}

			if row := h.member.Votes.ListVotes(h.voteRef.Meeting).Votes[0]; row.VotedCount != 0 || len(row.NotYetVoted) != row.VoterCount {
				t.Errorf("the list of votes counts a ballot that was not sent: %+v", row)
			}

			h.room.Start()
			h.member.waitFor("it goes out by itself", func() bool {
				b, _ := h.member.Votes.Ballot(h.voteRef)
				return b.BallotState == votes.BallotCounted
			})
			h.secretary.waitFor("turnout", func() bool { return h.currentVoteRow().VotedCount == 1 })
		})
	}
}

// The device is switched off with a pending ballot and restarts after the vote has closed.
func TestLateBallotIsNotCounted(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.Secret} {
		t.Run(string(mode), func(t *testing.T) {
			h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: mode})
			h.openVote()
			h.room.Stop()
			h.member.waitFor("offline", func() bool { return h.member.Device.SessionView().ConnState == session.ConnOffline })
			h.member.mustSucceed(h.member.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{0}}))
			h.member.Device.Close()
			h.room.Start()
			h.secretary.waitFor("back", func() bool { return h.secretary.Device.SessionView().ConnState == session.ConnLive })
			h.closeAndAnnounceVote()
			back := startVoter(t, h.memberCacheDir, 0)
			back.waitFor("too late", func() bool {
				b, ok := back.Votes.Ballot(h.voteRef)
				return ok && b.BallotState == votes.BallotLate
			})
			back.waitFor("the notice", func() bool { return back.gotNotice(votes.CodeBallotLate) })
			if r := h.currentVoteRow().Result; r == nil || r.BallotCount != 0 {
				t.Errorf("the ballot was counted anyway: %+v", r)
			}
		})
	}
}

func TestRestartBetweenGettingCredentialAndCastingBallot(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.member.Device.Close()
	slow := startVoter(t, h.memberCacheDir, time.Hour)
	slow.waitFor("live", func() bool { return slow.Device.SessionView().ConnState == session.ConnLive })
	slow.Device.OpenMeeting(h.id)
	h.member = slow
	h.openVote()
	slow.mustSucceed(slow.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{1}}))
	slow.waitFor("the credential", func() bool { return h.savedBallot(slow).Stage == "signed" })
	h.secretary.waitFor("he takes part", func() bool { return h.currentVoteRow().VotedCount == 1 })
	slow.Device.Close()
	h.room.Stop()
	h.room.Start()
	back := startVoter(t, h.memberCacheDir, 0)
	back.waitFor("counted", func() bool {
		b, ok := back.Votes.Ballot(h.voteRef)
		return ok && b.BallotState == votes.BallotCounted
	})
	h.secretary.waitFor("back", func() bool { return h.secretary.Device.SessionView().ConnState == session.ConnLive })
	h.closeAndAnnounceVote()
	if r := h.waitForResult(back); r.BallotCount != 1 || r.OptionResults[1].VoteCount != 1 {
		t.Errorf("result %+v", r)
	}

	back.waitFor("found", func() bool {
		b, _ := back.Votes.Ballot(h.voteRef)
		return b.BallotListCheck == votes.BallotFoundInList
	})
}

// A user signed in on two devices gets only one secret ballot.
func TestTwoDevicesShareOneSecretBallot(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	second := startVoter(t, t.TempDir(), 0)
	second.signIn(h.room, servertest.Delegate, false)
	h.openVote()
	h.castBallot(h.member, 0)
	second.waitFor("known on the other device", func() bool {
		b, _ := second.Votes.Ballot(h.voteRef)
		return b.BallotState == votes.BallotOnOtherDevice && !b.MayVote
	})
	if err := second.Votes.CastBallot(h.voteRef, poll.Ballot{Marks: []int{1}}); err == nil {
		t.Error("the second device votes too")
	}
}

func TestChairPerformsEachVoteStep(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{
		Question:         "Thông qua?",
		Template:         meeting.TemplateResolution,
		Mode:             poll.NamesShownLive,
		TimeLimitSeconds: 300,
	})

	step := func(want chair.StepKind) {
		t.Helper()
		h.secretary.waitFor(string(want), func() bool {
			next := h.secretary.Chair.ConsoleView(h.id).NextStep
			return next.Kind == want && next.Enabled
		})
		h.secretary.mustSucceed(h.secretary.Chair.PerformStep(h.id, h.secretary.Chair.ConsoleView(h.id).NextStep))
	}

	step(chair.StepShowVoteQuestion)
	h.chair.waitFor("on the big screen", func() bool {
		v := h.chair.Chair.Projector().Vote
		return v != nil && v.State == meeting.QuestionDisplayed
	})
	step(chair.StepOpenVote)
	h.secretary.waitFor("it runs", func() bool {
		r := h.currentVoteRow()
		return r.State == meeting.AcceptingBallots && r.HasDeadline && time.Until(r.ClosesAt) > 0 && r.CanExtend
	})
	before := h.currentVoteRow().ClosesAt
	h.secretary.mustSucceed(h.secretary.Votes.ExtendVote(h.voteRef, 2*time.Minute))
	if got := h.currentVoteRow().ClosesAt; !got.After(before) {
		t.Errorf("extended from %s to %s", before, got)
	}

	step(chair.StepCloseVote)
	h.secretary.waitFor("counted", func() bool { return h.currentVoteRow().State == meeting.Tallied })
	step(chair.StepAnnounceResult)
	h.chair.waitFor("on the big screen", func() bool {
		v := h.chair.Chair.Projector().Vote
		return v != nil && v.Result != nil
	})
	h.secretary.waitFor("the step after the vote", func() bool {
		next := h.secretary.Chair.ConsoleView(h.id).NextStep.Kind
		return next == chair.StepEndLastItem || next == chair.StepCloseMeeting
	})
}

func TestCancelledVote(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.openVote()
	h.castBallot(h.member, 0)

	err := h.secretary.Device.Submit(h.voteRef.Meeting, meeting.CancelVote{Item: h.voteRef.Item, Vote: h.voteRef.Vote, Reason: " "})
	if device.ErrorCode(err) != string(meeting.NeedsReason) {
		t.Errorf("without reason: %q", err)
	}

	h.secretary.mustSucceed(h.secretary.Device.Submit(h.voteRef.Meeting, meeting.CancelVote{
		Item:   h.voteRef.Item,
		Vote:   h.voteRef.Vote,
		Reason: "Nhầm nội dung",
	}))

	h.member.waitFor("cancelled", func() bool {
		b, _ := h.member.Votes.Ballot(h.voteRef)
		return b.State == meeting.Cancelled && b.CancelReason == "Nhầm nội dung"
	})
	h.member.waitFor("the choice is forgotten", func() bool { return h.savedBallot(h.member).Stage == "done" })
}

func TestInvalidVoteFormsAreRejected(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	for name, f := range map[string]votes.VoteForm{
		"no question": {Template: meeting.TemplateResolution, Mode: poll.NamesShownLive},
		"no template": {Question: "?", Template: "own", Mode: poll.NamesShownLive},
		"no options":  {Question: "?", Template: meeting.TemplateElection, Mode: poll.Secret},
		"seats":       {Question: "?", Template: meeting.TemplateElection, Mode: poll.Secret, Options: []string{"A", "B"}, Seats: 3},
		"long": {
			Question: strings.Repeat("a", meeting.MaxQuestion+1),
			Template: meeting.TemplateResolution,
			Mode:     poll.NamesShownLive,
		},
		"mode": {Question: "?", Template: meeting.TemplateResolution},
	} {
		if err := h.secretary.Votes.PrepareVote(h.id, h.item, "", f); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}

	f := votes.VoteForm{
		Question:         "Bầu?",
		Template:         meeting.TemplateElection,
		Mode:             poll.Secret,
		Options:          []string{"A", "B", "C"},
		Seats:            2,
		TimeLimitSeconds: 60,
	}

	h.secretary.mustSucceed(h.secretary.Votes.PrepareVote(h.id, h.item, "v2", f))
	got, ok := h.secretary.Votes.VoteForm(agenda.VoteRef{Meeting: h.id, Item: h.item, Vote: "v2"})
	if !ok ||
		got.Template != f.Template ||
		got.Seats != 2 ||
		strings.Join(got.Options, "") != "ABC" ||
		got.TimeLimitSeconds != 60 ||
		got.Mode != poll.Secret {
		t.Errorf("the reloaded form is %+v", got)
	}
}

func TestVoteReport(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	fetch := func(d *testDevice, form string) (data string, err error) {
		got := make(chan struct{})
		fetch(d, protocol.GetVoteRecord.At(h.voteRef.Args()...).Query("format", form), func(f protocol.File, c error) {
			data = string(f.Data)
			err = c
			close(got)
		})
		<-got
		return data, err
	}
	if _, err := fetch(h.secretary, "pdf"); device.ErrorCode(err) != string(meeting.BadState) {
		t.Errorf("before the vote: %q", err)
	}

	h.openVote()
	h.castBallot(h.member, 0)
	h.closeAndAnnounceVote()
	h.waitForResult(h.member)

	for form, begin := range map[string]string{"pdf": "%PDF-", "csv": "\ufeff", "json": "{"} {
		if data, err := fetch(h.member, form); err != nil || !strings.HasPrefix(data, begin) {
			t.Errorf("%s: %q, %.20q", form, err, data)
		}
	}
}

// A vote command sent while offline is shown as pending. The vote keeps its previous state, and no result appears,
// until the server confirms the command.
func TestUnconfirmedVoteStateIsNotShown(t *testing.T) {
	h := newVoteFixture(t, votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
	h.openVote()
	h.castBallot(h.member, 0)
	h.castBallot(h.chair, 0)
	away := func() {
		t.Helper()
		h.room.Stop()
		h.secretary.waitFor("offline", func() bool { return h.secretary.Agenda.Meeting(h.id).Status.ConnState == session.ConnOffline })
	}

	waits := func(state meeting.VoteState) {
		t.Helper()
		r := h.currentVoteRow()
		next := h.secretary.Chair.ConsoleView(h.id).NextStep
		shown := h.secretary.Chair.Projector().Vote
		if r.State != state || !r.HasPendingCommand || r.ResultIsPublic || next.Enabled || !next.AwaitingServerAnswer {
			t.Errorf("%s, with the command pending: %+v, next %+v", state, r, next)
		}
		if shown != nil && shown.Result != nil {
			t.Errorf("the projector shows a result: %+v", shown.Result)
		}
	}

	away()
	err := h.secretary.Chair.PerformStep(h.id, h.secretary.Chair.ConsoleView(h.id).NextStep)
	if !errors.Is(err, device.ErrCloseVoteOffline) {
		t.Errorf("closing the vote offline: %v", err)
	}

	// A device that has not noticed the outage yet queues the command.
	h.secretary.mustSucceed(h.secretary.Device.CurrentLogin().Session.Submit(h.id, meeting.CloseVote{Item: h.item, Vote: h.voteRef.Vote}))
	waits(meeting.AcceptingBallots)
	h.room.Start()
	h.secretary.waitFor("counted", func() bool {
		r := h.currentVoteRow()
		return r.Result != nil && !r.HasPendingCommand
	})
	away()
	h.secretary.mustSucceed(h.secretary.Chair.PerformStep(h.id, h.secretary.Chair.ConsoleView(h.id).NextStep))
	waits(meeting.Tallied)
	if r := h.currentVoteRow().Result; r == nil || r.Verdict != poll.Passed || r.OptionResults[0].VoteCount != 2 {
		t.Errorf("the chair's undo state was lost: %+v", r)
	}

	h.room.Start()
	h.secretary.waitFor("announced", func() bool {
		r := h.currentVoteRow()
		return r.ResultIsPublic && r.Result.Verdict == poll.Passed && !r.HasPendingCommand
	})
}
