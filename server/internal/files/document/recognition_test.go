package document

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/shared/text"
)

// scanRenderer treats every page as a scan. Its images hold the last word of the file and the page number.
type scanRenderer struct{ *fakeRenderer }

func (scanRenderer) Text(context.Context, string, int) (Text, error) { return Text{}, nil }

func (scanRenderer) Draw(_ context.Context, file string, page, _ int, _ Rect) (Image, error) {
	data, err := os.ReadFile(file)
	words := strings.Fields(string(data))
	return Image{Data: fmt.Appendf(nil, "%s%d", words[len(words)-1], page)}, err
}

// fakeRecognizer takes a minute per page. It records the images, fails on "bad1", panics on "panic1" and cannot
// read "handwriting1".
type fakeRecognizer struct{ images []string }

func (r *fakeRecognizer) Recognize(ctx context.Context, _ Size, render func(int) (Image, error)) ([]Line, error) {
	img, err := render(2000)
	if err != nil {
		return nil, err
	}

	select {
	case <-time.After(time.Minute):
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	r.images = append(r.images, string(img.Data))
	if string(img.Data) == "bad1" {
		return nil, errors.New("crashed")
	}
	if string(img.Data) == "handwriting1" {
		return textOf(100, "MẬT").Lines, ErrIllegible
	}
	if string(img.Data) == "panic1" {
		panic("index out of range")
	}

	return textOf(
		100,
		"Điều 1. Dự toán ngân sách nhà nước của thành phố năm sau",
		"được Hội đồng nhân dân quyết định tại kỳ họp cuối năm.",
	).Lines, nil
}

func newScanService(t *testing.T, from *fixture) (fixture, *fakeRecognizer) {
	t.Helper()
	recognizer := &fakeRecognizer{}
	return newService(t, func(c *Config) {
		c.Renderer = scanRenderer{newFakeRenderer()}
		c.Recognizer = recognizer
		if from != nil {
			c.Store = from.store
			c.Blobs = from.config.Blobs
		}
	}), recognizer
}

func (f fixture) uploadScan(t *testing.T, content string) string {
	t.Helper()
	hash := f.upload(t, content).Hash
	synctest.Wait()
	return hash
}

// recognizeFor runs recognition for the given number of minutes and a half.
func (f fixture) recognizeFor(t *testing.T, minutes time.Duration, urgent ...string) {
	ctx, cancel := context.WithTimeout(t.Context(), minutes*time.Minute+30*time.Second)
	defer cancel()
	new(jobs.Runner).Run(ctx, f.RecognitionJob(func(context.Context) []string { return urgent }))
}

func (f fixture) assertProgress(t *testing.T, hash, want string) {
	t.Helper()
	got, err := f.RecognitionProgress(t.Context(), hash)
	if err != nil || fmt.Sprintf("{%v %v %v}", got.PendingPages, got.RecognizedCount, got.IsRunning) != want {
		t.Errorf("progress = %v, %v, want %s", got, err, want)
	}
}

func TestRecognitionTakesUrgentDocumentsFirstAndResumes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, first := newScanService(t, nil)
		old := f.uploadScan(t, "1 pages old")
		current := f.uploadScan(t, "3 pages current")
		newest := f.uploadScan(t, "1 pages new")
		f.recognizeFor(t, 2, hashOf("typed"), current)
		f.assertProgress(t, current, "{[3] 2 true}")

		restarted, second := newScanService(t, &f)
		restarted.recognizeFor(t, 10, current)
		if got := slices.Concat(first.images, second.images); fmt.Sprint(got) != "[current1 current2 current3 new1 old1]" {
			t.Errorf("order = %v", got)
		}

		restarted.assertProgress(t, current, "{[] 3 false}")
		q, _ := text.ParseQuery("nhà nước")
		if found, err := restarted.SearchAll(t.Context(), q); err != nil || found[old] != 1 || found[current] != 3 || found[newest] != 1 {
			t.Errorf("pages found = %v, %v", found, err)
		}
	})
}

func TestFailingPageIsSkippedUntilRestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, recognizer := newScanService(t, nil)
		hash := f.uploadScan(t, "2 pages bad")
		f.recognizeFor(t, 60)
		if got := fmt.Sprint(recognizer.images); got != "[bad1 bad1 bad2]" {
			t.Errorf("attempts = %s", got)
		}
		f.assertProgress(t, hash, "{[1] 1 false}")
		restarted, _ := newScanService(t, &f)
		restarted.assertProgress(t, hash, "{[1] 1 true}")
	})
}

func TestIllegiblePageSaysSoAndKeepsItsPrintedWords(t *testing.T) { // [H22a]
	synctest.Test(t, func(t *testing.T) {
		f, _ := newScanService(t, nil)
		hash := f.uploadScan(t, "2 pages handwriting")
		f.recognizeFor(t, 60)
		f.assertProgress(t, hash, "{[] 1 false}")
		progress, _ := f.RecognitionProgress(t.Context(), hash)
		text, err := f.Text(t.Context(), hash, 1)
		page := text.PageText(1)
		if err != nil || !page.Unreadable || !page.Recognized || len(page.Lines) != 1 || fmt.Sprint(progress.UnreadablePages) != "[1]" {
			t.Errorf("got %+v, %+v, %v", page, progress, err)
		}
	})
}

func TestPanicInRecognitionFailsOnlyItsPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, _ := newScanService(t, nil)
		hash := f.uploadScan(t, "2 pages panic")
		f.recognizeFor(t, 60)
		f.assertProgress(t, hash, "{[1] 1 false}")
	})
}

// staleIndexStore lists page 1 of every document as pending, whatever its text says.
type staleIndexStore struct {
	Store
	listings int
}

func (s *staleIndexStore) ScannedPages(context.Context, string) (Scans, error) {
	s.listings++
	if s.listings > 100 {
		return Scans{}, nil // ends a busy loop
	}
	return Scans{PendingPages: []int{1}}, nil
}

func TestPageThatStaysListedAsPendingIsSkipped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := &staleIndexStore{}
		f := newService(t, func(c *Config) {
			store.Store = c.Store
			c.Store = store
			c.Renderer = scanRenderer{newFakeRenderer()}
			c.Recognizer = &fakeRecognizer{}
		})

		f.uploadScan(t, "1 pages stale")
		f.recognizeFor(t, 60)
		if store.listings > recognitionAttempts+1 {
			t.Errorf("the pending pages were listed %d times", store.listings)
		}
	})
}

func TestStoredScansAreRecognizedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, _ := newScanService(t, nil)
		hash := f.uploadScan(t, "2 pages stored")
		garbage := textOf(100, "Di6u 1")
		recognized := textOf(100, "Điều 2")
		garbage.RendererVersion = RendererVersion - 1
		recognized.RendererVersion = RendererVersion - 1
		recognized.Scan = ScanRecognized

		err := errors.Join(f.store.PutText(t.Context(), hash, 1, garbage), f.store.PutText(t.Context(), hash, 2, recognized))
		if err != nil {
			t.Fatal(err)
		}

		upgraded, recognizer := newScanService(t, &f)
		upgraded.recognizeFor(t, 10)
		upgraded.assertProgress(t, hash, "{[] 2 false}")

		got, err := upgraded.Text(t.Context(), hash, 2)
		if err != nil || got.String() != "Điều 2\n" || fmt.Sprint(recognizer.images) != "[stored1]" {
			t.Errorf("page 2 = %q, %v; recognised %v", got.String(), err, recognizer.images)
		}
	})
}

func TestReanchorMapIsProvisionalUntilScansAreRecognized(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, _ := newScanService(t, nil)
		first := f.uploadScan(t, "1 pages first")
		rescanned := f.uploadScan(t, "1 pages again")
		if m, err := f.ReanchorMap(t.Context(), first, rescanned); err != nil || !m.Provisional || m.MapPage(1) != 0 {
			t.Errorf("before recognition: %+v, %v", m, err)
		}
		f.recognizeFor(t, 10)
		if m, err := f.ReanchorMap(t.Context(), first, rescanned); err != nil || m.Provisional || m.MapPage(1) != 1 {
			t.Errorf("after recognition: %+v, %v", m, err)
		}
	})
}

func TestOutlineAndChangesAreProvisionalUntilScansAreRecognized(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, _ := newScanService(t, nil)
		first := f.uploadScan(t, "1 pages first")
		second := f.uploadScan(t, "2 pages second")
		for want, isProvisional := range []bool{true, false} {
			if o := f.Outline(t.Context(), Record{Hash: first}); o.IsProvisional != isProvisional || len(o.Entries) != want {
				t.Errorf("outline: %+v, want %d entries", o, want)
			}
			if c, err := f.Changes(t.Context(), first, second); err != nil || c.Provisional != isProvisional || len(c.Changes) != want {
				t.Errorf("changes: %+v, %v, want %d", c, err, want)
			}
			f.recognizeFor(t, 10)
		}

		f.SetErasedCheck(func(hash string) bool { return hash == first })
		if _, err := f.Changes(t.Context(), first, second); !errors.Is(err, &Refusal{Code: CodeErased}) {
			t.Errorf("after erasure: %v", err)
		}
	})
}

func TestHeadingsReplaceAnAccidentalOutline(t *testing.T) { // [H19]
	synctest.Test(t, func(t *testing.T) {
		f, _ := newScanService(t, nil)
		hash := f.uploadScan(t, "4 pages first")
		f.recognizeFor(t, 10)
		for _, c := range []struct {
			title       string
			count, want int
		}{{"Mở đầu", 1, 4}, {"Mở đầu", 12, 12}, {"Nơi nhận:", 12, 4}} {
			own := slices.Repeat([]OutlineEntry{{Title: c.title, Page: 2}}, c.count)
			if o := f.Outline(t.Context(), Record{Hash: hash, Info: Info{Outline: own}}); len(o.Entries) != c.want {
				t.Errorf("%+v: %+v", c, o)
			}
		}
	})
}
