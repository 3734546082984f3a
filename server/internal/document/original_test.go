package document

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// fakeConverter converts "office N pages" to a fake PDF of N pages and counts its calls.
type fakeConverter struct {
	Converter // for ToDOCX, which these tests do not call
	dir       string
	runCount  atomic.Int32
}

func (converter *fakeConverter) Convert(_ context.Context, file string, use func(string, []string) error) error {
	converter.runCount.Add(1)
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	pages, ok := bytes.CutPrefix(data, []byte("office "))
	if !ok {
		return Refuse(CodeNotPDF, "neither")
	}
	pdf := filepath.Join(converter.dir, "made.pdf")
	if err := os.WriteFile(pdf, pages, 0o600); err != nil {
		return err
	}
	return use(pdf, []string{"Tahoma"})
}

func TestOriginalIsStoredWithConvertedPDF(t *testing.T) {
	t.Parallel()
	converter := &fakeConverter{dir: t.TempDir()}
	s := newService(t, func(c *Config) { c.Converter = converter })
	const original = "office 3 pages"
	var wg sync.WaitGroup
	for range 5 { // concurrent uploads of the same file
		wg.Go(func() {
			d, err := s.Upload(t.Context(), "Tờ trình.docx", strings.NewReader(original))
			if err != nil || d.Hash != hashOf("3 pages") || d.SizeBytes != 7 || d.Info.PageCount() != 3 || d.Name != "Tờ trình.docx" || !slices.Equal(d.Info.ReplacedFonts, []string{"Tahoma"}) {
				t.Errorf("Upload() = %+v, %v", d, err)
			}
		})
	}
	wg.Wait()
	if n := converter.runCount.Load(); n != 1 {
		t.Errorf("converted %d times", n)
	}
	f, name, err := s.OpenOriginal(t.Context(), hashOf("3 pages"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if data, err := io.ReadAll(f); err != nil || string(data) != original || name != "Tờ trình.docx" {
		t.Errorf("the original %q is %q, %v", name, data, err)
	}

	for _, refused := range []string{"neither", "office neither"} {
		if _, err := s.Upload(t.Context(), "x.docx", strings.NewReader(refused)); !errors.Is(err, &Refusal{Code: CodeNotPDF}) {
			t.Errorf("%q: %v", refused, err)
		}
		for _, content := range []string{refused, strings.TrimPrefix(refused, "office ")} {
			if _, err := s.config.Blobs.Path(hashOf(content)); err == nil {
				t.Errorf("%q is still there", content)
			}
		}
	}
	if _, _, err := s.OpenOriginal(t.Context(), hashOf("none")); !errors.Is(err, &Refusal{Code: CodeNotFound}) {
		t.Errorf("OpenOriginal of an unknown document: %v", err)
	}
	if err := s.Delete(t.Context(), hashOf("3 pages")); err != nil {
		t.Fatal(err)
	}
	if _, err := s.config.Blobs.Path(hashOf(original)); err == nil {
		t.Error("the original remains after its document was deleted")
	}
}

// slowPutOriginalStore is a Store that signals the test when PutOriginal is called, and then delays the write.
type slowPutOriginalStore struct {
	Store
	saveStarted chan struct{}
}

func (s slowPutOriginalStore) PutOriginal(ctx context.Context, hash string, o OriginalFile) error {
	s.saveStarted <- struct{}{}
	time.Sleep(100 * time.Millisecond)
	return s.Store.PutOriginal(ctx, hash, o)
}

func TestUploadWhileOriginalIsBeingRecordedIsNotConvertedAgain(t *testing.T) {
	t.Parallel()
	converter, saving := &fakeConverter{dir: t.TempDir()}, make(chan struct{}, 2)
	s := newService(t, func(c *Config) { c.Converter, c.Store = converter, slowPutOriginalStore{c.Store, saving} })
	upload := func() {
		if _, err := s.Upload(t.Context(), "a.docx", strings.NewReader("office 3 pages")); err != nil {
			t.Error(err)
		}
	}
	var first sync.WaitGroup
	first.Go(upload)
	<-saving
	upload()
	first.Wait()
	if n := converter.runCount.Load(); n != 1 {
		t.Errorf("converted %d times", n)
	}
}
