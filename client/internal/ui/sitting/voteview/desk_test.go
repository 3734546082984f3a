package voteview_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestSecretaryIsLedToTheRunningVoteAndKeepsTheRollCall(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		prepareVote(r, "v1", motion())
		r.Do(apptest.Secretary, meeting.PrepareVote{Item: apptest.RestrictedItem, Vote: "v2", Plan: motionOn("Giới thiệu nhân sự")})
		w := openDesk(r)
		w.ExpectNoText(i18n.T("vote.desk.follow"), "Giới thiệu nhân sự")

		w.Tap(allVotesLabel(r))
		w.ExpectText("Giới thiệu nhân sự")
		w.Back()

		r.Do(apptest.Chair, meeting.PoseVote{Item: item, Vote: "v1"})
		texts := w.Texts()
		at := slices.IndexFunc(texts, func(text string) bool { return strings.HasSuffix(text, i18n.T("vote.desk.follow")) })
		if at < 0 {
			r.T.Fatalf("no step leads to the vote: %q", texts)
		}
		w.Tap(texts[at])
		w.ExpectText(question, i18n.T("vote.chair.tap_absent"))

		w.Tap("Phạm Văn Bình")
		tap(w, "attendance.left")
		if r.State().IsPresent(apptest.Member) {
			r.T.Error("the member has not left")
		}
	})
}

func TestDeskWarnsOfAnAdoptionWithoutADraft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		prepare := meeting.PrepareVote{Item: apptest.RestrictedItem, Vote: "v1", Plan: motion()}
		r.Do(apptest.Secretary, prepare)
		w := r.Open(apptest.Secretary)
		selectItem(w, "Công tác cán bộ")
		w.ExpectText(question)
		w.ExpectNoText(i18n.T("vote.desk.no_draft"))

		r.Do(apptest.Secretary, r.NewDocument(apptest.RestrictedItem, "draft", draftTitle, 4))
		w.ExpectText(i18n.T("vote.desk.no_draft"))
		w.CheckCurrentLayout("desk")

		prepare.Plan.About.Document = "draft"
		r.Do(apptest.Secretary, prepare)
		w.ExpectNoText(i18n.T("vote.desk.no_draft"))
	})
}

// A member without a working tablet states their choice aloud, and the secretary enters it.
func TestHiddenOralVoteNeedsAConfirmationAndYieldsToTheVoter(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		plan := motion()
		plan.Poll.Mode = poll.NamesShownAfterResult
		plan.Poll.Options = poll.StandardAnswers(poll.AnswerSetOpinion, true)
		openVote(r, "v1", plan)
		w := openDesk(r)
		w.Tap(question)
		w.ExpectText(i18n.T("vote.for.tap"))

		w.Tap("Phạm Văn Bình")
		w.CheckCurrentLayout("vote-for")
		tap(w, "vote.option.agree")
		w.ExpectText(i18n.T("vote.for.ask", "Phạm Văn Bình", i18n.T("vote.option.agree")))
		expectBallot(r, "v1", apptest.Member, "")

		tap(w, "vote.for.yes")
		expectBallot(r, "v1", apptest.Member, "", approve)
		w.ExpectNoText(i18n.T("vote.for.title"))

		w.Tap("Lê Thu Hà")
		tap(w, "vote.option.agree")
		castFor(r, "v1", approve, apptest.Reporter)
		tap(w, "vote.for.yes")
		w.ExpectText(i18n.T("refusal.already_voted"))
	})
}

func TestVisibleOralVoteIsCorrectedWithoutAQuestion(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		openVote(r, "v1", motionOn(sampleQuestion))
		w := openDesk(r)
		w.Tap(sampleQuestion)

		w.Tap("Phạm Văn Bình")
		expectChoicesInView(w, allDisplays(), "Phạm Văn Bình")
		tap(w, "vote.option.approve")
		w.ExpectText(i18n.Join(": ", i18n.T("vote.for.entered"), i18n.T("vote.option.approve")))

		w.Tap("Phạm Văn Bình")
		tap(w, "vote.option.disapprove")
		expectBallot(r, "v1", apptest.Member, "", disapprove)
	})
}

func TestManyVotersArePagedOrListedInATable(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		const count = 105 // three pages; namelist_test.go has a thousand names
		voters := r.AddMembers(apptest.NumberedNames("Đỗ Văn Hưng", count)...)
		setPresence(r, attendance.Present, voters...)
		openVote(r, "v1", motion())
		castFor(r, "v1", approve, voters...)

		w := openDesk(r, apptest.Mouse, apptest.Size(1366, 768))
		w.Tap(question)
		rows := func() []table.Row { return apptest.FindAll[*table.Table](w)[0].Rows() }
		search := func(text string) { w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText(text) }) }

		castFor(r, "v1", approve, apptest.Chair)
		if got := rows(); got[0].Cells[2].Text != i18n.T("vote.desk.voted") || got[1].Cells[0].Text != "Lưu Thị Hoài Ngân" {
			r.T.Errorf("a ballot has moved the rows: %+v", got)
		}

		announceVote(r, "v1")
		if n := uitest.CountWholeTableRows(w.Canvas); n < 16 {
			r.T.Errorf("%d rows are visible, want at least 16", n)
		}
		search(fmt.Sprint("do van hung ", count))
		if n := len(rows()); n != 1 {
			r.T.Errorf("%d rows match", n)
		}

		w = openDesk(r)
		w.Tap(question)
		expectOnly := func(shown, hidden string) {
			r.T.Helper()
			w.ExpectText(shown)
			w.ExpectNoText(hidden)
		}
		first := "Đỗ Khắc Tường"
		last := fmt.Sprint("Đỗ Văn Hưng ", count)
		const turns = count / 50

		expectOnly(first, last)
		tap(w, slices.Repeat([]string{"list.next"}, turns)...)
		expectOnly(last, first)
		w.CheckCurrentLayout("names")
		tap(w, slices.Repeat([]string{"list.before"}, turns)...)
		expectOnly(first, last)

		search(fmt.Sprint("do van hung ", count))
		expectOnly(last, first)
		tap(w, "vote.chair.table") // rebuilds the page
		expectOnly(last, first)

		search("không có ai")
		expectOnly(i18n.T("signin.no_name"), last)
	})
}
