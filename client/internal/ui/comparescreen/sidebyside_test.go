package comparescreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
)

func TestTwoDocumentsSideBySide(t *testing.T) {
	for name, size := range map[string]fyne.Size{"side-by-side-vi": screentest.TabletSize, "side-by-side-vi-phone": screentest.PhoneSize} {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), size)
			s.Fake.VersionRows = screentest.SampleVersions()
			s.Fake.UseSeparateDocumentPerHash()
			s.OpenReader("m")
			s.TapIcon(i18n.T("common.more"))
			s.Tap(i18n.T("compare.side_by_side"))
			other := s.Fake.MeetingView.Items[1].Documents[1]
			s.Tap(other.Title)
			p := s.TopView().(*sideBySidePage)
			first, second := p.sides[0], p.sides[1]
			second.pageView.OnPageTurn(3)
			if first.pageView.Page() != 6 || second.pageView.Page() != 3 || second.position.Place.Document != other.ID {
				t.Errorf("pages %d and %d of %v, want 6 and 3 of %s", first.pageView.Page(), second.pageView.Page(), second.position, other.ID)
			}
			for _, problem := range uitest.LayoutProblems(s.Window.Canvas()) {
				t.Error(problem)
			}
			s.AssertScreenshot(name)

			s.Fake.ReaderView.LastAllowedPage = 6
			if s.Update(); len(screentest.FindAll[*pageview.PageView](s)) > 0 {
				t.Error("the pages stay although the chair has forbidden reading ahead")
			}
			s.Fake.ReaderView.LastAllowedPage, s.Fake.VersionRows = 0, nil
			if s.Update(); len(screentest.FindAll[*pageview.PageView](s)) > 0 {
				t.Error("the pages stay although the user may no longer read them")
			}
		})
	}
}
