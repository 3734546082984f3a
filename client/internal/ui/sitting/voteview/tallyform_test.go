package voteview_test

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func enterTally(r *apptest.Room, id meeting.VoteID, tally poll.ManualTally) {
	r.T.Helper()
	r.Do(apptest.Secretary, meeting.EnterManualTally{Item: item, Vote: id, Tally: tally})
}

// openSittingOfEighteen opens a sitting at which 17 of 18 members are present.
func openSittingOfEighteen(r *apptest.Room) {
	r.T.Helper()
	r.OpenSittingWithoutDocuments()
	members := r.AddMembers(apptest.NumberedNames("Đại biểu", 14)...)
	setPresence(r, attendance.Present, members[1:]...)
}

// fillFields sets the form's fields in order, and lets no time pass.
func fillFields(w *apptest.Window, texts ...string) {
	fields := apptest.FindAll[*input.TextField](w)
	for i, text := range texts {
		fields[i].SetText(text)
	}
}

// talliedResult returns the result of a vote that waits for its announcement.
func talliedResult(r *apptest.Room, id meeting.VoteID) poll.Result {
	return r.State().Sealed[item].Votes[id].Result
}

// describeResult returns the figures that a tally form has entered.
func describeResult(result poll.Result) string {
	var counts []any
	for _, option := range result.Options {
		if len(option.Grades) > 0 {
			counts = append(counts, option.Grades)
		} else {
			counts = append(counts, option.Count)
		}
	}
	return fmt.Sprintf("%v of %d, %d blank, %d invalid", counts, result.Cast, result.BlankBallots, result.InvalidBallots)
}

// tallyCase is the texts of a form's fields, separated by "|", and the error or the figures that they lead to.
type tallyCase struct{ fields, want string }

func TestTallyFormRefusesImpossibleCounts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingOfEighteen(r)
		w := openDesk(r)

		outOfRange := i18n.T("vote.figures.range", 17)
		for _, c := range []struct {
			id             meeting.VoteID
			plan           meeting.VotePlan
			wrong, correct []tallyCase
		}{
			{
				id:   "hands",
				plan: motion(),
				wrong: []tallyCase{
					{"12||2", outOfRange},
					{"mười hai|3|2", outOfRange},
					{"-1|3|2", outOfRange},
					{"+1|3|2", outOfRange},
					{"99999999999999999999|3|2", outOfRange},
					{"12|3|3", i18n.T("vote.figures.more_than_there", 18, 17)},
				},
				correct: []tallyCase{
					{"12|3| 2 ", "[12 3 2] of 17, 0 blank, 0 invalid"},
					{"9|0|0", "[9 0 0] of 9, 0 blank, 0 invalid"},
					{"17||", "[17 0 0] of 17, 0 blank, 0 invalid"},
				},
			},
			{
				id:   "paper",
				plan: secretMotion(),
				wrong: []tallyCase{
					{"10|3|2|16|2|", i18n.T("vote.figures.too_many_marks", 15, 14, 14)},
					{"10|3|1|16|2|15", i18n.T("vote.figures.issued_range", 16, 17)},
					{"0|0|0|16|17|", i18n.T("vote.figures.range", 16)},
					{"10|3|2|14||", i18n.T("vote.figures.too_many_marks", 15, 14, 14)},
				},
				correct: []tallyCase{
					{"10|3|2|16||", "[10 3 2] of 16, 1 blank, 0 invalid"},
					{"10|3|1|16|2|", "[10 3 1] of 14, 0 blank, 2 invalid"},
				},
			},
			{
				id:   "election",
				plan: secretly(election(3, sampleNames)),
				wrong: []tallyCase{
					{"15|10|9|4|0|14||", i18n.T("vote.figures.more_than_cast", 14)},
					{"15|15|15|15|0|15||", i18n.T("vote.figures.too_many_marks", 60, 45, 15)},
					{"15|10|9|4|0|16||2", i18n.T("vote.figures.more_than_cast", 14)},
					{"1|1|1|1|0|18||", outOfRange},
				},
				correct: []tallyCase{
					{"15|10|9|4|0|16||", "[15 10 9 4 0] of 16, 0 blank, 0 invalid"},
					{"14|10|9|4|0|16||2", "[14 10 9 4 0] of 16, 2 blank, 0 invalid"},
				},
			},
			{
				id:   "confidence",
				plan: secretly(confidence(sampleNames[:3])),
				wrong: []tallyCase{
					{"16||||10|5|2|0|0|16|9|4|2", i18n.T("vote.figures.too_many_marks", 17, 16, 16)},
					{"16||||17|0|0|0|0|16|9|4|2", i18n.T("vote.figures.range", 16)},
					{"16||||10||1|0|0|16|9|4|2", i18n.T("vote.figures.range", 16)},
				},
				correct: []tallyCase{{"16||||10|5|1|0|0|16|9|4|2", "[[10 5 1] [0 0 16] [9 4 2]] of 16, 0 blank, 0 invalid"}},
			},
		} {
			c.plan.Question = "Nội dung " + string(c.id)
			prepareVote(r, c.id, byHand(c.plan))
			w.Tap(c.plan.Question)
			tap(w, "vote.figures.enter")

			for _, wrong := range c.wrong {
				fillFields(w, strings.Split(wrong.fields, "|")...)
				tapAtOnce(w, i18n.T("common.save"))
				w.ExpectText(wrong.want)
				expectState(r, c.id, meeting.Prepared)
			}
			w.CheckCurrentLayout("figures-" + string(c.id))

			fillFields(w, "0") // the error of a sum may be under another field
			w.ExpectNoText(c.wrong[len(c.wrong)-1].want)
			tap(w, "common.cancel")

			for _, correct := range c.correct {
				tap(w, "vote.figures.enter")
				fillFields(w, strings.Split(correct.fields, "|")...)
				tap(w, "common.save")
				if got := describeResult(talliedResult(r, c.id)); got != correct.want {
					r.T.Errorf("%q gives %s, want %s", correct.fields, got, correct.want)
				}
			}
			w.Back()
		}
	})
}

func TestTallyFormAsksForTheChairmansVoteOnlyOnATie(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		openSittingOfEighteen(r)
		prepareVote(r, "v1", byHand(motion()))
		w := openDesk(r)
		w.Tap(question)
		choose := func(option int) { w.Act(func() { apptest.FindAll[*input.Choice](w)[0].OnSelected(option) }) }
		expectSaved := func(inFavour int, reason poll.VerdictReason) {
			r.T.Helper()
			tap(w, "common.save")
			if got := talliedResult(r, "v1"); got.For != inFavour || (reason != "" && got.Reason != reason) {
				r.T.Errorf("%d are in favour, and the reason is %q", got.For, got.Reason)
			}
			tap(w, "vote.figures.enter")
		}

		tap(w, "vote.figures.enter")
		fillFields(w, "8", "8", "1")
		w.ExpectNoText(i18n.T("vote.figures.chairman"))

		fillFields(w, "9", "7", "1")
		w.ExpectText(i18n.T("vote.figures.chairman"))
		w.ExpectSnapshot("figures")
		w.CheckCurrentLayout("figures-equal")
		choose(disapprove)
		expectSaved(9, poll.ChairmanVotedAgainst)

		fillFields(w, "10", "6", "1")
		fillFields(w, "9", "5", "3") // the Chairman's vote is remembered
		expectSaved(9, poll.ChairmanVotedAgainst)

		fillFields(w, "17", "0", "0") // it would be refused if it were still sent
		expectSaved(17, "")

		w.CheckLayouts("figures", func() {
			selectItem(w, budgetTitle)
			w.Tap(question)
			tap(w, "vote.figures.enter")
		})
	})
}

func TestCorrectionNeedsAReason(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		prepareVote(r, "v1", byHand(motion()))
		enterTally(r, "v1", poll.ManualTally{Counts: []int{4, 0, 0}, Cast: 4, Chairman: -1})
		r.Do(apptest.Chair, meeting.AnnounceVote{Item: item, Vote: "v1"})
		w := r.Open(apptest.Chair, apptest.Phone)
		openPage(w, question)

		tap(w, "vote.figures.correct")
		fillFields(w, "3", "1")
		tap(w, "vote.figures.correct")
		w.ExpectText(i18n.T("chair.reason_needed"))
		w.CheckCurrentLayout("figures-correct")

		w.Fill(i18n.T("vote.figures.reason"), " Đếm lại ")
		tap(w, "vote.figures.correct")
		w.ExpectText("Đã đính chính")
		if v := voteOf(r, "v1"); v.Result.Against != 1 || len(v.Corrections) != 1 || v.Corrections[0].Reason != "Đếm lại" {
			r.T.Errorf("%d against, after the corrections %+v", v.Result.Against, v.Corrections)
		}
	})
}

func TestCountsSurviveARestartAndARefusal(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		prepareVote(r, "v1", motion())
		w := r.Open(apptest.Secretary)
		openForm := func() {
			selectItem(w, budgetTitle)
			w.Tap(question)
			tap(w, "vote.figures.enter")
		}

		openForm()
		fillFields(w, "3", "1", "0")
		w.Restart()
		openForm()

		r.Do(apptest.Chair, meeting.OpenVote{Item: item, Vote: "v1"})
		tap(w, "common.save")
		w.ExpectText(i18n.Refusal(string(meeting.BadState)))
		if got := w.Field(i18n.T("vote.option.approve")).Text(); got != "3" {
			r.T.Errorf("%q is left of the count", got)
		}
	})
}
