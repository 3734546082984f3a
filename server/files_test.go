package main

import (
	"bytes"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"phonghop/server/internal/app"
	"phonghop/server/internal/files/pdf/pdftest"
	"phonghop/server/internal/store/blob/s3/s3test"
)

// An uploaded document is in S3 and survives the loss of the local cache.
func TestDocumentsInS3(t *testing.T) {
	store := s3test.New(t)
	dir := filepath.Join(t.TempDir(), "data")
	open := func(files string) (*app.DataDir, error) {
		return app.Open(t.Context(), app.RoomStorageLocation{Dir: dir, DocumentStoreURL: files}, slog.New(slog.DiscardHandler))
	}
	if compiled := pdftest.CacheDir(); os.MkdirAll(compiled, 0o700) == nil && os.MkdirAll(filepath.Join(dir, "cache"), 0o700) == nil {
		_ = os.Symlink(compiled, filepath.Join(dir, "cache", "code")) // avoids compiling it again
	}

	f, err := open(store.Address)
	if err != nil {
		t.Fatal(err)
	}

	content, err := os.ReadFile("tools/compare/samples/watermark.pdf")
	if err != nil {
		t.Fatal(err)
	}

	acked, err := f.Documents.Upload(t.Context(), "a.pdf", bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}

	store.SetUnavailable(true)
	if d, err := f.Documents.Upload(t.Context(), "b.pdf", io.MultiReader(bytes.NewReader(content), strings.NewReader("\n"))); err == nil {
		t.Errorf("an upload was accepted while S3 is unavailable: %+v", d)
	}
	if err := errors.Join(f.Close(), os.RemoveAll(filepath.Join(dir, "cache", "documents"))); err != nil {
		t.Fatal(err)
	}
	if f, err = open(store.Address); err != nil {
		t.Fatalf("open while S3 is unavailable: %v", err)
	}

	store.SetUnavailable(false)
	file, err := f.Documents.Open(t.Context(), acked.Hash)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(file); err != nil || !bytes.Equal(got, content) {
		t.Errorf("%d bytes, %v, want %d", len(got), err, len(content))
	}
	if err := errors.Join(file.Close(), f.Close()); err != nil {
		t.Fatal(err)
	}
	if f, err := open(""); !errors.Is(err, app.ErrDocumentStoreMismatch) {
		t.Errorf("without the store: %v, %v", f, err)
	}
}
