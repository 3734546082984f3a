package deskscreen

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"golang.org/x/text/unicode/norm"

	"phonghop/assets/lists"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

var manyFiles = []admin.File{
	{Name: "1. Báo cáo KTXH tháng 11.pdf", Size: 4_200_000}, {Name: "Mục 3 - Tờ trình quy hoạch.pdf", Size: 18_400_000},
	{Name: "De an chuyen doi so.pdf", Size: 900_000}, {Name: "02_Phụ lục 1 Thu ngân sách.pdf", Size: 640_000}, {Name: "scan0001.pdf", Size: -1},
}

// Realistic file names are matched against the agenda of draftView.
func TestMatchFileNamesToItems(t *testing.T) {
	items := draftView().Items
	for name, want := range map[string]meeting.ItemID{
		"3. Báo cáo quy hoạch.pdf":                   "i3",
		"03_bao cao.PDF":                             "i3",
		"Mục 3 - Tờ trình.pdf":                       "i3",
		norm.NFD.String("Mục 3 - Tờ trình.pdf"):      "i3",
		"Nội dung 4.pdf":                             "i4",
		"ND2.Tờ trình dự toán.pdf":                   "i2",
		"5.pdf":                                      "i5",
		"De an chuyen doi so.pdf":                    "i4",
		"DE_AN_CHUYEN_DOI_SO.pdf":                    "i4",
		"Tờ trình quy hoạch khu đô thị ven sông.pdf": "i3",
		"Báo cáo tình hình kinh tế xã hội.pdf":       "i1",
		"Dự toán ngân sách năm 2027.pdf":             "i2",
		"scan0001.pdf":                               "",
		"2026-11-23.pdf":                             "",
		"12-TTr-STC.pdf":                             "",
		"3 TTr UBND Quy định khác.pdf":               "", // the document's own number
		"9. Nội dung không có.pdf":                   "",
		".pdf":                                       "",
		"":                                           "",
	} {
		if got := newFileMatcher(items, nil).itemForName(name); got != want {
			t.Errorf("%q is for %q, want %q", name, got, want)
		}
	}
	items[2].Readable = false
	if got := newFileMatcher(items, nil).itemForName("3. Báo cáo.pdf"); got != "" {
		t.Errorf("a file was placed in an item that is not for this person: %q", got)
	}
}

func TestKindAndTitle(t *testing.T) {
	for name, want := range map[string][2]string{
		"3. Báo cáo quy hoạch.pdf":              {"Báo cáo", "Báo cáo quy hoạch"},
		"02_to trinh cua So Tai chinh.pdf":      {"Tờ trình", "to trinh cua So Tai chinh"},
		"Mục 2 - Dự thảo Nghị quyết về phí.pdf": {"Dự thảo Nghị quyết", "Dự thảo Nghị quyết về phí"},
		"Phụ lục 1 kèm Tờ trình.pdf":            {"Phụ lục", "Phụ lục 1 kèm Tờ trình"},
		"Báo cáo thẩm tra của Ban Kinh tế.pdf":  {"Báo cáo thẩm tra", "Báo cáo thẩm tra của Ban Kinh tế"},
		"12-TTr-STC.pdf":                        {"Tờ trình", "12-TTr-STC"},
		"Nội dung 4.pdf":                        {"", "Nội dung 4"},
		"Danh sách.pdf":                         {"", "Danh sách"},
	} {
		if kind, title := newFileMatcher(nil, lists.Documents()).guessKind(name), titleFromFileName(name); kind != want[0] || title != want[1] {
			t.Errorf("%q: kind %q, title %q, want %q", name, kind, title, want)
		}
	}
}

// Any file name maps to an existing item or to none, and gives a valid title.
func FuzzFileNames(f *testing.F) {
	for _, file := range manyFiles {
		f.Add(file.Name)
	}
	f.Add(norm.NFD.String("Mục 12a) Đề án.pdf"))
	items := draftView().Items
	f.Fuzz(func(t *testing.T, name string) {
		if id := newFileMatcher(items, nil).itemForName(name); id != "" && !func() bool {
			for _, i := range items {
				if i.ID == id {
					return true
				}
			}
			return false
		}() {
			t.Errorf("%q is for %q", name, id)
		}
		if title := titleFromFileName(name); utf8.RuneCountInString(title) > meeting.MaxTitle {
			t.Errorf("a title of %d letters", utf8.RuneCountInString(title))
		}
		newFileMatcher(nil, lists.Documents()).guessKind(name)
	})
}

// Each file can be reassigned or skipped. A file with the name of an existing document becomes its new version.
func TestAssignFiles(t *testing.T) {
	view := draftView()
	view.Items[2].Documents[0].Name = "Mục 3 - Tờ trình quy hoạch.pdf"
	withDesk(t, "m", view, func(b harness) {
		b.s.desk.openAssignPage(manyFiles, "i6", nil)
		b.wantCalls()
		b.tapCard("scan0001.pdf")
		b.tapCard("Công tác nhân sự")
		b.tapCard("De an chuyen doi so.pdf")
		b.tapCard(i18n.T("desk.file_none"))
		b.press(i18n.N("desk.files_send", 4))
		b.wantCalls("attach 1. Báo cáo KTXH tháng 11.pdf to i1", "attach 02_Phụ lục 1 Thu ngân sách.pdf to i2",
			"replace d of i3 by Mục 3 - Tờ trình quy hoạch.pdf", "attach scan0001.pdf to i5")
		if b.s.stack.Depth() != 0 {
			t.Error("the sheet is still there")
		}
	})
	withDesk(t, "m", view, func(b harness) { // cancelled, so nothing is uploaded
		b.s.desk.openAssignPage(manyFiles, "i6", nil)
		b.press(i18n.T("common.cancel"))
		b.wantCalls()
	})
}

// One row counts all files of a batch, until no uploads remain.
func TestCombinedUploadProgress(t *testing.T) {
	v := emptyView()
	withDesk(t, "m", v, func(b harness) {
		show := func(uploads ...admin.Upload) {
			b.r.view.Uploads = uploads
			b.s.Refresh()
		}
		up := func(n int, stage admin.UploadStage, code string) admin.Upload {
			return admin.Upload{ID: fmt.Sprint(n), Item: "i1", Name: "x.pdf", Bytes: 100, Stage: stage, Code: code}
		}
		wait, fail := admin.UploadWaiting, admin.UploadFailed
		show(up(1, wait, ""), up(2, wait, ""))
		if b.showsText(i18n.T("desk.all_files", 0, 2)) {
			t.Error("two files need no row of their own")
		}
		show(up(1, wait, ""), up(2, wait, ""), up(3, wait, ""), up(4, wait, ""))
		show(up(2, wait, ""), up(3, fail, "network"), up(4, wait, ""))
		if !b.showsText(i18n.T("desk.all_files", 1, 4)) {
			t.Error("one of four is not told")
		}
		b.s.desk.uploads.totalRow.OnCancel()
		b.press(i18n.T("desk.cancel_all"))
		b.wantCalls("cancel 2", "cancel 4")
		show(up(3, fail, "network"))
		if b.showsText(i18n.T("desk.all_files_failed", 1, 2, 1)) {
			t.Error("what is left of two needs no row of its own")
		}
		show()
		show(up(5, fail, "network"), up(6, fail, "pdf_encrypted"), up(7, fail, "network"), up(8, fail, "network"))
		if !b.showsText(i18n.T("desk.all_files_failed", 0, 4, 4)) {
			t.Error("failed ones are not told")
		}
		b.r.calls = nil
		b.s.desk.uploads.totalRow.OnRetry()
		b.wantCalls("retry 5", "retry 7", "retry 8") // errors in the file itself are not retried
	})
}

// The warning stays until it is dismissed, and the upload does not count as active.
func TestMissingGlyphsWarning(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.tapCard("Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027")
		b.r.view.Uploads = []admin.Upload{{ID: "1", Item: "i2", Name: "x.pdf", Bytes: 100, Sent: 100, Stage: admin.UploadDone, LacksLetters: true}}
		b.s.Refresh()
		if !b.showsText(i18n.T("desk.lacks_letters")) {
			t.Error("nobody is told")
		}
		if b.s.desk.uploads.showsTotal() || len(b.s.desk.uploads.batch) != 0 {
			t.Error("it counts as on its way")
		}
		b.r.view.Uploads[0].LacksLetters, b.r.view.Uploads[0].Pages, b.r.view.Uploads[0].Replaced = false, 12, []string{"Tahoma", ".VnAristote"}
		b.s.Refresh()
		if !b.showsText(i18n.T("desk.fonts_replaced", "12", "Tahoma, .VnAristote")) {
			t.Error("nobody is told of the fonts")
		}
		b.press(i18n.T("common.close"))
		b.wantCalls("cancel 1")
	})
}

// bulkFiles returns 500 realistic files: some match items by number or name, some are duplicates, some match nothing
// and some have no spaces. It also returns some unsupported names.
func bulkFiles(items int) (files []admin.File, rejected []string) {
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
		files = append(files, admin.File{Name: name, Size: int64(1000 + n%10)})
	}
	for n := range 40 {
		rejected = append(rejected, fmt.Sprintf("Ảnh %d.jpg", n))
	}
	return files, rejected
}

// Only visible rows are rendered, uncertain files can be filtered, duplicates are skipped by default, and unsupported
// files are named.
func TestManyFilesAtOnce(t *testing.T) {
	for _, size := range []fyne.Size{fyne.NewSize(1280, 800), fyne.NewSize(320, 640)} {
		withSizedDesk(t, "m", hugeView(), size, func(b harness) {
			files, rejected := bulkFiles(200)
			files[17] = files[16] // a duplicate: same name and size
			b.s.desk.openAssignPage(files, "", rejected)
			list := findAll[*sortableList](b.c)[0]
			if len(list.rows) != 500 || len(list.rendered) > 60 {
				t.Errorf("%v: %d of %d rows are there", size, len(list.rendered), len(list.rows))
			}
			if cut := uitest.HorizontalOverflows(b.c); len(cut) > 0 {
				t.Errorf("%v: cut off: %q", size, cut[:min(len(cut), 3)])
			}
			if !b.showsText(i18n.T("desk.unsupported_drop") + ": Ảnh 0.jpg, Ảnh 1.jpg, Ảnh 2.jpg, Ảnh 3.jpg, Ảnh 4.jpg, " + i18n.T("desk.files_others", "35")) {
				t.Error("what is not taken is not told")
			}
			// 50 files are unmatched and 50 have duplicate names; one of those is an identical file.
			findAll[*input.Choice](b.c)[0].OnSelected(1)
			if len(list.rows) != 100 {
				t.Errorf("%d files are doubtful", len(list.rows))
			}
			b.press(i18n.N("desk.files_send", 449))
			if n := len(b.r.calls); n != 449 {
				t.Errorf("%d files were sent", n)
			}
		})
	}
}

// Once no file is uncertain, all files are listed again.
func TestManualAssignmentClearsUncertainty(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.openAssignPage(append(manyFiles[:4:4], admin.File{Name: "scan.pdf", Size: 5}, admin.File{Name: "scan.pdf", Size: 6}), "", nil)
		list := findAll[*sortableList](b.c)[0]
		findAll[*input.Choice](b.c)[0].OnSelected(1)
		for _, left := range []int{1, 6} {
			list.onTap(list.rows[0].id)
			b.tapCard("Công tác nhân sự")
			if len(list.rows) != left {
				t.Errorf("%d rows, want %d", len(list.rows), left)
			}
		}
		b.press(i18n.N("desk.files_send", 6))
		if got := b.r.calls[len(b.r.calls)-2:]; got[0] != "attach scan.pdf to i5" || got[1] != got[0] {
			t.Errorf("sent: %q", got)
		}
	})
}

// The page reports the files beyond the limit.
func TestTooManyFiles(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		b.s.desk.openAssignPage(make([]admin.File, maxFiles+3), "", nil)
		if !b.showsText(i18n.T("desk.files_over", i18n.Number(maxFiles), "3")) {
			t.Error("it is not told")
		}
	})
}

// Only the first uploads of an item are listed, failed ones first.
func TestManyUploads(t *testing.T) {
	v := draftView()
	v.Uploads = nil
	for n := range 500 {
		v.Uploads = append(v.Uploads, admin.Upload{ID: fmt.Sprint(n), Item: "i1", Name: fmt.Sprint(n, ".pdf"), Bytes: 100})
	}
	v.Uploads[400].Stage, v.Uploads[400].Code = admin.UploadFailed, "network"
	withDesk(t, "m", v, func(b harness) {
		if n := len(findAll[*widget.ProgressRow](b.c)); n != maxUploadRows+1 {
			t.Errorf("%d rows are there", n)
		}
		if _, ok := b.s.desk.uploads.rowsByID["400"]; !ok {
			t.Error("the one that failed is not shown")
		}
		if !b.showsText(i18n.T("desk.more_files", "480")) {
			t.Error("it is not told how many more there are")
		}
	})
}
