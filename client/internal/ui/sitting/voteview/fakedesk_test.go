package voteview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// fakeVotePanelActions is a fake controller for ChairPanel and SecretaryPanel.
type fakeVotePanelActions struct {
	uitest.FakeDraftStore
	view  votes.VoteListView
	form  votes.VoteForm
	rules admin.RulesView
	// manualTally is the data of the form for entering votes counted by hand. The fake reports the form as unavailable
	// if it says that nobody is present.
	manualTally   votes.ManualTallyView
	savedDeadline time.Time // deadline of the last saved form
	savedForms    []votes.VoteForm
	calls         []string
	err           error
}

var (
	_ SecretaryActions = (*fakeVotePanelActions)(nil)
	_ SecretaryActions = (*votes.Service)(nil)
	_ BallotActions    = (*votes.Service)(nil)
)

func (a *fakeVotePanelActions) record(format string, args ...any) error {
	a.calls = append(a.calls, fmt.Sprintf(format, args...))
	return a.err
}

func (a *fakeVotePanelActions) Submit(meetingID string, cmd meeting.Command) error {
	if c, ok := cmd.(meeting.EnterManualTally); ok {
		if c.Tally.Blank > 0 {
			return a.record("figures %v of %d, %d blank", c.Tally.Counts, c.Tally.Cast, c.Tally.Blank)
		}
		if c.Tally.Invalid > 0 {
			return a.record("figures %v of %d, %d invalid", c.Tally.Counts, c.Tally.Cast, c.Tally.Invalid)
		}
		return a.record("figures %s %v of %d, chairman %d", c.Vote, countsOrGrades(c.Tally), c.Tally.Cast, c.Tally.Chairman)
	}

	return a.record("%s", devicetest.Call(devicetest.Submitted{Meeting: meetingID, Command: cmd}))
}

func (a *fakeVotePanelActions) SubmitTask(cmd task.Command) error {
	return a.record("%s", devicetest.Call(cmd))
}

func (a *fakeVotePanelActions) ListVotes(string) votes.VoteListView { return a.view }
func (a *fakeVotePanelActions) RefreshVoteStatus(agenda.VoteRef)    {}
func (a *fakeVotePanelActions) ExtendVote(vote agenda.VoteRef, extra time.Duration) error {
	return a.record("extend %s %s", vote.Vote, extra)
}
func (a *fakeVotePanelActions) RepeatVote(vote agenda.VoteRef, asOpenVote bool) (agenda.VoteRef, error) {
	err := a.record("repeat %s %t", vote.Vote, asOpenVote)
	again := preparedVoteRow()
	again.Vote = "v2"
	if err == nil {
		a.view.Votes = append(a.view.Votes, again)
	}
	return again.VoteRef, err
}

// Download records the path after that of the vote, and uses it as the file's name.
func (a *fakeVotePanelActions) Download(request protocol.Request[protocol.File], done func(protocol.File, error)) {
	_, name, _ := strings.Cut(request.Path, "/votes/")
	a.record("%s", name)
	done(protocol.File{Name: name, Data: []byte("data")}, a.err)
}
func (a *fakeVotePanelActions) PrepareVote(_ string, item meeting.ItemID, vote meeting.VoteID, f votes.VoteForm) error {
	a.savedDeadline = f.Deadline
	a.savedForms = append(a.savedForms, f)
	return a.record("prepare %s %s %s %s %q %v %d %d", item, vote, f.Template, f.Mode, f.Question, f.Options, f.Seats, f.TimeLimitSeconds)
}
func (a *fakeVotePanelActions) Rules() admin.RulesView                         { return a.rules }
func (a *fakeVotePanelActions) VoteForm(agenda.VoteRef) (votes.VoteForm, bool) { return a.form, true }
func (a *fakeVotePanelActions) EligibleVoters(string, meeting.ItemID) votes.EligibleVoters {
	return testEligibleVoters()
}

func testVoters(votedCount, offlineCount int) (out []votes.VoterRow) {
	for i, n := range append(slices.Clone(sampleNames), "Hoàng Thị Lan Chi", "Vũ Đức Thành", "Bùi Thanh Hà") {
		out = append(out, votes.VoterRow{
			ID:              meeting.PersonID(fmt.Sprint("p", i)),
			Name:            n,
			Position:        "Giám đốc Sở",
			ConnectionKnown: true,
			Connected:       i >= offlineCount,
			Absent:          i < offlineCount,
			Voted:           i < votedCount,
		})
	}

	return out
}

func preparedVoteRow() votes.VoteRow {
	return votes.VoteRow{
		VoteRef:             agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v1"},
		ItemNumber:          "2",
		Question:            sampleQuestion,
		Mode:                poll.NamesShownLive,
		State:               meeting.Prepared,
		Threshold:           committeePoll(poll.NamesShownLive).DescribeRequiredVotes(sampleVoterRoll(19, 2)),
		Electors:            testVoters(0, 2),
		VoterCount:          8,
		CanRecordAttendance: true,
		CanShowQuestion:     true,
		CanEdit:             true,
		CanRemove:           true,
		CanCancel:           true,
	}
}

func voteRow(modify func(*votes.VoteRow)) votes.VoteRow {
	r := preparedVoteRow()
	r.CanShowQuestion = false
	r.CanEdit = false
	r.CanRemove = false
	modify(&r)
	return r
}

func openVoteRow() votes.VoteRow {
	return voteRow(func(r *votes.VoteRow) {
		r.State = meeting.AcceptingBallots
		r.HasDeadline = true
		r.ClosesAt = uitest.In(85 * time.Second)
		r.VotedCount = 5
		r.NotYetVoted = testVoters(0, 1)[:3]
		r.CanRemind = true
		r.CanExtend = true
		r.CanClose = true
	})
}

// closingSecretVoteRow returns a secret vote that was closed while two ballots had not yet reached the server.
func closingSecretVoteRow() votes.VoteRow {
	return voteRow(func(r *votes.VoteRow) {
		r.State = meeting.PollClosed
		r.Mode = poll.Secret
		r.VotedCount = 8
		r.BallotsReceived = 6
	})
}

func talliedVoteRow() votes.VoteRow {
	return voteRow(func(r *votes.VoteRow) {
		r.State = meeting.Tallied
		r.Mode = poll.Secret
		r.Result = tiedResult()
		r.CanAnnounce, r.CanRepeat = true, true
	})
}

func announcedVoteRow() votes.VoteRow {
	return voteRow(func(r *votes.VoteRow) {
		r.State = meeting.Announced
		r.Result = approvalResult(12, 3, 2)
		r.ResultIsPublic = true
		r.CanRepeat = true
		r.CanCancel = false

		for i, n := range sampleNames {
			r.Result.NamedBallots = append(r.Result.NamedBallots, votes.VoterWithChoice{
				Name:   n,
				Choice: []poll.Phrase{sampleStandardChoices()[i%3].Label},
			})
		}

		r.Result.NamedBallots[1].Remark = "Đề nghị làm rõ nguồn vốn bố trí cho công trình chuyển tiếp."
	})
}

func votesView(rows ...votes.VoteRow) votes.VoteListView {
	return votes.VoteListView{CurrentItem: "i2", Votes: rows, CanPrepareVote: true}
}

func (a *fakeVotePanelActions) ItemVotes(_ string, item meeting.ItemID) votes.VoteListView {
	v := a.view
	v.Total = len(v.Votes)
	v.Votes = slices.DeleteFunc(slices.Clone(v.Votes), func(r votes.VoteRow) bool { return r.Item != cmp.Or(item, v.CurrentItem) })
	return v
}

func (a *fakeVotePanelActions) PossibleTellers(agenda.VoteRef) []votes.EligibleVoter {
	return testEligibleVoters().People
}
