package readerscreen

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// sampleSentence is a part of the text of sampleTextDocument.
const sampleSentence = "Tổng thu ngân sách"

// openWithScreenReader opens the reader and waits until the page's text is in the mirror.
func openWithScreenReader(t *testing.T) (*screentest.Harness, *uitest.ScreenReader) {
	f := screentest.SignedInFake()
	f.Doc.PageText = sampleTextDocument().PageText
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	r := uitest.NewScreenReader(t, s.Window.Canvas(), s.AccessibleScreen)
	r.WaitFor(sampleSentence, s.RunOneQueuedFunc)
	return s, r
}

func TestTextIsDroppedWhenDocumentBecomesConfidential(t *testing.T) {
	s, r := openWithScreenReader(t)
	s.Fake.Doc = &screentest.FakeDocument{PageCount: s.Fake.Doc.PageCount}
	s.Fake.ReaderView.Document.Handling.Watermark = true
	s.Update()
	r.Update()
	if strings.Contains(strings.Join(r.Lines(), "\n"), sampleSentence) || len(s.TopView().(*Page).text.words) > 0 {
		t.Fatalf("the text can still be read or selected: %q", r.Lines())
	}

	r.WaitFor(i18n.T("a11y.text_confidential"), s.RunOneQueuedFunc)
}

func TestBlockedDocumentGivesWayToTheReason(t *testing.T) { // [A23]
	s, r := openWithScreenReader(t)
	s.TopView().(*Page).panels.kind = pagesPanel // it has its own scroll container
	s.Fake.Doc.Withheld = true
	s.Fake.Doc = nil
	s.Fake.DocumentLoadErr = device.NewError(string(meeting.ConfidentialElsewhere))
	s.Update()
	r.Update()

	lines := strings.Join(r.Lines(), "\n")
	if strings.Contains(lines, sampleSentence) ||
		!strings.Contains(lines, i18n.T("reader.withheld")) ||
		strings.Contains(lines, i18n.T("common.retry")) {
		t.Errorf("the screen has %q", r.Lines())
	}
}

func TestAnotherDocumentIsAnnounced(t *testing.T) {
	s, r := openWithScreenReader(t)
	r.Announced = nil
	s.Fake.ReaderView.Document.Title = "Annex"
	s.Update()
	r.Update()
	r.Update()
	if !slices.Equal(r.Announced, []string{"Annex"}) {
		t.Errorf("announced %q", r.Announced)
	}
}

func TestPageTurnIsAnnouncedInReflowMode(t *testing.T) {
	doc := sampleTextDocument()
	s, page := newReflowHarness(t, doc, screentest.VietnameseOptions(1), screentest.TabletSize)
	enableReflow(s, page)
	r := uitest.NewScreenReader(t, s.Window.Canvas(), s.AccessibleScreen)
	r.Announced = nil
	s.Fake.ReaderView.Page++
	s.Update()
	r.WaitFor(sampleSentence, s.RunOneQueuedFunc)

	want := []string{i18n.T("a11y.page", s.Fake.ReaderView.Page, doc.PageCount)}
	if !page.reflow.isShowing() || !slices.Equal(r.Announced, want) {
		t.Errorf("announced %q, want %q, in %q", r.Announced, want, r.Lines())
	}
}
