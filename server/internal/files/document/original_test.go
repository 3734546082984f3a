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

	"phonghop/server/internal/files/convert/textcheck"
)

// fakeConverter converts "office N pages" to a fake PDF of N pages and counts its calls.
type fakeConverter struct {
	Converter  // for ToDOCX, which these tests do not call
	dir        string
	runCount   atomic.Int32
	sourceText []textcheck.Passage
}

func (converter *fakeConverter) Convert(_ context.Context, file, name string, use func(Conversion) error) error {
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

	return use(Conversion{
		PDF:                 pdf,
		ReplacedFonts:       []string{"Tahoma"},
		LegacyTextConverted: name == "tcvn3.doc",
		SourceText:          converter.sourceText,
	})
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
			if err != nil ||
				d.Hash != hashOf("3 pages") ||
				d.SizeBytes != 7 ||
				d.Info.PageCount() != 3 ||
				d.Name != "Tờ trình.docx" ||
				!slices.Equal(d.Info.ReplacedFonts, []string{"Tahoma"}) {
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

func TestUploadReportsTextLostInConversion(t *testing.T) {
	t.Parallel()
	converter := &fakeConverter{dir: t.TempDir()}
	for _, text := range strings.Fields("page-1 page-2 page-3 41 42 43 44 45 46") { // the pages have the texts page-1 to page-3
		converter.sourceText = append(converter.sourceText, textcheck.Passage{Place: textcheck.Slide, Ref: "2", Text: text})
	}

	s := newService(t, func(c *Config) { c.Converter = converter })
	for range 2 { // the second upload gets the stored warnings
		d, err := s.Upload(t.Context(), "tcvn3.doc", strings.NewReader("office 3 pages"))
		got := d.Info.ConversionWarnings
		first := textcheck.Difference{Place: textcheck.Slide, Ref: "2", Start: "41", Words: "41"}
		if err != nil ||
			!got.LegacyTextConverted ||
			got.MissingTextCount != 6 ||
			len(got.MissingText) != MaxMissingText ||
			got.MissingText[0] != first {
			t.Errorf("warnings = %+v, error = %v", got, err)
		}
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
	converter := &fakeConverter{dir: t.TempDir()}
	saving := make(chan struct{}, 2)
	s := newService(t, func(c *Config) {
		c.Converter = converter
		c.Store = slowPutOriginalStore{c.Store, saving}
	})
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

func TestUploadReportsTextAddedInConversion(t *testing.T) {
	t.Parallel()
	converter := &fakeConverter{dir: t.TempDir(), sourceText: []textcheck.Passage{{Place: textcheck.Paragraph, Text: "page-1 page-2"}}}
	s := newService(t, func(c *Config) { c.Converter = converter })

	d, err := s.Upload(t.Context(), "form.docx", strings.NewReader("office 3 pages"))

	got := d.Info.MissingText
	if err != nil || len(got) != 1 || got[0].Place != textcheck.Page || got[0].Ref != "3" || got[0].Words != "page" {
		t.Errorf("differences = %+v, error = %v", got, err)
	}
}
