package documents_test

import (
	"io"
	"net/http"
	"os"
	"slices"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

var brokenFile = apptest.File{Name: "Hỏng.pdf", Data: []byte("%PDF-test no pages")}

// unplug makes files unreadable, as if their USB stick was removed, until plugIn is called.
func unplug(r *apptest.Room, paths ...string) (plugIn func()) {
	r.T.Helper()
	for _, path := range paths {
		r.Must(os.Rename(path, path+".away"))
	}

	return func() {
		for _, path := range paths {
			r.Must(os.Rename(path+".away", path))
		}
	}
}

// totalRow returns the row for all uploads, which is among the notices and so drawn last.
func totalRow(w *apptest.Window) *widget.ProgressRow {
	rows := apptest.FindAll[*widget.ProgressRow](w)
	return rows[len(rows)-1]
}

func TestOnlyAnUploadThatMaySucceedCanBeRetried(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		addFiles(w, digitalPlanItem, brokenFile)
		w.ExpectText(i18n.Refusal("pdf_broken"))
		w.ExpectNoText(i18n.T("common.retry"), i18n.N("desk.did_documents", 1))
		w.Tap(i18n.T("desk.dismiss_file"))
		w.ExpectNoText(brokenFile.Name)

		r.Disconnect()
		plugIn := unplug(r, addFiles(w, digitalPlanItem, pdfs("Đề án.pdf")...)...)
		r.Reconnect()
		w.ExpectText(i18n.T("desk.upload_failed"))

		plugIn()
		w.Tap(i18n.T("common.retry"))
		expectFiles(r, digitalPlanID, "Đề án.pdf")
	})
}

// Rebuilding the row would lose a press on its button.
func TestUploadProgressReusesRow(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		r.Intercept(protocol.Upload, func(_ http.ResponseWriter, request *http.Request) { // a slow conversion
			_, _ = io.Copy(io.Discard, request.Body)
			<-request.Context().Done()
		})

		r.Disconnect()
		addFiles(w, digitalPlanItem, pdfs("Đề án.pdf")...)
		w.ExpectText(i18n.T("desk.upload_waits"))
		before := totalRow(w)

		r.Reconnect()
		w.ExpectText(i18n.T("desk.reading_file"))
		if totalRow(w) != before {
			r.T.Error("the row was rebuilt")
		}

		w.Tap(i18n.T("common.cancel"))
		w.ExpectNoText("Đề án.pdf")
	})
}

func TestAddedNoticeWaitsForSlowUploads(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		added := i18n.N("desk.did_documents", 2)
		r.Disconnect()
		addFiles(w, digitalPlanItem, pdfs("a.pdf", "b.pdf")...)
		r.Wait(3 * pane.NoticeDuration)
		w.ExpectText(i18n.T("desk.adding_documents"))
		w.ExpectNoText(added, i18n.T("desk.all_title")) // two files need no total

		r.Reconnect()
		w.ExpectText(added)
	})
}

// One row covers all files that are uploaded together, and stays until no uploads remain.
func TestCombinedUploadProgress(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		r.Disconnect()
		paths := addFiles(w, digitalPlanItem, append(pdfs("a.pdf", "b.pdf", "c.pdf"), brokenFile)...)
		w.ExpectText(i18n.T("desk.all_files", 0, 4))

		plugIn := unplug(r, paths[1], paths[2])
		r.Reconnect()
		w.ExpectText(i18n.T("desk.all_files_failed", 1, 4, 3))

		plugIn()
		r.Disconnect()
		w.Act(totalRow(w).OnRetry)
		w.ExpectText(i18n.T("desk.all_files", 1, 4), i18n.Refusal("pdf_broken"))

		w.Act(totalRow(w).OnCancel)
		w.Tap(i18n.T("desk.cancel_all"))
		w.ExpectText(brokenFile.Name)
		w.ExpectNoText("b.pdf", "c.pdf", i18n.T("desk.all_title"))

		r.Reconnect()
		expectFiles(r, digitalPlanID, "a.pdf")
	})
}

func TestManyUploadsOfAnItemAreListedInPartWithTheFailedOnes(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		r.Disconnect()
		paths := addFiles(w, restrictedItem, slices.Concat(numberedPDFs("a%d.pdf", 5), []apptest.File{brokenFile})...)
		plugIn := unplug(r, paths[:5]...)
		r.Reconnect()

		plugIn()
		r.Disconnect()
		w.Act(totalRow(w).OnRetry) // the failed file now follows waiting ones
		addFiles(w, restrictedItem, numberedPDFs("b%d.pdf", 494)...)

		apptest.ExpectEqual(r, "the rows, with the total", len(apptest.FindAll[*widget.ProgressRow](w)), 21)
		w.ExpectText(i18n.T("desk.more_files", "480"))
		texts := w.Texts()
		if failed := slices.Index(texts, brokenFile.Name); failed < 0 || failed > slices.Index(texts, "a1.pdf") {
			r.T.Errorf("the failed upload is not listed first: %q", texts)
		}
	})
}

func TestWarningOfMissingGlyphsStaysUntilClosed(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(digitalPlanItem)
		w.Drop(apptest.File{Name: "Đề án.pdf", Data: servertest.PDF(servertest.TitlePrefixMissingGlyphs, 1)})
		r.Wait(2 * pane.NoticeDuration)
		w.ExpectText(i18n.T("desk.lacks_letters"))
		w.ExpectNoText(i18n.T("desk.adding_documents"), i18n.N("desk.lacking_uploads", 1))

		w.Tap(i18n.T("common.close"))
		w.ExpectNoText(i18n.T("desk.lacks_letters"))
		expectFiles(r, digitalPlanID, "Đề án.pdf")
	})
}

// uploadWithConversionWarnings adds a workbook to the fourth item, and answers as a server with LibreOffice may.
func uploadWithConversionWarnings(w *apptest.Window) {
	w.T.Helper()
	data := servertest.PDF("Dự toán", 12)
	w.Intercept(protocol.Upload, apptest.Reply(http.StatusOK, protocol.UploadResponse{
		Hash:                w.Upload(apptest.Secretary, "Dự toán.pdf", data),
		Name:                "Dự toán.xls",
		Pages:               12,
		Bytes:               int64(len(data)),
		SubstitutedFonts:    []string{"Tahoma", ".VnAristote"},
		LegacyTextConverted: true,
		MissingTextCount:    9,
		MissingText: []protocol.MissingText{
			{Place: "cell", Ref: "Thu!L4", Words: "999.888"},
			{Place: "paragraph", Start: "Điều 2. Xã không thu", Words: "không"},
		},
	}))

	w.Tap(digitalPlanItem)
	w.Drop(apptest.File{Name: "Dự toán.xls", Data: data})
}

func TestConversionWarningsNameThePlaces(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		w := r.OpenDesk(agendascreen.TabAgenda)
		uploadWithConversionWarnings(w)

		missing := i18n.T("desk.missing_text") +
			"\n• " + i18n.T("desk.missing_text_in_cell", "Thu!L4", "999.888") +
			"\n• " + i18n.T("desk.missing_text_in_paragraph", "Điều 2. Xã không thu", "không") +
			"\n• " + i18n.T("desk.missing_text_more", "7")
		w.ExpectText(missing, i18n.T("desk.legacy_text_converted"), i18n.T("desk.fonts_replaced", "12", "Tahoma, .VnAristote"))
		w.ExpectSnapshot("conversion-warnings")
	})
}

func TestSecrecyStampInAnotherItemIsAnnouncedOnce(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		r.Disconnect()
		w.Tap(digitalPlanItem)
		w.Drop(apptest.File{Name: "Đề án.pdf", Data: servertest.PDF(servertest.TitleSecretStamp, 1)})
		w.Tap(reportItem)

		r.Reconnect()
		w.ExpectText(i18n.T("handling.stamp"))
		w.Tap(i18n.T("common.close"))
		w.Tap(budgetItem)
		w.ExpectNoText(i18n.T("handling.stamp"))
	})
}
