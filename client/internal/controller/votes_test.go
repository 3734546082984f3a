//go:build !js

package controller

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/running"
	"phonghop/client/internal/session"
	"phonghop/client/internal/voting"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// voter starts a device whose secret ballots wait so long before they are cast.
func voter(t *testing.T, dir string, delay time.Duration) *tester {
	t.Helper()
	return startAs(t, device.Options{Dir: dir, DeviceName: "tablet"}, func() time.Duration { return delay })
}

// hall is a running item with a vote, the secretary's device acting for the
// chair, and the devices of the two members.
type hall struct {
	t           *testing.T
	room        *servertest.Room
	desk        *tester
	chair, memb *tester
	dir         string // of memb
	prepared
	at agenda.VoteAt
}

func vote(t *testing.T, f voting.VoteForm) *hall {
	t.Helper()
	h := &hall{t: t, room: servertest.New(t), desk: start(t, t.TempDir()), dir: t.TempDir()}
	h.desk.enter(h.room, servertest.Secretary, false)
	h.prepared = prepare(h.desk, 1)
	for _, who := range []meeting.PersonID{servertest.Chair, servertest.Delegate} {
		p := meeting.Participant{Person: who, Member: true, Chairman: who == servertest.Chair}
		if p.Chairman {
			p.Roles = []meeting.Role{meeting.Chair}
		}
		h.desk.ok(h.desk.SetParticipant(h.id, p))
	}
	h.desk.ok(h.desk.PrepareVote(h.id, h.item, "v1", f))
	h.desk.until("prepared", func() bool { return h.desk.Desk(h.id).Status.Pending == 0 })
	h.at = agenda.VoteAt{Meeting: h.id, Item: h.item, Vote: "v1"}
	h.chair, h.memb = voter(t, t.TempDir(), 0), voter(t, h.dir, 0)
	h.chair.enter(h.room, servertest.Chair, false)
	h.memb.enter(h.room, servertest.Delegate, false)
	return h
}

func (h *hall) row() voting.VoteRow { return rowOf(h.t, h.desk, h.at) }

func rowOf(t *testing.T, d *tester, at agenda.VoteAt) voting.VoteRow {
	t.Helper()
	for _, r := range d.Votes(at.Meeting).Votes {
		if r.VoteAt == at {
			return r
		}
	}
	return voting.VoteRow{}
}

// open poses the question and opens the vote on both members' devices.
func (h *hall) open() {
	h.t.Helper()
	h.desk.ok(h.desk.PoseVote(h.at))
	h.desk.until("who is ready is known", func() bool {
		h.desk.LookAtVote(h.at)
		r := h.row()
		return len(r.Electors) == 2 && r.Electors[0].Here && r.Electors[1].Here
	})
	h.desk.ok(h.desk.OpenVote(h.at))
	h.desk.until("the vote is open", func() bool {
		v, _ := h.desk.Seen().Meetings[h.id].Contents[h.item].FindVote(h.at.Vote)
		return v.State == meeting.Polling
	})
	for _, d := range []*tester{h.chair, h.memb} {
		d.until("the vote", func() bool { return len(d.Ballots()) == 1 && d.Ballots()[0].MayVote })
	}
}

func (h *hall) cast(d *tester, option int) {
	h.t.Helper()
	d.ok(d.Cast(h.at, poll.Ballot{Marks: []int{option}}))
	d.until("counted", func() bool { b, _ := d.Ballot(h.at); return b.Ballot == voting.BallotCounted && !b.At.IsZero() })
}

// announce closes, looks at the result and shows it.
func (h *hall) announce() {
	h.t.Helper()
	h.desk.ok(h.desk.CloseVote(h.at))
	h.desk.until("the result, first of all on the chair's side", func() bool { return h.row().Result != nil })
	if h.row().Public {
		h.t.Error("it is public before it was announced")
	}
	h.desk.ok(h.desk.AnnounceVote(h.at))
}

func (h *hall) seen(d *tester) voting.VoteResult {
	h.t.Helper()
	d.until("the result", func() bool { b, ok := d.Ballot(h.at); return ok && b.Result != nil })
	b, _ := d.Ballot(h.at)
	return *b.Result
}

// drawn is what a device keeps of its ballot.
type drawn struct {
	Stage  string      `json:"stage"`
	Seed   []byte      `json:"seed"`
	Ballot poll.Ballot `json:"ballot"`
}

func (h *hall) kept(d *tester) (b drawn) {
	data, ok := d.Stay().Area.Kept("ballot/" + h.at.Name())
	if ok && json.Unmarshal(data, &b) != nil {
		h.t.Errorf("kept: %s", data)
	}
	return b
}

func words(p poll.Phrase) string {
	return p.Render(func(key string, _ ...any) string { return key })
}

func TestOpenVoteWithNames(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive, Document: "", Seconds: 0})
	h.open()
	h.cast(h.memb, 1)
	h.desk.until("turnout", func() bool {
		r := h.row()
		return r.Taken == 1 && len(r.Waiting) == 1 && r.Waiting[0].ID == servertest.Chair
	})
	h.desk.ok(h.desk.RemindVoters(h.at))
	h.chair.until("reminded", func() bool { b, _ := h.chair.Ballot(h.at); return b.Reminded == 1 })
	if b, _ := h.memb.Ballot(h.at); !b.MayChange || b.MayVote || b.Mine == nil || b.Mine.Marks[0] != 1 || b.At.IsZero() {
		t.Errorf("the voter sees %+v", b)
	}
	h.memb.ok(h.memb.Cast(h.at, poll.Ballot{Marks: []int{0}}))
	h.memb.until("changed", func() bool {
		b, _ := h.memb.Ballot(h.at)
		return b.Ballot == voting.BallotCounted && b.Mine.Marks[0] == 0
	})
	h.cast(h.chair, 0)
	h.announce()
	r := h.seen(h.memb)
	if r.Verdict != poll.Passed || r.Outcomes[0].Count != 2 || len(r.Voted) != 2 || words(r.Sentence) != "vote.result.passed" {
		t.Errorf("result %+v", r)
	}
	if len(h.memb.Ballots()) != 0 {
		t.Error("the vote still asks")
	}
}

func TestOpenVoteWithNamesAfterTheClose(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedAfterResult})
	h.open()
	h.cast(h.memb, 2)
	h.desk.until("turnout", func() bool { return h.row().Taken == 1 })
	if v, _ := h.chair.Seen().Meetings[h.id].Contents[h.item].FindVote("v1"); v.Choices.Len() > 0 {
		t.Error("a choice is known while it runs")
	}
	if b, _ := h.memb.Ballot(h.at); b.Mine == nil || b.Mine.Marks[0] != 2 {
		t.Errorf("the voter does not see his own choice: %+v", b.Mine)
	}
	h.cast(h.chair, 0)
	h.announce()
	if r := h.seen(h.chair); len(r.Voted) != 2 || r.Verdict != poll.Failed {
		t.Errorf("result %+v", r)
	}
}

func TestSecretVoteIsFoundInTheList(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.open()
	h.cast(h.memb, 1)
	if code := h.memb.Cast(h.at, poll.Ballot{Marks: []int{0}}); code == "" {
		t.Error("a second secret ballot was taken")
	}
	h.cast(h.chair, 0)
	h.announce()
	r := h.seen(h.memb)
	if r.Cast != 2 || len(r.Voted) != 0 || r.Reason != poll.TiedSecret || !r.Repeatable || r.Digest == "" {
		t.Errorf("result %+v", r)
	}
	for _, d := range []*tester{h.memb, h.chair} {
		d.until("found in the list", func() bool { b, _ := d.Ballot(h.at); return b.Check == voting.ListFound })
		if b, _ := d.Ballot(h.at); b.Mine != nil || b.Ballot != voting.BallotCounted {
			t.Errorf("the choice is still on the device: %+v", b)
		}
	}
	again, code := h.desk.RepeatVote(h.at, true)
	h.desk.ok(code)
	if all := h.desk.Votes(h.id).Votes; len(all) != 2 || all[1].Mode != poll.NamedLive || !all[1].Repeated || all[1].VoteAt != again {
		t.Errorf("repeated openly: %+v", all)
	}
	// A second tap, on this device or another, makes no third vote; one that was opened can be repeated again.
	if same, code := h.desk.RepeatVote(h.at, true); code != "" || same != again {
		t.Errorf("asked again: %+v %q", same, code)
	}
	h.desk.ok(h.desk.OpenVote(again))
	h.desk.until("the repetition is open", func() bool {
		v, _ := h.desk.Seen().Meetings[h.id].Contents[h.item].FindVote(again.Vote)
		return v.State == meeting.Polling
	})
	if third, code := h.desk.RepeatVote(h.at, true); code != "" || third == again {
		t.Errorf("after the first repetition was opened: %+v %q", third, code)
	}
}

func TestWifiLostWhileVoting(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamedLive, poll.Secret} {
		t.Run(string(mode), func(t *testing.T) {
			h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: mode})
			h.open()
			h.room.Stop()
			h.memb.until("offline", func() bool { return h.memb.Seen().Link == session.Offline })
			h.memb.ok(h.memb.Cast(h.at, poll.Ballot{Marks: []int{0}}))
			if b, _ := h.memb.Ballot(h.at); b.Ballot != voting.BallotWaiting || len(h.memb.Ballots()) != 1 {
				t.Errorf("without network: %+v", b)
			}
			h.room.Start()
			h.memb.until("it goes out by itself", func() bool { b, _ := h.memb.Ballot(h.at); return b.Ballot == voting.BallotCounted })
			h.desk.until("turnout", func() bool { return h.row().Taken == 1 })
		})
	}
}

// The device is switched off with a ballot that waits, and on again when the
// vote is over.
func TestBallotThatComesTooLate(t *testing.T) {
	for _, mode := range []poll.Mode{poll.NamedLive, poll.Secret} {
		t.Run(string(mode), func(t *testing.T) {
			h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplatePersonnel, Mode: mode})
			h.open()
			h.room.Stop()
			h.memb.until("offline", func() bool { return h.memb.Seen().Link == session.Offline })
			h.memb.ok(h.memb.Cast(h.at, poll.Ballot{Marks: []int{0}}))
			h.memb.Close()
			h.room.Start()
			h.desk.until("back", func() bool { return h.desk.Seen().Link == session.Live })
			h.announce()
			back := voter(t, h.dir, 0)
			back.until("too late", func() bool { b, ok := back.Ballot(h.at); return ok && b.Ballot == voting.BallotLate })
			if r := h.row().Result; r == nil || r.Cast != 0 {
				t.Errorf("counted all the same: %+v", r)
			}
		})
	}
}

func TestRestartBetweenCredentialAndCast(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.memb.Close()
	slow := voter(t, h.dir, time.Hour)
	slow.until("live", func() bool { return slow.Seen().Link == session.Live })
	slow.OpenMeeting(h.id)
	h.memb = slow
	h.open()
	slow.ok(slow.Cast(h.at, poll.Ballot{Marks: []int{1}}))
	slow.until("the credential", func() bool { return h.kept(slow).Stage == "signed" })
	h.desk.until("he takes part", func() bool { return h.row().Taken == 1 })
	slow.Close()
	h.room.Stop()
	h.room.Start()
	back := voter(t, h.dir, 0)
	back.until("counted", func() bool { b, ok := back.Ballot(h.at); return ok && b.Ballot == voting.BallotCounted })
	h.desk.until("back", func() bool { return h.desk.Seen().Link == session.Live })
	h.announce()
	if r := h.seen(back); r.Cast != 1 || r.Outcomes[1].Count != 1 {
		t.Errorf("result %+v", r)
	}
	back.until("found", func() bool { b, _ := back.Ballot(h.at); return b.Check == voting.ListFound })
}

// A person signed in on two devices has one secret ballot.
func TestSecondDeviceOfAPerson(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	second := voter(t, t.TempDir(), 0)
	second.enter(h.room, servertest.Delegate, false)
	h.open()
	h.cast(h.memb, 0)
	second.until("known on the other device", func() bool { b, _ := second.Ballot(h.at); return b.Ballot == voting.BallotAway && !b.MayVote })
	if code := second.Cast(h.at, poll.Ballot{Marks: []int{1}}); code == "" {
		t.Error("the second device votes too")
	}
}

func TestChairsStepsThroughAVote(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive, Seconds: 300})
	step := func(want running.StepKind) {
		t.Helper()
		h.desk.until(string(want), func() bool { next := h.desk.Chair(h.id).Next; return next.Kind == want && next.Live })
		h.desk.ok(h.desk.Do(h.id, h.desk.Chair(h.id).Next))
	}
	step(running.StepPose)
	h.chair.until("on the big screen", func() bool {
		v := h.chair.Projector().Vote
		return v != nil && v.State == meeting.Posed
	})
	step(running.StepPoll)
	h.desk.until("it runs", func() bool { r := h.row(); return r.State == meeting.Polling && r.Timed && r.Left > 0 && r.CanExtend })
	before := h.row().Left
	h.desk.ok(h.desk.ExtendVote(h.at, 2*time.Minute))
	if got := h.row().Left; got <= before {
		t.Errorf("extended from %s to %s", before, got)
	}
	step(running.StepPollEnd)
	h.desk.until("counted", func() bool { return h.row().State == meeting.Tallied })
	step(running.StepAnnounce)
	h.chair.until("on the big screen", func() bool { v := h.chair.Projector().Vote; return v != nil && v.Result != nil })
	h.desk.until("the step after the vote", func() bool {
		next := h.desk.Chair(h.id).Next.Kind
		return next == running.StepEnd || next == running.StepClose
	})
}

func TestVoteThatIsCancelled(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Nhân sự?", Template: meeting.TemplatePersonnel, Mode: poll.Secret})
	h.open()
	h.cast(h.memb, 0)
	if code := h.desk.CancelVote(h.at, " "); code != string(meeting.NeedsReason) {
		t.Errorf("without reason: %q", code)
	}
	h.desk.ok(h.desk.CancelVote(h.at, "Nhầm nội dung"))
	h.memb.until("cancelled", func() bool {
		b, _ := h.memb.Ballot(h.at)
		return b.State == meeting.Cancelled && b.Reason == "Nhầm nội dung"
	})
	h.memb.until("the choice is forgotten", func() bool { return h.kept(h.memb).Stage == "done" })
}

func TestFormsThatCannotBe(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive})
	for name, f := range map[string]voting.VoteForm{
		"no question": {Template: meeting.TemplateResolution, Mode: poll.NamedLive},
		"no template": {Question: "?", Template: "own", Mode: poll.NamedLive},
		"no options":  {Question: "?", Template: meeting.TemplateElection, Mode: poll.Secret},
		"seats":       {Question: "?", Template: meeting.TemplateElection, Mode: poll.Secret, Options: []string{"A", "B"}, Seats: 3},
		"long":        {Question: strings.Repeat("a", meeting.MaxQuestion+1), Template: meeting.TemplateResolution, Mode: poll.NamedLive},
		"mode":        {Question: "?", Template: meeting.TemplateResolution},
	} {
		if code := h.desk.PrepareVote(h.id, h.item, "", f); code == "" {
			t.Errorf("%s: accepted", name)
		}
	}
	f := voting.VoteForm{Question: "Bầu?", Template: meeting.TemplateElection, Mode: poll.Secret, Options: []string{"A", "B", "C"}, Seats: 2, Seconds: 60}
	h.desk.ok(h.desk.PrepareVote(h.id, h.item, "v2", f))
	got, ok := h.desk.VoteForm(agenda.VoteAt{Meeting: h.id, Item: h.item, Vote: "v2"})
	if !ok || got.Template != f.Template || got.Seats != 2 || strings.Join(got.Options, "") != "ABC" || got.Seconds != 60 || got.Mode != poll.Secret {
		t.Errorf("the form came back as %+v", got)
	}
}

func TestProtocolOfAVote(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive})
	fetch := func(d *tester, form string) (data string, code string) {
		got := make(chan struct{})
		d.VotePaper(h.at, form, func(b []byte, c string) { data, code = string(b), c; close(got) })
		<-got
		return data, code
	}
	if _, code := fetch(h.desk, "pdf"); code != string(meeting.BadState) {
		t.Errorf("before the vote: %q", code)
	}
	h.open()
	h.cast(h.memb, 0)
	h.announce()
	h.seen(h.memb)
	for form, begin := range map[string]string{"pdf": "%PDF-", "csv": "\ufeff", "json": "{"} {
		if data, code := fetch(h.memb, form); code != "" || !strings.HasPrefix(data, begin) {
			t.Errorf("%s: %q, %.20q", form, code, data)
		}
	}
}

// While the server does not answer, the chair's screen says that it waits, and
// shows no result that it does not have.
func TestWhatTheServerHasNotSaidIsNotShown(t *testing.T) {
	h := vote(t, voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive})
	h.open()
	h.cast(h.memb, 0)
	h.cast(h.chair, 0)
	away := func() {
		t.Helper()
		h.room.Stop()
		h.desk.until("offline", func() bool { return h.desk.Meeting(h.id).Status.Link == session.Offline })
	}
	waits := func(state meeting.VoteState) {
		t.Helper()
		r, next, shown := h.row(), h.desk.Chair(h.id).Next, h.desk.Projector().Vote
		if r.State != state || !r.UnderWay || r.Public || next.Live || !next.UnderWay {
			t.Errorf("%s, and the wish waits: %+v, next %+v", state, r, next)
		}
		if shown != nil && shown.Result != nil {
			t.Errorf("the big screen has a result: %+v", shown.Result)
		}
	}
	away()
	h.desk.ok(h.desk.CloseVote(h.at))
	waits(meeting.Polling)
	h.room.Start()
	h.desk.until("counted", func() bool { r := h.row(); return r.Result != nil && !r.UnderWay })
	away()
	h.desk.ok(h.desk.Do(h.id, h.desk.Chair(h.id).Next))
	waits(meeting.Tallied)
	if r := h.row().Result; r == nil || r.Verdict != poll.Passed || r.Outcomes[0].Count != 2 {
		t.Errorf("what the chair knew is gone: %+v", r)
	}
	h.room.Start()
	h.desk.until("announced", func() bool { r := h.row(); return r.Public && r.Result.Verdict == poll.Passed && !r.UnderWay })
}
