package agendascreen_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

var (
	budgetItem = route.Meeting{ID: apptest.MeetingID, Item: apptest.BudgetItem}
	inFavour   = poll.Ballot{Marks: []int{0}}
)

func prepareVote(r *apptest.Room, item meeting.ItemID, template, question string) {
	plan, _ := meeting.VoteTemplate(template)
	plan.Question = question
	if plan.InAdvance {
		plan.Until = apptest.StartTime.AddDate(0, 0, 2).UTC()
	}
	r.Do(apptest.Secretary, meeting.PrepareVote{Item: item, Vote: "v", Plan: plan})
}

func askOpinion(r *apptest.Room, item meeting.ItemID, question string) {
	prepareVote(r, item, meeting.TemplateWrittenOpinions, question)
	r.Do(apptest.Secretary, meeting.OpenVote{Item: item, Vote: "v"})
}

func closeBallot(w *apptest.Window) {
	if w.Shell.IsBallotOpen() {
		w.Back()
	}
}

func expectCardOpensVote(w *apptest.Window, question string) {
	w.T.Helper()
	closeBallot(w)
	w.Act(func() { test.Tap(findCard(w, question)) })
	if !w.Shell.IsBallotOpen() || !w.Shows(question) {
		w.T.Errorf("the card %q leads to %q", question, w.Texts())
	}
}

func TestVoteCardOpensOnlyOnceTheResultIsAnnounced(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const question = "Thông qua dự toán"
		r.OpenSitting()
		prepareVote(r, apptest.BudgetItem, meeting.TemplateResolution, question)
		if w := openMeeting(r, apptest.Member); !findCard(w, "Biểu quyết: "+question).Disabled() {
			r.T.Error("a prepared vote can be tapped")
		}

		r.Do(apptest.Chair, meeting.OpenVote{Item: apptest.BudgetItem, Vote: "v"})
		for _, person := range []meeting.PersonID{apptest.Chair, apptest.ViceChair, apptest.Member} {
			r.Do(person, meeting.CastVote{Item: apptest.BudgetItem, Vote: "v", Ballot: inFavour})
		}
		r.Do(apptest.Chair, meeting.CloseVote{Item: apptest.BudgetItem, Vote: "v"})
		r.Do(apptest.Chair, meeting.AnnounceVote{Item: apptest.BudgetItem, Vote: "v"})

		expectCardOpensVote(openMeeting(r, apptest.Member), question)
	})
}

func TestTapOnOpinionCardOpensIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		invite(r)
		askOpinion(r, apptest.BudgetItem, "Cho ý kiến dự thảo Nghị quyết")
		askOpinion(r, apptest.ReportItem, strings.TrimSpace(strings.Repeat("Cho ý kiến dự thảo Quyết định ", 20)))
		r.Do(apptest.Member, meeting.CastVote{Item: apptest.ReportItem, Vote: "v", Ballot: inFavour})

		w := r.Open(apptest.Member)
		closeBallot(w)
		w.Go(budgetItem)
		w.ExpectText(i18n.T("vote.ahead.waits"))
		expectCardOpensVote(w, "Cho ý kiến dự thảo Nghị quyết")

		closeBallot(w)
		w.Tap(reportTitle)
		w.ExpectText(i18n.T("vote.ahead.answered"))
		expectCardOpensVote(w, "Cho ý kiến dự thảo Quyết định")
	})
}

func TestQueuedOpinionIsNotShownAsSent(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const question = "Cho ý kiến dự thảo Nghị quyết"
		invite(r)
		askOpinion(r, apptest.BudgetItem, question)
		w := r.Open(apptest.Member)
		closeBallot(w)
		w.Go(budgetItem)

		expectChip := func(key string) {
			r.T.Helper()
			closeBallot(w)
			if chips := findCard(w, question).Data().Chips; len(chips) != 1 || chips[0].Name() != i18n.T(key) {
				r.T.Errorf("no chip %q among %q", i18n.T(key), w.Texts())
			}
		}

		r.Disconnect()
		vote := agenda.VoteRef{Meeting: apptest.MeetingID, Item: apptest.BudgetItem, Vote: "v"}
		w.Act(func() { r.Must(w.Controller.Votes.CastBallot(vote, inFavour)) })
		expectChip("state.unsent")

		r.Reconnect()
		expectChip("vote.ahead.answered")
	})
}
