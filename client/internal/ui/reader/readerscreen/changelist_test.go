package readerscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

// replacedDraft shows version 3 to a member who has read version 1.
func replacedDraft() *screentest.Fake {
	f := screentest.SignedInFake()
	boxes := [][4]float64{{200, 120, 260, 136}}
	f.VersionRows = screentest.SampleVersions()
	f.ReadVersion = 1
	f.ReaderView.Position.Place.Version = 3

	f.ChangesByOldHash = map[string]*protocol.Changes{
		"v1": {Changes: []protocol.Change{
			{
				Article: "Điều 1",
				Before:  "a) Chi đầu tư phát triển:",
				Old:     "12.280",
				New:     "12.480",
				After:   "tỷ đồng;",
				Page:    6,
				Boxes:   boxes,
			},
			{Article: "Điều 2", Before: "Giao", Old: "sở", New: "Sở", After: "Tài chính", Page: 7, Boxes: boxes, Minor: true},
			{
				Article: "Điều 3",
				Before:  "Ủy ban nhân dân thành phố báo cáo kết quả",
				New:     "giải ngân hằng quý",
				After:   "với Thường trực Hội đồng nhân dân.",
				Page:    8,
				Boxes:   boxes,
			},
		}},
		"v2": {NewUnread: []int{2, 3, 4, 9}, Recognized: true},
	}

	return f
}

func openList(t *testing.T, o shell.Options, size fyne.Size) *screentest.Harness {
	s := screentest.New(t, replacedDraft(), o, size)
	s.OpenReader("m")
	for _, b := range screentest.FindAll[*widget.IconButton](s) {
		if b.Name() == i18n.T("common.more") {
			b.Tapped(nil)
		}
	}

	s.Tap(i18n.T("changes.open"))
	return s
}

func expectTexts(t *testing.T, s *screentest.Harness, rows int, texts ...string) {
	t.Helper()
	s.Update()
	if len(screentest.FindAll[*row](s)) != rows {
		t.Fatalf("%d rows, want %d", len(screentest.FindAll[*row](s)), rows)
	}

	for _, text := range texts {
		if !s.ShowsText(text) {
			t.Errorf("%q is not shown", text)
		}
	}
}

type documentOpener interface {
	OpenDocument(meetingID string, d agenda.DocumentRow)
}

func TestTapShowsTheChange(t *testing.T) {
	for name, size := range map[string]fyne.Size{"changes-vi": screentest.TabletSize, "changes-vi-phone": screentest.PhoneSize} {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, replacedDraft(), screentest.VietnameseOptions(1), size)
			d := s.Fake.ReaderView.Document
			d.Version = 3
			d.LastReadVersion = 1
			d.LastReadPage = 6
			screentest.ScreensOf[documentOpener](s).OpenDocument("m", d)
			s.AssertScreenshot(name)
			expectTexts(t, s, 3, "3 chỗ thay đổi")
			screentest.FindAll[*row](s)[1].Tapped(nil)
			s.ExpectCommands("back to presenter", "document i2 d1 3 8")
			if isListed := len(screentest.FindAll[*row](s)) > 0; isListed != (size == screentest.TabletSize) {
				t.Errorf("the list stays open: %v", isListed)
			}
		})
	}
}

func TestListFitsLargeText(t *testing.T) {
	s := openList(t, screentest.VietnameseOptions(2), screentest.PhoneSize)
	for _, problem := range uitest.LayoutProblems(s.Window.Canvas()) {
		t.Error(problem)
	}
}

func TestAnotherVersionCanBeChosen(t *testing.T) {
	s := openList(t, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap(i18n.T("changes.choose"))
	s.Tap(i18n.T("compare.version_short", 2, uploadTime(s.Fake.VersionRows[1])))
	expectTexts(t, s, 0, i18n.T("changes.unread", "2–4, 9", 3), i18n.T("changes.recognized"))
	if s.ShowsText(i18n.T("changes.none")) {
		t.Error("versions with unread pages are called equal")
	}

	s.Tap(i18n.T("changes.side_by_side"))
	if s.TopViewTypeName() != "*comparescreen.comparePage" {
		t.Errorf("opened %s", s.TopViewTypeName())
	}
}

func TestListObeysRestrictions(t *testing.T) { // [H22b]
	s := openList(t, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.ReaderView.LastAllowedPage = 6
	expectTexts(t, s, 1, i18n.T("changes.held", 6))
	if s.ShowsText(i18n.T("changes.side_by_side")) {
		t.Error("later pages can be opened side by side")
	}

	s.Fake.ChangesByOldHash = nil
	s.Fake.ChangesError = device.NewError(protocol.CodeConfidential)
	expectTexts(t, s, 0, i18n.T("changes.confidential"))
}

func TestBannerComparesWithTheShownVersion(t *testing.T) {
	f := replacedDraft()
	f.ReadVersion = 0
	f.ReaderView.Position.Place.Version = 1
	f.ReaderView.HasNewerVersion = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	s.RunQueuedWork()
	s.Tap(i18n.T("reader.open_new"))
	f.ReaderView.Position.Place.Version = 3
	f.ReaderView.HasNewerVersion = false
	expectTexts(t, s, 3)
}

func TestMarksStayUntilAnotherDocumentIsShown(t *testing.T) {
	f := replacedDraft()
	p := &changePanel{Service: f}
	v := f.ReaderView
	var counts []int
	load := func(isOpen bool) {
		p.Load(v, isOpen)
		counts = append(counts, len(p.Highlights(8)))
	}
	load(false)
	load(true)
	v.Position.Place.Page = 8
	load(false)
	v.Position.Place.Document = "d2"
	load(false)
	if !slices.Equal(counts, []int{0, 1, 1, 0}) {
		t.Errorf("marks: %v", counts)
	}
}
