package fileviewer

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/uitest"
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
	v := s.TopView().(*fileViewer)
	s.TapIcon(i18n.T("reader.next"))
	if v.fileName != "Đề án.docx" || v.pageView.Page() != 2 || !s.ShowsText(i18n.T("approving.page", 2, 3)) {
		t.Errorf("%s, page %d", v.fileName, v.pageView.Page())
	}
	v.goToPage(4)
	if v.pageView.Page() != 2 {
		t.Error("the viewer turned past the last page")
	}
	s.Pop()
	f.Doc, f.DocumentLoadErr = nil, device.NewError("not_found")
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
