package session

import (
	"bytes"
	"image/png"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
)

// After the server's renderer version changes, the cached images stay in use until their replacements are downloaded
// from the new URLs.
func TestPagesAreRefetchedForNewRendererVersion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		area := cache.NewMemory(1 << 20).Area("a")
		s := startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)
		ref := DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}

		width := func(s *Session, when string, want int) {
			t.Helper()
			data, err := s.Documents.PageImage(t.Context(), ref, 1, 1600)
			if err != nil {
				t.Fatalf("%s: %v", when, err)
			}
			if c, err := png.DecodeConfig(bytes.NewReader(data)); err != nil || c.Width != want {
				t.Errorf("%s: an image of %d pixels (%v), want %d", when, c.Width, err, want)
			}
		}

		width(s, "at first", 40)
		f.configure(func() {
			f.unreachable = true
			f.rendererVersion = 2
		})
		f.dropConnections(0)
		width(s, "while the server is changed", 40)

		before := len(f.requestedDocumentPaths())
		f.configure(func() { f.unreachable = false })
		time.Sleep(time.Minute)

		fetched := f.requestedDocumentPaths()[before:]
		for _, path := range fetched {
			if !strings.HasSuffix(path, "render_version=2") {
				t.Errorf("asked for %s", path)
			}
		}

		if len(fetched) != 1+2 {
			t.Errorf("fetched anew: %v", fetched)
		}

		width(s, "then", 42)
		if !s.View().DownloadProgressByHash[fakeHash(1)].IsComplete() {
			t.Errorf("loading: %v", s.View().DownloadProgressByHash)
		}
		if area.HasDocumentPart(fakeHash(1), "p1-1600") {
			t.Error("the old image is still cached")
		}

		s.Close()
		f.configure(func() { f.unreachable = true })
		width(startSession(t, f, area, nil), "at the next start, without a network", 42)
	})
}
