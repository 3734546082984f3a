package documents_test

import (
	"fmt"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// The titles of the items of draftMeeting, and of their documents.
const (
	reportItem      = "Báo cáo tình hình kinh tế - xã hội tháng 11"
	budgetItem      = "Dự toán ngân sách nhà nước năm 2027"
	restrictedItem  = "Công tác cán bộ"
	digitalPlanItem = "Đề án chuyển đổi số"

	report = "Báo cáo kinh tế - xã hội"
	budget = "Tờ trình về dự toán ngân sách năm 2027"
	annex  = "Phụ lục 1: Biểu thu, chi ngân sách"
)

const digitalPlanID meeting.ItemID = "i4"

// draftMeeting creates the sample meeting with a fourth item, which has no presenter and no document.
func draftMeeting(r *apptest.Room) {
	r.T.Helper()
	r.DraftMeeting()
	details := meeting.ItemDetails{Title: digitalPlanItem}
	r.Do(apptest.Secretary, meeting.AddItem{ID: digitalPlanID, Type: meeting.ItemDiscuss, Details: details})
}

func openAgenda(r *apptest.Room) *apptest.Window {
	r.T.Helper()
	return r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
}

// runOnDraft calls test with the agenda of draftMeeting, on a desktop computer. The first item is selected.
func runOnDraft(t *testing.T, test func(r *apptest.Room, w *apptest.Window)) {
	t.Helper()
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		test(r, openAgenda(r))
	})
}

// pdfs returns a file of one page for each name.
func pdfs(names ...string) (files []apptest.File) {
	for _, name := range names {
		files = append(files, apptest.File{Name: name, Data: servertest.PDF("Văn bản "+name, 1)})
	}
	return files
}

// numberedPDFs is like pdfs. format has a verb for the numbers from 1 to count.
func numberedPDFs(format string, count int) (files []apptest.File) {
	for n := 1; n <= count; n++ {
		files = append(files, pdfs(fmt.Sprintf(format, n))...)
	}
	return files
}

// addFiles chooses files for an item in the system's dialog, and returns their paths.
func addFiles(w *apptest.Window, item string, files ...apptest.File) []string {
	w.T.Helper()
	paths := w.Desktop.Choose(files...)
	w.PressCell(item, 0)
	w.Tap(i18n.T("desk.documents"))
	w.Tap(i18n.T("desk.add_documents"))
	return paths
}

// attach adds a file to the fourth item, with its name as the title.
func attach(r *apptest.Room, name string, data []byte) {
	r.T.Helper()
	hash := r.Upload(apptest.Secretary, name, data)
	r.Do(apptest.Secretary, meeting.AttachDocument{Item: digitalPlanID, Document: "new", Title: name, Hash: hash, Name: name})
}

// filesOf returns the file name of the latest version of each document of an item.
func filesOf(r *apptest.Room, item meeting.ItemID) (names []string) {
	for _, d := range r.State().Contents[item].Documents {
		names = append(names, d.LatestVersion().Name)
	}
	return names
}

func expectFiles(r *apptest.Room, item meeting.ItemID, names ...string) {
	r.T.Helper()
	apptest.ExpectEqual(r, "the files of "+string(item), filesOf(r, item), names)
}

func documentOf(r *apptest.Room, item meeting.ItemID, index int) meeting.Document {
	return r.State().Contents[item].Documents[index]
}
