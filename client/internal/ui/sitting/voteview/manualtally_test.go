package voteview

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func (a *fakeVotePanelActions) ManualTally(agenda.VoteRef) (votes.ManualTallyView, bool) {
	return a.manualTally, a.manualTally.PresentCount > 0
}

func (a *fakeVotePanelActions) CastBallotFor(vote agenda.VoteRef, person meeting.PersonID, b poll.Ballot) error {
	return a.record("for %s on %s %v %q", person, vote.Vote, b.Marks, b.Remark)
}

func countsOrGrades(tally poll.ManualTally) any {
	if len(tally.Grades) > 0 {
		return tally.Grades
	}
	return tally.Counts
}

// showOfHandsTally returns the manual tally form for a vote in which 17 of 18 members vote by raising their hands.
func showOfHandsTally() votes.ManualTallyView {
	roll := sampleVoterRoll(18, 1)
	roll.Chairman = roll.Members[0]
	return votes.ManualTallyView{
		VoteRef:            preparedVoteRow().VoteRef,
		Question:           sampleQuestion,
		Method:             poll.Approve,
		Mode:               poll.NamesShownLive,
		Choices:            sampleStandardChoices(),
		PresentCount:       17,
		MaxSelectedOptions: 1,
		Poll:               committeePoll(poll.NamesShownLive),
		Roll:               roll,
	}
}

// paperElectionTally returns the form for an election with paper ballots.
func paperElectionTally() votes.ManualTallyView {
	f := showOfHandsTally()
	f.Method = poll.ChooseMany
	f.Mode = poll.Secret
	f.Choices = choicesOf(candidateOptions())
	f.MaxSelectedOptions = 3
	f.Poll.Mode = poll.Secret
	return f
}

// paperConfidenceTally returns the form for a vote of confidence with paper ballots.
func paperConfidenceTally() votes.ManualTallyView {
	f := paperElectionTally()
	f.Method = poll.Grade
	f.Choices = f.Choices[:3]
	f.Grades = confidenceBallot().Grades
	f.MaxSelectedOptions = 1
	return f
}

// paperSecretTally returns the form for one question with secret paper ballots.
func paperSecretTally() votes.ManualTallyView {
	f := showOfHandsTally()
	f.Mode = poll.Secret
	f.Poll.Mode = poll.Secret
	return f
}

func manualTallyRow() votes.VoteRow {
	r := preparedVoteRow()
	r.CanEnterTally = true
	return r
}

func correctedTallyRow() votes.VoteRow {
	r := announcedVoteRow()
	r.CloseCause = meeting.ClosedByManualTally
	r.CanCorrectTally = true
	r.CorrectionCount = 1
	return r
}

// fillFields sets the form's fields in order.
func fillFields(c fyne.Canvas, texts ...string) {
	for i, text := range texts {
		findAll[*input.TextField](c)[i].SetText(text)
	}
}

func TestManualTallyValidation(t *testing.T) {
	for _, c := range []struct {
		name  string
		view  votes.ManualTallyView
		texts []string
		want  string // the error message or the recorded call
	}{
		{"fit", showOfHandsTally(), []string{"12", "3", " 2 "}, "figures v1 [12 3 2] of 17, chairman -1"},
		{"fewer than are there", showOfHandsTally(), []string{"9", "0", "0"}, "figures v1 [9 0 0] of 9, chairman -1"},
		{"unanimous", showOfHandsTally(), []string{"17", "", ""}, "figures v1 [17 0 0] of 17, chairman -1"},
		{"one is empty", showOfHandsTally(), []string{"12", "", "2"}, i18n.T("vote.figures.range", 17)},
		{"no number", showOfHandsTally(), []string{"mười hai", "3", "2"}, i18n.T("vote.figures.range", 17)},
		{"below nothing", showOfHandsTally(), []string{"-1", "3", "2"}, i18n.T("vote.figures.range", 17)},
		{"a sign", showOfHandsTally(), []string{"+1", "3", "2"}, i18n.T("vote.figures.range", 17)},
		{"beyond all numbers", showOfHandsTally(), []string{"99999999999999999999", "3", "2"}, i18n.T("vote.figures.range", 17)},
		{"more than are there", showOfHandsTally(), []string{"12", "3", "3"}, i18n.T("vote.figures.more_than_there", 18, 17)},
		{"paper", paperElectionTally(), []string{"15", "10", "9", "4", "0", "16"}, "figures v1 [15 10 9 4 0] of 16, chairman -1"},
		{
			"more for one than ballots",
			paperElectionTally(),
			[]string{"15", "10", "9", "4", "0", "14"},
			i18n.T("vote.figures.more_than_cast", 14),
		},
		{
			"more choices than ballots have",
			paperElectionTally(),
			[]string{"15", "15", "15", "15", "0", "15"},
			i18n.T("vote.figures.too_many_marks", 60, 45, 15),
		},
		{
			"confidence",
			paperConfidenceTally(),
			[]string{"16", "", "", "", "10", "5", "1", "0", "0", "16", "9", "4", "2"},
			"figures v1 [[10 5 1] [0 0 16] [9 4 2]] of 16, chairman -1",
		},
		{
			"more grades than ballots",
			paperConfidenceTally(),
			[]string{"16", "", "", "", "10", "5", "2", "0", "0", "16", "9", "4", "2"},
			i18n.T("vote.figures.too_many_marks", 17, 16, 16),
		},
		{
			"a grade beyond the ballots",
			paperConfidenceTally(),
			[]string{"16", "", "", "", "17", "0", "0", "0", "0", "16", "9", "4", "2"},
			i18n.T("vote.figures.range", 16),
		},
		{
			"a grade is empty",
			paperConfidenceTally(),
			[]string{"16", "", "", "", "10", "", "1", "0", "0", "16", "9", "4", "2"},
			i18n.T("vote.figures.range", 16),
		},
		{"blank ballots", paperElectionTally(), []string{"14", "10", "9", "4", "0", "16", "", "2"}, "figures [14 10 9 4 0] of 16, 2 blank"},
		{
			"marks on blank ballots",
			paperElectionTally(),
			[]string{"15", "10", "9", "4", "0", "16", "", "2"},
			i18n.T("vote.figures.more_than_cast", 14),
		},
		{"paper of one question", paperSecretTally(), []string{"10", "3", "2", "16"}, "figures v1 [10 3 2] of 16, chairman -1"},
		{"invalid ballots", paperSecretTally(), []string{"10", "3", "1", "16", "2"}, "figures [10 3 1] of 16, 2 invalid"},
		{
			"answers on invalid ballots",
			paperSecretTally(),
			[]string{"10", "3", "2", "16", "2"},
			i18n.T("vote.figures.too_many_marks", 15, 14, 14),
		},
		{
			"fewer issued than cast",
			paperSecretTally(),
			[]string{"10", "3", "1", "16", "2", "15"},
			i18n.T("vote.figures.issued_range", 16, 17),
		},
		{"more invalid than cast", paperSecretTally(), []string{"0", "0", "0", "16", "17"}, i18n.T("vote.figures.range", 16)},
		{"more answers than paper", paperSecretTally(), []string{"10", "3", "2", "14"}, i18n.T("vote.figures.too_many_marks", 15, 14, 14)},
		{"more ballots than people", paperElectionTally(), []string{"1", "1", "1", "1", "0", "18"}, i18n.T("vote.figures.range", 17)},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := &fakeVotePanelActions{view: votesView(manualTallyRow()), manualTally: c.view}
			chair, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
			chair.OpenVotePage(manualTallyRow().VoteRef)
			tapButton(t, canvas, "vote.figures.enter")
			fillFields(canvas, c.texts...)
			tapButton(t, canvas, "common.save")
			if len(o.calls) == 1 && o.calls[0] == c.want {
				return
			}
			if len(o.calls) > 0 || !showsText(canvas, c.want) {
				t.Errorf("wished %q, and %q is not said", o.calls, c.want)
			}
		})
	}
}

func TestManualTallyAsksForChairmanVoteOnTie(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(manualTallyRow()), manualTally: showOfHandsTally()}
	chair, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	chair.OpenVotePage(manualTallyRow().VoteRef)
	tapButton(t, canvas, "vote.figures.enter")
	fillFields(canvas, "8", "8", "1")
	if showsText(canvas, i18n.T("vote.figures.chairman")) {
		t.Error("it asks for what decides nothing")
	}

	fillFields(canvas, "9", "7", "1")
	tapButton(t, canvas, "vote.option.disapprove")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls, "figures v1 [9 7 1] of 17, chairman 1")
}

func TestManualTallyOmitsChairmanVoteIfNotTied(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(manualTallyRow()), manualTally: showOfHandsTally()}
	chair, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	chair.OpenTallyForm(manualTallyRow().VoteRef)
	fillFields(canvas, "9", "7", "1")
	tapButton(t, canvas, "vote.option.approve")
	fillFields(canvas, "10", "6")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls, "figures v1 [10 6 1] of 17, chairman -1")
}

func TestManualTallyRemembersChairmanVote(t *testing.T) {
	view := showOfHandsTally()
	view.CurrentTally = &poll.ManualTally{Counts: []int{9, 7, 1}, Cast: 17, Chairman: 1}
	o := &fakeVotePanelActions{view: votesView(manualTallyRow()), manualTally: view}
	chair, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	chair.OpenTallyForm(manualTallyRow().VoteRef)
	fillFields(canvas, "10", "6", "1")
	fillFields(canvas, "9", "5", "3")
	tapButton(t, canvas, "common.save")
	wantCalls(t, o.calls, "figures v1 [9 5 3] of 17, chairman 1")
}

func TestCorrectionNeedsAReason(t *testing.T) {
	view := showOfHandsTally()
	view.IsCorrection = true
	view.CurrentTally = &poll.ManualTally{Counts: []int{12, 3, 2}, Cast: 17, Chairman: -1}
	o := &fakeVotePanelActions{view: votesView(correctedTallyRow()), manualTally: view}
	chair, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	chair.OpenVotePage(correctedTallyRow().VoteRef)
	if chips := findAll[*widget.Chip](canvas); len(chips) != 3 {
		t.Errorf("%d chips: nothing says that it was corrected", len(chips))
	}

	tapButton(t, canvas, "vote.figures.correct")
	fillFields(canvas, "11", "4")
	tapButton(t, canvas, "vote.figures.correct")
	wantCalls(t, o.calls)
	findAll[*input.TextField](canvas)[3].SetText(" Đếm lại ")
	tapButton(t, canvas, "vote.figures.correct")

	wantCalls(t, o.calls,
		meeting.CorrectManualTally{
			Item:   "i2",
			Vote:   "v1",
			Tally:  poll.ManualTally{Counts: []int{11, 4, 2}, Cast: 17, Chairman: -1},
			Reason: "Đếm lại",
		})
}

func TestRefusedTallyKeepsInput(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(manualTallyRow()), manualTally: showOfHandsTally(), err: device.NewError("in_use")}
	chair, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	chair.OpenTallyForm(manualTallyRow().VoteRef)
	fillFields(canvas, "12", "3", "2")
	tapButton(t, canvas, "common.save")
	if findAll[*input.TextField](canvas)[0].Text() != "12" {
		t.Error("what was filled in is gone")
	}

	o.manualTally = votes.ManualTallyView{} // the vote has been opened in the meantime
	chair.OpenTallyForm(manualTallyRow().VoteRef)
	if chair.lastErr == nil {
		t.Error("nothing says why there is no form")
	}
}

func TestManualTallyScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	again := showOfHandsTally()
	again.IsCorrection = true
	again.CurrentTally = &poll.ManualTally{Counts: []int{12, 3, 2}, Cast: 17, Chairman: -1}

	for _, p := range []struct {
		name     string
		view     votes.ManualTallyView
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		texts    []string
		then     string
	}{
		{"figures", showOfHandsTally(), tabletSize, i18n.Vietnamese, lightTheme, []string{"12", "3", "2"}, ""},
		{"figures-wrong", showOfHandsTally(), tabletSize, i18n.Vietnamese, lightTheme, []string{"12", "3", "5"}, "common.save"},
		{"figures-equal-upright", showOfHandsTally(), portraitSize, i18n.Vietnamese, lightTheme, []string{"9", "7", "1"}, ""},
		{"figures-paper-en-dark", paperElectionTally(), tabletSize, i18n.English, darkTheme, []string{"15", "10", "9", "4", "0", "16"}, ""},
		{
			"figures-confidence",
			paperConfidenceTally(),
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			[]string{"16", "0", "0", "17", "10", "5", "1", "0", "0", "16", "9", "4", "2"},
			"",
		},
		{
			"figures-confidence-wrong-phone",
			paperConfidenceTally(),
			fyne.NewSize(360, 1500),
			i18n.Vietnamese,
			lightTheme,
			[]string{"16", "0", "0", "17", "10", "5", "2", "0", "0", "16", "9", "4", "2"},
			"common.save",
		},
		{
			"figures-confidence-200-en-dark",
			paperConfidenceTally(),
			tabletSize,
			i18n.English,
			theme.Options{Mode: theme.Dark, Scale: 2},
			nil,
			"",
		},
		{"figures-correct", again, tabletSize, i18n.Vietnamese, lightTheme, nil, "vote.figures.correct"},
		{"figures-phone", showOfHandsTally(), phoneSize, i18n.Vietnamese, lightTheme, []string{"12", "3", "2"}, ""},
		{"figures-phone-200-en", showOfHandsTally(), phoneSize, i18n.English, largeText, nil, ""},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			chair, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(manualTallyRow()), manualTally: p.view}, o, size, nil)
			chair.OpenTallyForm(manualTallyRow().VoteRef)
			fillFields(canvas, p.texts...)
			if p.then != "" {
				tapButton(t, canvas, p.then)
			}
			return canvas
		})
	}
}

func TestCorrectingAnyCountClearsTheSumError(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(manualTallyRow()), manualTally: showOfHandsTally()}
	chair, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
	chair.OpenVotePage(manualTallyRow().VoteRef)
	tapButton(t, canvas, "vote.figures.enter")
	fillFields(canvas, "13", "3", "2")
	tapButton(t, canvas, "common.save")
	fillFields(canvas, "12")
	if showsText(canvas, i18n.T("vote.figures.more_than_there", 18, 17)) {
		t.Error("the old total is still shown")
	}
}
