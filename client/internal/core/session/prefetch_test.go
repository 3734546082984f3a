package session

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// presentPage starts the second item and presents the given page.
func (f *fakeServer) presentPage(page int) {
	chair := meeting.Actor{Person: testUser}
	f.execute(chair, meeting.OpenSitting{})
	f.execute(chair, meeting.SetItemState{Item: "item-2", To: meeting.Running})
	f.execute(chair, meeting.GivePresenter{Item: "item-2", To: testUser})
	f.execute(chair, meeting.ShowPage{Item: "item-2", PageRef: meeting.PageRef{Document: "doc", Page: page}})
}

func TestPrefetchStartsWithPresentedPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2, 4)
		f.presentPage(3)
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)
		paths := f.requestedDocumentPaths()
		at := "item-2/documents/" + fakeHash(2)

		first := []string{
			at + "/info",
			at + "/pages/3?width=800",
			at + "/pages/3?width=1600",
			at + "/pages/4?width=1600",
			at + "/pages/2?width=1600",
			at + "/pages/1?width=1600",
		}
		if len(paths) < len(first) || !slices.Equal(paths[:len(first)], first) {
			t.Errorf("fetched first:\n%v\nwant\n%v", paths[:min(len(paths), 8)], first)
		}

		other := slices.IndexFunc(paths, func(p string) bool { return p == "item-1/documents/"+fakeHash(1)+"/pages/1?width=1600" })
		last := slices.Index(paths, at+"/pages/1?width=1600")
		if other < last || last < 0 {
			t.Errorf("another document at %d before the presented one is complete at %d", other, last)
		}
		if want := 2 + 1 + (2 + 4); len(paths) != want {
			t.Errorf("%d fetches, want %d: each page in one width, and a preview of the presented page", len(paths), want)
		}

		v := s.View()
		if v.DownloadProgressByHash[fakeHash(1)] != (DownloadProgress{2, 2}) ||
			v.DownloadProgressByHash[fakeHash(2)] != (DownloadProgress{4, 4}) {
			t.Errorf("loading: %v", v.DownloadProgressByHash)
		}
	})
}

func TestPrefetchUsesOneWidthThatSuitsTheWindow(t *testing.T) {
	for name, c := range map[string]struct {
		width, height int
		want          []string
	}{
		"phone":           {1080, 2340, []string{"1?width=1600", "2?width=1600"}},
		"laptop":          {1920, 1080, []string{"1?width=1600", "2?width=1600"}},
		"tablet":          {2360, 1640, []string{"1?width=2400", "2?width=2400"}},
		"portrait tablet": {1640, 2360, []string{"1?width=2400", "2?width=2400"}},
	} {
		synctest.Test(t, func(t *testing.T) {
			f := newFakeServer(2)
			s := startSessionWith(t, f, Options{
				UserCache:  cache.NewMemory(1 << 20).Area("a"),
				WindowSize: func() (int, int) { return c.width, c.height },
			})
			s.SubscribeMeetings(testMeetingID)
			time.Sleep(time.Minute)
			if got := f.requestedImages(); !slices.Equal(got, c.want) || !s.View().DownloadProgressByHash[fakeHash(1)].IsComplete() {
				t.Errorf("%s: fetched %v, want %v; progress %v", name, got, c.want, s.View().DownloadProgressByHash)
			}
		})
	}
}

// requestedImages lists the page images that were fetched, as "PAGE?width=WIDTH".
func (f *fakeServer) requestedImages() (images []string) {
	for _, path := range f.requestedDocumentPaths() {
		if _, image, ok := strings.Cut(path, "/pages/"); ok {
			images = append(images, image)
		}
	}
	return images
}

func TestPrefetchResumesAfterReconnect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(3)
		f.bodyOverrides["item-1/documents/"+fakeHash(1)+"/pages/2?width=1600"] = []byte("not a picture")
		f.unreachable = true
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)

		_, err := s.Documents.PageImage(t.Context(), DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}, 1, 800)
		if CodeOf(err) != CodeNotCached {
			t.Errorf("without a network: %v", err)
		}

		f.configure(func() { f.unreachable = false })
		time.Sleep(time.Minute)
		if got := s.View().DownloadProgressByHash[fakeHash(1)]; got != (DownloadProgress{2, 3}) {
			t.Errorf("with one corrupt page: %v", got)
		}

		data, err := s.Documents.PageImage(t.Context(), DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}, 2, 800)
		if err != nil || len(data) == 0 {
			t.Errorf("requested again: %v", err)
		}

		synctest.Wait()
		if got := s.View().DownloadProgressByHash[fakeHash(1)]; !got.IsComplete() {
			t.Errorf("then: %v", got)
		}
	})
}

func TestOfflineStartCountsCachedPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2, 3)
		area := cache.NewMemory(1 << 20).Area("a")
		s := startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)
		s.Close()
		f.configure(func() { f.unreachable = true })
		s = startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)

		got := s.View().DownloadProgressByHash
		if got[fakeHash(1)] != (DownloadProgress{2, 2}) || got[fakeHash(2)] != (DownloadProgress{3, 3}) {
			t.Errorf("on the device: %v", got)
		}
	})
}

func TestWatermarkedPagesSurviveAnOfflineRestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		f.executeAsSecretary(meeting.SetDocumentHandling{Item: "item-1", Document: "doc", Handling: meeting.Handling{Watermark: true}})
		area := cache.NewMemory(1 << 20).Area("a")

		for _, unreachable := range []bool{false, true} {
			f.configure(func() { f.unreachable = unreachable })
			s := startSession(t, f, area, nil)
			s.SubscribeMeetings(testMeetingID)
			time.Sleep(time.Minute)

			if got := s.View().DownloadProgressByHash[fakeHash(1)]; got != (DownloadProgress{2, 2}) {
				t.Errorf("unreachable %t: on the device: %v", unreachable, got)
			}
			s.Close()
		}
	})
}

func TestRevokedDocumentsAreDeleted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1, 1)
		area := cache.NewMemory(1 << 20).Area("a")
		s := startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute)
		if !area.HasDocumentPart(fakeHash(1), pageImageCacheName(1, 1600)) {
			t.Fatal("not prefetched")
		}

		f.executeAsSecretary(meeting.SetAudience{ID: "item-1", Restricted: true})
		synctest.Wait()
		if area.HasDocumentPart(fakeHash(1), pageImageCacheName(1, 1600)) || area.HasDocumentPart(fakeHash(1), "info") {
			t.Error("the restricted document is still on the device")
		}
		if !area.HasDocumentPart(fakeHash(2), pageImageCacheName(1, 1600)) {
			t.Error("the other one is gone too")
		}

		saved, _ := area.LoadRecord(meetingRecordPrefix + testMeetingID)
		if len(saved) == 0 || strings.Contains(string(saved), fakeHash(1)) {
			t.Errorf("the cached meeting of %d bytes still names the document", len(saved))
		}

		s.Close()

		// Restrict the other item while the device is offline.
		f.execute(meeting.Actor{Person: "van", IsRoomSecretary: true}, meeting.SetAudience{ID: "item-2", Restricted: true})
		s = startSession(t, f, area, nil)
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Second)
		if area.HasDocumentPart(fakeHash(2), pageImageCacheName(1, 1600)) {
			t.Error("a newly restricted item stays on the device")
		}
	})
}

func TestSharedDownloadIsCancelledWhenLastCallerLeaves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(1)
		f.unblockPageResponses = make(chan struct{})
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		synctest.Wait()
		ref := DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}
		ctx, cancel := context.WithCancel(t.Context())
		impatient := make(chan error, 1)
		go func() {
			_, err := s.Documents.PageImage(ctx, ref, 1, 1600)
			impatient <- err
		}()
		slow := make(chan error, 1)
		go func() {
			_, err := s.Documents.PageImage(t.Context(), ref, 1, 1600)
			slow <- err
		}()
		time.Sleep(time.Millisecond)
		cancel()
		if err := <-impatient; CodeOf(err) != "canceled" {
			t.Errorf("the cancelled caller got %v", err)
		}

		close(f.unblockPageResponses)
		if err := <-slow; err != nil {
			t.Errorf("who waited: %v", err)
		}
		if len(f.requestedDocumentPaths()) != 1 {
			t.Errorf("%d fetches", len(f.requestedDocumentPaths()))
		}
	})
}

func TestPrefetchPausesForForegroundFetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeServer(2)
		f.unblockPageResponses = make(chan struct{})
		s := startSession(t, f, cache.NewMemory(1<<20).Area("a"), nil)
		synctest.Wait()
		done := make(chan error, 1)
		go func() {
			_, err := s.Documents.PageImage(t.Context(), DocumentRef{Meeting: testMeetingID, Item: "item-1", Hash: fakeHash(1)}, 2, 1600)
			done <- err
		}()
		synctest.Wait()
		s.SubscribeMeetings(testMeetingID)
		time.Sleep(time.Minute / 4) // less than the request timeout
		if got := f.requestedDocumentPaths(); len(got) != 0 {
			t.Errorf("prefetched meanwhile: %v", got)
		}

		close(f.unblockPageResponses)
		if err := <-done; err != nil {
			t.Fatal(err)
		}

		time.Sleep(time.Second)
		if got := s.View().DownloadProgressByHash[fakeHash(1)]; !got.IsComplete() {
			t.Errorf("afterwards: %v", got)
		}
	})
}

// The prefetcher must examine each page only once. If it scanned a long document from the start before each download,
// the scans would take longer than the downloads.
func TestPrefetchVisitsEachPageOnce(t *testing.T) {
	const pages = 5000
	f := newPrefetchAttempts()
	ref := DocumentRef{Meeting: "m", Item: "i", Hash: fakeHash(1)}
	looked := 0
	got := []int{}

	next := func() (prefetchItem, bool) {
		var found prefetchItem
		ok := false
		yieldDocumentPages(ref, f.firstUntriedPage(ref, 800), pages, 800, func(w prefetchItem) bool {
			looked++
			found = w
			ok = f.mark(w)
			return !ok
		})
		return found, ok
	}

	f.mark(prefetchItem{ref: ref, page: 7, width: 800}) // near the presented page
	for w, ok := next(); ok; w, ok = next() {
		got = append(got, w.page)
	}

	if len(got) != pages || slices.Contains(got, 7) || !slices.IsSorted(got) { // with the document's info
		t.Errorf("%d parts were tried, page 7 twice: %t", len(got), slices.Contains(got, 7))
	}
	if looked > 3*pages {
		t.Errorf("visited %d parts for %d", looked, pages)
	}

	f.unmark(prefetchItem{ref: ref, page: 9, width: 800})
	f.unmark(prefetchItem{ref: ref, page: 4, width: 800})
	if w, ok := next(); !ok || w.page != 4 {
		t.Errorf("tried again: page %d, %t", w.page, ok)
	}
	if w, ok := next(); !ok || w.page != 9 {
		t.Errorf("then: page %d, %t", w.page, ok)
	}
	if w, ok := next(); ok {
		t.Errorf("and page %d", w.page)
	}

	f.reset()
	if w, ok := next(); !ok || w.page != 0 {
		t.Errorf("afresh: page %d, %t", w.page, ok)
	}
}

// When the server's renderer version changes, the session counts its cached pages again. A page that arrives before the
// recount must not make the document look counted.
func TestPageDownloadedRightAfterRendererVersionChange(t *testing.T) {
	f := &partCache{cachedPagesByHash: map[string]map[int]bool{}}
	f.recordCachedPage("a", pageImageCacheName(1, protocol.WidthSmall))
	if f.cachedPagesByHash["a"] != nil {
		t.Error("the recount is skipped")
	}

	f.cachedPagesByHash["a"] = map[int]bool{}
	f.recordCachedPage("a", pageImageCacheName(1, protocol.WidthSmall))
	if !f.cachedPagesByHash["a"][1] {
		t.Error("it is not counted")
	}
}

// Each notification redraws the window, and each walk through the plan visits all documents.
func TestPrefetchWorkDoesNotGrowWithThePages(t *testing.T) {
	count := func(pages int) (notifications, walks int64) {
		synctest.Test(t, func(t *testing.T) {
			var changes, plans atomic.Int64
			s := startSessionWith(t, newFakeServer(pages, pages), Options{
				UserCache: cache.NewMemory(1 << 20).Area("a"),
				OnChange:  func() { changes.Add(1) },
				WindowSize: func() (int, int) {
					plans.Add(1)
					return 800, 600
				},
			})

			s.SubscribeMeetings(testMeetingID)
			time.Sleep(time.Minute)
			if got := s.View().DownloadProgressByHash[fakeHash(2)]; !got.IsComplete() {
				t.Errorf("progress: %v", got)
			}

			notifications = changes.Load()
			walks = plans.Load()
		})

		return notifications, walks
	}

	fewNotifications, fewWalks := count(2)
	if notifications, walks := count(200); notifications > fewNotifications+20 || walks > fewWalks+20 {
		t.Errorf("400 pages: %d notifications and %d walks; 4 pages: %d and %d", notifications, walks, fewNotifications, fewWalks)
	}
}
