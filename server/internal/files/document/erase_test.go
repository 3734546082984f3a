package document

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPurgeRemovesDocumentAndOriginalInEitherOrder(t *testing.T) {
	t.Parallel()
	const original = "office 3 pages"
	pdf, office := hashOf("3 pages"), hashOf(original)
	for _, order := range [][]string{{pdf, office}, {office, pdf}} {
		s := newService(t, func(c *Config) { c.Converter = &fakeConverter{dir: t.TempDir()} })
		s.upload(t, original)
		if _, err := s.Page(t.Context(), pdf, 1, WidthSmall); err != nil {
			t.Fatal(err)
		}

		s.SetErasedCheck(func(hash string) bool { return hash == pdf || hash == office })
		for _, hash := range order {
			if err := s.Purge(t.Context(), hash); err != nil {
				t.Fatal(err)
			}
		}

		_, _, err := s.OpenOriginal(t.Context(), pdf)
		wantCode(t, err, CodeErased)
		for _, content := range []string{original, "3 pages"} {
			_, err := s.Upload(t.Context(), "a", strings.NewReader(content))
			wantCode(t, err, CodeErased)
			if _, err := s.blobs.Stat(hashOf(content)); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("the file %q is left: %v", content, err)
			}
		}

		if _, files := diskBytes(t, s.config.CacheDir); files > 0 || len(s.DamagedHashes()) > 0 {
			t.Errorf("%d images are left; damaged: %q", files, s.DamagedHashes())
		}
	}
}

func TestLookupPreventsDeletionOfUnusedDocument(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)
	hash := s.upload(t, "2 pages").Hash
	if err := s.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}

	s.TakeRecentlyUsed()
	if _, err := s.Document(t.Context(), hash); err != nil {
		t.Fatal(err)
	}

	for _, want := range []bool{false, true} {
		if deleted, err := s.DeleteIfUnused(t.Context(), hash); err != nil || deleted != want {
			t.Errorf("DeleteIfUnused() = %t, %v; want %t", deleted, err, want)
		}
		s.TakeRecentlyUsed()
	}
}

// sameResultConverter converts every file to the same PDF, as happens with photos that differ only in their metadata.
type sameResultConverter struct {
	Converter
	pdf string
}

func (c sameResultConverter) Convert(_ context.Context, _, _ string, use func(Conversion) error) error {
	return errors.Join(os.WriteFile(c.pdf, []byte("3 pages"), 0o600), use(Conversion{PDF: c.pdf}))
}

func TestFilesWithTheSamePDFKeepTheirOwnOriginals(t *testing.T) {
	t.Parallel()
	s := newService(t, func(c *Config) { c.Converter = sameResultConverter{pdf: filepath.Join(t.TempDir(), "a.pdf")} })
	originals := []string{"office first", "office second"}
	pdfs := []string{s.upload(t, originals[0]).Hash, s.upload(t, originals[1]).Hash}
	for i, content := range originals {
		if got, err := s.OriginalHash(t.Context(), pdfs[i]); err != nil || got != hashOf(content) {
			t.Errorf("the original of %q was replaced (%v)", content, err)
		}
		if err := s.Purge(t.Context(), pdfs[i]); err != nil {
			t.Fatal(err)
		}
		if _, err := s.blobs.Stat(hashOf(content)); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("the file %q is left: %v", content, err)
		}
	}
}

func TestStartRemovesTemporaryCopies(t *testing.T) {
	t.Parallel()
	s := newService(t, nil)

	dir, err := s.MkdirTemp()
	if err != nil {
		t.Fatal(err)
	}

	newService(t, func(c *Config) { c.CacheDir = s.config.CacheDir })
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the directory is left: %v", err)
	}
}
