package documents_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

func checkLayouts(w *apptest.Window, name string, open func()) {
	w.T.Helper()
	w.CheckLayouts(name, func() {
		w.GoToTab(agendascreen.TabAgenda)
		open()
	})
}

func TestLayoutsOfADocument(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		signed, _, _ := servertest.SignedPDF(r.T)
		attach(r, "Đề án.pdf", signed)
		r.Do(apptest.Secretary, meeting.RetitleDocument{Item: digitalPlanID, Document: "new", Title: apptest.LongestTitle})

		w := r.Open(apptest.Secretary)
		checkLayouts(w, "document", func() { w.PressCell(apptest.LongestTitle, 0) })
		checkLayouts(w, "turn", func() { w.TapInRowMenu(apptest.LongestTitle, i18n.T("desk.turn")) })
	})
}

// The item has a submission, a proposed name, a failed upload and one with warnings.
func TestLayoutsOfAnItemsNotices(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		r.Do(apptest.Secretary, askMember)
		submit(r, "first", "Tờ trình 12.TTr-STC.pdf")
		attachAnnex(r, "pl")

		w := r.OpenDesk(agendascreen.TabAgenda)
		w.Tap(digitalPlanItem)
		w.Drop(apptest.File{Name: string([]rune(apptest.LongestWord)[:100]) + ".pdf", Data: brokenFile.Data})
		uploadWithConversionWarnings(w)

		checkLayouts(w, "notices", func() { w.PressCell(digitalPlanItem, 0) })
		checkLayouts(w, "handin-ask", func() { w.TapInRowMenu(digitalPlanItem, i18n.T("approving.ask")) })
	})
}

func TestLayoutsOfAddingFiles(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		fillLibrary(r)
		r.Do(apptest.Secretary, meeting.ChangeItem{
			ID:      apptest.ReportItem,
			Type:    meeting.ItemReport,
			Details: meeting.ItemDetails{Title: apptest.LongestTitle},
		})
		files := append(manyFiles(4)[:20], numberedPDFs("Ghi âm %d.mp3", 6)...)

		w := r.Open(apptest.Secretary)
		checkLayouts(w, "files", func() { w.Drop(files...) })
		checkLayouts(w, "library-picker", func() { w.TapInRowMenu(digitalPlanItem, i18n.T("library.attach")) })
	})
}
