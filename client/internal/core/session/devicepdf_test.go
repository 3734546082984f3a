package session

import (
	"bytes"
	"context"
	"errors"
	"image"
	"io"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/platform/pdfrender/pdfrendertest"
	"phonghop/shared/domain/meeting"
)

// fakeEngine is a pdfrender.Engine that only reads the file and compares it with fakePDF.
type fakeEngine struct {
	loaded chan struct{}

	mu                  sync.Mutex
	state               pdfrender.State
	checkErr, renderErr error
	hasOpenDocument     bool
}

func newFakeEngine(state pdfrender.State) *fakeEngine {
	e := &fakeEngine{loaded: make(chan struct{})}
	if state != pdfrender.Loading {
		e.finishLoading(state)
	}
	return e
}

func (e *fakeEngine) configure(change func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	change()
}

func (e *fakeEngine) finishLoading(state pdfrender.State) {
	e.configure(func() { e.state = state })
	close(e.loaded)
}

func (e *fakeEngine) State() (state pdfrender.State) {
	e.configure(func() { state = e.state })
	return state
}

func (e *fakeEngine) Load() <-chan struct{} { return e.loaded }
func (e *fakeEngine) CloseDocuments()       { e.configure(func() { e.hasOpenDocument = false }) }

func (e *fakeEngine) open(doc pdfrender.Document, result *error) error {
	data, err := io.ReadAll(doc.Open())
	if err != nil {
		return err
	}
	if !bytes.Equal(data, fakePDF(doc.SizeBytes)) {
		return pdfrender.ErrFailed
	}

	e.configure(func() {
		e.hasOpenDocument = true
		err = *result
	})

	return err
}

func (e *fakeEngine) Check(_ context.Context, doc pdfrender.Document, _ int) error {
	return e.open(doc, &e.checkErr)
}

func (e *fakeEngine) Render(_ context.Context, doc pdfrender.Document, _ pdfrender.Request) (pdfrender.Bitmap, error) {
	if err := e.open(doc, &e.renderErr); err != nil {
		return nil, err
	}
	return &pdfrendertest.Bitmap{RGBA: image.NewRGBA(image.Rect(0, 0, 1, 1))}, nil
}

// fakePDF returns a file in which every piece differs.
func fakePDF(size int64) []byte {
	data := make([]byte, size)
	for i := range data {
		data[i] = byte(i % 251)
	}
	return data
}

// pdfRef is the document of newServerWithPDF.
var pdfRef = DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(9)}

// newServerWithPDF returns a server whose only document has two pages and the given size.
func newServerWithPDF(size int64) *fakeServer {
	f := newFakeServer()
	f.executeAsSecretary(meeting.AddItem{ID: pdfRef.Item, Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	f.executeAsSecretary(meeting.AttachDocument{
		Item:     pdfRef.Item,
		Document: "doc",
		Title:    "Báo cáo",
		Hash:     pdfRef.Hash,
		Name:     "a.pdf",
		Pages:    2,
		Bytes:    size,
	})

	f.pdfSize = size
	return f
}

func startWithEngine(t *testing.T, f *fakeServer, area *cache.Area, engine *fakeEngine) *Session {
	t.Helper()
	s := startSessionWith(t, f, Options{UserCache: area, PDFEngine: engine})
	s.SubscribeMeetings(testMeetingID)
	time.Sleep(time.Minute)
	return s
}

func renderFirstPage(s *Session) error {
	_, err := s.DevicePDFs.RenderPage(context.Background(), pdfRef, pdfrender.Request{Page: 1})
	return err
}

func isComplete(s *Session) bool { return s.View().DownloadProgressByHash[pdfRef.Hash].IsComplete() }

const testPDFBytes = 3*pdfChunkBytes + 100

var bothPageImages = []string{"1?width=1600", "2?width=1600"}

func TestPDFIsDownloadedOnceAndRenderedOffline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newServerWithPDF(testPDFBytes)
		area := cache.NewMemory(8 << 20).Area("a")
		engine := newFakeEngine(pdfrender.Ready)

		s := startWithEngine(t, f, area, engine)
		if err := renderFirstPage(s); err != nil || !isComplete(s) {
			t.Fatalf("render: %v; progress %v", err, s.View().DownloadProgressByHash)
		}

		f.configure(func() { f.rendererVersion = 2 }) // does not change the file
		f.dropConnections(0)
		time.Sleep(time.Minute)
		if images, sent := f.requestedImages(), f.sentPDFBytes(); len(images) != 0 || sent != testPDFBytes || !isComplete(s) {
			t.Errorf("fetched the images %v and %d bytes of a PDF of %d", images, sent, testPDFBytes)
		}

		s.Close()
		if engine.hasOpenDocument {
			t.Error("the engine keeps the document after the session")
		}

		f.configure(func() { f.unreachable = true })
		s = startWithEngine(t, f, area, newFakeEngine(pdfrender.Ready))
		if err := renderFirstPage(s); err != nil || !isComplete(s) {
			t.Errorf("offline: %v; progress %v", err, s.View().DownloadProgressByHash)
		}
	})
}

func TestPageImagesReplacePDF(t *testing.T) {
	for name, c := range map[string]struct {
		size      int64
		prepare   func(*fakeServer, *fakeEngine)
		wantBytes int64
	}{
		"huge scan":        {5 << 20, func(*fakeServer, *fakeEngine) {}, 0},
		"old browser":      {100, func(_ *fakeServer, e *fakeEngine) { e.state = pdfrender.Unsupported }, 0},
		"download refused": {100, func(f *fakeServer, _ *fakeEngine) { f.pdfSize = 0 }, 0},
		"wrong size":       {100, func(f *fakeServer, _ *fakeEngine) { f.pdfSize = 101 }, 101},
		"check fails":      {100, func(_ *fakeServer, e *fakeEngine) { e.checkErr = pdfrender.ErrFailed }, 100},
		"restricted":       {100, func(f *fakeServer, _ *fakeEngine) { f.restrictPDF() }, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			f := newServerWithPDF(c.size)
			engine := newFakeEngine(pdfrender.Ready)
			c.prepare(f, engine)

			s := startWithEngine(t, f, cache.NewMemory(8<<20).Area("a"), engine)
			if err := renderFirstPage(s); !errors.Is(err, pdfrender.ErrUnavailable) {
				t.Errorf("%s: render: %v", name, err)
			}

			images := f.requestedImages()
			sent := f.sentPDFBytes()
			if !slices.Equal(images, bothPageImages) || sent != c.wantBytes || !isComplete(s) {
				t.Errorf("%s: fetched the images %v and %d bytes of the PDF; complete: %t", name, images, sent, isComplete(s))
			}
		})
	}
}

// restrictPDF restricts the document's item to the test user.
func (f *fakeServer) restrictPDF() {
	f.executeAsSecretary(meeting.SetAudience{ID: pdfRef.Item, Restricted: true, Audience: []meeting.PersonID{testUser}})
}

func (f *fakeServer) sentPDFBytes() (n int64) {
	f.configure(func() { n = f.pdfBytesSent })
	return n
}

func TestPageImagesAreFetchedAfterRenderingFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newServerWithPDF(100)
		engine := newFakeEngine(pdfrender.Ready)
		engine.renderErr = pdfrender.ErrFailed

		s := startWithEngine(t, f, cache.NewMemory(8<<20).Area("a"), engine)
		if err := renderFirstPage(s); !errors.Is(err, pdfrender.ErrFailed) {
			t.Fatal(err)
		}

		time.Sleep(time.Minute)
		if err := renderFirstPage(s); !errors.Is(err, pdfrender.ErrUnavailable) || !slices.Equal(f.requestedImages(), bothPageImages) {
			t.Errorf("second attempt: %v; fetched %v", err, f.requestedImages())
		}
	})
}

func TestPDFIsDeletedWhenItemBecomesRestricted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newServerWithPDF(testPDFBytes)
		area := cache.NewMemory(8 << 20).Area("a")
		engine := newFakeEngine(pdfrender.Ready)
		s := startWithEngine(t, f, area, engine)
		if !area.HasDocumentPart(pdfRef.Hash, "f4") {
			t.Fatal("the PDF is not cached")
		}

		f.restrictPDF()
		time.Sleep(time.Minute)
		s.Close()

		if area.HasDocumentPart(pdfRef.Hash, "f1") ||
			area.HasDocumentPart(pdfRef.Hash, "f4") ||
			!slices.Equal(f.requestedImages(), bothPageImages) {
			t.Errorf("the PDF is still cached, or the images are missing: %v", f.requestedImages())
		}
	})
}

func TestDocumentIsIncompleteUntilEngineHasLoaded(t *testing.T) {
	for state, wantImages := range map[pdfrender.State][]string{pdfrender.Ready: nil, pdfrender.Unsupported: bothPageImages} {
		synctest.Test(t, func(t *testing.T) {
			f := newServerWithPDF(100)
			engine := newFakeEngine(pdfrender.Loading)

			s := startWithEngine(t, f, cache.NewMemory(8<<20).Area("a"), engine)
			if err := renderFirstPage(s); !errors.Is(err, pdfrender.ErrUnavailable) || isComplete(s) {
				t.Errorf("while loading: %v; complete: %t", err, isComplete(s))
			}

			engine.finishLoading(state)
			time.Sleep(time.Minute)
			if !isComplete(s) || !slices.Equal(f.requestedImages(), wantImages) {
				t.Errorf("state %d: complete: %t; fetched %v", state, isComplete(s), f.requestedImages())
			}
		})
	}
}

func TestMissingFontDelaysPDFWithoutFailingIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newServerWithPDF(100)
		engine := newFakeEngine(pdfrender.Ready)
		engine.checkErr = pdfrender.ErrUnavailable
		engine.renderErr = pdfrender.ErrUnavailable

		s := startWithEngine(t, f, cache.NewMemory(8<<20).Area("a"), engine)
		if err := renderFirstPage(s); !errors.Is(err, pdfrender.ErrUnavailable) || isComplete(s) {
			t.Errorf("without the font: %v; complete: %t", err, isComplete(s))
		}

		engine.configure(func() { engine.checkErr, engine.renderErr = nil, nil })
		time.Sleep(time.Minute)
		if err := renderFirstPage(s); err != nil || !isComplete(s) || len(f.requestedImages()) > 0 {
			t.Errorf("with the font: %v; complete: %t; fetched %v", err, isComplete(s), f.requestedImages())
		}
	})
}

func TestPresentedPageIsFetchedBeforeLargePDF(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newServerWithPDF(testPDFBytes)
		chair := meeting.Actor{Person: testUser}
		for _, c := range []meeting.Command{
			meeting.OpenSitting{},
			meeting.SetItemState{Item: pdfRef.Item, To: meeting.Running},
			meeting.GivePresenter{Item: pdfRef.Item, To: testUser},
			meeting.ShowPage{Item: pdfRef.Item, PageRef: meeting.PageRef{Document: "doc", Page: 2}},
		} {
			f.execute(chair, c)
		}

		s := startWithEngine(t, f, cache.NewMemory(8<<20).Area("a"), newFakeEngine(pdfrender.Ready))
		err := s.Submit(testMeetingID, meeting.ShowPage{Item: pdfRef.Item, PageRef: meeting.PageRef{Document: "doc", Page: 1}})
		if err != nil {
			t.Fatal(err)
		}

		time.Sleep(time.Minute)
		file := "item-1/documents/" + pdfRef.Hash
		chunk := file + "?prefetch=1"
		got := f.requestedDocumentPaths()

		want := []string{file + "/info", file + "/pages/2?width=800", chunk, chunk, chunk, chunk}
		if !slices.Equal(got, want) {
			t.Errorf("fetched\n%v\nwant\n%v", got, want)
		}
	})
}
