package comparescreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"pgregory.net/rapid"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

// areaUnderTest returns this package's Area from the application that the test harness runs.
func areaUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func newCompareHarness(t *testing.T, o shell.Options, size fyne.Size) (*screentest.Harness, *comparePage) {
	t.Helper()
	s := screentest.New(t, screentest.SignedInFake(), o, size)
	s.Fake.VersionRows = screentest.SampleVersions()
	s.Fake.UseSeparateDocumentPerHash()
	at := screentest.ViewFollowingPresenter().Position
	at.Place.Version = 3
	c := newComparePage(areaUnderTest(s), "m", at)
	s.Push(c)

	return s, c
}

func TestPageTurnMovesBothVersions(t *testing.T) {
	_, c := newCompareHarness(t, screentest.VietnameseOptions(1), screentest.TabletSize)
	want := func(what string, old, now int) {
		t.Helper()
		if c.readers[0].PageView().Page() != old || c.readers[1].PageView().Page() != now {
			t.Errorf("%s: pages %d and %d, want %d and %d", what, c.readers[0].PageView().Page(), c.readers[1].PageView().Page(), old, now)
		}
	}

	if c.older.Number != 2 || c.newer.Number != 3 {
		t.Fatalf("versions %d and %d", c.older.Number, c.newer.Number)
	}

	want("at first", 6, 6)
	c.TypedKey(&fyne.KeyEvent{Name: fyne.KeyRight})
	want("turned", 7, 7)
	c.shiftOlderVersionPages(-2)
	want("the old one moved", 5, 7)
	c.readers[1].PageView().OnPageTurn(8)
	want("turned by the new one", 6, 8)
	c.readers[0].PageView().OnPageTurn(2)
	want("turned by the old one", 2, 4)
	c.showPairAtIndex(c.indexOfPair(pagePair{newerPage: 1}))
	if c.currentPair() != (pagePair{0, 1}) {
		t.Error("the first row should have no older page")
	}

	c.shiftOlderVersionPages(-1)
	if c.manualPageOffset != -2 {
		t.Errorf("shifted to a page that does not exist: %d", c.manualPageOffset)
	}

	c.showPairAtIndex(99)
	if c.currentPair() != (pagePair{12, 0}) {
		t.Errorf("last pair = %v", c.currentPair())
	}

	c.showPairAtIndex(c.indexOfPair(pagePair{newerPage: 6}))
	c.selectOlderVersion(c.versions[0])
	if c.older.Number != 1 || c.manualPageOffset != 0 {
		t.Errorf("compares with version %d, shifted by %d", c.older.Number, c.manualPageOffset)
	}

	want("with the first version", 6, 6)
	c.readers[0].PageView().ZoomBy(2)
	c.readers[0].PageView().OnViewportMoved(c.readers[0].PageView().VisibleRect())
	if a, b := c.readers[0].PageView().Zoom(), c.readers[1].PageView().Zoom(); a/b > 1.02 || b/a > 1.02 {
		t.Errorf("zoom levels differ: %v and %v", a, b)
	}
}

// The newer version has an extra cover page, which changes all page numbers. The comparison still shows pages with
// matching text side by side.
func TestComparePairsPagesByText(t *testing.T) {
	s, c := newCompareHarness(t, screentest.VietnameseOptions(1), screentest.TabletSize)
	if c.currentPair() != (pagePair{6, 6}) {
		t.Fatalf("pair before the mapping is known = %v", c.currentPair())
	}

	s.Fake.PageMappingToReturn = []int{2, 3, 4, 5, 6, 7, 0, 8, 9, 10, 11, 12} // page 7 was removed
	s.Redraw()
	want := func(what string, p pagePair) {
		t.Helper()
		if c.currentPair() != p ||
			(p.olderPage > 0 && c.readers[0].PageView().Page() != p.olderPage) ||
			(p.newerPage > 0 && c.readers[1].PageView().Page() != p.newerPage) {
			t.Errorf("%s: %v, pages %d and %d, want %v",
				what, c.currentPair(), c.readers[0].PageView().Page(), c.readers[1].PageView().Page(), p)
		}
	}

	want("with the words", pagePair{5, 6})
	c.turnPages(1)
	want("on", pagePair{6, 7})
	c.turnPages(1)
	want("what is gone", pagePair{7, 0})
	c.turnPages(1)
	want("behind it", pagePair{8, 8})
	c.readers[0].PageView().OnPageTurn(1)
	want("turned by the old one", pagePair{1, 2})
	c.turnPages(-1)
	want("the cover", pagePair{0, 1})
	c.shiftOlderVersionPages(1)
	want("by hand", pagePair{1, 1})
	c.turnPages(4)
	want("by hand, on", pagePair{5, 5})
	s.Fake.PageMappingToReturn = s.Fake.PageMappingToReturn[:10]
	c.selectOlderVersion(c.versions[0])
	want("with another version", pagePair{4, 5})
}

// Every page of both document versions appears in the comparison, no matter how the old pages are mapped to the new
// pages.
func TestEveryPageCanBeCompared(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		now := rapid.IntRange(1, 9).Draw(t, "now")
		pages := rapid.SliceOfN(rapid.IntRange(0, now), 1, 9).Draw(t, "pages")
		old := map[int]int{}
		seen := map[int]bool{}
		for _, p := range pairByContent(pages, now) {
			old[p.olderPage]++
			if p.olderPage > 0 && (old[p.olderPage] > 1 || (pages[p.olderPage-1] != p.newerPage && pages[p.olderPage-1] > 0)) {
				t.Fatalf("%v of %v", p, pages)
			}
			seen[p.newerPage] = true
		}

		for n := 1; n <= now; n++ {
			if !seen[n] {
				t.Fatalf("page %d is missing", n)
			}
		}

		delete(old, 0)
		if len(old) != len(pages) {
			t.Fatalf("%d of %d older pages", len(old), len(pages))
		}
	})
}

func TestRemovedPageIsPairedWithReplacement(t *testing.T) {
	for _, c := range []struct {
		pages []int
		now   int
		want  []pagePair
	}{
		{[]int{0, 0, 0}, 2, []pagePair{{1, 1}, {2, 2}, {3, 0}}},
		{[]int{2, 0, 4}, 4, []pagePair{{0, 1}, {1, 2}, {2, 3}, {3, 4}}},
		{[]int{1, 1, 2}, 2, []pagePair{{1, 1}, {2, 1}, {3, 2}}},
		{[]int{1, 0, 2}, 3, []pagePair{{1, 1}, {2, 0}, {3, 2}, {0, 3}}},
	} {
		if got := pairByContent(c.pages, c.now); !slices.Equal(got, c.want) {
			t.Errorf("%v: %v, want %v", c.pages, got, c.want)
		}
	}
}

func TestCompareWithOneVersionDoesNotPanic(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Fake.VersionRows = screentest.SampleVersions()[:1]
	c := newComparePage(areaUnderTest(s), "m", screentest.ViewFollowingPresenter().Position)
	s.Push(c)
	c.showPairAtIndex(3)
	c.alignmentMenu()
	s.Pop()
}

func TestCompareScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, c := range []struct {
		name    string
		options shell.Options
		size    fyne.Size
		then    func(*comparePage)
	}{
		{"compare-vi", screentest.VietnameseOptions(1), screentest.TabletSize, func(c *comparePage) { c.shiftOlderVersionPages(-1) }},
		{"compare-cover-vi", screentest.VietnameseOptions(1), screentest.TabletSize, func(c *comparePage) {
			c.area.Reader.(*screentest.Fake).PageMappingToReturn = []int{2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 0}
			c.area.Shell.Redraw()
			c.showPairAtIndex(0)
		}},
		{"compare-en-dark-phone", screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, func(c *comparePage) { c.activate(0) }},
		{"compare-vi-phone-200", screentest.VietnameseOptions(2), screentest.PhoneSize, func(*comparePage) {}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, v := newCompareHarness(t, c.options, c.size)
			c.then(v)
			s.AssertScreenshot(c.name)
		})
	}
}

func TestExtremeDataIsNotClipped(t *testing.T) {
	open := func(side int) func(*screentest.Harness) {
		return func(s *screentest.Harness) {
			s.Fake.VersionRows = screentest.SampleVersions()
			c := newComparePage(areaUnderTest(s), "m", screentest.ViewFollowingPresenter().Position)
			s.Push(c)
			c.activate(side)
		}
	}

	screentest.AssertNotClipped(t, []screentest.Case{
		{"pages", screentest.FakeWithExtremeData, screentest.VietnameseOptions(1), screentest.TabletSize, open(1)},
		{"older", screentest.FakeWithExtremeData, screentest.VietnameseOptions(1), screentest.TabletSize, open(0)},
	})
}
