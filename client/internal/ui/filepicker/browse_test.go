//go:build !js

package filepicker_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

const (
	subfolder      = "Kỳ họp tháng 11"
	restrictedItem = "Công tác cán bộ"
)

func numberedFile(n int) string {
	return fmt.Sprintf("%d. Tờ trình về dự toán ngân sách năm 2027.pdf", n)
}

func writePDF(r *apptest.Room, folder, name string) {
	r.T.Helper()
	path := filepath.Join(folder, name)
	r.Must(os.MkdirAll(folder, 0o700))
	r.Must(os.WriteFile(path, servertest.PDF(name, 1), 0o600))
	r.Must(os.Chtimes(path, apptest.StartTime, apptest.StartTime))
}

// runWithoutSystemDialogs calls test with the sample draft, on a computer that has no dialog program. Its folder of downloads has an
// invitation, and four files in subfolder.
func runWithoutSystemDialogs(t *testing.T, test func(r *apptest.Room, downloads string)) {
	t.Helper()
	uitest.RequireDesktop(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	t.Setenv(osfile.BuiltinDialogEnvVar, "1")

	apptest.Run(t, func(r *apptest.Room) {
		downloads := filepath.Join(home, "Downloads")
		writePDF(r, downloads, "Giấy mời.pdf")
		for n := 1; n <= 4; n++ {
			writePDF(r, filepath.Join(downloads, subfolder), numberedFile(n))
		}

		r.DraftMeeting()
		test(r, downloads)
	})
}

func chooseFirstAndThird(w *apptest.Window) {
	w.T.Helper()
	w.GoToTab(agendascreen.TabAgenda)
	w.TapInRowMenu(restrictedItem, i18n.T("desk.add_documents"))
	w.PressCell(subfolder, 0)
	w.PressCell(numberedFile(1), 0)
	w.PressCell(numberedFile(3), 0)
}

func expectFiles(r *apptest.Room, item meeting.ItemID, want ...string) {
	r.T.Helper()
	var names []string
	for _, d := range r.State().Contents[item].Documents {
		names = append(names, d.LatestVersion().Name)
	}
	apptest.ExpectEqual(r, "the files", names, want)
}

func TestBrowserPicksFilesRemembersItsFolderAndSurvivesAnUnreadableOne(t *testing.T) {
	runWithoutSystemDialogs(t, func(r *apptest.Room, downloads string) {
		w := r.Open(apptest.Secretary, apptest.Mouse)
		chooseFirstAndThird(w)
		w.Tap(numberedFile(3)) // deselects it again
		w.Tap(numberedFile(4))
		w.Tap(i18n.N("desk.files_send", 2))
		expectFiles(r, apptest.RestrictedItem, numberedFile(1), numberedFile(4))

		removed := filepath.Join(downloads, subfolder, "USB")
		r.Must(os.Mkdir(removed, 0o700))
		w.TapInRowMenu(restrictedItem, i18n.T("desk.add_documents"))
		r.Must(os.Remove(removed))
		w.Tap("USB")
		w.ExpectText(i18n.T("files.failed"))

		w.Tap(i18n.T("files.up"))
		w.ExpectText("Giấy mời.pdf")
	})
}

func TestOneTapPicksASingleFile(t *testing.T) {
	runWithoutSystemDialogs(t, func(r *apptest.Room, _ string) {
		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		pages := w.PageCount()
		w.TapInRowMenu("Báo cáo kinh tế - xã hội", i18n.T("desk.replace"))
		w.Tap("Giấy mời.pdf")

		expectFiles(r, apptest.ReportItem, "Giấy mời.pdf")
		apptest.ExpectEqual(r, "the number of pages", w.PageCount(), pages)
	})
}

func TestBrowserReportsFilesOverTheLimit(t *testing.T) {
	runWithoutSystemDialogs(t, func(r *apptest.Room, downloads string) {
		for n := range filepicker.MaxFiles + 2 { // and the invitation
			writePDF(r, downloads, fmt.Sprintf("scan%d.pdf", n))
		}
		over := i18n.T("desk.files_over", i18n.FormatNumber(filepicker.MaxFiles), "3")

		w := r.OpenDesk(agendascreen.TabAgenda, apptest.Mouse)
		r.Disconnect() // so that the files stay in the queue
		w.TapInRowMenu(restrictedItem, i18n.T("desk.add_folder"))
		w.Tap(i18n.N("desk.files_send", filepicker.MaxFiles))
		w.ExpectText(over)
		w.Tap(i18n.T("common.cancel"))
		w.ExpectNoText(over)

		w.TapInRowMenu(restrictedItem, i18n.T("desk.add_documents"))
		w.Tap(i18n.T("files.all"))
		w.Tap(i18n.N("desk.files_send", filepicker.MaxFiles))
		w.ExpectText(over)
	})
}

func TestBrowserLayouts(t *testing.T) {
	runWithoutSystemDialogs(t, func(r *apptest.Room, _ string) {
		w := r.Open(apptest.Secretary)
		w.CheckLayouts("browse", func() { chooseFirstAndThird(w) })
	})
}
