package homescreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

const budgetTitle = "Dự toán ngân sách nhà nước năm 2027"

func requestSubmission(r *apptest.Room) {
	r.DraftMeeting()
	r.Do(apptest.Secretary, meeting.RequestSubmission{Item: apptest.BudgetItem, From: apptest.Reporter, Due: "2026-11-20"})
}

func submittedNames(r *apptest.Room) (names []string) {
	for _, s := range r.State().Secretariat[apptest.BudgetItem].Submissions {
		if s.State == secretariat.Submitted {
			names = append(names, s.Name)
		}
	}
	return names
}

func pdf(name string) apptest.File { return apptest.File{Name: name, Data: servertest.PDF(name, 2)} }

func TestSubmitReadAndWithdrawFiles(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		requestSubmission(r)
		w := r.Open(apptest.Reporter)
		tapOnlyRow(w, "Nộp tài liệu: "+budgetTitle)
		w.Desktop.Choose(pdf("Đề án.pdf"), pdf("Phụ lục.pdf"))
		w.Tap(i18n.T("submission.do"))
		if got := submittedNames(r); len(got) != 2 {
			r.T.Fatalf("submitted %q", got)
		}
		expectEmptyInbox(w)

		w.OpenPlace(shell.PlaceMeetings)
		w.Tap(i18n.T("submission.title"))
		w.Tap(budgetTitle)
		w.Tap(i18n.T("submission.take_back"))
		left := submittedNames(r)
		if len(left) != 1 {
			r.T.Fatalf("after a withdrawal: %q", left)
		}

		w.Tap(i18n.T("submission.read"))
		expectPage(w, left[0])
		w.LowerResolution()
		w.CheckCurrentLayout("handin-read")
	})
}

func TestLateSubmissionWithAReturnedFileAndAnUpload(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		requestSubmission(r)
		hash := r.Upload(apptest.Reporter, "Đề án.pdf", servertest.PDF("Đề án", 2))
		r.Do(apptest.Reporter, meeting.Submit{Item: apptest.BudgetItem, Submission: "s", Hash: hash, Name: "Đề án.pdf"})
		r.Do(apptest.Secretary,
			meeting.ReturnSubmission{Item: apptest.BudgetItem, Submission: "s", Text: "Thiếu phụ lục về nguồn vốn"},
		)

		w := r.Open(apptest.Reporter)
		open := func() { tapRow(w, i18n.T("inbox.submit_documents")) }
		open()
		w.ExpectSnapshot("handin-vi")

		w.Desktop.Choose(apptest.File{Name: "Đề án đã sửa.pdf", Data: []byte("not a PDF")}) // its upload stays, with an error
		w.Tap(i18n.T("submission.do"))
		w.CheckLayouts("handin", open)
		w.ExpectText("Đề án đã sửa.pdf")
	})
}

func TestUploadInProgressIsNotClipped(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		requestSubmission(r)
		w := r.Open(apptest.Reporter)
		tapRow(w, i18n.T("inbox.submit_documents"))

		r.Stall()
		w.Desktop.Choose(pdf("Đề án.pdf"))
		w.Tap(i18n.T("submission.do"))
		w.ExpectText("Đề án.pdf")
		w.CheckCurrentLayout("handin-sending")
	})
}
