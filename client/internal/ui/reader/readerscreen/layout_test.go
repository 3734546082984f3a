package readerscreen

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// withPanel returns a setup that opens the reader with a panel, unless that is noPanel.
func withPanel(p sidePanelKind) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		r := newPage(screensUnderTest(s), "m")
		s.Push(r)
		if p != noPanel {
			r.panels.toggle(p)
		}
	}
}

func TestExtremeDataIsNotClippedInPanels(t *testing.T) {
	var cases []screentest.Case
	for name, p := range map[string]sidePanelKind{
		"pages":      pagesPanel,
		"presenting": presentPanel,
		"tools":      morePanel,
		"search":     searchPanel,
		"ink":        inkPanel,
	} {
		cases = append(cases, screentest.Case{
			Name:    name,
			Fake:    screentest.FakeWithExtremeData,
			Options: screentest.VietnameseOptions(1),
			Setup:   withPanel(p),
		})
	}

	screentest.AssertNotClipped(t, cases)
}

func TestReaderFitsSmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	following := screentest.ViewFollowingPresenter()
	alone := screentest.ViewReadingIndependently()
	presenter := presenterView()
	asked := following
	asked.Waiting = screentest.SampleWaiting()
	asked.CanWithdrawPresenterRequest = true

	for name, c := range map[string]struct {
		view  reader.View
		panel sidePanelKind
	}{
		"following": {following, noPanel}, "alone": {alone, noPanel}, "presenting": {presenter, noPanel},
		"asked": {asked, noPanel}, "ended": {reader.View{Phase: meeting.Closed}, noPanel},
		"pages": {alone, pagesPanel}, "present": {presenter, presentPanel}, "more": {alone, morePanel},
		"find": {alone, searchPanel}, "ink": {alone, inkPanel},
	} {
		screentest.AssertFitsSmallPhone(t, name, screentest.SignedInFake, func(s *screentest.Harness) {
			s.Fake.ReaderView = c.view
			withPanel(c.panel)(s)
		})
	}
}

func presenterView() reader.View {
	v := screentest.ViewFollowingPresenter()
	v.Presenting.UserIsPresenter = true
	v.CanTurnPageForAll = true
	v.CanRequestPresenterRole = false
	v.CanReturnAllToPresenter = true
	v.HasFollowerCounts = true
	v.Followers = session.FollowerCounts{Following: 15, NotFollowing: 2}
	return v
}
