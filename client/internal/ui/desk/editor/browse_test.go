package editor

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
)

func TestBuiltInFileBrowser(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.options.FilePicker.Chooser = desktest.FakeFileDialogWithBrowser{}
		b.TapCard("Đề án chuyển đổi số")
		addDocuments(b, "desk.add_documents")
		synctest.Wait()
		b.PressCell("Kỳ họp tháng 11", 0)
		synctest.Wait()
		b.PressCell("1. Tờ trình về dự toán ngân sách năm 2027.pdf", 0)
		b.PressCell("3. Tờ trình về dự toán ngân sách năm 2027.pdf", 0)
		time.Sleep(time.Second)                                         // not a double click
		b.PressCell("3. Tờ trình về dự toán ngân sách năm 2027.pdf", 0) // deselect it again
		b.PressCell("4. Tờ trình về dự toán ngân sách năm 2027.pdf", 0)
		b.PressButton(i18n.N("desk.files_send", 2))
		b.AssertCalls() // the first name points to another item, so the user reviews the assignment
		b.PressButton(i18n.N("desk.files_send", 2))
		b.AssertCalls(
			"attach 1. Tờ trình về dự toán ngân sách năm 2027.pdf to i1",
			"attach 4. Tờ trình về dự toán ngân sách năm 2027.pdf to i4",
		)

		// The file chooser reopens in the folder that was used last. If a folder cannot be read, the chooser shows an
		// error, and the user can still go to other folders.
		addDocuments(b, "desk.add_documents")
		synctest.Wait()
		b.PressButton("USB")
		synctest.Wait()
		if !b.ShowsText(i18n.T("files.failed")) {
			t.Error("no error for an unreadable folder")
		}

		b.PressCell(i18n.T("files.up"), 0)
		synctest.Wait()
		if !b.ShowsText("Giấy mời.pdf") {
			t.Error("the parent folder is not listed")
		}
	})
}

func TestBrowseReportsFilesOverTheLimit(t *testing.T) {
	for _, button := range []string{"desk.add_documents", "desk.add_folder"} {
		suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
			b.UI.options.FilePicker.Chooser = desktest.FakeFileDialogWithBrowser{}
			b.UI.options.FilePicker.LastFolder = "/many"
			b.TapCard("Đề án chuyển đổi số")
			addDocuments(b, button)
			synctest.Wait()
			if button == "desk.add_documents" {
				b.PressButton(i18n.T("files.all"))
			}

			b.PressButton(i18n.N("desk.files_send", filepicker.MaxFiles))
			if !b.ShowsText(i18n.T("desk.files_over", i18n.FormatNumber(filepicker.MaxFiles), "3")) {
				t.Errorf("%s: no notice about the files left out", button)
			}
		})
	}
}
