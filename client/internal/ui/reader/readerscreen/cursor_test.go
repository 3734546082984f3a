package readerscreen

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

// A person who submitted a file can read it page by page before it is approved. This also works on a phone.
func TestSubmittedFileCanBeRead(t *testing.T) {
	f := screentest.FakeWithSubmissions()
	f.Doc = &screentest.FakeDocument{PageCount: 3}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.Tap(i18n.T("inbox.submit_documents") + ": " + f.Submissions[0].Title)
	if !s.TapIcon(i18n.T("submission.read")) {
		t.Fatal("the submitted file has no read button")
	}

	v := s.TopView().(filePage)
	s.TapIcon(i18n.T("reader.next"))
	if v.Title() != "Đề án.docx" || v.pageView.Page() != 2 || !s.ShowsText(i18n.T("reader.page_short", 2, 3)) {
		t.Errorf("%s, page %d", v.Title(), v.pageView.Page())
	}

	v.ShowPage(4)
	if v.pageView.Page() != 3 {
		t.Error("the viewer turned past the last page")
	}

	s.Pop()
	f.Doc = nil
	f.DocumentLoadErr = device.NewError("not_found")
	s.TapIcon(i18n.T("submission.read"))
	if !s.ShowsText(i18n.Refusal("not_found")) {
		t.Error("the load error is not shown")
	}
}

func TestScreenReaderGetsThePageText(t *testing.T) {
	f := screentest.FakeWithSubmissions()
	f.Doc = &screentest.FakeDocument{PageCount: 3, PageText: screentest.PageWithText("Budget")}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.Tap(i18n.T("inbox.submit_documents") + ": " + f.Submissions[0].Title)
	s.TapIcon(i18n.T("submission.read"))
	r := uitest.NewScreenReader(t, s.Window.Canvas(), s.AccessibleScreen)
	r.WaitFor("Budget", s.RunOneQueuedFunc)
	f.Doc.PageText = screentest.PageWithText("Annex")
	r.PressButton(i18n.T("reader.next"))
	r.WaitFor("Annex", s.RunOneQueuedFunc)
}

func TestFileIsSearchedAndAnnotatedWithoutMovingTheMeetingPosition(t *testing.T) {
	for _, ref := range []session.DocumentRef{{Meeting: "m", Item: "official", Hash: "h"}, {Task: "t", Hash: "h"}} {
		f := screentest.SignedInFake()
		f.Doc = &screentest.FakeDocument{PageCount: 3, PageText: screentest.PageWithText("Budget")}
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		screensUnderTest(s).OpenFile("Minutes", ref)
		r := s.TopView().(filePage)
		r.searchPanel().QueryField.SetText("budget")

		for r.searchPanel().Search(); r.searchPanel().View.IsSearching && s.RunOneQueuedFunc(10*time.Second); {
		}

		r.searchPanel().GoToAdjacentHit(-1)
		if r.pageView.Page() != 3 || s.HasRecordedCommand("page 3") {
			t.Errorf("the last hit is on page %d; commands %q", r.pageView.Page(), f.RecordedCommands)
		}

		penWrites := r.ink.StartsStroke(pointer.Event{Kind: pointer.KindPen, Phase: pointer.Down})
		if want := ref.Task == ""; penWrites != want || s.HasIconButton(i18n.T("reader.pen")) != want {
			t.Errorf("%+v: writing should be offered: %t", ref, want)
		}
	}
}
