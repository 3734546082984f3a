package voteview

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// talliedOpinionRow returns the row of a written opinion (a vote answered in writing) whose tally the secretary can
// see.
func talliedOpinionRow() votes.VoteRow {
	r := sentOpinionRow()
	r.State = meeting.Tallied
	r.UserManagesVote = true
	r.CanClose = false
	r.CanExtend = false
	r.CanRemind = false
	r.CanCancel = false
	r.Question = opinionBallot().Question
	r.CanAnnounce = true
	r.ItemNumber = "7a"
	p := committeePoll(poll.NamesShownAfterResult)
	p.Options = poll.StandardAnswers(poll.AnswerSetOpinion, true)

	all := map[poll.PersonID]poll.Ballot{}
	for i, mark := range []int{0, 1, 2, 0, 0} {
		all[poll.PersonID(fmt.Sprintf("p%02d", i))] = poll.Ballot{
			Marks:  []int{mark},
			Remark: []string{"", "Chưa rõ nguồn vốn.\nĐề nghị giải trình.", "Bổ sung quy định về họp trực tuyến"}[mark],
		}
	}

	r.Result = tallyResult(p, sampleVoterRoll(19, 0), poll.Votes{Named: all})
	r.Result.IsWrittenOpinion = true
	for i, name := range sampleNames {
		b := all[poll.PersonID(fmt.Sprintf("p%02d", i))]
		r.Result.NamedBallots = append(r.Result.NamedBallots, votes.VoterWithChoice{
			ID:     meeting.PersonID(fmt.Sprintf("p%02d", i)),
			Name:   name,
			Choice: p.DescribeBallot(b),
			Remark: b.Remark,
		})
	}

	return r
}

// fakeFileSaver records the names of saved files.
type fakeFileSaver []string

func (s *fakeFileSaver) save(name string, data []byte, done func(error)) {
	*s = append(*s, fmt.Sprintf("%s (%d)", name, len(data)))
	done(nil)
}

func TestDownloadOpinionDocuments(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(talliedOpinionRow())}
	stored := &fakeFileSaver{}
	c, canvas := showChairPanel(t, o, lightTheme, tabletSize, stored.save)
	c.OpenVotePage(talliedOpinionRow().VoteRef)
	tapButton(t, canvas, "vote.ahead.summary")
	tapButton(t, canvas, "vote.ahead.forms")

	for _, card := range findAll[*widget.Card](canvas) {
		if card.Data().Title == sampleNames[1] {
			card.OnTapped()
		}
	}

	wantCalls(t, o.calls, "v1/opinions?format=summary", "v1/opinions?format=forms", "v1/opinions/p01")
	want := []string{"v1/opinions?format=summary (4)", "v1/opinions?format=forms (4)", "v1/opinions/p01 (4)"}
	if !slices.Equal(*stored, want) {
		t.Errorf("kept %q", *stored)
	}
	if hasButton(canvas, "vote.chair.paper") {
		t.Error("an opinion has the protocol of a vote")
	}

	o.err = device.NewError("not_found")
	tapButton(t, canvas, "vote.ahead.forms")
	if !showsText(canvas, i18n.Refusal("not_found")) || len(*stored) != 3 {
		t.Error("the refusal is not told")
	}
}

func TestOnlyVoteOrganizerDownloadsOthersForms(t *testing.T) {
	r := talliedOpinionRow()
	r.UserManagesVote = false
	r.ResultIsPublic = true
	r.State = meeting.Announced
	c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(r)}, lightTheme, tabletSize, (&fakeFileSaver{}).save)
	c.OpenVotePage(r.VoteRef)
	if hasButton(canvas, "vote.ahead.forms") || showsText(canvas, i18n.T("vote.ahead.tap_form")) {
		t.Error("forms of others are offered")
	}
}

// answeredOpinion returns the view of a written opinion (a vote answered in writing) that the user has already
// answered.
func answeredOpinion() votes.BallotView {
	return modifiedCopy(opinionBallot(), func(v *votes.BallotView) {
		v.BallotState = votes.BallotCounted
		v.MayVote = false
		v.MayChangeBallot = true
		v.OwnBallot = &poll.Ballot{Marks: []int{1}, Remark: "Chưa rõ"}
		v.CountedAt = ballotCountedAt
		v.Item.Number = "3"
	})
}

func TestDownloadOwnOpinionForm(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{answeredOpinion()}}
	stored := &fakeFileSaver{}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	b.Open(answeredOpinion().VoteRef)
	if hasButton(canvas, "vote.ahead.form") {
		t.Error("it is offered where nothing can be saved")
	}

	b.SaveFile = stored.save
	b.Open(answeredOpinion().VoteRef)
	b.lastDrawnModel = nil
	b.Refresh()
	tapButton(t, canvas, "vote.ahead.form")
	wantCalls(t, d.calls, "/v1/meetings/m/items/i2/votes/o1/opinions/me")
	if len(*stored) != 1 || (*stored)[0] != "phieu-lay-y-kien-3.pdf (4)" || !showsText(canvas, i18n.T("vote.chair.saved")) {
		t.Errorf("kept %q", *stored)
	}

	d.err = device.NewError("bad_state")
	tapButton(t, canvas, "vote.ahead.form")
	if !showsText(canvas, i18n.Refusal("bad_state")) || showsText(canvas, i18n.T("vote.chair.saved")) {
		t.Error("the refusal is not told")
	}
}

// largeResultRow returns the result of an open vote with n voters.
func largeResultRow(n int) votes.VoteRow {
	r := openVoteRow()
	r.State = meeting.Announced
	r.UserManagesVote = true
	r.ResultIsPublic = true
	r.VotedCount = n
	r.VoterCount = n
	r.Question = "Thông qua chương trình phiên họp"
	r.CanClose = false
	r.CanExtend = false
	r.CanRemind = false
	r.CanCancel = false
	p := committeePoll(poll.NamesShownLive)
	all := map[poll.PersonID]poll.Ballot{}

	roll := poll.VoterRoll{}
	for i := range n {
		roll.Members = append(roll.Members, poll.PersonID(fmt.Sprintf("p%04d", i)))
	}

	roll.Voters = roll.Members
	for i, who := range roll.Voters {
		all[who] = poll.Ballot{Marks: []int{i % 3}}
	}

	r.Result = tallyResult(p, roll, poll.Votes{Named: all})
	for i := range n {
		r.Result.NamedBallots = append(r.Result.NamedBallots, votes.VoterWithChoice{
			ID:     roll.Voters[i],
			Name:   fmt.Sprintf("%s %d", sampleNames[i%len(sampleNames)], i+1),
			Choice: p.DescribeBallot(all[roll.Voters[i]]),
		})
	}

	return r
}

func TestLongNameListIsPaged(t *testing.T) {
	c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(largeResultRow(1000))}, lightTheme, tabletSize, nil)
	c.OpenVotePage(largeResultRow(1).VoteRef)
	shows := func(want, not string) {
		t.Helper()
		if !showsText(canvas, want) || showsText(canvas, not) {
			t.Errorf("%q is not shown, or %q is", want, not)
		}
	}

	first := sampleNames[0] + " 1"
	later := sampleNames[0] + " 51"
	last := sampleNames[4] + " 1000"
	shows(first, later)
	tapButton(t, canvas, "list.next")
	shows(later, first)
	tapButton(t, canvas, "list.before")
	shows(first, later)
	findAll[*input.TextField](canvas)[0].SetText("do van hung 1000")
	shows(last, first)
	c.stack.Refresh()
	c.successMessageTranslationKey = "vote.chair.saved" // the query survives a rebuild
	c.stack.Refresh()
	shows(last, first)
	findAll[*input.TextField](canvas)[0].SetText("không có ai")
	shows(i18n.T("signin.no_name"), last)
}

// hasButton reports whether a button has the label with the given i18n key.
func hasButton(canvas fyne.Canvas, key string) bool {
	return slices.ContainsFunc(findAll[*widget.Button](canvas), func(b *widget.Button) bool { return b.Label() == i18n.T(key) })
}

func TestDownloadScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, p := range []struct {
		name     string
		row      votes.VoteRow
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		down     float32
	}{
		{"opinions-in", talliedOpinionRow(), portraitSize, i18n.Vietnamese, lightTheme, 420},
		{"opinions-in-phone-en", talliedOpinionRow(), phoneSize, i18n.English, darkTheme, 420},
		{"names-thousand", largeResultRow(1000), tabletSize, i18n.Vietnamese, lightTheme, 480},
		{"names-thousand-phone-200", largeResultRow(1000), phoneSize, i18n.Vietnamese, largeText, 2350},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(p.row)}, o, size, (&fakeFileSaver{}).save)
			c.OpenVotePage(p.row.VoteRef)
			scrollDown(canvas, p.down)
			return canvas
		})
	}

	t.Run("opinion-own-form", func(t *testing.T) {
		b, canvas := showBallot(t, &fakeBallotActions{views: []votes.BallotView{answeredOpinion()}}, lightTheme, phoneSize)
		b.SaveFile = (&fakeFileSaver{}).save
		b.Open(answeredOpinion().VoteRef)
		uitest.AssertSnapshot(t, "opinion-own-form", canvas, nil)
	})
}

func scrollDown(canvas fyne.Canvas, by float32) {
	for _, s := range findAll[*widget.Scroll](canvas) {
		s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -by)})
	}
}

// BenchmarkThousandNames shows a result with a thousand names and turns to the next page. Each should block the UI for
// less than 50 ms. "show-ms" and "turn-ms" are medians, "show-max-ms" and "turn-max-ms" maxima, and "show/limit" and
// "turn/limit" the medians relative to the limit.
func BenchmarkThousandNames(b *testing.B) {
	row := largeResultRow(1000)
	uitest.App(lightTheme)

	var show, turn []time.Duration
	for b.Loop() {
		fake := &fakeVotePanelActions{view: votesView(row)}
		c := NewChairPanel(fake, fake, fake, "m", nil)
		w := chairWindow(b, c, tabletSize)
		w.Canvas().Capture() // exclude the console's own first render
		at := time.Now()
		c.OpenVotePage(row.VoteRef)
		show = append(show, time.Since(at))

		for range 5 {
			at = time.Now()
			buttons := findAll[*widget.Button](w.Canvas())
			buttons[slices.IndexFunc(buttons, func(b *widget.Button) bool { return b.Label() == i18n.T("list.next") })].OnTapped()
			turn = append(turn, time.Since(at))
		}

		c.Close()
	}

	for name, all := range map[string][]time.Duration{"show": show, "turn": turn} {
		slices.Sort(all)
		median := float64(all[len(all)/2].Microseconds()) / 1000
		b.ReportMetric(median, name+"-ms")
		b.ReportMetric(median/50, name+"/limit")
		b.ReportMetric(float64(all[len(all)-1].Microseconds())/1000, name+"-max-ms")
	}
}

func TestDeskListsVotersInASearchableTable(t *testing.T) {
	mouse := lightTheme
	mouse.Mouse = true
	c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(largeResultRow(1000))}, mouse, fyne.NewSize(1366, 768), nil)
	c.isAtDesk = true
	c.OpenVotePage(largeResultRow(1).VoteRef)
	if n := uitest.CountWholeTableRows(canvas); n < 16 {
		t.Errorf("%d rows", n)
	}

	findAll[*input.TextField](canvas)[0].SetText("do van hung 1000")
	if rows := findAll[*table.Table](canvas)[0].Rows(); len(rows) != 1 {
		t.Errorf("%d rows match", len(rows))
	}
}

func TestDeskKeepsAVotersRowAfterTheirBallot(t *testing.T) {
	mouse := lightTheme
	row := openVoteRow()
	mouse.Mouse = true
	actions := &fakeVotePanelActions{view: votesView(row)}
	c, canvas := showChairPanel(t, actions, mouse, fyne.NewSize(1366, 768), nil)
	c.isAtDesk = true
	c.OpenVotePage(row.VoteRef)
	second := row.NotYetVoted[1].Name
	row.Electors = []votes.VoterRow{{ID: row.NotYetVoted[0].ID, Voted: true}}
	row.NotYetVoted = row.NotYetVoted[1:]
	actions.view = votesView(row)
	c.showCommandResult(nil)

	rows := findAll[*table.Table](canvas)[0].Rows()
	if rows[1].Cells[0].Text != second || rows[0].Cells[2].Text != i18n.T("vote.desk.voted") {
		t.Errorf("%+v", rows)
	}
}
