package voteview_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

const advanceQuestion = "Cho ý kiến về báo cáo"

var advanceItem = route.Meeting{ID: apptest.MeetingID, Item: apptest.ReportItem}

// prepareInAdvance returns the command with which release 0.1.0 prepared a written vote on an item.
func prepareInAdvance() meeting.PrepareVote {
	plan, _ := meeting.VoteTemplate(meeting.TemplateWrittenOpinions)
	plan.Question = advanceQuestion
	plan.Until = apptest.StartTime.AddDate(0, 0, 3)
	return meeting.PrepareVote{Item: apptest.ReportItem, Vote: "advance", Plan: plan}
}

var openInAdvance = meeting.OpenVote{Item: apptest.ReportItem, Vote: "advance"}

func TestOpenVoteInAdvanceIsAnsweredAndClosed(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const remark = "Chưa rõ nguồn vốn"
		r.PublishWithoutDocuments()
		r.Do(apptest.Secretary, prepareInAdvance(), openInAdvance)

		w := r.Open(apptest.Member)
		w.ExpectNoText(i18n.T("vote.option.disagree"), i18n.T("vote.return"))
		w.Tap(i18n.T("inbox.give_opinion") + ": " + advanceQuestion)
		w.CheckCurrentLayout("in-advance")
		w.Tap(i18n.T("vote.option.disagree"))
		w.Fill(i18n.T("vote.remark"), remark)
		w.Tap(i18n.T("vote.send"))
		w.ExpectText(i18n.T("vote.counted"), remark)

		w = r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(advanceItem)
		w.Tap(advanceQuestion)
		w.Tap(i18n.T("vote.chair.close"))
		w.Tap(i18n.T("vote.chair.close"))
		w.ExpectText(remark)
		w.Tap(i18n.T("vote.chair.announce"))

		w = r.Open(apptest.ViceChair)
		w.Go(advanceItem)
		w.Tap(advanceQuestion)
		w.ExpectText(remark)
	})
}

func TestVoteInAdvanceGivesWayToTheSitting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Secretary, prepareInAdvance(), openInAdvance)

		w := r.Open(apptest.Member)
		w.Go(advanceItem)
		w.Tap(advanceQuestion)
		w.ExpectText(i18n.T("vote.option.disagree"))

		plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
		plan.Question = "Thông qua dự toán"
		r.Do(apptest.Chair,
			meeting.PrepareVote{Item: apptest.BudgetItem, Vote: "live", Plan: plan},
			meeting.OpenVote{Item: apptest.BudgetItem, Vote: "live"},
		)
		w.ExpectText(plan.Question)
		w.ExpectNoText(i18n.T("vote.option.disagree"))
	})
}

func TestPreparedVoteInAdvanceCanOnlyBeRemoved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.Do(apptest.Secretary, prepareInAdvance())

		w := r.Open(apptest.Secretary, apptest.Mouse)
		w.Go(advanceItem)
		w.Tap(advanceQuestion)
		w.ExpectNoText(i18n.T("vote.chair.open"), i18n.T("vote.chair.pose"))
		w.Back()

		w.Tap(i18n.T("common.delete"))
		w.Tap(i18n.T("common.delete"))
		if votes := r.State().Contents[apptest.ReportItem].Votes; len(votes) > 0 {
			r.T.Errorf("the vote is still there: %+v", votes)
		}
	})
}

func TestRemarkInAdvanceIsKeptWhileALiveVoteIsAnswered(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const remark = "Chưa rõ nguồn vốn"
		r.OpenSittingWithoutDocuments()
		r.Do(apptest.Secretary, prepareInAdvance(), openInAdvance)
		w := r.Open(apptest.Member)
		w.Go(advanceItem)
		w.Tap(advanceQuestion)
		tap(w, "vote.option.disagree")
		w.Fill(i18n.T("vote.remark"), remark)

		openVote(r, "live", motion())
		tap(w, "vote.option.approve", "vote.send", "vote.dismiss")
		expectBallot(r, "live", apptest.Member, "", approve)

		w.Tap(advanceQuestion)
		tap(w, "vote.send")
		got, _ := r.State().BallotOf(apptest.ReportItem, "advance", apptest.Member)
		apptest.ExpectEqual(r, "the ballot in advance", got, poll.Ballot{Marks: []int{1}, Remark: remark})
	})
}
