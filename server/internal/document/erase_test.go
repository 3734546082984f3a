package document

import (
	"errors"
	"io/fs"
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
		s.MarkErased(order...)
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
