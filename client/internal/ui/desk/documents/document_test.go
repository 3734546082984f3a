package documents_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestEveryEditOfADocumentCanBeUndone(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		title := func() string { return documentOf(r, apptest.BudgetItem, 0).Title }
		apptest.ExpectUndoable(w, title, "Tờ trình 13", func() {
			w.Tap(budget)
			w.Tap(i18n.T("desk.row_actions"))
			w.Tap(i18n.T("desk.rename"))
			w.Fill(i18n.T("desk.document_title"), "Tờ trình 13")
			w.Tap(i18n.T("common.done"))
		})

		files := func() []string { return filesOf(r, apptest.BudgetItem) }
		apptest.ExpectUndoable(w, files, []string{"d2.pdf", "d1.pdf"}, func() { w.TapInRowMenu(budget, i18n.T("common.down")) })
		apptest.ExpectUndoable(w, files, []string{"d2.pdf"}, func() {
			w.TapInRowMenu(budget, i18n.T("common.remove"))
			w.Tap(i18n.T("common.remove"))
		})
		apptest.ExpectUndoable(w, files, []string{"d2.pdf"}, func() {
			w.TapInRowMenu(budget, i18n.T("desk.move_document"))
			w.Tap(digitalPlanItem)
			expectFiles(r, digitalPlanID, "d1.pdf")
		})
		apptest.ExpectUndoable(w, files, []string{"d1.pdf", "d2.pdf", "a.pdf", "b.pdf"}, func() {
			addFiles(w, budgetItem, pdfs("a.pdf", "b.pdf")...)
		})
		apptest.ExpectUndoable(w, files, []string{"a.pdf", "d2.pdf"}, func() {
			w.Desktop.Choose(pdfs("a.pdf", "b.pdf")...)
			w.Tap(budget)
			w.Tap(i18n.T("desk.replace"))
		})
	})
}

func TestUndoCancelsAnUploadAndRedoStartsItAgain(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		r.Disconnect()
		addFiles(w, budgetItem, pdfs("a.pdf", "b.pdf")...)
		w.Desktop.Choose(pdfs("c.pdf")...)
		w.TapInRowMenu(budget, i18n.T("desk.replace"))

		w.Undo()
		w.Undo()
		r.Reconnect()
		expectFiles(r, apptest.BudgetItem, "d1.pdf", "d2.pdf")

		w.Redo()
		w.Redo()
		expectFiles(r, apptest.BudgetItem, "c.pdf", "d2.pdf", "a.pdf", "b.pdf")
	})
}

// Signed scans and notices can be added and removed later. The documents of the meeting itself cannot be changed.
func TestAddDocumentsToClosedMeeting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const notice = "Thông báo kết luận"
		r.OpenSitting()
		r.Do(apptest.Chair, meeting.Close{})
		w := openAgenda(r)
		addFiles(w, reportItem, pdfs(notice+".pdf")...)
		expectFiles(r, apptest.ReportItem, "d0.pdf", notice+".pdf")

		for row, key := range map[string]string{reportItem: "common.edit", report: "common.remove", notice: "desk.replace"} {
			if slices.Contains(w.RowMenu(row), i18n.T(key)) {
				r.T.Errorf("%q offers %s", row, key)
			}
		}

		w.TapInRowMenu(notice, i18n.T("common.remove"))
		w.Tap(i18n.T("common.remove"))
		expectFiles(r, apptest.ReportItem, "d0.pdf")
	})
}

func TestRotatePages(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		latest := func() string { return documentOf(r, apptest.BudgetItem, 0).LatestVersion().Hash }
		original := latest()

		w.TapInRowMenu(budget, i18n.T("desk.turn"))
		w.Fill(i18n.T("desk.turn_pages"), "99")
		w.Tap(i18n.T("desk.turn_do"))
		w.ExpectText(i18n.T("desk.turn_pages_bad", 8))

		w.Fill(i18n.T("desk.turn_pages"), "2-3")
		w.Tap(i18n.T("desk.turn_over"))
		r.Disconnect()
		w.Tap(i18n.T("desk.turn_do"))
		w.ExpectText(i18n.Refusal("network"))

		r.Reconnect()
		w.Tap(i18n.T("desk.turn_do"))
		file := apptest.Fetch(r, apptest.Secretary, protocol.GetDocument.At(apptest.MeetingID, string(apptest.BudgetItem), latest()))
		if !strings.HasSuffix(string(file.Data), "turned [2 3] 180") {
			r.T.Errorf("the new version is %q", file.Data)
		}

		w.Undo()
		apptest.ExpectEqual(r, "the file after undo", latest(), original)
	})
}

func TestOnlyAConvertedDocumentHasAnOriginal(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Stop()
		r.WithConverter = true
		r.Start()
		draftMeeting(r)
		original := apptest.File{Name: "Tờ trình.docx", Data: []byte("PK\x03\x04 Tờ trình")}
		attach(r, original.Name, original.Data)

		w := openAgenda(r)
		if slices.Contains(w.RowMenu(report), i18n.T("desk.original", "PDF")) {
			r.T.Error("an original is offered for a PDF")
		}

		w.TapInRowMenu(original.Name, i18n.T("desk.original", "DOCX"))
		apptest.ExpectEqual(r, "the saved files", w.Desktop.TakeSaved(), []apptest.File{original})
	})
}

func TestSignatureIsCalledValidOnlyIfItIsTrusted(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		file, authority, revocations := servertest.SignedPDF(r.T)
		attach(r, "Đề án.pdf", file)

		w := openAgenda(r)
		w.ExpectText(i18n.T("desk.signature_whole"))
		w.Tap("Đề án.pdf")
		tapSignature(w)
		w.ExpectText(i18n.T("signed.says_whole"), i18n.T("signed.offline"))

		apptest.Fetch(r, apptest.Secretary, protocol.AddSignatureTrust.With(protocol.File{Data: authority}))
		openAgenda(r).ExpectText(i18n.T("desk.signature_valid"))

		apptest.Amend(r, protocol.GetDocumentInfo, func(info *protocol.DocumentInfo) {
			for i := range info.Signatures {
				info.Signatures[i].State = protocol.SignatureChanged
			}
		})
		openAgenda(r).ExpectText(i18n.T("desk.signature_problem"))
		r.Intercept(protocol.GetDocumentInfo, nil)

		apptest.Fetch(r, apptest.Secretary, protocol.AddSignatureTrust.With(protocol.File{Data: revocations}))
		openAgenda(r).ExpectText(i18n.T("desk.signature_problem"))
	})
}

func tapSignature(w *apptest.Window) {
	w.T.Helper()
	texts := w.Texts()
	at := slices.IndexFunc(texts, func(s string) bool { return strings.Contains(s, servertest.SignerName) })
	if at < 0 {
		w.T.Fatalf("the signer is not among %q", texts)
	}
	w.Tap(texts[at])
}

func TestFailedLookupOfSignaturesIsNotRepeatedAtEachRedraw(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		r.Intercept(protocol.GetDocumentInfo, apptest.Reply(http.StatusInternalServerError, protocol.Problem{Code: "internal"}))
		w := openAgenda(r)

		r.TakeRequests()
		for range 3 {
			w.Shell.Redraw()
			r.Wait(0)
		}
		apptest.ExpectEqual(r, "the requests", r.TakeRequests(), nil)
	})
}

func TestDetailsShowRecognitionProgress(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		attach(r, "Bản quét.pdf", servertest.PDF(servertest.TitlePrefixNoText, 2))
		expectDetails := func(text string) {
			r.T.Helper()
			w := openAgenda(r)
			w.Tap("Bản quét.pdf")
			w.ExpectText(text)
		}
		expectDetails(i18n.N("desk.scans_unread", 2))

		// The recognizer of the test server takes no time.
		halfway := protocol.Recognition{Pending: []int{2}, Recognized: 1, Running: true}
		r.Intercept(protocol.GetRecognition, apptest.Reply(http.StatusOK, halfway))
		expectDetails(i18n.T("desk.recognizing", 1, 2))
		r.Intercept(protocol.GetRecognition, nil)

		r.Stop()
		r.WithOCR = true
		r.Start()
		expectDetails(i18n.T("desk.recognized"))
	})
}

// attachAnnex adds a document whose first page has the heading "Phụ lục 1".
func attachAnnex(r *apptest.Room, title string) {
	r.T.Helper()
	command := r.NewDocument(digitalPlanID, "pl", "Phụ lục", 1)
	command.Title = title
	r.Do(apptest.Secretary, command)
}

func TestNameIsProposedOnlyForADocumentNamedAfterItsFile(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		attachAnnex(r, "Danh mục công trình")
		attach(r, "Khác.pdf", servertest.PDF("Không có tiêu đề", 1))
		w := openAgenda(r)
		w.Tap(digitalPlanItem)
		w.ExpectNoText(i18n.T("desk.proposed_name"))

		r.Do(apptest.Secretary, meeting.RetitleDocument{Item: digitalPlanID, Document: "pl", Title: "pl"})
		w.ExpectText(i18n.T("desk.proposed_instead", "pl"))
		w.Tap(i18n.T("desk.proposed_accept"))

		document := documentOf(r, digitalPlanID, 0)
		apptest.ExpectEqual(r, "the title", document.Title, "Phụ lục 1")
		apptest.ExpectEqual(r, "the kind", document.Kind, "Phụ lục")
	})
}
