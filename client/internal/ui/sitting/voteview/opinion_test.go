package voteview

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/workday"
)

var opinionDeadline = time.Date(2026, 11, 30, 17, 0, 0, 0, workday.VietnamTimeZone)

// opinionBallot returns a request for a written opinion.
func opinionBallot() votes.BallotView {
	return modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
		v.Vote = "o1"
		v.IsWrittenOpinion = true
		v.Deadline = opinionDeadline
		v.HasDeadline = true
		v.ClosesAt = uitest.In(72 * time.Hour)
		v.Mode = poll.NamesShownAfterResult
		v.Question = "Cho ý kiến dự thảo Quyết định ban hành Quy chế làm việc"

		v.Choices = nil
		for _, o := range poll.StandardAnswers(poll.AnswerSetOpinion, true) {
			v.Choices = append(v.Choices, votes.Choice{Label: o.LabelPhrase(), Side: o.Side, RequiresRemark: o.Remark})
		}
	})
}

func sentOpinionRow() votes.VoteRow {
	r := openVoteRow()
	r.IsWrittenOpinion = true
	r.Deadline = opinionDeadline
	r.Mode = poll.NamesShownAfterResult
	r.CanCancel = true
	return r
}

func TestOpinionRequestIsFirstShownMinimized(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	if b.IsModal() || !showsText(canvas, i18n.T("vote.ahead.asked")) {
		t.Error("it is in the way, or not told at all")
	}

	tapButton(t, canvas, "vote.ahead.later")
	b.Refresh()
	if b.isShown {
		t.Error("it comes back by itself")
	}

	d.views[0].ReminderCount = 1
	b.Refresh()
	if !b.isShown || b.IsModal() {
		t.Error("the reminder is not told in a line")
	}

	d.views = append(d.views, newlyOpenedBallot())
	b.Refresh()
	if !b.IsModal() || b.view.Vote != "v1" {
		t.Error("it hides the vote that the room waits for")
	}
}

// The draft of a written opinion is restored after the app restarts. Once the opinion is sent, the draft is no longer
// restored.
func TestOpinionDraftSurvivesRestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
		_, canvas := showBallot(t, d, lightTheme, tabletSize)
		tapButton(t, canvas, "vote.ahead.answer")
		tapButton(t, canvas, "vote.option.disagree")
		time.Sleep(widget.DoubleTapGuardDelay)
		b, canvas := showBallot(t, d, lightTheme, tabletSize) // before any remark was typed
		tapButton(t, canvas, "vote.ahead.answer")
		tapButton(t, canvas, "vote.option.disagree")
		time.Sleep(widget.DoubleTapGuardDelay)
		b.remarkField.SetText("Chưa rõ nguồn vốn, đề ng")
		b, canvas = showBallot(t, d, lightTheme, tabletSize)
		tapButton(t, canvas, "vote.ahead.answer")
		if b.remarkField == nil || b.remarkField.Text() != "Chưa rõ nguồn vốn, đề ng" {
			t.Fatal("what was written is gone")
		}

		tapButton(t, canvas, "vote.option.disagree")
		time.Sleep(widget.DoubleTapGuardDelay)
		b.remarkField.SetText("Chưa rõ nguồn vốn, đề nghị bổ sung")
		tapButton(t, canvas, "vote.send")
		wantCalls(t, d.calls, `cast o1 [1] "Chưa rõ nguồn vốn, đề nghị bổ sung"`)
		if len(d.TextsByName) != 0 {
			t.Errorf("it was sent, and the device keeps %v", d.TextsByName)
		}

		secret := modifiedCopy(opinionBallot(), func(v *votes.BallotView) {
			v.Mode = poll.Secret
			v.Vote = "o2"
		})
		d.views = []votes.BallotView{secret}
		b, _ = showBallot(t, d, lightTheme, tabletSize)
		b.selectAndAskToConfirm([]int{1})
		if len(d.TextsByName) != 0 {
			t.Errorf("a secret choice is on the device: %v", d.TextsByName)
		}
	})
}

func TestDisagreeingRequiresReason(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
		b, canvas := showBallot(t, d, lightTheme, tabletSize)
		tapButton(t, canvas, "vote.ahead.answer")
		tapButton(t, canvas, "vote.option.disagree")
		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.send")
		wantCalls(t, d.calls)
		if !showsText(canvas, i18n.T("vote.ahead.words_needed")) {
			t.Error("nothing says what lacks")
		}

		b.remarkField.SetText(" Chưa rõ nguồn vốn ")
		tapButton(t, canvas, "vote.send")
		wantCalls(t, d.calls, `cast o1 [1] "Chưa rõ nguồn vốn"`)
	})
}

func TestAgreeingNeedsNoRemark(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
	b, _ := showBallot(t, d, lightTheme, tabletSize)
	b.Open(opinionBallot().VoteRef)
	b.selectAndAskToConfirm([]int{0})
	b.castBallot()
	wantCalls(t, d.calls, `cast o1 [0] ""`)
}

func TestLiveVoteReplacesTheReceiptOfAnUnannouncedVote(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{newlyOpenedBallot()}}
	d.views[0].Vote = "past"
	b, _ := showBallot(t, d, lightTheme, tabletSize)
	d.views[0].MayVote = false
	d.views[0].BallotState = votes.BallotCounted
	b.Refresh()
	d.views[0].State = meeting.Tallied
	b.Refresh()
	if b.step != stepBallotSent || !b.IsModal() {
		t.Fatal("the receipt is not shown")
	}

	d.views = append(d.views, newlyOpenedBallot())
	b.Refresh()
	if b.view.Vote != "v1" || !b.IsModal() {
		t.Error("the receipt hides a vote that was opened")
	}
}

func TestLiveVoteReplacesDisplayedResult(t *testing.T) {
	past := announcedBallot(approvalResult(12, 3, 2), votes.BallotListUnchecked)
	past.Vote = "past"
	past.Result.NamedBallots = []votes.VoterWithChoice{{Name: sampleNames[0], Choice: []poll.Phrase{sampleStandardChoices()[0].Label}}}
	d := &fakeBallotActions{views: []votes.BallotView{past}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	b.Open(agenda.VoteRef{Vote: "none"})
	if b.isShown {
		t.Error("a vote that is not there was opened")
	}

	b.Open(past.VoteRef)
	if !b.IsModal() || !showsText(canvas, sampleNames[0]) {
		t.Error("the figures are not shown")
	}

	d.views = append(d.views, newlyOpenedBallot())
	b.Refresh()
	if b.view.Vote != "v1" || !b.IsModal() {
		t.Error("the result hides a vote that was opened")
	}

	b.Open(past.VoteRef)
	if b.view.Vote != "v1" {
		t.Error("what is being filled in is gone")
	}
}

func TestSendOpinionRequestAndExtendByADay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		before := voteRow(func(r *votes.VoteRow) {
			r.IsWrittenOpinion = true
			r.Deadline = opinionDeadline
			r.CanOpen = true
		})

		o := &fakeVotePanelActions{view: votesView(before)}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenVotePage(before.VoteRef)
		if showsText(canvas, i18n.T("vote.chair.tap_absent")) {
			t.Error("it asks who is there")
		}

		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.ahead.send")
		o.view = votesView(sentOpinionRow())
		c.Refresh()
		c.stack.Refresh()
		tapButton(t, canvas, "vote.ahead.extend")
		tapButton(t, canvas, "vote.ahead.close")
		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.ahead.close")
		wantCalls(t, o.calls, meeting.OpenVote{Item: "i2", Vote: "v1"}, "extend v1 24h0m0s", meeting.CloseVote{Item: "i2", Vote: "v1"})
	})
}

func TestDeadlinesAreEndsOfWorkingDays(t *testing.T) {
	now := time.Date(2026, 12, 30, 22, 15, 0, 0, workday.VietnamTimeZone)
	all := deadlineOptions(nil, now, time.Time{})

	want := time.Date(2026, 12, 31, 17, 0, 0, 0, workday.VietnamTimeZone)
	if len(all) != len(deadlineChoicesInWorkingDays) || !all[0].Equal(want) {
		t.Errorf("offered %v", all)
	}
	if want := time.Date(2027, 1, 4, 17, 0, 0, 0, workday.VietnamTimeZone); !all[1].Equal(want) {
		t.Errorf("after a holiday and a weekend: %s", all[1])
	}
	if with := deadlineOptions(nil, now, opinionDeadline); len(with) != len(all)+1 || !with[0].Equal(opinionDeadline) {
		t.Errorf("the one that was set is gone: %v", with)
	}
	if with := deadlineOptions(nil, now, all[3]); !slices.Equal(with, all) {
		t.Errorf("one is offered twice: %v", with)
	}
}

func TestSecretaryPreparesOpinionRequest(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView()}
	o.view.Now = time.Date(2026, 11, 25, 9, 0, 0, 0, workday.VietnamTimeZone)
	_, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
	tapButton(t, canvas, "vote.desk.add")
	tapButton(t, canvas, "vote.desk.more")
	findAll[*input.TextField](canvas)[0].SetText("Cho ý kiến")
	pickFromList(t, canvas, "vote.template.resolution", "vote.template.opinion")
	if showsText(canvas, i18n.T("vote.desk.mode")) || showsText(canvas, i18n.T("vote.desk.limit")) {
		t.Error("it asks for what an opinion does not have")
	}

	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls, `prepare i2  opinion after "Cho ý kiến" [] 0 0`)
	if !o.savedDeadline.Equal(opinionDeadline) {
		t.Errorf("due %s", o.savedDeadline)
	}
}

func TestOpinionScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, p := range []struct {
		name     string
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*Ballot)
	}{
		{"opinion-line", tabletSize, i18n.Vietnamese, lightTheme, nil},
		{"opinion-phone", phoneSize, i18n.Vietnamese, lightTheme, func(b *Ballot) { b.Open(opinionBallot().VoteRef) }},
		{"opinion-reason", tabletSize, i18n.Vietnamese, lightTheme, func(b *Ballot) {
			b.Open(opinionBallot().VoteRef)
			b.selectAndAskToConfirm([]int{1})
		}},
		{"opinion-other-en-dark", tabletSize, i18n.English, darkTheme, func(b *Ballot) {
			b.Open(opinionBallot().VoteRef)
			b.selectAndAskToConfirm([]int{2})
		}},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			b, canvas := showBallot(t, &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}, o, size)
			if p.then != nil {
				p.then(b)
			}
			return canvas
		})
	}

	t.Run("opinion-sent-out", func(t *testing.T) {
		c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(sentOpinionRow())}, lightTheme, tabletSize, nil)
		c.OpenVotePage(sentOpinionRow().VoteRef)
		uitest.AssertSnapshot(t, "opinion-sent-out", canvas, nil)
	})

	t.Run("opinion-form", func(t *testing.T) {
		o := &fakeVotePanelActions{view: votesView()}
		o.view.Now = time.Date(2026, 11, 25, 9, 0, 0, 0, workday.VietnamTimeZone)
		d, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
		d.openForm("", votes.VoteForm{
			Question: opinionBallot().Question,
			Template: meeting.TemplateWrittenOpinions,
			Mode:     poll.NamesShownAfterResult,
		})
		canvas.Unfocus()
		uitest.AssertSnapshot(t, "opinion-form", canvas, nil)
	})
}

func TestSentOpinionReplacesItsForm(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	b.Open(opinionBallot().VoteRef)
	d.views[0] = answeredOpinion()
	b.Refresh()

	remark := answeredOpinion().OwnBallot.Remark
	if !showsText(canvas, i18n.T("vote.ahead.answered")) || !showsText(canvas, remark) || b.HasUnsentInput() {
		t.Error("the opinion does not look sent")
	}

	tapButton(t, canvas, "consultation.change_answer")
	if b.remarkField == nil || b.remarkField.Text() != remark {
		t.Error("changing the opinion loses its remark")
	}
}
