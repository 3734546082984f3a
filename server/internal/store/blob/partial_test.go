package blob

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func hashOf(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

func openAt(t testing.TB, dir string) *Store {
	t.Helper()
	s, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

var errConnectionLost = errors.New("unplugged")

// readerFailingAfter returns a reader that yields b and then fails.
func readerFailingAfter(b []byte) io.Reader {
	return io.MultiReader(bytes.NewReader(b), failingReader{})
}

type failingReader struct{}

func (failingReader) Read([]byte) (int, error) { return 0, errConnectionLost }

// The stored file is intact after any number of interruptions and restarts.
func TestUploadResumesAfterInterruptions(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		dir, err := os.MkdirTemp(t.TempDir(), "blobs")
		if err != nil {
			rt.Fatal(err)
		}

		content := bytes.Repeat([]byte("phòng họp "), rapid.IntRange(1, 500).Draw(rt, "length"))
		s := openAt(t, dir)
		ctx := context.Background()
		sizeKnown := rapid.Bool().Draw(rt, "length known")

		size := int64(-1)
		if sizeKnown {
			size = int64(len(content))
		}

		for range rapid.IntRange(0, 5).Draw(rt, "cuts") {
			progress, err := s.UploadProgress(ctx, "a")
			if err != nil || progress.Hash != hashOf(content[:progress.SizeBytes]) {
				rt.Fatalf("%+v %v", progress, err)
			}

			more := rapid.IntRange(0, len(content)-int(progress.SizeBytes)).Draw(rt, "more")
			_, err = s.ResumeUpload(
				ctx,
				"a",
				progress.SizeBytes,
				size,
				readerFailingAfter(content[progress.SizeBytes:int(progress.SizeBytes)+more]),
				1<<20,
				nil,
			)
			if !errors.Is(err, errConnectionLost) {
				rt.Fatal(err)
			}

			if rapid.Bool().Draw(rt, "restart") {
				s = openAt(t, dir)
			}
		}

		progress, _ := s.UploadProgress(ctx, "a")
		got, err := s.ResumeUpload(ctx, "a", progress.SizeBytes, size, bytes.NewReader(content[progress.SizeBytes:]), 1<<20, nil)
		if err != nil || got.Hash != hashOf(content) || got.SizeBytes != int64(len(content)) {
			rt.Fatalf("%+v %v", got, err)
		}
		if progress, _ := s.UploadProgress(ctx, "a"); progress.SizeBytes != 0 {
			rt.Fatal("a partial file remains after the upload completed")
		}
	})
}

func TestResumeUploadRejectsWrongOffsetOrSize(t *testing.T) {
	s := openAt(t, t.TempDir())
	ctx := context.Background()
	_, _ = s.ResumeUpload(ctx, "a", 0, 10, readerFailingAfter([]byte("01234")), 100, nil)

	for name, c := range map[string]struct {
		from, size int64
		body       string
		want       error
	}{
		"offset too high":               {6, 10, "6789", ErrWrongResumeOffset},
		"offset too low":                {4, 10, "456789", ErrWrongResumeOffset},
		"longer than the declared size": {5, 7, "56789", ErrTooLarge},
		"declared size over the limit":  {0, 200, "", ErrTooLarge},
		"endless":                       {0, -1, string(make([]byte, 101)), ErrTooLarge},
	} {
		if name == "longer than the declared size" {
			_, _ = s.ResumeUpload(ctx, "a", 0, 10, readerFailingAfter([]byte("01234")), 100, nil)
		}
		if _, err := s.ResumeUpload(ctx, "a", c.from, c.size, bytes.NewReader([]byte(c.body)), 100, nil); !errors.Is(err, c.want) {
			t.Errorf("%s: %v", name, err)
		}
	}

	if _, err := s.ResumeUpload(ctx, "b", 0, 10, bytes.NewReader([]byte("01234")), 100, nil); !errors.Is(err, ErrIncomplete) {
		t.Errorf("incomplete upload: %v", err)
	}
	if progress, _ := s.UploadProgress(ctx, "b"); progress.SizeBytes != 5 {
		t.Errorf("incomplete upload kept %d bytes", progress.SizeBytes)
	}
	if err := s.AbortUpload(ctx, "b"); err != nil {
		t.Fatal(err)
	}
	if progress, _ := s.UploadProgress(ctx, "b"); progress.SizeBytes != 0 {
		t.Error("the partial file remains after AbortUpload")
	}
}

func TestNewAttemptCancelsStalledUpload(t *testing.T) {
	s := openAt(t, t.TempDir())
	ctx := context.Background()
	r, w := io.Pipe()
	first := make(chan error)
	go func() {
		// interrupts r, even during a blocked read
		_, err := s.ResumeUpload(ctx, "a", 0, 10, r, 100, func() { _ = w.CloseWithError(errConnectionLost) })
		first <- err
	}()

	if _, err := w.Write([]byte("012")); err != nil {
		t.Fatal(err)
	}

	progress, err := s.UploadProgress(ctx, "a") // takes the upload's lock, which interrupts the first request
	if err != nil || progress.SizeBytes != 3 {
		t.Fatalf("%+v %v", progress, err)
	}
	if err := <-first; !errors.Is(err, errConnectionLost) && !errors.Is(err, errSuperseded) {
		t.Error(err)
	}
	if _, err := s.ResumeUpload(ctx, "a", 3, 10, bytes.NewReader([]byte("3456789")), 100, nil); err != nil {
		t.Error(err)
	}
}

func TestStalePartialUploadsAreRemoved(t *testing.T) {
	dir := t.TempDir()
	s := openAt(t, dir)
	ctx := context.Background()
	for i := range maxPartialUploads + 10 {
		_, _ = s.ResumeUpload(ctx, fmt.Sprint(i), 0, 10, readerFailingAfter([]byte("012")), 100, nil)
	}

	files, _ := os.ReadDir(filepath.Join(dir, "partial"))
	if len(files) > maxPartialUploads {
		t.Errorf("%d partial files remain, want at most maxPartialUploads", len(files))
	}

	old := time.Now().Add(-2 * partialUploadTTL)
	if err := os.Chtimes(s.partialUploadPath("70"), old, old); err != nil {
		t.Fatal(err)
	}

	s = openAt(t, dir)
	if progress, _ := s.UploadProgress(ctx, "70"); progress.SizeBytes != 0 {
		t.Error("an expired partial upload was not removed")
	}
	if progress, _ := s.UploadProgress(ctx, "71"); progress.SizeBytes != 3 {
		t.Error("a recent partial upload was lost at restart")
	}
}

func TestSenderCannotDisplaceThePartialUploadsOfOthers(t *testing.T) {
	s := openAt(t, t.TempDir())
	_, _ = s.ResumeUpload(t.Context(), "secretary/u", 0, 10, readerFailingAfter([]byte("012")), 100, nil)
	for i := range 2 * maxPartialUploads {
		_, _ = s.ResumeUpload(t.Context(), fmt.Sprint("member/", i), 0, 10, readerFailingAfter([]byte("012")), 100, nil)
	}
	if progress, _ := s.UploadProgress(t.Context(), "secretary/u"); progress.SizeBytes != 3 {
		t.Error("the secretary's partial upload is gone")
	}
}

func TestRejectedUploadLeavesNoPartialFile(t *testing.T) {
	dir := t.TempDir()
	s := openAt(t, dir)

	ctx := context.Background()
	if _, err := s.ResumeUpload(ctx, "large", 0, -1, bytes.NewReader(make([]byte, 101)), 100, nil); !errors.Is(err, ErrTooLarge) {
		t.Errorf("too large: %v", err)
	}

	_, _ = s.ResumeUpload(ctx, "kept", 0, 10, readerFailingAfter([]byte("012")), 100, nil)
	s.hasFreeSpace = func() bool { return false }
	if _, err := s.ResumeUpload(ctx, "kept", 3, 10, bytes.NewReader([]byte("3456789")), 100, nil); !errors.Is(err, ErrNoSpace) {
		t.Errorf("ResumeUpload on a full disk: %v", err)
	}
	if left, err := os.ReadDir(filepath.Join(dir, "partial")); err != nil || len(left) > 0 {
		t.Errorf("files left behind = %v, %v, want none", left, err)
	}
}

func TestActiveUploadIsNotRemovedAsStale(t *testing.T) {
	s := openAt(t, t.TempDir())
	ctx := context.Background()
	r, w := io.Pipe()
	done := make(chan error)
	go func() {
		_, err := s.ResumeUpload(ctx, "slow", 0, 6, r, 100, nil)
		done <- err
	}()
	if _, err := w.Write([]byte("012")); err != nil {
		t.Fatal(err)
	}

	old := time.Now().Add(-2 * partialUploadTTL)
	if err := os.Chtimes(s.partialUploadPath("slow"), old, old); err != nil {
		t.Fatal(err)
	}

	for i := range maxPartialUploads + 1 {
		_, _ = s.ResumeUpload(ctx, fmt.Sprint(i), 0, 10, readerFailingAfter([]byte("012")), 100, nil)
	}

	if _, err := w.Write([]byte("345")); err != nil {
		t.Fatal(err)
	}

	_ = w.Close()
	if err := <-done; err != nil {
		t.Errorf("the active upload failed: %v", err)
	}
}
