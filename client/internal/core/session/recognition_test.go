package session

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	pathpkg "path"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

// scanResponse answers a request about a scanned document, or returns nil. The caller holds f.mu.
func (f *fakeServer) scanResponse(path string) []byte {
	if f.recognition == nil {
		return nil
	}
	if strings.HasSuffix(path, "/recognition") {
		return must(json.Marshal(f.recognition))
	}

	pagePath, kind := pathpkg.Split(path)
	if kind != "text" && kind != "texts" {
		return nil
	}

	first := must(strconv.Atoi(pathpkg.Base(pagePath)))
	var info protocol.DocumentInfo
	_ = json.Unmarshal(f.documentInfo(path), &info)

	var run []byte
	for page := first; page <= min(info.Pages, first+protocol.TextRunPages-1); page++ {
		pending := slices.Contains(f.recognition.Pending, page)
		text := must(json.Marshal(protocol.PageText{Page: page, Pending: pending, Recognized: !pending}))
		if kind == "text" {
			return text
		}
		var packed bytes.Buffer
		w := must(gzip.NewWriterLevel(&packed, gzip.HuffmanOnly))
		_, _ = w.Write(text)
		_ = w.Close()
		run = textrun.Page{Pending: pending, Gzip: packed.Bytes()}.AppendTo(run)
	}

	return run
}

func TestTextIsPrefetchedInRunsAndReadOffline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const pages = 2*protocol.TextRunPages + 1
		f := newFakeServer(pages, 3)
		area := cache.NewMemory(1 << 20).Area("a")
		f.recognition = &protocol.Recognition{}
		s := startSession(t, f, area, nil)
		ref := DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}
		s.SubscribeMeetings(testMeetingID)

		readAll := func(when string) {
			time.Sleep(time.Minute)
			for page := 1; page <= pages; page++ {
				if got, err := s.Documents.PageText(t.Context(), ref, page); err != nil || got.Page != page {
					t.Fatalf("%s, page %d: %+v, %v", when, page, got, err)
				}
			}
		}

		readAll("online")
		if n := strings.Count(strings.Join(f.requestedDocumentPaths(), " "), "/text"); n != 3+1 {
			t.Errorf("%d requests for texts, want one per run", n)
		}

		f.configure(func() {
			f.recognition = nil
			f.rendererVersion = 2
		}) // the new texts do not arrive
		f.dropConnections(0)
		readAll("after an upgrade")
		s.Close()
		f.configure(func() { f.unreachable = true })
		s = startSession(t, f, area, nil)
		readAll("offline")
		if err := area.DeleteDocuments(ref.Hash); err != nil {
			t.Fatal(err)
		}

		if _, ok := s.Documents.CachedPageText(ref, pages); ok {
			t.Error("the run that was read last outlives its document")
		}
	})
}

func TestPendingTextIsReplacedInTheCache(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(3)
		area := cache.NewMemory(1 << 20).Area("a")
		ref := DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}
		var s *Session

		// step waits a minute, and checks which cached pages are recognised and how many texts were downloaded.
		step := func(when string, progress protocol.Recognition, want string, wantDownloads int) (requests int) {
			t.Helper()
			f.configure(func() {
				f.recognition = &progress
				f.requestedPaths = nil
			})

			if s == nil {
				s = startSession(t, f, area, nil)
				s.SubscribeMeetings(testMeetingID)
			}

			time.Sleep(time.Minute + time.Second)
			got := ""
			for page := 1; page <= 3; page++ {
				data, ok := s.Documents.CachedPageText(ref, page)
				got += map[bool]string{true: "r", false: "p"}[ok && strings.Contains(string(data), "recognized")] +
					map[bool]string{false: "?"}[ok]
			}

			paths := f.requestedDocumentPaths()
			if downloads := strings.Count(strings.Join(paths, " "), "/text"); got != want || downloads != wantDownloads {
				t.Errorf("%s: pages %s after %d downloads, want %s after %d", when, got, downloads, want, wantDownloads)
			}

			return len(paths)
		}

		step("without Tesseract", protocol.Recognition{Pending: []int{1, 2, 3}}, "ppp", 1)
		if n := step("later", protocol.Recognition{Pending: []int{1, 2, 3}}, "ppp", 0); n > 0 {
			t.Errorf("%d requests to a server that recognises nothing", n)
		}

		f.dropConnections(0)
		step("after the server restarted", protocol.Recognition{Pending: []int{1, 3}, Running: true}, "prp", 1)
		step("while it runs", protocol.Recognition{Pending: []int{3}, Running: true}, "rrp", 1)
		if !s.Documents.WasPageTextReplaced(ref, 1) || s.Documents.WasPageTextReplaced(ref, 3) {
			t.Error("want the text of page 1 reported as replaced, and not that of page 3")
		}

		f.configure(func() { f.unreachable = true })
		f.dropConnections(0)
		if got, err := s.Documents.PageText(t.Context(), ref, 3); err != nil || !got.Pending {
			t.Errorf("offline: %+v, %v", got, err)
		}

		s.Close()
		s = nil
		f.configure(func() { f.unreachable = false })
		step("after the device restarted", protocol.Recognition{Recognized: 3}, "rrr", 1)
		if n := step("at the end", protocol.Recognition{Recognized: 3}, "rrr", 0); n > 0 || area.HasDocumentPart(ref.Hash, "x3-pending") {
			t.Errorf("%d requests, or the pending text is still cached", n)
		}
	})
}

func TestProvisionalOutlineIsReplacedInTheCache(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(3)
		ref := DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}
		f.recognition = &protocol.Recognition{Running: true}
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)

		for _, isRunning := range []bool{true, false} {
			f.configure(func() { f.recognition.Running = isRunning })
			time.Sleep(time.Minute + time.Second)
			info, ok := s.Documents.CachedDocumentInfo(ref)
			if !ok || info.Provisional != isRunning || s.Documents.HasFinalDocumentInfo(ref) == isRunning {
				t.Errorf("running %v: cached %v, provisional %v", isRunning, ok, info.Provisional)
			}
		}
	})
}
