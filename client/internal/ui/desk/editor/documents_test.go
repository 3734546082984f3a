package editor

import (
	"archive/zip"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// A dropped archive is unpacked, and its files are uploaded to their items in agenda order.
func TestDroppedArchiveIsUnpacked(t *testing.T) {
	path := filepath.Join(t.TempDir(), "Tài liệu.zip")
	out, err := os.Create(path) //nolint:gosec // the test's own temporary file
	if err != nil {
		t.Fatal(err)
	}

	z := zip.NewWriter(out)
	for _, name := range []string{"3. Bao cao.pdf", "2/Phụ lục.xlsx", "ghi âm.mp3"} {
		if _, err := z.Create(name); err != nil {
			t.Fatal(err)
		}
	}

	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	if err := out.Close(); err != nil {
		t.Fatal(err)
	}

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.DropFiles([]fyne.URI{storage.NewFileURI(path)})
		synctest.Wait()
		if !b.ShowsText(i18n.T("desk.unsupported_drop") + ": ghi âm.mp3") {
			t.Error("the rejected file is not named")
		}
		b.PressButton(i18n.N("desk.files_send", 2))
		b.AssertCalls("attach Phụ lục.xlsx to i2", "attach 3. Bao cao.pdf to i3")
	})

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.selectItem("i5") // restricted
		b.UI.DropFiles([]fyne.URI{storage.NewFileURI(path)})
		synctest.Wait()
		b.PressButton(i18n.N("desk.files_send", 2))
		b.AssertCalls("attach 3. Bao cao.pdf to i5", "attach Phụ lục.xlsx to i5")
	})
}

func TestManageItemDocuments(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		addDocuments(b, "desk.add_documents")
		b.PressButton(i18n.T("desk.dismiss_file"))
		b.PressRowMenuItem("Tờ trình 12/TTr-STC", i18n.T("common.down"))
		b.TapCard("Tờ trình 12/TTr-STC")
		b.PressMenuItem("desk.row_actions", i18n.T("desk.rename"))
		b.TextFieldAt(0).SetText("Tờ trình về dự toán")
		b.PressButton(i18n.T("common.done"))
		b.PressButton(i18n.T("desk.replace"))
		b.PressRowMenuItem("Phụ lục 1 Thu ngân sách", i18n.T("common.remove"))
		b.PressButton(i18n.T("common.remove"))
		b.AssertCalls("attach Báo cáo.pdf to i2", "attach Phụ lục.pdf to i2", "cancel u2",
			meeting.MoveDocument{Item: "i2", Document: "b"},
			meeting.RetitleDocument{Item: "i2", Document: "b", Title: "Tờ trình về dự toán", Type: "Tờ trình"},
			"replace b of i2 by Báo cáo.pdf", meeting.RemoveDocument{Item: "i2", Document: "c"})
	})
}

// An upload can be retried after a network error, but not if the file is password-protected.
func TestRetryUpload(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard("Đề án chuyển đổi số")
		for _, row := range desktest.FindAll[*widget.ProgressRow](b.Canvas) {
			row.OnRetry()
		}

		b.AssertCalls("retry u3")
		b.TapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		for _, row := range desktest.FindAll[*widget.ProgressRow](b.Canvas) {
			if row.OnRetry != nil {
				t.Error("retry is offered for a permanent error")
			}
		}
	})
}

// An upload's progress row is updated in place and not rebuilt. Rebuilding would lose a press on the row's button
// during the upload.
func TestUploadProgressReusesRow(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		before := desktest.FindAll[*widget.ProgressRow](b.Canvas)[0]
		b.Fake.View.Uploads[0].SentBytes = 41_000_000
		b.Fake.View.Uploads[0].Stage = desk.UploadProcessing
		b.Host.Refresh()
		if after := desktest.FindAll[*widget.ProgressRow](b.Canvas)[0]; after != before || !b.ShowsText(i18n.T("desk.reading_file")) {
			t.Error("the row was rebuilt or not updated")
		}
	})
}

func TestDropFiles(t *testing.T) {
	uris := []fyne.URI{
		storage.NewFileURI("/tmp/3. Bao cao.pdf"),
		storage.NewFileURI("/tmp/Bảng.dwg"),
		storage.NewFileURI("/tmp/Tờ trình.PDF"),
	}

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.TapCard("Đề án chuyển đổi số")
		b.UI.DropFiles(uris[1:])
		b.AssertCalls("attach Tờ trình.PDF to i4")
		if !b.ShowsText(i18n.T("desk.unsupported_drop") + ": Bảng.dwg") {
			t.Error("the rejected file is not named")
		}
	})

	suite.RunWithFake(t, desktest.NewFake(desktest.DraftMeetingView()), fyne.NewSize(360, 640), func(b harness) {
		b.UI.DropFiles(uris)
		b.AssertCalls()
		b.PressButton(i18n.N("desk.files_send", 1)) // the other file matches no item
		b.AssertCalls("attach 3. Bao cao.pdf to i3")
	})

	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.ShowTab("agenda.people") // no item is in view
		b.UI.DropFiles(uris[2:])
		b.AssertCalls()
	})

	closed := desktest.DraftMeetingView()
	closed.CanEdit = false
	closed.CanAttachDocuments = false
	suite.Run(t, closed, func(b harness) {
		b.UI.DropFiles(uris)
		b.AssertCalls()
	})

	suite.Run(t, desktest.EmptyMeetingView(), func(b harness) {
		b.UI.DropFiles(uris[:1])
		if !b.ShowsText(i18n.T("desk.drop_needs_item")) {
			t.Error("the drop is ignored silently")
		}
	})
}

// After the meeting has closed, the user can still add and remove signed scans and notices. Documents that were added
// before the meeting closed cannot be removed.
func TestAddDocumentsToClosedMeeting(t *testing.T) {
	closed := desktest.DraftMeetingView()
	closed.CanEdit = false
	closed.Phase = meeting.Closed
	scan := closed.Items[0].Documents[0]
	scan.ID = "scan"
	scan.Title = "Thông báo kết luận"
	scan.AddedAfterClose = true
	closed.Items[0].Documents = append(slices.Clone(closed.Items[0].Documents), scan)

	suite.Run(t, closed, func(b harness) {
		offers := func(rowID, key string) bool {
			return slices.ContainsFunc(b.UI.agenda.rowMenu([]string{rowID}), func(i widget.MenuItem) bool { return i.Label == i18n.T(key) })
		}
		if !offers("i1", "desk.add_documents") ||
			offers("i1", "common.edit") ||
			offers("i1/a", "common.remove") ||
			offers("i1/scan", "desk.replace") {
			t.Error("a closed meeting offers the wrong actions")
		}

		b.PressRowMenuItem(scan.Title, i18n.T("common.remove"))
		b.PressButton(i18n.T("common.remove"))
		b.AssertCalls(meeting.RemoveDocument{Item: closed.Items[0].ID, Document: "scan"})
	})
}

// The footer reports added documents only once every upload has succeeded.
func TestAddedNoticeWaitsForUploads(t *testing.T) {
	suite.Run(t, desktest.ReadyToPublishView(), func(b harness) {
		b.UI.selectItem("i2")
		addDocuments(b, "desk.add_documents")
		b.Fake.View.Uploads = []desk.Upload{{ID: "up2", Item: "i2", Stage: desk.UploadSending}}
		b.Host.Refresh()
		desktest.AdvanceTime(3 * pane.NoticeDuration) // a slow upload

		for stage, want := range map[desk.UploadStage]bool{
			desk.UploadWaiting: false,
			desk.UploadSending: false,
			desk.UploadFailed:  false,
			desk.UploadDone:    true,
		} {
			b.Fake.View.Uploads = []desk.Upload{
				{ID: "up1", Item: "i2", Stage: desk.UploadDone},
				{ID: "up2", Item: "i2", Stage: stage, ErrorCode: "network"},
			}
			b.Host.Refresh()
			if got := b.ShowsText(i18n.N("desk.did_documents", 2)); got != want {
				t.Errorf("stage %v: the notice is shown: %t", stage, got)
			}
		}
	})
}

func TestFilesPickedForRestrictedItemStayThere(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.options.FilePicker.Chooser = desktest.FakeFileDialogWithBrowser{}
		b.UI.selectItem("i5")
		addDocuments(b, "desk.add_documents")
		synctest.Wait()
		b.TapCard("Kỳ họp tháng 11")
		synctest.Wait()
		const first, second = "1. Tờ trình về dự toán ngân sách năm 2027.pdf", "3. Tờ trình về dự toán ngân sách năm 2027.pdf"
		b.TapCard(first)
		b.TapCard(second)
		b.PressButton(i18n.N("desk.files_send", 2))
		b.AssertCalls("attach "+first+" to i5", "attach "+second+" to i5")
	})
}

func TestDocumentOfADraftMovesToAnotherItem(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.PressRowMenuItem("Tờ trình 12/TTr-STC", i18n.T("desk.move_document"))
		b.TapCard(b.Fake.View.Items[0].Title)
		b.AssertCalls(meeting.MoveDocument{Item: "i2", Document: "b", To: "i1"})
	})
}

func TestFilesPickedForTheOpeningWordsAreReviewedFirst(t *testing.T) {
	view := desktest.DraftMeetingView()
	view.Items[0].Kind = meeting.ItemOther
	suite.Run(t, view, func(b harness) {
		b.UI.selectItem("i1")
		addDocuments(b, "desk.add_documents")
		if !b.ShowsText(i18n.T("desk.files_sort")) {
			t.Errorf("the files are not listed for review; calls = %q", b.Fake.RecordedCalls)
		}
	})
}
