package screen

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// secondDocumentView returns the view of a user who reads the item's second document alone.
func secondDocumentView() reader.ReaderView {
	v := followingView()
	v.Position.Place, v.Document, v.Hash, v.Page, v.Pages = meeting.PageRef{Document: "d2", Version: 1, Page: 3}, v.ItemRow.Documents[1], "h2", 3, 12
	v.Following, v.OffPresentedPage, v.SameDocument = false, true, false
	return v
}

// multiDocumentFake is a fake with a separate document for each hash.
type multiDocumentFake struct {
	*fakeActions
	all map[string]*fakeDocument
}

func (s *multiDocumentFake) Document(_ string, _ meeting.ItemID, hash string) (Document, string) {
	if s.all[hash] == nil {
		s.all[hash] = &fakeDocument{hash: hash, pages: 12}
	}
	return s.all[hash], ""
}

func TestTabsStayAndAreClosed(t *testing.T) {
	s := newHarness(t, signedInFake(), viOptions(1), tablet)
	s.actions = &multiDocumentFake{s.fake, map[string]*fakeDocument{}}
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	if r.tabs.strip() != nil {
		t.Error("one document has tabs")
	}
	s.fake.reader = secondDocumentView()
	s.Update()
	r.page.ZoomBy(2)
	zoom := r.page.Zoom()
	if len(r.tabs.shown) != 2 || !r.tabs.shown[1].Current || !r.tabs.shown[0].Presented || r.tabs.strip() == nil {
		t.Fatalf("tabs %+v", r.tabs.shown)
	}
	r.tabs.selectTab(r.tabs.shown[0])
	if !s.hasCommand("back to presenter") {
		t.Errorf("the presented document's tab: %v", s.fake.commands)
	}
	s.fake.reader = followingView()
	s.Update()
	s.pop()
	r = newReaderPage(s.Shell, "m")
	s.push(r)
	if len(r.tabs.shown) != 2 {
		t.Fatalf("after leaving the reader: %+v", r.tabs.shown)
	}
	r.tabs.selectTab(r.tabs.shown[1])
	if !s.hasCommand("document i2 d2 1 3") {
		t.Errorf("did %v", s.fake.commands)
	}
	s.fake.reader = secondDocumentView()
	s.Update()
	if got := r.page.Zoom(); got < zoom*0.99 || got > zoom*1.01 {
		t.Errorf("a tab comes back at %v, was left at %v", got, zoom)
	}
	s.fake.commands = nil
	r.tabs.closeTab(r.tabs.shown[1])
	if !s.hasCommand("back to presenter") {
		t.Errorf("closing the tab at hand: %v", s.fake.commands)
	}
	s.fake.reader = followingView()
	s.Update()
	if len(r.tabs.shown) != 0 || r.tabs.open.find(secondDocumentView().Position) >= 0 {
		t.Errorf("the tab stays: %+v", r.tabs.open.all)
	}
	s.fake.stage = device.StageSignIn
	s.Update()
	if s.tabs != nil {
		t.Error("the next person sees what was open")
	}
}

func TestTabsAreBounded(t *testing.T) {
	var tabs openTabs
	at := func(n int) agenda.Position {
		return agenda.Position{Item: "i", Place: meeting.PageRef{Document: meeting.DocumentID(fmt.Sprint(n)), Version: 1, Page: 1}}
	}
	for n := range maxTabs {
		tabs.visit(at(n))
	}
	tabs.visit(agenda.Position{})
	tabs.visit(at(0))
	tabs.visit(at(99))
	if len(tabs.all) != maxTabs || tabs.find(at(0)) < 0 || tabs.find(at(1)) >= 0 {
		t.Errorf("open are %+v", tabs.all)
	}
	tabs.retain(func(s agenda.Position) bool { return s != at(99) })
	if tabs.find(at(99)) >= 0 || len(tabs.all) != maxTabs-1 {
		t.Errorf("what is gone stays: %+v", tabs.all)
	}
	tabs.saveViewState(at(0), pageview.ViewportState{})
	tabs.saveViewState(at(77), pageview.ViewportState{})
}

func TestTabScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, c := range []struct {
		name    string
		options Options
		size    fyne.Size
		panel   panel
	}{
		{"tabs-vi", viOptions(1), tablet, noPanel},
		{"tabs-en-dark-phone", enOptions(theme.Dark), phone, morePanel},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newHarness(t, signedInFake(), c.options, c.size)
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			s.fake.reader = secondDocumentView()
			s.Update()
			if c.panel != noPanel {
				r.togglePanel(c.panel)
			}
			s.assertScreenshot(c.name)
		})
	}
}
