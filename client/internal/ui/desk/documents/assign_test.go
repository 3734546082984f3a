package documents

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

func TestAssignFilesByKeyboard(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openFileAssignmentPage(append(desktest.FiveSampleFiles[:5:5], desk.File{Name: "scan0002.pdf", Size: -1}), "", nil)
		files, id := b.FindRow("scan0001.pdf")
		b.Canvas.Focus(files)
		files.SetCursor(id)
		b.PressKeys(fyne.KeyRight, fyne.KeyReturn, fyne.KeyDown, fyne.KeyReturn)
		if b.Canvas.Focused() != fyne.Focusable(files) {
			t.Errorf("the focus is on %T", b.Canvas.Focused())
		}

		b.PressButton(i18n.N("desk.files_send", 5))
		if n := len(b.Fake.RecordedCalls); n != 5 {
			t.Errorf("%d files were sent", n)
		}
	})
}

// BenchmarkManyFiles measures opening and scrolling the assignment page with 500 files.
func BenchmarkManyFiles(b *testing.B) {
	defer mainthread.ReplaceRunner(func(f func()) { f() })()

	uitest.App(theme.Options{Mode: theme.Light})
	ui, host := suite(desktest.NewFake(desktest.HugeMeetingView()))
	defer host.Close()

	w := test.NewWindow(nil)
	defer w.Close()

	w.Resize(fyne.NewSize(1280, 800))
	w.SetContent(host.Stack.Object())
	files, rejected := desktest.GenerateManyFiles(200)
	desktest.BenchmarkUIBlockTime(b, "open", 2*desktest.MaxUIBlockTime, func(int) {
		ui.openFileAssignmentPage(files, "", rejected)
		host.Back()
	})
	ui.openFileAssignmentPage(files, "", rejected)
	list := desktest.FindAll[*table.Table](w.Canvas())[0]
	scroll := desktest.FindAll[*widget.Scroll](w.Canvas())[0]

	desktest.BenchmarkUIBlockTime(b, "scroll a screen", desktest.MaxUIBlockTime, func(n int) {
		step := float32(-700)
		if n%100 >= 50 {
			step = 700
		}
		scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, step)})
	})

	desktest.BenchmarkUIBlockTime(b, "open the item picker", desktest.MaxUIBlockTime, func(int) {
		list.Edit("3", 1)
		desktest.Driver{Canvas: w.Canvas()}.CloseMenu()
	})
}

// Before the upload, the user can assign each file to a different agenda item or skip the file. A file that has the
// name of an existing document becomes a new version of that document.
func TestAssignFilesToAgendaItems(t *testing.T) {
	view := desktest.DraftMeetingView()
	view.Items[2].Documents[0].FileName = "Mục 3 - Tờ trình quy hoạch.pdf"
	suite.Run(t, view, func(b harness) {
		b.UI.openFileAssignmentPage(desktest.FiveSampleFiles, "i6", nil)
		b.AssertCalls()
		b.PressCell("scan0001.pdf", 1)
		b.PickOption("5. Công tác nhân sự")
		b.PressCell("De an chuyen doi so.pdf", 1)
		b.PickOption(i18n.T("desk.file_none"))
		b.PressButton(i18n.N("desk.files_send", 4))
		b.AssertCalls("attach 1. Báo cáo KTXH tháng 11.pdf to i1", "attach 02_Phụ lục 1 Thu ngân sách.pdf to i2",
			"replace d of i3 by Mục 3 - Tờ trình quy hoạch.pdf", "attach scan0001.pdf to i5")
		if b.Host.Stack.Depth() != 0 {
			t.Error("the assignment page is still open")
		}
	})

	suite.Run(t, view, func(b harness) { // cancelled, so nothing is uploaded
		b.UI.openFileAssignmentPage(desktest.FiveSampleFiles, "i6", nil)
		b.PressButton(i18n.T("common.cancel"))
		b.AssertCalls()
	})
}

// With many files, the page renders only the visible rows and can show only the files that need review. It skips
// duplicate files by default and lists the names of unsupported files.
func TestManyFilesAtOnce(t *testing.T) {
	for _, size := range []fyne.Size{fyne.NewSize(1280, 800), fyne.NewSize(320, 640)} {
		suite.RunWithFake(t, desktest.NewFake(desktest.HugeMeetingView()), size, func(b harness) {
			files, rejected := desktest.GenerateManyFiles(200)
			files[17] = files[16] // a duplicate: same name and size
			b.UI.openFileAssignmentPage(files, "", rejected)

			list := desktest.FindAll[*table.Table](b.Canvas)[0]
			if len(list.Rows()) != 500 || len(test.WidgetRenderer(list).Objects()) > 60 {
				t.Errorf("%v: %d of %d rows are rendered", size, len(test.WidgetRenderer(list).Objects()), len(list.Rows()))
			}
			if cut := uitest.HorizontalOverflows(b.Canvas); len(cut) > 0 {
				t.Errorf("%v: cut off: %q", size, cut[:min(len(cut), 3)])
			}

			if !b.ShowsText(
				i18n.T("desk.unsupported_drop") + ": Ảnh 0.jpg, Ảnh 1.jpg, Ảnh 2.jpg, Ảnh 3.jpg, Ảnh 4.jpg, " +
					i18n.T("desk.files_others", "35"),
			) {
				t.Error("the rejected files are not named")
			}

			// In the test data, 50 files match no agenda item and 50 files repeat the name of an earlier file. One of
			// the repeated files is identical to the earlier file.
			desktest.FindAll[*input.Choice](b.Canvas)[0].OnSelected(1)
			if len(list.Rows()) != 100 {
				t.Errorf("%d files need review", len(list.Rows()))
			}

			b.PressButton(i18n.N("desk.files_send", 449))
			if n := len(b.Fake.RecordedCalls); n != 449 {
				t.Errorf("%d files were sent", n)
			}
		})
	}
}

// When no file needs review any more, the page lists all files again.
func TestManuallyAssignedFileNeedsNoReview(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openFileAssignmentPage(
			append(desktest.FiveSampleFiles[:4:4], desk.File{Name: "scan.pdf", Size: 5}, desk.File{Name: "scan.pdf", Size: 6}),
			"",
			nil,
		)

		list := desktest.FindAll[*table.Table](b.Canvas)[0]
		desktest.FindAll[*input.Choice](b.Canvas)[0].OnSelected(1)
		for _, left := range []int{1, 6} {
			list.Edit(list.Rows()[0].ID, 1)
			b.PickOption("5. Công tác nhân sự")
			if len(list.Rows()) != left {
				t.Errorf("%d rows, want %d", len(list.Rows()), left)
			}
		}

		b.PressButton(i18n.N("desk.files_send", 6))
		if got := b.Fake.RecordedCalls[len(b.Fake.RecordedCalls)-2:]; got[0] != "attach scan.pdf to i5" || got[1] != got[0] {
			t.Errorf("sent: %q", got)
		}
	})
}

// The page tells the user how many files exceed the limit.
func TestTooManyFiles(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openFileAssignmentPage(make([]desk.File, filepicker.MaxFiles+3), "", nil)
		if !b.ShowsText(i18n.T("desk.files_over", i18n.FormatNumber(filepicker.MaxFiles), "3")) {
			t.Error("no notice about the files over the limit")
		}
	})
}

func TestAssignTickedFilesTogether(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openFileAssignmentPage([]desk.File{{Name: "a.pdf"}, {Name: "b.pdf"}, {Name: "c.pdf"}}, "", nil)
		b.TickRows("a.pdf", "c.pdf")
		b.PressCell("c.pdf", 1)
		b.PickOption("5. Công tác nhân sự")
		b.PressButton(i18n.N("desk.files_send", 2))
		b.AssertCalls("attach a.pdf to i5", "attach c.pdf to i5")
	})
}
