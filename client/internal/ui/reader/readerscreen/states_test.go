package readerscreen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// screensUnderTest returns the Area that the harness runs.
func screensUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases(t)) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases(t)) }

// screenCases returns the states that have golden files.
func screenCases(t *testing.T) []screentest.Case {
	with := func(v reader.View) func() *screentest.Fake {
		return func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.ReaderView = v
			return f
		}
	}

	toReader := func(s *screentest.Harness) { s.OpenReader("m") }
	looked := func(v reader.SearchView) func() *screentest.Fake {
		return func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.SearchView = v
			return f
		}
	}

	onTab := func(tab pageListTab) func(*screentest.Harness) {
		return func(s *screentest.Harness) {
			r := newPage(screensUnderTest(s), "m")
			s.Push(r)
			r.pages.tab = tab
			r.panels.toggle(pagesPanel)
		}
	}

	marked := func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.ReaderView.Bookmarked = true
		for i, page := range []int{6, 14} {
			f.BookmarkRows = append(f.BookmarkRows, reader.Bookmark{
				Position:   f.ReaderView.Position,
				ItemNumber: "2",
				Title:      f.MeetingView.Items[1].Documents[0].Title,
			})
			f.BookmarkRows[i].Position.Place.Page = page
			f.BookmarkRows[i].OnOldVersion = page > 10
		}

		return f
	}

	paper := func(p pageview.ColorMode) shell.Options {
		o := screentest.VietnameseOptions(1)
		o.Preferences.Paper = p
		return o
	}

	layout := func(l pageview.PageLayout) shell.Options {
		o := screentest.VietnameseOptions(1)
		o.Preferences.Layout = l
		return o
	}

	wandered := func() reader.View {
		v := screentest.ViewFollowingPresenter()
		v.CanGoBack = true
		return v
	}

	return []screentest.Case{
		{
			"reader-left-hand-vi",
			with(screentest.ViewReadingIndependently()),
			screentest.LeftHandOptions(),
			screentest.TabletSize,
			withPanel(pagesPanel),
		},
		{"reader-vi", screentest.SignedInFake, screentest.VietnameseOptions(1), screentest.TabletSize, toReader},
		{
			"reader-apart-en",
			with(screentest.ViewReadingIndependently()),
			screentest.EnglishOptions(theme.Light),
			screentest.TabletSize,
			toReader,
		},
		{
			"reader-pages-vi",
			with(screentest.ViewReadingIndependently()),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			withPanel(pagesPanel),
		},
		{
			"reader-presenting-en",
			with(presenterView()),
			screentest.EnglishOptions(theme.Dark),
			screentest.TabletSize,
			withPanel(presentPanel),
		},
		{
			"search-vi",
			looked(screentest.SampleSearchResults()),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) { s.Push(newSearchScreen(screensUnderTest(s), "m")) },
		},
		{
			"search-offline-en-phone",
			looked(offlineSearchResults()),
			screentest.EnglishOptions(theme.Dark),
			screentest.PhoneSize,
			func(s *screentest.Harness) { s.Push(newSearchScreen(screensUnderTest(s), "m")) },
		},
		{
			"search-none-vi",
			looked(reader.SearchView{Phrase: "đâu tư"}),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) { s.Push(newSearchScreen(screensUnderTest(s), "m")) },
		},
		{
			"reader-search-vi",
			looked(screentest.SampleSearchResults()),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) {
				r := newPage(screensUnderTest(s), "m")
				s.Push(r)
				r.panels.toggle(searchPanel)
				r.searchPanel().GoToAdjacentHit(1)
			},
		},
		{
			"reader-hit-vi-phone",
			looked(screentest.SampleSearchResults()),
			screentest.VietnameseOptions(1),
			screentest.PhoneSize,
			func(s *screentest.Harness) {
				r := newPage(screensUnderTest(s), "m")
				s.Push(r)
				r.searchPanel().GoToAdjacentHit(1)
			},
		},
		{"reader-outline-en", screentest.SignedInFake, screentest.EnglishOptions(theme.Light), screentest.TabletSize, onTab(outlineTab)},
		{"reader-marks-vi", marked, screentest.VietnameseOptions(1), screentest.TabletSize, onTab(bookmarksTab)},
		{"reader-tools-cream-vi", with(wandered()), paper(pageview.ColorModeSepia), screentest.TabletSize, withPanel(morePanel)},
		{"reader-night-vi", with(screentest.ViewReadingIndependently()), paper(pageview.ColorModeNight), screentest.TabletSize, toReader},
		{"reader-vi-200", with(screentest.ViewReadingIndependently()), screentest.VietnameseOptions(2), screentest.TabletSize, toReader},
		{"reader-phone-vi", with(screentest.ViewReadingIndependently()), screentest.VietnameseOptions(1), screentest.PhoneSize, toReader},
		{
			"reader-phone-tools-en",
			with(screentest.ViewReadingIndependently()),
			screentest.EnglishOptions(theme.Light),
			screentest.PhoneSize,
			withPanel(morePanel),
		},
		{
			"reader-phone-vi-200",
			with(screentest.ViewReadingIndependently()),
			screentest.VietnameseOptions(2),
			screentest.PhoneSize,
			toReader,
		},
		{
			"pages-phone-vi-200",
			with(screentest.ViewReadingIndependently()),
			screentest.VietnameseOptions(2),
			screentest.PhoneSize,
			withPanel(pagesPanel),
		},
		{"reader-ended-vi", with(reader.View{Phase: meeting.Closed}), screentest.VietnameseOptions(1), screentest.TabletSize, toReader},
		{"reader-wishes-vi-phone", func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.ReaderView.Waiting = screentest.SampleWaiting()
			f.ReaderView.CanWithdrawPresenterRequest = true
			return f
		}, screentest.VietnameseOptions(1), screentest.PhoneSize, toReader},
		{"reader-two-vi", func() *screentest.Fake {
			f := fakeWithAnnotations(t) // on page 6, which is not the current page
			f.ReaderView.Page = 5
			f.ReaderView.Position.Place.Page = 5
			f.InkView.Target.Page = 5
			return f
		}, layout(pageview.TwoPages), fyne.NewSize(1280, 800), func(s *screentest.Harness) {
			r := newPage(screensUnderTest(s), "m")
			r.projector.projectorHintShown = true // the toast would disappear after a while
			s.Push(r)
			r.layout.setFit(pageview.FitPage)
		}},
		{"reader-turned-vi", func() *screentest.Fake {
			f := fakeWithAnnotations(t)
			f.DocumentQuarterTurns = 1
			return f
		}, screentest.VietnameseOptions(1), fyne.NewSize(1280, 800), withPanel(presentPanel)},
		{
			"reader-part-vi",
			with(screentest.ViewFollowingPresenter()),
			screentest.VietnameseOptions(1),
			screentest.TabletSize,
			func(s *screentest.Harness) {
				r := newPage(screensUnderTest(s), "m")
				s.Push(r)
				for s.RunOneQueuedFunc(100 * time.Millisecond) {
				}
				s.Fake.ReaderView.Viewport = &session.Viewport{Page: s.Fake.ReaderView.Position.Place, Top: 0.6, Height: 0.3}
				r.follower.scrolledByUser = true
				s.Refresh()
			},
		},
		{
			"reader-rolling-vi",
			with(screentest.ViewFollowingPresenter()),
			layout(pageview.Continuous),
			fyne.NewSize(1280, 800),
			func(s *screentest.Harness) {
				r := newPage(screensUnderTest(s), "m")
				s.Push(r)
				for s.RunOneQueuedFunc(100 * time.Millisecond) {
				}
				r.pageView.ScrollTo(700)
			},
		},
		{
			"reader-tools-two-vi",
			with(screentest.ViewFollowingPresenter()),
			layout(pageview.TwoPages),
			fyne.NewSize(1280, 800),
			withPanel(morePanel),
		},
		{"reader-together-vi", func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.ReaderView.ReadingAheadForbidden = true
			f.ReaderView.LastAllowedPage = 6
			return f
		}, screentest.VietnameseOptions(1), screentest.TabletSize, toReader},
		{"reader-together-en-phone", func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.ReaderView = screentest.ViewReadingIndependently()
			f.ReaderView.ReadingAheadForbidden = true
			f.ReaderView.LastAllowedPage = 6
			return f
		}, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, toReader},
		{"reader-hold-vi", func() *screentest.Fake {
			f := screentest.SignedInFake()
			f.ReaderView = presenterView()
			f.ReaderView.CanForbidReadingAhead = true
			return f
		}, screentest.VietnameseOptions(1), screentest.TabletSize, withPanel(presentPanel)},
	}
}
