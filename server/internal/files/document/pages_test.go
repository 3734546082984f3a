package document

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"phonghop/shared/protocol"
)

func TestEachImageIsRenderedOnce(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	doc := s.upload(t, "5 pages")
	var wg sync.WaitGroup
	for i := range 100 {
		wg.Go(func() {
			got, err := s.Page(t.Context(), doc.Hash, i%5+1, 800)
			if err != nil {
				t.Error(err)
				return
			}
			want := strings.Repeat(fmt.Sprintf("draw %d 800 {0 0 0 0}", i%5+1), 50)
			if string(got.Data) != want || got.Width != 800 || got.Height != 1600 {
				t.Errorf("page %d: got %.20s", i%5+1, got.Data)
			}
		})
	}

	wg.Wait()
	for page := 1; page <= 5; page++ {
		if n := s.fake.callCount(fmt.Sprintf("draw %d 800 {0 0 0 0}", page)); n != 1 {
			t.Errorf("page %d was drawn %d times", page, n)
		}
	}
}

func TestPageETagsAndContentTypes(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	doc := s.upload(t, "2 pages")

	render := func(page int) RenderedImage {
		d, err := s.Page(t.Context(), doc.Hash, page, 200)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}

	a := render(1)
	again := render(1)

	b := render(2)
	if a.ETag != again.ETag || a.ETag == b.ETag || !strings.HasPrefix(a.ETag, `"`) {
		t.Errorf("etags %s %s %s", a.ETag, again.ETag, b.ETag)
	}
	if a.ContentType != "image/png" || again.ContentType != "image/png" || b.ContentType != "image/jpeg" {
		t.Errorf("kinds %s %s %s", a.ContentType, again.ContentType, b.ContentType)
	}
}

func TestInvalidImageRequestsAreRefused(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	doc := s.upload(t, "2 pages")
	for _, width := range []int{0, -1, 1, 801, 1 << 40} {
		_, err := s.Page(t.Context(), doc.Hash, 1, width)
		wantCode(t, err, CodeBadRequest)
		_, err = s.Tile(t.Context(), doc.Hash, 1, width, 0, 0)
		wantCode(t, err, CodeBadRequest)
	}

	for _, page := range []int{0, -1, 3, 1 << 40} {
		_, err := s.Page(t.Context(), doc.Hash, page, 800)
		wantCode(t, err, CodeNoSuchPage)
		_, err = s.Text(t.Context(), doc.Hash, page)
		wantCode(t, err, CodeNoSuchPage)
	}

	for _, at := range [][2]int{{-1, 0}, {0, -1}, {7, 0}, {0, 9}, {1 << 60, 1 << 60}} {
		_, err := s.Tile(t.Context(), doc.Hash, 1, 3200, at[0], at[1])
		wantCode(t, err, CodeBadRequest)
	}

	for _, hash := range []string{"", "../../x", strings.Repeat("0", 64)} {
		_, err := s.Page(t.Context(), hash, 1, 800)
		wantCode(t, err, CodeNotFound)
	}
}

func TestTilesCoverThePage(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		size := Size{
			W: rapid.Float32Range(MinSidePoints, MaxSidePoints).Draw(t, "w"),
			H: rapid.Float32Range(MinSidePoints, MaxSidePoints).Draw(t, "h"),
		}

		req := imageRequest{width: rapid.SampledFrom(TileWidths).Draw(t, "width"), isTile: true}
		if maxWidth := protocol.MaxTileWidth(float64(size.W), float64(size.H)); req.width > maxWidth {
			if _, err := req.tileRect(size); !errors.Is(err, &Refusal{Code: CodeBadRequest}) {
				t.Fatalf("%d of a page of %v: %v", req.width, size, err)
			}
			req.width = maxWidth
		}

		w, h := PixelSize(size, req.width)
		last := Rect{}
		for req.x = 0; ; req.x++ {
			rect, err := req.tileRect(size)
			if err != nil {
				break
			}
			if rect.Empty() || rect.X != last.X+last.W || rect.X+rect.W > w || rect.H > h {
				t.Fatalf("tile %d is %+v of %dx%d", req.x, rect, w, h)
			}
			last = rect
		}

		if last.X+last.W != w {
			t.Fatalf("the last column ends at %d of %d", last.X+last.W, w)
		}

		req.x, req.y = 0, (h-1)/TileSize
		if rect, err := req.tileRect(size); err != nil || rect.Y+rect.H != h {
			t.Fatalf("the last row is %+v of %d, %v", rect, h, err)
		}
	})
}

// Foreground jobs run before background jobs. This includes a job that was queued in the background and later requested
// in the foreground.
func TestForegroundJobsRunFirst(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		q := newJobQueue(1)
		var order []string
		var wg sync.WaitGroup

		submit := func(key string, background bool) {
			wg.Go(func() {
				_, err := runJob(t.Context(), q, key, background, func(context.Context) (string, error) {
					time.Sleep(time.Second)
					order = append(order, key)
					return key, nil
				})
				if err != nil {
					t.Error(err)
				}
			})

			synctest.Wait()
		}

		submit("running", true)
		submit("background", true)
		submit("promoted", true)
		submit("urgent", false)
		submit("promoted", false)
		submit("promoted", true)
		wg.Wait()
		if got := strings.Join(order, " "); got != "running urgent promoted background" {
			t.Errorf("order: %s", got)
		}

		q.close()
	})
}

func TestBackgroundJobsLeaveOneWorkerFree(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		q := newJobQueue(3)
		running := map[bool]int{}

		maxRunning := map[bool]int{}
		var mu sync.Mutex
		var wg sync.WaitGroup
		for i := range 20 {
			background := i%2 == 0
			wg.Go(func() {
				_, err := runJob(t.Context(), q, fmt.Sprint(i), background, func(context.Context) (int, error) {
					mu.Lock()
					running[background]++
					maxRunning[background] = max(maxRunning[background], running[background])
					mu.Unlock()
					time.Sleep(time.Second)
					mu.Lock()
					running[background]--
					mu.Unlock()
					return 0, nil
				})
				if err != nil {
					t.Error(err)
				}
			})
		}

		wg.Wait()
		if maxRunning[true] > 2 || maxRunning[false] > 3 || maxRunning[false] < 2 {
			t.Errorf("maximum concurrent jobs, by background flag = %v", maxRunning)
		}

		q.close()
	})
}

// A queued job never starts if no caller waits for it any more. If one caller stops waiting for a running job, the job
// still finishes for the other callers.
func TestJobWithoutWaitersIsDropped(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		q := newJobQueue(1)
		var ran []string
		submit := func(ctx context.Context, key string) chan error {
			done := make(chan error, 1)
			go func() {
				_, err := runJob(ctx, q, key, false, func(context.Context) (int, error) {
					time.Sleep(time.Second)
					ran = append(ran, key)
					return 0, nil
				})
				done <- err
			}()

			synctest.Wait()
			return done
		}

		ctx, cancel := context.WithCancel(t.Context())
		first := submit(ctx, "first")
		second := submit(t.Context(), "first")
		queued := submit(ctx, "queued")
		cancel()
		if err := <-first; !errors.Is(err, context.Canceled) {
			t.Errorf("first: %v", err)
		}
		if err := <-queued; !errors.Is(err, context.Canceled) {
			t.Errorf("queued: %v", err)
		}
		if err := <-second; err != nil {
			t.Errorf("second: %v", err)
		}

		q.close()
		if got := strings.Join(ran, " "); got != "first" {
			t.Errorf("ran: %s", got)
		}
	})
}

func TestCloseLeaksNoGoroutines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // it fails if a goroutine remains after the cleanup
		s := newService(t, func(c *Config) { c.PrerenderPages = 3 })
		s.upload(t, "20 pages")
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	})
}

// fullDiskStore is a Store whose PutText always fails.
type fullDiskStore struct{ Store }

func (fullDiskStore) PutText(context.Context, string, int, Text) error {
	return errors.New("the disk is full")
}

func TestTextIsReturnedWhenSaveFails(t *testing.T) {
	t.Parallel()
	s := newService(t, func(c *Config) { c.Store = fullDiskStore{c.Store} })

	d, err := s.Upload(t.Context(), "a.pdf", strings.NewReader("2 pages"))
	if err != nil {
		t.Fatal(err)
	}

	text, err := s.Text(t.Context(), d.Hash, 2)
	if err != nil || text.String() != "page-2\n" {
		t.Errorf("text.String() = %q, err = %v", text.String(), err)
	}
	if _, err := s.getOrExtractText(t.Context(), d.Hash, 1, true); err == nil {
		t.Error("background extraction ignored the save error")
	}
}

// slowStore is a Store whose PutText waits until unblock is closed.
type slowStore struct {
	Store
	unblock chan struct{}
}

func (s slowStore) PutText(ctx context.Context, hash string, page int, text Text) error {
	<-s.unblock
	return s.Store.PutText(ctx, hash, page, text)
}

func TestExtractionContinuesWhileTextIsSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		unblock := make(chan struct{})
		s := newService(t, func(c *Config) { c.Store = slowStore{c.Store, unblock} })
		doc := s.upload(t, "70 pages")
		synctest.Wait()
		if got := len(s.fake.callOrder()) - 1; got != textPagesPerStep { // after "inspect"
			t.Errorf("%d pages were extracted before the first was saved", got)
		}

		close(unblock)
		if err := s.WaitIdle(t.Context()); err != nil {
			t.Fatal(err)
		}
		if got, err := s.Coverage(t.Context(), []string{doc.Hash}); err != nil || got[doc.Hash].ExtractedPages != 70 {
			t.Errorf("coverage: %v, %v", got, err)
		}
	})
}
