package voteview_test

import (
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/workday"
)

// This file has all tests of votes in advance, which are written opinions inside a meeting.

const opinionQuestion = "Cho ý kiến dự thảo Quy chế làm việc"

var opinionDeadline = time.Date(2026, 11, 30, 17, 0, 0, 0, workday.VietnamTimeZone)

// The answers of a written opinion.
const (
	agree = iota
	disagree
	otherOpinion
)

func opinionPlan() meeting.VotePlan {
	plan := newPlan(meeting.TemplateWrittenOpinions)
	plan.Question = opinionQuestion
	plan.Until = opinionDeadline
	return plan
}

// askOpinion opens a vote in advance on an item, with the ID "o1".
func askOpinion(r *apptest.Room, in meeting.ItemID, plan meeting.VotePlan) {
	r.T.Helper()
	r.Do(apptest.Secretary, meeting.PrepareVote{Item: in, Vote: "o1", Plan: plan}, meeting.OpenVote{Item: in, Vote: "o1"})
}

func expectReason(w *apptest.Window, labelKey, want string) {
	w.T.Helper()
	if got := w.Field(i18n.T(labelKey)).Text(); got != want {
		w.T.Errorf("the remark is %q, want %q", got, want)
	}
}

func TestOpinionRequestIsABannerThatCanBePostponed(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		askOpinion(r, item, opinionPlan())
		w := r.Open(apptest.Member)
		w.Go(route.Meeting{ID: apptest.MeetingID})
		expectForm(w, banner, i18n.T("vote.ahead.asked"), display.MeetingAndItem(apptest.MeetingTitle, "2"))
		w.CheckCurrentLayout("opinion-line")

		expandBanner(w)
		tap(w, "vote.ahead.later")
		w.Act(w.Shell.Update)
		expectForm(w, hidden)

		r.Do(apptest.Secretary, meeting.RemindVoters{Item: item, Vote: "o1"})
		expectForm(w, banner)

		tap(w, "vote.ahead.answer")
		expectChoicesInView(w, "Cho")
		tap(w, "vote.option.agree", "vote.send")
		expectBallot(r, "o1", apptest.Member, "", agree)
	})
}

func TestOpinionOfAnotherMeetingWaitsForTheEndOfTheSitting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		openOtherSitting(r)
		w := r.Open(apptest.Member)
		askOpinion(r, item, opinionPlan())
		expectForm(w, hidden)

		r.DoIn("other", apptest.Guest, meeting.Close{})
		expectForm(w, banner, display.MeetingAndItem(apptest.MeetingTitle, "2"))
	})
}

func TestDisagreeingNeedsARemarkWhichOnlyItSends(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		askOpinion(r, item, opinionPlan())
		w := r.Open(apptest.Member)

		tap(w, "vote.ahead.answer", "vote.option.disagree", "vote.send")
		w.ExpectText(i18n.T("vote.ahead.words_needed"))
		expectConfirmationInView(w, "vote.option.disagree")

		reason := w.Field(i18n.T("vote.ahead.reason"))
		w.Canvas.Focus(reason.Focusable())
		typeText(w, "Một\nHai\n") // Enter does not send
		expectBallot(r, "o1", apptest.Member, "")
		if height := reason.Size().Height; height < 3*widget.ButtonHeightNormal {
			r.T.Errorf("the field is %v high", height)
		}

		tap(w, "vote.send")
		expectBallot(r, "o1", apptest.Member, "Một\nHai", disagree)
		expectForm(w, page, i18n.T("vote.ahead.answered"), "Một\nHai")
		if w.Shell.HasUnsentBallot() {
			r.T.Error("the opinion still counts as unsent")
		}

		tap(w, "consultation.change_answer")
		tapAnswers(w, otherOpinion)
		expectReason(w, "vote.remark_of", "Một\nHai")

		w.Fill(i18n.T("vote.remark_of"), strings.Repeat("dài ", poll.MaxRemarkLen/4+1))
		tap(w, "vote.send")
		w.ExpectText(i18n.T("vote.remark_long", poll.MaxRemarkLen, poll.MaxRemarkLen+3))

		tap(w, "vote.choose_again", "vote.option.agree", "vote.send")
		expectBallot(r, "o1", apptest.Member, "", agree)
	})
}

func TestOpinionDraftOutlastsALiveVoteAndARestart(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		askOpinion(r, apptest.ReportItem, opinionPlan())
		w := r.Open(apptest.Member)
		const reason = "Chưa rõ nguồn vốn"

		tap(w, "vote.ahead.answer", "vote.option.disagree")
		w.Fill(i18n.T("vote.ahead.reason"), reason)
		tap(w, "vote.see_document")

		openVote(r, "v1", motion())
		expectForm(w, page, question)
		if !w.Shell.HasUnsentBallot() {
			r.T.Error("the opinion does not count as unsent")
		}

		tap(w, "vote.option.approve")
		r.Do(apptest.Secretary, meeting.RemindVoters{Item: apptest.ReportItem, Vote: "o1"}) // it does not interrupt
		tap(w, "vote.send", "vote.dismiss", "vote.ahead.answer")
		expectBallot(r, "v1", apptest.Member, "", approve)
		expectReason(w, "vote.ahead.reason", reason)

		tap(w, "vote.see_document")
		expandBanner(w)
		tap(w, "vote.ahead.later")
		w.Go(route.Meeting{ID: apptest.MeetingID, Item: apptest.ReportItem})
		w.Tap(opinionQuestion)
		expectReason(w, "vote.ahead.reason", reason)

		w.Restart()
		tap(w, "vote.ahead.answer", "vote.option.disagree")
		expectReason(w, "vote.ahead.reason", reason)

		tap(w, "vote.send")
		if got, _ := r.State().BallotOf(apptest.ReportItem, "o1", apptest.Member); got.Remark != reason {
			r.T.Errorf("the opinion is %+v", got)
		}
		if draft := w.Controller.Drafts.LoadDraft("opinion/m/i1/o1"); draft != "" {
			r.T.Errorf("the device keeps %q", draft)
		}
	})
}

func TestSecretOpinionIsNotStored(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		plan := opinionPlan()
		plan.Poll = secretMotion().Poll
		askOpinion(r, item, plan)
		w := r.Open(apptest.Member)

		tap(w, "vote.ahead.answer", "vote.option.disapprove")
		if draft := w.Controller.Drafts.LoadDraft("opinion/m/i2/o1"); draft != "" {
			r.T.Errorf("the device keeps %q", draft)
		}
	})
}

func expectSavedPDFs(w *apptest.Window, count int) {
	w.T.Helper()
	files := w.Desktop.TakeSaved()
	if len(files) != count || slices.ContainsFunc(files, func(f apptest.File) bool { return path.Ext(f.Name) != ".pdf" }) {
		w.T.Errorf("%d files were saved, want %d PDFs: %q", len(files), count, w.Texts())
	}
}

func TestMemberDownloadsTheirOwnForm(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		askOpinion(r, item, opinionPlan())
		castFor(r, "o1", agree, apptest.Member)
		w := r.Open(apptest.Member)
		openFromAgenda(w, opinionQuestion)

		tap(w, "vote.ahead.form")
		expectSavedPDFs(w, 1)
		expectForm(w, page, i18n.T("vote.chair.saved"))

		r.Disconnect()
		tap(w, "vote.ahead.form")
		expectSavedPDFs(w, 0)
		w.ExpectNoText(i18n.T("vote.chair.saved"))
		if len(apptest.FindAll[*widget.Banner](w)) != 1 {
			r.T.Errorf("the failure is not shown: %q", w.Texts())
		}
	})
}

func TestSecretaryClosesAnOpinionAndReadsTheAnswers(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		askOpinion(r, item, opinionPlan())
		castFor(r, "o1", agree, apptest.Chair, apptest.ViceChair)
		r.Do(apptest.Member, meeting.CastVote{Item: item, Vote: "o1", Ballot: poll.Ballot{Marks: []int{disagree}, Remark: "Chưa rõ"}})

		w := openDesk(r)
		w.Tap(opinionQuestion)
		w.ExpectText(i18n.T("vote.turnout", 3, 4), "17:00")

		tap(w, "vote.ahead.close", "vote.ahead.close")
		expectState(r, "o1", meeting.Tallied)
		w.ExpectText("Chưa rõ", i18n.T("vote.ahead.silent"))
		w.ExpectNoText(i18n.T("vote.chair.paper"))
		w.CheckCurrentLayout("opinions-in")

		tap(w, "vote.ahead.summary", "vote.ahead.forms")
		w.Tap("Phạm Văn Bình")
		expectSavedPDFs(w, 3)

		tap(w, "vote.chair.announce")
		w = r.Open(apptest.Reporter)
		openFromAgenda(w, opinionQuestion)
		expectForm(w, page, "Phạm Văn Bình", "Chưa rõ")
		w.ExpectNoText(i18n.T("vote.ahead.forms"), i18n.T("vote.ahead.tap_form"))
	})
}
