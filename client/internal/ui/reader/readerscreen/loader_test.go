package readerscreen

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

func TestLoaderLoadsAgainOnlyIfTheRulesChange(t *testing.T) {
	f := screentest.SignedInFake()
	position := newTestPosition(f)
	loads := 0
	services := &Services{LoadDocument: func(string, meeting.ItemID, string) (display.Document, error) {
		loads++
		return f.Doc, nil
	}}
	l := newDocumentLoader(services, reader.File{}, position)

	l.load()
	l.load()
	if loads != 1 || l.hash() != "h1" {
		t.Fatalf("%d loads, hash %q", loads, l.hash())
	}

	f.ReaderView.Document.Handling.NoDownload = true
	position.load()
	l.load()
	if loads != 2 || !l.rules().NoDownload {
		t.Errorf("%d loads, rules %+v", loads, l.rules())
	}
}

func TestLoaderWaitsAfterAFailureUnlessItIsForgotten(t *testing.T) {
	s, core := newTestCore(t, screentest.TabletSize)
	l := newDocumentLoader(&Services{LoadDocument: s.Fake.Document}, reader.File{}, core.position)
	doc := s.Fake.Doc
	s.Fake.Doc = nil
	s.Fake.DocumentLoadErr = device.NewError("network")
	l.load()

	s.Fake.Doc = doc
	l.load()
	if l.current() != nil || l.err() == nil || l.pageID() != (documentPageID{}) {
		t.Fatalf("no delay after the failure: error %v, page %+v", l.err(), l.pageID())
	}

	l.forgetFailure()
	l.load()
	if l.current() == nil || l.err() != nil {
		t.Errorf("the document is not loaded: %v", l.err())
	}
}
