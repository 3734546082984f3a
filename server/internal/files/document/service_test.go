package document

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"testing/synctest"
)

func wantCode(t testing.TB, err error, code Code) {
	t.Helper()
	if !errors.Is(err, &Refusal{Code: code}) {
		t.Fatalf("got error %v, want %s", err, code)
	}
}

func TestUpload(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	const content = "3 pages of something"

	doc, err := s.Upload(t.Context(), "Tờ trình 12/TTr.pdf", strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}

	if doc.Hash != hashOf(content) ||
		doc.SizeBytes != int64(len(content)) ||
		doc.Info.PageCount() != 3 ||
		doc.Name != "Tờ trình 12-TTr.pdf" {
		t.Errorf("doc = %+v", doc)
	}

	f, err := s.Open(t.Context(), doc.Hash)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()

	if _, err := f.Seek(8, io.SeekStart); err != nil {
		t.Fatal(err)
	}
	if rest, err := io.ReadAll(f); err != nil || string(rest) != content[8:] || f.ETag != `"`+doc.Hash+`"` {
		t.Errorf("read %q, %v, etag %s", rest, err, f.ETag)
	}
}

func TestUploadTwiceInspectsOnce(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	var wg sync.WaitGroup
	for range 10 {
		wg.Go(func() {
			if _, err := s.Upload(t.Context(), "a.pdf", strings.NewReader("2 pages")); err != nil {
				t.Error(err)
			}
		})
	}

	wg.Wait()
	if n := s.fake.callCount("inspect"); n != 1 {
		t.Errorf("inspected %d times", n)
	}
}

func TestUploadRefusals(t *testing.T) {
	t.Parallel()
	errLost := errors.New("connection lost")
	for _, c := range []struct {
		name    string
		content io.Reader
		code    Code
		err     error
	}{
		{"not a document", strings.NewReader("nothing"), CodeNotPDF, nil},
		{"no bytes", strings.NewReader(""), CodeEmpty, nil},
		{"too many bytes", bytes.NewReader(make([]byte, 101)), CodeTooLarge, nil},
		{"too many pages", strings.NewReader("11 pages"), CodeTooManyPages, nil},
		{"cut", io.MultiReader(strings.NewReader("3 pages"), iotest.ErrReader(errLost)), "", errLost},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := newService(t, func(c *Config) {
				c.MaxUploadBytes = 100
				c.MaxPages = 10
			})

			_, err := s.Upload(t.Context(), "a.pdf", c.content)
			if c.err != nil {
				if !errors.Is(err, c.err) {
					t.Errorf("err = %v", err)
				}
			} else {
				wantCode(t, err, c.code)
			}

			for _, content := range []string{"nothing", "", "11 pages", "3 pages"} {
				if _, err := s.blobs.Stat(hashOf(content)); err == nil {
					t.Errorf("%q was not deleted", content)
				}
			}
		})
	}
}

func TestUploadCanBeRetriedAfterTransientFailure(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	s.fake.errByCall["inspect"] = errors.New("no worker")
	if _, err := s.Upload(t.Context(), "a.pdf", strings.NewReader("2 pages")); err == nil {
		t.Fatal("no error")
	}
	if _, err := s.blobs.Stat(hashOf("2 pages")); err == nil {
		t.Error("the file was not deleted")
	}

	s.fake.mu.Lock()
	delete(s.fake.errByCall, "inspect")
	s.fake.mu.Unlock()
	s.upload(t, "2 pages")
}

func TestDelete(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)

	doc := s.upload(t, "2 pages")
	if _, err := s.Page(t.Context(), doc.Hash, 1, 800); err != nil {
		t.Fatal(err)
	}

	for range 2 {
		if err := s.Delete(t.Context(), doc.Hash); err != nil {
			t.Fatal(err)
		}
	}

	_, err := s.Page(t.Context(), doc.Hash, 1, 800)
	wantCode(t, err, CodeNotFound)
	_, err = s.Open(t.Context(), doc.Hash)
	wantCode(t, err, CodeNotFound)
	_, err = s.Text(t.Context(), doc.Hash, 1)
	wantCode(t, err, CodeNotFound)
	if s.imageCache.index.Bytes() != 0 {
		t.Errorf("%d bytes of pictures are left", s.imageCache.index.Bytes())
	}

	s.upload(t, "2 pages")
}

func TestTextIsExtractedInBackground(t *testing.T) {
	t.Parallel()
	s := newService(t, func(c *Config) { c.PrerenderPages = 5 })
	doc := s.upload(t, "12 pages")
	if err := s.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if pending, err := s.store.ListPendingText(t.Context()); err != nil || len(pending) != 0 {
		t.Errorf("unread: %v, %v", pending, err)
	}

	for page := 1; page <= 12; page++ {
		if _, err := s.Text(t.Context(), doc.Hash, page); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Page(t.Context(), doc.Hash, page, 800); err != nil {
			t.Fatal(err)
		}
	}

	order := s.fake.callOrder()
	if order[12] != "text 12" ||
		order[13] != "draw 1 800 {0 0 0 0}" ||
		s.fake.callCount("text 12") != 1 ||
		s.fake.callCount("draw 5 800 {0 0 0 0}") != 1 {
		t.Errorf("calls: %v", order)
	}
}

func TestBackgroundSkipsBadPages(t *testing.T) {
	t.Parallel()
	s := newService(t, func(c *Config) { c.PrerenderPages = 10 })
	s.fake.errByCall["text 2"] = Refuse(CodeBroken, "")
	s.fake.errByCall["draw 1 800 {0 0 0 0}"] = Refuse(CodeTimeout, "")
	doc := s.upload(t, "3 pages")
	if err := s.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}

	text, err := s.Text(t.Context(), doc.Hash, 2)
	if err != nil || !text.Truncated || len(text.Lines) != 0 {
		t.Errorf("Text() = %+v, %v", text, err)
	}
	if s.fake.callCount("text 3") != 1 || s.fake.callCount("draw 3 800 {0 0 0 0}") != 1 {
		t.Errorf("calls: %v", s.fake.callOrder())
	}
}

func TestTextExtractionResumesAfterRestart(t *testing.T) {
	t.Parallel()
	store := NewTestStore(t)
	s := newService(t, func(c *Config) { c.Store = store })
	doc := s.upload(t, "4 pages")
	if err := s.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}

	// Keep the text of pages 1 and 2 only, as if the server had stopped during extraction.
	ctx := t.Context()
	record, err := store.Document(ctx, doc.Hash)
	err = errors.Join(err, store.DeleteDocument(ctx, doc.Hash), store.PutDocument(ctx, record))
	for page := 1; page <= 2; page++ {
		err = errors.Join(err, store.PutText(ctx, doc.Hash, page, Text{RendererVersion: RendererVersion}))
	}

	if err != nil {
		t.Fatal(err)
	}

	restarted := newService(t, func(c *Config) {
		c.Store = store
		c.Blobs = s.blobs
	})
	if err := restarted.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(restarted.fake.callOrder(), ","); got != "text 3,text 4" {
		t.Errorf("calls: %s", got)
	}
}

// Text that an older renderer version extracted is extracted again, at startup or on request. If the page can no longer
// be read, its old text is kept.
func TestOutdatedTextIsExtractedAgain(t *testing.T) {
	t.Parallel()
	store := NewTestStore(t)
	s := newService(t, func(c *Config) { c.Store = store })
	doc := s.upload(t, "4 pages")
	if err := errors.Join(s.WaitIdle(t.Context()), s.Close()); err != nil {
		t.Fatal(err)
	}

	previous := Text{Lines: []Line{{Words: []Word{{Text: "th"}, {Text: "nh"}}}}, RendererVersion: 1}
	makeOutdated := func(pages ...int) {
		for _, page := range pages {
			if err := store.PutText(t.Context(), doc.Hash, page, previous); err != nil {
				t.Fatal(err)
			}
		}
	}

	makeOutdated(2, 3)
	restarted := newService(t, func(c *Config) {
		c.Store = store
		c.Blobs = s.blobs
	})
	restarted.fake.errByCall["text 3"] = Refuse(CodeBroken, "")
	if err := restarted.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(restarted.fake.callOrder(), ","); got != "text 2,text 3" {
		t.Errorf("calls: %s", got)
	}

	makeOutdated(4)
	for page, want := range map[int]bool{2: false, 3: true, 4: false} {
		text, err := restarted.Text(t.Context(), doc.Hash, page)
		if err != nil || text.RendererVersion != RendererVersion || (text.String() == previous.String()) != want {
			t.Errorf("page %d: %+v, %v", page, text, err)
		}
	}
}

func TestClose(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	doc := s.upload(t, "30 pages")
	if err := s.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}

	s.fake.mu.Lock()
	s.fake.unblockCalls = make(chan struct{})
	s.fake.mu.Unlock()

	errs := make(chan error, 6)
	for page := range cap(errs) {
		go func() {
			_, err := s.Page(context.Background(), doc.Hash, page+1, 800)
			errs <- err
		}()
	}

	if err := s.Close(); err != nil {
		t.Fatal(err)
	}

	for range cap(errs) {
		if err := <-errs; !errors.Is(err, ErrClosed) {
			t.Errorf("err = %v, want ErrClosed", err)
		}
	}

	if _, err := s.Upload(t.Context(), "a.pdf", strings.NewReader("2 pages")); !errors.Is(err, ErrClosed) {
		t.Errorf("upload: %v", err)
	}
	if _, err := s.blobs.Stat(hashOf("2 pages")); err == nil {
		t.Error("the upload was not deleted")
	}
}

// storeWithLookupHook is a Store that runs a hook on the second call to Document.
type storeWithLookupHook struct {
	Store
	calls atomic.Int32
	hook  func()
}

func (b *storeWithLookupHook) Document(ctx context.Context, hash string) (Record, error) {
	r, err := b.Store.Document(ctx, hash)
	if b.calls.Add(1) == 2 {
		b.hook()
	}
	return r, err
}

// The file of a successful upload is not deleted, even if a failed upload of identical content is being cleaned up at
// that moment.
func TestCleanupOfFailedUploadKeepsFileOfSuccessfulUpload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store := &storeWithLookupHook{}
		s := newService(t, func(c *Config) { store.Store, c.Store = c.Store, store })
		s.fake.errByCall["inspect"] = errors.New("the worker has died")
		second := make(chan error, 1)

		store.hook = func() { // the first upload is about to delete the file
			s.fake.mu.Lock()
			delete(s.fake.errByCall, "inspect")
			s.fake.mu.Unlock()
			go func() {
				_, err := s.Upload(context.Background(), "b.pdf", strings.NewReader("2 pages"))
				second <- err
			}()
			synctest.Wait() // let the second upload run until it blocks
		}

		if _, err := s.Upload(t.Context(), "a.pdf", strings.NewReader("2 pages")); err == nil {
			t.Fatal("the first upload succeeded, want an error")
		}

		hash := hashOf("2 pages")
		if err := <-second; err == nil {
			f, err := s.Open(t.Context(), hash)
			if err != nil {
				t.Fatalf("the second upload was acknowledged, but its file is missing: %v", err)
			}
			_ = f.Close()
		}

		restarted, err := s.Upload(t.Context(), "c.pdf", strings.NewReader("2 pages"))
		if err != nil || restarted.Hash != hash {
			t.Errorf("third upload: %v", err)
		}
	})
}

// If a document's file is corrupt or missing, requests for the document are refused until it is uploaded again. Page
// images that are already cached are still served.
func TestDamagedDocument(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	const content = "3 pages of something"

	doc, err := s.Upload(t.Context(), "a.pdf", strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Page(t.Context(), doc.Hash, 1, WidthSmall); err != nil {
		t.Fatal(err)
	}
	if err := s.config.Blobs.Delete(doc.Hash); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Page(t.Context(), doc.Hash, 1, WidthSmall); err != nil {
		t.Errorf("Page from the cache: %v", err)
	}

	_, err = s.Page(t.Context(), doc.Hash, 1, WidthLarge)
	wantCode(t, err, CodeDamaged)
	_, err = s.Open(t.Context(), doc.Hash)
	wantCode(t, err, CodeDamaged)
	if all := s.DamagedHashes(); len(all) != 1 || all[0] != doc.Hash {
		t.Errorf("damaged: %v", all)
	}
	if _, err := s.Upload(t.Context(), "a.pdf", strings.NewReader(content)); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Page(t.Context(), doc.Hash, 1, WidthLarge); err != nil || len(s.DamagedHashes()) > 0 {
		t.Errorf("uploaded again: %v, damaged: %v", err, s.DamagedHashes())
	}
}

// storeAfterTakeover is the read-only Store of a tenant that another server has taken over.
type storeAfterTakeover struct{ Store }

var errTakenOverByOtherServer = errors.New("the room has another server")

func (storeAfterTakeover) PutDocument(context.Context, Record) error {
	return errTakenOverByOtherServer
}
func (storeAfterTakeover) DeleteDocument(context.Context, string) error {
	return errTakenOverByOtherServer
}

// If another server takes over the tenant during an upload, this server must not delete the uploaded file. The other
// server may need it.
func TestReplacedServerDoesNotDeleteUpload(t *testing.T) {
	f := newService(t, func(c *Config) { c.Store = storeAfterTakeover{c.Store} })
	if _, err := f.Upload(t.Context(), "a.pdf", strings.NewReader("3 pages")); !errors.Is(err, errTakenOverByOtherServer) {
		t.Fatal(err)
	}
	sum := sha256.Sum256([]byte("3 pages"))
	if _, err := f.blobs.Stat(hex.EncodeToString(sum[:])); err != nil {
		t.Errorf("Stat of the uploaded file: %v", err)
	}
}
