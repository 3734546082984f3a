package documents

import (
	"fmt"
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// One progress row covers all files that are uploaded together, and stays until no uploads remain.
func TestCombinedUploadProgress(t *testing.T) {
	v := desktest.EmptyMeetingView()
	suite.Run(t, v, func(b harness) {
		show := func(uploads ...desk.Upload) {
			b.Fake.View.Uploads = uploads
			b.Host.Refresh()
		}
		up := func(n int, stage desk.UploadStage, code string) desk.Upload {
			return desk.Upload{ID: fmt.Sprint(n), Item: "i1", Name: "x.pdf", TotalBytes: 100, Stage: stage, ErrorCode: code}
		}
		wait := desk.UploadWaiting
		fail := desk.UploadFailed
		show(up(1, wait, ""), up(2, wait, ""))
		if b.ShowsText(i18n.T("desk.all_files", 0, 2)) {
			t.Error("the total row is shown for two files")
		}

		show(up(1, wait, ""), up(2, wait, ""), up(3, wait, ""), up(4, wait, ""))
		show(up(2, wait, ""), up(3, fail, "network"), up(4, wait, ""))
		if !b.ShowsText(i18n.T("desk.all_files", 1, 4)) {
			t.Error("the total row does not show 1 of 4")
		}

		b.UI.uploads.totalProgressRow.OnCancel()
		b.PressButton(i18n.T("desk.cancel_all"))
		b.AssertCalls("cancel 2", "cancel 4")
		show(up(3, fail, "network"))
		if b.ShowsText(i18n.T("desk.all_files_failed", 1, 2, 1)) {
			t.Error("the total row is shown for a batch of two")
		}

		show()
		show(up(5, fail, "network"), up(6, fail, "pdf_encrypted"), up(7, fail, "network"), up(8, fail, "network"))
		if !b.ShowsText(i18n.T("desk.all_files_failed", 0, 4, 4)) {
			t.Error("the total row does not count the failures")
		}

		b.Fake.RecordedCalls = nil
		b.UI.uploads.totalProgressRow.OnRetry()
		b.AssertCalls("retry 5", "retry 7", "retry 8") // errors in the file itself are not retried
	})
}

// An upload that completes with a warning about missing glyphs shows the warning until the user dismisses it. The
// upload is no longer treated as in progress.
func TestMissingGlyphsWarning(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.options.OnSelectItem("i2")
		b.Fake.View.Uploads = []desk.Upload{
			{ID: "1", Item: "i2", Name: "x.pdf", TotalBytes: 100, SentBytes: 100, Stage: desk.UploadDone, MissingGlyphs: true},
		}
		b.Host.Refresh()
		if !b.ShowsText(i18n.T("desk.lacks_letters")) {
			t.Error("the warning is not shown")
		}
		if b.UI.uploads.showsTotalProgress() || len(b.UI.uploads.fileSizesByUploadID) != 0 {
			t.Error("the finished upload counts as active")
		}

		b.Fake.View.Uploads[0].MissingGlyphs = false
		b.Fake.View.Uploads[0].Pages = 12
		b.Fake.View.Uploads[0].SubstitutedFonts = []string{"Tahoma", ".VnAristote"}
		b.Host.Refresh()
		if !b.ShowsText(i18n.T("desk.fonts_replaced", "12", "Tahoma, .VnAristote")) {
			t.Error("the warning about replaced fonts is not shown")
		}

		b.PressButton(i18n.T("common.close"))
		b.AssertCalls("cancel 1")
	})
}

func TestSecrecyStampInAnotherItemIsAnnouncedOnce(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.View.Uploads = []desk.Upload{{ID: "1", Item: "i2", Name: "x.pdf", Stage: desk.UploadDone, SecrecyStamp: "mat"}}
		b.Host.Refresh()
		if !b.ShowsText(i18n.T("handling.stamp")) {
			t.Fatal("the warning is not shown")
		}
		b.PressButton(i18n.T("common.close"))
		b.Host.Refresh()
		if b.ShowsText(i18n.T("handling.stamp")) {
			t.Error("the warning is shown again")
		}
	})
}

func showConversionWarnings(b harness) {
	b.UI.options.OnSelectItem("i2")
	b.Fake.View.Uploads = []desk.Upload{{
		ID:                  "1",
		Item:                "i2",
		Name:                "Dự toán.xls",
		Stage:               desk.UploadDone,
		LegacyTextConverted: true,
		MissingTextCount:    9,
		MissingText: []protocol.MissingText{
			{Place: "cell", Ref: "Thu!L4", Words: "999.888"},
			{Place: "paragraph", Start: "Điều 2. Xã không thu", Words: "không"},
		},
	}}

	b.Host.Refresh()
}

func TestConversionWarningsNameThePlaces(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showConversionWarnings(b)
		want := i18n.T("desk.missing_text") + "\n• " + i18n.T("desk.missing_text_in_cell", "Thu!L4", "999.888") +
			"\n• " + i18n.T("desk.missing_text_in_paragraph", "Điều 2. Xã không thu", "không") +
			"\n• " + i18n.T("desk.missing_text_more", "7") + "\n" + i18n.T("desk.legacy_text_converted")
		if !b.ShowsText(want) {
			t.Errorf("not shown: %s", want)
		}
	})
}

// If an agenda item has many uploads, only a limited number of them are listed. Failed uploads come first.
func TestManyUploads(t *testing.T) {
	v := desktest.DraftMeetingView()
	v.Uploads = nil
	for n := range 500 {
		v.Uploads = append(v.Uploads, desk.Upload{ID: fmt.Sprint(n), Item: "i1", Name: fmt.Sprint(n, ".pdf"), TotalBytes: 100})
	}

	v.Uploads[400].Stage = desk.UploadFailed
	v.Uploads[400].ErrorCode = "network"
	suite.Run(t, v, func(b harness) {
		if n := len(desktest.FindAll[*widget.ProgressRow](b.Canvas)); n != maxUploadRows+1 {
			t.Errorf("%d rows are rendered", n)
		}
		if _, ok := b.UI.uploads.rowsByID["400"]; !ok {
			t.Error("the failed upload is not shown")
		}
		if !b.ShowsText(i18n.T("desk.more_files", "480")) {
			t.Error("the number of omitted uploads is not shown")
		}
	})
}
