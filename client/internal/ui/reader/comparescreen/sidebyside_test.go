package comparescreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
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
			s.Tap(display.JoinWithDots(display.ItemLabel(s.Fake.MeetingView.Items[1].Number), other.Title))
			p := s.TopView().(*panes)
			first, second := p.readers[0], p.readers[1]
			second.PageView().OnPageTurn(3)

			if first.PageView().Page() != 6 || second.PageView().Page() != 3 || p.views[1].Position.Place.Document != other.ID {
				t.Errorf("pages %d and %d of %v, want 6 and 3 of %s",
					first.PageView().Page(), second.PageView().Page(), p.views[1].Position, other.ID)
			}

			for _, problem := range uitest.LayoutProblems(s.Window.Canvas()) {
				t.Error(problem)
			}

			s.AssertScreenshot(name)

			s.Fake.ReaderView.LastAllowedPage = 6
			second.ShowPage(7)
			if second.PageView().Page() != 3 {
				t.Error("the page turns although the chair has forbidden reading ahead")
			}

			s.Fake.ReaderView.LastAllowedPage = 0
			s.Fake.VersionRows = nil
			s.Update()
			if len(screentest.FindAll[*pageview.PageView](s)) > 0 {
				t.Error("the pages stay although the user may no longer read them")
			}
		})
	}
}

func TestOneToolbarActsOnThePaneThatWasTouchedLast(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.VersionRows = screentest.SampleVersions()
	s.Fake.ReaderView.Phase = meeting.Open
	s.Fake.UseSeparateDocumentPerHash()
	at := func(page int) agenda.Position {
		return agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d2", Version: 1, Page: page}}
	}
	p := newSideBySidePage(areaUnderTest(s), "m", at(2), at(7))
	s.Push(p)
	s.TapIcon(i18n.T("reader.pen"))

	for side, page := range []int{2, 7} {
		for s.RunOneQueuedFunc(200 * time.Millisecond) {
		}
		view := p.readers[side].PageView()
		for i, phase := range []pointer.EventPhase{pointer.Down, pointer.Move, pointer.Up} {
			view.ReceiveTouch(1, int(phase), view.ToViewPosition(100+50*float32(i), 200))
		}
		s.TapIcon(i18n.T("reader.next"))
		if strokes := s.Fake.InkView.Private.CountOnPage(page); strokes != 1 || view.Page() != page+1 {
			t.Errorf("side %d: %d strokes, page %d", side, strokes, view.Page())
		}
	}

	buttons := slices.DeleteFunc(screentest.FindAll[*widget.Button](s), func(b *widget.Button) bool {
		return b.Label() == i18n.T("common.retry") // hidden in the page
	})

	count := len(buttons) + len(screentest.FindAll[*widget.IconButton](s)) + len(screentest.FindAll[*widget.BarTitle](s))
	if count > 15 || !s.ShowsText(i18n.T("floor.ask_short")) {
		t.Errorf("%d controls, want at most 15 with the button for the floor", count)
	}
}
