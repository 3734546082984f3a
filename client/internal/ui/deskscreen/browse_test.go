package deskscreen

import (
	"fmt"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
)

// fakeBrowser is a FileBrowser with a few folders.
type fakeBrowser struct{}

func (fakeBrowser) Roots() []Folder {
	return []Folder{{i18n.T("files.downloads"), "/tai"}, {i18n.T("files.documents"), "/tai/lieu"}, {"USB", "/usb"}}
}

func (fakeBrowser) List(folder string) (Listing, error) {
	l := Listing{Path: folder}
	switch folder {
	case "/tai":
		l.Folders = []Folder{{"Kỳ họp tháng 11", "/tai/lieu"}}
		l.Files = []FileEntry{{admin.File{Name: "Giấy mời.pdf", Size: 120_000}, meetingStart}}
	case "/tai/lieu":
		l.Parent = "/tai"
		for n := range 4 {
			l.Files = append(l.Files, FileEntry{admin.File{Name: fmt.Sprintf("%d. Tờ trình về dự toán ngân sách năm 2027.pdf", n+1), Size: 4_200_000}, meetingStart.Add(time.Duration(n) * time.Hour)})
		}
	case "/many":
		for n := range maxFiles + 3 {
			l.Files = append(l.Files, FileEntry{admin.File{Name: fmt.Sprintf("%d.pdf", n), Size: 1}, meetingStart})
		}
	default:
		return l, os.ErrPermission
	}
	return l, nil
}

// fakeFilesWithBrowser is a fakeFiles that uses the built-in file chooser.
type fakeFilesWithBrowser struct{ fakeFiles }

func (fakeFilesWithBrowser) Browser() FileBrowser { return fakeBrowser{} }

func TestBrowse(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.files = fakeFilesWithBrowser{}
		b.tapCard("Đề án chuyển đổi số")
		b.press(i18n.T("desk.add_documents"))
		synctest.Wait()
		b.tapCard("Kỳ họp tháng 11")
		synctest.Wait()
		b.tapCard("1. Tờ trình về dự toán ngân sách năm 2027.pdf")
		b.tapCard("3. Tờ trình về dự toán ngân sách năm 2027.pdf")
		b.tapCard("3. Tờ trình về dự toán ngân sách năm 2027.pdf") // deselect it again
		b.tapCard("4. Tờ trình về dự toán ngân sách năm 2027.pdf")
		b.press(i18n.N("desk.files_send", 2))
		b.wantCalls("attach 1. Tờ trình về dự toán ngân sách năm 2027.pdf to i4", "attach 4. Tờ trình về dự toán ngân sách năm 2027.pdf to i4")
		// The chooser reopens in the last folder. An unreadable folder shows an error, and navigation still works.
		b.press(i18n.T("desk.add_documents"))
		synctest.Wait()
		b.press("USB")
		synctest.Wait()
		if !b.showsText(i18n.T("files.failed")) {
			t.Error("a folder that cannot be read is not told")
		}
		b.tapCard(i18n.T("files.up"))
		synctest.Wait()
		if !b.showsText("Giấy mời.pdf") {
			t.Error("the way up leads nowhere")
		}
	})
}

func TestBrowseReportsFilesOverTheLimit(t *testing.T) {
	for _, button := range []string{"desk.add_documents", "desk.add_folder"} {
		withDesk(t, "m", draftView(), func(b harness) {
			b.s.files, b.s.lastFolder = fakeFilesWithBrowser{}, "/many"
			b.tapCard("Đề án chuyển đổi số")
			b.press(i18n.T(button))
			synctest.Wait()
			if button == "desk.add_documents" {
				b.press(i18n.T("files.all"))
			}
			b.press(i18n.N("desk.files_send", maxFiles))
			if !b.showsText(i18n.T("desk.files_over", i18n.Number(maxFiles), "3")) {
				t.Errorf("%s: no notice about the files left out", button)
			}
		})
	}
}

func TestADocumentIsReplacedByOneFile(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.files = fakeFilesWithBrowser{}
		b.s.desk.openDocument("i2", "b")
		b.press(i18n.T("desk.replace"))
		synctest.Wait()
		b.tapCard("Giấy mời.pdf")
		b.wantCalls("replace b of i2 by Giấy mời.pdf")
		if b.s.stack.Depth() != 0 {
			t.Errorf("%d pages are left", b.s.stack.Depth())
		}
	})
}
