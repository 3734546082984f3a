package documents_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// matchingFiles have names that match the items 1, 2 and 4.
var matchingFiles = pdfs("1. Báo cáo KTXH tháng 11.pdf", "02_Phụ lục 1 Thu ngân sách.pdf", "De an chuyen doi so.pdf")

const itemColumn = 1

func assign(w *apptest.Window, file, item string) {
	w.T.Helper()
	w.PressCell(file, itemColumn)
	w.Tap(item)
}

// openWithoutSelection opens the agenda in a window that is too narrow to show a selected item, which dropped files would go to.
func openWithoutSelection(r *apptest.Room) *apptest.Window {
	r.T.Helper()
	return r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse, apptest.Portrait)
}

func TestDroppedFileGoesToTheItemThatIsShown(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		w.Tap(digitalPlanItem)
		w.Drop(pdfs("Bảng.dwg", "Tờ trình.PDF")...)
		expectFiles(r, digitalPlanID, "Tờ trình.PDF")
		w.ExpectText(i18n.T("desk.unsupported_drop") + ": Bảng.dwg")

		w.ShowTab(agendascreen.TabPeople)
		w.Drop(pdfs("Danh sách.pdf")...)
		expectFiles(r, digitalPlanID, "Tờ trình.PDF")

		w = r.OpenDesk(agendascreen.TabAgenda, apptest.Phone)
		w.Drop(pdfs("2. Bao cao.pdf", "Bảng.dwg", "Khác.pdf")...)
		apptest.ExpectEqual(r, "the events before the review", r.TakeEvents(), nil)
		w.Tap(i18n.N("desk.files_send", 1)) // the other file matches no item
		expectFiles(r, apptest.BudgetItem, "d1.pdf", "d2.pdf", "2. Bao cao.pdf")
	})
}

func TestDropNeedsAnItemThatTakesDocuments(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.Do(apptest.Secretary, meeting.Create{Description: meeting.Description{Title: "Hội ý"}})
		w := openAgenda(r)
		w.Drop(pdfs("Báo cáo.pdf")...)
		w.ExpectText(i18n.T("desk.drop_needs_item"))

		item := meeting.AddItem{ID: apptest.ReportItem, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: reportItem}}
		r.Do(apptest.Secretary, item, meeting.Discard{Reason: "Lập trùng"})
		w.Drop(pdfs("Báo cáo.pdf")...)
		w.ExpectNoText("Báo cáo.pdf")
		expectFiles(r, apptest.ReportItem)
	})
}

func zipOf(r *apptest.Room, files []apptest.File) apptest.File {
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for _, f := range files {
		entry, err := archive.Create(f.Name)
		r.Must(err)
		_, err = entry.Write(f.Data)
		r.Must(err)
	}
	r.Must(archive.Close())

	return apptest.File{Name: "Tài liệu.zip", Data: data.Bytes()}
}

func TestDroppedArchiveIsUploadedInAgendaOrder(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		archive := zipOf(r, pdfs("4. Bao cao.pdf", "2/Phụ lục.pdf", "ghi âm.mp3"))
		w.Drop(archive)
		w.ExpectText(i18n.T("desk.unsupported_drop") + ": ghi âm.mp3")
		w.Tap(i18n.N("desk.files_send", 2))
		expectFiles(r, apptest.BudgetItem, "d1.pdf", "d2.pdf", "Phụ lục.pdf")
		expectFiles(r, digitalPlanID, "4. Bao cao.pdf")

		uploads := slices.DeleteFunc(r.TakeRequests(), func(s string) bool { return !strings.HasPrefix(s, "POST /v1/documents") })
		if len(uploads) != 2 || !strings.Contains(uploads[1], "Bao") {
			r.T.Errorf("the uploads are %q", uploads)
		}

		w.Tap(restrictedItem)
		w.Drop(archive)
		w.Tap(i18n.N("desk.files_send", 2))
		expectFiles(r, apptest.RestrictedItem, "4. Bao cao.pdf", "Phụ lục.pdf")
	})
}

func TestChosenFilesAreReviewedUnlessTheItemIsCertain(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		addFiles(w, budgetItem, pdfs("Thuyết minh.pdf", "Biểu mẫu.pdf")...)
		expectFiles(r, apptest.BudgetItem, "d1.pdf", "d2.pdf", "Thuyết minh.pdf", "Biểu mẫu.pdf")

		numbered := pdfs("1. Tờ trình.pdf", "4. Tờ trình.pdf")
		addFiles(w, restrictedItem, numbered...)
		expectFiles(r, apptest.RestrictedItem, "1. Tờ trình.pdf", "4. Tờ trình.pdf")

		addFiles(w, digitalPlanItem, numbered...) // the first name points to another item
		expectFiles(r, digitalPlanID)
		w.Tap(i18n.N("desk.files_send", 2))
		expectFiles(r, apptest.ReportItem, "d0.pdf", "1. Tờ trình.pdf")
		expectFiles(r, digitalPlanID, "4. Tờ trình.pdf")

		r.Do(apptest.Secretary, meeting.AddItem{ID: "opening", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Khai mạc"}})
		addFiles(w, "Khai mạc", pdfs("Báo cáo.pdf")...)
		w.ExpectText(i18n.T("desk.files_sort"))
	})
}

// A file that has the name of an existing document becomes a new version of that document.
func TestFilesAreAssignedOrSkippedBeforeTheUpload(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		files := slices.Concat(matchingFiles, pdfs("d0.pdf", "scan0001.pdf"))
		w.Drop(files...)
		w.ExpectSnapshot("files")
		w.Tap(i18n.T("common.cancel"))
		apptest.ExpectEqual(r, "the events", r.TakeEvents(), nil)

		w.Drop(files...)
		assign(w, "scan0001.pdf", "3. "+restrictedItem)
		assign(w, "De an chuyen doi so.pdf", i18n.T("desk.file_none"))
		w.Tap(i18n.N("desk.files_send", 4))
		w.ExpectNoText(i18n.T("desk.files_sort"))

		expectFiles(r, apptest.ReportItem, "d0.pdf", "1. Báo cáo KTXH tháng 11.pdf")
		expectFiles(r, apptest.BudgetItem, "d1.pdf", "d2.pdf", "02_Phụ lục 1 Thu ngân sách.pdf")
		expectFiles(r, apptest.RestrictedItem, "scan0001.pdf")
		expectFiles(r, digitalPlanID)
		apptest.ExpectEqual(r, "the version of the report", documentOf(r, apptest.ReportItem, 0).LatestVersion().Number, 2)
	})
}

func TestAssignFilesByKeyboardAndTogether(t *testing.T) {
	uitest.RequireDesktop(t)
	apptest.Run(t, func(r *apptest.Room) {
		draftMeeting(r)
		w := openWithoutSelection(r)
		w.Drop(pdfs("a.pdf", "b.pdf", "c.pdf", "d.pdf")...)

		files, row := w.TableRow("b.pdf")
		w.Canvas.Focus(files)
		files.SetCursor(row.ID)
		for _, key := range []fyne.KeyName{fyne.KeyRight, fyne.KeyReturn, fyne.KeyDown, fyne.KeyReturn} {
			w.PressKey(key)
		}
		if w.Canvas.Focused() != fyne.Focusable(files) {
			r.T.Errorf("the focus is on %T", w.Canvas.Focused())
		}

		w.TickRows("a.pdf", "c.pdf")
		assign(w, "c.pdf", "4. "+digitalPlanItem)
		w.Tap(i18n.N("desk.files_send", 3))
		expectFiles(r, apptest.ReportItem, "d0.pdf", "b.pdf")
		expectFiles(r, digitalPlanID, "a.pdf", "c.pdf")
	})
}

// When no file needs review any more, the page lists all files again.
func TestManuallyAssignedFileNeedsNoReview(t *testing.T) {
	runOnDraft(t, func(r *apptest.Room, w *apptest.Window) {
		scans := pdfs("scan.pdf", "scan.pdf")
		scans[1].Data = append(scans[1].Data, '2')
		w.Drop(slices.Concat(matchingFiles, pdfs("2. Thuyết minh.pdf"), scans)...)

		list := apptest.FindAll[*table.Table](w)[0]
		w.Tap(i18n.T("desk.files_odd", "2"))
		for _, left := range []int{1, 6} {
			assign(w, "scan.pdf", "3. "+restrictedItem)
			apptest.ExpectEqual(r, "the number of rows", len(list.Rows()), left)
		}

		w.Tap(i18n.N("desk.files_send", 6))
		expectFiles(r, apptest.RestrictedItem, "scan.pdf", "scan.pdf")
	})
}

// manyFiles returns 500 files for an agenda of that many items, and 40 of an unsupported type. 50 files match no item, and 50 repeat
// the name of an earlier file. One of those also has its size. Some names have no spaces.
func manyFiles(items int) (files []apptest.File) {
	for n := range 500 {
		name := fmt.Sprintf("%d. Tờ trình số %d.pdf", n%items+1, n)
		switch n % 10 {
		case 3:
			name = fmt.Sprintf("scan%04d.pdf", n)
		case 5:
			name = fmt.Sprintf("%d_%s%d.PDF", n%items+1, strings.Repeat("Phu_luc_kem_theo_bao_cao_", 6), n)
		case 7:
			name = files[n-1].Name
		}
		files = append(files, apptest.File{Name: name, Data: make([]byte, 1+n%10)})
	}
	files[17] = files[16]

	return append(files, numberedPDFs("Ghi âm %d.mp3", 40)...)
}

func TestManyFilesAtOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const items = 200
		draftMeeting(r)
		for n := len(r.State().Agenda) + 1; n <= items; n++ {
			details := meeting.ItemDetails{Title: fmt.Sprint(n, " ", apptest.LongestTitle)}
			r.Do(apptest.Secretary, meeting.AddItem{ID: meeting.ItemID(fmt.Sprint("i", n)), Type: meeting.ItemDiscuss, Details: details})
		}

		w := openWithoutSelection(r)
		r.Disconnect() // so that the files stay in the queue
		w.Drop(manyFiles(items)...)

		rejected := "Ghi âm 1.mp3, Ghi âm 2.mp3, Ghi âm 3.mp3, Ghi âm 4.mp3, Ghi âm 5.mp3, " + i18n.T("desk.files_others", "35")
		w.ExpectText(i18n.T("desk.unsupported_drop") + ": " + rejected)

		list := apptest.FindAll[*table.Table](w)[0]
		for _, width := range []float32{320, 1280} {
			w.Resize(width, 800)
			if rendered := len(test.WidgetRenderer(list).Objects()); len(list.Rows()) != 500 || rendered > 60 {
				r.T.Errorf("%v wide: %d of %d rows are rendered", width, rendered, len(list.Rows()))
			}
			if cut := uitest.HorizontalOverflows(w.Canvas); len(cut) > 0 {
				r.T.Errorf("%v wide: cut off: %q", width, cut[:min(len(cut), 3)])
			}
		}

		w.Tap(i18n.T("desk.files_odd", "100"))
		apptest.ExpectEqual(r, "the number of files to review", len(list.Rows()), 100)

		w.Tap(i18n.N("desk.files_send", 449))
		w.ExpectText(i18n.T("desk.all_files", 0, 449))
		if n := len(apptest.FindAll[*widget.ProgressRow](w)); n > 21 {
			r.T.Errorf("%d uploads are rendered", n)
		}
	})
}

func TestFilesOverTheLimitAreCounted(t *testing.T) {
	runOnDraft(t, func(_ *apptest.Room, w *apptest.Window) {
		w.Drop(numberedPDFs("scan%d.pdf", filepicker.MaxFiles+3)...)
		w.ExpectText(i18n.T("desk.files_over", i18n.FormatNumber(filepicker.MaxFiles), "3"))
	})
}
