package voteview

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// copyVoteRowToAgendaItem returns a copy of the vote row r that belongs to the given agenda item.
func copyVoteRowToAgendaItem(r votes.VoteRow, item meeting.ItemID, number, title string, vote meeting.VoteID) votes.VoteRow {
	r.Item = item
	r.ItemNumber = number
	r.ItemTitle = title
	r.Vote = vote
	return r
}

// meetingVotes returns all votes of a sample meeting. The meeting is currently at its second agenda item.
func meetingVotes() []votes.VoteRow {
	const budget, people = "Dự toán ngân sách địa phương năm 2027", "Công tác cán bộ"
	posed := voteRow(func(r *votes.VoteRow) {
		r.State = meeting.QuestionDisplayed
		r.CanOpen = true
		r.Question = "Thông qua Quy chế làm việc của Ủy ban nhân dân"
	})

	other := preparedVoteRow()
	other.CanOpen = true
	other.Question = "Thông qua kế hoạch năm 2027"
	later := voteRow(func(r *votes.VoteRow) {
		r.Question = "Giới thiệu nhân sự bổ nhiệm"
		r.CanEdit = true
	})

	return []votes.VoteRow{
		copyVoteRowToAgendaItem(announcedVoteRow(), "i1", "1", "Báo cáo tình hình kinh tế - xã hội tháng 11", "v0"),
		copyVoteRowToAgendaItem(posed, "i2", "2", budget, "v1"),
		copyVoteRowToAgendaItem(other, "i2", "2", budget, "v2"),
		copyVoteRowToAgendaItem(later, "i7", "7a", people, "v3"),
	}
}

func TestVoteListOpensWithOneTap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &fakeVotePanelActions{view: votesView(meetingVotes()...)}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		if showsText(canvas, "Giới thiệu nhân sự bổ nhiệm") {
			t.Error("another item's vote stands among those of the running one")
		}

		c.OpenAllVotes()
		for _, r := range meetingVotes() {
			if !slices.ContainsFunc(findAll[*widget.Card](canvas), func(x *widget.Card) bool { return x.Data().Title == r.Question }) ||
				!showsText(canvas, r.ItemTitle) {
				t.Errorf("%s is not in the list", r.Question)
			}
		}

		if !showsText(canvas, i18n.T("vote.chair.away", sampleNames[0]+", "+sampleNames[1])) {
			t.Error("who is not ready is not told")
		}

		tapButton(t, canvas, "vote.chair.open")
		wantCalls(t, o.calls) // a press meant for the previous page is ignored
		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.chair.open")
		tapButton(t, canvas, "vote.chair.pose")
		wantCalls(t, o.calls, meeting.OpenVote{Item: "i2", Vote: "v1"}, meeting.PoseVote{Item: "i2", Vote: "v2"})
		o.err = device.NewError("in_use")
		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.chair.open")
		if !showsText(canvas, i18n.Refusal("in_use")) && c.lastErr == nil {
			t.Error("nothing says why it was not opened")
		}

		tapCard(t, canvas, "Giới thiệu nhân sự bổ nhiệm")
		c.stack.Back()
		if c.stack.Depth() != 1 {
			t.Error("a vote's page does not lead back to the list")
		}
	})
}

func TestOpeningVoteThatCannotPassNeedsConfirmation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &fakeVotePanelActions{view: votesView(voteRow(func(r *votes.VoteRow) {
			r.State = meeting.QuestionDisplayed
			r.CanOpen = true
			r.CannotPassReason = poll.LiteralPhrase("too few")
		}))}

		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenAllVotes()
		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.chair.open")
		if len(o.calls) > 0 || !showsText(canvas, i18n.T("vote.chair.open_anyway")) {
			t.Fatalf("no confirmation was shown; calls: %q", o.calls)
		}

		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.chair.open")
		wantCalls(t, o.calls, meeting.OpenVote{Item: "i2", Vote: "v1"})
	})
}

// The list of all votes can also be opened when no agenda item is in progress, and from the secretary's panel.
func TestVoteListOpensWithoutCurrentItemAndFromSecretaryPanel(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(meetingVotes()...)}
	o.view.CurrentItem = ""
	c, _ := showChairPanel(t, o, lightTheme, tabletSize, nil)
	c.OpenAllVotes()
	if c.VoteCount() != 4 || c.stack.Depth() != 1 {
		t.Error("the chair does not reach it")
	}

	d, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
	tapLabel(t, canvas, i18n.T("vote.chair.all", 4))
	if d.stack.Depth() != 1 {
		t.Error("the secretary does not reach it")
	}

	o.view = votesView()
	c.Refresh()
	if c.VoteCount() != 0 {
		t.Error("a list of nothing is offered")
	}
}

func TestVoteListScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	for _, p := range []struct {
		name     string
		size     fyne.Size
		language i18n.Language
		options  theme.Options
	}{
		{"list-all", tabletSize, i18n.Vietnamese, lightTheme},
		{"list-all-upright-en-dark", portraitSize, i18n.English, darkTheme},
		{"list-all-phone", fyne.NewSize(360, 1400), i18n.Vietnamese, lightTheme},
		{"list-all-phone-200", phoneSize, i18n.Vietnamese, largeText},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(meetingVotes()...)}, o, size, nil)
			c.OpenAllVotes()
			return canvas
		})
	}
}

// The buttons of the vote list must work while arriving ballots rebuild the list. The list reuses its buttons, because
// a newly created button would ignore presses for a moment.
func TestListButtonsWorkWhileBallotsArrive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		running := openVoteRow()
		running.Vote = "v0"
		o := &fakeVotePanelActions{view: votesView(running, preparedVoteRow())}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenAllVotes()

		for range 10 {
			time.Sleep(widget.DoubleTapGuardDelay / 4)
			running.VotedCount++
			o.view = votesView(running, preparedVoteRow())
			c.Refresh()
			c.stack.Refresh()
		}

		tapButton(t, canvas, "vote.chair.pose")
		wantCalls(t, o.calls, meeting.PoseVote{Item: "i2", Vote: "v1"})
	})
}

// After the chair repeats a vote, the panel shows the new vote. Otherwise the chair might think that nothing happened
// and tap the repeat button again.
func TestRepeatVoteShowsNewVote(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(announcedVoteRow())}
	c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	c.OpenVotePage(announcedVoteRow().VoteRef)
	tapButton(t, canvas, "vote.chair.repeat")
	wantCalls(t, o.calls, "repeat v1 false")
	if c.stack.Depth() != 1 || !showsText(canvas, i18n.T("vote.chair.pose")) || showsText(canvas, i18n.T("vote.chair.repeat")) {
		t.Error("the new vote is not before the chair")
	}

	o.err = device.NewError("bad_state")
	o.view = votesView(announcedVoteRow())
	c.stack.Clear()
	c.OpenVotePage(announcedVoteRow().VoteRef)
	tapButton(t, canvas, "vote.chair.repeat")
	if !showsText(canvas, i18n.Refusal("bad_state")) {
		t.Error("a refusal is not told")
	}
}

func TestSecretaryIsLedToTheRunningVote(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(preparedVoteRow(), announcedVoteRow())}
	d, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
	if step := d.NextStep("m"); step.Run != nil {
		t.Fatalf("without a running vote, the next step is %q", step.Label)
	}

	o.view = votesView(openVoteRow())
	d.NextStep("m").Run()
	if d.stack.Depth() != 1 || !showsText(canvas, openVoteRow().Question) {
		t.Error("the step did not open the vote's page")
	}
}

func TestDeskWarnsOfAdoptionWithoutDraft(t *testing.T) {
	row := preparedVoteRow()
	item := testItem()
	row.CanEdit = true

	o := &fakeVotePanelActions{view: votesView(row)}
	d, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
	for _, step := range []struct {
		documents       int
		hasDraft, warns bool
	}{{0, false, false}, {1, false, true}, {1, true, false}} {
		item.Documents = make([]agenda.DocumentRow, step.documents)
		o.view.Votes[0].AdoptsWithoutDraft = !step.hasDraft
		d.Refresh("m", item)
		if showsText(canvas, i18n.T("vote.desk.no_draft")) != step.warns {
			t.Errorf("want %+v", step)
		}
	}
}
