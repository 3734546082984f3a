package minutesscreen_test

import (
	"testing"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// tap taps the controls whose labels have these translation keys, in order.
func tap(w *apptest.Window, keys ...string) {
	w.T.Helper()
	for _, key := range keys {
		w.Tap(i18n.T(key))
	}
}

const (
	item             = apptest.BudgetItem
	sampleConclusion = "Thống nhất nội dung Tờ trình về dự toán ngân sách năm 2027.\n" +
		"Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến, hoàn thiện hồ sơ trước ngày 10/12/2026."
	// invalidText is not UTF-8, so the device refuses every command that has it.
	invalidText = "Đồng ý \xff"
)

var conclusionPage = route.Conclusion{Meeting: apptest.MeetingID, Item: item}

func expectConclusion(r *apptest.Room, id meeting.ItemID, want string) {
	r.T.Helper()
	if got, _ := r.State().Contents[id].Conclusion(); got.Text != want {
		r.T.Errorf("the conclusion of %s is %q, want %q", id, got.Text, want)
	}
}

func expectFieldText(w *apptest.Window, field *input.TextField, want string) {
	w.T.Helper()
	if got := field.Text(); got != want {
		w.T.Fatalf("the field has %q, want %q", got, want)
	}
}

// conclusionField returns the last field of the editor or the tab.
func conclusionField(w *apptest.Window) *input.TextField {
	fields := apptest.FindAll[*input.TextField](w)
	return fields[len(fields)-1]
}

// holdDebateAndVote lets the Reporter speak and announces a vote. It returns the result's sentence.
func holdDebateAndVote(r *apptest.Room) string {
	r.T.Helper()
	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua dự toán"
	r.Do(apptest.Chair,
		meeting.GiveFloor{Item: item, To: apptest.Reporter},
		meeting.EndSpeech{Item: item, Person: apptest.Reporter},
		meeting.PrepareVote{Item: item, Vote: "v1", Plan: plan},
		meeting.EnterManualTally{Item: item, Vote: "v1", Tally: poll.ManualTally{Counts: []int{3, 1, 0}, Cast: 4, Chairman: -1}},
		meeting.AnnounceVote{Item: item, Vote: "v1"},
	)

	vote, _ := r.State().Contents[item].FindVote("v1")
	return vote.VerdictSentence(vote.Result).Render(i18n.T)
}

// A tap on a vote or a speaker inserts its text at the cursor. The draft survives a restart, another user's edit and a refusal.
func TestConclusionEditorInsertsSnippetsAndKeepsItsDraft(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		result := holdDebateAndVote(r)
		w := r.Open(apptest.Secretary)
		w.Go(conclusionPage)

		typeText(w, "Thống nhất.") // the field has the focus
		w.Tap(result)
		typeText(w, " Giao ")
		w.Tap("Lê Thu Hà")
		want := "Thống nhất.\n" + i18n.T("conclusion.vote", "Thông qua dự toán", result) + " Giao Lê Thu Hà, Giám đốc Sở Tài chính"
		expectFieldText(w, conclusionField(w), want)

		r.Do(apptest.Chair, meeting.RecordConclusion{Item: item, Text: "Của người khác"})
		warning := i18n.T("conclusion.newer", "Đỗ Khắc Tường", "08:00")
		w.ExpectText(warning)
		expectFieldText(w, conclusionField(w), want)

		w.Restart()
		w.Go(conclusionPage)
		tap(w, "conclusion.go_on")
		w.ExpectText(warning)
		expectFieldText(w, conclusionField(w), want)

		conclusionField(w).SetText(invalidText)
		tap(w, "conclusion.record")
		expectFieldText(w, conclusionField(w), invalidText)

		conclusionField(w).SetText(want)
		tap(w, "conclusion.record")
		expectConclusion(r, item, "Của người khác\n"+want)
		w.ExpectText(i18n.T("conclusion.open"), i18n.T("conclusion.mend"))
		w.ExpectNoText(i18n.T("conclusion.go_on"))

		w.CheckLayouts("conclusion-write", func() {
			w.Go(conclusionPage)
			tap(w, "conclusion.mend")
		})
	})
}

func TestChairProjectsAndApprovesOnlyTheTextThatWasShown(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: item, Text: "Thống nhất nội dung Tờ trình 112."})
		w := r.Open(apptest.Chair)
		w.Go(conclusionPage)

		for _, step := range []struct {
			key  string
			want meeting.ProjectorView
		}{{"conclusion.show", meeting.ProjectorConclusion}, {"conclusion.hide", meeting.ProjectorAuto}} {
			tap(w, step.key)
			if got := r.State().ProjectorView; got != step.want {
				r.T.Errorf("the projector shows %q, want %q", got, step.want)
			}
		}

		r.Must(r.Execute(apptest.MeetingID, apptest.Secretary, meeting.RecordConclusion{Item: item, Text: sampleConclusion}))
		w.Wait(widget.DoubleTapGuardDelay / 2)
		tap(w, "conclusion.approve")
		w.ExpectText(i18n.T("conclusion.open"))

		tap(w, "conclusion.approve")
		w.ExpectText(i18n.T("conclusion.approved"), i18n.T("conclusion.earlier"), "Tờ trình 112")
		w.CheckLayouts("conclusion-approved", func() { w.Go(conclusionPage) })
		if got, revision := r.State().Contents[item].Conclusion(); revision != 2 || got.ApprovedBy != apptest.Chair {
			r.T.Errorf("revision %d is approved by %q", revision, got.ApprovedBy)
		}
	})
}

func TestMemberReadsTheConclusion(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: item, Text: sampleConclusion})
		w := r.Open(apptest.Member)
		w.ExpectText(i18n.T("conclusion.open")) // the agenda marks a draft

		tap(w, "conclusion.title")
		w.ExpectText("hoàn thiện hồ sơ trước ngày 10/12/2026.")
		w.ExpectNoText(i18n.T("conclusion.mend"), i18n.T("conclusion.approve"))
	})
}

func TestConclusionLayouts(t *testing.T) {
	uitest.RequireScreenshots(t)
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: item, Text: sampleConclusion})

		w := r.Open(apptest.Chair)
		w.CheckLayouts("conclusion", func() { w.Go(conclusionPage) })
		w.ExpectSnapshot("conclusion")

		w.Restart(apptest.Phone, apptest.LargeText)
		w.Go(conclusionPage)
		w.ExpectSnapshot("conclusion-200")
	})
}
