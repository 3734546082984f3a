package voteview

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func showChairPanel(
	t *testing.T,
	actions *fakeVotePanelActions,
	opt theme.Options,
	size fyne.Size,
	save FileSaver,
) (*ChairPanel, fyne.Canvas) {
	t.Helper()
	uitest.App(opt)
	c := NewChairPanel(actions, actions, actions, "m", save)
	t.Cleanup(c.Close)
	w := chairWindow(t, c, size)
	return c, w.Canvas()
}

// chairWindow shows the panel in a test window.
func chairWindow(t testing.TB, c *ChairPanel, size fyne.Size) fyne.Window {
	stack := pane.NewStack(widget.Column(0))
	c.Attach(stack)
	w := test.NewTempWindow(t, stack.Object())
	w.SetPadded(false)
	w.Resize(size)
	c.Refresh()
	return w
}

func showSecretaryPanel(t *testing.T, actions *fakeVotePanelActions, opt theme.Options, size fyne.Size) (*SecretaryPanel, fyne.Canvas) {
	t.Helper()
	uitest.App(opt)
	d := NewSecretaryPanel(actions, NewChairPanel(actions, actions, actions, "", nil), func(string) admin.RulesView {
		return actions.Rules()
	})
	t.Cleanup(d.Close)
	stack := pane.NewStack(widget.NewScroll(widget.WithPadding(16, 16, widget.Column(12, d.Object()))))
	d.Attach(stack)
	w := test.NewTempWindow(t, stack.Object())
	w.SetPadded(false)
	w.Resize(size)
	d.Refresh("m", testItem())

	return d, w.Canvas()
}

func TestConsoleScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	at := preparedVoteRow().VoteRef

	open := func(c *ChairPanel) { c.OpenVotePage(at) }
	for _, p := range []struct {
		name     string
		rows     []votes.VoteRow
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*ChairPanel)
	}{
		{"chair-round", []votes.VoteRow{electionRoundRow()}, portraitSize, i18n.Vietnamese, lightTheme, open},
		{"chair-tellers", nil, phoneSize, i18n.Vietnamese, lightTheme, func(c *ChairPanel) { c.openTellersForm(electionRoundRow()) }},
		{"chair-ready", []votes.VoteRow{preparedVoteRow()}, tabletSize, i18n.Vietnamese, lightTheme, open},
		{"chair-ready-phone-200", []votes.VoteRow{preparedVoteRow()}, phoneSize, i18n.Vietnamese, largeText, open},
		{"chair-polling", []votes.VoteRow{openVoteRow()}, tabletSize, i18n.Vietnamese, lightTheme, open},
		{"chair-polling-en-dark", []votes.VoteRow{openVoteRow()}, tabletSize, i18n.English, darkTheme, open},
		{"chair-counting", []votes.VoteRow{closingSecretVoteRow()}, tabletSize, i18n.Vietnamese, lightTheme, open},
		{"chair-counting-phone-en", []votes.VoteRow{closingSecretVoteRow()}, phoneSize, i18n.English, lightTheme, open},
		{"chair-tallied", []votes.VoteRow{talliedVoteRow()}, tabletSize, i18n.Vietnamese, lightTheme, open},
		{"chair-tallied-phone", []votes.VoteRow{talliedVoteRow()}, phoneSize, i18n.Vietnamese, lightTheme, open},
		{"chair-public", []votes.VoteRow{announcedVoteRow()}, portraitSize, i18n.Vietnamese, lightTheme, open},
		{
			"chair-cancel",
			[]votes.VoteRow{openVoteRow()},
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			func(c *ChairPanel) { c.openCancelForm(openVoteRow()) },
		},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(p.rows...)}, o, size, func(string, []byte, func(error)) {})
			if p.then != nil {
				p.then(c)
			}
			return canvas
		})
	}

	election := votes.VoteForm{
		Question:         "Bầu đại biểu dự Hội nghị",
		Template:         meeting.TemplateElection,
		Mode:             poll.Secret,
		Options:          sampleNames[:3],
		Seats:            2,
		TimeLimitSeconds: 180,
	}

	for _, p := range []struct {
		name     string
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*SecretaryPanel)
	}{
		{"desk", fyne.NewSize(420, 800), i18n.Vietnamese, lightTheme, nil},
		{"desk-form", tabletSize, i18n.Vietnamese, lightTheme, func(d *SecretaryPanel) {
			d.openForm("", votes.VoteForm{Template: meeting.TemplateResolution, Mode: poll.NamesShownLive})
		}},
		{"desk-form-election", portraitSize, i18n.Vietnamese, lightTheme, func(d *SecretaryPanel) { d.openForm("v1", election) }},
		{"desk-form-phone-en", phoneSize, i18n.English, lightTheme, func(d *SecretaryPanel) { d.openForm("v1", election) }},
		{"desk-form-200", tabletSize, i18n.Vietnamese, largeText, func(d *SecretaryPanel) { d.openForm("v1", election) }},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			d, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView(preparedVoteRow(), announcedVoteRow())}, o, size)
			if p.then != nil {
				p.then(d)
			}
			return canvas
		})
	}
}

// findAll returns the visible objects of type T on a canvas, or in its top overlay if there is one.
func findAll[T fyne.CanvasObject](c fyne.Canvas) []T {
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}

	var out []T
	var walk func(o fyne.CanvasObject)
	walk = func(o fyne.CanvasObject) {
		if !o.Visible() {
			return
		}
		if t, ok := o.(T); ok {
			out = append(out, t)
		}

		switch o := o.(type) {
		case *fyne.Container:
			for _, child := range o.Objects {
				walk(child)
			}
		case fyne.Widget:
			for _, child := range test.WidgetRenderer(o).Objects() {
				walk(child)
			}
		}
	}

	walk(root)
	return out
}

// tapButton taps the button whose label has the given i18n key.
func tapButton(t *testing.T, c fyne.Canvas, key string) {
	t.Helper()
	for _, b := range findAll[*widget.Button](c) {
		if b.Label() == i18n.T(key) {
			b.Tapped(nil)
			return
		}
	}

	for _, b := range findAll[*widget.BallotButton](c) {
		if b.LabelText() == i18n.T(key) {
			b.Tapped(nil)
			return
		}
	}

	tapLabel(t, c, i18n.T(key))
}

func showsText(c fyne.Canvas, text string) bool {
	return slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return strings.Contains(x.Text(), text) })
}

func wantCalls(t *testing.T, got []string, calls ...any) {
	t.Helper()
	if want := devicetest.Calls(calls...); !slices.Equal(got, want) {
		t.Errorf("wished %q, want %q", got, want)
	}
}

func TestChairRunsAVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &fakeVotePanelActions{view: votesView(preparedVoteRow())}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenVotePage(preparedVoteRow().VoteRef)

		step := func(key string, next votes.VoteRow) {
			t.Helper()
			time.Sleep(widget.DoubleTapGuardDelay)
			tapButton(t, canvas, key)
			if top := canvas.Overlays().Top(); top != nil {
				time.Sleep(widget.DoubleTapGuardDelay)
				tapButton(t, canvas, key)
			}
			o.view = votesView(next)
			c.Refresh()
			c.stack.Refresh()
		}

		step("vote.chair.pose", voteRow(func(r *votes.VoteRow) {
			r.State = meeting.QuestionDisplayed
			r.CanOpen = true
		}))
		findAll[*widget.Card](canvas)[2].OnTapped()
		uitest.TapText(canvas, i18n.T("attendance.left"))
		step("vote.chair.open", openVoteRow())
		if showsText(canvas, i18n.T("vote.option.approve")) {
			t.Error("what was voted is told while it runs")
		}
		if !showsText(canvas, sampleNames[0]) {
			t.Error("who has not voted is not told")
		}

		tapButton(t, canvas, "vote.chair.remind")
		tapButton(t, canvas, "vote.chair.extend")
		step("vote.chair.close", talliedVoteRow())
		if !showsText(canvas, i18n.T("vote.chair.only_you")) {
			t.Error("nothing says that only the chair sees the result")
		}

		step("vote.chair.announce", announcedVoteRow())
		wantCalls(t, o.calls, meeting.PoseVote{Item: "i2", Vote: "v1"},
			meeting.RecordPresence{People: []meeting.PersonID{"p2"}, As: attendance.Left}, meeting.OpenVote{Item: "i2", Vote: "v1"},
			meeting.RemindVoters{Item: "i2", Vote: "v1"}, "extend v1 2m0s", meeting.CloseVote{Item: "i2", Vote: "v1"},
			meeting.AnnounceVote{Item: "i2", Vote: "v1"})
	})
}

func TestChairCancelsWithAReason(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(openVoteRow())}
	c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	c.OpenVotePage(openVoteRow().VoteRef)
	tapButton(t, canvas, "common.more_actions")
	uitest.TapText(canvas, i18n.T("vote.chair.cancel"))
	tapButton(t, canvas, "vote.chair.cancel")
	wantCalls(t, o.calls)
	findAll[*input.TextField](canvas)[0].SetText(" Nhầm nội dung ")
	tapButton(t, canvas, "vote.chair.cancel")
	wantCalls(t, o.calls, meeting.CancelVote{Item: "i2", Vote: "v1", Reason: "Nhầm nội dung"})
}

func TestChairDownloadsVoteRecord(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(announcedVoteRow())}
	var saved []string
	c, canvas := showChairPanel(t, o, lightTheme, tabletSize, func(name string, data []byte, done func(error)) {
		saved = append(saved, name+" "+string(data))
		done(nil)
	})
	c.OpenVotePage(announcedVoteRow().VoteRef)
	tapButton(t, canvas, "vote.chair.paper")
	tapButton(t, canvas, "vote.chair.word")
	wantCalls(t, saved, "v1/report?format=pdf data", "v1/report?format=docx data")
	if !slices.ContainsFunc(findAll[*widget.Chip](canvas), func(*widget.Chip) bool { return true }) {
		t.Error("nothing tells that it was saved")
	}

	o.err = device.NewError("network")
	tapButton(t, canvas, "vote.chair.table")
	wantCalls(t, saved, "v1/report?format=pdf data", "v1/report?format=docx data")
}

func TestSecretaryPreparesVote(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView()}
	_, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
	tapButton(t, canvas, "vote.desk.add")
	tapButton(t, canvas, "vote.desk.more")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls) // nothing is sent without a question
	fields := findAll[*input.TextField](canvas)
	fields[0].SetText("Bầu đại biểu")
	pickFromList(t, canvas, "vote.template.resolution", "vote.template.election")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls) // nothing is sent without candidates
	fields = findAll[*input.TextField](canvas)
	fields[1].SetText("3") // the seats come before the candidates
	fields[2].SetText("An")
	fields[3].SetText("Bình")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls) // nothing is sent if there are more seats than candidates
	findAll[*input.TextField](canvas)[1].SetText("1")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls, `prepare i2  election secret "Bầu đại biểu" [An Bình] 1 0`)
}

func TestBallotIsConfirmedAndCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &fakeBallotActions{views: []votes.BallotView{newlyOpenedBallot()}}
		b, canvas := showBallot(t, d, lightTheme, tabletSize)
		tapButton(t, canvas, "vote.option.disapprove")
		wantCalls(t, d.calls)
		tapButton(t, canvas, "vote.send")
		wantCalls(t, d.calls) // the guarded button ignores early presses
		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.send")
		wantCalls(t, d.calls, `cast v1 [1] ""`)
		switchToView(ballotViewAfterVoting(votes.BallotSending, poll.NamesShownLive))(b)
		if !showsText(canvas, i18n.T("vote.sending")) {
			t.Error("nothing says that it is on its way")
		}

		switchToView(ballotViewAfterVoting(votes.BallotCounted, poll.NamesShownLive))(b)
		if !showsText(canvas, i18n.T("vote.counted")) {
			t.Error("nothing says that it was counted")
		}

		tapButton(t, canvas, "vote.dismiss")
		if b.IsModal() {
			t.Error("it stays in the way")
		}

		b.Refresh()
		if b.isShown {
			t.Error("it comes back by itself")
		}

		switchToView(announcedBallot(approvalResult(12, 3, 2), votes.BallotFoundInList))(b)
		if !b.isShown || b.IsModal() {
			t.Error("the result is not told in a line")
		}

		tapButton(t, canvas, "common.close")
		b.Refresh()
		if b.isShown {
			t.Error("the result comes back")
		}
	})
}

func TestOtherVotesDoNotRebuildBallot(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{electionBallot()}}
	b, _ := showBallot(t, d, lightTheme, tabletSize)
	b.toggleChoice(1)
	shown := b.choiceButtons[0]
	other := modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) { v.Vote = "other" })
	d.views = append(d.views, other)
	d.views[0].ClosesAt = d.views[0].ClosesAt.Add(-time.Second)
	d.views[0].VotedCount++
	b.Refresh()
	if b.choiceButtons[0] != shown || b.view.Vote != "v1" || !slices.Contains(b.selection, 1) {
		t.Error("what was filled in is gone")
	}

	b.toggleChoice(0)
	if len(b.selection) != 2 {
		t.Errorf("marks %v", b.selection)
	}

	b.toggleChoice(2)
	b.toggleChoice(3)
	if len(b.selection) != 3 {
		t.Errorf("more than allowed: %v", b.selection)
	}
}

func TestBallotMinimizesAndReturnsOnReminder(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{newlyOpenedBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	seen := ""
	b.OnViewDocument = func(v votes.BallotView) { seen = string(v.SubjectPage.Place.Document) }
	b.viewDocument()
	if seen != "d1" || b.IsModal() {
		t.Errorf("read %q, in the way %t", seen, b.IsModal())
	}

	d.views[0].ReminderCount = 1
	b.Refresh()
	if !b.IsModal() {
		t.Error("the reminder is not seen")
	}
	if !layer.Back(canvas) || b.IsModal() {
		t.Error("Escape does not make it small")
	}

	tapButton(t, canvas, "vote.return")
	if !b.IsModal() {
		t.Error("the line does not lead back")
	}
}

// The first press on the close button closes the vote, even while arriving ballots rebuild the page. A newly created
// button would ignore presses for a moment, so the page must reuse the button.
func TestCloseButtonWorksWhileBallotsArrive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &fakeVotePanelActions{view: votesView(openVoteRow())}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenVotePage(openVoteRow().VoteRef)

		for range 10 {
			time.Sleep(widget.DoubleTapGuardDelay / 4)
			o.view = votesView(voteRow(func(r *votes.VoteRow) {
				*r = o.view.Votes[0]
				r.ClosesAt = r.ClosesAt.Add(-time.Second)
				r.VotedCount++
			}))
			c.Refresh()
			c.stack.Refresh()
		}

		if !showsText(canvas, i18n.T("vote.left", "1:15")) || !showsText(canvas, i18n.T("vote.turnout", 15, 8)) {
			t.Error("time and turnout are not brought up to date")
		}

		tapButton(t, canvas, "vote.chair.close")
		if canvas.Overlays().Top() == nil {
			t.Error("the press is ignored")
		}
	})
}

func TestListOfVotesCountsDown(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(openVoteRow())}
	c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	c.OpenAllVotes()
	frozen := clock.Now
	later := uitest.In(10 * time.Second)
	defer func() { clock.Now = frozen }()

	clock.Now = func() time.Time { return later }
	c.stack.Refresh()
	if !showsText(canvas, i18n.T("vote.left", "1:15")) {
		t.Error("the list does not show the time that is left")
	}
}
